package node_test

import (
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestHandedOverMatterIsFollowed: who handed a matter to a neighbour follows how it
// goes and may urge; whether the result is right says who has the matter.
//
//test:long
func TestHandedOverMatterIsFollowed(t *testing.T) {
	t.Parallel()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	r := take(t, a, a.report(t, "隔壁镇的积水"), "accept", service.Input{})
	r = take(t, a, r, "offer", service.Input{Inputs: map[string]any{"to": townB, "reason": "place"}})
	converge(t, time.Minute, county, a, b)
	r = take(t, b, r, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	take(t, b, r, "resolve", service.Input{Fields: map[string]any{"result": "已疏通"}})
	converge(t, time.Minute, county, a, b)
	for box, judges := range map[*countyBox]bool{a: false, b: true} {
		v, err := box.Box.View(box.duty, r.ID)
		if err != nil {
			t.Fatal(err)
		}
		has := func(step string) bool {
			return slices.ContainsFunc(v.Actions, func(a api.Action) bool { return a.Step == step })
		}
		if has("verify") != judges || !has("urge") && !judges {
			t.Errorf("%s: %+v", box.Box.Organisation(), v.Actions)
		}
	}
}

// TestNeighbourHelps: a township asks another for help with a matter that stays its
// own. The neighbour reads it, and says what it did.
//
//test:long
func TestNeighbourHelps(t *testing.T) {
	t.Parallel()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b) // each knows the others as members
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(a, b) })
	r := take(t, a, a.report(t, "界河漂来油污"), "accept", service.Input{})
	r = take(t, a, r, "assist", service.Input{Inputs: map[string]any{"targets": []any{townB}}, Note: "请在上游拦一下"})
	var v api.Record
	until(t, "the neighbour does not read what it is asked to help with", func() bool {
		var err error
		v, err = b.Box.View(b.duty, r.ID)
		return err == nil && v.Title == "界河漂来油污"
	})
	bench, err := b.Box.Workbench(t.Context(), b.duty)
	if err != nil || !slices.ContainsFunc(bench.Queues, func(q api.Queue) bool {
		return slices.ContainsFunc(q.Items, func(row api.RecordRow) bool { return row.ID == r.ID.String() })
	}) {
		t.Errorf("on no queue: %+v %v", bench.Queues, err)
	}
	if slices.ContainsFunc(v.Actions, func(a api.Action) bool { return a.Effect == string(domain.Move) }) {
		t.Errorf("it may change the matter of another house: %+v", v.Actions)
	}
	if _, err := b.Box.Step(t.Context(), b.duty, r.ID, "assist_done", "", service.Input{Note: "已拦截"}); err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, county, a, b)
	now, err := a.Box.Ledger.Record(r.ID)
	if err != nil || len(now.Assists) != 1 || !now.Assists[0].Done {
		t.Errorf("%+v %v", now.Assists, err)
	}
}
