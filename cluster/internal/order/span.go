package order

import (
	"crypto/ed25519"
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// maxLives bounds what one box can make others remember: a box opens an
// incarnation when it is restored.
const maxLives = 1024

// Said is a range whose author has signed it.
type Said struct {
	Ops    []*envelope.Operation
	Hashes []envelope.Hash
}

// Open checks that the box with this public key said all of a range: the
// head is signed, and every operation names the one before. It fails with a
// Reason, or with envelope.ErrNewer. Where the range belongs is not looked
// at. The relay opens what it keeps for others in the same way.
func Open(r *envelope.Range, publicKey []byte) (*Said, error) {
	if envelope.Sum(publicKey) != r.Origin || !Verify(publicKey, r.Head().SigningBytes(), r.Signature) {
		return nil, ReasonSignature
	}
	said := &Said{}
	for i, b := range r.Ops {
		op, err := envelope.Decode(b)
		switch {
		case errors.Is(err, envelope.ErrNewer):
			return nil, err
		case err != nil || envelope.Writable(b) != nil:
			return nil, ReasonMalformed
		case op.ID() != envelope.OpID{Origin: r.Origin, Incarnation: r.Incarnation, Seq: r.First + uint64(i)}:
			return nil, ReasonChain
		case i > 0 && op.Prev != said.Hashes[i-1], !begins(op):
			return nil, ReasonChain
		}
		said.Ops, said.Hashes = append(said.Ops, op), append(said.Hashes, envelope.Sum(b))
	}
	return said, nil
}

// KeyFrames leaves of a range's key frames those that speak of its records
// and that a file can hold and erase: nobody signs them.
func (s *Said) KeyFrames(r *envelope.Range) [][]byte { return frames(r.KeyFrames, s.Ops) }

// begins checks the first operation of an incarnation: nothing is before
// it, and what it continues is older.
func begins(op *envelope.Operation) bool {
	return op.Seq > 1 || op.Prev.IsZero() && (op.Continues == nil || op.Continues.Incarnation < op.Incarnation)
}

// Verify checks a signature: both begin with the number of an algorithm.
func Verify(publicKey, message, signature []byte) bool {
	return len(publicKey) == 1+ed25519.PublicKeySize && publicKey[0] == envelope.Ed25519 &&
		len(signature) == 1+ed25519.SignatureSize && signature[0] == envelope.Ed25519 &&
		ed25519.Verify(ed25519.PublicKey(publicKey[1:]), message, signature[1:])
}

// span places a range in its incarnation's chain.
func (s *step) span(r *envelope.Range) (Outcome, error) {
	author := s.now.members[r.Origin]
	if author == nil {
		return Outcome{}, ReasonUnknown
	}
	said, err := s.listen(r, author)
	if err != nil {
		return Outcome{}, err
	}
	c := s.now.chain(incarnation{r.Origin, r.Incarnation})
	if r.First > c.Seq+1 {
		return s.beyond(r, said, c)
	}
	known := min(c.Seq+1-r.First, uint64(len(said.Ops))) // how many stand in the order, if they are the same
	same, err := s.continues(said, known, c)
	if err != nil {
		return Outcome{}, err
	}
	out := Outcome{KeyFrames: frames(r.KeyFrames, said.Ops), Answer: s.about(r, Acked, 0, c)}
	switch {
	case !same:
		err = s.fork(&out, r, said, known, c)
	case known < uint64(len(said.Ops)):
		err = s.take(&out, r, said, known, c)
	}
	return out, err
}

func (s *step) listen(r *envelope.Range, author *Member) (*Said, error) {
	said, err := Open(r, author.Box.PublicKey)
	if errors.Is(err, envelope.ErrNewer) {
		return nil, ReasonLevel
	}
	if err != nil {
		return nil, err
	}
	for _, op := range said.Ops {
		if op.Level > s.now.county.Level {
			return nil, ReasonLevel
		}
	}
	return said, nil
}

func (s *step) about(r *envelope.Range, kind AnswerKind, seq uint64, c Chain) Answer {
	return Answer{Kind: kind, Origin: r.Origin, Incarnation: r.Incarnation, Seq: seq, Acked: c.Seq, Head: c.Head,
		Newest: max(s.now.highest(r.Origin), r.Incarnation)}
}

// beyond takes a range that does not reach back to its chain: what goes on
// from a fork that is kept belongs to it, everything else comes too early.
func (s *step) beyond(r *envelope.Range, said *Said, c Chain) (Outcome, error) {
	before := envelope.OpID{Origin: r.Origin, Incarnation: r.Incarnation, Seq: r.First - 1}
	kept, err := s.store.Row(forkKey(before, said.Ops[0].Prev))
	if err != nil || kept == nil {
		return Outcome{Answer: s.about(r, Want, c.Seq+1, c)}, err
	}
	out := Outcome{KeyFrames: frames(r.KeyFrames, said.Ops), Answer: s.about(r, Forked, 0, c)}
	return out, s.fork(&out, r, said, 0, c)
}

// continues reports whether a range says what its chain says, where they
// overlap and where the range goes on. Operations name each other, so one
// hash speaks for all before it.
func (s *step) continues(said *Said, known uint64, c Chain) (bool, error) {
	switch last := said.Ops[len(said.Ops)-1]; {
	case known == 0:
		return said.Ops[0].Prev == c.Head, nil
	case last.Seq >= c.Seq:
		return said.Hashes[known-1] == c.Head, nil
	default:
		return s.stands(last.ID(), said.Hashes[known-1])
	}
}

// stands reports whether an operation that the chain has passed is the one
// with this hash.
func (s *step) stands(id envelope.OpID, hash envelope.Hash) (bool, error) {
	h, ok, err := s.store.OperationHash(id)
	if err == nil && !ok {
		err = fmt.Errorf("order: operation %s stands in the order and the store does not have it", id)
	}
	return h == hash, err
}

// take puts the part of a range that is new into the order.
func (s *step) take(out *Outcome, r *envelope.Range, said *Said, known uint64, c Chain) error {
	if c.Seq == 0 && len(s.now.chains[r.Origin]) >= maxLives {
		return ReasonTooMany
	}
	for i := known; i < uint64(len(said.Ops)); i++ {
		out.Entries = append(out.Entries, envelope.Entry{Index: s.at(), Op: said.Ops[i], Bytes: r.Ops[i], Author: r.Origin,
			Revoked: s.revoked(said.Ops[i].ID(), said.Hashes[i])})
	}
	head := r.Head()
	out.Answer.Acked, out.Answer.Head = head.Seq, head.Hash
	out.Rows = []envelope.Row{
		row(incarnation{r.Origin, r.Incarnation}.key(chainRow), Chain{Seq: head.Seq, Head: head.Hash, Index: s.index, Forks: c.Forks}),
	}
	return nil
}

// revoked reports whether a removal for cause keeps an operation that comes
// after it from counting.
func (s *step) revoked(id envelope.OpID, hash envelope.Hash) bool {
	if s.now.members[id.Origin].Standing != Revoked {
		return false
	}
	return !s.now.limits[incarnation{id.Origin, id.Incarnation}].holds(id.Seq, hash)
}

// fork keeps aside what an incarnation said besides what stands in the
// order. It comes again and again, from everybody who has it, and is kept
// once.
func (s *step) fork(out *Outcome, r *envelope.Range, said *Said, known uint64, c Chain) error {
	first, err := s.differs(said, known)
	if err != nil {
		return err
	}
	out.Answer.Kind, out.Answer.Seq, out.Answer.Hash = Forked, r.First+first, said.Hashes[first]
	for i := first; i < uint64(len(said.Ops)); i++ {
		key := forkKey(said.Ops[i].ID(), said.Hashes[i])
		kept, err := s.store.Row(key)
		if err != nil {
			return err
		}
		if kept == nil {
			out.Rows = append(out.Rows, row(key, forkValue{Index: s.index, Bytes: r.Ops[i]}))
			c.Forks++
		}
	}
	if len(out.Rows) > 0 {
		out.Rows = append(out.Rows, row(incarnation{r.Origin, r.Incarnation}.key(chainRow), c))
	}
	return nil
}

// differs finds the first operation of a range that is not the one in the
// order.
func (s *step) differs(said *Said, known uint64) (uint64, error) {
	for i := range known {
		same, err := s.stands(said.Ops[i].ID(), said.Hashes[i])
		if err != nil || !same {
			return i, err
		}
	}
	return known, nil
}

// frames leaves only key frames that speak of these operations' records and
// that a file can hold and erase. A messenger may have added or lost some.
func frames(all [][]byte, ops []*envelope.Operation) [][]byte {
	records := map[envelope.RecordID]bool{}
	for _, op := range ops {
		records[op.Record] = true
	}
	var out [][]byte
	for _, b := range all {
		if len(b) > envelope.MaxKeyFrameBytes || envelope.Writable(b) != nil {
			continue
		}
		if f, err := envelope.DecodeKeyFrame(b); err == nil && records[f.Record] {
			out = append(out, b)
		}
	}
	return out
}
