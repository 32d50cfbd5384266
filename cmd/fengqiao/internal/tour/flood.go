package tour

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
)

const (
	responseTitle = "枫桥江超警戒水位防汛响应"
	responseLevel = 3
)

// flood raises the river and follows its warning to the evacuation. Some households are left for the visitor to tick.
func (p *play) flood() error {
	if _, err := p.endFlood(); err != nil {
		return err
	}
	id, err := p.measure(floodLevel)
	if err != nil {
		return err
	}
	if id == "" {
		return failure{ZH: "水位站没有发出预警，它的预警值可能被改过。", EN: "The gauge gave no warning. Its thresholds may have been changed."}
	}
	duty := p.as(p.Home, "duty")
	var event api.RecordRow
	if err := duty.get("/records/"+id, &event); err != nil {
		return err
	}
	p.say("水位站报来 %.1f 米，系统发出预警：%s。", "The river gauge reports %.1f m, and the box raises a warning: %s.", floodLevel, named(event.Title))
	if event.State == "reported" {
		if err := duty.step(id, "accept", api.StepInput{}); err != nil {
			return err
		}
	}
	response, err := p.respond(duty, event)
	if err != nil {
		return err
	}
	if err := p.evacuate(duty, response); err != nil {
		return err
	}
	if err := duty.get("/duty/outage", nil); err != nil {
		return err
	}
	p.say("值班员调出应急通讯单，以备停电。", "The duty officer calls up the sheet of who is where, in case the power fails.")
	if err := p.answerAtCounty(response); err != nil {
		return err
	}
	p.show("看转移名单", "See the evacuation list", p.Home+"/app/r/"+response+"?show=evacuation"+p.login("duty"))
	p.show("在网格员手机上勾选", "Tick households on the phone", p.Home+"/m"+p.login("grid"))
	p.show("看大屏", "See the wall", p.Home+p.Wall)
	return nil
}

// answerAtCounty acknowledges the report of a response, which would otherwise ring at the county during the other moments.
func (p *play) answerAtCounty(response string) error {
	county := p.as(p.Centre, "duty")
	return p.wait("等报告送到县里。", "Waiting for the report to reach the county.", func() (bool, error) {
		var alarms api.AlarmList
		if err := county.get("/alarms", &alarms); err != nil {
			return false, err
		}
		for _, alarm := range alarms.Items {
			if alarm.Record != response || alarm.Reason != "reported" {
				continue
			}
			if alarm.State == "raised" {
				if err := county.step(alarm.ID, "acknowledge", api.StepInput{}); err != nil {
					return false, err
				}
			}
			p.say("县值班室响铃，值班员已确认。", "The report rings at the county, whose duty officer acknowledges it.")
			return true, nil
		}
		cut := p.HomeIsCut()
		if cut {
			p.say("枫桥镇的线路断着，恢复后县里才会响铃。", "Fengqiao's line is cut, so the county's desk will ring once it is healed.")
		}
		return cut, nil
	})
}

// respond starts the flood plan as the desk's form does. Linking the response to the warning acknowledges its alarm.
func (p *play) respond(duty *client, event api.RecordRow) (string, error) {
	var catalogue struct {
		Posts []api.Post
		Plans []struct {
			ID      string
			Actions []struct {
				Task, Who    string
				Within, From int
			}
		}
	}
	if err := duty.get("/catalogue", &catalogue); err != nil {
		return "", err
	}
	fields := object{"title": responseTitle, "plan": "flood", "level": fmt.Sprint(responseLevel), "village": event.Village,
		"occurred_at": event.CreatedAt, "content": fmt.Sprintf("枫桥江水位 %.1f 米，沿江低洼处可能进水。", floodLevel)}
	tasks := 0
	for _, plan := range catalogue.Plans {
		for _, a := range plan.Actions {
			if plan.ID != "flood" || a.From < responseLevel {
				continue
			}
			at := fmt.Sprintf("tasks/%d/", tasks)
			fields[at+"task"], fields[at+"who"] = a.Task, a.Who
			fields[at+"due_at"] = time.Now().Add(time.Duration(a.Within) * time.Minute).UnixMilli()
			if units := unitsOf(a.Who, catalogue.Posts, event.Village); len(units) > 0 {
				fields[at+"units"] = units
			}
			tasks++
		}
	}
	response, err := duty.create("incident", "activate", fields)
	if err != nil {
		return "", err
	}
	if err := duty.step(response.ID, "link", api.StepInput{Inputs: object{"record": event.ID, "relation": "follows"}}); err != nil {
		return "", err
	}
	err = duty.step(response.ID, "phoned", api.StepInput{Inputs: object{"at": time.Now().UnixMilli()}, Note: "已电话报告县防汛值班室。"})
	if err != nil {
		return "", err
	}
	p.say("值班员按预案启动“%s”，派出 %d 项任务，并登记了给县里的电话报告。",
		"The duty officer starts %s with the plan's %d tasks, and notes a telephone report to the county.", named(responseTitle), tasks)
	return response.ID, nil
}

// unitsOf returns the units that answer to the posts which a task names.
func unitsOf(who string, posts []api.Post, village string) (units []string) {
	for _, post := range posts {
		switch {
		case !slices.Contains(strings.Split(who, "、"), post.Name):
		case post.Villages:
			units = append(units, village)
		default:
			units = append(units, post.Units...)
		}
	}
	return units
}

func (p *play) evacuate(duty *client, response string) error {
	var lists struct {
		Zones []struct{ ID string }
		Items []struct {
			ID, Title  string
			Households []struct{ Listed int }
		}
	}
	if err := duty.get("/evacuations?record="+response, &lists); err != nil {
		return err
	}
	var zones []string
	for _, zone := range lists.Zones {
		zones = append(zones, zone.ID)
	}
	if len(zones) == 0 {
		return failure{ZH: "没有可转移的危险区，可能另一个响应正在转移。", EN: "No danger zone is left to evacuate. Another response may have them all."}
	}
	if err := duty.post("/evacuations", object{"record": response, "zones": zones}, &lists); err != nil {
		return err
	}
	p.say("开始转移，逐户名单已发到村里的手机上。", "The evacuation begins, and the village's phones get the lists of households.")
	grid := p.as(p.Home, "grid")
	var calls struct{ Items []struct{ ID string } }
	if err := grid.get("/callouts/mine", &calls); err != nil {
		return err
	}
	for _, call := range calls.Items { // The desk would ring if the village did not answer.
		if err := grid.post("/callouts/"+call.ID+"/answer", object{"answer": "coming"}, nil); err != nil {
			return err
		}
	}
	lists.Items = nil
	if err := grid.get("/evacuations/mine", &lists); err != nil {
		return err
	}
	for _, list := range lists.Items {
		moved, listed := 0, 0
		for line, h := range list.Households {
			if listed += h.Listed; line >= len(list.Households)/2 {
				continue
			}
			if err := grid.post("/evacuations/"+list.ID+"/ticks", object{"line": line, "state": "moved", "people": h.Listed}, nil); err != nil {
				return err
			}
			moved += h.Listed
		}
		p.say("网格员在%s逐户勾选：已转移 %d 人，共 %d 人。", "The grid member goes from door to door at %s: %d of %d people are out.",
			named(list.Title), moved, listed)
	}
	return nil
}
