package assembly

import (
	"context"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
)

// TestAcknowledgedIsNobodysWork: an emergency that somebody clicked away rings
// again when nobody took it up, and calls the second person anew.
func TestAcknowledgedIsNobodysWork(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.emergency()
	ring, err := b.Ledger.Record(matter.Alarm{Reason: "emergency", Record: r.ID}.ID())
	if err != nil {
		t.Fatal(err)
	}
	b.clock.advance(time.Minute)
	b.step("duty", ring, "acknowledge", matter.Input{})
	if b.later(4 * time.Minute); b.ringing("emergency") != 0 {
		t.Fatal("rings before anybody could act")
	}
	if b.later(time.Minute); b.ringing("emergency") != 1 {
		t.Fatal("acknowledged, left alone, and silent for good")
	}
	list, err := b.Views.Alarms(b.people["duty"])
	if err != nil {
		t.Fatal(err)
	}
	now, _ := b.clock.Now()
	if a := list.Items[0]; a.Again == "" || a.AcknowledgedBy != "" || now-a.RaisedAt > time.Second.Milliseconds() {
		t.Errorf("does not say that it rings once more: %+v", a)
	}
	b.step("duty", r, "accept", matter.Input{})
	if b.later(time.Hour); b.ringing("emergency") != 0 {
		t.Error("rings over what was taken up")
	}
	b.check()
}

// TestSilentCrewRings: like an emergency, also after somebody clicked it away.
func TestSilentCrewRings(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	r := b.emergency()
	b.clock.advance(time.Minute)
	r = b.step("duty", r, "accept", matter.Input{})
	r = b.step("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}})
	b.later(6 * time.Minute)
	ring := b.redCard(r, "sign")
	if ring.Int("level") != 1 {
		t.Fatalf("a crew that does not answer rings at level %d", ring.Int("level"))
	}
	if err := b.Matters.AcknowledgeAlarms(context.Background(), b.people["duty"], ring.CreatedAt); err != nil {
		t.Fatal(err)
	}
	if b.ringing("red_card") != 1 {
		t.Fatal("swept away with the others")
	}
	b.step("duty", ring, "acknowledge", matter.Input{})
	if b.later(6 * time.Minute); b.ringing("red_card") != 1 {
		t.Fatal("still silent, and rings no more")
	}
	b.step("station", r, "sign", matter.Input{})
	if b.ringing("red_card") != 0 {
		t.Error("rings over a crew that answered")
	}
}

// redCard finds the alarm over a clock of a matter.
func (b *testBox) redCard(r *domain.Record, clock string) *domain.Record {
	b.t.Helper()
	ring, err := b.Ledger.Record(matter.Alarm{Reason: "red_card", Record: r.ID, Clock: clock, Round: 1}.ID())
	if err != nil {
		b.t.Fatal(err)
	}
	return ring
}
