package incident

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// CallOuts are those that run in a tenant, the oldest first.
func (b Model) CallOuts(tenant string) (out []*domain.Record, err error) {
	hits, err := b.app.Records.Scan(records.KeyOf("s", tenant, muster.Kind, "active"), nil, false, ledger.MaxPage)
	if err != nil {
		return nil, err
	}
	for _, h := range hits {
		r, err := b.app.Records.Record(h.ID)
		if err != nil {
			return nil, err
		}
		if r.State == "active" && !r.Erased {
			out = append(out, r)
		}
	}
	slices.SortFunc(out, func(x, y *domain.Record) int { return cmp.Compare(x.CreatedAt, y.CreatedAt) })
	return out, nil
}
