package service

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/fixture"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/store"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// county is a model of the county's log: what boxes propose gets an index,
// and every box applies it when it is told to.
type county struct {
	lines   sync.RWMutex // held by a box that asks another for attachments
	down    []*testBox   // that nobody reaches
	t       testing.TB
	cluster [16]byte
	log     []envelope.Batch
	acked   map[envelope.Hash]map[uint32]uint64
	said    map[envelope.Hash]uint64 // of the new incarnation, before history comes in
	boxes   []*testBox
}

func newCounty(t testing.TB) *county {
	return &county{t: t, cluster: [16]byte{9}, acked: map[envelope.Hash]map[uint32]uint64{}, said: map[envelope.Hash]uint64{}}
}

func (c *county) append(entries ...envelope.Entry) {
	at := envelope.Index{Cluster: c.cluster, Generation: 1, N: uint64(len(c.log) + 1)}
	for i := range entries {
		entries[i].Index = at
	}
	c.log = append(c.log, envelope.Batch{Place: envelope.Place{Index: at, Term: 1}, Entries: entries,
		Rows: []envelope.Row{{Key: []byte("last"), Value: fmt.Appendf(nil, "%d", at.N)}}})
}

// join federates a box and gives it the seat of its tenant.
func (c *county) join(b *testBox) {
	c.t.Helper()
	ended, incarnation, err := b.Federate(context.Background(), c.cluster, 1)
	if err != nil {
		c.t.Fatal(err)
	}
	m := envelope.Member{PublicKey: b.ID.PublicKey(), Organisation: b.Organisation(), Server: "s"}
	control := &envelope.Control{Kind: envelope.ControlJoin, Cluster: c.cluster, Generation: 1,
		Join: &envelope.Join{Member: m, Seat: b.Organisation(), Term: 1, Incarnation: incarnation, Old: ended}}
	if len(c.log) > 0 { // the tree above stands before anybody comes in
		for first := c.boxes[0]; c.acked[first.ID.Origin()][first.ID.Federated()] < c.said[first.ID.Origin()]; {
			c.propose(first, first.ID.Federated(), 50)
		}
	} else {
		control = &envelope.Control{Kind: envelope.ControlFound, Cluster: c.cluster, Generation: 1,
			Found: &envelope.Found{Member: m, Incarnation: incarnation, Old: ended}}
	}
	c.append(envelope.Entry{Control: control})
	c.boxes = append(c.boxes, b)
	c.acked[b.ID.Origin()] = map[uint32]uint64{}
	c.said[b.ID.Origin()] = b.Flow.Overlay.Answered()
	for _, k := range b.SealKeys() {
		c.control(envelope.Control{Kind: envelope.ControlSealKey, SealKey: &k})
	}
}

// propose puts operations of one incarnation into the log, whole journal
// groups until there are n.
func (c *county) propose(b *testBox, incarnation uint32, n int) int {
	c.t.Helper()
	acked := c.acked[b.ID.Origin()]
	if incarnation < b.ID.Federated() && acked[b.ID.Federated()] < c.said[b.ID.Origin()] {
		return 0 // what history is judged by goes first
	}
	var entries []envelope.Entry
	var frames [][]byte
	b.Storage.Segments.Lock() // housekeeping moves segments
	present, last := b.Said()
	err := b.EachAnsweredUpTo(present, last, func(r envelope.Replayed) error {
		if r.Head.Incarnation != incarnation || r.Head.Seq <= acked[incarnation] || len(entries) >= n {
			return nil
		}
		for _, raw := range r.Ops {
			op, err := envelope.Decode(raw)
			if err != nil {
				return err
			}
			entries = append(entries, envelope.Entry{Op: op, Bytes: raw, Author: op.Origin})
		}
		acked[incarnation] = r.Head.Seq
		frames = append(frames, r.KeyFrames...)
		return nil
	})
	b.Storage.Segments.Unlock()
	if err != nil {
		c.t.Fatal(err)
	}
	if len(entries) > 0 {
		c.append(entries...)
		c.log[len(c.log)-1].KeyFrames = frames
	}
	return len(entries)
}

// live proposes all that a box said as a member.
func (c *county) live(b *testBox) {
	c.t.Helper()
	for c.propose(b, b.ID.Incarnation(), 50) > 0 {
	}
}

// control puts a change of the county into the log.
func (c *county) control(control envelope.Control) {
	control.Cluster, control.Generation = c.cluster, 1
	c.append(envelope.Entry{Control: &control})
}

// seat moves a custodian's seat.
func (c *county) seat(custodian string, to *testBox, term uint64) {
	c.control(
		envelope.Control{Kind: envelope.ControlSeat, Seat: &envelope.Seating{Custodian: custodian, Origin: to.ID.Origin(), Term: term}},
	)
}

// decide has a box draft a decision and puts it into the log.
func (c *county) decide(b *testBox, who string, r *domain.Record, step string, in matter.Input) {
	c.t.Helper()
	command, err := b.Decide(context.Background(), b.people[who], r.ID, step, "", in)
	if err != nil {
		c.t.Fatal(err)
	}
	c.agree(command)
}

// agree gives a decision its place, as the order does.
func (c *county) agree(command []byte) {
	c.t.Helper()
	cmd, err := envelope.DecodeCommand(command)
	if err != nil {
		c.t.Fatal(err)
	}
	at := envelope.Index{Cluster: c.cluster, Generation: 1, N: uint64(len(c.log) + 1)}
	op, author, err := envelope.DecodeDecision(cmd.Decision.Op, at)
	if err != nil {
		c.t.Fatal(err)
	}
	c.append(envelope.Entry{Op: op, Bytes: cmd.Decision.Op, Author: author})
	c.log[len(c.log)-1].KeyFrames = cmd.Decision.KeyFrames
}

// everywhere applies the whole log on every box.
func (c *county) everywhere() {
	c.t.Helper()
	for _, b := range c.boxes {
		c.apply(b, len(c.log))
	}
}

// apply brings a box at most n entries further.
func (c *county) apply(b *testBox, n int) {
	c.t.Helper()
	from := b.County.Place.Load().Index.N
	to := min(from+uint64(n), uint64(len(c.log)))
	if from == to {
		return
	}
	if _, err := b.Apply(context.Background(), c.log[from:to]); err != nil {
		c.t.Fatal(err)
	}
}

// heal proposes everything, live work first, and applies it everywhere.
func (c *county) heal() {
	c.t.Helper()
	for _, old := range []bool{false, true} {
		for _, b := range c.boxes {
			for inc := b.ID.Incarnation(); inc > 0; inc-- {
				for (inc < b.ID.Federated()) == old && c.propose(b, inc, 50) > 0 {
				}
			}
		}
	}
	c.everywhere()
}

// idle heals the county and runs the jobs of its boxes, until none has more to write.
func (c *county) idle() {
	c.t.Helper()
	c.heal()
	for range 20 {
		before := len(c.log)
		for _, b := range c.boxes {
			b.idle()
		}
		if c.heal(); len(c.log) == before {
			return
		}
	}
	c.t.Fatal("the boxes do not come to rest")
}

// converged ends every scenario: equal bases, nothing pending, every view
// its base, and every answered operation with one place (checkOrder). A box
// may yet say something by itself, such as an alarm for what came last.
func (c *county) converged() {
	c.t.Helper()
	c.idle()
	for _, problem := range c.unsettled() {
		c.t.Error(problem)
	}
	for _, b := range c.boxes {
		b.check()
	}
}

// unsettled says what keeps the boxes from being equal.
func (c *county) unsettled() (problems []string) {
	c.t.Helper()
	var first []byte
	for i, b := range c.boxes {
		place, digest, err := b.Digest()
		if err != nil || place.Index.N != uint64(len(c.log)) {
			problems = append(problems, fmt.Sprintf("box %d at %d of %d: %v", i, place.Index.N, len(c.log), err))
		}
		if i == 0 {
			first = digest
		} else if !bytes.Equal(first, digest) {
			problems = append(problems, fmt.Sprintf("box %d: another base; %s", i, c.difference(c.boxes[0], b)))
		}
		err = b.Store.Shadows(func(id envelope.RecordID, s *store.Shadow) error {
			if len(s.Pending)+len(s.Foreign) == 0 && !s.Old {
				return nil // only what was refused is kept for a person
			}
			r, err := b.Record(id)
			if err == nil {
				problems = append(
					problems,
					fmt.Sprintf(
						"box %d: %s %s is still shadowed: pending %d, old %v, base %v",
						i,
						r.Definition.ID,
						id,
						len(s.Pending)+len(s.Foreign),
						s.Old,
						s.Base != nil,
					),
				)
			}
			return err
		})
		if err != nil {
			problems = append(problems, fmt.Sprintf("box %d: %v", i, err))
		}
	}
	return problems
}

func (c *county) difference(a, b *testBox) string {
	var out string
	seen := 0
	for _, batch := range c.log {
		for _, e := range batch.Entries {
			if e.Op == nil {
				continue
			}
			va, _, _ := a.Store.Verdict(e.Op.ID())
			vb, _, _ := b.Store.Verdict(e.Op.ID())
			if va.Verdict.Code != vb.Verdict.Code || va.Verdict.Reason != vb.Verdict.Reason {
				if seen++; seen < 5 {
					out += fmt.Sprintf(
						"[%d %s %s: %v %s | %v %s] ",
						batch.Place.Index.N,
						e.Op.Definition.ID,
						e.Op.Step,
						va.Verdict.Code,
						va.Verdict.Reason,
						vb.Verdict.Code,
						vb.Verdict.Reason,
					)
				}
			}
		}
	}
	return out
}

func (c *county) verdicts(b *testBox) map[string]int {
	out := map[string]int{}
	for _, batch := range c.log {
		for _, e := range batch.Entries {
			if e.Op != nil {
				v, _, _ := b.Store.Verdict(e.Op.ID())
				if v.Verdict.Code != envelope.Applied {
					out[fmt.Sprintf("%s %s: %s/%s inc %d %v", v.Verdict.Code, v.Verdict.Reason, e.Op.Definition.ID, e.Op.Step,
						e.Op.Incarnation, e.Op.Open["code"])]++
				}
			}
		}
	}
	return out
}

// newBoxOf is a founded box of one organisation, with people of its own.
func newBoxOf(t testing.TB, org, level string) *testBox { return newBoxNamed(t, org, org, level) }

// newBoxNamed is one of several boxes of an organisation.
func newBoxNamed(t testing.TB, name, org, level string) *testBox {
	t.Helper()
	return newMember(t, name, org, level, fixture.CountyMember(org))
}

func newMember(t testing.TB, name, org, level string, spec fixture.Spec) *testBox {
	t.Helper()
	grants := map[string]domain.Grant{
		"duty":     {Role: domain.RoleDutyOfficer, Organisation: org},
		"leader":   {Role: domain.RoleLeader, Organisation: org},
		"security": {Role: domain.RoleSecurityAdmin, Organisation: org},
	}
	if level == domain.LevelCounty {
		grants["officer"] = domain.Grant{Role: domain.RoleCountyOfficer, Organisation: org}
	} else {
		grants["grid"] = domain.Grant{Role: domain.RoleGridMember, Organisation: org + "001"}
	}
	spec.Accounts = fixture.Accounts(grants)
	return cloneBox(t, name, spec)
}

func (b *testBox) reportHere(title string) *domain.Record {
	b.t.Helper()
	r, err := b.Create(context.Background(), b.people["grid"], "event", "", matter.Input{Fields: map[string]any{
		"title": title, "type": "01", "village": b.Organisation() + "001", "people/0/name": "张建国", "people/0/phone": "13800001234"}})
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

func newTestCounty(t testing.TB) (c *county, countyBox, a, b *testBox) {
	c = newCounty(t)
	countyBox, a, b = newBoxOf(t, "330681", domain.LevelCounty), newBoxOf(
		t,
		township,
		domain.LevelTownship,
	), newBoxOf(t, other, domain.LevelTownship)
	return c, countyBox, a, b
}

// TestBoxesThatWorkedAloneConverge: three boxes with work of their own
// come together, go on, and have equal bases.
func TestBoxesThatWorkedAloneConverge(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := newTestCounty(t)
	old := a.reportHere("联网前的事")
	older := b.reportHere("店口旧事")
	c.join(countyBox)
	c.join(a)
	live := a.reportHere("联网中的事")
	c.join(b)
	old = a.step("duty", old, "accept", matter.Input{}) // before its history is in the order
	c.heal()
	c.converged()
	t.Log(c.verdicts(a))
	for _, r := range []*domain.Record{old, live, older} {
		for i, box := range c.boxes {
			if have, err := box.Record(r.ID); err != nil || have.State != r.State {
				t.Errorf("box %d: %v, %v", i, have, err)
			}
		}
	}
	a.step("duty", live, "accept", matter.Input{})
	b.reportHere("又一件")
	c.heal()
	c.converged()
}

// TestI12ViewsAreMadeAgain: boxes work, hand over, propose and apply in any
// order and are killed at any moment; each comes back with the views that it
// had, and in the end all are equal.
func TestI12ViewsAreMadeAgain(t *testing.T) {
	t.Parallel()
	for _, raised := range []bool{false, true} {
		t.Run(fmt.Sprint("level raised ", raised), func(t *testing.T) { viewsAreMadeAgain(t, raised) })
	}
}

func viewsAreMadeAgain(t *testing.T, raised bool) {
	r := scale.Rand(t)
	c, countyBox, a, b := newTestCounty(t)
	var open []*domain.Record
	for range 5 {
		open = append(open, a.reportHere("旧"), b.reportHere("旧"))
	}
	c.join(countyBox)
	c.join(a)
	c.join(b)
	if raised { // a box that was killed goes by the first level again
		c.raise()
	}
	kills := 0
	for range 150 {
		box := c.boxes[r.IntN(3)]
		switch r.IntN(8) {
		case 0, 1:
			if box != countyBox {
				open = append(open, box.reportHere("新"))
			}
		case 2, 3:
			c.anyStep(r, box, open[r.IntN(len(open))].ID)
		case 4:
			c.propose(box, box.ID.Incarnation(), 1+r.IntN(5))
		case 5:
			c.propose(box, box.ID.Federated()-1, 1+r.IntN(5))
		case 6:
			c.apply(box, 1+r.IntN(5))
		case 7:
			if kills < 4 && r.IntN(3) == 0 {
				kills++
				if box != countyBox { // the store has hardly kept it
					open = append(open, box.reportHere("最后一件"))
				}
				c.checkKilled(box)
			}
		}
	}
	c.heal()
	c.converged()
	t.Log(c.verdicts(a))
}

// anyStep takes a step that may well be refused.
func (c *county) anyStep(r *rand.Rand, box *testBox, id envelope.RecordID) {
	now, err := box.Record(id)
	if err != nil {
		return
	}
	step, in := "accept", matter.Input{}
	switch {
	case now.Offer != nil && now.Offer.To == box.Organisation():
		step, in = "take_over", quoting(now)
	case now.State == "accepted" && r.IntN(2) == 0:
		step, in = "offer", offerTo(c.boxes[r.IntN(3)].Organisation())
	case r.IntN(4) == 0:
		step, in = "note", matter.Input{Note: "在办"}
	}
	_, _ = box.Step(context.Background(), box.people["duty"], id, step, lookup.Version(now), in)
}
