package link

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// class is how urgent a stream is. A frame of a lower class goes only when
// none of a higher one waits.
type class uint8

const (
	urgent class = iota // what keeps the county together: small and rare
	normal
	bulk // may take half of the line
	classes
)

// bulkServices fill a line for hours.
var bulkServices = map[string]bool{"backups": true,
	"chunks": true, blobService: true, "history": true, "relay": true, "window": true, "upgrade": true, "county-wide": true}

// urgentServices never wait behind others.
var urgentServices = map[string]bool{raftService: true, "control": true}

func classOf(service string) class {
	switch {
	case urgentServices[service]:
		return urgent
	case bulkServices[service]:
		return bulk
	}
	return normal
}

// A frame: type (1), flags (1), length of the payload (2), stream (4),
// payload; integers big-endian.
const (
	frameOpen   = 1 // service
	frameData   = 2 // flag 1: zstd
	frameWindow = 3 // credit (4)
	frameFin    = 4
	frameReset  = 5 // reason (1), zero when the stream was just closed
	framePing   = 6 // token (8)
	framePong   = 7 // token (8)
	frameBye    = 8 // reason (1); the connection ends

	flagZstd = 1

	frameHead  = 8
	maxPayload = 16 << 10  // bytes, also of what zstd makes of it
	bulkChunk  = 8 << 10   // an urgent frame waits for one of these
	writeSize  = 16 << 10  // frames gathered for one TLS record
	window     = 512 << 10 // that a stream may hold unread
	maxStreams = 1024      // that one side may have open
	maxService = 128       // bytes of a name
	maxQueued  = 2         // frames of one stream that wait, so that others of its class come between
	bulkQueued = 16        // the same of bulk: a burst ends where nothing waits, and one stream alone shall fill it
	flushTime  = 2 * time.Second
)

type frame struct {
	kind, flags byte
	stream      uint32
	payload     []byte
	owner       *Stream // whose queue it leaves; nil for the connection's own
}

func (f frame) append(b []byte) []byte {
	b = append(b, f.kind, f.flags)
	b = binary.BigEndian.AppendUint16(b, uint16(len(f.payload)))
	b = binary.BigEndian.AppendUint32(b, f.stream)
	return append(b, f.payload...)
}

// mux carries streams over one connection. One lock guards everything; it
// is never held while the connection is read or written.
type mux struct {
	conn   io.ReadWriteCloser
	accept func(*Stream) // a stream that the other side opened; called with mu held

	mu      sync.Mutex
	ready   sync.Cond // the writer waits here
	queues  [classes][]frame
	streams map[uint32]*Stream
	opened  uint32 // the last number that this side used
	theirs  int    // streams open that the other side opened
	pace    pacer
	pings   map[uint64]func() // called with mu held
	token   uint64
	heard   time.Time // when the last frame came
	spoken  bool      // somebody spoke, other than by pings, since fellSilent said so last
	speech  chan struct{}
	used    time.Time // when the last stream went
	err     error
	done    chan struct{} // closed with err
	parting *parting      // after bye
	tasks   sync.WaitGroup
}

// newMux starts with the round trip that the greeting took. The dialler's
// streams have odd numbers.
func newMux(conn io.ReadWriteCloser, dialled bool, rtt time.Duration, accept func(*Stream)) *mux {
	m := &mux{conn: conn, accept: accept, streams: map[uint32]*Stream{}, pings: map[uint64]func(){},
		heard: time.Now(), used: time.Now(), done: make(chan struct{}), speech: make(chan struct{}, 1),
		pace: pacer{burst: bulkChunk, rtt: rtt}}
	m.ready.L = &m.mu
	if dialled {
		m.opened = 1
	}
	return m
}

func (m *mux) start() {
	m.tasks.Go(func() { m.fail(m.write()) })
	m.tasks.Go(func() { m.fail(m.read()) })
}

// fail ends the connection and all its streams, once.
func (m *mux) fail(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.failLocked(err)
}

func (m *mux) failLocked(err error) {
	if m.err != nil {
		return
	}
	switch {
	case m.parting != nil:
		err = m.parting.err
		m.parting.limit.Stop()
	case errors.Is(err, io.EOF): // to a stream that would be its end
		err = errEnded
	}
	m.err = err
	m.breakAll(err)
	m.pace.stop()
	m.tasks.Go(func() { m.conn.Close() }) // may wait for a write that hangs
	close(m.done)
	m.ready.Broadcast()
}

func (m *mux) breakAll(err error) {
	for _, s := range m.streams {
		s.breakOff(err)
	}
	clear(m.streams)
	m.theirs = 0
}

var errEnded = fmt.Errorf("link: the connection ended: %w", io.ErrUnexpectedEOF)

// wait returns when nothing of the connection runs any more.
func (m *mux) wait() { <-m.done; m.tasks.Wait() }

// parting is the end of a connection after bye: the streams are broken, and
// the other side has a moment to read why. It closes first, for what it sent
// and nobody read would else reset the connection before it has read.
type parting struct {
	err   error
	limit *time.Timer
}

// bye ends all streams and tells the other side why the connection ends.
func (m *mux) bye(reason pki.Reason) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err != nil || m.parting != nil {
		return
	}
	err := closedFor(reason)
	m.breakAll(err)
	m.put(urgent, frame{kind: frameBye, payload: []byte{byte(reason)}})
	m.parting = &parting{err: err, limit: time.AfterFunc(flushTime, func() { m.fail(err) })}
}

func closedFor(reason pki.Reason) error {
	if reason == 0 {
		return errEnded
	}
	return reason
}

func (m *mux) put(c class, f frame) {
	m.queues[c] = append(m.queues[c], f)
	m.ready.Signal()
}

// next takes the frame that goes first, when there is one that may go.
func (m *mux) next() (frame, class, bool) {
	for c := range m.queues {
		if len(m.queues[c]) == 0 || class(c) == bulk && !m.pace.open() {
			continue
		}
		f := m.queues[c][0]
		m.queues[c] = m.queues[c][1:]
		if len(m.queues[c]) == 0 {
			m.queues[c] = nil
		}
		if f.owner != nil {
			f.owner.queued--
			f.owner.writable.Broadcast()
		}
		return f, class(c), true
	}
	return frame{}, 0, false
}

// gather waits for frames and gives the bytes of some: as many small ones
// as fit one TLS record, but of bulk one alone, so that nobody waits long.
func (m *mux) gather(b []byte) ([]byte, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for {
		if m.err != nil {
			return nil, false
		}
		for len(b) < writeSize {
			f, c, ok := m.next()
			if !ok {
				break
			}
			b = f.append(b)
			if f.kind == frameBye {
				return b, true
			}
			if c == bulk {
				return m.mark(b, len(f.payload)), false
			}
		}
		if len(b) > 0 {
			return b, false
		}
		m.ready.Wait()
	}
}

// mark ends a burst of bulk with a ping, whose answer says how long the
// line took.
func (m *mux) mark(b []byte, n int) []byte {
	if m.pace.sent(n, len(m.queues[bulk]) == 0) {
		token := m.newPing(func() { m.pace.answered(m.wakeWriter) })
		b = frame{kind: framePing, payload: token}.append(b)
	}
	return b
}

func (m *mux) wakeWriter() {
	m.mu.Lock()
	m.pace.reopen()
	m.ready.Signal()
	m.mu.Unlock()
}

func (m *mux) write() error {
	buffer := make([]byte, 0, writeSize+maxPayload+frameHead)
	for {
		b, last := m.gather(buffer[:0])
		if b == nil {
			return nil
		}
		if _, err := m.conn.Write(b); err != nil {
			return err
		}
		if last {
			<-m.done
			return nil
		}
	}
}

func (m *mux) newPing(answered func()) (token []byte) {
	m.token++
	m.pings[m.token] = answered
	return binary.BigEndian.AppendUint64(nil, m.token)
}

// ping measures a round trip.
func (m *mux) ping(ctx context.Context) (time.Duration, error) {
	answered := make(chan struct{})
	m.mu.Lock()
	token := m.newPing(func() { close(answered) })
	m.put(urgent, frame{kind: framePing, payload: token})
	m.mu.Unlock()
	start := time.Now()
	select {
	case <-answered:
		rtt := time.Since(start)
		m.mu.Lock()
		m.pace.trip(rtt)
		m.mu.Unlock()
		return rtt, nil
	case <-m.done:
		return 0, m.err
	case <-ctx.Done():
		m.mu.Lock()
		delete(m.pings, binary.BigEndian.Uint64(token))
		m.mu.Unlock()
		return 0, ctx.Err()
	}
}

func (m *mux) read() error {
	in := bufio.NewReaderSize(m.conn, writeSize)
	payload := make([]byte, maxPayload)
	var head [frameHead]byte
	for {
		if _, err := io.ReadFull(in, head[:]); err != nil {
			return err
		}
		n := int(binary.BigEndian.Uint16(head[2:]))
		if n > maxPayload {
			return fmt.Errorf("%w: frame of %d bytes", pki.Malformed, n)
		}
		if _, err := io.ReadFull(in, payload[:n]); err != nil {
			return err
		}
		f := frame{kind: head[0], flags: head[1], stream: binary.BigEndian.Uint32(head[4:]), payload: payload[:n]}
		if err := m.take(f); err != nil {
			return err
		}
	}
}

// lengths of payloads that have one.
var lengths = map[byte]int{frameWindow: 4, frameFin: 0, frameReset: 1, framePing: 8, framePong: 8, frameBye: 1}

// take does what a frame says. What no such peer sends ends the connection.
func (m *mux) take(f frame) error {
	if n, fixed := lengths[f.kind]; fixed && len(f.payload) != n {
		return fmt.Errorf("%w: frame %d of %d bytes", pki.Malformed, f.kind, len(f.payload))
	}
	var raw []byte
	if f.kind == frameData {
		var err error
		if raw, err = unpack(f); err != nil {
			return err
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err != nil {
		return m.err
	}
	if m.parting != nil {
		return nil
	}
	m.heard = time.Now()
	if !m.spoken && f.kind != framePing && f.kind != framePong {
		m.spoken = true
		select {
		case m.speech <- struct{}{}:
		default:
		}
	}
	switch f.kind {
	case frameOpen:
		return m.takeOpen(f)
	case framePing:
		m.put(urgent, frame{kind: framePong, payload: slices.Clone(f.payload)})
		return nil
	case framePong:
		token := binary.BigEndian.Uint64(f.payload)
		if answered, ok := m.pings[token]; ok {
			delete(m.pings, token)
			answered()
		}
		return nil
	case frameBye:
		return closedFor(pki.Reason(f.payload[0]))
	case frameData, frameWindow, frameFin, frameReset:
		return m.takeStream(f, raw)
	}
	return fmt.Errorf("%w: frame %d", pki.Malformed, f.kind)
}

func (m *mux) takeOpen(f frame) error {
	if len(f.payload) == 0 || len(f.payload) > maxService || f.stream%2 == m.opened%2 || m.streams[f.stream] != nil {
		return fmt.Errorf("%w: stream %d", pki.Malformed, f.stream)
	}
	if m.theirs >= maxStreams {
		m.put(urgent, frame{kind: frameReset, stream: f.stream, payload: []byte{byte(pki.TooMany)}})
		return nil
	}
	s := newStream(m, f.stream, string(f.payload), true)
	m.accept(s)
	return nil
}

func (m *mux) takeStream(f frame, raw []byte) error {
	s := m.streams[f.stream]
	if s == nil {
		if f.kind == frameData { // closed here; the other side may not know it yet
			m.put(urgent, frame{kind: frameReset, stream: f.stream, payload: []byte{0}})
		}
		return nil
	}
	switch f.kind {
	case frameData:
		return s.takeData(raw)
	case frameWindow:
		return s.takeCredit(int64(binary.BigEndian.Uint32(f.payload)))
	case frameFin:
		s.end(io.EOF)
	case frameReset:
		s.breakOff(resetFor(pki.Reason(f.payload[0])))
		s.forget()
	}
	return nil
}

// open begins a stream. It does not wait for the other side: a refusal
// comes with the first Read.
func (m *mux) open(service string) (*Stream, error) {
	if service == "" || len(service) > maxService {
		return nil, pki.NoService
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err != nil {
		return nil, m.err
	}
	if m.parting != nil {
		return nil, m.parting.err
	}
	if len(m.streams)-m.theirs >= maxStreams || m.opened > 1<<32-3 {
		return nil, pki.TooMany
	}
	m.opened += 2
	s := newStream(m, m.opened, service, false)
	m.put(s.class, frame{kind: frameOpen, stream: s.id, payload: []byte(service)})
	return s, nil
}

// idle is how long there was no stream.
func (m *mux) idle() time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.streams) > 0 {
		return 0
	}
	return time.Since(m.used)
}

// lastHeard is when the last frame came.
func (m *mux) lastHeard() time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.heard
}

// fellSilent reports, once, that somebody spoke and then nothing came for a
// while. Until then it gives how long that may take; zero when nobody speaks,
// which ends with a word on speech.
func (m *mux) fellSilent(while time.Duration) (silent bool, in time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.spoken {
		return false, 0
	}
	if in = while - time.Since(m.heard); in > 0 {
		return false, in
	}
	m.spoken = false
	return true, 0
}

// ended reports whether no new stream can be had.
func (m *mux) ended() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.err != nil || m.parting != nil
}
