package node_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
)

// copiedAudit is a county whose auditor reads the copies.
type copiedAudit struct {
	*testing.T
	county *countyBox
}

func (c copiedAudit) ask(operation string, in, out any) {
	c.Helper()
	auditor, _ := c.county.Box.CallerByName(domain.RoleAuditAdmin)
	c.county.invoke(c.T, auditor, operation, "", in, out)
}

// of returns the county's copy of a box, if there is one.
func (c copiedAudit) of(origin string) (kept upkeep.AuditCopy) {
	var copies upkeep.AuditCopies
	c.ask("listAuditCopies", nil, &copies)
	for _, one := range copies.Items {
		if strings.HasSuffix(one.ID, origin) {
			kept = one
		}
	}
	return kept
}

// marks returns the objects of a copy's entries that mark wrote, oldest first.
func (c copiedAudit) marks(origin string) (objects []string) {
	query := upkeep.AuditQuery{Box: c.of(origin).ID, Action: "take_along"}
	for more := query.Box != ""; more; more = query.Cursor != "" {
		var page api.AuditPage
		c.ask("searchAudit", query, &page)
		for _, e := range page.Items {
			objects = slices.Insert(objects, 0, e.Object)
		}
		query.Cursor = page.Next
	}
	return objects
}

// mark writes entries so long that three of them need two batches.
func (c copiedAudit) mark(b *countyBox, objects string) {
	for _, object := range strings.Fields(objects) {
		succeed(c.T, b.Box.Ledger.AuditUser(b.duty.User, audit.Entry{Action: "take_along", Object: object, Result: "ok",
			Details: map[string]string{"digest": strings.Repeat("0", 12_000)}}))
	}
}

func (c copiedAudit) arrives(town *countyBox, want string) {
	c.Helper()
	until(c.T, "the county lacks "+want, func() bool {
		town.runJobs(c.T, "audit.copy")
		return len(c.marks(town.Box.Ledger.Origin())) >= len(strings.Fields(want)) &&
			strings.HasPrefix(healthLine(town, "audit_copy").Text, "all ")
	})
	if got := strings.Join(c.marks(town.Box.Ledger.Origin()), " "); got != want {
		c.Fatalf("the county has %q, want %q", got, want)
	}
}

//test:long
func TestAuditReachesTheCountyOnce(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	c := copiedAudit{t, county}
	c.mark(town, "alone")
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	c.arrives(town, "alone")

	town.line.set(true)
	c.mark(town, "cut1 cut2 cut3")
	town.runJobs(t, "audit.copy")
	if line := healthLine(town, "audit_copy"); !line.OK || !strings.Contains(line.Text, "has failed since") {
		t.Errorf("with the line cut: %+v", line)
	}
	town.stop(t)
	town.start(t)
	town.line.set(false)
	c.arrives(town, "alone cut1 cut2 cut3")

	restoreTown := town.backUp(t)
	c.mark(town, "lost")
	c.arrives(town, "alone cut1 cut2 cut3 lost")
	restoreTown()
	c.mark(town, "restored")
	town.line.set(false)
	c.arrives(town, "alone cut1 cut2 cut3 lost restored")
	var own api.AuditPage
	if c.ask("searchAudit", upkeep.AuditQuery{Action: "audit_went_back"}, &own); len(own.Items) != 1 {
		t.Errorf("the county's auditor is told of the restore %d times", len(own.Items))
	}

	// A county's box that lost its copy gets whatever the township still has.
	county.stop(t)
	succeed(t, os.RemoveAll(filepath.Join(county.dir, "audit", "townships")))
	county.start(t)
	c.mark(town, "again")
	c.arrives(town, "alone cut1 cut2 cut3 restored again")
}

//test:long
func TestAuditOutlivesItsBox(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	c := copiedAudit{t, county}
	federate(t, county, town)
	code := printed(t, county)
	until(t, "the box does not give its keys", func() bool { return town.Box.Custody.Escrowed() })
	converge(t, time.Minute, county, town)
	c.mark(town, "old")
	c.arrives(town, "old")
	dead := town.Box.Ledger.Origin()
	town.stop(t)

	until(t, "the dead box stays", func() bool { return county.County().Retire(t.Context(), townA) == nil })
	token, err := county.County().Token(townA, time.Hour)
	succeed(t, err)
	fresh := &countyBox{dir: t.TempDir(), duty: town.duty}
	succeed(t, node.Init(fresh.dir))
	fresh.start(t)
	t.Cleanup(func() { fresh.stop(t) })
	succeed(t, fresh.County().Replace(t.Context(), token.Token, code, "", nil))
	until(t, "the new box does not have its seat back", func() bool { return fresh.sits(t, townA) })
	c.mark(fresh, "new")
	c.arrives(fresh, "new")
	if got := c.marks(dead); !slices.Equal(got, []string{"old"}) || !c.of(dead).Gone || c.of(fresh.Box.Ledger.Origin()).Gone {
		t.Errorf("of the dead box the county has %v as %+v", got, c.of(dead))
	}
}
