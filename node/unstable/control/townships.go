package control

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// townships lists the open townships of the box's tree, so that a command can name a real one in its next step.
func (t tools) townships(*call) (any, error) {
	return slices.DeleteFunc(t.o.Box.Features.MasterData.Organisations().Items, func(o api.Organisation) bool {
		return o.Level != domain.LevelTownship || o.Closed
	}), nil
}
