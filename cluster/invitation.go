package cluster

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// TryToken asks the county whether a new box could join with a token, and returns the rules level in force there.
// Nothing changes on the box. The county reserves the token for it, so Join can follow.
func TryToken(ctx context.Context, c Config, t Token) (level uint16, err error) {
	conn, err := c.reach(ctx, t)
	if err != nil {
		return 0, err
	}
	if level, err = pki.AskLevel(ctx, conn, t); err != nil {
		return 0, err
	}
	told, _, err := c.redeem(ctx, t, nil)
	if err == nil && told.Held {
		err = order.ReasonSeatHeld
	}
	return level, err
}
