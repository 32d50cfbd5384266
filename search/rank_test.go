package search

import (
	"context"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/RoaringBitmap/roaring/v2"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// randomText draws from few characters, some much more often than others, so that terms are dense and sparse.
func randomText(r *rand.Rand, length int) string {
	alphabet := []rune("子丑寅卯辰巳午未申酉，") // These make no word that has synonyms.
	out := make([]rune, length)
	for i := range out {
		out[i] = alphabet[r.IntN(1+r.IntN(len(alphabet)))]
	}
	return string(out)
}

// plainIndex answers queries by reading every document.
type plainIndex struct {
	docs   []Document
	counts [][classes]map[string]int
	query  Query
}

func newPlainIndex(docs []Document) *plainIndex {
	p := &plainIndex{docs: docs, counts: make([][classes]map[string]int, len(docs))}
	for i, d := range docs {
		for c, text := range d.Texts {
			p.counts[i][c] = map[string]int{}
			scan(text, func(term string, _, _ int) { p.counts[i][c][term]++ })
		}
	}
	return p
}

// reads takes scopes of one clause with one set.
func (p *plainIndex) reads(i int, c Class) bool {
	return slices.Contains(p.query.Scopes[c][0][0], p.docs[i].Scope[0])
}

func (p *plainIndex) finds(i int, c Class) bool {
	d, q := &p.docs[i], &p.query
	return p.reads(i, c) && !d.Gone && !slices.Contains(q.Except, d.ID) && d.At >= q.From && (q.To == 0 || d.At < q.To) &&
		(q.Only[Kind] == "" || q.Only[Kind] == d.Values[Kind][0])
}

func (p *plainIndex) holds(i int, word string) bool {
	return slices.ContainsFunc(everyClass, func(c Class) bool {
		return p.finds(i, c) && !slices.ContainsFunc(termsOf(word), func(t string) bool { return p.counts[i][c][t] == 0 })
	})
}

func (p *plainIndex) length(i int) float64 { return lengths[lengthCode(len(p.counts[i][Text]))] }

// scores are BM25 by the formula, by id.
func (p *plainIndex) scores(by bm25, terms map[string]float64) map[string]float64 {
	var size, texts, all float64
	for i := range p.docs {
		if p.reads(i, Text) {
			size, texts = size+p.length(i), texts+1
		}
		if p.finds(i, Summary) {
			all++
		}
	}
	out := map[string]float64{}
	for term, boost := range terms {
		for _, c := range everyClass {
			var having []int
			for i := range p.docs {
				if p.counts[i][c][term] > 0 && p.finds(i, c) {
					having = append(having, i)
				}
			}
			n := float64(len(having))
			for _, i := range having {
				tf, norm := 1.0, by.k1
				if c == Text {
					norm *= 1 - by.b + by.b*p.length(i)*texts/size
				}
				if c == Text && !isSingle(term) {
					tf = []float64{0, 1, 2, 2, 4}[min(p.counts[i][c][term], 4)]
				}
				out[p.docs[i].ID] += boost * math.Log(1+(all-n+0.5)/(n+0.5)) * tf * (by.k1 + 1) / (tf + norm)
			}
		}
	}
	return out
}

// TestHitsAreThoseOfTheFormula holds hits, counts and order against a scan of all documents.
func TestHitsAreThoseOfTheFormula(t *testing.T) {
	t.Parallel()
	r := scale.Rand(t)
	docs := make([]Document, 700)
	for i := range docs {
		docs[i] = Document{ID: fmt.Sprint(i), At: int64(i + 1), Scope: []string{fmt.Sprint("o", r.IntN(4))},
			Texts:  texts(randomText(r, 3), randomText(r, 1+r.IntN(60)), randomText(r, 3)),
			Values: Values{Kind: {fmt.Sprint("k", r.IntN(3))}}}
	}
	x, src, _ := filled(t, slices.Clone(docs))
	defer closing(t, x)
	plain, questions := newPlainIndex(docs), 0
	for round := range 200 {
		q := Query{Scopes: [classes]Scope{{{{"o0", "o1", "o2"}}}, {{{"o0", "o1"}}}, {{{"o0"}}}}, Limit: 1 + r.IntN(30)}
		if r.IntN(2) == 0 {
			q.Only[Kind], q.From, q.To, q.Except = "k1", r.Int64N(100), 600+r.Int64N(100), []string{fmt.Sprint(r.IntN(len(docs)))}
		}
		typed := Words("子" + randomText(r, r.IntN(14)))
		q.Words = words(strings.Join(typed, " "))
		plain.query = q
		// Deleted documents count for the average length until they are merged away, so the order is compared before any is.
		ordered := round < 150
		if !ordered {
			gone := &docs[r.IntN(len(docs))]
			gone.Gone = true
			src.docs = append(src.docs, *gone)
			follow(t, x, src)
		}
		hits := find(t, x, q)
		want, kinds := plain.scores(ofQuery, termsOfQuery(q.Words)), map[string]int{}
		for i, d := range docs {
			if slices.ContainsFunc(typed, func(w string) bool { return !plain.holds(i, w) }) {
				delete(want, d.ID)
			} else {
				kinds[d.Values[Kind][0]]++
			}
		}
		if asked, ok := questionOf(q.Words); len(want) == 0 && ok {
			questions++
			want = plain.answers(asked)
		} else if int(hits.Total) != len(want) || !maps.Equal(hits.Counts[Kind], kinds) {
			t.Fatalf("%q: %d hits, by kind %v; want %d and %v", typed, hits.Total, hits.Counts[Kind], len(want), kinds)
		}
		if ordered {
			checkOrder(t, typed, hits.IDs, want, q.Limit)
		}
	}
	if questions < 10 {
		t.Errorf("only %d queries were questions", questions)
	}
}

// answers holds for fewer documents than are considered.
func (p *plainIndex) answers(asked question) map[string]float64 {
	out, singles, most := p.scores(ofQuestion, asked.pairs), p.scores(ofQuestion, asked.singles), 0.0
	for id := range out {
		out[id] += singles[id]
		most = max(most, out[id])
	}
	maps.DeleteFunc(out, func(_ string, score float64) bool { return score < most/leastAlike })
	return out
}

func checkOrder(t *testing.T, typed, ids []string, scores map[string]float64, limit int) {
	t.Helper()
	want := slices.Sorted(maps.Values(scores))
	slices.Reverse(want)
	if len(ids) != min(len(want), limit) || len(slices.Compact(slices.Sorted(slices.Values(ids)))) != len(ids) {
		t.Fatalf("%q: listed %v of %d hits, at most %d", typed, ids, len(want), limit)
	}
	for i, id := range ids {
		if math.Abs(scores[id]-want[i]) > want[i]/1e4 {
			t.Fatalf("%q: %s with a score of %f is in place %d, where %f belongs", typed, id, scores[id], i, want[i])
		}
	}
}

// TestSetsAgreeWithBitmaps covers segments of more than 65,536 documents, which the other tests do not reach.
func TestSetsAgreeWithBitmaps(t *testing.T) {
	t.Parallel()
	r, b := scale.Rand(t), new(scratch)
	for range 40 {
		n := 1 + r.IntN(150_000)
		postings, other, within := roaring.New(), roaring.New(), newSet(n)
		for range r.IntN(1 + n>>r.IntN(12)) {
			postings.Add(r.Uint32N(uint32(n)))
		}
		for range r.IntN(n) {
			doc := r.Uint32N(uint32(n))
			other.Add(doc)
			within.add(doc)
		}
		want := roaring.And(postings, other).ToArray()
		both := within.and(b.expand(postings, len(within)))
		backward := slices.Collect(both.backward)
		slices.Reverse(backward)
		if !slices.Equal(b.among(postings, within), want) || b.countAmong(postings, within) != len(want) ||
			!slices.Equal(b.list(both), want) || !slices.Equal(backward, want) || both.count() != len(want) {
			t.Fatalf("%d postings and a set of %d, among %d documents", postings.GetCardinality(), within.count(), n)
		}
	}
}

func TestQuestionsInEverydayWords(t *testing.T) {
	t.Parallel()
	all := map[string]string{
		"wages":  "用人单位应当按时支付劳动报酬",
		"asking": "请问应该怎么办，如何处理",
		"trees":  "采伐林木应当申请许可证",
	}
	var docs []Document
	for id, text := range all {
		docs = append(docs, Document{ID: id, Texts: texts("", text, ""), Scope: []string{everybody}})
	}
	x, _, _ := filled(t, docs)
	defer closing(t, x)
	for text, want := range map[string]string{"请问老板不发工钱应该怎么办": "wages", "砍树要什么手续": "trees", "请问如何": "asking"} {
		hits, err := x.Find(context.Background(), Query{Words: words(text), Scopes: allScopes(), Limit: 9})
		if err != nil || slices.Index(hits.IDs, want) != 0 {
			t.Errorf("%q gave %v (%v), want %s", text, hits.IDs, err, want)
		}
		if len(Mark(all[want], text, true)) == 0 { // The box drops a hit in which nothing is marked.
			t.Errorf("%q marks nothing in %q", text, all[want])
		}
	}
}
