package released_test

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

// TestKeyMovesBackBeforeADowngrade: a release in the field refuses a box whose key is outside
// and changes nothing. After the move back it shows all that it showed before.
func TestKeyMovesBackBeforeADowngrade(t *testing.T) { eachRelease(t, moveKeyAndBack) }

func moveKeyAndBack(t *testing.T, release released.Release) {
	home := filepath.Join(unpack(t, samplesOf(release.Commit)), "lone")
	old, now := released.New(t, release.Program(t), home), released.New(t, today(t), home)
	old.Start()
	before := shown(t, old.URL)
	old.Stop()

	now.Tool("key", "move", t.TempDir())
	files := filesOf(t, home)
	for _, command := range [][]string{{"init"}, {"serve", "--listen", "127.0.0.1:0", "--tls"}, {"check"}, {"setup-code"}} {
		if _, err := old.Try("", command...); err == nil || !strings.Contains(err.Error(), "newer release") {
			t.Errorf("%v: %v", command, err)
		}
	}
	for name, content := range filesOf(t, home) {
		if was, ok := files[name]; !ok || !bytes.Equal(content, was) {
			t.Errorf("the old release wrote %s", name)
		}
	}

	now.Tool("key", "move", "inside")
	old.Start()
	if after := shown(t, old.URL); !reflect.DeepEqual(after, before) {
		t.Errorf("before\n%+v\nand after\n%+v", before, after)
	}
	old.Tool("check", "--deep")
}

func filesOf(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() && e.Name() != "ballast" {
			files[path], err = os.ReadFile(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
