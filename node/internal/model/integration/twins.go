package integration

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

// Twins is how a ticket stands to those that its source gave to other tenants under the same number.
// Its answer may leave only if both fields are empty.
type Twins struct {
	// Undecided are those about which the ticket's desk still has to decide.
	Undecided []*domain.Record
	// Answering is the one to which that desk has left the answer.
	Answering *domain.Record
}

// TwinsOf reads the ties of a ticket and of its twins. A desk decides only about its own ticket. Yielding to a ticket that
// yields too counts for nothing, so decisions on both sides of a cut never leave the source without an answer.
func (b *Service) TwinsOf(r *domain.Record) (t Twins, err error) {
	for _, id := range records.Tied(r, marks.Twin) {
		twin, err := b.Find(id)
		if err != nil {
			return t, err
		}
		if twin == nil {
			continue
		}
		lead, err := b.Leading(r)
		twinLead, failed := b.Leading(twin)
		if err = errors.Join(err, failed); err != nil {
			return t, err
		}
		switch ours := twinDecision(r, id); {
		case lead.ID == twinLead.ID, ours == marks.TwinKeeps: // Merged tickets get one and the same answer.
		case ours == marks.TwinYields && !Yields(twin):
			return Twins{Answering: twin}, nil
		case ours == "" && Yields(twin), !twin.Erased && b.Restricted(twin): // Waiting for a restricted twin would give it away.
		default:
			t.Undecided = append(t.Undecided, twin)
		}
	}
	return t, nil
}

// Restricted reports whether a ticket must leave no trace in another one.
func (b *Service) Restricted(r *domain.Record) bool {
	def, _ := b.app.Node.Policy().Definition(r.Definition)
	return released.Withheld(def, r)
}

// Yields reports whether a ticket's desk has left the answer to another ticket.
func Yields(r *domain.Record) bool {
	return slices.ContainsFunc(records.Tied(r, marks.Twin), func(id envelope.RecordID) bool {
		return twinDecision(r, id) == marks.TwinYields
	})
}

// twinDecision is the newest mark about one twin. A source that sends a ticket back wants its answer, which ends a yielding.
func twinDecision(r *domain.Record, twin envelope.RecordID) (mark marks.Mark) {
	for _, e := range records.Ties(r, marks.TwinKeeps, marks.TwinYields) {
		found, other := marks.TieOf(e)
		if other != twin {
			continue
		}
		returned := slices.ContainsFunc(r.Steps, func(s domain.Entry) bool { return s.Step == StepReturned && s.At > e.At })
		if mark = found; returned && found == marks.TwinYields {
			mark = ""
		}
	}
	return mark
}
