package duty_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/duty"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func settle(b *apptest.Box, r *domain.Record) {
	b.T.Helper()
	r = b.Take("duty", r, "resolve", matter.Input{Fields: map[string]any{"result": "已处理。", "solved": true, "method": "09"}})
	b.Take("duty", b.Take("duty", r, "verify", matter.Input{}), "close", matter.Input{})
}

func registered(b *apptest.Box) *domain.Record {
	b.T.Helper()
	return b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01", "village": fixture.Village})
}

func TestPagesOfThePastReadNothingThatCameLater(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	from := b.Time.Millis()
	aNight(b)
	period := fmt.Sprintf("from=%d&to=%d", from, b.Time.Millis()+1)
	pages := map[string]string{"getTimeline": period, "getKnew": fmt.Sprint("at=", b.Time.Millis())}
	b.Advance(48 * time.Hour)
	b.ExpectSameReads("duty", pages, func() {
		for range 10 {
			settle(b, registered(b))
		}
	})
	if told := apptest.Call[api.Timeline](b, "duty", "getTimeline", period, nil); len(told.Items) < 6 {
		t.Errorf("the night has %d moments", len(told.Items))
	}
}

func TestTheDeskReadsNoImportedMatter(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.StartShift("duty")
	settle(b, registered(b))
	bring := func() {
		b.ImportTwoRows("event", "事件名称,事件大类,办理状态,登记时间\n路灯,民生服务,已办结,2023-03-01 10:00\n井盖,民生服务,已办结,2023-03-02 10:00\n")
		b.RunUntilIdle()
	}
	b.ExpectSameReads("duty", map[string]string{"getShiftSummary": "", "getSituation": "", "getTimeline": "", "getKnew": ""}, bring)
	if got := apptest.Call[duty.ShiftSummary](b, "duty", "getShiftSummary", "", nil); got.Received != 1 || got.Closed != 1 {
		t.Errorf("the summary is %+v", got)
	}
}

func TestTheDeskMissesNothingWhileAnUpgradeDerivesItsIndexes(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.StartShift("duty")
	aNight(b)
	settle(b, registered(b))
	b.Time.Add(time.Minute)
	answers := func() string {
		return fmt.Sprint(len(apptest.Call[api.Timeline](b, "duty", "getTimeline", "", nil).Items),
			len(apptest.Call[api.Knew](b, "duty", "getKnew", "", nil).Matters),
			apptest.Call[duty.ShiftSummary](b, "duty", "getShiftSummary", "", nil).Closed)
	}
	fixture.Must(t, b.Ledger.Sync(t.Context()))
	want := answers()
	b.UpgradeWithout("da", "dg", "dn", "ce")
	if got := answers(); got != want || b.Lookup.ListsAreCurrent() {
		t.Errorf("before the indexes are derived, moments, emergencies and closings are %s instead of %s", got, want)
	}
	fixture.Must(t, b.Lookup.RebuildStaleLists(t.Context()))
	if got := answers(); got != want || !b.Lookup.ListsAreCurrent() {
		t.Errorf("moments, emergencies and closings are %s instead of %s", got, want)
	}
}

func TestTheSituationReadsOnlyWhatWasTalkedAbout(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Take("duty", registered(b), "note", matter.Input{Note: "已联系电工"})
	b.ExpectSameReads("duty", map[string]string{"getSituation": ""}, func() { registered(b) })
	if said := apptest.Call[api.Situation](b, "duty", "getSituation", "", nil).Said; len(said) != 1 || said[0].Text != "已联系电工" {
		t.Errorf("said was %+v", said)
	}
}

func TestTheTimelineOfOneMatterReadsNoOther(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.ExpectSameReads("duty", map[string]string{"getTimeline": "record=" + registered(b).ID.String()}, func() { registered(b) })
}
