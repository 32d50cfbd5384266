package raising

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

const day = int64(24 * time.Hour / time.Millisecond)

// randomCounty makes obstacles rare, so that many counties are due.
func randomCounty(r *rand.Rand, now int64) (boxes []standing) {
	rare := func() bool { return r.IntN(25) == 0 }
	for i := range 1 + r.IntN(5) {
		b := standing{Member: Member{Organisation: strconv.Itoa(i), Upgraded: !rare(), Decides: i == 0}, awaitsCounty: rare()}
		if b.Upgraded && !rare() {
			b.report = &Report{Ran: 7 * day, Upgrading: rare(), Unsure: rare()}
			if r.IntN(6) == 0 {
				b.report.Ran -= []int64{1, r.Int64N(7 * day), 7 * day}[r.IntN(3)]
			}
			if r.IntN(6) == 0 {
				b.report.NotBefore = now + []int64{0, 1, r.Int64N(40*day) - 20*day}[r.IntN(3)]
			}
		}
		boxes = append(boxes, b)
	}
	return boxes
}

func TestLevelRisesExactlyWhenEveryBoxIsReady(t *testing.T) {
	t.Parallel()
	r, now, due := scale.Rand(t), 20_000*day, 0
	ready := func(b standing) bool {
		return !b.awaitsCounty && b.report != nil && b.report.Ran >= 7*day && b.report.NotBefore <= now && !b.report.Upgrading &&
			!(b.Decides && b.report.Unsure)
	}
	rounds := scale.Pick(20_000, 1_000_000)
	for range rounds {
		boxes := randomCounty(r, now)
		plan := decide(now, boxes)
		if want := !slices.ContainsFunc(boxes, func(b standing) bool { return !ready(b) }); plan.due(now) != want {
			t.Fatalf("due is %v with %+v", !want, plan)
		}
		if plan.due(now) {
			due++
		}
		for _, named := range plan.Waits {
			for _, code := range named {
				if i, _ := strconv.Atoi(code); ready(boxes[i]) {
					t.Fatalf("box %s is ready, but %+v waits for it", code, plan)
				}
			}
		}
		if len(plan.Waits) > 0 || plan.At == now {
			continue
		}
		// The announced time holds to the millisecond if all boxes simply run on.
		for then, want := range map[int64]bool{plan.At - 1: false, plan.At: true} {
			later := slices.Clone(boxes)
			for i, b := range later {
				report := *b.report
				report.Ran = min(report.Ran+then-now, 7*day)
				later[i].report = &report
			}
			if next := decide(then, later); next.due(then) != want || next.At != plan.At {
				t.Fatalf("%+v became %+v after %d ms", plan, next, then-now)
			}
		}
	}
	if due < rounds/10 || due > rounds*9/10 {
		t.Errorf("%d of %d counties were due, so one side was hardly tried", due, rounds)
	}
}

// The wall clock is set at random, and the box is killed and switched off. It never counts more than it ran plus a day for each start.
func TestStopwatchIsNotFooledByTheClock(t *testing.T) {
	t.Parallel()
	r := scale.Rand(t)
	for range scale.Pick(10, 300) {
		dir, wall, ran := t.TempDir(), 20_000*day, int64(0)
		for starts := range int64(4) {
			s, err := loadStopwatch(dir, "1")
			if err != nil {
				t.Fatal(err)
			}
			s.read(wall, 0)
			for elapsed := int64(0); r.IntN(4) > 0; s.read(wall, time.Duration(elapsed)*time.Millisecond) {
				step := r.Int64N(day / 2)
				elapsed, ran, wall = elapsed+step, ran+step, wall+r.Int64N(200*day)-100*day
			}
			if err := s.save(); err != nil {
				t.Fatal(err)
			}
			if least := min(ran, 7*day-notice.Milliseconds()) - starts*saveEvery.Milliseconds(); s.Ran < least || s.Ran > ran+starts*day {
				t.Fatalf("it ran for %d ms in %d processes, and counted %d", ran, starts+1, s.Ran)
			}
			wall += r.Int64N(200*day) - 100*day
		}
	}
}

func TestStoredSampleOfTheCount(t *testing.T) {
	t.Parallel()
	for sample, want := range map[string]int64{
		`{"release":"2027.1.5","ran_ms":3600000,"at":1799100000000}`: 3_660_000,
		`{"release":"2027.1.4","ran_ms":3600000,"at":1799100000000}`: 0,
		`{"release":"2027.1.5","ran_ms":36`:                          0,
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "level.json"), []byte(sample), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := loadStopwatch(dir, "2027.1.5")
		if s.read(1_799_100_060_000, 0); s.Ran != want || (err == nil) != json.Valid([]byte(sample)) {
			t.Errorf("%s: %d ms, %v", sample, s.Ran, err)
		}
	}
}

func TestStoredSampleOfTheMessages(t *testing.T) {
	t.Parallel()
	plan := &Plan{7, map[Reason][]string{silent: {"330681104"}}}
	for sample, want := range map[string]any{
		`{"not_before":5,"plan":{"at":7,"waits":{"silent":["330681104"]}}}`: &Question{0, 5, plan},
		`{"level":6}`: &Question{Level: 6},
		`{"ran_ms":3,"not_before":5,"upgrading":true,"unsure":true}`: &Report{3, 5, true, true},
	} {
		if got, err := json.Marshal(want); err != nil || string(got) != sample {
			t.Errorf("%s, %v; want %s", got, err, sample)
		}
	}
}
