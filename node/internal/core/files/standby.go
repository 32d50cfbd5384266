package files

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// What is attached while the county's box is away would be on one box alone.
// So another that is in reach keeps it meanwhile; when the county's box is
// back it fetches its copy, and the other's goes like any surplus one. Nobody
// is told: each box judges by the lines that it has.

const (
	standInAfter   = 2 * time.Minute   // a box that starts anew is back in less
	temporarySlack = records.HourMilli // by which clocks of boxes may differ
)

// Away tells since when the county's box is out of reach, and who is not.
type Away struct {
	Since int64
	Near  []envelope.Hash // this box included
}

// watchHome notes whether the county's box can be reached.
func (b *Files) watchHome(context.Context) error {
	m := b.Ledger.Policy.Load().Members
	if m == nil {
		return nil
	}
	own, home := b.Ledger.ID.Origin(), m.Seat(m.County).Origin
	now, _ := b.Ledger.Clock.Now()
	line, joined := b.Ledger.LinkStatus()
	if !joined || home.IsZero() || home == own || slices.Contains(line.Boxes, home) {
		b.homeGone = 0
		if b.Away.Swap(nil) != nil {
			ledger.Signal(b.Patrols)
		}
		return nil
	}
	if b.homeGone == 0 {
		b.homeGone = now
	}
	if now-b.homeGone < standInAfter.Milliseconds() {
		return nil
	}
	if b.Away.Swap(&Away{Since: b.homeGone, Near: append(slices.Clip(line.Boxes), own)}) == nil {
		ledger.Signal(b.Patrols)
	}
	return nil
}

// ReplicaSet lists the boxes that shall have a copy now.
func (b *Files) ReplicaSet(p *policy.Policy, r *domain.Record, f domain.File) []envelope.Hash {
	boxes := p.ReplicaSet(r, f)
	if box := b.Away.Load().temporary(p.Members, boxes, f.Hash, attachedAt(r, f)); !box.IsZero() {
		boxes = append(boxes, box)
	}
	if box := b.duties.of(f.Hash); !box.IsZero() && p.Members.Active(box) && !slices.Contains(boxes, box) {
		boxes = append(boxes, box)
	}
	return boxes
}

// temporary picks who keeps a file that one box in reach has alone, zero for
// nobody.
func (a *Away) temporary(m *policy.Membership, replicas []envelope.Hash, file envelope.Hash, attached int64) envelope.Hash {
	if a == nil || m == nil || attached < a.Since-temporarySlack {
		return envelope.Hash{}
	}
	near := 0
	for _, box := range replicas {
		if slices.Contains(a.Near, box) {
			near++
		}
	}
	if near != 1 {
		return envelope.Hash{}
	}
	return m.Buddy(file, func(box envelope.Hash) bool { return slices.Contains(a.Near, box) && !slices.Contains(replicas, box) })
}

func attachedAt(r *domain.Record, f domain.File) int64 {
	for _, entries := range [][]domain.Entry{r.Appended, r.Steps} {
		for _, e := range entries {
			if e.Op == f.Op {
				return e.At
			}
		}
	}
	return 0
}
