package domain

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// ReasonDuties: the separation of duties does not allow it.
const ReasonDuties = "duties_apart"

// The three administrators exclude one another and casework, unless one person is all three. Nobody changes
// their own rights, and rights are given inside the giver's own place. The
// writer says so in words before it writes; the fold holds it of operations
// that come from elsewhere, by what it may read: the operation, the account,
// the tree. What compares accounts with one another, that a name is one
// person's and that no administrator is the last, is the writer's alone.

// checkDuties holds a step on an account to the separation of duties.
func (f *folding) checkDuties() *envelope.Verdict {
	if f.def.Family != FamilyAccount {
		return nil
	}
	grants, given := ParseGrants(f.op.Open[FieldGrants])
	switch {
	case given && !MayHold(f.op.Level, grants):
		return verdict(envelope.Unauthorised, ReasonDuties)
	case f.byBox():
		return nil
	case f.op.Record == f.op.Actor.User && f.touchesRights():
		return verdict(envelope.Unauthorised, ReasonDuties)
	}
	for _, g := range grants {
		if !Within(f.rules, g.Organisation, f.op.Actor.Organisation) {
			return verdict(envelope.Unauthorised, ReasonDuties)
		}
	}
	return nil
}

// touchesRights: the step gives or takes what one may do, or whether one may
// sign in, or how.
func (f *folding) touchesRights() bool {
	return f.step.To != "" || f.step.Takes(FieldGrants) || f.step.Takes(FieldPassword)
}

// LevelSoleAdmin is the rules level from which one person may administer a box alone.
const LevelSoleAdmin = 5

// SoleAdminGrants returns the grants of somebody who administers an organisation's box alone, and may also work its desk.
func SoleAdminGrants(organisation string, desk bool) (grants []Grant) {
	if desk {
		grants = append(grants, Grant{Role: RoleDutyOfficer, Organisation: organisation})
	}
	for _, role := range adminRoles {
		grants = append(grants, Grant{Role: role, Organisation: organisation})
	}
	return grants
}

// IsSoleAdmin reports whether grants are those of SoleAdminGrants, in any order. No role that approves is among them.
func IsSoleAdmin(grants []Grant) bool {
	if len(grants) < len(adminRoles) {
		return false
	}
	want := SoleAdminGrants(grants[0].Organisation, len(grants) > len(adminRoles))
	return len(want) == len(grants) && !slices.ContainsFunc(want, func(g Grant) bool { return !slices.Contains(grants, g) })
}

// MayHold reports whether one account may hold all the grants at a rules level.
func MayHold(level uint16, grants []Grant) bool {
	if level >= LevelSoleAdmin && IsSoleAdmin(grants) {
		return true
	}
	for i, g := range grants {
		for _, other := range grants[:i] {
			if Excludes(g.Role, other.Role) {
				return false
			}
		}
	}
	return true
}

// Fields of an account that the engine reads.
const (
	FieldGrants   = "grants"
	FieldPassword = "password"
)

// ParseGrants reads a list of role@organisation; what is written otherwise
// is left out. given is false for no list at all.
func ParseGrants(value any) (grants []Grant, given bool) {
	texts, given := value.([]string)
	for _, s := range texts {
		if role, org, ok := strings.Cut(s, "@"); ok {
			grants = append(grants, Grant{Role: role, Organisation: org})
		}
	}
	return grants, given
}
