package upkeep

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Writes lists who wrote what, newest first, for the audit administrator:
// the box's operations, whose chain the journal signs, and after a restore
// those of its earlier lives. It names records and steps, never their
// content. cursor is the operation before which the page begins, "" for the
// newest.
func (b *Upkeep) Writes(ctx context.Context, c policy.Caller, cursor string) (api.AuditPage, error) {
	return b.writes(ctx, c, audit.Filter{}, cursor)
}

// writesWindow is how many operations one request looks through at most. Each of them costs reading its record.
const writesWindow = 5_000

func (b *Upkeep) writes(ctx context.Context, c policy.Caller, f audit.Filter, cursor string) (api.AuditPage, error) {
	out := api.AuditPage{Items: []api.AuditEntry{}}
	if err := b.Ledger.Sync(ctx); err != nil {
		return out, err
	}
	v, next := b.Views.For(c), b.writesCursor(cursor)
	var searchedTo int64
	for read := 0; read < writesWindow; read += view.WritesPage {
		rows, err := b.Ledger.Store.VerdictsBefore(next, view.WritesPage)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return out, err
		}
		for _, row := range rows {
			item, err := v.Write(row.ID, row.Record, row.Verdict)
			if err != nil {
				return out, err
			}
			next, searchedTo = row.ID, cmp.Or(item.At, searchedTo)
			if !writeMatches(f, item) {
				continue
			}
			step := cmp.Or(item.ActionTitle, v.Say("办理", "A step"))
			item.Sentence = step
			if what := kindAndName(v, item.KindTitle, item.ObjectName); what != step {
				item.Sentence += v.Say("：", ": ") + what
			}
			if life := item.Details["incarnation"]; life != "" {
				item.Sentence += v.Say("，", ", ") + life
			}
			if out.Items = append(out.Items, item); len(out.Items) == view.WritesPage {
				out.Next = fmt.Sprintf("%d.%d", next.Incarnation, next.Seq)
				return out, nil
			}
		}
		if len(rows) < view.WritesPage {
			return out, nil
		}
	}
	out.Next, out.SearchedTo = fmt.Sprintf("%d.%d", next.Incarnation, next.Seq), searchedTo
	return out, nil
}

func writeMatches(f audit.Filter, e api.AuditEntry) bool {
	return (f.From == 0 || e.At >= f.From) && (f.To == 0 || e.At != 0 && e.At < f.To) && (f.Actor == "" || e.Actor == f.Actor) &&
		(f.Action == "" || e.Action == f.Action) && (f.Object == "" || e.Object == f.Object)
}

// writesCursor reads incarnation.seq; anything else begins with the newest.
func (b *Upkeep) writesCursor(cursor string) envelope.OpID {
	id := envelope.OpID{Origin: b.Ledger.ID.Origin()}
	inc, seq, _ := strings.Cut(cursor, ".")
	incarnation, err1 := strconv.ParseUint(inc, 10, 32)
	n, err2 := strconv.ParseUint(seq, 10, 64)
	if err1 != nil || err2 != nil {
		id.Incarnation, id.Seq = b.Ledger.ID.Incarnation(), math.MaxUint64
		return id
	}
	id.Incarnation, id.Seq = uint32(incarnation), n
	return id
}
