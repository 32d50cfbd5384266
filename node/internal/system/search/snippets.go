package search

import (
	"slices"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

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
		translates := p.Class == domain.SightSummary && len(out) > 0 && out[len(out)-1].Field == p.Title
		if p.Scan != nil || translates || len(out) == maxSnippets && !s.alike {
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

// scanSnippet returns the page of a match's scans that has the most of the words, or false. A telephone or
// ID card is not shown in a snippet, so for those it repeats only what was typed.
func (s *searching) scanSnippet(m match) (best api.Snippet, found bool) {
	most := 0
	for _, p := range m.passages {
		if p.Scan == nil {
			continue
		}
		marks, runes, words := s.mark(p), []rune(p.Text), map[string]bool{}
		for _, mark := range marks {
			words[string(runes[mark[0]:mark[1]])] = true
		}
		typed := ""
		for _, w := range s.words {
			if s.hasNumber(match{numbers: withEnds(p.Numbers)}, w) {
				words[w.Text], typed = true, w.Text
			}
		}
		if len(words) <= most {
			continue
		}
		if most = len(words); len(marks) == 0 {
			p, marks = view.Passage{Title: p.Title, Place: p.Place, Text: typed, Scan: p.Scan}, [][2]int{{0, utf8.RuneCountInString(typed)}}
		}
		best = p.Snippet(marks)
	}
	return withShortLead(best), most > 0
}

// withShortLead begins a snippet shortly before its first mark, since it shares its line with the link to the page.
func withShortLead(s api.Snippet) api.Snippet {
	const lead = 4
	cut := utf8.RuneCountInString(s.Text)
	for _, mark := range s.Marks {
		cut = min(cut, max(mark[0]-lead, 0))
	}
	s.Text = string([]rune(s.Text)[cut:])
	for i, mark := range s.Marks {
		s.Marks[i] = [2]int{mark[0] - cut, mark[1] - cut}
	}
	return s
}
