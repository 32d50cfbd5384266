package service

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
)

func TestFailingJobIsNamedAndStopsNothing(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.close()
	box := newBox(ledger.Options{Dir: b.dir, Clock: b.clock, Journals: testJournals{}, Marks: &smallMarks})
	wake, began := make(chan struct{}), make(chan struct{})
	box.Added.Jobs.Add(jobs.Job{Name: "test.fail", Every: seldom, Wake: wake, Run: func(ctx context.Context) error {
		select {
		case began <- struct{}{}:
		case <-ctx.Done():
		}
		return errors.New("张建国.csv cannot be read")
	}})
	var laterHookRan atomic.Bool
	box.Abilities = append(box.Abilities, matter.Ability{Due: func(context.Context, string, int64) error { panic("a broken file") }},
		matter.Ability{Due: func(context.Context, string, int64) error { laterHookRan.Store(true); return nil }})
	var err error
	if b.Box, err = start(box); err != nil {
		t.Fatal(err)
	}
	if err := b.Supervise(t.Context()); !errors.As(err, new(*jobs.Panic)) || !laterHookRan.Load() {
		t.Errorf("a panic in one feature gives %v, and the next ran: %v", err, laterHookRan.Load())
	}
	for range failuresShown {
		<-began
		wake <- struct{}{}
	}
	checks := b.Readiness("en")
	at := slices.IndexFunc(checks, func(c api.Check) bool { return c.Name == "jobs" })
	if at < 0 || checks[at].OK || !strings.Contains(checks[at].Text, "test.fail") || strings.Contains(checks[at].Text, "张建国") {
		t.Errorf("the box's health says %+v", checks)
	}
	b.report("duty", "照常登记")
}
