package view

import (
	"fmt"
	"sync"
	"weak"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// mostMemos bounds the results that one Memo holds for all people together.
const mostMemos = 100_000

// Memo remembers what was computed from a record for a person, so that a page which loads after every change
// computes again only what changed. Its zero value is ready for use.
//
// Records and policies are immutable, and a record that inherits a protection is a new copy at each reading. A result is
// therefore found only for the very same record, under the same policy, rules level and roles. If it depends on anything
// else, such as the time, the caller stores that with it and compares. A result must not point into its record.
type Memo[V any] struct {
	mu     sync.Mutex
	policy *policy.Policy
	people map[string]map[envelope.RecordID]memoEntry[V]
	size   int
}

type memoEntry[V any] struct {
	record weak.Pointer[domain.Record]
	result V
}

// Memos are the results of one viewer, for the length of one request. The zero value remembers nothing.
type Memos[V any] struct {
	memo    *Memo[V]
	entries map[envelope.RecordID]memoEntry[V]
}

// For returns a viewer's part of the memo.
func (m *Memo[V]) For(v *Viewer) Memos[V] {
	person := fmt.Sprint(v.Caller.Subject, v.Caller.Away, v.Lang, v.Policy.Box.Level())
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.policy != v.Policy || m.size > mostMemos {
		m.policy, m.people, m.size = v.Policy, map[string]map[envelope.RecordID]memoEntry[V]{}, 0
	}
	if m.people[person] == nil {
		m.people[person] = map[envelope.RecordID]memoEntry[V]{}
	}
	return Memos[V]{m, m.people[person]}
}

// Get returns the result that was put for a record.
func (m Memos[V]) Get(r *domain.Record) (result V, found bool) {
	if m.memo == nil {
		return result, false
	}
	m.memo.mu.Lock()
	defer m.memo.mu.Unlock()
	if e := m.entries[r.ID]; e.record.Value() == r {
		return e.result, true
	}
	return result, false
}

// Put remembers the result for a record.
func (m Memos[V]) Put(r *domain.Record, result V) {
	if m.memo == nil {
		return
	}
	m.memo.mu.Lock()
	defer m.memo.mu.Unlock()
	before := len(m.entries)
	m.entries[r.ID] = memoEntry[V]{weak.Make(r), result}
	m.memo.size += len(m.entries) - before
}
