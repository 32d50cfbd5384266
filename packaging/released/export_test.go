package released_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

func fileNames(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) == 0 {
		t.Fatalf("%s has %d files: %v", dir, len(entries), err)
	}
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

// keepsExportNames checks that a box exports every file of a stored export under the same name.
func keepsExportNames(t *testing.T, box *boxtest.Box, stored string) {
	t.Helper()
	to := filepath.Join(t.TempDir(), "export")
	box.Tool("export", "--to", to)
	now := fileNames(t, to)
	for _, name := range fileNames(t, stored) {
		if !slices.Contains(now, name) {
			t.Errorf("the export has no %s; a new list must go at the end. The files are %v", name, now)
		}
	}
}

// TestExportKeepsItsFileNames covers a new box, and one that was upgraded from the baseline.
func TestExportKeepsItsFileNames(t *testing.T) {
	t.Parallel()
	dir := boxtest.Unpack(t, released.Baseline)
	stored := filepath.Join(dir, "lone-lists")
	fresh, _ := boxtest.Found(t, boxtest.Today(t), boxtest.TownCode)
	keepsExportNames(t, fresh, stored)
	keepsExportNames(t, boxtest.SampleBox(t, boxtest.Today(t), dir, "lone"), stored)
}
