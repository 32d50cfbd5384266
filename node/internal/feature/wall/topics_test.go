package wall_test

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestOnlyOrdinaryEventsHaveATopic(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	fixture.Hire(t, b.Box, fixture.Account("fang", "方国栋", domain.RoleLeader, b.Organisation()))
	const offTheWall = "no row"
	topics := map[string]string{}
	for _, c := range []struct {
		fields map[string]any
		want   string
	}{
		{map[string]any{"type": "04"}, ""},
		{map[string]any{"content": "她说在那里被人猥亵"}, ""},
		{map[string]any{"content": "方国栋收了施工队的好处费"}, offTheWall},
		{map[string]any{"content": "他患有抑郁症"}, ""},
		{map[string]any{"urgency": "emergency"}, ""},
		{map[string]any{"urgency": "emergency", "title": "仓库起火"}, ""},
		{nil, "路灯"},
	} {
		fields := map[string]any{"title": "张建国家门口路灯不亮", "type": "01", "village": fixture.Village}
		maps.Copy(fields, c.fields)
		b.Advance(time.Second)
		desk := b.People["duty"] // The desk says that it is no accusation, or the matter would be held.
		asked, err := intake.Of(b.Matters).Questions(desk, api.ScreeningInput{Texts: []string{fmt.Sprint(fields["content"])},
			Kind: "event", New: true})
		if err != nil {
			t.Fatal(err)
		}
		if asked.Accusation != nil {
			desk.Denied = asked.Accusation.No
		}
		r, err := b.Create(t.Context(), desk, "event", "", matter.Input{Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		if c.want == offTheWall {
			if row := snapshot(b).Live[0]; row.ID == r.ID.String() {
				t.Errorf("%v: the wall shows %+v to whom it mentions", fields, row)
			}
			continue
		}
		topics[r.ID.String()] = c.want
		if row := snapshot(b).Live[0]; row.ID != r.ID.String() || row.Topic != c.want {
			t.Errorf("%v: got %+v, want the topic %q", fields, row, c.want)
		}
	}
	if w, err := b.Features.Wall.Wall("en", ""); err != nil || w.Live[0].Topic != "Street lights" {
		t.Errorf("in English: %+v, %v", w.Live, err)
	}
	b.Advance(40 * 24 * time.Hour)
	overdue := map[string]string{}
	for _, row := range snapshot(b).Sections[0].Overdue {
		overdue[row.ID] = row.Topic
	}
	if !maps.Equal(overdue, topics) {
		t.Errorf("overdue: got %v, want %v", overdue, topics)
	}
}

func TestTakingAnEmergencyOffTheWallHidesItsTopic(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.Take("duty", b.NewEmergency(), string(marks.OnWall), matter.Input{})
	if got := snapshot(b).Incident.Topic; got != "火情" {
		t.Fatalf("a fire has the topic %q", got)
	}
	b.Take("duty", r, string(marks.OffWall), matter.Input{})
	if w := snapshot(b); w.Incident.Topic != "" || w.Live[0].Topic != "" {
		t.Errorf("%+v, %+v", w.Incident, w.Live)
	}
}
