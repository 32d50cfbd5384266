// Package order is what the county log means: a pure, deterministic machine
// that takes its entries one after another and says which operations,
// decisions and controls stand in the county's order. Every box runs it
// over the same entries and comes to the same state.
//
// It reads no clock, no file and no chance, and walks no map where the
// order of the walk could show. It knows envelopes, never their meaning.
// Whoever proposes is not believed: what counts is who signed.
package order

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Store finds what the machine does not hold in memory, as the state
// machine has it after the entries that Applied last told of.
type Store interface {
	// OperationHash finds the hash of an operation that was applied.
	OperationHash(id envelope.OpID) (envelope.Hash, bool, error)
	// Row finds a row that an Outcome brought; nil when there is none.
	Row(key []byte) ([]byte, error)
}

// Outcome is what one entry of the county log does. A refused entry has an
// Answer and nothing else.
type Outcome struct {
	Entries    []envelope.Entry  // taken, in their order
	KeyFrames  [][]byte          // also of operations that came before; never checked, nobody signs them
	Rows       []envelope.Row    // changed
	Command    *envelope.Command // that changed them, to be kept for Again; nil when it changed nothing
	Answer     Answer            // to whoever proposed it
	Checkpoint *envelope.Checkpoint
}

// Machine is the order's state. One goroutine calls Step and Applied; all
// other methods may be called at any time and see what was applied.
type Machine struct {
	now     state // as stepped
	pending overlay
	knows   uint16 // newest level of this release

	mu    sync.RWMutex
	shown state // as applied
}

// New takes the rows that a state machine kept; each hands over every one
// of them, in any order. It fails with envelope.ErrNewer when the county
// has come to a level beyond this release.
func New(each func(visit func(envelope.Row) error) error) (*Machine, error) {
	m := &Machine{now: newState(), shown: newState(), pending: newOverlay(), knows: envelope.Level}
	err := each(func(r envelope.Row) error { return errors.Join(m.now.load(r), m.shown.load(r)) })
	if err != nil {
		return nil, err
	}
	if c := m.now.county; c != nil && c.Level > m.knows {
		return nil, fmt.Errorf("%w (the county is at level %d)", envelope.ErrNewer, c.Level)
	}
	return m, nil
}

// Step takes the entry at an index. Whatever its bytes are, they lead to an
// Outcome that is the same on every box. An error means that the caller
// must stop applying, and nothing has changed: envelope.ErrNewer for rules
// beyond this release, or that store failed.
func (m *Machine) Step(index uint64, command []byte, store Store) (Outcome, error) {
	s := m.step(index, store)
	c, err := s.open(command)
	return m.take(s, c, err)
}

// Again takes a command that an earlier Outcome named, at its index: whoever
// lost the state comes to the same one. The key frames may be fewer by now.
func (m *Machine) Again(index uint64, c *envelope.Command, store Store) (Outcome, error) {
	s := m.step(index, store)
	if c.Level > m.knows {
		return Outcome{}, fmt.Errorf("%w (level %d)", envelope.ErrNewer, c.Level)
	}
	return m.take(s, c, nil)
}

func (m *Machine) step(index uint64, store Store) *step {
	return &step{now: &m.now, index: index, knows: m.knows, store: m.pending.over(store)}
}

func (m *Machine) take(s *step, c *envelope.Command, err error) (out Outcome, _ error) {
	if err == nil {
		out, err = s.command(c)
	}
	var reason Reason
	if errors.As(err, &reason) {
		return Outcome{Answer: Answer{Kind: Refused, Reason: reason}}, nil
	}
	if err != nil {
		return Outcome{}, err
	}
	if len(out.Rows) > 0 {
		out.Command = c
	}
	for _, r := range out.Rows {
		if err := m.now.load(r); err != nil {
			return Outcome{}, err
		}
	}
	m.pending.add(out)
	return out, nil
}

// Applied tells that the outcomes of all steps so far are in the store.
func (m *Machine) Applied() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, r := range m.pending.order {
		if err := m.shown.load(r); err != nil {
			return err
		}
	}
	m.pending = newOverlay()
	return nil
}

// overlay is what was stepped and is not yet in the store.
type overlay struct {
	store Store
	order []envelope.Row
	rows  map[string][]byte
	ops   map[envelope.OpID]envelope.Hash
}

func newOverlay() overlay {
	return overlay{rows: map[string][]byte{}, ops: map[envelope.OpID]envelope.Hash{}}
}

func (o overlay) over(store Store) overlay {
	o.store = store
	return o
}

func (o *overlay) add(out Outcome) {
	o.order = append(o.order, out.Rows...)
	for _, r := range out.Rows {
		o.rows[string(r.Key)] = r.Value
	}
	for _, e := range out.Entries {
		if e.Op != nil {
			o.ops[e.Op.ID()] = envelope.Sum(e.Bytes)
		}
	}
}

// OperationHash implements Store.
func (o overlay) OperationHash(id envelope.OpID) (envelope.Hash, bool, error) {
	if h, ok := o.ops[id]; ok {
		return h, true, nil
	}
	return o.store.OperationHash(id)
}

// Row implements Store.
func (o overlay) Row(key []byte) ([]byte, error) {
	if v, ok := o.rows[string(key)]; ok {
		return v, nil
	}
	return o.store.Row(key)
}

// step judges one entry. It reads the state and changes nothing; what shall
// change is in the rows of its outcome.
type step struct {
	now   *state
	index uint64
	knows uint16
	store Store
}

// at is the place of the entry.
func (s *step) at() envelope.Index {
	return envelope.Index{Cluster: s.now.county.Cluster, Generation: s.now.county.Generation, N: s.index}
}

func (s *step) placed(at envelope.Index) Answer { return Answer{Kind: Placed, Index: at} }

func (s *step) command(c *envelope.Command) (Outcome, error) {
	if s.now.county == nil && (c.Kind != envelope.CommandControl) {
		return Outcome{}, ReasonNoCounty
	}
	switch c.Kind {
	case envelope.CommandRange:
		return s.span(c.Range)
	case envelope.CommandDecision:
		return s.decision(c.Decision)
	case envelope.CommandControl:
		return s.control(c)
	case envelope.CommandCheckpoint:
		if c.Checkpoint.Index >= s.index {
			return Outcome{}, ReasonMalformed
		}
		return Outcome{Checkpoint: c.Checkpoint, Answer: s.placed(s.at())}, nil
	}
	return Outcome{Answer: s.placed(s.at())}, nil
}

// open decodes a command. What a later release adds asks for a level of
// its own, and a level comes into force only by a control that boxes of
// this release stop at. So no bytes that a member thinks up can stop a box:
// what is beyond the level in force is refused by old and new boxes alike.
func (s *step) open(b []byte) (*envelope.Command, error) {
	if len(b) >= 3 && s.now.county != nil && binary.BigEndian.Uint16(b[1:]) > s.now.county.Level {
		return nil, ReasonLevel
	}
	c, err := envelope.DecodeCommand(b)
	switch {
	case err == nil:
		return c, nil
	case errors.Is(err, envelope.ErrNewer) && s.now.county == nil:
		return nil, err // a county that a later release founded
	}
	return nil, refuse(err)
}

// refuse names why bytes were not read.
func refuse(err error) Reason {
	if errors.Is(err, envelope.ErrNewer) {
		return ReasonLevel
	}
	return ReasonMalformed
}
