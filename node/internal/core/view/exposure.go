package view

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// annotateExposure warns those who handle an accusation that somebody whom it accuses opened the complaint before it was restricted.
func annotateExposure(v *Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if f.Sight < domain.SightTeam || !domain.Accuses(f.Def, r.Bare()) || !status.IsOpen(f.Def, r) {
		return nil
	}
	accused, err := v.Box.Lookup.AccusedOf(r)
	if err != nil || !accused.Somebody() {
		return err
	}
	openers, err := v.Box.openersOf(r)
	if err != nil { // A damaged audit log must not close the matter.
		v.Box.Ledger.Log.Warn("reading who opened a complaint", "err", err)
		out.Notes = append(out.Notes, api.RecordNote{ID: "exposed", Text: v.Say("查不出被检举控告的人此前是否看过这件事，请问审计管理员。",
			"The box cannot tell whether the accused have opened this complaint. Ask the audit administrator.")})
	}
	exposed := slices.DeleteFunc(slices.Clone(openers), func(account string) bool { return !accused.Involves(v.Policy, r, account) })
	if names := v.targets(exposed); names != "" {
		out.Notes = append(out.Notes, api.RecordNote{ID: "exposed", Urgent: true, Text: v.Say(
			names+"在回避之前打开过这件事，可能已经知道反映人是谁，请注意保护反映人。",
			names+" opened this complaint before being kept out, and may know who reported it. See that the informer is protected.")})
	}
	return nil
}

// openersOf returns who opened any record of an accusation's complaint at this box. The accused can open nothing once they are named,
// so the audit log is read once for each step that names them.
func (b *Views) openersOf(r *domain.Record) (accounts []string, err error) {
	var naming envelope.OpID
	for _, e := range r.Steps {
		if e.Effect != domain.Create && slices.Contains(e.Changed, domain.FieldAccused) {
			naming = e.Op
		}
	}
	if known, found := b.openers.Load(naming); found || naming.IsZero() {
		accounts, _ = known.([]string)
		return accounts, nil
	}
	relatives, err := b.Ledger.Relatives(r)
	if err != nil {
		return nil, err
	}
	for _, one := range append(relatives, r) {
		log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: actionOpened, Object: one.ID.String(), From: one.CreatedAt, Soon: true})
		if err != nil {
			return nil, err
		}
		for _, e := range log {
			accounts = append(accounts, e.Actor)
		}
	}
	slices.Sort(accounts)
	accounts = slices.Compact(accounts)
	b.openers.Store(naming, accounts)
	return accounts, nil
}
