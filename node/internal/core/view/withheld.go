package view

import (
	"bytes"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
)

// Somebody from whom a reporter is withheld reads the desk's wording in place of all that the reporter sent.

type unitText = released.Text[released.Unit]

const longestTitle = 40 // characters

// withholds reports whether the viewer gets nothing of a field, because it names a withheld reporter or has their words.
// The title and the story are not among these fields, since the wording stands in for them.
func (v *Viewer) withholds(def *domain.Definition, r *domain.Record, path string) bool {
	switch {
	case !v.Policy.WithholdsReporter(v.Caller, r) || path == domain.FieldTitle || records.IsStory(path):
		return false
	case path == lookup.FieldPlace || path == "point/exact":
		return lookup.IsReportedField(def, r, path) && v.Box.Lookup.EmergencyToAttend(v.Policy, v.Caller, r) == nil
	}
	return lookup.IdentifiesReporter(def, r, path) || lookup.IsReportedField(def, r, path) && !v.lacksPlace(r)
}

func (v *Viewer) lacksPlace(r *domain.Record) bool {
	return v.Box.Lookup.LacksPlace(v.Policy, v.Caller, r)
}

// FilesFor returns a record's attachments as they were attached, without those that a withheld reporter sent.
func (v *Viewer) FilesFor(r *domain.Record) (out []domain.File, err error) {
	for _, file := range records.FilesAsAttached(r) {
		withheld, err := v.Box.Lookup.WithholdsFile(v.Policy, v.Caller, r, file)
		if err != nil {
			return nil, err
		}
		if !withheld {
			out = append(out, file)
		}
	}
	return out, nil
}

// withoutReporter returns a decrypted value as the viewer may read it, if a reporter is withheld from them.
func (v *Viewer) withoutReporter(def *domain.Definition, r *domain.Record, f envelope.SealedField, text string) (string, error) {
	switch {
	case f.Path == domain.InNote:
		return v.noteWithoutReporter(r, f, text)
	case !v.Policy.WithholdsReporter(v.Caller, r):
		return text, nil
	case v.withholds(def, r, f.Path):
		return "", nil
	case !lookup.IsReportedField(def, r, f.Path): // Staff may have named the reporter.
		return v.Box.Lookup.ReplaceReporter(r, text)
	case f.Path != domain.FieldTitle && !records.IsStory(f.Path): // It leads to an emergency.
		return v.Box.Lookup.RedactButPlace(r, text)
	}
	w, err := v.Box.Lookup.WordingOf(r)
	switch {
	case err != nil:
		return "", err
	case v.lacksPlace(r):
		text, err = v.Box.Lookup.RedactButPlace(r, text)
		return v.besideWording(w, f.Path, text), err
	case f.Path == domain.FieldTitle:
		return v.titleForUnit(def, r, w).String(), nil
	}
	return v.storyForUnit(w).String(), nil
}

func (v *Viewer) noteWithoutReporter(r *domain.Record, f envelope.SealedField, text string) (string, error) {
	from := r
	if !v.Policy.WithholdsReporter(v.Caller, r) {
		if policy.KeepsReporter(v.Caller, r) {
			return text, nil
		}
		duplicate, err := v.Box.Lookup.CopiedFrom(r, text)
		if err != nil || duplicate == nil || !v.Policy.WithholdsReporter(v.Caller, duplicate) {
			return text, err
		}
		from = duplicate
	}
	e := lookup.EntryWith(r, f)
	if e == nil || !lookup.IsReportedNote(e) && !lookup.IsWording(r, e) {
		return v.Box.Lookup.ReplaceReporter(from, text)
	}
	w, err := v.Box.Lookup.WordingOf(r)
	switch {
	case err != nil || marks.Of(*e) == marks.Reporter:
		return "", err
	case w.Note != nil && w.Note.Op == e.Op:
		return w.Text.String(), nil
	case lookup.IsReportedNote(e) && v.lacksPlace(r):
		return v.Box.Lookup.RedactButPlace(from, text)
	case w.Covers(e): // This includes an earlier wording, which may have been corrected because it said too much.
		return released.Say[released.Unit](v.Lang, "（见值班室最新的转述）", "(See the desk's latest wording.)").String(), nil
	}
	return released.Say[released.Unit](v.Lang, "（有补充，值班室还没有转述）", "(Something was added. The desk has not worded it yet.)").String(), nil
}

func (v *Viewer) titleForUnit(def *domain.Definition, r *domain.Record, w lookup.Wording) unitText {
	if w.Note != nil {
		return w.Text.FirstLine().Cut(longestTitle)
	}
	subject := released.Field[released.Unit](v, def, r, def.Search.Type)
	return released.Join(" ", subject, released.Say[released.Unit](v.Lang, "（待值班室转述）", "(not worded yet)"))
}

func (v *Viewer) storyForUnit(w lookup.Wording) unitText {
	if w.Note != nil {
		return w.Text
	}
	return released.Say[released.Unit](v.Lang, "来件原文由值班室保管，值班室还没有转述。着急的请打电话问。",
		"The desk keeps the report and has not worded it yet. Call there if it cannot wait.")
}

// besideWording keeps the reporter's words about an emergency without a place, because the wording may have left the place out.
func (v *Viewer) besideWording(w lookup.Wording, path, said string) string {
	switch {
	case w.Note == nil:
		return said
	case strings.Contains(w.Text.String(), said) && path != domain.FieldTitle:
		return w.Text.String()
	case path != domain.FieldTitle:
		return w.Text.String() + v.Say("\n来件原文：", "\nAs reported: ") + said
	}
	title := w.Text.FirstLine().Cut(longestTitle).String()
	if strings.Contains(w.Text.String(), strings.TrimSuffix(said, "…")) {
		return title
	}
	return title + " · " + said
}

// storyInResponse returns what the viewer reads of a response's story, which it may have taken from a withheld report.
func (v *Viewer) storyInResponse(
	def *domain.Definition, response, report *domain.Record, f envelope.SealedField, text string,
) (string, error) {
	if !v.Policy.WithholdsReporter(v.Caller, report) || !isCarried(response, f) {
		return text, nil
	}
	w, err := v.Box.Lookup.WordingOf(report)
	if err == nil && !response.Has(lookup.FieldPlace) && (w.Note == nil || records.IsOpen(def, response)) {
		return v.besideWording(w, f.Path, text), nil // The copy is redacted already.
	}
	return v.storyForUnit(w).String(), err
}

// isCarried reports whether a value of a response is the one that it took from its event, and not one that somebody wrote later.
func isCarried(response *domain.Record, f envelope.SealedField) bool {
	values := response.Sealed
	for _, e := range slices.Backward(response.Steps) {
		if !slices.Contains(e.Changed, f.Path) {
			continue
		}
		if set := records.FullValue(values, f.Path); marks.Of(e) == marks.FactsCarried {
			return set != nil && bytes.Equal(set.Box, f.Box)
		}
		values = e.WasSealed
	}
	return false
}
