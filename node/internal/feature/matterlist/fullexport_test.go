package matterlist_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func fullInput(accusations bool) matterlist.FullExportInput {
	return matterlist.FullExportInput{List: matterlist.ListExportInput{Title: "清单"}, Reason: "回访，联系 13900005678", Accusations: accusations}
}

// askInFull returns a request, and the query that names it.
func askInFull(b *apptest.Box, who string, accusations bool) (matterlist.FullExport, string) {
	b.T.Helper()
	asked := apptest.Call[matterlist.FullExport](b, who, "askForFullExport", "", fullInput(accusations))
	return asked, "id=" + asked.ID
}

func decide(b *apptest.Box, who, id string, agree bool) error {
	return b.Try(who, "decideFullExport", id, matterlist.FullExportDecision{Agree: agree}, nil)
}

func agreedFile(b *apptest.Box, who, id string) string {
	b.T.Helper()
	if err := decide(b, "leader", id, true); err != nil {
		b.T.Fatal(err)
	}
	return sheetOf(b, apptest.Call[route.File](b, who, "getFullExportFile", id, nil))
}

func accuse(b *apptest.Box, accused string) *domain.Record {
	b.T.Helper()
	return b.MustCreate("duty", "event", "", map[string]any{"title": "举报侵占林地", "type": "99", "village": fixture.Village,
		"restricted": "informer", "accused": []any{b.UserID(accused)}, "assigned": []string{b.UserID("duty"), b.UserID("leader")},
		"reporter_name": "黄小芳", "reporter_phone": "13700009876"})
}

func TestFullExportNeedsASecondPerson(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 2
	b := apptest.NewFrom(t, time.Now(), spec)
	b.NewEvent("duty", "路灯不亮")
	b.MustCreate("duty", "event", "", map[string]any{"title": "孩子辍学", "type": "01", "village": fixture.Village, "restricted": "minor",
		"reporter_name": "李秀英", "assigned": []string{b.UserID("duty")}})
	b.ExpectRefusal("no_second_person", "leader", "askForFullExport", "", fullInput(false))
	_, id := askInFull(b, "duty", false)
	b.ExpectRefusal("not_agreed", "duty", "getFullExportFile", id, nil)
	b.ExpectRefusal("second_person", "duty", "decideFullExport", id, matterlist.FullExportDecision{Agree: true})
	if err := decide(b, "station", id, true); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("somebody who does not lead agrees: %v", err)
	}
	b.NewEvent("duty", "后来登记的")
	b.Stop()
	b.Start()

	cells := agreedFile(b, "duty", id)
	for _, want := range []string{"张建国", "13800001234", "路灯不亮", "民生服务（限制知悉）", "共 2 条", "经测试leader同意"} {
		if !strings.Contains(cells, want) {
			t.Errorf("the sheet lacks %q", want)
		}
	}
	for _, secret := range []string{"孩子辍学", "李秀英", "后来登记的"} {
		if strings.Contains(cells, secret) {
			t.Errorf("the sheet has %q", secret)
		}
	}
	if err := b.Try("leader", "getFullExportFile", id, nil, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the second person downloads: %v", err)
	}
	for action, who := range map[string]string{"export_asked": "duty", "export_agreed": "leader", "export": "duty"} {
		log, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: action})
		if err != nil || len(log) != 1 || log[0].Actor != b.UserID(who) || log[0].Details["rows"] != "2" ||
			strings.Contains(fmt.Sprint(log), "13900005678") {
			t.Errorf("%s: %+v, %v", action, log, err)
		}
	}
	b.Advance(24 * time.Hour)
	if err := b.Try("duty", "getFullExportFile", id, nil, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("an agreement lasts longer than a day: %v", err)
	}
}

func TestFullExportLeavesAccusationsOutUnlessAsked(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Deputy()
	b.NewEvent("duty", "路灯不亮")
	later := b.NewEvent("duty", "后来成了举报")
	accusation := accuse(b, "deputy")

	asked, id := askInFull(b, "duty", false)
	if seen := apptest.Call[matterlist.FullExport](b, "deputy", "getFullExport", id, nil); asked.LeftOut != 1 || seen.LeftOut+seen.Rows != 2 {
		t.Errorf("whoever asked is told %+v, and the accused %+v", asked, seen)
	}
	b.Take("duty", later, "amend", matter.Input{Inputs: map[string]any{"reason": "typo"}, Fields: map[string]any{"restricted": "informer",
		"accused": []any{b.UserID("deputy")}, "assigned": []any{b.UserID("duty"), b.UserID("leader")}}})
	if cells := agreedFile(b, "duty", id); !strings.Contains(cells, "共 1 条") || strings.Contains(cells, "举报") {
		t.Errorf("an accusation left unasked: %s", cells)
	}

	asked, id = askInFull(b, "duty", true)
	if !slices.Contains(asked.Accusations, accusation.Number) {
		t.Errorf("the request does not name the accusation: %+v", asked)
	}
	if err := decide(b, "deputy", id, true); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("the accused leader learns of the request: %v", err)
	}
	if cells := agreedFile(b, "duty", id); !strings.Contains(cells, "黄小芳") || !strings.Contains(cells, "13700009876") {
		t.Errorf("the accusation that was asked for is missing: %s", cells)
	}
}

func TestFullExportIsRefusedBoundedAndEnded(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.NewEvent("duty", "路灯不亮")
	b.ExpectRefusal("nothing_in_full", "mediator", "askForFullExport", "", fullInput(false))
	_, id := askInFull(b, "duty", false)
	if err := decide(b, "leader", id, false); err != nil {
		t.Fatal(err)
	}
	b.ExpectRefusal("not_agreed", "duty", "getFullExportFile", id, nil)
	b.ExpectRefusal("decided", "leader", "decideFullExport", id, matterlist.FullExportDecision{Agree: true})
	askInFull(b, "duty", false)
	askInFull(b, "duty", false)
	b.ExpectRefusal("too_many", "duty", "askForFullExport", "", fullInput(false))
	if err := b.Try("duty", "endFullExport", id, nil, nil); err != nil {
		t.Fatal(err)
	}
	askInFull(b, "duty", false)
	if log := exports(b); len(log) > 0 {
		t.Errorf("nothing was exported, but the audit has %+v", log)
	}
}

func TestTechniciansExportCountsAccusations(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.NewEvent("duty", "路灯不亮")
	accuse(b, "cadre")
	whole, err := b.System.Lists.ExportWithAccusations(context.Background(), "event", "迁移")
	if log := exports(b); err != nil || len(whole.Rows) != 2 || log[0].Details["accusations"] != "1" {
		t.Errorf("%d rows, %+v, %v", len(whole.Rows), log, err)
	}
	part, err := b.System.Lists.ExportFor(context.Background(), "event", "移交")
	if err != nil || len(part.Rows) != 1 || part.LeftOut != 1 || strings.Contains(fmt.Sprint(part.Rows), "黄小芳") {
		t.Errorf("%v, %v", part.Rows, err)
	}
	if n, err := b.System.Lists.CountAccusations(t.Context(), "event"); n != 1 || err != nil {
		t.Errorf("%d accusations, %v", n, err)
	}
}
