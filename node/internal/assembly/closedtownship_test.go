package assembly

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// The successor reads the matters of a closed township whose box never returns, once the county stands in for that box.
func TestClosedTownshipWithADeadBox(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := federation(t)
	r := a.submitted(a.reportFor(a, "撤并前上报的"))
	c.heal()
	_, err := countyBox.Matters.StepWith(t.Context(), countyBox.Ledger.OwnCaller(), countyBox.Ledger.Policy.Load().ByCode[township].Record,
		"retire", "",
		matter.Input{Inputs: map[string]any{"reason": "merged"}}, map[string]any{domain.InTo: other})
	if err != nil {
		t.Fatal(err)
	}
	c.decide(countyBox, "officer", r, "recall", matter.Input{Inputs: map[string]any{"to": other}, Note: "撤并"})
	readable := func() bool {
		countyBox.idle()
		c.live(countyBox)
		c.apply(countyBox, len(c.Batches))
		c.apply(b, len(c.Batches))
		return b.titleAt(b.people["duty"], r.ID) == "撤并前上报的"
	}
	if readable() {
		t.Fatal("the successor reads the matter without anybody's keys")
	}
	if c.hosts(countyBox, a, 2); !readable() {
		t.Error("the stand-in has not granted the keys")
	}
}
