package lists_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestImportsForgetTheirCells(t *testing.T) {
	c := newClerk(t)
	const table = "名称,村社,households\n后山," + fixture.Village + ",闻人秋棠，3\n"
	quotes := func(job api.Import) bool {
		page, err := c.box.System.Lists.ImportJob(c.who, job.ID)
		if err != nil {
			t.Fatal(err)
		}
		return strings.Contains(fmt.Sprint(page), "闻人秋棠")
	}
	abandoned, done := c.try("danger_zone", table), c.bring("danger_zone", table)
	if !quotes(abandoned) || quotes(done) {
		t.Errorf("samples before the import: %v, and after it: %v", quotes(abandoned), quotes(done))
	}
	c.box.EraseNow(c.box.Take("duty", c.box.NewEvent("duty", "路灯不亮"), "file_only", matter.Input{}))
	c.box.RunUntilIdle()
	if _, err := c.box.MapImport(c.who, abandoned.ID, nil); !errors.Is(err, errs.ErrState) || quotes(abandoned) {
		t.Errorf("an abandoned upload outlives an erasure: %v", err)
	}
}
