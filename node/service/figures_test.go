package service

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/domain/clock"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	fig "github.com/fengqiao/fengqiao/node/internal/figure"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/internal/tally"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// tries takes a route with a query as figures name theirs.
func (b *testBox) tries(who, operation, query string, in, out any) error {
	values, err := url.ParseQuery(query)
	params := map[string]string{}
	for name := range values {
		params[name] = values.Get(name)
	}
	return errors.Join(err, b.Call(context.Background(), b.people[who], operation, params, in, out))
}

func called[Out any](b *testBox, who, operation, query string, in any) (out Out) {
	b.t.Helper()
	if err := b.tries(who, operation, query, in, &out); err != nil {
		b.t.Fatalf("%s %s as %s: %v", operation, query, who, err)
	}
	return out
}

func (b *testBox) turnedDown(code, who, operation, query string, in any) {
	b.t.Helper()
	var wrong *errs.InputError
	if err := b.tries(who, operation, query, in, nil); !errors.As(err, &wrong) || wrong.Fields[0].Code != code {
		b.t.Errorf("%s as %s: %v, want %s", operation, who, err, code)
	}
}

func (b *testBox) figureOf(id string) figures.FigureValue {
	b.t.Helper()
	return called[figures.FigureParts](b, "leader", "getFigure", "from=2020-01-01&figure="+id, nil).Total
}

func (b *testBox) made(who, kind, step string, fields map[string]any) *domain.Record {
	b.t.Helper()
	r, err := b.Create(context.Background(), b.people[who], kind, step, matter.Input{Fields: fields})
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

// recount holds every part of every figure, and its rows, to the records as they stand.
func (b *testBox) recount(days fig.Period) {
	b.t.Helper()
	err := b.Viewer(b.people["leader"]).ReadFigures(context.Background(), township, func(r *tally.Reader, _ []view.Tenant) error {
		want, got, rows := map[string]int64{}, map[string]int64{}, map[string]int64{}
		_, _, err := b.Store.EachRecord(envelope.RecordID{}, math.MaxInt, func(record *domain.Record) error {
			x, err := b.Tally.Facts(r.Catalogue, record)
			for _, m := range x.Marks {
				f := r.Figure(m.Figure)
				for _, by := range append([]fig.By{fig.Total}, f.By...) {
					if r.Over(f.ID, days).Has(clock.DayOf(m.At)) && (!f.Timed() || m.At <= r.AsOf) {
						want[fmt.Sprintln(f.ID, by, x.Codes(&m, by)[0])] += m.N
					}
				}
			}
			return err
		})
		for _, f := range r.Only(func(f *fig.Figure) bool { return !f.IsRate() }).All {
			for _, by := range append([]fig.By{fig.Total}, f.By...) {
				for code, n := range r.Counts(r.Over(f.ID, days).Part(by)) {
					got[fmt.Sprintln(f.ID, by, code)] = n
					for row := range r.Rows(r.Over(f.ID, days).Part(by, code)) {
						rows[fmt.Sprintln(f.ID, by, code)] += row.N
					}
				}
			}
		}
		if maps.DeleteFunc(want, func(_ string, n int64) bool { return n == 0 }); !maps.Equal(got, want) || !maps.Equal(rows, want) {
			b.t.Errorf("sums %v\nrows %v\nrecords %v", got, rows, want)
		}
		return err
	})
	if err != nil {
		b.t.Fatal(err)
	}
}

// TestFiguresAreWhatTheRecordsSay: people work by chance for some weeks. At every look the
// sums and their rows are a recount, and the wall says the same.
func TestFiguresAreWhatTheRecordsSay(t *testing.T) {
	t.Parallel()
	b, dice := newTestBox(t), rand.New(rand.NewPCG(21, 1))
	moves := []struct {
		who, step string
		in        matter.Input
	}{
		{"duty", "accept", matter.Input{}},
		{"duty", "dispatch", matter.Input{Inputs: map[string]any{"to": township + "-S01"}}},
		{"station", "sign", matter.Input{}},
		{"station", "resolve", matter.Input{Fields: map[string]any{"result": "已办"}}},
		{"duty", "verify", matter.Input{}},
		{"duty", "rate", matter.Input{Fields: map[string]any{"rating": "fair"}}},
		{"duty", "close", matter.Input{}},
		{"duty", "call_back", matter.Input{Inputs: map[string]any{"reason": "incomplete"}, Note: "没办完"}},
	}
	var events, cases []*domain.Record
	taken := map[envelope.RecordID]int{}
	for round := range 8 {
		cases = append(cases, b.dispute("排水"))
		for range 2 {
			events = append(events, b.made("grid", "event", "", map[string]any{"title": "事", "type": "02", "scale": "01", "source": "phone"}))
		}
		for range 12 {
			if r := events[dice.IntN(len(events))]; taken[r.ID] < len(moves) {
				m := moves[taken[r.ID]]
				if _, err := b.Step(context.Background(), b.people[m.who], r.ID, m.step, "", m.in); err != nil && m.step != "close" {
					t.Fatal(m.step, err) // the box closes by itself too
				}
				taken[r.ID]++
			}
			b.clock.advance(time.Duration(dice.IntN(30)) * time.Hour)
		}
		if round%2 == 1 {
			b.fails(b.must(cases[round/2].ID))
		}
		if err := b.Supervise(context.Background()); err != nil {
			t.Fatal(err)
		}
		b.report("duty", "今天的")
		today := clock.DayOf(b.clock.now.Load())
		b.recount(fig.Period{From: today - fig.Day(dice.IntN(40)), To: today})
		page, wall := called[figures.LeaderPage](b, "leader", "getLeaderPage", "", nil), b.overview("leader", "").Sum
		last := len(page.Week[0].Days) - 1
		got := [4]int64{page.Week[0].Days[last], page.Week[1].Days[last], page.Now[0].N, page.Now[1].N}
		if want := [4]int64{wall.Reported, wall.Closed, wall.Open, wall.Overdue}; got != want {
			t.Errorf("the leader has %v, the wall %v", got, want)
		}
	}
	for id, steps := range map[string]int{"replied": 4, "satisfied": 6, "redone": 8} {
		want := len(slices.DeleteFunc(slices.Clone(events), func(r *domain.Record) bool { return taken[r.ID] < steps }))
		if got := b.figureOf(id).N; got != int64(want) || want == 0 {
			t.Errorf("%s: %d, want %d", id, got, want)
		}
	}
}

func TestFiguresAreCountedAnew(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	b.people["system"] = b.systemAdmin()
	b.report("duty", "路灯")
	b.figureOf("reported")
	own := "figures:\n  - {id: lamps, title: {zh: 民生}, says: {zh: 民生服务}, of: reported, where: {field: type, in: [\"%s\"]}}"
	b.turnedDown("bad_figure", "system", "adoptFigures", "", figures.OwnFigures{Text: fmt.Sprintf(own, "1")})
	called[any](b, "system", "adoptFigures", "", figures.OwnFigures{Text: fmt.Sprintf(own, "01")})
	path := filepath.Join(b.dir, "figures.db")
	for name, harm := range map[string]func([]byte) []byte{
		"as it was": func(file []byte) []byte { return file },
		"cut short": func(file []byte) []byte { return file[:5000] },
		"changed":   func(file []byte) []byte { return bytes.ReplaceAll(file, []byte("event"), []byte("evenu")) },
	} {
		if n := b.figureOf("lamps").N; n != 1 {
			t.Fatalf("before it is %s: %d", name, n)
		}
		b.close()
		file, err := os.ReadFile(path)
		if err := errors.Join(err, os.WriteFile(path, harm(file), 0o600)); err != nil {
			t.Fatal(err)
		}
		b.open()
		if err := b.tries("leader", "getLeaderPage", "", nil, nil); err != nil && !errors.Is(err, errs.ErrBehind) {
			t.Errorf("%s: %v", name, err)
		}
		b.recount(fig.Period{To: clock.DayOf(b.clock.now.Load())})
	}
}

func TestFiguresTellNobodyTooMuch(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	own := b.report("grid", "路灯")
	for _, reason := range []string{"minor", "informer"} {
		b.made("duty", "event", "register", map[string]any{"title": "事", "type": "01", "village": village, "restricted": reason})
	}
	if n := b.figureOf("reported").N; n != 2 {
		t.Errorf("%d are counted; an accusation is in no figure", n)
	}
	week := called[figures.Analysis](b, "grid", "getDigest", "", nil).Totals[0]
	rows := called[figures.FigureRows](b, "grid", "listFigureRows", week.Rows, nil)
	if week.N != 1 || rows.Hidden != 0 || len(rows.Items) != 1 || rows.Items[0].Row.ID != own.ID.String() {
		t.Errorf("a grid member has %d: %+v", week.N, rows)
	}
	for who, query := range map[string]string{"grid": "figure=reported", "leader": "figure=reported&of=" + other} {
		if err := b.tries(who, "listFigureRows", query, nil, nil); !errors.Is(err, errs.ErrNotFound) {
			t.Errorf("%s asks for %s: %v", who, query, err)
		}
	}
}

func TestAnalysisFindsAimsAndSpots(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	for range 3 {
		for _, respondent := range []string{"某某建设有限公司", "王建国"} {
			b.made("duty", "petition", "", map[string]any{"title": "欠薪", "channel": "visit", "class": "claim", "content": "欠薪",
				"type": "0201", "village": village, "respondent": respondent, "petitioners/0/name": "李秀英", "people_count": int64(2)})
		}
		b.made("grid", "event", "", map[string]any{"title": "积水", "type": "01", "village": village,
			"point": map[string]any{"lng": int64(120_418_000), "lat": int64(29_780_000)}})
	}
	petitions := called[figures.Analysis](b, "leader", "getAnalysis", "kind=petition", nil)
	if all := fmt.Sprint(petitions); len(petitions.Findings) != 2 || !strings.Contains(all, "某某建设有限公司，3 件 6 人") ||
		strings.ContainsAny(all, "王李") {
		t.Fatalf("%s", all)
	}
	if rows := called[figures.FigureRows](b, "leader", "listFigureRows", petitions.Findings[0].Rows, nil); len(rows.Items) != 3 {
		t.Errorf("behind an aim: %+v", rows)
	}
	spot := called[figures.Analysis](b, "leader", "getAnalysis", "", nil).Findings[0]
	first := called[figures.AnalysisFinding](b, "leader", "makeTask", "", figures.AnalysisTask{Key: spot.Key})
	second := called[figures.AnalysisFinding](b, "duty", "makeTask", "", figures.AnalysisTask{Key: spot.Key})
	if spot.Text != "枫源村东约 800 米一带集中发生 3 件" || first.Task != second.Task || b.figureOf("reported").N != 10 {
		t.Errorf("%+v made %+v and %+v", spot, first, second)
	}
	for operation, folder := range map[string]string{"getAnalysisDocx": "word", "getAnalysisSheet": "xl"} {
		file := called[route.File](b, "leader", operation, "", nil).Body
		z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
		if err != nil {
			t.Fatal(err)
		}
		var bars struct {
			Values []int `xml:"chart>plotArea>barChart>ser>val>numLit>pt>v"`
		}
		part, err := z.Open(folder + "/charts/chart1.xml")
		if err != nil || xml.NewDecoder(part).Decode(&bars) != nil || !slices.Equal(bars.Values, []int{3, 1}) {
			t.Errorf("%s: %v, %v", operation, bars, err)
		}
	}
}

func TestRatesLeaveOutWhatIsStillInTime(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	rates := func(want string) {
		t.Helper()
		if got := b.figureOf("reply_rate").Text + " " + b.figureOf("implement_rate").Text; got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	r := b.made("duty", "event", "register", map[string]any{"title": "路灯", "type": "01", "source": "hotline"})
	rates("— —")
	b.clock.advance(30 * 24 * time.Hour)
	rates("0/1 —")
	r = b.step("duty", r, "resolve", matter.Input{Fields: map[string]any{"result": "已修"}})
	rates("1/1 —")
	b.step("leader", r, "verify", matter.Input{})
	rates("1/1 1/1")
}
