package cluster

import (
	"bytes"
	"errors"
	"os"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// Forget has what was made of the county's order thrown away before the box
// opens it, when that is to be made anew. What was agreed on goes too when it
// belongs to a generation that is over. dir and history are the Config's.
func Forget(dir, history string, throw func() error) error {
	c := Config{Dir: dir}
	file, err := c.load()
	if errors.Is(err, ErrAlone) || err == nil && !file.Forget {
		return nil
	}
	if err != nil {
		return err
	}
	if err := throw(); err != nil {
		return err
	}
	if file.Over {
		if err := os.RemoveAll(history); err != nil {
			return err
		}
	}
	file.Forget, file.Over = false, false
	return c.save(file)
}

// update changes what the box must know before it has read its first entry.
func (m *Member) update(change func(*membership)) error {
	m.filing.Lock()
	defer m.filing.Unlock()
	next := *m.kept
	change(&next)
	if err := m.config.save(&next); err != nil {
		return err
	}
	m.kept = &next
	return nil
}

// amend changes that while the member rises, which goes by it.
func (m *Member) amend(change func(*membership)) error {
	change(m.file)
	return m.update(change)
}

// remember keeps whom this box may meet while it has not read the order: its
// store may be lost by then. A county that stands is founded no second time.
func (m *Member) remember() error {
	if _, founded := m.order.County(); !founded {
		return nil
	}
	var known []hubEntry
	own := m.o.Self.Member.Origin()
	for _, member := range m.order.Members() {
		if o := member.Box.Origin(); o != own && member.Standing == order.Active {
			known = append(known, hubEntry{Origin: o[:], Addresses: member.Box.Addresses})
		}
	}
	m.filing.Lock()
	same := !m.kept.Founder && (len(known) == 0 || slices.EqualFunc(known, m.kept.Hubs, sameHub))
	m.filing.Unlock()
	if same {
		return nil
	}
	return m.update(func(f *membership) { f.Hubs, f.Founder = known, false })
}

func sameHub(a, b hubEntry) bool {
	return bytes.Equal(a.Origin, b.Origin) && slices.Equal(a.Addresses, b.Addresses)
}

// told reports whether a token's county named a box, which the order here may not
// have yet.
func (f *membership) told(origin envelope.Hash) bool {
	return slices.ContainsFunc(f.Told, func(h hubEntry) bool { return bytes.Equal(h.Origin, origin[:]) })
}

// knows reports whether a box was a member when this one wrote it down.
func (f *membership) knows(origin envelope.Hash) bool {
	return slices.ContainsFunc(f.others(), func(h hubEntry) bool { return bytes.Equal(h.Origin, origin[:]) })
}
