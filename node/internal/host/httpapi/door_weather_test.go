package httpapi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

func TestWeather(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{{"unheard", doorway.unheardAlarm}, {"warnings", doorway.warnings}, {"curves", doorway.curves}})
}

func capAlert(id, kind, refers, headline, area string) string {
	return fmt.Sprintf(`<?xml version="1.0" encoding="UTF-8"?>
<alert xmlns="urn:oasis:names:tc:emergency:cap:1.2"><identifier>%s</identifier><sender>weather.example</sender>
<status>Actual</status><msgType>%s</msgType><references>%s</references>
<info><event>暴雨</event><headline>%s</headline><area><geocode><value>%s</value></geocode></area></info></alert>`,
		id, kind, refers, headline, area)
}

func (m *machine) warns(status int, file string) signalled {
	m.Helper()
	got, answer := m.with("POST", "/door/warnings", file,
		map[string]string{"Authorization": "Bearer " + m.Key, "Content-Type": "application/xml", "Idempotency-Key": "", "X-CSRF-Token": ""})
	if got != status {
		m.Fatalf("%d, want %d: %s", got, status, answer)
	}
	return read[signalled](m.T, answer)
}

func (d doorway) warnings() {
	m, county := d.connect(values{"may": []string{"alarms"}}), township[:6]+"000000"
	yellow := capAlert("1", "Alert", "", "暴雨黄色预警", county)
	inGBK, err := simplifiedchinese.GBK.NewEncoder().String(strings.Replace(yellow, "UTF-8", "GB2312", 1))
	if err != nil {
		d.Fatal(err)
	}
	first := m.warns(200, inGBK)
	if first.Outcome != "new" || d.record(duty, first.ID).Title != "暴雨黄色预警" || d.rings("weather", first.ID) != 1 {
		d.Fatalf("%+v", first)
	}
	for _, next := range []struct {
		file string
		want signalled
	}{
		{"\ufeff" + strings.ReplaceAll(yellow, "\n", "\r\n"), signalled{"known", first.ID}},
		{capAlert("2", "Alert", "", "暴雨红色预警", "330782"), signalled{Outcome: "elsewhere"}},
		{strings.Replace(capAlert("3", "Alert", "", "暴雨红色预警", county), "Actual", "Exercise", 1), signalled{Outcome: "test"}},
		{capAlert("4", "Update", "weather.example,1,2026-03-02T08:00:00+08:00", "暴雨黄色预警升级为红色", county), signalled{"graver", first.ID}},
		{capAlert("5", "Cancel", "4", "解除", county), signalled{"noted", first.ID}},
		{capAlert("6", "Cancel", "99", "解除", county), signalled{Outcome: "unknown"}},
	} {
		if got := m.warns(200, next.file); got != next.want {
			d.Errorf("%+v, want %+v for %s", got, next.want, next.file)
		}
	}
	var state struct{ Plan, Warning string }
	if d.clients[duty].want(200, "GET", "/sensors/state?record="+first.ID, nil, &state); state.Plan != "flood" || state.Warning != "" {
		d.Errorf("it proposes %+v", state)
	}
	for _, broken := range []string{"{}", yellow[:len(yellow)/2], capAlert("", "Alert", "", "暴雨", county)} {
		m.warns(422, broken)
	}
}

func (d doorway) curves() {
	m := d.connect(values{"may": []string{"alarms"}})
	d.sensor("SW-9", "water", values{"blue": "11", "red": "14"})
	for _, metres := range []float64{8, 9, 10} {
		m.signals("heard", values{"device": "SW-9", "value": metres})
		d.later(11 * time.Minute)
	}
	var list struct {
		Items []struct {
			Curve struct{ Readings, Thresholds []struct{ Value float64 } }
		}
	}
	if d.clients[duty].want(200, "GET", "/sensors", nil, &list); fmt.Sprint(list.Items) != "[{{[{8} {9} {10}] [{14} {11}]}}]" {
		d.Errorf("%+v", list)
	}
}

// unheardAlarm checks that messages go out, round after round, until somebody acknowledges.
func (d doorway) unheardAlarm() {
	r := d.relay(200, "")
	d.step(security, d.clients[leader].user, "amend", service.Input{Fields: values{"phone": "13900000009"}})
	d.clients[system].want(200, "PUT", "/gateway", values{"sms": values{"address": r.URL}, "voice": values{}}, nil)
	id := d.create(member, "event", values{"title": "张家起火", "type": "01", "urgency": "emergency"})
	if d.later(2 * time.Minute); r.got() != 0 {
		d.Fatal("the desk did not have its three minutes")
	}
	fixture.Until(d.T, "the messages do not go on", func() bool {
		d.later(3 * time.Minute)
		return r.got("特急告警") >= 2
	})
	var alarms struct{ Items []api.Alarm }
	d.clients[duty].want(200, "GET", "/alarms", nil, &alarms)
	if !slices.ContainsFunc(alarms.Items, func(a api.Alarm) bool { return a.Record == id }) || r.got("张家") != 0 {
		d.Fatalf("%+v; the gateway got %q", alarms, r.bodies)
	}
	for _, alarm := range alarms.Items {
		d.clients[duty].want(200, "POST", "/records/"+alarm.ID+"/steps/acknowledge", values{}, nil)
	}
	fixture.Until(d.T, "the call-out does not end", func() bool { return !d.calledOut("").Running })
}
