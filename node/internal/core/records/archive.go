package records

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// The county keeps an archive of mediation: what its townships have filed is found
// there by its words, and read by whoever says why. Restricted cases are in none.

// StepBorrow is the step by which somebody reads a case of the archive.
const StepBorrow = "borrow"

// ArchiveInUse is the state of the county's record about its archive while it keeps
// one.
const ArchiveInUse = "active"

// Filed reports whether a case is one for the archive.
func Filed(def *domain.Definition, r *domain.Record) bool {
	state, known := def.State(r.State)
	return known && state.Closed && def.Family == domain.FamilyMediation && !r.Merged() && !r.Erased && (def.Level < 4 || !Void(r)) &&
		!domain.Restricted(def, r)
}

// InArchive reports whether a tenant was given the content of a filed case.
func InArchive(def *domain.Definition, r *domain.Record, tenant string) bool {
	return r.Custodian != tenant && Filed(def, r) && slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Effect == domain.GrantContent && e.Target == tenant
	})
}

// ArchiveTerms are those by which the archive of a tenant finds a case.
func ArchiveTerms(def *domain.Definition, r *domain.Record, tenant string) []string {
	if !InArchive(def, r, tenant) {
		return nil
	}
	return []string{archiveTerm(r.Custodian)}
}

// ArchiveScope is the filter of the cases that tenants gave to the archive.
func ArchiveScope(custodians []string) domain.Scope {
	terms := make([]string, len(custodians))
	for i, c := range custodians {
		terms[i] = archiveTerm(c)
	}
	return domain.Scope{{terms}}
}

// archiveTerm is none that domain.ScopeTerms gives.
func archiveTerm(custodian string) string { return "archive:" + custodian }

// KindDigest is the de-identified form of a filed case, which the mediators of the whole county search.
const KindDigest = "case_digest"

// DigestTerm is the only index term of a digest that a township shares. Only readers of the archive ask for it.
func DigestTerm(custodian string) string { return "digest:" + custodian }

// InDigestSum is the input of a digest's first step that has its agreed sum. The kind is frozen and has no field for it.
const InDigestSum = domain.InItem

// DigestSum returns the agreed sum of a digest in fen, rounded to two significant digits. Origin returns the digest's case.
func DigestSum(r *domain.Record) (fen int64, ok bool) {
	if r.Definition.ID != KindDigest || r.Erased || len(r.Steps) == 0 {
		return 0, false
	}
	fen, _ = r.Steps[0].Inputs[InDigestSum[1:]].(int64)
	return fen, fen > 0
}

// DigestMonth returns the start of the month in which the case of a digest came up.
func DigestMonth(r *domain.Record) (month time.Time, ok bool) {
	if r.Definition.ID != KindDigest || len(r.Steps) == 0 {
		return month, false
	}
	return marks.MonthOf(r.Steps[0], Local)
}

// IsUnconfirmedDigest reports whether a record is a digest whose words perhaps nobody has read, so that only its codes may be shown.
// Releases up to c2a23a44 write such digests, and they give no month.
func IsUnconfirmedDigest(r *domain.Record) bool {
	_, dated := DigestMonth(r)
	return r.Definition.ID == KindDigest && !dated
}
