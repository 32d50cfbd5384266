package conversion

import (
	"context"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

const fieldReceipt = "receipt"

// grantForReceipts lets a tenant that has taken over a matter with a receipt show what the citizen is told on the matters
// that were made from it and stayed here. The changed matter may be either of them.
func (s *service) grantForReceipts(ctx context.Context, changed *domain.Record) error {
	if _, continues := outward.SourceOf(changed); !continues && !changed.Has(fieldReceipt) {
		return nil
	}
	reader := outward.NewReader(s.app, app.SameComplaint)
	ids, failed := reader.Dependents(changed)
	for _, id := range append(ids, changed.ID) {
		source, def, err := reader.Find(id)
		if source != nil && source.Has(fieldReceipt) && !source.Erased && !source.Refused && !s.app.Node.HoldsSeat(source.Custodian) {
			err = reader.EachMadeFrom(source, func(kind *domain.Definition, made *domain.Record) error {
				text := outward.Own(kind, made).LastSealed()
				if text == nil || withholds(def, source, kind, made) {
					return nil
				}
				return s.grant(ctx, made, source.Custodian, text.Entry.Op)
			})
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// grant gives a tenant the keys of one of this box's matters, unless it has got them since an operation.
func (s *service) grant(ctx context.Context, r *domain.Record, tenant string, since envelope.OpID) error {
	if !s.app.Node.HoldsSeat(r.Custodian) || slices.Contains(policy.NotifiedTenants(s.app.Node.Policy(), r), tenant) {
		return nil
	}
	if slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
		return e.Effect == domain.GrantContent && e.Target == tenant && e.Op.Origin == s.app.Node.Origin() &&
			(since.Origin != e.Op.Origin || e.Op.Compare(since) > 0)
	}) {
		return nil
	}
	return s.app.Commands.Transact(ctx, func(t *matter.Turn) error { return t.GrantContent(r, tenant) })
}
