package mediation

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A case gets its day of performance only while nothing is owed, and loses it when the debt grows again.

const (
	stepPerform    = "perform"
	fieldPerformed = "performed_on"

	// inputRest says what became of the money that is still owed.
	inputRest  = "rest"
	restPaid   = "paid"
	restWaived = "waived"
)

// mayRecordMoney is the right to the step "perform", in any state.
func mayRecordMoney(v *view.Viewer, def *domain.Definition, r *domain.Record) bool {
	step, known := def.Step(stepPerform)
	return known && policy.MayTake(v.Policy, v.Caller, def, step, r)
}

// takePerformance writes the step "perform" as a form where the kind's step alone cannot do it.
func (s *service) takePerformance(_ context.Context, q matter.Request) (matter.Plan, error) {
	if q.Step != stepPerform {
		return matter.Plan{}, nil
	}
	r, def, err := s.app.Records.Visible(s.app.Node.Policy(), q.Caller.Subject, q.Record)
	if err != nil || def.ID != records.KindMediation || q.Input.Inputs[inputRest] == nil && !agreements.Reopened(r) {
		return matter.Plan{}, err
	}
	return s.app.Commands.PlanForm(q, matter.Form{Plan: s.planner(q.Caller, stepPerform, (*plan).perform)})
}

// perform records what became of the rest, and then the day of performance.
func (p *plan) perform() {
	if !mayRecordMoney(p.view, p.def, p.record) {
		p.failed = errs.ErrForbidden
		return
	}
	b, on := agreements.BalanceOf(p.def, p.record), records.Text(p.left[fieldPerformed])
	if on == "" {
		p.wrong.Add(fieldPerformed, "required", "请填写履行完毕日期", "Give the date of performance.")
	}
	switch rest := p.input(inputRest); {
	case b.Owed() == 0 || on == "":
	case rest == restPaid:
		item := p.nextItem(agreements.DocProof)
		p.fileProof(item, values{"kind": "履行完毕时确认付清", "amount": b.Owed(), "performed_on": on})
		b.Add(agreements.Payment{Round: b.Round, Day: on, Amount: b.Owed(), Single: true})
	case rest == restWaived:
		p.waive(&b, b.Owed(), on)
	default:
		askRest(&b, &p.wrong)
	}
	p.dateInstalments(&b, on)
	if !agreements.Reopened(p.record) {
		p.take(stepPerform, nil)
		return
	}
	delete(p.left, fieldPerformed)
	p.add(p.datePerformance(p.view.Caller, p.record, on))
}

// dateInstalments gives a day to those that have none, as the step "perform" demands. That records no payment.
func (p *plan) dateInstalments(b *agreements.Balance, on string) {
	fields := values{}
	for _, path := range domain.Expand(p.record, "instalments/*/paid_on") {
		if !p.record.Has(path) {
			fields[path] = on
		}
	}
	if maps.Copy(fields, b.Updates()); len(fields) > 0 {
		p.update(fields)
	}
}

// datePerformance drafts the amendment that gives a case in or after the state "performed" its day of performance, or removes it.
func (s *service) datePerformance(c policy.Caller, r *domain.Record, on any) (*matter.Draft, error) {
	d, err := s.app.Commands.DraftStep(c, r.ID, "amend", "", amendment(marks.Balance, values{fieldPerformed: on}))
	if err != nil {
		return nil, err
	}
	d.Unlocks = []string{fieldPerformed}
	return d, nil
}

func askRest(b *agreements.Balance, wrong *errs.InputError) {
	owed := yuan(b.Owed())
	wrong.Add(inputRest, "rest_open", "按付款记录还欠 "+owed+" 元。请说明余款是已经付清，还是对方放弃了；仍然欠着的不能登记履行完毕",
		"By the recorded payments "+owed+" yuan are owed. Say whether they were paid or waived. While they are owed, it is not performed.")
}

// guardPerformance refuses to call a case performed while money is owed, and to close a reopened one without a word about its debt.
func guardPerformance(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if d.Def.ID != records.KindMediation || r == nil {
		return
	}
	dates := d.Step.Effect == domain.Amend && !r.Has(fieldPerformed) && d.Values.Open[fieldPerformed] != nil
	switch {
	case d.Step.ID == stepPerform && !d.Trial: // A dry run has no answer about the rest.
		if b := agreements.BalanceOf(d.Def, r); b.Owed() > 0 {
			askRest(&b, wrong)
		}
	case dates:
		if b := agreements.BalanceOf(d.Def, r); b.Owed() > 0 {
			wrong.Add(fieldPerformed, "rest_open", "还有欠款，请用“履行完毕”登记", "Money is still owed. Use the step Performed.")
		}
	case (d.Step.ID == "close" || d.Step.ID == records.StepArchive) && agreements.Reopened(r) && !foundBroken(r):
		wrong.Add("step", "reopened", "本案已回到履行中。请先登记“履行完毕”；对方不肯付的，在“回访”里记为未履行",
			"The case is being performed again. Record its performance first, or a return visit that finds it not performed.")
	}
}

// foundBroken reports whether the last return visit found that the agreement is not kept.
func foundBroken(r *domain.Record) bool {
	for _, d := range slices.Backward(r.Documents) {
		if d.Type == "follow_up" && !d.Void {
			return slices.Contains([]string{"breached", "relapse"}, r.Text(agreements.DocumentPath(d.Type, d.N)+"result"))
		}
	}
	return false
}

// reopen adds the amendment that takes the day of performance from a case whose debt a step raises.
func (s *service) reopen(c policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if d.Def.ID != records.KindMediation || r == nil || !r.Has(fieldPerformed) ||
		!slices.Contains([]domain.Effect{domain.Amend, domain.FileDocument, domain.VoidDocument}, d.Step.Effect) {
		return nil, nil
	}
	was, now := agreements.BalanceOf(d.Def, r), agreements.BalanceOf(d.Def, afterStep(d, r))
	unsigned := was.Total == 0 && marks.In(d.Values.Open) != marks.CorrectionSigned // It may begin the draft of a correction.
	if now.Owed() <= was.Owed() || unsigned {
		return nil, nil
	}
	amend, err := s.datePerformance(c, r, nil)
	if errors.Is(err, errs.ErrForbidden) {
		return nil, errs.Wrong("step", "reopens", "这会使案件回到履行中，请交调解员办理", "This would reopen the debt. Leave it to the mediator.")
	}
	return []*matter.Draft{amend}, err
}

var (
	payTitle     = domain.Text{ZH: "登记付款", EN: "Record a payment"}
	performTitle = domain.Text{ZH: "履行完毕", EN: "Performed"}
)

// nextWhenReopened returns nil once the agreement was found broken, since the kind's own steps follow then.
func nextWhenReopened(v *view.Viewer, b *agreements.Balance) *api.NextStep {
	switch {
	case foundBroken(b.Record):
		return nil
	case isOwing(b):
		return &api.NextStep{Step: "pay", Title: payTitle.In(v.Lang)}
	}
	return &api.NextStep{Step: stepPerform, Title: performTitle.In(v.Lang)}
}

// showNextWhenReopened gives the row of a reopened case the next step of its page.
func showNextWhenReopened(v *view.Viewer, f lookup.Found, row *api.RecordRow) error {
	if f.Def.ID == records.KindMediation && row.Next != nil && agreements.Reopened(f.Record) && mayRecordMoney(v, f.Def, f.Record) {
		b := agreements.BalanceOf(f.Def, f.Record)
		row.Next = cmp.Or(nextWhenReopened(v, &b), row.Next)
	}
	return nil
}

// offerMoney adapts the actions of a page to what is owed. The kind has steps only for instalments, and none after performance.
func offerMoney(v *view.Viewer, def *domain.Definition, b *agreements.Balance, out *api.Record) {
	r := b.Record
	files := slices.ContainsFunc(out.Actions, func(a api.Action) bool { return a.Step == "file" && a.Allowed })
	offer := func(a api.Action) {
		if !slices.ContainsFunc(out.Actions, func(known api.Action) bool { return known.Step == a.Step }) {
			a.Effect, a.Allowed = cmp.Or(a.Effect, a.Step), true
			out.Actions = append(out.Actions, a)
		}
	}
	if !mayRecordMoney(v, def, r) {
		return
	}
	pay := api.Action{Step: "pay", Title: payTitle.In(v.Lang), Initials: "djfk", OwnForm: true}
	if isOwing(b) && files {
		offer(pay)
	}
	if isOwing(b) && (files || r.Has(fieldPerformed)) {
		offer(api.Action{Step: "waive", Title: waiverTitle.In(v.Lang), Initials: "djfqyk", Note: "required", OwnForm: true})
	}
	if agreements.Reopened(r) && files {
		perform := api.Action{Step: stepPerform, Title: performTitle.In(v.Lang), Initials: "lxwb", Likely: true,
			Effect: string(domain.Move),
			Fields: []api.ActionField{{Key: fieldPerformed, Required: true}}}
		offer(perform)
		out.Next = cmp.Or(nextWhenReopened(v, b), out.Next)
	}
	if at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == stepPerform }); at >= 0 && b.Owed() > 0 {
		askAboutRest(v, b, &out.Actions[at])
	}
}

// askAboutRest proposes no answer. Either one also settles the open instalments.
func askAboutRest(v *view.Viewer, b *agreements.Balance, a *api.Action) {
	if len(a.Missing) > 0 && !slices.ContainsFunc(a.Missing, func(m api.Missing) bool { return head(m.Path) != "instalments" }) {
		a.Allowed, a.Why, a.Missing = true, "", nil
	}
	if !a.Allowed {
		return
	}
	owed := yuan(b.Owed())
	a.Hint = v.Say("仍然欠着的，不能登记履行完毕。只放弃一部分的，请用“"+waiverTitle.ZH+"”。",
		"While money is owed, the agreement is not performed. If only a part is waived, use "+waiverTitle.EN+".")
	a.Note, a.NoteTitle = "optional", v.Say("说明（放弃的，写明是谁、怎样表示的）", "Note (for a waiver: who said so, and how)")
	a.Asks = append(a.Asks, api.Ask{Key: inputRest, Type: "code", Required: true,
		Title: api.AskTitle{ZH: "还欠的 " + owed + " 元", EN: "The remaining " + owed + " yuan"},
		Choices: []api.AskChoice{
			{Value: restPaid, Title: v.Say("已经付清", "Were paid")}, {Value: restWaived, Title: v.Say("对方全部放弃", "Were all waived")},
		}})
}
