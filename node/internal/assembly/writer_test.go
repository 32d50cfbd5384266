package assembly

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// TestRefusalWaitsForItsCause: of two who accept one matter in one moment the second
// is not told that it is accepted, when the disk does not take the first one's step.
//
//test:race
func TestRefusalWaitsForItsCause(t *testing.T) {
	t.Parallel()
	ctx, b, disk := context.Background(), newTestBox(t), new(scarce)
	b.close()
	b.openAs(ledger.Options{Journals: disk})
	r := b.report("grid", "两家争水")
	accept := func(meanwhile func()) error {
		d, err := b.Matters.DraftStep(b.people["duty"], r.ID, "accept", "", matter.Input{})
		if err != nil {
			return err
		}
		return b.Matters.Transact(ctx, func(t *matter.Turn) error {
			meanwhile()
			_, err := t.StageDraft(d, "")
			return err
		})
	}
	together := func() (first, second error) {
		behind := make(chan error)
		first = accept(func() {
			go func() { behind <- accept(func() {}) }()
			time.Sleep(50 * time.Millisecond) // to join the group; one that comes later is answered the same
		})
		return first, <-behind
	}
	disk.full.Store(true)
	if first, second := together(); !errors.Is(first, errs.ErrFull) || !errors.Is(second, errs.ErrFull) {
		t.Errorf("on a full disk: %v, %v", first, second)
	}
	disk.full.Store(false)
	var refusal *errs.Refusal
	if first, second := together(); first != nil || !errors.As(second, &refusal) {
		t.Errorf("with room: %v, %v", first, second)
	}
	b.check()
}
