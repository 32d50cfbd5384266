package fieldwork

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

const fieldPlace = "place"

// TakeAlong gives a record for a phone to keep, which nobody has looked at yet. Whose turn it
// is gets its place in full, since they have to find it without a signal. The audit has both.
func (b Fieldwork) TakeAlong(c policy.Caller, id envelope.RecordID) (out api.Record, err error) {
	v := b.app.Views.For(c)
	f, err := v.Read(id)
	if err != nil {
		return out, err
	}
	if out, err = v.Page(f); err != nil {
		return out, err
	}
	entry := audit.Entry{Action: "take_along", ObjectKind: f.Def.ID, Object: id.String(), Result: "ok"}
	if out.Mine && out.Fields[fieldPlace].Revealable {
		place, err := v.Plain(f.Def, f.Record, fieldPlace)
		if err != nil {
			return out, err
		}
		out.Fields[fieldPlace], entry.Details = api.Value{V: place}, map[string]string{"field": fieldPlace}
	}
	return out, b.app.Audit.AuditCaller(c, entry)
}
