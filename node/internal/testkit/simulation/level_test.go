package simulation

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/host/raising"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// Members implements raising.County.
func (b *box) Members(uint16) (all []raising.Member) {
	for _, other := range b.w.boxes {
		if isCounty := other.name == "C"; other.Ledger.InCounty() {
			all = append(all, raising.Member{Origin: other.Ledger.ID.Origin(), Organisation: other.code, Upgraded: true,
				Decides: isCounty, Governs: isCounty})
		}
	}
	return all
}

// Ask implements raising.County.
func (b *box) Ask(_ context.Context, origin envelope.Hash, q raising.Question) (raising.Report, error) {
	other := first(b.w.boxes, func(other *box) bool { return other.Ledger.ID.Origin() == origin })
	if b.cut || other.cut {
		return raising.Report{}, errors.New("the line is cut")
	}
	return other.raiser.Answer(b.Ledger.ID.Origin(), q), nil
}

// CatchUp implements raising.County. Every move ends with the connected boxes in step.
func (b *box) CatchUp(context.Context) error { return nil }

// Raise implements raising.County.
func (b *box) Raise(ctx context.Context, level uint16) error {
	b.w.level = level
	return b.Matters.FollowLevel(ctx)
}

// Upgrading implements raising.County.
func (b *box) Upgrading() bool { return false }

// TestLevelRises plays random histories in a county that has just been upgraded from the last release.
func TestLevelRises(t *testing.T) {
	t.Parallel()
	seeds := scale.Rand(t)
	for range scale.Pick(2, 20) {
		seed := seeds.Uint64N(1e9)
		o := runAt(t, fmt.Sprint("seed ", seed), envelope.Level-1, everydayRoutes, func(w *world) { w.playUpgrade(seed) })
		for _, f := range filter(o.failures, func(f failure) bool { return !isKnown(f) }) {
			t.Errorf("seed %d: rule %s\n%s\n%s", seed, f.name, f.detail, f.history)
		}
	}
}

func (w *world) playUpgrade(seed uint64) {
	for _, b := range w.boxes {
		w.t.Cleanup(b.Ledger.Added.Jobs.Launch(b.raiser.Job()))
	}
	w.settle()
	due := w.now().Add(raising.Week)
	play := func(m move) {
		before := w.level
		w.play(m)
		if w.level != before && (w.now().Before(due) || !w.whole()) {
			w.fail("0 the level rises too early", "at %s, and it is due at %s", w.now(), due)
		}
	}
	w.mix = &mix{Rand: rand.New(rand.NewPCG(seed, 0)), seed: seed, taken: map[string]int{}}
	work := func() {
		for range movesPerHistory / 3 {
			m := w.nextMove()
			w.mix.taken[m.verb+m.matter]++
			play(m)
		}
	}
	w.box("C").person(domain.RoleSystemAdmin).must("POST", "/county/level/postpone", nil, nil)
	due = due.Add(raising.Week)
	work()
	play(move{who: "line", verb: "heal", matter: "all"})
	play(move{who: "time", verb: "pass", matter: "192h"})
	play(move{who: "line", verb: "cut", matter: "B"})
	play(move{who: "time", verb: "pass", matter: (7 * 24 * time.Hour).String()})
	work()
	play(move{who: "line", verb: "heal", matter: "all"})
	play(move{who: "time", verb: "pass", matter: "1m"})
	if w.level != envelope.Level {
		w.fail("0 the level does not rise", "at %s, and it is due at %s", w.now(), due)
	}
	work()
}
