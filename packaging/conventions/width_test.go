package conventions

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// TestLinesFitAScreen: nobody reviews column 300. Every language that people
// write here counts; what a program wrote, was built or is frozen does not.
func TestLinesFitAScreen(t *testing.T) {
	for _, place := range wideLines(t) {
		t.Errorf("%s has more than %d characters", place, widest)
	}
}

const widest = 140

var (
	languages = []string{".go", ".vue", ".ts", ".mjs", ".js", ".css", ".html", ".yaml", ".sh", ".py"}
	apart     = []string{"node_modules", "dist", "tmp", "testdata", "shipped"}
	generated = regexp.MustCompile(`DO NOT EDIT|auto-generated`)
)

// wideLines names the lines of all sources that are too wide.
func wideLines(t *testing.T) (places []string) {
	files := 0
	err := filepath.WalkDir(root, func(file string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case e.IsDir() && (slices.Contains(apart, e.Name()) || filepath.Dir(file) == root && !slices.Contains(folders, e.Name())):
			return fs.SkipDir
		case e.IsDir() || e.Name() != "Makefile" && !slices.Contains(languages, filepath.Ext(file)):
			return nil
		}
		text, err := os.ReadFile(file)
		if files++; generated.Match(text[:min(len(text), 200)]) {
			return err
		}
		for i, line := range strings.Split(string(text), "\n") {
			if utf8.RuneCountInString(line) > widest {
				places = append(places, fmt.Sprintf("%s:%d", file, i+1))
			}
		}
		return err
	})
	if err != nil || files < 100 {
		t.Fatalf("%d files read: %v", files, err)
	}
	return places
}
