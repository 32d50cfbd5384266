package matter

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// leastCrowd is the number of people from which a petition is a collective one (集体访).
const leastCrowd = 5

// watchCrowd raises the alarm of a collective petition, once, when a step says how many came. The kind's own rule
// counts only the petitioners who are listed, and a crowd often names a single representative.
func (b *Matters) watchCrowd(ctx context.Context, def *domain.Definition, r *domain.Record, last domain.Entry) error {
	counts := func(path string) bool { return path == records.FieldPeople || strings.HasPrefix(path, "petitioners/") }
	if def.ID != records.KindPetition || !status.IsOpen(def, r) || !slices.ContainsFunc(last.Changed, counts) ||
		max(r.Int(records.FieldPeople), int64(len(r.Items("petitioners")))) < leastCrowd {
		return nil
	}
	return b.RaiseAlarm(ctx, Alarm{Reason: "group_petition", Level: 2, Record: r.ID, Target: r.Holder, For: r.Custodian})
}
