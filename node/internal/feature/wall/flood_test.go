package wall_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/wall"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// TestFloodOfAlarms: among thousands of alarms the emergency comes first, then
// the newest; all are counted, and taken on at once but for the emergency.
//
//test:race
func TestFloodOfAlarms(t *testing.T) {
	t.Parallel()
	many := scale.Pick[int64](2_000, 10_000)
	b, ctx := apptest.New(t), context.Background()
	desk := b.People["duty"]
	if err := b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: "emergency", Level: 1}); err != nil {
		t.Fatal(err)
	}
	flood := func(from, to int64) {
		var all sync.WaitGroup
		for worker := range int64(64) {
			all.Go(func() {
				for i := from + worker; i < to; i += 64 {
					if err := b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: "red_card", Level: 2, Round: i}); err != nil {
						t.Error(err)
					}
				}
			})
		}
		all.Wait()
	}
	flood(0, many-1)
	b.Advance(time.Minute)
	if err := b.Matters.RaiseAlarm(ctx, matter.Alarm{Reason: "disk", Level: 2, Round: many}); err != nil {
		t.Fatal(err)
	}
	shown := func(when string, raised int64) (api.WallSnapshot, api.AlarmList) {
		t.Helper()
		w, err := b.Features.Wall.Wall("zh", "")
		if err != nil {
			t.Fatal(err)
		}
		l, err := b.Alarms(desk)
		if err != nil {
			t.Fatal(err)
		}
		if w.AlarmsRaised != raised || l.Raised != raised || len(w.Alarms) > wall.WallRows || len(l.Items) > 200 {
			t.Errorf("%s: the wall counts %d and lists %d, the desk %d and %d", when, w.AlarmsRaised, len(w.Alarms), l.Raised, len(l.Items))
		}
		return w, l
	}
	w, l := shown("in the flood", many+1)
	if w.Alarms[0].Level != 1 || l.Items[0].Level != 1 || l.Items[1].Reason != "disk" || w.Alarms[1].ID != l.Items[1].ID {
		t.Errorf("first stand %+v and %+v", w.Alarms[:2], l.Items[:2])
	}
	acknowledge := func() {
		if err := b.Matters.AcknowledgeAlarms(ctx, desk, l.AsOf); err != nil {
			t.Error(err)
		}
	}
	var both sync.WaitGroup // of the desk press the button, one in the midst of the other
	both.Go(acknowledge)
	both.Go(func() {
		for now := l; now.Raised > many-many/10; {
			var err error
			if now, err = b.Alarms(desk); err != nil {
				t.Error(err)
				return
			}
		}
		acknowledge()
	})
	both.Wait()
	w, l = shown("afterwards", 1)
	if w.AlarmsTaken != many || w.Alarms[0].Level != 1 || l.Items[0].State != "raised" {
		t.Errorf("%d are taken on, first stand %+v and %+v", w.AlarmsTaken, w.Alarms[0], l.Items[0])
	}
}
