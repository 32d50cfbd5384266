package conventions

import (
	"go/ast"
	"slices"
	"testing"
)

// TestLogMessagesAreConstants: the support bundle keeps a message whole, so values belong in attributes.
func TestLogMessagesAreConstants(t *testing.T) {
	for _, s := range sources(t) {
		if !under(s.pkg, []string{"node", "cluster", "search", "backup"}) || s.pkg == "node/internal/testkit/apptest" {
			continue
		}
		for n := range ast.Preorder(s.ast) {
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) == 0 {
				continue
			}
			method, ok := call.Fun.(*ast.SelectorExpr)
			if !ok || !slices.Contains([]string{"Info", "Warn", "Error"}, method.Sel.Name) {
				continue
			}
			if pkg, ok := method.X.(*ast.Ident); ok && pkg.Name == "http" {
				continue
			}
			if !literal(call.Args[0]) {
				t.Errorf("%s: the message of a call of %s is not a literal", s.file, method.Sel.Name)
			}
		}
	}
}

func literal(e ast.Expr) bool {
	if sum, ok := e.(*ast.BinaryExpr); ok {
		return literal(sum.X) && literal(sum.Y)
	}
	_, ok := e.(*ast.BasicLit)
	return ok
}
