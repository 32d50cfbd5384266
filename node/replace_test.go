package node_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestDeadBoxIsReplaced: a township's box burns. A new one out of its carton
// takes its place with the county's recovery code: the people sign in with
// their passwords, read what they could read, and go on.
//
//test:long
func TestDeadBoxIsReplaced(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, a)
	wrong, code := printed(t, county), printed(t, county)
	before := a.report(t, "原机上报的")
	converge(t, time.Minute, county, a)
	refused(t, "alive", county.County().Retire(ctx, townA))
	until(t, "the box does not give its keys", func() bool { return a.Box.Custody.Escrowed() })
	converge(t, time.Minute, county, a)
	a.stop(t)

	// The county stands in: people sign in at its box, with their passwords.
	county.failed = make(chan error, 1)
	refused(t, "code_wrong", county.County().StandIn(ctx, townA, wrong))
	newer := printed(t, county) // somebody lost a sheet meanwhile; the dead box cannot give its keys for this one
	refused(t, "code_wrong", county.County().StandIn(ctx, townA, newer))
	s := status(t, county)
	for _, box := range s.Boxes {
		if box.Organisation == townA && !slices.Contains(box.Seats, townA) {
			t.Errorf("a code that opens nothing moved the seat: %+v", box)
		}
	}
	if len(s.EarlierCodes) != 1 || s.EarlierCodes[0].Organisation != townA || s.EarlierCodes[0].Version != 2 {
		t.Errorf("nobody is told to keep the earlier sheets: %+v", s.EarlierCodes)
	}
	if err := county.County().StandIn(ctx, townA, code); err != nil {
		t.Fatal(err)
	}
	county.again(t)
	until(t, "the township's administrator cannot sign in at the county", func() bool {
		return second(
			county.Box.SignIn(ctx, domain.RoleSystemAdmin+"@"+townA, "correct-horse-9", service.Origin{Address: "10.0.0.8"}),
		) == nil
	})
	until(t, "the township's duty officer does not read at the county", func() bool {
		v, err := county.Box.View(a.duty, before.ID)
		return err == nil && v.Title == "原机上报的"
	})
	if _, err := county.Box.Step(ctx, a.duty, before.ID, "accept", "", service.Input{}); err != nil {
		t.Error(err)
	}

	// A new machine that somebody set up as for the first time knows none of the
	// township's people, and they would know nobody there.
	token, err := county.County().Token(townA, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	byHand := newBoxNamed(t, "by hand "+townA, townA, 0).County()
	refused(t, "refused_seat_held", byHand.Join(ctx, token.Token, "", nil))
	refused(t, "set_up_already", byHand.Replace(ctx, token.Token, code, "", nil))

	until(t, "the dead box stays", func() bool { return county.County().Retire(ctx, townA) == nil })
	if token, err = county.County().Token(townA, time.Hour); err != nil {
		t.Fatal(err)
	}

	fresh := &countyBox{dir: t.TempDir(), duty: a.duty, grid: a.grid}
	if err := node.Init(fresh.dir); err != nil {
		t.Fatal(err)
	}
	fresh.start(t)
	t.Cleanup(func() { fresh.stop(t) })
	refused(t, "code_wrong", fresh.County().Replace(ctx, token.Token, wrong, "", nil))
	if err := fresh.County().Replace(ctx, token.Token, code, "", nil); err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, county, fresh)
	until(t, "the new box does not have its seat back", func() bool { return fresh.sits(t, townA) })
	converge(t, time.Minute, county, fresh)
	if _, err := fresh.Box.SignIn(ctx, domain.RoleSystemAdmin, "correct-horse-9", service.Origin{Address: "10.0.0.9"}); err != nil {
		t.Errorf("the administrator cannot sign in: %v", err)
	}
	if v, err := fresh.Box.View(fresh.duty, before.ID); err != nil || v.Title != "原机上报的" {
		t.Errorf("the duty officer reads %q, %v", v.Title, err)
	}
	refused(
		t,
		"signs_in_elsewhere",
		second(county.Box.SignIn(ctx, domain.RoleSystemAdmin+"@"+townA, "correct-horse-9", service.Origin{Address: "10.0.0.8"})),
	)
	admin := service.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleSystemAdmin, Organisation: townA}}}}
	if said := fresh.Box.Views.NoticeFor(admin).EN; !strings.Contains(said, "new-sheet") || fresh.Box.Views.NoticeFor(fresh.duty).EN != "" {
		t.Errorf("the new box does not ask for its emergency sheet: %q", said)
	}
	if _, err := fresh.Box.NewSheet(ctx); err != nil || fresh.Box.Views.NoticeFor(admin).EN != "" {
		t.Errorf("after the new sheet, %v", err)
	}
	after := fresh.report(t, "新机上报的")
	if after.Number == "" || after.Number == before.Number {
		t.Errorf("numbers %q and %q", before.Number, after.Number)
	}
	converge(t, time.Minute, county, fresh)
	everybodyKnows(t, []*domain.Record{before, after}, county, fresh)

	// Its store is made anew, as an upgrade may do it: from the inherited keys and
	// the county's order, with nothing agreed on alone. Work that the county has
	// not heard of yet reaches it when the line is back.
	fresh.line.set(true)
	unsent := fresh.report(t, "断线时上报的")
	fresh.stop(t)
	if err := os.Remove(filepath.Join(fresh.dir, "store.db")); err != nil {
		t.Fatal(err)
	}
	fresh.start(t)
	fresh.line.set(false)
	converge(t, time.Minute, county, fresh)
	everybodyKnows(t, []*domain.Record{before, after, unsent}, county, fresh)

	// The old box was not dead. It says on every page that another took its
	// place, and one command brings its work to that one.
	a.start(t)
	until(t, "the old box says nothing", func() bool { return strings.Contains(a.Box.Views.Notice().ZH, "可能已有新机接替") })
	late := a.report(t, "旧机写下的")
	if token, err = county.County().Token(townA, time.Hour); err != nil {
		t.Fatal(err)
	}
	until(t, "the old box does not come back", func() bool { return a.County().Join(ctx, token.Token, "", nil) == nil })
	converge(t, time.Minute, county, fresh, a)
	if !fresh.sits(t, townA) || a.sits(t, townA) {
		t.Error("the old box took the seat")
	}
	if said := a.Box.Views.Notice().ZH; !strings.Contains(said, "已改用另一台机器") || fresh.Box.Views.Notice().ZH != "" {
		t.Errorf("%q, %q", said, fresh.Box.Views.Notice().ZH)
	}
	until(t, "nobody at the new box is asked about the old one's work", func() bool {
		list, err := fresh.Box.Features.Conflicts.Decisions(fresh.duty)
		return err == nil && slices.ContainsFunc(list.Items, func(d api.Decision) bool {
			return d.Record.ID == late.ID.String() && len(d.Steps) > 0 && len(d.Steps[0].Choices) > 0
		})
	})
}

// sits reports whether the box knows that it has a seat.
func (b *countyBox) sits(t *testing.T, custodian string) bool {
	t.Helper()
	return slices.ContainsFunc(
		status(t, b).Boxes,
		func(box api.CountyBox) bool { return box.Self && slices.Contains(box.Seats, custodian) },
	)
}

// TestRecoveredCountyTakesNewBoxes: the county's box burns, and nobody can dial
// any township. One of them takes its seat and gets an address; the other finds
// it with a token; and a new machine becomes the county's.
//
//test:long
func TestRecoveredCountyTakesNewBoxes(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	code := printed(t, county)
	converge(t, time.Minute, county, a, b)
	until(t, "the county keeps no keys of its own", county.Box.Custody.Escrowed)
	converge(t, time.Minute, county, a, b)
	county.stop(t)
	until(t, "it is not recovered", func() bool { return second(a.County().Recover(ctx, code, true)) == nil })
	until(t, "it does not lead", func() bool { s := status(t, a); return s.Leads == townA && s.Governs })
	refused(t, "no_own_address", second(a.County().Token(townB, time.Hour)))

	address := freeAddress(t)
	if _, err := a.County().SetAddress(ctx, address, []string{address}, true); err != nil {
		t.Fatal(err)
	}
	token, err := a.County().Token(townB, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	records := []*domain.Record{a.report(t, "恢复以后"), b.report(t, "还没有找到")}
	b.failed = make(chan error, 1)
	until(t, "a township does not find the county again", func() bool { return b.County().Join(ctx, token.Token, "", nil) == nil })
	until(t, "it does not move over", func() bool {
		select {
		case err := <-b.failed: // it knew more of the order than the one that recovered it
			b.failed <- err
			b.again(t)
		default:
		}
		return status(t, b).Generation == 2
	})
	converge(t, time.Minute, a, b)
	everybodyKnows(t, records, a, b)

	until(t, "the dead box stays", func() bool { return a.County().Retire(ctx, countyCode) == nil })
	if token, err = a.County().Token(countyCode, time.Hour); err != nil {
		t.Fatal(err)
	}
	fresh := &countyBox{dir: t.TempDir(), listen: freeAddress(t), failed: make(chan error, 1)}
	if err := node.Init(fresh.dir); err != nil {
		t.Fatal(err)
	}
	fresh.start(t)
	t.Cleanup(func() { fresh.stop(t) })
	if err := fresh.County().Replace(ctx, token.Token, code, fresh.listen, fresh.addresses()); err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, a, fresh)
	refused(t, "refused_not_allowed", second(fresh.County().Token(townB, time.Hour)))
	if err := fresh.County().StandIn(ctx, countyCode, code); err != nil {
		t.Fatal(err)
	}
	fresh.again(t)
	converge(t, time.Minute, a, b, fresh)
	if _, err := fresh.County().Token(townB, time.Hour); err != nil {
		t.Errorf("the new machine lets nobody in: %v", err)
	}
	refused(t, "refused_not_allowed", second(a.County().Token(townB, time.Hour)))
	everybodyKnows(t, records, a, b, fresh)

	// The old machine was not dead. It leads a county in which it is alone, and
	// nobody calls it: a token of the new one's brings it in.
	county.failed = make(chan error, 1)
	county.start(t)
	if token, err = fresh.County().Token(countyCode, time.Hour); err != nil {
		t.Fatal(err)
	}
	until(t, "the old machine does not come back", func() bool { return county.County().Join(ctx, token.Token, "", nil) == nil })
	until(t, "it does not move over", func() bool {
		select {
		case err := <-county.failed:
			county.failed <- err
			county.again(t)
		default:
		}
		return status(t, county).Generation == 2
	})
	converge(t, time.Minute, a, b, fresh, county)
	if county.sits(t, countyCode) {
		t.Error("the old machine took the seat")
	}
	everybodyKnows(t, records, county)
}
