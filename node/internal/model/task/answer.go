package task

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// What a unit can answer.
const (
	Received = wire.TaskReceived
	Progress = wire.TaskProgress
	Done     = wire.TaskDone
	Cannot   = wire.TaskCannot
	Unclear  = "unclear" // a text that only a person can read; it stands for no step
)

const stepFeedback = "feedback"

var steps = map[string]string{Received: records.StepSign, Progress: stepFeedback, Done: "resolve", Cannot: "return"}

// Answer is what somebody without an account said for a unit.
type Answer struct {
	Role  string // domain.RoleByLink or domain.RoleByText
	Unit  string
	Round int64 // Work.At of the task as they saw it
	Act   string
	Name  string // as they gave it
	Text  string
	At    int64  // when it was sent, by this box's clock
	Key   string // is the same whenever the answer comes again
}

// Outcome says what became of an answer.
type Outcome uint8

// All but Counted leave the matter where it is.
const (
	Counted  Outcome = iota + 1 // It is the unit's step.
	Repeated                    // The unit had said 收到 before, so nothing was written.
	ForDesk                     // It is a note that rings at the desk, because the task has ended or is an emergency.
)

// ReasonUnapplied is the reason of the alarm for an answer that is only a note.
const ReasonUnapplied = "unit_answer"

// Caller returns who writes one part of an answer.
func (in Answer) Caller(part string) policy.Caller {
	return policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: in.Role, Organisation: in.Unit}}}, Key: in.Key + "/" + part}
}

// The parts of an answer, each with its own idempotency key.
const (
	PartStep = "task step"
	PartNote = "task note"
)

// Words returns the answer as a sentence that stands by itself.
func (in Answer) Words() string {
	if in.Act == Unclear {
		return in.Text
	}
	return strings.TrimSuffix(wire.TaskActs[in.Act].ZH+"："+in.Text, "：")
}

// Enter writes an answer, once however often it comes. Nobody checks who sent it, so in an emergency it changes nothing by itself.
func Enter(ctx context.Context, a *app.App, r *domain.Record, in Answer) (Outcome, error) {
	p := a.Node.Policy()
	def, known := p.Definition(r.Definition)
	if !known || steps[in.Act] == "" && in.Act != Unclear {
		return 0, errs.ErrNotFound
	}
	_, stepped, err := a.Commands.Applied(in.Caller(PartStep))
	if stepped || err != nil {
		return Counted, err
	}
	_, noted, err := a.Commands.Applied(in.Caller(PartNote))
	if err != nil {
		return 0, err
	}
	all := History(def, r)
	mayCount := !noted && in.Act != Unclear
	if n := len(all); n > 0 && mayCount && all[n-1].Unit == in.Unit && all[n-1].Work.At == in.Round && !all[n-1].Ended {
		t := all[n-1]
		if in.Act == Received && in.Text == "" && slices.ContainsFunc(t.Answers(p), func(e domain.Entry) bool { return meant(e) != "" }) {
			return Repeated, nil
		}
		// A step during an offer would conflict with its acceptance.
		if t.Runs() && Answerable(p, t) && !records.IsEmergency(r) && r.Offer == nil && a.Node.HoldsSeat(r.Custodian) {
			if err := takeStep(ctx, a, t, in); !isRefusal(err) {
				return Counted, err
			}
		}
	}
	return ForDesk, tellDesk(ctx, a, r, in, noted)
}

func isRefusal(err error) bool {
	return errors.As(err, new(*errs.Refusal)) || errors.As(err, new(*errs.Changed)) || errors.As(err, new(*errs.InputError)) ||
		errors.Is(err, errs.ErrForbidden)
}

func (in Answer) input(a *app.App) matter.Input {
	now, _ := a.Node.Now()
	return matter.Input{Inputs: map[string]any{"start": min(in.At, now)}, Signer: in.Name, Relay: matter.Relayed}
}

// takeStep writes an answer as the unit's step. Whoever reports progress has received the task, so that is signed first.
func takeStep(ctx context.Context, a *app.App, t Task, in Answer) (err error) {
	r, step := t.Record, steps[in.Act]
	in.At = max(in.At, t.Work.At)
	if r.State == stateDispatched && in.Act == Progress {
		if r, err = a.Commands.Step(ctx, in.Caller("task sign"), r.ID, records.StepSign, lookup.Version(r), in.input(a)); err != nil {
			return err
		}
	}
	input := in.input(a)
	switch input.Note = cmp.Or(in.Text, in.Words()); {
	case in.Act == Done:
		input.Fields, input.Note = map[string]any{"result": input.Note}, ""
	case in.Act == Cannot:
		input.Inputs["reason"] = "other"
	case in.Act == Received && r.State == stateDispatched:
		input.Note = in.Text
	case in.Act == Received: // A redo is not signed for.
		step = stepFeedback
	}
	_, err = a.Commands.StepWith(ctx, in.Caller(PartStep), r.ID, step, lookup.Version(r), input, nil)
	return err
}

// tellDesk keeps an answer as a note that names its round and the step which it stands for, and rings.
func tellDesk(ctx context.Context, a *app.App, r *domain.Record, in Answer, noted bool) error {
	caller := in.Caller(PartNote)
	if !noted {
		input := in.input(a)
		if input.Note = in.Words(); in.Act != Unclear {
			input.Inputs["step"] = steps[in.Act]
		}
		if _, err := a.Commands.StepWith(ctx, caller, r.ID, records.StepNote, "", input, map[string]any{domain.InRound: in.Round}); err != nil {
			return err
		}
	}
	return a.Commands.RaiseAlarm(ctx, matter.Alarm{Reason: ReasonUnapplied, Level: 3, Record: r.ID, Clock: caller.Key, Target: in.Unit,
		For: a.Node.Policy().TenantOf(in.Unit)})
}

// meant returns the step that an entry stands for: its own, or that of an answer which is only a note.
func meant(e domain.Entry) string {
	if domain.IsUnitAnswer(e.Actor) && e.Effect == domain.Note {
		return records.Text(e.Inputs["step"])
	}
	return e.Step
}

// ActOf returns the answer that an entry stands for, or "".
func ActOf(e domain.Entry) string {
	for act, step := range steps {
		if step == meant(e) {
			return act
		}
	}
	return ""
}
