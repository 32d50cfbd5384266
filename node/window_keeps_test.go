package node_test

import (
	"os"
	"slices"
	"strings"
	"testing"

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

func TestErasingReachesPortal(t *testing.T) {
	t.Parallel()
	w, box := connectedWindow(t)
	receipt := w.report(t, townA, "我有糖尿病，想申请救助")
	until(t, "the report does not arrive", func() bool { return len(box.events(t)) == 1 })
	r, err := box.Box.Record(box.eventIDs(t)[0])
	if err != nil {
		t.Fatal(err)
	}
	shown := func() bool {
		page, _ := answered(t, "http://"+w.people+"/receipt", receipt)
		return strings.Contains(page, "糖尿病")
	}
	if take(t, box, r, "file_only", service.Input{}); !shown() {
		t.Fatal("the receipt does not show the report")
	}
	leader := domain.Grant{Role: domain.RoleLeader, Organisation: townA}
	eraseNow(t, box.Box, [2]service.Caller{box.person(t, "leader01", leader), box.person(t, "leader02", leader)}, r.ID, &box.clock)
	until(t, "the portal still shows an erased report", func() bool { return !shown() })
}
