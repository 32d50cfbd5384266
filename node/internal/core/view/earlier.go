package view

import (
	"cmp"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Earlier lists older matters that have the telephone number at a path of this one, the newest first.
// It connects two matters only for a viewer who may learn the number on both.
func (v *Viewer) Earlier(f lookup.Found, path string, most int) (out []api.EarlierMatter, err error) {
	keys, known := v.Box.Ledger.ID.Keys(v.Box.Ledger.ID.Organisation())
	if !known || f.Sight < domain.SightTeam || f.Record.Erased || !v.Access(f.Record).Reads(f.Record, path) {
		return nil, nil
	}
	number, err := v.Plain(f.Def, f.Record, path)
	if err != nil || domain.NormalNumber(number) == "" {
		return nil, err
	}
	if err := v.Box.Ledger.Refresh(); err != nil {
		return nil, err
	}
	for hit, err := range v.Box.Ledger.Store.Walk(records.KeyOf("p", ledger.MatchOf(keys.Match, number)), nil, true) {
		if err != nil {
			return nil, err
		}
		other, visible, err := v.Box.Find(v.Caller, Query{}, hit.ID)
		if err != nil {
			return nil, err
		}
		r := other.Record
		if !visible || r.ID == f.Record.ID || ledger.CameUp(r) > ledger.CameUp(f.Record) || other.Sight < domain.SightTeam ||
			!v.Access(r).Reporter {
			continue
		}
		out = append(out, api.EarlierMatter{ID: r.ID.String(), Title: v.linked(other.Def, r),
			At: cmp.Or(ledger.CameUp(r), r.CreatedAt), State: v.StateTitle(other.Def, status.State(r))})
		if len(out) == most {
			break
		}
	}
	return out, nil
}
