package search

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"
)

// Ranking is BM25 (Robertson and Zaragoza 2009, formula 3.15). How often a
// term stands in a text is known by levels, and documents of the asker's
// scope alone count for how rare it is: what a person may not see does not
// even change an order.
type bm25 struct {
	k1 float64 // how much it says that a term stands in a text often
	b  float64 // how much a long text has to have more
}

// What fits few words does not fit a whole text that asks for others: it has
// so much in common with long ones that length counts in full.
var (
	ofQuery = bm25{k1: 1.6, b: 0.75}
	ofText  = bm25{k1: 2.4, b: 1}
)

// ofQuestion prefers a text that has many of a question's terms to one that repeats a few.
var ofQuestion = bm25{k1: 1, b: 0.75}

const (
	firstScore    = 5000 // puts what has the typed number before everything else
	rewordedScore = 200  // is lost for each phrase that a hit has only in other words
)

// matched are the hits of one segment.
type matched struct {
	*part
	scopes [classes]set
	texts  *readable // whose case text may be read, whatever the filters
	hits   set
	first  set // have a number that was typed
	// reworded has, for each phrase, the documents that have it only in other words.
	reworded []set
}

// weighted is a term in a class of text. Its rarity is counted when it is first needed, since most terms
// of a query stand in one class only.
type weighted struct {
	class   Class
	term    string
	boost   float64
	idf     float64
	counted bool
	// spellings count as one term, so a text gains nothing by having many synonyms.
	spellings [][]string
}

// weightsOf lists terms in a fixed order, so that the same query always adds up the same scores.
func weightsOf(boosts map[string]float64, of ...Class) []weighted {
	out := make([]weighted, 0, len(boosts)*len(of))
	for _, term := range slices.Sorted(maps.Keys(boosts)) {
		for _, c := range of {
			out = append(out, weighted{class: c, term: term, boost: boosts[term]})
		}
	}
	return out
}

// weightsOfPieces gives one term for each piece that has several spellings.
func weightsOfPieces(pieces []piece, boost float64) (out []weighted) {
	for _, p := range pieces {
		if p.number == "" && len(p.others) == 0 {
			continue
		}
		w := weighted{term: p.text, spellings: p.spellings(), boost: boost}
		if p.number != "" {
			w.boost *= ofNumber
		}
		for _, w.class = range everyClass {
			out = append(out, w)
		}
	}
	return out
}

// ofNumber weighs a sum or date against a word: who remembers one means one case.
const ofNumber = 2

// postingsOf returns the documents that have a term in a field, in any of its spellings.
func (p *part) postingsOf(field string, w *weighted) (*roaring.Bitmap, error) {
	if w.spellings == nil {
		return p.docs(field, w.term)
	}
	var each []*roaring.Bitmap
	for _, terms := range w.spellings {
		all, err := p.docs(field, terms[0])
		for i := 1; i < len(terms) && err == nil && !all.IsEmpty(); i++ {
			var docs *roaring.Bitmap
			if docs, err = p.docs(field, terms[i]); err == nil {
				all = roaring.And(all, docs)
			}
		}
		if err != nil {
			return nil, err
		}
		if !all.IsEmpty() {
			each = append(each, all)
		}
	}
	if len(each) == 1 {
		return each[0], nil
	}
	return roaring.FastOr(each...), nil
}

// scorer has what the scores of one query have in common.
type scorer struct {
	most, rest sample
	// gains is what each level adds to a score for a weight of 1, by the length of the case text.
	gains [len(levels)][256]float32
}

func (r bm25) scorer(found []matched) *scorer {
	var size, n float64
	for _, m := range found {
		size, n = size+m.texts.size, n+float64(m.texts.count)
	}
	average := max(size/max(n, 1), 1)
	s := &scorer{}
	s.most, s.rest = sampled(found)
	for code := range 256 {
		norm, below := r.k1*(1-r.b+r.b*lengths[code]/average), 0.0
		for level, tf := range levels {
			gain := float64(tf) * (r.k1 + 1) / (float64(tf) + norm)
			s.gains[level][code], below = float32(gain-below), gain
		}
	}
	return s
}

// weigh returns the weight of a term, which is 0 if the asker finds it nowhere.
func (s *scorer) weigh(w *weighted) (_ float64, err error) {
	if !w.counted {
		w.counted = true
		if w.idf, err = s.most.rarity(w); err == nil && w.idf == 0 {
			w.idf, err = s.rest.rarity(w)
		}
	}
	return w.boost * w.idf, err
}

// heaviest returns the terms of greatest weight, without those that the asker finds nowhere.
func (s *scorer) heaviest(terms []weighted, limit int) ([]weighted, error) {
	for i := range terms {
		if _, err := s.weigh(&terms[i]); err != nil {
			return nil, err
		}
	}
	terms = slices.DeleteFunc(terms, func(w weighted) bool { return w.idf == 0 })
	slices.SortStableFunc(terms, func(a, b weighted) int { return cmp.Compare(b.boost*b.idf, a.boost*a.idf) })
	return terms[:min(len(terms), limit)], nil
}

// sample is some of the segments, with the number of documents that the asker finds in them.
type sample struct {
	segments []*matched
	size     int
}

// rarity is the inverse document frequency of a term in some segments, 0
// where the asker finds none.
func (s sample) rarity(w *weighted) (float64, error) {
	having := 0
	for _, m := range s.segments {
		docs, err := m.postingsOf(classFields[w.class], w)
		if err != nil {
			return 0, err
		}
		having += m.countAmong(docs, m.scopes[w.class])
	}
	if having == 0 {
		return 0, nil
	}
	return math.Log(1 + (float64(max(s.size-having, 0))+0.5)/(float64(having)+0.5)), nil
}

// telling is how many documents tell how rare a term is.
const telling = 50_000

// sampled are the segments with most of what the asker may read, enough to
// weigh terms by, and the rest: to look a term up, and to count where it is,
// is most of the work of a query.
func sampled(found []matched) (most, rest sample) {
	order, texts := make([]int, len(found)), make([]int, len(found))
	for i, m := range found {
		order[i], texts[i] = i, m.scopes[Text].count()
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(texts[b], texts[a]) })
	n := 0
	for _, i := range order {
		s := &most
		if n >= telling {
			s = &rest
		}
		s.segments, s.size = append(s.segments, &found[i]), s.size+found[i].scopes[Summary].count()
		n += texts[i]
	}
	return most, rest
}

// score adds up the weights of the terms in those documents of a segment that are within the set of the term's class.
// The caller sets the scores to zero again before it scores another segment.
func (s *scorer) score(m *matched, within [classes]set, terms []weighted, late func() bool) ([]float32, error) {
	m.scores = resized(m.scores, len(m.at))
	out, length := m.scores, m.length[:len(m.scores)]
	for i := range terms {
		w := &terms[i]
		if within[w.class] == nil {
			continue
		}
		if late() {
			break
		}
		for level, field := range fieldsOf(w.class, w.term) {
			postings, err := m.postingsOf(field, w)
			if err != nil {
				return nil, err
			}
			if !w.counted && m.countAmong(postings, within[w.class]) == 0 {
				break
			}
			exact, err := s.weigh(w)
			if err != nil {
				return nil, err
			}
			docs, weight, gains := m.among(postings, within[w.class]), float32(exact), &s.gains[level]
			if len(docs) == 0 {
				break // The higher levels are subsets of this one.
			}
			if w.class != Text { // Only the case text has a length.
				for _, doc := range docs {
					out[doc] += weight
				}
				continue
			}
			for _, doc := range docs {
				out[doc] += weight * gains[length[doc]]
			}
		}
	}
	return out, nil
}

// fieldsOf returns the fields that hold a term, by level.
func fieldsOf(c Class, term string) []string {
	if c != Text || isSingle(term) {
		return classFields[c : c+1]
	}
	return levelFields[:]
}

// hit is a document with what it is sorted by.
type hit struct {
	score   float32
	at      int64
	segment int
	doc     uint32
}

// before reports whether a hit is listed before another.
func (h *hit) before(other *hit) bool {
	switch {
	case h.score != other.score:
		return h.score > other.score
	case h.at != other.at:
		return h.at > other.at
	case h.segment != other.segment:
		return h.segment < other.segment
	}
	return h.doc < other.doc
}

// best keeps the first hits of many. Once there are enough, they form a heap with the last one at its root.
type best struct {
	keep int
	hits []hit
}

// least is the score below which a hit has no chance.
func (b *best) least() float32 {
	if len(b.hits) < b.keep || b.keep == 0 {
		return -math.MaxFloat32
	}
	return b.hits[0].score
}

func (b *best) add(h hit) {
	if len(b.hits) < b.keep {
		if b.hits = append(b.hits, h); len(b.hits) == b.keep {
			for i := b.keep/2 - 1; i >= 0; i-- {
				b.sink(i, b.hits[i])
			}
		}
	} else if b.keep > 0 && h.before(&b.hits[0]) {
		b.sink(0, h)
	}
}

// sink puts a hit in the place of the one at i, and moves it down the heap to where it belongs.
func (b *best) sink(i int, h hit) {
	for child := 2*i + 1; child < len(b.hits); i, child = child, 2*child+1 {
		if child+1 < len(b.hits) && b.hits[child].before(&b.hits[child+1]) {
			child++
		}
		if b.hits[child].before(&h) {
			break
		}
		b.hits[i] = b.hits[child]
	}
	b.hits[i] = h
}

// sort returns the hits, best first. Nothing may be added afterwards.
func (b *best) sort() []hit {
	sortHits(b.hits)
	return b.hits
}

func sortHits(hits []hit) {
	slices.SortFunc(hits, func(x, y hit) int {
		if x.before(&y) {
			return -1
		}
		return 1 // No two hits are the same document.
	})
}
