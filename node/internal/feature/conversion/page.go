package conversion

import (
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// annotate links a source and its successor on both pages, and marks the conversion that suits a matter.
func (s *service) annotate(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if !isCasework(f.Def) {
		return nil
	}
	out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return a.Step == stepJoin }) // Merging leads to it.
	// Some kinds have no role for a county's people.
	if v.Policy.Members != nil && v.Policy.Members.County == f.Record.Custodian {
		out.Actions = slices.DeleteFunc(out.Actions, func(a api.Action) bool { return findsNobody(v.Policy, f, a.Step) })
	}
	for i := range out.Actions {
		if step, known := f.Def.Step(out.Actions[i].Step); known && step.Converts() && step.Opens.Likely != nil {
			out.Actions[i].Likely = len(domain.CheckAll([]domain.Condition{*step.Opens.Likely}, f.Record)) == 0
		}
	}
	if _, converted := records.Successor(f.Record); converted {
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
	if due := source.Int("external_due"); due != 0 {
		day := time.UnixMilli(due).In(records.Local).Format("2006-01-02 15:04")
		zh, en = zh+"，来源系统要求 "+day+" 前答复", en+", for which its source expects an answer by "+day
	}
	return api.RecordNote{ID: "converted_from", Text: v.Say(zh+"。", en+".")}
}

func (s *service) annotateSource(v *view.Viewer, f lookup.Found, out *api.Record) error {
	successor, def, err := s.successorOf(f.Record)
	if err != nil {
		return ignoreMissing(err)
	}
	link := v.Link(successor.ID, records.RelationConvertedTo)
	out.Links = append(out.Links, link...)
	if f.Record.State != domain.StateConverted {
		return nil
	}
	kind, state := def.Title.In(v.Lang), v.StateTitle(def, successor.State)
	text := v.Say("已转为"+kind+"。有结果后本件自动办结。", "It is handled as: "+kind+". The outcome closes this matter.")
	switch {
	case successor.Erased:
		text = v.Say("转办的"+kind+"已清除，不会再有结果，请收回自办。", "The matter that took its place was erased. Take this one back.")
	case len(link) > 0:
		text = v.Say("已转为"+kind+"，现在："+state+"。有结果后本件自动办结。", "It is handled as: "+kind+" ("+state+"). The outcome closes this matter.")
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "converted_to", Text: text, Urgent: successor.Erased})
	return nil
}
