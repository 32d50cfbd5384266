package order

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// County is what all boxes have in common.
type County struct {
	_            struct{} `cbor:",toarray"`
	Cluster      [16]byte
	Generation   uint32
	Level        uint16 // in force
	Authority    []byte // algorithm, 32 bytes
	Organisation string // the county's own
	Recovery     Recovery
}

// Recovery is how the present generation began; zero for the first. Two
// boxes with the same generation and another Control were recovered apart.
type Recovery struct {
	_        struct{} `cbor:",toarray"`
	Index    uint64
	Survivor envelope.Hash
	Applied  uint64
	Control  envelope.Hash // of its bytes
}

// Standing is where a box stands to the county. Numbers are never reused.
type Standing uint8

const (
	Active  Standing = 1
	Removed Standing = 2 // what it said still comes in
	Revoked Standing = 3 // removed for cause: what it said counts up to the named heads
)

// Member is a box that is or was in the county.
type Member struct {
	_           struct{} `cbor:",toarray"`
	Box         envelope.Member
	Standing    Standing
	Joined      uint64 // index of the newest join
	Ended       uint64 // index of the newest removal
	Incarnation uint32 // under which it goes on since it joined
	Term        uint64 // as which its operations of term zero count
	Old         *envelope.Continuation
}

// Seat is the right to change a custodian's records.
type Seat struct {
	_       struct{} `cbor:",toarray"`
	Origin  envelope.Hash
	Term    uint64
	Index   uint64 // at which the term began
	Standby envelope.Hash
}

// Chain is how far an incarnation stands in the order.
type Chain struct {
	_     struct{} `cbor:",toarray"`
	Seq   uint64
	Head  envelope.Hash
	Index uint64 // of the newest
	Forks uint64 // operations that are kept aside
}

// SealKey is an organisation's newest public key for sealing.
type SealKey struct {
	Version uint32
	Public  []byte // algorithm, 32 bytes
}

// Fork is an operation that an incarnation said beside another one with the
// same sequence, or behind such a one.
type Fork struct {
	ID    envelope.OpID
	Hash  envelope.Hash
	Index uint64 // at which it came
	Bytes []byte
}

type forkValue struct {
	_     struct{} `cbor:",toarray"`
	Index uint64
	Bytes []byte
}

// nonce is where a decision or control stands, and what it was.
type nonce struct {
	_          struct{} `cbor:",toarray"`
	Generation uint32
	Index      uint64
	Wish       []byte
}

// limit is the last operation of an incarnation that counts.
type limit struct {
	_    struct{} `cbor:",toarray"`
	Seq  uint64
	Head envelope.Hash // zero: whatever stands there
}

func (l limit) holds(seq uint64, hash envelope.Hash) bool {
	return seq < l.Seq || seq == l.Seq && (l.Head.IsZero() || l.Head == hash)
}

// Rows begin with one of these, the county's is its whole key.
const (
	countyKey = "county"
	codeKey   = "recovery code"
	memberRow = 'm' // origin
	seatRow   = 's' // custodian
	chainRow  = 'c' // origin, incarnation
	nonceRow  = 'n' // author, hash of the key
	forkRow   = 'f' // origin, incarnation, sequence, hash
	keyRow    = 'k' // organisation, version
	limitRow  = 'x' // origin, incarnation
	escrowRow = 'e' // organisation
)

const hashSize = len(envelope.Hash{})

// incarnation is one run of a box under a number of its own.
type incarnation struct {
	origin envelope.Hash
	number uint32
}

func (l incarnation) key(row byte) []byte {
	b := append([]byte{row}, l.origin[:]...)
	return binary.BigEndian.AppendUint32(b, l.number)
}

func memberKey(origin envelope.Hash) []byte { return append([]byte{memberRow}, origin[:]...) }

func seatKey(custodian string) []byte { return append([]byte{seatRow}, custodian...) }

func sealKey(organisation string, version uint32) []byte {
	return binary.BigEndian.AppendUint32(append([]byte{keyRow}, organisation...), version)
}

func forkKey(id envelope.OpID, hash envelope.Hash) []byte {
	b := incarnation{id.Origin, id.Incarnation}.key(forkRow)
	b = binary.BigEndian.AppendUint64(b, id.Seq)
	return append(b, hash[:]...)
}

func nonceKey(author envelope.Hash, key ...[]byte) []byte {
	h := envelope.Sum(key...)
	return append(append([]byte{nonceRow}, author[:]...), h[:]...)
}

// row encodes a value of the state.
func row(key []byte, v any) envelope.Row {
	b, err := envelope.Marshal(v)
	if err != nil {
		panic(err) // all of them are structs of plain values
	}
	return envelope.Row{Key: key, Value: b}
}

// ReadFork reads a row that keeps a fork; ok is false for all others.
func ReadFork(r envelope.Row) (f Fork, ok bool, err error) {
	if len(r.Key) != 1+hashSize+4+8+hashSize || r.Key[0] != forkRow {
		return Fork{}, false, nil
	}
	var v forkValue
	if err := envelope.Unmarshal(r.Value, &v); err != nil {
		return Fork{}, false, fmt.Errorf("order: fork: %w", err)
	}
	k := r.Key[1:]
	id := envelope.OpID{
		Origin:      envelope.Hash(k[:hashSize]),
		Incarnation: binary.BigEndian.Uint32(k[hashSize:]),
		Seq:         binary.BigEndian.Uint64(k[hashSize+4:]),
	}
	return Fork{ID: id, Hash: envelope.Hash(k[hashSize+12:]), Index: v.Index, Bytes: v.Bytes}, true, nil
}

// state is a fold of rows and nothing else, so a box that starts again has
// the state that it had.
type state struct {
	county  *County
	members map[envelope.Hash]*Member
	seats   map[string]*Seat
	chains  map[envelope.Hash]map[uint32]*Chain
	limits  map[incarnation]limit
	keys    map[string]SealKey
	code    envelope.RecoveryCode
}

func newState() state {
	return state{members: map[envelope.Hash]*Member{}, seats: map[string]*Seat{}, chains: map[envelope.Hash]map[uint32]*Chain{},
		limits: map[incarnation]limit{}, keys: map[string]SealKey{}}
}

var errRow = errors.New("order: a row of the state is damaged")

// load takes a row in. Nonces, forks and escrows are read from the store when
// they are asked for.
func (s *state) load(r envelope.Row) error {
	if string(r.Key) == countyKey {
		s.county = new(County)
		return decode(r, s.county)
	}
	if string(r.Key) == envelope.HistoryRow {
		return nil
	}
	if string(r.Key) == codeKey {
		s.code = envelope.RecoveryCode{}
		return decode(r, &s.code)
	}
	if len(r.Key) == 0 {
		return errRow
	}
	rest := r.Key[1:]
	switch r.Key[0] {
	case memberRow:
		return s.loadMember(r, rest)
	case seatRow:
		seat := new(Seat)
		s.seats[string(rest)] = seat
		return decode(r, seat)
	case chainRow:
		return s.loadChain(r, rest)
	case limitRow:
		return s.loadLimit(r, rest)
	case keyRow:
		return s.loadKey(r, rest)
	case nonceRow, forkRow, escrowRow:
		return nil
	}
	return errRow
}

func decode(r envelope.Row, v any) error {
	if err := envelope.Unmarshal(r.Value, v); err != nil {
		return fmt.Errorf("%w: %w", errRow, err)
	}
	return nil
}

func (s *state) loadMember(r envelope.Row, rest []byte) error {
	if len(rest) != hashSize {
		return errRow
	}
	m := new(Member)
	s.members[envelope.Hash(rest)] = m
	return decode(r, m)
}

func parseIncarnation(b []byte) (incarnation, error) {
	if len(b) != hashSize+4 {
		return incarnation{}, errRow
	}
	return incarnation{envelope.Hash(b[:hashSize]), binary.BigEndian.Uint32(b[hashSize:])}, nil
}

func (s *state) loadChain(r envelope.Row, rest []byte) error {
	l, err := parseIncarnation(rest)
	if err != nil {
		return err
	}
	c := new(Chain)
	if s.chains[l.origin] == nil {
		s.chains[l.origin] = map[uint32]*Chain{}
	}
	s.chains[l.origin][l.number] = c
	return decode(r, c)
}

func (s *state) loadLimit(r envelope.Row, rest []byte) error {
	l, err := parseIncarnation(rest)
	if err != nil {
		return err
	}
	var v limit
	err = decode(r, &v)
	s.limits[l] = v
	return err
}

func (s *state) loadKey(r envelope.Row, rest []byte) error {
	if len(rest) <= 4 {
		return errRow
	}
	organisation, k := string(rest[:len(rest)-4]), SealKey{Version: binary.BigEndian.Uint32(rest[len(rest)-4:])}
	if k.Version <= s.keys[organisation].Version {
		return nil
	}
	err := decode(r, &k.Public)
	s.keys[organisation] = k
	return err
}

// chain is how far an incarnation has come, zero before its first.
func (s *state) chain(l incarnation) Chain {
	if c := s.chains[l.origin][l.number]; c != nil {
		return *c
	}
	return Chain{}
}

// highest is the newest incarnation of a box that anybody heard of.
func (s *state) highest(origin envelope.Hash) uint32 {
	var n uint32
	if m := s.members[origin]; m != nil {
		n = m.Incarnation
	}
	for i := range s.chains[origin] {
		n = max(n, i)
	}
	return n
}

func (s *state) active(origin envelope.Hash) bool {
	m := s.members[origin]
	return m != nil && m.Standing == Active
}

// governs reports whether a box may change the county: it holds the
// county's seat, or was named as its standby.
func (s *state) governs(origin envelope.Hash) bool {
	if s.county == nil || !s.active(origin) {
		return false
	}
	seat := s.seats[s.county.Organisation]
	return seat != nil && (seat.Origin == origin || seat.Standby == origin)
}
