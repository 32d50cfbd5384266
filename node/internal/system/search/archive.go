package search

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// The archive is searched in two ways, and neither shows a name. Mediators search the digests that townships share.
// The county's box holds the cases themselves, and shows the digest of each hit that its reader has not borrowed.

func isDigest(def *domain.Definition) bool { return def.ID == records.KindDigest }

// scopes are the caller's own with the archive: at the county its cases, and elsewhere the digests.
func (s *searching) scopes() [3]domain.Scope {
	if s.searchesCases() {
		return s.scopesWith(status.ArchiveScope(s.Policy.MemberTenants()))
	}
	return s.alikeScopes()
}

func (s *searching) searchesCases() bool {
	return s.archive && s.IsArchivist() && s.q.Only[facets.Kind] != records.KindDigest
}

// alikeScopes have the digests at the county too. Its index knows the names in a case, so a typed name would lift that case to the top.
func (s *searching) alikeScopes() [3]domain.Scope {
	if !s.archive || len(s.words) == 0 && s.q.Only[facets.Kind] == "" {
		return s.viewer.scopes()
	}
	var terms []string
	for _, tenant := range s.Policy.MemberTenants() {
		terms = append(terms, records.DigestTerm(tenant))
	}
	return s.scopesWith(domain.Scope{{terms}})
}

func (s *searching) scopesWith(archive domain.Scope) [3]domain.Scope {
	out := s.viewer.scopes()
	out[0], out[1] = append(out[0], archive...), append(out[1], archive...)
	return out
}

// repeatsOwnCase reports whether a hit is the digest of a case that the caller may read, or that is listed already.
// Such a digest is listed only if digests are asked for.
func (s *searching) repeatsOwnCase(f lookup.Found) (bool, error) {
	if !isDigest(f.Def) || s.asked.Only[facets.Kind] == records.KindDigest {
		return false, nil
	}
	id, _ := records.Origin(f.Record)
	if slices.Contains(s.listed, id.String()) {
		return true, nil
	}
	own, err := s.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return false, nil
	}
	return err == nil && own.Sight >= domain.SightText, err
}

const (
	kindMediation = "mediation"
	stateFiled    = "archived"
)

// indexedValues returns the values of a record under its own kind and, if it belongs there, under facets.KindArchive.
func indexedValues(def *domain.Definition, r *domain.Record) facets.Values {
	out := facets.Of(def, r)
	if isDigest(def) || def.ID == kindMediation && r.State == stateFiled {
		for _, facet := range []int{facets.Kind, facets.Type, facets.Outcome} {
			for _, value := range out[facet] {
				out[facet] = append(out[facet], facets.KindArchive+strings.TrimPrefix(value, def.ID))
			}
		}
	}
	return out
}

// shownCounts leaves each hit counted once: under facets.KindArchive if that was asked for, and otherwise under its own kind.
func (s *searching) shownCounts(counts facets.Counts) facets.Counts {
	delete(counts[facets.Kind], facets.KindArchive)
	for _, facet := range []int{facets.Type, facets.Outcome} {
		maps.DeleteFunc(counts[facet], func(value string, _ int) bool {
			return strings.HasPrefix(value, facets.KindArchive+"/") != (s.q.Only[facets.Kind] == facets.KindArchive)
		})
	}
	return counts
}

// addDigest gives a case that the caller has not borrowed the text of its digest. Only that text can match,
// so a search for a name does not tell in which case it stands.
func (s *searching) addDigest(m *match) error {
	if !s.archive || m.Sight != domain.SightSummary || !s.Lends(m.Def, m.Record) {
		return nil
	}
	digest, err := s.Digest(m.Def, m.Record)
	if err != nil || digest.Title == "" || digest.WithheldBy != "" {
		return err
	}
	text := view.ReleasedDigest(s.Viewer, m.Def, m.Record, digest)
	m.title = text.Title.String()
	m.passages = append(m.passages,
		view.Passage{Class: domain.SightText, Title: s.Say("案件名称", "Case"), Text: text.Title.String()},
		view.Passage{Class: domain.SightText, Title: s.Say("纠纷事实", "Facts"), Text: text.Facts.String()},
		view.Passage{Class: domain.SightText, Title: s.Say("协议内容", "Terms"), Text: text.Terms.String()})
	return nil
}

// describeCase adds to a hit what the archive's table shows of a case or its digest.
func (s *searching) describeCase(m match, hit *api.SearchHit) {
	switch {
	case isDigest(m.Def):
		hit.Row.CreatedAt = facets.FiledUnder(m.Def, m.Record).UnixMilli()
	case m.Def.Family == domain.FamilyMediation:
		hit.Committee = s.Policy.Name(m.Record.Text(domain.FieldCommittee))
	default:
		return
	}
	hit.Outcome = s.FieldText(m.Def, m.Def.Search.Outcome, m.Record.Text(m.Def.Search.Outcome))
	if m.title != "" {
		hit.Row.Title = m.title
	}
}

func countFacets(into facets.Counts, m match) {
	for i, values := range indexedValues(m.Def, m.Record) {
		for _, value := range values {
			into[i][value]++
		}
	}
}
