package assembly

import (
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestCustomEntriesSurviveJoiningAndARestore: one entry comes with its box's history, one is forgotten by a restore,
// and one is written after that and has to be reissued.
func TestCustomEntriesSurviveJoiningAndARestore(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := newTestCounty(t)
	r := a.reportHere("路灯坏了")
	visit := matter.EntryType{Name: "test.visit", Fields: []domain.Field{{Key: "said", Type: domain.TypeText}}}
	write := func(text string) {
		d, err := a.Matters.DraftEntry(a.Ledger.OwnCaller(), r.ID, matter.EntryValues{Type: visit, Values: map[string]any{"said": text}})
		fixture.Must(t, err)
		_, err = a.Matters.SubmitOne(t.Context(), d)
		fixture.Must(t, err)
	}
	newest := func() uint16 { return envelope.Level }
	write("联网前")
	if level := a.Ledger.WrittenLevel(); level != domain.LevelCustomEntries {
		t.Errorf("the box would join a county at level %d", level)
	}
	c.join(countyBox)
	c.join(a)
	a.Ledger.ConnectLevel(newest)
	c.heal()
	image, seq := a.image(), a.Ledger.Flow.Overlay.Answered()
	a.Ledger.ConnectLevel(newest)
	write("忘掉的")
	c.heal()
	a.restore(image)
	a.Ledger.ConnectLevel(newest)
	write("恢复后")
	c.reborn(a, a.Ledger.ID.Incarnation(), seq+1)
	c.heal()
	c.converged()

	r, err := a.Ledger.Record(r.ID)
	fixture.Must(t, err)
	times := map[string]int{}
	for e := range r.Entries {
		if e.CustomName() == visit.Name {
			text, err := a.Ledger.Open(r, e.Sealed[0])
			fixture.Must(t, err)
			times[text]++
		}
	}
	if times["联网前"] != 1 || times["忘掉的"] != 1 || times["恢复后"] != 1 {
		t.Errorf("the entries are %v", times)
	}
}
