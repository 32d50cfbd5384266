package pki

import (
	"context"
	"crypto/tls"
	"errors"
	"net"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// LevelProtocol tells which level a county has in force, before a box closes
// its life alone to come in. It says nothing else, so nobody has to show a
// token for it. Counties of the first level do not know the question.
const LevelProtocol = "fengqiao-level/1"

// alertNoProtocol is what a server says that speaks none of the protocols
// offered (RFC 7301, 3.2).
const alertNoProtocol = tls.AlertError(120)

// AskLevel asks over conn, a fresh connection to one of the token's
// addresses, which it closes.
func AskLevel(ctx context.Context, conn net.Conn, t Token) (uint16, error) {
	config := clientConfig(LevelProtocol)
	config.VerifyConnection = func(s tls.ConnectionState) error {
		_, err := t.authorityOf(s)
		return err
	}
	var a answer
	err := exchange(ctx, conn, config, exchangeTime, func(c *tls.Conn) error { return Receive(c, &a, maxAnswer) })
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "remote error" && op.Err.Error() == alertNoProtocol.Error() {
		return 1, nil
	}
	if err == nil && a.Reason != 0 {
		err = a.Reason
	}
	if err != nil {
		return 0, err
	}
	var level uint16
	return level, envelope.Unmarshal(a.Facts, &level)
}

func (d *Desk) level() (answer, error) {
	if d.Level == nil {
		return answer{}, Unavailable
	}
	facts, err := envelope.Marshal(d.Level())
	return answer{Certificate: []byte{}, Facts: facts}, err
}
