package search

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
)

// valuesOf gives what facets and filters read of a record. Codes of types
// and outcomes mean something within their kind only, so they are named with
// it.
func valuesOf(def *domain.Definition, r *domain.Record) (out FacetValues) {
	add := func(facet int, value string) {
		if value != "" {
			out[facet] = append(out[facet], value)
		}
	}
	within := func(facet int, field string) {
		if code := r.Text(field); code != "" {
			add(facet, def.ID+"/"+code)
		}
	}
	add(FacetKind, def.ID)
	within(FacetType, def.Search.Type)
	add(FacetTown, r.Custodian)
	add(FacetVillage, r.Text(domain.FieldVillage))
	add(FacetYear, filedUnder(def, r).Format("2006"))
	add(FacetState, r.State)
	within(FacetOutcome, def.Search.Outcome)
	if def.Family == domain.FamilyMediation {
		out[FacetMediator] = r.List(domain.FieldAssigned)
	}
	if typical, _ := r.Open[fieldTypical].(bool); typical {
		add(FacetTypical, isTypical)
	}
	return out
}

func newFacetCounts() (out FacetCounts) {
	for i := range out {
		out[i] = map[string]int{}
	}
	return out
}

func countFacets(into FacetCounts, m match) {
	for i, values := range indexedValues(m.Def, m.Record) {
		for _, value := range values {
			into[i][value]++
		}
	}
}

// facets names the values counted, the most frequent first.
func (v *viewer) facets(counts FacetCounts) map[string][]api.FacetCount {
	out := map[string][]api.FacetCount{}
	for i, values := range counts {
		list := []api.FacetCount{}
		for code, n := range values {
			if text := v.facetText(i, code, counts[FacetKind]); text != "" {
				list = append(list, api.FacetCount{Code: code, Text: text, Count: int64(n)})
			}
		}
		slices.SortFunc(list, func(a, b api.FacetCount) int {
			return cmp.Or(cmp.Compare(b.Count, a.Count), strings.Compare(a.Code, b.Code))
		})
		out[FacetNames[i]] = list
	}
	return out
}

// facetText names a value. Kinds share the codes of states: the first of
// those found that has one names it.
func (v *viewer) facetText(facet int, code string, kinds map[string]int) string {
	switch facet {
	case FacetTown, FacetVillage:
		return v.Policy.Name(code)
	case FacetYear:
		return code
	case FacetMediator:
		return v.AccountName(code)
	case FacetTypical:
		return v.Say("典型案例", "Typical cases")
	case FacetState:
		for _, kind := range slices.Sorted(maps.Keys(kinds)) {
			if def, _, known := v.Policy.Kind(kind); known && v.StateTitle(def, code) != "" {
				return v.StateTitle(def, code)
			}
		}
		return ""
	}
	kind, value, _ := strings.Cut(code, "/")
	inArchive := kind == kindArchive
	if inArchive {
		kind = kindMediation
	}
	def, _, known := v.Policy.Kind(kind)
	if !known {
		return ""
	}
	switch facet {
	case FacetType:
		if inArchive {
			return v.FieldLabel(def, def.Search.Type, value)
		}
		return def.Title.In(v.Lang) + " · " + v.FieldLabel(def, def.Search.Type, value)
	case FacetOutcome:
		return v.FieldLabel(def, def.Search.Outcome, value)
	}
	return def.Title.In(v.Lang)
}
