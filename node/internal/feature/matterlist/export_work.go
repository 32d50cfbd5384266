package matterlist

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// workColumns make a list a ledger. They come last, because programs may read the other columns by their position.
var workColumns = []domain.Text{
	{ZH: "反映内容", EN: "Complaint"}, {ZH: "办理结果", EN: "Result"}, {ZH: "报结时间", EN: "Result given"}, {ZH: "满意度", EN: "Rating"},
	{ZH: "事件小类", EN: "Topic"},
}

// workTexts fills workColumns. The complaint is the desk's wording, and a result has its words once it is checked.
func (v *viewer) workTexts(f lookup.Found, said protection.Words[released.Export]) ([]exportText, error) {
	worked, err := v.workedOn(f)
	if err != nil {
		return nil, err
	}
	var words exportText
	result, stands := status.ResultOf(worked.Def, worked.Record)
	if stands && !result.Checked {
		words = released.Say[released.Export](v.view.Lang, "（待核实）", "(not yet checked)")
	} else if stands {
		if words, err = v.checkedResult(f, worked, result); err != nil {
			return nil, err
		}
	}
	if worked.Record.ID != f.Record.ID {
		other := cmp.Or(released.Serial[released.Export](worked.Record), released.Kind[released.Export](worked.Def, v.view.Lang))
		words = released.Say[released.Export](v.view.Lang, "随%s办理。%s", "Handled with %s. %s").Fill(other, words)
	}
	code, redone := records.LastRating(f.Record)
	rated := &domain.Record{Open: map[string]any{domain.FieldRating: code}} // A merged matter has its rating in a note.
	rating := released.Field[released.Export](v.view, f.Def, rated, domain.FieldRating)
	if redone {
		rating = released.Say[released.Export](v.view.Lang, "%s（重办前）", "%s (before it was redone)").Fill(rating)
	}
	var complaint exportText
	if said.Worded {
		complaint = said.Story
	}
	about, err := v.topicText(f, said.Title)
	return []exportText{complaint, words, released.Time[released.Export](result.At(), "2006-01-02 15:04"), rating, about}, err
}

// topicText names the topic of an event. A private one is named only beside its title.
func (v *viewer) topicText(f lookup.Found, title exportText) (exportText, error) {
	if title.String() != "" {
		code, err := v.view.Topic(f)
		return released.Coded[released.Export](v.view.Label(topic.Table, code)), err
	}
	topics, err := v.app.Records.TopicsOf(f.Def, f.Record)
	return released.Coded[released.Export](v.view.Label(topic.Table, topics.Public)), err
}

func (v *viewer) exportedWords(f lookup.Found) (outward.Outgoing[released.Export], error) {
	return outward.NewReader(v.app, app.SameComplaint).Exported(v.view, f)
}

// checkedResult returns the answer of the matter in which the work on f was done. Without one, the centre's own words count.
func (v *viewer) checkedResult(f, worked lookup.Found, result status.Result) (exportText, error) {
	def, r := worked.Def, worked.Record
	said, err := v.exportedWords(worked)
	if err != nil {
		return exportText{}, err
	}
	if said.Told.Final == nil && !said.Told.Declined() && isResultOfCentre(worked, result) {
		words, err := v.resultOf(worked, result)
		if err == nil {
			words, err = view.WithoutPeople(v.view, words, f.Record, r)
		}
		return released.Confirmed[released.Export](protection.HideNumbers(words)), err
	}
	outcome := released.Field[released.Export](v.view, def, r, def.Search.Outcome)
	if def.Family == domain.FamilyMediation {
		return released.Join("\n", outcome, said.Answer), nil
	}
	return cmp.Or(said.Answer, outcome, released.State[released.Export](def, result.Step.To, v.view.Lang)), nil
}

// isResultOfCentre reports whether the centre typed or imported the words of a result. It also holds for words that were verified
// under an earlier release, whose check had no text for outsiders and left no mark.
func isResultOfCentre(f lookup.Found, result status.Result) bool {
	written := result.Step
	if words, has := result.Text(f.Def, f.Record); has && words.Path != domain.InNote {
		written, _ = records.LastChange(f.Record, words.Path)
	}
	verified := records.LastStep(f.Record, "verify")
	return protection.ByCentre(f.Record, written) || verified.At > 0 && verified.At >= written.At && marks.AnswerOf(verified).State == ""
}

// workedOn returns the matter that took the place of f if the viewer may read it, and otherwise f.
func (v *viewer) workedOn(f lookup.Found) (lookup.Found, error) {
	_, r, err := v.view.WorkedOn(f.Def, f.Record)
	if err != nil || r.ID == f.Record.ID {
		return f, err
	}
	other, err := v.view.Found(r.ID)
	if errors.Is(err, errs.ErrNotFound) || err == nil && (!v.readsText(other) || released.Withheld(other.Def, other.Record)) {
		return f, nil
	}
	return other, err
}

func (v *viewer) readsText(f lookup.Found) bool {
	return f.Sight >= domain.SightText && !v.view.Caller.Away
}

// descriptionOf returns what was reported, and the terms that an import appended to the facts of a case.
func (v *viewer) descriptionOf(f lookup.Found) (complaint, terms string, err error) {
	for _, path := range []string{"content", "facts"} {
		if v.readsText(f) && f.Record.Has(path) && isCaseText(f.Def, path) {
			complaint, err = v.view.Plain(f.Def, f.Record, path)
			if f.Def.Family == domain.FamilyMediation {
				complaint, terms = view.SplitSettlement(f.Record, complaint)
			}
			break
		}
	}
	return complaint, terms, err
}

// isCaseText reports whether everybody who reads a matter's text reads this field. A township's own kind may protect it further.
func isCaseText(def *domain.Definition, path string) bool {
	field, known := def.FieldAt(path)
	return known && field.Sensitivity == domain.SenseTeam && field.Mask == ""
}

// resultOf says a result. One without words is named by its outcome or its state.
func (v *viewer) resultOf(f lookup.Found, result status.Result) (text string, err error) {
	def, r := f.Def, f.Record
	if !v.readsText(f) {
		text = v.view.FieldText(def, def.Search.Outcome, r.Open[def.Search.Outcome])
	} else if def.Family == domain.FamilyMediation {
		text, err = v.settlementOf(f)
	} else if words, has := result.Text(def, r); has && (words.Path == domain.InNote || isCaseText(def, words.Path)) {
		text, err = v.view.OpenOrErased(r, words)
	}
	if text == "" && result.Checked && result.At() > 0 {
		text = v.view.StateTitle(def, result.Step.To)
	}
	return text, err
}

// agreementDocuments hold the terms of a mediation case, by its outcome.
var agreementDocuments = map[string]string{"written": "agreement", "oral": "oral_agreement_form"}

// settlementOf returns the outcome of a mediation case, and its terms if the parties agreed.
func (v *viewer) settlementOf(f lookup.Found) (string, error) {
	field := f.Def.Search.Outcome
	f.Record = agreements.InForce(f.Def, f.Record)
	_, terms, err := v.descriptionOf(f)
	for _, d := range slices.Backward(f.Record.Documents) {
		if err == nil && !d.Void && d.Type == agreementDocuments[f.Record.Text(field)] {
			terms, err = v.view.Plain(f.Def, f.Record, fmt.Sprintf("documents/%s/%d/terms", d.Type, d.N))
			break
		}
	}
	return strings.TrimSpace(v.view.FieldText(f.Def, field, f.Record.Open[field]) + "\n" + terms), err
}
