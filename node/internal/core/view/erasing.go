package view

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// mostErasing bounds what one reader is told at once. Matters past their retention come in numbers, so they are
// counted apart and crowd out no other request.
const mostErasing = 100

func (v *Viewer) erasingTitle(what marks.Mark) string {
	switch what {
	case marks.ErasingAsked:
		return v.Say("提请清除个人信息", "Ask to erase")
	case marks.ErasingAgreed:
		return v.Say("同意清除个人信息", "Agree to erase")
	}
	return v.Say("停止清除", "Stop erasing")
}

// annotateLostErasure explains why a matter that is not erased may lack its text.
func annotateLostErasure(v *Viewer, f lookup.Found, out *api.Record) error {
	step, found, err := v.Box.Ledger.LostErasure(f.Record)
	if found {
		by := v.Policy.Name(v.Policy.TenantOf(step.Actor.Organisation))
		out.Notes = append(out.Notes, api.RecordNote{ID: "erasure_lost", Text: v.Say(
			by+"在断网期间清除了此件，只存在那里的文字和附件可能已经销毁。其他地方的内容没有清除；仍需清除的，请在办结后重新提请。",
			by+" erased this matter while its line was cut, so text and files that only it had may be gone for good. "+
				"Nothing was erased elsewhere. If that is still wanted, ask again once the matter is closed.")})
	}
	return err
}

// erasing says what the erasing of a record waits for, nil where nobody wants
// it.
func (v *Viewer) erasing(f lookup.Found, c records.Consent) (*api.Erasing, error) {
	if c.Asked == nil {
		return nil, nil
	}
	step := policy.EraseStep(f.Def)
	out := &api.Erasing{AskedBy: v.ActorName(c.Asked.Actor), AskedAt: c.Asked.At,
		Reason: v.inputText(f.Def, step, "reason", c.Asked.Inputs["reason"])}
	for _, s := range c.Asked.Sealed {
		if s.Part != seal.Full || s.Path != domain.InNote || f.Sight == domain.SightNone && domain.Accuses(f.Def, f.Record) {
			continue
		}
		text, err := v.OpenOrErased(f.Record, s)
		if err != nil {
			return nil, err
		}
		out.Note = text
		if f.Sight < domain.SightTeam {
			out.Note = domain.MaskText(text)
		}
	}
	out.Expired = expired(f.Def, c)
	if c.Agreed != nil {
		out.AgreedBy, out.AgreedAt, out.Until = v.ActorName(c.Agreed.Actor), c.Agreed.At, v.Box.Matters.ErasingUntil(c)
	}
	takes := v.Policy.Erases(v.Caller, f.Def, f.Record)
	out.MayStop = takes || policy.Knows(f.Def, f.Record, v.Caller.User)
	switch {
	case c.Agreed != nil:
		held, err := v.Box.Matters.ErasingHeld(f.Record, c)
		out.Why = held.In(v.Lang)
		return out, err
	case takes:
		out.Why = v.keepsFromErasing(f.Def, f.Record)
		out.MayAgree = out.Why == ""
	default:
		may, err := v.Box.Matters.MayBeSecondPerson(v.Policy, v.Caller.User, f.Def, f.Record, c.Asked.Actor.User)
		out.MayAgree = may
		return out, err
	}
	return out, nil
}

// expired reports whether a request to erase belongs to the yearly review of retention.
func expired(def *domain.Definition, c records.Consent) bool {
	return policy.IsMatter(def) && c.Asked.Inputs["reason"] == records.ReasonRetention
}

// ErasingOf says what the erasing of a record waits for, and is nil where nobody wants it.
func ErasingOf(v *Viewer, f lookup.Found) (*api.Erasing, error) {
	return v.erasing(f, lookup.ConsentOn(v.Policy, f.Def, f.Record))
}

// KeepsFromErasing says why a viewer who has the right may not ask for a record to be erased, or "" if they may.
func KeepsFromErasing(v *Viewer, f lookup.Found) string { return v.keepsFromErasing(f.Def, f.Record) }

// keepsFromErasing says why the viewer may not ask for a record to be erased,
// or agree to it, "" when they may.
func (v *Viewer) keepsFromErasing(def *domain.Definition, r *domain.Record) string {
	err := v.Box.Matters.GuardConsent(v.Caller, def, r, "")
	var wrong *errs.InputError
	switch {
	case errors.As(err, &wrong):
		return wrong.Fields[0].Message.In(v.Lang)
	case err != nil:
		return v.Say("现在读不出内容，请稍后再试", "The content cannot be read now. Try again later.")
	}
	return ""
}

// Erasures lists what somebody wants erased, to who may agree to it or stop
// it, who registered it, and the audit administrator.
func (b *Views) Erasures(c policy.Caller) (api.ErasingList, error) {
	v := b.For(c)
	out := api.ErasingList{Items: []api.ErasingRow{}, AsOf: v.Now}
	if err := b.Ledger.Refresh(); err != nil {
		return out, err
	}
	listed := map[bool]int{}
	err := b.offerErasings(v, func(def *domain.Definition, r *domain.Record, said records.Consent) (bool, error) {
		if listed[expired(def, said)] == mostErasing {
			return false, nil
		}
		if hears, err := v.hearsOfErasing(def, r, said); err != nil || !hears {
			return false, err
		}
		f := v.See(def, r)
		row, err := v.Row(f)
		if err != nil {
			return false, err
		}
		if f.Sight == domain.SightNone && row.Restricted { // its type alone
			row.Heading, row.Village = cmp.Or(row.TypeText, row.KindTitle), ""
		}
		if f.Sight == domain.SightNone && domain.Accuses(def, r) { // and not even that
			row.Heading, row.Type, row.TypeText = row.KindTitle, "", ""
		}
		erasing, err := v.erasing(f, said)
		if err == nil {
			listed[erasing.Expired]++
			out.Items = append(out.Items, api.ErasingRow{Record: row, Erasing: *erasing})
		}
		return true, err
	})
	waits := func(r api.ErasingRow) int { // for the reader
		if r.Erasing.MayAgree {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(out.Items, func(a, b api.ErasingRow) int {
		return cmp.Or(cmp.Compare(waits(a), waits(b)), cmp.Compare(a.Erasing.Until, b.Erasing.Until))
	})
	return out, err
}

func (v *Viewer) hearsOfErasing(def *domain.Definition, r *domain.Record, said records.Consent) (bool, error) {
	auditor := slices.Contains(v.Caller.Grants, domain.Grant{Role: domain.RoleAuditAdmin, Organisation: r.Custodian})
	if auditor || r.CreatedBy == v.Caller.User || v.Policy.Erases(v.Caller, def, r) {
		return true, nil
	}
	return v.Box.Matters.MayBeSecondPerson(v.Policy, v.Caller.User, def, r, said.Asked.Actor.User)
}

// Erasure says how far the destruction of an erased record has got and
// what is still to confirm, nil for any other.
func (b *Views) Erasure(r *domain.Record, lang string) (*api.Erasure, error) {
	if !r.Erased {
		return nil, nil
	}
	at, done, err := b.Ledger.Store.Erased(r.ID)
	if err != nil {
		return nil, err
	}
	if !done {
		return &api.Erasure{State: "running", Confirm: []api.Unconfirmed{
			{What: "box", Text: health.Say("本机正在销毁内容", "this box is destroying the content").In(lang)},
			{
				What: "archives",
				Text: health.Say("销毁完成前的备份仍含有内容，日期在本机销毁后给出", "backups made before it is done hold the content; the date is given then").
					In(lang),
			}}}, nil
	}
	out := &api.Erasure{State: "done", At: at, Until: at + custody.ArchiveLife.Milliseconds(), Confirm: []api.Unconfirmed{}}
	archives, err := b.Custody.Archives()
	if err != nil {
		return nil, err
	}
	held := 0
	for _, a := range archives {
		if a.At < at {
			held++
		}
	}
	now, _ := b.Ledger.Clock.Now()
	until := time.UnixMilli(out.Until).In(records.Local).Format(time.DateOnly)
	switch {
	case held > 0:
		out.Confirm = append(out.Confirm, api.Unconfirmed{What: "archives", Count: held,
			Text: health.Say("销毁前制作的 %d 份备份仍含有内容，应于 %s 前清除并登记",
				"%d backups made before hold the content; they are to be removed and noted by %s", held, until).
				In(lang),
		})
	case now < out.Until:
		out.Confirm = append(out.Confirm, api.Unconfirmed{What: "archives",
			Text: health.Say("本机没有未登记清除的旧备份；其他地方的备份至迟于 %s 到期",
				"the box knows of no backup from before; any kept elsewhere expires by %s", until).
				In(lang),
		})
	}
	outside, err := b.Matters.CopiesOutside(r)
	for _, text := range outside {
		out.Confirm = append(out.Confirm, api.Unconfirmed{What: "copies", Text: text.In(lang)})
	}
	return out, err
}
