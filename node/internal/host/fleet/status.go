package fleet

import (
	"crypto/sha256"
	"encoding/hex"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
)

// Status tells how the county stands, with what is wrong in a language, ""
// for both.
func (r *Reporter) Status(lang string) (api.County, error) {
	m, before := r.county.Present()
	if m == nil {
		if before == nil {
			return r.alone(lang), nil
		}
		now := *before
		now.Problem = ""
		r.say(&now, lang)
		return now, nil
	}
	s, err := m.Status()
	if err != nil {
		return api.County{}, err
	}
	out := api.County{
		Joined:       true,
		Removed:      s.Removed,
		Governs:      m.Order().Governs(s.Self),
		Organisation: s.County.Organisation,
		Generation:   s.County.Generation,
		Level:        s.County.Level,
		LevelPlan:    r.box.System.Upkeep.LevelPlan(lang),
		Applied:      s.Place.Index.N,
		Voters:       s.Voters,
		Tolerance:    s.Tolerance,
		LogBytes:     s.Log.LogBytes,
		SlowestSync:  s.Log.SlowestWrite.Milliseconds(),
	}
	place, base, err := r.box.Ledger.Digest()
	if err != nil {
		return api.County{}, err
	}
	sum := sha256.Sum256(base)
	out.Base, out.BaseAt = hex.EncodeToString(sum[:]), place.Index.N
	if out.EarlierAll, out.EarlierLeft, err = r.county.Earlier(m, s.Self); err != nil {
		return api.County{}, err
	}
	r.say(&out, lang)
	out.Problem, out.Halted = words.Describe(s.Problem, lang), words.Describe(s.Halted, lang)
	if l, _ := r.box.Ledger.CountyLink(); s.Problem == nil && l.Condition(time.Now()) == countylink.Apart {
		out.Problem = words.In(words.Refusal("apart").Text, lang)
	}
	problems, err := r.from.RecoveryProblems(m)
	if err != nil {
		return api.County{}, err
	}
	for _, problem := range problems {
		out.RecoveryProblems = append(out.RecoveryProblems, words.In(problem, lang))
	}
	if m.CodePrinted() {
		out.CodeVersion = m.Order().RecoveryCode().Version
	}
	if out.Governs {
		out.NextLevel = nextLevel(s, r.box.Ledger.NextLevel())
		if out.EarlierCodes, err = r.from.EarlierCodes(m); err != nil {
			return api.County{}, err
		}
	}
	for _, b := range s.Boxes {
		if b.Leads {
			out.Leads = b.Box.Organisation
		}
	}
	out.Boxes = r.judged(s, out.Governs, lang)
	return out, nil
}

// alone is what there is to say of a box in no county.
func (r *Reporter) alone(lang string) api.County {
	out := api.County{State: words.In(countylink.CountyAlone, lang), Boxes: []api.CountyBox{}, Level: r.box.Ledger.Level(),
		LevelPlan: r.box.System.Upkeep.LevelPlan(lang)}
	if state := r.from.JoinState(); state.ZH != "" {
		out.Problem = words.In(state, lang)
	}
	out.NextLevel = r.box.Ledger.NextLevel()
	return out
}

// nextLevel is the newest up to next that every member knows, 0 when it is in force.
func nextLevel(s cluster.Status, next uint16) uint16 {
	for _, b := range s.Boxes {
		if b.StandingName() == "active" {
			next = min(next, b.Box.MaxLevel)
		}
	}
	if next <= s.County.Level {
		return 0
	}
	return next
}

// say tells how the line is and what waits, in the figures and words that every
// screen has.
func (r *Reporter) say(out *api.County, lang string) {
	l, _ := r.box.Ledger.CountyLink()
	said := l.Words()
	out.State, out.Well, out.Waits = words.In(said.State, lang), said.Well, words.In(said.Waits, lang)
	out.CutOffSince, out.WaitsOut, out.WaitsIn, out.FilesAlone = words.Millis(l.CutOff), l.Out, l.In, l.Files
	out.CatchUpSeconds, out.AsOf = int64(l.Left.Seconds()), time.Now().UnixMilli()
}

func countyBox(b cluster.BoxStatus) api.CountyBox {
	out := api.CountyBox{Origin: words.Origin(b.Box.Origin()), Organisation: b.Box.Organisation, Standing: b.StandingName(), Self: b.Self,
		Voter: b.Voter, Leads: b.Leads, Seats: b.Seats, Build: b.Box.Build, MaxLevel: b.Box.MaxLevel, Route: string(b.Line.Route),
		Since: words.Millis(b.Line.Since), Heard: words.Millis(b.Line.Heard), RTT: b.Line.RTT.Microseconds(),
		ClockOffset: b.Line.Offset.Milliseconds(), Certificate: words.Millis(b.Line.Expires), Told: b.Told, Lag: b.Lag, LagKnown: b.Behind}
	if twin := b.Line.Twin; time.Since(twin) < membership.TwinFresh {
		out.SecondInstance = twin.UnixMilli()
	}
	if v := b.Vitals; !v.At.IsZero() {
		out.Vitals = &api.CountyVitals{At: v.At.UnixMilli(), DiskFree: v.Free, DiskTotal: v.Total, WaitsOut: v.Out, WaitsIn: v.In,
			OldestOut: v.Oldest, LastBackup: v.Upkeep.Backup, Walls: int(v.Upkeep.Walls), WallsOn: int(v.Upkeep.Lit),
			FilesAlone: uint64(v.Upkeep.Files)}
	}
	return out
}
