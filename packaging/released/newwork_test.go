package released_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// TestReleasedBoxesTakeNewWork has people write on every upgraded box, beside the indexes and counters that its release left.
func TestReleasedBoxesTakeNewWork(t *testing.T) {
	eachSample(t, func(t *testing.T, sample boxtest.Sample) {
		dir := boxtest.Unpack(t, sample.Name)
		boxtest.Listen(t, filepath.Join(dir, "county"), "127.0.0.1:0")
		for _, box := range sample.Boxes() {
			t.Run(box, func(t *testing.T) {
				t.Parallel()
				writeOn(t, dir, box)
				check(t, filepath.Join(dir, box))
			})
		}
	})
}

func writeOn(t *testing.T, dir, box string) {
	n := open(t, filepath.Join(dir, box), timeOf(t, dir), nil)
	defer closed(t, n)
	server := httptest.NewServer(n.Handler())
	defer server.Close()
	duty := boxtest.SignIn(t, server.URL, "duty01", boxtest.Password)
	r := duty.Create("event", "register", map[string]any{"title": "升级后的示例", "type": "01"})
	duty.Step(r, "note", nil, nil, "升级后的备注")
	if got := boxtest.Shown(t, server.URL)[r.ID]; !slices.Contains(got.Notes, "升级后的备注") {
		t.Errorf("the new matter is %+v", got)
	}
	if box == "lone" {
		awaitBaselineLevel(t, n)
		dispatchedEventHasItsMessage(t, duty, boxtest.Shown(t, server.URL))
		keyReadsOldMatters(t, server.URL, n)
	}
	briefHasOldWorkAndDecisions(t, duty)
	if box == "lone" || box == "county" { // These keep a calendar.
		boxtest.Wait(t, "the upgrade does not bring the holidays of 2027", func() bool { return hasHolidays(duty, 2027) })
	}
}

// dispatchedEventHasItsMessage also checks that its title and the note of the earlier dispatch stay out of it, since nobody worded them.
func dispatchedEventHasItsMessage(t *testing.T, duty *boxtest.Person, matters map[string]boxtest.Seen) {
	for id, matter := range matters {
		if matter.Title != "示例占道" {
			continue
		}
		var r api.Record
		duty.Do(http.MethodPost, "/records/"+id+"/task/copied", nil, &r)
		if task := r.UnitTask; task == nil || task.CopiedAt == 0 || !strings.Contains(task.Message, "枫源村 占道经营") ||
			strings.Contains(task.Message, "示例占道") || strings.Contains(task.Message, "请今天办") {
			t.Errorf("its task is %+v", task)
		}
		return
	}
	t.Error("the sample lacks its dispatched event")
}

// briefHasOldWorkAndDecisions runs at the sample's own rules level, at which a decision needs nothing new.
func briefHasOldWorkAndDecisions(t *testing.T, duty *boxtest.Person) {
	duty.Do(http.MethodPost, "/brief/decisions", map[string]string{"text": "升级后的议定事项", "limit": "5wd"}, nil)
	var brief struct {
		Totals     []struct{ Now struct{ N int } }
		Supervised struct{ Items []struct{ Title string } }
	}
	duty.Do(http.MethodGet, "/brief", nil, &brief)
	decided := slices.ContainsFunc(brief.Supervised.Items, func(m struct{ Title string }) bool { return m.Title == "升级后的议定事项" })
	const open, made = 2, 2 // the place of the open matters among the totals, and how many of them this test has made
	if !decided || brief.Totals[open].Now.N <= made {
		t.Errorf("the brief is %+v", brief)
	}
}

func hasHolidays(p *boxtest.Person, year int) bool {
	type stored struct{ Year, Off int }
	var calendar struct{ Items []stored }
	p.Do(http.MethodGet, "/calendar", nil, &calendar)
	return slices.ContainsFunc(calendar.Items, func(y stored) bool { return y.Year == year && y.Off > 0 })
}

// keyReadsOldMatters also creates one.
func keyReadsOldMatters(t *testing.T, url string, n *node.Node) {
	key := map[string]string{"credential": boxtest.IssueKey(t, url, "升级后的程序"), "limit": "200"}
	var created struct{ ID string }
	var page struct{ Items []struct{ ID, Title string } }
	event := map[string]any{"kind": "event", "fields": map[string]any{"title": "程序登记的示例", "type": "01"}}
	err := errors.Join(n.Box.Call(t.Context(), service.Caller{}, "createMatter", key, event, &created),
		n.Box.Call(t.Context(), service.Caller{}, "followMatters", key, nil, &page))
	for _, title := range []string{"枫源村 占道经营", "程序登记的示例"} {
		if err != nil || !slices.ContainsFunc(page.Items, func(m struct{ ID, Title string }) bool { return m.Title == title }) {
			t.Errorf("a key does not read %s among %v: %v", title, page.Items, err)
		}
	}
}
