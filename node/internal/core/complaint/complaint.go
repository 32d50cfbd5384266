// Package complaint derives who may read a record from all records that hold the same complaint. A conversion joins
// records for good, and a merge until it is undone, unless words were copied. See ../intake/DESIGN.md.
package complaint

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Box is what the derivation reads.
type Box interface {
	// Record returns a bare record, or errs.ErrNotFound.
	Record(envelope.RecordID) (*domain.Record, error)
	// Sources returns the records that are answered by the outcome of this one.
	Sources(envelope.RecordID) ([]envelope.RecordID, error)
	// Conflicts returns the steps on a record that lost against another box's step.
	Conflicts(*domain.Record) ([]domain.LateStep, error)
	Open(*domain.Record, envelope.SealedField) (string, error)
	// ReportMayAccuse returns a test of whether the words of a matter could be about an account.
	ReportMayAccuse(*domain.Record) (func(account string) bool, error)
	// StandIns maps the accounts of those who are away today to their stand-ins.
	StandIns() map[string]string
}

// Complaint is a set of records that conversions and merges have joined.
type Complaint struct {
	policy  *policy.Policy
	members []*member
	byID    map[envelope.RecordID]*member
	// away maps those who are away to their stand-ins.
	away map[string]string

	// restricted and accusing hold the members that are so by their own steps, or by undecided ones.
	restricted, accusing []*member
	accused              policy.Accused
	named                []string
	// unasked is set if an accusation does not say yet whom it accuses, and unreadable if this box cannot open that.
	unasked, unreadable bool
}

type member struct {
	record *domain.Record
	def    *domain.Definition
	// undecided are the steps without effect that wait for a person, and asMeant is the record with their values.
	undecided []domain.LateStep
	asMeant   *domain.Record
	joined    []envelope.RecordID
	// named are the readers of an accusation, before the accused are taken out.
	named []string
}

// Of returns the complaint of a record. It is nil for a record that stands alone and has no undecided step, as most do.
func Of(box Box, p *policy.Policy, r *domain.Record) (*Complaint, error) {
	first, err := memberOf(box, p, r)
	if err != nil || len(first.joined)+len(first.undecided) == 0 {
		return nil, err
	}
	return gather(box, p, first)
}

func gather(box Box, p *policy.Policy, first member) (*Complaint, error) {
	c := &Complaint{policy: p, away: box.StandIns(), members: []*member{&first}, byID: map[envelope.RecordID]*member{first.record.ID: &first}}
	for i := 0; i < len(c.members); i++ {
		for _, id := range c.members[i].joined {
			if c.byID[id] != nil {
				continue
			}
			r, err := box.Record(id)
			if errors.Is(err, errs.ErrNotFound) {
				continue // It has not reached this box.
			}
			if err != nil {
				return nil, err
			}
			m, err := memberOf(box, p, r)
			if err != nil {
				return nil, err
			}
			if m.def != nil {
				c.members, c.byID[id] = append(c.members, &m), &m
			}
		}
	}
	return c, c.sumUp(box)
}

// Records returns the bare records of the complaint.
func (c *Complaint) Records() []*domain.Record {
	out := make([]*domain.Record, len(c.members))
	for i, m := range c.members {
		out[i] = m.record
	}
	return out
}

// Has reports whether the complaint was gathered with this state of a record.
func (c *Complaint) Has(r *domain.Record) bool {
	m := c.byID[r.ID]
	return m != nil && m.record.LastA == r.LastA && len(m.record.Appended) == len(r.Appended) && len(m.record.Late) == len(r.Late)
}

// memberOf reads the ties of one record. It returns the zero value for a record that is no matter.
func memberOf(box Box, p *policy.Policy, r *domain.Record) (member, error) {
	def, known := p.Definition(r.Definition)
	if !known || !policy.IsMatter(def) || def.Family == domain.FamilyNotice {
		return member{}, nil
	}
	conflicts, err := box.Conflicts(r)
	if err != nil {
		return member{}, err
	}
	m := member{record: r, def: def, undecided: append(r.Undecided(), conflicts...)}
	m.addConversions(conflicts)
	m.addTies()
	if err := m.addMerges(box); err != nil {
		return member{}, err
	}
	if err := m.addUndoneMerges(box); err != nil {
		return member{}, err
	}
	// Joining a matter of another kind leaves a note on that matter. Looking for the note spares most records the index.
	if def.ID != records.KindEvent && slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Step == records.StepSignal }) {
		sources, err := box.Sources(r.ID)
		m.joined = append(m.joined, sources...)
		return m, err
	}
	return m, nil
}

func (m *member) join(id any) {
	if other, err := envelope.ParseRecordID(records.Text(id)); err == nil {
		m.joined = append(m.joined, other)
	}
}

// addConversions also counts a conversion that was taken back or had no effect, because the new matter has the words all the same.
func (m *member) addConversions(conflicts []domain.LateStep) {
	r := m.record
	if source, relation := records.Origin(r); relation == records.RelationConvertedFrom {
		m.joined = append(m.joined, source)
	}
	converts := func(id string) bool {
		step, known := m.def.Step(id)
		return known && step.Converts()
	}
	m.joined = append(m.joined, records.CasesOf(r)...)
	referred := false
	for i := range r.Steps {
		if e := &r.Steps[i]; e.To == domain.StateConverted {
			if referred = true; converts(e.Step) {
				m.join(e.Inputs["record"])
			}
		}
	}
	if referred {
		if successor, found := records.Successor(r); found {
			m.joined = append(m.joined, successor)
		}
	}
	for _, l := range slices.Concat(r.Late, conflicts) {
		if converts(l.Step) || l.Open[domain.InRelation] == records.RelationConvertedFrom {
			m.join(l.Open[domain.InRecord])
		}
	}
}

// addTies counts the parts of a call, and a conversion that left its source at work. One that only joined two matters copied
// no words, so it ends when it is taken back.
func (m *member) addTies() {
	r := m.record
	if call, isPart := records.PartOf(r); isPart {
		m.joined = append(m.joined, call)
	}
	m.joined = slices.Concat(m.joined, records.Parts(r), records.Tied(r, marks.SameAs), records.Tied(r, marks.Alongside))
	for _, e := range records.Ties(r, marks.Alongside) {
		if step, known := m.def.Step(records.Text(e.Inputs["step"])); known && step.Converts() {
			m.join(e.Inputs["record"])
		}
	}
}

// addMerges counts a merge until it is undone on both records. An erased matter keeps its duplicates, since it takes no step.
func (m *member) addMerges(box Box) error {
	r := m.record
	if m.joined = append(m.joined, r.Children...); r.Merged() {
		m.joined = append(m.joined, r.Parent)
	}
	for _, l := range m.undecided {
		if step, known := m.def.Step(l.Step); known && (step.Effect == domain.MergeInto || step.Effect == domain.MergeFrom) {
			m.join(l.Open[domain.InRecord])
		}
	}
	for i := range r.Steps {
		if r.Steps[i].Effect != domain.MergeInto {
			continue
		}
		id, err := envelope.ParseRecordID(records.Text(r.Steps[i].Inputs["record"]))
		if err != nil || id == r.Parent {
			continue
		}
		if former, err := box.Record(id); err == nil && slices.Contains(former.Children, r.ID) {
			m.joined = append(m.joined, id)
		} else if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return nil
}
