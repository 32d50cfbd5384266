package petitions

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// turn is how a review stands for one viewer.
type turn struct {
	referral
	text string        // where the review is
	next *api.NextStep // nil if the viewer can only wait
}

// turnOf describes the review that a petition waits for. It returns nil if there is none.
func (b *petitions) turnOf(v *view.Viewer, f lookup.Found) (*turn, error) {
	s, waits := stageOf(f.Record)
	if !waits {
		return nil, nil
	}
	referral, err := b.referralOf(v.Policy, f.Def, f.Record, s)
	if err != nil {
		return nil, err
	}
	out := &turn{referral: referral}
	offer := func(step, title string) {
		if found, ok := f.Def.Step(step); ok && v.Offers(f.Def, found, f.Record) {
			out.next = &api.NextStep{Step: step, Title: title}
		}
	}
	county, what := v.Policy.Name(referral.county), s.title.In(v.Lang)
	_, decides := f.Def.Step(s.decide())
	switch reviewer := v.Policy.TenantOfCaller(v.Caller) == referral.county; {
	case referral.due():
		out.text = v.Say("还没有报"+county+what, "Not yet sent to "+county+" for "+what)
		if offer(stepAssist, v.Say("报"+county+what, "Send for "+what)); out.next != nil {
			out.next.Step = stepRefer
		}
	case referral.open && reviewer && decides:
		out.text = v.Say(v.Policy.Name(f.Record.Custodian)+"报请"+what, v.Policy.Name(f.Record.Custodian)+" asks for a "+what)
		offer(s.decide(), v.StepTitle(f.Def, s.decide()))
	case referral.open && reviewer:
		out.text = v.Say("请"+what+"，意见书另行出具，结论写在“协办完成”里", "Make the "+what+", issue your own letter, and give the result under Help given")
		offer("assist_done", v.StepTitle(f.Def, "assist_done"))
	case referral.open:
		out.text, err = sentText(v, f.Record, referral.asked, county, what)
	case referral.answered && reviewer:
		out.text = v.Say("已作出意见，等乡镇收到", "Decided; the township has not entered it yet")
	default:
		out.text = v.Say("由上一级机关"+what+"，收到其意见后登记", "The next higher organ makes the "+what+"; record its decision")
		offer(s.id, recordTitle(v, s))
	}
	return out, err
}

// sentText says that the county has a petition only once it has left this box.
func sentText(v *view.Viewer, r *domain.Record, asked envelope.OpID, county, what string) (string, error) {
	left, err := v.HasLeft(r, asked)
	if !left {
		return v.Say("待送到"+county+what+"，线路畅通时自动送出", "Waits to reach "+county+" for "+what+"; it goes when the line is up"), err
	}
	return v.Say(county+"正在"+what, "With "+county+" for "+what), err
}

func recordTitle(v *view.Viewer, s stage) string {
	return v.Say("登记"+s.title.ZH+"意见", "Record the "+s.title.EN)
}

func (b *petitions) fillRow(v *view.Viewer, f lookup.Found, row *api.RecordRow) error {
	turn, err := b.turnOf(v, f)
	if turn != nil {
		row.Next = turn.next
	}
	return err
}

// fillPage says where a review is, and makes the steps on the page ask for what the guards want.
func (b *petitions) fillPage(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindPetition {
		return nil
	}
	turn, err := b.turnOf(v, f)
	if err != nil {
		return err
	}
	out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return isHidden(v, f, turn, out.Papers, a.Step) })
	offerWithdrawal(v, f, out)
	for i := range out.Actions {
		adapt(v, f, &out.Actions[i])
		err = errors.Join(err, b.adaptEnding(v, f, &out.Actions[i]))
	}
	if err := errors.Join(err, b.offerRequest(v, f, out), b.noteMediation(v, f, out)); err != nil {
		return err
	}
	noteRemand(v, f, out)
	if out.Next != nil && out.Next.Step == policy.StepServe && !mayServe(v, f) {
		out.Next = nil
	}
	if policy.Unserved(f.Def, f.Record) { // The day that stands is that of an earlier answer, and the form must not offer it.
		delete(out.Fields, policy.FieldServed)
	}
	if why, early := notHeldYet(f.Record, v.Now); early {
		out.Notes = append(out.Notes, api.RecordNote{ID: "hearing", Text: why.In(v.Lang)})
	}
	noteCheck(v, f, out)
	if turn == nil {
		return nil
	}
	turn.hintAtReferral(v, out.Actions)
	out.Next, out.Helps = turn.next, out.Helps && !turn.open
	out.Notes = append(out.Notes, api.RecordNote{ID: "review", Text: turn.text})
	if turn.next != nil && turn.next.Step == stepRefer {
		out.Actions = append(out.Actions, api.Action{Step: stepRefer, Title: turn.next.Title, Effect: stepRefer, Allowed: true})
	}
	return nil
}

// isHidden reports whether a step that the kind offers makes no sense for this viewer now.
func isHidden(v *view.Viewer, f lookup.Found, turn *turn, papers []api.PaperRef, step string) bool {
	isNext := func(step string) bool { return turn != nil && turn.next != nil && turn.next.Step == step }
	switch step {
	case review.decide(), rereview.decide():
		return !isNext(step)
	case "assist_done":
		return turn != nil && isNext(turn.decide())
	case stepCancel:
		return len(cancelReasons(f.Def, f.Record)) == 0
	case stepReinstate:
		return !mayReinstate(f.Record)
	case records.StepMediate:
		return domain.Accuses(f.Def, f.Record)
	case stepCharge:
		return slices.Contains(f.Record.List(domain.FieldResponsible), v.Caller.User.String())
	case policy.StepServe:
		return !mayServe(v, f)
	case letters.StepServeLetter:
		return !mayServe(v, f) || !slices.ContainsFunc(papers, func(p api.PaperRef) bool { return p.Letter != nil && p.Letter.Awaits != "" })
	}
	return false
}

func adapt(v *view.Viewer, f lookup.Found, a *api.Action) {
	// ask requires a field, or the note in its place where this version of the kind has no such field.
	ask := func(key, title string) {
		if at := slices.IndexFunc(a.Fields, func(f api.ActionField) bool { return f.Key == key }); at >= 0 {
			a.Fields[at].Required = true
			return
		}
		a.Note, a.NoteTitle = "required", title
	}
	if letters.Issues(f.Def, a.Step) && !policy.HasRole(v.Caller.Grants, domain.RolePetitionOfficer) {
		a.Asks = slices.DeleteFunc(slices.Clone(a.Asks), func(k api.Ask) bool { return k.Key == "start" })
	}
	for _, s := range stages {
		switch a.Step {
		case s.id:
			a.Title = recordTitle(v, s)
			ask(s.organ(), v.Say(s.title.ZH+"机关（全称）", "Full name of the organ"))
		case s.decide():
			a.NoteTitle = v.Say("事实、理由和依据", "Facts, reasons and legal basis")
		}
	}
	switch a.Step {
	case stepAccept:
		if day := f.Record.Text(fieldAccepted); isAccepted(f.Record) {
			a.Hint = v.Say("本件已于 "+day+" 受理，受理日期和办理期限不变。", "It was accepted on "+day+". That date and the deadline stay.")
		}
	case stepHeard:
		ask("hearing_minutes", v.Say("各方陈述和质证", "Statements and evidence"))
		if why, early := notHeldYet(f.Record, v.Now); early {
			a.Allowed, a.Why = false, why.In(v.Lang)
		}
	case letters.StepServeLetter:
		v.Narrow(f.Def, a, "letter", func(code string) bool {
			l, _ := letterToServe(v.Policy, f.Def, f.Record, code)
			return l.Awaits() && !startsPeriod(f.Def, f.Record, l)
		}, v.Say("没有其他待送达的文书", "No other letter waits to be served."))
	case records.StepForward:
		a.NoteTitle = v.Say("转送说明（印在转送函上）", "Note (printed on the covering letter)")
	case stepCharge:
		a.Fields = nil // The box enters the leader who presses it.
	}
}

// adaptEnding fits the forms that end a petition, or bear on how it ends, to their guards.
func (b *petitions) adaptEnding(v *view.Viewer, f lookup.Found, a *api.Action) error {
	r := f.Record
	if a.Effect == string(domain.Amend) && !wasClosedElsewhere(r) && !hasUntrueReason(r) {
		a.Locked = append(a.Locked, fieldReason)
	}
	switch a.Step {
	case stepClose:
		return b.adaptClosing(v, f, a)
	case records.StepMediate:
		return b.adaptMediation(v, f, a)
	case string(domain.MergeInto):
		return block(v, a, func(wrong *errs.InputError) error { return b.guardMerge(v.Policy, f.Def, r, wrong) })
	case stepReinstate:
		a.Fields = nil
	case stepWithdraw:
		a.NoteTitle = v.Say("信访人何时、为何撤回", "When and why the petitioner withdrew")
		if _, own := f.Def.Step(stepWithdraw); own {
			a.Hint = v.Say("这里写的内容印在撤回确认书上，请信访人签字。", "These words are printed on the confirmation that the petitioner signs.")
		}
	case stepCancel:
		a.Hint = v.Say("注销后由领导或另一名信访专员核对。不属本机关职权的，请用“不予受理”告知信访人。",
			"A leader or another petition officer checks this. If your office is not competent, use Do not accept, which tells the petitioner.")
		v.Narrow(f.Def, a, "reason", func(code string) bool { return slices.Contains(cancelReasons(f.Def, r), code) }, "")
	}
	return nil
}

// block disables an action that a guard refuses. The core asks the guards only about moves.
func block(v *view.Viewer, a *api.Action, guard func(*errs.InputError) error) error {
	var wrong errs.InputError
	err := guard(&wrong)
	if a.Allowed && len(wrong.Fields) > 0 {
		a.Allowed, a.Why = false, wrong.Fields[0].Message.In(v.Lang)
	}
	return err
}

// reviewRows replaces the rows of petitions under review with ones that say where the review is.
func (b *petitions) reviewRows(ctx context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	petitions := []string{records.KindPetition}
	queries := []view.Query{{Kinds: petitions, Queue: "mine", Open: true}}
	if policy.HasRole(v.Caller.Grants, domain.RolePetitionOfficer) {
		queries = append(queries, view.Query{Kinds: petitions, State: review.state()}, view.Query{Kinds: petitions, State: rereview.state()})
	}
	for _, q := range queries {
		found, err := b.app.Records.QueryAll(ctx, v.Caller, q, func(f lookup.Found) bool {
			_, waits := stageOf(f.Record)
			return waits
		})
		if err != nil {
			return rows, err
		}
		for _, f := range found {
			turn, err := b.turnOf(v, f)
			if err != nil {
				return rows, err
			}
			rows = append(rows, turn.row(v, f))
		}
	}
	return rows, nil
}

// row opens the petition for a reviewer, who must read the file first.
func (t *turn) row(v *view.Viewer, f lookup.Found) view.InboxRow {
	row := view.InboxRow{Key: f.Record.ID.String(), Matter: &f, Group: view.GroupOther, Progress: t.text,
		Action: view.InboxAction{Title: v.Say("查看", "Open")}}
	if t.next != nil {
		row.Group, row.Action.Title = view.GroupHandle, t.next.Title
		if !t.open {
			row.Action.Step = t.next.Step
		}
	}
	return row
}
