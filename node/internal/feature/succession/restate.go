package succession

import (
	"context"
	"maps"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// change passes one record on.
type change struct {
	marks.Succession
	open   map[string]any // new open values, by path
	sealed map[string]any // new encrypted values, by field
}

// restate writes a change as the box's restatement under the record's own version. Every release folds that in every state,
// and it touches no deadline. The timeline names by, unless that is the zero caller.
// It checks no rights, and returns *errs.Changed if the record has moved on since r.
func (s *service) restate(ctx context.Context, by policy.Caller, r *domain.Record, c change) (after *domain.Record, err error) {
	if err := s.app.Node.CheckSpace(0); err != nil {
		return nil, err
	}
	box, draft := s.app.Commands.SystemCaller(r.Custodian), &matter.Draft{}
	if len(c.sealed) > 0 {
		if draft, err = s.app.Commands.DraftStep(box, r.ID, records.StepRestate, "", matter.Input{Fields: c.sealed}); err != nil {
			return nil, err
		}
	}
	op := &envelope.Operation{Record: r.ID, Class: envelope.ClassA, Step: records.StepRestate, Definition: r.Definition,
		Actor: box.Actors()[0], Open: c.Values(), Sealed: draft.Fields}
	maps.Copy(op.Open, c.open)
	if !by.User.IsZero() {
		op.Open[domain.InTargets] = []string{by.User.String(), s.app.Node.Policy().OfficeOf(by, r)}
	}
	err = s.app.Commands.Transact(ctx, func(t *matter.Turn) error {
		now, err := t.Record(r.ID)
		if err != nil {
			return err
		}
		if now.LastA != r.LastA {
			return &errs.Changed{Record: now, Since: r.LastA}
		}
		grants, err := t.Grants(op, now)
		if err == nil {
			after, err = t.Stage(op, append(grants, draft.Frames...))
		}
		return err
	})
	return after, err
}
