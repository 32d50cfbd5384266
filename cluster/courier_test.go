package cluster

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// TestSlowLineHasTime: whatever may be proposed arrives over 64 kbit/s before
// its sender gives up.
func TestSlowLineHasTime(t *testing.T) {
	for _, n := range []int{1, envelope.GatherBytes, envelope.MaxCommandBytes} {
		if line := time.Duration(n) * time.Second / 8000; carrying(n) < line+replyLimit {
			t.Errorf("%d bytes take %s and get %s", n, line, carrying(n))
		}
	}
}

// TestNothingIsSignedBeforeTheOrderIsRead: a box that has just come in does not
// know its county's generation yet, and a control without one is malformed.
func TestNothingIsSignedBeforeTheOrderIsRead(t *testing.T) {
	empty, err := order.New(func(func(envelope.Row) error) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	m := &Member{order: empty}
	if _, err := m.Control(envelope.Control{Kind: envelope.ControlSealKey}); !errors.Is(err, order.ReasonNoCounty) {
		t.Error(err)
	}
}

// unseen is the part of a state machine that nobody looks at.
type unseen struct{}

func (unseen) Relay(context.Context, *envelope.Range) error          { return nil }
func (unseen) Withdraw(context.Context, envelope.Hash, uint32) error { return nil }
func (unseen) Room(int64) error                                      { return nil }
