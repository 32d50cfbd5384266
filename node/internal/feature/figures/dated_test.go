package figures_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

// The box's clock starts on 2 March 2026.
const (
	march, april = "from=2026-03-01&to=2026-03-31", "from=2026-04-01&to=2026-04-30"
	day          = 24 * time.Hour
)

var moreTime = matter.Input{Inputs: values{"clock": "handle", "limit": "3wd", "reason": "complex"}}

func partsOf(b *apptest.Box, id, days string) figures.FigureParts {
	b.T.Helper()
	return apptest.Call[figures.FigureParts](b, "leader", "getFigure", days+"&by=unit&figure="+id, nil)
}

func expectFigure(b *apptest.Box, id, days, want string) {
	b.T.Helper()
	if got := partsOf(b, id, days).Total.Text; got != want {
		b.T.Errorf("%s, %s: %s, want %s", id, days, got, want)
	}
}

func expectUnit(b *apptest.Box, id, days, unit string) {
	b.T.Helper()
	if parts := partsOf(b, id, days).Parts; len(parts) != 1 || parts[0].Code != unit {
		b.T.Errorf("%s counts for %+v, want %s", id, parts, unit)
	}
}

func newCall(b *apptest.Box) *domain.Record {
	return b.MustCreate("duty", "event", "register", values{"title": "路灯", "type": "01", "source": "phone"})
}

func resolveAtStation(b *apptest.Box, r *domain.Record) *domain.Record {
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: values{"to": fixture.Station}})
	r = b.Take("station", r, "sign", matter.Input{})
	return b.Take("station", r, "resolve", matter.Input{Fields: values{"result": "已修", "informed": true}})
}

func TestMissedDeadlineStaysInItsMonth(t *testing.T) {
	t.Parallel()
	for name, later := range map[string]func(*apptest.Box, *domain.Record){
		"left open": func(*apptest.Box, *domain.Record) {},
		"resolved and reopened": func(b *apptest.Box, r *domain.Record) {
			r = b.Take("duty", r, "resolve", matter.Input{Fields: values{"result": "已修"}})
			b.Take("leader", r, "reopen", matter.Input{Inputs: values{"reason": "incomplete"}, Note: "没修好"})
		},
		"merged": func(b *apptest.Box, r *domain.Record) {
			fixture.Must(b.T, b.Matters.Merge(b.T.Context(), r.ID, newCall(b).ID))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := apptest.New(t)
			r := newCall(b)
			b.Advance(31 * day)
			expectFigure(b, "on_time", march, "0/1")
			later(b, r)
			expectFigure(b, "on_time", march, "0/1")
			expectFigure(b, "missed", april, "0")
		})
	}
}

func TestAnswerInALaterMonthLeavesTheReplyRate(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	inMarch, inApril := newCall(b), newCall(b)
	b.Advance(20 * day)
	expectFigure(b, "reply_rate", march, "0/2")
	resolveAtStation(b, b.MustRecord(inMarch.ID))
	b.Advance(11 * day)
	expectFigure(b, "reply_rate", march, "1/2")
	resolveAtStation(b, b.MustRecord(inApril.ID))
	expectFigure(b, "reply_rate", march, "1/2")
	expectFigure(b, "requests", april, "0")
	expectFigure(b, "replied", april, "0")
}

func TestLateExtensionLeavesTheMiss(t *testing.T) {
	t.Parallel()
	for wait, want := range map[time.Duration]string{day: "1/1", 8 * day: "1/2"} {
		b := apptest.New(t)
		r := newCall(b)
		b.Advance(wait)
		r = b.Take("duty", r, "ask_extension", moreTime)
		r = b.Take("leader", r, "extend", matter.Input{Inputs: values{"clock": "handle"}})
		b.Take("duty", r, "resolve", matter.Input{Fields: values{"result": "已修"}})
		expectFigure(b, "on_time", march, want)
	}
}

func TestOverdueMatterLowersTheRateOfItsTownship(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Take("duty", newCall(b), "ask_extension", moreTime)
	b.Advance(20 * day)
	rate := func() figures.FigureValue {
		return apptest.Call[figures.LeaderPage](b, "leader", "getLeaderPage", "", nil).Rates[3]
	}
	if got := rate(); got.Text != "0/1" || got.Note != "" {
		t.Errorf("while it waits for a leader: %+v", got)
	}
	expectUnit(b, "missed", march, "-")
	b.Advance(30 * day)
	if got := rate(); got.Text != "—" || got.Note != "另有 1 件此前已超期。" {
		t.Errorf("more than four weeks after its deadline: %+v", got)
	}
}

func TestClosingAndRatingStayInTheirMonth(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	finish := func(r *domain.Record, rating string) *domain.Record {
		r = b.Take("duty", r, "verify", matter.Input{})
		r = b.Take("duty", r, "rate", matter.Input{Fields: values{"rating": rating}})
		return b.Take("duty", r, "close", matter.Input{Note: "已解释"})
	}
	r := finish(resolveAtStation(b, newCall(b)), "dissatisfied")
	b.Advance(31 * day)
	r = b.Take("duty", r, "call_back", matter.Input{Inputs: values{"reason": "incomplete"}, Note: "没修好"})
	expectFigure(b, "closed", march, "1")
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: values{"to": fixture.Village}})
	r = b.Take("cadre", r, "sign", matter.Input{})
	r = finish(b.Take("cadre", r, "resolve", matter.Input{Fields: values{"result": "重修", "informed": true}}), "dissatisfied")
	b.Take("duty", r, "rate", matter.Input{Fields: values{"rating": "satisfied"}})
	for days, want := range map[string][2]string{march: {"0/1", fixture.Station}, april: {"1/1", fixture.Village}} {
		expectFigure(b, "closed", days, "1")
		expectFigure(b, "satisfaction", days, want[0])
		expectUnit(b, "closed", days, want[1])
		expectUnit(b, "rated", days, want[1])
	}
}

func TestMergedReporterRates(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	first, second := newCall(b), newCall(b)
	fixture.Must(t, b.Matters.Merge(t.Context(), second.ID, first.ID))
	first = resolveAtStation(b, b.MustRecord(first.ID))
	b.Take("duty", first, "rate", matter.Input{Fields: values{"rating": "satisfied"}})
	// This is the note that every release writes for a rating on a merged matter.
	_, err := b.Matters.StepWith(t.Context(), b.Ledger.SystemCaller(fixture.Fengqiao), second.ID, intake.StepToldMore, "",
		matter.Input{Note: "评价：不满意。"}, values{domain.InRelation: string(marks.Rated), domain.InReason: "dissatisfied"})
	fixture.Must(t, err)
	expectFigure(b, "satisfaction", march, "1/2")
	expectUnit(b, "rated", march, fixture.Station)

	link := partsOf(b, "satisfaction", march).Total.Rows
	file := apptest.Call[route.File](b, "leader", "exportList", "",
		matterlist.ListExportInput{Title: "满意率", IDs: []string{first.ID.String(), second.ID.String()}, Figure: link})
	const want = "[满意度 事件小类 是否满意 满意 已评价] [满意 路灯 是 1 1] [不满意 路灯 否 0 1]"
	if got := lastCells(t, file, 5); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestFileBehindTheOnTimeRate(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	kept, missed := newCall(b), newCall(b)
	b.Take("duty", resolveAtStation(b, kept), "verify", matter.Input{})
	partly := resolveAtStation(b, newCall(b))
	b.Advance(20 * day)
	rate := partsOf(b, "on_time", march).Total
	in := matterlist.ListExportInput{Title: "按期率", IDs: []string{kept.ID.String(), missed.ID.String(), partly.ID.String()}, Figure: rate.Rows}
	got := lastCells(t, apptest.Call[route.File](b, "leader", "exportList", "", in), 3)
	if want := "[是否按期完成 按期完成 到期环节] [是 3 3] [否 0 1] [部分 2 3]"; got != want || rate.N != 5 || *rate.Of != 7 {
		t.Errorf("%s behind %+v, want %s", got, rate, want)
	}
	in.Figure = "figure=on_time&of=" + fixture.Diankou
	if err := b.Try("leader", "exportList", "", in, nil); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("the rate of another township: %v", err)
	}
}

// lastCells returns the ends of a workbook's header and rows.
func lastCells(t *testing.T, file route.File, n int) string {
	t.Helper()
	table, err := sheet.Read(bytes.NewReader(file.Body), int64(len(file.Body)), sheet.Options{})
	fixture.Must(t, err)
	from := len(table.Header) - n
	lines := []string{fmt.Sprint(table.Header[from:])}
	for row, err := range table.Rows() {
		fixture.Must(t, err)
		var texts []string
		for _, cell := range row.Cells[from:] {
			texts = append(texts, cell.Text)
		}
		lines = append(lines, fmt.Sprint(texts))
	}
	return strings.Join(lines, " ")
}

func TestUnknownIsNotZero(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.ImportTwoRows(records.KindEvent, "事件名称,事件大类,发生时间\n争水,矛盾劝解,2025-12-03\n争地,矛盾劝解,2025-12-04 14:30\n")
	b.ImportTwoRows(records.KindEvent, "事件名称,事件大类,办理状态\n路灯,其他,已办结\n井盖,其他,已办结\n")
	a := apptest.Call[figures.Analysis](b, "leader", "getAnalysis", "month=2025-12", nil)
	if a.Totals[0].N != 2 || a.Totals[1].N != 2 {
		t.Errorf("%+v", a.Totals)
	}
	page, err := json.Marshal(a)
	fixture.Must(t, err)
	paper := string(apptest.Call[route.File](b, "leader", "getAnalysisPaper", "month=2025-12", nil).Body)
	book := lastCells(t, apptest.Call[route.File](b, "leader", "getAnalysisSheet", "month=2025-12", nil), 3)
	for _, note := range []string{"其中 2 件是导入的", "另有 2 件导入的事项没有日期", "1 件只有日期、没有时间"} {
		for where, text := range map[string]string{"page": string(page), "paper": paper, "workbook": book} {
			if !strings.Contains(text, note) {
				t.Errorf("the %s lacks %q", where, note)
			}
		}
	}
	report, err := b.Report(b.People["leader"], "2025-12")
	fixture.Must(t, err)
	const wednesday, thursday = 2, 3
	if days := report.Prevention.Days; days[wednesday].Counts[0] != 0 || days[thursday].Counts[4] != 1 ||
		!strings.Contains(fmt.Sprint(report.Sections), "事件 2 件。1 件只有日期") {
		t.Errorf("%+v\n%+v", report.Prevention, report.Sections)
	}
}
