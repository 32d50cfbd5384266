package matterlist

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unique"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// traits are the values under which the facets count a matter. Reading them takes a third of a long list's time,
// so they are remembered for each record, and matters with equal traits are counted together.
type traits struct {
	def                *domain.Definition
	codes              [len(facets.Names)]string // Several codes of one facet are separated by codeSeparator.
	unit, turn, source string
	topic              string
}

const codeSeparator = "\x00"

func traitsOf(f lookup.Found, topic string) unique.Handle[traits] {
	def, r := f.Def, f.Record
	t := traits{def: def, unit: status.Unit(def, r), turn: status.Turn(r), source: r.Text(view.SourceField(def)), topic: topic}
	for facet, codes := range facets.Of(def, r) {
		t.codes[facet] = strings.Join(codes, codeSeparator)
	}
	t.codes[facets.Year] = time.UnixMilli(cameUp(r)).In(records.Local).Format("2006")
	return unique.Make(t)
}

// listFacets counts a list by the facets of a search, and by unit, source and topic.
type listFacets struct {
	known           view.Memos[unique.Handle[traits]]
	shown, withheld map[unique.Handle[traits]]int
}

func newListFacets(known view.Memos[unique.Handle[traits]]) *listFacets {
	return &listFacets{known: known, shown: map[unique.Handle[traits]]int{}, withheld: map[unique.Handle[traits]]int{}}
}

func (l *listFacets) add(v *view.Viewer, f lookup.Found) error {
	t, known := l.known.Get(f.Record)
	if !known {
		code, err := v.Topic(f)
		if err != nil {
			return err
		}
		t = traitsOf(f, code)
		l.known.Put(f.Record, t)
	}
	if f.Withheld {
		l.withheld[t]++
	} else {
		l.shown[t]++
	}
	return nil
}

// byCode sums up the facets of a search. It counts a withheld matter only by what its row shows.
func (l *listFacets) byCode() facets.Counts {
	counts := facets.NewCounts()
	count := func(t traits, n int, withheld bool) {
		for facet, codes := range t.codes {
			if codes == "" || withheld && !slices.Contains(shownOfWithheld, facets.Names[facet]) {
				continue
			}
			for code := range strings.SplitSeq(codes, codeSeparator) {
				counts[facet][code] += n
			}
		}
	}
	for t, n := range l.shown {
		count(t.Value(), n, false)
	}
	for t, n := range l.withheld {
		count(t.Value(), n, true)
	}
	return counts
}

// named lists each facet's values, the most frequent first.
func (l *listFacets) named(s *selection) map[string][]api.FacetCount {
	v := s.view
	type coded struct {
		def  *domain.Definition
		code string
	}
	byUnit, byTopic, bySource, byState := map[[2]string]int{}, map[string]int{}, map[coded]int{}, map[coded]int{}
	for handle, n := range l.shown {
		t := handle.Value()
		byUnit[[2]string{t.unit, t.turn}] += n
		byTopic[t.topic] += n
		bySource[coded{t.def, t.source}] += n
		byState[coded{t.def, t.codes[facets.State]}] += n
	}
	for handle, n := range l.withheld {
		byState[coded{handle.Value().def, handle.Value().codes[facets.State]}] += n
	}
	holders, sources, states, topics := tally{}, tally{}, tally{}, tally{}
	for of, n := range byUnit {
		for _, unit := range s.unitsOf(of[0], of[1]) {
			holders.add(unit, n, v.Policy.Name(unit), "")
		}
	}
	for code, n := range byTopic {
		topics.add(code, n, v.Label(topic.Table, code), "")
	}
	for of, n := range bySource {
		sources.add(of.code, n, v.FieldText(of.def, view.SourceField(of.def), of.code), of.def.Title.In(v.Lang))
	}
	for of, n := range byState {
		states.add(of.code, n, v.StateTitle(of.def, of.code), of.def.Title.In(v.Lang))
	}
	out := facets.Named(v, l.byCode())
	out["holder"], out["source"], out["state"] = holders.sorted(v), sources.sorted(v), states.sorted(v)
	out[topic.Table] = topics.sorted(v)
	return out
}

// tally counts the values of one facet by their codes. Kinds may name one code differently, or use one word for different codes.
type tally map[string]tallied

type tallied struct {
	count        int64
	texts, kinds []string
}

// add counts n matters of a kind. The kind is empty for a value that all kinds share.
func (t tally) add(code string, n int, text, kind string) {
	if code == "" {
		return
	}
	with := func(sorted []string, s string) []string {
		if at, found := slices.BinarySearch(sorted, s); !found && s != "" {
			return slices.Insert(sorted, at, s)
		}
		return sorted
	}
	before := t[code]
	t[code] = tallied{count: before.count + int64(n), texts: with(before.texts, text), kinds: with(before.kinds, kind)}
}

// sorted names each value by every word that its rows show. One that shares a word with another value also names its kinds.
func (t tally) sorted(v *view.Viewer) []api.FacetCount {
	uses := map[string]int{}
	for _, value := range t {
		for _, text := range value.texts {
			uses[text]++
		}
	}
	list := []api.FacetCount{}
	for code, value := range t {
		text := strings.Join(value.texts, " / ")
		if len(value.kinds) > 0 && slices.ContainsFunc(value.texts, func(text string) bool { return uses[text] > 1 }) {
			text += v.Say("（"+strings.Join(value.kinds, "、")+"）", " ("+strings.Join(value.kinds, ", ")+")")
		}
		list = append(list, api.FacetCount{Code: code, Text: text, Count: value.count})
	}
	slices.SortFunc(list, func(a, b api.FacetCount) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), v.Policy.Compare(a.Code, b.Code))
	})
	return list
}
