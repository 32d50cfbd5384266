package node_test

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// TestNeighboursSpeakForOneAnother: without the county's box two townships
// see what each other did; one of them is gone when the county comes back,
// and the other brings what it said.
//
//test:long
func TestNeighboursSpeakForOneAnother(t *testing.T) {
	t.Parallel()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	a.listen = freeAddress(t)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	county.stop(t)
	here, there := a.report(t, "孤岛上的事"), b.report(t, "邻镇的事")
	until(t, "the neighbours do not see each other's work", func() bool { return b.knows(here) == nil && a.knows(there) == nil })
	until(t, "the badge does not say where it is", func() bool {
		v, err := a.Box.View(a.duty, here.ID)
		if err != nil {
			t.Fatal(err)
		}
		return v.Badge.Code == "on_n_boxes" && v.Badge.Boxes == 2
	})
	a.stop(t)
	b.stop(t) // what it keeps for others outlives it
	b.start(t)
	if s := status(t, b); s.WaitsOut < 2 {
		t.Errorf("%d to send, with the only copy of what a neighbour said", s.WaitsOut)
	}
	county.start(t)
	until(t, "nobody speaks for the township that is gone", func() bool {
		calm := nothingWaits(status(t, b)) && nothingWaits(status(t, county)) // in the order first, in the county's own view after
		came := county.knows(here) == nil && county.knows(there) == nil
		if calm && !came {
			t.Fatal("nothing waits, it says, and the county lacks what it keeps")
		}
		return came
	})
	a.start(t)
	converge(t, time.Minute, county, a, b)
	if v, err := a.Box.View(a.duty, here.ID); err != nil || v.Badge.Code != "county_log" {
		t.Errorf("badge %+v, %v", v.Badge, err)
	}
}

// TestWorkIsCarriedOnAStick: a township without a line writes what it said
// into a file; any box of the county takes it, once, and the county has it.
//
//test:long
func TestWorkIsCarriedOnAStick(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	a.line.set(true)
	r := a.report(t, "没有线路的事")
	var stick bytes.Buffer
	if err := a.County().CarryOut(ctx, &stick); err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(stick.Bytes(), []byte(townA)) || bytes.Contains(stick.Bytes(), r.ID[:]) {
		t.Error("the file tells what it has")
	}
	first, err := b.County().BringIn(ctx, bytes.NewReader(stick.Bytes()))
	if err != nil || first.New == 0 || first.New != first.Operations || len(first.From) != 1 {
		t.Fatalf("%+v, %v", first, err)
	}
	if err := b.knows(r); err != nil {
		t.Error(err)
	}
	if again, err := b.County().BringIn(ctx, bytes.NewReader(stick.Bytes())); err != nil || again.New+again.Refused != 0 ||
		again.Operations != first.Operations {
		t.Errorf("again: %+v, %v", again, err)
	}
	until(t, "the county does not have what was carried", func() bool { return county.knows(r) == nil })
	damaged := bytes.Clone(stick.Bytes())
	damaged[len(damaged)-1] ^= 1
	_, err = b.County().BringIn(ctx, bytes.NewReader(damaged))
	refused(t, "no_stick", err)
	a.line.set(false)
	converge(t, time.Minute, county, a, b)
}

// TestAgreedIsCarriedBack: what the county agreed on reaches a township
// without a line on a stick: verified, in order, once; its own work has its
// place then, and the line goes on from there.
//
//test:long
func TestAgreedIsCarriedBack(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	a.line.set(true)
	had := status(t, a).Applied
	own := a.report(t, "没有线路的事")
	var up, back bytes.Buffer
	if err := a.County().CarryOut(ctx, &up); err != nil {
		t.Fatal(err)
	}
	if _, err := county.County().BringIn(ctx, bytes.NewReader(up.Bytes())); err != nil {
		t.Fatal(err)
	}
	theirs := []*domain.Record{b.report(t, "邻镇的事"), own}
	until(t, "the county does not agree on it", func() bool { return county.knows(theirs[0]) == nil && b.knows(own) == nil })
	converge(t, time.Minute, county, b)
	refused(t, "not_agreed", b.County().CarryBack(ctx, 0, new(bytes.Buffer)))
	if err := county.County().CarryBack(ctx, had, &back); err != nil {
		t.Fatal(err)
	}
	damaged := bytes.Clone(back.Bytes())
	damaged[len(damaged)/2] ^= 1
	_, err := a.County().BringIn(ctx, bytes.NewReader(damaged))
	refused(t, "no_stick", err)
	theirs = append(theirs, a.report(t, "还没有带走的事"))
	calm := a.watched(
		t,
		"it says that it is in no county, or that nothing waits",
		func(s api.County) bool { return s.Joined && s.WaitsOut > 0 },
	)
	if got, err := a.County().BringIn(ctx, bytes.NewReader(back.Bytes())); err != nil || got.Agreed == 0 {
		t.Fatalf("%+v, %v", got, err)
	}
	if err := a.knows(theirs[0]); err != nil {
		t.Error(err)
	}
	if v, err := a.Box.View(a.duty, own.ID); err != nil || v.Badge.Code != "county_log" && v.Badge.Code != "applied" {
		t.Errorf("its own work still waits for its place: %+v, %v", v.Badge, err)
	}
	until(t, "the member does not go on", func() bool { return status(t, a).Applied > had })
	base := func() []byte {
		_, digest, err := a.Box.Ledger.Digest()
		if err != nil {
			t.Fatal(err)
		}
		return digest
	}
	before := base()
	if got, err := a.County().BringIn(ctx, bytes.NewReader(back.Bytes())); err != nil || got.Agreed != 0 || !bytes.Equal(base(), before) {
		t.Errorf("again: %+v, %v", got, err)
	}
	calm()
	a.stop(t)
	a.start(t)
	a.line.set(false)
	theirs = append(theirs, a.report(t, "线路通了"), b.report(t, "线路通了"))
	converge(t, time.Minute, county, a, b)
	everybodyKnows(t, theirs, county, a, b)
}
