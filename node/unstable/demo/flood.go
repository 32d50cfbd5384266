package demo

import (
	"fmt"
	"math"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/service"
)

const gaugeSystem = "水利监测平台"

// gauges are the sensors of the demo. Their readings stay below the first threshold.
var gauges = []struct {
	title, device, kind, unit string
	usual, swing              float64
	thresholds                [4]string
}{
	{"枫桥江水位站", "DEMO-SW-1", "water", "米", 9.6, 0.9, [4]string{"11", "12", "12.8", "13.5"}},
	{"后山雨量站", "DEMO-YL-1", "rain", "毫米/小时", 8, 8, [4]string{"20", "35", "50", "70"}},
}

// floodWatch prepares the township for a flood: sensors with their system, danger zones, and experts for emergencies.
func (s *seeder) floodWatch() {
	v := s.villages[0]
	for i, hazards := range [][]any{{"flood", "geology"}, {"fire", "wildfire"}} {
		skill := []string{"水利和地质", "消防"}[i]
		s.life(s.morning(9), "duty", "expert", "add", object{"title": s.person() + "·" + skill, "type": "expert", "skills": skill,
			"hazards": hazards, "phone": s.phone(), "ground": "consent", "until": s.date(200)}, nil)
	}
	for i, zone := range []string{"溪边低洼区", "后山坡脚"} {
		households := ""
		for house := range 4 - i {
			households += fmt.Sprintf("%d号 %s，%d，%s\n", 10*i+house+1, s.person(), 2+house%3, s.phone())
		}
		s.life(s.morning(9), "duty", "danger_zone", "add",
			object{"title": zone, "village": v.Code, "shelter": v.Name + "文化礼堂", "households": households}, nil)
	}
	for _, g := range gauges {
		s.life(s.end-3*day, "duty", "sensor", "add", object{"title": g.title, "device": g.device, "type": g.kind, "unit": g.unit,
			"village": v.Code, "blue": g.thresholds[0], "yellow": g.thresholds[1], "orange": g.thresholds[2], "red": g.thresholds[3],
			"proposes": "flood"}, nil)
	}
	s.at(s.end-2*day, func() {
		made := s.asAdmin("createSystem", nil, object{"name": gaugeSystem, "may": []any{"alarms"}, "until": s.date(360), "pace": 6000})
		// It sends nothing while the box is off.
		s.keep(assembly.Of(s.box).Ledger.ID.SetExtra(map[string]string{"simulated_system": fmt.Sprint(made["id"])}))
		for at := s.end - 2*day; at <= s.end; at += 2 * hour {
			s.at(at, func() { s.measure(fmt.Sprint(made["key"])) })
		}
	})
}

func (s *seeder) asAdmin(operation string, params map[string]string, in any) object {
	id, _ := assembly.Of(s.box).System.People.AccountByName("sysadmin")
	admin := domain.Grant{Role: domain.RoleSystemAdmin, Organisation: Township}
	s.people["sysadmin"] = service.Caller{Subject: domain.Subject{User: id, Grants: []domain.Grant{admin}}}
	return s.call("sysadmin", operation, params, in)
}

// measure has every sensor report once, through the key of its system.
func (s *seeder) measure(key string) {
	for _, g := range gauges {
		value := g.usual + g.swing*math.Sin(float64(s.now())/float64(7*hour))
		if last := s.lastReading(g.title); last > g.usual+g.swing+0.1 { // A flood that a visitor has started lasts until they end it.
			value = last
		}
		s.call("", "signal", map[string]string{"credential": key}, object{"device": g.device, "value": math.Round(10*value) / 10})
	}
}

// lastReading returns what a gauge of the running demo measured last, or 0.
func (s *seeder) lastReading(title string) (value float64) {
	if s.clock != nil {
		return 0
	}
	var sensors struct {
		Items []struct{ Title, Reading string }
	}
	s.keep(s.box.Call(s.ctx, s.people["duty"], "listSensors", nil, nil, &sensors))
	for _, sensor := range sensors.Items {
		if strings.HasPrefix(sensor.Title, title) && sensor.Reading != "" {
			_, err := fmt.Sscan(sensor.Reading, &value)
			s.keep(err)
		}
	}
	return value
}

// gaugeKey draws a new key for the demo's sensors, since the box keeps only its hash. It returns "" if a visitor has revoked it.
func (s *seeder) gaugeKey() string {
	systems, _ := s.asAdmin("listSystems", nil, nil)["items"].([]any)
	for _, system := range systems {
		fields, _ := system.(object)
		settings, _ := fields["settings"].(object)
		if strings.HasPrefix(fmt.Sprint(settings["name"]), gaugeSystem) && fields["state"] == "active" { // Released demos add a suffix.
			return fmt.Sprint(s.asAdmin("renewSystemKey", map[string]string{"id": fmt.Sprint(fields["id"])}, nil)["key"])
		}
	}
	return ""
}
