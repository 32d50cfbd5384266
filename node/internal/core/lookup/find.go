package lookup

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// ImportRows lists the rows of a job.
func (b *Lookup) ImportRows(id string, want func(*domain.Record) bool) ([]Found, error) {
	p := b.Ledger.Policy.Load()
	var out []Found
	err := b.Ledger.EachImported(id, records.ImportGroup, func(ids []envelope.RecordID) error {
		for _, id := range ids {
			r, err := b.Ledger.Record(id)
			if err != nil {
				return err
			}
			if def, ok := p.Definition(r.Definition); ok && want(r) {
				out = append(out, WithoutSight(def, r))
			}
		}
		return nil
	})
	return out, err
}

// RefreshRows derives the index entries of an import's rows again.
func (b *Lookup) RefreshRows(id envelope.RecordID) error {
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	return b.Ledger.EachImported(id.String(), records.ImportGroup, b.refresh)
}

// PlainValues opens the named fields of a record; what is not there, or was
// erased, is left out.
func (b *Lookup) PlainValues(r *domain.Record, keys ...string) (map[string]any, error) {
	v := map[string]any{}
	for _, key := range keys {
		if value, ok := r.Open[key]; ok && value != nil {
			v[key] = value
			continue
		}
		f, ok := r.SealedAt(key, seal.Full)
		if !ok {
			continue
		}
		s, err := b.Ledger.Open(r, f)
		switch {
		case err == nil:
			v[key] = s
		case !ledger.Unreadable(err):
			return nil, err
		}
	}
	return v, nil
}

// Count adds counters below a prefix.
func (b *Lookup) Count(parts ...string) (int64, error) {
	return b.Ledger.Store.SumPrefix(records.KeyOf(parts...))
}

// CountOverdue counts a tenant's open deadlines of a kind that have passed: whole
// hours from the counters, the present hour from the list.
func (b *Lookup) CountOverdue(tenant, kind string, now int64) (int64, error) {
	prefix := records.KeyOf("due", tenant, kind)
	hour := now / records.HourMilli
	n, err := b.Ledger.Store.SumRange(prefix, binary.BigEndian.AppendUint64(slices.Clip(prefix), uint64(hour)))
	if err != nil {
		return 0, err
	}
	list := records.KeyOf("o", tenant, kind)
	after := binary.BigEndian.AppendUint64(slices.Clip(list), uint64(hour*records.HourMilli))
	for h, err := range b.Ledger.Store.Walk(list, after, false) {
		if err != nil || ledger.DueOfKey(h.Key) > now {
			return n, err
		}
		n++
	}
	return n, nil
}

// VisibleOrRefused is Visible, and also finds a refused record with late steps that somebody may still adopt.
func (b *Lookup) VisibleOrRefused(p *policy.Policy, s domain.Subject, id envelope.RecordID) (*domain.Record, *domain.Definition, error) {
	r, def, err := b.Visible(p, s, id)
	if !errors.Is(err, errs.ErrNotFound) {
		return r, def, err
	}
	if r, err = b.Ledger.Record(id); err != nil {
		return nil, nil, err
	}
	def, ok := p.Definition(r.Definition)
	if !ok || !r.Refused || len(r.OpenLate()) == 0 || See(p, s, def, r).Sight == domain.SightNone {
		return nil, nil, errs.ErrNotFound
	}
	return r, def, nil
}

// Version is what clients send back as `seen`.
func Version(r *domain.Record) string { return domain.OpText(r.LastA) }

// VersionOf is the version of a record that holds a setting. It is "none" until the setting is first saved.
func (b *Lookup) VersionOf(id envelope.RecordID) (string, error) {
	r, err := b.Ledger.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return "none", nil
	}
	if err != nil {
		return "", err
	}
	return Version(r), nil
}

// ParseVersion parses a record's version as a client sends it back. An operation that was reissued since gets its new ID.
func (b *Lookup) ParseVersion(s string) (*envelope.OpID, error) {
	id, ok := domain.ParseOpText(s)
	if !ok {
		return nil, &errs.InputError{Fields: []errs.FieldError{{Path: "seen", Code: "bad_version",
			Message: domain.Text{ZH: "页面版本不正确，请刷新后再试", EN: "The page's version is not valid. Reload and try again."}}}}
	}
	id = b.ReissuedAs(id)
	return &id, nil
}

// ReissuedAs returns the ID under which an operation was rewritten after it lost its sequence number.
func (b *Lookup) ReissuedAs(id envelope.OpID) envelope.OpID {
	if id.Origin == b.Ledger.ID.Origin() {
		for _, f := range b.Ledger.ID.Forks() {
			id, _ = f.Renamed(id)
		}
	}
	return id
}
