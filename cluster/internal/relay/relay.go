// Package relay stores other boxes' operations that the county has not ordered yet, as the signed ranges that arrived.
// A range is synced before it is shown or acknowledged. Of two operations under one number the first is kept, and the
// order decides later. What is lost here can be fetched again from its origin. See ../../DESIGN.md.
package relay

import (
	"cmp"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// Life is an incarnation of a box.
type Life struct {
	_           struct{} `cbor:",toarray"`
	Origin      envelope.Hash
	Incarnation uint32
}

// Compare orders by origin and incarnation.
func (l Life) Compare(other Life) int {
	return cmp.Or(slices.Compare(l.Origin[:], other.Origin[:]), cmp.Compare(l.Incarnation, other.Incarnation))
}

// Head is how far a life is known: its last operation, zero for none.
type Head struct {
	Seq  uint64
	Hash envelope.Hash
}

var (
	// ErrGap means that operations before a range are missing.
	ErrGap = errors.New("relay: operations before these are missing")
	// ErrFork means that a box said two things under one number. The first is
	// kept, and the other is not passed on: the order decides.
	ErrFork = errors.New("relay: another operation is known under this number")
	// ErrLimit means that there is no room for more until the county has
	// ordered some.
	ErrLimit = errors.New("relay: as much is kept as may be")
)

// Extends reports whether a range says more than is known, and that it goes
// on where that ends.
func Extends(known Head, r *envelope.Range, said *order.Said) (bool, error) {
	last := r.First + uint64(len(r.Ops)) - 1
	switch {
	case r.First > known.Seq+1:
		return false, ErrGap
	case last <= known.Seq:
		return false, nil
	case r.First == known.Seq+1 && said.Ops[0].Prev != known.Hash,
		r.First <= known.Seq && said.Hashes[known.Seq-r.First] != known.Hash:
		return false, ErrFork
	}
	return true, nil
}
