package tasks

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Returned work goes to whoever dispatched it. Where the fold would leave it with the unit that had it earlier, the box takes it back.

// takeBackWith drafts that step together with a unit's return.
func (b *tasks) takeBackWith(_ policy.Caller, d *matter.Draft, r *domain.Record) ([]*matter.Draft, error) {
	if r == nil || d.Step.ID != records.StepReturn || d.Step.Holder != domain.HolderSender {
		return nil, nil
	}
	returned := *r
	returned.Holder = cmp.Or(r.Sender, r.Custodian)
	returned.Steps = append(slices.Clip(r.Steps), domain.Entry{Step: d.Step.ID, Effect: d.Step.Effect, Target: returned.Holder})
	if !b.mustTakeBack(&returned) || slices.ContainsFunc(d.Caller.Actors(), domain.IsUnitAnswer) { // The fold gives an answer to the desk.
		return nil, nil
	}
	back, err := b.app.Commands.DraftStep(b.app.Commands.SystemCaller(r.Custodian), r.ID, records.StepTakeBack, "", takingBack)
	return []*matter.Draft{back}, err
}

// takeBack takes that step for a matter that an earlier release has returned.
func (b *tasks) takeBack(ctx context.Context, r *domain.Record) error {
	if !b.mustTakeBack(r) || r.State != "accepted" {
		return nil
	}
	_, err := b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, records.StepTakeBack, lookup.Version(r),
		takingBack, nil)
	return err
}

var takingBack = matter.Input{Note: "这件事由值班室交办，退回后交还值班室。"}

func (b *tasks) mustTakeBack(r *domain.Record) bool {
	p := b.app.Node.Policy()
	def, known := p.Definition(r.Definition)
	if !known || !status.IsOpen(def, r) || !status.ReturnedAstray(r) || !b.app.Node.HoldsSeat(r.Custodian) {
		return false
	}
	step, has := p.StepNamed(def, records.StepTakeBack)
	return has && slices.Contains(step.Roles, domain.RoleBox)
}

// eachAccepted visits the events that may lie with the wrong unit.
func (b *tasks) eachAccepted(_ context.Context, visit func(envelope.RecordID) error) error {
	for _, tenant := range b.app.Intake.Seats() {
		key := records.KeyOf("s", tenant, records.KindEvent, "accepted")
		if err := b.app.Records.Each(key, 0, math.MaxInt64, func(r *domain.Record) error { return visit(r.ID) }); err != nil {
			return err
		}
	}
	return nil
}
