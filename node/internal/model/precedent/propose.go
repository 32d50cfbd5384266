package precedent

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/classify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const mostCases = 2

// Learned is what a tenant's closed matters say about a report.
type Learned struct {
	Matters int            `json:"matters"` // how many were learned from
	Types   LearnedChoices `json:"types"`
	Units   LearnedChoices `json:"units"` // only for those who dispatch from the centre
}

// LearnedChoices are the likely answers to one question, and how often such answers were right.
type LearnedChoices struct {
	Choices []LearnedChoice `json:"choices"`        // at most three, the likeliest first
	Rate    *HitRate        `json:"rate,omitempty"` // missing if too few matters answer this question
}

// LearnedChoice is a type or a unit that similar matters had.
type LearnedChoice struct {
	Value string     `json:"value"`
	Text  string     `json:"text"`
	Sure  bool       `json:"sure,omitempty"` // it may be preselected
	Cases []PastCase `json:"cases"`          // the most similar of those that the caller may open
}

// PastCase is a closed matter that is given as a reason.
type PastCase struct {
	ID     string `json:"id"`
	Number string `json:"number,omitempty"`
	Title  string `json:"title"`
}

// HitRate says how the proposals did on the newest fifth of the matters, which were held back for that.
type HitRate struct {
	Tried      int `json:"tried"`
	First      int `json:"first"`       // the first choice was right
	AmongThree int `json:"among_three"` // one of the choices was right
	Sure       int `json:"sure"`        // the first choice would have been preselected
	SureRight  int `json:"sure_right"`
}

// ForMatter proposes for a matter that the viewer may read. It returns nil for an accusation and with too little history.
// Without types it proposes only units, which saves reading the other half of the reasons.
func (b *Precedents) ForMatter(v *view.Viewer, def *domain.Definition, r *domain.Record, types bool) (*Learned, error) {
	l := b.lessonFor(def, r)
	if l == nil {
		return nil, nil
	}
	report, err := b.reportOf(def, r)
	if err != nil {
		return nil, err
	}
	answers := l.recent.propose(l.model, report)
	if !types {
		answers[askType] = classify.Answer{}
	}
	return b.propose(v, l, def, r, answers)
}

// ForDraft is ForMatter for a matter that is being written. The draft has its custodian and its codes.
func (b *Precedents) ForDraft(v *view.Viewer, def *domain.Definition, draft *domain.Record, fields map[string]any) (*Learned, error) {
	l := b.lessonFor(def, draft)
	if l == nil {
		return nil, nil
	}
	return b.propose(v, l, def, draft, l.model.Propose(reportIn(def, fields)))
}

func (b *Precedents) lessonFor(def *domain.Definition, r *domain.Record) *lesson {
	if l := (*b.lessons.Load())[subject{r.Custodian, def.ID}]; l != nil && l.model != nil && !domain.Accuses(def, r) {
		return l
	}
	return nil
}

func (b *Precedents) propose(
	v *view.Viewer, l *lesson, def *domain.Definition, r *domain.Record, answers []classify.Answer,
) (*Learned, error) {
	if !slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool { return g.Organisation == r.Custodian }) {
		answers[askUnit] = classify.Answer{}
	}
	var all [questions]LearnedChoices
	for question, answer := range answers {
		out := LearnedChoices{Choices: []LearnedChoice{}}
		if t := answer.Trial; t.Tried > 0 {
			out.Rate = &HitRate{Tried: t.Tried, First: t.First, AmongThree: t.AmongThree, Sure: t.Sure, SureRight: t.SureRight}
		}
		for place, choice := range answer.Choices {
			value, text := b.describe(v, def, r, question, choice.Label)
			if value == "" || slices.ContainsFunc(out.Choices, func(c LearnedChoice) bool { return c.Value == value }) {
				continue
			}
			cases, stands, err := b.reasons(v, l, r.ID, question, choice)
			if err != nil {
				return nil, err
			}
			if stands {
				out.Choices = append(out.Choices, LearnedChoice{Value: value, Text: text, Sure: answer.Sure && place == 0, Cases: cases})
			}
		}
		all[question] = out
	}
	return &Learned{Matters: len(l.matters), Types: all[askType], Units: all[askUnit]}, nil
}

// describe returns the value and the name of a label, or "" if it cannot be chosen for this matter.
func (b *Precedents) describe(v *view.Viewer, def *domain.Definition, r *domain.Record, question int, label string) (value, text string) {
	if question == askType {
		return label, v.FieldText(def, def.Search.Type, label)
	}
	if label == ownVillage {
		label = r.Text(domain.FieldVillage)
	}
	if unit := v.Policy.ByCode[label]; unit == nil || unit.Closed {
		return "", ""
	}
	return label, v.Policy.Name(label)
}

// reasons returns the similar matters that the viewer may open. Each is judged as it is now, not as it was learned,
// and a choice stands only while one of them still speaks for it.
func (b *Precedents) reasons(
	v *view.Viewer, l *lesson, self envelope.RecordID, question int, choice classify.Choice,
) (cases []PastCase, stands bool, err error) {
	cases = []PastCase{}
	for _, at := range choice.Similar {
		r, err := b.app.Records.Record(l.matters[at])
		if errors.Is(err, errs.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, false, err
		}
		def, usable, err := b.usable(r)
		if err != nil {
			return nil, false, err
		}
		if !usable || r.ID == self || labelsOf(def, r)[question] != choice.Label {
			continue
		}
		f := v.See(def, r)
		if stands = true; f.Sight < domain.SightText || v.Caller.Away {
			continue
		}
		name, err := v.NameOf(f)
		if err != nil {
			return nil, false, err
		}
		if cases = append(cases, PastCase{r.ID.String(), r.Number, name}); len(cases) == mostCases {
			break
		}
	}
	return cases, stands, nil
}
