package search

import (
	"cmp"
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
)

// kindReference holds manuals, articles of law and answers.
const kindReference = "reference"

// libraryKinds are the registers that help with a case.
var libraryKinds = []string{"typical_case", kindReference}

const maxLibrary = 3 // of each register

// addLibrary adds entries of a register. Those for the dispute's own type need no word in common with it.
// Those for its group need some word, and those for no type need telling ones.
func (v *viewer) addLibrary(ctx context.Context, out *api.SimilarCases, l likeness, kind string) error {
	field, ok := l.def.FieldAt(l.def.Search.Type)
	dispute := ok && field.Table == matter.TableDispute // The codes of other tables look the same.
	text := v.FieldLabel(l.def, l.def.Search.Type, l.typ) + "\n" + l.text
	var found []lookup.Found
	err := v.eachLike(
		ctx,
		FinderLike{Text: text, Only: Facets{FacetKind: kind}, Prefer: Facets{FacetType: kind + "/" + l.typ}},
		func(f lookup.Found, shared func(a, b string) []string) (bool, error) {
			if !domain.IsShared(f.Def, f.Record) {
				return true, nil
			}
			said, err := v.caseText(f)
			typ := f.Record.Text(f.Def.Search.Type)
			if typ == "" && telling(distinctive(shared(text, said))) || typ != "" && dispute && groupOf(typ) == groupOf(l.typ) {
				found = append(found, f)
			}
			return len(found) < maxLibrary, err
		},
	)
	if err == nil && dispute {
		found, err = v.withOwnType(ctx, found, kind, l.typ)
	}
	if err != nil {
		return err
	}
	rows, err := v.Rows(found[:min(len(found), maxLibrary)])
	out.Library = append(out.Library, rows...)
	return err
}

// withOwnType adds the entries for a type of dispute. Its manuals stand first, then its other entries.
func (v *viewer) withOwnType(ctx context.Context, found []lookup.Found, kind, typ string) ([]lookup.Found, error) {
	only := Facets{FacetKind: kind, FacetType: kind + "/" + typ}
	hits, err := v.Box.Finder.Find(ctx, FinderQuery{Only: only, Scopes: v.scopes(), ByTime: true, Limit: likeCases})
	if err != nil {
		return nil, err
	}
	s := &searching{viewer: v, q: SearchQuery{Only: only}}
	for _, id := range hits.IDs {
		f, ok, err := s.visibleHit(id)
		if err != nil {
			return nil, err
		}
		if ok && f.Sight >= domain.SightText && domain.IsShared(f.Def, f.Record) &&
			!slices.ContainsFunc(found, func(other lookup.Found) bool { return other.Record.ID == f.Record.ID }) {
			found = append(found, f)
		}
	}
	rank := func(f lookup.Found) int {
		switch {
		case f.Record.Text(f.Def.Search.Type) != typ:
			return 2
		case f.Record.Text("class") != "manual":
			return 1
		}
		return 0
	}
	slices.SortStableFunc(found, func(x, y lookup.Found) int { return cmp.Compare(rank(x), rank(y)) })
	return found, nil
}
