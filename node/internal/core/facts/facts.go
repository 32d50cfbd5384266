// Package facts lets a feature store keyed values for a tenant, such as "this matter was sent to that platform".
//
// Facts are stored in the journal, so they survive a restore, a replacement and a stand-in.
//
// If two boxes write one fact without seeing each other, the later write wins and nobody is asked.
// Facts appear in no list, figure or search. They are not encrypted, every box of the county has them, and the journal
// never forgets them. Keys and values must therefore hold no personal data and no secrets.
package facts

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Set holds the facts of one feature. Values are encoded as JSON.
type Set struct {
	box    *ledger.Ledger
	name   string
	legacy *Legacy
	// unmoved is why rows of local.db have not reached the journal. Reads fail with it, or what they recorded would be done twice.
	unmoved atomic.Pointer[error]
}

// Entry is a fact to write. A nil value deletes it.
type Entry struct {
	Key   string
	Value any
}

// Row is a fact that was read.
type Row struct {
	Key   string
	Value json.RawMessage
}

// New declares a set. Call it before the box opens. The name is stored and must never change; legacy may be nil.
func New(box *ledger.Ledger, name string, legacy *Legacy) *Set {
	s := &Set{box: box, name: name, legacy: legacy}
	box.Added.FactMoves = append(box.Added.FactMoves, s.move)
	return s
}

// stored returns a fact, even a deleted one. Its version is 0 if there is none.
func stored(r *domain.Record, err error) (domain.Fact, error) {
	if errors.Is(err, errs.ErrNotFound) || err == nil && r.Refused {
		return domain.Fact{}, nil
	}
	if err != nil {
		return domain.Fact{}, err
	}
	return r.Fact(), nil
}

// Get decodes a fact into the value that into points to, and reports whether the fact exists. into may be nil.
func (s *Set) Get(tenant, key string, into any) (bool, error) {
	if err := s.unmoved.Load(); err != nil {
		return false, *err
	}
	fact, err := stored(s.box.Record(domain.FactID(tenant, s.name, key)))
	if err != nil || len(fact.Value) == 0 {
		return false, err
	}
	if into == nil {
		return true, nil
	}
	return true, json.Unmarshal(fact.Value, into)
}

// Scan returns a tenant's facts whose keys begin with prefix, ordered by key.
func (s *Set) Scan(tenant, prefix string) (rows []Row, err error) {
	if err := s.unmoved.Load(); err != nil {
		return nil, *err
	}
	if err := s.box.Refresh(); err != nil {
		return nil, err
	}
	hits, err := s.box.Store.Index(ledger.FactIndex(tenant, s.name, prefix))
	if err != nil {
		return nil, err
	}
	for _, hit := range hits {
		fact, err := stored(s.box.Record(hit.ID))
		if err != nil {
			return nil, err
		}
		if len(fact.Value) > 0 {
			rows = append(rows, Row{fact.Key, fact.Value})
		}
	}
	slices.SortFunc(rows, func(a, b Row) int { return strings.Compare(a.Key, b.Key) })
	return rows, nil
}

// Put stores a fact durably. The tenant must be the box's own, or one whose seat it holds.
// Like every write, it must not be called inside the writer's turn.
func (s *Set) Put(ctx context.Context, tenant, key string, value any) error {
	return s.PutAll(ctx, tenant, []Entry{{key, value}})
}

// Delete removes a fact.
func (s *Set) Delete(ctx context.Context, tenant, key string) error {
	return s.Put(ctx, tenant, key, nil)
}

// PutAll stores facts in the given order. After an error, some of the first ones may be stored.
// A fact that already has the value is not written again.
func (s *Set) PutAll(ctx context.Context, tenant string, entries []Entry) (err error) {
	writes := make([]write, len(entries))
	for i, e := range entries {
		writes[i] = write{tenant: tenant, key: e.Key}
		if e.Value != nil {
			if writes[i].value, err = json.Marshal(e.Value); err != nil {
				return err
			}
		}
		if len(e.Key) > domain.MaxFactKey || len(writes[i].value) > domain.MaxFactValue {
			return fmt.Errorf("facts: %s: key of %d or value of %d bytes is too long", s.name, len(e.Key), len(writes[i].value))
		}
	}
	for batch := range slices.Chunk(writes, ledger.MaxGroupOps) {
		if err := s.write(ctx, batch, false); err != nil {
			return err
		}
	}
	return nil
}

type write struct {
	tenant, key string
	value       []byte
}

// write stores a batch in one turn. Facts that are being moved get the lowest version, so they replace nothing.
func (s *Set) write(ctx context.Context, writes []write, moving bool) error {
	return s.box.Do(ctx, func(t *ledger.Turn) error {
		now, _ := s.box.Clock.Now()
		for _, w := range writes {
			old, err := stored(t.Record(domain.FactID(w.tenant, s.name, w.key)))
			if err != nil {
				return err
			}
			exists := old.Version > 0
			if exists && (moving || bytes.Equal(old.Value, w.value)) || !exists && w.value == nil {
				continue
			}
			fact := domain.Fact{Set: s.name, Key: w.key, Value: w.value, Version: max(old.Version+1, now)}
			if moving {
				fact.Version = 1
			}
			if _, err := t.Stage(fact.Operation(w.tenant), nil); err != nil {
				return fmt.Errorf("facts: %s of %s: %w", s.name, w.tenant, err)
			}
		}
		return nil
	})
}

// Writable reports whether the box may write a tenant's facts.
func (s *Set) Writable(tenant string) bool {
	return tenant != "" && (tenant == s.box.Organisation() || s.box.HoldsSeat(tenant))
}
