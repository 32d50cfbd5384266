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
	county, a := newCountyBoxAt(t, countyCode, envelope.BaselineLevel), newCountyBoxAt(t, townA, envelope.BaselineLevel)
	federate(t, county, a)
	converge(t, time.Minute, county, a)
	there, err := a.County().Status("zh")
	if err != nil || there.NextLevel != 0 || there.Level != envelope.BaselineLevel {
		t.Fatalf("a township may raise the county to %d, %v", there.NextLevel, err)
	}
	here, err := county.County().Status("zh")
	if err != nil || here.NextLevel != envelope.Level {
		t.Fatalf("%d is proposed, %v", here.NextLevel, err)
	}
	if err := county.County().RaiseLevel(ctx, here.NextLevel, false); err != nil {
		t.Fatal(err)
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
