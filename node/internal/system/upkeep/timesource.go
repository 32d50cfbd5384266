package upkeep

import (
	"context"
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// holdClock is the background work.
func (b *Upkeep) holdClock(ctx context.Context) error {
	if b.Ledger.Clock.Due() {
		b.Ledger.Clock.Ask(ctx)
	}
	return nil
}

// ProbeClock measures a server that somebody thinks of choosing, before the
// box is founded; the code of the terminal is asked for.
func (b *Upkeep) ProbeClock(ctx context.Context, in api.ClockProbe) (api.ClockMeasure, error) {
	if !b.Ledger.SetupNeeded() {
		return api.ClockMeasure{}, errs.ErrState
	}
	if err := b.Matters.CheckSetupCode(in.Code); err != nil {
		return api.ClockMeasure{}, err
	}
	var wrong errs.InputError
	if timesource.CheckSource(&wrong, timesource.SourceServer, in.Server); wrong.OrNil() != nil {
		return api.ClockMeasure{}, &wrong
	}
	m, problem, _ := timesource.Measure(ctx, b.Ledger.Dialer(), in.Server, b.Ledger.Clock.Clock)
	if m == nil {
		wrong.Add("time_server", "no_answer", problem.ZH, problem.EN)
		return api.ClockMeasure{}, &wrong
	}
	return *m, nil
}

// SetClock chooses the source, or says that a person compared the clock.
func (b *Upkeep) SetClock(ctx context.Context, c policy.Caller, in api.ClockInput) (api.ClockState, error) {
	var wrong errs.InputError
	if timesource.CheckSource(&wrong, in.Source, in.Server); wrong.OrNil() != nil {
		return api.ClockState{}, &wrong
	}
	if err := b.chooseSource(ctx, in); err != nil {
		return api.ClockState{}, err
	}
	return b.ClockState(c.Lang), b.Ledger.AuditCaller(c, audit.Entry{Action: "set_time_source", Result: "ok", Details: b.sourceDetails(in)})
}

// sourceDetails are what the audit keeps of a choice; the browser's time is
// what the person had before their eyes.
func (b *Upkeep) sourceDetails(in api.ClockInput) map[string]string {
	details := map[string]string{"source": in.Source}
	if in.Source == timesource.SourceServer {
		details["server"] = in.Server
	}
	if in.Compared && in.BrowserTime > 0 {
		now, _ := b.Ledger.Clock.Now()
		details["browser"] = fmt.Sprintf("%+d ms", in.BrowserTime-now)
	}
	return details
}

// FoundClock takes the wizard's choice. A clock that its source contradicts
// must be set before: the box would give the wrong year in numbers.
func (b *Upkeep) FoundClock(ctx context.Context, in api.ClockInput) error {
	if err := b.chooseSource(ctx, in); err != nil {
		return err
	}
	s := b.ClockState("zh")
	if s.Measured == nil || !timesource.Far(s.Measured, timesource.TooFar) {
		return b.Ledger.AuditSystem(audit.Entry{Action: "set_time_source", Result: "ok", Address: records.Terminal, Details: b.sourceDetails(in)})
	}
	var wrong errs.InputError
	l := b.Ledger.Clock.Measured(s.Measured)
	wrong.Add("time_checked", "clock_far", l.ZH, l.EN)
	return &wrong
}

// chooseSource keeps the choice and measures at once, unless the box is open for a command alone.
func (b *Upkeep) chooseSource(ctx context.Context, in api.ClockInput) error {
	k := b.Ledger.Clock
	if in.Source == timesource.SourceOwn {
		in.Server = ""
	} else if err := b.Ledger.Dialer().Refusal(); err != nil {
		return err
	}
	if in.Server == "" || in.Server != string(b.countyClock.Value()) { // Who only compares the clock goes on following the county.
		if err := b.Ledger.ID.SetExtra(map[string]string{timesource.ExtraSource: in.Source, timesource.ExtraServer: in.Server}); err != nil {
			return err
		}
		if err := errors.Join(b.countyClock.Saved(ctx, b.Ledger.Organisation()), b.useTimeSource()); err != nil {
			return err
		}
	}
	if in.Compared {
		if err := k.Compare(b.Ledger.ID.SetExtra); err != nil {
			return err
		}
	}
	if !b.Ledger.Opts.Offline {
		k.Ask(ctx)
	}
	return nil
}

// ClockState is what administration and health say of the clock.
func (b *Upkeep) ClockState(lang string) api.ClockState {
	k := b.Ledger.Clock
	now, q := k.Now()
	l := k.Check(now, q)
	k.Mu.Lock()
	defer k.Mu.Unlock()
	var system *api.ClockSystem
	if k.Source == timesource.SourceServer && k.System.Service != "" {
		system = &api.ClockSystem{
			Service: k.System.Service,
			Servers: append([]string{}, k.System.Servers...),
			Differs: k.System.Differs(k.Server),
		}
	}
	return api.ClockState{
		System:     system,
		Source:     k.Source,
		Server:     k.Server,
		ServerTime: now,
		OK:         l.OK,
		Text:       l.Text.In(lang),
		ComparedAt: k.Compared,
		Measured:   k.Newest,
		Problem:    k.Problem.In(lang),
	}
}
