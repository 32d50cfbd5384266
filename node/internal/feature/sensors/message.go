package sensors

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// outcomes are in the order of how much they matter.
var outcomes = []string{"", "heard", "late", "implausible", "test", "grouped", "graver", "new"}

func weight(outcome string) int { return slices.Index(outcomes, outcome) }

const mostProblems = 10

func (b *Sensors) post(c integration.Call, body *integration.Body) (SignalOutcome, error) {
	out, err := b.receive(c.Context, c.System, body, c.Caller.Lang)
	if err == nil && out.Refused == 0 && !slices.Contains([]string{"test", "graver", "new"}, out.Outcome) {
		b.integrations.Excuse(c.System)
	}
	return out, err
}

// receipt gathers what came of the signals of one message.
type receipt struct {
	SignalOutcome
	lang    string
	refusal error // the first
	lost    bool  // a reading or an alarm could not be read
}

func (r *receipt) name(problem domain.Text) {
	if text := problem.In(r.lang); problem.ZH != "" && len(r.Problems) < mostProblems && !slices.Contains(r.Problems, text) {
		r.Problems = append(r.Problems, text)
	}
}

func (r *receipt) refuse(why *route.TurnedAway) {
	r.Refused++
	r.refusal = cmp.Or(r.refusal, error(why))
	r.name(domain.Text{ZH: why.ZH, EN: why.EN})
}

func unreadable(why domain.Text) *route.TurnedAway {
	return &route.TurnedAway{Status: http.StatusUnprocessableEntity, Code: "invalid_input", ZH: why.ZH, EN: why.EN}
}

// receive acts on every signal of a message. One that is refused keeps no other from being taken.
// If none was taken, the error is a *route.TurnedAway. After any other error the message should come again.
func (b *Sensors) receive(ctx context.Context, system *integration.System, body *integration.Body, lang string) (SignalOutcome, error) {
	entries, refused := readerOf(system.SignalMapping).read(body)
	if refused.ZH != "" {
		return SignalOutcome{}, b.refuseMessage(ctx, system, refused)
	}
	return b.takeEntries(ctx, system, entries, lang)
}

func (b *Sensors) takeEntries(ctx context.Context, system *integration.System, entries []entry, lang string) (SignalOutcome, error) {
	r := &receipt{lang: lang}
	var failed error
	for _, e := range entries {
		failed = errors.Join(failed, b.app.Node.Guard("sensors.signal", func() error { return b.takeEntry(ctx, system, e, r) }))
	}
	if errors.As(failed, new(*jobs.Panic)) {
		failed = errors.Join(failed, b.ringLost(ctx, system))
	}
	if r.lost {
		failed = errors.Join(failed, b.integrations.RingRefused(ctx, system))
	}
	if r.Outcome = cmp.Or(r.Outcome, "heard"); failed != nil || r.Taken == 0 {
		return r.SignalOutcome, cmp.Or(failed, r.refusal)
	}
	return r.SignalOutcome, nil
}

const reasonLost = "signal_lost"

// ringLost tells the desk, at most once in ten minutes, of a message on which the box itself has failed.
func (b *Sensors) ringLost(ctx context.Context, s *integration.System) error {
	round := b.integrations.Now().Truncate(noteEvery).Unix()
	return b.raiseOnce(ctx, matter.Alarm{Reason: reasonLost, Level: 2, Record: s.ID, Round: round, For: s.Tenant, Text: s.Name})
}

func (b *Sensors) refuseMessage(ctx context.Context, system *integration.System, why domain.Text) error {
	b.noteMisread(system, "", why)
	return cmp.Or(b.integrations.RingRefused(ctx, system), error(unreadable(why)))
}

// takeEntry acts on what can be read of an entry, so that an alarm is heard beside a reading that is no number.
func (b *Sensors) takeEntry(ctx context.Context, system *integration.System, e entry, r *receipt) error {
	r.lost = r.lost || e.lost.ZH != ""
	if e.Device == "" {
		b.noteMisread(system, "", e.lost)
		r.refuse(unreadable(e.lost))
		return nil
	}
	sensors, err := b.of(system.Tenant)
	if err != nil {
		return err
	}
	problem := cmp.Or(e.lost, e.doubt)
	for _, in := range signalsOf(e, sensors) {
		out, err := b.signal(ctx, system, in)
		var unknown *route.TurnedAway
		switch {
		case errors.As(err, &unknown):
			r.refuse(unknown)
		case err != nil:
			return err
		case e.lost.ZH != "" && in.Value == nil && !in.Alarm:
			r.refuse(unreadable(e.lost))
		default:
			if r.Taken++; weight(out.Outcome) > weight(r.Outcome) {
				r.Outcome, r.ID, r.Number = out.Outcome, out.ID, out.Number
			}
		}
		problem = cmp.Or(problem, out.doubt)
	}
	r.name(problem)
	b.noteMisread(system, deviceKey(e.Device), problem)
	return nil
}

// noteMisread shows on the system's page what was not understood, until a message of the same device is.
func (b *Sensors) noteMisread(system *integration.System, device string, problem domain.Text) {
	if problem.ZH != "" {
		b.misread.Store(system.ID, device)
	} else if !b.misread.CompareAndDelete(system.ID, device) && !b.misread.CompareAndDelete(system.ID, "") {
		return
	}
	b.integrations.Trouble(system, "signal", problem)
}
