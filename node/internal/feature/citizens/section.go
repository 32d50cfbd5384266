package citizens

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
)

// slipShownFor limits who can act as the citizen: whoever has a receipt can rate the matter.
const slipShownFor = time.Hour

// addPortal adds the receipt and the open questions to a record's page.
func (b *Citizens) addPortal(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if _, gives := f.Def.Step(stepGive); !gives && opinionSteps[f.Def.ID] == "" || f.Sight < domain.SightText || r.Erased {
		return nil
	}
	at, paired, err := b.pairingOf(r.Custodian)
	if err != nil || !paired {
		return err
	}
	holder, err := b.receiptHolder(r)
	if err != nil {
		return err
	}
	out.Portal = &api.Portal{HasReceipt: holder.Has(fieldReceipt)}
	out.Portal.MayGive = b.mayGive(v.Policy, v.Caller, f.Def, r) && (holder.ID == r.ID || !out.Portal.HasReceipt)
	if out.Portal.MayAnnounce, err = b.worthAnnouncing(f.Def, r); err != nil {
		return err
	}
	if out.Portal.HasReceipt {
		texted, err := b.links.receiptState(holder)
		if out.Portal.Texted = texted.In(v.Lang); err != nil {
			return err
		}
	}
	calls, _ := records.Calls(r) // After a second call, whoever is on the line is somebody else.
	if automaticReceipt(r) && calls == 1 && r.CreatedBy == v.Caller.User && v.Now-r.CreatedAt < slipShownFor.Milliseconds() {
		if out.Portal.Slip, err = b.slipOf(r, at); err != nil {
			return err
		}
	}
	return b.addQuestions(v, r, at, out)
}

func (b *Citizens) addQuestions(v *view.Viewer, r *domain.Record, at pairing, out *api.Record) error {
	if i := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == stepAskNotable }); i >= 0 && !b.isRestricted(r) {
		out.Actions[i].Note = "optional"
		out.Actions[i].NoteTitle = v.Say("要请教的问题（乡贤凭链接只看到这段话）", "Your question (the notable's link shows only this)")
	}
	questions, err := b.questionsOf(r)
	for _, q := range questions {
		if !q.waits() {
			continue
		}
		texted, err := b.links.questionState(r, q)
		if err != nil {
			return err
		}
		shown := api.PortalQuestion{Name: q.name, Texted: texted.In(v.Lang)}
		if q.asked.Actor.User == v.Caller.User {
			shown.Link = q.link.URL(at.public)
			if shown.QR, err = printing.QR(shown.Link); err != nil {
				return err
			}
		}
		out.Portal.Questions = append(out.Portal.Questions, shown)
	}
	return err
}
