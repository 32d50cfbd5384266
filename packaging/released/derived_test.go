package released_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/packaging/released"
)

const demoPassword = "fengqiao-2026"

// TestDerivedDataOfEachDemo upgrades the whole demo township of each release. A box derives again only what has a new version,
// so the test fails when today's code lists or counts a stored record differently under the same version.
func TestDerivedDataOfEachDemo(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		demo := demoOf(t, release)
		t.Run("before serving", func(t *testing.T) { isWhole(t, copyOf(t, demo, today(t))) })
		t.Run("served and taken back", func(t *testing.T) { serveAndTakeBack(t, release, demo) })
		if release.Level >= 3 {
			return
		}
		t.Run("by way of 35a668dc", func(t *testing.T) {
			b := copyOf(t, demo, released.Release{Commit: "35a668dc"}.Program(t))
			b.Start()
			importAndUndo(t, b, "between")
			if _, err := b.Try("", "check"); err == nil || !strings.Contains(err.Error(), "do not fit the record") {
				t.Fatalf("the sample lacks the records that 35a668dc mistakes for damage: %v", err)
			}
			b.Stop()
			b.Change(today(t))
			isWhole(t, b)
		})
	})
}

func isWhole(t *testing.T, b *released.Box) {
	t.Helper()
	if _, err := b.Try("", "check"); err != nil {
		t.Fatalf("if records are listed or counted differently now, raise Version of their index or of ledger.OwnLists: %v", err)
	}
}

func serveAndTakeBack(t *testing.T, release released.Release, demo string) {
	b := copyOf(t, demo, today(t))
	b.Start()
	isWhole(t, b)
	b.Stop()
	b.Start() // The store has today's versions now, and must still be written as the release reads it.
	importAndUndo(t, b, "after")
	b.Stop()
	isWhole(t, b)

	b.Change(release.Program(t))
	if release.Level < 2 {
		backWithoutVersions(t, release, b)
		return // It keeps no sums of figures.
	}
	b.Tool("check")
	recount := func() map[string]string {
		if err := os.RemoveAll(filepath.Join(b.Dir, "figures.db")); err != nil {
			t.Fatal(err)
		}
		return figuresOf(t, b)
	}
	recount()
	b.Change(today(t))
	kept := figuresOf(t, b)
	for figure, sums := range recount() {
		if kept[figure] != sums {
			t.Errorf("%s is %s, and %s after a recount: raise version in the package tally", figure, kept[figure], sums)
		}
	}
}

// backWithoutVersions covers 1f844c2, which never derives again. Its check names the records that later releases list
// differently until its store is rebuilt. Today's code must add none to those of 35a668dc.
func backWithoutVersions(t *testing.T, release released.Release, b *released.Box) {
	rebuild := func(program string) {
		if err := os.Remove(filepath.Join(b.Dir, "store.db")); err != nil {
			t.Fatal(err)
		}
		b.Change(program)
		b.Start()
		b.Tool("check")
		b.Stop()
		b.Change(release.Program(t))
	}
	now := problemsOf(t, b)
	rebuild(released.Release{Commit: "35a668dc"}.Program(t))
	known := problemsOf(t, b)
	for _, problem := range now {
		if !slices.Contains(known, problem) {
			t.Errorf("only after today's code does the release find %s", problem)
		}
	}
	rebuild(release.Program(t))
}

func problemsOf(t *testing.T, b *released.Box) []string {
	t.Helper()
	out, err := b.Command("check", "--data", b.Dir).CombinedOutput()
	problems := regexp.MustCompile(`(?m)^\[-\] .*`).FindAllString(string(out), -1)
	if err != nil && len(problems) == 0 {
		t.Fatalf("check: %v\n%s", err, out)
	}
	return problems
}

// demoOf has a release make its demo township, and returns the box's directory.
func demoOf(t *testing.T, release released.Release) string {
	dir := t.TempDir()
	b := released.New(t, release.Program(t), filepath.Join(dir, "box"))
	b.SetClock(testsBegin)
	runUntil(t, b.Command("demo", "--data", dir, "--listen", "127.0.0.1:0"), demoPassword)
	b.Start()
	importAndUndo(t, b, "before")
	b.Tool("check")
	b.Stop()
	removeTransient(t, b.Dir)
	return b.Dir
}

func copyOf(t *testing.T, dir, program string) *released.Box {
	b := released.New(t, program, t.TempDir())
	if err := os.CopyFS(b.Dir, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return b
}

// importAndUndo leaves a record that feeds no counter.
func importAndUndo(t *testing.T, b *released.Box, number string) {
	t.Helper()
	list := written(t, "events.csv", "编号,事件名称,事件大类,发生时间\n"+number+",示例老井,民生服务,2024-02-20 10:00\n")
	out := b.Tool("import", "cases", "--user", "duty", "--kind", "event", list)
	job := regexp.MustCompile(`import undo .*-- (\S+)`).FindStringSubmatch(out)
	if job == nil {
		t.Fatalf("the import does not say how it is undone: %s", out)
	}
	released.SignIn(t, b.URL, "duty", demoPassword).Do(http.MethodPost, "/imports/"+job[1]+"/undo", nil, nil)
}

// figuresOf serves a box to read every figure in each of its breakdowns. The period has ended, so the time of reading does not matter.
func figuresOf(t *testing.T, b *released.Box) map[string]string {
	b.Start()
	defer b.Stop()
	leader := released.SignIn(t, b.URL, "leader", demoPassword)
	var figures struct {
		Items []struct {
			ID string
			By []string
		}
	}
	leader.Do(http.MethodGet, "/figures", nil, &figures)
	period := "&from=" + testsBegin.AddDate(-1, 0, 0).Format(time.DateOnly) + "&to=" + testsBegin.AddDate(0, 0, -1).Format(time.DateOnly)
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
