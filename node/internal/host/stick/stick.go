// Package stick carries a county's work in sealed files between boxes that have no line.
package stick

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"slices"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/words"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// Carrier writes and reads those files on one box.
type Carrier struct {
	box    *assembly.Box
	county *membership.County
}

// New returns the carrier of a box.
func New(box *assembly.Box, county *membership.County) *Carrier {
	return &Carrier{box: box, county: county}
}

// A file for a stick is a row of items, each behind its length (4, big-endian):
// commands that the county has not ordered, or pieces of what it agreed on.

// CarryOut writes what the county has not ordered yet, for a box that has a
// line.
func (c *Carrier) CarryOut(ctx context.Context, out io.Writer) error {
	return c.carry(out, upkeep.StickUnsent, func(m *cluster.Member, write func([]byte) error) error {
		return m.Carry(ctx, func(_ envelope.Hash, _ int, command []byte) error { return write(command) })
	})
}

// CarryBack writes what the county agreed on from an entry on, for boxes that
// have no line.
func (c *Carrier) CarryBack(ctx context.Context, from uint64, out io.Writer) error {
	return c.carry(out, upkeep.StickAgreed, func(m *cluster.Member, write func([]byte) error) error {
		return words.Explain(m.HandOn(ctx, from, write))
	})
}

func (c *Carrier) carry(out io.Writer, what upkeep.Stick, items func(m *cluster.Member, write func([]byte) error) error) error {
	m, err := c.county.Joined()
	if err != nil {
		return err
	}
	sealed, err := c.box.System.Upkeep.SealForCounty(out, what)
	if err != nil {
		return err
	}
	err = items(m, func(item []byte) error {
		_, err := sealed.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(item))), item...))
		return err
	})
	if err != nil {
		return err
	}
	_, _, err = sealed.Close()
	return err
}

// BringIn takes such a file. It may be taken again, and anywhere.
func (c *Carrier) BringIn(ctx context.Context, in io.Reader) (api.Carried, error) {
	m, err := c.county.Joined()
	if err != nil {
		return api.Carried{}, err
	}
	plain, what, err := c.box.System.Upkeep.OpenFromCounty(in)
	if err != nil {
		return api.Carried{}, upkeep.StickError(err)
	}
	out := api.Carried{From: []string{}}
	if what == upkeep.StickAgreed {
		err = eachItem(plain, cluster.MaxHanded, func(piece []byte) error {
			news, err := m.TakeOver(ctx, piece)
			out.Agreed += news
			return words.Explain(err)
		})
		if out.Agreed > 0 {
			c.county.Reopen() // its engine goes on from there
		}
		return out, upkeep.StickError(err)
	}
	err = eachItem(plain, envelope.MaxCommandBytes, func(command []byte) error { return c.bring(ctx, m, command, &out) })
	return out, upkeep.StickError(err)
}

// bring takes one range; what is refused is counted, and the rest goes on.
func (c *Carrier) bring(ctx context.Context, m *cluster.Member, command []byte, out *api.Carried) error {
	cmd, err := envelope.DecodeCommand(command)
	if err != nil || cmd.Range == nil {
		return upkeep.ErrNoStick
	}
	ops := len(cmd.Range.Ops)
	out.Operations += ops
	news, err := m.Bring(ctx, command)
	switch {
	case ctx.Err() != nil || errors.Is(err, errs.ErrFull) || errors.Is(err, errs.ErrStopping):
		return err
	case err != nil:
		c.box.Ledger.Log.Warn("what was carried here is not taken", "origin", cmd.Range.Origin, "first", cmd.Range.First, "err", err)
		out.Refused += ops
	case news:
		out.New += ops
	}
	if member, ok := m.Order().Member(cmd.Range.Origin); ok {
		if name := c.box.Lookup.NameOf(member.Box.Organisation); !slices.Contains(out.From, name) {
			out.From = append(out.From, name)
		}
	}
	return nil
}

func eachItem(in io.Reader, limit uint32, take func([]byte) error) error {
	for body := bufio.NewReader(in); ; {
		var head [4]byte
		if _, err := io.ReadFull(body, head[:]); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		n := binary.BigEndian.Uint32(head[:])
		if n > limit {
			return upkeep.ErrNoStick
		}
		item := make([]byte, n)
		if _, err := io.ReadFull(body, item); err != nil {
			return upkeep.ErrNoStick
		}
		if err := take(item); err != nil {
			return err
		}
	}
}
