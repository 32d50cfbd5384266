package lookup

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Corrects reports whether a line of the timeline is a correction.
func Corrects(e *domain.Entry) bool {
	return e.Effect == domain.Restate && e.Inputs["targets"] != nil && marks.OfAny(*e) == ""
}

// LastCorrection is when a closed matter was corrected last, 0 when it was not.
func LastCorrection(r *domain.Record) int64 {
	for i := range slices.Backward(r.Steps) {
		if Corrects(&r.Steps[i]) {
			return r.Steps[i].At
		}
	}
	return 0
}

// RevertsImport reports whether a line of the timeline takes back what an import changed.
func RevertsImport(e *domain.Entry) bool {
	return e.Effect == domain.Restate && records.ImportOf(e) != ""
}

// CardFromAbove reports whether a card was issued by an organisation above the matter's custodian for which the caller does not act.
func CardFromAbove(p *policy.Policy, c policy.Caller, r *domain.Record, card domain.Card) bool {
	at := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return e.Op == card.Issued })
	if at < 0 {
		return false
	}
	issuer := r.Appended[at].Actor.Organisation
	return issuer != r.Custodian && domain.Within(p, r.Custodian, issuer) &&
		!slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return g.Organisation == issuer })
}

// RedOn reports whether a red card stands on a clock.
func RedOn(r *domain.Record, clock string) bool {
	return slices.ContainsFunc(r.CardsInForce(), func(c domain.Card) bool { return c.Clock == clock && c.Colour == records.Red && !c.Lifted })
}
