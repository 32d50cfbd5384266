package assessment_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/feature/assessment"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// inventedCounty is the box of a county of 31 townships whose matters are put into its
// store as their boxes would have them, so that a year takes seconds.
type inventedCounty struct {
	*apptest.Box
	towns []string
	rows  []store.Row
}

type allInReach struct {
	ledger.CountyReach
	lines map[string]countylink.TenantLink
}

func (r allInReach) Houses() map[string]countylink.TenantLink { return r.lines }

const inventedVillages = 15

func newInventedCounty(t testing.TB) *inventedCounty {
	const code = "330681"
	c := &inventedCounty{}
	tree := []lists.Division{{Code: code, Name: "某县", Level: domain.LevelCounty}}
	reach := allInReach{lines: map[string]countylink.TenantLink{}}
	for i := range 31 {
		town := fmt.Sprint(code, 101+i)
		c.towns, reach.lines[town] = append(c.towns, town), countylink.TenantLink{Live: true}
		tree = append(tree, lists.Division{Code: town, Name: fmt.Sprintf("第%d镇", i), Level: domain.LevelTownship, Parent: code})
	}
	c.Box = apptest.NewFrom(t, time.Date(2026, 12, 31, 15, 0, 0, 0, records.Local),
		fixture.Spec{Organisation: code, Name: "某县", Divisions: tree})
	reach.CountyReach = c.Ledger.CountyReach()
	c.Hire("leader", domain.RoleLeader, code)
	c.Ledger.ConnectReach(reach)
	return c
}

// matter goes through some states, each so long after it began, and stops its clock in the second.
func (c *inventedCounty) matter(kind, town string, at int64, open map[string]any, takes time.Duration, states ...string) *domain.Record {
	def, ref, _ := c.Ledger.Policy.Load().Kind(kind)
	r := &domain.Record{ID: matter.NewRecordID(), Definition: ref, Custodian: town, Holder: town, Reporter: town, CreatedAt: at, Open: open}
	timed, _ := def.Clock(map[string]string{"event": "handle", "mediation": "mediate"}[kind])
	for i, state := range states {
		if i < 2 {
			r.ChangedAt = at + int64(i)*takes.Milliseconds()
			r.Clocks = append(r.Clocks,
				domain.ClockEvent{Clock: timed.ID, Kind: domain.ClockStart + domain.ClockKind(i), At: r.ChangedAt, Profile: timed.Profile})
		}
		step := domain.Entry{Effect: domain.Move, At: r.ChangedAt, From: r.State, To: state, Actor: envelope.Actor{Organisation: town}}
		r.Steps, r.State = append(r.Steps, step), state
	}
	c.put(r)
	return r
}

func (c *inventedCounty) event(town string, at int64, takes time.Duration, rating string) *domain.Record {
	open := map[string]any{"type": "01", "source": "hotline", "rating": rating}
	return c.matter("event", town, at, open, takes, "accepted", "resolved", "closed")
}

func (c *inventedCounty) put(r *domain.Record) {
	if c.rows = append(c.rows, store.Row{Record: r}); len(c.rows) == 20_000 {
		c.flush()
	}
}

func (c *inventedCounty) flush() {
	batch := store.Batch{Rows: c.rows}
	c.Ledger.Flow.Carrier.Staging.Lock()
	err := c.Ledger.StageBatch(batch)
	c.Ledger.Flow.Carrier.Add(&ledger.Load{Batch: batch})
	c.Ledger.Flow.Carrier.Staging.Unlock()
	err = errors.Join(err, c.Ledger.Sync(context.Background()))
	if c.rows = nil; err != nil {
		c.T.Fatal(err)
	}
}

func noonOf(year, month, day int) int64 {
	return time.Date(year, time.Month(month), day, 12, 0, 0, 0, records.Local).UnixMilli()
}

// TestAYearOf31Townships: township i is late with i of its 50 matters. After the freeze one
// rating is corrected and one matter arrives late.
func TestAYearOf31Townships(t *testing.T) {
	t.Parallel()
	c := newInventedCounty(t)
	var corrected *domain.Record
	for i, town := range c.towns {
		for n := range 50 {
			takes := map[bool]time.Duration{true: 40 * 24 * time.Hour, false: time.Hour}[n < i]
			corrected = c.event(town, noonOf(2026, 1, 5+7*n), takes, "satisfied")
		}
	}
	c.flush()
	scheme := assessment.Scheme{Title: "年度考核", Year: 2026, Level: domain.LevelTownship, Items: []assessment.SchemeItem{{
		Title: "办理", Full: 100_00, Rules: []assessment.SchemeRule{
			{How: "short", Figure: "on_time", Target: 1000, Points: 50}, {How: "short", Figure: "satisfaction", Target: 1000, Points: 100}}}}}
	id := "id=" + apptest.Call[assessment.AssessmentHead](c.Box, "leader", "issueAssessment", "", assessment.SchemeInput{Scheme: scheme}).ID
	before := apptest.Call[assessment.Assessment](c.Box, "leader", "getAssessment", id, nil)
	for i, town := range c.towns {
		if s := before.Result.Scores[i]; s.Unit != town || s.Points != int64(100-i)*100 || len(s.Cards) != 12 {
			t.Errorf("place %d: %+v", i, s)
		}
	}
	rows := apptest.Call[figures.FigureRows](c.Box, "leader", "listFigureRows", before.Result.Scores[7].Items[0].Lines[0].Rows, nil).Items
	if late := slices.DeleteFunc(slices.Clone(rows), func(r figures.FigureRow) bool { return !r.Spoil }); len(rows) != 50 || len(late) != 7 {
		t.Errorf("%d rows, %d late", len(rows), len(late))
	}
	apptest.Call[any](c.Box, "leader", "freezeAssessment", id, assessment.AssessmentFreeze{Version: before.Version})

	corrected = corrected.Clone()
	corrected.Open["rating"] = "dissatisfied"
	c.put(corrected)
	arrived := c.event(c.towns[0], noonOf(2026, 6, 1), 40*24*time.Hour, "unreachable")
	c.flush()
	after := apptest.Call[assessment.Assessment](c.Box, "leader", "getAssessment", id, nil)
	if !reflect.DeepEqual(after.Result, before.Result) {
		t.Error("what was frozen has changed")
	}
	var got []string
	for i, unit := range after.Units {
		if unit.Today == nil {
			continue
		}
		changes := apptest.Call[assessment.AssessmentChanges](c.Box, "leader", "listAssessmentChanges", id+"&unit="+c.towns[i], nil)
		for _, change := range changes.Items {
			got = append(got, fmt.Sprintln(*unit.Today, change.Row.ID, change.Figure, change.Was, change.Is))
		}
	}
	want := []string{fmt.Sprintln(99_00, arrived.ID, "按期率 — 0/1"), fmt.Sprintln(68_00, corrected.ID, "满意率 1/1 0/1")}
	if !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// TestAMonthKnownBeforehand: the k-th of the ministry's 15 types has k times the same cases.
func TestAMonthKnownBeforehand(t *testing.T) {
	t.Parallel()
	c := newInventedCounty(t)
	types, _ := c.Ledger.Kinds.Embedded.Table(matter.TableMOJ)
	type fields = map[string]any
	for k, row := range types.Rows() {
		add := func(at int64, days time.Duration, open fields, end ...string) {
			open["moj_type"], open["people_count"] = row.Code.Code, int64(2)
			c.matter("mediation", c.towns[k], at, open, days*24*time.Hour, append([]string{"accepted"}, end...)...)
		}
		for range k + 1 {
			add(noonOf(2025, 11, 3), 1, fields{"outcome": "oral", "performed_on": "2026-11-09"}, "agreed_oral")
			add(noonOf(2026, 10, 9), 0, fields{})
			add(noonOf(2026, 10, 28), 9, fields{"outcome": "oral", "prevented_crime": true}, "agreed_oral")
			add(noonOf(2026, 11, 1), 2, fields{"source": "application", "outcome": "written", "agreed_amount": int64(1200_50),
				"confirmed_on": "2026-11-20", "scale": "02", "prevented_petition": true}, "agreed_written")
			add(noonOf(2026, 11, 9), 2, fields{"source": "court", "outcome": "failed", "remedies": []string{"lawsuit"}}, "failed")
			add(noonOf(2026, 11, 30), 2, fields{"source": "initiative", "screened": true, "outcome": "oral"}, "agreed_oral")
		}
	}
	c.flush()
	got, err := c.Report(c.People["leader"], "2026-11")
	if err != nil || len(got.Statistics.Rows) != 15 {
		t.Fatalf("%+v %v", got.Statistics, err)
	}
	times := map[string]int64{"carried": 2, "new": 3, "mediated": 3, "success": 2, "amount": 1200_50, "parties": 6, "open": 2,
		"prevented": 2, "crime_people": 2, "petition_people": 2, "year_more": 2} // every other count once
	check := func(row api.ReportRow, k int64) {
		rates := map[string]int64{"success_rate": 667, "share": (1000*k + 60) / 120, "month_change": 500, "year_change": 2000}
		few := map[string]bool{"month_change": 2*k < 10, "year_change": k < 10}
		for i, column := range got.Columns {
			want := cmp.Or(rates[column.Key], k*cmp.Or(times[column.Key], 1))
			if n := row.Figures[i]; (n == nil) != few[column.Key] || n != nil && *n != want {
				t.Errorf("%s of %q is %v, want %d", column.Key, row.Title, *cmp.Or(n, new(int64(-1))), want)
			}
		}
	}
	for k, row := range got.Statistics.Rows {
		check(row, int64(k+1))
		check(got.Places.Rows[k], int64(k+1))
	}
	check(got.Sources.Total, 120)
	if behind, err := c.Features.Reports.ReportCases(c.People["leader"], "2026-11", "statistics", "02", "carried"); err != nil ||
		len(behind.Items) != 4 {
		t.Errorf("%d rows, %v", len(behind.Items), err)
	}
}

// BenchmarkFigures asks a county of FENGQIAO_RECORDS matters in five years, a fifth of them
// cases, one in a hundred open.
func BenchmarkFigures(b *testing.B) {
	n, err := strconv.ParseInt(cmp.Or(os.Getenv("FENGQIAO_RECORDS"), "10000"), 10, 64)
	if err != nil {
		b.Fatal(err)
	}
	c, dice := newInventedCounty(b), rand.New(rand.NewPCG(21, 2))
	for i := range n {
		town, at := c.towns[dice.IntN(len(c.towns))], c.Time.Millis()-(n-i)*(5*365*24*records.HourMilli/n)
		open := map[string]any{"type": fmt.Sprint("0", 1+dice.IntN(7)), "village": fmt.Sprint(town, 201+dice.IntN(inventedVillages)),
			"source": "hotline", "rating": "satisfied", "outcome": "oral"}
		kind, states := "event", []string{"accepted", "resolved", "closed"}
		if i%5 == 0 {
			kind, states = "mediation", []string{"accepted", "agreed_oral", "archived"}
		}
		if n-i < n/50 && i%2 == 0 {
			states = states[:1]
		}
		c.matter(kind, town, at, open, time.Duration(dice.IntN(48))*time.Hour, states...)
	}
	c.flush()
	began := time.Now()
	for errors.Is(c.Try("leader", "getLeaderPage", "", nil, nil), errs.ErrBehind) {
		time.Sleep(time.Second)
	}
	if file, err := os.Stat(filepath.Join(c.Dir, "figures.db")); err == nil {
		b.Logf("counted in %v more, %d MB", time.Since(began), file.Size()>>20)
	}
	for _, ask := range [][3]string{
		{"county", "getLeaderPage"}, {"township", "getLeaderPage", "of=" + c.towns[0]}, {"report", "getReport", "month=2026-11"},
		{"analysis", "getAnalysis", "month=2026-11"}, {"rows", "listFigureRows", "figure=on_time"},
	} {
		b.Run(ask[0], func(b *testing.B) {
			var took []time.Duration
			for b.Loop() {
				began := time.Now()
				apptest.Call[json.RawMessage](c.Box, "leader", ask[1], ask[2], nil)
				took = append(took, time.Since(began))
			}
			slices.Sort(took)
			b.ReportMetric(took[len(took)/2].Seconds()*1000, "p50-ms")
		})
	}
}
