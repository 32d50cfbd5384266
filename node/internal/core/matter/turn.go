package matter

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
)

// Turn is the writer's turn, with what steps on matters need in it.
type Turn struct {
	*ledger.Turn
	Matters *Matters
}

// Transact runs fn in the writer's order and returns when its operations are
// durable. fn must not block.
func (b *Matters) Transact(ctx context.Context, fn func(*Turn) error) error {
	return b.Ledger.Do(ctx, func(t *ledger.Turn) error { return fn(&Turn{t, b}) })
}

// Record returns a record as it stands at this turn, with the protection of its complaint.
func (t *Turn) Record(id envelope.RecordID) (*domain.Record, error) {
	r, err := t.Turn.Record(id)
	if err != nil {
		return nil, err
	}
	return t.Matters.Ledger.Protect(r)
}
