package records

import "github.com/fengqiao/fengqiao/node/domain"

// TableRestrictedReason is the code table of the reasons to restrict a matter.
const TableRestrictedReason = "restricted_reason"

// MayRestrict reports whether matters of a kind can be restricted for a reason.
// A kind whose own table lacks it says it otherwise.
func MayRestrict(def *domain.Definition, reason string) bool {
	f, ok := def.FieldAt(FieldRestricted)
	if !ok {
		return false
	}
	if own, is := def.Table(f.Table); is {
		_, known := own.Code(reason)
		return known
	}
	return f.Table == TableRestrictedReason
}
