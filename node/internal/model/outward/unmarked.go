package outward

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Earlier releases write no marks. What their forms announced as leaving the office was really given, and stays.

// readUnmarked finds the words that a step without a mark gave to outsiders, if any.
func (t *Text) readUnmarked(def *domain.Definition, step *domain.Step) {
	r := t.Of
	at := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == t.Entry.Op })
	if at < 0 || !WasAnnounced(def, r, t.Occasion) || !hadReader(def, r, at) {
		return
	}
	switch input := AddressedInput(def, step, t.Occasion); input {
	case "":
		t.fixed = Outcome(def, step.To)
	case "note":
		t.sealed = records.FullValue(t.Entry.Sealed, domain.InNote)
	default:
		t.sealed = valueGiven(r, at, input)
	}
}

// hadReader reports whether somebody followed a matter when one of its steps was taken.
func hadReader(def *domain.Definition, r *domain.Record, at int) bool {
	if def.ID == KindHazard {
		return true
	}
	return records.IsTicket(r) || at > 0 && records.OpenAfter(r, r.Steps, at-1, "followed") == true
}

// valueGiven returns a field as a step left it, with the corrections that earlier releases passed on.
func valueGiven(r *domain.Record, at int, path string) *envelope.SealedField {
	for _, e := range r.Steps[at+1:] {
		if slices.Contains(e.Changed, path) && (e.To != "" && e.To != e.From || marks.AnswerOf(e).State != "") {
			return records.FullValue(e.WasSealed, path)
		}
	}
	return records.FullValue(r.Sealed, path)
}

// UnmarkedResult returns the result that an earlier release recorded, or nil. It also answered the tickets merged into the matter.
func UnmarkedResult(def *domain.Definition, r *domain.Record) *Text {
	told := Own(def, r)
	if told.Ending == nil || marks.AnswerOf(*told.Ending).State != "" {
		return nil
	}
	if told.Final != nil && told.Final.State == "" {
		return told.Final
	}
	at := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return e.Op == told.Ending.Op })
	return &Text{Of: r, Entry: *told.Ending, Occasion: End, sealed: valueGiven(r, at, ResultField(def))}
}
