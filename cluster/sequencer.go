package cluster

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// sequencer is the engine as a member uses it, also while it is not up. The
// engine's address of a member is its origin, over the link.
type sequencer struct{ m *Member }

func addressOf(origin envelope.Hash) engine.Address {
	return engine.Address(link.Addr(origin).String())
}

func originOf(a engine.Address) (origin envelope.Hash) {
	b, err := hex.DecodeString(string(a))
	if err != nil || len(b) != len(origin) {
		return envelope.Hash{}
	}
	return envelope.Hash(b)
}

// Propose implements Sequencer.
func (s sequencer) Propose(ctx context.Context, command []byte) (order.Answer, error) {
	e := s.m.running()
	if e == nil {
		return order.Answer{}, ErrNotLeader
	}
	_, result, err := e.Propose(ctx, command)
	var other *engine.NotLeaderError
	switch {
	case errors.As(err, &other):
		return order.Answer{}, ErrNotLeader
	case errors.Is(err, engine.ErrUnknown):
		return order.Answer{}, fmt.Errorf("%w: %w", ErrUnknown, err)
	case err != nil:
		return order.Answer{}, err
	}
	answer, ok := result.(order.Answer)
	if !ok {
		return order.Answer{}, ErrUnknown
	}
	return answer, nil
}

// Leader implements Sequencer.
func (s sequencer) Leader() envelope.Hash {
	if e := s.m.running(); e != nil {
		_, address := e.Leader()
		return originOf(address)
	}
	return envelope.Hash{}
}

// Leads implements Sequencer.
func (s sequencer) Leads() bool {
	e := s.m.running()
	return e != nil && e.Leads()
}

// Servers implements Sequencer.
func (s sequencer) Servers() []Server {
	e := s.m.running()
	if e == nil {
		return nil
	}
	servers := e.Servers()
	out := make([]Server, len(servers))
	for i, server := range servers {
		out[i] = Server{Name: string(server.ID), Origin: originOf(server.Address), Voter: server.Voter}
	}
	return out
}

// Keep implements Sequencer: additions first, so that nobody who votes is
// missed, and one change at a time. But a box has one name: where it came in
// again, the old one goes before the new one can be added.
func (s sequencer) Keep(ctx context.Context, want []Server) error {
	e := s.m.running()
	if e == nil {
		return ErrNotLeader
	}
	have := map[string]Server{}
	for _, server := range s.Servers() {
		have[server.Name] = server
	}
	for name, h := range have {
		if slices.ContainsFunc(want, func(w Server) bool { return w.Origin == h.Origin && w.Name != name }) {
			if err := e.Remove(ctx, engine.ServerID(name)); err != nil {
				return err
			}
			delete(have, name)
		}
	}
	for _, w := range want {
		h, in := have[w.Name]
		delete(have, w.Name)
		id, address := engine.ServerID(w.Name), addressOf(w.Origin)
		var err error
		switch {
		case in && h.Voter == w.Voter:
		case w.Voter:
			err = e.AddVoter(ctx, id, address)
		case in:
			err = e.Demote(ctx, id)
		default:
			err = e.AddNonvoter(ctx, id, address)
		}
		if err != nil {
			return err
		}
	}
	for name := range have {
		if err := e.Remove(ctx, engine.ServerID(name)); err != nil {
			return err
		}
	}
	return nil
}

// driven is the applier as the engine drives it.
type driven struct {
	ctx context.Context
	a   *Applier
}

// Applied implements engine.StateMachine.
func (d driven) Applied() (engine.Meta, error) {
	return metaOf(d.a.Place()), nil
}

func metaOf(p envelope.Place) engine.Meta {
	return engine.Meta{Position: engine.Position{Index: p.Index.N, Term: p.Term},
		Configuration: engine.Configuration{Index: p.ConfigurationIndex, Data: p.Configuration}}
}

// Apply implements engine.StateMachine.
func (d driven) Apply(batch []engine.Entry) ([]any, error) {
	entries := make([]Entry, len(batch))
	for i, e := range batch {
		entries[i] = Entry{Index: e.Index, Term: e.Term, Command: e.Command, Configuration: e.Configuration}
	}
	return d.a.Apply(d.ctx, entries)
}
