package matterlist_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

// play takes steps that are written as who.step. The result of a step names who typed it.
func play(b *apptest.Box, r *domain.Record, steps string) *domain.Record {
	b.T.Helper()
	for move := range strings.FieldsSeq(steps) {
		who, step, _ := strings.Cut(move, ".")
		var in matter.Input
		switch step {
		case "station", "village":
			step, in.Inputs = "dispatch", values{"to": map[string]string{"station": fixture.Station, "village": fixture.Village}[step]}
		case "resolve":
			in.Fields = values{"result": "done by " + who}
		case "return", "reopen", "reject":
			in.Inputs, in.Note = values{"reason": b.FirstCode(step + "_reason")}, "why "+step
		case domain.StepUndo:
			if err := b.Undo(b.T.Context(), b.People[who], r.ID, lookup.Version(r)); err != nil {
				b.T.Fatal(err)
			}
			r = b.MustRecord(r.ID)
			continue
		case "check":
			step, in.Answer = "verify", new(offeredAnswer(b, r))
		case "take_back":
			in.Note = "why"
		case "rate":
			in.Fields = values{"rating": "fair"}
		}
		r = b.Take(who, r, step, in)
	}
	return r
}

// offeredAnswer returns the text with which the desk's check of a result begins.
func offeredAnswer(b *apptest.Box, r *domain.Record) string {
	b.T.Helper()
	page, err := b.View(b.People["duty"], r.ID)
	at := slices.IndexFunc(page.Actions, func(a api.Action) bool { return a.Step == "verify" })
	if err != nil || at < 0 || page.Actions[at].Answer == nil {
		b.T.Fatalf("the check offers no text: %v", err)
	}
	return page.Actions[at].Answer.Text
}

func expectSheet(b *apptest.Box, r *domain.Record, has, lacks []string) {
	b.T.Helper()
	expectSheetOf(b, "duty", r, has, lacks)
}

func expectSheetOf(b *apptest.Box, who string, r *domain.Record, has, lacks []string) {
	b.T.Helper()
	_, cells := export(b, who, matterlist.ListExportInput{Title: "台账", IDs: []string{r.ID.String()}})
	for _, text := range slices.Concat(has, lacks) {
		if found := strings.Contains(cells, text); found != slices.Contains(has, text) {
			b.T.Errorf("%q in the sheet of %s: %v", text, r.Number, found)
		}
	}
}

func countedFor(b *apptest.Box, figure, unit string) (n int) {
	b.T.Helper()
	for _, part := range apptest.Call[figures.FigureParts](b, "leader", "getFigure", "by=unit&figure="+figure, nil).Parts {
		if part.Code == unit {
			n += int(part.N)
		}
	}
	return n
}

const (
	signed   = "duty.station station.sign "
	resolved = signed + "station.resolve "
	closed   = " duty.check duty.close"
)

func TestListSheetAndFiguresNameTheSameUnit(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, c := range []struct{ steps, unit, result string }{
		{signed, fixture.Station, ""},
		{resolved, fixture.Station, "（待核实）"},
		{resolved + closed, fixture.Station, "done by station"},
		{signed + "duty.resolve" + closed, fixture.Station, "done by duty"},
		{"duty.station duty.sign duty.resolve" + closed, fixture.Station, "done by duty"},
		{"duty.station duty.resolve" + closed, fixture.Station, "done by duty"},
		{signed + "duty.take_back duty.resolve" + closed, fixture.Fengqiao, "done by duty"},
		{signed + "station.return", fixture.Fengqiao, ""},
		{signed + "duty.village cadre.sign cadre.resolve" + closed, fixture.Village, "done by cadre"},
		{signed + "duty.village duty.step_back station.resolve" + closed, fixture.Station, "done by station"},
		{resolved + "station.step_back", fixture.Station, ""},
		{resolved + "duty.reopen", fixture.Station, ""},
		{resolved + "duty.reopen duty.village cadre.sign cadre.resolve" + closed, fixture.Village, "done by cadre"},
		{resolved + "duty.reopen station.return duty.reject", fixture.Fengqiao, "why reject"},
	} {
		r := play(b, b.MustCreate("duty", "event", "register", values{"title": "堆物", "type": "01"}), c.steps)
		if !slices.Contains(list(b, "duty", matterlist.ListQuery{Filter: matterlist.ListFilter{Holder: c.unit}}).IDs, r.ID.String()) {
			t.Errorf("after %s, the filter for %s lacks the matter", c.steps, c.unit)
		}
		name := ">" + b.Ledger.Policy.Load().Name(c.unit) + "<"
		if c.result == "" {
			expectSheet(b, r, []string{name}, []string{"done by"})
		} else {
			expectSheet(b, r, []string{name, ">" + c.result + "<"}, nil)
		}
	}
	b.NewCase(nil)
	for _, unit := range []string{fixture.Station, fixture.Village, fixture.Fengqiao, fixture.Committee} {
		for figure, open := range map[string]string{"open": "true", "closed": "false"} {
			listed := list(b, "duty", matterlist.ListQuery{Filter: matterlist.ListFilter{Holder: unit, Open: open}}).IDs
			if counted := countedFor(b, figure, unit); counted != len(listed) {
				t.Errorf("%s of %s: %d counted, %d listed", figure, unit, counted, len(listed))
			}
		}
	}
	if n := countedFor(b, "redone", fixture.Station); n != 3 {
		t.Errorf("three results of the station were sent back, and %d count for it", n)
	}
}

func TestLedgerHasTheCheckedResultAndNoDescription(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	first := b.MustCreate("duty", "event", "register", values{"title": "堆物", "type": "01", "reporter_name": "张建国",
		"people/0/name": "王大明", "people/0/address": "枫桥镇枫源村桥头路18号", "content": "张建国说王大明住枫桥镇枫源村桥头路18号，13800001234，门口堆物"})
	second := b.MustCreate("duty", "event", "register", values{"title": "又是堆物", "type": "01", "reporter_name": "李秀英"})
	b.Take("duty", second, "merge_into", matter.Input{Inputs: values{"record": first.ID.String(), "reason": b.FirstCode("merge_reason")}})
	first = play(b, b.MustRecord(first.ID), signed)
	first = play(b, b.Take("duty", first, "resolve", matter.Input{Fields: values{"result": "已清走，告知张建国和李秀英"}}), "duty.rate")
	station, secrets := b.Ledger.Policy.Load().Name(fixture.Station), []string{"张建国", "李秀英", "王大明", "18号", "13800001234"}
	expectSheet(b, first, []string{">（待核实）<"}, []string{"已清走"})
	first, secrets = play(b, first, "duty.verify"), append(secrets, "门口堆物")
	expectSheet(b, first, []string{">堆物<", "已清走", "基本满意", `orientation="landscape"`}, secrets)
	expectSheet(b, second, []string{"随" + first.Number + "办理", "已清走", station}, secrets)

	hidden := b.MustCreate("duty", "event", "register", values{"title": "辍学", "type": "01", "restricted": "minor", "content": "孩子在家",
		"assigned": []string{b.UserID("duty")}})
	expectSheet(b, play(b, hidden, "duty.resolve"), []string{"限制知悉"}, []string{"孩子在家", "done by"})
}

func TestImportedMattersKeepTheirUnit(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	station := b.Ledger.Policy.Load().Name(fixture.Station)
	b.ImportTwoRows("event", "事件名称,事件大类,办理状态,承办单位,办理结果\n路灯,民生服务,已办结,"+station+",已修好\n井盖,民生服务,办结待核实,"+station+",已补上\n")
	query := matterlist.ListQuery{Filter: matterlist.ListFilter{Holder: fixture.Station}}
	_, cells := export(b, "duty", matterlist.ListExportInput{Title: "台账", Query: query})
	if !strings.Contains(cells, ">已修好<") || !strings.Contains(cells, ">（待核实）<") || !strings.Contains(cells, ">井盖<") {
		t.Errorf("the station's ledger lacks its imported results: %s", cells)
	}
	if n := strings.Count(string(b.ExportCSV("event")), fixture.Station); n != 2 {
		t.Errorf("the file for another box names the station %d times", n)
	}
}

func TestATitleLeavesOnlyIfTheCentreWroteIt(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const title = "邻居司马青云患精神病"
	fields := func(content string) values {
		return values{"title": title, "type": "01", "village": fixture.Village, "content": content}
	}
	ticket, err := b.TakeIn(b.Ledger.OwnCaller(), fields("住后山12号，夜里总敲我家门"))
	fixture.Must(t, err)
	for _, r := range []*domain.Record{ticket, b.MustCreate("grid", "event", "report", fields("")),
		b.MustCreate("duty", "event", "report", fields(title+"，住后山12号"))} {
		r = play(b, r, "duty.accept")
		expectSheet(b, r, []string{"民生服务"}, []string{"司马青云", "后山"})
		r = b.Take("duty", r, "amend", matter.Input{Fields: values{"title": "夜间敲门"}, Inputs: values{"reason": "typo"}})
		expectSheet(b, r, []string{">夜间敲门<"}, []string{"司马青云", "后山"})
	}
	rejected := b.MustCreate("grid", "event", "report", fields(""))
	expectSheet(b, play(b, rejected, "duty.reject"), []string{"why reject"}, []string{"司马青云"})
}

func TestNobodyExportsMoreThanTheirPageShows(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := play(b, b.MustCreate("duty", "event", "register", values{"title": "张建国的儿子辍学", "type": "01", "village": fixture.Village,
		"reporter_name": "张建国", "reporter_phone": "13800001234"}), "duty.station")
	expectSheet(b, r, []string{"反映人的儿子辍学"}, []string{"张", "138*"})
	expectSheetOf(b, "leader", r, []string{"反映人的儿子辍学"}, []string{"张", "138*"})
	expectSheetOf(b, "station", r, []string{r.Number}, []string{"张", "138*", "儿子"})
}

func TestAUnitsResultLeavesOnlyAsTheCheckedAnswer(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	reported := func() *domain.Record {
		return play(b, b.MustCreate("duty", "event", "register", values{"title": "堆物", "type": "01"}), resolved)
	}
	r := play(b, reported(), "duty.verify duty.close")
	expectSheet(b, r, nil, []string{"done by"})
	expectSheet(b, b.Take("duty", r, "send_answer", matter.Input{Answer: new("已清走")}), []string{">已清走<"}, []string{"done by"})

	declined := play(b, b.MustCreate("duty", "event", "register", values{"title": "堆物", "type": "01"}), signed+"duty.resolve")
	expectSheet(b, b.Take("duty", declined, "verify", matter.Input{Answer: new("")}), nil, []string{"done by"})

	// An earlier release verified without a text for outsiders.
	r, b.Matters.StepHooks.Answer = reported(), nil
	expectSheet(b, play(b, r, "duty.verify"), []string{">done by station<"}, nil)
}

func TestTheFullExportHasWhatTheOrdinaryOneLacks(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.MustCreate("grid", "event", "record", values{"title": "邻里吵架", "type": "01", "village": fixture.Village,
		"content": "司马青云住后山12号", "place": "后山路口", "result": "已劝回"})
	_, id := askInFull(b, "duty", false)
	cells := agreedFile(b, "duty", id)
	for column, want := range map[string]string{"B": "邻里吵架", "S": "后山路口", "T": "司马青云住后山12号", "U": "（待核实）已劝回"} {
		_, cell, _ := strings.Cut(cells, `r="`+column+`4"`)
		if cell, _, _ = strings.Cut(cell, "</c>"); !strings.Contains(cell, ">"+want+"<") {
			t.Errorf("column %s has %s, want %q", column, cell, want)
		}
	}
}
