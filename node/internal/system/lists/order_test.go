package lists_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// standInOrder checks that the items have all the wanted names, in that order. Other items may stand between them.
func standInOrder[T any](t *testing.T, where string, items []T, name func(T) string, want []string) {
	t.Helper()
	var got []string
	for _, item := range items {
		if slices.Contains(want, name(item)) {
			got = append(got, name(item))
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s: %v, want %v", where, got, want)
	}
}

func listedInOrder(t *testing.T, b *apptest.Box, want []string) {
	t.Helper()
	standInOrder(t, "organisations of "+b.Ledger.Organisation(), b.Features.MasterData.Organisations().Items,
		func(o api.Organisation) string { return o.Name }, want)
}

func exportedInOrder(t *testing.T, b *apptest.Box, list string, want []string) {
	t.Helper()
	table, err := b.System.Lists.Export(t.Context(), list)
	fixture.Must(t, err)
	standInOrder(t, "export", table.Rows, func(row []sheet.Cell) string { return row[1].Text }, want)
}

// importVillages brings a list of divisions with villages of 枫桥镇, each given as the end of its code and its name.
func importVillages(t *testing.T, b *apptest.Box, villages ...string) {
	t.Helper()
	table := "代码,名称\n" + fixture.Fengqiao + strings.Join(villages, "\n"+fixture.Fengqiao) + "\n" + fixture.Fengqiao + ",枫桥镇\n"
	rows, err := lists.ParseDivisions("区划.csv", []byte(table))
	fixture.Must(t, err)
	_, err = b.ImportDivisions(t.Context(), rows)
	fixture.Must(t, err)
}

func TestStationsKeepTheOrderOfTheirRows(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	names := []string{"综治办", "派出所", "应急管理站", "城建办", "卫生院", "便民服务中心"}
	table := "名称,上级,电话\n"
	for i, name := range names {
		table += fmt.Sprintf("%s,枫桥镇,0575-8703000%d\n", name, i)
	}
	bring(b, b.Admin(domain.RoleSystemAdmin), lists.ListStations, "站所.csv", table)
	_, err := b.CreateOrganisation(t.Context(), b.Admin(domain.RoleSystemAdmin),
		api.OrganisationInput{Name: "财政所", Level: domain.LevelStation, Parent: fixture.Fengqiao, Phone: "0575-87030009"})
	fixture.Must(t, err)
	names = append(names, "财政所")

	type line struct{ Name string }
	for range 2 {
		listedInOrder(t, b, names)
		book := apptest.Call[struct{ Items []line }](b, "duty", "getPhonebook", "", nil)
		standInOrder(t, "phonebook", book.Items, func(l line) string { return l.Name }, names)
		exportedInOrder(t, b, lists.ListStations, names)
		b.Stop()
		b.Start()
	}
}

func TestVillagesKeepTheOrderOfTheirRows(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	importVillages(t, b, "253,杜黄新村", "251,乐山村", "252,栎桥村")
	names := []string{"枫源村", "杜黄新村", "乐山村", "栎桥村"}
	listedInOrder(t, b, names)
	exportedInOrder(t, b, lists.ListDivisions, names)
	month, err := b.Features.Reports.Report(b.People["leader"], report.MonthOf(b.Time.Millis()).String())
	fixture.Must(t, err)
	standInOrder(t, "report", month.Places.Rows, func(row api.ReportRow) string { return row.Title }, names)
	page := apptest.Call[struct {
		Places []struct{ Open struct{ Title string } }
	}](b, "leader", "getLeaderPage", "", nil)
	standInOrder(t, "leader's page", page.Places, func(p struct{ Open struct{ Title string } }) string { return p.Open.Title }, names)
}

func TestVillagesFromTheCountyKeepTheOrderOfTheirRows(t *testing.T) {
	t.Parallel()
	c, county, fengqiao, diankou := apptest.NewCounty(t)
	c.RaiseLevel()
	importVillages(t, county, "253,杜黄村", "251,乐山村", "252,栎桥村")
	importVillages(t, county, "250,先进村", "253,杜黄新村") // before the township has heard of the first list
	c.Heal()
	fengqiao.Advance(time.Minute)
	c.RunUntilIdle()
	c.Heal()
	for _, b := range []*apptest.Box{county, fengqiao, diankou} {
		listedInOrder(t, b, []string{"杜黄新村", "乐山村", "栎桥村", "先进村"})
	}
}
