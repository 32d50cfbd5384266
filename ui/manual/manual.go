// Package manual is the manual of the product: Markdown in Chinese and in
// English, given as pages that need no scripts and ask nobody else.
package manual

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

// Root is the address below which the pages lie.
const Root = "/manual"

// Languages has every page in each of them; the first one is written first.
var Languages = []string{"zh-CN", "en"}

// contents is the page that lists the others, in the order in which they stand.
const contents = "README"

// searchPage is the name under which search results are served.
const searchPage = "search"

//go:embed zh-CN/*.md en/*.md pictures/*.jpg
var sources embed.FS

// Style is the look of all pages.
//
//go:embed manual.css
var Style []byte

//go:embed page.html
var layout string

var frame = sync.OnceValue(func() *template.Template { return template.Must(template.New("page").Parse(layout)) })

// part is a section of a page, as its table of contents has it.
type part struct{ ID, Text string }

// entry is a page in the list of pages, or the title of a group of them.
type entry struct{ Name, Title string }

// page is what the layout shows.
type page struct {
	Lang, Name, Title string
	Body              template.HTML // ours, and the renderer leaves raw HTML out
	Parts             []part
	Entries           []entry
	Query             string
	Hits              []hit
}

// Page gives a page as HTML; no name is that of the contents.
func Page(lang, name string) (content []byte, found bool) {
	if name == "" {
		name = contents
	}
	content, found = pages()[path.Join(lang, name)]
	return content, found
}

// Picture returns a JPEG file that a page shows. The browser tests take them (make pictures).
func Picture(name string) (jpeg []byte, found bool) {
	jpeg, err := sources.ReadFile("pictures/" + name)
	return jpeg, err == nil
}

// Preferred picks the language that a browser asks for.
func Preferred(accept string) string {
	for wish := range strings.SplitSeq(accept, ",") {
		for _, lang := range Languages {
			if strings.HasPrefix(strings.TrimSpace(wish), lang[:2]) {
				return lang
			}
		}
	}
	return Languages[0]
}

// pages renders the manual when somebody first asks for it.
var pages = sync.OnceValue(func() map[string][]byte {
	all := map[string][]byte{}
	for _, lang := range Languages {
		entries := entriesOf(lang)
		names, err := fs.Glob(sources, lang+"/*.md")
		if err != nil {
			panic(err) // the pattern is right
		}
		for _, file := range names {
			p := read(file)
			p.Entries = entries
			var out bytes.Buffer
			if err := frame().Execute(&out, p); err != nil {
				panic(fmt.Errorf("%s: %w", file, err)) // it is embedded, and a test reads it
			}
			all[path.Join(lang, p.Name)] = out.Bytes()
		}
	}
	return all
})

var (
	markdown = parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID(), parser.WithIDGenerator(anchors{}))
	renderer = html.New(html.WithExtensions(extension.NewTableHTMLRenderer()))
)

// parse reads a file of the manual.
func parse(file string) (source []byte, doc ast.Node) {
	source, err := sources.ReadFile(file)
	if err != nil {
		panic(err) // it is embedded
	}
	return source, markdown.Parse(source)
}

func read(file string) page {
	source, doc := parse(file)
	lang, name := path.Split(strings.TrimSuffix(file, ".md"))
	p := page{Lang: path.Clean(lang), Name: name}
	walk(doc, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.Heading:
			switch n.Level {
			case 1:
				p.Title = plain(n, source)
			case 2:
				p.Parts = append(p.Parts, part{anchorOf(n, source), plain(n, source)})
			}
		case *ast.Link:
			n.Destination = text.NewSingleLineValue(address(p.Lang, n.Destination.Value(source)), text.IdentityDecoder)
		case *ast.Image:
			n.Destination = text.NewSingleLineValue(path.Join(Root, p.Lang, n.Destination.Value(source)), text.IdentityDecoder)
		}
	})
	var body bytes.Buffer
	if err := renderer.Render(&body, source, doc); err != nil {
		panic(fmt.Errorf("%s: %w", file, err)) // it writes to memory
	}
	p.Body = template.HTML(withEnglishAnchors(body.String(), file))
	return p
}

// withEnglishAnchors lets each heading answer to the anchor of its English version too, so that one link serves both languages.
func withEnglishAnchors(body, file string) string {
	own, english := headingIDs(file), headingIDs("en/"+path.Base(file))
	for i, id := range own[:min(len(own), len(english))] {
		if !slices.Contains(own, english[i]) {
			tag := ` id="` + id + `">`
			body = strings.Replace(body, tag, tag+`<span id="`+english[i]+`"></span>`, 1)
		}
	}
	return body
}

func headingIDs(file string) (ids []string) {
	source, doc := parse(file)
	walk(doc, func(n ast.Node) {
		if heading, ok := n.(*ast.Heading); ok {
			ids = append(ids, anchorOf(heading, source))
		}
	})
	return ids
}

func anchorOf(heading *ast.Heading, source []byte) string {
	id, _ := heading.Attribute("id") // The parser gives every heading one.
	return id.Value(source)
}

// entriesOf lists the pages that the contents name, under their headings.
func entriesOf(lang string) (list []entry) {
	source, doc := parse(path.Join(lang, contents+".md"))
	walk(doc, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.Heading:
			if n.Level == 2 {
				list = append(list, entry{Title: plain(n, source)})
			}
		case *ast.Link:
			if name, ok := strings.CutSuffix(n.Destination.Value(source), ".md"); ok {
				list = append(list, entry{name, plain(n, source)})
			}
		}
	})
	return list
}

// address is where a link of a file leads in the browser.
func address(lang, to string) string {
	file, anchor, _ := strings.Cut(to, "#")
	name, ok := strings.CutSuffix(file, ".md")
	if !ok {
		return to
	}
	if name == contents {
		name = ""
	}
	to = path.Join(Root, lang, name)
	if anchor != "" {
		to += "#" + anchor
	}
	return to
}

func walk(doc ast.Node, visit func(ast.Node)) {
	_ = ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // visit cannot fail
		if entering {
			visit(n)
		}
		return ast.WalkContinue, nil
	})
}

// plain is the text of a heading or a link without its marks.
func plain(n ast.Node, source []byte) string {
	var out strings.Builder
	walk(n, func(n ast.Node) {
		out.WriteString(ownText(n, source))
	})
	return out.String()
}

// ownText is the text that a node holds itself, and not in its children.
func ownText(n ast.Node, source []byte) string {
	switch n := n.(type) {
	case *ast.Text:
		return n.Value.Value(source)
	case *ast.CodeSpan:
		return n.Value.Value(source)
	case *ast.CodeBlock:
		return n.Value.Str(source)
	}
	return ""
}

// anchors names headings in any script, as code forges do, so that a link
// leads to the same place there and here. The parser numbers those that repeat.
type anchors struct{}

func (anchors) Generate(value []byte, _ ast.NodeKind) []byte {
	return bytes.Map(func(r rune) rune {
		switch {
		case unicode.IsLetter(r), unicode.IsDigit(r), r == '-', r == '_':
			return unicode.ToLower(r)
		case r == ' ':
			return '-'
		}
		return -1
	}, value)
}
