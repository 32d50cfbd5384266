package node_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
)

func boxOf(t *testing.T, at *countyBox, organisation string) api.CountyBox {
	boxes := status(t, at).Boxes
	return boxes[slices.IndexFunc(boxes, func(b api.CountyBox) bool { return b.Organisation == organisation })]
}

// notedSilence reports whether the box has saved that a line, last heard at that time, is lost.
func (b *countyBox) notedSilence(t *testing.T, heard int64) bool {
	saved, err := os.ReadFile(filepath.Join(b.dir, "county", "heard.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return false
	}
	type line struct {
		Lost  bool
		Heard time.Time
	}
	var lines []line
	succeed(t, errors.Join(err, json.Unmarshal(saved, &lines)))
	return slices.ContainsFunc(lines, func(l line) bool { return l.Lost && l.Heard.UnixMilli() == heard })
}

//test:long
func TestCountyRemembersASilentBox(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	until(t, "the township does not report", func() bool { return boxOf(t, county, townA).Vitals != nil })
	town.stop(t)
	until(t, "the line stays", func() bool { return boxOf(t, county, townA).Route == "lost" })
	before := boxOf(t, county, townA)
	until(t, "the county does not note the silence", func() bool { return county.notedSilence(t, before.Heard) })
	for range 2 {
		county.stop(t)
		county.start(t)
		if after := boxOf(t, county, townA); after.Heard != before.Heard || after.Vitals == nil || *after.Vitals != *before.Vitals ||
			!slices.Equal(after.Troubles, before.Troubles) {
			t.Fatalf("before %+v, after %+v", before, after)
		}
	}
}

//test:long
func TestTownshipComparesItsClockWithTheCounty(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	town.clock.byHand.Store(true)
	town.clock.ahead.Store((10 * time.Minute).Milliseconds())
	federate(t, county, town)
	deskIsTold := func() bool {
		var inbox any
		town.invoke(t, town.duty, "getInbox", "", nil, &inbox)
		return strings.Contains(fmt.Sprint(inbox), "比县中心快 10 分钟")
	}
	until(t, "nobody is told", func() bool { return deskIsTold() && troubleOf(t, county, townA, "clock").Grave })
	town.clock.ahead.Store(0)
	until(t, "the warning stays", func() bool { return !deskIsTold() && troubleOf(t, county, townA, "clock").Name == "" })
	if s := town.Box.System.Upkeep.ClockState("en"); !s.OK || !strings.Contains(s.Text, "compared with the county") {
		t.Errorf("%+v", s)
	}
}

//test:long
func TestMovedSeatSaysWhetherItIsServed(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	printed(t, county)
	if problems := status(t, county).RecoveryProblems; len(problems) > 0 {
		t.Errorf("keys that are on their way are missed: %v", problems)
	}
	moveTo := func(box string) string {
		succeed(t, county.County().MoveSeat(t.Context(), townA, box))
		why, _, err := county.County().(interface {
			Serves(context.Context, string, string) (string, bool, error)
		}).Serves(t.Context(), townA, box)
		succeed(t, err)
		return why
	}
	if why := moveTo(countyCode); !strings.Contains(why, "seat take "+townA) || !troubleOf(t, county, countyCode, "seat").Grave {
		t.Errorf("without the keys: %q", why)
	}
	if got := troubleOf(t, county, countyCode, "stand_in"); !strings.Contains(got.Text, "枫桥镇") {
		t.Errorf("the page does not say for whom the county stands in: %+v", got)
	}
	if why := moveTo(townA); why != "" || !town.Box.Ledger.HoldsSeat(townA) || troubleOf(t, county, countyCode, "seat").Grave {
		t.Errorf("back at home: %q", why)
	}
	town.stop(t)
	moveTo(countyCode)
	if why := moveTo(townA); !strings.Contains(why, "cannot be reached") {
		t.Errorf("at a box that is off: %q", why)
	}
}

//test:long
func TestMissingCalendarIsShownOnce(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	if troubleOf(t, town, townA, "calendar").Name == "" {
		t.Fatal("the test needs boxes without a calendar")
	}
	until(t, "the township does not report", func() bool { return boxOf(t, county, townA).Vitals != nil })
	if troubleOf(t, county, countyCode, "calendar").Name == "" || troubleOf(t, county, townA, "calendar").Name != "" {
		t.Errorf("%+v", status(t, county).Boxes)
	}
}
