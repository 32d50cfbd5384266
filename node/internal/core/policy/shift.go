package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Somebody on the roster holds the duty officer's role for that shift: a grant with Shift set, which the session adds and no
// account stores. A step taken under it names the shift, and every box folds it by that. The roster is another record, so
// only the box that writes the step judges it.

// OnShift reports whether the caller works the desk through the roster.
func (c Caller) OnShift() bool { return slices.ContainsFunc(c.Grants, isLent) }

// OffShift returns the caller with their own roles only.
func (c Caller) OffShift() Caller {
	if c.OnShift() {
		c.Grants = slices.DeleteFunc(slices.Clone(c.Grants), isLent)
	}
	return c
}

// deskSteps are what somebody on the roster may do with a shift. Whoever could change the roster could keep the role for ever.
var deskSteps = []string{"go_on", records.StepHandOver, records.StepTakeOver, "take_back", "ask_swap", records.StepNote, "attach"}

// ForStep returns the caller with the roles that count for a step.
func (c Caller) ForStep(def *domain.Definition, step *domain.Step) Caller {
	if def.ID == records.KindShift && !slices.Contains(deskSteps, step.ID) {
		return c.OffShift()
	}
	return c
}

func isLent(g domain.Grant) bool { return g.Shift != "" }

// MayBorrowDesk reports whether a shift of a tenant would give somebody that role. Administrators get no casework that way.
func (p *Policy) MayBorrowDesk(acc *Account, tenant string) bool {
	return acc != nil && acc.InService() && p.TenantOf(acc.Home) == tenant && (p.Members == nil || acc.Tenant == tenant) &&
		!slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool { return domain.IsAdmin(g.Role) })
}

// actsOnShift reports whether an operation was taken under a shift by somebody who can have one.
func (p *Policy) actsOnShift(op *envelope.Operation) bool {
	return domain.ShiftOf(op) != "" && op.Actor.Role == domain.RoleDutyOfficer &&
		p.MayBorrowDesk(p.Accounts[op.Actor.User], op.Actor.Organisation)
}

// ActsUnder reports whether the box would write a step of the caller under one of their grants.
func (p *Policy) ActsUnder(c Caller, g domain.Grant) bool {
	if isLent(g) {
		return !p.AwaitsLevel(g) && p.MayBorrowDesk(p.Accounts[c.User], g.Organisation)
	}
	return p.Granted(c.Actor(g))
}

// AwaitsLevel is true of a shift's grant while other boxes could not fold its steps. It then serves to read and to hear alarms,
// and its holder takes calls under their own role.
func (p *Policy) AwaitsLevel(g domain.Grant) bool {
	return isLent(g) && !p.HasLevel(domain.LevelShiftDesk)
}

// NameShift writes into an operation the shift that gives the caller its actor's role, if one does.
func (c Caller) NameShift(op *envelope.Operation) {
	at := slices.IndexFunc(c.Grants, func(g domain.Grant) bool { return c.Actor(g) == op.Actor })
	if at < 0 || !isLent(c.Grants[at]) {
		return
	}
	if op.Open == nil {
		op.Open = map[string]any{}
	}
	op.Open[domain.InShift] = c.Grants[at].Shift
}
