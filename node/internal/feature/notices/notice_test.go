package notices_test

import (
	"context"
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/apptest"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/fixture"
	"github.com/fengqiao/fengqiao/node/internal/matter"
)

// TestNoticeGoesToItsAddressees: who publishes a notice says to whom, and they have
// it at once.
func TestNoticeGoesToItsAddressees(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, err := b.Create(context.Background(), b.People["duty"], "notice", "draft", matter.Input{Fields: map[string]any{
		"title": "寒潮期间每日零报告", "class": b.FirstCode("notice_class"), "content": "每日17时前报告。"}})
	if err != nil {
		t.Fatalf("%v %+v", err, err)
	}
	var wrong *errs.InputError
	if _, err := b.Step(context.Background(), b.People["leader"], r.ID, "issue", "",
		matter.Input{Inputs: map[string]any{"units": []any{}}}); !errors.As(err, &wrong) ||
		wrong.Fields[0].Path != "units" {
		t.Errorf("published to nobody: %v", err)
	}
	r = b.Take("leader", r, "issue", matter.Input{Inputs: map[string]any{"units": []any{fixture.Station}}})
	if len(r.Copies) != 1 || r.Copies[0].Target != fixture.Station || r.State != "issued" {
		t.Errorf("%s, sent to %+v", r.State, r.Copies)
	}
	bench, err := b.Workbench(context.Background(), b.People["station"])
	if err != nil || len(bench.Queues[1].Items) != 1 {
		t.Errorf("at the station: %+v %v", bench.Queues[1], err)
	}
	b.Verify()
}

// TestNoticeIsCopiedAfterwards: programs written for the first release publish a
// notice, and then send it.
func TestNoticeIsCopiedAfterwards(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, err := b.Create(context.Background(), b.People["duty"], "notice", "draft", matter.Input{Fields: map[string]any{
		"title": "寒潮期间每日零报告", "class": b.FirstCode("notice_class"), "content": "每日17时前报告。"}})
	if err != nil {
		t.Fatal(err)
	}
	r = b.Take("leader", r, "issue", matter.Input{})
	r = b.Take("leader", r, "copy", matter.Input{Inputs: map[string]any{"targets": []any{fixture.Station}}})
	if r.State != "issued" || len(r.Copies) != 1 {
		t.Errorf("%s, sent to %+v", r.State, r.Copies)
	}
}
