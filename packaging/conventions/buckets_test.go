package conventions

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestBucketsAreUsedThroughTheirDeclaration closes the way around package localdb that store.Local leaves open.
func TestBucketsAreUsedThroughTheirDeclaration(t *testing.T) {
	t.Parallel()
	direct := regexp.MustCompile(`\.Local\.(Get|Put|Delete|DeleteAll|Scan)\b|\bstore\.(Open)?Local\b|:= [\w.]+\.Local\n`)
	allowed := map[string]string{ // They open or hold the file.
		"node/internal/core/ledger/box.go": "store.OpenLocal", "node/internal/core/ledger/ledger.go": "store.Local",
		"node/internal/core/localdb/localdb.go": "store.Local",
	}
	for _, s := range sources(t) {
		if !under(s.pkg, []string{"node"}) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(root, s.file))
		if err != nil {
			t.Fatal(err)
		}
		for _, use := range direct.FindAllString(string(text), -1) {
			if use != allowed[s.file] && !strings.Contains(use, "records.Local") {
				t.Errorf("%s has %q: declare the bucket with package localdb, and use KV", s.file, use)
			}
		}
	}
}
