package countywide

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
)

const (
	silenceLimit   = time.Minute // of the other side
	retryAfter     = time.Minute
	largestMessage = 64 << 10
)

// Call opens a stream to Serve at another box, and closes it after talk.
type Call func(ctx context.Context, box envelope.Hash, talk func(net.Conn) error) error

// Connect gives the settings their way to the county's box.
func (s *Settings) Connect(call Call) { s.call.Store(&call) }

// Line is a stream between a township and the county's box. It fails once the other side is silent for a minute.
type Line struct{ conn net.Conn }

// LineOn is for other streams between the same boxes.
func LineOn(conn net.Conn) Line { return Line{conn} }

func (l Line) Read(p []byte) (int, error) {
	if err := l.conn.SetReadDeadline(time.Now().Add(silenceLimit)); err != nil {
		return 0, err
	}
	return l.conn.Read(p)
}

func (l Line) Write(p []byte) (int, error) {
	if err := l.conn.SetWriteDeadline(time.Now().Add(silenceLimit)); err != nil {
		return 0, err
	}
	return l.conn.Write(p)
}

// Send writes a value as its length and JSON.
func (l Line) Send(v any) error {
	body, err := json.Marshal(v)
	if err == nil {
		_, err = l.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...))
	}
	return err
}

// Receive reads what Send wrote.
func (l Line) Receive(v any) error {
	var size uint32
	if err := binary.Read(l, binary.BigEndian, &size); err != nil {
		return err
	}
	if size > largestMessage {
		return fmt.Errorf("countywide: a message of %d bytes", size)
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(l, body); err != nil {
		return err
	}
	return json.Unmarshal(body, v)
}

// Problem says why a township cannot use the county's value.
type Problem domain.Text

func (p Problem) Error() string { return "countywide: " + p.EN }

var errNotOffered = errors.New("countywide: this box does not offer the setting to that one")

// Serve answers a township's box, whose identity the line has proved.
func (s *Settings) Serve(ctx context.Context, from envelope.Hash, conn net.Conn) {
	if err := s.serve(ctx, from, Line{conn}); err != nil && ctx.Err() == nil {
		s.box.Log.Warn("a township did not get a setting of the county", "box", from, "err", err)
	}
}

func (s *Settings) serve(ctx context.Context, from envelope.Hash, line Line) error {
	var name string
	if err := line.Receive(&name); err != nil {
		return err
	}
	at := slices.IndexFunc(s.all, func(one *Setting) bool { return one.def.Name == name })
	if at < 0 || !s.atCounty() {
		return errNotOffered
	}
	one := s.all[at]
	asker, member := s.box.Policy.Load().Members.Box(from)
	o, _, unread := one.offer()
	h, err := one.own()
	if err = errors.Join(unread, err); err != nil {
		return err
	}
	if !member || asker.Removed || !o.On || h.Value == nil {
		return errNotOffered
	}
	if err := line.Send(h); err != nil || one.def.Give == nil {
		return err
	}
	return one.def.Give(ctx, asker.Organisation, h.Value, line)
}

// failure is why the county's value has not arrived.
type failure struct {
	why      domain.Text
	revision string
	at       time.Time
	count    int
}

var notArrived = Problem{ZH: "还没有从县中心取到，线路通后自动再取", EN: "It has not arrived from the county's box yet, and is fetched when the line allows."}

// tend is the job. The county's box publishes its revision, and a township follows it.
func (s *Setting) tend(ctx context.Context) error {
	own := s.of.box.Organisation()
	o, known, err := s.offer()
	if err != nil || !known || !s.of.box.HoldsSeat(own) { // A box that is still reading the county's order keeps what it has.
		return err
	}
	if s.of.atCounty() {
		return s.publish(ctx, nil)
	}
	wanted, err := s.endUnwanted(o)
	if h := s.held.Load(); err != nil || !wanted || h != nil && h.Revision == o.Revision {
		s.failed.Store(nil)
		return err
	}
	last := s.failed.Load()
	if last != nil && last.revision == o.Revision && last.count >= failuresShown && time.Since(last.at) < retryAfter {
		return nil
	}
	h, err := s.fetch(ctx)
	if err == nil {
		s.failed.Store(nil)
		return s.take(ctx, h)
	}
	why, count := notArrived, 1
	if errors.As(err, &why); last != nil {
		count += last.count
	} else {
		s.of.box.Log.Warn("a setting of the county did not arrive", "job", s.storedAs(), "err", err)
	}
	s.failed.Store(&failure{domain.Text(why), o.Revision, time.Now(), count}) // The page and the box's health show it.
	return nil
}

// publish stores the county's offer with its present revision. A nil on leaves it switched as it is.
func (s *Setting) publish(ctx context.Context, on *bool) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	was, _, err := s.offer()
	if err != nil {
		return err
	}
	next := offer{On: was.On}
	if on != nil {
		next.On = *on
	}
	if next.On {
		h, err := s.own()
		if err != nil {
			return err
		}
		next.Revision = h.Revision
	}
	if next == was {
		return nil
	}
	return s.of.facts.Put(ctx, s.of.county(), "offer/"+s.def.Name, next)
}

// endUnwanted forgets the county's value unless it is on offer and the township follows.
func (s *Setting) endUnwanted(o offer) (wanted bool, err error) {
	s.changing.Lock()
	defer s.changing.Unlock()
	follows, err := s.follows(s.of.box.Organisation())
	if wanted = follows && o.Revision != ""; err != nil || wanted {
		return wanted, err
	}
	return false, s.hold(nil)
}

func (s *Setting) fetch(ctx context.Context) (h held, err error) {
	call := s.of.call.Load()
	if call == nil {
		return h, notArrived
	}
	err = (*call)(ctx, s.of.box.Policy.Load().Seat(s.of.county()).Origin, func(conn net.Conn) error {
		line := Line{conn}
		if err := line.Send(s.def.Name); err != nil {
			return err
		}
		if err := line.Receive(&h); err != nil || s.def.Take == nil {
			return err
		}
		return s.def.Take(ctx, h.Value, line)
	})
	return h, err
}

// take puts a fetched value in force, unless a person chose the township's own while it was on its way.
func (s *Setting) take(ctx context.Context, h held) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	own, c := s.of.box.Organisation(), choice{Follows: true}
	if _, err := s.of.facts.Get(own, s.choiceKey(), &c); err != nil || !c.Follows {
		return err
	}
	if was := s.held.Load(); was != nil && was.Revision == h.Revision { // The fact with that revision is still on its way.
		return nil
	}
	if err := s.of.facts.Put(ctx, own, s.choiceKey(), choice{Follows: true, Revision: h.Revision}); err != nil {
		return err
	}
	if err := s.hold(&h); err != nil {
		return err
	}
	return s.of.box.AuditSystem(audit.Entry{Action: "county_setting_taken", Object: s.def.Name, Result: "ok", Role: domain.RoleBox,
		Organisation: own})
}
