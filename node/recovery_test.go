package node_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// printed is the county's recovery code, as two people type it.
func printed(t *testing.T, county *countyBox) string {
	t.Helper()
	code, err := county.County().PrintCode(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(code.Sheets[1:], "\n")
}

// again starts a box whose process ended itself.
func (b *countyBox) again(t *testing.T) {
	t.Helper()
	select {
	case err := <-b.failed:
		t.Log("the process ended:", err)
	case <-time.After(fixture.Patience):
		t.Fatal("the box does not begin anew")
	}
	b.stop(t)
	b.start(t)
}

// TestI22MajorityIsLostForGood: the only voter burns. The county goes on from
// a township that never voted, everybody moves over, and what the order lost
// comes in again. The old voter comes back, alone with a generation that is
// over, and nothing that it knew is lost either.
//
//test:long
func TestI22MajorityIsLostForGood(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	a.listen = freeAddress(t)
	federate(t, county, a, b)
	old, code := printed(t, county), printed(t, county)
	records := []*domain.Record{a.report(t, "之前"), b.report(t, "之前")}
	converge(t, time.Minute, county, a, b)
	refused(t, "agrees", second(a.County().Recover(ctx, code, true)))
	for _, box := range []*countyBox{county, a, b} { // the county's box dials too
		box.line.set(true)
	}
	late := county.person(t, "late01", domain.Grant{Role: domain.RoleDutyOfficer, Organisation: countyCode})
	until(t, "the county does not agree with itself", func() bool { return status(t, county).WaitsOut == 0 })
	if err := county.County().Standby(ctx, townA, countyCode); err != nil { // stands in no journal
		t.Fatal(err)
	}
	officer := county.person(t, "officer01", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	if _, err := county.Box.Step(ctx, officer, records[0].ID, "recall", "",
		service.Input{Inputs: map[string]any{"to": countyCode}, Note: "县里直接办"}); err != nil {
		t.Fatal(err)
	}
	county.stop(t)
	for _, box := range []*countyBox{county, a, b} {
		box.line.set(false)
	}
	records = append(records, a.report(t, "县中心没了"), b.report(t, "县中心没了"))

	until(t, "no plan", func() bool {
		plan, err := a.County().Recover(ctx, "", false)
		return err == nil && plan.SeatLost && len(plan.Reached) == 2 && len(plan.Missing) == 1
	})
	refused(t, "code_wrong", second(a.County().Recover(ctx, old, true)))
	plan, err := a.County().Recover(ctx, code, false)
	if err != nil {
		t.Fatal(err)
	}
	survivor := plan.Reached[0].Organisation // the last thing agreed on had reached one of them, or both
	until(t, "the township does not lead", func() bool { return status(t, a).Leads == survivor && status(t, a).Generation == 2 })
	converge(t, time.Minute, a, b)
	everybodyKnows(t, records, a, b)
	refused(t, "agrees", second(b.County().Recover(ctx, code, false)))

	county.failed = make(chan error, 1)
	county.start(t)
	records = append(records, &domain.Record{ID: late.User})
	county.again(t)
	converge(t, time.Minute, county, a, b)
	everybodyKnows(t, records, county, a, b)
	if s := status(t, county); s.Generation != 2 || s.Leads != survivor {
		t.Errorf("%+v", s)
	}
	until(t, "the county's own decisions are lost", func() bool {
		v, err := county.Box.View(officer, records[0].ID)
		return err == nil && v.Custodian == countyCode
	})
	refused(t, "refused_no_change", county.County().Standby(ctx, townA, countyCode))
	converge(t, time.Minute, county, a, b)
}

func second[T any](_ T, err error) error { return err }

// TestI22TwoOperatorsRecoverAtOnce: each side of a cut begins the same
// generation. When they meet one of them counts, and the work of both.
//
//test:long
func TestI22TwoOperatorsRecoverAtOnce(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	a.listen = freeAddress(t)
	federate(t, county, a, b)
	code := printed(t, county)
	converge(t, time.Minute, county, a, b)
	county.stop(t)
	b.line.set(true)
	for _, box := range []*countyBox{a, b} {
		box.failed = make(chan error, 1)
		until(t, "it is not recovered", func() bool { return second(box.County().Recover(ctx, code, box == a)) == nil })
	}
	for _, box := range []*countyBox{a, b} {
		until(t, "it does not lead", func() bool { s := status(t, box); return s.Leads == box.Box.Organisation() && s.Generation == 2 })
	}
	until(t, "the county's seat stays with the dead box", func() bool { return status(t, a).Governs })
	if _, err := a.County().Token(townB, time.Hour); err != nil {
		t.Errorf("the new seat cannot let a box in: %v", err)
	}
	records := []*domain.Record{a.report(t, "这边"), b.report(t, "那边")}
	until(t, "it is not agreed on", func() bool { return status(t, a).WaitsOut+status(t, b).WaitsOut == 0 })
	b.line.set(false)
	select {
	case err := <-a.failed:
		a.failed <- err
		a.again(t)
		records = append(records, a.report(t, "并过去以后"))
	case err := <-b.failed:
		b.failed <- err
		b.again(t)
		records = append(records, b.report(t, "并过去以后"))
	case <-time.After(fixture.Patience):
		t.Fatal("none of the two moves over")
	}
	converge(t, time.Minute, a, b)
	everybodyKnows(t, records, a, b)
}
