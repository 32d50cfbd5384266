package boxtest

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// Sample is an archive with boxes as a release left them on the disk, and with what their people saw and exported.
// Each has the boxes county, town and replaced. TestMakeSamples made it.
type Sample struct {
	Name    string
	Release released.Release // that made it
	Level   uint16           // of the rules in force
	Lone    bool             // it also has a standalone box, called lone
}

// Samples returns every sample. The first of each release has the name of its commit.
func Samples() (all []Sample) {
	for _, release := range released.Releases() {
		all = append(all, Sample{Name: release.Commit, Release: release, Level: release.Level, Lone: true})
		switch release.Commit {
		case "c2a23a44":
			all = append(all, Sample{Name: "c2a23a44-level3", Release: release, Level: 3})
		case "60224317":
			all = append(all, Sample{Name: "60224317-level4", Release: release, Level: 4, Lone: true})
		}
	}
	return all
}

// Boxes names the boxes of the sample.
func (s Sample) Boxes() []string {
	if s.Lone {
		return []string{"lone", "county", "town", "replaced"}
	}
	return []string{"county", "town", "replaced"}
}

// Archive returns the file of a sample, for tests in the package released or right below it.
func Archive(name string) string {
	if _, err := os.Stat("testdata"); err != nil {
		return "../testdata/" + name + ".tar.zst"
	}
	return "testdata/" + name + ".tar.zst"
}

// Unpack returns a temporary directory with the files of a sample.
func Unpack(t *testing.T, name string) string {
	t.Helper()
	f, err := os.Open(Archive(name))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := zstd.NewReader(f, zstd.WithDecoderMaxWindow(128<<20))
	if err != nil {
		t.Fatal(err)
	}
	defer z.Close()
	dir := t.TempDir()
	for files := tar.NewReader(z); ; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			return dir
		}
		path := filepath.Join(dir, h.Name)
		if err == nil && h.FileInfo().IsDir() {
			err = os.MkdirAll(path, 0o700)
		} else if err == nil {
			var content []byte
			content, err = io.ReadAll(files)
			err = errors.Join(err, os.WriteFile(path, content, 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// Made returns when an unpacked sample was made.
func Made(t *testing.T, dir string) time.Time {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "made"))
	if err != nil {
		t.Fatal(err)
	}
	made, err := time.Parse(time.RFC3339, string(text))
	if err != nil {
		t.Fatal(err)
	}
	return made
}

// SampleBox returns a stopped box of an unpacked sample. Its clock goes on from when the sample was made, so nothing falls due.
func SampleBox(t *testing.T, program, dir, name string) *Box {
	t.Helper()
	b := New(t, program, filepath.Join(dir, name))
	b.SetClock(Made(t, dir).Add(time.Minute))
	return b
}

// Seen is what a duty officer sees of a matter, as far as no release may
// change it.
type Seen struct {
	Kind, Number, Title, State, Holder, Custodian string

	Fields map[string]any
	Files  map[string]string // hashes by name
	Steps  []string
	Notes  []string
}

// isRestating is true of the step by which the box brings an open matter under a newer version of its kind, as after a raise.
func isRestating(step string) bool { return step == "restate" }

// Answers returns what a box of a sample answered when it was made. Samples before c2a23a44 have none.
func Answers(t *testing.T, sample string) (answers []Answer) {
	t.Helper()
	text, err := os.ReadFile(sample + "-answers.json")
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err = errors.Join(err, json.Unmarshal(text, &answers)); err != nil {
		t.Fatal(err)
	}
	return answers
}

// Stored is what the people of a sample saw when it was made.
func Stored(t *testing.T, sample string) (matters map[string]Seen) {
	t.Helper()
	text, err := os.ReadFile(sample + ".json")
	if err = errors.Join(err, json.Unmarshal(text, &matters)); err != nil {
		t.Fatal(err)
	}
	for id, s := range matters {
		s.Steps = slices.DeleteFunc(s.Steps, isRestating)
		matters[id] = s
	}
	return matters
}

// Shown asks a box for all matters that its duty officer sees, by ID.
func Shown(t *testing.T, url string) map[string]Seen {
	t.Helper()
	duty := SignIn(t, url, "duty01", Password)
	out := map[string]Seen{}
	for _, kind := range []string{"event", "mediation", "petition"} {
		var page api.RecordPage
		duty.Do(http.MethodGet, "/records?limit=100&kind="+kind, nil, &page)
		for _, row := range page.Items {
			var r api.Record
			duty.Do(http.MethodGet, "/records/"+row.ID, nil, &r)
			if r.Sight == "summary" && len(r.Timeline) > 0 && r.Timeline[0].Step == "take_from" {
				// Earlier releases give such a successor no title. Any other than that of its source is still a difference.
				var source api.Record
				from, _ := r.Timeline[0].Inputs["record"].V.(string)
				if duty.Do(http.MethodGet, "/records/"+from, nil, &source); r.Title == source.Title {
					r.Title = ""
				}
			}
			s := Seen{
				Kind:      r.Kind,
				Number:    r.Number,
				Title:     r.Title,
				State:     r.State,
				Holder:    r.Holder,
				Custodian: r.Custodian,
				Fields:    map[string]any{},
				Files:     map[string]string{},
			}
			for key, v := range r.Fields {
				s.Fields[key] = v.V
			}
			for _, f := range r.Files {
				s.Files[f.Name] = f.Hash
			}
			for _, e := range r.Timeline {
				s.Steps = append(s.Steps, e.Step)
				if e.Note != nil {
					s.Notes = append(s.Notes, fmt.Sprint(e.Note.V))
				}
			}
			s.Steps = slices.DeleteFunc(s.Steps, isRestating)
			out[row.ID] = s
		}
	}
	return out
}
