package search

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/audit"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/view"
	"github.com/fengqiao/fengqiao/search/fold"
)

// Finder is the index, which the composition root connects; the service
// knows it by this interface. It filters by terms and knows nothing of
// rights.
type Finder interface {
	Find(ctx context.Context, q FinderQuery) (FinderHits, error)
	// Like lists records whose case text resembles a text, as far as the
	// scope lets it be read, and says what two texts share that others do not.
	Like(ctx context.Context, q FinderLike) (ids []string, shared func(a, b string) []string, err error)
	// Words splits a query into the phrases that Mark finds in full or not at all.
	Words(text string) []string
	// Mark finds the words of a query in a text as spans of characters, and
	// parts of them where the text is only alike.
	Mark(text, query string, alike bool) [][2]int
	// SameName reports whether a word spells a name in letters or, where what
	// is alike counts as well, is nearly the same name.
	SameName(name, word string, alike bool) bool
	// WaitFor waits until the index has a change of the store.
	WaitFor(ctx context.Context, n uint64) bool
	Status() FinderStatus
	Rebuild()
	// Check reads the whole index; a damaged one is rebuilt.
	Check(ctx context.Context) error
}

// FinderWord is a word of a query, and its keyed hash where it has the form
// of a personal number.
type FinderWord struct{ Text, Hash string }

// FacetNames are the properties by which people filter and count hits.
var FacetNames = [...]string{"kind", "type", "town", "village", "year", "state", "outcome", "mediator", "typical"}

// Facets is a filter: a value for each of FacetNames, "" for any.
type Facets [len(FacetNames)]string

// FacetValues are those of one record.
type FacetValues [len(FacetNames)][]string

// Places in Facets.
const (
	FacetKind = iota
	FacetType
	FacetTown
	FacetVillage
	FacetYear
	FacetState
	FacetOutcome
	FacetMediator
	FacetTypical
)

// isTypical is the one value of its facet.
const isTypical = "yes"

// FinderQuery is what the index is asked. The scopes are those of coded
// summaries, case texts and persons.
type FinderQuery struct {
	Words         []FinderWord
	Only          Facets
	From, To      int64
	Scopes        [3]domain.Scope
	Except        []string
	ByTime        bool
	Near          bool // asks for what resembles the words, even if some records have them all
	Offset, Limit int
}

// FinderHits are what the index found. Exact: all that is counted holds the
// words themselves. Alike: nothing holds all of them, so these hold most.
// Partial: the time was over.
type FinderHits struct {
	IDs                   []string
	Total                 int64
	Exact, Alike, Partial bool
	Counts                FacetCounts
	Others                []string // the words that were looked for beside the typed ones
}

// FacetCounts are hits by value, for each of FacetNames.
type FacetCounts [len(FacetNames)]map[string]int

// FinderLike asks for what resembles a text. What has the preferred values
// counts as more alike.
type FinderLike struct {
	Text   string
	Only   Facets
	Prefer Facets
	From   int64
	Scope  domain.Scope
	Except []string
	Limit  int
}

// FinderStatus says how current the index is.
type FinderStatus struct {
	Documents  uint64
	IndexedTo  uint64
	Rebuilding bool
	Renewing   bool
	Percent    int
	LastError  string
}

// SearchQuery is what a person asks. Sort is "", relevance, or time.
type SearchQuery struct {
	Text, Sort    string
	Only          Facets
	From, To      int64
	Offset, Limit int
}

// Limits of a query.
const (
	maxQuery  = 100 // characters
	maxWords  = 8
	maxFilter = 64 // bytes of a filter
	maxOffset = 1000
	maxHits   = 50
	hitsPage  = 20
	// judged is up to how many hits every single one is judged on its
	// record before it is counted; of more, those shown are.
	judged = 200
	// patience is how long a search waits for changes that are not in the
	// index yet, maxPending how many of them it leaves out after that.
	patience   = time.Second
	MaxPending = 1000
)

// Connect gives the service its index.
func (b *Search) Connect(f Finder) { b.Finder, b.WordsOf = f, f.Words }

// IndexDir is where the index lives.
func (b *Search) IndexDir() string { return filepath.Join(b.Opts.Dir, "index") }

// RebuildIndex has the index thrown away and filled again from the store.
func (b *Search) RebuildIndex(c policy.Caller) error {
	if b.Finder == nil {
		return errs.ErrBehind
	}
	b.Finder.Rebuild()
	return b.NoteFor(c.User, audit.Entry{Action: "index_rebuild", Result: "ok"})
}

// IndexStatus says how current the index is.
func (b *Search) IndexStatus() (FinderStatus, error) {
	if b.Finder == nil {
		return FinderStatus{}, errs.ErrBehind
	}
	return b.Finder.Status(), nil
}

// CheckIndex reads the whole index.
func (b *Search) CheckIndex(ctx context.Context) error {
	if b.Finder == nil {
		return errs.ErrBehind
	}
	err := b.Finder.Check(ctx)
	if err != nil && ctx.Err() == nil {
		b.Log.Warn("search index", "err", err)
		return errs.ErrIndex
	}
	return err
}

// Search finds records. What the caller may read in which class of text is
// a filter of the index, so that totals and facets count nothing else; what
// is shown is judged on the record once more.
func (b *Search) Search(ctx context.Context, c policy.Caller, q SearchQuery) (api.SearchResult, error) {
	start := time.Now()
	s, err := b.newSearch(c, q)
	if err != nil {
		return api.SearchResult{}, err
	}
	out, err := s.run(ctx)
	if err == nil && (out.Alike || out.Total == 0) {
		out.Instead, err = s.instead(ctx)
	}
	out.Also = s.also
	status := b.Finder.Status()
	out.IndexedTo, out.Rebuilding, out.Percent = status.IndexedTo, status.Rebuilding, status.Percent
	if status.Renewing { // The old index still answers in full.
		out.Percent = 100
	}
	out.TookMS = time.Since(start).Milliseconds()
	return out, err
}

// newSearch checks a query and splits it into words.
func (b *Search) newSearch(c policy.Caller, q SearchQuery) (s *searching, err error) {
	if err := q.check(); err != nil {
		return nil, err
	}
	if b.Finder == nil {
		return nil, errs.ErrBehind
	}
	s = &searching{viewer: b.viewer(c), q: q}
	s.split()
	if err := view.NoteSearch(s.viewer.Viewer, "", q.Text); err != nil {
		return nil, err
	}
	s.archive, err = s.ReadsArchive()
	return s, err
}

func (q SearchQuery) check() error {
	var wrong errs.InputError
	if utf8.RuneCountInString(q.Text) > maxQuery || len(strings.Fields(q.Text)) > maxWords || !utf8.ValidString(q.Text) {
		wrong.Add("q", "too_long", "最多输入 100 个字、8 个词，请精简后再搜", "At most 100 characters and 8 words. Use fewer.")
	}
	if q.Offset < 0 || q.Offset > maxOffset {
		wrong.Add("offset", "too_deep", "最多翻到第 1000 条，请加条件缩小范围", "Only the first 1000 results can be paged. Narrow the search.")
	}
	for i, v := range q.Only {
		if len(v) > maxFilter {
			wrong.Add(FacetNames[i], "too_long", "筛选条件过长", "This filter is too long.")
		}
	}
	if !slices.Contains([]string{"", "relevance", "time"}, q.Sort) {
		wrong.Add("sort", "no_such_value", "排序只能是 relevance（相关）或 time（最新）", "Sort by relevance or time.")
	}
	return wrong.OrNil()
}

// searching is one search of one person.
type searching struct {
	*viewer
	q     SearchQuery
	words []FinderWord
	alike bool // nothing holds all the words
	// archive: the caller finds by their words what the townships filed, too.
	archive      bool
	asked        FinderQuery
	listed       []string // the full hits, while near misses are looked for
	others, also []string // the synonyms that were looked for, and those that hits have
}

// find asks the index within the caller's scopes.
func (s *searching) find(ctx context.Context, q FinderQuery) (FinderHits, error) {
	q.Words, q.Scopes = s.words, s.scopes()
	s.asked = q
	hits, err := s.Box.Finder.Find(ctx, q)
	if err == nil && hits.Alike && s.searchesCases() {
		q.Scopes = s.alikeScopes()
		hits, err = s.Box.Finder.Find(ctx, q)
	}
	if err != nil {
		return hits, s.failed(ctx, err)
	}
	s.alike, s.others = hits.Alike, hits.Others
	return hits, nil
}

// match is a hit whose record was read, with what of it the caller may see.
type match struct {
	lookup.Found
	passages []view.Passage
	numbers  []string
	title    string // de-identified, of a case that the caller has not borrowed
}

func (s *searching) run(ctx context.Context) (api.SearchResult, error) {
	out := api.SearchResult{Items: []api.SearchHit{}, Facets: map[string][]api.FacetCount{}}
	except, current, err := s.awaitIndex(ctx, &out)
	if err != nil {
		return out, err
	}
	limit := min(max(s.q.Limit, 1), maxHits)
	if s.q.Limit == 0 {
		limit = hitsPage
	}
	end := s.q.Offset + limit
	hits, err := s.find(ctx, FinderQuery{Only: s.q.Only, From: s.q.From, To: s.q.To, Except: except, ByTime: s.q.Sort == "time",
		Limit: 2*end + judged}) // Some hits fail the check on their record.
	if err != nil {
		return out, err
	}
	var page []match
	var listed []string
	counts, checked := newFacetCounts(), true
	for m, err := range s.judged(hits.IDs) {
		if err != nil {
			return out, err
		}
		if len(listed) == end && current && hits.Total > judged {
			checked = false
			break
		}
		if listed = append(listed, m.Record.ID.String()); len(listed) > s.q.Offset && len(listed) <= end {
			page = append(page, m)
		}
		countFacets(counts, m)
	}
	out.Partial, out.Alike = hits.Partial, s.alike && len(listed) > 0
	out.Total, out.Exact = int64(len(listed)), current && !hits.Partial && hits.Total == int64(len(hits.IDs))
	if !checked {
		out.Total, out.Exact, counts = hits.Total, hits.Exact && !s.archive, hits.Counts
	}
	out.Facets = s.facets(s.shownCounts(counts))
	if out.Items, err = s.hits(page); err == nil && checked && s.q.Offset == 0 {
		out.Near, err = s.near(ctx, listed, nil)
	}
	return out, err
}

// failed says what a person can do about an index that did not answer.
func (s *searching) failed(ctx context.Context, err error) error {
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, context.DeadlineExceeded):
		var wrong errs.InputError
		wrong.Add("q", "too_broad", "搜索范围太大，没有在时限内完成，请加词或加筛选条件", "This search was too broad to finish in time. Add words or filters.")
		return &wrong
	}
	s.Box.Log.Warn("search index", "err", err)
	return errs.ErrIndex
}

// awaitIndex waits until the index has everything that was answered before
// the search came. When it takes too long, records that changed since are
// left out; when these are too many, current is false and nothing may be
// counted that was not judged.
func (s *searching) awaitIndex(ctx context.Context, out *api.SearchResult) (except []string, current bool, err error) {
	if err := s.Box.Settled(ctx); err != nil {
		return nil, false, err
	}
	if out.Head, err = s.Box.Store.Head(); err != nil {
		return nil, false, err
	}
	return s.Box.pending(ctx, out.Head)
}

// pending lists the records whose last change the index lacks.
func (b *Search) pending(ctx context.Context, head uint64) (ids []string, few bool, err error) {
	wait, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if b.Finder.WaitFor(wait, head) {
		return nil, true, nil
	}
	changes, err := b.Store.Changes(b.Finder.Status().IndexedTo, MaxPending+1)
	if err != nil || len(changes) > MaxPending {
		return nil, false, err
	}
	for _, c := range changes {
		ids = append(ids, c.Record.String())
	}
	return ids, !b.Finder.Status().Rebuilding, nil
}

// split makes words of the text. What may be an ID card or a phone is also
// looked for by its keyed hash.
func (s *searching) split() {
	for _, text := range strings.Fields(domain.JoinNumbers(s.q.Text)) {
		w := FinderWord{Text: text}
		_, hashed := domain.SplitNumbers(text) // What the index holds as a hash must be looked up as one.
		if n := domain.NormalNumber(text); domain.ValidIDCard(n) || domain.ValidCreditCode(n) || slices.Contains(hashed, n) ||
			len(n) >= minPhone && domain.ValidPhone(domain.NormalPhone(text)) {
			w.Hash = s.Box.numberHash(domain.SoughtNumber(text))
		} else if end, ok := askedEnd(text); ok {
			w.Hash = s.Box.numberHash(end)
		}
		s.words = append(s.words, w)
	}
}

// minPhone: shorter public numbers are not personal.
const minPhone = 7

// numberHash is "" before set-up.
func (b *Search) numberHash(n string) string {
	org, ok := b.ID.Keys(b.Organisation())
	if !ok {
		return ""
	}
	return ledger.MatchOf(org.Match, n)
}

// scopes are the caller's filters for summaries, case texts and persons.
func (v *viewer) scopes() [3]domain.Scope {
	return [3]domain.Scope{
		domain.ScopeOf(v.Policy, v.Caller.Subject, domain.SightSummary),
		domain.ScopeOf(v.Policy, v.Caller.Subject, domain.SightText),
		domain.ScopeOf(v.Policy, v.Caller.Subject, domain.SightTeam),
	}
}

// judged visits the hits that the caller may see and whose visible text matches. The index may be
// a moment behind, and finds words of more than two characters by their parts.
func (s *searching) judged(ids []string) iter.Seq2[match, error] {
	return func(yield func(match, error) bool) {
		for _, id := range ids {
			if m, ok, err := s.judge(id); (ok || err != nil) && !yield(m, err) {
				return
			}
		}
	}
}

func (s *searching) judge(id string) (m match, ok bool, err error) {
	f, ok, err := s.visibleHit(id)
	if err != nil || !ok {
		return m, false, err
	}
	if twice, err := s.repeatsOwnCase(f); twice || err != nil {
		return m, false, err
	}
	if m, err = s.matchOf(f); err != nil || !s.matches(m) {
		return m, false, err
	}
	s.noteOthers(m)
	return m, true, nil
}

// matchOf reads what the caller may search in a record.
func (s *searching) matchOf(f lookup.Found) (m match, err error) {
	m.Found = f
	if m.passages, m.numbers, err = s.passages(f); err == nil {
		err = s.addDigest(&m)
	}
	return m, err
}

// visibleHit reads a record that the index named.
func (s *searching) visibleHit(text string) (lookup.Found, bool, error) {
	id, err := envelope.ParseRecordID(text)
	if err != nil {
		return lookup.Found{}, false, err
	}
	r, def, err := s.Box.Visible(s.Policy, s.Caller.Subject, id)
	if errors.Is(err, errs.ErrNotFound) {
		return lookup.Found{}, false, nil
	}
	if err != nil || !Searchable(def) && !isDigest(def) || r.Erased || !s.fits(def, r) {
		return lookup.Found{}, false, err
	}
	return lookup.Found{Record: r, Def: def, Sight: domain.SightOf(s.Policy, s.Caller.Subject, def, r)}, true, nil
}

// fits: the record, which may be newer than the index, passes the filters.
func (s *searching) fits(def *domain.Definition, r *domain.Record) bool {
	for i, values := range indexedValues(def, r) {
		if only := s.q.Only[i]; only != "" && !slices.Contains(values, only) {
			return false
		}
	}
	return r.CreatedAt >= s.q.From && (s.q.To == 0 || r.CreatedAt < s.q.To)
}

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

// matches reports whether every word stands in what the caller may see of the record, or any part of one if it is only alike.
func (s *searching) matches(m match) bool {
	text := wholeText(m.passages)
	isName := func(w FinderWord) bool {
		return slices.ContainsFunc(m.passages, func(p view.Passage) bool { return p.Name && s.Box.Finder.SameName(p.Text, w.Text, s.alike) })
	}
	if s.alike {
		return len(s.Box.Finder.Mark(text, s.q.Text, true)) > 0 || slices.ContainsFunc(s.words, isName)
	}
	for _, w := range s.words {
		if !s.hasNumber(m, w) && !s.isNumber(m.Record, w.Text) && !isName(w) && !s.contains(text, w.Text) {
			return false
		}
	}
	return true
}

// betweenPassages is a sign, because white space would join the end of one passage to the start of the next.
const betweenPassages = "|"

func wholeText(passages []view.Passage) string {
	var text strings.Builder
	for _, p := range passages {
		text.WriteString(p.Text)
		text.WriteString(betweenPassages)
	}
	return text.String()
}

// hasNumber reports whether a word is one of a record's ID cards or telephones, or the end of a telephone.
func (s *searching) hasNumber(m match, w FinderWord) bool {
	return w.Hash != "" && slices.ContainsFunc(withEnds(m.numbers), func(n string) bool { return s.Box.numberHash(n) == w.Hash })
}

// mark finds what matches in a passage. A name that is written otherwise
// matches as a whole.
func (s *searching) mark(p view.Passage) [][2]int {
	marks := s.Box.Finder.Mark(p.Text, s.q.Text, s.alike)
	if len(marks) == 0 && p.Name &&
		slices.ContainsFunc(s.words, func(w FinderWord) bool { return s.Box.Finder.SameName(p.Text, w.Text, s.alike) }) {
		return [][2]int{{0, utf8.RuneCountInString(p.Text)}}
	}
	return marks
}

// contains reports whether a text has every phrase of a word, as typed or in other words.
func (s *searching) contains(text, word string) bool {
	return !slices.ContainsFunc(s.Box.Finder.Words(word), func(phrase string) bool { return len(s.Box.Finder.Mark(text, phrase, false)) == 0 })
}

// isNumber: the word is the matter's number or parts of it in their order,
// however the brackets are written: 枫人调0012 of 枫人调〔2026〕0012号.
func (s *searching) isNumber(r *domain.Record, word string) bool {
	parts := numberParts.FindAllString(fold.Compact(word), -1)
	return slices.ContainsFunc(append([]string{r.Number}, r.Aliases...), func(n string) bool {
		rest := fold.Compact(n)
		for _, part := range parts {
			at := strings.Index(rest, part)
			if at < 0 {
				return false
			}
			rest = rest[at+len(part):]
		}
		return len(parts) > 0
	})
}

var numberParts = regexp.MustCompile(`\d+|\D+`)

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

const (
	maxSnippets = 3
)

// hits are the rows of matches, with the best passages marked.
func (s *searching) hits(found []match) ([]api.SearchHit, error) {
	out := make([]api.SearchHit, len(found))
	for i, m := range found {
		row, err := s.Row(m.Found)
		if err != nil {
			return nil, err
		}
		out[i].Row = row
		s.describeCase(m, &out[i])
		out[i].Snippets = s.snippets(m)
	}
	return out, nil
}

// snippets returns the best passages of a hit. If the pieces of a phrase stand in different passages, it marks each of them.
func (s *searching) snippets(m match) []api.Snippet {
	out := s.endSnippets(m)
	for _, p := range m.passages {
		if p.Scan != nil || len(out) == maxSnippets && !s.alike {
			continue
		}
		if marks := s.mark(p); len(marks) > 0 {
			out = append(out, p.Snippet(marks))
		}
	}
	if s.alike {
		slices.SortStableFunc(out, func(a, b api.Snippet) int { return markedLength(b) - markedLength(a) })
		out = out[:min(len(out), maxSnippets)]
	}
	if page, found := s.scanSnippet(m); found {
		out = append(out[:min(len(out), maxSnippets-1)], page)
	}
	if len(out) == 0 && !s.alike {
		s.alike = true
		defer func() { s.alike = false }()
		return s.snippets(m)
	}
	return out
}

// markedLength counts the characters of the different words that a snippet marks. Single characters say little, and count for nothing.
func markedLength(s api.Snippet) (n int) {
	runes, seen := []rune(s.Text), map[string]bool{}
	for _, mark := range s.Marks {
		if word := string(runes[mark[0]:mark[1]]); !seen[word] && mark[1]-mark[0] > 1 {
			seen[word], n = true, n+mark[1]-mark[0]
		}
	}
	return n
}
