package conventions

import (
	"os"
	"path/filepath"
	"testing"
)

func TestEveryFeatureHasATestInItsFolder(t *testing.T) {
	t.Parallel()
	const dir = root + "/node/internal/feature"
	features, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, feature := range features {
		tests, err := filepath.Glob(filepath.Join(dir, feature.Name(), "*_test.go"))
		if err != nil {
			t.Fatal(err)
		}
		if feature.IsDir() && len(tests) == 0 {
			t.Errorf("feature/%s has no test; open a box with testkit/apptest", feature.Name())
		}
	}
}
