package registers

import (
	"cmp"
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// UseList is where an entry was chosen.
type UseList struct {
	Items []api.RecordRow `json:"items"`
	More  bool            `json:"more,omitempty"`  // than stand here
	Hours int64           `json:"hours,omitempty"` // of all activities that name it
}

const (
	mostUses     = 20
	kindActivity = "volunteering"
)

// uses lists a matter under each entry that it chose.
func uses(d *ledger.Deriver, _ *policy.Policy, _ string) {
	listed := map[string]bool{}
	for path, value := range d.R.Open {
		id, chosen := value.(string)
		if !chosen || !strings.HasSuffix(path, domain.RefID) || listed[id] {
			continue
		}
		if f, ok := d.Def.FieldAt(path); ok && f.Type == domain.TypeRef {
			listed[id] = true
			d.Key(records.KeyOf("use", id), d.R.CreatedAt)
		}
	}
}

func (b *Registers) uses(c *route.Call, _ route.None) (UseList, error) {
	out := UseList{Items: []api.RecordRow{}}
	if err := b.app.Records.Sync(c.Context); err != nil {
		return out, err
	}
	viewer := b.app.Views.For(c.Caller)
	id, err := envelope.ParseRecordID(c.Query("entry"))
	if err != nil {
		return out, errs.ErrNotFound
	}
	if _, err := viewer.Read(id); err != nil {
		return out, err
	}
	rows, err := b.usesOf(id)
	if err != nil {
		return out, err
	}
	for {
		hit, more, err := rows.Next()
		if err = cmp.Or(err, c.Context.Err()); err != nil || !more {
			return out, err
		}
		f, err := viewer.Read(hit.ID)
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return out, err
		}
		if f.Def.ID == kindActivity && status.IsOpen(f.Def, f.Record) {
			out.Hours += f.Record.Int("hours")
		}
		if out.More = len(out.Items) == mostUses; out.More {
			continue
		}
		row, err := viewer.Row(f)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, row)
	}
}

// usesOf goes through what chose an entry, or one that was merged into it, the newest first.
func (b *Registers) usesOf(id envelope.RecordID) (*lookup.Sweep, error) {
	r, err := b.app.Records.Record(id)
	if err != nil {
		return nil, err
	}
	lists := [][]byte{records.KeyOf("use", id.String())}
	for _, child := range r.Children {
		lists = append(lists, records.KeyOf("use", child.String()))
	}
	return b.app.Records.MergeIndexes(true, lists...), nil
}

// strike has search and registers read again what chose an entry that was erased, so
// that its name finds nothing.
func (b *Registers) strike(entry envelope.RecordID) error {
	rows, err := b.usesOf(entry)
	if err != nil {
		return err
	}
	var ids []envelope.RecordID
	for {
		hit, more, err := rows.Next()
		if err != nil || !more && ids == nil {
			return err
		}
		if !more {
			b.mu.Lock()
			clear(b.pools)
			b.mu.Unlock()
			return b.app.Records.Reindex(ids, true)
		}
		ids = append(ids, hit.ID)
	}
}
