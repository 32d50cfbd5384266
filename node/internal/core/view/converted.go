package view

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// titleOfSource names a successor for somebody who may read only the matter that it was converted from. It is "" for any other record.
func (v *Viewer) titleOfSource(f lookup.Found) (string, error) {
	id, relation := records.Origin(f.Record)
	if relation != records.RelationConvertedFrom || f.Record.Erased || domain.Restricted(f.Def, f.Record) {
		return "", nil
	}
	source, err := v.Read(id)
	if errors.Is(err, errs.ErrNotFound) || err == nil && source.Def.ID == f.Def.ID {
		return "", nil
	}
	if err != nil || source.Sight < domain.SightText {
		return "", err
	}
	return v.title(source)
}

// returnedToViewer reports whether an entry gave a case back to the viewer or their desk, who may then read why.
func (v *Viewer) returnedToViewer(f lookup.Found, e domain.Entry) bool {
	back, returned := status.Returned(f.Record)
	if !returned || back.Op != e.Op || domain.Restricted(f.Def, f.Record) || len(records.Referrers(f.Record)) == 0 {
		return false
	}
	by := f.Record.Author()
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return g.Role == by.Role && g.Organisation == by.Organisation })
}
