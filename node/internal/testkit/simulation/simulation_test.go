// Package simulation has random people work in a county of three boxes and a portal, and judges what comes of it.
// It consists of tests alone. DESIGN.md explains the rules and how to read a failure.
package simulation

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

var (
	duration  = flag.Duration("simulate", 0, "run new seeds for this long, with the full sweep")
	firstSeed = flag.Uint64("seed", 0, "the first seed (default: 1, or a random one with -simulate)")
	seeds     = flag.Uint64("seeds", 30, "how many seeds to run without -simulate")
	floods    = flag.Bool("floods", false, "run only the seeds that are flood nights")
	toReplay  = flag.String("history", "", "replay these moves instead, with the full sweep")
	toShrink  = flag.String("shrink", ".", "shrink the failures whose names match this expression")
)

// summary adds up the outcomes of many histories.
type summary struct {
	sync.Mutex
	histories, moves int
	reached          map[string]bool
	shortest         map[string]failure  // by name
	seeds            map[string][]uint64 // that showed each failure
}

func (s *summary) add(seed uint64, o outcome) {
	s.Lock()
	defer s.Unlock()
	s.histories, s.moves = s.histories+1, s.moves+len(o.history)
	for name, ok := range o.reached {
		s.reached[name] = s.reached[name] || ok
	}
	for _, f := range o.failures {
		if other, seen := s.shortest[f.name]; !seen || len(f.history) < len(other.history) {
			s.shortest[f.name] = f
		}
		s.seeds[f.name] = append(s.seeds[f.name], seed)
	}
}

//test:long
func TestSimulation(t *testing.T) {
	t.Parallel()
	if *toReplay != "" {
		expectNoFailure(t, *toReplay, allRoutes)
		return
	}
	s := &summary{reached: map[string]bool{}, shortest: map[string]failure{}, seeds: map[string][]uint64{}}
	from, long, end := cmp.Or(*firstSeed, 1), *duration > 0, time.Now().Add(*duration)
	if long {
		from = cmp.Or(*firstSeed, rand.Uint64N(1e9))
	}
	queue := make(chan uint64)
	var workers sync.WaitGroup
	for range min(2*runtime.NumCPU(), 8) { // A history often waits for the disk.
		workers.Go(func() {
			for seed := range queue {
				routes := everydayRoutes
				if long || seed == from {
					routes = allRoutes
				}
				s.add(seed, explore(t, seed, routes))
			}
		})
	}
	for seed := from; long && time.Now().Before(end) || !long && seed < from+*seeds; seed++ {
		if !*floods || seed%floodEvery == 0 {
			queue <- seed
		}
	}
	close(queue)
	workers.Wait()
	fmt.Printf("%d histories with %d moves, from seed %d\n", s.histories, s.moves, from)
	s.reportCoverage(t)
	s.reportFailures(t)
}

// reportCoverage lists the steps of people, and the reading routes, that never succeeded.
func (s *summary) reportCoverage(t *testing.T) {
	var casework, others, routes []string
	for _, kind := range filter(catalogue.Kinds, isSimulated) {
		for _, step := range kind.Steps {
			switch {
			case !slices.ContainsFunc(step.Roles, func(role string) bool { return slices.Contains(domain.Roles(), role) }):
			case isCasework(kind):
				casework = append(casework, kind.ID+"."+step.ID)
			default:
				others = append(others, kind.ID+"."+step.ID)
			}
		}
	}
	all, err := readings()
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range all {
		routes = append(routes, r.id)
	}
	report := func(what string, names []string) {
		never := filter(names, func(name string) bool { return !s.reached[name] })
		n := len(names) - len(never)
		fmt.Printf("%s: %d of %d succeeded (%d%%)\n\tnever: %s\n", what, n, len(names), 100*n/max(1, len(names)), strings.Join(never, " "))
	}
	report("steps of casework", casework)
	report("steps of notices and registers", others)
	report("reading routes", routes)
	report("rare events", []string{"erasure", "text message", "correct_digest", "withhold_digest", "release_digest", "withdraw_entry",
		"visit", "sign by link", "feedback by link", "resolve by link", "return by link", "late answer by link",
		"wording", "contact", "release_reporter", "lift_mention", "ringing back"})
}

// reportFailures shrinks each failure. One leak shows on many routes, so the last result for the same seed is tried first.
func (s *summary) reportFailures(t *testing.T) {
	shrunk := map[uint64]history{}
	for _, name := range slices.Sorted(maps.Keys(s.shortest)) {
		f, at := s.shortest[name], slices.Sorted(slices.Values(s.seeds[name]))
		heading := fmt.Sprintf("rule %s (%d times, seeds %v)", name, len(at), at[:min(len(at), 3)])
		if isKnown(f) {
			fmt.Println("known:", heading)
			continue
		}
		if regexp.MustCompile(*toShrink).MatchString(name) {
			known := replay(t, shrunk[at[0]], f.routes)
			if again := known.failure(name); again.name != "" {
				f = again
			} else if whole := replay(t, f.history, f.routes); whole.failure(name).name != "" {
				f = shrink(t, f)
			} else {
				heading += ", which only its seed shows"
			}
			shrunk[at[0]] = f.history
		}
		t.Errorf("%s\n%s\n%s", heading, f.detail, f.history)
	}
}

// expectNoFailure replays a history. Its last move may be impossible, since many faults are fixed by no longer offering a step.
func expectNoFailure(t *testing.T, text string, routes routeSet) {
	h := parse(t, text)
	o := replay(t, h, routes)
	for _, f := range filter(o.failures, func(f failure) bool { return !isKnown(f) }) {
		t.Errorf("rule %s\n%s\n%s", f.name, f.detail, f.history)
	}
	if len(o.skipped) > 0 && o.skipped.String() != h[len(h)-1:].String() {
		t.Errorf("these moves were not possible:\n%s%s", o.skipped, o.refusal)
	}
}

//test:long
func TestSeedsAndHistoriesRepeat(t *testing.T) {
	t.Parallel()
	want := explore(t, 3, noRoutes).history.String()
	for _, got := range []outcome{explore(t, 3, noRoutes), replay(t, parse(t, want), noRoutes)} {
		if got.history.String() != want {
			t.Errorf("first:\n%sthen:\n%s", want, got.history)
		}
	}
}
