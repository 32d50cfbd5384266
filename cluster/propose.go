package cluster

import (
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// serviceOrder carries commands to the leader and its answers back.
const serviceOrder = "order"

// proposal and reply are the messages of that service.
type proposal struct {
	_       struct{} `cbor:",toarray"`
	Command []byte
}

type reply struct {
	_       struct{} `cbor:",toarray"`
	Failure failure
	Leader  envelope.Hash // as far as the peer knows, when it does not lead
	Answer  order.Answer
}

// failure tells why a peer gave no answer. Numbers are never reused.
type failure uint8

const (
	failedNotLeader failure = 1
	failedUnknown   failure = 2
)

const (
	maxProposal = envelope.MaxCommandBytes + 64
	maxReply    = 4 << 10
	replyLimit  = 30 * time.Second // an answer needs a majority's disks and lines
)

// answer serves a peer's proposals, one after another.
func (m *Member) answer(peer envelope.Hash, conn net.Conn) {
	for m.fits(peer) {
		var p proposal
		if err := pki.Receive(conn, &p, maxProposal); err != nil {
			return
		}
		if leaderOnly(p.Command) {
			return
		}
		var r reply
		var err error
		if len(p.Command) > 0 {
			ctx, cancel := context.WithTimeout(context.Background(), replyLimit)
			r.Answer, err = m.sequencer.Propose(ctx, p.Command)
			cancel()
		} else if !m.sequencer.Leads() { // it only asks that
			err = ErrNotLeader
		}
		switch {
		case errors.Is(err, ErrNotLeader):
			r.Failure, r.Leader = failedNotLeader, m.sequencer.Leader()
		case err != nil:
			r.Failure = failedUnknown
		}
		if pki.Send(conn, r) != nil {
			return
		}
	}
}

// leaderOnly: what nobody signs is a leader's alone to say.
func leaderOnly(command []byte) bool {
	return len(command) > 0 && (command[0] == byte(envelope.CommandCheckpoint) || command[0] == byte(envelope.CommandEmpty))
}

// caller sends commands to whoever leads, over one stream as long as it is
// the same member.
type caller struct {
	m    *Member
	to   envelope.Hash
	hint envelope.Hash // who leads, as a peer said
	conn net.Conn
}

func (c *caller) close() {
	if c.conn != nil {
		_ = c.conn.Close() // nothing is lost with it
		c.conn = nil
	}
}

// once tries a command at the member that is known to lead.
func (c *caller) once(ctx context.Context, command []byte) (order.Answer, error) {
	if c.m.sequencer.Leads() {
		return c.m.sequencer.Propose(ctx, command)
	}
	leader := c.leader()
	if leader.IsZero() {
		return order.Answer{}, ErrNobodyLeads
	}
	if c.conn == nil || c.to != leader {
		c.close()
		conn, err := c.m.o.Link.Open(ctx, leader, serviceOrder)
		if err != nil {
			return order.Answer{}, err
		}
		c.conn, c.to = conn, leader
	}
	if !c.m.fits(leader) { // what it has is not the order that counts
		c.close()
		return order.Answer{}, errOtherGeneration
	}
	if leader != c.m.sequencer.Leader() { // it may not lead, and the command may be large
		if _, err := c.ask(ctx, nil); err != nil {
			c.close()
			return order.Answer{}, ErrNobodyLeads // nothing was proposed
		}
	}
	answer, err := c.ask(ctx, command)
	if err != nil {
		c.close()
	}
	return answer, err
}

// leader is whom to ask. A box that the engine does not reach, because it has
// come back under another name, asks whom it can dial, and is told.
func (c *caller) leader() envelope.Hash {
	own := c.m.o.Self.Member.Origin()
	for _, known := range []envelope.Hash{c.m.sequencer.Leader(), c.hint} {
		if !known.IsZero() && known != own {
			return known
		}
	}
	for _, t := range c.m.targets() {
		if t.Hub {
			return t.Origin
		}
	}
	return envelope.Hash{}
}

func (c *caller) ask(ctx context.Context, command []byte) (order.Answer, error) {
	deadline, ok := ctx.Deadline()
	if !ok {
		deadline = time.Now().Add(replyLimit)
	}
	if err := c.conn.SetDeadline(deadline); err != nil {
		return order.Answer{}, err
	}
	conn := c.conn
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() }) // reading ends, and says so
	defer stop()
	if err := pki.Send(c.conn, proposal{Command: command}); err != nil {
		return order.Answer{}, unknown(err)
	}
	var r reply
	if err := pki.Receive(c.conn, &r, maxReply); err != nil {
		return order.Answer{}, unknown(err)
	}
	switch r.Failure {
	case 0:
		return r.Answer, nil
	case failedNotLeader:
		c.hint = r.Leader
		return order.Answer{}, ErrNobodyLeads // whoever was asked does not, and its hint is tried next
	}
	return order.Answer{}, ErrUnknown
}

func unknown(err error) error {
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return errors.Join(ErrUnknown, err)
}

// agreeLimit is how long people wait for the county to agree.
const agreeLimit = 5 * time.Second

// Agree has the county order a decision or a control. It may be asked again
// with the same command: it comes to stand once. *NoQuorumError after five
// seconds, and nothing of it is kept; ErrUnknown when it may have come to
// stand; an order.Reason when the county refuses it.
func (m *Member) Agree(ctx context.Context, command []byte) (envelope.Index, error) {
	ctx, cancel := context.WithTimeout(ctx, agreeLimit)
	defer cancel()
	c := &caller{m: m}
	defer c.close()
	sent := false
	for {
		answer, err := c.once(ctx, command)
		if err == nil {
			return m.agreed(ctx, answer)
		}
		sent = sent || errors.Is(err, ErrUnknown)
		select {
		case <-time.After(50*time.Millisecond + rand.N(100*time.Millisecond)):
		case <-ctx.Done():
			if sent {
				return envelope.Index{}, ErrUnknown
			}
			since, _ := m.outbox.failing()
			return envelope.Index{}, &NoQuorumError{Leader: m.sequencer.Leader(), Since: since}
		}
	}
}

// agreed waits until what was agreed shows here too.
func (m *Member) agreed(ctx context.Context, answer order.Answer) (envelope.Index, error) {
	if answer.Kind != order.Placed {
		return envelope.Index{}, answer.Reason
	}
	err := m.applier.Wait(ctx, answer.Index.N)
	if errors.Is(err, context.DeadlineExceeded) {
		err = nil // it stands; it shows when the line is quicker
	}
	return answer.Index, err
}
