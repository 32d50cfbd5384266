package lookup

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// IssuedWithoutCustody reports whether an operation issued a card for a tenant that did not have the matter, because it had
// already gone or the takeover lost. So it does for a card that rests on a step that a handover made late.
func IssuedWithoutCustody(p *policy.Policy, r *domain.Record, op string) bool {
	i := slices.IndexFunc(r.Appended, func(e domain.Entry) bool { return domain.OpText(e.Op) == op })
	if i < 0 {
		return false
	}
	card := r.Appended[i].Op
	for _, late := range r.Late {
		between := func(e domain.Entry) bool { return late.Op.Compare(e.Op) < 0 && e.Op.Compare(card) < 0 }
		if late.Op.Origin == card.Origin && late.Op.Compare(card) < 0 && !slices.ContainsFunc(r.Steps, between) {
			return true
		}
	}
	custodian := r.Custodian
	if r.Epoch > 1 {
		custodian = domain.CustodianOf(p, r.Reporter)
	}
	for _, e := range r.Steps {
		if (e.Effect == domain.TakeOver || e.Effect == domain.Recall) && e.At < r.Appended[i].At {
			custodian = e.Target
		}
	}
	return custodian != p.TenantOf(r.Appended[i].Actor.Organisation)
}
