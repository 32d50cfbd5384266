package httpapi

import (
	"io/fs"
	"testing"
	"testing/fstest"
)

// TestEarlierAssets: a page of the release before finds its files, those of
// older releases are gone, and a restart changes nothing.
func TestEarlierAssets(t *testing.T) {
	dir := t.TempDir()
	release := func(name string) fstest.MapFS {
		return fstest.MapFS{
			"app.html":               {Data: []byte(name)},
			"assets/" + name + ".js": {Data: []byte(name)},
			"assets/icon.svg":        {Data: []byte(name)},
		}
	}
	var ui fs.FS
	for _, name := range []string{"one", "two", "two", "three", "three"} {
		var err error
		if ui, err = withEarlier(release(name), dir); err != nil {
			t.Fatal(err)
		}
	}
	for file, want := range map[string]string{"assets/three.js": "three", "assets/two.js": "two", "assets/one.js": "",
		"assets/icon.svg": "three", "app.html": "three"} {
		if got, _ := fs.ReadFile(ui, file); string(got) != want {
			t.Errorf("%s is %q, not %q", file, got, want)
		}
	}
}
