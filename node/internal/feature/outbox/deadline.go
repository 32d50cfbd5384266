package outbox

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// The source's deadline runs until an answer has left. The box knows that from the outbox, or from the desk.

const actionAnswered = "answer_given"

func (b *Outbox) registerDeadline(reg *app.Registry) {
	reg.StepHook(app.StepHook{Take: matter.Planned(b.planAnswered)})
	reg.RecordSection(b.offerAnswered)
	reg.Consumer(jobs.Consumer{Name: "outbox.deadline", Scope: b.app.Intake.SeatScope, Handle: b.followAnswer,
		Kinds: []string{records.KindEvent, records.KindPetition, domain.FactKind.ID}})
}

// followAnswer looks at the deadlines that a changed matter, or a new outcome of its answer, may concern.
func (b *Outbox) followAnswer(ctx context.Context, r *domain.Record) (err error) {
	if r.IsFact() {
		_, in, id, ok := parseKey(r.Fact().Key)
		if !ok || in != settled || r.Fact().Set != factSet {
			return nil
		}
		if r, err = b.integrations.Find(id); r == nil {
			return err
		}
	}
	for _, id := range append(records.Parts(r), r.ID) {
		part, failed := b.integrations.Find(id)
		if part != nil {
			part, failed = b.integrations.Leading(part)
		}
		if failed == nil && part != nil {
			failed = b.followDeadline(ctx, part)
		}
		err = errors.Join(err, failed)
	}
	return err
}

// followDeadline stops the source's deadline once it is met, and lets it run where an earlier version stopped it too soon.
func (b *Outbox) followDeadline(ctx context.Context, r *domain.Record) error {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	runs, step := r.ClockRunning(records.ClockSource), records.StepSourceResumes
	if runs {
		step = records.StepSourceStops
	}
	if !known || !b.canTake(def, r, step) || !runs && !mayResume(def, r) {
		return nil
	}
	connected, left, err := b.answerLeft(ctx, def, r)
	if err != nil {
		return err
	}
	met := left > 0
	if !connected { // The box sees no answer leave, so the deadline ends with the matter at the latest.
		met = met || records.Interim(r) != nil || !status.IsOpen(def, r) || !runs && mayHaveAnswered(def, r)
	}
	if met != runs {
		return nil
	}
	told := map[string]any{}
	if met && left > 0 && r.Int(records.FieldSourceDue) < b.integrations.Now().UnixMilli() {
		told[domain.InStart] = left // An answer that left in time is not made late by this step.
	}
	_, err = b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, step, "", matter.Input{}, told)
	return err
}

// canTake is false while the matter is offered to another tenant, since a step would void an acceptance that is on its way.
func (b *Outbox) canTake(def *domain.Definition, r *domain.Record, id string) bool {
	step, has := def.Step(id)
	return has && domain.StepFits(def, step, r) && r.Offer == nil && !r.Erased && !r.Refused && !r.Merged() &&
		b.app.Node.HoldsSeat(r.Custodian)
}

// mayResume is false for a deadline that was stopped on purpose: by an answer, or by the source.
func mayResume(def *domain.Definition, r *domain.Record) bool {
	return r.Has(records.FieldSourceDue) && status.IsOpen(def, r) && !slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return e.At >= roundBegan(def, r) && (e.Step == records.StepSourceStops || e.Step == integration.StepEnded)
	})
}

// mayHaveAnswered reports whether the desk has had a checked result in this round, which it may have passed on by hand.
func mayHaveAnswered(def *domain.Definition, r *domain.Record) bool {
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		phase := status.PhaseOf(def, e.To)
		return e.At >= roundBegan(def, r) && (phase.Final() || phase.Over() && phase != domain.PhaseChecking)
	})
}

// roundBegan returns when the source last asked for an answer.
func roundBegan(def *domain.Definition, r *domain.Record) int64 {
	for _, e := range slices.Backward(policy.WithSourceClocks(def, r).Clocks) {
		if e.Clock == records.ClockSource && e.Kind == domain.ClockStart {
			return e.At
		}
	}
	return 0
}

// answerLeft reports whether a system takes the answers to a matter's tickets, and when the last of them left in this round.
// The time is 0 while one is missing. A split part is answered with its call.
func (b *Outbox) answerLeft(ctx context.Context, def *domain.Definition, r *domain.Record) (connected bool, left int64, err error) {
	ids, began := append(records.Duplicates(r), r.ID), roundBegan(def, r)
	if call, isPart := records.PartOf(r); isPart {
		ids = append(ids, call)
	}
	for _, id := range ids {
		ticket, err := b.integrations.Find(id)
		if err != nil {
			return false, 0, err
		}
		if ticket == nil || ticket.Erased || !records.IsTicket(ticket) {
			continue
		}
		takes, at, err := b.ticketAnswered(ctx, ticket)
		if stopped := records.LastStep(ticket, records.StepSourceStops).At; ticket.ID != r.ID && stopped > max(at, began) {
			takes, at = true, stopped // The desk has answered the call by hand, or the source has ended it.
		}
		if err != nil || takes && at < max(began, 1) {
			return true, 0, err
		}
		if takes {
			connected, left = true, max(left, at)
		}
	}
	return connected, left, nil
}

// ticketAnswered reports whether a system takes a ticket's answer, and when it last got one.
func (b *Outbox) ticketAnswered(ctx context.Context, ticket *domain.Record) (takes bool, at int64, err error) {
	if tenant := b.app.Node.Policy().TenantOf(ticket.Reporter); !b.app.Node.HoldsSeat(tenant) {
		at, err = b.answeredFrom(ctx, tenant, ticket)
		return at > 0, at, err
	}
	systems, err := b.integrations.Systems()
	for _, s := range systems {
		_, brought, failed := b.ticketNumber(s, ticket)
		if err = errors.Join(err, failed); !brought || !answers(s) {
			continue
		}
		sent, there, failed := b.outcome(s, settled, ticket.ID)
		if err = errors.Join(err, failed); there && !sent.GivenUp {
			at = max(at, sent.At)
		}
		takes = takes || there || !s.Revoked
	}
	return takes, at, err
}

// answeredFrom returns when the tenant that received a ticket and passed it on last sent its answer.
// This box cannot read the settings of that tenant's systems, but only answers go out about a matter that lies elsewhere.
func (b *Outbox) answeredFrom(ctx context.Context, tenant string, ticket *domain.Record) (at int64, err error) {
	passedOn := slices.IndexFunc(ticket.Steps, func(e domain.Entry) bool { return e.Effect == domain.TakeOver || e.Effect == domain.Recall })
	err = b.integrations.Each(ctx, tenant, integration.KindSystem, func(system *domain.Record) (bool, error) {
		sent, _, err := b.outcome(&integration.System{ID: system.ID, Tenant: tenant}, settled, ticket.ID)
		if passedOn >= 0 && sent.At > ticket.Steps[passedOn].At && !sent.GivenUp {
			at = max(at, sent.At)
		}
		return true, err
	})
	return at, err
}

// awaitsRecord reports whether the caller may record that the source got its answer in another way.
func (b *Outbox) awaitsRecord(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	return r.ClockRunning(records.ClockSource) && status.IsOver(def, r) && b.canTake(def, r, records.StepSourceStops) &&
		answersSource(p, c, def, r)
}

func (b *Outbox) planAnswered(c policy.Caller, id envelope.RecordID, step string, in matter.Input) ([]*matter.Draft, error) {
	if step != actionAnswered {
		return nil, nil
	}
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Subject, id)
	switch {
	case err != nil:
		return nil, err
	case !answersSource(p, c, def, r):
		return nil, errs.ErrForbidden
	case !b.awaitsRecord(p, c, def, r):
		return nil, errs.ErrState
	}
	note, err := b.app.Commands.DraftStep(c, id, records.StepNote, "", matter.Input{Note: "已另行答复来源单位。" + in.Note})
	if err != nil {
		return nil, err
	}
	stop, err := b.app.Commands.DraftStep(b.app.Commands.SystemCaller(r.Custodian), id, records.StepSourceStops, "", matter.Input{})
	return []*matter.Draft{note, stop}, err
}

func (b *Outbox) offerAnswered(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !b.awaitsRecord(v.Policy, v.Caller, f.Def, f.Record) {
		return nil
	}
	title := v.Say("登记已答复", "Record the answer")
	text := v.Say("来源单位的期限算到答复送出为止。已在对方系统里或打电话答复的，请登记。",
		"The source's deadline runs until an answer has left. If you gave it in their system or by telephone, record that.")
	out.Actions = append(out.Actions, api.Action{Step: actionAnswered, Effect: actionAnswered, Title: title, Hint: text, Allowed: true})
	connected, _, err := b.answerLeft(context.Background(), f.Def, f.Record)
	if !connected {
		out.Notes = append(out.Notes, api.RecordNote{ID: actionAnswered, Text: text, Button: &api.NextStep{Step: actionAnswered, Title: title}})
	}
	return err
}
