package lookup

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// AccusedOf decrypts who is accused in a complaint. It returns nobody if this box cannot read the field, as with another
// tenant's matter. The question then counts as unanswered, so the matter is sent to nobody.
func (b *Lookup) AccusedOf(r *domain.Record) (policy.Accused, error) {
	if inherited := domain.ProtectionOf(r); inherited.Accuses {
		return inherited.Accused, nil
	}
	f, ok := r.SealedAt(domain.FieldAccused, seal.Full)
	if !ok {
		return nil, nil
	}
	text, err := b.Ledger.Open(r, f)
	if ledger.Unreadable(err) {
		return nil, nil
	}
	return policy.AccusedIn(b.Ledger.Policy.Load(), r, text), err
}
