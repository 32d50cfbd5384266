package papers

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// asOf returns a viewer that prints the names of an entry's day.
func (v *viewer) asOf(e domain.Entry) *viewer {
	then := *v
	then.view = view.AsOf(v.view, e)
	return &then
}

// asEnded returns the viewer for a matter's cover and forms, which keep the names of the day on which it ended.
// A mediation case ends with its outcome.
func (v *viewer) asEnded(f lookup.Found) *viewer {
	then := v
	for _, e := range slices.Backward(records.StandingSteps(f.Record)) {
		if phase := status.PhaseOf(f.Def, e.To); !phase.Final() && (f.Def.ID != records.KindMediation || !phase.Over()) {
			break
		}
		then = v.asOf(e)
	}
	return then
}

// ofCase fills the letters of a mediation case that an id names. An id without a number means the newest of each item.
func (v *viewer) ofCase(f lookup.Found, id string) (out []printing.Form, err error) {
	if f.Def.ID != records.KindMediation {
		return nil, nil
	}
	for _, l := range letters.Of(v.view.Policy, f.Def, f.Record) {
		if l.ID != id && (l.Paper != id || !l.Newest) {
			continue
		}
		if l.Edition == nil {
			return v.letter(f, l.ID)
		}
		form, err := v.edition(f, l)
		if err != nil {
			return nil, err
		}
		out = append(out, form)
	}
	return out, nil
}

// edition fills one wording of a document.
func (v *viewer) edition(f lookup.Found, l letters.Letter) (printing.Form, error) {
	e, givenUp := l.Edition, !status.AwaitsOutcome(f.Record.State) && !l.IsDraftCorrection()
	filling := v.asOf(l.Entry)
	if e.Unsigned {
		filling = v.asEnded(f)
	}
	f.Record = l.Record
	form, err := filling.form(f, l.Template, l.Path(), false)
	form.Draft = e.Unsigned && e.Agreement > 0 && givenUp
	if e.Corrects && e.Agreement == 0 {
		form.Number += "（第" + records.Itoa(int64(l.N)) + "份）"
	}
	if e.Follows != "" {
		text := "本协议是各方在“" + e.Follows + "”协议之后重新达成的，两者不一致的，以本协议为准。"
		if e.Corrects {
			text = "本协议是对“" + e.Follows + "”协议的更正，两者不一致的，以本协议为准。"
		}
		at := slices.IndexFunc(form.Blocks, func(b printing.Block) bool { return b.Kind == "sign" })
		form.Blocks = slices.Insert(form.Blocks, max(0, at), printing.Block{Kind: "text", Text: text})
	}
	return form, err
}

// inDossier fills all papers of one type of document that belong in the dossier, and gives each its line in the contents.
func (v *viewer) inDossier(f lookup.Found, doc domain.DocumentType) (forms []printing.Form, titles []string, err error) {
	for _, l := range v.noticesBefore(f, doc) {
		notice, err := v.letter(f, l.ID)
		if err != nil {
			return nil, nil, err
		}
		forms, titles = append(forms, notice[0]), append(titles, l.Title.ZH)
	}
	for _, l := range v.editionsOf(f, doc.ID) {
		form, err := v.edition(f, l)
		if err != nil {
			return nil, nil, err
		}
		title := form.Title
		if l.Standing.ZH != "" {
			title += "（" + l.Standing.ZH + "）"
		}
		forms, titles = append(forms, form), append(titles, title)
	}
	if f.Def.ID == records.KindMediation && !f.Record.Erased || !hasPaper(f.Record, doc) {
		return forms, titles, nil
	}
	forms, err = v.sheets(f, doc.ID)
	for _, form := range forms {
		titles = append(titles, form.Title)
	}
	return forms, titles, err
}

// noticesBefore returns the letters without a document that stand before one in the dossier. They join it with the outcome,
// so that they are not printed again for signing.
func (v *viewer) noticesBefore(f lookup.Found, doc domain.DocumentType) []letters.Letter {
	if doc.ID != "rights_notice" || status.AwaitsOutcome(f.Record.State) {
		return nil
	}
	return slices.DeleteFunc(letters.Of(v.view.Policy, f.Def, f.Record), func(l letters.Letter) bool { return l.Edition != nil })
}

// remarkOn says in the contents which of several agreements is in force, and how many scans there are.
func remarkOn(editions []letters.Letter, scans int) string {
	var parts []string
	for _, l := range editions {
		if l.Edition.Agreement > 0 && (len(editions) > 1 || l.Edition.Unsigned) {
			parts = append(parts, "第"+records.Itoa(int64(l.N))+"份"+l.Standing.ZH)
		}
	}
	if scans > 0 {
		parts = append(parts, "含扫描件 "+records.Itoa(int64(scans))+" 份")
	}
	return strings.Join(parts, "；")
}

func (v *viewer) editionsOf(f lookup.Found, document string) []letters.Letter {
	if !slices.ContainsFunc(f.Record.Documents, func(d domain.Document) bool { return d.Type == document }) {
		return nil
	}
	return slices.DeleteFunc(letters.Of(v.view.Policy, f.Def, f.Record), func(l letters.Letter) bool {
		return l.Paper != document || l.Edition == nil || l.IsDraftCorrection()
	})
}
