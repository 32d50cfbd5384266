package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Told reports whether what was sent to a target is for the caller.
func (p *Policy) Told(c Caller, def *domain.Definition, target string) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return domain.Told(p, c.Actor(g), def.Family, target) })
}

// AskedOf finds the question that the caller should answer on a matter: the newest
// that waits, or else the newest, to which more can be said.
func (p *Policy) AskedOf(c Caller, def *domain.Definition, r *domain.Record) (question *domain.Entry, waits bool) {
	entries := records.AppendedInOrder(r)
	for i := range slices.Backward(entries) {
		e := &entries[i]
		if e.Step != records.StepConsult || e.Actor.User == c.User ||
			!slices.ContainsFunc(records.SentTo(e), func(t string) bool { return p.Told(c, def, t) }) {
			continue
		}
		if records.AnswerTo(r, e) == nil {
			return e, true
		}
		if question == nil {
			question = e
		}
	}
	return question, false
}
