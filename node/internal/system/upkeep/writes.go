package upkeep

import (
	"context"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// Writes lists who wrote what, newest first, for the audit administrator:
// the box's operations, whose chain the journal signs, and after a restore
// those of its earlier lives. It names records and steps, never their
// content. cursor is the operation before which the page begins, "" for the
// newest.
func (b *Upkeep) Writes(ctx context.Context, c policy.Caller, cursor string) (api.AuditPage, error) {
	out := api.AuditPage{Items: []api.AuditEntry{}}
	if err := b.Settled(ctx); err != nil {
		return out, err
	}
	rows, err := b.Store.VerdictsBefore(b.writesCursor(cursor), view.WritesPage)
	if err != nil {
		return out, err
	}
	v := b.viewer(c)
	for _, row := range rows {
		item, err := v.Write(row.ID, row.Record, row.Verdict)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, item)
	}
	if len(rows) == view.WritesPage {
		last := rows[view.WritesPage-1].ID
		out.Next = fmt.Sprintf("%d.%d", last.Incarnation, last.Seq)
	}
	return out, nil
}

// writesCursor reads incarnation.seq; anything else begins with the newest.
func (b *Upkeep) writesCursor(cursor string) envelope.OpID {
	id := envelope.OpID{Origin: b.ID.Origin()}
	inc, seq, _ := strings.Cut(cursor, ".")
	incarnation, err1 := strconv.ParseUint(inc, 10, 32)
	n, err2 := strconv.ParseUint(seq, 10, 64)
	if err1 != nil || err2 != nil {
		id.Incarnation, id.Seq = b.ID.Incarnation(), math.MaxUint64
		return id
	}
	id.Incarnation, id.Seq = uint32(incarnation), n
	return id
}
