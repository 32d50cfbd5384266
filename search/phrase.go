package search

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/search/fold"
	"github.com/fengqiao/fengqiao/search/internal/numbers"
	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

// phrase is what stands between the blanks and signs of a query. A text has it if it has it letter for letter, or has all its pieces.
type phrase struct {
	text    string
	literal bool    // It is false for a sum or date in figures, since 2万 is not found in 1.2万.
	code    bool    // It has a code, which a text may write in groups.
	pieces  []piece // nil if there is no other way to say it
}

// piece is a word with its synonyms, or a number in any spelling.
type piece struct {
	text   string
	others []string
	number string // its term
}

// Phrases splits a query as Words does, but keeps sums and dates whole. Mark finds each of them in full or not at all.
func Phrases(query string) (out []string) {
	folded := fold.String(query)
	inNumber := make([]bool, len(folded))
	for n := range numbers.All(folded) {
		for i := n.Start; i < n.End; i++ {
			inNumber[i] = true
		}
	}
	start := 0
	for at, r := range folded + " " {
		if isSign(r) && (at == len(folded) || !inNumber[at]) {
			if start < at {
				out = append(out, folded[start:at])
			}
			start = at + utf8.RuneLen(r)
		}
	}
	return out
}

// particles join the words of a spoken phrase, and need not stand in a text.
const particles = "的了着过被把给在和跟与因第"

// suffixes complete a word of which the list has only the stem, such as 抛掷物品.
const suffixes = "地品子儿会只权期"

// isPaperNumber reports whether a query is one word that looks like the number of a matter or a paper.
func isPaperNumber(query string) bool {
	return strings.ContainsAny(query, "12１２") && len(strings.Fields(query)) == 1 && len(fold.NumberSpellings(query)) > 1
}

// phraseIn is phraseOf, except that a part of a paper's number has no synonyms and is no sum.
func phraseIn(text string, paperNumber bool) phrase {
	p := phraseOf(text)
	if paperNumber && p.literal {
		p.pieces, p.code = nil, false
	}
	return p
}

func phraseOf(text string) phrase {
	p := phrase{text: text, literal: !strings.ContainsFunc(text, isSign), code: fold.HasCode(text)}
	done, varies, lone := 0, false, false
	addWords := func(end int) {
		for i, word := range synonyms.Split(text[done:end]) {
			if i > 0 && !word.Known && isSingle(word.Text) && strings.Contains(suffixes, word.Text) {
				p.pieces[len(p.pieces)-1].text += word.Text
				continue
			}
			if !word.Known {
				word.Text = strings.Trim(word.Text, particles)
			}
			if word.Text != "" {
				p.pieces = append(p.pieces, piece{text: word.Text, others: word.Others})
			}
			varies, lone = varies || len(word.Others) > 0, lone || !word.Known && isSingle(word.Text)
		}
	}
	for n := range numbers.All(text) {
		written := text[n.Start:n.End]
		if p.literal && !standsAlone(n, text) {
			continue
		}
		addWords(n.Start)
		p.pieces, done, varies = append(p.pieces, piece{text: written, number: n.Term}), n.End, true
		if written == text && text[0] <= '9' && strings.ContainsAny(text, "万千亿元月") {
			p.literal = false
		}
	}
	addWords(len(text))
	// A lone character stands in most texts. Without this rule, the name 王水泥 would find every 王 who bought concrete.
	if p.literal && (!varies || lone) {
		p.pieces = nil
	}
	return p
}

// standsAlone reports whether a number means something without the text around it. Those of 幸福路12号, 3组, 500ml and 0012 do not.
func standsAlone(n numbers.Number, text string) bool {
	written := text[n.Start:n.End]
	next, _ := utf8.DecodeRuneInString(text[n.End:])
	switch {
	case isWord(next):
		return false
	case strings.HasSuffix(n.Term, "号"):
		return written == strings.TrimPrefix(text, "第")
	case strings.Trim(written, "0123456789") == "":
		return written[0] != '0' && (len(written) > 3 || len(written) == 3 && n.End == len(text))
	}
	return true
}

// spellings returns the terms of each way to write a piece. A text needs all terms of one way.
func (p piece) spellings() [][]string {
	if p.number != "" {
		return [][]string{{p.number}}
	}
	return termsOfEach(append([]string{p.text}, p.others...))
}

func termsOfEach(words []string) [][]string {
	out := make([][]string, len(words))
	for i, word := range words {
		out[i] = termsOf(word)
		slices.SortStableFunc(out[i], longer)
	}
	return out
}

// longer puts long terms first: they are in few documents, so little is left for the others.
func longer(a, b string) int { return len(b) - len(a) }
