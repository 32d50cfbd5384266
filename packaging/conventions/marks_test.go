package conventions

import (
	"go/ast"
	"go/constant"
	"go/types"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	marksPackage   = "core/marks"
	useCustomEntry = "store anything new as a custom entry (app.DeclareEntry), and use package marks for what release 0.5 stores"
)

// baselineMarks are all the marks that release 0.5 knows. Nothing is ever added.
var baselineMarks = strings.Fields(`
	balance called_again card_answered card_not_due conversion_ended converted_alongside correction_dropped correction_signed covered
	digest_facts digest_released digest_terms digest_title digest_withheld dossier_passed empty erase_agreed erase_asked erase_stopped
	evacuated facts_carried files_given handed_back handed_over held hold_lifted interim_answer joined joined_by level_followed
	level_rose notable_opinion off_wall on_wall payment question rated recounted remark reporter reporter_released retention_kept
	returned review_overruled review_reopened sign_again split_to successor_outcome ticket_keeps ticket_twin ticket_yields
	urgency_merged warning_before warning_state wording`)

// borrowedInputs are those in which marks are stored, with and without their underscore.
var borrowedInputs = []string{"_relation", "relation", "_clocks", "clocks"}

// ownUses are the files that use those inputs for what they were made for, with a value that is not a constant.
var ownUses = map[string]string{
	"core/ledger/numbers.go":     "the clocks of a merge",
	"core/matter/merge.go":       "the clocks of a merge, and the relations of an opening",
	"core/matter/protect.go":     "the relation of a link",
	"core/records/origin.go":     "the relation to the record that another was made from",
	"core/records/words.go":      "the input by which a request gives a relation",
	"core/view/record.go":        "the inputs in words",
	"feature/conversion/open.go": "the relation of a conversion",
}

func TestTheListOfMarksIsClosed(t *testing.T) {
	t.Parallel()
	var declared []string
	inspect(t, wholeBox, func(p typedPackage, node ast.Node) {
		if name, ok := node.(*ast.Ident); ok {
			if c, is := p.info.Defs[name].(*types.Const); is && typeName(c.Type()) == "marks.Mark" {
				declared = append(declared, constant.StringVal(c.Val()))
			}
		}
		expr, ok := node.(ast.Expr)
		if !ok || p.name == marksPackage || typeName(p.info.TypeOf(expr)) != "marks.Mark" {
			return
		}
		call, isCall := expr.(*ast.CallExpr)
		if mark := constantText(p, expr); isCall && p.info.Types[call.Fun].IsType() || mark != "" && !slices.Contains(baselineMarks, mark) {
			t.Errorf("%s makes a mark; %s", positions.Position(node.Pos()), useCustomEntry)
		}
	})
	if slices.Sort(declared); !slices.Equal(declared, baselineMarks) {
		t.Errorf("the marks are %q; %s", declared, useCustomEntry)
	}
}

// TestOnlyOnePackageKnowsHowMarksAreStored lets other code pair the input "relation" only with a code of the table of relations.
func TestOnlyOnePackageKnowsHowMarksAreStored(t *testing.T) {
	t.Parallel()
	relations := linkRelations(t)
	ofLink, used := map[ast.Node]bool{}, map[string]bool{}
	inspect(t, wholeBox, func(p typedPackage, node ast.Node) {
		var key ast.Expr
		switch node := node.(type) {
		case *ast.BinaryExpr:
			if index, is := node.X.(*ast.IndexExpr); is {
				ofLink[index.Index] = slices.Contains(relations, constantText(p, node.Y))
			}
		case *ast.KeyValueExpr:
			key, ofLink[node.Key] = node.Key, slices.Contains(relations, constantText(p, node.Value))
		case *ast.IndexExpr:
			key = node.Index
		case *ast.SelectorExpr:
			key = node
		}
		if key == nil || p.name == marksPackage || ofLink[key] || !slices.Contains(borrowedInputs, constantText(p, key)) {
			return
		}
		if used[p.fileOf(node)] = true; ownUses[p.fileOf(node)] == "" {
			t.Errorf("%s reads or writes a raw mark; %s", positions.Position(node.Pos()), useCustomEntry)
		}
	})
	for file := range ownUses {
		if !used[file] {
			t.Errorf("%s no longer needs its exception", file)
		}
	}
}

// linkRelations returns the codes of the table of relations.
func linkRelations(t *testing.T) (codes []string) {
	t.Helper()
	tables, err := os.ReadFile(root + "/node/internal/core/catalog/tables/event.yaml")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(tables), "- id: relation\n")
	table, _, _ := strings.Cut(rest, "- id: ")
	for _, row := range regexp.MustCompile(`code: (\w+)`).FindAllStringSubmatch(table, -1) {
		codes = append(codes, row[1])
	}
	return codes
}

// constantText returns the value of a constant string, and "" for any other expression.
func constantText(p typedPackage, expr ast.Expr) string {
	if value := p.info.Types[expr].Value; value != nil && value.Kind() == constant.String {
		return constant.StringVal(value)
	}
	return ""
}
