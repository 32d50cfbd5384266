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
	for i := range s {
		s[i] = append(slices.Clip(s[i]), allowed)
	}
}
