package search

import (
	"errors"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/search/fold"
)

// judged visits the hits that the caller may see and whose visible text matches. The index may be
// a moment behind, and finds words of more than two characters by their parts.
func (s *searching) judged(ids []string) iter.Seq2[match, error] {
	return func(yield func(match, error) bool) {
		for _, id := range ids {
			if m, ok, err := s.judge(id); (ok || err != nil) && !yield(m, err) {
				return
			}
		}
	}
}

func (s *searching) judge(id string) (m match, ok bool, err error) {
	f, ok, err := s.visibleHit(id)
	if err != nil || !ok || s.alike && !s.readsAll(f) {
		return m, false, err
	}
	if twice, err := s.repeatsOwnCase(f); twice || err != nil {
		return m, false, err
	}
	if m, err = s.matchOf(f); err != nil || !s.matches(m) {
		return m, false, err
	}
	s.noteOthers(m)
	return m, true, nil
}

// readsAll reports whether nothing of a report is kept from the caller. If something is, only the words that they read find it.
// How much it resembles a query would tell what else it says.
func (s *searching) readsAll(f lookup.Found) bool { return s.Access(f.Record).ReadsAll(f.Record) }

// notForCaller returns the hits that are alike and not for the caller, or else all full hits if none of them is.
func (s *searching) notForCaller(ids []string) (others []string, err error) {
	for _, id := range ids {
		f, ok, err := s.visibleHit(id)
		if ok && !s.readsAll(f) {
			var m match
			m, err = s.matchOf(f)
			ok = !s.alike && s.matches(m)
		}
		switch {
		case err != nil || ok && !s.alike:
			return nil, err
		case !ok:
			others = append(others, id)
		}
	}
	return others, nil
}

// matchOf reads what the caller may search in a record.
func (s *searching) matchOf(f lookup.Found) (m match, err error) {
	m.Found = f
	if m.passages, m.numbers, err = s.passages(f); err == nil {
		err = s.addDigest(&m)
	}
	return m, err
}

// visibleHit reads a record that the index named.
func (s *searching) visibleHit(text string) (lookup.Found, bool, error) {
	id, err := envelope.ParseRecordID(text)
	if err != nil {
		return lookup.Found{}, false, err
	}
	f, err := s.Read(id)
	if errors.Is(err, errs.ErrNotFound) {
		return lookup.Found{}, false, nil
	}
	if err != nil || !Searchable(f.Def) && !isDigest(f.Def) || f.Record.Erased || !s.fits(f.Def, f.Record) {
		return lookup.Found{}, false, err
	}
	return f, true, nil
}

// fits: the record, which may be newer than the index, passes the filters.
func (s *searching) fits(def *domain.Definition, r *domain.Record) bool {
	for i, values := range indexedValues(def, r) {
		if only := s.q.Only[i]; only != "" && !slices.Contains(values, only) {
			return false
		}
	}
	return r.CreatedAt >= s.q.From && (s.q.To == 0 || r.CreatedAt < s.q.To)
}

// matches reports whether every word stands in what the caller may see of the record, or any part of one if it is only alike.
func (s *searching) matches(m match) bool {
	text := wholeText(m.passages)
	isName := func(w FinderWord) bool {
		return slices.ContainsFunc(m.passages, func(p view.Passage) bool { return p.Name && s.Box.Finder.SameName(p.Text, w.Text, s.alike) })
	}
	if s.alike {
		return len(s.spans(text, s.q.Text, true)) > 0 || slices.ContainsFunc(s.words, isName)
	}
	for _, w := range s.words {
		if !s.hasNumber(m, w) && !s.isNumber(m.Record, w.Text) && !isName(w) && !s.contains(text, w.Text) {
			return false
		}
	}
	return true
}

// betweenPassages is a sign, because white space would join the end of one passage to the start of the next.
const betweenPassages = "|"

func wholeText(passages []view.Passage) string {
	var text strings.Builder
	for _, p := range passages {
		text.WriteString(p.Text)
		text.WriteString(betweenPassages)
	}
	return text.String()
}

// hasNumber reports whether a word is one of a record's ID cards or telephones, or the end of a telephone.
func (s *searching) hasNumber(m match, w FinderWord) bool {
	return w.Hash != "" && slices.ContainsFunc(m.numbers, func(n string) bool { return s.Box.numberHash(n) == w.Hash })
}

type marking struct {
	query string
	alike bool
}

// spans finds a query in a text. A search marks thousands of passages, so it keeps its markers.
func (s *searching) spans(text, query string, alike bool) [][2]int {
	key := marking{query, alike}
	if s.markers == nil {
		s.markers = map[marking]func(string) [][2]int{}
	}
	if s.markers[key] == nil {
		s.markers[key] = s.Box.Finder.Marker(query, alike)
	}
	return s.markers[key](text)
}

// mark finds what matches in a passage. A name that is written otherwise
// matches as a whole.
func (s *searching) mark(p view.Passage) [][2]int {
	marks := s.spans(p.Text, s.q.Text, s.alike)
	if len(marks) == 0 && p.Name &&
		slices.ContainsFunc(s.words, func(w FinderWord) bool { return s.Box.Finder.SameName(p.Text, w.Text, s.alike) }) {
		return [][2]int{{0, utf8.RuneCountInString(p.Text)}}
	}
	return marks
}

// contains reports whether a text has every phrase of a word, as typed or in other words.
func (s *searching) contains(text, word string) bool {
	lacks := func(phrase string) bool { return len(s.spans(text, phrase, false)) == 0 }
	return slices.ContainsFunc(slices.Compact([]string{fold.String(word), fold.JoinCodes(word)}), func(spelling string) bool {
		return !slices.ContainsFunc(s.Box.Finder.Words(spelling), lacks)
	})
}

// isNumber: the word is the matter's number or parts of it in their order,
// however the brackets are written: 枫人调0012 of 枫人调〔2026〕0012号.
func (s *searching) isNumber(r *domain.Record, word string) bool {
	parts := numberParts.FindAllString(fold.Compact(word), -1)
	return slices.ContainsFunc(printedNumbers(r), func(n string) bool {
		rest := fold.Compact(n)
		for _, part := range parts {
			at := strings.Index(rest, part)
			if at < 0 {
				return false
			}
			rest = rest[at+len(part):]
		}
		return len(parts) > 0
	})
}

var numberParts = regexp.MustCompile(`\d+|\D+`)
