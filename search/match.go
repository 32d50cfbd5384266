package search

import (
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/search/fold"
)

// parts is a word of a query in the terms of the index.
type parts struct {
	Word
	phrases []sought
	joined  []sought // the same without the separators inside its codes, if it has any
	article string   // The library entry that has it in its title ranks first.
	names   []string // terms of persons, each of which is enough
	numbers []string // spellings of a matter's number, each of which is enough
}

// sought is a phrase with the terms of its spellings.
type sought struct {
	phrase
	typed    [][]string
	misread  func() [][]string // with placeholders; few segments have any
	ofPieces [][][]string
}

func seek(p phrase) sought {
	s := sought{phrase: p, misread: sync.OnceValue(func() [][]string { return termsOfEach(withPlaceholders(p.text)) })}
	if p.literal {
		s.typed = termsOfEach([]string{p.text})
	}
	for _, piece := range p.pieces {
		s.ofPieces = append(s.ofPieces, piece.spellings())
	}
	// A piece without synonyms is the cheapest way to rule a segment out.
	slices.SortStableFunc(s.ofPieces, func(a, b [][]string) int { return len(a) - len(b) })
	return s
}

// partsOf leaves out words that are signs alone. It is exact if every phrase is one term.
func partsOf(words []Word) (out []parts, exact bool) {
	exact = true
	for _, w := range words {
		p, spellings := parts{Word: w, article: articleOf(w.Text)}, fold.NumberSpellings(w.Text)
		for _, text := range Phrases(w.Text) {
			phrase := phraseIn(text, len(spellings) > 1)
			s := seek(phrase)
			p.phrases, exact = append(p.phrases, s), exact && (s.literal && s.typed[0][0] == text || !s.literal && len(s.pieces) == 1)
		}
		slices.SortStableFunc(p.phrases, func(a, b sought) int { return longer(a.text, b.text) })
		if joined := fold.JoinCodes(w.Text); joined != fold.String(w.Text) {
			for _, text := range Phrases(joined) {
				p.joined = append(p.joined, seek(phrase{text: text, literal: true}))
			}
		}
		if len(p.phrases) == 1 && !strings.ContainsFunc(p.phrases[0].text, func(r rune) bool { return r < 'a' || r > 'z' }) {
			p.names = []string{p.phrases[0].text}
		}
		for _, spelling := range spellings {
			p.numbers = append(p.numbers, FoldNumber(spelling))
		}
		if len(p.phrases) > 0 {
			out = append(out, p)
		}
	}
	return out, exact
}

// textOf returns the folded words of a query, with blanks between them.
func textOf(words []Word) string {
	texts := make([]string, len(words))
	for i, w := range words {
		texts[i] = fold.String(w.Text)
	}
	return strings.Join(texts, " ")
}

// nearWords also take persons whose names are nearly the same. It reports whether any word could be a name.
func nearWords(words []parts) (out []parts, any bool) {
	out = slices.Clone(words)
	for i, w := range words {
		if name := nameOf(w.Text); name != nil {
			out[i].names, any = nearly(name), true
		}
	}
	return out, any
}

// match finds the documents that hold every word, each in a class of text
// that the asker may read in that document.
func (s *search) match(found []matched, words []parts) (total uint64, err error) {
	for i := range found {
		m := &found[i]
		if m.hits, m.first, m.reworded = nil, nil, nil; s.late() {
			continue
		}
		m.hits = m.scopes[Summary]
		for _, w := range words {
			if m.hits == nil {
				break
			}
			docs, err := m.word(w)
			if err != nil {
				return 0, err
			}
			m.hits = docs.and(m.hits)
		}
		m.first = m.first.and(m.hits)
	}
	return totalOf(found), nil
}

// word finds what a person wrote between blanks: a matter's number, a personal number in full, or phrases that all stand in texts.
func (m *matched) word(w parts) (hits set, err error) {
	for _, phrases := range [][]sought{w.phrases, w.joined} {
		having := m.hits
		for _, p := range phrases {
			if having, err = m.phrase(p, having); err != nil {
				return nil, err
			}
		}
		if len(phrases) > 0 {
			hits = hits.with(having)
		}
	}
	number, err := m.any(fieldNumber, w.numbers)
	if err != nil {
		return nil, err
	}
	number = number.and(m.scopes[Summary])
	if w.Hash != "" {
		person, err := m.all(fieldHash, []string{w.Hash}, m.scopes[Identity], m.hits)
		if err != nil {
			return nil, err
		}
		number = number.with(person)
	}
	m.first = m.first.with(number)
	if w.article != "" {
		cited, err := m.all(fieldNumber, []string{w.article}, m.scopes[Text], hits)
		if err != nil {
			return nil, err
		}
		m.first = m.first.with(cited)
	}
	persons, err := m.any(fieldName, w.names)
	if err != nil {
		return nil, err
	}
	return hits.with(number).with(persons.and(m.scopes[Identity])), nil
}

// phrase returns those of some documents that have a phrase, and notes the ones that have it only in other words.
func (m *matched) phrase(p sought, among set) (set, error) {
	typed, err := m.anySpelling(p.typed, among)
	if err != nil {
		return nil, err
	}
	var others set
	if len(p.ofPieces) > 0 {
		others = among
	}
	for _, spellings := range p.ofPieces {
		if others, err = m.anySpelling(spellings, others); err != nil {
			return nil, err
		}
	}
	if m.placeholders && p.literal {
		misread, err := m.anySpelling(p.misread(), among)
		if err != nil {
			return nil, err
		}
		others = others.with(misread)
	}
	if others != nil && !slices.ContainsFunc(p.pieces, func(p piece) bool { return p.number != "" }) {
		m.reworded = append(m.reworded, others.without(typed))
	}
	return typed.with(others), nil
}

// anySpelling returns those of some documents that have all terms of one spelling, in one class of text.
func (m *matched) anySpelling(spellings [][]string, among set) (out set, err error) {
	for _, terms := range spellings {
		for c, field := range classFields {
			docs, err := m.all(field, terms, m.scopes[c], among)
			if err != nil {
				return nil, err
			}
			out = out.with(docs)
		}
	}
	return out, nil
}

// all returns the documents that are in both sets and have all terms. The result is valid until the next call.
func (p *part) all(field string, terms []string, scope, of set) (set, error) {
	if scope == nil || of == nil {
		return nil, nil
	}
	for i, t := range terms {
		docs, err := p.docs(field, t)
		if err != nil || docs.IsEmpty() {
			return nil, err
		}
		if i == 0 {
			p.left = append(p.left[:0], of...)
			p.left.keep(scope)
		}
		if !p.left.keep(p.expand(docs, len(of))) {
			return nil, nil
		}
	}
	return p.left, nil
}

// hasReworded reports whether a hit has a phrase only in other words.
func hasReworded(m matched) bool {
	return slices.ContainsFunc(m.reworded, func(docs set) bool { return docs.and(m.hits) != nil })
}
