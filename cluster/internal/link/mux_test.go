package link

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"flag"

	"github.com/fengqiao/fengqiao/cluster/internal/pki"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

var update = flag.Bool("update", false, "write golden files that are missing")

// pair is two ends of a connection over a line; serve gets what the second
// end's peer opens.
func pair(t *testing.T, s shape, serve func(*Stream)) (*mux, *mux, *wire) {
	a, b, wi := connect(s)
	near := newMux(a, true, 2*s.delay, func(s *Stream) { go serve(s) })
	far := newMux(b, false, 2*s.delay, func(s *Stream) { go serve(s) })
	near.start()
	far.start()
	t.Cleanup(func() {
		near.fail(io.EOF)
		far.fail(io.EOF)
		near.wait()
		far.wait()
		wi.close()
		time.Sleep(time.Minute)
	})
	return near, far, wi
}

func noise(n int) []byte {
	b := make([]byte, n)
	r := rand.NewChaCha8([32]byte{1})
	r.Read(b)
	return b
}

func TestStreamsCarryEverythingBothWays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, _ := pair(t, shape{delay: time.Millisecond}, func(s *Stream) {
			io.Copy(s, s)
			s.Close()
		})
		said := append(bytes.Repeat([]byte("古镇调解"), 80_000), noise(1<<20)...)
		errs := make(chan error)
		for i := range 10 {
			m, service := near, "echo"
			if i%2 == 0 {
				m = far
			}
			if i%3 == 0 {
				service = "chunks"
			}
			go func() {
				s, err := m.open(service)
				if err != nil {
					errs <- err
					return
				}
				go func() {
					s.Write(said)
					s.CloseWrite()
				}()
				heard, err := io.ReadAll(s)
				if err == nil && !bytes.Equal(heard, said) {
					err = errors.New("something else came back")
				}
				s.Close()
				errs <- err
			}()
		}
		for range 10 {
			noError(t, <-errs)
		}
		time.Sleep(time.Second)
		for _, m := range []*mux{near, far} {
			if len(m.streams) != 0 || m.theirs != 0 {
				t.Fatalf("%d streams are left", len(m.streams))
			}
		}
	})
}

func TestEndsOfStreams(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		got := make(chan *Stream, 1)
		near, _, _ := pair(t, shape{}, func(s *Stream) { got <- s })
		open := func() (*Stream, *Stream) {
			s, err := near.open("echo")
			noError(t, err)
			return s, <-got
		}
		b := make([]byte, 10)

		s, r := open()
		s.Write([]byte("last"))
		s.Close()
		n, err := r.Read(b)
		if string(b[:n]) != "last" || err != nil {
			t.Fatalf("%q %v", b[:n], err)
		}
		_, err = r.Read(b)
		is(t, err, io.EOF)
		_, err = s.Read(b)
		is(t, err, net.ErrClosed)
		_, err = s.Write(b)
		is(t, err, net.ErrClosed)
		r.Write(b) // nobody reads it
		time.Sleep(time.Second)
		_, err = r.Write(b)
		is(t, err, io.ErrClosedPipe)

		s, r = open()
		r.refuse(pki.TooMany)
		_, err = s.Read(b)
		is(t, err, pki.TooMany)
		_, err = s.Write(b)
		is(t, err, pki.TooMany)

		s, r = open()
		s.SetReadDeadline(time.Now().Add(time.Second))
		start := time.Now()
		_, err = s.Read(b)
		is(t, err, os.ErrDeadlineExceeded)
		if time.Since(start) != time.Second {
			t.Fatal(time.Since(start))
		}
		s.SetReadDeadline(time.Time{})
		go r.Write([]byte("x"))
		n, err = s.Read(b)
		if n != 1 || err != nil {
			t.Fatal(n, err)
		}
		s.SetWriteDeadline(time.Now().Add(time.Second))
		n, err = s.Write(make([]byte, 2*window)) // nobody reads
		is(t, err, os.ErrDeadlineExceeded)
		if n != window {
			t.Fatalf("%d bytes without credit", n)
		}

		s, r = open()
		time.AfterFunc(time.Second, func() { s.Close() })
		_, err = s.Read(b) // unblocked by its own Close
		is(t, err, net.ErrClosed)
		_ = r
	})
}

// TestBrokenConnectionIsNoEnd: a stream that was cut is not one that ended.
func TestBrokenConnectionIsNoEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, wi := pair(t, shape{}, func(s *Stream) { s.Write([]byte("half")) })
		s, err := near.open("echo")
		noError(t, err)
		synctest.Wait()
		wi.ends[1].Close() // which net.Pipe, like TLS, gives as EOF
		synctest.Wait()
		b, err := io.ReadAll(s)
		if string(b) != "half" || err == nil {
			t.Fatalf("%q %v", b, err)
		}
		_, err = near.open("echo")
		is(t, err, errEnded)
		_, err = far.ping(t.Context())
		is(t, err, far.err)
	})
}

func TestByeSaysWhy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, _ := pair(t, shape{rate: 1 << 20, delay: 10 * time.Millisecond}, func(*Stream) {})
		s, err := near.open("echo")
		noError(t, err)
		go io.Copy(s, rand.NewChaCha8([32]byte{})) // on its way when the other side ends
		time.Sleep(50 * time.Millisecond)
		far.bye(pki.Removed)
		_, err = s.Read(make([]byte, 1))
		is(t, err, pki.Removed)
		<-far.done
		is(t, far.err, pki.Removed)
	})
	synctest.Test(t, func(t *testing.T) { // over a line that takes nothing
		a, b := net.Pipe()
		m := newMux(a, true, 0, func(*Stream) {})
		m.start()
		start := time.Now()
		m.bye(pki.Removed)
		m.wait()
		if time.Since(start) != flushTime {
			t.Fatalf("%s", time.Since(start))
		}
		b.Close()
	})
}

// TestUrgentGoesFirst: whatever waits, the next frame is of the most urgent
// class.
func TestUrgentGoesFirst(t *testing.T) {
	m := newMux(nil, true, 0, nil)
	for _, service := range []string{"blobs", "order", "control"} {
		s := newStream(m, uint32(2*len(m.streams)+1), service, false)
		m.put(s.class, frame{kind: frameData, payload: []byte(service), owner: s})
	}
	b, _ := m.gather(nil)
	at := func(s string) int { return bytes.Index(b, []byte(s)) }
	if at("control") < 0 || at("control") > at("order") || at("order") > at("blobs") {
		t.Fatalf("%q", b)
	}
	for service, want := range map[string]class{"raft": urgent, "control": urgent, "chunks": bulk, "blobs": bulk, "history": bulk,
		"relay": bulk, "order": normal} {
		if classOf(service) != want {
			t.Fatalf("%s is of class %d", service, classOf(service))
		}
	}
}

// TestStreamsOfAClassTakeTurns: a heartbeat does not wait for all that
// another urgent stream has to say, and bulk comes in small pieces.
func TestStreamsOfAClassTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMux(nopCloser{}, true, 0, nil)
		send := func(service string, b []byte) {
			s, err := m.open(service)
			noError(t, err)
			go s.Write(b)
			synctest.Wait()
		}
		send("raft", noise(200<<10))
		send("raft", []byte("heartbeat"))
		before := 0
		for {
			b, _ := m.gather(nil)
			if bytes.Contains(b, []byte("heartbeat")) {
				break
			}
			before += len(b)
			synctest.Wait()
		}
		if before > maxQueued*(maxPayload+frameHead)+100 {
			t.Fatalf("a heartbeat waits for %d bytes", before)
		}
		m.fail(errEnded)
		synctest.Wait()

		m = newMux(nopCloser{}, true, 0, nil)
		send("chunks", noise(200<<10))
		for range 3 {
			if b, _ := m.gather(nil); len(b) > bulkChunk+100 {
				t.Fatalf("%d bytes of bulk at once", len(b))
			}
			m.pace.reopen()
		}
		m.fail(errEnded)
		synctest.Wait()
	})
}

type nopCloser struct{ io.ReadWriter }

func (nopCloser) Close() error { return nil }

// TestNothingBeginsOnAnEndedConnection: the reader may still hold frames.
func TestNothingBeginsOnAnEndedConnection(t *testing.T) {
	m := newMux(nopCloser{}, false, 0, func(*Stream) { t.Fatal("a stream") })
	m.bye(pki.Removed)
	is(t, m.take(frame{kind: frameOpen, stream: 1, payload: []byte("echo")}), nil)
	_, err := m.open("echo")
	is(t, err, pki.Removed)
	m.fail(io.EOF)
	is(t, m.take(frame{kind: frameOpen, stream: 1, payload: []byte("echo")}), pki.Removed)
	if len(m.streams) > 0 {
		t.Fatal("a stream that nobody ends")
	}
}

// TestBulkLeavesTheLineToHeartbeats: a transfer over 1 Mbit/s with a
// kernel that holds a quarter megabyte. A heartbeat on a stream of its own
// comes back within the time of a burst or two, and the transfer gets what
// it is allowed.
func TestBulkLeavesTheLineToHeartbeats(t *testing.T) {
	random := scale.Rand(t)
	for _, line := range []shape{
		{rate: 1_000_000 / 8, delay: 25 * time.Millisecond, buffer: 256 << 10},
		{rate: 20_000_000 / 8, delay: 25 * time.Millisecond, buffer: 256 << 10},
		{rate: 64_000 / 8, delay: 100 * time.Millisecond, buffer: 64 << 10},
	} {
		synctest.Test(t, func(t *testing.T) {
			near, _, wi := pair(t, line, func(s *Stream) {
				if s.service == raftService {
					io.Copy(s, s)
				} else {
					io.Copy(io.Discard, s)
				}
				s.Close()
			})
			junk := noise(1 << 20)
			for _, service := range []string{"blobs", "chunks", "history"} {
				go func() {
					s, err := near.open(service)
					for err == nil {
						_, err = s.Write(junk)
					}
				}()
			}
			time.Sleep(20 * time.Second) // until it has measured
			heartbeat, err := near.open(raftService)
			noError(t, err)
			before, start := wi.carried.Load(), time.Now()
			var worst time.Duration
			b := make([]byte, 100)
			for range 60 {
				sent := time.Now()
				_, err := heartbeat.Write(b)
				noError(t, err)
				_, err = io.ReadFull(heartbeat, b)
				noError(t, err)
				worst = max(worst, time.Since(sent)-2*line.delay)
				time.Sleep(500*time.Millisecond + time.Duration(random.IntN(100))*time.Millisecond)
			}
			share := float64(wi.carried.Load()-before) / time.Since(start).Seconds() / float64(line.rate)
			t.Logf("%d bytes/s: a heartbeat waited at most %s, bulk took %.0f %%", line.rate, worst, 100*share)
			// Two chunks and their frames at the slowest, or a burst.
			limit := max(150*time.Millisecond, time.Duration(3*bulkChunk)*time.Second/time.Duration(line.rate))
			if worst > limit || share > 0.55 || share < 0.3 {
				t.Fatalf("limit %s", limit)
			}
		})
	}
}

func TestBulkFollowsALineThatChanges(t *testing.T) {
	p := pacer{burst: bulkChunk, rtt: 10 * time.Millisecond}
	synctest.Test(t, func(t *testing.T) {
		run := func(rate int) (pause time.Duration) {
			for range 20 {
				for !p.sent(bulkChunk, false) {
				}
				if p.open() {
					t.Fatal("a burst without end")
				}
				took := time.Duration(p.inBurst) * time.Second / time.Duration(rate)
				time.Sleep(took + p.rtt)
				answered := time.Now()
				done := make(chan struct{})
				p.answered(func() { p.reopen(); close(done) })
				<-done
				pause = time.Since(answered)
				if want := max(0, took-p.rtt); (pause - want).Abs() > time.Millisecond {
					t.Fatalf("a pause of %s after %s", pause, took)
				}
			}
			return pause
		}
		run(10 << 20)
		if p.burst < 900<<10 || p.burst > 1100<<10 {
			t.Fatalf("%d bytes a burst", p.burst)
		}
		run(100 << 10)
		if p.burst < 9<<10 || p.burst > 11<<10 {
			t.Fatalf("%d bytes a burst", p.burst)
		}
	})
	p.rtt = 10 * time.Millisecond
	p.trip(500 * time.Millisecond)
	if p.rtt > 50*time.Millisecond {
		t.Fatal("one slow answer is a slow line")
	}
	p.trip(5 * time.Millisecond)
	if p.rtt != 5*time.Millisecond {
		t.Fatal("a shorter way is not noticed")
	}
}

func TestCompressionWhereItPays(t *testing.T) {
	text := bytes.Repeat([]byte(`{"kind":"mediation","organisation":"330681109"}`), 400)[:maxPayload]
	var p packer
	if f := p.pack("history", text); f.flags != flagZstd || len(f.payload) > maxPayload/10 {
		t.Fatalf("flags %d, %d bytes", f.flags, len(f.payload))
	}
	if f := p.pack(blobService, text); f.flags != 0 {
		t.Fatal("ciphertext is compressed")
	}
	tried := 0
	for range 1000 {
		if p.skip == 0 {
			tried++
		}
		if f := p.pack("history", noise(4096)); f.flags != 0 {
			t.Fatal("noise shrank")
		}
	}
	if tried > 12 {
		t.Fatalf("noise was tried %d times", tried)
	}
	for range maxSkip + 1 {
		p.pack("history", text)
	}
	if f := p.pack("history", text); f.flags != flagZstd {
		t.Fatal("given up for ever")
	}
	bomb := encoder.EncodeAll(make([]byte, maxPayload+1), nil)
	_, err := unpack(frame{flags: flagZstd, payload: bomb})
	is(t, err, pki.Malformed)
	_, err = unpack(frame{flags: 2})
	is(t, err, pki.Malformed)
}

// TestMalformedFramesEndTheConnection and nothing worse.
func TestMalformedFramesEndTheConnection(t *testing.T) {
	open := frame{kind: frameOpen, stream: 1, payload: []byte("echo")}
	data := frame{kind: frameData, stream: 1, payload: make([]byte, maxPayload)}
	for name, frames := range map[string][]frame{
		"unknown":          {{kind: 99}},
		"zero":             {{}},
		"own number":       {{kind: frameOpen, stream: 2, payload: []byte("echo")}},
		"twice":            {open, open},
		"no service":       {{kind: frameOpen, stream: 1}},
		"long service":     {{kind: frameOpen, stream: 1, payload: make([]byte, maxService+1)}},
		"long ping":        {{kind: framePing, payload: make([]byte, 9)}},
		"short bye":        {{kind: frameBye}},
		"too much data":    append([]frame{open}, slices.Repeat([]frame{data}, window/maxPayload+1)...),
		"data behind end":  {open, {kind: frameFin, stream: 1}, data},
		"too much credit":  {open, {kind: frameWindow, stream: 1, payload: []byte{0, 0, 0, 1}}},
		"negative credit":  {open, {kind: frameWindow, stream: 1, payload: []byte{255, 255, 255, 255}}},
		"not zstd":         {open, {kind: frameData, flags: flagZstd, stream: 1, payload: []byte("zstd?")}},
		"flags":            {open, {kind: frameData, flags: 128, stream: 1}},
		"an oversized one": {{kind: frameData, stream: 1, payload: make([]byte, maxPayload+1)}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a, b := net.Pipe()
				m := newMux(a, false, 0, func(*Stream) {})
				m.start()
				go io.Copy(io.Discard, b)
				for _, f := range frames {
					b.Write(f.append(nil))
				}
				synctest.Wait()
				if !m.ended() || !errors.Is(m.err, pki.Malformed) {
					t.Fatalf("%v", m.err)
				}
				m.wait()
				b.Close()
			})
		})
	}
}

func TestStreamsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far, _ := pair(t, shape{}, func(*Stream) {})
		var last *Stream
		for range maxStreams {
			s, err := near.open("echo")
			noError(t, err)
			last = s
		}
		_, err := near.open("echo")
		is(t, err, pki.TooMany)
		synctest.Wait()
		near.mu.Lock() // a side that does not count
		near.streams = map[uint32]*Stream{}
		near.mu.Unlock()
		s, err := near.open("echo")
		noError(t, err)
		_, err = s.Read(make([]byte, 1))
		is(t, err, pki.TooMany)
		if far.ended() || far.theirs != maxStreams || last == nil {
			t.Fatal("the connection suffers")
		}
		for _, service := range []string{"", strings.Repeat("x", maxService+1)} {
			_, err = near.open(service)
			is(t, err, pki.NoService)
		}
	})
}

// TestUnreadStreamHoldsNobodyUp and holds a window at most.
func TestUnreadStreamHoldsNobodyUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var unread *Stream
		near, _, _ := pair(t, shape{}, func(s *Stream) {
			if s.service == "silent" {
				unread = s
				return
			}
			io.Copy(s, s)
		})
		silent, err := near.open("silent")
		noError(t, err)
		go silent.Write(make([]byte, 4*window))
		synctest.Wait()
		if n := unread.received.Len(); n != window {
			t.Fatalf("%d bytes are held", n)
		}
		s, err := near.open("echo")
		noError(t, err)
		s.Write([]byte("x"))
		_, err = io.ReadFull(s, make([]byte, 1))
		noError(t, err)
		_, err = io.CopyN(io.Discard, unread, 4*window)
		noError(t, err)
		if unread.received.Cap() > bulkChunk {
			t.Fatal("an idle stream holds memory")
		}
	})
}

func TestPingEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, _, wi := pair(t, shape{}, func(*Stream) {})
		wi.hole.Store(true)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := near.ping(ctx)
		is(t, err, context.DeadlineExceeded)
		if len(near.pings) != 0 {
			t.Fatal("a ping is left")
		}
	})
}

func sampleGreeting() greeting {
	return greeting{
		Format: greetingFormat,
		Hello: Hello{
			Cluster:    countyID,
			Generation: 2,
			Build:      "1.4.0",
			Level:      3,
			MaxLevel:   4,
			Applied:    123456,
			Promises:   []byte{1, 2, 3},
		},
		Instance: [16]byte{0xaa, 15: 0xbb},
		Received: 1,
		Sent:     1_700_000_000_000_000,
	}
}

func TestGoldenBytes(t *testing.T) {
	var hello, refused bytes.Buffer
	noError(t, pki.Send(&hello, sampleGreeting()))
	noError(t, pki.Send(&refused, greeting{Format: greetingFormat, Reason: pki.Removed}))
	frames := frame{kind: frameOpen, stream: 3, payload: []byte("raft")}.append(nil)
	frames = frame{kind: frameData, flags: flagZstd, stream: 0x01020304, payload: []byte{9, 9}}.append(frames)
	frames = frame{kind: frameBye, payload: []byte{byte(pki.Removed)}}.append(frames)
	for name, got := range map[string][]byte{"hello-1.hex": hello.Bytes(), "refusal-1.hex": refused.Bytes(), "frames-1.hex": frames} {
		path := filepath.Join("testdata", name)
		want, err := os.ReadFile(path)
		if errors.Is(err, os.ErrNotExist) && *update {
			want, err = []byte(hex.EncodeToString(got)+"\n"), os.WriteFile(path, []byte(hex.EncodeToString(got)+"\n"), 0o644)
		}
		noError(t, err)
		if strings.TrimSpace(string(want)) != hex.EncodeToString(got) {
			t.Fatalf("%s: %x", name, got)
		}
	}
	var g greeting
	noError(t, pki.Receive(bytes.NewReader(hello.Bytes()), &g, maxHello))
	noError(t, g.check())
	if g.Hello.Applied != 123456 || g.Sent != sampleGreeting().Sent {
		t.Fatalf("%+v", g)
	}
	is(t, greeting{Format: 2}.check(), pki.OtherVersion)
	is(t, greeting{Format: 1, Reason: pki.Removed}.check(), pki.Removed)
	is(t, greeting{Format: 1, Hello: Hello{Build: strings.Repeat("x", maxBuild+1)}}.check(), pki.Malformed)
	is(t, greeting{Format: 1, Hello: Hello{Promises: make([]byte, maxPromises+1)}}.check(), pki.Malformed)
}

func FuzzGreeting(f *testing.F) {
	var b bytes.Buffer
	if err := pki.Send(&b, sampleGreeting()); err != nil {
		f.Fatal(err)
	}
	f.Add(b.Bytes())
	f.Fuzz(func(t *testing.T, b []byte) {
		var g greeting
		if pki.Receive(bytes.NewReader(b), &g, maxHello) == nil && g.check() == nil {
			var again bytes.Buffer
			if err := pki.Send(&again, g); err != nil {
				t.Fatal(err)
			}
			micros(g.Offset)
			offsetOf(g.Sent, g.Received, g.Offset, g.Trip)
		}
	})
}

// FuzzFrames: whatever comes, the connection ends or works, and no stream
// holds more than its window.
func FuzzFrames(f *testing.F) {
	seed := frame{kind: frameOpen, stream: 1, payload: []byte("raft")}.append(nil)
	for _, more := range []frame{{kind: frameData, stream: 1, payload: []byte("x")},
		{kind: frameWindow, stream: 1, payload: make([]byte, 4)},
		{kind: framePing, payload: make([]byte, 8)}, {kind: frameFin, stream: 1}, {kind: frameReset, stream: 1, payload: []byte{1}},
		{kind: frameBye, payload: []byte{4}}} {
		seed = more.append(seed)
	}
	f.Add(seed)
	f.Fuzz(func(t *testing.T, b []byte) {
		m := newMux(struct {
			io.Reader
			io.WriteCloser
		}{bytes.NewReader(b), nil}, false, 0, func(*Stream) {})
		if err := m.read(); err == nil {
			t.Fatal("no end")
		}
		if len(m.streams) > maxStreams || m.theirs < 0 {
			t.Fatalf("%d streams, %d of the other side", len(m.streams), m.theirs)
		}
		for _, s := range m.streams {
			if s.received.Len() > window || s.credit > window {
				t.Fatal("more than a window")
			}
		}
	})
}

func FuzzSpliceTarget(f *testing.F) {
	f.Add(spliceService + Addr(originOf(1)).String())
	f.Fuzz(func(t *testing.T, s string) {
		if h, ok := spliceTarget(s, spliceService); ok && !strings.EqualFold(s, spliceService+Addr(h).String()) {
			t.Fatalf("%q is %x", s, h)
		}
	})
}
