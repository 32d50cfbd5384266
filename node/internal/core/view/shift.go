package view

import (
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// CallerOf returns somebody with the rights that they have now: their own, and those of a shift that they are on.
func (b *Views) CallerOf(acc *policy.Account) policy.Caller {
	c := policy.Caller{Subject: domain.Subject{User: acc.ID, Grants: acc.Grants}}
	g, onShift, err := b.ViewHooks.DeskGrant(acc)
	if err != nil { // Their own work does not depend on the roster.
		b.Ledger.Log.Error("the roster cannot be read", "error", err)
	}
	if onShift {
		c.Grants = append(c.Grants[:len(c.Grants):len(c.Grants)], g)
	}
	return c
}

// placeCry tells whoever runs the desk where a cry or an emergency is and what the danger is, if they may not read that on its
// matter. Only somebody on shift or of the centre gets it, mentioned or not, and it is logged.
func (v *Viewer) placeCry(a *api.Alarm, alarm *domain.Record) error {
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	onShift := v.Caller.OnShift() || a.Recused && policy.HasRole(v.Caller.Grants, domain.RoleDutyOfficer)
	if err != nil || !onShift || v.Caller.Away || !v.Policy.Runs(v.Caller, alarm.Custodian) || !policy.CallsForHelp(alarm) {
		return nil
	}
	r, err := v.Box.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	def, known := v.Policy.Definition(r.Definition)
	if !known {
		return nil
	}
	if err := v.noteAtOnce(lookup.WithoutSight(def, r)); errors.Is(err, errs.ErrFull) { // What cannot be logged is not shown.
		return nil
	} else if err != nil {
		return err
	}
	place, danger, err := v.Box.Protection.Scene(v.Caller, def, r)
	village := v.Policy.Name(r.Text(domain.FieldVillage))
	if a.PlaceName = strings.TrimSpace(village + " " + strings.TrimPrefix(place, village)); a.Record == "" {
		a.Matter = strings.TrimSpace(danger + " " + a.Matter)
	}
	return err
}
