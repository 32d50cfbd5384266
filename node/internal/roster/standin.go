package roster

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// Absence is a time in which one person stands in for another.
type Absence struct {
	Person, StandIn string // accounts
	From, To        int64  // It covers the shifts that begin at From or later, and before To.
	Reason          string // a code of the table swap_reason
}

// mostShifts bounds one write.
const mostShifts = 200

// GiveShifts puts a stand-in in a person's place on all unfinished shifts of an absence, or on none, and returns their number.
// Each shift gets the step that a leader would take on it, so the caller needs that right.
func (b Model) GiveShifts(ctx context.Context, c policy.Caller, a Absence) (int, error) {
	p := b.app.Node.Policy()
	tenant := p.TenantOfCaller(c)
	id, err := envelope.ParseRecordID(a.StandIn)
	standIn := p.Accounts[id]
	if err != nil || standIn == nil || !standIn.Active() || a.StandIn == a.Person ||
		!slices.ContainsFunc(standIn.Grants, func(g domain.Grant) bool { return p.TenantOf(g.Organisation) == tenant }) {
		return 0, errs.Wrong("stand_in", "unknown_code", "请选择本单位另一位在职的同事", "Choose another active colleague.")
	}
	shifts, err := b.Shifts(a.From, a.To)
	if err != nil {
		return 0, err
	}
	now, _ := b.app.Node.Now()
	var drafts []*matter.Draft
	for _, shift := range shifts {
		if shift.Custodian != tenant || shift.Erased || shift.State != "on" && (shift.State != "planned" || shift.Int("end") <= now) {
			continue
		}
		fields, err := a.changesTo(shift, standIn.Grants)
		if err != nil {
			return 0, err
		}
		if len(fields) == 0 {
			continue
		}
		d, err := b.app.Commands.DraftStep(c, shift.ID, "swap", "", matter.Input{Fields: fields, Inputs: map[string]any{"reason": a.Reason}})
		if err != nil {
			return 0, err
		}
		d.Follows(shift.LastA)
		drafts = append(drafts, d)
	}
	switch {
	case len(drafts) == 0:
		return 0, nil
	case len(drafts) > mostShifts:
		return 0, errs.Wrong("to", "too_many", "班次太多，请分成几段时间", "These are too many shifts. Take a shorter period.")
	}
	if _, err := b.app.Commands.SubmitAll(ctx, drafts); err != nil {
		return 0, err
	}
	return len(drafts), nil
}

// changesTo returns the fields of a shift that name the absent person, with the stand-in in their place.
func (a Absence) changesTo(shift *domain.Record, standIn []domain.Grant) (map[string]any, error) {
	fields, leads := map[string]any{}, policy.HasRole(standIn, domain.RoleLeader)
	if shift.Text("leader") == a.Person {
		if !leads {
			return nil, errs.Wrong("stand_in", "not_leader", "带班须由另一位领导顶替", "Only another leader can lead these shifts.")
		}
		fields["leader"] = a.StandIn
	}
	staff := slices.Clone(shift.List(domain.FieldAssigned))
	switch at, day := slices.Index(staff, a.Person), records.Text(shift.Open["date"]); {
	case at < 0:
	case !leads && !policy.HasRole(standIn, domain.RoleDutyOfficer):
		return nil, errs.Wrong("stand_in", "not_on_duty", "值班须由值班员或领导顶替", "Only a duty officer or a leader can take these shifts.")
	case slices.Contains(staff, a.StandIn): // The shift would be one person short.
		return nil, errs.Wrong("stand_in", "same_shift", "两人 "+day+" 在同一班，请另选一人", "Both are on one shift on "+day+". Choose somebody else.")
	default:
		staff[at] = a.StandIn
		fields[domain.FieldAssigned] = staff
	}
	return fields, nil
}
