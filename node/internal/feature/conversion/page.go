package conversion

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// annotate links a source and its successor on both pages, and adds the actions of this feature.
func (s *service) annotate(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !isCasework(f.Def) {
		return nil
	}
	out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return a.Step == stepJoin }) // Merging leads to it.
	// Some kinds have no role for a county's people.
	if v.Policy.Members != nil && v.Policy.Members.County == f.Record.Custodian {
		out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return findsNobody(v.Policy, f, a.Step) })
	}
	if err := s.explain(v, f, out); err != nil {
		return err
	}
	s.offerSplit(v, f, out)
	annotateParts(v, f, out)
	if _, converted := records.AnySuccessor(f.Record); converted {
		return s.annotateSource(v, f, out)
	}
	return s.eachSource(f.Record, func(source *domain.Record) error {
		if origin, _ := records.Origin(f.Record); origin != source.ID {
			out.Links = append(out.Links, v.Link(source.ID, "same")...)
		}
		if source.State == domain.StateConverted && f.Sight >= domain.SightText {
			out.Notes = append(out.Notes, sourceNote(v, source))
		}
		return nil
	})
}

// sourceNote tells those who work on a successor where its outcome goes, and by when another system expects it.
func sourceNote(v *view.Viewer, source *domain.Record) api.RecordNote {
	zh, en := "本件有结果后，自动办结并答复 "+source.Number, "The outcome of this matter closes and answers "+source.Number
	if due := source.Int("external_due"); due != 0 && records.Interim(source) == nil {
		day := time.UnixMilli(due).In(records.Local).Format("2006-01-02 15:04")
		zh, en = zh+"，来源系统要求 "+day+" 前答复", en+", for which its source expects an answer by "+day
	}
	return api.RecordNote{ID: "converted_from", Text: v.Say(zh+"。", en+".")}
}

// explain says in each form what the step will do to this matter, and marks the conversion that suits it.
func (s *service) explain(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	stays, err := s.stays(v.Caller, r)
	if err != nil {
		return err
	}
	live, err := s.liveAlongside(f.Def, r)
	holder := v.Policy.Name(r.Holder)
	for i := range out.Actions {
		a := &out.Actions[i]
		step, known := f.Def.Step(a.Step)
		if known && step.Effect == domain.MergeInto && records.CallsOff(r, &domain.Record{}) {
			a.Hint = v.Say(holder+"正在办理本件。并入不归他们办的事件后，他们的待办里会提示不用再办。",
				holder+" is working on this matter. Merging it into an event that is not theirs ends that, and their inbox says so.")
		}
		if !known || !step.Converts() {
			continue
		}
		a.Likely = a.Allowed && !records.IsEmergency(r) && step.Opens.Likely != nil &&
			len(domain.CheckAll([]domain.Condition{*step.Opens.Likely}, r)) == 0
		switch {
		case stays:
			a.Hint = v.Say("另立一件同时办理。本件仍由"+holder+"办理并报结果，时限和告警不变。",
				"A second matter is opened. This one stays with "+holder+" until it has a result, and keeps its deadlines and alarms.")
		case live != nil:
			a.Hint = v.Say("由已经另立的那一件接手。本件停止计时，那一件有结果后自动办结。",
				"The matter that was opened earlier takes over. This one's clocks stop, and that outcome closes it.")
		default:
			a.Hint = v.Say("另立一件接手办理。本件停止计时，那一件有结果后自动办结；转错了可以撤回。",
				"A new matter takes over. This one's clocks stop, and the outcome closes it. The desk can take the conversion back.")
		}
	}
	return err
}

func (s *service) annotateSource(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	successor, def, err := s.successorOf(r)
	if err != nil {
		return ignoreMissing(err)
	}
	link := v.Link(successor.ID, records.RelationConvertedTo)
	out.Links = append(out.Links, link...)
	if !status.IsOpen(f.Def, r) {
		return nil
	}
	kind := def.Title.In(v.Lang)
	if state := v.StateTitle(def, status.State(successor)); len(link) > 0 {
		kind += v.Say("，现在："+state, " ("+state+")")
	}
	note := api.RecordNote{ID: "converted_to", Button: s.offerTakingBack(v, f, successor, out)}
	switch {
	case r.State != domain.StateConverted:
		note.Text = v.Say("已另立"+kind+"。本件照常办理，由承办单位报结果。", "It is also handled as: "+kind+". This matter still needs its own result.")
	case successor.Erased:
		note.Urgent, note.Text = true, v.Say("转办的那一件已清除，不会再有结果，请撤回转办。", "The matter that took its place was erased. Take this one back.")
	case records.IsEmergency(r):
		note.Urgent, note.Text = true, v.Say("已转为"+kind+"。本件是特急，却没有单位在处置：请撤回转办后交办；险情已过的，请改紧急程度。",
			"It is handled as: "+kind+". No unit has this emergency. Take it back and dispatch it, or lower its urgency if the danger is over.")
	default:
		note.Text = v.Say("已转为"+kind+"。有结果后本件自动办结。", "It is handled as: "+kind+". The outcome closes this matter.")
	}
	out.Notes = append(out.Notes, note)
	return nil
}

// offerTakingBack gives both sorts of conversion the same action, and returns its button if the viewer may take it.
func (s *service) offerTakingBack(v *view.Viewer, f lookup.Found, successor *domain.Record, out *api.Record) *api.NextStep {
	step, known := f.Def.Step(stepComeBack)
	if !known || !policy.MayTake(v.Policy, v.Caller, f.Def, step, f.Record) || !s.app.Node.HoldsSeat(f.Record.Custodian) {
		return nil
	}
	at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == stepComeBack })
	if at < 0 {
		at = len(out.Actions)
		out.Actions = append(out.Actions, api.Action{Step: step.ID, Effect: string(step.Effect), Allowed: true, Note: step.Note})
	}
	a := &out.Actions[at]
	a.Title, a.Initials = v.Say("撤回转办", "Take the conversion back"), "chzb"
	a.NoteTitle = v.Say("原因（那一件的承办人也可能看到）", "Reason (the handlers of the other matter may read it too)")
	a.Asks = slices.DeleteFunc(a.Asks, func(ask api.Ask) bool { return ask.Key == "start" })
	a.Hint = v.Say("本件按原来的时限办理。那一件不会结束，只会收到说明。", "This matter keeps its former deadline. The other one goes on, and gets a note.")
	if origin, _ := records.Origin(successor); origin == f.Record.ID && untouched(successor) && s.canTakeIn(f.Record, successor) {
		a.Hint = v.Say("本件按原来的时限办理。那一件还没有人办过，随之结束。",
			"This matter keeps its former deadline. Nobody has worked on the other one, so it ends.")
	}
	return &api.NextStep{Step: a.Step, Title: a.Title}
}

// convertedEmergencies lists the emergencies that wait for a successor. Urgency can rise after a conversion.
func (s *service) convertedEmergencies(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	err = s.app.Records.Each(records.ConvertedKey(v.Policy.TenantOfCaller(v.Caller)), 0, math.MaxInt64, func(r *domain.Record) error {
		def, known := v.Policy.Definition(r.Definition)
		if !known || !status.Runs(def, r) {
			return nil
		}
		if f := v.See(def, r); f.Sight >= domain.SightText {
			rows = append(rows, view.InboxRow{Key: r.ID.String(), Group: view.GroupEmergency, Pinned: true,
				Matter: &f, Progress: v.Say("已转办，没有单位在处置", "Converted, and no unit has it"),
				Action: view.InboxAction{Title: v.Say("处置", "Open")}})
		}
		return nil
	})
	return rows, err
}
