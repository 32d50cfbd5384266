package retention_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// This test counts allocations, so it does not run in parallel.
func TestALargeReviewRepeatsNoWork(t *testing.T) {
	b := apptest.New(t)
	b.Deputy()
	all := make([]*domain.Record, 210) // more than a list shows, and than one transaction destroys
	for i := range all {
		all[i] = filed(b, "y5", nil)
	}
	other := filed(b, "permanent", nil)
	goTo(b, 2032, time.January, 1)
	lastLook := func() time.Time {
		status := b.Ledger.Added.Jobs.Status()
		return status[slices.IndexFunc(status, func(s jobs.Status) bool { return s.Name == "retention.look" })].LastSuccess
	}
	looked := lastLook()
	for some := range slices.Chunk(all, 70) {
		if !slices.Contains(reviewRows(b, "leader"), "retention/2032") {
			t.Fatal("the inbox has lost the review before its end")
		}
		decide(b, "leader", "ask", len(some), some...)
		decide(b, "deputy", "agree", len(some), some...)
		b.RunUntilIdle()
	}
	if !lastLook().Equal(looked) {
		t.Error("a decision had all old matters read again")
	}

	lists := func(who string, want int) {
		if list, err := b.Views.Erasures(b.People[who]); err != nil || len(list.Items) != want {
			t.Fatalf("%s is told of %d requests, want %d (%v)", who, len(list.Items), want, err)
		}
	}
	for what, work := range map[string]func(){
		"a bystander's inbox": func() { lists("station", 0) },
		"the waiting week":    func() { fixture.Must(t, b.Ledger.Added.Jobs.RunNow(t.Context(), "erasing.due")) },
	} {
		if n := testing.AllocsPerRun(20, work); int(n) >= 2*len(all) { // An index key takes one, and judging a request several.
			t.Errorf("%s reads every request: %.0f allocations", what, n)
		}
	}
	lists("deputy", 100)
	lists("deputy", 100)
	b.Take("leader", other, "erase", matter.Input{Inputs: map[string]any{"reason": "request"}, Note: "本人申请"})
	b.RunUntilIdle()
	lists("deputy", 101)

	b.Time.Add(matter.ErasingWait)
	if fixture.Must(t, b.Ledger.Added.Jobs.RunNow(t.Context(), "deadlines.check")); b.MustRecord(all[0].ID).Erased {
		t.Error("deadlines wait for the erasures")
	}
	walks := 0
	b.Ledger.Opts.Erasing = func(stage string) error {
		if stage == "frames" {
			walks++
		}
		return nil
	}
	b.RunUntilIdle()
	for _, r := range all {
		if _, done, err := b.Ledger.Store.Erased(r.ID); err != nil || !done {
			t.Fatalf("%s is not destroyed (%v)", r.Number, err)
		}
		if _, err := b.Ledger.Open(r, r.Sealed[0]); !errors.Is(err, errs.ErrErased) {
			t.Fatalf("%s can still be decrypted: %v", r.Number, err)
		}
	}
	entries, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: "erase_done", Limit: 1000})
	if err != nil || len(entries) != len(all) || walks != 1 {
		t.Errorf("%d audit entries after %d walks through the journal (%v)", len(entries), walks, err)
	}
	lists("deputy", 1)
	b.Verify()
}
