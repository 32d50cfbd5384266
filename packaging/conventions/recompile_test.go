package conventions

import (
	"os/exec"
	"strings"
	"testing"
)

// If a package has test files both inside it and in its _test package, Go compiles again everything between the two.
// For a low package whose tests open a box, that is most of the product, once for the tests and once for each linter.
func TestNoPackageHasTheProductCompiledAgain(t *testing.T) {
	t.Parallel()
	const most = 12
	list := exec.CommandContext(t.Context(), "go", "list", "-buildvcs=false", "-test", "-deps", "-f", "{{.ForTest}}", root+"/...")
	list.Stderr = t.Output()
	out, err := list.Output()
	copies := map[string]int{}
	for _, tested := range strings.Fields(string(out)) {
		copies[tested]++
	}
	if err != nil || len(copies) == 0 {
		t.Fatalf("go list names %d packages with tests: %v", len(copies), err)
	}
	for tested, n := range copies {
		if n > most {
			t.Errorf("%d packages are compiled only for the tests of %s; put all its test files into its _test package", n, tested)
		}
	}
}
