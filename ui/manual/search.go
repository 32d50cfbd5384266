package manual

import (
	"bytes"
	"html/template"
	"io/fs"
	"strings"
	"sync"

	"github.com/yuin/goldmark/v2/ast"

	"github.com/fengqiao/fengqiao/search/passages"
)

const (
	maxHits        = 12
	maxQueryLength = 80 // characters; a longer query is cut, and the search box shows what was used
)

// section is the text under one heading, which is what a search finds.
type section struct {
	passages.Passage
	title, link string
}

// hit is a section in the list of results.
type hit struct {
	Title, Link string
	Excerpt     template.HTML // escaped by the highlighter
}

// searchIndex holds the sections of one language.
type searchIndex struct {
	index    *passages.Index
	sections []section
}

// searchIndexes builds the index of a language in memory when somebody first searches it.
var searchIndexes = map[string]func() (*searchIndex, error){
	"zh-CN": sync.OnceValues(func() (*searchIndex, error) { return buildIndex("zh-CN") }),
	"en":    sync.OnceValues(func() (*searchIndex, error) { return buildIndex("en") }),
}

// Search returns the page of results for a query. It returns fs.ErrNotExist for an unknown language.
func Search(lang, query string) ([]byte, error) {
	open, known := searchIndexes[lang]
	if !known {
		return nil, fs.ErrNotExist
	}
	ix, err := open()
	if err != nil {
		return nil, err
	}
	letters := []rune(strings.TrimSpace(query))
	p := page{Lang: lang, Name: searchPage, Query: string(letters[:min(len(letters), maxQueryLength)]), Entries: entriesOf(lang)}
	if p.Hits, err = ix.find(p.Query); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = frame().Execute(&out, p)
	return out.Bytes(), err
}

func (ix *searchIndex) find(words string) (hits []hit, err error) {
	found, err := ix.index.Find(words, maxHits)
	for _, f := range found {
		s := ix.sections[f.Position]
		hits = append(hits, hit{s.title, s.link, template.HTML(f.Excerpt)})
	}
	return hits, err
}

func buildIndex(lang string) (ix *searchIndex, err error) {
	ix = &searchIndex{}
	for _, e := range entriesOf(lang) {
		if e.Name != "" {
			ix.sections = append(ix.sections, sectionsOf(lang, e)...)
		}
	}
	var texts []passages.Passage
	for _, s := range ix.sections {
		texts = append(texts, s.Passage)
	}
	ix.index, err = passages.New(lang == "en", texts)
	return ix, err
}

// sectionsOf splits a page at its headings.
func sectionsOf(lang string, e entry) (all []section) {
	source, doc := parse(lang + "/" + e.Name + ".md")
	for n := doc.FirstChild(); n != nil; n = n.NextSibling() {
		heading, isHeading := n.(*ast.Heading)
		switch {
		case !isHeading:
			all[len(all)-1].Text += blockText(n, source) // Every page begins with its title.
		case heading.Level == 1:
			all = append(all, section{passages.Passage{Heading: e.Title}, e.Title, address(lang, e.Name+".md")})
		default:
			text, link := plain(heading, source), address(lang, e.Name+".md#"+anchorOf(heading, source))
			all = append(all, section{passages.Passage{Heading: text}, e.Title + " › " + text, link})
		}
	}
	return all
}

// blockText returns the words of a block, with a space between its paragraphs and cells.
func blockText(block ast.Node, source []byte) string {
	var out strings.Builder
	walk(block, func(n ast.Node) {
		if _, isBlock := n.(ast.BlockNode); isBlock {
			out.WriteByte(' ')
		}
		out.WriteString(ownText(n, source))
	})
	return out.String()
}
