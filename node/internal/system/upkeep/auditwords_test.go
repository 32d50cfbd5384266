package upkeep

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
)

// site is an expression of the box's source, with the function that it stands in.
type site struct {
	expr ast.Expr
	dir  string
	in   *function
}

type function struct {
	name   string
	params []string
	outer  *function
	locals map[string][]site
}

// source is what the test needs to follow a string from where it is written to where it enters the audit.
type source struct {
	constants map[string][]site   // by name
	calls     map[string][][]site // arguments, by the name of the function
	actions   []site
	details   []site // keys
}

func readSource(t *testing.T) *source {
	s := &source{constants: map[string][]site{}, calls: map[string][][]site{}}
	err := filepath.WalkDir("../../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err == nil {
			s.walk(file, filepath.Dir(path), nil)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}

func (s *source) enter(name string, typ *ast.FuncType, body *ast.BlockStmt, dir string, outer *function) {
	f := &function{name: name, outer: outer, locals: map[string][]site{}}
	for _, field := range typ.Params.List {
		for _, param := range field.Names {
			f.params = append(f.params, param.Name)
		}
	}
	if body != nil {
		s.walk(body, dir, f)
	}
}

func (s *source) walk(root ast.Node, dir string, in *function) {
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			s.enter(n.Name.Name, n.Type, n.Body, dir, nil)
			return false
		case *ast.ValueSpec:
			for i, value := range n.Values {
				s.constants[n.Names[i].Name] = append(s.constants[n.Names[i].Name], site{value, dir, in})
			}
		case *ast.AssignStmt:
			if lit, ok := n.Rhs[0].(*ast.FuncLit); ok {
				s.enter(lastName(n.Lhs[0]), lit.Type, lit.Body, dir, in)
				return false
			}
			for i, value := range n.Rhs {
				if name, ok := n.Lhs[i].(*ast.Ident); ok && in != nil {
					in.locals[name.Name] = append(in.locals[name.Name], site{value, dir, in})
				}
			}
		case *ast.CallExpr:
			var args []site
			for _, arg := range n.Args {
				args = append(args, site{arg, dir, in})
			}
			s.calls[lastName(n.Fun)] = append(s.calls[lastName(n.Fun)], args)
		case *ast.CompositeLit:
			s.entry(n, dir, in)
		}
		return true
	})
}

// entry notes the action and the keys of the details of an audit.Entry.
func (s *source) entry(lit *ast.CompositeLit, dir string, in *function) {
	if typ, ok := lit.Type.(*ast.SelectorExpr); !ok || lastName(typ.X) != "audit" || typ.Sel.Name != "Entry" {
		return
	}
	for _, element := range lit.Elts {
		pair := element.(*ast.KeyValueExpr)
		switch lastName(pair.Key) {
		case "Action":
			s.actions = append(s.actions, site{pair.Value, dir, in})
		case "Details":
			values := append([]site{{expr: pair.Value}}, in.locals[lastName(pair.Value)]...)
			for _, value := range values {
				if details, ok := value.expr.(*ast.CompositeLit); ok {
					for _, detail := range details.Elts {
						s.details = append(s.details, site{detail.(*ast.KeyValueExpr).Key, dir, in})
					}
				}
			}
		}
	}
}

// values returns every string that an expression can be, following locals, parameters and constants.
func (s *source) values(at site) (out []string) {
	switch e := at.expr.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil {
			return []string{text}
		}
	case *ast.BinaryExpr:
		for _, left := range s.values(site{e.X, at.dir, at.in}) {
			for _, right := range s.values(site{e.Y, at.dir, at.in}) {
				out = append(out, left+right)
			}
		}
	case *ast.CallExpr:
		if lastName(e.Fun) == "string" {
			return s.values(site{e.Args[0], at.dir, at.in})
		}
	case *ast.Ident, *ast.SelectorExpr:
		for _, origin := range s.origins(at) {
			out = append(out, s.values(origin)...)
		}
	}
	return out
}

func (s *source) origins(at site) (out []site) {
	name := lastName(at.expr)
	pkg := filepath.Base(at.dir)
	if selector, ok := at.expr.(*ast.SelectorExpr); ok {
		pkg, at.in = lastName(selector.X), nil
	}
	for f := at.in; f != nil; f = f.outer {
		if i := slices.Index(f.params, name); i >= 0 {
			for _, args := range s.calls[f.name] {
				if len(args) == len(f.params) && args[i].in != f && (token.IsExported(f.name) || args[i].dir == at.dir) {
					out = append(out, args[i])
				}
			}
			return out
		}
		if len(f.locals[name]) > 0 {
			return f.locals[name]
		}
	}
	return slices.DeleteFunc(slices.Clone(s.constants[name]), func(c site) bool { return filepath.Base(c.dir) != pkg })
}

func TestEveryAuditedActionAndDetailHasWords(t *testing.T) {
	t.Parallel()
	embedded, err := catalog.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	table, _ := embedded.Table("audit_action")
	s, found := readSource(t), map[string]bool{}
	for _, at := range s.actions {
		actions := s.values(at)
		if len(actions) == 0 {
			t.Errorf("%s: the action that %s audits is not a constant", at.dir, at.in.name)
		}
		for _, action := range actions {
			found[action] = true
			if _, ok := table.Row(action); !ok && action != "" {
				t.Errorf("%s: the action %q has no words in catalog/tables/audit.yaml", at.dir, action)
			}
		}
	}
	for _, action := range slices.Concat(slices.Collect(maps.Keys(sentences)), []string{"county_vote", "system_key"}) {
		if !found[action] {
			t.Errorf("nothing audits %q, or this test no longer finds it", action)
		}
	}
	for _, at := range s.details {
		for _, key := range s.values(at) {
			hasWords := func(known string) bool { return known == key || strings.HasPrefix(known, key+"=") }
			if !slices.ContainsFunc(slices.Collect(maps.Keys(detailWords)), hasWords) {
				t.Errorf("%s: the detail %q has no entry in detailWords", at.dir, key)
			}
		}
	}
}
