package search

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/facets"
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
	// Words splits a query into the phrases that Marker finds in full or not at all.
	Words(text string) []string
	// Marker finds the words of a query in a text as spans of characters, and
	// parts of them where the text is only alike.
	Marker(query string, alike bool) func(text string) [][2]int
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

// Facets is a filter: a value for each of facets.Names, "" for any.
type Facets [len(facets.Names)]string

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
	Counts                facets.Counts
	Others                []string // the words that were looked for beside the typed ones
}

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
func (b *Search) Connect(f Finder) { b.Finder, b.Views.ViewHooks.WordsOf = f, f.Words }

// IndexDir is where the index lives.
func (b *Search) IndexDir() string { return filepath.Join(b.Ledger.Opts.Dir, "index") }

// RebuildIndex has the index thrown away and filled again from the store.
func (b *Search) RebuildIndex(c policy.Caller) error {
	if b.Finder == nil {
		return errs.ErrBehind
	}
	b.Finder.Rebuild()
	return b.Ledger.AuditCaller(c, audit.Entry{Action: "index_rebuild", Result: "ok"})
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
		b.Ledger.Log.Warn("search index", "err", err)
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
	if err == nil && len(s.words) > 0 {
		out.FilesWaiting, out.FilesUnread, err = b.Views.ViewHooks.UnreadFiles(c)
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
	if err := view.NoteSearch(s.viewer.Viewer, "", q.Text); err != nil {
		return nil, err
	}
	if s.q.Text, err = s.numberForID(q.Text); err != nil {
		return nil, err
	}
	s.split()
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
			wrong.Add(facets.Names[i], "too_long", "筛选条件过长", "This filter is too long.")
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
	markers      map[marking]func(string) [][2]int
	others, also []string // the synonyms that were looked for, and those that hits have
}

// find asks the index within the caller's scopes.
func (s *searching) find(ctx context.Context, q FinderQuery) (FinderHits, error) {
	q.Words, q.Scopes = s.words, s.scopes()
	s.asked = q
	hits, err := s.ask(ctx, q)
	if err == nil && hits.Alike && s.searchesCases() {
		q.Scopes = s.alikeScopes()
		hits, err = s.ask(ctx, q)
	}
	return hits, err
}

// ask repeats a query without the hits that are not for the caller. The index also knows words that they may not read. A hit on those
// would keep it from looking for what is alike, or push other hits out, and so tell them that somebody used these words.
func (s *searching) ask(ctx context.Context, q FinderQuery) (FinderHits, error) {
	const rounds = 3
	for round := 1; ; round++ {
		hits, err := s.Box.Finder.Find(ctx, q)
		if err != nil {
			return hits, s.failed(ctx, err)
		}
		s.alike, s.others = hits.Alike, hits.Others
		if len(s.words) == 0 || round == rounds {
			return hits, nil
		}
		others, err := s.notForCaller(hits.IDs)
		if len(others) == 0 || err != nil {
			return hits, err
		}
		q.Except = slices.Concat(q.Except, others)
	}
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
	counts, checked := facets.NewCounts(), true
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
	out.Facets = facets.Named(s.Viewer, s.shownCounts(counts))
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
	s.Box.Ledger.Log.Warn("search index", "err", err)
	return errs.ErrIndex
}

// awaitIndex waits until the index has everything that was answered before
// the search came. When it takes too long, records that changed since are
// left out; when these are too many, current is false and nothing may be
// counted that was not judged.
func (s *searching) awaitIndex(ctx context.Context, out *api.SearchResult) (except []string, current bool, err error) {
	if err := s.Box.Ledger.Sync(ctx); err != nil {
		return nil, false, err
	}
	if out.Head, err = s.Box.Ledger.Store.Head(); err != nil {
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
	changes, err := b.Ledger.Store.Changes(b.Finder.Status().IndexedTo, MaxPending+1)
	if err != nil || len(changes) > MaxPending {
		return nil, false, err
	}
	for _, c := range changes {
		ids = append(ids, c.Record.String())
	}
	return ids, !b.Finder.Status().Rebuilding, nil
}

// split makes words of the text. What may be an ID card, a phone or a receipt's number is also looked for by its keyed hash.
func (s *searching) split() {
	for _, text := range fold.Fields(domain.JoinNumbers(s.q.Text)) {
		w, n := FinderWord{Text: text}, domain.NormalNumber(text)
		_, hashed := domain.SplitNumbers(n) // What the index holds as a hash must be looked up as one.
		if wire.IsReceiptNumber(n) {
			w.Hash = s.Box.numberHash(domain.SoughtNumber(n))
		} else if domain.ValidIDCard(n) || domain.ValidCreditCode(n) || slices.Contains(hashed, domain.SoughtNumber(n)) ||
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
	org, ok := b.Ledger.ID.Keys(b.Ledger.Organisation())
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
