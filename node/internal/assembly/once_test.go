package assembly

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// keyed is a person's request under an Idempotency-Key.
func (b *testBox) keyed(who, key string) policy.Caller {
	c := b.people[who]
	c.Key = key
	return c
}

// reportAs reports the same matter under a key, as often as it is called.
func (b *testBox) reportAs(key string) (*domain.Record, error) {
	return b.Matters.Create(context.Background(), b.keyed("grid", key), "event", "", matter.Input{Fields: map[string]any{
		"title": "水管爆裂", "type": "01", "village": b.Ledger.Organisation() + "001"}})
}

// TestRepeatedAfterAnOlderDisk: the first answer got lost, and so did the
// disk. What the county or a neighbour has of the request answers it.
func TestRepeatedAfterAnOlderDisk(t *testing.T) {
	t.Parallel()
	for _, way := range []string{"order", "neighbour", "history"} {
		t.Run(way, func(t *testing.T) {
			c, _, a, _ := federation(t)
			ctx := context.Background()
			worked := a.step("duty", a.reportHere("在办"), "accept", matter.Input{})
			c.heal()
			image, seq := a.image(), a.Ledger.Flow.Overlay.Answered()
			first, err := a.reportAs("report-1")
			if err != nil {
				t.Fatal(err)
			}
			note := func() (*domain.Record, error) {
				return a.Matters.Step(ctx, a.keyed("duty", "note-0001"), worked.ID, "note", "", matter.Input{Note: "已联系"})
			}
			if _, err := note(); err != nil {
				t.Fatal(err)
			}
			switch way {
			case "order":
				c.live(a)
				a.restore(image)
				c.apply(a, len(c.Batches))
				c.reborn(a, a.Ledger.ID.Incarnation(), seq+1)
			case "neighbour":
				lost := *a
				a.restore(image)
				pass(t, &lost, a, seq)
			case "history":
				c.live(a)
				a.restore(image)
				a.close()
				if err := ledger.DropStore(a.dir); err != nil {
					t.Fatal(err)
				}
				a.open()
				c.apply(a, len(c.Batches))
			}
			again, err := a.reportAs("report-1")
			if err != nil || again.ID != first.ID {
				t.Errorf("the report again: %+v, %v", again, err)
			}
			if noted, err := note(); err != nil || len(noted.Appended) != 1 {
				t.Errorf("the note again: %+v, %v", noted, err)
			}
			if _, err := a.Matters.Create(ctx, a.keyed("grid", "report-1"), "event", "",
				matter.Input{Fields: map[string]any{"title": "另一件", "type": "01"}}); !errors.Is(
				err,
				errs.ErrKeyReused,
			) {
				t.Errorf("another report under the same key: %v", err)
			}
		})
	}
}

// TestRepeatedAtTheNextBox: the box that took the report is dead. The one in its
// place follows the county's history, and knows the request by its key.
func TestRepeatedAtTheNextBox(t *testing.T) {
	t.Parallel()
	c, _, a, _ := federation(t)
	first, err := a.reportAs("report-1")
	if err != nil {
		t.Fatal(err)
	}
	c.heal()
	next := newBoxNamed(t, "next", township, domain.LevelTownship)
	c.join(next)
	c.seat(township, next, 2)
	c.heal()
	next.people = a.people
	if again, err := next.reportAs("report-1"); err != nil || again.ID != first.ID {
		t.Errorf("the report again: %+v, %v", again, err)
	}
	if _, err := next.Matters.Step(context.Background(), next.keyed("grid", "report-1"), first.ID, "note", "",
		matter.Input{Note: "别的事"}); !errors.Is(
		err,
		errs.ErrKeyReused,
	) {
		t.Errorf("another step under the same key: %v", err)
	}
}

// level brings rules into force at every box, until it starts again.
func (c *county) level(level uint16) {
	for _, b := range c.boxes {
		b.Ledger.ConnectLevel(func() uint16 { return level })
	}
}

// TestRepeatedInTheDark: the report is repeated before the box can hear that
// it was taken. Both have their place in the end, and are made one matter.
func TestRepeatedInTheDark(t *testing.T) {
	t.Parallel()
	c, _, a, _ := olderFederation(t)
	image, seq := a.image(), a.Ledger.Flow.Overlay.Answered()
	first, err := a.reportAs("report-1")
	if err != nil {
		t.Fatal(err)
	}
	a.reportHere("又一件")
	c.live(a)
	a.restore(image)
	c.level(domain.LevelWords)
	a.reportHere("别的事")
	second, err := a.reportAs("report-1")
	if err != nil || second.ID == first.ID {
		t.Fatal(second, err)
	}
	c.apply(a, len(c.Batches))
	c.reborn(a, a.Ledger.ID.Incarnation(), seq+1)
	c.idle()
	if !a.rings("joined", second) {
		t.Fatal("no alarm rings")
	}
	if again, err := a.reportAs("report-1"); err != nil || again.ID != first.ID {
		t.Errorf("repeated once more: %+v, %v", again, err)
	}
	c.heal()
	c.converged()
	if a.rings("joined", first) {
		t.Error("people are told twice")
	}
	for i, box := range c.boxes {
		one, _ := box.Ledger.Record(first.ID)
		other, err := box.Ledger.Record(second.ID)
		if err != nil || other.Parent != first.ID || !slices.Contains(one.Children, second.ID) {
			t.Errorf("box %d: %+v, %+v, %v", i, one, other, err)
		}
		if found, err := box.Ledger.Store.Scan(records.KeyOf("n", records.FoldNumber(second.Number)), nil, false, 10); err != nil ||
			!slices.ContainsFunc(found, func(h store.Hit) bool { return h.ID == second.ID }) {
			t.Errorf("box %d: %s finds %v, %v", i, second.Number, found, err)
		}
	}
}

// TestStepsRepeatedInTheDark: an older disk was put back, and steps are taken
// again under their keys before the box can hear that they were taken. Each has
// its effect once, everywhere, and what was done on top of them stands; also
// where the box says more than it had said, so that its numbers are its own.
func TestStepsRepeatedInTheDark(t *testing.T) {
	t.Parallel()
	for name, more := range map[string]int{"under numbers of before": 0, "under new numbers": 4} {
		t.Run(name, func(t *testing.T) { stepsRepeated(t, more) })
	}
}

func stepsRepeated(t *testing.T, more int) {
	c, _, a, _ := federation(t)
	ctx := context.Background()
	r := a.reportHere("路面塌陷")
	c.heal()
	image, seq := a.image(), a.Ledger.Flow.Overlay.Answered()
	steps := func() {
		t.Helper()
		for _, step := range []string{"accept", "note"} {
			if _, err := a.Matters.Step(ctx, a.keyed("duty", "again-"+step), r.ID, step, "", matter.Input{Note: "已联系"}); err != nil {
				t.Fatal(err)
			}
		}
	}
	a.reportHere("先来的一件")
	steps()
	c.live(a)
	a.restore(image)
	for range more {
		a.reportHere("后来的一件")
	}
	steps()
	now, err := a.Ledger.Record(r.ID)
	if err != nil {
		t.Fatal(err)
	}
	a.step("duty", a.step("duty", now, "note", matter.Input{Note: "只说过一次"}), "resolve",
		matter.Input{Fields: map[string]any{"result": "已修好"}})
	c.apply(a, len(c.Batches))
	life := a.Ledger.ID.Incarnation()
	c.Acked[a.Ledger.ID.Origin()][life] = a.Ledger.Flow.Overlay.Answered() // what does not follow on what the order has is not let in
	c.reborn(a, life, seq+1)
	c.heal()
	c.converged()
	for i, box := range c.boxes {
		box.check()
		now, err := box.Ledger.Record(r.ID)
		if err != nil || len(now.Appended) != 2 || len(now.Steps) != 3 || now.State != "resolved" || len(now.Undecided()) > 0 {
			t.Errorf("box %d: %s after %d steps, %d words, undecided %v, %v", i, now.State, len(now.Steps), len(now.Appended),
				now.Undecided(), err)
		}
	}
}

// rings reports whether an alarm about a matter is raised.
func (b *testBox) rings(reason string, about *domain.Record) bool {
	b.t.Helper()
	hits, err := b.Ledger.Store.Scan(records.KeyOf("k", records.KindAlarm), nil, false, 1000)
	if err != nil {
		b.t.Fatal(err)
	}
	return slices.ContainsFunc(hits, func(h store.Hit) bool {
		r, err := b.Ledger.Record(h.ID)
		return err == nil && r.Text("reason") == reason && r.Text("source") == about.ID.String()
	})
}

// TestRecallSentAgain: the answer to a decision of the county got lost, and the
// same request has it again, though the step fits the matter no more. One that
// did not count at its place is refused, each time.
func TestRecallSentAgain(t *testing.T) {
	t.Parallel()
	c, countyBox, a, b := federation(t)
	countyBox.Ledger.ConnectLog(&countyLog{county: c})
	ctx := context.Background()
	r := a.step("duty", a.reportHere("县里收回"), "accept", matter.Input{})
	c.live(a)
	c.everywhere()
	recall := func(r *domain.Record, key string) (*domain.Record, error) {
		return countyBox.Matters.Step(
			ctx,
			countyBox.keyed("officer", key),
			r.ID,
			"recall",
			lookup.Version(r),
			matter.Input{Inputs: map[string]any{"to": "330681"}, Note: "县里直接办"},
		)
	}
	for range 2 {
		if now, err := recall(r, "recall-1"); err != nil || now.Custodian != "330681" {
			t.Errorf("%+v, %v", now, err)
		}
	}
	if _, err := recall(r, "recall-2"); !fixture.RefusedAs(err, domain.ReasonInput) {
		t.Errorf("recalled twice: %v", err)
	}

	town := map[string]any{"code": "330681900", "name": "新设镇", "level": domain.LevelTownship, "parent": "330681"}
	system := policy.Caller{
		Subject: domain.Subject{
			User:   countyBox.account("system_admin"),
			Grants: []domain.Grant{{Role: domain.RoleSystemAdmin, Organisation: "330681"}},
		},
		Key: "town-001",
	}
	made, err := countyBox.Matters.Create(ctx, system, records.KindOrganisation, "", matter.Input{Fields: town})
	if err != nil {
		t.Fatal(err)
	}
	if again, err := countyBox.Matters.Create(ctx, system, records.KindOrganisation, "", matter.Input{Fields: town}); err != nil ||
		again.ID != made.ID {
		t.Errorf("a township made again: %+v, %v", again, err)
	}

	offered := c.offered(a, other)
	b.step("duty", offered, "take_over", quoting(offered))
	countyBox.Ledger.ConnectLog(&behind{countyLog{county: c}, b})
	for range 2 {
		if _, err := countyBox.Matters.Step(ctx, countyBox.keyed("officer", "recall-3"), offered.ID, "recall", lookup.Version(offered),
			matter.Input{Inputs: map[string]any{"to": other}, Note: "请邻镇办"}); !fixture.RefusedAs(err, domain.ReasonInput) {
			t.Errorf("a recall that came too late is answered %v", err)
		}
	}
	c.heal()
	c.converged()
}

// behind has another box's words ordered before each decision.
type behind struct {
	countyLog
	box *testBox
}

func (l *behind) Agree(ctx context.Context, command []byte) error {
	l.live(l.box)
	return l.countyLog.Agree(ctx, command)
}

// TestRecallWaitsForItsMatter: a neighbour brought a matter that the county has
// not ordered. A recall waits for that, or is refused and changes nothing.
//
//test:race
func TestRecallWaitsForItsMatter(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	countyBox.Ledger.ConnectLog(&countyLog{county: c})
	seq := a.Ledger.Flow.Overlay.Answered()
	r := a.reportHere("刚刚发生")
	pass(t, a, countyBox, seq)
	recall := func(ctx context.Context) (*domain.Record, error) {
		return countyBox.Matters.Step(
			ctx,
			countyBox.keyed("officer", "recall-1"),
			r.ID,
			"recall",
			lookup.Version(r),
			matter.Input{Inputs: map[string]any{"to": "330681"}, Note: "县里直接办"},
		)
	}
	gone, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := recall(gone); !errors.Is(err, errs.ErrNotOrdered) {
		t.Errorf("a recall of what the county does not know: %v", err)
	}
	answer := make(chan error, 1)
	go func() {
		now, err := recall(context.Background())
		if err == nil && now.Custodian != "330681" {
			err = errors.New("recalled without effect")
		}
		answer <- err
	}()
	c.live(a)
	c.apply(countyBox, len(c.Batches))
	if err := <-answer; err != nil {
		t.Error(err)
	}
	c.heal()
	c.converged()
}

// pausedLog reports that a decision has arrived, and holds it until proceed is closed.
type pausedLog struct {
	*countyLog
	arrived, proceed chan struct{}
}

func (l pausedLog) Agree(ctx context.Context, command []byte) error {
	close(l.arrived)
	<-l.proceed
	return l.countyLog.Agree(ctx, command)
}

// TestDecisionWaitsForItsAuthor: a recall must not overtake the creation of the account that makes it.
func TestDecisionWaitsForItsAuthor(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	log := pausedLog{&countyLog{county: c}, make(chan struct{}), make(chan struct{})}
	countyBox.Ledger.ConnectLog(log)
	r := a.reportHere("刚刚发生")
	c.live(a)
	c.everywhere()
	officer := fixture.Hire(t, countyBox.Box, fixture.Account("newcomer", "新来的", domain.RoleCountyOfficer, "330681"))
	answer := make(chan error, 1)
	go func() {
		_, err := countyBox.Matters.Step(context.Background(), officer, r.ID, "recall", "",
			matter.Input{Inputs: map[string]any{"to": "330681"}, Note: "县里直接办"})
		answer <- err
	}()
	select {
	case <-log.arrived:
		t.Error("the decision was sent before the county knew the account")
	case <-time.After(200 * time.Millisecond):
	}
	c.live(countyBox)
	c.apply(countyBox, len(c.Batches))
	close(log.proceed)
	if err := <-answer; err != nil {
		t.Error(err)
	}
}

// handOver has a township take a matter from another.
func (c *county) handOver(from, to *testBox, r *domain.Record) {
	c.t.Helper()
	r = from.step("duty", from.step("duty", r, "accept", matter.Input{}), "offer", offerTo(to.Ledger.Organisation()))
	c.live(from)
	c.everywhere()
	to.step("duty", r, "take_over", quoting(r))
	c.live(to)
	c.everywhere()
}

// keeps fails unless a matter has its number at every box, or has got another
// one and is found by both; people hear of it then alone.
func (c *county) keeps(r *domain.Record, number bool) {
	c.t.Helper()
	for i, box := range c.boxes {
		now, err := box.Ledger.Record(r.ID)
		if err != nil || (now.Number == r.Number) != number || slices.Contains(now.Aliases, r.Number) == number {
			c.t.Errorf("box %d: %q was %q, aliases %v, %v", i, now.Number, r.Number, now.Aliases, err)
		}
		if box.rings("renumbered", r) == number {
			c.t.Errorf("box %d: the alarm for %q: %t", i, r.Number, !number)
		}
	}
}

// twice gives two matters of one number: the disk that gave the first is lost.
func (c *county) twice(a *testBox, meanwhile func(first *domain.Record)) (first, second *domain.Record) {
	c.t.Helper()
	image, seq := a.image(), a.Ledger.Flow.Overlay.Answered()
	first = a.reportHere("先编号的")
	meanwhile(first)
	c.heal()
	a.restore(image)
	if second = a.reportHere("后编号的"); first.Number == "" || first.Number != second.Number {
		c.t.Fatalf("%q and %q", first.Number, second.Number)
	}
	a.clock.quality.Store(uint32(envelope.TimeSuspect)) // it gives no number for now
	c.reborn(a, a.Ledger.ID.Incarnation(), seq+1)
	return first, second
}

// TestNumberOfAMatterThatWentOn: a restored box gives a number that stands on a
// matter which another township has by now, or gives the later one away. The
// earlier keeps it, and whoever has the later gives the new one.
func TestNumberOfAMatterThatWentOn(t *testing.T) {
	t.Parallel()
	for _, went := range []string{"first", "second"} {
		t.Run(went, func(t *testing.T) {
			c, _, a, b := federation(t)
			first, second := c.twice(a, func(first *domain.Record) {
				if went == "first" {
					c.handOver(a, b, first)
				}
			})
			if went == "second" {
				c.heal()
				c.handOver(a, b, second)
			} else {
				a.clock.quality.Store(uint32(envelope.TimeSynced))
			}
			c.idle()
			if r, err := a.Ledger.Record(second.ID); err != nil || r.Number == first.Number {
				t.Fatalf("the later matter keeps the number: %v", err)
			}
			c.converged()
			c.keeps(first, true)
			c.keeps(second, false)
		})
	}
}

// TestNumberOfAMergedMatter: a matter that was merged meanwhile gets a number of
// its own too.
func TestNumberOfAMergedMatter(t *testing.T) {
	t.Parallel()
	c, _, a, _ := olderFederation(t)
	main := a.reportHere("主事项")
	first, second := c.twice(a, func(*domain.Record) {})
	c.level(domain.LevelWords)
	a.step(
		"duty",
		second,
		"merge_into",
		matter.Input{Inputs: map[string]any{"record": main.ID.String(), "reason": firstCode(t, a, "merge_reason")}},
	)
	a.clock.quality.Store(uint32(envelope.TimeSynced))
	c.heal()
	c.converged()
	if err := a.Matters.RenumberDuplicates(context.Background()); err != nil {
		t.Error(err)
	}
	c.heal()
	c.converged()
	c.keeps(first, true)
	c.keeps(second, false)
}

// forgetful is a way to the county whose answers get lost, at first before and
// then behind the place of a decision; the order knows a request again.
type forgetful struct {
	countyLog
	asked map[string]int
}

func (l *forgetful) Agree(ctx context.Context, command []byte) error {
	cmd, err := envelope.DecodeCommand(command)
	if err != nil {
		return err
	}
	op, _, err := envelope.DecodeDecision(cmd.Decision.Op, envelope.Index{N: 1})
	if err != nil {
		return err
	}
	request := op.Request.Key + string(op.Request.MAC)
	l.asked[request]++
	if l.asked[request] > 1 {
		l.everywhere()
		return nil
	}
	l.county.Agree(command)
	return errs.ErrUnknownOutcome
}

// TestWhatTheCountyAgreesOnIsDoneOnce: the answer is lost on its way, and whoever
// asks again under the same key has what they asked for, once.
func TestWhatTheCountyAgreesOnIsDoneOnce(t *testing.T) {
	t.Parallel()
	c, top, _, _ := federation(t)
	top.Ledger.ConnectLog(&forgetful{countyLog{county: c}, map[string]int{}})
	ctx := context.Background()
	whole := func(role, key string) policy.Caller {
		return policy.Caller{
			Subject: domain.Subject{User: top.account(role), Grants: []domain.Grant{{Role: role, Organisation: "330681"}}},
			Lang:    "zh",
			Whole:   key,
		}
	}
	kind, err := os.ReadFile("../core/catalog/testdata/bench.yaml")
	if err != nil {
		t.Fatal(err)
	}
	kind = bytes.ReplaceAll(kind, []byte("330681109/bench"), []byte("330681/bench"))
	year := []byte(`{"year": 2031, "papers": ["国办发明电〔2030〕1号"], "days": [{"name": "元旦", "date": "2031-01-01", "isOffDay": true}]}`)
	var made envelope.RecordID
	for what, do := range map[string]func() error{
		"kind": func() error {
			_, err := top.Matters.AdoptDefinition(ctx, whole("system_admin", "kind-0001"), kind)
			return err
		},
		"calendar": func() error {
			return top.Features.Calendar.ImportCalendar(ctx, whole("system_admin", "year-0001"), year)
		},
		"account": func() error {
			r, password, err := top.System.People.CreateAccount(ctx, whole("security_admin", "name-0001"),
				policy.NewAccount{Username: "officer02", Name: "钱进",
					Grants: []domain.Grant{{Role: domain.RoleCountyOfficer, Organisation: "330681"}}})
			if err != nil {
				return err
			}
			if made != (envelope.RecordID{}) && made != r.ID {
				t.Error("two accounts")
			}
			made = r.ID
			if _, err := top.System.People.SignIn(ctx, "officer02", password, people.Origin{Address: "10.0.0.1"}); err != nil {
				t.Error("the password that was given does not sign in:", err)
			}
			return nil
		},
	} {
		if err := do(); !errors.Is(err, errs.ErrUnknownOutcome) {
			t.Errorf("%s: %v", what, err)
		}
		for range 2 {
			if err := do(); err != nil {
				t.Errorf("%s again: %v", what, err)
			}
		}
	}
	grants := func() error {
		_, err := top.System.People.SetGrants(
			ctx,
			whole("security_admin", "role-0001"),
			made,
			[]domain.Grant{{Role: domain.RoleLeader, Organisation: "330681"}},
		)
		return err
	}
	if err := grants(); !errors.Is(err, errs.ErrUnknownOutcome) {
		t.Error(err)
	}
	for range 2 {
		if err := grants(); err != nil {
			t.Error("roles again:", err)
		}
	}
	c.heal()
	c.converged()
}
