// Package synonyms knows the everyday and the official words for what townships deal with. All its texts are folded.
package synonyms

import (
	_ "embed"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

//go:embed synonyms.txt
var table string

// Piece is a word of the list, or the text between two of them. Its slices must not be changed.
type Piece struct {
	Text   string
	Known  bool     // It is a word of the list.
	Others []string // the words that it finds as well
	Types  []string // the codes of the dispute types under which it stands
}

type list struct {
	words  map[string]*Piece
	begins map[string]bool // every beginning of a word, and the word itself
}

var loaded = sync.OnceValue(func() list { return read(table) })

func read(table string) list {
	l, typ := list{words: map[string]*Piece{}, begins: map[string]bool{}}, ""
	for line := range strings.Lines(table) {
		if heading, is := strings.CutPrefix(line, "# "); is {
			if typ, _, _ = strings.Cut(heading, " "); strings.Trim(typ, "0123456789") != "" {
				typ = ""
			}
			continue
		}
		typed, found, oneWay := strings.Cut(line, ">")
		if !oneWay {
			found = typed
		}
		for word := range strings.FieldsSeq(typed) {
			l.add(word, typ, strings.Fields(found))
		}
		for word := range strings.FieldsSeq(found) {
			l.add(word, typ, nil)
		}
	}
	return l
}

func (l list) add(word, typ string, others []string) {
	p := l.words[word]
	if p == nil {
		p = &Piece{Text: word, Known: true}
		l.words[word] = p
		for at, r := range word {
			l.begins[word[:at+utf8.RuneLen(r)]] = true
		}
	}
	if typ != "" && !slices.Contains(p.Types, typ) {
		p.Types = append(p.Types, typ)
	}
	for _, other := range others {
		if other != word && !slices.Contains(p.Others, other) {
			p.Others = append(p.Others, other)
		}
	}
}

// at visits the words that a text begins with, the shortest first.
func (l list) at(text string) iter.Seq[*Piece] {
	return func(yield func(*Piece) bool) {
		for end := 0; end < len(text); {
			_, size := utf8.DecodeRuneInString(text[end:])
			if end += size; !l.begins[text[:end]] {
				return
			}
			if p := l.words[text[:end]]; p != nil && !yield(p) {
				return
			}
		}
	}
}

// Split cuts a text into the words of the list and what lies between them. Of two words, it takes the longer.
func Split(folded string) (out []Piece) {
	l, done := loaded(), 0
	for start := range folded {
		if start < done {
			continue
		}
		var longest *Piece
		for p := range l.at(folded[start:]) {
			longest = p
		}
		if longest == nil {
			continue
		}
		if done < start {
			out = append(out, Piece{Text: folded[done:start]})
		}
		out, done = append(out, *longest), start+len(longest.Text)
	}
	if done < len(folded) {
		out = append(out, Piece{Text: folded[done:]})
	}
	return out
}

// Within returns every word of the list that stands in a text, also those that overlap.
func Within(folded string) (out []Piece) {
	l := loaded()
	for start := range folded {
		for p := range l.at(folded[start:]) {
			out = append(out, *p)
		}
	}
	return out
}

// Words visits all words of the list, in no order.
func Words() iter.Seq[string] { return maps.Keys(loaded().words) }
