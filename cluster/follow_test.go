package cluster

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/history"
	"github.com/fengqiao/fengqiao/cluster/internal/order"
	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// memory is a state machine that keeps what it is told.
type memory struct {
	unseen
	rows  map[string][]byte
	ops   map[envelope.OpID]envelope.Hash
	keys  map[string]bool
	place envelope.Place
	fails bool
	began func() // of the next transaction
}

func newMemory() *memory {
	return &memory{rows: map[string][]byte{}, ops: map[envelope.OpID]envelope.Hash{}, keys: map[string]bool{}}
}

func (m *memory) Rows(visit func(envelope.Row) error) (envelope.Place, error) {
	for _, k := range slices.Sorted(maps.Keys(m.rows)) {
		if err := visit(envelope.Row{Key: []byte(k), Value: m.rows[k]}); err != nil {
			return m.place, err
		}
	}
	return m.place, nil
}

func (m *memory) Row(key []byte) ([]byte, error) { return m.rows[string(key)], nil }

func (m *memory) OperationHash(id envelope.OpID) (envelope.Hash, bool, error) {
	h, ok := m.ops[id]
	return h, ok, nil
}

var errDied = errors.New("the process died")

func (m *memory) Apply(ctx context.Context, batches []envelope.Batch) ([][]envelope.Verdict, error) {
	if m.began != nil {
		m.began()
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	for i, b := range batches {
		if m.fails && i == len(batches)/2 {
			return nil, errDied
		}
		for _, r := range b.Rows {
			m.rows[string(r.Key)] = r.Value
		}
		for _, e := range b.Entries {
			if e.Op != nil {
				m.ops[e.Op.ID()] = envelope.Sum(e.Bytes)
			}
		}
		for _, f := range b.KeyFrames {
			m.keys[string(f)] = true
		}
		m.place = b.Place
	}
	return nil, nil
}

func (m *memory) Digest() (envelope.Place, []byte, error) {
	h := envelope.Sum()
	_, err := m.Rows(func(r envelope.Row) error { h = envelope.Sum(h[:], r.Key, r.Value); return nil })
	return m.place, h[:], err
}

// script writes a county's log: one box founds it and says much, some of it
// twice or in two ways.
type script struct {
	t       testing.TB
	self    Self
	cluster [16]byte
	log     []Entry
	seq     uint64
	head    envelope.Hash
	rounds  int
}

func newScript(t testing.TB) *script {
	key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{7}, ed25519.SeedSize))
	public := append([]byte{envelope.Ed25519}, key.Public().(ed25519.PublicKey)...)
	s := &script{t: t, cluster: [16]byte{5}, self: Self{
		Member: envelope.Member{PublicKey: public, Organisation: "330681", Server: "s", MaxLevel: envelope.Level},
		Sign:   func(b []byte) []byte { return append([]byte{envelope.Ed25519}, ed25519.Sign(key, b)...) }}}
	s.log = append(s.log, Entry{Index: 1, Term: 1, Configuration: []byte("one server")})
	s.control(
		envelope.Control{
			Kind: envelope.ControlFound,
			Found: &envelope.Found{
				Member:      s.self.Member,
				Authority:   append([]byte{envelope.Ed25519}, bytes.Repeat([]byte{9}, 32)...),
				Incarnation: 1,
			},
		},
	)
	return s
}

func (s *script) command(c *envelope.Command) {
	b, err := envelope.EncodeCommand(c)
	if err != nil {
		s.t.Fatal(err)
	}
	s.put(b)
}

func (s *script) put(command []byte) {
	n := uint64(len(s.log) + 1)
	s.log = append(s.log, Entry{Index: n, Term: 1 + n/50, Command: command})
}

func (s *script) control(c envelope.Control) {
	c.Cluster, c.Generation = s.cluster, 1
	binary.BigEndian.PutUint64(c.Nonce[:], uint64(len(s.log)))
	b, err := SignControl(c, s.self)
	if err != nil {
		s.t.Fatal(err)
	}
	s.put(b)
}

// say gives the next operations, signed; each speaks of a record with a key.
func (s *script) say(n int, text string) *envelope.Range {
	r := &envelope.Range{Origin: s.self.Member.Origin(), Incarnation: 1, First: s.seq + 1}
	prev := s.head
	for i := range uint64(n) {
		seq := s.seq + 1 + i
		record := envelope.RecordID{1}
		binary.BigEndian.PutUint64(record[8:], seq)
		b, err := envelope.Marshal(
			&envelope.Operation{Format: 1, Level: 1, Origin: r.Origin, Incarnation: 1, Seq: seq, Prev: prev, Record: record,
				Class: envelope.ClassB, Step: "note", Definition: envelope.DefinitionRef{ID: "event", Version: 1},
				Actor: envelope.Actor{Role: "duty_officer"},
				Open:  map[string]any{"text": text}},
		)
		if err != nil {
			s.t.Fatal(err)
		}
		frame, err := envelope.Marshal(
			envelope.KeyFrame{
				Format:       1,
				Record:       record,
				Organisation: "1",
				Key:          envelope.KeyID{1},
				Reader:       "1",
				Wrapped:      []byte{1, byte(seq), 3},
			},
		)
		if err != nil {
			s.t.Fatal(err)
		}
		r.Ops, r.KeyFrames, prev = append(r.Ops, b), append(r.KeyFrames, frame), envelope.Sum(b)
	}
	r.Signature = s.self.Sign(r.Head().SigningBytes())
	return r
}

// decide brings a county-agreed operation.
func (s *script) decide(n int) {
	mac := envelope.Sum([]byte{byte(n)})
	b, err := envelope.EncodeDecision(
		&envelope.Operation{Format: 1, Level: 1, Origin: s.self.Member.Origin(), Incarnation: 1, Record: envelope.RecordID{2, byte(n)},
			Class: envelope.ClassC, Step: "recall", Definition: envelope.DefinitionRef{ID: "event", Version: 1},
			Actor:   envelope.Actor{Role: "county_officer"},
			Request: &envelope.Request{Key: fmt.Sprint("k", n), MAC: mac[:], N: 1, M: 1}},
	)
	if err != nil {
		s.t.Fatal(err)
	}
	s.command(
		&envelope.Command{
			Kind:     envelope.CommandDecision,
			Decision: &envelope.Decision{Op: b, Signature: s.self.Sign(envelope.DecisionSigningBytes(s.cluster, 1, b))},
		},
	)
}

func (s *script) span(r *envelope.Range) {
	s.command(&envelope.Command{Kind: envelope.CommandRange, Range: r})
}

// write brings ranges until the log has so many entries.
func (s *script) write(entries int) {
	for ; len(s.log) < entries; s.rounds++ {
		i := s.rounds
		text := strings.Repeat("说", 300)
		other := s.say(2, "另一种说法")
		r := s.say(1+i%5, text)
		switch i % 7 {
		case 1:
			s.decide(i)
		case 2:
			s.span(
				&envelope.Range{Origin: r.Origin, Incarnation: 1, First: r.First, Ops: r.Ops, Signature: r.Signature},
			) // without its keys
		case 3:
			s.control(
				envelope.Control{
					Kind:    envelope.ControlSealKey,
					SealKey: &envelope.SealKey{Organisation: "330681", Version: uint32(i), Public: s.self.Member.PublicKey},
				},
			)
		case 4:
			s.command(&envelope.Command{Kind: envelope.CommandEmpty})
		case 5:
			n := uint64(len(s.log) + 1)
			s.log = append(s.log, Entry{Index: n, Term: 1 + n/50, Configuration: fmt.Append(nil, "servers ", i)})
		}
		s.span(r)
		if i%7 == 6 {
			s.span(other) // a fork
		}
		s.seq, s.head = r.Head().Seq, r.Head().Hash
	}
}

// node is a member without lines and engine.
type node struct {
	*Member
	t       testing.TB
	machine *memory
	dir     string
}

func (s *script) node() *node {
	n := &node{t: s.t, machine: newMemory(), dir: s.t.TempDir()}
	n.open(s)
	s.t.Cleanup(func() { _ = n.history.Close() })
	return n
}

func (n *node) open(s *script) {
	n.t.Helper()
	var err error
	if n.Member, err = newMember(Options{Self: s.self, Cluster: s.cluster, History: n.dir, Machine: n.machine,
		Log: slog.New(slog.DiscardHandler)}); err != nil {
		n.t.Fatal(err)
	}
	for more := true; more; {
		if more, err = n.replay(context.Background()); err != nil {
			n.t.Fatal(err)
		}
	}
}

// die ends the process in the middle of a transaction, and starts it again.
func (n *node) die(s *script) {
	n.t.Helper()
	n.machine.fails = false
	if err := n.history.Close(); err != nil {
		n.t.Fatal(err)
	}
	n.open(s)
}

// apply has entries judged and kept.
func (n *node) apply(entries []Entry) {
	n.t.Helper()
	n.judge(entries)
	if err := n.applier.settle(context.Background()); err != nil {
		n.t.Fatal(err)
	}
}

func (n *node) judge(entries []Entry) {
	n.t.Helper()
	answers, err := n.applier.Apply(context.Background(), entries)
	if err != nil {
		n.t.Fatal(err)
	}
	for i, a := range answers {
		if a, ok := a.(order.Answer); !ok || a.Kind == order.Refused {
			n.t.Fatalf("entry %d is refused: %+v", entries[i].Index, a)
		}
	}
}

// equal compares everything but the place, which also counts what changed
// nothing.
func (n *node) equal(want *node) {
	n.t.Helper()
	_, a, _ := n.machine.Digest()
	_, b, _ := want.machine.Digest()
	if !bytes.Equal(a, b) || !maps.Equal(n.machine.ops, want.machine.ops) || !maps.Equal(n.machine.keys, want.machine.keys) {
		n.t.Fatalf("another state: %d rows of %d, %d operations of %d, %d keys of %d", len(n.machine.rows), len(want.machine.rows),
			len(n.machine.ops), len(want.machine.ops), len(n.machine.keys), len(want.machine.keys))
	}
	if n.history.At() != want.history.At() {
		n.t.Fatalf("another history: %+v, not %+v", n.history.At(), want.history.At())
	}
	if _, err := n.history.Check(); err != nil {
		n.t.Fatal(err)
	}
	if p, q := n.machine.place, want.machine.place; p.ConfigurationIndex != q.ConfigurationIndex ||
		!bytes.Equal(p.Configuration, q.Configuration) {
		n.t.Fatalf("other servers: %+v, not %+v", p, q)
	}
}

// TestI17HistoryMakesTheStateAgain: also after a store that is lost, and one
// that is older.
func TestI17HistoryMakesTheStateAgain(t *testing.T) {
	s := newScript(t)
	s.write(120)
	whole, n := s.node(), s.node()
	whole.apply(s.log)
	n.apply(s.log[:60])
	older := *n.machine
	older.rows, older.ops, older.keys = maps.Clone(older.rows), maps.Clone(older.ops), maps.Clone(older.keys)
	n.apply(s.log[60:])
	for _, store := range []*memory{newMemory(), &older} {
		n.machine = store
		n.die(s)
		n.equal(whole)
		n.apply(s.log) // what the log still has changes nothing
		n.equal(whole)
	}
	s.write(130)
	n.judge(s.log) // answered, and not kept when the process dies
	n.die(s)
	n.apply(s.log)
	whole.apply(s.log)
	n.equal(whole)
	n.machine.fails = true
	s.write(140)
	n.judge(s.log)
	if err := n.applier.settle(context.Background()); !errors.Is(err, errDied) {
		t.Fatal(err)
	}
	n.die(s)
	whole.apply(s.log)
	n.apply(s.log)
	n.equal(whole)
}

// TestAbandonedFollowStopsNothing: whoever asked for a piece of the history may
// give up while the box takes it in.
func TestAbandonedFollowStopsNothing(t *testing.T) {
	s := newScript(t)
	s.write(120)
	whole, n := s.node(), s.node()
	whole.apply(s.log)
	records, _, err := whole.history.After(n.applier.stands(), pieceSize)
	if err != nil || len(records) < 2 {
		t.Fatal(len(records), err)
	}
	ctx, giveUp := context.WithCancel(t.Context())
	n.machine.began = giveUp
	if err := n.applier.Redo(ctx, records[:len(records)/2], nil); err != nil {
		t.Fatal(err)
	}
	if err := n.applier.Redo(ctx, records[len(records)/2:], nil); !errors.Is(err, context.Canceled) || n.applier.Err() != nil {
		t.Fatalf("%v, and the box says %v", err, n.applier.Err())
	}
	n.apply(s.log)
	n.equal(whole)
}

// TestFollowThroughFaults: the line breaks, pieces come damaged, the box is
// killed in the middle of a transaction, the other one goes on: it comes to
// the same state, and asks for nothing twice that it has applied.
func TestFollowThroughFaults(t *testing.T) {
	s := newScript(t)
	s.write(200)
	leader, n := s.node(), s.node()
	leader.apply(s.log)
	n.apply(s.log[:20])
	to := leader.history.At()
	faults := map[string]int{}
	asked := history.Position{}
	rng := rand.New(rand.NewPCG(3, 4))
	for tries := 0; n.applier.stands() != to || len(faults) < 3; tries++ {
		if tries > 500 {
			t.Fatalf("at %+v of %+v after %d tries: %v", n.applier.stands(), to, tries, faults)
		}
		if n.applier.stands() == to { // before every fault came
			s.write(len(s.log) + 20)
			leader.apply(s.log)
			to = leader.history.At()
		}
		near, far := net.Pipe()
		var served sync.WaitGroup
		pieces := rng.IntN(4)
		served.Go(func() { leader.unreliable(far, pieces, tries, &asked) })
		n.machine.fails = tries%5 == 2
		err := n.follow(context.Background(), near, to)
		near.Close()
		served.Wait()
		switch {
		case errors.Is(err, errDied):
			faults["died"]++
			n.die(s)
		case errors.Is(err, errPiece):
			faults["damaged"]++
		case err != nil && !errors.Is(err, ErrDiverged):
			faults["broken"]++
		case err != nil:
			t.Fatal(err)
		}
		n.machine.fails = false
		if len(s.log) < 260 {
			s.write(len(s.log) + 3)
			leader.apply(s.log) // it works on
		}
	}
	n.apply(s.log) // and goes on with the log
	n.equal(leader)
}

// unreliable serves pieces, each of few records, until one is damaged or the
// line breaks.
func (n *node) unreliable(conn net.Conn, pieces, how int, asked *history.Position) {
	defer conn.Close()
	for i := 0; ; i++ {
		var w wish
		if pki.Receive(conn, &w, maxWish) != nil {
			return
		}
		if w.After.Index < asked.Index {
			n.t.Errorf("asked for what follows %d again, %d was applied", w.After.Index, asked.Index)
		}
		*asked = w.After
		p, _, err := n.piece(&w, history.Position{})
		if err != nil || p.Elsewhere || len(p.Records) == 0 {
			n.t.Errorf("%+v %v", w, err)
			return
		}
		if few := min(len(p.Records), 6); few < len(p.Records) {
			at, err := n.behind(w.After, few)
			if err != nil {
				n.t.Error(err)
				return
			}
			p.Records, p.Behind = p.Records[:few], at
		}
		last := &p.Records[len(p.Records)-1]
		for i := range p.Records {
			if p.Records[i].Kind != 0 { // nobody vouches for key frames alone
				last = &p.Records[i]
			}
		}
		if i == pieces {
			switch how % 4 {
			case 0:
				return
			case 1:
				last.Level++
			case 2:
				p.Records = p.Records[1:]
			case 3:
				last.Term++
			}
		}
		if conn.SetDeadline(time.Now().Add(time.Minute)) != nil || pki.Send(conn, p) != nil {
			return
		}
	}
}

// behind is the position behind so many records.
func (n *node) behind(at history.Position, records int) (history.Position, error) {
	_, behind, err := n.history.After(at, pieceSize)
	if err != nil {
		return at, err
	}
	return behind[records-1], nil
}

// TestBoxThatDiffersIsMended: once; a second time so soon is left to people.
func TestBoxThatDiffersIsMended(t *testing.T) {
	s := newScript(t)
	s.write(20)
	n := s.node()
	again := 0
	n.config = &Config{Dir: t.TempDir(), Again: func(forget bool) { again++ }, Fatal: func(err error) { t.Error(err) }}
	n.clock.Now = func() time.Time { return time.Unix(1_700_000_000, 0) }
	n.kept = &membership{}
	checkpoint := func(c envelope.Checkpoint) {
		s.command(&envelope.Command{Kind: envelope.CommandCheckpoint, Checkpoint: &c})
	}
	checkpoint(envelope.Checkpoint{Digest: make([]byte, 32)})
	n.apply(s.log)
	checkpoint(n.applier.newestMark()) // as the leader has it
	n.apply(s.log)
	other := n.applier.newestMark()
	other.Digest[5]++
	checkpoint(other)
	_, err := n.applier.Apply(context.Background(), s.log)
	if !errors.Is(err, ErrDiverged) {
		t.Fatal(err)
	}
	n.failed(n.config, err)
	kept, err := n.config.load()
	if err != nil || again != 1 || !kept.Forget || !kept.Parted || kept.Mended == 0 {
		t.Fatalf("%d times: %+v %v", again, kept, err)
	}
	n.turning = sync.Once{} // after the restart
	if n.failed(n.config, ErrDiverged); again != 1 {
		t.Error("mended again and again")
	}
}

// TestFollowElsewhere: histories that part are told apart before anything is
// applied.
func TestFollowElsewhere(t *testing.T) {
	s := newScript(t)
	s.write(30)
	leader, n := s.node(), s.node()
	leader.apply(s.log)
	n.apply(s.log[:10])
	for i := range s.log[10:20] { // another end, agreed elsewhere
		s.log[10+i].Term += 7
	}
	n.apply(s.log[:20])
	before := n.applier.stands()
	near, far := net.Pipe()
	defer near.Close()
	go leader.tell(envelope.Hash{}, far)
	if err := n.follow(context.Background(), near, leader.history.At()); !errors.Is(err, ErrDiverged) {
		t.Error(err)
	}
	if n.applier.stands() != before {
		t.Error("something of another history was applied")
	}
	near, far = net.Pipe()
	defer near.Close()
	go leader.tell(envelope.Hash{}, far)
	if err := n.part(near); err != nil {
		t.Fatal(err)
	}
	n.machine = newMemory() // what was made of it is thrown away
	n.die(s)
	if err := n.follow(context.Background(), near, leader.history.At()); err != nil {
		t.Fatal(err)
	}
	n.equal(leader)
}
