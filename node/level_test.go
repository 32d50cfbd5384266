package node_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// atLevel reports whether every box has a rules level in force. A box that joins knows the level from its invitation,
// so a box of a county must also have followed the order as far as its own admission.
func atLevel(level uint16, boxes ...*countyBox) bool {
	return !slices.ContainsFunc(boxes, func(b *countyBox) bool {
		return b.Box.Level() != level || b.Box.Ledger.InCounty() && b.Box.Ledger.Policy.Load().Members == nil
	})
}

func atNewestLevel(boxes ...*countyBox) bool { return atLevel(envelope.Level, boxes...) }

// TestLevelComesIntoForceInACounty: it is proposed where the county's box is,
// once every box knows it, and reaches all of them.
//
//test:long
func TestLevelComesIntoForceInACounty(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a := newCountyBoxAt(t, countyCode, 1), newCountyBoxAt(t, townA, 1)
	federate(t, county, a)
	converge(t, time.Minute, county, a)
	there, err := a.County().Status("zh")
	if err != nil || there.NextLevel != 0 || there.Level != 1 {
		t.Fatalf("a township may raise the county to %d, %v", there.NextLevel, err)
	}
	here, err := county.County().Status("zh")
	if err != nil || here.NextLevel != envelope.Level {
		t.Fatalf("%d is proposed, %v", here.NextLevel, err)
	}
	if err := county.County().RaiseLevel(ctx, here.NextLevel, false); err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"phrase", "data_request"} {
		if _, _, known := county.Box.Ledger.Policy.Load().Kind(kind); !known {
			t.Errorf("the level is said to be in force, but %s cannot be used yet", kind)
		}
	}
	before := a.report(t, "启用前后")
	until(t, "the township does not go by the new rules", func() bool { return atNewestLevel(a) })
	after := a.report(t, "启用之后")
	converge(t, time.Minute, county, a)
	everybodyKnows(t, []*domain.Record{before, after}, county, a)
	if here, err = county.County().Status("zh"); err != nil || here.Level != envelope.Level || here.NextLevel != 0 {
		t.Errorf("%+v, %v", here, err)
	}
}

// TestOpenMattersFollowTheCountysLevelAtOnce: no box waits for the next round of its job.
//
//test:long
func TestOpenMattersFollowTheCountysLevelAtOnce(t *testing.T) {
	t.Parallel()
	county, a := newCountyBoxAt(t, countyCode, 3), newCountyBoxAt(t, townA, 3)
	federate(t, county, a)
	open := a.report(t, "启用之前")
	converge(t, time.Minute, county, a)
	if err := county.County().RaiseLevel(t.Context(), envelope.Level, false); err != nil {
		t.Fatal(err)
	}
	until(t, "the open matter stays under its old version", func() bool {
		r, err := county.Box.Ledger.Record(open.ID)
		return err == nil && r.Definition.Version > open.Definition.Version
	})
}

// TestCountyStaysAtLevelTwo: boxes that were set up at the level of de1ca4a5 keep it
// when they form a county and restart, whichever level today's code knows.
//
//test:long
func TestCountyStaysAtLevelTwo(t *testing.T) {
	t.Parallel()
	county, a := newCountyBoxAt(t, countyCode, 2), newCountyBoxAt(t, townA, 2)
	federate(t, county, a)
	converge(t, time.Minute, county, a)
	a.stop(t)
	a.start(t)
	report := a.report(t, "二级规则")
	converge(t, time.Minute, county, a)
	everybodyKnows(t, []*domain.Record{report}, county, a)
	if here, there := county.Box.Level(), a.Box.Level(); here != 2 || there != 2 {
		t.Errorf("the county is at level %d and the township at %d", here, there)
	}
}
