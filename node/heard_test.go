package node_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestPublicIsHeard: what the office asks is answered at the window, and what came of
// it is read there once a second person agrees; whoever has the trouble of a published
// matter follows that one.
//
//test:long
func TestPublicIsHeard(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	box := newCountyBox(t, townA)
	leader := box.person(t, "leader01", domain.Grant{Role: domain.RoleLeader, Organisation: townA})
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	w.connect(t, box)
	publish := func(r *domain.Record) {
		t.Helper()
		box.clock.ahead.Add(1) // Only a step that is later than an alarm ends it.
		if _, err := box.Box.Step(ctx, leader, r.ID, "publish", "", service.Input{}); err != nil {
			t.Fatal(err)
		}
	}
	announce := func(fields map[string]any) *domain.Record {
		t.Helper()
		fields["class"], fields["stage"] = "information", "plan"
		r, err := box.Box.Create(ctx, box.duty, "notice", "announce", service.Input{Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	waits := func() bool {
		list, err := box.Box.Alarms(leader)
		return err == nil && slices.ContainsFunc(list.Items, func(a api.Alarm) bool { return a.Reason == "to_publish" })
	}

	ask := announce(map[string]any{"title": "礼堂开到几点", "content": "请说说", "opinions_until": time.Now().AddDate(0, 0, 3).Format(time.DateOnly)})
	until(t, "nobody is told that it waits for approval", waits)
	view, err := box.Box.View(leader, ask.ID)
	if err != nil {
		t.Fatal(err)
	}
	if view.Next == nil || view.Next.Step != "publish" {
		t.Errorf("whoever may approve it is led elsewhere: %+v", view.Next)
	}
	publish(ask)
	until(t, "it goes on ringing", func() bool { return !waits() })
	page := "http://" + w.people + "/" + townA + "/news/" + ask.ID.String()
	tells := func(text string) func() bool { return func() bool { return strings.Contains(read(t, page), text) } }
	until(t, "nobody can say what they think", tells("提交意见"))
	opinion := map[string]string{"form": ticketOf(t, page), "act": "opinion", "text": "九点就关"}
	until(t, "the window takes no opinion", func() bool { return sent(t, page, opinion) })
	sent(t, page, opinion) // a bad line sends it twice
	until(t, "the opinion does not arrive", func() bool {
		r, err := box.Box.Ledger.Record(ask.ID)
		ask = r
		return err == nil && len(r.Appended) == 1
	})
	take(t, box, ask, "conclude", service.Input{Fields: map[string]any{"outcome": "开到八点半"}})
	if tells("开到八点半")() {
		t.Error("one person alone says what came of it")
	}
	publish(ask)
	until(t, "nobody reads what came of it", tells("开到八点半"))

	w.report(t, townA, "桥栏杆断了")
	var event envelope.RecordID
	until(t, "the report does not arrive", func() bool {
		ids := box.eventIDs(t)
		if len(ids) > 0 {
			event = ids[0]
		}
		return len(ids) > 0
	})
	news := announce(map[string]any{"title": "正在修桥", "content": "本周修好"})
	take(t, box, news, "link", service.Input{Inputs: map[string]any{"record": event.String(), "relation": "public"}})
	publish(news)
	page = "http://" + w.people + "/" + townA + "/news/" + news.ID.String()
	until(t, "nobody can follow the matter", tells("一起跟进"))
	same := map[string]string{"form": ticketOf(t, page), "act": "same"}
	until(t, "the window takes nobody who has the same", func() bool { return sent(t, page, same) })
	until(t, "the second report is a matter of its own", func() bool {
		r, err := box.Box.Ledger.Record(event)
		return err == nil && len(r.Children) == 1
	})
	until(t, "the page does not say how many it concerns", tells("已有 2 人反映"))
}

// TestWindowThroughTheCounty: a township whose box cannot reach the window gets there
// through the county's, which opens nothing.
//
//test:long
func TestWindowThroughTheCounty(t *testing.T) {
	t.Parallel()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	until(t, "the county does not go by the new rules", func() bool { return atNewestLevel(county, town) })
	w.connect(t, county)
	hidden := freeAddress(t) // where nobody listens
	until(t, "the town does not come in", func() bool {
		text, err := node.InviteToWindow(w.dir, townA, hidden, "http://"+w.people)
		if err != nil {
			t.Fatal(err)
		}
		return town.Box.Features.Citizens.ConnectWindow(t.Context(), town.Box.Technician(), text) == nil
	})
	w.report(t, townA, "路灯坏了")
	until(t, "the report does not arrive", func() bool { return slices.Equal(town.events(t), []string{"路灯坏了"}) })
	until(t, "the window keeps what the box has", w.empty)
}

// TestHeardAfterHandover: another township has the matter and no window. What the
// citizen adds reaches it, and the citizen reads on.
//
//test:long
func TestHeardAfterHandover(t *testing.T) {
	t.Parallel()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	defer func() { w.stop() }()
	county, a, b := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	until(t, "a box does not go by the new rules", func() bool { return atNewestLevel(a, b) })
	w.connect(t, a)
	receipt := w.report(t, townA, "界沟塌了")
	var id envelope.RecordID
	until(t, "the report does not arrive", func() bool {
		ids := a.eventIDs(t)
		if len(ids) == 1 {
			id = ids[0]
		}
		return len(ids) == 1
	})
	r, err := a.Box.Ledger.Record(id)
	if err != nil {
		t.Fatal(err)
	}
	r = take(t, a, r, "offer", service.Input{Inputs: map[string]any{"to": townB, "reason": "place"}})
	converge(t, time.Minute, county, a, b)
	take(t, b, r, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	until(t, "the other township does not have it", func() bool {
		now, err := a.Box.Ledger.Record(id)
		return err == nil && now.Custodian == townB
	})
	at := "http://" + w.people + "/receipt"
	reads := func(words string) func() bool {
		return func() bool {
			page, ok := answered(t, at, receipt)
			return ok && strings.Contains(page, words)
		}
	}
	until(t, "the citizen does not read how it goes on", reads(`aria-current="step">办理中`))
	page, _ := answered(t, at, receipt)
	more := maps.Clone(receipt)
	more["form"], more["act"], more["text"] = formTicket.FindStringSubmatch(page)[1], "more", "水流进田里了"
	until(t, "the window takes no addition", func() bool { return sent(t, at, more) })
	until(t, "what the citizen adds does not reach who has the matter", func() bool {
		now, err := b.Box.Ledger.Record(id)
		return err == nil && slices.ContainsFunc(now.Appended, func(e domain.Entry) bool { return e.Step == "told_more" })
	})
	until(t, "nobody there is told", func() bool {
		list, err := b.Box.Alarms(b.duty)
		return err == nil && slices.ContainsFunc(list.Items, func(x api.Alarm) bool { return x.Reason == "added" })
	})
}
