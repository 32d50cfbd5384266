package view

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// WritesPage is how many operations a page of the audit of writes shows.
const WritesPage = 100

// maxAfter is how many operations of a box are looked through for those that
// somebody did after they were disabled.
const maxAfter = 20_000

// AfterDisabling lists what people of the tenants of this box did at a box that
// could not know yet that they were disabled elsewhere.
func (v *Viewer) AfterDisabling() ([]api.AuditEntry, error) {
	out := []api.AuditEntry{}
	if v.Policy.Members == nil {
		return out, nil
	}
	since := map[envelope.Hash]uint64{} // by box, the first place of a disabling that it could not know
	for _, d := range v.Policy.Members.Disabled {
		acc := v.Policy.Accounts[d.Account]
		if acc == nil || d.Index == 0 || acc.Tenant != v.Box.Ledger.Organisation() && !v.Box.Ledger.HoldsSeat(acc.Tenant) {
			continue
		}
		for _, box := range v.Policy.Members.Boxes {
			if at, seen := since[box.Origin]; box.Organisation == acc.Tenant && box.Origin != d.Origin && (!seen || d.Index < at) {
				since[box.Origin] = d.Index
			}
		}
	}
	for origin, from := range since {
		found, err := v.afterOf(origin, from)
		if err != nil {
			return out, err
		}
		out = append(out, found...)
	}
	slices.SortStableFunc(out, func(a, b api.AuditEntry) int { return cmp.Compare(b.At, a.At) })
	return out, nil
}

func (v *Viewer) afterOf(origin envelope.Hash, from uint64) (out []api.AuditEntry, err error) {
	next := envelope.OpID{Origin: origin, Incarnation: math.MaxUint32, Seq: math.MaxUint64}
	for read := 0; read < maxAfter; read += WritesPage {
		rows, err := v.Box.Ledger.Store.VerdictsBefore(next, WritesPage)
		if err != nil {
			return out, err
		}
		for _, row := range rows {
			if placed := row.Index.N > 0; placed && row.Index.N < from {
				return out, nil
			}
			if row.Verdict.Reason != domain.ReasonAfter {
				continue
			}
			item, err := v.Write(row.ID, row.Record, row.Verdict)
			if err != nil {
				return out, err
			}
			out = append(out, item)
		}
		if len(rows) < WritesPage {
			break
		}
		next = rows[len(rows)-1].ID
	}
	return out, nil
}

// Write describes one operation by what its record remembers of it.
func (v *Viewer) Write(id envelope.OpID, record envelope.RecordID, verdict envelope.Verdict) (api.AuditEntry, error) {
	item := api.AuditEntry{
		Seq:         id.Seq,
		Object:      record.String(),
		Result:      verdict.Code.String(),
		ResultTitle: v.Label("audit_result", verdict.Code.String()),
	}
	if id.Incarnation != v.Box.Ledger.ID.Incarnation() {
		item.Details = map[string]string{
			"incarnation": v.Say(fmt.Sprintf("恢复前（第 %d 代）", id.Incarnation), fmt.Sprintf("before a restore (life %d)", id.Incarnation)),
		}
	}
	r, err := v.Box.Ledger.Record(record)
	if err != nil {
		return item, err
	}
	item.ObjectKind, item.KindTitle, item.ObjectName = r.Definition.ID, v.KindTitle(r.Definition.ID), v.nameOf(r)
	def, known := v.Policy.Definition(r.Definition)
	if r.IsFact() { // A fact keeps only its newest write, so an older one is listed without a time.
		item.KindTitle, item.ActionTitle = domain.FactDefinition().Title.In(v.Lang), v.Say("系统记录", "Recorded by the system")
	}
	for _, entries := range [][]domain.Entry{r.Steps, r.Appended} {
		i := slices.IndexFunc(entries, func(e domain.Entry) bool { return e.Op == id })
		if i < 0 {
			continue
		}
		e := entries[i]
		item.At, item.Action, item.ActorName = e.At, e.Step, v.ActorName(e.Actor)
		if known {
			if step, ok := def.StepOrWithdrawal(e.Step); ok {
				item.ActionTitle = step.Title.In(v.Lang)
			}
		}
		item.Role, item.OrganisationName = v.Label("role", e.Actor.Role), v.Policy.Name(e.Actor.Organisation)
		if !e.Actor.User.IsZero() {
			item.Actor = e.Actor.User.String()
		}
	}
	return item, nil
}
