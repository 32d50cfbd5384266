package view

import (
	"errors"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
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

// placeCry tells somebody who works the desk through the roster where a cry or an emergency is, also if they may not read its
// matter. Only somebody whom an accusation may be about gets nothing, since the place can tell who made it.
func (v *Viewer) placeCry(a *api.Alarm, alarm *domain.Record) error {
	id, err := envelope.ParseRecordID(alarm.Text("source"))
	if err != nil || !v.Caller.OnShift() || v.Caller.Away || !v.Policy.Runs(v.Caller, alarm.Custodian) ||
		a.Reason != records.ReasonDanger && a.Reason != records.UrgencyEmergency {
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
	if domain.Accuses(def, r) && a.Record == "" {
		mentions, err := v.Box.Ledger.MentionsOf(def, r)
		if err != nil || mentions(v.Caller.User.String()) || r.Has(domain.FieldAccused) {
			return nil // In doubt it is about them. Once the desk has said who is accused, it has taken the matter up.
		}
	}
	a.PlaceName = v.Policy.Name(r.Text(domain.FieldVillage))
	sealed, has := r.SealedAt(lookup.FieldPlace, seal.Full)
	if !has {
		return nil
	}
	place, err := v.Box.Ledger.Open(r, sealed)
	if err == nil {
		err = v.noteAtOnce(lookup.WithoutSight(def, r))
	}
	if ledger.Unreadable(err) || errors.Is(err, errs.ErrFull) { // What cannot be noted in the audit is not shown.
		return nil
	}
	if err == nil {
		a.PlaceName = strings.TrimSpace(a.PlaceName + " " + strings.TrimPrefix(place, a.PlaceName))
	}
	return err
}
