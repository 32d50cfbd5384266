package lists_test

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func listed(b *apptest.Box) int {
	b.T.Helper()
	page, err := b.Records(context.Background(), b.People["duty"], view.Query{Kinds: []string{"event"}, Limit: 100})
	if err != nil {
		b.T.Fatal(err)
	}
	return len(page.Items)
}

func TestImportAndUndo(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	id := b.ImportTwoRows("event", fixture.OldEvents)
	if n := listed(b); n != 2 {
		t.Fatalf("%d records after the import", n)
	}
	archived, err := b.Lookup.Count("s", fixture.Fengqiao, "event", "archived")
	if err != nil || archived != 2 {
		t.Fatalf("counted %d (%v)", archived, err)
	}
	b.Verify()
	rows, err := b.Lookup.ImportRows(id, func(r *domain.Record) bool { return r.Number == "枫旧〔2019〕001号" })
	if err != nil || len(rows) != 1 || len(rows[0].Record.Clocks) > 0 {
		t.Fatalf("%v %v", rows, err)
	}
	b.Take("duty", rows[0].Record, "note", matter.Input{Note: "补充"})
	job, err := b.UndoImport(context.Background(), b.People["duty"], id)
	if err != nil || len(job.Touched) != 1 || job.Touched[0].Number != "枫旧〔2019〕001号" {
		t.Fatalf("%+v %v", job.Touched, err)
	}
	if n := listed(b); n != 1 {
		t.Fatalf("%d records after the undo", n)
	}
	b.Verify()
}

func TestImportWithAWrongRowWritesNothing(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	bad := fixture.OldEvents + "枫旧〔2019〕003号,坏行,没有这类,枫源村,多少,x\n"
	job, err := b.BeginImport(duty, "event", "old.csv", []byte(bad))
	if err == nil {
		job, err = b.MapImport(duty, job.ID, nil)
	}
	if err != nil || job.State == "checked" || job.ErrorCount < 2 || job.Errors[0].Row != 4 || job.Errors[0].Column != 3 {
		t.Fatalf("%s %+v %v", job.State, job.Errors, err)
	}
	if _, err := b.CommitImport(context.Background(), duty, job.ID); !errors.Is(err, errs.ErrState) {
		t.Fatalf("committed a wrong import: %v", err)
	}
	if n := listed(b); n != 0 {
		t.Fatalf("%d records", n)
	}
}

// TestRunningImportIsNotUndone: what a start owes is made up later, and takes no
// import that runs for one that a crash cut off.
func TestRunningImportIsNotUndone(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Ledger.Lifecycle.Unsettled.Store(true)
	b.System.Lists.ImportJobs.Running.Lock()
	if err := b.Ledger.Added.Jobs.RunNow(t.Context(), "disk.reserve"); err != nil || !b.Ledger.Lifecycle.Unsettled.Load() {
		t.Errorf("settled under a running import, %v", err)
	}
	b.System.Lists.ImportJobs.Running.Unlock()
	if err := b.Ledger.Added.Jobs.RunNow(t.Context(), "disk.reserve"); err != nil || b.Ledger.Lifecycle.Unsettled.Load() {
		t.Errorf("not settled after it, %v", err)
	}
}

// TestImportCutByACrash: rows of a job that never finished do not exist.
func TestImportCutByACrash(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	job, err := b.BeginImport(duty, "event", "old.csv", []byte(fixture.OldEvents))
	if err == nil {
		job, err = b.MapImport(duty, job.ID, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	j, err := b.System.Lists.Job(duty, job.ID)
	if err != nil {
		t.Fatal(err)
	}
	_, err = b.Matters.CreateWith(
		context.Background(),
		duty,
		j.Record,
		records.KindImport,
		"",
		matter.Input{Fields: map[string]any{"kind": "event", "hash": "h", "mapping": []string{"-"}, "rows": int64(2)}},
		nil,
	)
	if err == nil {
		err = b.System.Lists.WriteRows(context.Background(), duty, j)
	}
	if err != nil {
		t.Fatal(err)
	}
	if n := listed(b); n != 0 {
		t.Fatalf("%d records while the job runs", n)
	}
	b.Stop()
	b.Start()
	if n := listed(b); n != 0 {
		t.Fatalf("%d records after the crash", n)
	}
	if r, err := b.Ledger.Record(j.Record); err != nil || r.State != records.ImportUndone {
		t.Fatalf("job is %s (%v)", r.State, err)
	}
	b.ImportTwoRows("event", fixture.OldEvents)
	b.Verify()
}

// exportedBook is the same list as a workbook.
func exportedBook(b *apptest.Box, kind string) []byte {
	b.T.Helper()
	table, err := b.Export(context.Background(), kind)
	if err != nil {
		b.T.Fatal(err)
	}
	var out bytes.Buffer
	if err := sheet.WriteXLSX(&out, sheet.Name(kind), table.Header, table.Output()); err != nil {
		b.T.Fatal(err)
	}
	return out.Bytes()
}

// TestExportImportExport gives the same bytes from another box.
func TestExportImportExport(t *testing.T) {
	t.Parallel()
	a := apptest.New(t)
	a.ImportTwoRows("event", fixture.OldEvents)
	first := a.ExportCSV("event")
	b := apptest.New(t)
	b.ImportTwoRows("event", string(first))
	if second := b.ExportCSV("event"); !bytes.Equal(first, second) {
		t.Fatalf("%s\n---\n%s", first, second)
	}
}

// TestUndoneListsComeAgain: an import that was taken back leaves nothing in the
// way of the same file.
func TestUndoneListsComeAgain(t *testing.T) {
	t.Parallel()
	b, ctx := apptest.New(t), context.Background()
	root, duty := b.Technician(), b.People["duty"]
	for _, c := range []struct {
		by         policy.Caller
		list, file string
	}{
		{duty, "event", fixture.OldEvents},
		{root, lists.ListCommittees, "代码,名称,上级,简称\n" + fixture.Fengqiao + "-C77,行业调委会," + fixture.Fengqiao + ",行业\n" +
			fixture.Fengqiao + "-C78,物业调委会," + fixture.Fengqiao +
			",物业\n"},
		{root, lists.ListStations, "代码,名称,上级\n" + fixture.Fengqiao + "-S77,水站," +
			fixture.Fengqiao + "\n" + fixture.Fengqiao + "-S78,林站," + fixture.Fengqiao + "\n"},
		{root, lists.ListPeople, "登录名,姓名,角色,单位\nzhao77,赵某,值班员," + fixture.Fengqiao + "\nqian77,钱某,值班员," + fixture.Fengqiao + "\n"},
		{duty, lists.ListRosters, "日期,班次,带班领导,值班人员\n2026-03-05,白班,leader01,duty01\n2026-03-06,白班,leader01,duty01\n"},
	} {
		t.Run(c.list, func(t *testing.T) {
			for i := range 3 {
				job, err := b.BeginImport(c.by, c.list, "list.csv", []byte(c.file))
				if err == nil {
					job, err = b.MapImport(c.by, job.ID, nil)
				}
				if err == nil && job.State == "checked" {
					job, err = b.CommitImport(ctx, c.by, job.ID)
				}
				if err != nil || job.State != records.ImportDone {
					t.Fatalf("the %d. time: %s %+v %v", i+1, job.State, job.Errors, err)
				}
				if _, err := b.UndoImport(ctx, c.by, job.ID); err != nil {
					t.Fatal(err)
				}
				if i == 1 { // nor after a restart
					b.Stop()
					b.Start()
				}
			}
		})
	}
	b.Verify()
}

// TestOwnKindIsExported: a kind that a township made itself is a list like the
// others, also where nothing imports it.
func TestOwnKindIsExported(t *testing.T) {
	t.Parallel()
	b, ctx := apptest.New(t), context.Background()
	if out, err := b.Features.MasterData.PutDefinition(ctx, b.Admin(domain.RoleSystemAdmin),
		api.DefinitionInput{YAML: fixture.ManualKind(t)}); err != nil ||
		!out.Adopted {
		t.Fatalf("%+v %v", out, err)
	}
	const bench = fixture.Fengqiao + "/bench"
	if _, err := b.Create(ctx, b.People["grid"], bench, "",
		matter.Input{Fields: map[string]any{"title": "长椅坏了", "damage": "leg", "village": fixture.Village}}); err != nil {
		t.Fatal(err)
	}
	if lists := b.Exports(); !slices.Contains(lists, bench) {
		t.Fatal(lists)
	}
	for _, id := range b.Exports() {
		var book bytes.Buffer
		table, err := b.Export(ctx, id)
		if err == nil {
			err = sheet.WriteXLSX(&book, sheet.Name(id), table.Header, table.Output())
		}
		if err != nil || id == bench && len(table.Rows) != 1 {
			t.Errorf("%s: %d rows, %v", id, len(table.Rows), err)
		}
	}
}
