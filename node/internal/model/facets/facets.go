// Package facets holds the properties by which a search and a list filter and count records, and names their values for people.
package facets

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Names are the facets in the order of their positions.
var Names = [...]string{"kind", "type", "town", "village", "year", "state", "outcome", "mediator", "typical"}

// Positions in Names, Values and Counts.
const (
	Kind = iota
	Type
	Town
	Village
	Year
	State
	Outcome
	Mediator
	Typical
)

// Values are those of one record.
type Values [len(Names)][]string

// Counts are the numbers of records by value, for each facet.
type Counts [len(Names)]map[string]int

// KindArchive stands for two kinds in a search: filed cases and digests. Their types and outcomes are counted together under it.
const KindArchive = "archive"

// Of gives what facets and filters read of a record. Codes of types
// and outcomes mean something within their kind only, so they are named with
// it.
func Of(def *domain.Definition, r *domain.Record) (out Values) {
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
	add(Kind, def.ID)
	within(Type, def.Search.Type)
	add(Town, r.Custodian)
	add(Village, r.Text(domain.FieldVillage))
	add(Year, FiledUnder(def, r).Format("2006"))
	add(State, status.State(r))
	within(Outcome, def.Search.Outcome)
	if def.Family == domain.FamilyMediation {
		out[Mediator] = r.List(domain.FieldAssigned)
	}
	if typical, _ := r.Open["typical"].(bool); typical {
		add(Typical, "yes")
	}
	return out
}

// NewCounts returns empty counts.
func NewCounts() (out Counts) {
	for i := range out {
		out[i] = map[string]int{}
	}
	return out
}

// Named names the values counted, the most frequent first.
func Named(v *view.Viewer, counts Counts) map[string][]api.FacetCount {
	out := map[string][]api.FacetCount{}
	for i, values := range counts {
		list := []api.FacetCount{}
		for code, n := range values {
			if text := facetText(v, i, code, counts[Kind]); text != "" {
				list = append(list, api.FacetCount{Code: code, Text: text, Count: int64(n)})
			}
		}
		slices.SortFunc(list, func(a, b api.FacetCount) int {
			return cmp.Or(cmp.Compare(b.Count, a.Count), v.Policy.Compare(a.Code, b.Code))
		})
		out[Names[i]] = list
	}
	return out
}

// facetText names a value. Kinds share the codes of states: the first of
// those found that has one names it.
func facetText(v *view.Viewer, facet int, code string, kinds map[string]int) string {
	switch facet {
	case Town, Village:
		return v.Policy.Name(code)
	case Year:
		return code
	case Mediator:
		return v.AccountName(code)
	case Typical:
		return v.Say("典型案例", "Typical cases")
	case State:
		for _, kind := range slices.Sorted(maps.Keys(kinds)) {
			if def, _, known := v.Policy.Kind(kind); known && v.StateTitle(def, code) != "" {
				return v.StateTitle(def, code)
			}
		}
		return ""
	}
	kind, value, _ := strings.Cut(code, "/")
	inArchive := kind == KindArchive
	if inArchive {
		kind = "mediation"
	}
	def, _, known := v.Policy.Kind(kind)
	if !known {
		return ""
	}
	switch facet {
	case Type:
		if inArchive {
			return v.FieldText(def, def.Search.Type, value)
		}
		return def.Title.In(v.Lang) + " · " + v.FieldText(def, def.Search.Type, value)
	case Outcome:
		return v.FieldText(def, def.Search.Outcome, value)
	}
	return def.Title.In(v.Lang)
}

// FiledUnder is the time by which a record is filed under a year. A digest knows only the month or year of its case,
// and an imported record goes by its own date.
func FiledUnder(def *domain.Definition, r *domain.Record) time.Time {
	if month, dated := records.DigestMonth(r); dated {
		return month
	}
	if year := r.Int("year"); def.ID == records.KindDigest && year > 0 {
		return time.Date(int(year), time.July, 1, 0, 0, 0, 0, records.Local)
	}
	return time.UnixMilli(cmp.Or(ledger.CameUp(r), r.CreatedAt)).In(records.Local)
}
