package node_test

import (
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

func succeed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// emptyOnceBackedUp backs a box up whenever it has written something, and reports whether the portal has deleted everything.
func (w *publicWindow) emptyOnceBackedUp(t *testing.T, b *countyBox) func() bool {
	var covered uint64
	return func() bool {
		if _, last := b.Box.Ledger.LastWrite(); last != covered {
			covered = last
			b.backUpAndKeep(t)
		}
		return w.empty()
	}
}

func (b *countyBox) backUpAndKeep(t *testing.T) {
	t.Helper()
	if b.Box.System.Upkeep.Recipient() == "age1test" { // The fixture's key is a placeholder.
		succeed(t, second(b.Box.NewSheet(t.Context())))
	}
	succeed(t, node.Archive(t.Context(), b.Box.Box, "1", io.Discard))
}

// diskImage returns a copy of a box's directory, and leaves the box running.
func (b *countyBox) diskImage(t *testing.T) string {
	t.Helper()
	b.stop(t)
	image := t.TempDir()
	if err := os.Remove(filepath.Join(b.dir, "control.sock")); !errors.Is(err, os.ErrNotExist) {
		succeed(t, err)
	}
	succeed(t, os.CopyFS(image, os.DirFS(b.dir)))
	b.start(t)
	return image
}

// act sends a form of a receipt's page once the page offers the given field.
func (w *publicWindow) act(t *testing.T, receipt map[string]string, field string, fields map[string]string) {
	t.Helper()
	at, form := "http://"+w.people+"/receipt", maps.Clone(receipt)
	maps.Copy(form, fields)
	until(t, "the receipt's page does not offer "+field, func() bool {
		page, _ := answered(t, at, receipt)
		if !strings.Contains(page, `name="`+field+`"`) {
			return false
		}
		form["form"] = formTicket.FindStringSubmatch(page)[1]
		return true
	})
	until(t, "the portal does not take the form", func() bool { return sent(t, at, form) })
}

// countyWithPortal returns a county whose township has a portal.
func countyWithPortal(t *testing.T) (w *publicWindow, county, town *countyBox) {
	t.Helper()
	w = &publicWindow{dir: t.TempDir()}
	w.start(t)
	t.Cleanup(func() { w.stop() })
	county, town = newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	until(t, "the township has not followed the county", func() bool { return atNewestLevel(county, town) })
	w.connect(t, town)
	converge(t, time.Minute, county, town)
	return w, county, town
}

func (b *countyBox) onlyEvent(t *testing.T) *domain.Record {
	t.Helper()
	until(t, "the desk does not have exactly one event", func() bool { return len(b.events(t)) == 1 })
	return b.current(t, b.eventIDs(t)[0])
}

func (b *countyBox) current(t *testing.T, id envelope.RecordID) *domain.Record {
	t.Helper()
	r, err := b.Box.Ledger.Record(id)
	succeed(t, err)
	return r
}

func countSteps(entries []domain.Entry, step string) int {
	return len(slices.DeleteFunc(slices.Clone(entries), func(e domain.Entry) bool { return e.Step != step }))
}

// The county's box is off while the rating arrives, so its alarm cannot depend on anything in its memory.
//
//test:long
func TestRatingCountsAfterHandover(t *testing.T) {
	t.Parallel()
	w, county, town := countyWithPortal(t)
	receipt := w.report(t, townA, "界河污染")
	r := take(t, town, town.onlyEvent(t), "accept", service.Input{})
	r = take(t, town, r, "offer", service.Input{Inputs: map[string]any{"to": countyCode, "reason": "beyond"}})
	converge(t, time.Minute, county, town)
	r = take(t, county, r, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	take(t, county, r, "resolve", service.Input{Fields: map[string]any{"result": "已处理"}})
	converge(t, time.Minute, county, town)
	county.stop(t)
	w.act(t, receipt, "rating", map[string]string{"act": "rate", "rating": "dissatisfied", "text": "没有解决。水还是黑的"})
	until(t, "the township does not keep the rating", func() bool { return countSteps(town.current(t, r.ID).Appended, "told_more") == 1 })
	county.start(t)
	until(t, "the rating does not count at the county", func() bool { return county.current(t, r.ID).Rating == "dissatisfied" })
	until(t, "the county's desk is not told", func() bool {
		list, err := county.Box.Alarms(county.duty)
		return err == nil && slices.ContainsFunc(list.Items, func(a api.Alarm) bool { return a.Reason == "added" })
	})
	converge(t, time.Minute, county, town)
	r = county.current(t, r.ID)
	values, err := county.Box.Lookup.PlainValues(r, "rating_text")
	if err != nil || values["rating_text"] != "没有解决。水还是黑的" || countSteps(r.Steps, "rate") != 1 {
		t.Errorf("the remark is %v after %d ratings: %v", values, countSteps(r.Steps, "rate"), err)
	}
}

//test:long
func TestAdditionJoinsItsMatterAfterRestore(t *testing.T) {
	t.Parallel()
	w, county, town := countyWithPortal(t)
	image := town.diskImage(t)
	receipt := w.report(t, townA, "山体有裂缝")
	id := town.onlyEvent(t).ID
	until(t, "the portal keeps a report that two boxes have", w.empty)
	town.stop(t)
	county.stop(t)
	w.act(t, receipt, "text", map[string]string{"act": "more", "text": "裂缝变大了"})
	town.dir = image
	town.start(t)
	apart := town.onlyEvent(t)
	if health := healthOf(t, town); apart.ID == id || !strings.Contains(health, "来件 1-1 已取走") {
		t.Fatalf("the restored box does not name the report that it lacks:\n%s", health)
	}
	town.stop(t)
	town.start(t)
	county.start(t)
	until(t, "the addition does not join its matter", func() bool { return town.current(t, apart.ID).Parent == id })
	if n := countSteps(town.current(t, id).Appended, "told_more"); n != 1 {
		t.Errorf("the matter has the addition %d times", n)
	}
	if health := healthOf(t, town); strings.Contains(health, "已取走") {
		t.Errorf("a report that came back is still named as missing:\n%s", health)
	}
	until(t, "the citizen does not read the addition once", func() bool {
		page, _ := answered(t, "http://"+w.people+"/receipt", receipt)
		return strings.Count(page, "裂缝变大了") == 1 && strings.Contains(page, "山体有裂缝") && !strings.Contains(page, "单独办理")
	})
}

//test:long
func TestReportThatOnlyALostBoxHadIsFetchedAgain(t *testing.T) {
	t.Parallel()
	w, county, town := countyWithPortal(t)
	image := town.diskImage(t)
	county.stop(t)
	w.report(t, townA, "桥面塌陷")
	id := town.onlyEvent(t).ID
	town.backUpAndKeep(t) // In a county a backup is not enough, because a replacement starts from the county's data.
	succeed(t, town.Box.Ledger.Added.Jobs.RunNow(t.Context(), "portal.release"))
	if town.stop(t); w.empty() {
		t.Fatal("the portal deleted a report that only one box has")
	}
	town.dir = image
	town.start(t)
	if town.onlyEvent(t).ID != id {
		t.Fatal("the report came back as another matter")
	}
	county.start(t)
	until(t, "the portal keeps a report that two boxes have", w.empty)
	if county.current(t, id); strings.Contains(healthOf(t, town), "已取走") {
		t.Error("a report that was fetched again is named as missing")
	}
}

//test:long
func TestBoxAloneReleasesAfterBackupOrThirtyDays(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	box.backUpAndKeep(t)
	image := box.diskImage(t)
	w.report(t, townA, "路灯坏了")
	box.onlyEvent(t)
	succeed(t, box.Box.Ledger.Added.Jobs.RunNow(t.Context(), "portal.release"))
	if box.stop(t); w.empty() {
		t.Fatal("the portal deleted a report that is in no backup")
	}
	box.dir = image
	box.start(t)
	box.onlyEvent(t)
	until(t, "the portal keeps a report for ever", func() bool {
		box.clock.ahead.Add((24 * time.Hour).Milliseconds())
		succeed(t, box.Box.Ledger.Added.Jobs.RunNow(t.Context(), "portal.release"))
		return w.empty()
	})
	if days := box.clock.ahead.Load() / (24 * time.Hour).Milliseconds(); days < 30 {
		t.Errorf("the report was released after %d days", days)
	}
}
