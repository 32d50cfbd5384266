package facets

import (
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

func TestAnImportedCaseIsFiledUnderItsOwnYear(t *testing.T) {
	dated := map[string]any{"accepted_on": "2019-12-31"}
	for _, c := range []struct {
		name, year string
		record     *domain.Record
	}{
		{"imported", "2019", &domain.Record{Import: "job", Open: dated}},
		{"imported without a date", "2026", &domain.Record{Import: "job"}},
		{"registered here", "2026", &domain.Record{Open: dated}},
	} {
		c.record.CreatedAt = time.Date(2026, time.March, 1, 0, 0, 0, 0, records.Local).UnixMilli()
		if got := Of(&domain.Definition{ID: records.KindMediation}, c.record)[Year]; !slices.Equal(got, []string{c.year}) {
			t.Errorf("%s: filed under %v, want %s", c.name, got, c.year)
		}
	}
}
