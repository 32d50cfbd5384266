package lists_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestImportSaysWhyItsOwnRecordWasRefused(t *testing.T) {
	c := newClerk(t)
	refuse := func(_ context.Context, d *matter.Draft, _ *domain.Record) (map[string]any, error) {
		if d.Def.ID == records.KindImport {
			return nil, errs.Wrong("file", "refused", "不收这个文件", "This file is refused.")
		}
		return nil, nil
	}
	hooks := &c.box.Matters.StepHooks
	hooks.Steps = append(hooks.Steps, matter.StepHook{Compute: refuse})
	job := c.try("danger_zone", "名称,村社,households\n后山,"+fixture.Village+",示例户，3\n")
	job, err := c.box.CommitImport(t.Context(), c.who, job.ID)
	if err != nil || !strings.Contains(fmt.Sprint(job.Errors), "不收这个文件") {
		t.Errorf("%+v, %v", job, err)
	}
}
