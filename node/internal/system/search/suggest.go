package search

import (
	"context"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Beside its hits, a search offers near misses and a corrected query, and names the synonyms that it used.
const (
	fewHits = 10 // Near misses fill a result up to this many.
	maxAlso = 12
)

// near returns what resembles the words, for a search that has few hits. Without it, one record that happens
// to have all the words would hide the case that says one of them differently.
func (s *searching) near(ctx context.Context, listed []string, takes func(lookup.Found) (bool, error)) ([]api.SearchHit, error) {
	if s.alike || len(s.words) == 0 || len(listed) >= fewHits {
		return nil, nil
	}
	defer func() { s.alike = false }()
	q := s.asked
	q.Near, q.Scopes, q.Except, q.Limit = true, s.alikeScopes(), slices.Concat(q.Except, listed), judged
	hits, err := s.ask(ctx, q)
	if err != nil {
		return nil, err
	}
	s.alike, s.listed = true, listed
	var found []match
	for m, err := range s.judged(hits.IDs) {
		ok := takes == nil
		if err == nil && !ok {
			ok, err = takes(m.Found)
		}
		if err != nil {
			return nil, err
		}
		if ok {
			found = append(found, m)
		}
		if len(listed)+len(found) == fewHits {
			break
		}
	}
	return s.hits(found)
}

// noteOthers remembers which synonyms of the query stand in the text of a hit.
func (s *searching) noteOthers(m match) {
	for _, word := range s.others {
		has := func(p view.Passage) bool { return p.Masked == "" && strings.Contains(p.Text, word) }
		if len(s.also) < maxAlso && !slices.Contains(s.also, word) && slices.ContainsFunc(m.passages, has) {
			s.also = append(s.also, word)
		}
	}
}

// Corrector is a Finder that also proposes a query with one character changed.
type Corrector interface {
	Corrections(ctx context.Context, q FinderQuery) ([]string, error)
}

// instead returns the query with a word put right, if that finds something for this person.
func (s *searching) instead(ctx context.Context) (string, error) {
	var guesses []string
	for _, w := range s.words {
		if name := s.meant(w.Text); name != "" {
			guesses = append(guesses, strings.Replace(s.q.Text, w.Text, name, 1))
		}
	}
	if corrector, ok := s.Box.Finder.(Corrector); ok {
		more, err := corrector.Corrections(ctx, s.asked)
		if err != nil {
			return "", s.failed(ctx, err)
		}
		guesses = append(guesses, more...)
	}
	for _, guess := range guesses {
		if ok, err := s.findsOpenly(ctx, guess); ok || err != nil {
			return guess, err
		}
	}
	return "", nil
}

// findsOpenly reports whether a corrected query has a hit that shows its new words. A correction must not spell out a masked name.
func (s *searching) findsOpenly(ctx context.Context, guess string) (bool, error) {
	other, q := &searching{viewer: s.viewer, q: s.q, archive: s.archive}, s.asked
	other.q.Text = guess
	other.split()
	q.Limit = hitsPage
	hits, err := other.find(ctx, q)
	if err != nil || hits.Alike {
		return false, err
	}
	typed := s.Box.Finder.Words(s.q.Text)
	for m, err := range other.judged(hits.IDs) {
		if err != nil {
			return false, err
		}
		shown := wholeText(slices.DeleteFunc(m.passages, func(p view.Passage) bool { return p.Masked != "" }))
		hidden := func(phrase string) bool { return !slices.Contains(typed, phrase) && !s.contains(shown, phrase) }
		if !slices.ContainsFunc(s.Box.Finder.Words(guess), hidden) {
			return true, nil
		}
	}
	return false, nil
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
