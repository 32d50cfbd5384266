package order

import (
	"bytes"
	"crypto/ed25519"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// signer is a box or an authority: a key and what it is known by.
type signer struct {
	name   string
	key    ed25519.PrivateKey
	public []byte
	origin envelope.Hash
}

func newSigner(name string) *signer {
	seed := envelope.Sum([]byte(name))
	key := ed25519.NewKeyFromSeed(seed[1:])
	public := append([]byte{envelope.Ed25519}, key.Public().(ed25519.PublicKey)...)
	return &signer{name: name, key: key, public: public, origin: envelope.Sum(public)}
}

func (s *signer) sign(b []byte) []byte {
	return append([]byte{envelope.Ed25519}, ed25519.Sign(s.key, b)...)
}

func (s *signer) member(organisation, server string) envelope.Member {
	return envelope.Member{PublicKey: s.public, Organisation: organisation, Server: server, Build: "test", MaxLevel: envelope.Level}
}

// said is an operation with its bytes.
type said struct {
	id    envelope.OpID
	bytes []byte
	hash  envelope.Hash
	op    *envelope.Operation
}

// record names the records of tests; it is never zero.
func record(n uint64) (id envelope.RecordID) {
	id[0] = 1
	binary.BigEndian.PutUint64(id[8:], n)
	return id
}

// op makes the next operation behind prev; text makes it another one.
func (s *signer) op(incarnation uint32, seq uint64, prev envelope.Hash, text string, change ...func(*envelope.Operation)) said {
	o := &envelope.Operation{Format: 1, Level: 1, Origin: s.origin, Incarnation: incarnation, Seq: seq, Prev: prev, Record: record(seq),
		Class: envelope.ClassB, Step: "note", Definition: envelope.DefinitionRef{ID: "event", Version: 1},
		Actor: envelope.Actor{Role: "duty_officer"}, Open: map[string]any{"text": text}}
	if seq == 1 && incarnation > 1 {
		o.Continues = &envelope.Continuation{Incarnation: incarnation - 1}
	}
	for _, f := range change {
		f(o)
	}
	b, err := envelope.Marshal(o)
	if err != nil {
		panic(err)
	}
	return said{o.ID(), b, envelope.Sum(b), o}
}

// ops makes operations first to last of an incarnation behind prev.
func (s *signer) ops(incarnation uint32, first, last uint64, prev envelope.Hash, text string) (out []said) {
	for seq := first; seq <= last; seq++ {
		o := s.op(incarnation, seq, prev, text)
		out, prev = append(out, o), o.hash
	}
	return out
}

// span is a range of these operations, signed by s.
func (s *signer) span(ops []said, change ...func(*envelope.Range)) *envelope.Command {
	r := &envelope.Range{Origin: s.origin, Incarnation: ops[0].id.Incarnation, First: ops[0].id.Seq}
	for _, o := range ops {
		r.Ops = append(r.Ops, o.bytes)
	}
	r.Signature = s.sign(r.Head().SigningBytes())
	for _, f := range change {
		f(r)
	}
	return &envelope.Command{Kind: envelope.CommandRange, Range: r}
}

func (s *signer) decision(at envelope.Index, key, body string, change ...func(*envelope.Operation)) *envelope.Command {
	mac := envelope.Sum([]byte(body))
	o := s.op(1, 1, envelope.Hash{}, body, func(o *envelope.Operation) {
		o.Seq, o.Class = 0, envelope.ClassC
		o.Request = &envelope.Request{Key: key, MAC: mac[:], N: 1, M: 1}
	})
	for _, f := range change {
		f(o.op)
	}
	b, err := envelope.Marshal(o.op)
	if err != nil {
		panic(err)
	}
	return &envelope.Command{
		Kind:     envelope.CommandDecision,
		Decision: &envelope.Decision{Op: b, Signature: s.sign(envelope.DecisionSigningBytes(at.Cluster, at.Generation, b))},
	}
}

// control signs a control for the county at a place; nonce makes it a wish
// of its own.
func (s *signer) control(at envelope.Index, nonce string, set func(*envelope.Control)) *envelope.Command {
	c := &envelope.Control{Format: 1, Cluster: at.Cluster, Generation: at.Generation, Author: s.origin}
	h := envelope.Sum([]byte(nonce))
	copy(c.Nonce[:], h[1:])
	set(c)
	b, err := envelope.EncodeControl(c)
	if err != nil {
		panic(err)
	}
	return &envelope.Command{
		Kind:    envelope.CommandControl,
		Control: &envelope.SignedControl{Control: b, Signature: s.sign(envelope.ControlSigningBytes(b))},
	}
}

func (s *signer) found(cluster [16]byte, m envelope.Member, authority *signer) *envelope.Command {
	return s.control(envelope.Index{Cluster: cluster, Generation: 1}, "found", func(c *envelope.Control) {
		c.Kind, c.Found = envelope.ControlFound, &envelope.Found{Member: m, Authority: authority.public, Incarnation: 1}
	})
}

// admit lets s bring a box in, which consents.
func (s *signer) admit(at envelope.Index, box *signer, j envelope.Join) *envelope.Command {
	b, err := envelope.JoinSigningBytes(at.Cluster, at.Generation, j)
	if err != nil {
		panic(err)
	}
	j.Consent = box.sign(b)
	return s.control(at, "join "+j.Member.Server, func(c *envelope.Control) { c.Kind, c.Join = envelope.ControlJoin, &j })
}

func (s *signer) seat(at envelope.Index, custodian string, to envelope.Hash, term uint64) *envelope.Command {
	return s.control(at, fmt.Sprint("seat ", custodian, term), func(c *envelope.Control) {
		c.Kind, c.Seat = envelope.ControlSeat, &envelope.Seating{Custodian: custodian, Origin: to, Term: term}
	})
}

func (s *signer) standby(at envelope.Index, custodian string, by envelope.Hash) *envelope.Command {
	return s.control(at, "standby "+custodian+by.String(), func(c *envelope.Control) {
		c.Kind, c.Standby = envelope.ControlStandby, &envelope.Seating{Custodian: custodian, Origin: by}
	})
}

func (s *signer) remove(at envelope.Index, box envelope.Hash, cause bool, heads ...envelope.Continuation) *envelope.Command {
	return s.control(at, fmt.Sprint("remove ", box, cause), func(c *envelope.Control) {
		c.Kind, c.Remove = envelope.ControlRemove, &envelope.Remove{Origin: box, Revoked: cause, Heads: heads}
	})
}

func (s *signer) describe(at envelope.Index, m envelope.Member) *envelope.Command {
	return s.control(at, fmt.Sprint("member", m), func(c *envelope.Control) { c.Kind, c.Member = envelope.ControlMember, &m })
}

func (s *signer) raise(at envelope.Index, level uint16) *envelope.Command {
	return s.control(at, fmt.Sprint("level", level), func(c *envelope.Control) { c.Kind, c.Level = envelope.ControlLevel, level })
}

func (s *signer) recovery(at envelope.Index, survivor envelope.Hash, applied uint64, change ...func(*envelope.Recover)) *envelope.Command {
	return s.control(at, fmt.Sprint("recover", survivor, applied), func(c *envelope.Control) {
		c.Kind, c.Recover = envelope.ControlRecover, &envelope.Recover{Generation: at.Generation + 1, Survivor: survivor, Applied: applied}
		for _, f := range change {
			f(c.Recover)
		}
	})
}

func (s *signer) announce(at envelope.Index, organisation string, version uint32) *envelope.Command {
	return s.control(at, fmt.Sprint("key", organisation, version), func(c *envelope.Control) {
		c.Kind, c.SealKey = envelope.ControlSealKey, &envelope.SealKey{
			Organisation: organisation,
			Version:      version,
			Public:       newSigner(fmt.Sprint(organisation, version)).public,
		}
	})
}

// memory is a state machine's part that the order needs: what was applied.
type memory struct {
	rows map[string][]byte
	ops  map[envelope.OpID]envelope.Hash
}

func newMemory() *memory {
	return &memory{rows: map[string][]byte{}, ops: map[envelope.OpID]envelope.Hash{}}
}

func (m *memory) OperationHash(id envelope.OpID) (envelope.Hash, bool, error) {
	h, ok := m.ops[id]
	return h, ok, nil
}

func (m *memory) Row(key []byte) ([]byte, error) { return m.rows[string(key)], nil }

func (m *memory) apply(out Outcome) {
	for _, r := range out.Rows {
		m.rows[string(r.Key)] = r.Value
	}
	for _, e := range out.Entries {
		if e.Op != nil {
			m.ops[e.Op.ID()] = envelope.Sum(e.Bytes)
		}
	}
}

func (m *memory) each(visit func(envelope.Row) error) error {
	for _, k := range slices.Sorted(maps.Keys(m.rows)) {
		if err := visit(envelope.Row{Key: []byte(k), Value: m.rows[k]}); err != nil {
			return err
		}
	}
	return nil
}

// county is one box's order with what a state machine keeps for it.
type county struct {
	t     *testing.T
	m     *Machine
	mem   *memory
	index uint64
}

func empty(t *testing.T) *county {
	c := &county{t: t, mem: newMemory(), index: 10}
	c.open()
	return c
}

func (c *county) open() {
	c.t.Helper()
	m, err := New(c.mem.each)
	if err != nil {
		c.t.Fatal(err)
	}
	c.m = m
}

func encode(t *testing.T, command *envelope.Command) []byte {
	t.Helper()
	b, err := envelope.EncodeCommand(command)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func (c *county) try(b []byte) (Outcome, error) {
	c.t.Helper()
	c.index++
	before := maps.Clone(c.mem.rows)
	out, err := c.m.Step(c.index, b, c.mem)
	if err != nil {
		return out, err
	}
	c.mem.apply(out)
	if err := c.m.Applied(); err != nil {
		c.t.Fatal(err)
	}
	if out.Answer.Kind == Refused &&
		(len(out.Entries)+len(out.Rows)+len(out.KeyFrames) > 0 || !maps.EqualFunc(before, c.mem.rows, bytes.Equal)) {
		c.t.Errorf("refused for %s, and yet something changed", out.Answer.Reason)
	}
	return out, nil
}

func (c *county) step(command *envelope.Command) Outcome {
	c.t.Helper()
	out, err := c.try(encode(c.t, command))
	if err != nil {
		c.t.Fatal(err)
	}
	return out
}

func (c *county) refused(command *envelope.Command, reason Reason) {
	c.t.Helper()
	if out := c.step(command); out.Answer.Kind != Refused || out.Answer.Reason != reason {
		c.t.Errorf("not refused for %s: %+v", reason, out.Answer)
	}
}

func (c *county) placed(command *envelope.Command) Outcome {
	c.t.Helper()
	out := c.step(command)
	if out.Answer.Kind != Placed || out.Answer.Index.N != c.index || len(out.Entries) != 1 {
		c.t.Fatalf("not placed: %+v", out.Answer)
	}
	return out
}

// in steps a range that must be taken with so many operations.
func (c *county) in(command *envelope.Command, n int) Outcome {
	c.t.Helper()
	out := c.step(command)
	if out.Answer.Kind != Acked || len(out.Entries) != n {
		c.t.Fatalf("%d operations in: %+v", len(out.Entries), out.Answer)
	}
	return out
}

func (c *county) at() envelope.Index {
	now, _ := c.m.County()
	return envelope.Index{Cluster: now.Cluster, Generation: now.Generation}
}

const (
	countyCode = "330681"
	townCode   = "330681109"
)

var (
	seat      = newSigner("county")
	town      = newSigner("town")
	other     = newSigner("other")
	stranger  = newSigner("stranger")
	authority = newSigner("authority")
	cluster   = [16]byte{1, 2, 3}
)

// founded is a county whose seat has no other members.
func founded(t *testing.T) *county {
	c := empty(t)
	c.placed(seat.found(cluster, seat.member(countyCode, "s1"), authority))
	return c
}

// peopled has two townships with their seats.
func peopled(t *testing.T) *county {
	c := founded(t)
	c.placed(seat.admit(c.at(), town, envelope.Join{Member: town.member(townCode, "t1"), Seat: townCode, Term: 1, Incarnation: 1}))
	c.placed(seat.admit(c.at(), other, envelope.Join{Member: other.member("330681110", "o1"), Seat: "330681110", Term: 1, Incarnation: 1}))
	return c
}
