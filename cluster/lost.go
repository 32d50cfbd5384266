package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// What the county agreed on stands in no journal, but in the histories of the
// boxes that applied it. Where a recovery went on without the end of the
// order, the box at whose word it was agreed says it again: signed anew for
// the new generation, known by its nonce, and judged at its new place.

// repeatable are the controls that only somebody's word made. Boxes bring what
// they are and their keys by themselves, and who joined joins again.
var repeatable = []envelope.ControlKind{
	envelope.ControlRemove,
	envelope.ControlSeat,
	envelope.ControlStandby,
	envelope.ControlLevel,
	envelope.ControlCode,
}

// agreedAfter gives the commands that the county agreed on at this box's word
// behind an entry.
func (m *Member) agreedAfter(entry uint64) (commands [][]byte, err error) {
	for at := (history.Position{}); ; {
		records, behind, err := m.history.After(at, flushBytes)
		if err != nil || len(records) == 0 {
			return commands, err
		}
		at = behind[len(behind)-1]
		for i := range records {
			if r := &records[i]; r.Index.N <= entry || r.Kind != envelope.CommandDecision && r.Kind != envelope.CommandControl {
				continue
			}
			c, err := commandOf(&records[i])
			if err != nil {
				return nil, err
			}
			command, err := m.signAnew(c)
			if err != nil {
				return nil, err
			}
			if command != nil {
				commands = append(commands, command)
			}
		}
	}
}

// signAnew gives the same wish for the county's present generation; nil for
// what others said, or is brought otherwise.
func (m *Member) signAnew(c *envelope.Command) ([]byte, error) {
	own := m.o.Self.Member.Origin()
	if c.Kind == envelope.CommandDecision {
		_, author, err := envelope.DecodeDecision(c.Decision.Op, m.applier.Place().Index)
		if err != nil || author != own {
			return nil, err
		}
		return m.Decision(c.Decision.Op, c.Decision.KeyFrames)
	}
	control, err := envelope.DecodeControl(c.Control.Control)
	if err != nil || control.Author != own || !slices.Contains(repeatable, control.Kind) {
		return nil, err
	}
	return m.Control(*control)
}

// repeatLost says again what a recovery lost, once this box is up to date with
// the generation that followed, and all is there that it was decided on.
func (m *Member) repeatLost(ctx context.Context) error {
	county, _ := m.order.County()
	if len(m.lost) == 0 || county.Generation != m.generation.number || m.Removed() {
		return nil
	}
	if waits, err := m.outbox.waiting(); waits > 0 || err != nil {
		return err
	}
	var unkept []Unkept
	for _, b := range m.lost {
		c, err := envelope.DecodeCommand(b)
		if err != nil {
			return err
		}
		command, err := m.signAnew(c)
		if err != nil {
			return err
		}
		_, err = m.Agree(ctx, command)
		var refused order.Reason
		if errors.As(err, &refused) {
			m.log.Warn("the county does not take again what a recovery lost; people are told", "kind", c.Kind, "reason", refused)
			if refused != order.ReasonNoChange {
				unkept = append(unkept, Unkept{Command: b, Reason: refused})
			}
			continue
		}
		if err != nil {
			return err
		}
	}
	m.lost = nil
	return m.update(func(f *membership) { f.Lost, f.Unkept = nil, append(slices.Clip(f.Unkept), unkept...) })
}

// Unkept is what the county agreed on at this box's word, what a recovery
// lost, and what the county did not take again.
type Unkept struct {
	Command []byte       `json:"command"`
	Reason  order.Reason `json:"reason"`
}

// ID tells one from the others.
func (u Unkept) ID() string {
	h := envelope.Sum(u.Command)
	return fmt.Sprintf("%x", h[1:9])
}

// Unkept lists what people have not settled yet.
func (m *Member) Unkept() []Unkept {
	m.filing.Lock()
	defer m.filing.Unlock()
	return m.kept.Unkept
}

// Settle forgets one: a person has looked at it.
func (m *Member) Settle(id string) error {
	return m.update(func(f *membership) {
		f.Unkept = slices.DeleteFunc(slices.Clone(f.Unkept), func(u Unkept) bool { return u.ID() == id })
	})
}
