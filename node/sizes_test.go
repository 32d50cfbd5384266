package node_test

import (
	"bytes"
	"flag"
	"fmt"
	"go/ast"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// mostFields limits a struct that holds running state.
const mostFields = 15

func TestRunningStateStaysSmall(t *testing.T) {
	_, fields := sizes(t, "..")
	for name, n := range fields {
		if n > mostFields {
			t.Errorf("%s holds running state in %d fields; give what belongs together a struct of its own", name, n)
		}
	}
}

// sizes counts the lines of each package of node, without its tests, and the
// fields of each struct that holds running state.
func sizes(t *testing.T, root string) (lines, fields map[string]int) {
	lines, fields = map[string]int{}, map[string]int{}
	for _, s := range sourcesOf(t, root) {
		if s.pkg != "node" && !strings.HasPrefix(s.pkg, "node/") {
			continue
		}
		text, err := os.ReadFile(filepath.Join(root, s.file))
		if err != nil {
			t.Fatal(err)
		}
		lines[s.pkg] += bytes.Count(text, []byte("\n"))
		ast.Inspect(s.ast, func(n ast.Node) bool {
			if spec, ok := n.(*ast.TypeSpec); ok {
				if st, ok := spec.Type.(*ast.StructType); ok && runs(st) {
					fields[s.pkg+"."+spec.Name.Name] = st.Fields.NumFields()
				}
			}
			return true
		})
	}
	return lines, fields
}

// runs reports whether a struct changes while others look: it has a lock, an
// atomic value or a channel.
func runs(st *ast.StructType) (found bool) {
	for _, f := range st.Fields.List {
		ast.Inspect(f.Type, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.ChanType:
				found = true
			case *ast.SelectorExpr:
				x, ok := n.X.(*ast.Ident)
				found = found || ok && (x.Name == "sync" || x.Name == "atomic")
			case *ast.FuncType:
				return false
			}
			return !found
		})
	}
	return found
}

// TestLinesFitAScreen: nobody reviews column 300. Every language that people
// write here counts; what a program wrote, was built or is frozen does not.
func TestLinesFitAScreen(t *testing.T) {
	for _, place := range wideLines(t, "..") {
		t.Errorf("%s has more than %d characters", place, widest)
	}
}

const widest = 140

var (
	languages = []string{".go", ".vue", ".ts", ".mjs", ".js", ".css", ".html", ".yaml", ".sh", ".py"}
	apart     = []string{"node_modules", "dist", "tmp", "testdata", "shipped"}
	generated = regexp.MustCompile(`DO NOT EDIT|auto-generated`)
)

// wideLines names the lines of all sources that are too wide.
func wideLines(t *testing.T, root string) (places []string) {
	files := 0
	err := filepath.WalkDir(root, func(file string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case e.IsDir() && file != root && (slices.Contains(apart, e.Name()) || strings.HasPrefix(e.Name(), ".")):
			return fs.SkipDir
		case e.IsDir() || e.Name() != "Makefile" && !slices.Contains(languages, filepath.Ext(file)):
			return nil
		}
		text, err := os.ReadFile(file)
		if files++; generated.Match(text[:min(len(text), 200)]) {
			return err
		}
		for i, line := range strings.Split(string(text), "\n") {
			if utf8.RuneCountInString(line) > widest {
				places = append(places, fmt.Sprintf("%s:%d", file, i+1))
			}
		}
		return err
	})
	if err != nil || files < 100 {
		t.Fatalf("%d files read: %v", files, err)
	}
	return places
}

var measured = flag.String("measure", "", "sources of which TestMeasures prints the sizes")

// TestMeasures prints what `make measures` shows of the sources at a commit.
func TestMeasures(t *testing.T) {
	if *measured == "" {
		t.Skip("prints only; make measures runs it")
	}
	lines, fields := sizes(t, *measured)
	largest := func(of map[string]int) string {
		names := slices.SortedFunc(maps.Keys(of), func(a, b string) int { return of[b] - of[a] })
		return fmt.Sprintf("%d (%s)", of[names[0]], names[0])
	}
	up := 0
	for _, s := range sourcesOf(t, *measured) {
		for _, im := range s.imports() {
			inside, ours := strings.CutPrefix(im, module+"/")
			if ours && under(s.pkg, []string{"node"}) && under(inside, []string{"node"}) && !mayEnter(s.pkg, inside) {
				up++
			}
		}
	}
	fmt.Printf("| lines of the largest package of node | %s | |\n", largest(lines))
	fmt.Printf("| fields of the largest struct with running state | %s | ≤ %d |\n", largest(fields), mostFields)
	fmt.Printf("| imports in node that run back up | %d | 0 |\n", up)
	fmt.Printf("| lines over %d characters | %d | 0 |\n", widest, len(wideLines(t, *measured)))
}
