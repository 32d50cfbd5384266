package assembly

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

// TestSeatGoesHome: when a township has its seat again, its people sign in at
// home alone, and what they write does not open with the keys that were lent.
// What the county took over meanwhile stays readable there.
func TestSeatGoesHome(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	ctx := context.Background()
	old := a.step("duty", a.reportHere("出借之前"), "accept", matter.Input{})
	kept := a.reportHere("也在出借之前")
	c.heal()
	c.hosts(countyBox, a, 2)
	c.attends(countyBox)
	name, from := domain.RoleSystemAdmin+"@"+township, people.Origin{Address: "10.0.0.1"}
	s, err := countyBox.System.People.SignIn(ctx, name, "correct-horse-9", from)
	if err != nil {
		t.Fatal(err)
	}
	taken, err := countyBox.Matters.Step(ctx, a.people["duty"], old.ID, "offer", lookup.Version(old), offerTo("330681"))
	if err != nil {
		t.Fatal(err)
	}
	countyBox.step("duty", taken, "take_over", quoting(taken))
	c.live(countyBox)
	image, said := a.image(), a.Ledger.Flow.Overlay.Answered()

	c.seat(township, a, 3)
	c.everywhere()
	c.attends(countyBox, a)
	if _, _, err := countyBox.System.People.Session(s.Token); !errors.Is(err, errs.ErrSession) {
		t.Errorf("the session goes on: %v", err)
	}
	for _, password := range []string{"correct-horse-9", "another"} {
		var told *policy.CountyError
		if _, err := countyBox.System.People.SignIn(ctx, name, password, from); !errors.As(err, &told) || told.Code != "signs_in_elsewhere" {
			t.Errorf("who signs in there is told %v", err)
		}
	}
	if guests := countyBox.Ledger.ID.Guests(); len(guests) > 0 {
		t.Errorf("it keeps the keys of %v", guests)
	}
	before := len(c.Batches)
	noted := a.step("duty", kept, "note", matter.Input{Note: "回来以后的说明"})
	written := a.reportHere("回来以后的")
	c.live(a)
	for _, batch := range c.Batches[before:] {
		for _, raw := range batch.KeyFrames {
			if f, err := envelope.DecodeKeyFrame(raw); err != nil || f.Reader == township && f.Version != 2 {
				t.Errorf("sealed with version %d, %v", f.Version, err)
			}
		}
	}
	note := noted.Appended[len(noted.Appended)-1].Sealed
	if _, lent := kept.SealedAt("title", 0); !lent || len(note) == 0 || note[0].Key == kept.Sealed[0].Key {
		t.Error("the note lies under a key that was lent")
	}

	countyBox.close()
	if err := ledger.DropStore(countyBox.dir); err != nil {
		t.Fatal(err)
	}
	countyBox.open()
	a.restore(image) // it had the old keys alone
	c.apply(a, len(c.Batches))
	c.reborn(a, a.Ledger.ID.Incarnation(), said+1)
	c.heal()
	if title := countyBox.titleAt(countyBox.people["duty"], old.ID); title != "出借之前" {
		t.Errorf("the county reads %q of its own matter", title)
	}
	if r, err := countyBox.Ledger.Record(old.ID); err != nil || len(r.Appended) > 0 {
		t.Errorf("granted what was given at once: %+v, %v", r.Appended, err)
	}
	if title := a.titleAt(a.people["duty"], written.ID); title != "回来以后的" {
		t.Errorf("restored, it reads %q", title)
	}
	c.attends(a)
	if k, ok := a.Ledger.ID.Keys(township); !ok || k.Version < 2 {
		t.Errorf("restored, it seals with version %d", k.Version)
	}
	c.converged()
}

// TestKeysAreRenewedOnceTheSeatIsBack: a box notes that its keys are lent before
// it shows that its seat has left, and a crash may leave it there. New keys at
// that point would hide its late work from the box that stands in.
func TestKeysAreRenewedOnceTheSeatIsBack(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	sealsWith := func(when string, want uint32) {
		t.Helper()
		c.attends(a, a)
		if k, _ := a.Ledger.ID.Keys(township); k.Version != want {
			t.Errorf("%s it seals with version %d, want %d", when, k.Version, want)
		}
	}
	if err := a.Ledger.ID.SetExtra(map[string]string{ledger.ExtraLent: "2"}); err != nil {
		t.Fatal(err)
	}
	sealsWith("while the seat is leaving", 1)
	c.hosts(countyBox, a, 2)
	c.everywhere()
	sealsWith("while it is away", 1)
	c.seat(township, a, 3)
	c.everywhere()
	sealsWith("when it is back", 2)
}

// TestLateWorkIsDecidedWhereTheSeatIs: what a township did unseen while another
// box stands in for it is put before its people there, once, and before nobody
// who could not decide on it.
func TestLateWorkIsDecidedWhereTheSeatIs(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := federation(t)
	r := a.step("duty", a.reportHere("断线时办理的"), "accept", matter.Input{})
	c.heal()
	c.hosts(countyBox, a, 2)
	a.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "001"}})
	c.live(a)
	c.everywhere()
	cards := func(b *testBox) (steps, adoptable int, told string) {
		t.Helper()
		list, err := b.Features.Conflicts.Decisions(a.people["duty"])
		if err != nil {
			t.Fatal(err)
		}
		for _, card := range list.Items {
			for _, s := range card.Steps {
				steps++
				for _, choice := range s.Choices {
					told += choice.Help
					if choice.Step == "adopt" && choice.Inputs["step"] != "" {
						adoptable++
					}
				}
			}
		}
		return steps, adoptable, told
	}
	if steps, adoptable, _ := cards(countyBox); steps != 1 || adoptable != 1 {
		t.Errorf("where the seat is, %d steps are shown and %d can be adopted", steps, adoptable)
	}
	if steps, adoptable, told := cards(a); steps != 1 || adoptable != 0 ||
		!strings.Contains(told, countyBox.Ledger.Policy.Load().Name("330681")) {
		t.Errorf("at home %d steps are shown, %d to be adopted: %s", steps, adoptable, told)
	}
	countyBox.close() // a start forgets nobody
	countyBox.open()
	if steps, _, _ := cards(countyBox); steps != 1 {
		t.Errorf("after a start %d steps are shown", steps)
	}
	c.seat(township, a, 3)
	c.everywhere()
	if steps, adoptable, _ := cards(a); steps != 1 || adoptable != 1 {
		t.Errorf("with the seat at home again %d steps are shown and %d can be adopted", steps, adoptable)
	}
	if steps, _, _ := cards(countyBox); steps != 0 {
		t.Errorf("%d steps stay where the seat was", steps)
	}
}
