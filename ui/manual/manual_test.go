package manual

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
)

// TestLanguages: both have the same pages, with the same parts in one order.
func TestLanguages(t *testing.T) {
	first := shapes(t, Languages[0])
	for _, lang := range Languages[1:] {
		other := shapes(t, lang)
		for name, shape := range first {
			if !slices.Equal(other[name], shape) {
				t.Errorf("%s has %v in %s, but %v in %s", name, shape, Languages[0], other[name], lang)
			}
		}
		for name := range other {
			if first[name] == nil {
				t.Errorf("%s is written in %s alone", name, lang)
			}
		}
	}
}

// shapes lists the headings, tables, lists and examples of each page.
func shapes(t *testing.T, lang string) map[string][]string {
	all := map[string][]string{}
	for _, file := range files(t, lang) {
		name, shape := path.Base(file), []string{}
		source, doc := parse(file)
		walk(doc, func(n ast.Node) {
			switch n := n.(type) {
			case *ast.Heading:
				shape = append(shape, strings.Repeat("#", n.Level))
			case *ast.Link:
				shape = append(shape, "link")
			case *ast.Image:
				shape = append(shape, n.Destination.Value(source))
			default:
				switch kind := n.Kind().String(); kind {
				case "Table", "TableRow", "ListItem", "CodeBlock", "Blockquote":
					shape = append(shape, kind)
				}
			}
		})
		all[name] = shape
	}
	return all
}

func files(t *testing.T, lang string) []string {
	found, err := fs.Glob(sources, lang+"/*.md")
	if err != nil || len(found) < 2 {
		t.Fatalf("%s has the pages %v: %v", lang, found, err)
	}
	return found
}

// TestContents: every page stands in the contents once, under its own title.
func TestContents(t *testing.T) {
	for _, lang := range Languages {
		listed := map[string]bool{contents: true}
		for _, e := range entriesOf(lang) {
			if e.Name == "" {
				continue
			}
			if listed[e.Name] {
				t.Errorf("%s lists %s twice", lang, e.Name)
			}
			listed[e.Name] = true
			if title := read(path.Join(lang, e.Name+".md")).Title; title != e.Title {
				t.Errorf("%s lists %s as %q, its title is %q", lang, e.Name, e.Title, title)
			}
		}
		for _, file := range files(t, lang) {
			if !listed[strings.TrimSuffix(path.Base(file), ".md")] {
				t.Errorf("the contents lack %s", file)
			}
		}
	}
}

// TestLinks: every link of every page in the repository leads somewhere, and
// the manual asks nobody outside of the box.
//
//test:lint
func TestLinks(t *testing.T) {
	anchor := regexp.MustCompile(`\]\(([^)\s]+)\)`)
	err := filepath.WalkDir("../..", func(file string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if name := e.Name(); e.IsDir() && (name == "node_modules" || name == "dist" || name == "tmp" || name == ".git") {
			return fs.SkipDir
		}
		if !strings.HasSuffix(file, ".md") {
			return nil
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		for _, m := range anchor.FindAllStringSubmatch(string(text), -1) {
			check(t, file, m[1])
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestNamedSources: a source that a design or a guide names is there.
//
//test:lint
func TestNamedSources(t *testing.T) {
	var all, pages []string
	err := filepath.WalkDir("../..", func(file string, e fs.DirEntry, err error) error {
		if name := e.Name(); e.IsDir() && slices.Contains([]string{"node_modules", "dist", "tmp", ".git"}, name) {
			return fs.SkipDir
		}
		if all = append(all, "/"+filepath.ToSlash(file)); strings.HasSuffix(file, ".md") {
			pages = append(pages, file)
		}
		return err
	})
	if err != nil || len(pages) == 0 {
		t.Fatalf("%d pages: %v", len(pages), err)
	}
	source := regexp.MustCompile("`([\\w./-]+\\.(?:go|ts|vue|mjs|css|sh))`")
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range source.FindAllStringSubmatch(string(text), -1) {
			name := "/" + strings.TrimPrefix(m[1], "../")
			if !slices.ContainsFunc(all, func(file string) bool { return strings.HasSuffix(file, name) }) {
				t.Errorf("%s names %s, which is nowhere", page, m[1])
			}
		}
	}
}

// TestShort limits READMEs and design pages by words. It also limits their lines, since each
// paragraph is one line.
//
//test:lint
func TestShort(t *testing.T) {
	const readmeWords, designWords, lineLength = 600, 3000, 700
	limits := map[string]int{"../../README.md": readmeWords, "../../README.zh-CN.md": readmeWords}
	err := filepath.WalkDir("../..", func(file string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if e.IsDir() && slices.Contains([]string{"node_modules", "dist", "tmp", ".git"}, e.Name()) {
			return fs.SkipDir
		}
		if e.Name() == "DESIGN.md" {
			limits[file] = designWords
		}
		return nil
	})
	if err != nil || len(limits) == 2 {
		t.Fatalf("no design pages: %v", err)
	}
	for file, most := range limits {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if words := len(strings.Fields(string(text))); words > most {
			t.Errorf("%s has %d words, the limit is %d", file, words, most)
		}
		for i, line := range strings.Split(string(text), "\n") {
			if length := utf8.RuneCountInString(line); length > lineLength {
				t.Errorf("%s:%d has %d characters, the limit is %d: split the paragraph", file, i+1, length, lineLength)
			}
		}
	}
}

func check(t *testing.T, file, link string) {
	if strings.Contains(link, "://") {
		if strings.Contains(file, "manual") {
			t.Errorf("%s leads out of the box to %s", file, link)
		}
		return
	}
	to, id, _ := strings.Cut(link, "#")
	target := file
	if to != "" {
		target = filepath.Join(filepath.Dir(file), to)
	}
	text, err := os.ReadFile(target)
	if info, statErr := os.Stat(target); statErr == nil && info.IsDir() {
		return
	}
	if err != nil {
		t.Errorf("%s leads to %s: %v", file, link, err)
		return
	}
	if id != "" && !slices.ContainsFunc(headings(string(text)), func(h string) bool { return h == id }) {
		t.Errorf("%s leads to %s, which has no such heading", file, link)
	}
}

func headings(text string) (ids []string) {
	names := parser.NewIDs(parser.WithIDGenerator(anchors{}))
	for _, m := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(text, -1) {
		ids = append(ids, string(names.Generate([]byte(m[1]), ast.KindHeading)))
	}
	return ids
}

// TestNames holds what the pages call the buttons and pages of the product to
// what those are called.
func TestNames(t *testing.T) {
	product := said(t, "../../ui/src", ".ts", ".vue") + said(t, "../../node", ".go", ".yaml", ".html")
	for lang, name := range map[string]*regexp.Regexp{
		"zh-CN": regexp.MustCompile(`“([^”]+)”`),
		"en":    regexp.MustCompile(`(?:^|[^*])\*([^*\n]+)\*(?:[^*]|$)`),
	} {
		for _, file := range files(t, lang) {
			text, err := sources.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range name.FindAllStringSubmatch(string(text), -1) {
				for part := range strings.SplitSeq(m[1], " → ") {
					if !strings.Contains(product, part) {
						t.Errorf("%s names %q, which the product does not say", file, part)
					}
				}
			}
		}
	}
}

// said joins the sources of a folder in which words for people stand.
func said(t *testing.T, dir string, endings ...string) string {
	var all strings.Builder
	err := filepath.WalkDir(dir, func(file string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() || !slices.Contains(endings, path.Ext(file)) || strings.HasSuffix(file, "_test.go") {
			return err
		}
		text, err := os.ReadFile(file)
		all.Write(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all.String()
}

// TestDoors: pages of the console lead to pages that exist.
func TestDoors(t *testing.T) {
	leads := regexp.MustCompile("(?:manual: '| about=\"|manual\\(\\)}/)([a-z-]+)")
	doors := leads.FindAllStringSubmatch(said(t, "../src", ".ts", ".vue"), -1)
	if len(doors) < 10 {
		t.Fatalf("%d doors", len(doors))
	}
	for _, door := range doors {
		for _, language := range Languages {
			if _, found := Page(language, door[1]); !found {
				t.Errorf("the console leads to the page %s, which nobody wrote in %v", door[1], language)
			}
		}
	}
}

// TestLook: the manual has the colours of the product.
func TestLook(t *testing.T) {
	base, err := os.ReadFile("../src/shared/base.css")
	if err != nil {
		t.Fatal(err)
	}
	tokens := regexp.MustCompile(`(?m)^  --\S+: \S+;`).FindAllString(string(Style), -1)
	if len(tokens) < 5 {
		t.Fatalf("%d tokens", len(tokens))
	}
	for _, token := range tokens {
		if !strings.Contains(string(base), token) {
			t.Errorf("base.css has no%s", token[1:])
		}
	}
}

// TestPage: what a browser gets is whole, and asks for nothing outside.
func TestPage(t *testing.T) {
	for _, lang := range Languages {
		for _, file := range files(t, lang) {
			name := strings.TrimSuffix(path.Base(file), ".md")
			html, found := Page(lang, name)
			if !found || !strings.Contains(string(html), "</html>") {
				t.Fatalf("%s: %d bytes", file, len(html))
			}
			for _, bad := range []string{"<script", "style=", `="http`, `="//`, "<!-- raw HTML omitted", `.md"`} {
				if strings.Contains(string(html), bad) {
					t.Errorf("%s has %s", file, bad)
				}
			}
		}
		if _, found := Page(lang, "nothing"); found {
			t.Error("a page that nobody wrote")
		}
	}
	if _, found := Page("fr", ""); found {
		t.Error("a language that nobody wrote")
	}
	for accept, want := range map[string]string{"": "zh-CN", "en-GB,en;q=0.9": "en", "fr,en;q=0.5": "en", "zh-TW": "zh-CN", "fr": "zh-CN"} {
		if got := Preferred(accept); got != want {
			t.Errorf("%q gets %s", accept, got)
		}
	}
}
