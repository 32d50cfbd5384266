package order

import (
	"bytes"
	"encoding/binary"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// decision places a county-agreed operation.
func (s *step) decision(d *envelope.Decision) (Outcome, error) {
	at := s.at()
	op, origin, err := envelope.DecodeDecision(d.Op, at)
	if err != nil {
		return Outcome{}, refuse(err)
	}
	author := s.now.members[origin]
	switch {
	case envelope.Writable(d.Op) != nil:
		return Outcome{}, ReasonMalformed
	case op.Level > s.now.county.Level:
		return Outcome{}, ReasonLevel
	case author == nil:
		return Outcome{}, ReasonUnknown
	case !Verify(author.Box.PublicKey, envelope.DecisionSigningBytes(at.Cluster, at.Generation, d.Op), d.Signature):
		return Outcome{}, ReasonSignature
	}
	key := nonceKey(origin, []byte("decision\x00"), binary.BigEndian.AppendUint16(nil, op.Request.N), []byte(op.Request.Key))
	if before, err := s.repeated(key, op.Request.MAC); err != nil || before != nil {
		return Outcome{Answer: s.again(before)}, err
	}
	if author.Standing != Active {
		return Outcome{}, ReasonNotMember
	}
	return Outcome{
		Entries:   []envelope.Entry{{Index: at, Op: op, Bytes: d.Op, Author: origin}},
		KeyFrames: frames(d.KeyFrames, []*envelope.Operation{op}),
		Rows:      []envelope.Row{row(key, nonce{Generation: at.Generation, Index: at.N, Wish: op.Request.MAC})},
		Answer:    s.placed(at),
	}, nil
}

// repeated finds the place of the same wish; ReasonReused when the key
// stood for another one.
func (s *step) repeated(key, wish []byte) (*nonce, error) {
	b, err := s.store.Row(key)
	if err != nil || b == nil {
		return nil, err
	}
	n := new(nonce)
	if err := decode(envelope.Row{Key: key, Value: b}, n); err != nil {
		return nil, err
	}
	if !bytes.Equal(n.Wish, wish) {
		return nil, ReasonReused
	}
	return n, nil
}

func (s *step) again(n *nonce) Answer {
	if n == nil {
		return Answer{}
	}
	return s.placed(envelope.Index{Cluster: s.now.county.Cluster, Generation: n.Generation, N: n.Index})
}
