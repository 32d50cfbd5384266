package search

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/likeness"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// Similar cases (类案): how matters like this one have ended; beside them
// typical cases of its type, and guidance that concerns it.
const (
	maxCases   = 5
	maxGuides  = 3
	likeCases  = 100 // of which many are not over yet
	leastRunes = 8   // a shorter text resembles everything
)

// Matters are alike by so many words, or by one of so many characters.
const (
	leastShared = 2
	longShared  = 4
)

// Guidance (统一处置意见) is a class of notices.
const (
	kindNotice     = "notice"
	classGuidance  = kindNotice + "/guidance"
	stateCancelled = "cancelled"
)

// SimilarCases lists ended matters like one that exists.
func (b *Search) SimilarCases(ctx context.Context, c policy.Caller, id envelope.RecordID) (out api.SimilarCases, err error) {
	v := b.viewer(c)
	f, err := v.Read(id)
	if err != nil {
		return out, err
	}
	texts, err := v.fieldTexts(f)
	if err != nil {
		return out, err
	}
	l := texts.likened(f.Def, id.String())
	if out, err = v.cases(ctx, l); err != nil || !v.compares(f.Def) || l.Type == "" {
		return out, err
	}
	library, err := v.library(ctx, l)
	out.Type, out.Library = l.narrowType(), append(out.Library, library...)
	return out, err
}

// caseText joins the case texts of a record that the viewer may read.
func (v *viewer) caseText(f lookup.Found) (string, error) {
	passages, _, err := v.passages(f)
	var parts []string
	for _, p := range passages {
		if p.Class == domain.SightText {
			parts = append(parts, p.Text)
		}
	}
	return strings.Join(parts, "\n"), err
}

// likened is the matter that others are compared with.
type likened struct {
	likeness.Case
	def  *domain.Definition
	self string
}

func (l likened) text() string { return l.Title + "。" + l.Facts }

// compares reports whether matters of a kind have similar cases.
func (v *viewer) compares(def *domain.Definition) bool {
	return v.Box.Finder != nil && def.Search.Outcome != ""
}

// cases lists the precedents of a matter, and the guidance on it.
func (v *viewer) cases(ctx context.Context, l likened) (out api.SimilarCases, err error) {
	out = api.SimilarCases{Items: []api.SimilarCase{}, Guides: []api.RecordRow{}, Library: []api.RecordRow{}}
	if !v.compares(l.def) || utf8.RuneCountInString(l.text()) < leastRunes {
		return out, nil
	}
	if out.Items, err = v.precedents(ctx, l); err == nil && l.Type != "" {
		err = v.addGuides(ctx, &out, l)
	}
	return out, err
}

// addGuides adds guidance in force that names the type of the matter or has
// enough in common with it.
func (v *viewer) addGuides(ctx context.Context, out *api.SimilarCases, l likened) error {
	text := v.FieldText(l.def, l.def.Search.Type, l.Type) + "。" + l.text()
	guidance := Facets{facets.Kind: kindNotice, facets.Type: classGuidance}
	return v.eachLike(
		ctx,
		FinderLike{Text: text, Only: guidance, Except: []string{l.self}},
		func(f lookup.Found, _ func(a, b string) []string) (bool, error) {
			if f.Record.Number == "" || f.Record.State == stateCancelled {
				return true, nil
			}
			said, err := v.caseText(f)
			if err != nil || !telling(likeness.Shared(text, said)) {
				return true, err
			}
			row, err := v.Row(f)
			out.Guides = append(out.Guides, row)
			return len(out.Guides) < maxGuides, err
		},
	)
}

// telling: a single short word in common says nothing, nor does one with which
// officers begin (反映人说).
func telling(shared []string) bool {
	return len(shared) >= leastShared || len(shared) > 0 && utf8.RuneCountInString(shared[0]) >= longShared && catalog.Says(shared[0])
}

// eachLike visits records that are alike and whose texts the viewer may read,
// the most alike first, until visit has enough.
func (v *viewer) eachLike(
	ctx context.Context,
	q FinderLike,
	visit func(f lookup.Found, shared func(a, b string) []string) (more bool, err error),
) error {
	q.Scope, q.Limit = v.scopes()[1], likeCases
	ids, shared, err := v.Box.Finder.Like(ctx, q)
	if err != nil {
		return err
	}
	s := &searching{viewer: v, q: SearchQuery{Only: q.Only}}
	for _, id := range ids {
		f, ok, err := s.visibleHit(id)
		if err != nil {
			return err
		}
		if !ok || slices.Contains(q.Except, id) || f.Sight < domain.SightText {
			continue
		}
		if more, err := visit(f, shared); err != nil || !more {
			return err
		}
	}
	return nil
}
