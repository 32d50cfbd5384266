package order

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

func (s *signer) code(at envelope.Index, version uint32) *envelope.Command {
	return s.control(at, fmt.Sprint("code", version), func(c *envelope.Control) {
		c.Kind, c.Code = envelope.ControlCode, &envelope.RecoveryCode{
			Version:   version,
			Public:    stranger.public,
			Authority: []byte{byte(version)},
		}
	})
}

func (s *signer) escrow(at envelope.Index, organisation string, code uint32) *envelope.Command {
	return s.control(at, fmt.Sprint("escrow", organisation, code), func(c *envelope.Control) {
		c.Kind, c.Escrow = envelope.ControlEscrow, &envelope.Escrow{
			Organisation: organisation,
			Code:         code,
			Keys:         1,
			Sealed:       []byte{byte(code)},
		}
	})
}

// TestRecoveryCode: the county's seat prints a code, and every organisation
// gives its own keys to it, for the newest code alone.
func TestRecoveryCode(t *testing.T) {
	c := peopled(t)
	c.refused(town.escrow(c.at(), townCode, 1), ReasonVersion)
	c.refused(town.code(c.at(), 1), ReasonNotAllowed)
	c.refused(seat.code(c.at(), 2), ReasonVersion)
	c.placed(seat.code(c.at(), 1))
	c.refused(other.escrow(c.at(), townCode, 1), ReasonNotAllowed)
	c.placed(town.escrow(c.at(), townCode, 1))
	c.placed(seat.code(c.at(), 2))
	c.refused(other.escrow(c.at(), "330681110", 1), ReasonVersion)
	c.open()
	if got := c.m.RecoveryCode(); got.Version != 2 || !bytes.Equal(got.Authority, []byte{2}) {
		t.Errorf("%+v", got)
	}
	if e, err := Escrow(c.mem, townCode); err != nil || e == nil || e.Code != 1 {
		t.Errorf("what was sealed for the first code: %+v, %v", e, err)
	}
	if e, err := Escrow(c.mem, "330681110"); err != nil || e != nil {
		t.Errorf("%+v, %v", e, err)
	}
}

// TestRestOfAForkIsKept: a fork may be longer than one range.
func TestRestOfAForkIsKept(t *testing.T) {
	c := peopled(t)
	c.in(town.span(town.ops(1, 1, 3, envelope.Hash{}, "a")), 3)
	fork := town.ops(1, 1, 9, envelope.Hash{}, "b")
	if out := c.step(town.span(fork[6:])); out.Answer.Kind != Want || out.Answer.Seq != 4 {
		t.Errorf("what begins nowhere: %+v", out.Answer)
	}
	for _, part := range [][]said{fork[:4], fork[4:6], fork[6:], fork[6:]} {
		out := c.step(town.span(part))
		if out.Answer.Kind != Forked || out.Answer.Seq != part[0].id.Seq || out.Answer.Hash != part[0].hash || out.Answer.Newest != 1 {
			t.Errorf("from %d: %+v", part[0].id.Seq, out.Answer)
		}
	}
	for _, o := range fork {
		if c.mem.rows[string(forkKey(o.id, o.hash))] == nil {
			t.Errorf("%s is not kept", o.id)
		}
	}
	if got := c.m.Acked(town.origin, 1); got.Seq != 3 || got.Forks != 9 {
		t.Errorf("%+v", got)
	}
}
