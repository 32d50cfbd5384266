package search

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"

	"github.com/fengqiao/fengqiao/search/fold"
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
const maxTime = 300 * time.Millisecond

// Find answers a query. Totals and facets count the whole hit set.
func (x *Index) Find(ctx context.Context, q Query) (hits Hits, err error) {
	words, exact := partsOf(q.Words)
	if len(q.Words) > 0 && len(words) == 0 {
		return Hits{Exact: true}, nil // signs alone
	}
	err = x.read(ctx, func(s *search) error {
		hits.Exact = exact
		found, total, err := s.match(&q, words)
		if total == 0 && err == nil && len(words) > 0 { // somebody's name may be written otherwise
			hits.Alike = true
			found, total, err = s.match(&q, nearWords(words))
		}
		if err != nil {
			return err
		}
		if alike := pairsOf(q.Words); total == 0 && alike != nil {
			hits.IDs, err = s.resembling(&q, found, alike)
		} else {
			hits.IDs, err = s.ranked(&q, found)
		}
		hits.Total, hits.Counts, hits.Partial = totalOf(found), count(found), s.cut
		return err
	})
	return hits, err
}

// parts are what is between the signs of a word, each with its terms.
type parts struct {
	Word
	terms [][]string
	names []string // terms of persons, each of which is enough
}

// nearWords also take persons whose names are nearly the same.
func nearWords(words []parts) []parts {
	out := slices.Clone(words)
	for i, w := range words {
		if name := nameOf(w.Text); name != nil {
			out[i].names = nearly(name)
		}
	}
	return out
}

// partsOf leaves words out that are signs alone. Exact: every part is one
// term.
func partsOf(words []Word) (out []parts, exact bool) {
	exact = true
	for _, w := range words {
		p := parts{Word: w}
		for _, part := range Words(w.Text) {
			terms := termsOf(part)
			slices.SortStableFunc(terms, longer)
			p.terms, exact = append(p.terms, terms), exact && len(terms) == 1 && terms[0] == part
		}
		slices.SortStableFunc(p.terms, func(a, b []string) int { return longer(a[0], b[0]) })
		if letters := Words(w.Text); len(letters) == 1 &&
			!strings.ContainsFunc(letters[0], func(r rune) bool { return r < 'a' || r > 'z' }) {
			p.names = letters
		}
		if len(p.terms) > 0 {
			out = append(out, p)
		}
	}
	return out, exact
}

// longer puts long terms first: they are in few documents, and what is left
// for the others is small then.
func longer(a, b string) int { return len(b) - len(a) }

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

// read asks a snapshot of the index. After a panic Follow begins a new
// index, after an error it checks the segments.
func (x *Index) read(ctx context.Context, ask func(*search) error) (err error) {
	limited, cancel := context.WithTimeout(ctx, maxTime)
	defer cancel()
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
		parts, err := x.columns.parts(snapshot)
		if err != nil {
			return err
		}
		return errors.Join(ask(&search{ctx: limited, parts: parts}), ctx.Err())
	})
}

// match finds the documents that hold every word, each in a class of text
// that the asker may read in that document.
func (s *search) match(q *Query, words []parts) (out []matched, total uint64, err error) {
	for _, p := range s.parts {
		if s.late() {
			break
		}
		m := matched{part: p, first: roaring.New()}
		if m.scopes, err = p.scopes(q); err != nil {
			return nil, 0, err
		}
		if m.texts, err = p.readableBy(q.Scopes[Text]); err != nil {
			return nil, 0, err
		}
		m.hits = m.scopes[Summary]
		for _, w := range words {
			docs, err := m.word(w)
			if err != nil {
				return nil, 0, err
			}
			m.hits = roaring.And(m.hits, docs)
		}
		m.first.And(m.hits)
		out = append(out, m)
	}
	return out, totalOf(out), nil
}

func totalOf(found []matched) (n uint64) {
	for _, m := range found {
		n += m.hits.GetCardinality()
	}
	return n
}

// ranked lists the page of hits.
func (s *search) ranked(q *Query, found []matched) ([]string, error) {
	if len(q.Words) == 0 || q.ByTime {
		return names(found, newest(found, q.Offset+q.Limit), q.Offset)
	}
	terms, err := ofQuery.weigh(found, termsOfQuery(q.Words), everyClass...)
	if err != nil {
		return nil, err
	}
	top, err := s.best(found, terms, q.Offset+q.Limit)
	if err != nil {
		return nil, err
	}
	return names(found, top, q.Offset)
}

func newest(found []matched, limit int) []hit {
	top := best{keep: limit}
	for i, m := range found {
		for all := m.hits.ReverseIterator(); all.HasNext(); { // mostly newest first
			doc := all.Next()
			top.add(hit{at: m.at[doc], segment: i, doc: doc})
		}
	}
	return top.sort()
}

// best ranks the hits by their terms.
func (s *search) best(found []matched, terms []*weighted, limit int) ([]hit, error) {
	top := best{keep: limit}
	for i, m := range found {
		if m.hits.IsEmpty() {
			continue
		}
		score, err := m.score(terms, s.late)
		if err != nil {
			return nil, err
		}
		m.hits.Iterate(func(doc uint32) bool {
			top.add(hit{score[doc], m.at[doc], i, doc})
			score[doc] = 0
			return true
		})
		scores.Put(&score)
	}
	return top.sort(), nil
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
	ofSingle   = 0.5 // of the weight of a pair
)

// resembling lists the documents that hold most of the words, where none
// holds all.
func (s *search) resembling(q *Query, found []matched, pairs map[string]float64) ([]string, error) {
	terms, err := ofQuery.weigh(found, pairs, everyClass...)
	if err != nil {
		return nil, err
	}
	top, err := s.alike(found, terms, Only{}, considered)
	if err != nil {
		return nil, err
	}
	for pair := range maps.Clone(pairs) {
		for _, r := range pair {
			pairs[string(r)] = ofSingle
		}
	}
	if terms, err = ofQuery.weigh(found, pairs, everyClass...); err != nil {
		return nil, err
	}
	only(found, top)
	if top, err = s.best(found, terms, maxAlike); err != nil {
		return nil, err
	}
	for len(top) > 0 && top[len(top)-1].score < top[0].score/leastAlike {
		top = top[:len(top)-1]
	}
	only(found, top)
	return names(found, top[:min(q.Offset+q.Limit, len(top))], q.Offset)
}

// only leaves these hits.
func only(found []matched, hits []hit) {
	for i := range found {
		found[i].hits = roaring.New()
	}
	for _, h := range hits {
		found[h.segment].hits.Add(h.doc)
	}
}

// alike ranks all documents that have any of the terms.
func (s *search) alike(found []matched, terms []*weighted, prefer Only, limit int) ([]hit, error) {
	top := best{keep: limit}
	for i, m := range found {
		m.hits = nil
		score, err := m.score(terms, s.late)
		if err != nil {
			return nil, err
		}
		if err := m.favour(score, prefer); err != nil {
			return nil, err
		}
		for doc, v := range score {
			if v > 0 && v >= top.last.score {
				top.add(hit{v, m.at[doc], i, uint32(doc)})
			}
			score[doc] = 0
		}
		scores.Put(&score)
	}
	return top.sort(), nil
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
	buf := make([]uint32, 1024)
	for f := range out {
		out[f] = map[string]int{}
	}
	for _, m := range found {
		var sums [facets][]int
		for f := range sums {
			sums[f] = make([]int, len(m.values[f].names))
		}
		all := m.hits.ManyIterator()
		for n := all.NextMany(buf); n > 0; n = all.NextMany(buf) {
			for f := range sums {
				of, sum := m.values[f].of, sums[f]
				for _, doc := range buf[:n] {
					sum[of[doc]]++
				}
			}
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

// scopes are the documents that pass the filters and that the asker may
// read, by class.
func (p *part) scopes(q *Query) (out [classes]*roaring.Bitmap, err error) {
	for c := range out {
		r, err := p.readableBy(q.Scopes[c])
		if err != nil {
			return out, err
		}
		out[c] = r.docs
	}
	if gone := p.segment.Deleted(); gone != nil {
		for c := range out {
			out[c] = roaring.AndNot(out[c], gone)
		}
	}
	for f, value := range q.Only {
		if value == "" {
			continue
		}
		docs, err := p.docs(facetFields[f], value)
		if err != nil {
			return out, err
		}
		for c := range out {
			out[c] = roaring.And(out[c], docs)
		}
	}
	if len(q.Except) > 0 {
		except, err := p.segment.DocNumbers(q.Except)
		if err != nil {
			return out, err
		}
		for c := range out {
			out[c] = roaring.AndNot(out[c], except)
		}
	}
	if q.From > 0 || q.To > 0 {
		for c := range out {
			out[c] = p.between(out[c], q.From, q.To)
		}
	}
	return out, nil
}

func (p *part) between(docs *roaring.Bitmap, from, to int64) *roaring.Bitmap {
	var within []uint32
	docs.Iterate(func(doc uint32) bool {
		if at := p.at[doc]; at >= from && (to == 0 || at < to) {
			within = append(within, doc)
		}
		return true
	})
	return roaring.BitmapOf(within...)
}

// maxReadable bounds how many scopes a segment remembers, at an eighth of a
// byte for each document.
const maxReadable = 64

// readable are the documents that a scope takes, and the sum of the lengths
// of their case texts.
type readable struct {
	docs *roaring.Bitmap
	size float64
}

// readableBy reads a scope. People ask again and again under the same one.
func (p *part) readableBy(scope Scope) (*readable, error) {
	key := scope.key()
	p.mu.Lock()
	known := p.readable[key]
	p.mu.Unlock()
	if known != nil {
		return known, nil
	}
	out := &readable{docs: roaring.New()}
	for _, clause := range scope {
		var all *roaring.Bitmap
		for _, set := range clause {
			any, err := p.any(fieldScope, set)
			if err != nil {
				return nil, err
			}
			if all == nil {
				all = any
			} else {
				all.And(any)
			}
		}
		if all != nil {
			out.docs.Or(all)
		}
	}
	out.docs.RunOptimize() // counting within long runs takes a third of the time
	out.docs.Iterate(func(doc uint32) bool { out.size += lengths[p.length[doc]]; return true })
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

func (p *part) any(field string, terms []string) (*roaring.Bitmap, error) {
	out := roaring.New()
	for _, t := range terms {
		docs, err := p.docs(field, t)
		if err != nil {
			return nil, err
		}
		out.Or(docs)
	}
	return out, nil
}

// word finds what a person wrote between spaces: a matter's number, a
// personal number in full, or words that all stand in texts.
func (m *matched) word(w parts) (*roaring.Bitmap, error) {
	var hits *roaring.Bitmap
	for _, terms := range w.terms {
		within := roaring.New()
		for c, field := range classFields {
			of := m.scopes[c]
			if hits != nil {
				of = roaring.And(of, hits)
			}
			docs, err := m.all(field, terms, of)
			if err != nil {
				return nil, err
			}
			within.Or(docs)
		}
		hits = within
	}
	spellings := fold.NumberSpellings(w.Text)
	for i := range spellings {
		spellings[i] = FoldNumber(spellings[i])
	}
	number, err := m.any(fieldNumber, spellings)
	if err != nil {
		return nil, err
	}
	number.And(m.scopes[Summary])
	m.first.Or(number)
	if w.Hash != "" {
		person, err := m.all(fieldHash, []string{w.Hash}, m.scopes[Identity])
		if err != nil {
			return nil, err
		}
		m.first.Or(person)
		number = roaring.Or(number, person)
	}
	if len(w.names) > 0 {
		persons, err := m.any(fieldName, w.names)
		if err != nil {
			return nil, err
		}
		persons.And(m.scopes[Identity])
		number = roaring.Or(number, persons)
	}
	hits.Or(number)
	return hits, nil
}

// all are the documents of a set that have all terms.
func (p *part) all(field string, terms []string, of *roaring.Bitmap) (*roaring.Bitmap, error) {
	for _, t := range terms {
		if of.IsEmpty() {
			break // looking up a term costs more than the rest
		}
		docs, err := p.docs(field, t)
		if err != nil {
			return nil, err
		}
		of = roaring.And(docs, of)
	}
	return of, nil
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

// pairsOf are the terms by which documents resemble a query. Numbers do not:
// another one is no better than none.
func pairsOf(words []Word) map[string]float64 {
	out := termsOfQuery(words)
	maps.DeleteFunc(out, func(t string, _ float64) bool { return !isPair(t) })
	if len(out) < 2 {
		return nil
	}
	for _, w := range words {
		for _, t := range officialTerms(w.Text) {
			if out[t] == 0 {
				out[t] = ofOfficial
			}
		}
	}
	return out
}

func isPair(term string) bool {
	first, size := utf8.DecodeRuneInString(term)
	return isHan(first) && size < len(term)
}

// Like asks for documents whose case text resembles a text. Those that have
// the preferred values, as the same type, count as more alike.
type Like struct {
	Text   string
	Only   Only
	Prefer Only
	From   int64
	Scope  Scope // of class Text
	Except []string
	Limit  int
}

// Resembling are documents, most alike first, and how much each pair of
// characters says.
type Resembling struct {
	IDs   []string
	Pairs map[string]float64
}

// maxLikeTerms bounds a resemblance. What a text says often and few others
// say tells most of it: the rarest terms alone are names and slips.
const maxLikeTerms = 150

// Like lists candidates; how alike they are is for the asker to measure on
// the records.
func (x *Index) Like(ctx context.Context, l Like) (out Resembling, err error) {
	q := Query{Only: l.Only, From: l.From, Except: l.Except, Scopes: [classes]Scope{l.Scope, l.Scope, nil}}
	err = x.read(ctx, func(s *search) error {
		found, total, err := s.match(&q, nil)
		if err != nil || total == 0 {
			return err
		}
		counts := countPairs(l.Text)
		terms, err := ofText.weigh(found, counts, Text)
		if err != nil {
			return err
		}
		terms = terms[:min(len(terms), maxLikeTerms)]
		for _, t := range terms { // a word said ten times does not weigh ten times as much
			t.scale(1 / (counts[t.term] + 1))
		}
		top, err := s.alike(found, terms, l.Prefer, l.Limit)
		if err != nil {
			return err
		}
		out.Pairs = map[string]float64{}
		for _, t := range terms {
			out.Pairs[t.term] = t.idf
		}
		out.IDs, err = names(found, top, 0)
		return err
	})
	return out, err
}

// Shared lists what two texts have in common and few others have, the most
// telling first: runs of the pairs of a resemblance.
func (r Resembling) Shared(a, b string, limit int) []string {
	folded, other := []rune(FoldString(a)), FoldString(b)
	worth := map[string]float64{}
	for i := 0; i < len(folded); i++ {
		sum, end := 0.0, i+1
		for end < len(folded) && r.Pairs[string(folded[end-1:end+1])] > 0 && strings.Contains(other, string(folded[i:end+1])) {
			sum, end = sum+r.Pairs[string(folded[end-1:end+1])], end+1
		}
		if sum > 0 {
			worth[string(folded[i:end])] = sum
			i = end - 1
		}
	}
	out := slices.SortedFunc(
		maps.Keys(worth),
		func(a, b string) int { return cmp.Or(cmp.Compare(worth[b], worth[a]), strings.Compare(a, b)) },
	)
	return out[:min(len(out), limit)]
}

// countPairs says how often each pair of characters stands in a text.
func countPairs(text string) map[string]float64 {
	out := map[string]float64{}
	scan(FoldString(text), func(term string, _, _ int) {
		if isPair(term) {
			out[term]++
		}
	})
	return out
}
