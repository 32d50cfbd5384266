package assembly

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
)

// The package fixture needs these methods of service.Box, which the tests of this package cannot import.

func (b *Box) ImportDivisions(ctx context.Context, rows []lists.Division) (api.DivisionCounts, error) {
	return b.System.Lists.ImportDivisions(ctx, rows)
}

func (b *Box) BeginImport(c policy.Caller, id, name string, data []byte) (api.Import, error) {
	return b.System.Lists.BeginImport(c, id, name, data)
}

func (b *Box) MapImport(c policy.Caller, id string, columns map[string]string) (api.Import, error) {
	return b.System.Lists.MapImport(c, id, columns)
}

// CommitImport waits for the import's end, however slow the machine is.
func (b *Box) CommitImport(ctx context.Context, c policy.Caller, id string) (api.Import, error) {
	for {
		if job, err := b.System.Lists.CommitImport(ctx, c, id); err != nil || job.State != "running" {
			return job, err
		}
	}
}

func (b *Box) Export(ctx context.Context, id string) (lists.Table, error) {
	return b.System.Lists.Export(ctx, id)
}

func (b *Box) CreateAccount(ctx context.Context, c policy.Caller, a policy.NewAccount) (*domain.Record, string, error) {
	return b.System.People.CreateAccount(ctx, c, a)
}

func (b *Box) CallerByName(username string) (policy.Caller, bool) {
	return b.System.People.CallerByName(username)
}

func (b *Box) ResetPassword(ctx context.Context, c policy.Caller, id envelope.RecordID) (string, error) {
	return b.System.People.ResetPassword(ctx, c, id)
}

func (b *Box) Workbench(ctx context.Context, c policy.Caller) (api.Workbench, error) {
	return b.Features.Duty.Workbench(ctx, c)
}
