package node_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/host/httpapi"
)

// TestLapsedDecisionIsShown: what the county's box decided last about the
// county is lost with it, and another box takes its seat. When it is back the
// county does not take that again, and its people are told.
//
//test:long
func TestLapsedDecisionIsShown(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	a.listen = freeAddress(t)
	federate(t, county, a)
	code := printed(t, county)
	converge(t, time.Minute, county, a)
	a.line.set(true)
	county.line.set(true) // The county's box dials too, and would deliver its decision.
	if err := county.County().Standby(ctx, townA, countyCode); err != nil {
		t.Fatal(err)
	}
	county.stop(t)
	a.failed = make(chan error, 1)
	until(t, "it is not recovered", func() bool { return second(a.County().Recover(ctx, code, true)) == nil })
	until(t, "the county's seat stays with the dead box", func() bool { return status(t, a).Governs })
	a.line.set(false)
	county.line.set(false)
	county.failed = make(chan error, 1)
	county.start(t)
	county.again(t)
	var lost []api.LostDecision
	people := func() httpapi.County { return county.Node.County().(httpapi.County) }
	shown := func(n int) func() bool {
		return func() (so bool) {
			var err error
			lost, err = people().Lost("zh")
			return err == nil && len(lost) == n
		}
	}
	until(t, "nobody is told", shown(1))
	if l := lost[0]; !strings.Contains(l.Title, "候补") || l.By == "" || l.At == 0 || l.Why == "" || l.Help == "" {
		t.Errorf("%+v", l)
	}
	county.stop(t)
	county.start(t)
	if !shown(1)() {
		t.Error("a start forgets it")
	}
	if err := people().Settle(lost[0].ID); err != nil || !shown(0)() {
		t.Errorf("seen, and still shown: %v", err)
	}
}
