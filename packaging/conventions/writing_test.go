package conventions

import (
	"go/ast"
	"testing"
)

// ownOperations are the packages and functions that hand the writer an operation without matter's validate, each with its reason.
var ownOperations = map[string]string{
	"core/matter.StageDraft":        "It is the pipeline's commit, and validates.",
	"core/ledger":                   "It lies below the pipeline, and writes key grants, merges and repairs without any text.",
	"core/facts.write":              "A fact is no record that people read, and holds no personal data.",
	"core/custody.renew":            "The box moves a record to a newer version of its kind.",
	"core/matter.restateAccusation": "The box moves an accusation to a newer version of its kind, and names its readers.",
	"core/matter.Renumber":          "The box replaces a number that was given twice.",
	"core/matter.Undo":              "It has no input, and is no step of a kind.",
	"feature/duty.renewShifts":      "The box moves a shift to a newer version of its kind.",
	"feature/registers.share":       "The box moves a shared entry to a newer version of its kind.",
	"feature/succession.restate":    "The box passes a record to a successor. Its only text is a stored telephone number.",
}

// stagesOperation reports whether a declaration calls Turn.Stage, which is the only method of that name with two arguments.
func stagesOperation(_ source, decl ast.Decl) bool {
	for node := range ast.Preorder(decl) {
		if call, ok := node.(*ast.CallExpr); ok && selects(call.Fun, "Stage") && len(call.Args) == 2 {
			return true
		}
	}
	return false
}

func TestWritesPassThePipeline(t *testing.T) {
	t.Parallel()
	forbid(t, stagesOperation, ownOperations, "writes past the pipeline; use Commands.Step or Commands.Submit")
}
