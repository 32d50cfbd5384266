package intake

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
)

// Exempt returns why a step of a kind is not screened, or "" if it is.
func (in Intake) Exempt(def *domain.Definition, step *domain.Step) string {
	switch {
	case step.ID == "import":
		return "Imported history tells of the past."
	case step.Effect == domain.Attach:
		return "Its only text is the name of a file."
	}
	return in.matters.Ledger.Kinds.Embedded.Unscreened(def.ID)
}

// screen is the write pipeline's matter.Screener.
func (in Intake) screen(m matter.Message) (matter.FollowUp, error) {
	if m.Drafts[0].Outside != nil {
		alarm, err := in.screenReport(m.Drafts)
		return func([]*matter.Draft) ([]*matter.Draft, error) { return alarm, nil }, err
	}
	m.Texts = slices.DeleteFunc(m.Texts, func(t matter.SentText) bool {
		return t.Draft.Open[domain.InImport] != nil || in.Exempt(t.Draft.Def, t.Draft.Step) != ""
	})
	return in.screenTexts(m)
}

// screenReport holds a new matter from outside if need be, and returns its alarm. Nobody can say no for a citizen or a system.
func (in Intake) screenReport(drafts []*matter.Draft) ([]*matter.Draft, error) {
	create := drafts[0]
	if create.Values.Open["source"] == records.SourceSensor {
		return nil, nil
	}
	var all []matter.SentText
	var story []string // without the reporter's own name, which may be a colleague's
	for _, d := range drafts {
		for _, t := range d.Values.Text {
			field, isField := d.Def.FieldAt(t.Path)
			if !isField || field.Sensitivity == domain.SenseTeam {
				story = append(story, t.Value)
			}
			if !isField || field.Sensitivity != domain.SenseSecret {
				all = append(all, matter.SentText{Draft: d, Path: t.Path, Value: t.Value})
			}
		}
	}
	if err := in.holdReport(create, strings.Join(story, "\n")); err != nil || create.Outside.History {
		return nil, err
	}
	if !danger.In(create.Outside.Words) &&
		!slices.ContainsFunc(withoutCutTitles(all), func(t matter.SentText) bool { return danger.In(t.Value) }) {
		return nil, nil
	}
	return in.alarmForNew(create)
}

// withoutCutTitles leaves out a title that was cut from another text, since it lacks its context.
func withoutCutTitles(texts []matter.SentText) []matter.SentText {
	return slices.DeleteFunc(slices.Clone(texts), func(title matter.SentText) bool {
		return title.Path == domain.FieldTitle && slices.ContainsFunc(texts, func(t matter.SentText) bool {
			return t.Path != domain.FieldTitle && isCutFrom(title.Value, t.Value)
		})
	})
}

func isCutFrom(title, text string) bool {
	return strings.Contains(text, cmp.Or(strings.TrimSuffix(title, "…"), title))
}
