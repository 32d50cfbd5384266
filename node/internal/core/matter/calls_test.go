package matter_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestCallAfterTheCheckWaitsForAPerson(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.Take("duty", b.Take("station", dispatched(b, fixture.Station, values{}), "resolve", repaired), "verify", matter.Input{})
	b.Advance(time.Hour)
	if err := b.Features.Duty.AddCall(t.Context(), b.People["duty"], r.ID, values{"title": "根本没来"}); err != nil {
		t.Fatal(err)
	}
	b.Advance(30 * 24 * time.Hour)
	if inbox := fmt.Sprint(apptest.Call[any](b, "duty", "getInbox", "", nil)); !strings.Contains(inbox, "step:reopen") {
		t.Errorf("the matter is %s, and the desk has %s", b.MustRecord(r.ID).State, inbox)
	}
}

func TestSecondCallerIsWithheldLikeTheReporter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["box"] = b.Ledger.OwnCaller()
	r := b.MustCreate("box", "event", "take_in", values{"title": "垃圾没人清", "type": "01", "source": "hotline"})
	b.Take("duty", b.Take("duty", r, "accept", matter.Input{}), "dispatch", to(fixture.Station))
	if err := b.Features.Duty.AddCall(t.Context(), b.People["duty"], r.ID,
		values{"title": "很臭", "reporter_phone": "13905750004"}); err != nil {
		t.Fatal(err)
	}
	if path := "people/0/phone"; !pageOf(b, "station", r).Fields[path].Hidden || pageOf(b, "duty", r).Fields[path].V == nil {
		t.Error("the number is for the desk alone")
	}
}

func TestCallFormWarnsOfDanger(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for title, want := range map[string]bool{"小卖部门口两个人拿刀互砍，有人流血倒地": true, "路灯不亮": false} {
		if got, err := b.Similar(t.Context(), b.People["duty"], "event", values{"title": title}, ""); err != nil || got.Danger != want {
			t.Errorf("%s: %v, %v", title, got.Danger, err)
		}
	}
}

func TestARestrictedCallIsNotAddedToAMatterThatOthersRead(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	accusing := func(of ...string) values { return values{"restricted": "informer", "accused": of} }
	for _, c := range []struct {
		matter, call values
		added        bool
	}{
		{values{}, values{"restricted": "domestic_violence"}, false},
		{values{}, values{"restricted": "informer"}, false},
		{values{}, values{"class": "accusation"}, false},
		{values{"restricted": "minor"}, values{"restricted": "informer"}, false},
		{values{"restricted": "minor"}, values{"restricted": "domestic_violence"}, true},
		{accusing(fixture.Station), values{"restricted": "informer"}, false},
		{accusing(fixture.Station), accusing(fixture.Village), false},
		{accusing(fixture.Station), accusing(fixture.Station, fixture.Village), false},
		{accusing(fixture.Station), accusing("没有这个人"), false},
		{accusing("none"), accusing(fixture.Station), false},
		{values{"restricted": "informer"}, accusing(fixture.Station), false},
		{accusing(fixture.Station), accusing(fixture.Station), true},
		{accusing(fixture.Station, fixture.Village), accusing("枫源村"), true},
		{accusing(fixture.Station), accusing("none"), true},
		{values{}, values{"restricted": ""}, true},
	} {
		c.matter["title"], c.matter["type"], c.call["title"], c.call["reporter_phone"] = "楼上吵架", "01", "又吵了", "13905750004"
		r := b.MustCreate("duty", "event", "register", c.matter)
		err := b.Features.Duty.AddCall(t.Context(), b.People["duty"], r.ID, c.call)
		after := b.MustRecord(r.ID)
		changed := len(after.Appended) > len(r.Appended) || after.Has("people/0/phone")
		if changed != c.added || (err == nil) != c.added {
			t.Errorf("%v into %v: changed %t, %v", c.call, c.matter, changed, err)
		}
	}
}
