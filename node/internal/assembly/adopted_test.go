package assembly

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func federationAt(t *testing.T, level uint16) (c *county, countyBox, a *testBox) {
	t.Helper()
	c, countyBox, a, _ = federation(t)
	for _, b := range c.boxes {
		b.Ledger.ConnectLevel(func() uint16 { return level })
	}
	countyBox.people["guest"] = a.people["duty"]
	return c, countyBox, a
}

func (b *testBox) createAs(c policy.Caller, id envelope.RecordID, kind, step string, fields map[string]any) *domain.Record {
	b.t.Helper()
	r, err := b.Matters.CreateWith(b.t.Context(), c, id, kind, step, matter.Input{Fields: fields}, matter.Vouched())
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

func TestAdoptedWorkKeepsItsAuthor(t *testing.T) {
	t.Parallel()
	c, countyBox, a := federationAt(t, 2)
	c.hosts(countyBox, a, 2)
	finding := a.reportHere("井盖丢了")
	fromOutside := a.createAs(a.Ledger.OwnCaller(), matter.NewRecordID(), "event", "take_in", map[string]any{"title": "路灯不亮", "type": "01"})
	c.live(a)
	c.everywhere()
	for _, r := range []*domain.Record{finding, fromOutside} {
		card := countyBox.decision("guest", r.ID)
		if card == nil {
			t.Fatalf("the desk has no card for the late step %s", r.Steps[0].Step)
		}
		countyBox.choose("guest", card, 0, "采纳", "")
	}
	c.heal()
	view, err := a.Views.Page(a.people["duty"], finding.ID)
	if err != nil {
		t.Fatal(err)
	}
	if e := view.Timeline[0]; e.Actor.ID != a.people["grid"].User.String() || !strings.Contains(e.Title, "采纳") {
		t.Errorf("the timeline begins with %+v", e)
	}
	if r, err := a.Ledger.Record(fromOutside.ID); err != nil || !records.FromOutside(r) {
		t.Errorf("an adopted report from outside no longer protects its reporter: %v", err)
	}
	c.converged()
}

// Release de1ca4a5 lets only a leader adopt these, so the desk may from level 3 on.
func TestDeskAdoptsLateCheckInsAndCallOuts(t *testing.T) {
	t.Parallel()
	for level, want := range map[uint16]bool{2: false, domain.LevelFacts: true} {
		c, countyBox, a := federationAt(t, level)
		c.hosts(countyBox, a, 2)
		c.level(level) // The box has been opened again.
		late := []*domain.Record{a.createAs(a.people["grid"], matter.NewRecordID(), "check_in", "", checkInFields(a))}
		if level >= domain.LevelFacts { // This county has the call-out of level 3, which no box writes at level 2.
			fields := map[string]any{"title": "山洪", "type": "flood", "minutes": 3}
			late = append(late, a.createAs(a.people["duty"], matter.NewRecordID(), "callout", "", fields))
		}
		c.live(a)
		c.everywhere()
		for _, r := range late {
			card := countyBox.decision("guest", r.ID)
			if card == nil {
				t.Fatalf("level %d: the desk has no card for the %s", level, r.Definition.ID)
			}
			if may := slices.ContainsFunc(card.Steps[0].Choices, func(c api.Choice) bool { return c.Title == "采纳" }); may != want {
				t.Fatalf("level %d: the desk's choices for the %s are %+v", level, r.Definition.ID, card.Steps[0].Choices)
			}
			if !want {
				continue
			}
			countyBox.choose("guest", card, 0, "采纳", "")
			c.heal()
			if adopted, err := a.Ledger.Record(r.ID); err != nil || adopted.Refused || adopted.Author() != r.Author() {
				t.Errorf("the adopted %s is %+v: %v", r.Definition.ID, adopted, err)
			}
		}
		c.converged()
	}
}

func checkInFields(b *testBox) map[string]any {
	now, _ := b.Ledger.Clock.Now()
	return map[string]any{"title": "桥头", "period": time.UnixMilli(now).In(records.Local).Format(time.DateOnly), "at": now}
}

func TestRecordMadeTwiceAsksOnlyAboutWhatDiffers(t *testing.T) {
	t.Parallel()
	c, countyBox, a := federationAt(t, 2)
	c.hosts(countyBox, a, 2)
	same, differs := matter.NewRecordID(), matter.NewRecordID()
	fields := func(content string) map[string]any {
		return map[string]any{"title": "路灯不亮", "type": "01", "content": content}
	}
	for _, id := range []envelope.RecordID{same, differs} {
		countyBox.createAs(countyBox.Ledger.SystemCaller(township), id, "event", "take_in", fields("三天了"))
	}
	a.createAs(a.Ledger.OwnCaller(), same, "event", "take_in", fields("三天了"))
	a.createAs(a.Ledger.OwnCaller(), differs, "event", "take_in", fields("电线冒火花"))
	c.live(countyBox)
	c.heal()
	if a.decision("duty", same) != nil || countyBox.decision("guest", same) != nil {
		t.Error("people are asked about a repetition")
	}
	if a.decision("duty", differs) == nil {
		t.Error("nobody is asked about a second version with other content")
	}
}

func TestImportsOfOtherTownshipsAreHidden(t *testing.T) {
	t.Parallel()
	c, _, a, b := federation(t)
	id := a.importFile("event", strings.ReplaceAll(fixture.OldEvents, "枫源村", township+"001"))
	c.heal()
	for box, want := range map[*testBox]int{a: 1, b: 0} {
		if list, err := box.System.Lists.Imports(box.people["duty"]); err != nil || len(list.Items) != want {
			t.Errorf("%s lists %+v: %v", box.Ledger.Organisation(), list.Items, err)
		}
	}
	if _, err := b.System.Lists.ImportJob(b.people["duty"], id); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("another township reads the import by its id: %v", err)
	}
}
