package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/link"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// What a box says of itself to whoever shows the county. Nothing depends on
// it, so it is seldom asked for unless somebody looks, and shown with its time.

// Vitals are how a box is, by its own word.
type Vitals struct {
	Free, Total uint64 // bytes of its disk
	Out, In     uint64 // see Status
	Applied     uint64 // index in the county's order
	Oldest      int64  // when the first that waits to be sent was done, Unix ms; 0: nothing does
	Upkeep      Upkeep
	Health      Health `json:",omitzero"`
}

// Health is what a box says of its own checks.
type Health struct {
	Known   bool   // false says nothing, and does not mean that all is well
	Failing string `json:",omitempty"` // names of the checks that fail, separated by spaces
	// Details are their texts, in a form that the cluster does not read. Only the
	// box that governs the county is told them, and it does not pass them on.
	Details string `json:",omitempty"`
}

// Upkeep is what is known of a box where its own work is done.
type Upkeep struct {
	Backup int64  // of the newest one, Unix ms; 0: there is none
	Walls  uint16 // displays that are set up
	Lit    uint16 // those of them that are heard
	Files  uint32 // attachments that no other box is known to have
	Spare  int64  // size of the largest attachment of others that it takes now, -1: none
}

// MarshalBinary makes them JSON on the wire: a county runs two releases for
// days, and what one of them does not know is left out.
func (v Vitals) MarshalBinary() ([]byte, error) { return json.Marshal(v) }

// UnmarshalBinary reads what MarshalBinary wrote, of any release.
func (v *Vitals) UnmarshalBinary(b []byte) error { return json.Unmarshal(b, v) }

// Told are the vitals of a box and when they were said, by this box's clock.
type Told struct {
	Vitals
	At time.Time
}

// full reports whether the box said lately that its log takes nothing more.
func (t Told) full() bool {
	return time.Since(t.At) < time.Minute && t.Total > 0 && t.Free < orderRoom
}

// Takes reports whether the box has room for an attachment of others.
func (v Vitals) Takes(size int64) bool { return size <= v.Upkeep.Spare }

const (
	// serviceVitals answers once, with what the teller knows of itself and
	// others.
	serviceVitals = "vitals"
	freshFor      = 4 * time.Second
	askLimit      = 5 * time.Second
	copyEvery     = 30 * time.Minute
	maxHearsay    = 1024 // boxes
	maxVitals     = 256 << 10
)

// hearsay is what a box knows of one, itself or another.
type hearsay struct {
	_      struct{} `cbor:",toarray"`
	Origin envelope.Hash
	Age    uint32 // seconds
	Vitals Vitals
}

// vitals keeps what boxes said last.
type vitals struct {
	wanted chan struct{} // somebody looks

	mu   sync.Mutex
	told map[envelope.Hash]Told
}

func newVitals() vitals {
	return vitals{wanted: make(chan struct{}, 1), told: map[envelope.Hash]Told{}}
}

func (v *vitals) want() {
	select {
	case v.wanted <- struct{}{}:
	default:
	}
}

func (v *vitals) of(origin envelope.Hash) Told {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.told[origin]
}

// note keeps what is newer than what is known.
func (v *vitals) note(origin envelope.Hash, t Told) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if t.At.After(v.told[origin].At) {
		v.told[origin] = t
	}
}

// Vitals are what a box said of itself last. Older ones are asked for anew, for
// the next time.
func (m *Member) Vitals(box envelope.Hash, fresh time.Duration) (v Vitals, known bool) {
	told := m.vitals.of(box)
	if known = time.Since(told.At) < fresh; !known {
		m.vitals.want()
	}
	return told.Vitals, known
}

// own tells how this box is now.
func (m *Member) own() (b Brief, v Vitals, err error) {
	b, err = m.Brief()
	v.Out, v.In, v.Applied = b.Out, b.In, m.applier.Place().Index.N
	if err == nil && b.Out > 0 {
		v.Oldest, err = m.outbox.oldest()
	}
	if err == nil && m.disk != nil {
		v.Free, v.Total, err = m.disk()
	}
	if err == nil && m.config.Upkeep != nil {
		v.Upkeep, err = m.config.Upkeep()
	}
	return b, v, err
}

// tellVitals answers a member that shows the county.
func (m *Member) tellVitals(asker envelope.Hash, conn net.Conn) {
	_, own, err := m.own()
	if err = errors.Join(err, conn.SetDeadline(time.Now().Add(askLimit))); err != nil {
		m.log.Warn("the box cannot say how it is", "err", err)
		return
	}
	self := m.o.Self.Member.Origin()
	if m.order.Governs(self) {
		m.vitals.want() // whoever asks it looks at the others too
	}
	if m.config != nil && m.config.Health != nil {
		own.Health = m.config.Health()
	}
	if !m.order.Governs(asker) {
		own.Health.Details = ""
	}
	list := []hearsay{{Origin: self, Vitals: own}}
	for _, member := range m.order.Members() {
		o := member.Box.Origin()
		if t := m.vitals.of(o); !t.At.IsZero() && o != self && len(list) < maxHearsay {
			t.Health.Details = ""
			list = append(list, hearsay{Origin: o, Age: uint32(time.Since(t.At).Seconds()), Vitals: t.Vitals})
		}
	}
	_ = pki.Send(conn, fitted(list)) // whoever asked may have gone
}

// fitted leaves the health out of a list that would be too long with it, since
// every release refuses such a list whole.
func fitted(list []hearsay) []hearsay {
	if raw, err := envelope.Marshal(list); err != nil || len(raw) > maxVitals {
		for i := range list {
			list[i].Vitals.Health = Health{}
		}
	}
	return list
}

// followVitals asks the boxes to which a line stands, while somebody looks,
// and now and then, so that every box has a copy when the county is away.
func (m *Member) followVitals(ctx context.Context) {
	idle := time.NewTimer(time.Minute)
	defer idle.Stop()
	for {
		select {
		case <-m.vitals.wanted:
		case <-idle.C:
		case <-ctx.Done():
			return
		}
		idle.Reset(copyEvery)
		var asked sync.WaitGroup
		for _, line := range m.link.Peers() {
			if line.Route != link.Direct || time.Since(m.vitals.of(line.Origin).At) < freshFor {
				continue
			}
			asked.Go(func() {
				if err := m.askVitals(ctx, line.Origin); err != nil && ctx.Err() == nil {
					m.log.Debug("a box does not say how it is", "box", line.Origin, "err", err)
				}
			})
		}
		asked.Wait()
	}
}

// askVitals takes a box's word for itself, and for others that of the box
// which governs the county alone: all lines lead there.
func (m *Member) askVitals(ctx context.Context, from envelope.Hash) error {
	ctx, cancel := context.WithTimeout(ctx, askLimit)
	defer cancel()
	conn, err := m.link.Open(ctx, from, serviceVitals)
	if err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() }) // reading ends, and says so
	defer stop()
	defer conn.Close()
	var list []hearsay
	if err := pki.Receive(conn, &list, maxVitals); err != nil {
		return err
	}
	for _, h := range list {
		if h.Origin == from || m.order.Governs(from) && h.Origin != m.o.Self.Member.Origin() {
			m.vitals.note(h.Origin, Told{h.Vitals, time.Now().Add(-time.Duration(h.Age) * time.Second)})
		}
	}
	return nil
}
