package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// Control makes the command of a control, signed by this box. Its nonce makes
// it one however often it is sent.
func (m *Member) Control(c envelope.Control) ([]byte, error) {
	county, ok := m.order.County()
	if !ok {
		return nil, order.ReasonNoCounty
	}
	c.Cluster, c.Generation = county.Cluster, county.Generation
	return SignControl(c, m.o.Self)
}

// SignControl signs a control as a box. Commands carry the least level that
// is needed to apply them and not the newest of this release, which the
// county may not have in force.
func SignControl(c envelope.Control, self Self) ([]byte, error) {
	c.Format, c.Author = envelope.Format, self.Member.Origin()
	if c.Nonce == [16]byte{} {
		rand.Read(c.Nonce[:])
	}
	raw, err := envelope.EncodeControl(&c)
	if err != nil {
		return nil, err
	}
	return envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandControl,
		Control: &envelope.SignedControl{Control: raw, Signature: self.Sign(envelope.ControlSigningBytes(raw))}})
}

// Decision makes the command of a county-agreed operation.
func (m *Member) Decision(op []byte, keyFrames [][]byte) ([]byte, error) {
	county, ok := m.order.County()
	if !ok {
		return nil, order.ReasonNoCounty
	}
	return envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandDecision, Decision: &envelope.Decision{
		Op: op, KeyFrames: keyFrames, Signature: m.o.Self.Sign(envelope.DecisionSigningBytes(county.Cluster, county.Generation, op))}})
}

const (
	leadEvery = time.Second
	// A checkpoint is told every so many entries or minutes, whichever is
	// first, when something was applied since.
	checkpointEntries = 1000
	checkpointEvery   = 10 * time.Minute
)

// lead does what only the leader does: it keeps the engine's members in step
// with the county's, and lets boxes compare their states.
func (m *Member) lead(ctx context.Context) {
	tick := time.NewTicker(leadEvery)
	defer tick.Stop()
	var told time.Time
	var at uint64
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		m.look()
		if to := m.heard.Load(); to != nil {
			m.turning.Do(func() { m.moveOver(ctx, to) })
			continue
		}
		if m.forgot() {
			m.turning.Do(m.rename)
			continue
		}
		if err := errors.Join(m.remember(), m.conclude(ctx), m.repeatLost(ctx)); err != nil && ctx.Err() == nil {
			m.log.Warn("the recovery is not finished", "err", err)
		}
		if err := m.announce(ctx); err != nil && ctx.Err() == nil {
			m.log.Debug("the county could not be told what this box is now", "err", err)
		}
		if !m.sequencer.Leads() {
			continue
		}
		if err := m.keep(ctx, nil); err != nil && ctx.Err() == nil {
			m.log.Warn("the engine's members could not be brought in step", "err", err)
		}
		index := m.applier.Place().Index.N
		if index > at && (index-at >= checkpointEntries || time.Since(told) >= checkpointEvery) {
			if err := m.checkpoint(ctx); err != nil {
				continue // another leader will
			}
			told, at = time.Now(), m.applier.Place().Index.N
		}
	}
}

// announce tells the county what this box is now, when it is another than
// the county knows: its release, its addresses, its name in the engine.
func (m *Member) announce(ctx context.Context) error {
	self := m.o.Self.Member
	known, in := m.order.Member(self.Origin())
	if !in || known.Standing != order.Active || sameMember(known.Box, self) {
		return nil
	}
	command, err := m.Control(envelope.Control{Kind: envelope.ControlMember, At: m.now(), Member: &self})
	if err != nil {
		return err
	}
	_, err = m.Agree(ctx, command)
	return err
}

func sameMember(a, b envelope.Member) bool {
	return a.Server == b.Server && a.Build == b.Build && a.MaxLevel == b.MaxLevel && slices.Equal(a.Addresses, b.Addresses)
}

func (m *Member) checkpoint(ctx context.Context) error {
	mark := m.applier.newestMark()
	command, err := envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandCheckpoint, Checkpoint: &mark})
	if err != nil {
		return err
	}
	_, err = m.sequencer.Propose(ctx, command)
	return err
}

// keep brings the engine's members in step with the county's, with what
// change makes of them. One at a time: a view from before a change would undo
// it.
func (m *Member) keep(ctx context.Context, change func([]Server)) error {
	m.keeping.Lock()
	defer m.keeping.Unlock()
	want := m.servers()
	if change != nil {
		change(want)
	}
	return m.sequencer.Keep(ctx, want)
}

// servers are the engine's members as the county wants them. Boxes that vote
// go on to vote, under a new name too: only a person changes that. The old name
// is out before the new one is in, which no other voter has promised anything
// to yet.
func (m *Member) servers() []Server {
	voters := map[envelope.Hash]bool{}
	for _, s := range m.sequencer.Servers() {
		voters[s.Origin] = s.Voter
	}
	var want []Server
	for _, member := range m.order.Members() {
		if member.Standing == order.Active {
			want = append(want, Server{Name: member.Box.Server, Origin: member.Box.Origin(), Voter: voters[member.Box.Origin()]})
		}
	}
	return want
}

// ErrNoAddress means that a box cannot vote: with the county's box away the
// other voters would have no way to it.
var ErrNoAddress = errors.New("cluster: a box without an address of its own cannot vote")

// ErrOnlyVoter means that nobody would be left to agree on anything.
var ErrOnlyVoter = errors.New("cluster: the only box that votes goes on to vote")

// Vote lets a member vote, or takes its vote.
func (m *Member) Vote(ctx context.Context, origin envelope.Hash, votes bool) error {
	member, known := m.order.Member(origin)
	switch {
	case !known || member.Standing != order.Active:
		return order.ReasonNotMember
	case votes && len(member.Box.Addresses) == 0:
		return ErrNoAddress
	case !votes && m.sequencer.Leads() && !slices.ContainsFunc(m.sequencer.Servers(), func(s Server) bool {
		return s.Voter && s.Origin != origin
	}):
		return ErrOnlyVoter
	}
	return m.keep(ctx, func(want []Server) {
		for i := range want {
			if want[i].Origin == origin {
				want[i].Voter = votes
			}
		}
	})
}

// OldError names the boxes whose release does not know a level.
type OldError struct{ Organisations []string }

func (e *OldError) Error() string {
	return fmt.Sprintf("cluster: these boxes need a newer release first: %v", e.Organisations)
}

// RaiseLevel brings the rules of a newer level into force. A box that does
// not know them stops applying there; OldError as long as there is one,
// unless a person insists.
func (m *Member) RaiseLevel(ctx context.Context, level uint16, insist bool, actor envelope.Actor) error {
	old := &OldError{}
	for _, member := range m.order.Members() {
		if member.Standing == order.Active && member.Box.MaxLevel < level {
			old.Organisations = append(old.Organisations, member.Box.Organisation)
		}
	}
	if len(old.Organisations) > 0 && !insist {
		return old
	}
	command, err := m.Control(envelope.Control{Kind: envelope.ControlLevel, Actor: actor, At: m.now(), Level: level})
	if err != nil {
		return err
	}
	_, err = m.Agree(ctx, command)
	return err
}
