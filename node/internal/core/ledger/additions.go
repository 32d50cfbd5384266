package ledger

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// additions are the hooks through which the ledger calls other parts. They are
// set before the box opens, and never change after.
type additions struct {
	Loads   []func() error // what a part keeps, before the journal is read
	Jobs    jobs.Scheduler // they run until the box closes
	Lists   []Lists
	Guards  []func(t *Turn, op *envelope.Operation, before, after *domain.Record) error // refuse what the fold allows
	Carried []func(*Load)                                                               // the store's file has these groups
	Shows   func(envelope.RecordID) bool                                                // somebody looks at how far a record got
	Left    func(account envelope.RecordID) error                                       // somebody signs in at another box from now on
	Erasing []func(envelope.RecordID) error                                             // the keys of a record are destroyed
	Health  []func() []health.Check                                                     // what people should know of the box

	Reporters policy.Reporters

	FactMoves []func(context.Context) error // one for each set of facts; see facts/move.go
}

// Lists are what records feed for one part, at the box of a tenant.
type Lists struct {
	Part string
	// Version begins at 1, which a store that names none has too. Raised, the lists are derived
	// again while the box works.
	Version int
	Of      func(d *Deriver, p *policy.Policy, own string) // pure
	Feeds   func(r *domain.Record) bool                    // which records are concerned; nil for all
}
