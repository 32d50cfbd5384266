package wall

import (
	"context"

	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// displaysBefore lists the displays that were allowed before a time.
func (b *Wall) displaysBefore(before int64) (all []view.Access, err error) {
	for _, d := range b.Displays().Items {
		if d.CreatedAt < before {
			all = append(all, view.Access{ID: d.ID, Name: d.Name})
		}
	}
	return all, nil
}

func (b *Wall) revokeRevived(_ context.Context, by policy.Caller, id string) error {
	return b.DeleteDisplay(by, id)
}
