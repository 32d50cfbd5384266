package view

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// AsOf returns a viewer that calls organisations and staff by the names that they had when an entry was written.
func AsOf(v *Viewer, e domain.Entry) *Viewer {
	then := *v
	then.Policy, then.asOf = policy.AsOf(v.Policy, e), &e
	return &then
}

// formerName returns the name that an account had at the viewer's time, if it has changed since and this box can read it.
func (v *Viewer) formerName(account string) (string, bool) {
	if v.asOf == nil {
		return "", false
	}
	id, err := envelope.ParseRecordID(account)
	if err != nil {
		return "", false
	}
	r, err := v.Box.Ledger.Record(id)
	if err != nil {
		return "", false
	}
	change, _ := records.FirstChangeAfter(r.Steps, "name", *v.asOf)
	sealed := records.FullValue(change.WasSealed, "name")
	if sealed == nil {
		return "", false
	}
	name, err := v.Box.Ledger.Open(r, *sealed)
	return name, err == nil
}
