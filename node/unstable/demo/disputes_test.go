package demo

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/service"
)

func TestDisputesDifferAndNameTheirSums(t *testing.T) {
	living, err := readLivingCases()
	if err != nil {
		t.Fatal(err)
	}
	var all []dispute
	for _, c := range living {
		all = append(all, c.Dispute)
	}
	for _, pattern := range []string{"recent.csv", "ledger/*.csv"} {
		rows, err := readDisputes(pattern)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, rows...)
	}
	if len(all) < 300 {
		t.Errorf("there are only %d disputes", len(all))
	}
	seen := map[string]bool{}
	for _, d := range all {
		for _, text := range []string{d.Title, d.Facts} {
			if seen[text] || strings.Contains(text, "演示") {
				t.Errorf("%q is repeated or labelled", text)
			}
			seen[text] = true
		}
		var sums []int64
		var total int64
		for _, found := range regexp.MustCompile(`(\d+)元`).FindAllStringSubmatch(d.Terms, -1) {
			sum, err := strconv.ParseInt(found[1], 10, 64)
			if err != nil {
				t.Fatal(err)
			}
			sums, total = append(sums, sum), total+sum
		}
		if d.Agreed > d.Claimed || d.Agreed != total && !slices.Contains(sums, d.Agreed) {
			t.Errorf("%s: %d claimed and %d agreed, but the terms name %v", d.Title, d.Claimed, d.Agreed, sums)
		}
	}
}

// scannedWitness stands on the last page of an invented dossier.
const scannedWitness = "贾荣康"

func TestNoTextNamesTheWitnessOfTheScan(t *testing.T) {
	data := os.DirFS("data")
	err := fs.WalkDir(data, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(data, name)
		if strings.Contains(string(text), scannedWitness) {
			t.Errorf("%s names the witness", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestTheYearsDisputesAreFoundAndCounted(t *testing.T) {
	ctx, dir := t.Context(), filepath.Join(t.TempDir(), "box")
	end := time.Date(2025, 12, 31, 17, 0, 0, 0, zone).UnixMilli()
	if _, err := seedUntil(ctx, dir, size{place: homeTown, days: yearDays, full: true}, end, func(string) {}); err != nil {
		t.Fatal(err)
	}
	if err := node.Reindex(ctx, dir, func(int) {}); err != nil {
		t.Fatal(err)
	}
	n, err := node.New(node.Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	clerk, err := n.Box.ActAs("justice")
	if err != nil {
		t.Fatal(err)
	}
	for query, least := range map[string]int{"被狗咬伤": 3, "拖欠工资": 5, "楼上漏水": 5, "香榧树": 3, scannedWitness: 0} {
		found, err := n.Box.Search(ctx, clerk, service.SearchQuery{Text: query, Only: service.Facets{service.FacetKind: "mediation"}})
		if hits := len(found.Items); err != nil || hits < least || least == 0 && hits > 0 {
			t.Errorf("%s finds %d cases: %v", query, hits, err)
		}
	}
	for _, draft := range []struct{ kind, title, facts, fitting string }{
		{"0599", "狗咬人纠纷", "路过邻居家门口被狗咬了，打了疫苗。", "狗"},
		{"0201", "漏水纠纷", "楼上的水管漏水，泡坏了吊顶。", "漏|渗|淹"},
		{"0701", "欠薪纠纷", "老板欠了三个月工资不给。", "工资|工钱|薪"},
		{"0804", "借钱不还", "朋友借款两万元，有借条，到期不还。", "借|贷"},
	} {
		similar, err := n.Box.Similar(ctx, clerk, "mediation", object{"type": draft.kind, "title": draft.title, "facts": draft.facts}, "")
		settled := slices.DeleteFunc(similar.Cases, func(c api.SimilarCase) bool { return c.Amount == 0 || c.Terms == "" })
		if err != nil || len(settled) < 3 {
			t.Fatalf("%s has %d similar cases with sums and terms: %v", draft.title, len(settled), err)
		}
		for _, c := range settled[:3] {
			if !regexp.MustCompile(draft.fitting).MatchString(c.Row.Title) {
				t.Errorf("%s is offered for %s", c.Row.Title, draft.title)
			}
			if c.Days == 0 && strings.Contains(c.Row.Number, "调字") && c.Outcome == "达成书面协议" {
				t.Errorf("the imported case %s has lost its duration", c.Row.Title)
			}
		}
	}
	importedCasesKeepTheirDates(t, n.Box, clerk, end)
	for period, least := range map[string]int64{"2024": 70, "2025-02": 5, "2025-07": 5, "2025-11": 10, "2025": 95} {
		report, err := n.Box.Report(clerk, period)
		if err != nil {
			t.Fatal(err)
		}
		column := slices.IndexFunc(report.Columns, func(c api.ReportColumn) bool { return c.Key == "new" })
		if accepted := *report.Places.Total.Figures[column]; accepted < least {
			t.Errorf("the report of %s counts %d cases", period, accepted)
		}
	}
}

// importedCasesKeepTheirDates compares the townships' practice in disputes about contracts, which all come from the ledger.
func importedCasesKeepTheirDates(t *testing.T, box *service.Box, clerk service.Caller, end int64) {
	t.Helper()
	practice := func(since int64) (answer struct{ All struct{ Ended, Days int } }) {
		query := map[string]string{"type": "06", "since": strconv.FormatInt(since, 10)}
		if err := box.Call(t.Context(), clerk, "comparePractice", query, nil, &answer); err != nil {
			t.Fatal(err)
		}
		return answer
	}
	ever, lately := practice(0).All, practice(end-yearDays*day).All
	if ever.Days < 2 || lately.Ended == 0 || lately.Ended >= ever.Ended {
		t.Errorf("all cases give %+v, and those that ended since the founding %+v", ever, lately)
	}
}
