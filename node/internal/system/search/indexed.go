package search

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
)

// What the index knows of a record: texts by class of sensitivity, and the
// terms of the filter that decides who finds it. ID cards and phones are
// there as keyed hashes alone; secrets and exact places not at all.

// SearchText is one record for the index. Texts are those of the coded
// summary, the case and the persons.
type SearchText struct {
	ID      string
	Values  facets.Values
	Texts   [3]string
	Names   []string // of persons
	Hashes  []string
	Numbers []string
	Scope   []string
	Title   string // of a library entry
	At      int64
	Gone    bool // nobody may find it
	Erased  bool // and no trace of it may stay
}

// Generation, Head, and the two functions below let the index follow the
// store.
func (b *Search) Generation() (string, error) { return b.Ledger.Store.Generation() }

// SearchTotal is about how many changes the store lists.
func (b *Search) SearchTotal() (int64, error) { return b.Ledger.Store.Records() }

// SearchChanges lists what changed after n for the index: at most limit,
// fewer once the texts are more than size bytes.
func (b *Search) SearchChanges(ctx context.Context, after uint64, limit, size int) ([]SearchText, uint64, error) {
	changes, err := b.Ledger.Store.Changes(after, limit)
	if err != nil {
		return nil, after, err
	}
	var out []SearchText
	for _, c := range changes {
		r, err := b.Ledger.StoredRecord(c.Record)
		if err == nil {
			r, err = b.Ledger.Protect(r)
		}
		if err != nil {
			return nil, after, err
		}
		changed := []*domain.Record{r}
		if r.Erased { // The others hide what was copied from it, and must do so before the index is purged.
			relatives, err := b.Ledger.Relatives(r)
			if err != nil {
				return nil, after, err
			}
			changed = append(relatives, r)
		}
		for _, r := range changed {
			text, err := b.SearchText(policy.Caller{}, r)
			if err != nil {
				return nil, after, err
			}
			out = append(out, text)
			for _, t := range text.Texts {
				size -= len(t)
			}
		}
		after = c.N
		if size < 0 || ctx.Err() != nil {
			break
		}
	}
	return out, after, ctx.Err()
}

// Searchable families are what people look for.
func Searchable(def *domain.Definition) bool {
	return policy.IsMatter(def) || policy.IsRegister(def) || def.ID == records.KindDutyLog
}

func (b *Search) SearchText(c policy.Caller, r *domain.Record) (SearchText, error) {
	return b.viewer(c).searchText(r)
}

func (v *viewer) searchText(r *domain.Record) (SearchText, error) {
	out := SearchText{ID: r.ID.String(), Gone: true, Erased: r.Erased}
	def, ok := v.Policy.Definition(r.Definition)
	if !ok || !Searchable(def) && !(isDigest(def) && domain.IsShared(def, r)) || r.Erased {
		return out, nil
	}
	if counts, err := v.Box.Ledger.InEffect(r); err != nil || !counts {
		return out, err
	}
	out = SearchText{ID: out.ID, Values: indexedValues(def, r), At: r.CreatedAt, Scope: domain.ScopeTerms(def, r)}
	out.Scope = append(out.Scope, status.ArchiveTerms(def, r, v.Box.Ledger.Organisation())...)
	if isDigest(def) {
		out.Scope = []string{records.DigestTerm(r.Custodian)}
	}
	out.Numbers = printedNumbers(r)
	sight := domain.SightTeam
	if !v.Box.Views.MayUnseal(r) || records.IsUnconfirmedDigest(r) {
		sight = domain.SightSummary
	}
	passages, numbers, err := v.read(def, r, sight)
	if err != nil {
		return out, err
	}
	var texts [len(out.Texts)]strings.Builder
	for _, p := range passages {
		rest, codes, _ := splitNumbers(p.Text)
		texts[p.Class-domain.SightSummary].WriteString(rest + betweenPassages + codes + betweenPassages)
		if p.Name {
			out.Names = append(out.Names, p.Text)
		}
	}
	for c := range texts {
		out.Texts[c] = texts[c].String()
	}
	if title, ok := def.FieldAt(domain.FieldTitle); ok && def.ID == kindReference {
		if at := slices.IndexFunc(passages, func(p view.Passage) bool { return p.Title == title.Title.In(v.Lang) }); at >= 0 {
			out.Title, _ = domain.SplitNumbers(passages[at].Text)
		}
	}
	for _, n := range numbers {
		out.Hashes = append(out.Hashes, v.Box.numberHash(n))
	}
	return out, nil
}

// passages lists what the viewer may search in a record, and the ID cards
// and phones that it has, if they may know of these.
func (v *viewer) passages(f lookup.Found) ([]view.Passage, []string, error) {
	out, numbers, err := v.read(f.Def, f.Record, f.Sight)
	if f.Sight < domain.SightTeam {
		for i := range out {
			out[i].Text = domain.MaskText(out[i].Text)
		}
	}
	return out, numbers, err
}

// read opens what a sight reads of a record: its number and coded heading,
// the texts that the definition names for search, papers, notes and
// attachments, and persons. The heading is found in both languages, the viewer's first.
func (v *viewer) read(def *domain.Definition, r *domain.Record, sight domain.Sight) (out []view.Passage, numbers []string, err error) {
	title := v.Say("摘要", "Summary")
	for _, lang := range []string{v.Say("zh", "en"), v.Say("en", "zh")} {
		c := v.Caller
		c.Lang = lang
		in := v.Box.viewer(c)
		text := strings.Join(slices.Concat([]string{r.Number}, records.OtherNumbers(r), []string{in.Heading(def, r)}, v.FormerNames(def, r)), " ")
		out = append(out, view.Passage{Class: domain.SightSummary, Title: title, Text: strings.TrimSpace(text)})
	}
	for _, number := range paperNumbers(r) {
		out = append(out, view.Passage{Class: domain.SightSummary, Title: v.Say("文书或卷宗编号", "Number of a paper or dossier"), Text: number})
	}
	if sight < domain.SightText {
		return out, nil, nil
	}
	names := records.PathsOf(r, def.Search.Names)
	named := slices.Concat(records.PathsOf(r, def.Search.Text), names, []string{"former_mediators"}) // The frozen kind omits that one.
	if a := v.Access(r); !a.ReadsWords() && !a.Emergency {
		// What stands in for them is not in the index. The wording is, as a note.
		named = slices.DeleteFunc(named, func(path string) bool { return path == domain.FieldTitle || records.IsStory(path) })
	}
	for _, s := range r.Sealed {
		field, ok := def.FieldAt(s.Path)
		if !ok || s.Part != seal.Full || field.Sensitivity == domain.SenseSecret || field.Mask == domain.MaskAccount {
			continue
		}
		isNumber := numberMask(field.Mask)
		if !isNumber && !slices.Contains(named, s.Path) && !strings.HasPrefix(s.Path, "documents/") {
			continue
		}
		p := view.Passage{Class: domain.SightText, Title: field.Title.In(v.Lang), Name: slices.Contains(names, s.Path)}
		if field.Sensitivity == domain.SenseIdentity || field.Mask != "" {
			p.Class = domain.SightTeam
		}
		if p.Class > sight {
			continue
		}
		if p.Text, err = v.Open(r, s); ledger.Unreadable(err) || err == nil && p.Text == "" {
			continue
		} else if err != nil {
			return nil, nil, err
		}
		if p.Text, err = v.MaskParties(r, s.Path, p.Text); err != nil { // The team finds the names in their own fields.
			return nil, nil, err
		}
		if isNumber {
			numbers = append(numbers, domain.SoughtNumber(p.Text))
			continue
		}
		if field.Mask != "" {
			p.Masked = domain.MaskValue(field.Mask, p.Text)
		}
		out = append(out, p)
	}
	notes, err := v.notes(def, r)
	if err != nil {
		return nil, nil, err
	}
	attached, err := v.Attached(def, r, sight)
	if err != nil {
		return nil, nil, err
	}
	out = slices.Concat(out, v.sumsAndDates(def, r), notes, attached)
	if sight < domain.SightTeam {
		return out, nil, nil
	}
	for i, p := range out {
		rest, _, found := splitNumbers(p.Text)
		numbers = append(numbers, found...)
		if p.File { // its numbers are seen by opening it, which is logged
			out[i].Text, out[i].Numbers = rest, found
		}
	}
	receipts, err := v.receiptNumbers(r)
	return out, slices.Compact(slices.Sorted(slices.Values(append(withEnds(numbers), receipts...)))), err
}

// sumsAndDates returns a record's sums, also those in groups and documents, and its dates. They find it even if no text repeats them.
func (v *viewer) sumsAndDates(def *domain.Definition, r *domain.Record) (out []view.Passage) {
	for _, path := range slices.Sorted(maps.Keys(r.Open)) {
		if field, known := def.FieldAt(path); known && field.Type == domain.TypeMoney && r.Int(path) > 0 {
			yuan := strconv.FormatFloat(float64(r.Int(path))/100, 'f', -1, 64)
			out = append(out, view.Passage{Class: domain.SightText, Title: field.Title.In(v.Lang), Text: yuan + "元"})
		}
	}
	for _, field := range def.Fields {
		if field.Type == domain.TypeDate && r.Text(field.Key) != "" {
			out = append(out, view.Passage{Class: domain.SightText, Title: field.Title.In(v.Lang), Text: r.Text(field.Key)})
		}
	}
	return out
}

// notes of the timeline are case text.
func (v *viewer) notes(def *domain.Definition, r *domain.Record) (out []view.Passage, err error) {
	title := v.Say("办理意见", "Note")
	for _, e := range records.AllEntries(r) {
		for _, s := range e.Sealed {
			custom := v.CustomField(&e, s.Path)
			isCaseText := s.Path == domain.InNote || custom != nil && custom.Sensitivity != domain.SenseIdentity && custom.Mask == ""
			if s.Part != seal.Full || !isCaseText || v.HidesDraft(def, r, e) || v.PointsAtHidden(&e) {
				continue
			}
			text, err := v.Open(r, s)
			if ledger.Unreadable(err) {
				continue
			}
			if err != nil {
				return nil, err
			}
			out = append(out, view.Passage{Class: domain.SightText, Title: title, Text: text})
		}
	}
	return out, nil
}

func numberMask(m domain.Mask) bool {
	return m == domain.MaskIDCard || m == domain.MaskPhone || m == domain.MaskLandline
}
