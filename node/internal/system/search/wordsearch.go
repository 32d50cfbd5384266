package search

import (
	"context"
	"iter"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// Words returns the function through which features ask the index.
func (b *Search) Words() func(policy.Caller, string) (app.WordSearch, error) {
	return func(c policy.Caller, typed string) (app.WordSearch, error) {
		s, err := b.newSearch(c, SearchQuery{Text: typed})
		if err != nil {
			return nil, err
		}
		return &wordSearch{searching: s}, nil
	}
}

// wordSearch implements app.WordSearch.
type wordSearch struct {
	*searching
	state api.SearchResult // how the index answered Find
}

func (s *wordSearch) Find(ctx context.Context, within api.SearchInput) (iter.Seq2[lookup.Found, error], bool, error) {
	except, _, err := s.awaitIndex(ctx, &s.state)
	if err != nil {
		return nil, false, err
	}
	hits, err := s.find(ctx, FinderQuery{Only: filterOf(within), From: within.From, Except: except, Limit: int(within.Limit)})
	if err != nil {
		return nil, false, err
	}
	status := s.Box.Finder.Status()
	s.state.Alike, s.state.Partial = hits.Alike, hits.Partial
	s.state.IndexedTo, s.state.Rebuilding, s.state.Percent = status.IndexedTo, status.Rebuilding, status.Percent
	return func(yield func(lookup.Found, error) bool) {
		for m, err := range s.judged(hits.IDs) {
			if !yield(m.Found, err) {
				return
			}
		}
	}, hits.Total > int64(len(hits.IDs)), nil
}

func (s *wordSearch) Incomplete() bool { return s.state.Rebuilding || s.state.Partial }

func (s *wordSearch) Explain(ctx context.Context, listed []string, keep func(lookup.Found) (bool, error)) (_ api.SearchResult, err error) {
	out := s.state
	if out.Alike || len(listed) == 0 {
		if out.Instead, err = s.instead(ctx); err != nil {
			return out, err
		}
	}
	if out.FilesWaiting, out.FilesUnread, err = s.Box.Views.ViewHooks.UnreadFiles(s.Caller); err != nil {
		return out, err
	}
	out.Near, err = s.near(ctx, listed, keep)
	out.Alike, out.Also = out.Alike && len(listed) > 0, s.also
	return out, err
}

func (s *wordSearch) Visible(id string) (lookup.Found, bool, error) { return s.visibleHit(id) }

func (s *wordSearch) Hit(f lookup.Found) (api.SearchHit, error) {
	m, err := s.matchOf(f)
	if err != nil {
		return api.SearchHit{}, err
	}
	hits, err := s.hits([]match{m})
	if err != nil {
		return api.SearchHit{}, err
	}
	return hits[0], nil
}

func (s *wordSearch) Mark(text string, parts bool) [][2]int {
	return append(s.spans(text, domain.JoinNumbers(s.q.Text), parts), s.markNumbers(text)...)
}

// markNumbers finds the telephones and ID cards of the query in a text, also where spaces or hyphens divide them.
func (s *searching) markNumbers(text string) (marks [][2]int) {
	var joined strings.Builder
	var places []int // of each byte of joined
	for i, r := range []rune(text) {
		if r == ' ' || r == '-' {
			continue
		}
		if r >= utf8.RuneSelf {
			r = '?'
		}
		joined.WriteRune(r)
		places = append(places, i)
	}
	all := strings.ToUpper(joined.String())
	for _, w := range s.words {
		number := strings.ToUpper(domain.SoughtNumber(w.Text))
		for from := 0; w.Hash != "" && len(number) >= minPhone; {
			at := strings.Index(all[from:], number)
			if at < 0 {
				break
			}
			from += at + len(number)
			marks = append(marks, [2]int{places[from-len(number)], places[from-1] + 1})
		}
	}
	return marks
}
