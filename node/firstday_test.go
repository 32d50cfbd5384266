package node_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

func importRows(t *testing.T, b *countyBox, dry bool, rows ...string) api.DivisionCounts {
	t.Helper()
	caller := b.Box.Technician()
	caller.Lang = "en"
	table := "code,name,level,parent\n" + strings.Join(rows, "\n")
	counts, err := b.Box.System.Lists.ReadDivisionList(t.Context(), caller, "d.csv", []byte(table), lists.DivisionReading{Dry: dry})
	if err != nil {
		t.Fatal(err)
	}
	return counts
}

func villageRow(code, name string) string { return code + "," + name + ",village," + code[:9] }

func awaitName(t *testing.T, b *countyBox, code, name string) {
	t.Helper()
	until(t, code+" is not called "+name+" at "+b.Box.Organisation(), func() bool { return b.Box.Lookup.NameOf(code) == name })
}

// The county's list adds to a township that joins, and changes one that is inside. A township imports only its own villages.
//
//test:long
func TestDivisionsInACounty(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	const brought, listed, added, late, neighbours = townA + "001", townA + "201", townA + "202", townA + "203", townB + "201"
	ownName := town.Box.Lookup.NameOf(brought)
	importRows(t, county, false, villageRow(brought, "旧名村"), villageRow(listed, "先进村"))
	federate(t, county, town)
	awaitName(t, town, listed, "先进村")
	converge(t, time.Minute, county, town)
	if got := town.Box.Lookup.NameOf(brought); got != ownName {
		t.Errorf("joining renamed the township's own village to %s", got)
	}

	townships := []string{"330681116,同山镇,township,330681", townA + ",枫桥镇,township,330681", townB + ",店口镇,township,330681"}
	rows := slices.Concat(townships, []string{villageRow(added, "洄村"), villageRow(neighbours, "湖西村"), villageRow(listed, "先进村")})
	for _, dry := range []bool{true, false} {
		n := importRows(t, town, dry, rows...)
		if n.New != 1 || n.Same != 3 || n.Skipped != 2 || len(n.Notes) != 1 || !strings.Contains(n.Notes[0], "同山镇、湖西村") {
			t.Errorf("at the township, dry %v: %+v", dry, n)
		}
	}
	awaitName(t, county, added, "洄村")

	town.line.set(true)
	rows = slices.Concat(townships, []string{villageRow("330681116201", "唐仁村"), villageRow(listed, "先进新村"), villageRow(late, "杜黄新村")})
	if n := importRows(t, county, false, rows...); n.New != 3 || n.Changed != 1 || n.Sent != 3 || n.Skipped != 0 {
		t.Errorf("at the county: %+v", n)
	}
	town.line.set(false)
	awaitName(t, county, listed, "先进新村")
	awaitName(t, county, late, "杜黄新村")
	awaitName(t, town, "330681116", "同山镇")
	if n := importRows(t, county, false, rows...); n.Same != len(rows) {
		t.Errorf("the same list again: %+v", n)
	}

	importRows(t, town, false, villageRow(listed, "更正村"))
	importRows(t, county, false, villageRow(late, "杜黄村")) // The township goes through the whole list again.
	awaitName(t, county, late, "杜黄村")
	converge(t, time.Minute, county, town)
	if got := county.Box.Lookup.NameOf(listed); got != "更正村" {
		t.Errorf("the township's correction became %s", got)
	}
	refused(t, "not_listed", second(county.County().Token("330681999", time.Hour)))
}

func TestNewBoxIsNotSetUpForACountyBelowTheBaseline(t *testing.T) {
	t.Parallel()
	county, town := newCountyBoxAt(t, countyCode, 4), &countyBox{dir: t.TempDir()}
	federate(t, county)
	token, err := county.County().Token(townA, time.Hour)
	succeed(t, errors.Join(err, node.Init(town.dir)))
	town.start(t)
	t.Cleanup(func() { town.stop(t) })
	_, err = town.County().(tokenTrier).TryToken(t.Context(), api.SetupToken{Code: town.Box.SetupCode(), Token: token.Token})
	refused(t, "older_county", err)
}

// A box that was never set up needs only its token, whichever rules the county has in force.
//
//test:long
func TestTownshipJoinsWithATokenAlone(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{envelope.BaselineLevel, envelope.Level} {
		ctx, county := t.Context(), newCountyBoxAt(t, countyCode, level)
		if err := county.Box.Features.Calendar.AdoptHolidays(ctx, county.Box.Technician()); err != nil {
			t.Fatal(err)
		}
		federate(t, county)
		until(t, "the county does not know its seat", func() bool { return county.Box.Ledger.Policy.Load().Members != nil })
		sent := importRows(t, county, false, villageRow(townA+"201", "先进村"))
		if sent.Sent != 1 {
			t.Errorf("level %d: %+v", level, sent)
		}
		token, err := county.County().Token(townA, time.Hour)
		town := &countyBox{dir: t.TempDir()}
		if err := errors.Join(err, node.Init(town.dir)); err != nil {
			t.Fatal(err)
		}
		town.start(t)
		t.Cleanup(func() { town.stop(t) })
		code, wizard := town.Box.SetupCode(), town.County().(tokenTrier)
		if _, err := wizard.TryToken(ctx, api.SetupToken{Code: "WRONG", Token: token.Token}); !errors.Is(err, service.ErrSetupCode) {
			t.Errorf("without the setup code: %v", err)
		}
		invited, err := wizard.TryToken(ctx, api.SetupToken{Code: code, Token: token.Token})
		if err != nil || invited != (api.SetupInvitation{Organisation: townA, OlderCounty: level < envelope.Level}) {
			t.Fatalf("level %d: %+v %v", level, invited, err)
		}
		in := api.SetupInput{
			Code: code, Organisation: townA, Name: townA, OlderCounty: invited.OlderCounty, Joining: true, TimeChecked: true, TimeSource: "own",
		}
		for _, role := range domain.AdminRoles() {
			in.Admins = append(in.Admins, api.SetupAdmin{Role: role, Username: role, Name: "管理员", Password: fixture.Password})
		}
		if _, err := town.Box.FoundFrom(ctx, in); err != nil {
			t.Fatal(err)
		}
		if err := town.County().Join(ctx, token.Token, "", nil); err != nil {
			t.Fatal(err)
		}
		awaitName(t, town, townA, "枫桥镇")
		awaitName(t, town, townA+"201", "先进村")
		until(t, "the township lacks the county's holidays", func() bool { return len(town.Box.Features.Calendar.CalendarYears().Items) >= 2 })
		own := `{"year":2026,"papers":[],"days":[{"name":"三月三","date":"2026-04-20","isOffDay":true}]}`
		refused(t, "calendar_elsewhere", town.Box.ImportCalendar(ctx, town.Box.Technician(), []byte(own)))
		refused(t, "calendar_elsewhere", town.Box.Features.Calendar.AdoptHolidays(ctx, town.Box.Technician()))
	}
}

type tokenTrier interface {
	TryToken(context.Context, api.SetupToken) (api.SetupInvitation, error)
}

// A calendar that the county imports moves the due times in a township's lists too.
//
//test:long
func TestCountysCalendarIsFollowed(t *testing.T) {
	t.Parallel()
	ctx, county, town := t.Context(), newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	event := town.report(t, "路灯不亮")
	if _, err := town.Box.Step(ctx, town.duty, event.ID, "accept", "", service.Input{}); err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, county, town)
	for year, days := range daysOffFromToday() {
		file := fmt.Sprintf(`{"year":%d,"papers":[],"days":[%s]}`, year, strings.Join(days, ","))
		if err := county.Box.ImportCalendar(ctx, county.Box.Technician(), []byte(file)); err != nil {
			t.Fatal(err)
		}
	}
	converge(t, time.Minute, county, town)
	until(t, "the township's lists keep the old due times", func() bool {
		report, err := town.Box.Check(ctx, service.CheckOptions{})
		return err == nil && len(report.Problems) == 0
	})
}

//test:long
func TestUpgradedCountyBringsNewHolidaysToItsTownships(t *testing.T) {
	t.Parallel()
	county, town := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, town)
	converge(t, time.Minute, county, town)
	for _, b := range []*countyBox{town, county} {
		if years := b.Box.Features.Calendar.CalendarYears().Items; len(years) > 0 {
			t.Fatalf("before the county's upgrade there are holidays: %+v", years)
		}
		asEarlierRelease := b.Box.Ledger.ID.SetExtra(map[string]string{"holidays_until": ""})
		if err := errors.Join(asEarlierRelease, b.Box.Ledger.Added.Jobs.RunNow(t.Context(), "calendar.extend")); err != nil {
			t.Fatal(err)
		}
		converge(t, time.Minute, county, town)
	}
	if years := town.Box.Features.Calendar.CalendarYears().Items; len(years) == 0 || years[0].Year != 2027 {
		t.Errorf("the township has %+v", years)
	}
}

// daysOffFromToday returns a month of holidays as days of calendar files, by year.
func daysOffFromToday() map[int][]string {
	years := map[int][]string{}
	for n := range 30 {
		day := time.Now().AddDate(0, 0, n-1)
		years[day.Year()] = append(years[day.Year()], `{"name":"假","date":"`+day.Format(time.DateOnly)+`","isOffDay":true}`)
	}
	return years
}
