package node_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

var lifecycles = flag.Duration("lifecycles", 0, "play new lifecycles of a township's box for so long")

// TestWrittenLifecycles plays the histories that once lost or doubled a step, or left a box that did not open.
//
//test:long
func TestWrittenLifecycles(t *testing.T) {
	t.Parallel()
	for name, moves := range map[string]string{
		"the last note on a matter from before joining": "report join settle note backup restore settle note",
		"the last photo, and two restores":              "report join settle photo backup restore settle note backup restore",
		"a store that is rebuilt":                       "report join settle note settle rebuild settle step",
		"work that the backup lacks":                    "report join settle note backup note step settle restore settle cut rebuild note",
		"a backup from before the history was sent":     "report note cut-join backup heal settle note step settle cut restore note photo",
		"joining right after a restore":                 "report backup restore join note settle",
		"the county's box is restored":                  "report join settle backup-county note instruct restore-county note instruct",
		"a photo that the backup lacks":                 "report join settle backup photo settle restore",
		"an instruction, then a replacement":            "report join settle instruct replace",
		"a county's backup two recoveries old":          "report join backup-county note restore-county restore-county restore-county",
		"one backup restored twice":                     "report join settle backup restore note settle restore settle note",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			newLifecycle(t, rand.New(rand.NewPCG(1, 1))).play(strings.Fields(moves))
		})
	}
}

// TestRandomLifecycles plays a few seeded histories, or with -lifecycles as many as fit into that time.
//
//test:long
func TestRandomLifecycles(t *testing.T) {
	t.Parallel()
	first, end := scale.Rand(t).Uint64()%1_000_000, time.Now().Add(*lifecycles)
	var next atomic.Uint64
	var players sync.WaitGroup
	for range 4 {
		players.Go(func() {
			for n := next.Add(1); n <= 4 || time.Now().Before(end); n = next.Add(1) {
				t.Run(fmt.Sprint(n), func(t *testing.T) {
					random := rand.New(rand.NewPCG(first, n))
					newLifecycle(t, random).play(randomLifecycle(random))
				})
			}
		})
	}
	players.Wait()
}

// randomLifecycle returns moves in any order. Those that are impossible when their turn comes do nothing.
func randomLifecycle(random *rand.Rand) []string {
	work := strings.Fields("report note note photo urge step step instruct")
	events := strings.Fields("backup backup backup restore restore restore rebuild restart cut heal settle settle replace upgrade " +
		"backup-county backup-county restore-county")
	moves := []string{"report"}
	joinAt := random.IntN(8)
	for i := range 16 {
		if i == joinAt {
			moves = append(moves, []string{"join", "cut-join"}[random.IntN(2)])
		}
		moves = append(moves, events[random.IntN(len(events))])
		for range random.IntN(3) {
			moves = append(moves, work[random.IntN(len(work))])
		}
	}
	return moves
}

// Such a box has forgotten its life in the county, and would restate outdated records over it.
//
//test:long
func TestBackupFromBeforeJoiningDoesNotJoinAgain(t *testing.T) {
	t.Parallel()
	w := newLifecycle(t, rand.New(rand.NewPCG(1, 1)))
	w.report()
	w.backup()
	early := w.archives
	w.join()
	w.append("note")
	w.settle()
	atCounty := w.shown(w.county)
	w.archives = early
	w.restore()
	join := func() error {
		token, err := w.county.County().Token(townA, time.Hour)
		succeed(t, err)
		return w.box.County().Join(t.Context(), token.Token, "", nil)
	}
	refused(t, "refused_joined_before", join())
	if w.box.Box.Ledger.InCounty() {
		t.Error("the refused box gave up its life alone")
	}
	until(t, "the dead box stays", func() bool { return w.county.County().Retire(t.Context(), townA) == nil })
	refused(t, "refused_joined_before", join())
	w.report() // It works on.
	if !reflect.DeepEqual(w.shown(w.county), atCounty) {
		t.Error("the county's matters have changed")
	}
}

// Two restores of one backup use the same operation numbers. The second box is lost before it learns that, and only its backup is left.
//
//test:long
func TestBackupOfAForkedBoxLosesNothing(t *testing.T) {
	t.Parallel()
	for name, work := range map[string]struct{ first, second string }{
		"the first box wrote more":  {"note note note note note note", "note step"},
		"the second box wrote more": {"note", "note report step note note note step"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newLifecycle(t, rand.New(rand.NewPCG(1, 1)))
			w.makeMoves(strings.Fields("report join settle backup restore settle " + work.first + " settle cut restore " + work.second + " backup"))
			w.archives = w.archives[1:]
			w.play(strings.Fields("restore note step step"))
		})
	}
}
