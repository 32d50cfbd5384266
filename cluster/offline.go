package cluster

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
)

// What the county agreed on travels to a box without a line as pieces of the
// history. On the line the certificate of whoever leads stands for a piece;
// here the signature of a box that may lead does, under the hash of everything
// up to the piece's end. The records carry their authors' signatures as always.

// offlinePiece is a piece of the county's history that somebody carries.
type offlinePiece struct {
	_          struct{} `cbor:",toarray"`
	Generation uint32
	After      uint64 // the entry before the first of Records
	Behind     history.Position
	Records    []history.Record
	Signer     envelope.Hash
	Signature  []byte
}

// MaxHanded is how large a piece may be.
const MaxHanded = maxPiece

const offlineTag = "fengqiao/handed/1\x00"

func offlineBytes(cluster [16]byte, generation uint32, behind history.Position) ([]byte, error) {
	at, err := envelope.Marshal(behind)
	return append(binary.BigEndian.AppendUint32(append([]byte(offlineTag), cluster[:]...), generation), at...), err
}

var (
	// ErrNotAgreed means that a box may not speak for what the county agreed on.
	ErrNotAgreed = errors.New("cluster: only a box that votes, or has the county's seat, hands on what the county agreed on")
	// ErrOtherGeneration means that the county was recovered since: that takes
	// a line.
	ErrOtherGeneration = errors.New("cluster: the county goes on in another generation")
	// ErrCatchingUp means that the box is still reading what it has.
	ErrCatchingUp = errors.New("cluster: the box is still making its store")
)

// GapError means that entries between what a box has and a piece are missing.
type GapError struct{ Has uint64 }

func (e *GapError) Error() string {
	return fmt.Sprintf("cluster: the box has what was agreed on up to %d, and this begins later", e.Has)
}

// vouches reports whether others take a box's word for what was agreed on.
func (m *Member) vouches(origin envelope.Hash) bool {
	for _, s := range m.sequencer.Servers() {
		if s.Voter && s.Origin == origin {
			return true
		}
	}
	return m.order.Governs(origin)
}

// HandOn gives what the county agreed on from an entry on, for boxes without a
// line, in pieces of at most MaxHanded. It changes nothing.
func (m *Member) HandOn(ctx context.Context, from uint64, visit func(piece []byte) error) error {
	self := m.o.Self.Member.Origin()
	if !m.vouches(self) || m.Removed() {
		return ErrNotAgreed
	}
	county, _ := m.order.County()
	for at := (history.Position{}); ctx.Err() == nil; {
		records, behind, err := m.history.After(at, pieceSize)
		if err != nil || len(records) == 0 {
			return err
		}
		p := offlinePiece{Generation: county.Generation, After: at.Index, Behind: behind[len(behind)-1], Records: records, Signer: self}
		if at = p.Behind; at.Index < from {
			continue
		}
		said, err := offlineBytes(county.Cluster, p.Generation, p.Behind)
		if err != nil {
			return err
		}
		p.Signature = m.o.Self.Sign(said)
		raw, err := envelope.Marshal(p)
		if err != nil {
			return err
		}
		if err := visit(raw); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// TakeOver applies a piece as if the line had brought it, and gives how many
// entries were new. Once all are in, the member must begin again, so that its
// engine knows how far it is.
func (m *Member) TakeOver(ctx context.Context, piece []byte) (news int, err error) {
	var p offlinePiece
	if err := envelope.Unmarshal(piece, &p); err != nil {
		return 0, errors.Join(errPiece, err)
	}
	if err := m.believes(&p); err != nil {
		return 0, err
	}
	if err := m.applier.settle(ctx); err != nil {
		return 0, err
	}
	at := m.applier.stands()
	switch {
	case at != m.history.At():
		return 0, ErrCatchingUp
	case p.Behind.Index <= at.Index:
		return 0, nil
	case p.After > at.Index:
		return 0, &GapError{Has: at.Index}
	}
	records := p.Records
	for len(records) > 0 && records[0].Index.N <= at.Index {
		records = records[1:]
	}
	if m.history.Next(records) != p.Behind { // before it has any effect
		return 0, errPiece
	}
	return len(records), m.applier.Redo(ctx, records, nil)
}

// believes checks who stands for a piece.
func (m *Member) believes(p *offlinePiece) error {
	county, _ := m.order.County()
	if p.Generation != county.Generation {
		return ErrOtherGeneration
	}
	said, err := offlineBytes(county.Cluster, p.Generation, p.Behind)
	if err != nil {
		return err
	}
	signer, known := m.order.Member(p.Signer)
	if !known || signer.Standing != order.Active || !m.vouches(p.Signer) || !order.Verify(signer.Box.PublicKey, said, p.Signature) {
		return ErrNotAgreed
	}
	return nil
}
