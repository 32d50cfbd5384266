package search

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/catalog"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/policy"
)

// Similar cases (类案): how matters like this one have ended; beside them
// typical cases of its type, and guidance that concerns it.
const (
	maxCases   = 5
	maxTypical = 2 // of them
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

const (
	fieldAgreedAmount = "agreed_amount"
	fieldPerformedOn  = "performed_on"
	fieldTypical      = "typical"
	stateBreached     = "breached"
)

// SimilarCases lists ended matters like one that exists.
func (b *Search) SimilarCases(ctx context.Context, c policy.Caller, id envelope.RecordID) (out api.SimilarCases, err error) {
	v := b.viewer(c)
	r, def, err := b.Visible(v.Policy, c.Subject, id)
	if err != nil {
		return out, err
	}
	text, err := v.caseText(lookup.Found{Record: r, Def: def, Sight: domain.SightOf(v.Policy, c.Subject, def, r)})
	if err != nil {
		return out, err
	}
	return v.cases(ctx, likeness{def: def, typ: r.Text(def.Search.Type), text: text, self: id.String()})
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

// likeness is a matter that others are likened to.
type likeness struct {
	def  *domain.Definition
	typ  string // code
	text string
	self string
}

// facetType is the type as the index knows it, "" where there is none.
func (l likeness) facetType() string {
	if l.typ == "" {
		return ""
	}
	return l.def.ID + "/" + l.typ
}

// cases lists ended matters of the kind whose texts the viewer may read and
// that resemble the text, examples for others first, and guidance.
func (v *viewer) cases(ctx context.Context, l likeness) (api.SimilarCases, error) {
	out := api.SimilarCases{Items: []api.SimilarCase{}, Guides: []api.RecordRow{}, Library: []api.RecordRow{}}
	if v.Box.Finder == nil || l.def.Search.Outcome == "" {
		return out, nil
	}
	if l.typ != "" {
		for _, kind := range libraryKinds {
			if err := v.addLibrary(ctx, &out, l, kind); err != nil {
				return out, err
			}
		}
	}
	if utf8.RuneCountInString(l.text) < leastRunes {
		return out, nil
	}
	if l.typ != "" {
		typical := Facets{FacetKind: l.def.ID, FacetType: l.facetType(), FacetTypical: isTypical}
		if err := v.addCases(ctx, &out, l, typical, maxTypical); err != nil {
			return out, err
		}
		if err := v.addGuides(ctx, &out, l); err != nil {
			return out, err
		}
	}
	err := v.addCases(ctx, &out, l, Facets{FacetKind: l.def.ID}, maxCases)
	slices.SortStableFunc(out.Items, func(a, b api.SimilarCase) int {
		switch {
		case a.Typical == b.Typical:
			return 0
		case a.Typical:
			return -1
		}
		return 1
	})
	return out, err
}

// addCases adds ended matters until there are so many. Typical ones are
// examples of their type, whatever else they have in common.
func (v *viewer) addCases(ctx context.Context, out *api.SimilarCases, l likeness, only Facets, limit int) error {
	prefer := Facets{FacetType: l.facetType()}
	return v.eachLike(
		ctx,
		FinderLike{Text: l.text, Only: only, Prefer: prefer, Except: []string{l.self}},
		func(f lookup.Found, shared func(a, b string) []string) (bool, error) {
			known := slices.ContainsFunc(out.Items, func(c api.SimilarCase) bool { return c.Row.ID == f.Record.ID.String() })
			if known || f.Record.Merged() || f.Record.Text(l.def.Search.Outcome) == "" {
				return true, nil
			}
			c, err := v.similarCase(f, l.text, shared)
			if l.typ != "" && f.Record.Text(l.def.Search.Type) != l.typ {
				c.Shared = distinctive(c.Shared)
			}
			if err == nil && (only[FacetTypical] != "" || telling(c.Shared)) {
				out.Items = append(out.Items, c)
			}
			return len(out.Items) < limit, err
		},
	)
}

// addGuides adds guidance in force that names the type of the matter or has
// enough in common with it.
func (v *viewer) addGuides(ctx context.Context, out *api.SimilarCases, l likeness) error {
	text := v.FieldLabel(l.def, l.def.Search.Type, l.typ) + "\n" + l.text
	guidance := Facets{FacetKind: kindNotice, FacetType: classGuidance}
	return v.eachLike(
		ctx,
		FinderLike{Text: text, Only: guidance, Except: []string{l.self}},
		func(f lookup.Found, shared func(a, b string) []string) (bool, error) {
			if f.Record.Number == "" || f.Record.State == stateCancelled {
				return true, nil
			}
			said, err := v.caseText(f)
			if err != nil || !telling(distinctive(shared(text, said))) {
				return true, err
			}
			row, err := v.Row(f)
			out.Guides = append(out.Guides, row)
			return len(out.Guides) < maxGuides, err
		},
	)
}

// groupOf is the group of a dispute type: 0201 and 0202 are about neighbours.
func groupOf(typ string) string {
	const digits = 2
	return typ[:min(digits, len(typ))]
}

// telling: a single short word in common says nothing, nor does one with which
// officers begin (反映人说).
func telling(shared []string) bool {
	return len(shared) >= leastShared || len(shared) > 0 && utf8.RuneCountInString(shared[0]) >= longShared && catalog.Says(shared[0])
}

// commonplace are the words that disputes and complaints of every type have.
var commonplace = regexp.MustCompile(`被?申请人?|当事人|双方|对方|一方|纠纷|争议|争执|矛盾|要求|请求|反映人?|诉求|投诉|希望|认为|表示|同意|拒绝|不肯|` +
	`调解员?|协商|协议|达成|解决|处理|发生|产生|引起|引发|造成|导致|赔偿|补偿|损失|费用|支付|承担|责任|一次性|问题|情况|多次|至今|村民|群众|` +
	`应当|可以|按照|规定|某+|[的了在和与因为是不未已]`)

// distinctive keeps the shared phrases that have two characters in a row beside commonplace words.
func distinctive(shared []string) []string {
	return slices.DeleteFunc(shared, func(phrase string) bool {
		return !slices.ContainsFunc(commonplace.Split(phrase, -1), func(rest string) bool { return utf8.RuneCountInString(rest) > 1 })
	})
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

func (v *viewer) similarCase(f lookup.Found, text string, shared func(a, b string) []string) (api.SimilarCase, error) {
	r := f.Record
	row, err := v.Row(f)
	if err != nil {
		return api.SimilarCase{}, err
	}
	other, err := v.caseText(f)
	if err != nil {
		return api.SimilarCase{}, err
	}
	typical, _ := r.Open[fieldTypical].(bool)
	return api.SimilarCase{
		Row:       row,
		Shared:    shared(text, other),
		Outcome:   v.FieldLabel(f.Def, f.Def.Search.Outcome, r.Text(f.Def.Search.Outcome)),
		Amount:    r.Int(fieldAgreedAmount),
		Days:      (endedAt(f) - r.CreatedAt) / (24 * time.Hour).Milliseconds(),
		Performed: r.Text(fieldPerformedOn) != "",
		Breached:  r.State == stateBreached,
		Typical:   typical,
	}, nil
}

// endedAt is when the outcome was set last.
func endedAt(f lookup.Found) int64 {
	at := f.Record.CreatedAt
	for _, e := range f.Record.Steps {
		if slices.Contains(e.Changed, f.Def.Search.Outcome) {
			at = max(at, e.At)
		}
	}
	return at
}
