package demo

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

func TestSeasonsSpanTheNewYear(t *testing.T) {
	winter := tale{from: time.December, until: time.February}
	for month := time.January; month <= time.December; month++ {
		if got := winter.inSeason(time.Date(2026, month, 1, 0, 0, 0, 0, zone).UnixMilli()); got != (month <= 2 || month == 12) {
			t.Errorf("%s is in winter: %t", month, got)
		}
	}
}

func TestEventsOfTheYear(t *testing.T) {
	dir, clock := filepath.Join(t.TempDir(), "box"), &pastClock{}
	clock.now.Store(time.Date(2026, 11, 25, 10, 48, 0, 0, zone).UnixMilli())
	if _, err := seedUntil(t.Context(), dir, size{homeTown, yearDays, true}, clock.now.Load(), func(string) {}); err != nil {
		t.Fatal(err)
	}
	box, err := node.OpenBox(service.Options{Dir: dir, Clock: clock})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := box.Close(); err != nil {
			t.Error(err)
		}
	}()
	r := NewReporter(t.Context(), box)
	t.Run("few are overdue and nothing rings", func(t *testing.T) {
		late := listedRows(t, r.s, service.Query{Kinds: []string{"event", "hazard", "petition"}, Open: true, Overdue: true})
		if len(late) > 3 {
			t.Errorf("overdue: %+v", late)
		}
		if alarms, err := box.Alarms(r.s.people["duty"]); err != nil || len(alarms.Items) > 0 {
			t.Errorf("alarms: %+v %v", alarms.Items, err)
		}
	})
	t.Run("new calls are proposed to the fitting unit", func(t *testing.T) { proposesFittingUnits(t, r.s) })
	t.Run("an hour of the trickle repeats no title and leaves no backlog", func(t *testing.T) { tricklesForAnHour(t, r, clock) })
	t.Run("the trickle leaves alone what a visitor has taken", func(t *testing.T) {
		id := r.inHand[len(r.inHand)-1].record.ID
		sendAsVisitor(t, r, id)
		if v, err := box.View(box.Technician(), id); err != nil || v.State != "dispatched" || v.Holder != committee {
			t.Errorf("it is %s at %s: %v", v.State, v.Holder, err)
		}
	})
	t.Run("the gauge stays high until a visitor ends the flood", func(t *testing.T) {
		key, river := r.s.gaugeKey(), gauges[0]
		for _, metres := range []float64{13.1, 9.8} {
			r.s.call("", "signal", map[string]string{"credential": key}, object{"device": river.device, "value": metres})
			r.s.measure(key)
			if got := r.s.lastReading(river.title); r.s.err != nil || (got > 11) != (metres > 11) {
				t.Errorf("after %v m it reads %v m: %v", metres, got, r.s.err)
			}
		}
	})
}

func sendAsVisitor(t *testing.T, r *Reporter, id envelope.RecordID) {
	if _, err := r.s.box.Step(t.Context(), r.s.people["duty"], id, "dispatch", "", to(committee, "")); err != nil {
		t.Fatal(err)
	}
	if err := r.turn(); err != nil {
		t.Fatal(err)
	}
}

func listedRows(t *testing.T, s *seeder, q service.Query) (rows []api.RecordRow) {
	t.Helper()
	for q.Limit = 200; ; {
		page, err := s.box.List(t.Context(), s.people["leader"], q)
		if err != nil {
			t.Fatal(err)
		}
		if rows, q.Cursor = append(rows, page.Items...), page.Next; q.Cursor == "" {
			return rows
		}
	}
}

func tricklesForAnHour(t *testing.T, r *Reporter, clock *pastClock) {
	open := service.Query{Kinds: []string{"event"}, Open: true}
	before := len(listedRows(t, r.s, open))
	for range 90 {
		clock.now.Add(hour / 90)
		if err := r.turn(); err != nil {
			t.Fatal(err)
		}
	}
	if after := len(listedRows(t, r.s, open)); after <= before || after > before+9 {
		t.Errorf("%d events were open, and now %d are", before, after)
	}
	if alarms, err := r.s.box.Alarms(r.s.people["duty"]); err != nil || len(alarms.Items) > 0 {
		t.Errorf("alarms: %+v %v", alarms.Items, err)
	}
	seen := map[string]bool{}
	for _, row := range listedRows(t, r.s, service.Query{Kinds: []string{"event", "petition", "hazard", "notice"}}) {
		title := row.Title
		if _, again, found := strings.Cut(title, "："); found {
			title = again // The name of a village does not make it new.
		}
		if title != "" && seen[title] || strings.Contains(title, "演示") {
			t.Errorf("%s is repeated or labelled", row.Title)
		}
		seen[title] = true
	}
	if !seen["公交车上不报站"] {
		t.Error("the hotline has brought no ticket")
	}
}

func proposesFittingUnits(t *testing.T, s *seeder) {
	if err := assembly.Of(s.box).Ledger.Added.Jobs.RunNow(t.Context(), "proposals.learn"); err != nil {
		t.Fatal(err)
	}
	village := s.villages[5].Code
	for call, unit := range map[string]string{
		"我家的宠物狗走丢了，帮忙找找": "service", "猫跑出去两天没回来": byVillage, "想在村口加一个公交站": "works", "家里水管没水了": "works",
		"两家为地界闹矛盾": "justice", "隔壁砌墙占了我家的地": "justice", "老板欠我三个月工钱": "justice", "儿子不肯赡养老人": "justice",
		"小贩在马路上摆摊": "enforcement", "楼下店里音响太吵": "enforcement", "桥头路灯坏了": "enforcement", "摩托车昨晚被人偷了": "police",
		"接到电话让我转账，像是骗子": "police", "后山冒烟了": "emergency", "仓库里没有灭火器": "emergency", "买的面包过期了商家不退": "market",
		"水稻生虫叶子发黄": "farming", "田里的渠道漏水": "farming", "医保怎么报销": "service", "养老金没发": "service",
	} {
		var got struct {
			Units []struct{ Values struct{ To string } }
		}
		draft := object{"kind": "event", "fields": object{"title": call, "village": village}}
		if err := s.box.Call(t.Context(), s.people["duty"], "proposeForDraft", nil, draft, &got); err != nil {
			t.Fatal(err)
		}
		want := s.unitCode(unit)
		if unit == byVillage {
			want = village
		}
		if len(got.Units) == 0 || got.Units[0].Values.To != want {
			t.Errorf("%s is proposed for %v, and belongs to %s", call, got.Units, unit)
		}
	}
}
