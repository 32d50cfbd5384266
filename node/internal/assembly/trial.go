package assembly

import (
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// MarkRestored notes in the identity of an unpacked archive when that was made, and whether this is a trial copy.
func MarkRestored(id *identity.Identity, backup time.Time, trial bool) error {
	return ledger.MarkRestored(id, backup, time.Now(), trial)
}

// RefuseTrial returns an error for people if the box is a trial copy, and nil otherwise.
func (b *Box) RefuseTrial() error {
	if b.Ledger.IsTrial() {
		return errs.ErrTrial
	}
	return nil
}
