package people_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

// TestNobodyLocksOutTheDutyOfficer: whoever floods wrong passwords for the
// duty officer, from elsewhere or from the same address, closes their own
// place and nobody else's.
func TestNobodyLocksOutTheDutyOfficer(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	password := b.NewPassword("duty01")
	desk := people.Origin{Address: "10.0.0.1"}
	s, err := b.SignIn(ctx, "duty01", password, desk)
	if err != nil || !s.MustChange {
		t.Fatalf("%+v %v", s, err)
	}
	desk.Device = s.Device
	flood := func(n int, from func(i int) people.Origin) (last error) {
		for i := range n {
			if _, last = b.SignIn(ctx, "duty01", "wrong-password", from(i)); last == nil {
				t.Fatal("signed in with a wrong password")
			}
		}
		return last
	}
	attacker := func(int) people.Origin { return people.Origin{Address: "10.9.9.9"} }
	if err := flood(people.FailuresPerPlace+1, attacker); !errors.Is(err, errs.ErrLocked) {
		t.Fatalf("the attacker's place is open: %v", err)
	}
	if _, err := b.SignIn(ctx, "duty01", password, attacker(0)); !errors.Is(err, errs.ErrLocked) {
		t.Fatalf("the right password opens a closed place: %v", err)
	}
	// From many addresses: the name closes for places that it never used.
	for i := range people.FailuresPerName {
		b.System.People.Guard.Fail(b.System.People.Visit("duty01", people.Origin{Address: fmt.Sprintf("10.8.%d.1", i)}), time.Now())
	}
	if _, err := b.SignIn(ctx, "duty01", password, people.Origin{Address: "10.7.7.7"}); !errors.Is(err, errs.ErrLocked) {
		t.Fatalf("a strange place is open: %v", err)
	}
	for name, from := range map[string]people.Origin{"the desk": desk, "another browser at the desk": {Address: desk.Address}} {
		if _, err := b.SignIn(ctx, "duty01", password, from); err != nil {
			t.Fatalf("%s is locked out by somebody else: %v", name, err)
		}
	}
	// From the desk's own address with another browser.
	flood(people.FailuresPerPlace+1, func(int) people.Origin { return people.Origin{Address: desk.Address, Device: "made up"} })
	if _, err := b.SignIn(ctx, "duty01", password, desk); err != nil {
		t.Fatalf("the desk is locked out from its own address: %v", err)
	}
	id, _ := b.System.People.AccountByName("duty01")
	if err := b.Unlock(b.Admin(domain.RoleSecurityAdmin), id); err != nil {
		t.Fatal(err)
	}
	if _, err := b.SignIn(ctx, "duty01", password, attacker(0)); err != nil {
		t.Fatalf("unlocked by the security administrator: %v", err)
	}
}

// TestFloodOfStrangersLeavesTheDeskASlot: one password of an unknown
// browser is checked at a time, and those that wait are few.
//
//test:race
func TestFloodOfStrangersLeavesTheDeskASlot(t *testing.T) {
	t.Parallel()
	g := people.NewGuard()
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local)
	at := func() (out people.Visit) { return people.Visit{Name: "duty", From: "a", Address: "a"} }
	leave, err := g.Enter(t.Context(), at(), now)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, people.StrangersWaiting+5)
	for range people.StrangersWaiting + 5 {
		go func() { _, err := g.Enter(ctx, at(), now); done <- err }()
	}
	for range 5 {
		if err := <-done; !errors.Is(err, errs.ErrBusy) {
			t.Fatalf("the line is not bounded: %v", err)
		}
	}
	known := at()
	known.Device, known.Known = true, true
	if _, err := g.Enter(t.Context(), known, now); err != nil {
		t.Fatalf("a known browser waits behind strangers: %v", err)
	}
	cancel()
	leave()
	for range people.StrangersWaiting {
		<-done
	}
	for g.Admit(at(), now) == nil {
	}
	if err := g.Admit(at(), now); !errors.Is(err, errs.ErrTooFast) {
		t.Fatalf("an address may try for ever: %v", err)
	}
	if err := g.Admit(at(), now.Add(2*people.AttemptEvery)); err != nil {
		t.Fatalf("an address never recovers: %v", err)
	}
	for i := range people.MaxCounted + 100 {
		g.Fail(people.Visit{Name: fmt.Sprint(i), From: "a", Address: fmt.Sprint(i)}, now)
	}
	if len(g.Names) > people.MaxCounted || len(g.Places) > people.MaxCounted {
		t.Fatalf("%d names, %d places in memory", len(g.Names), len(g.Places))
	}
}
