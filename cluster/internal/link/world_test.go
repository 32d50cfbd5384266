package link

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

var countyID = [16]byte{1, 2, 3}

const year = 365 * 24 * time.Hour

func keyOf(n byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{n}, ed25519.SeedSize))
}

func originOf(n byte) envelope.Hash { return envelope.Sum(pki.PublicKey(keyOf(n))) }

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// world is a county in memory: addresses lead to listeners over lines that
// a test shapes and cuts.
type world struct {
	t         *testing.T
	dir       string
	authority *pki.Authority
	mu        sync.Mutex
	members   map[envelope.Hash]error
	listeners map[string]*listener
	dials     map[string][]time.Time
	line      shape
	wires     []*wire
}

// shape is what a line does: bytes per second each way, delay, and what
// the kernel holds. Zero is a wire without limits.
type shape struct {
	rate   int
	delay  time.Duration
	buffer int
}

func newWorld(t *testing.T) *world {
	dir := t.TempDir()
	a, err := pki.CreateAuthority(filepath.Join(dir, "authority"), pki.Key{1}, countyID, time.Now())
	noError(t, err)
	return &world{
		t:         t,
		dir:       dir,
		authority: a,
		members:   map[envelope.Hash]error{},
		listeners: map[string]*listener{},
		dials:     map[string][]time.Time{},
	}
}

func (w *world) admit(o envelope.Hash) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err, ok := w.members[o]; ok {
		return err
	}
	return pki.Unknown
}

func (w *world) setMember(n byte, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.members[originOf(n)] = err
}

func (w *world) credential(n byte, at time.Time) *pki.Credential {
	der, err := w.authority.Issue(pki.PublicKey(keyOf(n)), fmt.Sprintf("3306811%02d", n), at)
	noError(w.t, err)
	c, err := pki.NewCredential(filepath.Join(w.dir, fmt.Sprintf("%d-%d.pem", n, len(w.listeners))), keyOf(n), w.authority.Root(), der)
	noError(w.t, err)
	return c
}

// box starts box n; change may alter its options. An address makes it one
// that can be dialled.
func (w *world) box(n byte, address string, targets []Target, change func(*Options)) *Link {
	w.mu.Lock()
	if _, set := w.members[originOf(n)]; !set {
		w.members[originOf(n)] = nil
	}
	w.mu.Unlock()
	o := Options{Credential: w.credential(n, time.Now()), Admit: w.admit, Targets: func() []Target { return targets },
		Hello: func() Hello {
			return Hello{Cluster: countyID, Generation: 1, Build: fmt.Sprint("build-", n), Applied: uint64(n), Promises: []byte{n}}
		},
		Dial:    w.dial,
		Network: func() string { return "" }, Log: slog.New(slog.DiscardHandler)}
	if address != "" {
		o.Listener = w.listen(address)
	}
	if change != nil {
		change(&o)
	}
	l, err := New(o)
	noError(w.t, err)
	l.Handle("echo", func(_ envelope.Hash, c net.Conn) { io.Copy(c, c) })
	l.Handle("control", func(_ envelope.Hash, c net.Conn) { io.Copy(c, c) })
	l.Handle("blobs", func(_ envelope.Hash, c net.Conn) { io.Copy(io.Discard, c) })
	w.t.Cleanup(func() { l.Close() })
	return l
}

func county(address string) []Target {
	return []Target{{Origin: originOf(1), Addresses: []string{address}, Hub: true}}
}

type listener struct {
	w       *world
	address string
	conns   chan net.Conn
	done    chan struct{}
	once    sync.Once
}

func (w *world) listen(address string) *listener {
	l := &listener{w: w, address: address, conns: make(chan net.Conn), done: make(chan struct{})}
	w.mu.Lock()
	w.listeners[address] = l
	w.mu.Unlock()
	return l
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.done:
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error {
	l.once.Do(func() { close(l.done) })
	return nil
}

func (l *listener) Addr() net.Addr { return name(l.address) }

type name string

func (name) Network() string  { return "memory" }
func (n name) String() string { return string(n) }

func (w *world) dial(ctx context.Context, address string) (net.Conn, error) {
	w.mu.Lock()
	l := w.listeners[address]
	w.dials[address] = append(w.dials[address], time.Now())
	line := w.line
	w.mu.Unlock()
	if l == nil {
		return nil, errors.New("no route to host")
	}
	near, far, wi := connect(line)
	w.mu.Lock()
	w.wires = append(w.wires, wi)
	w.mu.Unlock()
	select {
	case l.conns <- far:
		return near, nil
	case <-l.done:
	case <-ctx.Done():
	}
	near.Close()
	far.Close()
	return nil, errors.New("connection refused")
}

// dialled gives when an address was dialled.
func (w *world) dialled(address string) []time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.dials[address])
}

func (w *world) eachWire(f func(*wire)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, wi := range w.wires {
		f(wi)
	}
}

// unplug takes listeners away and breaks every wire.
func (w *world) unplug(address string) (plug func()) {
	w.mu.Lock()
	l := w.listeners[address]
	delete(w.listeners, address)
	w.mu.Unlock()
	w.eachWire(func(wi *wire) { wi.close() })
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.listeners[address] = l
	}
}

// wire is a line between two connections.
type wire struct {
	ends    [4]net.Conn
	hole    atomic.Bool // swallows everything without a word
	carried atomic.Int64
	packets atomic.Int64
}

func (wi *wire) close() {
	for _, c := range wi.ends {
		c.Close()
	}
}

const packet = 1460

func connect(s shape) (near, far net.Conn, wi *wire) {
	a1, a2 := net.Pipe()
	b1, b2 := net.Pipe()
	wi = &wire{ends: [4]net.Conn{a1, a2, b1, b2}}
	go wi.pump(a2, b2, s)
	go wi.pump(b2, a2, s)
	return a1, b1, wi
}

type parcel struct {
	b  []byte
	at time.Time
}

func (wi *wire) pump(from, to net.Conn, s shape) {
	defer func() {
		if !wi.hole.Load() {
			from.Close()
		}
	}()
	waiting := make(chan []byte, max(1, s.buffer/packet))
	flying := make(chan parcel, 1<<16)
	go func() {
		defer close(flying)
		for b := range waiting {
			if s.rate > 0 {
				time.Sleep(time.Duration(len(b)) * time.Second / time.Duration(s.rate))
			}
			flying <- parcel{b, time.Now().Add(s.delay)}
		}
	}()
	go func() {
		for p := range flying {
			time.Sleep(time.Until(p.at))
			if wi.hole.Load() {
				continue
			}
			if _, err := to.Write(p.b); err != nil {
				from.Close()
			}
		}
		if !wi.hole.Load() { // not even the end comes through
			to.Close()
		}
	}()
	defer close(waiting)
	for {
		b := make([]byte, packet)
		n, err := from.Read(b)
		if err != nil {
			return
		}
		wi.carried.Add(int64(n))
		wi.packets.Add(1)
		waiting <- b[:n]
	}
}

// inTime runs a test whose clock is virtual; goroutines that are left
// over at its end fail it.
func inTime(t *testing.T, f func(t *testing.T, w *world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		t.Cleanup(func() {
			w.eachWire(func(wi *wire) { wi.close() })
			time.Sleep(time.Minute) // what the lines still carry
		})
		f(t, w)
	})
}

func (w *world) status(l *Link, n byte) Status {
	for _, s := range l.Peers() {
		if s.Origin == originOf(n) {
			return s
		}
	}
	w.t.Helper()
	w.t.Fatalf("box %d is not among the peers", n)
	return Status{}
}

// echo says something to a box and hears it back.
func echo(ctx context.Context, l *Link, n byte, service string) error {
	c, err := l.Open(ctx, originOf(n), service)
	if err != nil {
		return err
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(20 * time.Second))
	said := []byte("不出镇街")
	if _, err := c.Write(said); err != nil {
		return err
	}
	heard := make([]byte, len(said))
	if _, err := io.ReadFull(c, heard); err != nil {
		return err
	}
	if !bytes.Equal(said, heard) {
		return fmt.Errorf("heard %q", heard)
	}
	return nil
}

func is(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) || want == nil && err != nil {
		t.Fatalf("%v, want %v", err, want)
	}
}
