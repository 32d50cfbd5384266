package tour

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
)

func (c sampleCall) fields() object {
	fields := object{"title": c.Title.ZH, "content": c.Words.ZH, "type": c.Type, "line": c.Line, "source": "phone", "urgency": "normal"}
	if c.Village != "" {
		fields["village"] = c.Village
	}
	return fields
}

// call registers a telephone call, dispatches it as the box proposes, and finds it on the wall.
func (p *play) call() error {
	if _, err := p.endFlood(); err != nil { // A flood would take over the wall.
		return err
	}
	duty, call := p.as(p.Home, "duty"), samples.Calls[p.Sample]
	event, err := duty.create("event", "register", call.fields())
	if err != nil {
		return err
	}
	p.say("群众来电：“%s”", "A resident calls: “%s”", call.Words)
	p.say("值班员登记为 %s：%s。", "The duty officer registers it under the number %s as %s.", event.Number, glossed(call.Title))
	if err := p.dispatch(duty, event.ID, call); err != nil {
		return err
	}
	var wall api.WallSnapshot
	var row int
	err = p.wait("等大屏更新。", "Waiting for the wall.", func() (bool, error) {
		wall = api.WallSnapshot{}
		err := duty.get("/wall/snapshot", &wall)
		row = slices.IndexFunc(wall.Live, func(e api.WallEvent) bool { return e.ID == event.ID })
		return row >= 0, err
	})
	if err != nil {
		return err
	}
	p.say("大屏的最新事件里已有这件事，请找%s的“%s”。大屏不显示来电人的原话。",
		"The wall has it under “Latest events”, without the caller's words. Look for %s and “%s”.",
		named(wall.Live[row].VillageName), cmp.Or(wall.Live[row].Topic, wall.Live[row].TypeText))
	if wall.Incident != nil && slices.ContainsFunc(wall.Alarms, func(a api.WallAlarm) bool { return a.Level == 1 }) {
		p.say("另一件特急事件的告警正占着大屏，请先在值班员的页面顶部确认。",
			"The alarm of another emergency covers the wall. Acknowledge it first, at the top of the duty officer's page.")
	}
	p.show("看大屏", "See the wall", p.Home+p.Wall)
	p.show("打开这件事", "Open the matter", p.Home+"/app/r/"+event.ID+p.login("duty"))
	return nil
}

func (p *play) dispatch(duty *client, event string, call sampleCall) error {
	var proposed struct {
		Units []struct {
			Values struct{ To string }
			Unsure bool
		}
	}
	if err := duty.post("/registers/proposals/draft", object{"kind": "event", "fields": call.fields()}, &proposed); err != nil {
		return err
	}
	if len(proposed.Units) == 0 || proposed.Units[0].Unsure {
		p.say("系统拿不准该交给谁，这件事留在值班室。", "The box is not sure whose job this is, so the matter stays at the desk.")
		return nil
	}
	var sent api.RecordRow
	order := object{"inputs": object{"to": proposed.Units[0].Values.To}, "wording": call.Title.ZH}
	if err := duty.post("/records/"+event+"/steps/dispatch", order, &sent); err != nil {
		return err
	}
	p.say("系统根据来电内容建议交给%s，值班员照此交办。", "From the caller's words the box proposes %s, and the officer dispatches it there.",
		named(sent.HolderName))
	return nil
}
