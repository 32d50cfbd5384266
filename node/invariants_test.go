package node_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var invariantTest = regexp.MustCompile(`(?m)^func Test(I\d\d)\w*\(`)

// TestInvariants: each invariant of cluster/DESIGN.md has a test that is
// named after it, and stands in the table with the fault that it was seen to
// find.
func TestInvariants(t *testing.T) {
	t.Parallel()
	design, err := os.ReadFile("../cluster/DESIGN.md")
	if err != nil {
		t.Fatal(err)
	}
	tests := map[string]int{}
	for _, folder := range folders {
		err := filepath.WalkDir(filepath.Join("..", folder), func(path string, e fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			if e.IsDir() && e.Name() == "node_modules" {
				return fs.SkipDir
			}
			if !strings.HasSuffix(path, "_test.go") {
				return nil
			}
			source, err := os.ReadFile(path)
			for _, found := range invariantTest.FindAllSubmatch(source, -1) {
				tests[string(found[1])]++
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for n := 1; n <= 24; n++ {
		name := fmt.Sprintf("I%02d", n)
		if tests[name] == 0 {
			t.Errorf("%s has no test", name)
		}
		if !regexp.MustCompile(`(?m)^\| ` + name + ` [^|]+\| [^|]*Test` + name + `[^|]*\| \w[^|]* \|$`).Match(design) {
			t.Errorf("%s does not stand in the table of cluster/DESIGN.md with its test and a planted fault", name)
		}
	}
}
