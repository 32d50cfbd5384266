package cluster

import (
	"context"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// CatchUp returns once this box has applied what the county had agreed on when it was called.
// It fails if no leader can be reached. The context bounds the wait.
func (m *Member) CatchUp(ctx context.Context) error {
	index, err := m.leaderIndex(ctx)
	if err != nil {
		return err
	}
	return m.applier.Wait(ctx, index)
}

// leaderIndex asks the leader how far the county's order goes. A leader finds out by committing an empty entry.
func (m *Member) leaderIndex(ctx context.Context) (uint64, error) {
	if e := m.running(); e != nil && e.Leads() {
		empty, err := envelope.EncodeCommand(&envelope.Command{Kind: envelope.CommandEmpty})
		if err != nil {
			return 0, err
		}
		index, _, err := e.Propose(ctx, empty)
		return index, err
	}
	leader := m.sequencer.Leader()
	if leader.IsZero() {
		return 0, ErrNobodyLeads
	}
	ctx, cancel := context.WithTimeout(ctx, surveyLimit)
	defer cancel()
	r, err := m.askReach(ctx, leader)
	if err != nil {
		return 0, err
	}
	if r.Leader != leader || r.Generation != m.generation.number {
		return 0, ErrNobodyLeads
	}
	applied := m.applier.Place().Index.N
	lacking, _ := m.lacks() // The leader's own store may be behind its log.
	return max(r.Applied, applied+lacking), nil
}
