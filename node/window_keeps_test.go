package node_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

func connectedWindow(t *testing.T) (*publicWindow, *countyBox) {
	t.Helper()
	w := &publicWindow{dir: t.TempDir()}
	w.start(t)
	t.Cleanup(func() { w.stop() })
	box := newCountyBox(t, townA)
	until(t, "the box does not go by the new rules", func() bool { return atNewestLevel(box) })
	w.connect(t, box)
	return w, box
}

// A portal on an older disk numbers its messages again from where that disk ended.
//
//test:long
func TestPortalWithOlderDiskLosesNothing(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	var sent []string
	report := func(title string) {
		w.report(t, townA, title)
		sent = append(sent, title)
		until(t, title+" does not arrive once", func() bool {
			return slices.Equal(slices.Sorted(slices.Values(box.events(t))), slices.Sorted(slices.Values(sent)))
		})
	}
	report("路灯坏了")
	w.stop()
	image := t.TempDir()
	if err := os.CopyFS(image, os.DirFS(w.dir)); err != nil {
		t.Fatal(err)
	}
	w.start(t)
	report("井盖丢了")
	report("树倒了")
	until(t, "the portal keeps what is backed up", w.emptyOnceBackedUp(t, box))
	w.stop()
	w.dir = image
	w.start(t)
	report("煤气泄漏")
	until(t, "the portal keeps what is backed up", w.emptyOnceBackedUp(t, box))
}

// An erasure is told again to a portal that went back to an older disk, also if the clock that dated it is ahead of this machine's.
//
//test:long
func TestErasingReachesPortal(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	receipt := w.report(t, townA, "我有糖尿病，想申请救助")
	until(t, "the report does not arrive", func() bool { return len(box.events(t)) == 1 })
	r, err := box.Box.Ledger.Record(box.eventIDs(t)[0])
	if err != nil {
		t.Fatal(err)
	}
	shown := func() bool {
		read(t, "http://"+w.people+"/livez") // Unlike a form, this is repeated if a restart has closed the connection.
		page, _ := answered(t, "http://"+w.people+"/receipt", receipt)
		return strings.Contains(page, "糖尿病")
	}
	if take(t, box, r, "file_only", service.Input{}); !shown() {
		t.Fatal("the receipt does not show the report")
	}
	w.stop()
	image, second := t.TempDir(), t.TempDir()
	succeed(t, os.CopyFS(image, os.DirFS(w.dir)))
	succeed(t, os.CopyFS(second, os.DirFS(w.dir)))
	w.start(t)
	leader := domain.Grant{Role: domain.RoleLeader, Organisation: townA}
	eraseNow(t, box.Box, [2]service.Caller{box.person(t, "leader01", leader), box.person(t, "leader02", leader)}, r.ID, &box.clock)
	until(t, "the portal still shows an erased report", func() bool { return !shown() })

	w.stop()
	w.dir = image
	w.start(t)
	until(t, "the older disk still shows an erased report", func() bool { return !shown() })

	// A box whose clock is far ahead takes the erasure for an old one. It tells it once the clock is corrected.
	const wrongBy = 200 * 24 * time.Hour
	w.stop()
	box.clock.ahead.Add(wrongBy.Milliseconds())
	w.dir = second
	w.start(t)
	shown() // It renews the connection.
	next := w.report(t, townA, "路灯不亮")
	until(t, "the box tells the portal nothing", func() bool {
		page, _ := answered(t, "http://"+w.people+"/receipt", next)
		return strings.Count(page, "单位已收到") > 1 // The list of stages names it once.
	})
	box.clock.ahead.Add(-wrongBy.Milliseconds())
	until(t, "the report stays after the clock is corrected", func() bool { return !shown() })
}

// Only the township that published a page can delete it. Until it has, the township that erased the matter says so.
//
//test:long
func TestErasingWaitsForTheFormerPublisher(t *testing.T) {
	t.Parallel()
	w, a := connectedWindow(t)
	county, b := newCountyBox(t, countyCode), newCountyBox(t, townB)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	until(t, "a box does not go by the new rules", func() bool { return atNewestLevel(a, b) })
	receipt := w.report(t, townA, "我有糖尿病，想申请救助")
	until(t, "the report does not arrive", func() bool { return len(a.events(t)) == 1 })
	r, err := a.Box.Ledger.Record(a.eventIDs(t)[0])
	if err != nil {
		t.Fatal(err)
	}
	shown := func() bool {
		page, _ := answered(t, "http://"+w.people+"/receipt", receipt)
		return strings.Contains(page, "糖尿病")
	}
	left := func() string {
		erased, err := b.Box.Ledger.Record(r.ID)
		if err != nil {
			t.Fatal(err)
		}
		texts, err := b.Box.Matters.CopiesOutside(erased)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(texts)
	}
	r = take(t, a, r, "offer", service.Input{Inputs: map[string]any{"to": townB, "reason": "place"}})
	converge(t, time.Minute, county, a, b)
	r = take(t, b, r, "take_over", service.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}})
	converge(t, time.Minute, county, a, b)
	a.line.set(true)
	take(t, b, r, "file_only", service.Input{})
	leader := domain.Grant{Role: domain.RoleLeader, Organisation: townB}
	eraseNow(t, b.Box, [2]service.Caller{b.person(t, "leader01", leader), b.person(t, "leader02", leader)}, r.ID, &b.clock)
	const another = "also worked on it"
	if !shown() || !strings.Contains(left(), another) {
		t.Fatalf("without a portal of its own, it says %s", left())
	}

	w.connect(t, b)
	var says string // It is read once, since the box asks again when it learns of the portal's start.
	until(t, "the portal does not answer", func() bool { says = left(); return !strings.Contains(says, "has not confirmed") })
	if !shown() || !strings.Contains(says, another) {
		t.Fatalf("the page stands, and it says %s", says)
	}

	a.line.set(false)
	until(t, "the portal still shows an erased report", func() bool { return !shown() })
	b.clock.ahead.Add(time.Minute.Milliseconds())
	b.runJobs(t, "portal.publish")
	until(t, "it goes on naming the page", func() bool { return !strings.Contains(left(), "portal") })
}
