package order

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Known is how far one incarnation of one box stands in the order.
type Known struct {
	Origin      envelope.Hash
	Incarnation uint32
	Chain
}

// Held is a seat with its custodian.
type Held struct {
	Custodian string
	Seat
}

// County gives what all boxes have in common; ok is false before the
// founding. Slices in what is read here are shared and not to be changed.
func (m *Machine) County() (c County, ok bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if m.shown.county == nil {
		return County{}, false
	}
	return *m.shown.county, true
}

// Member gives a box that is or was in the county.
func (m *Machine) Member(origin envelope.Hash) (Member, bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	if known := m.shown.members[origin]; known != nil {
		return *known, true
	}
	return Member{}, false
}

// Members gives all boxes, former ones too, by origin.
func (m *Machine) Members() []Member {
	m.mu.RLock()
	defer m.mu.RUnlock()
	out := make([]Member, 0, len(m.shown.members))
	for _, origin := range slices.SortedFunc(maps.Keys(m.shown.members), compareHash) {
		out = append(out, *m.shown.members[origin])
	}
	return out
}

func compareHash(a, b envelope.Hash) int { return bytes.Compare(a[:], b[:]) }

// Seat gives a custodian's seat; its term is zero when there is none.
func (m *Machine) Seat(custodian string) Seat {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.shown.seat(custodian)
}

func (s *state) seat(custodian string) Seat {
	if seat := s.seats[custodian]; seat != nil {
		return *seat
	}
	return Seat{}
}

// Seats gives all seats by custodian.
func (m *Machine) Seats() []Held {
	m.mu.RLock()
	defer m.mu.RUnlock()
	out := make([]Held, 0, len(m.shown.seats))
	for _, custodian := range slices.Sorted(maps.Keys(m.shown.seats)) {
		out = append(out, Held{custodian, *m.shown.seats[custodian]})
	}
	return out
}

// Governs reports whether a box may join, remove and seat others.
func (m *Machine) Governs(origin envelope.Hash) bool {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.shown.governs(origin)
}

// Acked gives how far an incarnation stands in the order, zero before its
// first operation.
func (m *Machine) Acked(origin envelope.Hash, number uint32) Chain {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.shown.chain(incarnation{origin, number})
}

// Chains gives all incarnations of all boxes, by origin and incarnation.
func (m *Machine) Chains() []Known {
	m.mu.RLock()
	defer m.mu.RUnlock()
	var out []Known
	for origin, of := range m.shown.chains {
		for number, c := range of {
			out = append(out, Known{origin, number, *c})
		}
	}
	slices.SortFunc(out, func(a, b Known) int {
		return cmp.Or(compareHash(a.Origin, b.Origin), cmp.Compare(a.Incarnation, b.Incarnation))
	})
	return out
}

// Incarnation is the newest incarnation of a box that the order heard of,
// zero for none: a box that comes back opens one above it.
func (m *Machine) Incarnation(origin envelope.Hash) uint32 {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.shown.highest(origin)
}

// SealKey gives an organisation's newest public key; its version is zero
// when there is none.
func (m *Machine) SealKey(organisation string) SealKey {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.shown.keys[organisation]
}

// Has reports whether an operation stands in the order, or is kept as a fork.
func Has(store Store, id envelope.OpID, hash envelope.Hash) (bool, error) {
	if stands, ok, err := store.OperationHash(id); err != nil || ok && stands == hash {
		return err == nil, err
	}
	kept, err := store.Row(forkKey(id, hash))
	return kept != nil, err
}
