package search

import (
	"cmp"
	"context"
	"errors"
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
)

// Finder is the index, which the composition root connects; the service
// knows it by this interface. It filters by terms and knows nothing of
// rights.
type Finder interface {
	Find(ctx context.Context, q FinderQuery) (FinderHits, error)
	// Like lists records whose case text resembles a text, as far as the
	// scope lets it be read, and says what two texts share that others do not.
	Like(ctx context.Context, q FinderLike) (ids []string, shared func(a, b string) []string, err error)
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
	archive bool
}

// scopes are the viewer's, with the archive.
func (s *searching) scopes() [3]domain.Scope {
	out := s.viewer.scopes()
	archive := s.archiveScope()
	out[0], out[1] = append(out[0], archive...), append(out[1], archive...)
	return out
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
	hits, err := s.Box.Finder.Find(ctx, FinderQuery{Words: s.words, Only: s.q.Only,
		From: s.q.From, To: s.q.To, Scopes: s.scopes(), Except: except, ByTime: s.q.Sort == "time", Limit: max(end, judged)})
	if err != nil {
		return out, s.failed(ctx, err)
	}
	out.Partial, s.alike = hits.Partial, hits.Alike
	if !current || hits.Total <= judged {
		found, err := s.judge(hits.IDs)
		if err != nil {
			return out, err
		}
		out.Alike = s.alike && len(found) > 0
		out.Total, out.Exact, out.Facets = int64(len(found)), current && !hits.Partial, s.facets(countFacets(found))
		out.Items, err = s.hits(found[min(s.q.Offset, len(found)):min(end, len(found))])
		return out, err
	}
	found, err := s.judge(hits.IDs[min(s.q.Offset, len(hits.IDs)):min(end, len(hits.IDs))])
	if err != nil {
		return out, err
	}
	out.Total, out.Exact, out.Facets = hits.Total, hits.Exact, s.facets(hits.Counts)
	out.Items, err = s.hits(found)
	return out, err
}

// instead is the query with a word put right: the name of an organisation
// that sounds the same or differs in one character, which everybody may
// know, and which finds something for this person.
func (s *searching) instead(ctx context.Context) (string, error) {
	words := slices.Clone(s.words)
	for i, w := range s.words {
		name := s.meant(w.Text)
		if name == "" {
			continue
		}
		words[i] = FinderWord{Text: name}
		hits, err := s.Box.Finder.Find(
			ctx,
			FinderQuery{Words: words, Only: s.q.Only, From: s.q.From, To: s.q.To, Scopes: s.scopes(), Limit: 1},
		)
		if err != nil {
			return "", s.failed(ctx, err)
		}
		if hits.Alike || hits.Total == 0 {
			return "", nil
		}
		var text []string
		for _, w := range words {
			text = append(text, w.Text)
		}
		return strings.Join(text, " "), nil
	}
	return "", nil
}

// meant names the organisation that a word nearly names.
func (s *searching) meant(word string) string {
	var near []string
	for _, o := range s.Policy.ByCode {
		if o.Name == word {
			return ""
		}
		if s.Box.Finder.SameName(o.Name, word, true) {
			near = append(near, o.Name)
		}
	}
	slices.Sort(near)
	if len(near) == 0 {
		return ""
	}
	return near[0]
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

// judge keeps the hits that the caller may see and whose visible text
// matches: the index may be a moment behind, and finds words of more than
// two characters by their parts.
func (s *searching) judge(ids []string) ([]match, error) {
	var out []match
	for _, text := range ids {
		f, ok, err := s.visibleHit(text)
		if err != nil {
			return nil, err
		}
		if !ok {
			continue
		}
		m := match{Found: f}
		if m.passages, m.numbers, err = s.passages(f); err != nil {
			return nil, err
		}
		if err := s.addDigest(&m); err != nil {
			return nil, err
		}
		if s.matches(m) {
			out = append(out, m)
		}
	}
	return out, nil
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
	for i, values := range valuesOf(def, r) {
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

// matches: every word stands in what the caller may see of the record.
func (s *searching) matches(m match) bool {
	if s.alike {
		return slices.ContainsFunc(m.passages, func(p view.Passage) bool { return len(s.mark(p)) > 0 })
	}
	for _, w := range s.words {
		if !s.hasNumber(m, w) && !s.isNumber(m.Record, w.Text) && !s.contains(m.passages, w.Text) {
			return false
		}
	}
	return true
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

func (s *searching) contains(passages []view.Passage, word string) bool {
	if slices.ContainsFunc(passages, func(p view.Passage) bool { return p.Name && s.Box.Finder.SameName(p.Text, word, false) }) {
		return true
	}
	for _, part := range s.Box.Finder.Words(word) {
		if !slices.ContainsFunc(passages, func(p view.Passage) bool { return len(s.Box.Finder.Mark(p.Text, part, false)) > 0 }) {
			return false
		}
	}
	return true
}

// isNumber: the word is the matter's number or parts of it in their order,
// however the brackets are written: 枫人调0012 of 枫人调〔2026〕0012号.
func (s *searching) isNumber(r *domain.Record, word string) bool {
	parts := numberParts.FindAllString(strings.Join(s.Box.Finder.Words(word), ""), -1)
	return slices.ContainsFunc(append([]string{r.Number}, r.Aliases...), func(n string) bool {
		rest := strings.Join(s.Box.Finder.Words(n), "")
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

func countFacets(found []match) (out FacetCounts) {
	for i := range out {
		out[i] = map[string]int{}
	}
	for _, m := range found {
		for i, values := range valuesOf(m.Def, m.Record) {
			for _, value := range values {
				out[i][value]++
			}
		}
	}
	return out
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
	def, _, known := v.Policy.Kind(kind)
	if !known {
		return ""
	}
	switch facet {
	case FacetType:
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
		out[i].Snippets = s.endSnippets(m)
		for _, p := range m.passages {
			if p.Scan != nil || len(out[i].Snippets) == maxSnippets {
				continue
			}
			if marks := s.mark(p); len(marks) > 0 {
				out[i].Snippets = append(out[i].Snippets, p.Snippet(marks))
			}
		}
		if page, found := s.scanSnippet(m); found {
			out[i].Snippets = append(out[i].Snippets[:min(len(out[i].Snippets), maxSnippets-1)], page)
		}
	}
	return out, nil
}
