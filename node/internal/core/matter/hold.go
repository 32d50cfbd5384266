package matter

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// guardHold refuses to correct the source of a held matter to a sensor. The desk would no longer be asked to decide on it,
// and its readers would no longer follow the roster.
func (t *Turn) guardHold(before, after *domain.Record) error {
	if before == nil || after.Text("source") != records.SourceSensor {
		return nil
	}
	if def, known := t.Policy().Definition(after.Definition); !known || !status.Held(def, before) || !status.AwaitsDesk(def, after) {
		return nil
	}
	return errs.Wrong("source", "still_held", "此件由群众反映，暂按保密处理；请先确定是否保密，再更正来源",
		"A person sent this matter, and it is held for the desk. Decide whether it stays restricted before you correct its source.")
}
