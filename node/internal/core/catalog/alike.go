package catalog

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/goccy/go-yaml"
)

//go:embed alike.yaml
var alikeFile []byte

// everyday is alike.yaml, see there.
type everyday struct {
	Things   [][]string `yaml:"things"`
	Around   [][]string `yaml:"around"`
	Troubles [][]string `yaml:"troubles"`
	Together [][]string `yaml:"together"`
	Asks     []string   `yaml:"asks"`
	Spots    [][]string `yaml:"spots"`
	Named    []string   `yaml:"named"`
	Counted  []string   `yaml:"counted"`
	Besides  []string   `yaml:"besides"`
	Surnames string     `yaml:"surnames"`
	Others   []string   `yaml:"others"`
	Usual    string     `yaml:"usual"`
	Plain    string     `yaml:"plain"`

	words     map[string]*meaning
	longest   map[rune]int // characters of a word, by its first
	common    map[rune]bool
	groups    map[int][]int // of Together, by line of Troubles
	counted   *regexp.Regexp
	besides   *regexp.Regexp
	inBesides prefilter
}

// meaning has the lines in which a word stands, by what they are lines of.
type meaning struct {
	lines        [5][]int
	named, other bool // it stands in Named, in Others
}

const (
	thing = iota
	around
	trouble
	asks
	spot
)

var everydayWords = sync.OnceValues(func() (*everyday, error) {
	e := &everyday{words: map[string]*meaning{}, longest: map[rune]int{}, common: map[rune]bool{}, groups: map[int][]int{}}
	if err := yaml.UnmarshalWithOptions(alikeFile, e, yaml.Strict()); err != nil {
		return nil, fmt.Errorf("catalog: alike.yaml: %w", err)
	}
	for of, lines := range [...][][]string{thing: e.Things, around: e.Around, trouble: e.Troubles, asks: {e.Asks}, spot: e.Spots} {
		for i, line := range lines {
			for _, word := range line {
				m := e.word(word)
				m.lines[of] = append(m.lines[of], i)
			}
		}
	}
	for _, word := range e.Named {
		e.word(word).named = true
	}
	for _, word := range e.Others {
		e.word(word).other = true
	}
	for _, r := range e.Usual + e.Plain {
		e.common[r] = true
	}
	for i, line := range e.Troubles {
		for group, heads := range e.Together {
			if slices.Contains(heads, line[0]) {
				e.groups[i] = append(e.groups[i], group)
			}
		}
	}
	counted := `([0-9]+|[一二三四五六七八九十]+)(` + strings.Join(e.Counted, "|") + `)`
	e.counted = regexp.MustCompile(counted)
	e.besides = regexp.MustCompile(strings.NewReplacer("#", "(?:"+counted+")", "@", "["+e.Surnames+"]").Replace(strings.Join(e.Besides, "|")))
	var err error
	e.inBesides, err = prefilterOf(e.besides)
	return e, err
})

func (e *everyday) word(word string) *meaning {
	if e.words[word] == nil {
		e.words[word] = &meaning{}
		first, _ := utf8.DecodeRuneInString(word)
		e.longest[first] = max(e.longest[first], utf8.RuneCountInString(word))
	}
	return e.words[word]
}

// wordAt is the longest word with which a text begins, "" for none.
func (e *everyday) wordAt(text string) string {
	first, _ := utf8.DecodeRuneInString(text)
	left, found := e.longest[first], ""
	for i := range text {
		if e.words[text[:i]] != nil {
			found = text[:i]
		}
		if left--; left < 0 {
			return found
		}
	}
	if e.words[text] != nil {
		return text
	}
	return found
}

// Telling is what a text tells of an everyday matter.
type Telling struct {
	said   [5]map[int]string   // by what they are lines of: line and word
	names  map[string][]string // of things of which there are several
	counts map[string][]string // numbers of tenants and the like, by unit
	people []string
	known  []string      // everyday words, as they stand
	text   string        // without words that stand in matters of every kind
	rare   map[rune]bool // characters of it that few matters have
	groups map[int]bool  // of troubles that come together
}

// Tell reads a text.
func Tell(text string) (Telling, error) {
	t := Telling{names: map[string][]string{}, counts: map[string][]string{}, rare: map[rune]bool{}, groups: map[int]bool{}}
	e, err := everydayWords()
	if err != nil {
		return t, err
	}
	for of := range t.said {
		t.said[of] = map[int]string{}
	}
	if e.inBesides.mayMatch(text) {
		text = e.besides.ReplaceAllString(text, "，")
	}
	for _, m := range e.counted.FindAllStringSubmatch(text, -1) {
		t.counts[m[2]] = append(t.counts[m[2]], m[1])
	}
	var rest strings.Builder
	name := "" // what stands just before and may be a name
	for text != "" {
		first, size := utf8.DecodeRuneInString(text)
		word := e.wordAt(text)
		if word != "" {
			t.known = append(t.known, word)
			t.mean(e, word, name)
		}
		if len(word) > size || !unicode.IsLetter(first) || strings.ContainsRune(e.Plain, first) {
			t.meet(e, name)
			name = ""
		} else {
			name += text[:size]
		}
		size = max(size, len(word))
		t.keep(e, &rest, text[:size])
		text = text[size:]
	}
	t.meet(e, name)
	t.text = rest.String()
	return t, nil
}

// Says reports whether a phrase tells anything that does not stand in matters of
// every kind.
func Says(phrase string) bool {
	t, err := Tell(phrase)
	return err != nil || len(t.rare) > 0 || slices.ContainsFunc(t.said[:], func(lines map[int]string) bool { return len(lines) > 0 })
}

func (t *Telling) mean(e *everyday, word, name string) {
	m := e.words[word]
	for of, lines := range m.lines {
		for _, line := range lines {
			t.said[of][line] = word
		}
	}
	for _, line := range m.lines[trouble] {
		for _, group := range e.groups[line] {
			t.groups[group] = true
		}
	}
	if name == "" || !m.named {
		return
	}
	class := word
	if len(m.lines[thing]) > 0 {
		class = fmt.Sprint(m.lines[thing][0])
	}
	t.names[class] = append(t.names[class], name)
}

// keep notes what may tell a matter from others.
func (t *Telling) keep(e *everyday, rest *strings.Builder, text string) {
	if m := e.words[text]; m != nil && m.other && utf8.RuneCountInString(text) > 1 {
		rest.WriteByte(' ')
		return
	}
	rest.WriteString(text)
	for _, r := range text {
		if unicode.Is(unicode.Han, r) && !e.common[r] {
			t.rare[r] = true
		}
	}
}

const longestPerson = 3 // characters of most names

// meet takes what stood between known words.
func (t *Telling) meet(e *everyday, name string) {
	first, _ := utf8.DecodeRuneInString(name)
	if n := utf8.RuneCountInString(name); n >= 2 && n <= longestPerson && strings.ContainsRune(e.Surnames, first) {
		t.people = append(t.people, name)
	}
}
