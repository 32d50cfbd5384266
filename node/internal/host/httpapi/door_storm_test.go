package httpapi_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

func TestStorms(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{{"words", doorway.wordsFollow}, {"cancel", doorway.cancelStopsRinging}, {"gauge", doorway.gaugeOutlastsCancel},
		{"heat", doorway.heatIsQuiet}, {"unread", doorway.unreadWarning}, {"wavering", doorway.waveringGauge},
		{"restricted", doorway.restrictedWarning}})
}

// issues sends a message whose sender is the first letter of its identifier.
func (m *machine) issues(outcome, id, kind, refers, headline, more string) string {
	m.Helper()
	got := m.warns(200, fmt.Sprintf(`<alert><identifier>%s</identifier><sender>%.1s</sender><status>Actual</status><msgType>%s</msgType>
<references>%s</references><info><headline>%s</headline>%s</info></alert>`, id, id, kind, refers, headline, more))
	if got.Outcome != outcome {
		m.Fatalf("%s is %s, want %s", id, got.Outcome, outcome)
	}
	return got.ID
}

// wakes counts the emergency alarms that ring over a record.
func (d doorway) wakes(id string) (n int) {
	var alarms api.AlarmList
	d.clients[duty].want(200, "GET", "/alarms", nil, &alarms)
	for _, a := range alarms.Items {
		if a.Record == id && a.Level == 1 && a.State == "raised" {
			n++
		}
	}
	return n
}

func (d doorway) wordsFollow() {
	m := d.connect(values{"may": []string{"alarms"}})
	id := m.issues("new", "a1", "Alert", "", "暴雨蓝色预警[IV级/一般]", "<instruction>暂不需要转移。</instruction>")
	response := d.create(duty, "incident", values{"title": "应对暴雨蓝色预警[IV级/一般]", "plan": "flood", "level": "4"})
	d.step(duty, response, "link", service.Input{Inputs: values{"record": id, "relation": "follows"}})
	var drafted api.Drafted
	d.clients[duty].want(200, "POST", "/sensors/warnings?record="+id, nil, &drafted)
	d.step(duty, drafted.Record, "amend", service.Input{Fields: values{"content": "请大家留在家里。"}})
	d.step(leader, drafted.Record, "publish", service.Input{})
	d.step(duty, id, "resolve", service.Input{Fields: values{"result": "已转发各村"}})
	portal := func() string {
		news, err := assembly.Of(d.node.Box).Features.Citizens.PublishedNews(township)
		if err != nil || len(news) != 1 {
			d.Fatal(news, err)
		}
		return news[0].Warning + " " + news[0].Title + " " + news[0].Text
	}
	if got := portal(); !strings.HasPrefix(got, "blue") || !strings.Contains(got, "留在家里") {
		d.Errorf("after its event was resolved, the portal has %q", got)
	}
	red := m.issues("new", "a2", "Update", "a1", "暴雨红色预警[I级/特别严重]", "<instruction>立即转移。</instruction>")
	var card struct{ Response string }
	if d.clients[duty].want(200, "GET", "/sensors/state?record="+red, nil, &card); card.Response != response {
		d.Error("the new event does not lead to the response that runs")
	}
	page := d.record(duty, response)
	for _, got := range []string{portal(), page.Title + d.content(response), fmt.Sprint(page.Response.Report)} {
		if !strings.Contains(got, "红色预警[I级") || !strings.Contains(got, "立即转移") || strings.ContainsAny(got, "蓝暂留") {
			d.Errorf("under red it reads %q", got)
		}
	}
	if got := d.record(duty, drafted.Record).Title; !strings.HasSuffix(got, "（现为红色）") {
		d.Errorf("the office reads its blue notice as %q", got)
	}
	if d.wakes(red) != 1 || m.issues("noted", "a3", "Cancel", "a1", "解除", "") != red {
		d.Error("red does not ring, or its cancellation goes elsewhere")
	}
	if page = d.record(duty, response); page.State != "active" || !strings.HasPrefix(page.Title, "应对") ||
		!strings.HasPrefix(portal(), " 暴雨红色预警[I级/特别严重]（预警已解除）") {
		d.Errorf("the response %q is %s, and the portal has %q", page.Title, page.State, portal())
	}
}

func (d doorway) cancelStopsRinging() {
	m := d.connect(values{"may": []string{"alarms"}})
	typhoon, hail := m.issues("new", "b1", "Alert", "", "台风橙色预警", ""), m.issues("new", "b2", "Alert", "", "冰雹红色预警", "")
	m.issues("noted", "c1", "Alert", "", "台风橙色预警", "")
	m.issues("graver", "b1", "Alert", "", "台风红色预警", "") // This issuer uses an identifier again.
	m.issues("elsewhere", "b3", "Cancel", "b1", "解除", "<area><geocode>330782</geocode></area>")
	m.issues("unknown", "b4", "Cancel", "b99", "解除台风预警", "")
	if d.wakes(typhoon) != 2 || d.rings("warning_unread", typhoon) != 1 {
		d.Fatalf("%d alarms ring for orange and red, or the desk is not told of a stray cancellation", d.wakes(typhoon))
	}
	m.issues("noted", "b5", "Cancel", "b1 b2", "解除", "")
	if got := d.record(duty, typhoon).Title; d.wakes(typhoon) != 1 || d.wakes(hail) != 0 || got != "台风橙色预警" {
		d.Errorf("%q has %d alarms, and the hail %d", got, d.wakes(typhoon), d.wakes(hail))
	}
	soon := time.UnixMilli(d.record(duty, hail).CreatedAt).Add(20 * time.Minute)
	m.issues("noted", "c2", "Update", "c1", "台风橙色预警", "<expires>"+soon.Format(time.RFC3339)+"</expires>")
	d.later(30 * time.Minute)
	if got := d.record(duty, typhoon); d.wakes(typhoon)+d.wakes(hail) != 0 || !strings.Contains(got.Title, "已过期") || got.Closed {
		d.Errorf("after its end %q has %d alarms, and the hail %d", got.Title, d.wakes(typhoon), d.wakes(hail))
	}
	if m.issues("graver", "b6", "Alert", "", "台风红色预警", ""); d.wakes(typhoon) != 1 {
		d.Error("the storm returns in silence")
	}
}

func (d doorway) gaugeOutlastsCancel() {
	m := d.connect(values{"may": []string{"alarms"}})
	d.sensor("SW-5", "water", values{"blue": "11", "red": "14"})
	flood, gauge := m.issues("new", "d1", "Alert", "", "洪水红色预警", ""), m.signals("new", values{"device": "SW-5", "value": 11})
	d.step(duty, gauge, "merge_into", service.Input{Inputs: values{"record": flood, "reason": "same_matter"}, Note: "同一场洪水"})
	m.signals("graver", values{"device": "SW-5", "value": 15})
	m.issues("noted", "d2", "Cancel", "", "解除洪水红色预警", "")
	if d.later(time.Minute); d.wakes(flood) != 1 {
		d.Errorf("%d alarms ring for the red gauge", d.wakes(flood))
	}
}

func (d doorway) waveringGauge() {
	m := d.connect(values{"may": []string{"alarms"}})
	d.sensor("SW-6", "water", values{"red": "14"})
	var id string
	for _, outcome := range []string{"new", "graver", "grouped", "grouped"} {
		id = m.signals(outcome, values{"device": "SW-6", "value": 14})
		m.signals("heard", values{"device": "SW-6", "value": 13.9})
	}
	d.later(11 * time.Minute)
	m.signals("heard", values{"device": "SW-6", "value": 13.9})
	if got := d.record(duty, id).Title; d.wakes(id) != 2 || !strings.Contains(got, "已恢复") {
		d.Errorf("%q has %d alarms", got, d.wakes(id))
	}
}

func (d doorway) heatIsQuiet() {
	m := d.connect(values{"may": []string{"alarms"}})
	loud := d.connect(values{"name": "另一家", "may": []string{"alarms"}, "wakes_for_all": true})
	heat, fog := m.issues("new", "e1", "Alert", "", "高温橙色预警", ""), loud.issues("new", "e2", "Alert", "", "大雾橙色预警", "")
	m.issues("graver", "e3", "Update", "e1", "高温红色预警", "")
	if d.later(time.Hour); d.wakes(heat) != 0 || d.rings("weather", heat) == 0 || d.wakes(fog) != 1 {
		d.Errorf("heat wakes %d times, and the fog that was asked for %d times", d.wakes(heat), d.wakes(fog))
	}
}

func (d doorway) unreadWarning() {
	m := d.connect(values{"may": []string{"alarms"}})
	for range 2 {
		m.warns(422, `{"headline": "山洪\u7ea2\u8272预警"}`)
	}
	var alarms api.AlarmList
	d.clients[duty].want(200, "GET", "/alarms", nil, &alarms)
	for _, a := range alarms.Items {
		if a.Reason == "warning_unread" && a.Level == 1 {
			if _, page := d.clients[duty].do("GET", "/records/"+a.Record, nil); !strings.Contains(string(page), "山洪红色预警") || d.wakes(a.Record) != 1 {
				d.Errorf("the desk reads %s", page)
			}
			return
		}
	}
	d.Error("a red warning that cannot be read wakes nobody")
}

func (d doorway) restrictedWarning() {
	m := d.connect(values{"may": []string{"alarms"}})
	id := m.warns(200, `<alert><identifier>f1</identifier><sender>f</sender><status>Actual</status><msgType>Alert</msgType>
<scope>Restricted</scope><info><headline>地质灾害红色预警</headline><description>公孙家屋后</description></info></alert>`).ID
	_, phone := d.clients[member].do("GET", "/workbench", nil)
	_, desk := d.clients[duty].do("GET", "/records/"+id, nil)
	if !strings.Contains(string(phone), "地质灾害红色预警") || strings.Contains(string(phone), "公孙") || !strings.Contains(string(desk), "公孙") {
		d.Errorf("a phone reads %s, and the desk %s", phone, desk)
	}
	_, brief := d.clients[duty].do("GET", "/workbench?brief=true", nil)
	if !strings.Contains(string(brief), "地质灾害红色预警") || !strings.Contains(string(brief), `"queues":[],"incoming":[]`) {
		d.Errorf("a console reads %s", brief)
	}
}
