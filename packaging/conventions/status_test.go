package conventions

import (
	"go/ast"
	"testing"
)

// TestOnlyStatusReadsWhatAStateMeans leaves out the catalogue, which checks that a kind declares it rightly.
func TestOnlyStatusReadsWhatAStateMeans(t *testing.T) {
	t.Parallel()
	inspect(t, wholeBox, func(p typedPackage, node ast.Node) {
		field, ok := node.(*ast.SelectorExpr)
		if ok && p.name != "core/status" && p.name != "core/catalog" && selects(field, "Closed", "Tone", "Phase", "Outcome") &&
			typeName(p.info.TypeOf(field.X)) == "domain.State" {
			t.Errorf("%s reads a state's %s; ask package status", positions.Position(node.Pos()), field.Sel.Name)
		}
	})
}
