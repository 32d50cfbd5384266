package matterlist_test

import (
	"errors"
	"maps"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestListsAndReportsGoByTopic(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	expect := func(when string, listed, reported map[string]int64) {
		t.Helper()
		b.RunUntilIdle()
		list := func(code string) matterlist.MatterList {
			in := matterlist.ListQuery{Filter: matterlist.ListFilter{EventTopic: code}, Sort: "topic"}
			return apptest.Call[matterlist.MatterList](b, "duty", "listMatters", "", in)
		}
		got := map[string]int64{}
		for _, facet := range list("").Facets["event_topic"] {
			got[facet.Text] = facet.Count
			if rows := list(facet.Code).Items; int64(len(rows)) != facet.Count || rows[0].Row.TopicText != facet.Text {
				t.Errorf("%s: %s has the rows %+v", when, facet.Text, rows)
			}
		}
		if !maps.Equal(got, listed) {
			t.Errorf("%s: the list has %v, want %v", when, got, listed)
		}
		clear(got)
		for _, section := range apptest.Call[figures.Analysis](b, "leader", "getAnalysis", "", nil).Sections {
			for _, bar := range section.Bars {
				if section.Title == "群众反映的问题" && bar.N > 0 {
					got[bar.Title] = bar.N
				}
			}
		}
		if !maps.Equal(got, reported) {
			t.Errorf("%s: the analysis has %v, want %v", when, got, reported)
		}
	}
	type counts = map[string]int64
	first, second := b.NewEvent("duty", "路灯不亮"), b.NewEvent("duty", "村口的灯坏了")
	b.NewEvent("duty", "想申请低保")
	expect("derived", counts{"路灯": 2, "民政事务": 1}, counts{"路灯": 2, "其他": 1})
	if first.Has("topic") {
		t.Error("a derived topic is stored")
	}

	first = b.Take("duty", first, "set_topic", matter.Input{Fields: map[string]any{"topic": "power"}})
	second = b.Take("duty", second, "amend", matter.Input{Fields: map[string]any{"title": "垃圾没人收", "content": "三天了"},
		Inputs: map[string]any{"reason": b.FirstCode("amend_reason")}})
	expect("corrected", counts{"供电": 1, "垃圾": 1, "民政事务": 1}, counts{"供电": 1, "垃圾": 1, "其他": 1})

	b.EraseNow(b.Take("duty", second, "file_only", matter.Input{}))
	b.Take("duty", b.Take("duty", first, "file_only", matter.Input{}), "set_topic", matter.Input{Fields: map[string]any{"topic": "water"}})
	expect("erased, and corrected when closed", counts{"供水": 1, "其他": 1, "民政事务": 1}, counts{"供水": 1, "其他": 2})
}

func TestOnlyTheCorrectionOfATopicWaitsForTheRulesLevel(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 4
	b := apptest.NewFrom(t, time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC), spec)
	open, closed := b.NewEvent("duty", "路灯不亮"), b.Take("duty", b.NewEvent("duty", "路灯坏了"), "file_only", matter.Input{})
	count := func(code string) int {
		return len(list(b, "duty", matterlist.ListQuery{Filter: matterlist.ListFilter{EventTopic: code}}).IDs)
	}
	power := matter.Input{Fields: map[string]any{"topic": "power"}}
	_, err := b.Step(t.Context(), b.People["duty"], open.ID, "set_topic", "", power)
	if !errors.Is(err, errs.ErrNotFound) || count("lights") != 2 {
		t.Errorf("at level 4 a correction gives %v, and %d events are about lights", err, count("lights"))
	}
	fixture.Must(t, b.RaiseLevel(t.Context(), 5))
	for _, r := range []*domain.Record{open, closed} {
		if after := b.Take("duty", r, "set_topic", power); after.State != r.State {
			t.Errorf("the correction moved an event from %s to %s", r.State, after.State)
		}
	}
	if count("power") != 2 {
		t.Errorf("%d events were corrected", count("power"))
	}
}
