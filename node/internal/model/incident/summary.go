package incident

import (
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

// Summary counts a situation. Restricted matters are counted apart, so all other numbers are the same on every screen.
func (v *Viewer) Summary(s Situation) (out api.SituationSummary, err error) {
	households := Counts{Remaining: map[string]int{}}
	for _, f := range s.Running {
		switch {
		case released.Withheld(f.Def, f.Record):
			out.Restricted++
		case f.Def.ID == records.KindIncident:
			out.Responses++
			v.CountTasks(f.Record, &out.Tasks)
			if err := Of(v.app).addHouseholds(&households, f.Record, Latest); err != nil {
				return out, err
			}
		default:
			if out.Emergencies++; s.cried[f.Record.ID] {
				out.Cries++
			}
		}
	}
	out.Households = households.text().In(v.view.Lang)
	tenants, err := v.view.TenantsOf(s.tenant)
	if err != nil {
		return out, err
	}
	cover := v.view.Cover(tenants, v.view.Now)
	out.Unheard = append(cover.Silent, cover.Missing...)
	var codes []string
	for _, tenant := range tenants {
		codes = append(codes, tenant.Code)
	}
	roll, err := v.Roll(s, codes...)
	if err != nil {
		return out, err
	}
	out.Turnout = api.Turnout(roll.Turnout())
	out.Alarms, err = v.view.RaisedAlarms(s.tenant)
	out.Lines = v.summaryLines(out)
	return out, err
}

// summaryLines puts a summary into words. It leaves out what has nothing to count.
func (v *Viewer) summaryLines(s api.SituationSummary) []string {
	lines := []string{}
	add := func(applies bool, zh, en string, values ...any) {
		if applies {
			lines = append(lines, fmt.Sprintf(v.view.Say(zh, en), values...))
		}
	}
	people, tasks := s.Turnout, s.Tasks
	called := people.There + people.Coming + people.Cannot + people.Silent
	add(s.Responses > 0, "应急响应 %d 起", "Responses: %d", s.Responses)
	add(s.Emergencies > 0 && s.Cries == 0, "特急事件 %d 件", "Emergencies: %d", s.Emergencies)
	add(s.Cries > 0, "特急事件 %d 件，其中 %d 件可能有人遇险、待核实", "Emergencies: %d, of which cries for help to check: %d", s.Emergencies, s.Cries)
	add(s.Restricted > 0, "另有限制知悉的 %d 件", "Restricted, besides: %d", s.Restricted)
	add(s.Alarms > 0, "告警 %d 条待确认", "Alarms to acknowledge: %d", s.Alarms)
	add(tasks.All > 0, "任务 %d 项：完成 %d，未签收 %d，超时 %d", "Tasks: %d (%d done, %d not signed for, %d late)",
		tasks.All, tasks.Done, tasks.Unsigned, tasks.Late)
	add(called > 0, "召集 %d 人：已到 %d，马上到 %d，去不了 %d，无回音 %d", "People called: %d (%d there, %d coming, %d cannot, %d silent)",
		called, people.There, people.Coming, people.Cannot, people.Silent)
	add(s.Households != "", "%s", "%s", s.Households)
	add(len(s.Unheard) > 0, "%s失联，那里的情况可能已有变化", "Out of reach, so their part may be out of date: %s",
		strings.Join(s.Unheard, v.view.Say("、", ", ")))
	return lines
}
