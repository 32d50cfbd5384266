package search

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/search/fold"
)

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
		found, err := s.open(&q)
		if err != nil {
			return err
		}
		if total, err := s.match(found, nil); err != nil || total == 0 {
			return err
		}
		by := ofText.scorer(found)
		terms, err := by.heaviest(weightsOf(countPairs(l.Text), Text), maxLikeTerms)
		if err != nil {
			return err
		}
		out.Pairs = map[string]float64{}
		for i := range terms {
			t := &terms[i]
			t.boost /= t.boost + 1 // a word said ten times does not weigh ten times as much
			out.Pairs[t.term] = t.boost * t.idf
		}
		top, err := s.alike(found, by, terms, l.Prefer, l.Limit)
		if err != nil {
			return err
		}
		out.IDs, err = names(found, top.sort(), 0)
		return err
	})
	return out, err
}

// Shared lists what two texts have in common and few others have, the most
// telling first: runs of the pairs of a resemblance.
func (r Resembling) Shared(a, b string, limit int) []string {
	folded, other := []rune(fold.String(a)), fold.String(b)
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
