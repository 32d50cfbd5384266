package assessment_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/tally"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// The backlog is ten batches more than readers wait for. If each reader waited for one batch, the eleventh would find all counted.
func TestReadersDoNotWaitForALongRecount(t *testing.T) {
	t.Parallel()
	const matters = 30_000
	c := newInventedCounty(t)
	current := func() (is bool) {
		if err := c.Views.Tally.Read(t.Context(), nil, func(r *tally.Reader) error { is = r.Current; return nil }); err != nil {
			t.Fatal(err)
		}
		return is
	}
	if !current() {
		t.Fatal("an empty box is behind")
	}
	for range matters {
		c.event(c.towns[0], noonOf(2026, 6, 1), time.Hour, "satisfied")
	}
	c.flush()
	c.People["system"] = c.Admin(domain.RoleSystemAdmin)
	apptest.Call[any](c.Box, "system", "adoptFigures", "", figures.OwnFigures{
		Text: `figures: [{id: lamps, title: {zh: 民生}, says: {zh: 民生服务}, of: reported, where: {field: type, in: ["01"]}}]`})
	for reader := 1; reader <= 11; reader++ {
		if current() {
			t.Fatalf("reader %d waited for the recount", reader)
		}
	}
	fixture.Until(t, "the recount does not go on by itself", current)
	if got := apptest.Call[figures.FigureParts](c.Box, "leader", "getFigure", "from=2020-01-01&figure=lamps", nil).Total.N; got != matters {
		t.Errorf("%d of %d are counted", got, matters)
	}
}
