package view

import (
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// revealLife is how long a page may show a full value.
const revealLife = time.Minute

// Reveal gives the full value of a masked field to the case team. The
// reading is on disk before the value is answered.
func (b *Views) Reveal(c policy.Caller, id envelope.RecordID, path, reason, address string) (api.Revealed, error) {
	v := b.For(c)
	found, err := v.Read(id)
	if err != nil {
		return api.Revealed{}, err
	}
	r, def := found.Record, found.Def
	field, ok := def.FieldAt(path)
	if !ok || field.Mask == "" {
		return api.Revealed{}, errs.ErrNotFound
	}
	access := v.Access(r)
	if !v.reveals(found, field) || !access.Reads(r, path) && !access.RingsBack(path) {
		return api.Revealed{}, errs.ErrForbidden
	}
	if !b.Ledger.Kinds.Embedded.HasCode(nil, "reveal_reason", reason) {
		return api.Revealed{}, &errs.InputError{
			Fields: []errs.FieldError{{Path: "reason", Code: "unknown_code", Message: domain.Text{ZH: "请选择查看原因", EN: "Choose a reason."}}},
		}
	}
	f, ok := r.SealedAt(path, seal.Full)
	if !ok {
		return api.Revealed{}, errs.ErrNotFound
	}
	if err := b.For(c).paceReveal(found, address); err != nil {
		return api.Revealed{}, err
	}
	err = b.Ledger.AuditCaller(
		c,
		audit.Entry{Action: "reveal", ObjectKind: def.ID, Object: id.String(), Reason: reason, Address: address, Result: "ok",
			Details: map[string]string{"field": path}},
	)
	if err != nil {
		return api.Revealed{}, err
	}
	value, err := v.Open(r, f)
	if access.RingsBack(path) {
		value, err = b.Ledger.Open(r, f)
	}
	return api.Revealed{Value: value, Until: time.Now().Add(revealLife).UnixMilli()}, err
}

// theirs reports whether an emergency is the viewer's to look after: they were
// sent to it, asked to help, or run the desk that sends.
func (v *Viewer) theirs(f lookup.Found) bool {
	if !records.IsEmergency(f.Record) || !status.IsOpen(f.Def, f.Record) || f.Sight < domain.SightTeam {
		return false
	}
	return v.Mine(f.Record) || v.Helps(f.Record) ||
		slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
			return g.Organisation == f.Record.Custodian && (g.Role == domain.RoleDutyOfficer || g.Role == domain.RoleLeader)
		})
}

// Helps reports whether the viewer's office was asked to help with a record and has not answered.
func (v *Viewer) Helps(r *domain.Record) bool {
	return slices.ContainsFunc(r.Assists, func(a domain.Assist) bool {
		asked := func(by envelope.Actor) bool { return domain.IsOffice(v.Policy, by, a.Organisation) }
		return !a.Done && slices.ContainsFunc(v.Caller.Actors(), asked)
	})
}

var bucketAtOnce = localdb.Cache("at_once")

const atOnceNoted = time.Hour // that one entry of the audit stands for

// maskedAtOnce: where it is, and whom to call. Names and ID cards stay masked.
var maskedAtOnce = []domain.Mask{domain.MaskAddress, domain.MaskPhone, domain.MaskLandline}

// atOnce gives place and telephones of an emergency in full to those whose it
// is, without a question. That they read them stands in the audit as 应急处置,
// or else they stay masked.
func (v *Viewer) atOnce(f lookup.Found) (map[string]string, error) {
	if v.Caller.Away || !v.theirs(f) {
		return nil, nil
	}
	return v.openAtOnce(f)
}

func (v *Viewer) openAtOnce(f lookup.Found) (map[string]string, error) {
	out := map[string]string{}
	for _, s := range f.Record.Sealed {
		field, ok := f.Def.FieldAt(s.Path)
		if !ok || s.Part != seal.Full || !slices.Contains(maskedAtOnce, field.Mask) || !v.Access(f.Record).Reads(f.Record, s.Path) {
			continue
		}
		text, err := v.OpenOrErased(f.Record, s)
		if err != nil {
			return nil, err
		}
		out[s.Path] = text
	}
	if len(out) == 0 {
		return nil, nil
	}
	if err := v.noteAtOnce(f); errors.Is(err, errs.ErrFull) {
		return nil, nil // nothing can be noted, so they stay masked
	} else if err != nil {
		return nil, err
	}
	return out, nil
}

func (v *Viewer) noteAtOnce(f lookup.Found) error {
	if v.openedInFull(f.Record) {
		return nil
	}
	key := append(v.Caller.User[:], f.Record.ID[:]...)
	if _, noted, err := v.Box.Ledger.KV.Get(bucketAtOnce, key); noted || err != nil {
		return err
	}
	err := v.Box.Ledger.AuditCaller(
		v.Caller,
		audit.Entry{Action: "reveal", ObjectKind: f.Def.ID, Object: f.Record.ID.String(), Reason: records.UrgencyEmergency, Result: "ok",
			Details: map[string]string{"field": "place, phone"}},
	)
	if err != nil {
		return err
	}
	return diskspace.AsFull(v.Box.Ledger.KV.Put(bucketAtOnce, key, []byte{1}, time.Now().Add(atOnceNoted)))
}
