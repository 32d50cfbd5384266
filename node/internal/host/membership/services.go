package membership

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Handle offers a service to the other members. It must be called before Open.
func (c *County) Handle(service string, serve cluster.Service) { c.config.Services[service] = serve }

// Call talks to a service of another box.
func (c *County) Call(ctx context.Context, box envelope.Hash, service string, talk func(net.Conn) error) error {
	m, err := c.Joined()
	if err != nil {
		return err
	}
	return m.Call(ctx, box, service, talk)
}

// CallActive is Call for a box that must be an active member.
func (c *County) CallActive(ctx context.Context, box envelope.Hash, service string, talk func(net.Conn) error) error {
	m, err := c.Active()
	if err != nil {
		return err
	}
	return m.Call(ctx, box, service, talk)
}

const (
	// questionLimit also bounds the error of a comparison of clocks, which is half of the round trip.
	questionLimit   = 8 * time.Second
	longestQuestion = 4 << 10
)

// Ask puts one short question to a service of another box.
func Ask(ctx context.Context, m *cluster.Member, box envelope.Hash, service string, question, answer any) error {
	ctx, cancel := context.WithTimeout(ctx, questionLimit)
	defer cancel()
	return m.Call(ctx, box, service, func(conn net.Conn) error {
		if err := json.NewEncoder(conn).Encode(question); err != nil {
			return err
		}
		return json.NewDecoder(io.LimitReader(conn, longestQuestion)).Decode(answer)
	})
}

// Answer is the other end of Ask.
func (c *County) Answer(conn net.Conn, question any, answer func() any) {
	err := errors.Join(conn.SetDeadline(time.Now().Add(questionLimit)),
		json.NewDecoder(io.LimitReader(conn, longestQuestion)).Decode(question))
	if err == nil {
		err = json.NewEncoder(conn).Encode(answer())
	}
	if err != nil {
		c.box.Ledger.Log.Debug("a question of another box is not answered", "err", err)
	}
}
