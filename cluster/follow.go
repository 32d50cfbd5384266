package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/fengqiao/fengqiao/cluster/engine"
	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// A snapshot of the county is a position in its history, in one chunk. The
// member that needs it has the chunk when it has come there: it follows the
// leader's history, applies every piece, and so keeps what it has through
// broken lines, restarts and other leaders.

// serviceHistory gives pieces of the history, and chunks of a snapshot.
const serviceHistory = "history"

// wish asks for a chunk by its SHA-256, or for what follows a position.
type wish struct {
	_     struct{} `cbor:",toarray"`
	Chunk []byte
	After history.Position
	Part  bool // asks only whether the history goes through that position
}

// piece is the answer. All of it is empty when there is no such chunk, or
// nothing follows.
type piece struct {
	_         struct{} `cbor:",toarray"`
	Chunk     []byte
	Elsewhere bool // this history does not go through that position
	Records   []history.Record
	Behind    history.Position // the last of them
}

const (
	maxWish   = 1 << 10
	pieceSize = 1 << 20
	maxPiece  = pieceSize + 2*envelope.MaxCommandBytes + 1<<20
	// pieceLimit is how long one may take: 10 kbit/s.
	pieceLimit = 15 * time.Minute
)

// tell serves a peer that follows, one piece after another.
func (m *Member) tell(_ envelope.Hash, conn net.Conn) {
	var told history.Position // that the peer has from here
	for {
		var w wish
		if err := pki.Receive(conn, &w, maxWish); err != nil {
			return
		}
		p, behind, err := m.piece(&w, told)
		if err != nil {
			m.log.Warn("a piece of the county's history cannot be given to another box", "err", err)
			return
		}
		told = behind
		if err := errors.Join(conn.SetWriteDeadline(time.Now().Add(pieceLimit)), pki.Send(conn, p)); err != nil {
			return
		}
	}
}

func (m *Member) piece(w *wish, told history.Position) (p piece, behind history.Position, err error) {
	if len(w.Chunk) == len([32]byte{}) {
		p.Chunk, err = m.engine.Chunk([32]byte(w.Chunk))
		if errors.Is(err, engine.ErrNoChunk) {
			err = nil
		}
		return p, told, err
	}
	if w.After != told {
		ours, err := m.history.Has(w.After)
		if err != nil || !ours || w.Part {
			return piece{Elsewhere: !ours}, told, err
		}
	}
	records, positions, err := m.history.After(w.After, pieceSize)
	if err != nil || len(records) == 0 {
		return piece{}, told, err
	}
	behind = positions[len(positions)-1]
	return piece{Records: records, Behind: behind}, behind, nil
}

var (
	errGone  = errors.New("cluster: the leader has another snapshot by now")
	errPiece = errors.New("cluster: a piece of the county's history is not what the other box has")
)

// fetch comes to the place of a snapshot and gives its one chunk.
func (m *Member) fetch(ctx context.Context, _ engine.ServerID, chunk [32]byte) (b []byte, err error) {
	err = m.withHistory(ctx, func(conn net.Conn) error {
		p, err := ask(conn, wish{Chunk: chunk[:]})
		if err != nil {
			return err
		}
		if len(p.Chunk) == 0 {
			return errGone
		}
		to, err := history.ParsePosition(p.Chunk)
		if err != nil {
			return err
		}
		b = p.Chunk
		m.ahead.Store(to.Index)
		return m.follow(ctx, conn, to)
	})
	if errors.Is(err, ErrDiverged) {
		m.failed(m.config, m.applier.stop(err))
	}
	return b, err
}

func ask(conn net.Conn, w wish) (p piece, err error) {
	if err := errors.Join(conn.SetDeadline(time.Now().Add(pieceLimit)), pki.Send(conn, w)); err != nil {
		return p, err
	}
	return p, pki.Receive(conn, &p, maxPiece)
}

// follow applies another box's history up to a position.
func (m *Member) follow(ctx context.Context, conn net.Conn, to history.Position) error {
	for at := m.applier.stands(); at.Index < to.Index; at = m.applier.stands() {
		p, err := ask(conn, wish{After: at})
		if err != nil {
			return err
		}
		if p.Elsewhere {
			return fmt.Errorf("%w: at %d", ErrDiverged, at.Index)
		}
		records, behind := p.Records, p.Behind
		for len(records) > 0 && records[len(records)-1].Index.N > to.Index {
			records, behind = records[:len(records)-1], to
		}
		if len(records) == 0 {
			return errGone
		}
		if m.history.Next(records) != behind { // before it has any effect
			return errPiece
		}
		if err := m.applier.Redo(ctx, records, nil); err != nil {
			return err
		}
	}
	if at := m.applier.stands(); at != to {
		return fmt.Errorf("%w: at %d", ErrDiverged, at.Index)
	}
	return nil
}

// part cuts this box's history where it parts from another's, to a segment.
func (m *Member) part(conn net.Conn) error {
	at := m.history.At()
	for at.Index > 0 {
		p, err := ask(conn, wish{After: at, Part: true})
		if err != nil {
			return err
		}
		if !p.Elsewhere {
			break
		}
		if at, err = m.history.Before(at); err != nil {
			return err
		}
	}
	return m.history.Cut(at)
}

// Snapshot implements engine.StateMachine.
func (d driven) Snapshot() (*engine.Snapshot, error) {
	place, at := d.a.both()
	row, err := at.Row()
	if err != nil {
		return nil, err
	}
	return &engine.Snapshot{Meta: metaOf(place), Size: int64(len(row.Value)), Data: spooled{bytes.NewReader(row.Value)}}, nil
}

// spooled is a snapshot in memory.
type spooled struct{ io.ReaderAt }

func (spooled) Close() error { return nil }

// Restore implements engine.StateMachine: what fetch followed stands here
// already, and goes on with the log from the snapshot's place.
func (d driven) Restore(meta engine.Meta, r io.Reader) error {
	b, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	to, err := history.ParsePosition(b)
	if err != nil {
		return err
	}
	return d.a.arrive(d.ctx, meta, to)
}

// arrive moves the place over entries that changed nothing.
func (a *Applier) arrive(ctx context.Context, meta engine.Meta, to history.Position) error {
	a.turn.Lock()
	defer a.turn.Unlock()
	if err := a.rest(ctx); err != nil {
		return err
	}
	place, at := a.both()
	if at != to {
		return fmt.Errorf("cluster: a snapshot of %d, and the box stands at %d", to.Index, at.Index)
	}
	place.Index.N, place.Term = meta.Index, meta.Term
	place.Configuration, place.ConfigurationIndex = meta.Configuration.Data, meta.Configuration.Index
	if _, err := a.machine.Apply(ctx, []envelope.Batch{{Place: place}}); err != nil {
		return a.stop(err)
	}
	a.reached(place, at)
	return nil
}
