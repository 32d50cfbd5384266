package ui

import (
	"archive/zip"
	"bytes"
	"flag"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"testing"
)

var update = flag.Bool("update", false, "keep the built pages beside the sources")

// twin matches what is made beside a page for browsers, and the stamp of the build.
var twin = regexp.MustCompile(`\.(gz|br)$|^\.built$`)

// TestPages checks that every page in pages.zip has the assets that it names.
func TestPages(t *testing.T) { whole(t, FS()) }

// TestKeptPagesAreCurrent compares pages.zip with what `make ui` has built.
//
//test:system
func TestKeptPagesAreCurrent(t *testing.T) {
	built := inflated{os.DirFS("dist")}
	if !has(built, "app.html") {
		t.Skip("the pages are not built")
	}
	want, err := archive(built)
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile("pages.zip", want, 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	same(t, built, FS())
	if len(pages) != len(want) {
		t.Errorf("pages.zip has %d bytes, and %d when nothing in it is compressed: run make pages", len(pages), len(want))
	}
}

// archive is the same for the same files. It compresses nothing, so that git can store a new version as a small difference.
func archive(files fs.FS) ([]byte, error) {
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, name := range names(files) {
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(data); err != nil {
			return nil, err
		}
	}
	err := z.Close()
	return out.Bytes(), err
}

func names(files fs.FS) (found []string) {
	_ = fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !twin.MatchString(name) {
			found = append(found, name)
		}
		return err
	})
	return found
}

var asset = regexp.MustCompile(`(?:src|href)="/(assets/[^"]+)"`)

func whole(t *testing.T, files fs.FS) {
	for _, page := range []string{"app.html", "m.html", "setup.html", "wall.html"} {
		html, err := fs.ReadFile(files, page)
		if err != nil {
			t.Fatal(err)
		}
		named := asset.FindAllSubmatch(html, -1)
		if len(named) == 0 {
			t.Errorf("%s names no assets", page)
		}
		for _, m := range named {
			if !has(files, path.Clean(string(m[1]))) {
				t.Errorf("%s lacks %s", page, m[1])
			}
		}
	}
}

func same(t *testing.T, built, kept fs.FS) {
	if has, want := names(kept), names(built); !slices.Equal(has, want) {
		t.Fatalf("pages.zip is of other sources: run make pages and commit it (%d files, %d built)", len(has), len(want))
	}
	for _, name := range names(built) {
		want, err := fs.ReadFile(built, name)
		if err != nil {
			t.Fatal(err)
		}
		if has, err := fs.ReadFile(kept, name); err != nil || !bytes.Equal(has, want) {
			t.Errorf("%s is of other sources: run make pages and commit it", name)
		}
	}
}
