package outward

import (
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/protection"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Outgoing is all that leaves a matter in words: the desk's wording and the checked answer.
type Outgoing[A released.Audience] struct {
	protection.Words[A]
	Answer released.Text[A]
	Told   Told
}

// Outgoing releases a matter for an audience that did not report it. Messages, links, platforms, keys and exports have no other words.
func (rd Reader) Outgoing[A released.Audience](def *domain.Definition, r *domain.Record) (out Outgoing[A], err error) {
	if released.Withheld(def, r) {
		return out, nil
	}
	if out.Words, err = rd.app.Records.Protection.Outgoing[A](def, r); err != nil {
		return out, err
	}
	result, stands := status.ResultOf(def, r)
	if out.Told, err = rd.Read(def, r); err != nil || !out.Told.Done() || stands && !result.Checked {
		return out, err
	}
	if out.Told.Final == nil {
		out.Answer = released.Coded[A](Outcome(def, out.Told.Ending.To))
		return out, nil
	}
	answer, err := rd.answerForOthers(r, out.Told.Final)
	out.Answer = released.Confirmed[A](answer)
	return out, err
}

// OpenFor is Open for a person's form. It is empty for a text that is kept from them.
func (rd Reader) OpenFor(v *view.Viewer, t *Text) (string, error) {
	if t != nil && t.Sealed() {
		if shown, err := v.OpenOrErased(t.Of, *t.sealed); shown == "" || err != nil {
			return "", err
		}
	}
	return rd.Open(t)
}

// answerForOthers returns an answer without names and numbers, since it was written for those who reported and may address them.
func (rd Reader) answerForOthers(r *domain.Record, answer *Text) (string, error) {
	p := rd.app.Node.Policy()
	if def, _ := p.Definition(answer.Of.Definition); released.Withheld(def, answer.Of) {
		return "", nil
	}
	words, err := rd.Open(answer)
	if err != nil {
		return "", err
	}
	relatives, err := rd.app.Records.Relatives(r)
	if err != nil {
		return "", err
	}
	for _, matter := range append(relatives, r) {
		if def, known := p.Definition(matter.Definition); known {
			if words, err = rd.app.Records.Protection.Anonymise(def, matter, words, "当事人", func(string) bool { return true }); err != nil {
				return "", err
			}
		}
	}
	return rd.app.Records.Protection.WithoutReporter(r, words)
}

// Exported is Outgoing for a file that a person takes along. It has no more than their page, and no title unless the centre gave one.
// A title that the centre typed, corrected or imported counts as its wording.
func (rd Reader) Exported(v *view.Viewer, f lookup.Found) (out Outgoing[released.Export], err error) {
	if f.Sight < domain.SightText || v.Caller.Away || released.Withheld(f.Def, f.Record) {
		return out, nil
	}
	if out, err = rd.Outgoing[released.Export](f.Def, f.Record); err != nil {
		return out, err
	}
	if final := out.Told.Final; final != nil && final.Sealed() {
		def, _ := v.Policy.Definition(final.Of.Definition) // The reader has found it.
		shown, err := v.OpenOrErased(final.Of, *final.sealed)
		if err != nil {
			return out, err
		}
		if shown == "" || v.See(def, final.Of).Sight < domain.SightText {
			out.Answer = released.Text[released.Export]{}
		}
	}
	if !out.Worded {
		out.Title, err = rd.titleOfCentre(v, f)
	}
	return out, err
}

// titleOfCentre is empty for a title that a form took from the caller's story or from another matter.
func (rd Reader) titleOfCentre(v *view.Viewer, f lookup.Found) (none released.Text[released.Export], err error) {
	r := f.Record
	e, written := records.LastChange(r, domain.FieldTitle)
	if !written || !protection.ByCentre(r, e) || !v.Access(r).ReadsWords() {
		return none, nil
	}
	title, err := v.Plain(f.Def, r, domain.FieldTitle)
	if err != nil {
		return none, err
	}
	if e.Effect == domain.Create && r.Import == "" {
		if _, continues := SourceOf(r); continues {
			return none, nil
		}
		if cut, err := isCutFromStory(v, f, title); cut || err != nil {
			return none, err
		}
	}
	if title, err = rd.app.Records.Protection.WithoutReporter(r, title); err != nil {
		return none, err
	}
	title, err = view.WithoutPeople(v, title, r)
	return released.Confirmed[released.Export](title), err
}

func isCutFromStory(v *view.Viewer, f lookup.Found, title string) (bool, error) {
	const shortest = 6 // characters; fewer are ordinary words such as 路灯不亮
	for _, field := range f.Def.Fields {
		if records.IsStory(field.Key) && utf8.RuneCountInString(title) >= shortest {
			story, err := v.Plain(f.Def, f.Record, field.Key)
			return strings.Contains(story, strings.TrimSuffix(title, "…")), err
		}
	}
	return false, nil
}
