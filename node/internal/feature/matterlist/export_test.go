package matterlist_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/feature/matterlist"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// export returns a workbook's name and the XML of its sheet.
func export(b *apptest.Box, who string, in matterlist.ListExportInput) (name, cells string) {
	b.T.Helper()
	file := apptest.Call[route.File](b, who, "exportList", "", in)
	return file.Name, sheetOf(b, file)
}

func sheetOf(b *apptest.Box, file route.File) string {
	b.T.Helper()
	book, err := zip.NewReader(bytes.NewReader(file.Body), int64(len(file.Body)))
	if err != nil {
		b.T.Fatal(err)
	}
	part, err := book.Open("xl/worksheets/sheet1.xml")
	if err != nil {
		b.T.Fatal(err)
	}
	text, err := io.ReadAll(part)
	if err != nil {
		b.T.Fatal(err)
	}
	return string(text)
}

func exports(b *apptest.Box) []audit.Entry {
	b.T.Helper()
	entries, err := b.Ledger.Storage.Audit.Read(audit.Filter{Action: "export"})
	if err != nil {
		b.T.Fatal(err)
	}
	return entries
}

func TestExportIsMaskedAndAudited(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.NewEvent("duty", "张建国来电 13800001234 反映路灯")
	b.NewEvent("duty", `=HYPERLINK("x")`)
	b.MustCreate("duty", "event", "", map[string]any{"title": "孩子辍学", "type": "01", "village": fixture.Village, "restricted": "minor",
		"reporter_name": "李秀英", "assigned": []string{b.UserID("duty")}})

	name, cells := export(b, "duty", matterlist.ListExportInput{Title: "在办/事项\r\n清单"})
	if name != "在办-事项--清单-20260302.xlsx" {
		t.Errorf("the file is named %q", name)
	}
	for _, want := range []string{"来电", "反映路灯", "民生服务（限制知悉）", "共 3 条", "HYPERLINK"} {
		if !strings.Contains(cells, want) {
			t.Errorf("the sheet lacks %q", want)
		}
	}
	for _, secret := range []string{"张建国", "13800001234", "138*", "孩子辍学", "李*", "<f>", ">=HYPERLINK"} {
		if strings.Contains(cells, secret) {
			t.Errorf("the sheet has %q", secret)
		}
	}
	if n := strings.Count(cells, "枫源村"); n != 2 {
		t.Errorf("the village stands %d times, though one of three matters is restricted", n)
	}
	if log := exports(b); len(log) != 1 || log[0].Actor != b.UserID("duty") || log[0].Details["rows"] != "3" {
		t.Errorf("the audit has %+v", log)
	}
	if _, cells := export(b, "mediator", matterlist.ListExportInput{Title: "清单"}); !strings.Contains(cells, "共 0 条") {
		t.Error("a mediator exports matters that are not theirs")
	}
}

func TestExportRefusesAListThatIsTooLong(t *testing.T) {
	b := apptest.New(t)
	for i := range 3 {
		b.NewEvent("duty", fmt.Sprint("路灯", i))
	}
	matterlist.LimitLists(t, 2, 100)
	b.ExpectRefusal("too_many", "duty", "exportList", "", matterlist.ListExportInput{Title: "清单"})
	if log := exports(b); len(log) > 0 {
		t.Errorf("a refused export is in the audit: %+v", log)
	}
	chosen := list(b, "duty", matterlist.ListQuery{}).IDs[:1]
	_, cells := export(b, "duty", matterlist.ListExportInput{Title: "清单", IDs: chosen})
	if strings.Count(cells, "路灯") != 2 { // The title is also the topic. Without a wording there is no complaint.
		t.Errorf("one selected row gives %s", cells)
	}
}

func TestExportOfGivenMattersKeepsTheirOrderAndTheCallersRights(t *testing.T) {
	b := apptest.New(t)
	for i := range 3 {
		b.NewEvent("duty", fmt.Sprint("路灯", i))
	}
	given := matterlist.ListExportInput{Title: "清单", IDs: list(b, "duty", matterlist.ListQuery{Sort: "title"}).IDs}
	matterlist.LimitLists(t, 2, 100)
	_, cells := export(b, "duty", given)
	if first, last := strings.Index(cells, "路灯0"), strings.Index(cells, "路灯2"); first < 0 || last < first {
		t.Errorf("three given matters give %s", cells)
	}
	if _, cells := export(b, "mediator", given); !strings.Contains(cells, "共 0 条") {
		t.Error("a mediator exports matters that are not theirs")
	}
}

func TestExportHasTheWordingOfAWithheldReport(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const said = "我是枫溪路18号的赵秀英，楼下太吵"
	r, err := b.TakeIn(b.Ledger.SystemCaller(b.Organisation()), map[string]any{"title": said, "content": said, "type": "01",
		"village": fixture.Village, "reporter_name": "赵女士"})
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", b.Take("duty", r, "accept", matter.Input{}), "dispatch",
		matter.Input{Inputs: map[string]any{"to": fixture.Village}, Wording: "棋牌室噪音\n请晚上去看"})
	if _, cells := export(b, "duty", matterlist.ListExportInput{Title: "清单"}); strings.Contains(cells, "赵秀英") ||
		!strings.Contains(cells, "棋牌室噪音") {
		t.Errorf("the sheet has %s", cells)
	}
}

func TestComplaintInTheLedgerIsTheWholeWording(t *testing.T) {
	b := apptest.New(t)
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "路灯不亮", "type": "01", "source": "phone", "content": "我家门口黑"})
	b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}, Wording: "老桥路灯不亮\n东头三盏，已有三天"})
	_, cells := export(b, "duty", matterlist.ListExportInput{Title: "清单"})
	if strings.Count(cells, "东头三盏") != 1 || strings.Contains(cells, "我家门口") {
		t.Errorf("the ledger has %s", cells)
	}
}
