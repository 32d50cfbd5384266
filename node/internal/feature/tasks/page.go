package tasks

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// historyLine is a message about a task that was copied or texted.
type historyLine struct {
	copyNote
	state domain.Text // of a text
}

func (b *tasks) historyOf(def *domain.Definition, r *domain.Record) (lines []historyLine, err error) {
	history := task.History(def, r)
	copies, err := b.copiesOf(r, history)
	if err != nil {
		return nil, err
	}
	for _, note := range copies {
		lines = append(lines, historyLine{copyNote: note})
	}
	for _, t := range history {
		for _, t.Work = range t.Rounds {
			texts, err := task.Texts.Of(b.app)(t)
			if err != nil {
				return nil, err
			}
			for _, text := range texts {
				lines = append(lines, historyLine{copyNote{At: text.At, Unit: t.Unit}, text.State})
			}
		}
	}
	return lines, nil
}

func (b *tasks) addTask(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if f.Def.ID == records.KindEvent {
		labelRemarks(v, f, out)
	}
	lines, err := b.historyOf(f.Def, r)
	for i, line := range lines {
		if line.At > 0 && !r.Erased {
			b.addLine(v, out, fmt.Sprint("message/", i), line)
		}
	}
	t, runs := task.Of(f.Def, r)
	if err == nil && runs && f.Sight >= domain.SightText && b.tells(v, r) {
		out.UnitTask, err = b.show(v, t, lines, out.Timeline)
		rewordUnreached(v, t, standingOf(v, t, lines), out)
		err = errors.Join(err, b.offerRewording(v, t, out))
	}
	// A portal that gives out no links now may still have this one from earlier.
	if out.UnitTask == nil || !out.UnitTask.HasLink && out.UnitTask.NoLink == "" || !task.Answerable(v.Policy, t) {
		out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return a.Step == policy.StepReplaceLink })
	}
	return err
}

// rewordUnreached tells the desk how a unit in which nobody signs in is reached, and what does not reach it.
func rewordUnreached(v *view.Viewer, t task.Task, standing string, out *api.Record) {
	at := slices.IndexFunc(out.Unreached, func(u api.Unreached) bool { return u.ID == t.Unit })
	if at < 0 {
		return
	}
	if u := &out.Unreached[at]; standing != "" {
		u.Text = strings.TrimSpace(u.Name + v.Say("：", ": ") + standing + v.Say("。", ". ") + u.Phone)
	} else if !t.Private() && !records.IsEmergency(t.Record) && !policy.Telephoned(v.Policy, t.Def, t.Record).Told {
		u.Text += v.Say("。也可以复制消息发给对方。", " Or copy the message and send it to them.")
	}
	for i, a := range out.Actions {
		if a.Effect == string(domain.Urge) || a.Step == "give_files" || a.Step == "release_reporter" {
			out.Actions[i].Hint += v.Say("这个单位没有人登录，看不到这一步，消息和链接里也没有。请打电话或另外告诉对方。",
				" Nobody in this unit signs in, and neither the message nor the link shows this. Tell them yourself.")
		}
	}
}

// offerRewording lets the desk change the words of a message and its page, also where nobody reported the matter.
func (b *tasks) offerRewording(v *view.Viewer, t task.Task, out *api.Record) error {
	offered := slices.ContainsFunc(out.Actions, func(a api.Action) bool { return a.Step == matter.StepReword })
	if offered || t.Private() || !b.app.Records.Protection.MayWord(v.Caller, t.Def, t.Record) {
		return nil
	}
	out.Actions = append(out.Actions, api.Action{Step: matter.StepReword, Effect: matter.StepReword, Allowed: true,
		Title: v.Say("修改消息内容", "Change the message"), Initials: "xgxxnr"})
	if out.Wording != nil {
		return nil
	}
	brief, err := task.BriefOf(b.app, t)
	text := brief.What.String()
	if err == nil && !brief.Worded {
		text, err = v.Plain(t.Def, t.Record, domain.FieldTitle)
	}
	out.Wording = &api.Wording{Steps: []string{matter.StepReword}, Text: text,
		Hint: v.Say("这段话写进消息和链接，整个微信群都看得到。请删去能认出反映人的称呼、住址和经过。",
			"This goes into the message and its link, which a whole chat group reads. Take out whatever tells who reported it.")}
	return err
}

// standing provides task.Standing.
func (b *tasks) standing(v *view.Viewer, f lookup.Found) (string, error) {
	t, runs := task.Of(f.Def, f.Record)
	if !runs {
		return "", nil
	}
	lines, err := b.historyOf(f.Def, f.Record)
	return standingOf(v, t, lines), err
}

// standingOf is empty for an emergency, which is always telephoned, and once the desk has spoken to the unit.
func standingOf(v *view.Viewer, t task.Task, lines []historyLine) (words string) {
	if records.IsEmergency(t.Record) || policy.Telephoned(v.Policy, t.Def, t.Record).Told {
		return ""
	}
	for _, line := range lines {
		if line.Unit == t.Unit && line.At >= t.Work.At && !line.By.IsZero() {
			words = v.Say("消息已复制，还没回复", "Message copied, no answer yet")
		}
	}
	for _, e := range t.Answers(v.Policy) {
		if act := task.ActOf(e); act != "" && domain.IsUnitAnswer(e.Actor) {
			words = v.Say("已回复“"+wire.TaskActs[act].ZH+"”", "Answered: "+wire.TaskActs[act].EN)
		}
	}
	return words
}

// labelRemarks tells the desk which of its notes go into the message.
func labelRemarks(v *view.Viewer, f lookup.Found, out *api.Record) {
	for i, a := range out.Actions {
		switch a.Step {
		case "reopen", "call_back":
			if v.Policy.Runs(v.Caller, f.Record.Custodian) && !domain.Restricted(f.Def, f.Record) {
				out.Actions[i].NoteTitle = v.Say("重办要求（会写进消息，群里都看得到）", "What to redo (the chat group reads it)")
			}
		case policy.StepReplaceLink:
			out.Actions[i].Hint = v.Say("群众窗口收到这一步后，原来的链接作废。更换后请重新复制消息。",
				"The old link ends once the portal has heard of this. Copy the message again afterwards.")
		}
	}
}

func (b *tasks) addLine(v *view.Viewer, out *api.Record, id string, line historyLine) {
	entry := api.TimelineEntry{Op: id, Step: "task_copied", Effect: string(domain.Receipt), At: line.At, TargetName: v.Policy.Name(line.Unit),
		Title: v.Say("已复制交办消息", "Message copied"), Actor: api.Actor{ID: line.By.String(), Name: v.Say("本机", "System")}}
	entry.TimeQuality = int(envelope.TimeSet) // The clock's quality is not stored, and 0 would mark the time as unknown.
	if !line.By.IsZero() {
		entry.Actor.Name = b.app.Directory.StaffName(line.By)
	}
	if line.Chasing {
		entry.Title = v.Say("已复制催办消息", "Chasing message copied")
	} else if line.By.IsZero() {
		entry.Step, entry.Title = "task_texted", v.Say("交办短信：", "Text message: ")+line.state.In(v.Lang)
	}
	at := len(out.Timeline)
	for at > 0 && out.Timeline[at-1].At > line.At {
		at--
	}
	out.Timeline = slices.Insert(out.Timeline, at, entry)
}

func (b *tasks) show(v *view.Viewer, t task.Task, lines []historyLine, timeline []api.TimelineEntry) (*api.UnitTask, error) {
	message, err := task.Message(b.app, t)
	if err != nil {
		return nil, err
	}
	link, err := task.Links.Of(b.app)(t)
	if err != nil {
		return nil, err
	}
	out := &api.UnitTask{Unit: v.Policy.Name(t.Unit), Message: message.String(), HasLink: !link.Address.IsEmpty(), NoLink: link.Why.In(v.Lang)}
	since := t.Work.At
	if replaced := task.Replacements(t); len(replaced) > 0 {
		since = max(since, replaced[len(replaced)-1].At)
	}
	for _, line := range lines {
		if !line.By.IsZero() && !line.Chasing && line.Unit == t.Unit && line.At >= since {
			out.CopiedAt = max(out.CopiedAt, line.At)
		}
	}
	for _, e := range t.Answers(v.Policy) {
		at := slices.IndexFunc(timeline, func(shown api.TimelineEntry) bool { return shown.Op == domain.OpText(e.Op) })
		if at >= 0 && task.ActOf(e) == task.Done && !e.Withdrawn {
			out.Result = strings.TrimPrefix(records.NoteText(timeline[at]), wire.TaskActs[task.Done].ZH+"：")
		}
	}
	texts, err := task.Texts.Of(b.app)(t)
	if len(texts) > 0 {
		out.Texted = texts[len(texts)-1].State.In(v.Lang)
	}
	return out, err
}
