package node_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/service"
)

// shortLog is so little of the county's log that a few reports leave it.
const shortLog = 8

// shortCounty is a county whose log reaches nowhere, and two townships.
func shortCounty(t *testing.T) (county, a, b *countyBox) {
	t.Helper()
	county, a, b = newCountyBoxWith(t, countyCode, shortLog), newCountyBoxWith(t, townA, shortLog), newCountyBoxWith(t, townB, shortLog)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	return county, a, b
}

// leave has others work until the log begins beyond what a box has.
func leave(t *testing.T, county, away, works *countyBox) (reported []*domain.Record) {
	t.Helper()
	from := place(t, away)
	for i := 0; place(t, county) < from+3*shortLog; i++ {
		reported = append(reported, works.report(t, fmt.Sprint("其间", i)))
		until(t, "the county does not hear of it", func() bool { return county.knows(reported[i]) == nil })
	}
	return reported
}

func place(t *testing.T, b *countyBox) uint64 {
	t.Helper()
	p, _, err := b.Box.Ledger.Digest()
	if err != nil {
		t.Fatal(err)
	}
	return p.Index.N
}

// TestBoxBehindTheLog was away for longer than the county's log reaches: it
// follows the history, while its own people work on.
//
//test:long
func TestBoxBehindTheLog(t *testing.T) {
	t.Parallel()
	county, a, b := shortCounty(t)
	a.line.set(true)
	own := a.report(t, "断线这边")
	theirs := leave(t, county, a, b)
	a.line.set(false)
	during := a.report(t, "补数据时")
	converge(t, time.Minute, county, a, b)
	for _, r := range append(theirs, own, during) {
		if err := errors.Join(a.knows(r), county.knows(r)); err != nil {
			t.Error(err)
		}
	}
	after := b.report(t, "之后") // comes by the log again
	until(t, "the box does not go on with the log", func() bool { return a.knows(after) == nil })
}

// TestCountyBoxThatLostItsStore has nobody who could give it anything: it is
// the one that votes, and its log does not reach back.
//
//test:long
func TestCountyBoxThatLostItsStore(t *testing.T) {
	t.Parallel()
	county, a, b := shortCounty(t)
	before := leave(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	county.stop(t)
	if err := os.Remove(filepath.Join(county.dir, "store.db")); err != nil {
		t.Fatal(err)
	}
	county.start(t)
	after := a.report(t, "之后")
	converge(t, time.Minute, county, a, b)
	for _, r := range append(before, after) {
		if err := county.knows(r); err != nil {
			t.Error(err)
		}
	}
}

// TestBoxThatDiffered makes everything again that it may have otherwise than
// the county; what it said itself is there all the while.
//
//test:long
func TestBoxThatDiffered(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, a)
	before := a.report(t, "之前")
	converge(t, time.Minute, county, a)
	a.stop(t)
	path := filepath.Join(a.dir, "county", "member.json")
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	b = bytes.Replace(b, []byte("{"), []byte(`{"forget": true, "parted": true,`), 1)
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
	a.start(t)
	if err := a.knows(before); err != nil {
		t.Errorf("its own work is not there at once: %v", err)
	}
	after := a.report(t, "之后")
	converge(t, time.Minute, county, a)
	if err := errors.Join(a.knows(before), county.knows(after)); err != nil {
		t.Error(err)
	}
}

// TestEscalationGoesBeforeHistory: a township with much work of its own joins
// over a thin line; what it says now does not wait for what it said then.
//
//test:long
func TestEscalationGoesBeforeHistory(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	var people sync.WaitGroup
	for i := range 8 {
		people.Go(func() {
			for n := range 60 {
				a.report(t, fmt.Sprintf("旧事%d-%d", i, n))
			}
		})
	}
	people.Wait()
	last := a.report(t, "最后一件旧事")
	officer := county.person(t, "officer01", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	a.line.thin.Store(32 << 10)
	federate(t, county, a)
	r := a.report(t, "现在的急事")
	offer := service.Input{Inputs: map[string]any{"to": countyCode, "reason": "beyond"}}
	r, err := a.Box.Step(context.Background(), a.duty, r.ID, "offer", "", offer)
	if err != nil {
		t.Fatal(err)
	}
	taken := service.Input{Inputs: map[string]any{"offer": domain.OpText(r.Offer.Op)}}
	until(t, "the county cannot take it over", func() bool {
		_, err = county.Box.Step(context.Background(), officer, r.ID, "take_over", "", taken)
		return err == nil
	})
	if county.knows(last) == nil {
		t.Error("all that was said before went first")
	}
}

// TestErasingReachesTheHistory of every box; check follows it.
//
//test:long
func TestErasingReachesTheHistory(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, a)
	gone, kept := a.report(t, "张某的纠纷"), a.report(t, "留存")
	converge(t, time.Minute, county, a)
	for _, b := range []*countyBox{county, a} {
		if b.historyNames(t, gone.ID) == 0 || b.historyNames(t, kept.ID) == 0 {
			t.Fatal("the history has no keys of what was reported")
		}
	}
	if _, err := a.Box.Step(ctx, a.duty, gone.ID, "file_only", "", service.Input{}); err != nil {
		t.Fatal(err)
	}
	g := domain.Grant{Role: domain.RoleLeader, Organisation: townA}
	eraseNow(t, a.Box, [2]service.Caller{a.person(t, "leader01", g), a.person(t, "leader02", g)}, gone.ID, &a.clock, &county.clock)
	for _, b := range []*countyBox{county, a} {
		until(t, "the keys are still in the history", func() bool { return b.historyNames(t, gone.ID) == 0 })
		if b.historyNames(t, kept.ID) == 0 {
			t.Error("another record lost its keys")
		}
	}
	converge(t, time.Minute, county, a)
	until(t, "check finds something", func() bool {
		report, err := a.Box.Check(ctx, service.CheckOptions{Progress: func(string, int64, int64) {}})
		return err == nil && len(report.Problems) == 0 && report.Agreed > 0
	})
}

// historyNames counts the key frames of a record in the county's history.
func (b *countyBox) historyNames(t *testing.T, id envelope.RecordID) (n int) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(b.dir, "history", "county", "*.keys"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		body, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		n += bytes.Count(body, id[:])
	}
	return n
}
