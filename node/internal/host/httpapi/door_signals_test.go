package httpapi_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/service"
)

// TestSignals checks how readings are judged, and how they arrive from platforms that speak their own dialect.
func TestSignals(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{
		{"entries", doorway.sensorEntries}, {"falling", doorway.fallingReadings}, {"implausible", doorway.implausibleReadings},
		{"backlog", doorway.backlog}, {"clocks", doorway.wrongClocks}, {"rain", doorway.rainPeriods}, {"counter", doorway.rainCounter},
		{"chirpstack", doorway.chirpStack}, {"lists", doorway.signalLists}, {"words", doorway.alarmWords},
		{"broker-settings", doorway.brokerSettings}, {"broker", doorway.broker},
	})
}

type sensorState struct {
	Reading, Fault string
	Sums           []string
	Curve          struct{ Readings []struct{ At, Value float64 } }
}

func (d doorway) sensorState(entry string) (state sensorState) {
	d.Helper()
	d.clients[duty].want(200, "GET", "/sensors/state?record="+entry, nil, &state)
	return state
}

func (d doorway) content(event string) string {
	return d.record(duty, event).Fields["content"].V.(string)
}

func (d doorway) ago(by time.Duration) string { return d.now().Add(-by).Format(time.RFC3339Nano) }

func (d doorway) sensorEntries() {
	for _, c := range []struct {
		field string
		entry values
	}{
		{"blue", values{"falls": true, "blue": "1", "red": "2"}},
		{"highest", values{"lowest": "5", "highest": "5"}},
		{"lowest", values{"lowest": "零"}},
		{"red", values{"highest": "10", "red": "12"}},
		{"period", values{"type": "water", "period": "1h", "counts": "step"}},
		{"period", values{"counts": "step"}},
		{"counts", values{"period": "1h"}},
		{"counts", values{"period": "1h", "counts": "total", "periods/0/period": "24h"}},
		{"periods/0/period", values{"period": "24h", "counts": "step", "periods/0/period": "24h"}},
		{"periods/0/blue", values{"period": "1h", "counts": "step", "periods/0/period": "3h",
			"periods/0/blue": "90", "periods/0/red": "80"}},
	} {
		fields := values{"title": "错", "device": "X", "type": "rain", "village": village}
		maps.Copy(fields, c.entry)
		status, body := d.clients[duty].do("POST", "/records", values{"kind": "sensor", "fields": fields})
		if status != 422 || !strings.Contains(string(body), `"field":"`+c.field+`"`) {
			d.Errorf("%v: %d %s", c.entry, status, body)
		}
	}
	// A change is judged together with what the entry keeps.
	tower := d.sensor("T-0", "water", values{"falls": true, "blue": "2", "red": "1"})
	d.clients[duty].want(422, "POST", "/records/"+tower+"/steps/amend", values{"fields": values{"red": "3"}}, nil)
	d.step(duty, tower, "amend", service.Input{Fields: values{"red": "0.5"}})
	gauge := d.sensor("R-0", "rain", values{"period": "1h", "counts": "step", "periods/0/period": "24h"})
	d.clients[duty].want(422, "POST", "/records/"+gauge+"/steps/amend", values{"fields": values{"counts": "total"}}, nil)
	d.step(duty, gauge, "amend", service.Input{Fields: values{"counts": "total", "periods/0/period": nil}})
}

func (d doorway) fallingReadings() {
	m := d.connect(values{"may": []string{"alarms"}})
	entry := d.sensor("T-1", "water", values{"unit": "米", "falls": true, "blue": "2", "red": "0.5"})
	m.signals("heard", values{"device": "T-1", "value": 4})
	id := m.signals("new", values{"device": "T-1", "value": 2})
	m.signals("grouped", values{"device": "T-1", "value": 1})
	m.signals("graver", values{"device": "T-1", "value": 0})
	m.signals("heard", values{"device": "T-1", "value": 3})
	if text := d.content(id); !strings.Contains(text, "降到红色预警值 0.5，读数 0 米") || d.rings("emergency", id) != 1 {
		d.Errorf("an empty tower reads %q", text)
	}
	curve := d.sensorState(entry).Curve.Readings
	if !slices.ContainsFunc(curve, func(r struct{ At, Value float64 }) bool { return r.Value == 0 }) {
		d.Errorf("the curve lacks the lowest reading: %v", curve)
	}
}

func (d doorway) implausibleReadings() {
	m := d.connect(values{"may": []string{"alarms"}})
	ranged := d.sensor("P-1", "water", values{"red": "13", "lowest": "0", "highest": "20"})
	m.signals("heard", values{"device": "P-1", "value": 9})
	for _, value := range []float64{65535, 20.1, -1} {
		m.signals("implausible", values{"device": "P-1", "value": value})
	}
	if state := d.sensorState(ranged); state.Reading != "9" || state.Fault != "-1" || d.rings("sensor_fault", ranged) != 1 {
		d.Errorf("%+v, and it rang %d times", state, d.rings("sensor_fault", ranged))
	}
	if m.signals("new", values{"device": "P-1", "value": 20}); d.sensorState(ranged).Fault != "" {
		d.Error("the fault outlasts a good reading")
	}
	d.sensor("P-2", "water", values{"red": "13"})
	m.signals("implausible", values{"device": "P-2", "value": 65535})
	m.signals("new", values{"device": "P-2", "value": 65535, "alarm": true})
	d.sensor("P-3", "water", values{"red": "655"}) // A reservoir in the hills.
	m.signals("new", values{"device": "P-3", "value": 655.35})
	d.sensor("P-4", "gas", values{"red": "500"}) // A detector at the end of its scale.
	m.signals("new", values{"device": "P-4", "value": 9999})
}

func (d doorway) backlog() {
	m := d.connect(values{"may": []string{"alarms"}})
	entry := d.sensor("B-1", "water", values{"blue": "11", "red": "13"})
	m.signals("late", values{"device": "B-1", "value": 9, "at": d.now().Add(-5 * time.Hour).UnixMilli()})
	if d.rings("sensor_late", entry) != 0 {
		d.Error("a harmless old reading rings")
	}
	m.signals("late", values{"device": "B-1", "value": 14, "at": d.now().Add(-3 * time.Hour).Format("20060102150405")})
	m.signals("heard", values{"device": "B-1", "value": 10, "at": d.now().Add(-time.Minute).UTC().Format(time.RFC3339)})
	m.signals("late", values{"device": "B-1", "value": 8, "at": d.now().Add(-30 * time.Minute).Format(time.DateTime)})
	state := d.sensorState(entry)
	var curve []string
	for _, r := range state.Curve.Readings {
		curve = append(curve, fmt.Sprint(d.now().Sub(time.UnixMilli(int64(r.At))).Round(30*time.Minute), "=", r.Value))
	}
	if fmt.Sprint(curve) != "[5h0m0s=9 3h0m0s=14 30m0s=8 0s=10]" || state.Reading != "10" || d.rings("sensor_late", entry) != 1 {
		d.Errorf("the curve is %v, the reading %s, and it rang %d times", curve, state.Reading, d.rings("sensor_late", entry))
	}
	d.sensor("B-2", "button", nil)
	id := m.signals("new", values{"device": "B-2", "alarm": true, "at": d.ago(2 * time.Hour)})
	if text := d.content(id); !strings.Contains(text, "设备时间") {
		d.Errorf("a call for help that came late reads %q", text)
	}
}

// wrongClocks checks that no flood is taken for a backlog because of the time that its gauge gives.
func (d doorway) wrongClocks() {
	m := d.connect(values{"may": []string{"alarms"}})
	for i, at := range []string{"2000-01-01 00:03:00", d.ago(-8 * time.Hour), "刚才"} {
		device := fmt.Sprint("C-", i)
		d.sensor(device, "water", values{"red": "13"})
		if m.signals("new", values{"device": device, "value": 14, "at": at}); !d.troubled(m, "按收到的时间处理") {
			d.Errorf("nobody is told of the time %s", at)
		}
		if m.signals("grouped", values{"device": device, "value": 14, "at": d.ago(0)}); d.troubled(m, "按收到的时间处理") {
			d.Error("the trouble outlasts its cause")
		}
	}
	d.sensor("C-9", "water", values{"red": "13"}) // It writes UTC without saying so.
	m.signals("late", values{"device": "C-9", "value": 9, "at": d.ago(8 * time.Hour)})
	d.later(5 * time.Minute)
	m.signals("new", values{"device": "C-9", "value": 14, "at": d.ago(8 * time.Hour)})
}

func (d doorway) rainPeriods() {
	m := d.connect(values{"may": []string{"alarms"}})
	entry := d.sensor("R-1", "rain", values{"unit": "毫米", "period": "1h", "counts": "step", "blue": "30", "red": "60",
		"periods/7/period": "3h", "periods/7/red": "70"})
	rain := func(mm float64, at string) values { return values{"device": "R-1", "value": mm, "at": at} }
	first := d.ago(0)
	m.signals("heard", rain(25, first))
	m.signals("heard", rain(25, first)) // The same report again.
	d.later(70 * time.Minute)
	m.signals("heard", rain(20.1, d.ago(0)))
	id := m.signals("new", rain(10.2, d.ago(20*time.Minute))) // A report that was overtaken.
	if text := d.content(id); !strings.Contains(text, "蓝色预警值 30，读数 30.3 毫米（1小时）") {
		d.Errorf("%q", text)
	}
	d.later(70 * time.Minute)
	m.signals("graver", rain(15, d.ago(0)))
	if text := d.content(id); !strings.Contains(text, "红色预警值 70，读数 70.3 毫米（3小时）") {
		d.Errorf("%q", text)
	}
	if state := d.sensorState(entry); state.Reading != "15 毫米（1小时）" || fmt.Sprint(state.Sums) != "[70.3 毫米（3小时）]" {
		d.Errorf("%+v", state)
	}
	d.later(4 * time.Hour)
	m.signals("heard", rain(0, d.ago(0)))
}

func (d doorway) rainCounter() {
	m := d.connect(values{"may": []string{"alarms"}})
	entry := d.sensor("R-2", "rain", values{"period": "1h", "counts": "counter", "red": "50"})
	for _, c := range []struct {
		counter      float64
		outcome, sum string
	}{{1200, "heard", "0"}, {1220, "heard", "20"}, {1219.9, "heard", "20"}, {0, "heard", "20"}, {1220, "implausible", "20"},
		{10, "heard", "30"}, {31, "new", "51"}} {
		m.signals(c.outcome, values{"device": "R-2", "value": c.counter})
		if got := d.sensorState(entry).Reading; got != c.sum+"（1小时）" {
			d.Errorf("at %v the hour has %s, want %s", c.counter, got, c.sum)
		}
		d.later(5 * time.Minute)
	}
}

type signalPreview struct {
	At                int64
	Columns           []struct{ Header, Field, Proposed, Sample string }
	Signals, Problems []string
}

func (d doorway) previewSignals(m *machine, paths ...string) (out signalPreview) {
	d.Helper()
	d.clients[system].want(200, "POST", "/systems/"+m.ID+"/signals/preview", values{"signal_paths": append([]string{}, paths...)}, &out)
	return out
}

// uplink has the shape of an event of ChirpStack 4.
func (d doorway) uplink(eui string, object values) values {
	return values{"deduplicationId": "0b7f6c52-3c1e-4a55-9d11-6f2a8e0c7d43",
		"time":       d.now().UTC().Format("2006-01-02T15:04:05.000000000+00:00"),
		"deviceInfo": values{"applicationName": "河道", "deviceName": "桥头", "devEui": eui, "tags": values{}}, "devAddr": "01ab23cd",
		"fCnt": 7, "fPort": 85, "data": "AXVk", "object": object, "rxInfo": []values{{"gatewayId": "00aa", "rssi": -71, "time": d.ago(0)}}}
}

func (d doorway) chirpStack() {
	m := d.connect(values{"may": []string{"alarms"}})
	water := d.sensor("24E124000000AA01", "water", values{"red": "13"})
	if d.previewSignals(m).At != 0 {
		d.Error("there is a sample before any message")
	}
	event := d.uplink("24e124000000aa01", values{"water_level": 13.5, "rainfall": 2, "battery": 90})
	if m.call(422, "POST", "/door/alarms?event=up", event); !d.troubled(m, "没有找到设备编号") {
		d.Errorf("an unmapped message leaves %q", d.shown(m).Troubles)
	}
	var paths []string
	for _, column := range d.previewSignals(m).Columns {
		if column.Proposed != "" {
			paths = append(paths, column.Header+"="+column.Proposed)
		}
	}
	if fmt.Sprint(paths) != "[time=at deviceInfo.devEui=device object.rainfall=rain object.water_level=value]" {
		d.Fatalf("it proposes %v", paths)
	}
	if got := d.previewSignals(m, paths...).Signals; len(got) != 2 || !strings.HasPrefix(got[0], "设备 24e124000000aa01 · 读数 13.5 · 20") ||
		!strings.Contains(got[1], "aa01/雨量 · 还不在") || d.sensorState(water).Reading != "" {
		d.Errorf("the preview is %q, and has made the reading %q", got, d.sensorState(water).Reading)
	}
	rain := d.sensor("24E124000000AA01/雨量", "rain", nil)
	d.change(m, values{"signal_paths": paths})
	if m.signals("new", event); d.sensorState(water).Reading != "13.5" || d.sensorState(rain).Reading != "2" || d.troubled(m, "没有找到") {
		d.Errorf("water %+v, rain %+v, troubles %q", d.sensorState(water), d.sensorState(rain), d.shown(m).Troubles)
	}
	m.signals("heard", d.uplink("24e124000000aa01", nil)) // As when the device joins.
	m.signals("heard", values{"device": "24e124000000aa01", "value": 9})

	d.sensor("24E124000000AA02", "water", values{"red": "13"}) // Its decoder has another name for the reading.
	for range 3 {
		m.signals("heard", d.uplink("24e124000000aa02", values{"distance": 14}))
	}
	if !d.troubled(m, "AA02 的消息里没有找到读数") {
		d.Errorf("a reading that is never found leaves %q", d.shown(m).Troubles)
	}
	for _, wrong := range []string{"time=at", "time=colour"} {
		m.settings["signal_paths"] = []string{wrong}
		d.clients[system].want(422, "PUT", "/systems/"+m.ID, m.settings, nil)
	}
}

func (d doorway) signalLists() {
	m := d.connect(values{"may": []string{"alarms"}})
	entry := d.sensor("1872345678901234561", "water", values{"red": "13"})
	got := read[struct {
		Outcome        string
		Taken, Refused int
		Problems       []string
	}](d.T, m.call(200, "POST", "/door/alarms", []values{{"device": "nobody", "value": 1}, {"device": "1872345678901234561", "value": "高"},
		{"device": 1872345678901234561, "value": "13.5"}}))
	if got.Outcome != "new" || got.Taken != 1 || got.Refused != 2 || len(got.Problems) != 2 {
		d.Errorf("%+v", got)
	}
	d.change(m, values{"signal_paths": []string{"sn=device", "data[].z=value", "data[].tm=at"}})
	d.later(10 * time.Minute)
	newestFirst := []values{{"z": 9, "tm": d.ago(0)}, {"z": 12, "tm": d.ago(5 * time.Minute)}}
	if m.signals("heard", values{"sn": 1872345678901234561, "data": newestFirst}); d.sensorState(entry).Reading != "9" {
		d.Errorf("%+v", d.sensorState(entry))
	}
	named := []values{{"name": "level", "z": 9}, {"name": "battery", "z": 90}}
	if m.call(422, "POST", "/door/alarms", values{"sn": 1872345678901234561, "data": named}); !d.troubled(m, "几个不同的读数") {
		d.Errorf("%q", d.shown(m).Troubles)
	}
	m.call(422, "POST", "/door/alarms", slices.Repeat([]values{{"device": "1872345678901234561"}}, 1001))
}

func (d doorway) alarmWords() {
	m := d.connect(values{"may": []string{"alarms"}, "signal_paths": []string{"imei=device", "p.state=alarm", "p.ppm=value"}})
	d.sensor("860001", "smoke", nil)
	d.sensor("860002", "gas", nil)
	if m.call(422, "POST", "/door/alarms", values{"imei": "860001", "p": values{"state": 2}}); !d.troubled(m, "p.state 的值“2”") {
		d.Errorf("an unknown word leaves %q", d.shown(m).Troubles)
	}
	m.signals("new", values{"imei": "860002", "p": values{"state": "ALARM", "ppm": "--"}})
	d.change(m, values{"alarm_words": []string{"2"}, "normal_words": []string{"1"}})
	m.signals("heard", values{"imei": "860001", "p": values{"state": 1}})
	m.signals("new", values{"imei": "860001", "p": values{"state": 2}})
}
