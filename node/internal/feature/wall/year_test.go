package wall_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func outlookOf(b *apptest.Box) *api.WallOutlook {
	b.T.Helper()
	b.RunUntilIdle()
	out, err := b.Features.Wall.Outlook()
	fixture.Must(b.T, err)
	return out
}

// TestTwelveMonthsAreTheConsolesFigures looks in a January, at work of the year before.
func TestTwelveMonthsAreTheConsolesFigures(t *testing.T) {
	t.Parallel()
	b := apptest.NewFrom(t, time.Date(2027, 1, 4, 9, 0, 0, 0, records.Local), fixture.Township())
	for i, days := range [][2]string{{"2026-01-31", "2026-02-01"}, {"2026-06-15", "2026-12-31"}} { // The first is too old.
		register := "编号,纠纷名称,纠纷类型,受理方式,受理日期,调解结果,协议日期,协议金额,发生村（社区）,调解委员会\n"
		for k, day := range days {
			register += fmt.Sprintf("旧%d,排水,邻里纠纷,主动调解,%s,调解成功,%[2]s,%d,枫源村,%s\n", 2*i+k, day, 1000<<(2*i+k), fixture.Committee)
		}
		b.ImportTwoRows(records.KindMediation, register)
	}
	for range 3 {
		b.NewEvent("cadre", "水渠盖板缺失")
	}
	out := outlookOf(b)
	got := map[string]string{}
	for _, f := range append(out.Year.Figures, out.Mediation...) {
		got[f.ID] = f.Text
		if f.ID == "in_village" {
			continue
		}
		total := apptest.Call[figures.FigureParts](b, "leader", "getFigure", "from=2026-02-01&figure="+f.ID, nil).Total
		if total.N != f.N || total.Text != f.Text {
			t.Errorf("%s: the wall has %+v, the console %+v", f.ID, f, total)
		}
		rows := apptest.Call[figures.FigureRows](b, "leader", "listFigureRows", total.Rows, nil)
		if f.ID != "dispute_amount" && int64(len(rows.Items)) != cmp.Or(f.Of, f.N) {
			t.Errorf("%s: the wall has %+v, the list %d rows", f.ID, f, len(rows.Items))
		}
	}
	if got["dispute_new"] != "3" || got["dispute_success"] != "3" || got["dispute_amount"] != "¥14000.00" || got["dispute_performed"] != "—" {
		t.Errorf("mediation: %v", got)
	}
	var reported []int64
	for _, month := range out.Year.Trend {
		reported = append(reported, month.Reported)
	}
	if out.Year.Step != "month" || !slices.Equal(reported, []int64{1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 1, 3}) || got["reported"] != "6" {
		t.Errorf("%s reported, by %s: %v", got["reported"], out.Year.Step, reported)
	}
	if d := out.Year.Disputes; len(d) != 1 || d[0].Text != "邻里纠纷" || d[0].Count != 3 || len(out.Week) != 14 || out.Week[13].Reported != 3 {
		t.Errorf("types %+v, days %+v", d, out.Week)
	}
}

func TestWhatAVillageSettledIsItsShare(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for i := range 4 {
		r := b.NewEvent("cadre", "水渠盖板缺失")
		if i == 0 {
			b.Take("duty", r, "file_only", matter.Input{Note: "已知悉"})
			continue
		}
		r = b.Take("cadre", r, "self_resolve", matter.Input{Fields: map[string]any{"result": "已补上盖板"}})
		b.Take("duty", b.Take("duty", r, "verify", matter.Input{}), "close", matter.Input{})
	}
	year := outlookOf(b).Year
	village := b.People["cadre"].Grants[0].Organisation
	if share := year.Figures[3]; share.N != 3 || share.Of != 4 || year.Closed[village] != 4 {
		t.Errorf("%+v, by village %v", share, year.Closed)
	}
	if year.Step != "day" || len(year.Trend) != 6 {
		t.Errorf("a box of one day has a trend by %s: %+v", year.Step, year.Trend)
	}
}

func TestPopulationIsShownOnlyWhenAllOfItIsKnown(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	enter := func(o api.Organisation, n int64) int64 {
		t.Helper()
		id, err := envelope.ParseRecordID(o.Record)
		fixture.Must(t, err)
		_, err = b.Step(t.Context(), b.Technician(), id, "amend", "", matter.Input{Fields: map[string]any{"population": n}})
		fixture.Must(t, err)
		return outlookOf(b).Profile.Population
	}
	in := api.OrganisationInput{Name: "新丰村", Level: domain.LevelVillage, Parent: b.Organisation(), Population: 7}
	_, err := b.Features.MasterData.CreateOrganisation(t.Context(), b.Technician(), in)
	fixture.Must(t, err)
	all := b.Features.MasterData.Organisations().Items
	lacking := slices.DeleteFunc(slices.Clone(all), func(o api.Organisation) bool {
		return o.Level != domain.LevelVillage || o.Population > 0
	})
	if p := outlookOf(b).Profile; p.Population != 0 || p.Units[domain.LevelVillage] != int64(len(lacking)+1) {
		t.Errorf("with one village known: %+v", p)
	}
	var sum int64
	for _, o := range lacking {
		sum = enter(o, 1000)
	}
	township := all[slices.IndexFunc(all, func(o api.Organisation) bool { return o.Code == b.Organisation() })]
	if own := enter(township, 50_000); sum != int64(1000*len(lacking)+7) || own != 50_000 {
		t.Errorf("%d by its villages, %d by its own entry", sum, own)
	}
}

func TestTheNewestModelCaseIsShownWhileItIsIssued(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	ctx := context.Background()
	source := b.NewCase(nil)
	shown := func() string {
		t.Helper()
		example := outlookOf(b).Example
		if example == nil {
			return ""
		}
		if all, err := json.Marshal(example); err != nil || strings.Contains(string(all), "争执") {
			t.Errorf("the facts of the case are on the wall: %s %v", all, err)
		}
		return example.Title
	}
	var seen []string
	for _, more := range []map[string]any{{"title": "先算账"}, {"title": "先看现场", "made_from": source.ID.String()}} {
		more["type"], more["facts"], more["points"] = "0101", "甲乙两家为排水争执", "一起看现场"
		draft, err := b.Create(ctx, b.People["mediator"], "typical_case", "", matter.Input{Fields: more})
		fixture.Must(t, err)
		seen = append(seen, shown())
		b.Advance(time.Hour)
		b.Take("leader", draft, "issue", matter.Input{})
		seen = append(seen, shown())
	}
	b.Take("mediator", source, "amend", matter.Input{Fields: map[string]any{"restricted": "minor"}, Note: "涉及未成年人",
		Inputs: map[string]any{"reason": "typo"}})
	if seen = append(seen, shown()); !slices.Equal(seen, []string{"", "先算账", "先算账", "先看现场", "先算账"}) {
		t.Errorf("after each draft, each approval, and the restriction of the original: %q", seen)
	}
}
