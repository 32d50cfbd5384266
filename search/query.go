package search

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/blevesearch/bleve/v2/index/scorch"

	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

// Scope is a filter over the scope terms of documents: it takes one that
// has, for one of the clauses, one term of every set. The empty scope takes
// none.
type Scope [][][]string

// Word is one word of a query, as a person wrote it.
type Word struct {
	Text string
	Hash string // keyed hash, where it has the form of a personal number
}

// Query is what to look for. Empty filters match everything.
type Query struct {
	Words         []Word // all must match
	Only          Only
	From, To      int64 // of At; To is left out, 0 is no limit
	Scopes        [classes]Scope
	Except        []string // ids to leave out
	ByTime        bool     // newest first, not best first
	Offset, Limit int
	// Near asks for what resembles the words, even if some documents have them all. It finds nothing unless
	// the words describe something: a name or a number has no near misses.
	Near bool
}

// Hits are what a query found.
type Hits struct {
	IDs    []string // of the page
	Total  uint64
	Counts [facets]map[string]int // of hits by value
	// Exact says that every hit counted holds the words themselves. A word
	// of three and more characters is found by its pairs, which may also
	// stand apart.
	Exact bool
	// Alike: nothing holds all the words, so these are the documents that
	// hold most of them.
	Alike bool
	// Partial: the time was over before all of the index was looked at.
	Partial bool
}

// maxTime ends a query; what was found until then is the answer.
const maxTime = 2 * time.Second

// Find answers a query. Totals and facets count the whole hit set.
func (x *Index) Find(ctx context.Context, q Query) (hits Hits, err error) {
	if q.Near && !describes(textOf(q.Words)) {
		return Hits{Alike: true}, nil
	}
	words, exact := partsOf(q.Words)
	if len(q.Words) > 0 && len(words) == 0 {
		return Hits{Exact: true}, nil // signs alone
	}
	err = x.read(ctx, func(s *search) error {
		found, err := s.open(&q)
		if err != nil {
			return err
		}
		var total uint64
		if !q.Near {
			total, err = s.match(found, words)
		}
		hits.Exact, hits.Alike = exact && !slices.ContainsFunc(found, hasReworded), total == 0 && len(words) > 0
		if hits.Alike && !q.Near && err == nil { // somebody's name may be written otherwise
			if near, any := nearWords(words); any {
				total, err = s.match(found, near)
			}
		}
		if err != nil {
			return err
		}
		if total > 0 {
			hits.IDs, err = s.ranked(&q, found, words, total)
		} else if asked, ok := questionOf(q.Words); ok {
			hits.IDs, err = s.resembling(&q, found, asked)
		}
		hits.Total, hits.Counts, hits.Partial = totalOf(found), count(found), s.cut
		return err
	})
	return hits, err
}

// search is one question to one snapshot of the index.
type search struct {
	ctx   context.Context
	parts []*part
	cut   bool // was ended by its time
}

// late reports whether the time is over.
func (s *search) late() bool {
	s.cut = s.cut || s.ctx.Err() != nil
	return s.cut
}

// loadTables builds the word tables that are made on first use.
func loadTables() {
	synonyms.Words()
	homophones()
	official()
	spoken()
	subjects()
}

// read asks a snapshot of the index. After a panic Follow begins a new
// index, after an error it checks the segments.
func (x *Index) read(ctx context.Context, ask func(*search) error) (err error) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	defer func() {
		x.damaged.CompareAndSwap(false, errors.Is(err, errDamaged))
		x.suspect.CompareAndSwap(false, err != nil && ctx.Err() == nil)
	}()
	return guarded(func() (err error) {
		reader, err := x.scorch.Reader()
		if err != nil {
			return err
		}
		snapshot, ok := reader.(*scorch.IndexSnapshot)
		if !ok || snapshot == nil {
			return errors.New("search: the index is closed")
		}
		defer func() { err = errors.Join(err, snapshot.Close()) }()
		b := scratches.Get().(*scratch)
		parts, err := x.columns.parts(snapshot, b)
		if err != nil {
			return err
		}
		// The first query loads the word tables, and the first of a segment its columns. Neither may use up the time for searching.
		loadTables()
		limited, cancel := context.WithTimeout(ctx, maxTime)
		defer cancel()
		if err = ask(&search{ctx: limited, parts: parts}); err == nil {
			scratches.Put(b) // A query that failed may have left scores in it.
		}
		return errors.Join(err, ctx.Err())
	})
}

// open finds the documents that pass the filters and that the asker may read.
func (s *search) open(q *Query) ([]matched, error) {
	var keys [classes]string
	for c, scope := range q.Scopes {
		keys[c] = scope.key()
	}
	out := make([]matched, 0, len(s.parts))
	for _, p := range s.parts {
		if s.late() {
			break
		}
		m := matched{part: p}
		passing, err := p.passing(q)
		if err != nil {
			return nil, err
		}
		for c, scope := range q.Scopes {
			r, err := p.readableBy(scope, keys[c])
			if err != nil {
				return nil, err
			}
			if m.scopes[c] = r.docs; passing != nil {
				m.scopes[c] = r.docs.and(passing)
			}
			if Class(c) == Text {
				m.texts = r
			}
		}
		out = append(out, m)
	}
	return out, nil
}

func totalOf(found []matched) (n uint64) {
	for _, m := range found {
		n += uint64(m.hits.count())
	}
	return n
}

// ranked lists the page of hits. Those with the typed words stand before those with synonyms.
func (s *search) ranked(q *Query, found []matched, words []parts, total uint64) ([]string, error) {
	if len(q.Words) == 0 || q.ByTime || total == 1 {
		return names(found, newest(found, q.Offset+q.Limit), q.Offset)
	}
	by, terms := ofQuery.scorer(found), weightsOf(termsOfQuery(q.Words), everyClass...)
	for _, w := range words {
		for _, p := range w.phrases {
			terms = append(terms, weightsOfPieces(p.pieces, 1)...)
		}
	}
	top := best{keep: q.Offset + q.Limit}
	for i := range found {
		m := &found[i]
		if m.hits == nil {
			continue
		}
		score, err := by.score(m, m.readableHits(), terms, s.late)
		if err != nil {
			return nil, err
		}
		for doc := range m.first.each {
			score[doc] += firstScore
		}
		for _, reworded := range m.reworded {
			for doc := range reworded.and(m.hits).each {
				score[doc] -= rewordedScore
			}
		}
		for doc := range m.hits.backward { // Of equal scores the newest wins, so most are turned down at once.
			if score[doc] >= top.least() {
				top.add(hit{score[doc], m.at[doc], i, doc})
			}
			score[doc] = 0
		}
	}
	return names(found, top.sort(), q.Offset)
}

// readableHits are the hits that the asker may read, by class.
func (m *matched) readableHits() (out [classes]set) {
	for c, scope := range m.scopes {
		out[c] = scope.and(m.hits)
	}
	return out
}

func newest(found []matched, limit int) []hit {
	top := best{keep: limit}
	for i, m := range found {
		for doc := range m.hits.backward { // mostly newest first
			top.add(hit{at: m.at[doc], segment: i, doc: doc})
		}
	}
	return top.sort()
}

func names(found []matched, hits []hit, offset int) ([]string, error) {
	var out []string
	for _, h := range hits[min(offset, len(hits)):] {
		id, err := found[h.segment].segment.DocID(uint64(h.doc))
		if err != nil {
			return nil, err
		}
		out = append(out, string(id))
	}
	return out, nil
}

// Of what merely resembles the words, so many are of use, and those with so
// great a part of the best one's score. They are chosen from more by their
// pairs, and then put in order by single characters as well, which are in
// too many documents to begin with.
const (
	maxAlike   = 200
	leastAlike = 3
	considered = 1000
)

// resembling lists the documents that hold most of the words, where none
// holds all.
func (s *search) resembling(q *Query, found []matched, asked question) ([]string, error) {
	by := ofQuestion.scorer(found)
	terms := slices.Concat(weightsOf(asked.pairs, everyClass...), asked.meanings, weightsOf(asked.related, Text))
	singles := weightsOf(asked.singles, everyClass...)
	candidates, err := s.alike(found, by, terms, Only{}, considered)
	if err == nil && len(candidates.hits) < maxAlike && len(asked.keys) > 0 {
		candidates, err = s.alike(found, by, append(terms, weightsOf(asked.keys, Text)...), Only{}, considered)
		singles = slices.DeleteFunc(singles, func(w weighted) bool { return w.class == Text && asked.keys[w.term] > 0 })
	}
	if err != nil {
		return nil, err
	}
	only(found, candidates.hits)
	ordered := best{keep: maxAlike}
	for i := range found {
		m := &found[i]
		if m.hits == nil {
			continue
		}
		score, err := by.score(m, m.readableHits(), singles, s.late)
		if err != nil {
			return nil, err
		}
		for _, h := range candidates.hits {
			if h.segment == i {
				h.score, score[h.doc] = h.score+score[h.doc], 0
				ordered.add(h)
			}
		}
	}
	top := ordered.sort()
	factors := lawFactors(found, top)
	for len(top) > 0 && top[len(top)-1].score < top[0].score/asked.spread(len(top)) {
		top = top[:len(top)-1]
	}
	for i, h := range top {
		top[i].score *= factors[found[h.segment].lawOf(h.doc)]
	}
	sortHits(top)
	only(found, top)
	return names(found, top[:min(q.Offset+q.Limit, len(top))], q.Offset)
}

// only leaves these hits.
func only(found []matched, hits []hit) {
	for i := range found {
		found[i].hits = nil
	}
	for _, h := range hits {
		m := &found[h.segment]
		if m.hits == nil {
			m.hits = newSet(len(m.at))
		}
		m.hits.add(h.doc)
	}
}

// alike finds the best of all documents that have any of the terms.
func (s *search) alike(found []matched, by *scorer, terms []weighted, prefer Only, limit int) (*best, error) {
	top := &best{keep: limit}
	for i := range found {
		m := &found[i]
		score, err := by.score(m, m.scopes, terms, s.late)
		if err != nil {
			return nil, err
		}
		if err := m.favour(score, prefer); err != nil {
			return nil, err
		}
		least := max(top.least(), math.SmallestNonzeroFloat32)
		for doc, v := range score {
			if v >= least {
				top.add(hit{v, m.at[doc], i, uint32(doc)})
				least = max(least, top.least())
			}
		}
		clear(score)
	}
	return top, nil
}

// preferred is what a value that is preferred multiplies a score by.
const preferred = 1.5

func (p *part) favour(score []float32, prefer Only) error {
	for f, value := range prefer {
		if value == "" {
			continue
		}
		docs, err := p.docs(facetFields[f], value)
		if err != nil {
			return err
		}
		docs.Iterate(func(doc uint32) bool { score[doc] *= preferred; return true })
	}
	return nil
}

// count counts the hits by their values.
func count(found []matched) (out [facets]map[string]int) {
	for f := range out {
		out[f] = map[string]int{}
	}
	for _, m := range found {
		if m.hits == nil {
			continue
		}
		docs := m.list(m.hits)
		var sums [facets][]int
		for f := range sums {
			if len(m.values[f].names) == 1 {
				continue // No document has a value.
			}
			of, sum := m.values[f].of, make([]int, len(m.values[f].names))
			for _, doc := range docs {
				sum[of[doc]]++
			}
			sums[f] = sum
		}
		for f, sum := range sums {
			for i, n := range sum {
				if n == 0 {
					continue
				}
				for _, value := range m.values[f].names[i] {
					out[f][value] += n
				}
			}
		}
	}
	return out
}

// passing returns the documents that are not deleted and pass the filters. Here nil means all of them.
func (p *part) passing(q *Query) (set, error) {
	gone := p.segment.Deleted()
	if gone == nil && q.Only == (Only{}) && len(q.Except) == 0 && q.From <= 0 && q.To <= 0 {
		return nil, nil
	}
	out := newSet(len(p.at))
	if gone != nil {
		gone.WriteDenseTo(out)
	}
	if len(q.Except) > 0 {
		except, err := p.segment.DocNumbers(q.Except)
		if err != nil {
			return nil, err
		}
		out = out.with(p.expand(except, len(out)))
	}
	for i := range out {
		out[i] = ^out[i]
	}
	for f, value := range q.Only {
		if value == "" {
			continue
		}
		docs, err := p.docs(facetFields[f], value)
		if err != nil {
			return nil, err
		}
		out.keep(p.expand(docs, len(out)))
	}
	if q.From > 0 || q.To > 0 {
		for doc, at := range p.at {
			if at < q.From || q.To != 0 && at >= q.To {
				out.remove(uint32(doc))
			}
		}
	}
	return out, nil
}

// maxReadable bounds how many scopes a segment remembers, at an eighth of a
// byte for each document.
const maxReadable = 64

// readable are the documents that a scope takes, and the sum of the lengths
// of their case texts.
type readable struct {
	docs  set
	count int
	size  float64
}

// readableBy reads a scope. People ask again and again under the same one.
func (p *part) readableBy(scope Scope, key string) (*readable, error) {
	p.mu.Lock()
	known := p.readable[key]
	p.mu.Unlock()
	if known != nil {
		return known, nil
	}
	out := &readable{}
	for _, clause := range scope {
		var all set
		for i, terms := range clause {
			any, err := p.any(fieldScope, terms)
			if err != nil {
				return nil, err
			}
			if i > 0 {
				any = any.and(all)
			}
			if all = any; all == nil {
				break
			}
		}
		out.docs = out.docs.with(all)
	}
	for doc := range out.docs.each {
		out.count, out.size = out.count+1, out.size+lengths[p.length[doc]]
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.readable) >= maxReadable {
		clear(p.readable)
	}
	p.readable[key] = out
	return out, nil
}

// key names a scope: its terms have no control characters.
func (s Scope) key() string {
	var b strings.Builder
	for _, clause := range s {
		for _, set := range clause {
			for _, t := range set {
				b.WriteString(t)
				b.WriteByte(0)
			}
			b.WriteByte(1)
		}
		b.WriteByte(2)
	}
	return b.String()
}

// any returns the documents that have one of the terms.
func (p *part) any(field string, terms []string) (out set, err error) {
	for _, t := range terms {
		docs, err := p.docs(field, t)
		if err != nil {
			return nil, err
		}
		if !docs.IsEmpty() {
			out = out.with(p.expand(docs, (len(p.at)+63)/64))
		}
	}
	return out, nil
}

var everyClass = []Class{Summary, Text, Identity}

// termsOfQuery are the terms that rank, each with its weight: pairs, and
// runs of letters and digits. Single characters rank where they stand alone.
func termsOfQuery(words []Word) map[string]float64 {
	out := map[string]float64{}
	for _, w := range words {
		for _, part := range Words(w.Text) {
			for _, t := range termsOf(part) {
				out[t] = 1
			}
		}
	}
	return out
}

func isPair(term string) bool {
	first, size := utf8.DecodeRuneInString(term)
	return isHan(first) && size < len(term)
}

// countPairs says how often each pair of characters stands in a text.
func countPairs(text string) map[string]float64 {
	out := map[string]float64{}
	scan(join(text).text, func(term string, _, _ int) {
		if isPair(term) {
			out[term]++
		}
	})
	return out
}
