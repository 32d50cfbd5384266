package demo

import (
	"context"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// bringScans adds the scanned dossiers. They come when the demo runs and not with its past, because reading them takes many
// seconds of a processor: a demo that tests keep still with --every 0 has none.
func bringScans(ctx context.Context, box *service.Box) error {
	id, known := box.AccountByName("justice")
	if !known {
		return nil
	}
	grants := []domain.Grant{{Role: domain.RoleJusticeOfficer, Organisation: justice}}
	return service.AddInventedDossiers(ctx, box, service.Caller{Subject: domain.Subject{User: id, Grants: grants}}, committee)
}
