package node

import (
	"context"
	"net"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// serviceCountyWide is where a township fetches what the county set for all.
const serviceCountyWide = "county-wide"

func (c *county) callCountyWide(ctx context.Context, box envelope.Hash, talk func(net.Conn) error) error {
	m, err := c.joined()
	if err != nil {
		return err
	}
	return m.Call(ctx, box, serviceCountyWide, talk)
}
