package node_test

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/host/raising"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const oneDay = 24 * time.Hour

// upgradedBox returns a box that was set up while level was the newest, and that has just begun to run this release.
func upgradedBox(t *testing.T, org string, level uint16) *countyBox {
	t.Helper()
	b := &countyBox{dir: t.TempDir()}
	if err := node.Init(b.dir); err != nil {
		t.Fatal(err)
	}
	b.start(t)
	t.Cleanup(func() { b.stop(t) })
	spec := fixture.CountyMember(org)
	spec.Level = level
	fixture.Found(t, b.Box, spec)
	succeed(t, b.Box.Ledger.ID.SetExtra(map[string]string{"level_held": ""})) // It was not set up for an older county.
	b.look(t)
	return b
}

// look runs the job that raises the level.
func (b *countyBox) look(t *testing.T) {
	t.Helper()
	if err := b.Box.Ledger.Added.Jobs.RunNow(t.Context(), raising.JobName); err != nil {
		t.Fatal(err)
	}
}

// runFor moves the clocks of running boxes, and then lets each look.
func runFor(t *testing.T, d time.Duration, boxes ...*countyBox) {
	t.Helper()
	for _, b := range boxes {
		b.clock.ahead.Add(d.Milliseconds())
	}
	for _, b := range boxes {
		b.look(t)
	}
}

// restartAfter stops a box, calls meanwhile, and starts it again at a later time.
func (b *countyBox) restartAfter(t *testing.T, d time.Duration, meanwhile ...func()) {
	t.Helper()
	b.stop(t)
	for _, do := range meanwhile {
		do()
	}
	b.clock.ahead.Add(d.Milliseconds())
	b.start(t)
	b.look(t)
}

// planned reports whether a box announces the raise in so much time, with these obstacles, each as "reason organisation".
func (b *countyBox) planned(t *testing.T, in time.Duration, waits ...string) bool {
	t.Helper()
	plan := status(t, b).LevelPlan
	if plan == nil {
		return false
	}
	var got []string
	for _, w := range plan.Waits {
		got = append(got, w.Reason+" "+strings.Join(w.Organisations, " "))
	}
	now, _ := b.clock.Now()
	return slices.Equal(got, waits) && (time.Duration(plan.At-now)*time.Millisecond-in).Abs() < 30*time.Minute
}

// expectPlan waits until b announces a plan. deciding is the box that asks the others.
func (b *countyBox) expectPlan(t *testing.T, deciding *countyBox, in time.Duration, waits ...string) {
	t.Helper()
	for end := time.Now().Add(fixture.Patience); ; time.Sleep(50 * time.Millisecond) {
		if deciding.look(t); b.planned(t, in, waits...) {
			return
		}
		if now, _ := b.clock.Now(); time.Now().After(end) || !b.Box.Ledger.InCounty() || atNewestLevel(b) {
			s := status(t, b)
			t.Fatalf("at %s and level %d the plan is %+v, want in %s with %q", time.UnixMilli(now), s.Level, s.LevelPlan, in, waits)
		}
	}
}

func expectRaise(t *testing.T, deciding *countyBox, others ...*countyBox) {
	t.Helper()
	until(t, "the level does not rise", func() bool {
		deciding.look(t)
		return atNewestLevel(deciding) && atNewestLevel(others...)
	})
	if plan := status(t, deciding).LevelPlan; plan != nil {
		t.Errorf("still planned: %+v", plan)
	}
}

func (b *countyBox) auditedAs(t *testing.T, action string) (roles []string) {
	t.Helper()
	entries, err := b.Box.Ledger.Storage.Audit.Read(audit.Filter{Action: action, Limit: 10})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		roles = append(roles, e.Role+" "+e.Result)
	}
	return roles
}

func TestStandaloneBoxRaisesItselfAfterSevenDays(t *testing.T) {
	t.Parallel()
	b := upgradedBox(t, townA, envelope.BaselineLevel)
	b.expectPlan(t, b, 7*oneDay)
	var inbox map[string]any
	if w := b.browser(t, domain.RoleSystemAdmin).do("GET", "/inbox", nil, &inbox); !strings.Contains(w.Body.String(), "be taken back") {
		t.Errorf("the administrator is not told: %s", w.Body)
	}
	runFor(t, 7*oneDay-time.Hour, b)
	b.expectPlan(t, b, time.Hour)
	runFor(t, time.Hour, b)
	expectRaise(t, b)
	if got := b.auditedAs(t, "county_level"); !slices.Equal(got, []string{domain.RoleBox + " ok"}) {
		t.Errorf("audited as %q", got)
	}
}

func TestOlderDataRisesToTheBaselineAtOnce(t *testing.T) {
	t.Parallel()
	for level := uint16(1); level < envelope.BaselineLevel; level++ {
		b := upgradedBox(t, townA, level)
		if def, _, _ := b.Box.Ledger.Policy.Load().Kind("event"); !atLevel(envelope.BaselineLevel, b) || def.Level != envelope.BaselineLevel {
			t.Errorf("from level %d, the box is at level %d and its events at %d", level, b.Box.Level(), def.Level)
		}
		b.expectPlan(t, b, 7*oneDay)
	}
}

// setInstallerStep leaves the state that root's installer writes.
func (b *countyBox) setInstallerStep(t *testing.T, step string) {
	t.Helper()
	succeed(t, os.WriteFile(filepath.Join(b.programs, "state.json"), []byte(`{"request":"r","step":"`+step+`"}`), 0o600))
}

//test:long
func TestCountyRisesToTheBaselineOnceEveryBoxCan(t *testing.T) {
	t.Parallel()
	county, a := newCountyBoxAt(t, countyCode, 4), newCountyBoxAt(t, townA, 4)
	a.setInstallerStep(t, "done")
	succeed(t, county.Box.Ledger.ID.SetExtra(map[string]string{"level_not_before": "9999999999999"})) // as 0.5 keeps a postponement
	federate(t, county, a)
	converge(t, time.Minute, county, a)
	county.expectPlan(t, county, 0, "upgrading "+countyCode)
	refused(t, "baseline_not_postponed", second(county.County().PostponeLevel()))
	if s := status(t, county); s.NextLevel != envelope.BaselineLevel || s.LevelPlan.MayPostpone {
		t.Errorf("the page offers level %d with %+v", s.NextLevel, s.LevelPlan)
	}

	a.line.set(true)
	county.expectPlan(t, county, 0, "silent "+townA, "upgrading "+countyCode)
	county.setInstallerStep(t, "done")
	county.expectPlan(t, county, 0, "silent "+townA)
	open := a.report(t, "断线时登记")
	a.line.set(false)
	until(t, "the county does not rise to the baseline", func() bool {
		county.look(t)
		return atLevel(envelope.BaselineLevel, county, a)
	})
	until(t, "the open matter stays under its old version", func() bool {
		r, err := county.Box.Ledger.Record(open.ID)
		return err == nil && r.Definition.Version > open.Definition.Version
	})
	county.look(t)
	if !atLevel(envelope.BaselineLevel, county) {
		t.Errorf("the county went on to level %d", county.Box.Level())
	}
}

func TestWhatCountsAsSevenDays(t *testing.T) {
	t.Parallel()
	b := upgradedBox(t, townA, envelope.BaselineLevel)
	expect := func(days time.Duration, waits ...string) { t.Helper(); b.expectPlan(t, b, days*oneDay, waits...) }
	runFor(t, oneDay, b)
	b.restartAfter(t, oneDay)
	expect(5)
	b.restartAfter(t, 30*oneDay) // It was off, or starts with a wrong clock.
	expect(4)
	b.restartAfter(t, -30*oneDay)
	expect(4)

	b.clock.suspect.Store(true)
	runFor(t, 40*oneDay, b)
	expect(4, "clock "+townA)
	refused(t, "clock_before_postponing", second(b.County().PostponeLevel()))
	b.clock.suspect.Store(false)
	expect(3)

	useTerminal := func() {
		closeDoor, err := node.Door(b.dir, "", nil)
		if err == nil {
			err = closeDoor()
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	b.restartAfter(t, 0, useTerminal)
	expect(3)
	b.restartAfter(t, 0, func() { b.version = "2" })
	expect(7)

	b.restartAfter(t, 0, func() { b.programs = t.TempDir() })
	b.setInstallerStep(t, "returning")
	runFor(t, 8*oneDay, b)
	expect(0, "upgrading "+townA)
	b.setInstallerStep(t, "refused")
	expectRaise(t, b)
}

func TestAdministratorPutsTheRaiseOff(t *testing.T) {
	t.Parallel()
	b := upgradedBox(t, townA, envelope.BaselineLevel)
	for range 2 {
		if w := b.browser(t, domain.RoleSystemAdmin).do("POST", "/county/level/postpone", nil, nil); w.Code != http.StatusNoContent {
			t.Fatal(w.Code, w.Body)
		}
	}
	if got := b.auditedAs(t, "county_level_postpone"); len(got) != 2 || got[0] != domain.RoleSystemAdmin+" ok" {
		t.Errorf("audited as %q", got)
	}
	runFor(t, 10*oneDay, b)
	b.restartAfter(t, 0)
	b.expectPlan(t, b, 11*oneDay)

	archive, key := archiveOf(t, b)
	restored := restoreLater(t, b, archive, key, false)
	restored.expectPlan(t, restored, 11*oneDay, "restored "+townA)
	trial := comeBack(t, node.RestoreTrial, b, archive, key)
	if plan := status(t, trial).LevelPlan; plan != nil ||
		slices.ContainsFunc(trial.Box.Jobs(), func(job api.Job) bool { return job.Name == raising.JobName }) {
		t.Errorf("a trial copy would raise its level: %+v", plan)
	}

	runFor(t, 11*oneDay, b)
	expectRaise(t, b)
	refused(t, "nothing_to_postpone", second(b.County().PostponeLevel()))
}

func TestRestoreLeavesTheDateOfTheRaiseAlone(t *testing.T) {
	t.Parallel()
	b := upgradedBox(t, townA, envelope.BaselineLevel)
	runFor(t, 2*oneDay, b)
	archive, key := archiveOf(t, b)
	runFor(t, 3*oneDay, b)
	restored := restoreLater(t, b, archive, key, false)
	restored.expectPlan(t, restored, 2*oneDay, "restored "+townA)
	runFor(t, 2*oneDay, restored) // A postponement may have been lost, so the raise waits for the administrator's check.
	restored.expectPlan(t, restored, 0, "restored "+townA)
	succeed(t, restored.Box.Ledger.MarkReviewed())
	expectRaise(t, restored)
}

func TestSwitchingOnLeavesTimeToPutTheRaiseOff(t *testing.T) {
	t.Parallel()
	b := upgradedBox(t, townA, envelope.BaselineLevel)
	succeed(t, second(b.County().PostponeLevel()))
	runFor(t, 12*oneDay, b)
	b.restartAfter(t, time.Minute)
	b.expectPlan(t, b, 2*oneDay)
	b.restartAfter(t, 3*oneDay) // The date passes while it is off.
	b.expectPlan(t, b, 2*time.Hour)
	runFor(t, 2*time.Hour, b)
	expectRaise(t, b)
}

func TestBoxesForAnOlderCountyWaitForIt(t *testing.T) {
	t.Parallel()
	county, a := newCountyBoxAt(t, countyCode, envelope.BaselineLevel), newCountyBoxAt(t, townA, envelope.BaselineLevel)
	runFor(t, 0, county, a)
	runFor(t, 8*oneDay, county, a)
	a.expectPlan(t, a, 0, "older_county "+townA)
	federate(t, county)
	county.expectPlan(t, county, 0, "older_county "+countyCode)
	comeIn(t, county, a)
	expectRaise(t, county, a)
}

// A standalone box writes at the baseline's level as long as it uses nothing of the newest.
//
//test:long
func TestBoxThatRaisedItselfStillJoinsACountyAtTheBaseline(t *testing.T) {
	t.Parallel()
	county, a := upgradedBox(t, countyCode, envelope.BaselineLevel), upgradedBox(t, townA, envelope.BaselineLevel)
	a.grid = fixture.Hire(t, a.Box, fixture.Account("grid01", "grid01", domain.RoleGridMember, townA+"001"))
	federate(t, county)
	if _, err := county.County().PostponeLevel(); err != nil {
		t.Fatal(err)
	}
	runFor(t, 7*oneDay, county, a)
	expectRaise(t, a)
	r := a.report(t, "入网之前")
	comeIn(t, county, a)
	converge(t, time.Minute, county, a)
	everybodyKnows(t, []*domain.Record{r}, county, a)
	if !atLevel(envelope.BaselineLevel, county, a) {
		t.Errorf("the county is at level %d and the township at %d", county.Box.Level(), a.Box.Level())
	}
}

//test:long
func TestCountyRaisesItselfOnlyOnWhatItHears(t *testing.T) {
	t.Parallel()
	county := upgradedBox(t, countyCode, envelope.BaselineLevel)
	a, b := upgradedBox(t, townA, envelope.BaselineLevel), upgradedBox(t, townB, envelope.BaselineLevel)
	federate(t, county, a)
	runFor(t, 2*oneDay, county, a)
	b.restartAfter(t, 2*oneDay, func() { b.version = "2" })
	comeIn(t, county, b) // The newcomer's seven days count too.
	converge(t, time.Minute, county, a, b)
	a.expectPlan(t, county, 7*oneDay)
	refused(t, "county_postpones", second(a.County().PostponeLevel()))

	runFor(t, 6*oneDay, county, a, b)
	county.expectPlan(t, county, oneDay)
	b.line.set(true)
	runFor(t, 2*oneDay, county, a, b)
	a.expectPlan(t, county, 0, "silent "+townB)
	b.expectPlan(t, county, 0, "silent "+countyCode)

	b.restartAfter(t, 0, func() { b.version = "3" }) // Behind the cut it got another release.
	b.line.set(false)
	county.expectPlan(t, county, 7*oneDay)

	b.stop(t)
	runFor(t, 8*oneDay, county, a)
	county.expectPlan(t, county, 0, "silent "+townB)
	if err := county.County().Remove(t.Context(), townB, false); err != nil {
		t.Fatal(err)
	}
	expectRaise(t, county, a)
	converge(t, time.Minute, county, a)
}

//test:long
func TestPostponementOutlivesTheCountysBox(t *testing.T) {
	t.Parallel()
	county, a := upgradedBox(t, countyCode, envelope.BaselineLevel), upgradedBox(t, townA, envelope.BaselineLevel)
	federate(t, county, a)
	code := printed(t, county)
	until(t, "the county keeps no keys of its own", county.Box.Custody.Escrowed)
	county.expectPlan(t, county, 7*oneDay)
	if _, err := county.County().PostponeLevel(); err != nil {
		t.Fatal(err)
	}
	a.expectPlan(t, county, 14*oneDay)
	converge(t, time.Minute, county, a)
	county.stop(t)

	until(t, "it is not recovered", func() bool { return second(a.County().Recover(t.Context(), code, true)) == nil })
	until(t, "the dead box stays", func() bool { return a.County().Retire(t.Context(), countyCode) == nil })
	runFor(t, 8*oneDay, a)
	a.expectPlan(t, a, 6*oneDay)
	runFor(t, 6*oneDay+time.Hour, a)
	expectRaise(t, a)
}
