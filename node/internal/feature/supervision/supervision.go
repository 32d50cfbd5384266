// Package supervision has a unit answer a card (督办) that its township issued, by the card's own deadline.
//
// The deadline is an input of the card and the answer is a marked note, so both work at every rules level.
// A card from the county is answered with a copy instead, which lets the county read the matter (view/answer.go).
package supervision

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	stepAnswer = "answer_card"
	stepNote   = "note"
)

func answerTitle(v *view.Viewer) string { return v.MarkTitle(marks.CardAnswered) }

type service struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	s := &service{a}
	reg.StepHook(app.StepHook{Validate: checkLimit})
	reg.StepHook(app.StepHook{Take: matter.Planned(s.answer)})
	reg.RecordSection(show)
	reg.Inbox(view.InboxSource{ID: "supervision", Title: domain.Text{ZH: "督办", EN: "Supervision"}, Who: route.Matters.Who, Read: s.rows})
}

func checkLimit(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	if limit := records.Text(d.Values.Open[domain.InLimit]); d.Step.Effect == domain.IssueCard && limit != "" {
		if parsed, err := clock.ParseLimit(limit); err != nil || parsed.N > 366 {
			wrong.Add("limit", "not_a_limit", "请选择答复期限", "Choose the time for the answer.")
		}
	}
}

// pending returns the township's unanswered card that is due first. due is 0 if there is none.
func pending(p *policy.Policy, def *domain.Definition, r *domain.Record) (card domain.Entry, due int64) {
	for _, e := range status.UnansweredCards(def, r) {
		at := records.AnswerDue(p.Calendar, e)
		if p.TenantOf(e.Actor.Organisation) == r.Custodian && at > 0 && (due == 0 || at < due) {
			card, due = e, at
		}
	}
	return card, due
}

// owes reports whether the answer is the viewer's task. It is the desk's where the centre has the matter, or nobody at the unit attends.
func owes(v *view.Viewer, r *domain.Record) bool {
	turn := status.Turn(r)
	if turn == r.Custodian || !v.Policy.Peopled(turn) {
		return atDesk(v, r) || slices.Contains(r.List(domain.FieldAssigned), v.Caller.User.String())
	}
	return v.Mine(r) && !policy.HasRole(v.Caller.Grants, domain.RoleLeader)
}

func atDesk(v *view.Viewer, r *domain.Record) bool {
	return v.Policy.Runs(v.Caller, r.Custodian) &&
		(policy.HasRole(v.Caller.Grants, domain.RoleDutyOfficer) || policy.HasRole(v.Caller.Grants, domain.RoleCountyOfficer))
}

// mayAnswer also lets the desk record what any unit answered by telephone.
func mayAnswer(v *view.Viewer, def *domain.Definition, r *domain.Record) bool {
	note, known := def.Step(stepNote)
	return known && v.Offers(def, note, r) &&
		(owes(v, r) || atDesk(v, r) || v.Mine(r) && !policy.HasRole(v.Caller.Grants, domain.RoleLeader))
}

func (s *service) answer(c policy.Caller, id envelope.RecordID, step string, in matter.Input) ([]*matter.Draft, error) {
	if step != stepAnswer {
		return nil, nil
	}
	v := s.app.Views.For(c)
	r, def, err := s.app.Records.Visible(v.Policy, c.Subject, id)
	if err != nil {
		return nil, err
	}
	if !mayAnswer(v, def, r) { // An answer that comes second, as from a phone's outbox, is kept too.
		return nil, errs.ErrForbidden
	}
	d, err := s.app.Commands.DraftStep(c, id, stepNote, "", in)
	if err != nil {
		return nil, err
	}
	d.Open = marks.CardAnswered.Values()
	return []*matter.Draft{d}, nil
}

// show puts the card in a banner on the matter's page, with the action that answers it.
func show(v *view.Viewer, f lookup.Found, out *api.Record) error {
	card, due := pending(v.Policy, f.Def, f.Record)
	if due == 0 {
		return nil
	}
	banner, err := v.Pressing(f, card)
	banner.Step = stepAnswer
	out.Pressed = append(out.Pressed, banner)
	if mayAnswer(v, f.Def, f.Record) {
		out.Actions = append(out.Actions, api.Action{Step: stepAnswer, Title: answerTitle(v), Effect: string(domain.Note),
			Allowed: true, Note: "required", NoteTitle: v.Say("进展、原因和下一步打算", "Progress, reasons and what comes next")})
	}
	return err
}

// rows gives the task to whoever owes an answer, and tells the issuer once it is overdue. An emergency keeps its own row.
func (s *service) rows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	ids, err := v.Supervised(v.Policy.TenantOfCaller(v.Caller))
	for _, id := range ids {
		f, err := v.Read(id)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return rows, err
		}
		r, def := f.Record, f.Def
		card, due := pending(v.Policy, def, r)
		if due == 0 || status.Runs(def, r) {
			continue
		}
		row := view.InboxRow{Key: id.String(), Group: view.GroupMention, DueAt: due, Stamp: fmt.Sprint(v.Now > due), Matter: &f}
		switch {
		case owes(v, r) && mayAnswer(v, def, r):
			row.Progress = v.Say("督办待答复", "A card awaits its answer")
			row.Action = view.InboxAction{Title: answerTitle(v), Step: stepAnswer}
		case v.Now > due && (card.Actor.User == v.Caller.User || atDesk(v, r)):
			row.Progress = v.Say("督办逾期未答复", "The answer to a card is overdue")
		default:
			continue
		}
		rows = append(rows, row)
	}
	return rows, err
}
