package baseline_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

const demoPassword = "fengqiao-2026"

// TestDerivedDataOfEachDemo upgrades the whole demo township of each release. A box derives again only what has a new version,
// so the test fails when today's code lists or counts a stored record differently under the same version.
func TestDerivedDataOfEachDemo(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		demo := demoOf(t, release)
		t.Run("before serving", func(t *testing.T) { isWhole(t, copyOf(t, demo, boxtest.Today(t))) })
		t.Run("served", func(t *testing.T) { serveDemo(t, release, demo) })
		if release.Level >= 2 { // 1f844c2 keeps no sums of figures.
			t.Run("figures", func(t *testing.T) { keepFigures(t, release, demo) })
		}
		if release.Level >= 3 {
			return
		}
		t.Run("by way of 35a668dc", func(t *testing.T) {
			b := copyOf(t, demo, boxtest.Program(t, "35a668dc"))
			b.Start()
			importAndUndo(t, b, "between")
			if _, err := b.Try("", "check"); err == nil || !strings.Contains(err.Error(), "do not fit the record") {
				t.Fatalf("the sample lacks the records that 35a668dc mistakes for damage: %v", err)
			}
			b.Stop()
			b.Change(boxtest.Today(t))
			isWhole(t, b)
		})
	})
}

func isWhole(t *testing.T, b *boxtest.Box) {
	t.Helper()
	if _, err := b.Try("", "check"); err != nil {
		t.Fatalf("if records are listed or counted differently now, raise Version of their index or of ledger.OwnLists: %v", err)
	}
}

func serveDemo(t *testing.T, release released.Release, demo string) {
	b := copyOf(t, demo, boxtest.Today(t))
	b.Start()
	isWhole(t, b)
	b.Stop()
	b.Start() // The store has today's versions now.
	importAndUndo(t, b, "after")
	b.Stop()
	isWhole(t, b)
	if release.Commit == released.Baseline {
		b.Change(boxtest.Baseline(t))
		b.Tool("check")
	}
}

// keepFigures compares the sums that today's program takes over from a release with those that it counts itself.
func keepFigures(t *testing.T, release released.Release, demo string) {
	b := copyOf(t, demo, boxtest.Program(t, release.Commit))
	recount := func() map[string]string {
		if err := os.RemoveAll(filepath.Join(b.Dir, "figures.db")); err != nil {
			t.Fatal(err)
		}
		return figuresOf(t, b)
	}
	recount()
	b.Change(boxtest.Today(t))
	b.InstallerIsAt(t, "trying") // Otherwise the level rises between the two readings, and brings other deadlines.
	kept := figuresOf(t, b)
	for figure, sums := range recount() {
		if kept[figure] != sums {
			t.Errorf("%s is %s, and %s after a recount: raise version in the package tally", figure, kept[figure], sums)
		}
	}
}

// demoOf has a release make its demo township, and returns the box's directory.
func demoOf(t *testing.T, release released.Release) string {
	dir := t.TempDir()
	b := boxtest.New(t, boxtest.Program(t, release.Commit), filepath.Join(dir, "box"))
	b.SetClock(boxtest.Begin)
	runUntil(t, b.Command("demo", "--data", dir, "--listen", "127.0.0.1:0"), demoPassword)
	b.Start()
	importAndUndo(t, b, "before")
	b.Tool("check")
	b.Stop()
	removeTransient(t, b.Dir)
	return b.Dir
}

func copyOf(t *testing.T, dir, program string) *boxtest.Box {
	b := boxtest.New(t, program, t.TempDir())
	if err := os.CopyFS(b.Dir, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return b
}

// importAndUndo leaves a record that feeds no counter.
func importAndUndo(t *testing.T, b *boxtest.Box, number string) {
	t.Helper()
	list := boxtest.WriteFile(t, "events.csv", "编号,事件名称,事件大类,发生时间\n"+number+",示例老井,民生服务,2024-02-20 10:00\n")
	out := b.Tool("import", "cases", "--user", "duty", "--kind", "event", list)
	job := regexp.MustCompile(`import undo .*-- (\S+)`).FindStringSubmatch(out)
	if job == nil {
		t.Fatalf("the import does not say how it is undone: %s", out)
	}
	boxtest.SignIn(t, b.URL, "duty", demoPassword).Do(http.MethodPost, "/imports/"+job[1]+"/undo", nil, nil)
}

// figuresOf serves a box to read every figure in each of its breakdowns. The period has ended, so the time of reading does not matter.
func figuresOf(t *testing.T, b *boxtest.Box) map[string]string {
	b.Start()
	defer b.Stop()
	leader := boxtest.SignIn(t, b.URL, "leader", demoPassword)
	var figures struct {
		Items []struct {
			ID string
			By []string
		}
	}
	leader.Do(http.MethodGet, "/figures", nil, &figures)
	period := "&from=" + boxtest.Begin.AddDate(-1, 0, 0).Format(time.DateOnly) +
		"&to=" + boxtest.Begin.AddDate(0, 0, -1).Format(time.DateOnly)
	sums := map[string]string{}
	for _, figure := range figures.Items {
		for _, by := range figure.By {
			var answer struct {
				Parts []struct {
					Code  string
					N, Of float64
				}
			}
			leader.Do(http.MethodGet, "/figures/parts?figure="+figure.ID+"&by="+by+period, nil, &answer)
			sums[figure.ID+" by "+by] = fmt.Sprint(answer.Parts)
		}
	}
	if len(sums) == 0 {
		t.Fatal("the box names no figure")
	}
	return sums
}
