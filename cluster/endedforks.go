package cluster

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Two restores of one backup open the same incarnation. If the second box is backed up before it learns that, and is
// restored in turn, the fork lies in an incarnation that has ended.

// findEndedFork has the oldest such fork reissued, and reports whether there was one. The incarnations that were written
// on top of it are reissued next, one in each call, so that the operations keep their order.
func (o *outbox) findEndedFork(ctx context.Context, lives []Life) (renewed bool, err error) {
	m := o.member
	own, present := m.o.Self.Member.Origin(), newest(lives)
	self, _ := m.order.Member(own)
	forks, err := m.o.Journal.Forks()
	if err != nil || slices.ContainsFunc(forks, func(f Fork) bool { return f.Left > 0 }) {
		return false, err
	}
	for _, l := range lives {
		if l.Incarnation < self.Incarnation || l.Incarnation >= present.Incarnation || l.Last == 0 {
			continue
		}
		from, err := o.forkOfEnded(l)
		if err != nil {
			return false, err
		}
		if from == 0 && followsFork(forks, l.Incarnation) {
			from = o.acked(l.Incarnation) + 1
		}
		if from == 0 || from > l.Last {
			continue
		}
		if !o.heardAll() {
			return false, errForked
		}
		m.log.Warn("operations from a backup have no place in the county's order; they are reissued", "incarnation", l.Incarnation, "from", from)
		o.rewind()
		lost := Fork{Incarnation: l.Incarnation, From: from, Through: l.Last}
		return true, m.o.ReissueEarlier(ctx, present.Incarnation, m.order.Incarnation(own), lost)
	}
	return false, nil
}

// forkOfEnded returns the first number of an ended incarnation under which the order has another operation, or 0.
func (o *outbox) forkOfEnded(l Life) (from uint64, err error) {
	m := o.member
	own := m.o.Self.Member.Origin()
	chain := m.order.Acked(own, l.Incarnation)
	if chain == o.ended[l.Incarnation] {
		return 0, nil
	}
	if l.Last < chain.Seq { // An operation that still waits for another has no hash here yet, and is no sign of a fork.
		_, placed, err := m.o.Machine.OperationHash(envelope.OpID{Origin: own, Incarnation: l.Incarnation, Seq: l.Last})
		if !placed || err != nil {
			return 0, err
		}
	}
	if from, err = o.foreign(l, chain); err != nil || from > 0 && from <= l.Last {
		return from, err
	}
	o.ended[l.Incarnation] = chain
	return 0, nil
}

// followsFork reports whether an incarnation was written after a fork and before that was found, and reissues nothing itself.
func followsFork(forks []Fork, incarnation uint32) bool {
	return slices.ContainsFunc(forks, func(f Fork) bool { return f.Incarnation < incarnation && incarnation < f.Again }) &&
		!slices.ContainsFunc(forks, func(f Fork) bool { return f.Again == incarnation })
}
