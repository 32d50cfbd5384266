// Package whole gives tests the public methods of a box together with its inside.
package whole

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

// Box has the methods of service.Box, and those of assembly.Box where the names differ.
type Box struct {
	*service.Box
	deeper
}

// deeper embeds the inside one level down, so that a public method hides the one of the same name.
type deeper struct{ *assembly.Box }

// Of opens up a box.
func Of(box *service.Box) *Box { return &Box{box, deeper{assembly.Of(box)}} }

// Inside returns the box as the packages of host take it.
func (b *Box) Inside() *assembly.Box { return b.deeper.Box }

// CommitImport waits for the import's end, however slow the machine is.
func (b *Box) CommitImport(ctx context.Context, c service.Caller, id string) (api.Import, error) {
	for {
		if job, err := b.Box.CommitImport(ctx, c, id); err != nil || job.State != "running" {
			return job, err
		}
	}
}

// These complete fixture.OpenBox.

func (b *Box) Record(id envelope.RecordID) (*domain.Record, error) { return b.Ledger.Record(id) }
func (b *Box) RaiseLevel(ctx context.Context, level uint16) error {
	return b.Matters.RaiseLevel(ctx, level)
}
func (b *Box) Supervise(ctx context.Context) error { return b.Matters.IssueDueCards(ctx) }
