package matter

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// guardInherited refuses a person's step that would go against the protection which a record has from its complaint.
func (t *Turn) guardInherited(by envelope.Actor, before, after *domain.Record) error {
	p := t.Policy()
	def, known := p.Definition(after.Definition)
	if !known || before == nil || p.Accounts[by.User] == nil {
		return nil
	}
	before, err := t.Matters.Ledger.Protect(before)
	if err != nil {
		return err
	}
	inherited := domain.ProtectionOf(before)
	if !inherited.Accuses {
		return nil
	}
	accused, dated := policy.Accused(inherited.Accused), after.Protected(&domain.Protection{Began: inherited.Began})
	namesAccused := func(path string) bool {
		return slices.ContainsFunc(after.List(path), func(account string) bool {
			return !slices.Contains(before.List(path), account) && accused.Involves(p, dated, account)
		})
	}
	switch {
	case domain.Accuses(def, after): // guardAccused judges it.
	case after.Holder != before.Holder && after.Holder != after.Custodian && accused.Bars(p, before, after.Holder):
		return errs.Wrong("to", "accused", "不得把检举控告转给被检举控告的单位或其下属（信访工作条例第三十条）",
			"An accusation must not reach the accused office, nor what lies below it.")
	case after.Holder != before.Holder && after.Holder != after.Custodian && onlyAccusedWork(p, def, dated, accused):
		return errs.Wrong("to", "accused", p.Name(after.Holder)+"能办此件的人都应当回避，请换一个单位",
			"Everybody who could handle it there must not know of it. Choose another office.")
	case namesAccused(domain.FieldAssigned):
		return mustNotKnow(domain.FieldAssigned)
	case namesAccused(domain.FieldResponsible):
		return mustNotKnow(domain.FieldResponsible)
	case len(after.Copies) > len(before.Copies), len(after.Assists) > len(before.Assists), after.Offer != nil && before.Offer == nil,
		len(after.Children) > len(before.Children), after.Merged() && !before.Merged():
		return errs.Wrong("", "accused", "同一件事已登记为检举控告，本件不能抄告、协办、移交或归并，请在那一件上办理",
			"The same complaint is an accusation, so this matter is not shared, handed over or merged. Work on the accusation.")
	default:
		c := handing{p: p, def: def, by: by, before: before, after: after, accused: accused}
		c.recalled()
		return c.wrong.OrNil()
	}
	return nil
}

func mustNotKnow(path string) error {
	return errs.Wrong(path, "accused", "所选人员中有应当回避的，请另选", "One of these people must not know of it. Choose others.")
}

// onlyAccusedWork reports whether those who could move a matter on at its holder are all accused.
// The desk would then be asked to telephone them about it.
func onlyAccusedWork(p *policy.Policy, def *domain.Definition, r *domain.Record, accused policy.Accused) bool {
	works := func(involved bool) bool {
		return p.Staffed(def.Family, r.Holder, func(s domain.Subject) bool {
			return accused.Involves(p, r, s.User.String()) == involved && p.MovesOn(s, def, r.Bare())
		})
	}
	return works(true) && !works(false)
}

// spreading are the effects that guardInherited refuses for every input.
var spreading = []domain.Effect{domain.CopyTo, domain.AskAssist, domain.OfferTo, domain.MergeInto}
