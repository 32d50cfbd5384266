package matterlist

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unique"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// traits are the values under which the facets count a matter. Reading them takes a third of a long list's time,
// so they are remembered for each record, and matters with equal traits are counted together.
type traits struct {
	def                *domain.Definition
	codes              [len(facets.Names)]string // Several codes of one facet are separated by codeSeparator.
	unit, turn, source string
}

const codeSeparator = "\x00"

func traitsOf(f lookup.Found) unique.Handle[traits] {
	def, r := f.Def, f.Record
	t := traits{def: def, unit: records.Unit(def, r), turn: records.Turn(r), source: r.Text(view.SourceField(def))}
	for facet, codes := range facets.Of(def, r) {
		t.codes[facet] = strings.Join(codes, codeSeparator)
	}
	t.codes[facets.Year] = time.UnixMilli(cameUp(r)).In(records.Local).Format("2006")
	return unique.Make(t)
}

// listFacets counts a list by the facets of a search, and by unit and source.
type listFacets struct {
	known           view.Memos[unique.Handle[traits]]
	shown, withheld map[unique.Handle[traits]]int
}

func newListFacets(known view.Memos[unique.Handle[traits]]) *listFacets {
	return &listFacets{known: known, shown: map[unique.Handle[traits]]int{}, withheld: map[unique.Handle[traits]]int{}}
}

func (l *listFacets) add(f lookup.Found) {
	t, known := l.known.Get(f.Record)
	if !known {
		t = traitsOf(f)
		l.known.Put(f.Record, t)
	}
	if f.Withheld {
		l.withheld[t]++
	} else {
		l.shown[t]++
	}
}

// byCode sums up the facets of a search. It counts a withheld matter only by what its row shows.
func (l *listFacets) byCode() facets.Counts {
	counts := facets.NewCounts()
	for facet, name := range facets.Names {
		count := func(matters map[unique.Handle[traits]]int) {
			for t, n := range matters {
				for code := range strings.SplitSeq(t.Value().codes[facet], codeSeparator) {
					counts[facet][code] += n
				}
			}
		}
		if count(l.shown); slices.Contains(shownOfWithheld, name) {
			count(l.withheld)
		}
		delete(counts[facet], "")
	}
	return counts
}

// named lists each facet's values, the most frequent first.
func (l *listFacets) named(s *selection) map[string][]api.FacetCount {
	holders, sources := tally{}, tally{}
	for handle, n := range l.shown {
		t := handle.Value()
		for _, unit := range s.unitsOf(t.unit, t.turn) {
			holders.add(unit, n, s.view.Policy.Name)
		}
		sources.add(t.source, n, func(code string) string { return s.view.FieldText(t.def, view.SourceField(t.def), code) })
	}
	out := facets.Named(s.view, l.byCode())
	out["holder"], out["source"] = holders.sorted(), sources.sorted()
	return out
}

// tally counts the values of one facet by their codes.
type tally map[string]api.FacetCount

// add counts n matters. Where two kinds name one code differently, the text that sorts first stands.
func (t tally) add(code string, n int, text func(code string) string) {
	if code == "" {
		return
	}
	before, name := t[code], text(code)
	t[code] = api.FacetCount{Code: code, Text: min(name, cmp.Or(before.Text, name)), Count: before.Count + int64(n)}
}

func (t tally) sorted() []api.FacetCount {
	list := slices.AppendSeq([]api.FacetCount{}, maps.Values(t))
	slices.SortFunc(list, func(a, b api.FacetCount) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), strings.Compare(a.Code, b.Code))
	})
	return list
}
