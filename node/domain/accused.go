package domain

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// A matter that accuses somebody (检举控告), or that an informer brought, is
// for the people whom it names and for nobody by their role: the accused may
// hold any role. Material must never reach them （信访工作条例第三十条）.

// FieldAccused says which offices and colleagues are accused: their codes and
// record ids, sealed, since a fold and its filters must not tell; or
// NobodyAccused. Empty means that nobody has been asked yet.
const (
	FieldAccused  = "accused"
	NobodyAccused = "none"
)

// FieldForwarded is the discipline inspection that an accusation was handed to:
// that of the custodian's own level, or the one above.
const (
	FieldForwarded  = "forwarded_to"
	ForwardedToOwn  = "own"
	ForwardedHigher = "above"
)

// Codes that make a matter one of these, by family of kind.
var accusing = map[Family]struct{ field, code string }{
	FamilyPetition: {"class", "accusation"},
	FamilyEvent:    {"restricted", "informer"},
}

// Accuses reports whether a matter is seen by the people whom it names alone. That may be inherited: see Protection.
func Accuses(def *Definition, r *Record) bool {
	if r.protection != nil && r.protection.Accuses {
		return true
	}
	mark, ok := accusing[def.Family]
	return ok && r.Text(mark.field) == mark.code
}

// WouldAccuse reports whether a matter is one of these after an operation.
func WouldAccuse(def *Definition, r *Record, op *envelope.Operation) bool {
	mark, ok := accusing[def.Family]
	if code, set := op.Open[mark.field]; ok && set {
		return code == mark.code
	}
	return r != nil && Accuses(def, r.Bare())
}

// AsksAccused reports whether a kind asks who is accused.
func AsksAccused(def *Definition) bool {
	_, asks := def.FieldAt(FieldAccused)
	return asks
}

// Named lists the accounts that may know of such a matter: its handlers.
// Where the kind does not ask who is accused, or nobody is named, it is also
// theirs who registered it.
func Named(def *Definition, r *Record) []string {
	if r.protection != nil && r.protection.Accuses {
		return r.protection.Readers
	}
	named := r.List(FieldAssigned)
	if by := r.CreatedBy.String(); !r.CreatedBy.IsZero() && (len(named) == 0 || !AsksAccused(def)) {
		return append(slices.Clip(named), by)
	}
	return named
}

// sightNamed is SightOf for such a matter. Administrators have no casework.
func sightNamed(user envelope.RecordID, role string, def *Definition, r *Record) Sight {
	if user.IsZero() || slices.Contains(adminRoles, role) || !slices.Contains(Named(def, r), user.String()) {
		return SightNone
	}
	return SightTeam
}

// AccusedText is how the field is sealed: one code or id a word.
func AccusedText(of []string) string { return strings.Join(of, " ") }

// AccusedIn reads what AccusedText wrote.
func AccusedIn(text string) []string { return strings.Fields(text) }
