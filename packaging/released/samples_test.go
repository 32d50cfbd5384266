package released_test

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// samplesOf names the archive with boxes of a release as they lay on the disk,
// and with what their people saw and exported. TestMakeSamples made it.
func samplesOf(commit string) string { return "testdata/" + commit + ".tar.zst" }

// eachRelease runs a parallel subtest for every release.
func eachRelease(t *testing.T, test func(*testing.T, released.Release)) {
	t.Parallel()
	for _, release := range released.Releases() {
		t.Run(release.Commit, func(t *testing.T) {
			t.Parallel()
			test(t, release)
		})
	}
}

// unpack gives a directory with what an archive of samples has.
func unpack(t *testing.T, archive string) string {
	t.Helper()
	f, err := os.Open(archive)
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

// then is the time at which the samples were made, running on from there:
// certificates and deadlines are as they were.
type then struct{ made, start time.Time }

func (c then) Now() (int64, envelope.TimeQuality) {
	return c.made.Add(time.Since(c.start)).UnixMilli(), envelope.TimeSynced
}

func timeOf(t *testing.T, dir string) then {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "made"))
	if err != nil {
		t.Fatal(err)
	}
	made, err := time.Parse(time.RFC3339, string(text))
	if err != nil {
		t.Fatal(err)
	}
	return then{made, time.Now()}
}

// sampleBox returns a stopped box of an unpacked sample. Its clock goes on from when the sample was made, so nothing falls due.
func sampleBox(t *testing.T, program, dir, name string) *released.Box {
	t.Helper()
	b := released.New(t, program, filepath.Join(dir, name))
	b.SetClock(timeOf(t, dir).made.Add(time.Minute))
	return b
}

// open has today's code run a box, without a line to anybody unless dial
// says otherwise.
func open(t *testing.T, dir string, clock service.Clock, dial func(context.Context, string) (net.Conn, error)) *node.Node {
	t.Helper()
	if dial == nil {
		dial = func(context.Context, string) (net.Conn, error) { return nil, errors.New("no line") }
	}
	n, err := node.New(node.Options{Dir: dir, Clock: clock, Dial: dial, Fatal: func(err error) { t.Error(err) }})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// TestReleasedBoxesOpenWhole: what the release stored is whole, its people
// sign in, and they see and export the same; also when the store is made
// again from the journal.
func TestReleasedBoxesOpenWhole(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) { openWhole(t, unpack(t, samplesOf(release.Commit))) })
}

// restoreLone restores the backup of the lone box into the folder "restored".
func restoreLone(t *testing.T, dir string) {
	t.Helper()
	key, err := os.ReadFile(filepath.Join(dir, "lone.key"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := node.Restore(t.Context(), filepath.Join(dir, "lone.fqb"), string(key), filepath.Join(dir, "restored"), nil); err != nil {
		t.Fatal(err)
	}
}

func openWhole(t *testing.T, dir string) {
	clock := timeOf(t, dir)
	restoreLone(t, dir)
	for box, like := range map[string]string{"lone": "lone", "restored": "lone", "county": "county", "town": "town",
		"replaced": "replaced"} {
		t.Run(box, func(t *testing.T) {
			t.Parallel()
			home := filepath.Join(dir, box)
			if box == "county" {
				listen(t, home, "127.0.0.1:0")
			}
			var applied uint64
			for _, store := range []string{"as it was", "made again"} {
				check(t, home)
				n := open(t, home, clock, nil)
				// A lost store gets the work of other boxes in the background, and a replaced box has its accounts from one.
				wait(t, "the history is not applied again", func() bool { return status(t, n).Applied >= applied })
				applied = status(t, n).Applied
				same(t, store, n, home, filepath.Join(dir, like))
				if err := n.Close(); err != nil {
					t.Error(err)
				}
				if err := os.Remove(filepath.Join(home, "store.db")); err != nil {
					t.Fatal(err)
				}
			}
		})
	}
}

func check(t *testing.T, dir string) {
	t.Helper()
	report, err := node.Check(t.Context(), dir, service.CheckOptions{Deep: true})
	if err != nil || len(report.Problems) > 0 {
		t.Errorf("%v %v", report.Problems, err)
	}
}

// same compares what a box shows and exports with what was stored beside it.
func same(t *testing.T, store string, n *node.Node, home, like string) {
	t.Helper()
	server := httptest.NewServer(n.Handler())
	defer server.Close()
	before, now := stored(t, like), shown(t, server.URL)
	for id, matter := range before {
		if !reflect.DeepEqual(now[id], matter) {
			t.Errorf("store %s: a matter was\n%+v and is\n%+v", store, matter, now[id])
		}
	}
	if len(now) != len(before) {
		t.Errorf("store %s: %d matters, there were %d", store, len(now), len(before))
	}
	door, err := control.Dial(home)
	if err != nil {
		t.Fatal(err)
	}
	lists, err := filepath.Glob(filepath.Join(like+"-lists", "*.csv"))
	if err != nil || len(lists) == 0 {
		t.Fatal(lists, err)
	}
	for _, list := range lists {
		_, name, _ := strings.Cut(strings.TrimSuffix(filepath.Base(list), ".csv"), "-")
		want, err := os.ReadFile(list)
		var got bytes.Buffer
		if err = errors.Join(err, door.Fetch(t.Context(), "export", control.Export{List: name, Format: "csv"}, &got)); err != nil {
			t.Fatal(err)
		}
		if before := columns(t, want, 0); !reflect.DeepEqual(before, columns(t, got.Bytes(), len(before[0]))) {
			t.Errorf("store %s: the list %s was\n%s and is\n%s", store, name, want, got.Bytes())
		}
	}
}

// columns gives the first n of a list, or all for 0: fields that a later release
// has stand behind those that programs know by their place.
func columns(t *testing.T, list []byte, n int) [][]string {
	t.Helper()
	rows, err := csv.NewReader(bytes.NewReader(list)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for i := range rows {
		if n > 0 && n < len(rows[i]) {
			rows[i] = rows[i][:n]
		}
	}
	return rows
}

// seen is what a duty officer sees of a matter, as far as no release may
// change it.
type seen struct {
	Kind, Number, Title, State, Holder, Custodian string

	Fields map[string]any
	Files  map[string]string // hashes by name
	Steps  []string
	Notes  []string
}

// stored is what the people of a sample saw when it was made.
func stored(t *testing.T, sample string) (matters map[string]seen) {
	t.Helper()
	text, err := os.ReadFile(sample + ".json")
	if err = errors.Join(err, json.Unmarshal(text, &matters)); err != nil {
		t.Fatal(err)
	}
	return matters
}

// shown asks a box for all matters that its duty officer sees, by ID.
func shown(t *testing.T, url string) map[string]seen {
	t.Helper()
	duty := released.SignIn(t, url, "duty01", password)
	out := map[string]seen{}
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
			s := seen{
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
			out[row.ID] = s
		}
	}
	return out
}

// listen has a county's box take calls under another address than when it was
// made, so that several tests may run at once.
func listen(t *testing.T, dir, address string) {
	t.Helper()
	path := filepath.Join(dir, "county", "member.json")
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var member map[string]any
	if err := json.Unmarshal(text, &member); err != nil {
		t.Fatal(err)
	}
	member["listen"] = address
	if text, err = json.Marshal(member); err == nil {
		err = os.WriteFile(path, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}
