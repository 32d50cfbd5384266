package node

import (
	"context"
	"errors"
	"net"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// serviceAudit is where a township's box sends its audit log to the county's.
const serviceAudit = "audit"

// callAudit returns errors.ErrUnsupported if the other box runs a release that keeps no copies.
func (c *county) callAudit(ctx context.Context, box envelope.Hash, talk func(net.Conn) error) error {
	m, err := c.counted()
	if err == nil {
		err = m.Call(ctx, box, serviceAudit, talk)
	}
	if cluster.NotServed(err) {
		return errors.ErrUnsupported
	}
	return err
}
