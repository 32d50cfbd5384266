package search

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/likeness"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

const (
	maxCandidates = 50  // of the viewer's own matters, and of the digests
	maxOfType     = 15  // more of each, which may have no pair of characters in common with the matter
	comparedRunes = 600 // of each text
	shownTerms    = 120 // characters
)

const (
	fieldPerformedOn = "performed_on"
	fieldTypical     = "typical"
	stateBreached    = "breached"
)

// termsPaths are where a case, or a digest, says what was agreed.
var termsPaths = []string{"documents/agreement/*/terms", "documents/oral_agreement_form/*/terms", "result"}

// incidental are the searchable fields that do not say what a matter is about.
var incidental = []string{"place", "address", "entrustment", "confirmation_number", "source"}

// precedents lists the ended matters of the same sort, the most alike first.
func (v *viewer) precedents(ctx context.Context, l likened) ([]api.SimilarCase, error) {
	found, err := v.endedCandidates(ctx, l)
	if err != nil {
		return nil, err
	}
	texts, cases := make([]fieldTexts, len(found)), make([]likeness.Case, len(found))
	for i, f := range found {
		if texts[i], err = v.fieldTexts(f); err != nil {
			return nil, err
		}
		cases[i] = texts[i].compared(f.Def)
	}
	out, order := []api.SimilarCase{}, likeness.Rank(l.Case, cases)
	for _, i := range order[:min(len(order), maxCases)] {
		c, err := v.similarCase(found[i])
		if err != nil {
			return nil, err
		}
		c.Shared = likeness.Shared(l.text(), cases[i].Title+"。"+cases[i].Facts)
		terms := strings.Join(texts[i].at(termsPaths), "\n")
		if c.Terms = clipRunes(terms, shownTerms); c.Terms != terms {
			c.Terms += "…"
		}
		out = append(out, c)
	}
	return out, nil
}

// endedCandidates returns matters that the viewer may read, and the county's digests of other cases.
func (v *viewer) endedCandidates(ctx context.Context, l likened) (found []lookup.Found, err error) {
	seen, text := map[string]bool{l.self: true}, likeness.Query(l.Case)
	add := func(ids []string, most int) error {
		for limit := len(found) + most; len(ids) > 0 && len(found) < limit; ids = ids[1:] {
			f, id, err := v.endedCase(ids[0])
			if err != nil {
				return err
			}
			if id != "" && !seen[id] {
				seen[id], found = true, append(found, f)
			}
		}
		return nil
	}
	collect := func(kind string, scope domain.Scope) error {
		ofType := Facets{facets.Type: kind + "/" + l.Type}
		ids, _, err := v.Box.Finder.Like(ctx,
			FinderLike{Text: text, Scope: scope, Only: Facets{facets.Kind: kind}, Prefer: ofType, Limit: likeCases})
		if err != nil {
			return err
		}
		if err := add(ids, maxCandidates); err != nil || l.Type == "" {
			return err
		}
		newest, err := v.Box.Finder.Find(ctx,
			FinderQuery{Only: ofType, Scopes: [3]domain.Scope{scope, scope}, ByTime: true, Limit: maxCandidates})
		if err != nil {
			return err
		}
		return add(newest.IDs, maxOfType)
	}
	if err := collect(l.def.ID, v.scopes()[1]); err != nil || l.def.Family != domain.FamilyMediation {
		return found, err
	}
	if reads, err := v.ReadsArchive(); err != nil || !reads {
		return found, err
	}
	var digests []string
	for _, tenant := range v.Policy.MemberTenants() {
		digests = append(digests, records.DigestTerm(tenant))
	}
	err = collect(records.KindDigest, domain.Scope{{digests}})
	return found, err
}

// endedCase reads a hit, and returns the id of its case, or "" if it is not to be offered. A readable case replaces its digest.
func (v *viewer) endedCase(hit string) (f lookup.Found, id string, err error) {
	s := &searching{viewer: v}
	f, visible, err := s.visibleHit(hit)
	if err != nil || !visible || f.Sight < domain.SightText || isDigest(f.Def) && !domain.IsShared(f.Def, f.Record) {
		return f, "", err
	}
	origin := f.Record.ID
	if isDigest(f.Def) {
		origin, _ = records.Origin(f.Record)
		own, visible, err := s.visibleHit(origin.String())
		if err != nil {
			return f, "", err
		}
		if visible && own.Sight >= domain.SightText {
			f = own
		}
	}
	if f.Record.Merged() || status.Mistaken(f.Record) || f.Record.Text(f.Def.Search.Outcome) == "" {
		return f, "", nil
	}
	return f, origin.String(), nil
}

// fieldTexts are the values of a record or a draft, by path.
type fieldTexts map[string]any

// fieldTexts opens what a record is compared by, as far as the viewer may read it. Notes and attachments are not part of that.
func (v *viewer) fieldTexts(f lookup.Found) (fieldTexts, error) {
	r, out := f.Record, fieldTexts{f.Def.Search.Type: f.Record.Text(f.Def.Search.Type)}
	if f.Sight < domain.SightText {
		return out, nil
	}
	wanted := slices.Concat(teamText(f.Def), termsPaths, f.Def.Search.Names)
	for _, s := range r.Sealed {
		field, known := f.Def.FieldAt(s.Path)
		if !known || s.Part != seal.Full || !matchesPath(wanted, s.Path) || field.Sensitivity == domain.SenseSecret ||
			f.Sight < domain.SightTeam && (field.Sensitivity == domain.SenseIdentity || field.Mask != "") {
			continue
		}
		text, err := v.Open(r, s)
		if err != nil && !ledger.Unreadable(err) {
			return nil, err
		}
		if out[s.Path], err = v.MaskParties(r, s.Path, domain.MaskText(text)); err != nil {
			return nil, err
		}
	}
	if f.Def.ID == records.KindMediation && len(out.at(termsPaths)) == 0 {
		out["facts"], out["result"] = view.SplitSettlement(r, records.Text(out["facts"]))
	}
	return out, nil
}

func matchesPath(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		return slices.EqualFunc(strings.Split(pattern, "/"), strings.Split(name, "/"), func(p, n string) bool { return p == "*" || p == n })
	})
}

// at returns the texts at some paths, in the order of the patterns.
func (t fieldTexts) at(patterns []string) (out []string) {
	names := slices.Sorted(maps.Keys(t))
	for i := range patterns {
		for _, name := range names {
			if text, _ := t[name].(string); text != "" && matchesPath(patterns[i:i+1], name) {
				out = append(out, text)
			}
		}
	}
	return out
}

// compared returns the texts without the parties' names.
func (t fieldTexts) compared(def *domain.Definition) likeness.Case {
	names := t.at(def.Search.Names)
	nameless := func(patterns ...string) string {
		text := clipRunes(strings.Join(t.at(patterns), "。"), comparedRunes)
		for _, name := range names {
			text = strings.ReplaceAll(text, name, "，")
		}
		return text
	}
	facts := slices.DeleteFunc(teamText(def), func(p string) bool {
		return p == domain.FieldTitle || slices.Contains(incidental, p) || slices.Contains(termsPaths, p)
	})
	typ, _ := t[def.Search.Type].(string)
	return likeness.Case{Type: typ, Title: nameless(domain.FieldTitle), Facts: nameless(facts...), Terms: nameless(termsPaths...)}
}

// likened returns the matter that others are compared with. A dispute also loses whatever looks like a name, a place or a sum,
// so that no candidate matches by these. Doing the same to each candidate would double the time.
func (t fieldTexts) likened(def *domain.Definition, self string) likened {
	l := likened{Case: t.compared(def), def: def, self: self}
	if def.Family != domain.FamilyMediation {
		return l
	}
	for _, text := range []*string{&l.Title, &l.Facts, &l.Terms} {
		var kept []string
		for _, piece := range deidentify.Rewrite(*text, nil) {
			if piece.Was == "" {
				kept = append(kept, piece.Text)
			}
		}
		*text = strings.Join(kept, "，")
	}
	return l
}

func (v *viewer) similarCase(f lookup.Found) (api.SimilarCase, error) {
	r := f.Record
	row, err := v.Row(f)
	c := api.SimilarCase{Row: row, Digest: isDigest(f.Def), Outcome: v.FieldText(f.Def, f.Def.Search.Outcome, r.Text(f.Def.Search.Outcome))}
	if c.Digest {
		c.Amount, _ = records.DigestSum(r)
		c.Year, c.Row.CreatedAt = facets.FiledUnder(f.Def, r).Year(), facets.FiledUnder(f.Def, r).UnixMilli()
		return c, err
	}
	c.Year = time.UnixMilli(cmp.Or(ledger.CameUp(r), r.CreatedAt)).In(records.Local).Year()
	c.Amount, c.Days = agreements.Sum(f.Def, r), (endedAt(f)-r.CreatedAt)/(24*time.Hour).Milliseconds()
	if r.Import != "" && f.Def.ID == records.KindMediation {
		if dates, dated := report.CaseOf(r, 0); dated {
			c.Days = max(dates.Ended-dates.Accepted, 0) / (24 * time.Hour).Milliseconds()
		}
	}
	c.Performed, c.Breached = r.Text(fieldPerformedOn) != "", r.State == stateBreached
	c.Typical, _ = r.Open[fieldTypical].(bool)
	return c, err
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
