package supervision_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func card(limit any) matter.Input {
	return matter.Input{Note: "说明为什么还没修", Inputs: map[string]any{"colour": "normal", "clock": "handle", "round": 1.0, "limit": limit}}
}

func supervised(t *testing.T) (*apptest.Box, *domain.Record) {
	b := apptest.New(t)
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01", "village": fixture.Village})
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	r = b.Take("leader", b.Take("station", r, "sign", matter.Input{}), "card", card("24h"))
	b.Advance(time.Minute)
	return b, r
}

func rowOf(b *apptest.Box, who string) (found view.InboxRow) {
	b.RunUntilIdle()
	type inbox struct {
		Groups []struct{ Rows []view.InboxRow }
	}
	for _, g := range apptest.Call[inbox](b, who, "getInbox", "", nil).Groups {
		for _, row := range g.Rows {
			if row.Source == "supervision" {
				found = row
			}
		}
	}
	return found
}

func banners(b *apptest.Box, r *domain.Record) []api.Pressed {
	page, err := b.View(b.People["station"], r.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return page.Pressed
}

func TestCardHasItsOwnDeadline(t *testing.T) {
	t.Parallel()
	b, r := supervised(t)
	due := b.Time.Millis() + (24*time.Hour - time.Minute).Milliseconds()
	if row := rowOf(b, "station"); row.DueAt != due || row.Action.Step != "answer_card" || rowOf(b, "leader").Key != "" {
		t.Fatalf("only the unit has the task, due at %d: %+v", due, row)
	}
	r = b.Take("station", r, "note", matter.Input{Note: "知道了"})
	b.Advance(25 * time.Hour)
	if got := banners(b, r); len(got) != 1 || !got[0].Late || got[0].Note != "说明为什么还没修" || rowOf(b, "leader").Key == "" {
		t.Fatalf("a message is no answer, and the issuer hears that it is overdue: %+v", got)
	}
	_, err := b.Step(t.Context(), b.People["leader"], r.ID, "answer_card", "", matter.Input{Note: "算了"})
	if !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the leader answers their own card: %v", err)
	}
	if _, err := b.Step(t.Context(), b.People["leader"], r.ID, "card", "", card("soon")); !fixture.RefusedAs(err, "limit: bad_limit") {
		t.Errorf("a limit that cannot be read was accepted: %v", err)
	}
}

func TestWhatEndsTheWaitForAnAnswer(t *testing.T) {
	t.Parallel()
	lift := map[string]any{"colour": "normal", "clock": "handle", "round": 1.0}
	for _, c := range []struct {
		who, step string
		in        matter.Input
	}{
		{"station", "answer_card", matter.Input{Note: "灯具明天到货"}},
		{"duty", "answer_card", matter.Input{Note: "来电说灯具明天到货"}},
		{"station", "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}}},
		{"leader", "lift_card", matter.Input{Inputs: lift}},
	} {
		b, r := supervised(t)
		lift["reason"] = b.FirstCode("lift_reason")
		r = b.Take(c.who, r, c.step, c.in)
		if b.Advance(25 * time.Hour); len(banners(b, r)) > 0 || rowOf(b, "station").Key != "" || rowOf(b, "leader").Key != "" {
			t.Errorf("an answer is still awaited after %s by %s", c.step, c.who)
		}
		if r = b.Take("leader", b.MustRecord(r.ID), "card", card("1wd")); len(banners(b, r)) != 1 {
			t.Errorf("a second card after %s demands no answer", c.step)
		}
	}
}

func TestLeaderDemandsAnAnswerAfterARedCardAndHearsTheResult(t *testing.T) {
	t.Parallel()
	b, r := supervised(t)
	b.Advance(40 * 24 * time.Hour)
	page, err := b.View(b.People["leader"], r.ID)
	if err != nil || page.Card != "red" ||
		!slices.ContainsFunc(page.Actions, func(a api.Action) bool { return a.Step == "card" && a.Allowed }) {
		t.Fatalf("no card is offered after the card %q: %v", page.Card, err)
	}
	r = b.Take("leader", b.MustRecord(r.ID), "card", card("1wd"))
	b.Advance(time.Minute)
	b.Take("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
	b.Advance(time.Minute)
	if inbox := fmt.Sprint(apptest.Call[any](b, "leader", "getInbox", "", nil)); !strings.Contains(inbox, "司法所 报结果") {
		t.Errorf("the leader does not hear of the result: %s", inbox)
	}
}
