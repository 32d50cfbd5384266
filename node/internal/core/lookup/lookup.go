// Package lookup finds records and says what they and people are called.
package lookup

import (
	"sync"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
)

// Lookup reads what the ledger has.
type Lookup struct {
	Ledger *ledger.Ledger

	Names sync.Map // account → name, until the account changes

	topics         topicReadings
	accountChanges atomic.Uint64
	current        atomic.Bool // see ListsAreCurrent
	renewing       sync.Mutex  // held by RebuildStaleLists, so that a second call waits for the result of the first
}

// New registers the job that rebuilds outdated indexes.
func New(l *ledger.Ledger) *Lookup {
	b := &Lookup{Ledger: l}
	b.Ledger.Added.Loads = append(b.Ledger.Added.Loads, b.beginLists)
	b.Ledger.Added.Carried = append(b.Ledger.Added.Carried, b.forgetChangedNames)
	return b
}
