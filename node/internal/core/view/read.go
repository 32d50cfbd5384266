package view

import (
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// See is lookup.See for the viewer: what they may see of a record that is already loaded.
func (v *Viewer) See(def *domain.Definition, r *domain.Record) lookup.Found {
	return lookup.See(v.Policy, v.Caller.Subject, def, r)
}

// seeInFigure is See for the list behind a figure. A record that the caller may not read is listed as a withheld row
// if a figure of theirs counts it, so that the list adds up.
func seeInFigure(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) (f lookup.Found, listed bool) {
	f = lookup.See(p, c.Subject, def, r)
	if f.Sight == domain.SightNone && countedAbove(p, c, def, r) {
		return lookup.Withheld(def, r), true
	}
	return f, f.Sight > domain.SightNone
}

// Read loads a record as the viewer may see it. It returns errs.ErrNotFound if they may see nothing of it.
func (v *Viewer) Read(id envelope.RecordID) (lookup.Found, error) {
	return v.Box.Lookup.ReadAs(v.Policy, v.Caller.Subject, id)
}

// Page returns the page of a record as the caller may see it.
func (b *Views) Page(c policy.Caller, id envelope.RecordID) (api.Record, error) {
	v := b.For(c)
	f, _, err := v.open(id)
	if err != nil {
		return api.Record{}, err
	}
	return v.Page(f)
}

// open is Read for a record whose page is about to be shown. It records that the viewer has seen the record,
// and reports whether the audit log has the entry for that.
func (v *Viewer) open(id envelope.RecordID) (f lookup.Found, audited bool, err error) {
	if f, err = v.Read(id); err != nil {
		return f, false, err
	}
	if err := v.Box.MarkDelivered(v.Caller, f.Def, f.Record, true); err != nil {
		return lookup.Found{}, false, err
	}
	audited, err = v.noteOpened(f)
	return f, audited, err
}
