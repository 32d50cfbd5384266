package answers

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// situation is a matter with those who follow it, and what they were told.
type situation struct {
	def        *domain.Definition
	r          *domain.Record
	told       outward.Told
	restricted bool

	citizen, ticket, firm bool
	byHand                bool             // The firm has no receipt.
	merged                int              // other reporters who follow it
	related               []*domain.Record // the matters of all readers
}

// situationOf returns nil for a matter that no outsider follows, unless ledgers and platforms need its result.
func (s *service) situationOf(def *domain.Definition, r *domain.Record) (*situation, error) {
	if !slices.Contains(kinds, def.ID) || r.Erased || r.Refused {
		return nil, nil
	}
	m := &situation{def: def, r: r, restricted: released.Withheld(def, r), firm: def.ID == outward.KindHazard && r.Has("unit"+domain.RefID)}
	err := s.addReaders(m, r, true, true)
	if err != nil || !m.citizen && !m.ticket && !m.firm && m.merged == 0 && !m.forLedgers() {
		return nil, err
	}
	if m.byHand, err = s.byHand(def, r); err != nil {
		return nil, err
	}
	m.told, err = s.reader.Read(def, r)
	return m, err
}

// byHand reports whether a hazard names a firm of the register that has no receipt, so that its orders have to be handed over.
func (s *service) byHand(def *domain.Definition, r *domain.Record) (bool, error) {
	if def.ID != outward.KindHazard || !r.Has("unit"+domain.RefID) {
		return false, nil
	}
	id, err := envelope.ParseRecordID(r.Text("unit" + domain.RefID))
	if err != nil {
		return false, err
	}
	firm, _, err := s.reader.Find(id)
	return firm == nil || !firm.Has("receipt"), err
}

// addReaders adds those who follow r. own is false for a matter that somebody else brought.
func (s *service) addReaders(m *situation, r *domain.Record, own, withMerged bool) error {
	if r == nil || r.Erased || slices.ContainsFunc(m.related, func(seen *domain.Record) bool { return seen.ID == r.ID }) {
		return nil
	}
	m.related = append(m.related, r)
	followed, ticket := r.Open["followed"] == true, records.IsTicket(r)
	if own {
		m.citizen, m.ticket = m.citizen || followed, m.ticket || ticket
	} else if followed || ticket {
		m.merged++
	}
	if id, continues := outward.SourceOf(r); continues {
		_, isPart := records.PartOf(r)
		source, _, err := s.reader.Find(id)
		if err = errors.Join(err, s.addReaders(m, source, own, withMerged && !isPart)); err != nil {
			return err
		}
	}
	if !withMerged {
		return nil
	}
	for _, id := range records.Duplicates(r) {
		child, _, err := s.reader.Find(id)
		if err = errors.Join(err, s.addReaders(m, child, false, true)); err != nil {
			return err
		}
	}
	return nil
}

// shares reports whether a text also goes to merged reporters. Those of a restricted matter are answered one by one.
func (m *situation) shares() bool { return m.merged > 0 && !m.restricted }

// hasReaders reports whether anybody would read a text on this matter.
func (m *situation) hasReaders() bool {
	return m.citizen || m.ticket || m.shares() || m.firm && outward.IsOrdered(m.r)
}

// forLedgers reports whether a text would only be the result in exports and for other systems. It is offered, and never owed.
func (m *situation) forLedgers() bool {
	return !m.hasReaders() && !m.restricted && m.isUnderDesk()
}

// isUnderDesk reports whether matters of this kind are dispatched to units, whose words the desk checks.
func (m *situation) isUnderDesk() bool {
	return m.def.ID == records.KindEvent || m.def.ID == records.KindPetition
}

func (m *situation) owed() bool { return m.hasReaders() && m.told.Owed() }

// speaksForOffice reports whether somebody's words leave without a second reading. The desk may be unable to read a restricted matter.
func (m *situation) speaksForOffice(p *policy.Policy, c policy.Caller) bool {
	switch {
	case m.restricted || !m.isUnderDesk():
		return true
	case p.Runs(c, m.r.Custodian), m.r.Offer != nil && p.Runs(c, m.r.Offer.To):
		return true
	}
	return m.def.ID == records.KindPetition &&
		slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return g.Role == domain.RolePetitionOfficer })
}

// recordsForUnit reports whether the desk only writes down a unit's result, which then waits as the unit's own would.
// Ledgers and platforms get no answer before the check anyway.
func (m *situation) recordsForUnit(p *policy.Policy, c policy.Caller, step *domain.Step) bool {
	return !m.restricted && !m.forLedgers() && matter.OnBehalf(p, c, m.def, step, m.r)
}

// maySend reports whether somebody may take stepSend: to give an answer that is owed, or to correct the last one.
func (m *situation) maySend(p *policy.Policy, c policy.Caller) bool {
	note, known := m.def.Step(stepNote)
	if !known || !m.hasReaders() && !m.forLedgers() || !m.told.Owed() && m.told.Ending == nil && !m.firm || !m.speaksForOffice(p, c) ||
		lookup.See(p, c.Subject, m.def, m.r).Sight < domain.SightText || !policy.MayTake(p, c, m.def, note, m.r) {
		return false
	}
	step, answers := records.AnswerStep(m.def)
	if m.firm {
		step, answers = m.def.Step("pass")
	}
	return p.Runs(c, m.r.Custodian) || answers && p.TenantOfCaller(c) == m.r.Custodian && policy.MayTake(p, c, m.def, step, m.r)
}

// checks reports whether a step is the desk's check of an answer that has not left.
func (m *situation) checks(p *policy.Policy, c policy.Caller, step *domain.Step) bool {
	checks := step.ID == "verify" || step.ID == "close" && !m.forLedgers() // Closing stays one press if nobody waits for an answer.
	return checks && m.told.Ending != nil && m.told.Owed() && m.maySend(p, c)
}

// occasion returns why a step has a text for this matter's readers.
func (m *situation) occasion(p *policy.Policy, c policy.Caller, step *domain.Step) outward.Occasion {
	occasion := outward.OccasionOf(m.def, step, m.r.State)
	switch {
	case occasion == outward.Order:
	case occasion == outward.End && m.forLedgers() && step.Takes(outward.ResultField(m.def)) && m.speaksForOffice(p, c):
	case !m.hasReaders():
		return outward.None
	case occasion != outward.End && !m.citizen && !m.firm && !m.shares(): // A ticket gets its final answer only.
		return outward.None
	}
	return occasion
}

// requires reports whether readers cannot do without a text.
func (m *situation) requires(occasion outward.Occasion) bool {
	return occasion == outward.End && m.ticket && m.told.Final == nil || occasion == outward.Order || occasion == outward.FailedCheck ||
		occasion == outward.Papers
}
