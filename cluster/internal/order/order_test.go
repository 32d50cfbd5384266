package order

import (
	"bytes"
	"errors"
	"reflect"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

func TestFound(t *testing.T) {
	c := empty(t)
	if _, ok := c.m.County(); ok {
		t.Fatal("a county before the founding")
	}
	c.refused(town.span(town.ops(1, 1, 2, envelope.Hash{}, "a")), ReasonNoCounty)
	c.refused(seat.seat(envelope.Index{Cluster: cluster, Generation: 1}, countyCode, town.origin, 1), ReasonNoCounty)
	c.refused(stranger.found(cluster, seat.member(countyCode, "s1"), authority), ReasonSignature)
	c.refused(seat.found([16]byte{}, seat.member(countyCode, "s1"), authority), ReasonMalformed)
	forged := seat.found(cluster, seat.member(countyCode, "s1"), authority)
	forged.Control.Signature[7] ^= 1
	c.refused(forged, ReasonSignature)

	c.placed(seat.found(cluster, seat.member(countyCode, "s1"), authority))
	now, ok := c.m.County()
	if !ok || now.Cluster != cluster || now.Generation != 1 || now.Level != 1 || now.Organisation != countyCode ||
		!bytes.Equal(now.Authority, authority.public) {
		t.Errorf("%+v", now)
	}
	if s := c.m.Seat(countyCode); s.Origin != seat.origin || s.Term != 1 || !c.m.Governs(seat.origin) {
		t.Errorf("the founder does not hold the county's seat: %+v", s)
	}
	first := c.index
	if out := c.step(seat.found(cluster, seat.member(countyCode, "s1"), authority)); out.Answer.Kind != Placed ||
		out.Answer.Index.N != first ||
		len(out.Rows) > 0 {
		t.Errorf("the founding sent again: %+v", out.Answer)
	}
	c.refused(seat.control(c.at(), "again", func(c *envelope.Control) {
		c.Kind, c.Found = envelope.ControlFound, &envelope.Found{
			Member:      seat.member(countyCode, "s2"),
			Authority:   stranger.public,
			Incarnation: 1,
		}
	}), ReasonFounded)
	c.refused(stranger.found([16]byte{9}, stranger.member("1", "x"), stranger), ReasonCluster)
}

// TestFoundedByANewerRelease: a box that cannot know the rules does not
// begin to apply.
func TestFoundedByANewerRelease(t *testing.T) {
	c := empty(t)
	b := encode(t, seat.found(cluster, seat.member(countyCode, "s1"), authority))
	b[2] = envelope.Level + 1
	if _, err := c.try(b); !errors.Is(err, envelope.ErrNewer) {
		t.Fatal(err)
	}
	c.mem.rows[countyKey] = row([]byte(countyKey), County{Cluster: cluster, Generation: 1, Level: envelope.Level + 1}).Value
	if _, err := New(c.mem.each); !errors.Is(err, envelope.ErrNewer) {
		t.Fatal(err)
	}
}

func TestRangeIsTakenInOrder(t *testing.T) {
	c := peopled(t)
	ops := town.ops(1, 1, 10, envelope.Hash{}, "a")
	if out := c.step(town.span(ops[3:6])); out.Answer.Kind != Want || out.Answer.Seq != 1 || len(out.Rows) > 0 {
		t.Fatalf("a gap at the beginning: %+v", out.Answer)
	}
	out := c.in(town.span(ops[:3]), 3)
	if out.Answer.Acked != 3 || out.Answer.Head != ops[2].hash || out.Command == nil {
		t.Errorf("%+v", out.Answer)
	}
	for i, e := range out.Entries {
		if e.Op.ID() != ops[i].id || !bytes.Equal(e.Bytes, ops[i].bytes) || e.Author != town.origin ||
			e.Index != (envelope.Index{Cluster: cluster, Generation: 1, N: c.index}) ||
			e.Revoked {
			t.Errorf("entry %d: %+v", i, e)
		}
	}
	if out := c.step(town.span(ops[4:6])); out.Answer.Kind != Want || out.Answer.Seq != 4 || out.Answer.Acked != 3 {
		t.Errorf("a gap: %+v", out.Answer)
	}
	c.in(town.span(ops[1:6]), 3) // overlaps
	for _, again := range [][]said{ops[:6], ops[:1], ops[1:3], ops[5:6]} {
		if out := c.in(town.span(again), 0); len(out.Rows) > 0 || out.Answer.Acked != 6 {
			t.Errorf("a duplicate: %+v", out.Answer)
		}
	}
	c.in(town.span(ops[6:]), 4)
	if k := c.m.Acked(town.origin, 1); k != (Chain{Seq: 10, Head: ops[9].hash, Index: c.index}) {
		t.Errorf("%+v", k)
	}
}

// TestAnybodyBringsARange: the head's signature counts, and who was never a
// member is not heard whoever brings it.
func TestAnybodyBringsARange(t *testing.T) {
	c := peopled(t)
	c.refused(stranger.span(stranger.ops(1, 1, 2, envelope.Hash{}, "a")), ReasonUnknown)
	ops := town.ops(1, 1, 4, envelope.Hash{}, "a")
	c.refused(other.span(ops), ReasonChain) // signs what another said
	for name, spoil := range map[string]func(*envelope.Range){
		"another's name":       func(r *envelope.Range) { r.Origin = other.origin },
		"signed by another":    func(r *envelope.Range) { r.Signature = other.sign(r.Head().SigningBytes()) },
		"a flipped bit":        func(r *envelope.Range) { r.Signature[9] ^= 1 },
		"another algorithm":    func(r *envelope.Range) { r.Signature[0]++ },
		"one more":             func(r *envelope.Range) { r.Ops = append(r.Ops, ops[3].bytes) },
		"the last is missing":  func(r *envelope.Range) { r.Ops = r.Ops[:2] },
		"another incarnation":  func(r *envelope.Range) { r.Incarnation++ },
		"later in the chain":   func(r *envelope.Range) { r.First++ },
		"the head is replaced": func(r *envelope.Range) { r.Ops[2] = ops[3].bytes },
	} {
		cmd := town.span(ops[:3], spoil)
		if out := c.step(cmd); out.Answer.Kind != Refused {
			t.Errorf("%s: %+v", name, out.Answer)
		}
	}
}

// signed is a range whose head the box signed although its content is not
// what a box would say.
func signed(s *signer, spoil func(r *envelope.Range)) *envelope.Command {
	return s.span(s.ops(1, 1, 3, envelope.Hash{}, "a"), func(r *envelope.Range) {
		spoil(r)
		r.Signature = s.sign(r.Head().SigningBytes())
	})
}

// TestHostileAuthor: a member with its own key says what no box would.
func TestHostileAuthor(t *testing.T) {
	c := peopled(t)
	ops := town.ops(1, 1, 3, envelope.Hash{}, "a")
	change := func(seq uint64, prev envelope.Hash, f func(*envelope.Operation)) []byte {
		return town.op(1, seq, prev, "a", f).bytes
	}
	for name, x := range map[string]struct {
		reason Reason
		spoil  func(r *envelope.Range)
	}{
		"no operation":       {ReasonMalformed, func(r *envelope.Range) { r.Ops[1] = []byte("x") }},
		"an empty operation": {ReasonMalformed, func(r *envelope.Range) { r.Ops[1] = nil }},
		"a newer level": {ReasonLevel, func(r *envelope.Range) {
			r.Ops[2] = change(3, ops[1].hash, func(o *envelope.Operation) { o.Level = 2 })
		}},
		"a newer format": {ReasonLevel, func(r *envelope.Range) {
			r.Ops[2] = change(3, ops[1].hash, func(o *envelope.Operation) { o.Format = 2 })
		}},
		"another's operation": {ReasonChain, func(r *envelope.Range) { r.Ops[2] = other.op(1, 3, ops[1].hash, "a").bytes }},
		"another life":        {ReasonChain, func(r *envelope.Range) { r.Ops[2] = town.op(2, 3, ops[1].hash, "a").bytes }},
		"out of order":        {ReasonChain, func(r *envelope.Range) { r.Ops[1], r.Ops[2] = r.Ops[2], r.Ops[1] }},
		"twice":               {ReasonChain, func(r *envelope.Range) { r.Ops[2] = r.Ops[1] }},
		"a broken chain":      {ReasonChain, func(r *envelope.Range) { r.Ops[2] = town.op(1, 3, ops[0].hash, "a").bytes }},
		"behind something": {ReasonChain,
			func(r *envelope.Range) { r.Ops = [][]byte{change(1, ops[0].hash, func(*envelope.Operation) {})} }},
		"continues itself": {ReasonChain, func(r *envelope.Range) {
			r.Ops = [][]byte{change(1, envelope.Hash{},
				func(o *envelope.Operation) { o.Continues = &envelope.Continuation{Incarnation: 1} })}
		}},
		"what no file could hold": {ReasonMalformed, func(r *envelope.Range) { r.Ops[2] = change(3, ops[1].hash, zeros) }},
	} {
		if out := c.step(signed(town, x.spoil)); out.Answer.Reason != x.reason {
			t.Errorf("%s: %+v", name, out.Answer)
		}
	}
	if len(c.m.Chains()) > 0 {
		t.Errorf("%+v", c.m.Chains())
	}
}

func zeros(o *envelope.Operation) {
	o.Sealed = []envelope.SealedField{{Path: "z", Key: envelope.KeyID{1}, Box: make([]byte, 600)}}
}

func TestFork(t *testing.T) {
	c := peopled(t)
	ops := town.ops(1, 1, 6, envelope.Hash{}, "a")
	c.in(town.span(ops), 6)
	b := town.ops(1, 4, 9, ops[2].hash, "b")
	whole := append(slices.Clone(ops[:3]), b...)
	forks := func() (ids []envelope.OpID) {
		for k, v := range c.mem.rows {
			f, ok, err := ReadFork(envelope.Row{Key: []byte(k), Value: v})
			if err != nil {
				t.Fatal(err)
			}
			if ok {
				if envelope.Sum(f.Bytes) != f.Hash {
					t.Errorf("fork %s has other bytes", f.ID)
				}
				ids = append(ids, f.ID)
			}
		}
		slices.SortFunc(ids, envelope.OpID.Compare)
		return ids
	}
	for name, x := range map[string]struct {
		ops   []said
		seq   uint64
		forks []said
	}{
		"below the head":                {whole[:5], 4, b[:2]},
		"the same again":                {whole[:5], 4, b[:2]},
		"at the head":                   {whole[4:6], 5, b[1:3]},
		"across the head":               {whole[2:8], 4, b[:5]},
		"behind the head":               {whole[6:], 7, b[3:]},
		"from the beginning to the end": {whole, 4, b},
	} {
		out := c.step(town.span(x.ops))
		if out.Answer.Kind != Forked || out.Answer.Seq != x.seq || out.Answer.Acked != 6 || out.Answer.Head != ops[5].hash ||
			out.Answer.Hash != whole[x.seq-1].hash ||
			len(out.Entries) > 0 {
			t.Errorf("%s: %+v", name, out.Answer)
		}
		kept := forks()
		for _, o := range x.forks {
			if !slices.Contains(kept, o.id) {
				t.Errorf("%s: %s is not kept", name, o.id)
			}
		}
	}
	if got := forks(); len(got) != 6 || got[0].Seq != 4 || c.m.Acked(town.origin, 1).Forks != 6 {
		t.Errorf("forks %v, counted %d", got, c.m.Acked(town.origin, 1).Forks)
	}
	if out := c.step(town.span(whole)); len(out.Rows) > 0 {
		t.Error("the same fork is kept again")
	}
	if out := c.step(town.span(town.ops(1, 11, 11, b[5].hash, "b"))); out.Answer.Kind != Want || out.Answer.Seq != 7 {
		t.Errorf("a gap in the fork: %+v", out.Answer)
	}
	c.in(town.span(town.ops(1, 7, 8, ops[5].hash, "a")), 2) // the chain itself goes on
	c.in(town.span(town.ops(2, 1, 6, envelope.Hash{}, "b")), 6)
}

// TestIncarnations: an older one comes in behind a newer one.
func TestIncarnations(t *testing.T) {
	c := peopled(t)
	c.in(town.span(town.ops(3, 1, 2, envelope.Hash{}, "live")), 2)
	c.in(town.span(town.ops(1, 1, 4, envelope.Hash{}, "old")), 4)
	c.in(town.span(town.ops(2, 1, 1, envelope.Hash{}, "old")), 1)
	c.in(town.span(town.ops(1, 1, 5, envelope.Hash{}, "old")), 1)
	if n := c.m.Incarnation(town.origin); n != 3 {
		t.Errorf("newest incarnation %d", n)
	}
	if k := c.m.Chains(); len(k) != 3 || k[0].Incarnation != 1 || k[0].Seq != 5 || k[2].Seq != 2 {
		t.Errorf("%+v", k)
	}
	for i := uint32(4); i <= maxLives; i++ {
		c.in(town.span(town.ops(i, 1, 1, envelope.Hash{}, "x")), 1)
	}
	c.refused(town.span(town.ops(maxLives+1, 1, 1, envelope.Hash{}, "x")), ReasonTooMany)
}

// TestKeyFrames: frames that speak of other records, cannot be kept or are
// none are left out; those of operations that are in already are handed on,
// since a messenger may have lost them the first time.
func TestKeyFrames(t *testing.T) {
	c := peopled(t)
	frame := func(n uint64, wrapped []byte) []byte {
		b, err := envelope.Marshal(
			envelope.KeyFrame{Format: 1, Record: record(n), Organisation: "1", Key: envelope.KeyID{1}, Reader: "1", Wrapped: wrapped},
		)
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	good := [][]byte{frame(1, []byte{1, 2}), frame(2, []byte{1, 3})}
	bad := [][]byte{frame(7, []byte{1}), []byte("x"), nil, frame(1, bytes.Repeat([]byte{1}, 480)), frame(1, make([]byte, 300))}
	ops := town.ops(1, 1, 3, envelope.Hash{}, "a")
	with := func(f [][]byte) *envelope.Command {
		return town.span(ops, func(r *envelope.Range) { r.KeyFrames = f })
	}
	c.in(with(nil), 3)
	if out := c.in(with(append(slices.Clone(bad), good...)), 0); !reflect.DeepEqual(out.KeyFrames, good) || len(out.Rows) > 0 {
		t.Errorf("%d frames", len(out.KeyFrames))
	}
	d := town.decision(c.at(), "k", "b")
	d.Decision.KeyFrames = append(bad, good...)
	if out := c.placed(d); !reflect.DeepEqual(out.KeyFrames, good[:1]) {
		t.Errorf("decision: %d frames", len(out.KeyFrames))
	}
}

func TestDecision(t *testing.T) {
	c := peopled(t)
	d := town.decision(c.at(), "key", "body")
	out := c.placed(d)
	first := out.Answer.Index
	if e := out.Entries[0]; e.Op.ID() != envelope.DecisionID(first) || e.Author != town.origin || !bytes.Equal(e.Bytes, d.Decision.Op) ||
		out.Command == nil {
		t.Errorf("%+v", e)
	}
	again := func(cmd *envelope.Command) {
		t.Helper()
		if out := c.step(cmd); out.Answer.Kind != Placed || out.Answer.Index != first || len(out.Entries)+len(out.Rows) > 0 {
			t.Errorf("repeated: %+v", out.Answer)
		}
	}
	again(d)
	again(town.decision(c.at(), "key", "body", func(o *envelope.Operation) { o.At = 77 }))
	c.refused(town.decision(c.at(), "key", "another body"), ReasonReused)
	c.placed(town.decision(c.at(), "key", "body", func(o *envelope.Operation) { o.Request.N, o.Request.M = 2, 2 }))
	c.placed(other.decision(c.at(), "key", "another body"))
	c.refused(stranger.decision(c.at(), "key", "body"), ReasonUnknown)
	c.refused(town.decision(c.at(), "new", "body", zeros), ReasonMalformed)
	c.refused(town.decision(c.at(), "new", "body", func(o *envelope.Operation) { o.Level = 2 }), ReasonLevel)
	c.refused(town.decision(c.at(), "new", "body", func(o *envelope.Operation) { o.Class = envelope.ClassA }), ReasonMalformed)
	at := c.at()
	at.Generation++
	c.refused(town.decision(at, "new", "body"), ReasonSignature)
	at = c.at()
	at.Cluster[0]++
	c.refused(town.decision(at, "new", "body"), ReasonSignature)
	forged := town.decision(c.at(), "new", "body", func(o *envelope.Operation) { o.Origin = other.origin })
	c.refused(forged, ReasonSignature)
	c.open()
	again(d)
	c.placed(seat.remove(c.at(), town.origin, false))
	again(d)
	c.refused(town.decision(c.at(), "new", "body"), ReasonNotMember)
}

func TestJoin(t *testing.T) {
	c := founded(t)
	young := envelope.Join{
		Member:      town.member(townCode, "t1"),
		Seat:        townCode,
		Term:        1,
		Incarnation: 2,
		Old:         &envelope.Continuation{Incarnation: 1, Seq: 9, Head: envelope.Sum(nil)},
	}
	with := func(f func(*envelope.Join)) envelope.Join {
		j := young
		f(&j)
		return j
	}
	c.refused(town.admit(c.at(), town, young), ReasonUnknown)
	c.refused(seat.admit(c.at(), stranger, young), ReasonConsent)
	c.refused(seat.admit(c.at(), town, with(func(j *envelope.Join) { j.Term = 2 })), ReasonTerm)
	c.refused(seat.admit(c.at(), town, with(func(j *envelope.Join) { j.Member.Server = "s1" })), ReasonServer)
	c.refused(seat.admit(c.at(), town, with(func(j *envelope.Join) { j.Seat, j.Term = countyCode, 2 })), ReasonSeatHeld)
	old := c.at()
	old.Generation++
	cmd := seat.admit(old, town, young)
	c.refused(cmd, ReasonGeneration)

	c.placed(seat.admit(c.at(), town, young))
	m, ok := c.m.Member(town.origin)
	if !ok || m.Standing != Active || m.Term != 1 || m.Incarnation != 2 || m.Old.Seq != 9 || m.Joined != c.index ||
		c.m.Incarnation(town.origin) != 2 {
		t.Errorf("%+v", m)
	}
	if s := c.m.Seat(townCode); s.Origin != town.origin || s.Term != 1 || s.Index != c.index {
		t.Errorf("%+v", s)
	}
	if c.m.Governs(town.origin) {
		t.Error("a township governs the county")
	}
	c.refused(town.admit(c.at(), other, envelope.Join{Member: other.member("330681110", "o1"), Incarnation: 1}), ReasonNotAllowed)

	t.Run("old history comes in", func(t *testing.T) {
		c.in(town.span(town.ops(1, 1, 9, envelope.Hash{}, "old")), 9)
		c.in(town.span(town.ops(2, 1, 1, envelope.Hash{}, "new")), 1)
	})
	t.Run("again after the engine's disk was lost", func(t *testing.T) {
		back := with(func(j *envelope.Join) { j.Member.Server = "t2" })
		c.refused(seat.admit(c.at(), town, with(func(j *envelope.Join) { j.Incarnation = 3 })), ReasonReused) // the nonce names the server
		c.refused(seat.admit(c.at(), town, with(func(j *envelope.Join) { j.Member.Server, j.Term = "t2", 2 })), ReasonTerm)
		c.refused(
			seat.admit(c.at(), town, with(func(j *envelope.Join) { j.Member.Server, j.Member.Organisation = "t2", "9" })),
			ReasonOrganisation,
		)
		c.placed(seat.admit(c.at(), town, back))
		if s := c.m.Seat(townCode); s.Origin != town.origin || s.Term != 1 {
			t.Errorf("the same box has another term: %+v", s)
		}
	})
	t.Run("a new box for the same township", func(t *testing.T) {
		spare := newSigner("spare")
		j := envelope.Join{Member: spare.member(townCode, "t9"), Seat: townCode, Term: 2, Incarnation: 1}
		c.refused(seat.admit(c.at(), spare, j), ReasonSeatHeld)
		c.placed(seat.remove(c.at(), town.origin, false))
		c.placed(seat.admit(c.at(), spare, j))
		if s := c.m.Seat(townCode); s.Origin != spare.origin || s.Term != 2 {
			t.Errorf("%+v", s)
		}
		c.in(town.span(town.ops(2, 1, 5, envelope.Hash{}, "new")), 4) // what it said before it was replaced
	})
	t.Run("the old box comes back without a seat", func(t *testing.T) {
		c.placed(seat.admit(c.at(), town, envelope.Join{Member: town.member(townCode, "t4"), Incarnation: 4}))
		if m, _ := c.m.Member(town.origin); m.Standing != Active || m.Ended != 0 {
			t.Errorf("%+v", m)
		}
	})
}

func TestRemove(t *testing.T) {
	c := peopled(t)
	ops := town.ops(1, 1, 8, envelope.Hash{}, "a")
	c.in(town.span(ops[:2]), 2)
	c.refused(town.remove(c.at(), other.origin, false), ReasonNotAllowed)
	c.refused(seat.remove(c.at(), stranger.origin, false), ReasonUnknown)
	c.refused(seat.remove(c.at(), seat.origin, false), ReasonSeatHeld)
	c.placed(seat.standby(c.at(), countyCode, town.origin))
	c.placed(seat.remove(c.at(), town.origin, false))
	if m, _ := c.m.Member(town.origin); m.Standing != Removed || m.Ended != c.index {
		t.Errorf("%+v", m)
	}
	if c.m.Governs(town.origin) || !c.m.Seat(countyCode).Standby.IsZero() {
		t.Error("a removed box is still a standby")
	}
	if s := c.m.Seat(townCode); s.Origin != town.origin || s.Term != 1 {
		t.Errorf("the seat's term judges what comes later: %+v", s)
	}
	c.refused(town.describe(c.at(), town.member(townCode, "t2")), ReasonNotMember)
	c.refused(seat.control(c.at(), "remove again", func(k *envelope.Control) {
		k.Kind, k.Remove = envelope.ControlRemove, &envelope.Remove{Origin: town.origin}
	}), ReasonNoChange)
	if out := c.in(town.span(ops[2:4]), 2); out.Entries[0].Revoked {
		t.Error("what a removed box had said does not count")
	}

	c.placed(
		seat.remove(
			c.at(),
			town.origin,
			true,
			envelope.Continuation{Incarnation: 1, Seq: 6},
			envelope.Continuation{Incarnation: 2, Seq: 2, Head: envelope.Sum(nil)},
		),
	)
	if m, _ := c.m.Member(town.origin); m.Standing != Revoked {
		t.Errorf("%+v", m)
	}
	counts := func(out Outcome) (n int) {
		for _, e := range out.Entries {
			if !e.Revoked {
				n++
			}
		}
		return n
	}
	c.open()
	if n := counts(c.in(town.span(ops[4:]), 4)); n != 2 {
		t.Errorf("%d of 5 to 8 count, up to 6 do", n)
	}
	if n := counts(c.in(town.span(town.ops(2, 1, 4, envelope.Hash{}, "b")), 4)); n != 1 {
		t.Errorf("%d of 4 count, the second is another than was named", n)
	}
	if n := counts(c.in(town.span(town.ops(3, 1, 1, envelope.Hash{}, "b")), 1)); n != 0 {
		t.Error("an incarnation that was not named counts")
	}
	if n := counts(c.in(other.span(other.ops(1, 1, 1, envelope.Hash{}, "b")), 1)); n != 1 {
		t.Error("another box's operation does not count")
	}
	c.refused(seat.admit(c.at(), town, envelope.Join{Member: town.member(townCode, "t7"), Incarnation: 9}), ReasonRevoked)
}

// TestRowsHaveOneOrder: histories and hashes are over rows as they come.
func TestRowsHaveOneOrder(t *testing.T) {
	for range 30 {
		c := peopled(t)
		for _, custodian := range []string{townCode, "330681110", countyCode} {
			c.placed(seat.standby(c.at(), custodian, town.origin))
		}
		var seats []string
		for _, r := range c.placed(seat.remove(c.at(), town.origin, false)).Rows {
			if r.Key[0] == seatRow {
				seats = append(seats, string(r.Key[1:]))
			}
		}
		if !slices.Equal(seats, []string{countyCode, townCode, "330681110"}) {
			t.Fatalf("%q", seats)
		}
	}
}

func TestSeatMoves(t *testing.T) {
	c := peopled(t)
	c.refused(town.seat(c.at(), townCode, other.origin, 2), ReasonNotAllowed)
	c.refused(seat.seat(c.at(), townCode, stranger.origin, 2), ReasonNotMember)
	c.refused(seat.seat(c.at(), townCode, other.origin, 1), ReasonTerm)
	c.refused(seat.seat(c.at(), townCode, other.origin, 3), ReasonTerm)
	c.refused(seat.seat(c.at(), townCode, town.origin, 2), ReasonNoChange)
	c.placed(seat.seat(c.at(), townCode, other.origin, 2))
	if s := c.m.Seat(townCode); s.Origin != other.origin || s.Term != 2 || s.Index != c.index {
		t.Errorf("%+v", s)
	}
	c.placed(seat.seat(c.at(), "330681111", town.origin, 1)) // a custodian that had none
	if held := c.m.Seats(); len(held) != 4 || held[0].Custodian != countyCode || held[3].Origin != town.origin {
		t.Errorf("%+v", held)
	}
}

// TestStandby: the box that was named in advance takes the county's seat
// when that box is dead, and gives it back.
func TestStandby(t *testing.T) {
	c := peopled(t)
	c.refused(town.seat(c.at(), countyCode, town.origin, 2), ReasonNotAllowed)
	c.refused(town.standby(c.at(), countyCode, town.origin), ReasonNotAllowed)
	c.refused(seat.standby(c.at(), countyCode, stranger.origin), ReasonNotMember)
	c.refused(seat.standby(c.at(), "9", town.origin), ReasonNotMember)
	c.placed(seat.standby(c.at(), countyCode, town.origin))
	if s := c.m.Seat(countyCode); s.Standby != town.origin || s.Origin != seat.origin || s.Term != 1 || !c.m.Governs(town.origin) {
		t.Errorf("%+v", s)
	}
	c.placed(town.admit(c.at(), stranger, envelope.Join{Member: stranger.member("330681111", "x1"), Incarnation: 1}))
	c.placed(town.seat(c.at(), countyCode, town.origin, 2))
	if c.m.Governs(seat.origin) {
		t.Error("the county's dead box still governs")
	}
	c.refused(seat.remove(c.at(), town.origin, false), ReasonNotAllowed)
	c.placed(town.seat(c.at(), countyCode, seat.origin, 3))
	c.placed(seat.standby(c.at(), countyCode, envelope.Hash{}))
	c.refused(town.seat(c.at(), countyCode, town.origin, 4), ReasonNotAllowed)

	t.Run("of a township takes that seat only", func(t *testing.T) {
		c.placed(seat.standby(c.at(), townCode, other.origin))
		c.refused(other.seat(c.at(), townCode, stranger.origin, 2), ReasonNotAllowed)
		c.refused(other.remove(c.at(), town.origin, false), ReasonNotAllowed)
		c.placed(other.seat(c.at(), townCode, other.origin, 2))
	})
}

// TestI20NothingAboveTheLevel: newer rules come into force only by a control whose author
// knows them; a box that does not know them stops there and nowhere else.
func TestI20NothingAboveTheLevel(t *testing.T) {
	c := peopled(t)
	const next = envelope.Level + 1
	c.m.knows = next + 1
	newer := town.member(townCode, "t1")
	newer.MaxLevel = 9
	c.placed(town.describe(c.at(), newer))
	c.refused(town.raise(c.at(), next), ReasonNotAllowed)
	c.refused(seat.raise(c.at(), next), ReasonLevel)
	own := seat.member(countyCode, "s1")
	own.MaxLevel = 9
	c.placed(seat.describe(c.at(), own))
	c.placed(seat.raise(c.at(), next))
	if now, _ := c.m.County(); now.Level != next {
		t.Errorf("%+v", now)
	}
	c.refused(seat.raise(c.at(), next-1), ReasonNoChange)
	c.refused(seat.admit(c.at(), stranger, envelope.Join{Member: stranger.member("1", "x1"), Incarnation: 1}), ReasonLevel)
	before := c.index
	if _, err := c.try(encode(t, seat.raise(c.at(), next+2))); !errors.Is(err, envelope.ErrNewer) {
		t.Fatal(err)
	}
	c.index = before
	if now, _ := c.m.County(); now.Level != next {
		t.Error("a box applied a level that it does not know")
	}
	c.m.knows = next + 2 // the update
	c.placed(seat.raise(c.at(), next+2))
}

// TestNoBytesStopABox: what a member thinks up is refused, by boxes of all
// releases alike.
func TestNoBytesStopABox(t *testing.T) {
	c := peopled(t)
	good := encode(t, town.span(town.ops(1, 1, 2, envelope.Hash{}, "a")))
	newControl, err := envelope.Marshal(map[int]any{1: 1, 2: 200, 3: cluster, 4: 1})
	if err != nil {
		t.Fatal(err)
	}
	later := encode(
		t,
		&envelope.Command{
			Kind:    envelope.CommandControl,
			Control: &envelope.SignedControl{Control: newControl, Signature: seat.sign(newControl)},
		},
	)
	for name, x := range map[string]struct {
		b      []byte
		reason Reason
	}{
		"nothing":       {nil, ReasonMalformed},
		"two bytes":     {good[:2], ReasonMalformed},
		"newer level":   {append([]byte{1, 0, 2}, good[3:]...), ReasonLevel},
		"newest level":  {append([]byte{1, 255, 255}, good[3:]...), ReasonLevel},
		"newer kind":    {append([]byte{200, 0, 1}, good[3:]...), ReasonLevel},
		"kind 0":        {append([]byte{0, 0, 1}, good[3:]...), ReasonMalformed},
		"cut":           {good[:len(good)-1], ReasonMalformed},
		"newer control": {later, ReasonLevel},
		"control that is none": {encode(t, &envelope.Command{Kind: envelope.CommandControl,
			Control: &envelope.SignedControl{Control: []byte("x"), Signature: seat.sign(nil)}}), ReasonMalformed},
	} {
		out, err := c.try(x.b)
		if err != nil || out.Answer.Kind != Refused || out.Answer.Reason != x.reason {
			t.Errorf("%s: %+v %v", name, out.Answer, err)
		}
	}
}

func TestControlIsBelieved(t *testing.T) {
	c := peopled(t)
	cmd := seat.standby(c.at(), countyCode, town.origin)
	cmd.Control.Signature[5] ^= 1
	c.refused(cmd, ReasonSignature)
	c.refused(stranger.standby(c.at(), countyCode, stranger.origin), ReasonUnknown)
	at := c.at()
	at.Cluster[0]++
	c.refused(seat.standby(at, countyCode, town.origin), ReasonCluster)
	name := func(by *signer, nonce string, time int64, standby envelope.Hash) *envelope.Command {
		return by.control(c.at(), nonce, func(k *envelope.Control) {
			k.Kind, k.At, k.Standby = envelope.ControlStandby, time, &envelope.Seating{Custodian: countyCode, Origin: standby}
		})
	}
	first := c.placed(name(seat, "n", 1, town.origin)).Answer.Index
	if out := c.step(name(seat, "n", 2, town.origin)); out.Answer.Kind != Placed || out.Answer.Index != first || len(out.Rows) > 0 {
		t.Errorf("the same wish at another time: %+v", out.Answer)
	}
	c.refused(name(seat, "n", 1, other.origin), ReasonReused)
	c.refused(name(seat, "m", 1, town.origin), ReasonNoChange)
	c.placed(name(town, "n", 1, other.origin)) // another author's nonce
}

func TestRecovery(t *testing.T) {
	c := peopled(t)
	d := town.decision(c.at(), "key", "body")
	c.placed(d)
	before := c.at()
	old := seat.standby(before, countyCode, town.origin)
	c.placed(old)
	placed := c.index
	c.refused(seat.recovery(before, town.origin, 3), ReasonNotAllowed)
	c.refused(stranger.recovery(before, town.origin, 3), ReasonUnknown)
	c.refused(authority.recovery(before, stranger.origin, 3), ReasonNotMember)
	c.refused(authority.recovery(before, town.origin, c.index+1), ReasonMalformed)
	c.refused(authority.remove(before, town.origin, true), ReasonNotAllowed)
	first := authority.recovery(before, town.origin, 12)
	out := c.placed(first)
	if out.Answer.Index.Generation != 2 || out.Entries[0].Index.Generation != 2 {
		t.Errorf("%+v", out.Answer)
	}
	now, _ := c.m.County()
	if now.Generation != 2 ||
		now.Recovery != (Recovery{Index: c.index, Survivor: town.origin, Applied: 12, Control: envelope.Sum(first.Control.Control)}) {
		t.Errorf("%+v", now)
	}
	c.refused(authority.recovery(before, other.origin, 12), ReasonGeneration)
	if out := c.step(first); out.Answer.Kind != Placed || len(out.Rows) > 0 {
		t.Errorf("the same recovery: %+v", out.Answer)
	}
	c.refused(seat.seat(before, townCode, other.origin, 2), ReasonGeneration)
	c.refused(town.decision(before, "new", "body"), ReasonSignature)
	if out := c.step(old); out.Answer.Kind != Placed || out.Answer.Index != (envelope.Index{Cluster: cluster, Generation: 1, N: placed}) {
		t.Errorf("a wish of the old generation that was granted: %+v", out.Answer)
	}
	if out := c.step(town.decision(c.at(), "key", "body")); out.Answer.Kind != Placed || out.Answer.Index.Generation != 1 {
		t.Errorf("a decision of the old generation sent again: %+v", out.Answer)
	}
	c.in(town.span(town.ops(1, 1, 2, envelope.Hash{}, "a")), 2)
	c.placed(authority.seat(c.at(), countyCode, other.origin, 2)) // both who governed are dead
	if !c.m.Governs(other.origin) {
		t.Error("nobody governs")
	}
}

func TestMemberSaysWhatItIs(t *testing.T) {
	c := peopled(t)
	m := town.member(townCode, "t2")
	m.Addresses, m.Build = []string{"10.0.0.1:1"}, "next"
	c.refused(other.describe(c.at(), m), ReasonNotAllowed)
	c.placed(town.describe(c.at(), m))
	if got, _ := c.m.Member(town.origin); !reflect.DeepEqual(got.Box, m) || got.Joined == c.index {
		t.Errorf("%+v", got)
	}
	for reason, change := range map[Reason]func(*envelope.Member){
		ReasonServer:       func(m *envelope.Member) { m.Server = "o1" },
		ReasonOrganisation: func(m *envelope.Member) { m.Organisation = "330681110" },
	} {
		x := m
		change(&x)
		c.refused(town.describe(c.at(), x), reason)
	}
	c.refused(town.control(c.at(), "again", func(k *envelope.Control) { k.Kind, k.Member = envelope.ControlMember, &m }), ReasonNoChange)
	if got := c.m.Members(); len(got) != 3 {
		t.Errorf("%d members", len(got))
	}
}

func TestSealKeys(t *testing.T) {
	c := peopled(t)
	c.refused(other.announce(c.at(), townCode, 1), ReasonNotAllowed)
	c.refused(seat.announce(c.at(), townCode, 1), ReasonNotAllowed)
	c.refused(town.announce(c.at(), "9", 1), ReasonNotAllowed)
	c.placed(town.announce(c.at(), townCode, 2))
	c.refused(town.announce(c.at(), townCode, 1), ReasonVersion)
	c.placed(town.announce(c.at(), townCode, 10))
	c.open()
	if k := c.m.SealKey(townCode); k.Version != 10 || !bytes.Equal(k.Public, newSigner(townCode+"10").public) {
		t.Errorf("%+v", k)
	}
	c.placed(seat.seat(c.at(), townCode, other.origin, 2))
	c.refused(town.announce(c.at(), townCode, 11), ReasonNotAllowed)
}

func TestCheckpoint(t *testing.T) {
	c := founded(t)
	cmd := &envelope.Command{Kind: envelope.CommandCheckpoint, Checkpoint: &envelope.Checkpoint{Index: c.index, Digest: []byte{1}}}
	if out := c.step(cmd); !reflect.DeepEqual(out.Checkpoint, cmd.Checkpoint) || len(out.Rows) > 0 {
		t.Errorf("%+v", out)
	}
	cmd.Checkpoint.Index = c.index + 1
	c.refused(cmd, ReasonMalformed)
	if out := c.step(&envelope.Command{Kind: envelope.CommandEmpty}); out.Answer.Kind != Placed || len(out.Rows)+len(out.Entries) > 0 {
		t.Errorf("%+v", out)
	}
}

// TestBatch: what was stepped and not yet applied is known to what follows,
// and shown to nobody.
func TestBatch(t *testing.T) {
	c := peopled(t)
	ops := town.ops(1, 1, 6, envelope.Hash{}, "a")
	fork := town.ops(1, 1, 2, envelope.Hash{}, "b")
	step := func(cmd *envelope.Command) Outcome {
		c.index++
		out, err := c.m.Step(c.index, encode(t, cmd), c.mem) // nothing reaches the store
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	step(town.span(ops))
	if out := step(town.span(ops[:3])); out.Answer.Kind != Acked || len(out.Entries) > 0 {
		t.Errorf("a duplicate in one batch: %+v", out.Answer)
	}
	if out := step(town.span(fork)); out.Answer.Kind != Forked || len(out.Rows) != 3 {
		t.Errorf("a fork in one batch: %+v", out.Answer)
	}
	if out := step(town.span(fork)); len(out.Rows) > 0 {
		t.Error("the same fork is kept twice in one batch")
	}
	d := step(town.decision(c.at(), "key", "body"))
	if out := step(town.decision(c.at(), "key", "body")); out.Answer.Index != d.Answer.Index {
		t.Errorf("a decision twice in one batch: %+v", out.Answer)
	}
	if k := c.m.Acked(town.origin, 1); k.Seq != 0 {
		t.Errorf("shown before it is in the store: %+v", k)
	}
	if err := c.m.Applied(); err != nil {
		t.Fatal(err)
	}
	if k := c.m.Acked(town.origin, 1); k.Seq != 6 || k.Forks != 2 {
		t.Errorf("%+v", k)
	}
}

// TestStoreThatFails: the caller stops, and nothing has changed.
func TestStoreThatFails(t *testing.T) {
	c := peopled(t)
	ops := town.ops(1, 1, 6, envelope.Hash{}, "a")
	c.in(town.span(ops), 6)
	delete(c.mem.ops, ops[2].id)
	if _, err := c.try(encode(t, town.span(ops[:3]))); err == nil || errors.Is(err, envelope.ErrNewer) {
		t.Errorf("an operation is missing: %v", err)
	}
	before := c.m.Acked(town.origin, 1)
	for name, cmd := range map[string]*envelope.Command{
		"fork":     town.span(town.ops(1, 6, 8, ops[4].hash, "b")),
		"decision": town.decision(c.at(), "k", "b"),
		"control":  seat.standby(c.at(), countyCode, town.origin),
	} {
		if _, err := c.m.Step(c.index+1, encode(t, cmd), broken{c.mem}); !errors.Is(err, errBroken) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if c.m.Acked(town.origin, 1) != before {
		t.Error("a failed step changed something")
	}
	c.mem.rows["history"] = []byte("another's")
	c.open()
	for _, r := range []envelope.Row{{}, {Key: []byte("?")}, {Key: []byte("h")}, {Key: []byte("m")}, {Key: []byte("c1")},
		{Key: []byte("x1")}, {Key: []byte("k1")},
		{Key: []byte(countyKey)}, {Key: memberKey(town.origin), Value: []byte("x")}, {Key: incarnation{town.origin, 1}.key(chainRow)},
		{Key: incarnation{town.origin, 1}.key(limitRow)}, {Key: seatKey("1")}, {Key: sealKey("1", 1)}} {
		if _, err := New(func(visit func(envelope.Row) error) error { return visit(r) }); err == nil {
			t.Errorf("row %q was loaded", r.Key)
		}
	}
}

var errBroken = errors.New("the disk is gone")

type broken struct{ *memory }

func (broken) Row([]byte) ([]byte, error) { return nil, errBroken }
