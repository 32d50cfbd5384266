package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/packaging/test/ports"
)

// TestDemoCountyRecoversAndIsHealthy interrupts the first start at each stage, and then looks at the county that visitors get.
//
//test:long
func TestDemoCountyRecoversAndIsHealthy(t *testing.T) {
	if testing.Short() {
		t.Skip("it seeds a year for five boxes")
	}
	dir := t.TempDir()
	for _, stage := range []string{"1 of 5 are done", "Setting up", "Township 2"} {
		ctx, interrupt := context.WithCancel(t.Context())
		page, listen := demoAddresses(t)
		d := &demoCounty{dir: dir, every: time.Hour, out: onLine(func(line string) {
			if strings.Contains(line, stage) {
				if !strings.Contains(pageAt(t, "http://"+page.Addr().String()), "<html") {
					t.Errorf("no start page at %q", stage)
				}
				interrupt()
			}
		})}
		err := d.run(ctx, page, listen)
		if interrupt(); err != nil {
			t.Fatalf("interrupted at %q: %v", stage, err)
		}
	}
	d := runDemoCounty(t, dir)
	for _, b := range d.boxes {
		settles(t, b.Name, func() []string { return complaintsOf(t, b.node.Box) })
		opensItsBackup(t, b.dir)
		if b != d.boxes[0] {
			hasPlainTitles(t, b.node.Box)
		}
	}
	hasSignedReports(t, d.boxes[1].node.Box)
	centre := d.boxes[0].node
	settles(t, "the county's page", func() (troubles []string) {
		status, err := centre.County().Status("en")
		if err != nil || len(status.Boxes) != len(d.boxes) {
			t.Fatalf("%d boxes: %v", len(status.Boxes), err)
		}
		for _, b := range status.Boxes {
			for _, trouble := range b.Troubles {
				if trouble.Name != "walls_off" { // No browser shows a wall here.
					troubles = append(troubles, b.OrganisationName+" "+trouble.Title+" "+trouble.Text)
				}
			}
		}
		return troubles
	})
	admin, _ := centre.Box.CallerByName("sysadmin")
	if kept, err := centre.Box.Records(t.Context(), admin, service.Query{Kinds: []string{"case_archive"}}); len(kept.Items) != 1 {
		t.Errorf("the county has %d archives of mediation: %v", len(kept.Items), err)
	}
	if !strings.Contains(pageAt(t, d.url), "人物和事项均为虚构") {
		t.Error("the portal has no banner")
	}
}

// onLine is a terminal that hears each line.
type onLine func(string)

func (f onLine) Write(p []byte) (int, error) {
	f(string(p))
	return len(p), nil
}

func demoAddresses(t *testing.T) (page net.Listener, listen string) {
	t.Helper()
	free, err := ports.Free()
	if err == nil {
		page, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		t.Fatal(err)
	}
	return page, "127.0.73.1" + free[strings.LastIndex(free, ":"):] // No other test uses these hosts.
}

// runDemoCounty returns when nothing is being prepared any more.
func runDemoCounty(t *testing.T, dir string) *demoCounty {
	t.Helper()
	page, listen := demoAddresses(t)
	d := &demoCounty{dir: dir, every: time.Hour, out: io.Discard}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		if err := d.run(t.Context(), page, listen); err != nil {
			t.Error(err)
		}
	})
	settles(t, "the start", func() []string {
		_, preparing := d.progress()
		return strings.Fields(preparing.EN)
	})
	return d
}

// settles waits until nothing is wrong.
func settles(t *testing.T, what string, wrong func() []string) {
	t.Helper()
	for end := time.Now().Add(10 * time.Minute); len(wrong()) > 0; time.Sleep(time.Second / 4) {
		if t.Failed() || time.Now().After(end) {
			t.Fatalf("%s: %v", what, wrong())
		}
	}
}

func pageAt(t *testing.T, url string) string {
	t.Helper()
	answer, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

// complaintsOf lists the checks that fail, and what waits for the administrators.
func complaintsOf(t *testing.T, box *service.Box) (complaints []string) {
	t.Helper()
	health, err := box.Health("en")
	if err != nil {
		t.Fatal(err)
	}
	for _, check := range health.Checks {
		if !check.OK {
			complaints = append(complaints, check.Name+": "+check.Text)
		}
	}
	for _, name := range []string{"sysadmin", "secadmin", "auditor"} {
		admin, _ := box.CallerByName(name)
		var inbox struct{ Groups []any }
		if err := box.Call(t.Context(), admin, "getInbox", nil, nil, &inbox); err != nil {
			t.Fatal(err)
		}
		if len(inbox.Groups) > 0 {
			complaints = append(complaints, fmt.Sprint(name, inbox.Groups))
		}
	}
	return complaints
}

func opensItsBackup(t *testing.T, dir string) {
	t.Helper()
	var sheet api.Sheet
	file, err := os.ReadFile(filepath.Join(dir, demoSheet))
	if err == nil {
		err = json.Unmarshal(file, &sheet)
	}
	if err != nil {
		t.Fatal(err)
	}
	settles(t, "the backup in "+dir, func() []string {
		found, err := backup.List(filepath.Join(dir, demoBackups))
		if err == nil && len(found) > 0 {
			if _, err = backup.Verify(t.Context(), found[0].Path, strings.Join(sheet.Secret, ""), nil); err == nil {
				return nil
			}
		}
		return []string{fmt.Sprint(len(found), " archives: ", err)}
	})
}

// hasPlainTitles checks that only the banner speaks of a demonstration.
func hasPlainTitles(t *testing.T, box *service.Box) {
	t.Helper()
	leader, _ := box.CallerByName("leader")
	seen := 0
	for _, kind := range strings.Fields("event mediation petition hazard notice errand expert mediator committee association force " +
		"shelter site service covenant reference typical_case work_plan") {
		for q := (service.Query{Kinds: []string{kind}, Limit: 200}); ; {
			page, err := box.List(t.Context(), leader, q)
			if err != nil {
				t.Fatal(kind, err)
			}
			for _, row := range page.Items {
				if seen++; strings.Contains(row.Title, "演示") {
					t.Errorf("%s: %s", kind, row.Title)
				}
			}
			if q.Cursor = page.Next; page.Next == "" {
				break
			}
		}
	}
	if seen < 60 {
		t.Errorf("%s shows only %d records after a year", box.Organisation(), seen)
	}
}

func hasSignedReports(t *testing.T, box *service.Box) {
	t.Helper()
	leader, _ := box.CallerByName("leader")
	list, err := box.Reports(t.Context(), leader)
	signed := 0
	for _, month := range list.Items {
		if month.State == "signed" {
			signed++
			settles(t, "the report of "+month.Month, func() []string {
				if r, err := box.Report(leader, month.Month); err != nil || r.Drift > 0 {
					return []string{fmt.Sprint(r.Drift, " figures differ from those that were signed: ", err)}
				}
				return nil
			})
		}
	}
	if err != nil || signed < 11 {
		t.Errorf("%s has signed %d monthly reports: %v", box.Organisation(), signed, err)
	}
}
