package lists_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const movedEvents = `编号,事件名称,事件大类,状态,受理日期,发生时间,所在村,承办单位,承办人
旧-1,路灯不亮,其他,已办结,2025-11-03,2025-11-03 09:00,枫源村,,张三
旧-2,护栏松动,其他,办理中,2026-02-27,2026-02-26 09:00,枫源村,枫源村,测试cadre
旧-3,河道垃圾,其他,待签收,2025-12-01,2025-12-01 09:00,枫源村,司法所,
`

// TestOpenMattersGoOn: what another system had open stands here as it stood there,
// and what was over is history.
func TestOpenMattersGoOn(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	job := bring(b, b.People["duty"], records.KindEvent, "事件.csv", movedEvents)
	if n := job.Totals; n == nil || n.Rows != 3 || n.Open != 2 || n.Ended != 1 || n.Overdue != 1 || n.First != "2025-11-03" ||
		n.Last != "2026-02-26" ||
		len(n.Years) != 2 {
		t.Errorf("%+v", n)
	}
	found := map[string]*domain.Record{}
	rows, err := b.Lookup.ImportRows(job.ID, func(*domain.Record) bool { return true })
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range rows {
		found[f.Record.Number] = f.Record
	}
	for _, c := range []struct{ number, state, holder string }{
		{"旧-1", "archived", fixture.Fengqiao}, {"旧-2", "in_progress", fixture.Village}, {"旧-3", "dispatched", fixture.Fengqiao + "-S01"},
	} {
		if r := found[c.number]; r == nil || r.State != c.state || r.Holder != c.holder {
			t.Errorf("%+v, want %+v", r, c)
		}
	}
	// Five working days from Friday 27 February, not from today.
	def, _ := b.Ledger.Policy.Load().Definition(found["旧-2"].Definition)
	deadlines, err := b.Ledger.Deadlines(b.Ledger.Policy.Load(), def, found["旧-2"])
	if err != nil || len(deadlines) != 1 || lists.DateText(deadlines[0].Due-1) != "2026-03-06" {
		t.Errorf("%+v %v", deadlines, err)
	}
	bench, err := b.Workbench(t.Context(), b.People["cadre"])
	if err != nil || len(bench.Queues[0].Items) != 1 || bench.Queues[0].Items[0].Number != "旧-2" {
		t.Errorf("%+v %v", bench.Queues, err)
	}

	if row, err := b.Views.For(b.People["cadre"]).Rows(
		[]lookup.Found{{Record: found["旧-2"], Def: def, Sight: domain.SightTeam}}); err != nil ||
		lists.DateText(row[0].CreatedAt) != "2026-02-26" {
		t.Errorf("%+v %v", row, err)
	}

	// What was late elsewhere is marked and rings for nobody; what runs out here does.
	b.SuperviseAfter(time.Minute)
	if r, err := b.Ledger.Record(found["旧-3"].ID); err != nil || r.HighestCard() != records.Red || b.RaisedAlarms("red_card") != 0 {
		t.Errorf("%+v %v, %d ring", r.Cards, err, b.RaisedAlarms("red_card"))
	}
	b.SuperviseAfter(14 * 24 * time.Hour)
	if b.RaisedAlarms("red_card") != 1 {
		t.Errorf("%d ring", b.RaisedAlarms("red_card"))
	}

	// Cards are nobody's work: all goes with the import, but for what people took up.
	b.Take("cadre", found["旧-2"], "arrive", matter.Input{})
	undone, err := b.UndoImport(t.Context(), b.People["duty"], job.ID)
	if err != nil || len(undone.Touched) != 1 || undone.Touched[0].Number != "旧-2" {
		t.Errorf("%+v %v", undone.Touched, err)
	}
	b.Verify()
}

// TestEveryStageIsReached: each word of an open stage leads to it, and an export
// brings it back.
func TestEveryStageIsReached(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	heads := map[string]string{
		records.KindEvent:     "事件名称,事件大类\n路灯,其他",
		"petition":            "信访事项,信访渠道,信访目的,反映情况\n积水,走访,申诉求决,路上积水",
		records.KindMediation: "案件名称,纠纷类别,调解委员会\n界址,邻里," + fixture.Fengqiao + "-C01",
	}
	for kind, head := range heads {
		l, err := b.System.Lists.ListOf(b.Ledger.Policy.Load(), kind, nil)
		if err != nil || len(l.Stages) < 4 {
			t.Fatalf("%s: %d stages, %v", kind, len(l.Stages), err)
		}
		names, values, _ := strings.Cut(head, "\n")
		table := names + ",办理状态,登记时间\n"
		for _, s := range l.Stages {
			to, _ := l.Def.State(s.To)
			table += values + "," + to.Title.ZH + ",2026-02-27 10:00\n"
		}
		job := bring(b, b.People["duty"], kind, "表.csv", table)
		if job.Totals.Open != len(l.Stages) {
			t.Errorf("%s: %+v", kind, job.Totals)
		}
		first := b.ExportCSV(kind)
		if _, err := b.UndoImport(t.Context(), b.People["duty"], job.ID); err != nil {
			t.Fatal(err)
		}
		again := bring(b, b.People["duty"], kind, "export.csv", string(first))
		if again.Totals.Open != job.Totals.Open || !bytes.Equal(b.ExportCSV(kind), first) {
			t.Errorf("%s: %+v\n%s\n%s", kind, again.Totals, first, b.ExportCSV(kind))
		}
		rows, err := b.Lookup.ImportRows(again.ID, func(r *domain.Record) bool { return r.Number == "" })
		if err != nil || len(rows) > 1 { // a case that nobody has accepted yet has none
			t.Errorf("%s: %d without a number, %v", kind, len(rows), err)
		}
	}
}

// TestNumbersGoOnBehindImported: who moves in within a year brings numbers of that
// year. The box goes on behind them, whatever brackets they were written with, and
// none stands on two matters.
func TestNumbersGoOnBehindImported(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	next := func(want string) {
		t.Helper()
		if r := b.NewEvent("duty", "路灯不亮"); r.Number != want {
			t.Errorf("numbered %s, want %s", r.Number, want)
		}
	}
	next("枫事〔2026〕00001号")
	job := bring(b, b.People["duty"], records.KindEvent, "事件.csv", "编号,事件名称,事件大类,状态\n,没有编号,其他,办理中\n"+
		"枫事〔2026〕00007号,路灯,其他,已办结\n枫事(2026)12号,护栏,其他,已办结\n枫事〔2025〕00099号,水管,其他,已办结\n"+
		"枫事〔2026〕20260305001号,井盖,其他,已办结\n")
	rows, err := b.Lookup.ImportRows(job.ID, func(r *domain.Record) bool { return r.Number == "枫事〔2026〕00013号" })
	if err != nil || len(rows) != 1 {
		t.Errorf("the matter without a number: %+v %v", rows, err)
	}
	next("枫事〔2026〕00014号")
	b.Stop()
	b.Start()
	next("枫事〔2026〕00015号")
	b.Verify()
}
