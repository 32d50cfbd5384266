package upkeep_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

func TestBackupGoesOnWithoutKeptBucketsAndSaysSo(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	backUp := func(whole bool) {
		t.Helper()
		parts, release, err := b.System.Upkeep.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		has := func(prefix string) bool {
			return slices.ContainsFunc(parts, func(p upkeep.Part) bool { return strings.HasPrefix(p.Name, prefix) })
		}
		if err := release(); err != nil || !has("journal/") || has("local.db") != whole {
			t.Errorf("journal %t, local.db %t: %v", has("journal/"), has("local.db"), err)
		}
		if text := b.System.Upkeep.NightlyCheck().Text.EN; strings.Contains(text, "lacks saved views") == whole {
			t.Errorf("health says %q", text)
		}
	}
	notAFolder := filepath.Join(b.Dir, "waiting-dossiers")
	if err := os.WriteFile(notAFolder, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	backUp(false)
	if err := os.Remove(notAFolder); err != nil {
		t.Fatal(err)
	}
	backUp(true)
}
