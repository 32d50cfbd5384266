package report

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
)

func at(day string) int64 { return dateOf(day) + 9*3600_000 }

var november, _ = ParseMonth("2026-11")

func TestMonth(t *testing.T) {
	if november.String() != "2026-11" || november.Add(-11).String() != "2025-12" || november.Title() != "2026年11月" {
		t.Fatal(november)
	}
	if MonthOf(november.From()) != november || MonthOf(november.To()-1) != november || MonthOf(november.To()) == november {
		t.Error("the bounds of a month")
	}
	if _, ok := ParseMonth("2026-13"); ok {
		t.Error("a thirteenth month")
	}
}

func TestCaseOf(t *testing.T) {
	steps := func(s ...any) (out []domain.Entry) {
		for i := 0; i < len(s); i += 2 {
			out = append(out, domain.Entry{To: s[i].(string), At: at(s[i+1].(string))})
		}
		return out
	}
	imported := domain.Record{Import: "x", Open: map[string]any{"agreed_on": "2019-03-04", "outcome": "written"}}
	for _, c := range []struct {
		name            string
		r               domain.Record
		counts          bool
		accepted, ended int64
	}{
		{"only registered", domain.Record{Steps: steps("registered", "2026-11-01")}, false, 0, 0},
		{"turned down", domain.Record{Steps: steps("registered", "2026-11-01", "rejected", "2026-11-02")}, false, 0, 0},
		{"agreed, then performed", domain.Record{Steps: steps("registered", "2026-11-01", "accepted", "2026-11-02", "mediating",
			"2026-11-03", "agreed_written", "2026-11-05", "performed", "2026-12-01")},
			true, at("2026-11-02"), at("2026-11-05")},
		{"opened again", domain.Record{Steps: steps("accepted", "2026-11-02", "failed", "2026-11-05", "mediating", "2026-11-09")}, true,
			at("2026-11-02"), 0},
		{"from an old register", imported, true, dateOf("2019-03-04"), dateOf("2019-03-04")},
		{"accepted in one month, agreed in the next",
			domain.Record{Import: "x", Open: map[string]any{"accepted_on": "2019-02-27", "agreed_on": "2019-03-04", "outcome": "written"}},
			true, dateOf("2019-02-27"), dateOf("2019-03-04")},
		{"failed, so that no agreement has a date",
			domain.Record{Import: "x", Open: map[string]any{"accepted_on": "2019-02-27", "outcome": "failed"}},
			true, dateOf("2019-02-27"), dateOf("2019-02-27")},
		{"imported before there was a date of acceptance",
			domain.Record{Import: "x", Open: map[string]any{"occurred_on": "2019-02-27", "agreed_on": "2019-03-04", "outcome": "oral"}},
			true, dateOf("2019-03-04"), dateOf("2019-03-04")},
		{"from a register without an outcome", domain.Record{Import: "x", Open: map[string]any{"agreed_on": "2019-03-04"}}, false,
			dateOf("2019-03-04"), dateOf("2019-03-04")},
	} {
		got, counts := CaseOf(&c.r, 0)
		if counts != c.counts || got.Accepted != c.accepted || got.Ended != c.ended {
			t.Errorf("%s: %v %+v", c.name, counts, got)
		}
	}
}

// randomCases are accepted and ended within three months around the one
// that is reported.
func randomCases(r *rand.Rand, n int) []Case {
	out := make([]Case, n)
	outcomes := []string{"written", "oral", "failed", "terminated", "withdrawn"}
	for i := range out {
		c := &out[i]
		c.ID, c.Village, c.Type = fmt.Sprint(i), fmt.Sprintf("v%d", r.IntN(4)), fmt.Sprintf("0%d01", 1+r.IntN(3))
		c.Accepted = november.From() - 30*86400_000 + r.Int64N(90*86400_000)
		if r.IntN(3) > 0 {
			c.Ended, c.Outcome = c.Accepted+r.Int64N(40*86400_000), outcomes[r.IntN(len(outcomes))]
		}
		c.Amount = r.Int64N(1_000_000)
	}
	return out
}

// TestBalance: carried over + accepted = agreed + not agreed + still open,
// in every row; rows add up to the total; every count is the number of the
// cases behind it.
func TestBalance(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		f := Facts{Month: november, Cases: randomCases(r, r.IntN(60))}
		table := f.tabulate(ByVillage, []string{"v0", "v9"})
		sums := make([]Figure, len(Columns))
		for _, row := range append(table.Rows, table.Total) {
			if row.Of("carried")+row.Of("new") != row.Of("success")+row.Of("failed")+row.Of("open") {
				t.Fatalf("%s does not balance: %v", row.Code, row.Figures)
			}
		}
		for _, row := range table.Rows {
			for i, c := range Columns {
				if !c.Counts() {
					continue
				}
				sums[i] += row.Figures[i]
				if n := len(f.Behind(c.Key, ByVillage, row.Code, false)); !strings.HasSuffix(c.Key, "people") && c.Key != "parties" &&
					c.Unit == Count &&
					n != int(row.Figures[i]) {
					t.Fatalf("%s of %s is %d, and %d cases stand behind it", c.Key, row.Code, row.Figures[i], n)
				}
			}
		}
		for i, c := range Columns {
			if c.Counts() && sums[i] != table.Total.Figures[i] {
				t.Fatalf("%s does not add up", c.Key)
			}
		}
	}
}

func TestRatios(t *testing.T) {
	for _, c := range []struct {
		part, whole int64
		want        string
	}{{842, 869, "96.9%"}, {1, 3, "33.3%"}, {-1, 8, "-12.5%"}, {0, 5, "0.0%"}, {1, 0, "—"}} {
		if got := Percent(permil(c.part, c.whole)); got != c.want {
			t.Errorf("%d/%d: %s, want %s", c.part, c.whole, got, c.want)
		}
	}
}

func TestFiguresKeepNone(t *testing.T) {
	row := Row{Code: "a", Figures: []Figure{3, None}}
	b, err := json.Marshal(row)
	if err != nil || string(b) != `{"code":"a","figures":[3,null]}` {
		t.Fatalf("%s %v", b, err)
	}
	var back Row
	if err := json.Unmarshal(b, &back); err != nil || !reflect.DeepEqual(back, row) {
		t.Fatalf("%+v %v", back, err)
	}
}

func TestAnalysis(t *testing.T) {
	name := Names{Of: func(code string) string { return "“" + code + "”" }, Counts: "处"}
	write := func(f Facts) string {
		var b strings.Builder
		for _, s := range (Month{}).Analyse(f.tabulate(ByVillage, []string{"a", "b"}), f.tabulate(ByType, nil), name, name) {
			b.WriteString(s.Title + strings.Join(s.Lines, "") + "\n")
		}
		return b.String()
	}
	if s := write(Facts{Month: november}); !strings.Contains(s, "零报告") {
		t.Error(s)
	}
	done := Case{Village: "a", Type: "0201", Accepted: at("2026-11-03"), Ended: at("2026-11-08"), Outcome: "written", Amount: 1_234_500}
	open := Case{Village: "a", Type: "0299", Accepted: at("2026-11-20"), Due: at("2026-11-25")}
	s := write(Facts{Month: november, Cases: []Case{done, open}, LastYear: []Case{done, done, done}, Earlier: []Case{done}})
	unplaced := done
	unplaced.Village = ""
	if s := write(Facts{Month: november, Cases: []Case{done, unplaced, unplaced}}); !strings.Contains(s,
		"分布在 1 处，较多的是：“a” 1 件（占 33.3%）。“” 2 件。") {
		t.Errorf("what has no place counts as one in\n%s", s)
	}
	for _, want := range []string{"受理矛盾纠纷 2 件，环比增加 1 件，同比减少 1 件", "成功 1 件，成功率 100.0%；期末在调 1 件", "“02” 2 件（占 100.0%）", "协议金额 1.23 万元",
		"“a”有 1 件超过调解期限", "1 处没有新受理"} {
		if !strings.Contains(s, want) {
			t.Errorf("%q is missing in\n%s", want, s)
		}
	}
}

// TestAgainst: a few cases make no per cent, many make both, and what an
// earlier release signed keeps its own words.
func TestAgainst(t *testing.T) {
	cases := func(n int) (out []Case) {
		for range n {
			out = append(out, Case{Accepted: at("2026-11-03")})
		}
		return out
	}
	for _, c := range []struct {
		now, then int
		want      string
	}{{12, 9, "，环比增加 3 件"}, {1, 3, "，环比减少 2 件"}, {12, 10, "，环比上升 20.0%（增加 2 件）"}, {9, 10, "，环比下降 10.0%（减少 1 件）"}, {4, 4, "，环比持平"},
		{4, 0, ""}} {
		f := Facts{Month: november, Cases: cases(c.now), Earlier: cases(c.then)}
		if got := against("环比", f.tabulate(ByVillage, nil).Total, "month"); got != c.want {
			t.Errorf("%d after %d: %q, want %q", c.now, c.then, got, c.want)
		}
	}
	signed := Row{Figures: slices.Repeat([]Figure{None}, len(Columns))}
	signed.Figures[slices.IndexFunc(Columns, func(c Column) bool { return c.Key == "month_change" })] = -155
	if got := against("环比", signed, "month"); got != "，环比下降 15.5%" {
		t.Errorf("signed before: %q", got)
	}
}

// TestStatisticsTables: the ministry's types and sources stand there also with
// nothing, with their shares and with whom was kept from worse.
func TestStatisticsTables(t *testing.T) {
	day := at("2026-11-03")
	f := Facts{Month: november, Cases: []Case{
		{Accepted: day, Ended: day, Outcome: "written", Statistics: "01", Source: "police", Crime: true, Parties: 2},
		{Accepted: day, Ended: day, Outcome: "oral", Statistics: "01", Source: "application", Petition: true, Parties: 2, People: 40},
		{Accepted: day, Statistics: "14", Source: "application"},
		{Accepted: day, Statistics: "14", Source: "import"},
	}}
	for name, c := range map[string]struct {
		table Table
		want  string
	}{
		"statistics": {f.tabulate(ByStatistics, []string{"01", "02"}),
			"01 2 500 1 2 1 40; 02 0 0 0 0 0 0; 14 2 500 0 0 0 0; all 4 1000 1 2 1 40; "},
		"sources": {f.tabulate(BySource, Sources), " 1 250 0 0 0 0; application 2 500 0 0 1 40; initiative 0 0 0 0 0 0; " +
			"referred 1 250 1 2 0 0; all 4 1000 1 2 1 40; "},
	} {
		var got strings.Builder
		c.table.Total.Code = "all"
		for _, r := range append(c.table.Rows, c.table.Total) {
			fmt.Fprintf(
				&got,
				"%s %d %d %d %d %d %d; ",
				r.Code,
				r.Of("new"),
				r.Of("share"),
				r.Of("crime"),
				r.Of("crime_people"),
				r.Of("petition"),
				r.Of("petition_people"),
			)
		}
		if got.String() != c.want {
			t.Errorf("%s: %s", name, got.String())
		}
		if n := c.table.Total.Of("prevented"); n != 2 {
			t.Errorf("%d escalations prevented", n)
		}
	}
}

// TestPrevent: hours and days are those of China, villages are compared with
// the month before, and a few events make no pattern.
func TestPrevent(t *testing.T) {
	at := func(text string) int64 {
		when, err := time.ParseInLocation(time.DateTime, text, china)
		if err != nil {
			t.Fatal(err)
		}
		return when.UnixMilli()
	}
	events := func(n int, village, when string) (out []Event) {
		for range n {
			out = append(out, Event{Village: village, At: at(when)})
		}
		return out
	}
	names := Names{Of: func(code string) string { return code }}
	now := append(
		append(events(6, "甲村", "2026-11-07 20:59:59"), events(4, "乙村", "2026-11-02 00:00:00")...),
		events(1, "丙村", "2026-11-08 23:00:00")...)
	p := prevent(now, append(events(5, "甲村", "2026-10-01 08:00:00"), events(1, "乙村", "2026-10-01 08:00:00")...))
	if p.Hours[5][6] != 6 || p.Hours[0][0] != 4 || p.Hours[6][7] != 1 {
		t.Errorf("%v", p.Hours)
	}
	if !slices.Equal(p.Spots, []Spot{{"甲村", 6, 5}, {"乙村", 4, 1}}) {
		t.Errorf("%+v", p.Spots)
	}
	want := []string{"本月上报矛盾纠纷类事件 11 件。", "较多发生在 18–21时（占 54.5%）和星期六（占 54.5%）。", "需要提前布置的村（社区）：乙村 4 件（上月 1 件）。"}
	if got := p.SentencesFor(Month{}, names); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	few := prevent(events(2, "甲村", "2026-11-07 20:00:00"), nil)
	if got := few.SentencesFor(Month{}, names); len(got) != 1 {
		t.Errorf("a pattern of two: %q", got)
	}
	none := prevent(nil, nil)
	if got := none.SentencesFor(Month{}, names); len(got) != 1 || !strings.Contains(got[0], "零报告") {
		t.Errorf("%q", got)
	}
}

// tabulate counts the month. codes are rows that stand there also with
// nothing to say: a zero is a report too.
func (f *Facts) tabulate(group Group, codes []string) Table {
	rows := Rows{}
	for i := range f.Cases {
		sums := rows.At(group(&f.Cases[i]))
		for _, column := range Columns {
			if column.Counts() {
				sums.Of[column.Key] += column.counts(&f.Cases[i], f.Month)
			}
		}
	}
	for i := range f.Earlier {
		rows.At(group(&f.Earlier[i])).Earlier++
	}
	for i := range f.LastYear {
		rows.At(group(&f.LastYear[i])).LastYear++
	}
	return rows.Table(codes)
}

// prevent counts the events of a month against those of the month before.
func prevent(now, before []Event) Prevention {
	var hours [Days][Bands]int64
	is, was := map[string]int64{}, map[string]int64{}
	for i := range now {
		day, band := now[i].Slot()
		hours[day][band]++
		is[now[i].Village]++
	}
	for i := range before {
		was[before[i].Village]++
	}
	return PreventionOf(hours, is, was)
}
