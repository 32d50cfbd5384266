package ledger

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Retire ends a matter by merging it into the one that it was made from, which takes none of its clocks and counts no duplicate.
// A merge is the only ending that the box may write in every kind.
func (t *Turn) Retire(id, origin envelope.RecordID) error {
	return t.stageHalf(id, domain.MergeInto, map[string]any{domain.InRecord: origin.String(), domain.InReason: records.ReasonSame})
}
