package link

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

func TestTownshipDialsAndBothSpeak(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.line = shape{delay: 30 * time.Millisecond}
		met := map[envelope.Hash]Hello{}
		c := w.box(1, "county:1", nil, func(o *Options) { o.Met = func(p envelope.Hash, h Hello) { met[p] = h } })
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		noError(t, echo(t.Context(), b, 1, "echo"))
		noError(t, echo(t.Context(), c, 2, "echo"))
		if h := met[originOf(2)]; h.Build != "build-2" || h.Applied != 2 || string(h.Promises) != "\x02" {
			t.Fatalf("%+v", h)
		}
		s := w.status(b, 1)
		if s.Route != Direct || !s.Dialled || s.RTT < 60*time.Millisecond || s.RTT > 70*time.Millisecond ||
			s.Offset.Abs() > time.Millisecond ||
			s.In == 0 || s.Out == 0 ||
			s.Hello.Build != "build-1" ||
			s.Organisation != "330681101" ||
			time.Until(s.Expires) < 360*24*time.Hour {
			t.Fatalf("%+v", s)
		}
		if s := w.status(c, 2); s.Route != Direct || s.Dialled {
			t.Fatalf("%+v", s)
		}
		conn, err := b.Open(t.Context(), originOf(1), "nothing")
		noError(t, err)
		_, err = conn.Read(make([]byte, 1))
		is(t, err, pki.NoService)
		_, err = b.Open(t.Context(), originOf(2), "echo")
		is(t, err, pki.Self)
		_, err = c.Open(t.Context(), originOf(9), "echo")
		is(t, err, pki.NoRoute)
	})
}

// refusedBy starts a township beside a county and gives why it did not get
// in, by its own account.
func refusedBy(w *world, township func(*Options)) error {
	b := w.box(2, "", county("county:1"), township)
	time.Sleep(3 * time.Second)
	if s := w.status(b, 1); s.Route != Direct {
		return s.Err
	}
	return nil
}

func TestRefusals(t *testing.T) {
	for name, c := range map[string]struct {
		want     error
		county   func(w *world, o *Options)
		township func(w *world, o *Options)
	}{
		"none": {want: nil},
		"removed": {want: pki.Removed, county: func(w *world, o *Options) { w.members[originOf(2)] = pki.Removed },
			township: trusting},
		"unknown": {want: pki.Unknown, county: func(w *world, o *Options) { w.members[originOf(2)] = pki.Unknown },
			township: trusting},
		"county removed": {want: pki.Removed,
			township: func(w *world, o *Options) { o.Admit = func(envelope.Hash) error { return pki.Removed } }},
		"expired": {want: pki.Expired,
			township: func(w *world, o *Options) { o.Credential = w.credential(2, time.Now().Add(-2*year)) }},
		"county expired": {want: pki.Expired,
			county: func(w *world, o *Options) { o.Credential = w.credential(1, time.Now().Add(-2*year)) }},
		"cluster": {want: pki.OtherCounty, township: func(w *world, o *Options) { o.Hello = func() Hello { return Hello{} } }},
		"too much to tell": {want: io.EOF, township: func(w *world, o *Options) {
			o.Hello = func() Hello { return Hello{Cluster: countyID, Promises: make([]byte, maxPromises+1)} }
		}},
	} {
		t.Run(name, func(t *testing.T) {
			inTime(t, func(t *testing.T, w *world) {
				w.box(1, "county:1", nil, func(o *Options) {
					if c.county != nil {
						c.county(w, o)
					}
				})
				err := refusedBy(w, func(o *Options) {
					if c.township != nil {
						c.township(w, o)
					}
				})
				is(t, err, c.want)
			})
		})
	}
}

// trusting is a township that has not heard of its removal.
func trusting(_ *world, o *Options) { o.Admit = func(envelope.Hash) error { return nil } }

func TestOtherCountyIsRefusedByBothSides(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, nil)
		other := newWorld(t)
		other.listeners, other.members = w.listeners, w.members
		is(t, refusedBy(w, func(o *Options) { o.Credential = other.credential(2, time.Now()) }), pki.OtherCounty)

		// A dialler that takes any certificate is refused by the county.
		near, far, wi := connect(shape{})
		defer wi.close()
		go func() { w.listeners["county:1"].conns <- far }()
		conn := tls.Client(
			near,
			&tls.Config{
				InsecureSkipVerify: true,
				NextProtos:         []string{Protocol},
				Certificates:       []tls.Certificate{*other.credential(3, time.Now()).TLS()},
			},
		)
		noError(t, conn.Handshake())
		_, err := conn.Read(make([]byte, 1))
		if err == nil || !strings.Contains(err.Error(), "remote error") {
			t.Fatalf("%v", err)
		}
		is(t, refusedByAlert(err), pki.OtherCounty)
	})
}

// TestNoCertificateNoWord: without a certificate the handshake itself fails.
func TestNoCertificateNoWord(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, nil)
		for _, config := range []*tls.Config{
			{InsecureSkipVerify: true, NextProtos: []string{Protocol}},
			{InsecureSkipVerify: true, NextProtos: []string{"h2"}, Certificates: []tls.Certificate{*w.credential(2, time.Now()).TLS()}},
			{InsecureSkipVerify: true, NextProtos: []string{pki.JoinProtocol}}, // this box has no desk
			{InsecureSkipVerify: true, NextProtos: []string{Protocol}, MaxVersion: tls.VersionTLS12,
				Certificates: []tls.Certificate{*w.credential(2, time.Now()).TLS()}},
		} {
			near, far, wi := connect(shape{})
			w.listeners["county:1"].conns <- far
			conn := tls.Client(near, config)
			_, read := conn.Read(make([]byte, 1))
			if read == nil || errors.Is(read, io.EOF) {
				t.Fatalf("%v: %v", config.NextProtos, read)
			}
			wi.close()
		}
	})
}

func TestRecheckDropsWhoIsRemoved(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		var lost atomic.Int32
		c := w.box(1, "county:1", nil, func(o *Options) { o.Lost = func(envelope.Hash) { lost.Add(1) } })
		b := w.box(2, "", county("county:1"), func(o *Options) { trusting(w, o) })
		time.Sleep(time.Second)
		conn, err := b.Open(t.Context(), originOf(1), "echo")
		noError(t, err)
		c.Recheck() // nothing changed
		time.Sleep(time.Second)
		if w.status(c, 2).Route != Direct || lost.Load() > 0 {
			t.Fatal("a member was dropped")
		}
		w.setMember(2, pki.Removed)
		c.Recheck()
		_, err = conn.Read(make([]byte, 1))
		is(t, err, pki.Removed)
		time.Sleep(time.Minute)
		if n := lost.Load(); n != 1 {
			t.Fatalf("told %d times", n)
		}
		is(t, w.status(b, 1).Err, pki.Removed)
		w.setMember(2, nil)
		time.Sleep(refusedRest)
		noError(t, echo(t.Context(), b, 1, "echo"))
	})
}

func TestSecondInstanceIsRefused(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		first := w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		clone := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Minute)
		is(t, w.status(clone, 1).Err, pki.SecondInstance)
		if !w.status(clone, 1).SecondInstance() || w.status(b, 1).SecondInstance() || time.Since(w.status(first, 2).Twin) > refusedRest {
			t.Errorf("%+v\n%+v", w.status(clone, 1), w.status(first, 2))
		}
		noError(t, echo(t.Context(), b, 1, "echo"))
		noError(t, b.Close())
		time.Sleep(refusedRest)
		noError(t, echo(t.Context(), clone, 1, "echo"))
		if twin := w.status(first, 2).Twin; !twin.IsZero() {
			t.Errorf("the other one is gone, and still said to run: %v", twin)
		}
	})
}

// TestTwoInstancesAtOnce: neither has a connection yet when both greet.
func TestTwoInstancesAtOnce(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.line = shape{delay: 50 * time.Millisecond}
		w.box(1, "county:1", nil, nil)
		a := w.box(2, "", county("county:1"), nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(10 * time.Second)
		if x, y := w.status(a, 1), w.status(b, 1); (x.Route == Direct) == (y.Route == Direct) {
			t.Fatalf("%+v\n%+v", x, y)
		}
	})
}

// TestRemovedWhileGreeting: the answer of Admit changes between the
// certificate and the first stream.
func TestRemovedWhileGreeting(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		var asked atomic.Int32
		w.box(1, "county:1", nil, func(o *Options) {
			o.Admit = func(envelope.Hash) error {
				if asked.Add(1) == 1 {
					return nil
				}
				return pki.Removed
			}
		})
		b := w.box(2, "", county("county:1"), func(o *Options) { trusting(w, o) })
		time.Sleep(200 * time.Millisecond)
		if n := asked.Load(); n != 2 || w.status(b, 1).Route == Direct {
			t.Fatalf("asked %d times", n)
		}
		_, err := b.Open(t.Context(), originOf(1), "echo")
		is(t, err, pki.NoRoute)
	})
}

// TestEndedConnectionIsNone, although it still waits for the other side's
// farewell.
func TestEndedConnectionIsNone(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c := w.box(1, "county:1", nil, nil)
		w.box(2, "", county("county:1"), func(o *Options) { trusting(w, o) })
		time.Sleep(time.Second)
		w.eachWire(func(wi *wire) { wi.hole.Store(true) })
		old := c.direct(originOf(2))
		old.mux.bye(0)
		_, err := c.Open(t.Context(), originOf(2), "echo")
		is(t, err, pki.NoRoute)
		a, b := net.Pipe()
		defer b.Close()
		other := &connection{met: met{peer: old.peer, instance: [16]byte{9}}, mux: newMux(a, false, 0, nil), meter: &meter{Conn: a}}
		is(t, c.add(other), nil)
		if c.direct(originOf(2)) != other {
			t.Fatal("the ended one stays")
		}
		other.mux.fail(io.EOF)
		other.mux.wait()
		c.remove(other)
	})
}

func TestWhichConnectionStays(t *testing.T) {
	low, high := envelope.Hash{1}, envelope.Hash{2}
	for _, c := range []struct {
		name                string
		hub, dialled        bool
		oldHub, oldDialled  bool
		lowTakes, highTakes bool // the new one, when it is so seen by this side
	}{
		{"a direct one after a splice", false, true, true, false, true, true},
		{"a splice after a direct one", true, true, false, true, false, false},
		{"the same dialler again", false, true, false, true, true, true},
		{"the same dialler again, seen by the other", false, false, false, false, true, true},
		{"dialled here, the old one there", false, true, false, false, true, false},
		{"dialled there, the old one here", false, false, false, true, false, true},
	} {
		for self, want := range map[envelope.Hash]bool{low: c.lowTakes, high: c.highTakes} {
			peer := low
			if self == low {
				peer = high
			}
			fresh := &connection{met: met{peer: pki.Peer{Origin: peer}}, hub: c.hub, dialled: c.dialled}
			if fresh.replaces(&connection{hub: c.oldHub, dialled: c.oldDialled}, self) != want {
				t.Errorf("%s, at %s", c.name, self)
			}
		}
	}
}

// TestRestartedBoxIsNoSecondInstance: its line broke without a word, so
// that the county still believes in the first.
func TestRestartedBoxIsNoSecondInstance(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		w.eachWire(func(wi *wire) { wi.hole.Store(true) })
		go b.Close()
		again := w.box(2, "", county("county:1"), nil)
		time.Sleep(probeTime + time.Second)
		noError(t, echo(t.Context(), again, 1, "echo"))
	})
}

func TestAnotherBoxAtTheAddress(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(3, "county:1", nil, nil)
		w.setMember(1, nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		is(t, w.status(b, 1).Err, errOtherBox)
		self := w.box(4, "self:1", []Target{{Origin: originOf(5), Addresses: []string{"self:1"}}}, nil)
		time.Sleep(time.Second)
		is(t, w.status(self, 5).Err, pki.Self)
	})
}

func TestTwoThatDialEachOtherKeepOne(t *testing.T) {
	for _, pair := range [][2]byte{{1, 2}, {2, 1}} {
		inTime(t, func(t *testing.T, w *world) {
			w.line = shape{delay: 20 * time.Millisecond}
			a := w.box(pair[0], "a:1", []Target{{Origin: originOf(pair[1]), Addresses: []string{"b:1"}}}, nil)
			b := w.box(pair[1], "b:1", []Target{{Origin: originOf(pair[0]), Addresses: []string{"a:1"}}}, nil)
			time.Sleep(5 * time.Second)
			x, y := w.status(a, pair[1]), w.status(b, pair[0])
			if x.Route != Direct || y.Route != Direct || x.Dialled == y.Dialled {
				t.Fatalf("%+v\n%+v", x, y)
			}
			since := x.Since
			time.Sleep(time.Hour)
			if again := w.status(a, pair[1]); again.Since != since || len(w.dialled("a:1"))+len(w.dialled("b:1")) > 4 {
				t.Fatalf("they never agree: %s, %d dials", again.Since.Sub(since), len(w.dialled("a:1"))+len(w.dialled("b:1")))
			}
			noError(t, echo(t.Context(), a, pair[1], "echo"))
		})
	}
}

func TestReconnect(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		var network atomic.Value
		network.Store("home")
		w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), func(o *Options) { o.Network = func() string { return network.Load().(string) } })
		time.Sleep(10 * time.Second)
		conn, err := b.Open(t.Context(), originOf(1), "echo")
		noError(t, err)
		plug := w.unplug("county:1")
		if _, err := conn.Read(make([]byte, 1)); err == nil || errors.Is(err, io.EOF) {
			t.Fatalf("a broken connection looks like an end: %v", err)
		}
		cut := time.Now()
		time.Sleep(10 * time.Minute)
		if s := w.status(b, 1); s.Route != Lost || s.Since.Sub(cut).Abs() > time.Second || s.Err == nil || s.Heard.After(cut) ||
			s.Hello.Build != "build-1" {
			t.Fatalf("%+v", s)
		}
		dials := w.dialled("county:1")
		for i := range dials[2:] {
			if d := dials[i+2].Sub(dials[i+1]); d > maxPause+time.Second {
				t.Fatalf("a pause of %s", d)
			}
		}
		if n := len(dials); n < 180 || n > 420 {
			t.Fatalf("%d attempts in ten minutes", n)
		}
		plug()
		b.Nudge()
		time.Sleep(50 * time.Millisecond)
		noError(t, echo(t.Context(), b, 1, "echo"))

		plug = w.unplug("county:1")
		time.Sleep(time.Minute)
		plug()
		time.Sleep(maxPause + 50*time.Millisecond) // nobody nudges it: what waits, rings
		noError(t, echo(t.Context(), b, 1, "echo"))

		plug = w.unplug("county:1")
		time.Sleep(5 * time.Minute)
		plug()
		before := len(w.dialled("county:1"))
		network.Store("4G")
		time.Sleep(watchEach + 50*time.Millisecond)
		noError(t, echo(t.Context(), b, 1, "echo"))
		if len(w.dialled("county:1")) == before {
			t.Fatal("not dialled")
		}
	})
}

// TestNetworkChangeFindsDeadLines without waiting for the next ping.
func TestNetworkChangeFindsDeadLines(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		var network atomic.Value
		network.Store("home")
		w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), func(o *Options) { o.Network = func() string { return network.Load().(string) } })
		time.Sleep(time.Second)
		w.eachWire(func(wi *wire) { wi.hole.Store(true) })
		network.Store("4G")
		time.Sleep(watchEach + probeTime + time.Second)
		noError(t, echo(t.Context(), b, 1, "echo"))
	})
}

func TestSilentLineIsFound(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c := w.box(1, "county:1", []Target{{Origin: originOf(2)}}, nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		w.mu.Lock()
		delete(w.listeners, "county:1")
		w.mu.Unlock()
		w.eachWire(func(wi *wire) { wi.hole.Store(true) })
		time.Sleep(pingEach + pongTime + time.Second)
		if w.status(b, 1).Route != Lost || w.status(c, 2).Route != Lost {
			t.Fatal("nobody noticed")
		}
	})
}

// TestCutShowsInSeconds: on a line where the engine speaks, packets vanish,
// and both sides say so; when they come again before the connection is given
// up, it goes on.
func TestCutShowsInSeconds(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c := w.box(1, "county:1", []Target{{Origin: originOf(2)}}, nil)
		b := w.box(2, "", county("county:1"), nil)
		stop := make(chan struct{})
		defer close(stop)
		time.Sleep(time.Second)
		conn, err := c.Open(t.Context(), originOf(2), "echo")
		noError(t, err)
		go func() { // heartbeats
			for answer := make([]byte, 1); ; time.Sleep(2 * time.Second) {
				select {
				case <-stop:
					return
				default:
				}
				if _, err := conn.Write([]byte{1}); err != nil {
					return
				}
				if _, err := conn.Read(answer); err != nil {
					return
				}
			}
		}()
		time.Sleep(time.Minute)
		if w.status(b, 1).Route != Direct || w.status(c, 2).Route != Direct {
			t.Fatal("a line that lives is called lost")
		}
		cut := time.Now()
		w.eachWire(func(wi *wire) { wi.hole.Store(true) })
		time.Sleep(8 * time.Second)
		for _, s := range []Status{w.status(b, 1), w.status(c, 2)} {
			if s.Route != Lost || s.Since.Sub(cut).Abs() > 3*time.Second {
				t.Errorf("after eight seconds: %s since %s", s.Route, s.Since.Sub(cut))
			}
		}
	})
}

func TestIdleLineIsCheap(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(24 * time.Hour)
		wi := w.wires[0]
		// Each packet has 52 bytes of IP and TCP, and another acknowledges it.
		bytes := wi.carried.Load() + wi.packets.Load()*2*52
		t.Logf("an idle day: %d bytes in %d packets", bytes, wi.packets.Load())
		if len(w.wires) != 1 || bytes > 3<<20 {
			t.Fatalf("%d bytes over %d connections", bytes, len(w.wires))
		}
		noError(t, echo(t.Context(), b, 1, "echo"))
	})
}

func TestAddressesMayChange(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		var targets atomic.Value
		targets.Store(county("nowhere:1"))
		w.box(1, "county:1", nil, nil)
		b := w.box(2, "", nil, func(o *Options) { o.Targets = func() []Target { return targets.Load().([]Target) } })
		time.Sleep(time.Minute)
		if w.status(b, 1).Route != Lost {
			t.Fatal("connected to nowhere")
		}
		targets.Store([]Target{{Origin: originOf(1), Addresses: []string{"nowhere:1", "county:1"}, Hub: true}})
		time.Sleep(watchEach + time.Second)
		noError(t, echo(t.Context(), b, 1, "echo"))
	})
}

func withDesk(w *world, now func() time.Time) func(*Options) {
	return func(o *Options) {
		in, err := pki.OpenInvitations(filepath.Join(w.dir, "tokens.json"), w.authority.Root())
		noError(w.t, err)
		o.Clock = pki.Clock{Now: now}
		o.Desk = &pki.Desk{Authority: w.authority, Invitations: in, Clock: o.Clock, Log: slog.New(slog.DiscardHandler),
			Member: func(h envelope.Hash) (string, error) { return "330681102", w.admit(h) },
			Welcome: func(_ context.Context, n pki.Newcomer) ([]byte, error) {
				w.mu.Lock()
				defer w.mu.Unlock()
				w.members[n.Origin] = nil
				return []byte("facts"), nil
			}}
	}
}

// TestRenewalAfterExpiryWithADeadClock: a box was in a cupboard for two
// years, its certificate is over and its clock stands in 1970.
func TestRenewalAfterExpiryWithADeadClock(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, withDesk(w, nil))
		old := w.credential(2, time.Now().Add(-2*year))
		b := w.box(2, "", county("county:1"), func(o *Options) {
			o.Credential = old
			o.Clock = pki.Clock{Now: func() time.Time { return time.Unix(0, 0) }, Built: time.Now().Add(-3 * year)}
		})
		time.Sleep(time.Minute)
		noError(t, echo(t.Context(), b, 1, "echo"))
		if time.Until(old.Own().Expires) < 364*24*time.Hour {
			t.Fatal(old.Own().Expires)
		}
	})
}

func TestClockAheadCutsNoLine(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, withDesk(w, nil))
		b := w.box(2, "", county("county:1"), func(o *Options) {
			o.Clock = pki.Clock{Now: func() time.Time { return time.Now().Add(10 * year) }}
		})
		time.Sleep(time.Minute)
		noError(t, echo(t.Context(), b, 1, "echo"))
		dials := len(w.dialled("county:1"))
		time.Sleep(time.Hour)
		if n := len(w.dialled("county:1")) - dials; n > 1 {
			t.Fatalf("%d renewals in an hour", n)
		}
	})
}

// TestCertificatesAreRenewedInTime, the county's too, and shown to those
// who are connected.
func TestCertificatesAreRenewedInTime(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		old := time.Now().Add(-242 * 24 * time.Hour) // of 243
		c := w.box(1, "county:1", nil, func(o *Options) { withDesk(w, nil)(o); o.Credential = w.credential(1, old) })
		b := w.box(2, "", county("county:1"), func(o *Options) { o.Credential = w.credential(2, old) })
		time.Sleep(time.Hour)
		if left := time.Until(w.status(b, 1).Expires); left > 124*24*time.Hour {
			t.Fatalf("renewed early: %s", left)
		}
		time.Sleep(2 * 24 * time.Hour)
		for _, s := range []Status{w.status(b, 1), w.status(c, 2)} {
			if s.Route != Direct || time.Until(s.Expires) < year/2 {
				t.Fatalf("%+v", s)
			}
		}
	})
}

func TestRemovedBoxGetsNoCertificate(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, withDesk(w, nil))
		w.setMember(2, pki.Removed)
		old := w.credential(2, time.Now().Add(-2*year))
		expires := old.Own().Expires
		w.box(2, "", county("county:1"), func(o *Options) { o.Credential = old; trusting(w, o) })
		time.Sleep(3 * time.Minute)
		if old.Own().Expires != expires {
			t.Fatal("renewed")
		}
	})
}

// TestJoinAtTheListener: real TCP, from the token to the first stream.
func TestJoinAtTheListener(t *testing.T) {
	before := runtime.NumGoroutine()
	w := newWorld(t)
	tcp, err := net.Listen("tcp", "127.0.0.1:0")
	noError(t, err)
	address := tcp.Addr().String()
	c := w.box(1, "", []Target{{Origin: originOf(2)}}, func(o *Options) {
		withDesk(w, nil)(o)
		o.Listener, o.Dial = tcp, nil
	})
	token, err := c.o.Desk.Invitations.Issue("330681102", []string{address}, 0, time.Now())
	noError(t, err)
	conn, err := net.Dial("tcp", token.Addresses[0])
	noError(t, err)
	g, err := pki.Join(t.Context(), conn, token, keyOf(2), nil)
	noError(t, err)
	cred, err := pki.NewCredential(filepath.Join(t.TempDir(), "c.pem"), keyOf(2), g.Root, g.Certificate)
	noError(t, err)
	b := w.box(2, "", county(address), func(o *Options) { o.Credential, o.Dial, o.Network = cred, nil, nil })
	until(t, "not connected", func() bool { return w.status(b, 1).Route == Direct && w.status(c, 2).Route == Direct })
	noError(t, echo(t.Context(), b, 1, "echo"))
	noError(t, echo(t.Context(), c, 2, "control"))

	// A removal is read even by a box that is sending.
	s, err := b.Open(t.Context(), originOf(1), "echo")
	noError(t, err)
	go s.Write(noise(8 << 20))
	w.setMember(2, pki.Removed)
	c.Recheck()
	_, err = io.Copy(io.Discard, s)
	is(t, err, pki.Removed)
	noError(t, b.Close())
	noError(t, c.Close())
	until(t, "goroutines are left", func() bool { return runtime.NumGoroutine() <= before })
}

// until waits for what happens in real time.
func until(t *testing.T, otherwise string, done func() bool) {
	t.Helper()
	for start := time.Now(); !done(); time.Sleep(10 * time.Millisecond) {
		if time.Since(start) > 10*time.Second {
			t.Fatal(otherwise)
		}
	}
}

func TestListenerIsLimited(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		l := w.box(1, "county:1", nil, nil)
		for range greetingsAtOnce + 5 {
			_, far, wi := connect(shape{})
			w.wires = append(w.wires, wi)
			l.o.Listener.(*listener).conns <- far
		}
		synctest.Wait()
		greeting := func() int {
			l.mu.Lock()
			defer l.mu.Unlock()
			return l.incoming
		}
		if n := greeting(); n != greetingsAtOnce {
			t.Fatalf("%d greet at once", n)
		}
		time.Sleep(greetingTime + probeTime + 10*time.Second)
		if n := greeting(); n != 0 {
			t.Fatalf("%d strangers are still waited for", n)
		}
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		noError(t, echo(t.Context(), b, 1, "echo"))
	})
}

func TestClockOffsetIsMeasured(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.line = shape{delay: 20 * time.Millisecond}
		c := w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), func(o *Options) { o.Clock.Now = func() time.Time { return time.Now().Add(time.Hour) } })
		time.Sleep(time.Second)
		if s, r := w.status(b, 1), w.status(c, 2); (s.Offset+time.Hour).Abs() > time.Second || (r.Offset-time.Hour).Abs() > time.Second ||
			r.RTT < 40*time.Millisecond {
			t.Fatalf("%s, %s, %s", s.Offset, r.Offset, r.RTT)
		}
	})
	for _, g := range []greeting{{Offset: 1 << 62, Trip: -1 << 63}, {Offset: -1 << 63, Trip: 1<<63 - 1}} {
		if micros(g.Offset)/time.Microsecond == 0 || micros(g.Trip)/time.Microsecond == 0 {
			t.Fatal("an absurd offset overflows")
		}
	}
	// The peer's clock is an hour ahead; each way takes 10 ms.
	if offset, trip := offsetOf(0, 3_600_010_000, 3_600_010_500, 20_500); offset != time.Hour || trip != 20*time.Millisecond {
		t.Fatalf("%s %s", offset, trip)
	}
}

func TestClose(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c := w.box(1, "county:1", nil, nil)
		b := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		conn, err := b.Open(t.Context(), originOf(1), "echo")
		noError(t, err)
		noError(t, c.Close())
		noError(t, c.Close())
		if _, err := conn.Read(make([]byte, 1)); err == nil {
			t.Fatal("a stream outlives its link")
		}
		_, err = c.Open(t.Context(), originOf(2), "echo")
		if err == nil {
			t.Fatal("a closed link opens streams")
		}
	})
}

// TestHeldLines: the box is away for everybody, whoever dials, and back when
// it wants to be.
func TestHeldLines(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c := w.box(1, "county:1", nil, nil)
		b := w.box(2, "town:1", county("county:1"), nil)
		w.box(3, "", []Target{{Origin: originOf(2), Addresses: []string{"town:1"}}}, nil)
		time.Sleep(time.Second)
		noError(t, echo(t.Context(), c, 2, "echo"))
		b.Hold(true)
		time.Sleep(5 * time.Minute)
		for _, s := range b.Peers() {
			if s.Route == Direct {
				t.Errorf("%s is connected", s.Organisation)
			}
		}
		_, err := c.Open(t.Context(), originOf(2), "echo")
		is(t, err, pki.NoRoute)
		b.Hold(false)
		time.Sleep(time.Second)
		noError(t, echo(t.Context(), c, 2, "echo"))
	})
}
