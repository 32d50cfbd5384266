package records

import (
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
