package assembly

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// These make a Box a fixture.OpenBox, as service.Box is elsewhere.

func (b *Box) Organisation() string                                { return b.Ledger.Organisation() }
func (b *Box) Record(id envelope.RecordID) (*domain.Record, error) { return b.Ledger.Record(id) }
func (b *Box) Technician() policy.Caller                           { return b.Matters.Technician() }
func (b *Box) Supervise(ctx context.Context) error                 { return b.Matters.IssueDueCards(ctx) }
func (b *Box) Alarms(c policy.Caller) (api.AlarmList, error)       { return b.Views.Alarms(c) }

func (b *Box) View(c policy.Caller, id envelope.RecordID) (api.Record, error) {
	return b.Views.Page(c, id)
}

func (b *Box) Create(ctx context.Context, c policy.Caller, kind, step string, in matter.Input) (*domain.Record, error) {
	return b.Matters.Create(ctx, c, kind, step, in)
}

func (b *Box) Step(ctx context.Context, c policy.Caller, id envelope.RecordID, step, seen string, in matter.Input) (*domain.Record, error) {
	return b.Matters.Step(ctx, c, id, step, seen, in)
}
