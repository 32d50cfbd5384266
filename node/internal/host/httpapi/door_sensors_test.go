package httpapi_test

import (
	"maps"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

type signalled struct{ Outcome, ID string }

func (d doorway) sensor(device, kind string, more values) string {
	d.Helper()
	fields := values{"title": "枫源" + device, "device": device, "type": kind, "village": village, "place": "桥头"}
	maps.Copy(fields, more)
	return d.create(duty, "sensor", fields)
}

func (m *machine) signals(want string, signal values) string {
	m.Helper()
	got := read[signalled](m.T, m.call(200, "POST", "/door/alarms", signal))
	if got.Outcome != want {
		m.Fatalf("%v comes to %s, not %s", signal, got.Outcome, want)
	}
	return got.ID
}

// sensors: rising water is one event that grows graver, proposes a plan and a public warning.
func (d doorway) sensors() {
	m := d.connect(values{"may": []string{"alarms"}})
	water := func(metres float64) values { return values{"device": "sw-1", "value": metres} }
	if m.call(404, "POST", "/door/alarms", water(1)); !d.troubled(m, "sw-1") {
		d.Error("nobody is told of a device that the register lacks")
	}
	for _, wrong := range []values{{"blue": "十二"}, {"blue": "13", "red": "12.5"}} {
		maps.Copy(wrong, values{"title": "错", "device": "X", "type": "water", "village": village})
		d.clients[duty].want(422, "POST", "/records", values{"kind": "sensor", "fields": wrong}, nil)
	}
	entry := d.sensor("SW-1", "water", values{"unit": "米", "blue": "11", "yellow": "１２.５", "red": "14", "proposes": "flood",
		"advice": "沿江住户请转移到文化礼堂。"})
	m.signals("heard", water(10.9))
	if d.later(0); d.troubled(m, "sw-1") {
		d.Error("it is still said to be lacking")
	}
	m.signals("test", values{"device": "SW-1", "value": 99, "test": true})
	id := m.signals("new", water(11))
	if r := d.record(duty, id); r.Village != village || r.Urgency != "normal" || r.Title != "枫源SW-1蓝色预警" ||
		d.rings("sensor_test", entry) != 1 {
		d.Errorf("%+v", r.RecordRow)
	}
	m.signals("grouped", water(11.4))
	m.signals("graver", water(12.5))
	m.signals("grouped", water(11.9))
	if m.signals("graver", water(14.2)) != id || d.record(duty, id).Urgency != "emergency" || d.rings("emergency", id) != 1 {
		d.Error("red is no emergency that rings")
	}
	var state struct{ Reading, Plan, Warning string }
	if d.clients[duty].want(200, "GET", "/sensors/state?record="+id, nil,
		&state); state.Reading+state.Plan+state.Warning != "14.2 米flood1" {
		d.Errorf("%+v", state)
	}
	var drafted, again struct{ Record string }
	d.clients[duty].want(200, "POST", "/sensors/warnings?record="+id, nil, &drafted)
	d.clients[duty].want(200, "POST", "/sensors/warnings?record="+id, nil, &again)
	d.clients[duty].want(422, "POST", "/records/"+drafted.Record+"/steps/publish", values{}, nil)
	d.step(leader, drafted.Record, "publish", service.Input{})
	if news, err := assembly.Of(d.node.Box).Features.Citizens.PublishedNews(township); err != nil || len(news) != 1 ||
		news[0].Title != "枫源村水位红色预警" ||
		!strings.Contains(news[0].Text, "文化礼堂") || again != drafted {
		d.Errorf("published: %+v, %v", news, err)
	}
	d.resolve(id, "已转移")
	m.signals("grouped", water(14.1)) // it has not fallen yet
	m.signals("heard", water(9))
	if m.signals("new", water(11.2)) == id {
		d.Error("the next flood is the old event")
	}
}

// flood: a device that repeats itself is one event with one line, and shuts no other out.
func (d doorway) flood() {
	m := d.connect(values{"may": []string{"alarms"}, "pace": 5})
	d.sensor("YG-1", "smoke", nil)
	d.sensor("YG-2", "smoke", nil)
	smoke := values{"device": "YG-1", "alarm": true}
	id := m.signals("new", smoke)
	for range 300 {
		m.signals("grouped", smoke)
	}
	m.signals("new", values{"device": "YG-2", "alarm": true})
	d.later(11 * time.Minute)
	if said := notes(d.record(duty, id)); len(said) != 1 || !strings.Contains(said[0], "又报了 300 次") || d.rings("emergency", id) != 1 {
		d.Errorf("%q", said)
	}
	d.resolve(id, "油烟")
	m.signals("grouped", smoke)
	d.later(3 * time.Minute)
	m.signals("new", smoke)
}

func (d doorway) silence() {
	m, entry := d.connect(values{"may": []string{"alarms"}}), d.sensor("YL-1", "rain", values{"silence": 30})
	for round := range 2 {
		m.signals("heard", values{"device": "YL-1"})
		if d.later(29 * time.Minute); d.rings("silent", entry) != 0 {
			d.Errorf("round %d: it rings over a device that was heard", round)
		}
		d.later(2 * time.Minute)
		if d.later(time.Hour); d.rings("silent", entry) != 1 {
			d.Errorf("round %d: a silent device rings %d times", round, d.rings("silent", entry))
		}
	}
}
