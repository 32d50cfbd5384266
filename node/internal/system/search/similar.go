package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// What may be the same matter: of the same kind and village and within a year,
// with a text alike by three fifths, or told in other words (catalog.Tell). A
// person decides.
const (
	alikeSince   = 365 * records.Day
	alikeAtLeast = 60
	alikeRunes   = 400              // of the text compared
	endedSince   = 14 * records.Day // told in other words, it may have come back; later it is another
	maxAlike     = 5
	maxEarlier   = 5
	likeHits     = 50
	newestHits   = 100 // in the village, and open in the tenant
)

// In an emergency many call about one thing: there one word is enough.
const emergencyLasts = time.Hour

// Similar finds earlier matters of the persons in a draft and matters that
// may be the same one, as far as the caller may know of them.
func (b *Search) Similar(ctx context.Context, c policy.Caller, kind string, fields map[string]any, self string) (api.Similar, error) {
	out := api.Similar{People: []api.RecordRow{}, Duplicates: []api.Duplicate{}, Conflicts: []string{}}
	v := b.viewer(c)
	def, _, ok := v.Policy.Kind(kind)
	if !ok {
		return out, errs.ErrUnknownKind
	}
	var err error
	out.Danger = kind == records.KindEvent && danger.In(records.Text(fields["title"]), records.Text(fields["content"]))
	if out.Protect, err = v.Protect(def, fields); err != nil {
		return out, err
	}
	if err := b.Ledger.Refresh(); err != nil {
		return out, err
	}
	earlier, err := v.samePersons(def, fields, self)
	if err != nil {
		return out, err
	}
	same := map[envelope.RecordID]bool{}
	for i, f := range earlier {
		same[f.Record.ID] = true
		if i >= maxEarlier {
			continue
		}
		row, err := v.Row(f)
		if err != nil {
			return out, err
		}
		out.People = append(out.People, row)
	}
	if out.Duplicates, err = v.alike(ctx, def, fields, self, same); err != nil {
		return out, err
	}
	hasTwin := slices.ContainsFunc(out.Duplicates, func(d api.Duplicate) bool { return d.Row.Withheld })
	if err := view.NoteLookup(v.Viewer, numbersIn(def, fields), len(earlier) > 0 || hasTwin); err != nil {
		return out, err
	}
	if out.Caller, err = v.knownCaller(fields, earlier); err != nil {
		return out, err
	}
	if out.Addable, err = v.Addable(out); err != nil {
		return out, err
	}
	out.Conflicts, out.Named = v.Conflicts(def, fields), v.GoesTo(def, fields)
	if b.Finder != nil && records.Text(fields[domain.FieldVillage]) != "" { // Similar cases and the usual type come from the index alone.
		if err := b.awaitIndex(ctx); err != nil {
			return out, err
		}
	}
	_, text := draftText(def, fields)
	typ, _ := fields[def.Search.Type].(string)
	like, err := v.cases(ctx, fieldTexts(fields).likened(def, self))
	out.Cases, out.Guides = like.Items, like.Guides
	if err == nil && typ == "" {
		out.Usual, err = v.usualType(ctx, def, text, self)
	}
	return out, err
}

// A type is proposed when most of the matters of like words had it.
const (
	usualOf    = 9 // of the most alike
	usualLeast = 3
)

func (v *viewer) usualType(ctx context.Context, def *domain.Definition, text, self string) (*api.Usual, error) {
	field := def.Search.Type
	if v.Box.Finder == nil || field == "" || text == "" {
		return nil, nil
	}
	counts, all := map[string]int{}, 0
	err := v.eachLike(
		ctx,
		FinderLike{Text: text, Only: Facets{facets.Kind: def.ID}, Except: []string{self}},
		func(f lookup.Found, shared func(a, b string) []string) (bool, error) {
			said, err := v.caseText(f)
			if err != nil || !telling(shared(text, said)) {
				return true, err
			}
			counts[f.Record.Text(field)]++
			all++
			return all < usualOf, nil
		},
	)
	for code, n := range counts {
		if code != "" && n >= usualLeast && 2*n > all {
			return &api.Usual{Path: field, Value: code, Text: v.FieldText(def, field, code)}, err
		}
	}
	return nil, err
}

// Duplicates finds what may be the same matter as a record, for a person to
// compare and merge.
func (b *Search) Duplicates(ctx context.Context, c policy.Caller, id envelope.RecordID) (api.DuplicateList, error) {
	out := api.DuplicateList{Items: []api.Duplicate{}}
	if err := b.Ledger.Refresh(); err != nil {
		return out, err
	}
	v := b.viewer(c)
	f, err := v.Read(id)
	r, def := f.Record, f.Def
	if err != nil || f.Sight < domain.SightText || r.Merged() || r.State == domain.StateConverted {
		return out, err
	}
	if !v.Access(r).Reporter { // Other matters with the same person or words would tell who it is.
		return out, nil
	}
	fields, err := b.Lookup.PlainValues(r,
		slices.Concat([]string{domain.FieldVillage}, def.Search.Text, records.PathsOf(r, def.Search.Hashes))...)
	if err != nil {
		return out, err
	}
	earlier, err := v.samePersons(def, fields, id.String())
	if err != nil {
		return out, err
	}
	same := map[envelope.RecordID]bool{}
	for _, f := range earlier {
		same[f.Record.ID] = true
	}
	out.Items, err = v.alike(ctx, def, fields, id.String(), same)
	return out, err
}

// numbersIn returns the ID cards and telephones of a draft by which other matters are looked up.
func numbersIn(def *domain.Definition, fields map[string]any) (numbers []string) {
	for path, value := range fields {
		number, _ := value.(string)
		if slices.Contains(def.Search.Hashes, records.PatternOf(path)) && len(domain.NormalNumber(number)) >= minPhone {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// samePersons lists matters with the same ID card or phone, newest first.
// Who may not see a number must not learn that it is there.
func (v *viewer) samePersons(def *domain.Definition, fields map[string]any, self string) ([]lookup.Found, error) {
	var out []lookup.Found
	seen := map[envelope.RecordID]bool{}
	for _, number := range numbersIn(def, fields) {
		most := len(out) + ledger.MaxPage // of each number; those that are hidden take nobody's place
		for h, err := range v.Box.Ledger.Store.Walk(records.KeyOf("p", v.Box.numberHash(number)), nil, true) {
			if err != nil {
				return nil, err
			}
			if len(out) == most {
				break
			}
			f, ok, err := v.Box.Views.Find(v.Caller, view.Query{}, h.ID)
			if err != nil {
				return nil, err
			}
			if ok && !seen[h.ID] && f.Sight >= domain.SightTeam && h.ID.String() != self && v.Access(f.Record).Reporter {
				seen[h.ID] = true
				out = append(out, f)
			}
		}
	}
	slices.SortFunc(out, func(a, b lookup.Found) int { return int(b.Record.CreatedAt - a.Record.CreatedAt) })
	return out, nil
}

// sought is a matter that others are compared with.
type sought struct {
	kind, self, village string
	record              *domain.Record // nil for a draft
	paths               []string       // of its texts
	text                string
	resemblance         func(string) int64 // of another text to it
	told                catalog.Telling
	named               bool // It names a person or a thing, such as a bridge.
	urgency             string
	same                map[envelope.RecordID]bool // matters of the same persons
}

// alike lists matters whose texts resemble the draft's, most alike first:
// those of the same village, and those of the same persons wherever.
func (v *viewer) alike(
	ctx context.Context,
	def *domain.Definition,
	fields map[string]any,
	self string,
	same map[envelope.RecordID]bool,
) ([]api.Duplicate, error) {
	out := []api.Duplicate{}
	paths, text := draftText(def, fields)
	s := sought{kind: def.ID, self: self, paths: paths, text: clipRunes(text, alikeRunes), same: same}
	s.village, _ = fields[domain.FieldVillage].(string)
	s.urgency, _ = fields["urgency"].(string)
	if s.text == "" {
		return out, nil
	}
	var err error
	if s.told, err = catalog.Tell(s.text); err != nil {
		return out, err
	}
	s.named, s.resemblance = s.told.Alike(s.told).Named, domain.ResemblanceTo(s.text)
	if id, notID := envelope.ParseRecordID(self); notID == nil {
		if s.record, _, err = v.Box.Lookup.Visible(v.Policy, v.Caller.Subject, id); err != nil && !errors.Is(err, errs.ErrNotFound) {
			return out, err
		}
	}
	ids, err := v.candidates(ctx, s)
	if err != nil {
		return out, err
	}
	found, err := v.mostAlike(ids, s)
	if err != nil {
		return out, err
	}
	for _, d := range found {
		if d.Row, err = v.Row(d.matter); err != nil {
			return out, err
		}
		out = append(out, d.Duplicate)
	}
	twins, err := v.hiddenTwins(def, fields, s)
	return append(out, twins...), err
}

// candidate is a possible duplicate whose row has only its id so far.
type candidate struct {
	api.Duplicate
	matter      lookup.Found
	resemblance int64
}

func byScore(a, b *candidate) int {
	return cmp.Or(cmp.Compare(b.Score, a.Score), strings.Compare(b.Row.ID, a.Row.ID))
}

// mostAlike returns the best duplicates among some matters. Comparing their words is the costly part, so it takes them
// by the highest score that they can reach, and stops when the others cannot get a place.
func (v *viewer) mostAlike(ids map[envelope.RecordID]bool, s sought) (best []*candidate, err error) {
	var all []*candidate
	for id := range ids {
		d, err := v.candidate(id, s)
		if err != nil {
			return nil, err
		}
		if d != nil && d.Score > 0 {
			all = append(all, d)
		}
	}
	slices.SortFunc(all, byScore)
	for _, d := range all {
		if len(best) == maxAlike && byScore(d, best[maxAlike-1]) > 0 {
			break
		}
		if err := v.compareWords(d, s); err != nil {
			return nil, err
		}
		if d.Score > 0 {
			best = append(best, d)
			slices.SortFunc(best, byScore)
			best = best[:min(len(best), maxAlike)]
		}
	}
	return best, nil
}

// candidates are matters of the same persons, the newest of the village, those
// of it that resemble the text, and the newest open ones of the tenant, since one
// bridge leads to two villages.
func (v *viewer) candidates(ctx context.Context, s sought) (map[envelope.RecordID]bool, error) {
	out := maps.Clone(s.same)
	if out == nil {
		out = map[envelope.RecordID]bool{}
	}
	alike, err := v.neighbours(ctx, s)
	for _, text := range alike {
		id, perr := envelope.ParseRecordID(text)
		err = errors.Join(err, perr)
		out[id] = true
	}
	if s.village == "" || err != nil {
		return out, err
	}
	for _, list := range [][]byte{records.KeyOf("v", s.village, s.kind), records.KeyOf("ko", s.kind)} {
		hits, err := v.Box.Ledger.Store.Scan(list, nil, true, newestHits)
		if err != nil {
			return out, err
		}
		for _, h := range hits {
			out[h.ID] = true
		}
	}
	return out, nil
}

// neighbours asks the index for matters of the same village, and adds those whose last change it lacks.
func (v *viewer) neighbours(ctx context.Context, s sought) ([]string, error) {
	if v.Box.Finder == nil || s.village == "" {
		return nil, nil
	}
	changed, err := v.Box.unindexed(ctx)
	if err != nil {
		return nil, err
	}
	var except, fresh []string
	for _, r := range changed {
		if except = append(except, r.ID.String()); r.Definition.ID == s.kind && r.Text(domain.FieldVillage) == s.village {
			fresh = append(fresh, r.ID.String())
		}
	}
	ids, _, err := v.Box.Finder.Like(ctx, FinderLike{Text: s.text, Only: Facets{facets.Kind: s.kind, facets.Village: s.village},
		From: max(v.Now-alikeSince.Milliseconds(), 0), Scope: v.scopes()[1], Except: except, Limit: likeHits})
	return append(ids, fresh...), err
}

// unindexed returns the records whose last change the index lacks. Reading a few of them is quicker than waiting for
// a commit and for the index. If they are many it does wait, and returns some of those that are still lacking then.
func (b *Search) unindexed(ctx context.Context) (changed []*domain.Record, err error) {
	lacking := func() ([]envelope.RecordID, error) {
		ids := b.Ledger.Flow.Overlay.Uncommitted(newestHits) // A record enters the change feed before it leaves the overlay.
		changes, err := b.Ledger.Store.Changes(b.Finder.Status().IndexedTo, newestHits)
		for _, c := range changes {
			ids = append(ids, c.Record)
		}
		return ids, err
	}
	ids, err := lacking()
	if err == nil && len(ids) >= newestHits {
		if err = b.awaitIndex(ctx); err == nil {
			ids, err = lacking()
		}
	}
	for _, id := range ids {
		if r, err := b.Ledger.Record(id); err == nil {
			changed = append(changed, r)
		} else if !errors.Is(err, errs.ErrNotFound) {
			return nil, err
		}
	}
	return changed, err
}

// awaitIndex gives the index a moment to take in everything that was acknowledged.
func (b *Search) awaitIndex(ctx context.Context) error {
	if err := b.Ledger.Sync(ctx); err != nil {
		return err
	}
	head, err := b.Ledger.Store.Head()
	if err == nil {
		_, _, err = b.pending(ctx, head)
	}
	return err
}

// draftText joins the texts of a draft that the kind names for search and
// that are not a person's; like is compared with like.
func draftText(def *domain.Definition, fields map[string]any) (paths []string, text string) {
	var parts []string
	for _, path := range teamText(def) {
		if value, _ := fields[path].(string); value != "" {
			paths, parts = append(paths, path), append(parts, value)
		}
	}
	return paths, strings.Join(parts, "\n")
}

func clipRunes(s string, n int) string {
	if utf8.RuneCountInString(s) > n {
		return string([]rune(s)[:n])
	}
	return s
}

// candidate returns a matter with the score that it gets if its words agree in full, or nil if it is not to be compared.
func (v *viewer) candidate(id envelope.RecordID, s sought) (*candidate, error) {
	if id.String() == s.self {
		return nil, nil
	}
	f, err := v.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	r, def := f.Record, f.Def
	paths := s.paths
	if def.ID != s.kind {
		paths = teamText(def)
	}
	if def.ID != s.kind && !s.mayBeTwin(def, r) || f.Sight < domain.SightText || r.Merged() ||
		ledger.CameUp(r) < v.Now-alikeSince.Milliseconds() || s.record != nil && records.MadeTogether(s.record, r) {
		return nil, nil
	}
	d := &candidate{Duplicate: api.Duplicate{Row: api.RecordRow{ID: id.String()}}, matter: f}
	if s.isNear(r) { // Elsewhere a like text says nothing.
		text, err := v.textAt(r, paths)
		if err != nil {
			return nil, err
		}
		d.resemblance = s.resemblance(clipRunes(text, alikeRunes))
	}
	d.Score, _ = v.likeness(s, r, def, d.resemblance, catalog.Likeness{Words: []string{s.text}, Named: s.named, Same: true})
	return d, nil
}

// compareWords gives a candidate its real score, and the reasons for it.
func (v *viewer) compareWords(d *candidate, s sought) error {
	r, def := d.matter.Record, d.matter.Def
	whole, err := v.textAt(r, teamText(def))
	if err != nil {
		return err
	}
	told, err := catalog.Tell(clipRunes(whole, alikeRunes))
	if err != nil {
		return err
	}
	alike, why := s.told.Alike(told), ""
	if d.Score, why = v.likeness(s, r, def, d.resemblance, alike); why == "" {
		why = v.inCommonWords(alike.Words, s.text, whole, v.Policy.Name(r.Text(domain.FieldVillage)))
	}
	d.Reasons = []string{why}
	if s.village != "" && r.Text(domain.FieldVillage) == s.village {
		d.Reasons = append(d.Reasons, v.Say("同一村（社区）", "Same village"))
	}
	if s.same[r.ID] {
		d.Reasons = append(d.Reasons, v.Say("证件号或电话相同", "Same ID card or phone"))
	}
	return nil
}

// isNear reports whether a matter is of the same village or the same persons.
func (s sought) isNear(r *domain.Record) bool {
	return r.Text(domain.FieldVillage) == s.village || s.same[r.ID]
}

// mayBeTwin reports whether a matter of another kind may be the same complaint through another channel: it is the same
// person's, open, and not joined to another one already.
func (s sought) mayBeTwin(def *domain.Definition, r *domain.Record) bool {
	_, converted := records.Successor(r)
	casework := []domain.Family{domain.FamilyEvent, domain.FamilyMediation, domain.FamilyPetition}
	return s.same[r.ID] && slices.Contains(casework, def.Family) && status.IsOpen(def, r) && !converted
}

// likeness says how much a matter seems to be the one that is sought, 0 for not
// at all. It gives a reason unless that lies in their words.
func (v *viewer) likeness(s sought, r *domain.Record, def *domain.Definition, text int64, l catalog.Likeness) (int64, string) {
	const told, urgent = alikeAtLeast, 100
	near := s.isNear(r)
	ended := status.ClosedAt(def, r)
	switch {
	case status.IsOpen(def, r) && near && l.Near() &&
		(s.urgency == records.UrgencyEmergency || r.Text("urgency") == records.UrgencyEmergency) &&
		r.CreatedAt > v.Now-emergencyLasts.Milliseconds():
		return urgent, ""
	case l.Other, !near && !l.Named:
		return 0, ""
	case near && text >= alikeAtLeast:
		return text, v.Say(fmt.Sprintf("内容相近 %d %%", text), fmt.Sprintf("Text alike by %d %%", text))
	case l.Same && (ended == 0 || ended > v.Now-endedSince.Milliseconds()):
		return told, ""
	}
	return 0, ""
}

// textAt joins texts of a record.
func (v *viewer) textAt(r *domain.Record, paths []string) (string, error) {
	var parts []string
	for _, path := range paths {
		part, ok := r.SealedAt(path, seal.Full)
		if !ok {
			continue
		}
		value, err := v.OpenOrErased(r, part)
		if err != nil {
			return "", err
		}
		parts = append(parts, value)
	}
	return strings.Join(parts, "\n"), nil
}

// teamText are the texts of a kind that are not a person's.
func teamText(def *domain.Definition) (paths []string) {
	for _, path := range def.Search.Text {
		if field, ok := def.FieldAt(path); ok && field.Sensitivity == domain.SenseTeam && field.Mask == "" {
			paths = append(paths, path)
		}
	}
	return paths
}

// inCommonWords names the words that stand in both reports, and none for which one of them has only a synonym.
// Single characters and parts of the village's name say nothing.
func (v *viewer) inCommonWords(words []string, one, other, village string) string {
	words = slices.DeleteFunc(slices.Clone(words), func(w string) bool {
		return utf8.RuneCountInString(w) < 2 || strings.Contains(village, w) || !strings.Contains(one, w) || !strings.Contains(other, w)
	})
	if len(words) == 0 {
		return v.Say("内容相近", "The texts are alike")
	}
	return v.Say("都说到“"+strings.Join(words, "”“")+"”", "Both speak of “"+strings.Join(words, "”, “")+"”")
}
