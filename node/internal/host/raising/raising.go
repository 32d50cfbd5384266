// Package raising brings the next rules level into force. The baseline's level needs only that every box knows it, answers
// and is not being upgraded. The newest level also waits until every box has run its release for a week.
//
// Each box counts its own time in level.json, and a pause counts for one day at most. The box that holds the county's
// seat asks all others, and decides only by the answers that it has just got: a silent box may have been downgraded. A
// postponement (level_not_before in box.json) only grows, and travels with question and answer. None of this enters the
// Raft log, so older releases never meet it. A standalone box is a county of one, but waits while it is meant to join
// a county of the previous release.
package raising

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	// JobName is the job that counts, asks and raises.
	JobName = "level.raise"
	every   = 15 * time.Second
	// toldFor is how long a township shows a plan that the county's box has not repeated.
	toldFor = time.Minute
	// mostNamed boxes for each reason keep a question within what membership.Answer reads.
	mostNamed = 50

	// extraNotBefore is where box.json keeps the latest postponement that the box has heard of, in Unix ms.
	extraNotBefore = "level_not_before"
)

// Member is a box that has to run the release.
type Member struct {
	Origin       envelope.Hash
	Organisation string
	Upgraded     bool // The county's order says that it knows the next level.
	Decides      bool // It holds the county's seat.
	Governs      bool // It decides, or is the standby of the box that does.
}

// Question is what the deciding box says when it asks another for its Report. Other releases read it.
type Question struct {
	Level     uint16 `json:"level,omitempty"` // to be raised; release 0.5 names none, and means its own
	NotBefore int64  `json:"not_before,omitempty"`
	Plan      *Plan  `json:"plan,omitempty"`
}

// County is what lies around the box.
type County interface {
	// Members lists the active boxes, this one included. It is empty while the box is in no county or does not know it.
	Members(next uint16) []Member
	Ask(ctx context.Context, box envelope.Hash, q Question) (Report, error)
	// CatchUp returns once the box has applied all that its county has agreed on.
	CatchUp(ctx context.Context) error
	// Raise brings a level into force, in the county or on a standalone box.
	Raise(ctx context.Context, level uint16) error
	// Upgrading reports whether this box is installing a release or taking one back.
	Upgrading() bool
}

// Raiser is one box's part in raising the level.
type Raiser struct {
	box    *ledger.Ledger
	county County
	wake   chan struct{}

	deciding sync.Mutex // keeps a postponement from coming between a decision and the raise

	mu      sync.Mutex
	watch   *stopwatch
	answers map[envelope.Hash]*Report // of the last round of questions
	told    *Plan                     // by the box that decides
	toldAt  time.Duration             // see Timekeeper.Elapsed
}

// New returns the raiser of a box.
func New(box *ledger.Ledger, county County) *Raiser {
	watch, err := loadStopwatch(box.Opts.Dir, box.Opts.Version)
	if err != nil {
		box.Log.Warn("the week before the rules level rises begins again", "err", err)
	}
	restoration, _ := box.RestorationOf()
	watch.restored, watch.Incarnation = watch.Incarnation < restoration.Incarnation, box.ID.Incarnation()
	return &Raiser{box: box, county: county, watch: watch, wake: make(chan struct{}, 1)}
}

// Job returns the job. It does not run in a trial copy.
func (r *Raiser) Job() jobs.Job {
	return jobs.Job{Name: JobName, Every: every, Wake: r.wake, Run: r.turn, Unchecked: true}
}

func (r *Raiser) turn(ctx context.Context) error {
	if r.box.SetupNeeded() {
		return nil
	}
	unsaved := r.count()
	next := r.box.NextLevel()
	members, self := r.members()
	if !self.Decides {
		r.keep(nil)
		return unsaved
	}
	if err := r.askAll(ctx, members); err != nil {
		return errors.Join(unsaved, err)
	}
	return errors.Join(unsaved, r.raiseIfDue(ctx, next))
}

// count goes on at any level, since a standalone box may yet join a county at a lower one.
func (r *Raiser) count() error {
	r.report()
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := diskspace.AsFull(r.watch.save()); !errors.Is(err, errs.ErrFull) {
		return err
	}
	return nil // Health tells of a full disk, and the count goes on in memory.
}

// members returns the boxes that count, and this one among them. It returns none if there is nothing to raise.
func (r *Raiser) members() (all []Member, self Member) {
	if r.box.SetupNeeded() || r.box.IsTrial() || r.box.NextLevel() == 0 {
		return nil, self
	}
	all = []Member{{Origin: r.box.ID.Origin(), Organisation: r.box.Organisation(), Upgraded: true, Decides: true, Governs: true}}
	if r.box.InCounty() {
		all = r.county.Members(r.box.NextLevel())
	}
	i := slices.IndexFunc(all, func(m Member) bool { return m.Origin == r.box.ID.Origin() })
	if i < 0 {
		return nil, self
	}
	return all, all[i]
}

// report counts up to now, and says how this box stands.
func (r *Raiser) report() Report {
	out := Report{NotBefore: r.notBefore(), Upgrading: r.county.Upgrading()}
	r.mu.Lock()
	defer r.mu.Unlock()
	elapsed := r.box.Clock.Elapsed()
	now, quality := r.box.Clock.Now()
	if out.Unsure = records.Unsure(quality); out.Unsure {
		r.watch.running = false
	} else {
		r.watch.read(now, elapsed)
	}
	out.Ran = r.watch.Ran
	return out
}

// askAll replaces the answers, and takes over a postponement that another box remembers.
func (r *Raiser) askAll(ctx context.Context, members []Member) error {
	question := Question{Level: r.box.NextLevel(), NotBefore: r.notBefore()}
	if plan, self, found := r.plan(); found && self.Decides {
		for why, boxes := range plan.Waits {
			plan.Waits[why] = boxes[:min(len(boxes), mostNamed)]
		}
		question.Plan = &plan
	}
	reports := make([]*Report, len(members))
	var asking sync.WaitGroup
	for i, m := range members {
		if m.Decides || !m.Upgraded {
			continue
		}
		asking.Go(func() {
			report, err := r.county.Ask(ctx, m.Origin, question)
			if err != nil {
				r.box.Log.Debug("a box does not say how long it has run its release", "err", err)
				return
			}
			reports[i] = &report
		})
	}
	asking.Wait()
	answers, latest := map[envelope.Hash]*Report{}, int64(0)
	for i, report := range reports {
		if report != nil {
			answers[members[i].Origin], latest = report, max(latest, report.NotBefore)
		}
	}
	r.keep(answers)
	return r.keepNotBefore(latest)
}

// keep stores a round's answers. If other boxes answered than before, the plan that they were told is outdated.
func (r *Raiser) keep(answers map[envelope.Hash]*Report) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(answers) != len(r.answers) {
		r.askSoon()
	}
	r.answers = answers
}

func (r *Raiser) askSoon() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// Answer is the other end of County.Ask. Only the box that decides is believed.
func (r *Raiser) Answer(from envelope.Hash, q Question) Report {
	if slices.ContainsFunc(r.county.Members(q.Level), func(m Member) bool { return m.Origin == from && m.Decides }) {
		if err := r.keepNotBefore(q.NotBefore); err != nil {
			r.box.Log.Warn("the postponement of the rules level is not saved", "err", err)
		}
		r.mu.Lock()
		r.told, r.toldAt = q.Plan, r.box.Clock.Elapsed()
		r.mu.Unlock()
	}
	report := r.report()
	if q.Level == 0 { // Release 0.5 waits a week for its own level, and this box's upgrade must not begin that week anew.
		report.Ran = Week.Milliseconds()
	}
	return report
}

// plan returns the plan as this box knows it. There is none if it has nothing to raise.
func (r *Raiser) plan() (plan Plan, self Member, found bool) {
	members, self := r.members()
	if members == nil {
		return plan, self, false
	}
	own, next := r.report(), r.box.NextLevel()
	r.mu.Lock()
	defer r.mu.Unlock()
	if !self.Decides && r.told != nil && r.box.Clock.Elapsed()-r.toldAt < toldFor {
		plan = *r.told
		if next > envelope.BaselineLevel {
			plan.At = max(plan.At, own.NotBefore)
		}
		return plan, self, true
	}
	var boxes []standing
	for _, m := range members {
		switch {
		case m == self:
			m.Upgraded = m.Upgraded || !m.Decides // A township that is cut off could not tell the order yet.
			alone := len(members) == 1
			boxes = append(boxes, standing{Member: m, report: &own,
				awaitsCounty: alone && r.awaitsCounty(), justRestored: alone && r.box.JustRestored()})
		case self.Decides || m.Decides || !m.Upgraded: // A township does not hear the other townships.
			boxes = append(boxes, standing{Member: m, report: r.answers[m.Origin]})
		}
	}
	now, _ := r.box.Clock.Now()
	if next == envelope.BaselineLevel {
		return decideBaseline(now, boxes), self, true
	}
	return decide(now, boxes), self, true
}

// awaitsCounty reports whether the box is joining a county, or was set up to share one with the previous release.
func (r *Raiser) awaitsCounty() bool { return r.box.AwaitsOlderCounty() || r.box.Joining().ZH != "" }

// due is false if the level has risen since the boxes were asked about next.
func (r *Raiser) due(next uint16) bool {
	plan, self, found := r.plan()
	now, _ := r.box.Clock.Now()
	return found && self.Decides && plan.due(now) && r.box.NextLevel() == next
}

func (r *Raiser) raiseIfDue(ctx context.Context, next uint16) error {
	r.deciding.Lock()
	defer r.deciding.Unlock()
	if !r.due(next) {
		return nil
	}
	if r.box.InCounty() { // A box that is behind, as after it lost its store, may not know all members.
		if err := r.county.CatchUp(ctx); err != nil || !r.due(next) {
			return err
		}
	}
	err := r.county.Raise(ctx, next)
	if err != nil && r.box.Level() < next {
		return err
	}
	return errors.Join(err, r.box.AuditSystem(audit.Entry{Action: "county_level", Object: strconv.Itoa(int(next)), Result: "ok",
		Role: domain.RoleBox, Organisation: r.box.Organisation()}))
}

// PostponeLevel puts the raise off until a week after the planned time, and returns the new time as people read it.
func (r *Raiser) PostponeLevel() (until string, err error) {
	r.deciding.Lock()
	defer r.deciding.Unlock()
	plan, self, found := r.plan()
	switch {
	case !found:
		return "", words.Refusal("nothing_to_postpone")
	case r.box.NextLevel() == envelope.BaselineLevel:
		return "", words.Refusal("baseline_not_postponed")
	case !self.Governs:
		return "", words.Refusal("county_postpones")
	case r.report().Unsure: // A postponement only grows, so a wrong date would stay.
		return "", words.Refusal("clock_before_postponing")
	}
	at := plan.At + Week.Milliseconds()
	if err := r.keepNotBefore(at); err != nil {
		return "", err
	}
	r.askSoon() // The other boxes keep it too, in case this one is lost.
	return stamp(at), nil
}

func (r *Raiser) notBefore() int64 {
	at, _ := strconv.ParseInt(r.box.ID.Extra(extraNotBefore), 10, 64) // It is empty until the first postponement.
	return at
}

func (r *Raiser) keepNotBefore(at int64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if at <= r.notBefore() {
		return nil
	}
	return diskspace.AsFull(r.box.ID.SetExtra(map[string]string{extraNotBefore: strconv.FormatInt(at, 10)}))
}

// LevelPlan says when the level will rise, in a language or for "" in both. It is nil if there is nothing to raise.
func (r *Raiser) LevelPlan(lang string) *api.LevelPlan {
	plan, self, found := r.plan()
	if !found {
		return nil
	}
	now, _ := r.box.Clock.Now()
	return describe(plan, r.box.NextLevel(), now, self.Governs, r.box.Policy.Load().Name, lang)
}
