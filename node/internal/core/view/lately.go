package view

import (
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// A queue begins with what is due first, so in a long one what has just come
// stands far below, and nobody's page would ring for it.
const (
	LatelySince  = 3_600_000 // ms
	latelyLooked = 60        // of the tenant's newest changes
)

// Recent finds what came to the caller in the last hour, beside what is shown.
func (b *Views) Recent(c policy.Caller, shown []lookup.Found) (out []lookup.Found, err error) {
	v := b.For(c)
	rows := b.narrowest(c, Query{})
	for range latelyLooked {
		hit, ok, err := rows.Next()
		if err != nil || !ok || math.MaxInt64-ledger.DueOfKey(hit.Key) < v.Now-LatelySince {
			return out, err
		}
		f, ok, err := b.Find(c, Query{Open: true}, hit.ID)
		if err != nil {
			return out, err
		}
		known := slices.ContainsFunc(shown, func(s lookup.Found) bool { return s.Record.ID == hit.ID })
		if ok && !known && v.Mine(f.Record) && v.Now-cameTo(f.Record) < LatelySince {
			out = append(out, f)
		}
	}
	return out, nil
}

// cameTo is when a record came to whoever has it.
func cameTo(r *domain.Record) int64 {
	for _, e := range slices.Backward(r.Steps) {
		if e.Target == r.Holder {
			return e.At
		}
	}
	return r.CreatedAt
}
