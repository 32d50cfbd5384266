package wall

import (
	"context"

	"github.com/fengqiao/fengqiao/node/api"
)

// InRoom returns what the command room's wall shows.
func (b *Wall) InRoom() (api.WallSnapshot, error) { return b.snapshot("zh", "", true) }

// Outlook counts at once what walls get a few seconds later.
func (b *Wall) Outlook() (*api.WallOutlook, error) {
	return b.outlook(context.Background(), outlookOf{lang: "zh"})
}
