package view

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// ExportTitle releases the title of a row for a file, once its matter is accepted. Before that, it returns only one that the desk
// worded itself. The desk's wording of a withheld report replaces the title, which may have been cut from the reporter's words.
func ExportTitle(v *Viewer, f lookup.Found, title string) (none released.Text[released.Export], err error) {
	const longest = 60
	wording, err := v.Box.Protection.WordingOf(f.Record)
	if err != nil {
		return none, err
	}
	if wording.Note != nil && f.Sight >= domain.SightText {
		title = wording.Text.FirstLine().Cut(longest).String()
	} else if !released.Accepted(f.Def, f.Record) {
		wasCut, err := v.cutFromDescription(f, title)
		if err != nil || wasCut || !slices.Contains(route.Desk.Who, f.Record.Author().Role) {
			return none, err
		}
	}
	title, err = WithoutPeople(v, title, f.Record)
	return released.Confirmed[released.Export](title), err
}

// cutFromDescription reports whether a title only repeats a part of what was reported.
func (v *Viewer) cutFromDescription(f lookup.Found, title string) (bool, error) {
	for _, path := range []string{"content", "facts"} {
		if title != "" && f.Record.Has(path) {
			description, err := v.Plain(f.Def, f.Record, path)
			return strings.Contains(description, strings.TrimSuffix(title, "…")), err
		}
	}
	return false, nil
}

// WithoutPeople masks the people of some matters, and all personal numbers, in words that are confirmed.
func WithoutPeople(v *Viewer, text string, matters ...*domain.Record) (string, error) {
	if start, cut := strings.CutSuffix(text, "…"); cut { // A number that was cut off would not be recognised.
		text = strings.TrimRight(start, "0123456789０１２３４５６７８９ -") + "…"
	}
	err := MaskPeople(v, matters, &text)
	return domain.MaskText(text), err
}
