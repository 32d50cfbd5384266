package mediation_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestEnforcementRunsFromTheLastDayOfPerformance: of the whole, or of the last
// instalment, and never before the ruling was served.
func TestEnforcementRunsFromTheLastDayOfPerformance(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	p := b.Ledger.Policy.Load()
	const confirmed = "2026-03-02"
	for _, k := range b.Ledger.Kinds.Embedded.Versions() {
		if k.Ref.ID != "mediation" {
			continue
		}
		for _, c := range []struct {
			open map[string]any
			due  string
		}{
			{nil, "2028-03-02"},
			{map[string]any{"perform_by": "2026-02-02"}, "2028-03-02"},
			{map[string]any{"perform_by": "2027-09-01"}, "2029-09-03"}, // the first is a Saturday
			{map[string]any{"perform_by": "2026-06-01", "instalments/0/due_on": "2026-06-01", "instalments/7/due_on": "2027-09-01"},
				"2029-09-03"},
		} {
			r := &domain.Record{ID: envelope.RecordID{1}, Definition: k.Ref, Open: map[string]any{"confirmed_on": confirmed},
				Clocks: []domain.ClockEvent{
					{Clock: "enforcement", Kind: domain.ClockStart, At: 1772500000000, Since: 1772380800000, Profile: "enforcement"},
				}}
			for path, v := range c.open {
				r.Open[path] = v
			}
			d, err := b.Ledger.Deadlines(p, k.Definition, r)
			if err != nil || len(d) != 1 || time.UnixMilli(d[0].Due-1).In(records.Local).Format(time.DateOnly) != c.due {
				t.Errorf("version %d, %v: ends %v, want %s; %v", k.Ref.Version, c.open, d, c.due, err)
			}
		}
	}
}
