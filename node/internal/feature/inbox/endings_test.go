package inbox_test

import (
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/certs"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func dayOf(b *apptest.Box, date string) time.Time {
	at, err := time.ParseInLocation(time.DateOnly, date, records.Local)
	if err != nil {
		b.T.Fatal(err)
	}
	return at
}

// expectEnding checks the tag and the page of a person's rows about a thing on a day. "" means that there is none.
func expectEnding(b *apptest.Box, date, who, thing, want string) {
	b.T.Helper()
	b.Time.Add(dayOf(b, date).Sub(time.UnixMilli(b.Time.Millis())))
	got, list := "", read(b, who, "")
	for _, g := range list.Groups {
		for _, row := range g.Rows {
			if strings.Contains(row.Title, thing) {
				got += row.Tag + " " + row.Page + map[bool]string{true: " pinned"}[row.Pinned]
			}
		}
	}
	if got != want || len(list.Problems) > 0 {
		b.T.Errorf("%s on %s: %q, want %q; problems: %v", who, date, got, want, list.Problems)
	}
}

func withAdmin(t *testing.T) *apptest.Box {
	b := apptest.New(t)
	b.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	return b
}

func TestTheCalendarRunsOut(t *testing.T) {
	t.Parallel()
	b := withAdmin(t)
	enter := func(year string) {
		file := `{"year":` + year + `,"days":[{"date":"` + year + `-01-01","isOffDay":true}]}`
		if err := b.ImportCalendar(t.Context(), b.People["admin"], []byte(file)); err != nil {
			t.Fatal(err)
		}
	}
	enter("2026")
	expectEnding(b, "2026-11-30", "admin", "工作日历", "")
	expectEnding(b, "2026-12-01", "admin", "工作日历将于 2026-12-31", "即将到期 admin/calendar?year=2027")
	expectEnding(b, "2026-12-01", "leader", "工作日历", "即将到期 admin/health")
	expectEnding(b, "2026-12-01", "duty", "工作日历", "")
	expectEnding(b, "2027-01-01", "leader", "工作日历", "已到期 admin/health pinned")
	expectEnding(b, "2027-02-02", "leader", "工作日历", "已到期 admin/health")
	enter("2027")
	expectEnding(b, "2027-02-02", "admin", "工作日历", "")
}

func TestKeysAndCertificatesRunOut(t *testing.T) {
	t.Parallel()
	b := withAdmin(t)
	b.System.Upkeep.ConnectLineCertificate(func() time.Time { return dayOf(b, "2026-06-01") })
	apptest.Call[map[string]any](b, "admin", "createSystem", "", map[string]any{"name": "县平台", "may": []string{"calendars"},
		"pace": 600, "until": "2026-05-31"})
	expectEnding(b, "2026-04-30", "admin", "2026-05-31", "")
	expectEnding(b, "2026-05-01", "admin", "联网证书", "即将到期 admin/county")
	expectEnding(b, "2026-05-31", "admin", "密钥", "即将到期 admin/systems")
	expectEnding(b, "2026-06-01", "leader", "密钥", "已到期 admin/health pinned")
}

func TestTheRootRunsOut(t *testing.T) {
	t.Parallel()
	b := withAdmin(t)
	root, err := certs.Open(t.TempDir(), []string{"127.0.0.1"})
	if err != nil {
		t.Fatal(err)
	}
	b.System.Upkeep.ConnectAuthority(root)
	day := func(after int) string { return root.State().Ends.AddDate(0, 0, after).Format(time.DateOnly) }
	expectEnding(b, day(-33), "admin", "根证书", "")
	expectEnding(b, day(-29), "admin", "根证书", "即将到期 admin/health")
	expectEnding(b, day(2), "leader", "根证书", "已到期 admin/health pinned")
}

func TestATermRunsOut(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r := b.MustCreate("duty", "committee", "add", map[string]any{"title": "枫源调委会", "type": "town", "office": fixture.Committee,
		"contact": "张三", "phone": "13800000000", "until": "2026-05-31"})
	expectEnding(b, "2026-04-30", "duty", "枫源调委会", "")
	expectEnding(b, "2026-05-01", "duty", "枫源调委会", "即将到期 r/"+r.ID.String())
	expectEnding(b, "2026-05-01", "leader", "枫源调委会", "即将到期 r/"+r.ID.String())
	expectEnding(b, "2026-05-01", "grid", "枫源调委会", "")
	expectEnding(b, "2026-06-01", "duty", "枫源调委会", "已到期 r/"+r.ID.String()+" pinned")
	b.Take("duty", r, "amend", matter.Input{Fields: map[string]any{"until": "2029-05-31"}})
	expectEnding(b, "2026-06-01", "duty", "枫源调委会", "")
}

func TestTheRosterRunsOutWithoutNagging(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	plan := func(date string) {
		start := dayOf(b, date).Add(8 * time.Hour).UnixMilli()
		b.MustCreate("duty", records.KindShift, "", map[string]any{"date": date, "slot": "day", "start": start,
			"end": start + 9*records.HourMilli, "leader": b.UserID("leader"), "assigned": []string{b.UserID("duty")}})
	}
	expectDone := func(want bool) {
		t.Helper()
		list, err := b.Checklist(api.County{}, "zh")
		done := false
		for _, item := range list.Items {
			done = done || item.ID == "roster" && item.Done
		}
		if err != nil || done != want {
			t.Errorf("the checklist says done: %v; %v", done, err)
		}
	}
	plan("2026-03-31")
	expectEnding(b, "2026-03-23", "duty", "值班表", "")
	expectEnding(b, "2026-03-25", "duty", "值班表", "即将到期 duty/roster")
	expectDone(true)
	expectEnding(b, "2026-04-01", "leader", "值班表", "已到期 duty/roster pinned")
	expectDone(false)
	plan("2026-06-30")
	expectEnding(b, "2026-05-29", "duty", "值班表", "")
	expectEnding(b, "2026-05-31", "duty", "值班表", "即将到期 duty/roster")
}
