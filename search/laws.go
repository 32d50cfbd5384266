package search

import (
	"math"
	"regexp"
	"strings"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/numbers"
)

// fieldLaw holds the name of the law that a document is an article of.
const fieldLaw = "law"

var article = regexp.MustCompile(`^(.+?)第[〇零一二三四五六七八九十百千0-9]{1,8}条`)

// lawOf returns the law that a title cites, so 《民法典》第二条 and 民法典第3条 give the same name. Other titles give "".
func lawOf(title string) string {
	cited := article.FindStringSubmatch(FoldNumber(title))
	if cited == nil {
		return ""
	}
	return strings.TrimPrefix(cited[1], "中华人民共和国")
}

// articleOf returns the term of the first article that a text cites, such as 2条 for 《民法典》第二条, or "".
func articleOf(text string) string {
	for n := range numbers.All(fold.String(text)) {
		if strings.HasSuffix(n.Term, "条") {
			return n.Term
		}
	}
	return ""
}

// lawOf returns "" for a document that is no article, or whose title the asker may not read.
func (m *matched) lawOf(doc uint32) string {
	names := m.laws.names[m.laws.of[doc]]
	if len(names) == 0 || !m.scopes[Text].has(doc) {
		return ""
	}
	return names[0]
}

// lawFactors returns what the scores of each law's articles are multiplied by. A law in which many articles resemble
// a question is more likely to govern it than one with a single chance match. The leading law has a factor of 1 and
// no law less than a half, so articles never gain on other records.
func lawFactors(found []matched, hits []hit) map[string]float32 {
	sums := map[string]float64{}
	var total, most float64
	for _, h := range hits {
		if law := found[h.segment].lawOf(h.doc); law != "" {
			sums[law] += float64(h.score)
			total, most = total+float64(h.score), max(most, sums[law])
		}
	}
	out := map[string]float32{"": 1}
	for law, sum := range sums {
		out[law] = float32((1 + math.Sqrt(sum/total)) / (1 + math.Sqrt(most/total)))
	}
	return out
}
