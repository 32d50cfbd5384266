package petitions

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// The petitioner can request a review of the answer in force, however the petition was closed.

const (
	stateClosed   = "closed"
	stateArchived = "archived"
)

// right is the review that a petitioner may request. It is zero if there is none.
type right struct {
	stage
	until   int64 // 0 while the answer has not been served
	expired bool
}

func (b *petitions) rightOf(p *policy.Policy, def *domain.Definition, r *domain.Record) (right, error) {
	answer, found := letters.AnswerInForce(r)
	if !found || answer.Paper == rereview.id {
		return right{}, nil
	}
	out := right{stage: review}
	if answer.Paper == review.id {
		out.stage = rereview
	}
	clock, counts := def.Clock("ask_" + out.id)
	day := dayServed(p, def, r, answer)
	if !counts || day == "" {
		return out, nil
	}
	// Closing stops the petition's own clock, so the period is computed for one that still runs.
	now, _ := b.app.Node.Now()
	deadlines, err := b.app.Records.Deadlines(p, def, &domain.Record{Open: map[string]any{policy.FieldServed: day},
		Clocks: []domain.ClockEvent{{Clock: clock.ID, Kind: domain.ClockStart, At: now, Profile: clock.Profile}}})
	for _, d := range deadlines {
		out.until, out.expired = d.Due, d.Due != 0 && now >= d.Due
	}
	return out, err
}

// dayServed returns the day on which the petitioner received an answer, or "".
func dayServed(p *policy.Policy, def *domain.Definition, r *domain.Record, answer letters.PetitionAnswer) string {
	steps := records.StandingSteps(r)
	switch {
	case wasClosedElsewhere(r):
		return cmp.Or(r.Text(policy.FieldServed), r.Text("replied_on"))
	case lastIndex(steps, policy.StepServe) > answer.Step, steps[answer.Step].Effect == domain.Create:
		return r.Text(policy.FieldServed)
	}
	if l, issued := newestLetter(p, def, r, answer.Paper); issued && letters.Remands(l.Record.Steps) == letters.Remands(steps) {
		return l.ServedOn // It may have been served after the petition was closed.
	}
	return ""
}

// describe says how long the right lasts.
func (x right) describe(v *view.Viewer) string {
	day, what := records.ChineseDate(x.until-1), x.title.In(v.Lang)
	if v.Lang == "en" {
		day = isoDay(x.until - 1)
	}
	switch {
	case x.until == 0:
		return v.Say("答复还没有登记送达，信访人仍可申请"+what+"。", "No service of the answer is entered, so a "+what+" can still be requested.")
	case x.expired:
		return v.Say("申请"+what+"的期限已于"+day+"届满。", "The time to request a "+what+" ended on "+day+".")
	}
	return v.Say("信访人到"+day+"还可以申请"+what+"。", "The petitioner can request a "+what+" until "+day+".")
}

// guardRequest refuses the review of anything but the answer in force.
func (b *petitions) guardRequest(p *policy.Policy, step string, d *matter.Draft, r *domain.Record, wrong *errs.InputError) error {
	x, err := b.rightOf(p, d.Def, r)
	if err == nil && !status.IsOpen(d.Def, r) && x.request() != step {
		wrong.Add("step", "nothing_to_review", "没有可以这样申请的意见", "There is no answer for which this can be requested.")
	}
	return err
}

// guardMerge keeps an answered petition from disappearing in another one while its review can be requested or is under way.
func (b *petitions) guardMerge(p *policy.Policy, def *domain.Definition, r *domain.Record, wrong *errs.InputError) error {
	x, err := b.rightOf(p, def, r)
	if _, waits := stageOf(r); waits || x.id != "" && !x.expired {
		wrong.Add("step", "review_open", "已经答复、还可以复查复核的信访不能并入别的事项，请把另一件并入本件",
			"Its answer can still be reviewed. Merge the other matter into this one.")
	}
	return err
}

// reopening returns the step of the kind in force by which the caller can enter a request on a closed petition, or nil.
func (b *petitions) reopening(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record, x right) *domain.Step {
	now, _, known := p.Kind(records.KindPetition)
	if !known || status.IsOpen(def, r) || r.Erased || r.Merged() || !b.app.Node.HoldsSeat(r.Custodian) ||
		domain.Accuses(def, r.Bare()) && !domain.AsksAccused(def) { // The box first names the readers of such an accusation.
		return nil
	}
	step, has := now.Step(x.request())
	if !has || !policy.MayTake(p, c, now, step, r) || r.State != stateArchived && !domain.StepFits(now, step, r) {
		return nil
	}
	return step
}

// reopen drafts a request on a closed petition, between the steps by which the box opens it again.
func (b *petitions) reopen(c policy.Caller, def *domain.Definition, r *domain.Record, id string, in matter.Input) ([]*matter.Draft, error) {
	p := b.app.Node.Policy()
	x, err := b.rightOf(p, def, r)
	step := b.reopening(p, c, def, r, x)
	if err != nil || step == nil || step.ID != id {
		return nil, err // The usual step is taken or refused.
	}
	request, err := b.app.Commands.DraftInForce(c, r, id, in)
	if err != nil {
		return nil, err
	}
	if x.expired && r.Text(fieldReason) != reasonLapsed && textOf(request, domain.InNote) == "" {
		return nil, errs.Wrong("note", "period_over", "申请期限已过，请写明信访人何时提出，或者耽误的理由",
			"The period is over. Say when the petitioner asked, or why they were late.")
	}
	byBox := func(id string, values map[string]any) *matter.Draft {
		own, _ := request.Def.Step(id)
		return &matter.Draft{Caller: b.app.Commands.SystemCaller(r.Custodian), Def: request.Def, Ref: request.Ref, Step: own, Record: r.ID,
			Values: matter.Values{Open: values}, Open: marks.ReviewAgain.Values()}
	}
	values, moves := detour(request.Def, step, x.stage, r)
	before, restored := []*matter.Draft{byBox(records.StepRestate, values)}, map[string]any{}
	for _, move := range moves {
		before = append(before, byBox(move, nil))
	}
	if slices.ContainsFunc(before, func(d *matter.Draft) bool { return d.Step == nil }) {
		return nil, errs.ErrState // A county's own version of the kind lacks the step.
	}
	for key := range values {
		restored[key] = r.Open[key]
	}
	restored[fieldReason] = nil
	matter.Precede(request, r, before...)
	return []*matter.Draft{request, byBox(records.StepRestate, restored)}, nil
}

// detour returns the values and the moves that bring a closed petition to where its kind takes a request. Up to version 7, that is only
// a petition that was closed for want of one. The same write restores the values, so the petition never rests with them.
func detour(def *domain.Definition, request *domain.Step, s stage, r *domain.Record) (values map[string]any, moves []string) {
	values = map[string]any{}
	if len(request.Needs) == 0 && domain.StepFits(def, request, r) {
		return values, nil
	}
	values[fieldReason], values["review_decision"] = reasonLapsed, nil
	if r.State == stateArchived {
		moves = []string{"go_on_replied"}
	}
	if s == rereview {
		values["review_decision"] = cmp.Or(r.Text("review_decision"), "explain")
		if r.State == stateArchived {
			values[policy.FieldServed], moves = cmp.Or(r.Text(policy.FieldServed), isoDay(r.ChangedAt)), append(moves, "lapse")
		}
	}
	return values, moves
}

// offerRequest gives the page of a closed petition the request that is open to the petitioner.
func (b *petitions) offerRequest(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if status.IsOpen(f.Def, f.Record) || f.Record.Erased || f.Record.Merged() {
		return nil
	}
	out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return a.Step == review.request() || a.Step == rereview.request() })
	x, err := b.rightOf(v.Policy, f.Def, f.Record)
	if err != nil || x.id == "" {
		return err
	}
	if !x.expired && (x.until != 0 || !wasClosedElsewhere(f.Record)) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "review_open", Text: x.describe(v)})
	}
	if step := b.reopening(v.Policy, v.Caller, f.Def, f.Record, x); step != nil {
		out.Actions = append(out.Actions, api.Action{Step: step.ID, Title: step.Title.In(v.Lang), Effect: string(step.Effect), Allowed: true,
			Hint: x.describe(v), Note: "required", NoteTitle: v.Say("信访人何时、为何提出申请", "When and why the petitioner asked")})
	}
	return nil
}
