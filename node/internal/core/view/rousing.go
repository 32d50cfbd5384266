package view

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// WakesPhone reports whether a change is worth waking a phone in a pocket: its person is called
// out, or sent to an emergency, or one rings.
func (b *Views) WakesPhone(c policy.Caller, e ledger.Event) bool {
	if e.Record.IsZero() || e.Badge || e.Kind == KindPresence {
		return false
	}
	r, err := b.Ledger.Record(e.Record)
	if err != nil {
		return false
	}
	v := b.For(c)
	def, known := v.Policy.Definition(r.Definition)
	switch {
	case !known:
		return false
	case b.ViewHooks.Kinds[def.ID].WakesPhone != nil:
		return b.ViewHooks.Kinds[def.ID].WakesPhone(c, r)
	case def.ID == records.KindAlarm:
		return r.Int("level") == 1 && r.State == "raised"
	}
	return status.Runs(def, r) && (v.Mine(r) || v.Helps(r) || v.Unread(r)) || records.IsEmergency(r) && v.justLost(def, r)
}

// justLost reports whether the last step took a matter from the viewer's unit.
func (v *Viewer) justLost(def *domain.Definition, r *domain.Record) bool {
	return !domain.Accuses(def, r) && slices.ContainsFunc(policy.Withdrawals(v.Policy, def, r), func(w status.Withdrawal) bool {
		return w.Step.Op == r.LastA && slices.Contains(OwnOrganisations(v.Caller), w.Unit)
	})
}

// MayReceive reports whether a change concerns the caller's stream: what they
// may see, and the alarms that ring with them.
func (b *Views) MayReceive(c policy.Caller, e ledger.Event) bool {
	if e.Kind == records.KindCounty || e.Kind == records.KindWarning {
		return true
	}
	v := b.For(c)
	if e.Kind == records.KindCall {
		return policy.HasRole(c.Grants, domain.RoleDutyOfficer)
	}
	if _, _, err := b.Lookup.Visible(v.Policy, c.Subject, e.Record); err == nil {
		return true
	}
	r, err := b.Ledger.Record(e.Record)
	if err != nil {
		return false
	}
	def, ok := v.Policy.Definition(r.Definition)
	return ok && (e.Alarm && v.hears(def, r) || v.sawBefore(def, r) || v.justLost(def, r))
}

// AffectsWall reports whether a change may move the wall: matters, alarms, the
// watch, lines to townships and what the map is drawn from. Of accounts,
// notices, imports and badges a screen in a hall hears nothing.
func (b *Views) AffectsWall(e ledger.Event) bool {
	return e.Alarm || b.Ledger.Policy.Load().IsCasework(e.Kind) && !e.Badge ||
		e.Kind == records.KindOrganisation || e.Kind == records.KindCounty || b.ViewHooks.Kinds[e.Kind].OnWall
}
