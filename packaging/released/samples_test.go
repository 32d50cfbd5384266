package released_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"net"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

func TestMain(m *testing.M) { boxtest.Main(m, boxtest.Begin) }

// eachSample runs a parallel subtest for every sample.
func eachSample(t *testing.T, test func(*testing.T, boxtest.Sample)) {
	t.Parallel()
	for _, sample := range boxtest.Samples() {
		t.Run(sample.Name, func(t *testing.T) {
			t.Parallel()
			test(t, sample)
		})
	}
}

// then is the time at which the samples were made, running on from there:
// certificates and deadlines are as they were.
type then struct{ made, start time.Time }

func (c then) Now() (int64, envelope.TimeQuality) {
	return c.made.Add(time.Since(c.start)).UnixMilli(), envelope.TimeSynced
}

func timeOf(t *testing.T, dir string) then { return then{boxtest.Made(t, dir), time.Now()} }

// open has today's code run a box, without a line to anybody unless dial
// says otherwise.
func open(t *testing.T, dir string, clock service.Clock, dial func(context.Context, string) (net.Conn, error)) *node.Node {
	t.Helper()
	return openWith(t, node.Options{Dir: dir, Clock: clock, Dial: dial})
}

func openWith(t *testing.T, o node.Options) *node.Node {
	t.Helper()
	o.Fatal = func(err error) { t.Error(err) }
	if o.Dial == nil {
		o.Dial = func(context.Context, string) (net.Conn, error) { return nil, errors.New("no line") }
	}
	n, err := node.New(o)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// TestReleasedBoxesOpenWhole: what the release stored is whole, its people
// sign in, they see and export the same, and every operation keeps its
// verdict; also when the store is made again from the journal, and after a
// standalone box has risen to the baseline's level.
func TestReleasedBoxesOpenWhole(t *testing.T) { eachSample(t, openWhole) }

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

func openWhole(t *testing.T, sample boxtest.Sample) {
	dir, boxes := boxtest.Unpack(t, sample.Name), sample.Boxes()
	clock := timeOf(t, dir)
	if sample.Lone {
		restoreLone(t, dir)
		boxes = append(boxes, "restored")
	}
	verdicts := map[string]boxtest.Verdicts{}
	for _, box := range sample.Boxes() {
		verdicts[box] = boxtest.VerdictsOf(t, filepath.Join(dir, box))
	}
	for _, box := range boxes {
		like := box
		if box == "restored" {
			like = "lone"
		}
		t.Run(box, func(t *testing.T) {
			t.Parallel()
			home := filepath.Join(dir, box)
			if box == "county" {
				boxtest.Listen(t, home, "127.0.0.1:0")
			}
			stored, applied := verdicts[like], uint64(0)
			stores := []string{"as it was", "made again"}
			if like == "lone" && sample.Level < envelope.BaselineLevel {
				stores = append(stores, "raised", "raised and made again")
			}
			for _, store := range stores {
				raised := strings.HasPrefix(store, "raised")
				check(t, home)
				o := node.Options{Dir: home, Clock: clock}
				if !raised {
					o.Programs = boxtest.InTrial(t)
				}
				n := openWith(t, o)
				if raised {
					awaitBaselineLevel(t, n)
				}
				// A lost store gets the work of other boxes in the background, and a replaced box has its accounts from one.
				boxtest.Wait(t, "the history is not applied again", func() bool { return status(t, n).Applied >= applied })
				applied = status(t, n).Applied
				same(t, store, n, filepath.Join(dir, like), raised)
				if !raised { // The newer kinds have other headings.
					sameLists(t, store, home, filepath.Join(dir, like))
				}
				closed(t, n)
				stored.StayIn(t, home)
				// A new store meets pending work before the county's kinds. TestReleasedCountyGoesOn follows that work to its verdict.
				stored = boxtest.VerdictsOf(t, home).Final()
				boxtest.New(t, "", home).Rebuild()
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

// renamed are the cells of exports whose new words the changelog names.
var renamed = strings.NewReplacer(",已报公安,", ",已上报激化风险,", ",指挥室坐席,", ",值班员,", ",站办所人员,", ",站所人员,", ",站办所,", ",站所,",
	",办结待核实,", ",待核实,", ",当场办结,", ",已当场处理,", ",核实通过,", ",待办结,")

// same compares what a box shows with what was stored beside it.
func same(t *testing.T, store string, n *node.Node, like string, raised bool) {
	t.Helper()
	server := httptest.NewServer(n.Handler())
	defer server.Close()
	before, now := boxtest.Stored(t, like), boxtest.Shown(t, server.URL)
	for id, matter := range before {
		if shown := now[id]; !reflect.DeepEqual(shown, matter) {
			t.Errorf("store %s: a matter was\n%+v and is\n%+v", store, matter, shown)
		}
	}
	if len(now) != len(before) {
		t.Errorf("store %s: %d matters, there were %d", store, len(now), len(before))
	}
	for _, answer := range boxtest.Answers(t, like) {
		if !raised || answer.Path != "/inbox" { // A row that was put off is back once its matter has come under a newer kind.
			answer.Check(t, server.URL)
		}
	}
}

// sameLists compares what a running box exports with what was stored beside it.
func sameLists(t *testing.T, store, home, like string) {
	t.Helper()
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
		want = []byte(renamed.Replace(string(want)))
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

// awaitBaselineLevel waits for the level to which older data rises by itself.
func awaitBaselineLevel(t *testing.T, n *node.Node) {
	t.Helper()
	boxtest.Wait(t, "the box does not rise to the baseline's level", func() bool { return status(t, n).Level == envelope.BaselineLevel })
}
