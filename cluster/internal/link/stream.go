package link

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Stream is one of many on a connection; a net.Conn.
type Stream struct {
	m       *mux
	id      uint32
	class   class
	service string
	inbound bool

	turn chan struct{} // who holds it writes

	// under m.mu
	received    bytes.Buffer
	unread      int // bytes that the other side may still send
	credit      int // bytes that this side may still send
	queued      int // frames that wait for the line
	readErr     error
	writeErr    error
	closed      bool
	readable    sync.Cond
	writable    sync.Cond
	readLimit   deadline
	writeLimit  deadline
	packer      packer
	local, peer net.Addr
}

// newStream enters a stream; m.mu is held.
func newStream(m *mux, id uint32, service string, inbound bool) *Stream {
	s := &Stream{m: m, id: id, class: classOf(service), service: service, inbound: inbound,
		turn: make(chan struct{}, 1), unread: window, credit: window}
	s.readable.L, s.writable.L = &m.mu, &m.mu
	m.streams[id] = s
	if inbound {
		m.theirs++
	}
	return s
}

// forget takes the stream off the connection.
func (s *Stream) forget() {
	if s.m.streams[s.id] == s {
		delete(s.m.streams, s.id)
		s.m.used = time.Now()
		if s.inbound {
			s.m.theirs--
		}
	}
}

// Read implements net.Conn.
func (s *Stream) Read(b []byte) (int, error) {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	for {
		switch {
		case s.closed:
			return 0, net.ErrClosed
		case s.received.Len() > 0:
			n, _ := s.received.Read(b) // there is something
			s.grant()
			return n, nil
		case s.readErr != nil:
			return 0, s.readErr
		case s.readLimit.passed():
			return 0, os.ErrDeadlineExceeded
		case len(b) == 0:
			return 0, nil
		}
		s.readable.Wait()
	}
}

// grant lets the other side send as much again when half was read.
func (s *Stream) grant() {
	free := window - s.unread - s.received.Len()
	if s.readErr == nil && free >= window/2 {
		s.unread += free
		s.m.put(urgent, frame{kind: frameWindow, stream: s.id, payload: binary.BigEndian.AppendUint32(nil, uint32(free))})
	}
	if s.received.Len() == 0 && s.received.Cap() > bulkChunk {
		s.received = bytes.Buffer{} // an idle stream holds nothing
	}
}

// Write implements net.Conn. It returns when everything waits for the line.
func (s *Stream) Write(b []byte) (int, error) {
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-s.m.done:
		return 0, s.m.err
	}
	for at := 0; at < len(b); {
		n, err := s.reserve(len(b) - at)
		if err != nil {
			return at, err
		}
		f := s.packer.pack(s.service, b[at:at+n])
		f.stream, f.owner = s.id, s
		if err := s.submit(f); err != nil {
			return at, err
		}
		at += n
	}
	return len(b), nil
}

// reserve waits until up to n bytes may be sent.
func (s *Stream) reserve(n int) (int, error) {
	most, queue := maxPayload, maxQueued
	if s.class == bulk {
		most, queue = bulkChunk, bulkQueued
	}
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	for {
		switch {
		case s.closed:
			return 0, net.ErrClosed
		case s.writeErr != nil:
			return 0, s.writeErr
		case s.writeLimit.passed():
			return 0, os.ErrDeadlineExceeded
		case s.credit > 0 && s.queued < queue:
			n = min(n, s.credit, most)
			s.credit -= n
			return n, nil
		}
		s.writable.Wait()
	}
}

func (s *Stream) submit(f frame) error {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	if s.closed {
		return net.ErrClosed
	}
	if s.writeErr != nil {
		return s.writeErr
	}
	s.queued++
	s.m.put(s.class, f)
	return nil
}

// CloseWrite says that nothing more comes from this side.
func (s *Stream) CloseWrite() error {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	s.closeWrite()
	return nil
}

func (s *Stream) closeWrite() {
	if s.writeErr == nil {
		s.writeErr = net.ErrClosed
		s.m.put(s.class, frame{kind: frameFin, stream: s.id})
		s.writable.Broadcast()
	}
}

// Close implements net.Conn. What was written still goes; what comes is
// not read.
func (s *Stream) Close() error {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	if s.closed {
		return nil
	}
	s.closeWrite()
	s.drop()
	return nil
}

// refuse ends a stream with the reason that the other side reads.
func (s *Stream) refuse(reason pki.Reason) {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	if s.writeErr == nil {
		s.writeErr = reason
		s.m.put(s.class, frame{kind: frameReset, stream: s.id, payload: []byte{byte(reason)}})
	}
	s.drop()
}

func (s *Stream) drop() {
	s.closed = true
	s.received = bytes.Buffer{}
	s.readLimit.stop()
	s.writeLimit.stop()
	s.forget()
	s.readable.Broadcast()
	s.writable.Broadcast()
}

func (s *Stream) takeData(raw []byte) error {
	if len(raw) > s.unread || s.readErr != nil {
		return fmt.Errorf("%w: more than stream %d may send", pki.Malformed, s.id)
	}
	s.unread -= len(raw)
	s.received.Write(raw)
	s.readable.Broadcast()
	return nil
}

func (s *Stream) takeCredit(n int64) error {
	if int64(s.credit)+n > window {
		return fmt.Errorf("%w: credit for stream %d", pki.Malformed, s.id)
	}
	s.credit += int(n)
	s.writable.Broadcast()
	return nil
}

// end is the last that comes from the other side.
func (s *Stream) end(err error) {
	if s.readErr == nil {
		s.readErr = err
		s.readable.Broadcast()
	}
}

// breakOff ends both directions; what was received can still be read.
func (s *Stream) breakOff(err error) {
	s.end(err)
	if s.writeErr == nil {
		s.writeErr = err
	}
	s.writable.Broadcast()
}

// resetFor is what a stream says after the other side ended it.
func resetFor(reason pki.Reason) error {
	if reason == 0 {
		return io.ErrClosedPipe
	}
	return reason
}

// LocalAddr and RemoteAddr name boxes.
func (s *Stream) LocalAddr() net.Addr { return s.local }

// RemoteAddr implements net.Conn.
func (s *Stream) RemoteAddr() net.Addr { return s.peer }

// SetDeadline implements net.Conn.
func (s *Stream) SetDeadline(t time.Time) error {
	s.SetReadDeadline(t)
	return s.SetWriteDeadline(t)
}

// SetReadDeadline implements net.Conn.
func (s *Stream) SetReadDeadline(t time.Time) error {
	return s.setDeadline(&s.readLimit, &s.readable, t)
}

// SetWriteDeadline implements net.Conn.
func (s *Stream) SetWriteDeadline(t time.Time) error {
	return s.setDeadline(&s.writeLimit, &s.writable, t)
}

func (s *Stream) setDeadline(d *deadline, wake *sync.Cond, t time.Time) error {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	d.stop()
	if s.closed {
		return net.ErrClosed
	}
	*d = deadline{at: t}
	if !t.IsZero() {
		d.timer = time.AfterFunc(time.Until(t), func() {
			s.m.mu.Lock()
			wake.Broadcast()
			s.m.mu.Unlock()
		})
	}
	wake.Broadcast()
	return nil
}

type deadline struct {
	at    time.Time
	timer *time.Timer
}

func (d *deadline) passed() bool { return !d.at.IsZero() && !time.Now().Before(d.at) }

func (d *deadline) stop() {
	if d.timer != nil {
		d.timer.Stop()
	}
}
