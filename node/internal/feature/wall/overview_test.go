package wall_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countylink"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func overview(b *apptest.Box, who, of string) api.Overview {
	b.T.Helper()
	o, err := b.Overview(b.People[who], of)
	if err != nil {
		b.T.Fatal(err)
	}
	return o
}

// all lists what a query finds, in pages of two.
func all(b *apptest.Box, who string, q view.Query) (out []lookup.Found) {
	b.T.Helper()
	for q.Limit = 2; ; {
		page, err := b.Records(context.Background(), b.People[who], q)
		if err != nil {
			b.T.Fatal(err)
		}
		out = append(out, page.Items...)
		if q.Cursor = page.Next; q.Cursor == "" {
			return out
		}
	}
}

// TestOverviewOpensItsRows: every figure of the county, of a township and of
// a village counts as many matters as the list behind it shows.
func TestOverviewOpensItsRows(t *testing.T) {
	t.Parallel()
	c, top, a, b := apptest.NewCounty(t)
	b.Time.Add(time.Minute / 2)
	for range 3 { // in turn
		a.ReportHere("水渠盖板缺失")
		b.ReportHere("路灯不亮")
		a.Time.Add(time.Minute)
		b.Time.Add(time.Minute)
	}
	for _, box := range []*apptest.Box{a, b, top} {
		box.Time.Add(40 * 24 * time.Hour)
		if err := box.Matters.IssueDueCards(context.Background()); err != nil {
			t.Fatal(err)
		}
	}
	today := a.ReportHere("护栏损坏")
	a.Take("duty", today, "reject", matter.Input{Inputs: map[string]any{"reason": a.FirstCode("reject_reason")}, Note: "不属实"})
	a.ReportHere("井盖松动")
	c.Heal()
	top.Ledger.ConnectReach(&fixture.Reach{Links: map[string]countylink.TenantLink{fixture.Fengqiao: {Live: true},
		fixture.Diankou: {Live: true}}})
	whole := overview(top, "officer", "")
	if whole.Sum != (api.WallToday{Reported: 2, Closed: 1, Open: 7, Overdue: 6}) || whole.Yellow+whole.Red != 6 ||
		len(whole.Silent)+len(whole.Missing) != 0 {
		t.Fatalf("%+v", whole)
	}
	opens := func(town string, p api.WallToday, yellow, red int64) {
		t.Helper()
		for what, figure := range map[string]struct {
			n int64
			q view.Query
		}{
			"reported": {p.Reported, view.Query{Town: town, From: whole.Day}},
			"closed":   {p.Closed, view.Query{Town: town, Closed: whole.Day}},
			"open":     {p.Open, view.Query{Town: town, Open: true}}, "overdue": {p.Overdue, view.Query{Town: town, Overdue: true}},
			"yellow": {yellow, view.Query{Town: town, Card: "yellow"}}, "red": {red, view.Query{Town: town, Card: "red"}},
		} {
			if rows := all(top, "officer", figure.q); int64(len(rows)) != figure.n {
				t.Errorf("%s %s: %d, and %d rows", town, what, figure.n, len(rows))
			}
		}
	}
	opens(view.AllTowns, whole.Sum, whole.Yellow, whole.Red)
	for _, p := range whole.Places {
		opens(p.Code, api.WallToday{Reported: *p.Reported, Closed: *p.Closed, Open: *p.Open, Overdue: *p.Overdue}, *p.Yellow, *p.Red)
	}
	villages := overview(top, "officer", fixture.Fengqiao)
	at := villages.Places[slices.IndexFunc(villages.Places, func(p api.WallPlace) bool { return p.Code == fixture.Fengqiao+"001" })]
	if open, today := all(top, "officer", view.Query{Village: fixture.Fengqiao + "001", Open: true}),
		all(top, "officer", view.Query{Village: fixture.Fengqiao + "001", From: whole.Day}); *at.Open != 4 ||
		len(open) != 4 ||
		*at.Reported != 2 ||
		len(today) != 2 {
		t.Errorf("the village has %d open and %d rows, %d new and %d rows", *at.Open, len(open), *at.Reported, len(today))
	}

	late := all(top, "officer", view.Query{Town: view.AllTowns, Overdue: true})
	if !slices.IsSortedFunc(late, func(x, y lookup.Found) int { return int(x.Record.CreatedAt - y.Record.CreatedAt) }) ||
		late[0].Record.Custodian == late[1].Record.Custodian {
		t.Error("matters of the townships do not stand in one order")
	}
	if rows := all(top, "officer", view.Query{Town: view.AllTowns, Urged: true}); len(rows) != 0 {
		t.Errorf("%d urged", len(rows))
	}
	own := slices.IndexFunc(late, func(f lookup.Found) bool { return f.Record.Custodian == fixture.Fengqiao })
	a.Take("duty", late[own].Record, "urge", matter.Input{})
	c.Heal()
	if rows := all(top, "officer", view.Query{Town: view.AllTowns, Urged: true, Type: "01"}); len(rows) != 1 {
		t.Errorf("%d urged after one was", len(rows))
	}
	if rows := all(a, "duty", view.Query{Town: fixture.Diankou}); len(rows) != 0 {
		t.Errorf("a township lists %d matters of its neighbour", len(rows))
	}
}

// TestOverviewNamesWhoIsMissing: a sum is as old as the oldest in it, and
// says whom it lacks.
func TestOverviewNamesWhoIsMissing(t *testing.T) {
	t.Parallel()
	c, top, a, _ := apptest.NewCounty(t)
	a.ReportHere("水渠盖板缺失")
	c.Heal()
	heard := top.Time.Millis() - int64(time.Hour/time.Millisecond)
	top.Ledger.ConnectReach(&fixture.Reach{Links: map[string]countylink.TenantLink{fixture.Fengqiao: {Heard: heard}}})
	name, gap := top.Ledger.Policy.Load().Name(fixture.Fengqiao), top.Ledger.Policy.Load().Name(fixture.Diankou)
	o := overview(top, "officer", "")
	if o.AsOf != heard || !slices.Equal(o.Silent, []string{name}) || !slices.Equal(o.Missing, []string{gap}) || o.Places[2].Open != nil ||
		*o.Places[1].Open != 1 {
		t.Errorf("%+v", o)
	}
	if w := snapshot(top); w.AsOf != heard || !slices.Equal(w.Silent, o.Silent) || !slices.Equal(w.Missing, o.Missing) {
		t.Errorf("on the wall: %+v", w.Cover)
	}
	if _, err := a.Overview(a.People["duty"], fixture.Diankou); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("a township looks at its neighbour: %v", err)
	}
	if _, err := a.Overview(
		policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleGridMember, Organisation: fixture.Village}}}},
		""); !errors.Is(
		err,
		errs.ErrForbidden,
	) {
		t.Errorf("a grid member reads figures: %v", err)
	}
}

// TestVillagesAddUp: a village's figures count what its township has. A matter
// that another tenant took over is in no figure of the village and in no list,
// and one that came from elsewhere stands apart.
func TestVillagesAddUp(t *testing.T) {
	t.Parallel()
	c, _, a, b := apptest.NewCounty(t)
	village := view.Query{Town: fixture.Fengqiao, Village: fixture.Fengqiao + "001"}
	figures := func(when string, open, reported, rest int64) {
		t.Helper()
		o := overview(a, "duty", "")
		p := o.Places[slices.IndexFunc(o.Places, func(p api.WallPlace) bool { return p.Code == village.Village })]
		open1, today := village, village
		open1.Open, today.From = true, o.Day
		if *p.Open != open || *p.Reported != reported || len(all(a, "duty", open1)) != int(open) ||
			len(all(a, "duty", today)) != int(reported) {
			t.Errorf(
				"%s: %d open, %d listed; %d reported, %d listed",
				when,
				*p.Open,
				len(all(a, "duty", open1)),
				*p.Reported,
				len(all(a, "duty", today)),
			)
		}
		if o.Rest == nil && rest != 0 || o.Rest != nil && *o.Rest.Open != rest || o.Sum.Open != open+rest {
			t.Errorf("%s: %+v beside %d open of %d", when, o.Rest, open, o.Sum.Open)
		}
	}
	a.ReportHere("留在本镇")
	gone := a.ReportHere("移交出去")
	figures("before", 2, 2, 0)
	c.HandOver(a, b, gone)
	figures("handed over", 1, 1, 0)
	c.HandOver(b, a, b.ReportHere("移交进来"))
	figures("taken over", 1, 1, 1)
	a.Stop()
	a.Start()
	figures("after a start", 1, 1, 1)
	c.Heal()
	c.Verify()
}

// TestFiguresAndTheirRows: what is late, carded and urgent in each village and
// township is as many matters as its list shows, to the county's officers and to
// those who run its desk. They learn of a restricted one its number, type, state and
// clock, and of an accusation nothing; whom it names finds it among all matters.
func TestFiguresAndTheirRows(t *testing.T) {
	t.Parallel()
	c, top, a, _ := apptest.NewCounty(t)
	file := func(more map[string]any) *domain.Record {
		t.Helper()
		fields := map[string]any{"title": "水渠盖板缺失", "type": "01", "village": fixture.Fengqiao + "001", "people/0/name": "张建国"}
		maps.Copy(fields, more)
		r, err := a.Create(context.Background(), a.People["duty"], "event", "register", matter.Input{Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	check := func(b *apptest.Box, who, of string) {
		t.Helper()
		o := overview(b, who, of)
		for _, p := range o.Places {
			q := view.Query{Town: p.Code}
			if p.Level == domain.LevelVillage {
				q = view.Query{Town: o.Of, Village: p.Code}
			}
			for what, figure := range map[string]struct {
				n   *int64
				ask func(*view.Query)
			}{
				"open": {p.Open, func(q *view.Query) { q.Open = true }}, "overdue": {p.Overdue, func(q *view.Query) { q.Overdue = true }},
				"emergency": {p.Emergency, func(q *view.Query) { q.Urgency = "emergency" }},
				"yellow":    {p.Yellow, func(q *view.Query) { q.Card = "yellow" }}, "red": {p.Red, func(q *view.Query) { q.Card = "red" }},
			} {
				ask := q
				if figure.ask(&ask); figure.n != nil && int(*figure.n) != len(all(b, who, ask)) {
					t.Errorf("%s, %s %s: %d, and %d rows", who, p.Name, what, *figure.n, len(all(b, who, ask)))
				}
			}
		}
	}
	overview(a, "leader", "") // from here on marks are followed
	urgent, minor := file(map[string]any{"urgency": "emergency"}), file(map[string]any{"restricted": "minor", "urgency": "emergency"})
	accusing := file(map[string]any{"restricted": "informer", "accused": domain.NobodyAccused, "assigned": []string{a.UserID("leader")}})
	file(nil)
	a.Time.Add(40 * 24 * time.Hour)
	top.Time.Add(time.Duration(a.Time.Millis()-top.Time.Millis()) * time.Millisecond)
	if err := a.Matters.IssueDueCards(context.Background()); err != nil {
		t.Fatal(err)
	}
	c.Heal()
	top.Ledger.ConnectReach(&fixture.Reach{Links: map[string]countylink.TenantLink{fixture.Fengqiao: {Live: true},
		fixture.Diankou: {Live: true}}})
	if o := overview(top, "officer", ""); o.Emergency != 2 || o.Sum.Open != 3 || o.Sum.Overdue != 3 || o.Red != 3 {
		t.Errorf("%+v", o)
	}
	for _, who := range []string{"officer", "duty", "leader"} {
		check(top, who, "")
		check(top, who, fixture.Fengqiao)
	}
	check(a, "leader", "")
	if !slices.ContainsFunc(all(a, "leader", view.Query{Open: true}), func(f lookup.Found) bool { return f.Record.ID == accusing.ID }) {
		t.Error("the leader who is named for an accusation has it in no list")
	}
	a.Stop() // what stood out is looked for again
	a.Start()
	check(a, "leader", "")

	for _, f := range all(top, "officer", view.Query{Town: fixture.Fengqiao, Open: true}) {
		row, err := top.Views.For(top.People["officer"]).Row(f)
		if err != nil {
			t.Fatal(err)
		}
		switch f.Record.ID {
		case accusing.ID:
			t.Error("the county lists an accusation")
		case minor.ID:
			if !row.Withheld || row.Number != minor.Number || row.TypeText == "" || row.Clock == nil ||
				row.Village+row.Urgency+row.Holder+row.Title != "" ||
				row.CreatedAt != 0 {
				t.Errorf("a restricted matter: %+v", row)
			}
			if _, err := top.View(top.People["officer"], minor.ID); !errors.Is(err, errs.ErrNotFound) {
				t.Errorf("it opens: %v", err)
			}
		case urgent.ID:
			if row.Withheld || row.Village == "" {
				t.Errorf("%+v", row)
			}
		}
	}
	for _, q := range []view.Query{{Town: fixture.Fengqiao, Holder: fixture.Fengqiao}, {Open: true}, {Town: fixture.Fengqiao, Type: "01"}} {
		if slices.ContainsFunc(all(top, "officer", q), func(f lookup.Found) bool { return f.Withheld }) {
			t.Errorf("%+v tells of a restricted matter more than a figure does", q)
		}
	}
}

// TestMergedIsNotDone: a matter that was merged into another is done with that one.
func TestMergedIsNotDone(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	goesOn, again := b.NewEvent("duty", "路灯不亮"), b.NewEvent("duty", "路灯坏了")
	b.Take("duty", again, "merge_into", matter.Input{Inputs: map[string]any{"record": goesOn.ID.String(), "reason": "same_matter"}})
	done := func(want int64) {
		t.Helper()
		o := overview(b, "leader", "")
		if rows := all(b, "leader", view.Query{Town: fixture.Fengqiao, Closed: o.Day}); o.Sum.Closed != want || int64(len(rows)) != want {
			t.Errorf("%d done and %d rows, want %d", o.Sum.Closed, len(rows), want)
		}
	}
	done(0)
	b.Take("duty", b.MustRecord(goesOn.ID), "reject", matter.Input{Inputs: map[string]any{"reason": b.FirstCode("reject_reason")},
		Note: "不属实"})
	done(1)
}
