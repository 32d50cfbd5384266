package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// barrer is implemented by rules that know of codes which two tenants use for different units.
// Only reading asks it. The fold must judge as every earlier release does.
type barrer interface {
	BarredFrom(user envelope.RecordID, g Grant) (tenants []string)
}

func barredFrom(rules Rules, user envelope.RecordID, g Grant) []string {
	if b, ok := rules.(barrer); ok {
		return b.BarredFrom(user, g)
	}
	return nil
}

// recuser is implemented by rules that can read whether a matter mentions somebody. The fold never asks it either.
type recuser interface {
	Hides(user envelope.RecordID, g Grant, def *Definition, r *Record) bool
}

func barred(rules Rules, user envelope.RecordID, g Grant, def *Definition, r *Record) bool {
	if by, ok := rules.(recuser); ok && by.Hides(user, g, def, r) {
		return true
	}
	return slices.Contains(barredFrom(rules, user, g), r.Custodian)
}

// bar narrows the clauses of one grant in place, so that they take no record of a tenant from which it is barred.
func (s Scope) bar(t Tree, user envelope.RecordID, g Grant) {
	tenants := barredFrom(t, user, g)
	if len(tenants) == 0 {
		return
	}
	var allowed []string
	for code := range t.Organisations {
		if CustodianOf(t, code) == code && !slices.Contains(tenants, code) {
			allowed = append(allowed, termCustodian+code)
		}
	}
	slices.Sort(allowed)
	s.narrow(allowed)
}

// narrow has every clause also ask for one of some terms.
func (s Scope) narrow(terms []string) {
	for i := range s {
		s[i] = append(slices.Clip(s[i]), terms)
	}
}

// directed are the families of which a centre's director has the leader's sight.
var directed = []Family{FamilyEvent, FamilyMediation, FamilyPetition}

// director is implemented by rules that know whose centre an account directs. The fold never asks it, so it gives no step.
type director interface {
	Directs(user envelope.RecordID) (tenant string)
}

// asDirector returns the subject's grants, followed by the leader's if they direct a centre.
func asDirector(rules Rules, s Subject) []Grant {
	if by, ok := rules.(director); ok {
		if tenant := by.Directs(s.User); tenant != "" && DoesCasework(s.Grants) {
			return append(slices.Clip(s.Grants), Grant{Role: RoleLeader, Organisation: tenant})
		}
	}
	return s.Grants
}
