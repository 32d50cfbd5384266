package mediation

import (
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// showConflicts tells the team of an open case which parties have the name of a mediator or of a member of the committee.
func (s *service) showConflicts(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Sight < domain.SightTeam || !status.IsOpen(f.Def, f.Record) || f.Def.Family != domain.FamilyMediation {
		return nil
	}
	fields, err := s.app.Records.Inspect(f.Record).Values(records.PathsOf(f.Record, f.Def.Search.Names)...)
	if err != nil {
		return err
	}
	fields[records.FieldAssigned] = f.Record.List(records.FieldAssigned)
	fields[domain.FieldCommittee] = f.Record.Text(domain.FieldCommittee)
	out.Conflicts = v.Conflicts(f.Def, fields)
	return nil
}
