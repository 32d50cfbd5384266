package demo

import (
	"context"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

// bringScans adds the scanned dossiers. They come when the demo runs and not with its past, because reading them takes many
// seconds of a processor: a demo that tests keep still with --every 0 has none.
func bringScans(ctx context.Context, box *service.Box) error {
	id, known := assembly.Of(box).System.People.AccountByName("justice")
	if !known {
		return nil
	}
	grants := []domain.Grant{{Role: domain.RoleJusticeOfficer, Organisation: justice}}
	return AddScans(ctx, box, service.Caller{Subject: domain.Subject{User: id, Grants: grants}}, committee)
}

// AddScans gives a committee five invented scanned dossiers, unless it has them.
func AddScans(ctx context.Context, box *service.Box, c service.Caller, committee string) error {
	return assembly.AddInventedDossiers(ctx, assembly.Of(box), c, committee)
}
