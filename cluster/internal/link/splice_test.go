package link

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

func forwarding(o *Options) { o.Forward = true }

// townships 2 and 3 know each other and cannot dial each other.
func townships(w *world, hub func(*Options)) (c, a, b *Link) {
	c = w.box(1, "county:1", nil, hub)
	a = w.box(2, "", append(county("county:1"), Target{Origin: originOf(3)}), nil)
	b = w.box(3, "", append(county("county:1"), Target{Origin: originOf(2)}), nil)
	time.Sleep(time.Second)
	return c, a, b
}

func TestTownshipsSpeakThroughTheHub(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.line = shape{delay: 20 * time.Millisecond}
		c, a, b := townships(w, forwarding)
		if s := w.status(a, 3); s.Route != ThroughHub {
			t.Fatalf("%+v", s)
		}
		noError(t, echo(t.Context(), a, 3, "echo"))
		noError(t, echo(t.Context(), b, 2, "echo")) // over the same connection
		s, r := w.status(a, 3), w.status(b, 2)
		if s.Route != ThroughHub || r.Route != ThroughHub || !s.Dialled || r.Dialled || s.RTT < 80*time.Millisecond ||
			s.Organisation != "330681103" ||
			s.Hello.Build != "build-3" {
			t.Fatalf("%+v\n%+v", s, r)
		}
		time.Sleep(spliceIdle + 2*pingEach)
		c.mu.Lock()
		carried := c.splices
		c.mu.Unlock()
		if s := w.status(a, 3); s.Route != ThroughHub || carried != 0 {
			t.Fatalf("an idle splice stays: %d, %+v", carried, s)
		}
		noError(t, echo(t.Context(), a, 3, "echo"))
		if len(w.dialled("county:1")) != 2 {
			t.Fatal("somebody was cut off")
		}
	})
}

func TestNoRouteThroughTheHub(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		_, a, b := townships(w, forwarding)
		noError(t, b.Close())
		time.Sleep(time.Second)
		_, err := a.Open(t.Context(), originOf(3), "echo")
		is(t, err, pki.NoRoute)
		if s := w.status(a, 3); s.Route != Lost || s.Err == nil {
			t.Fatalf("%+v", s)
		}
		_, err = a.Open(t.Context(), originOf(4), "echo") // nobody of the county
		is(t, err, pki.NoRoute)
	})
	inTime(t, func(t *testing.T, w *world) {
		_, a, _ := townships(w, nil) // a hub that does not forward
		_, err := a.Open(t.Context(), originOf(3), "echo")
		is(t, err, pki.NoService)
	})
	inTime(t, func(t *testing.T, w *world) { // without any hub
		a := w.box(2, "", []Target{{Origin: originOf(3)}}, nil)
		if s := w.status(a, 3); s.Route != NoneByDesign {
			t.Fatalf("%+v", s)
		}
		c := w.box(1, "county:1", []Target{{Origin: originOf(3)}}, nil)
		if s := w.status(c, 3); s.Route != Lost { // it should have called
			t.Fatalf("%+v", s)
		}
	})
}

// TestRemovedBoxCannotBeSpliced: the township that heard of the removal
// refuses although the hub still carries.
func TestRemovedBoxCannotBeSpliced(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, forwarding)
		a := w.box(2, "", county("county:1"), func(o *Options) { trusting(w, o) })
		b := w.box(3, "", county("county:1"), func(o *Options) {
			o.Admit = func(h envelope.Hash) error {
				if h == originOf(2) {
					return pki.Removed
				}
				return nil
			}
		})
		time.Sleep(time.Second)
		_, err := a.Open(t.Context(), originOf(3), "echo")
		is(t, err, pki.Removed)
		_, err = b.Open(t.Context(), originOf(2), "echo")
		is(t, err, pki.Removed)
	})
}

// TestHubCannotSpeakForAnother: a hub that answers itself is found out by
// its certificate, and so is one that holds another's certificate without
// the key.
func TestHubCannotSpeakForAnother(t *testing.T) {
	for name, certificate := range map[string]func(w *world) tls.Certificate{
		"own": func(w *world) tls.Certificate { return *w.credential(1, time.Now()).TLS() },
		"another's": func(w *world) tls.Certificate {
			return tls.Certificate{Certificate: w.credential(3, time.Now()).TLS().Certificate, PrivateKey: keyOf(1)}
		},
	} {
		t.Run(name, func(t *testing.T) {
			inTime(t, func(t *testing.T, w *world) {
				heard := make(chan []byte, 1)
				c := w.box(1, "county:1", nil, nil) // does not forward by itself
				c.Handle(spliceService+Addr(originOf(3)).String(), func(_ envelope.Hash, conn net.Conn) {
					inner := tls.Server(
						conn,
						&tls.Config{
							ClientAuth:   tls.RequireAnyClientCert,
							NextProtos:   []string{Protocol},
							Certificates: []tls.Certificate{certificate(w)},
						},
					)
					b, _ := io.ReadAll(inner)
					heard <- b
				})
				w.setMember(3, nil)
				a := w.box(2, "", append(county("county:1"), Target{Origin: originOf(3)}), nil)
				time.Sleep(time.Second)
				if _, err := a.Open(t.Context(), originOf(3), "echo"); !errors.Is(err, pki.NoRoute) {
					t.Fatalf("the hub spoke as another box: %v", err)
				}
				if b := <-heard; len(b) > 0 {
					t.Fatalf("the township told it %q", b)
				}
			})
		})
	}
}

func TestDirectConnectionReplacesTheSplice(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, forwarding)
		b := w.box(3, "b:1", county("county:1"), nil)
		plug := w.unplug("b:1")
		a := w.box(2, "", append(county("county:1"), Target{Origin: originOf(3), Addresses: []string{"b:1"}}), nil)
		time.Sleep(5 * time.Second)
		noError(t, echo(t.Context(), a, 3, "echo"))
		if w.status(a, 3).Route != ThroughHub {
			t.Fatal("not through the hub")
		}
		long, err := a.Open(t.Context(), originOf(3), "echo")
		noError(t, err)
		plug()
		a.Nudge()
		time.Sleep(10 * time.Minute)
		_, err = long.Write([]byte("x")) // what began through the hub ends there
		noError(t, err)
		_, err = io.ReadFull(long, make([]byte, 1))
		noError(t, err)
		noError(t, long.Close())
		time.Sleep(2 * pingEach)
		for _, l := range []*Link{a, b} {
			l.mu.Lock()
			if len(l.all) != 2 {
				t.Errorf("%d connections", len(l.all))
			}
			l.mu.Unlock()
		}
		for range 3 {
			if w.status(a, 3).Route != Direct || w.status(b, 2).Route != Direct {
				t.Fatal("not direct")
			}
			noError(t, echo(t.Context(), a, 3, "echo"))
			time.Sleep(time.Hour)
		}
	})
}

// TestBothSpliceAtOnce: two townships that look for each other in the same
// moment end with one connection, and both get their stream.
func TestBothSpliceAtOnce(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.line = shape{delay: 20 * time.Millisecond}
		_, a, b := townships(w, forwarding)
		errs := make(chan error)
		go func() { errs <- echo(t.Context(), b, 2, "echo") }()
		first := echo(t.Context(), a, 3, "echo")
		second := <-errs
		if first != nil || second != nil {
			t.Fatalf("%v, %v", first, second)
		}
		noError(t, echo(t.Context(), a, 3, "echo"))
		noError(t, echo(t.Context(), b, 2, "echo"))
		if w.status(a, 3).Dialled == w.status(b, 2).Dialled {
			t.Fatal("two connections")
		}
	})
}

func TestSplicesAreLimited(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c, a, _ := townships(w, forwarding)
		c.mu.Lock()
		c.splices = splicesAtOnce
		c.mu.Unlock()
		_, err := a.Open(t.Context(), originOf(3), "echo")
		is(t, err, pki.TooMany)
		c.mu.Lock()
		c.splices = 0
		c.mu.Unlock()
		noError(t, echo(t.Context(), a, 3, "echo"))
	})
}

// TestJoinIsNotServedThroughAHub: certificates are given at the county's
// port alone.
func TestJoinIsNotServedThroughAHub(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		w.box(1, "county:1", nil, forwarding)
		desk := w.box(3, "", county("county:1"), withDesk(w, nil))
		a := w.box(2, "", county("county:1"), nil)
		time.Sleep(time.Second)
		token, err := desk.o.Desk.Invitations.Issue("1", []string{"county:1"}, 0, time.Now())
		noError(t, err)
		s, err := a.direct(originOf(1)).open(a.self, spliceService+Addr(originOf(3)).String())
		noError(t, err)
		if _, err := pki.Join(t.Context(), s, token, keyOf(4), nil); !strings.Contains(fmt.Sprint(err), "no application protocol") {
			t.Fatalf("joined through a hub: %v", err)
		}
	})
}

// engineAddress stands for the engine's type of address.
type engineAddress string

// engineTransport is what hashicorp/raft asks of a stream layer.
type engineTransport interface {
	net.Listener
	Dial(address engineAddress, timeout time.Duration) (net.Conn, error)
}

var _ engineTransport = (*StreamLayer[engineAddress])(nil)

func TestStreamLayerOfTheEngine(t *testing.T) {
	inTime(t, func(t *testing.T, w *world) {
		c, a, _ := townships(w, forwarding)
		county, township := Raft[engineAddress](c), Raft[engineAddress](a)
		go func() {
			for {
				conn, err := county.Accept()
				if err != nil {
					return
				}
				go func() {
					defer conn.Close()
					io.Copy(conn, conn)
				}()
			}
		}()
		address := engineAddress(county.Addr().String())
		conn, err := township.Dial(address, 5*time.Second)
		noError(t, err)
		conn.SetDeadline(time.Now().Add(time.Second))
		_, err = conn.Write([]byte("append"))
		noError(t, err)
		b := make([]byte, 6)
		_, err = io.ReadFull(conn, b)
		noError(t, err)
		if conn.RemoteAddr().String() != string(address) || conn.LocalAddr().String() != township.Addr().String() {
			t.Fatal("addresses")
		}
		noError(t, conn.Close())

		// The follower cannot be dialled; the leader reaches it all the same.
		back := make(chan error)
		go func() {
			conn, err := township.Accept()
			if err == nil {
				conn.Close()
			}
			back <- err
		}()
		conn, err = county.Dial(engineAddress(township.Addr().String()), 5*time.Second)
		noError(t, err)
		noError(t, <-back)
		noError(t, conn.Close())

		for _, bad := range []engineAddress{"", "10.0.0.1:7443", engineAddress(Addr(originOf(9)).String())} {
			if conn, err := township.Dial(bad, time.Second); err == nil {
				t.Fatalf("%q was dialled: %v", bad, conn)
			}
		}
		// What the engine does not close ends with the link.
		left, err := county.Dial(engineAddress(Addr(originOf(2)).String()), time.Second)
		noError(t, err)
		open, err := township.Accept()
		noError(t, err)
		noError(t, a.Close())
		if _, err := left.Read(make([]byte, 1)); err == nil || open == nil {
			t.Fatal("a stream outlives its link")
		}
		if _, err := township.Accept(); err == nil {
			t.Fatal("accepts after the link was closed")
		}
		noError(t, county.Close())
		if _, err := county.Accept(); err == nil {
			t.Fatal("accepts after Close")
		}
		time.Sleep(time.Second)
		noError(t, echo(t.Context(), c, 3, "echo")) // the link stays
	})
}
