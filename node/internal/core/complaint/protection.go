package complaint

import (
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// sumUp collects the restrictions of all members. An undecided step can add one, and lifts none.
func (c *Complaint) sumUp(box Box) error {
	for _, m := range c.members {
		m.asMeant = withUndecided(m.record, m.undecided)
		if domain.Restricted(m.def, m.record) || domain.Restricted(m.def, m.asMeant) {
			c.restricted = append(c.restricted, m)
		}
		if !m.accuses() && !domain.Accuses(m.def, m.asMeant) {
			continue
		}
		c.accusing = append(c.accusing, m)
		c.named = append(c.named, domain.Named(m.def, m.strictest())...)
		for _, r := range slices.Compact([]*domain.Record{m.record, m.asMeant}) {
			if err := c.addAccused(box, r); err != nil {
				return err
			}
		}
		// Nobody can say any more whom a late step accuses, and somebody has to decide on it.
		// Nor can anybody say it on an accusation that has no reader.
		c.unasked = c.unasked || m.accuses() && !m.asMeant.Has(domain.FieldAccused) && len(domain.Named(m.def, m.record)) > 0
	}
	slices.Sort(c.accused)
	if c.accused = slices.Compact(c.accused); len(c.accused) > 1 {
		c.accused = slices.DeleteFunc(c.accused, func(of string) bool { return of == domain.NobodyAccused })
	}
	for _, m := range c.accusing {
		var err error
		if m.named, err = c.namedFor(box, m); err != nil {
			return err
		}
	}
	return nil
}

func (c *Complaint) addAccused(box Box, r *domain.Record) error {
	field, said := r.SealedAt(domain.FieldAccused, seal.Full)
	if !said {
		return nil
	}
	text, err := box.Open(r, field)
	if errors.Is(err, errs.ErrErased) || errors.Is(err, errs.ErrNotGranted) {
		c.unreadable = true
		return nil
	}
	c.accused = append(c.accused, policy.AccusedIn(c.policy, r, text)...)
	return err
}

// withUndecided returns a record with the open values of some steps, and with whom they accuse.
func withUndecided(r *domain.Record, steps []domain.LateStep) *domain.Record {
	if len(steps) == 0 {
		return r
	}
	meant := *r
	meant.Open = map[string]any{}
	maps.Copy(meant.Open, r.Open)
	for _, l := range steps {
		maps.Copy(meant.Open, l.Open)
		for _, f := range l.Sealed {
			if f.Path == domain.FieldAccused && f.Part == seal.Full {
				meant.Sealed = []envelope.SealedField{f}
			}
		}
	}
	return &meant
}

func (m *member) accuses() bool { return domain.Accuses(m.def, m.record) }

// strictest returns the member as it stands, or as it was meant if that has fewer readers.
func (m *member) strictest() *domain.Record {
	if m.accuses() || domain.Restricted(m.def, m.record) && !domain.Accuses(m.def, m.asMeant) {
		return m.record
	}
	return m.asMeant
}

// Protect returns a record of the complaint with what it inherits. A nil complaint adds nothing.
func (c *Complaint) Protect(r *domain.Record) *domain.Record {
	if c == nil {
		return r
	}
	m := c.byID[r.ID]
	var source *domain.Record
	if id, relation := records.Origin(r); relation == records.RelationConvertedFrom && c.byID[id] != nil &&
		records.IsReported(c.byID[id].record) {
		source = c.byID[id].record
	}
	causes, own := c.restricted, domain.Restricted(m.def, m.record)
	if len(c.accusing) > 0 {
		causes, own = c.accusing, m.accuses()
	}
	if source == nil && len(causes) == 0 {
		return r
	}
	p := &domain.Protection{Source: source, MovedOn: len(causes) > 0 && c.movedOn(m)}
	if len(causes) > 0 && !own {
		p.Cause = causes[0].strictest()
		p.Late = p.Cause != causes[0].record
	}
	if len(c.accusing) > 0 {
		p.Accuses, p.Accused, p.Readers, p.Unhandled = true, c.accused, c.readersOf(m), c.unhandled(m)
		p.Began = c.began(m)
	}
	return r.Protected(p)
}

// movedOn reports whether the work on a record is now done on another one, and by others.
func (c *Complaint) movedOn(m *member) bool {
	if parent := c.byID[m.record.Parent]; parent != nil {
		return parent.record.Holder != m.record.Holder || m.record.Holder == m.record.Custodian
	}
	_, converted := records.Successor(m.record)
	return converted && !domain.Restricted(m.def, m.record)
}
