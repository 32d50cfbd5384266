// Package blobs transfers encrypted attachments between boxes. A download resumes from any box, and becomes visible
// only when its hash matches. node/internal/core/files decides who keeps a file and who may have it. ../../DESIGN.md
// explains that, and ../link/DESIGN.md has the messages.
package blobs

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Service names the streams; the link gives them what others leave of a
// line, and does not try to compress ciphertext.
const Service = "blobs"

// Kinds of requests. Numbers are never reused.
const (
	kindHas  = 1 // which of the files are here
	kindSend = 2 // the one file, from a byte on
	kindKeep = 3 // keep the one file too
	kindText = 4 // what was read of the one file, sealed
)

// name is an attachment as it is asked for. Its size is said by the answer
// and known to the asker from the record.
type name struct {
	_      struct{} `cbor:",toarray"`
	Record envelope.RecordID
	Hash   envelope.Hash
}

type request struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Files []name
	From  uint64
}

// answer gives sizes in the order of the request, zero for what is not here.
// After a request to send, the bytes follow; zero also means that the file is
// not for the asker. After one to keep, 1 means that it will.
type answer struct {
	_     struct{} `cbor:",toarray"`
	Sizes []uint64
}

const (
	maxNames   = 256
	maxRequest = 32 << 10
	maxAnswer  = 4 << 10
	maxReading = 64 << 20
	maxServed  = 16 // streams of one box at once

	piece = 64 << 10
	// stall is how long a piece may take: a fair share of the slowest line
	// needs half a minute for one.
	stall = 3 * time.Minute
	idle  = time.Minute // between two requests of a stream
)

// Options say how boxes are reached, what is here, and who may have it.
type Options struct {
	// Open begins a stream to a box.
	Open func(ctx context.Context, box envelope.Hash) (net.Conn, error)
	// Holds gives the size of a sealed file, 0 when it is not here. Every
	// member may know: the names stand in the county's order.
	Holds func(a envelope.Attachment) (int64, error)
	// Lend opens a sealed file for a member; fs.ErrNotExist when it is not
	// here, or not for that one. The size is not looked at.
	Lend func(to envelope.Hash, a envelope.Attachment) (*os.File, error)
	// Keep is asked by a member that has a file alone, and tells whether this
	// box will have it too; nil: never.
	Keep func(a envelope.Attachment) (bool, error)
	// LendReading is like Lend for the sealed text that was read of a scan; nil: there is none.
	LendReading func(to envelope.Hash, a envelope.Attachment) (*os.File, error)
}

// Exchange gives attachments to other boxes and fetches them there.
type Exchange struct {
	o Options

	mu     sync.Mutex
	served map[envelope.Hash]int
}

// New makes an exchange.
func New(o Options) *Exchange { return &Exchange{o: o, served: map[envelope.Hash]int{}} }

// Serve answers one stream of a box until that ends.
func (e *Exchange) Serve(peer envelope.Hash, conn net.Conn) {
	if !e.enter(peer) {
		return
	}
	defer e.leave(peer)
	for {
		var r request
		if conn.SetReadDeadline(time.Now().Add(idle)) != nil || pki.Receive(conn, &r, maxRequest) != nil {
			return
		}
		if e.answer(peer, conn, r) != nil {
			return // the asker sees a broken stream and tries again, or elsewhere
		}
	}
}

func (e *Exchange) enter(peer envelope.Hash) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.served[peer] >= maxServed {
		return false
	}
	e.served[peer]++
	return true
}

func (e *Exchange) leave(peer envelope.Hash) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.served[peer]--; e.served[peer] == 0 {
		delete(e.served, peer)
	}
}

func (e *Exchange) answer(peer envelope.Hash, conn net.Conn, r request) error {
	if len(r.Files) == 0 || len(r.Files) > maxNames || r.Kind != kindHas && len(r.Files) > 1 {
		return pki.Malformed
	}
	switch r.Kind {
	case kindHas:
		return e.tell(conn, r.Files)
	case kindSend:
		return send(e.o.Lend, peer, conn, r.Files[0], r.From)
	case kindText:
		return send(e.o.LendReading, peer, conn, r.Files[0], 0)
	case kindKeep:
		return e.keep(conn, r.Files[0])
	}
	return pki.Malformed
}

func (e *Exchange) tell(conn net.Conn, files []name) error {
	a := answer{Sizes: make([]uint64, len(files))}
	for i, n := range files {
		size, err := e.o.Holds(envelope.Attachment{Record: n.Record, Hash: n.Hash})
		if err != nil {
			return err
		}
		a.Sizes[i] = uint64(size)
	}
	return write(conn, func() error { return pki.Send(conn, a) })
}

func (e *Exchange) keep(conn net.Conn, n name) error {
	a := answer{Sizes: []uint64{0}}
	if e.o.Keep != nil {
		keeps, err := e.o.Keep(envelope.Attachment{Record: n.Record, Hash: n.Hash})
		if err != nil {
			return err
		}
		if keeps {
			a.Sizes[0] = 1
		}
	}
	return write(conn, func() error { return pki.Send(conn, a) })
}

type lender = func(to envelope.Hash, a envelope.Attachment) (*os.File, error)

// lend opens a file and tells its size; nil and zero when there is none for
// the asker.
func lend(open lender, peer envelope.Hash, n name) (*os.File, uint64, error) {
	if open == nil {
		return nil, 0, nil
	}
	f, err := open(peer, envelope.Attachment{Record: n.Record, Hash: n.Hash})
	if errors.Is(err, fs.ErrNotExist) {
		return nil, 0, nil
	}
	if err != nil {
		return nil, 0, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, 0, errors.Join(err, f.Close())
	}
	return f, uint64(info.Size()), nil
}

func send(open lender, peer envelope.Hash, conn net.Conn, n name, from uint64) error {
	f, size, err := lend(open, peer, n)
	if err != nil {
		return err
	}
	if f != nil {
		defer f.Close() // it was only read
	}
	if err := write(conn, func() error { return pki.Send(conn, answer{Sizes: []uint64{size}}) }); err != nil || from >= size {
		return err
	}
	buffer := make([]byte, piece)
	for at := from; at < size; {
		part := buffer[:min(piece, size-at)]
		if _, err := f.ReadAt(part, int64(at)); err != nil {
			return err
		}
		if err := write(conn, func() error { _, err := conn.Write(part); return err }); err != nil {
			return err
		}
		at += uint64(len(part))
	}
	return nil
}

// write does one write, which a peer that reads nothing cannot hold for
// ever.
func write(conn net.Conn, do func() error) error {
	if err := conn.SetWriteDeadline(time.Now().Add(stall)); err != nil {
		return err
	}
	return do()
}
