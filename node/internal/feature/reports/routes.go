package reports

import (
	"bytes"
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
)

const (
	get  = http.MethodGet
	post = http.MethodPost
)

// forReaders: the figures of a centre are read by whoever answers for them.
func forReaders(r route.Route) route.Route {
	r.Permission, r.Status = "reports", http.StatusOK
	r.Who = []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}
	return r
}

// withJustice also admits the justice office, which guides mediation. It reads the report and changes nothing.
func withJustice(r route.Route) route.Route {
	r = forReaders(r)
	r.Who = append(r.Who, domain.RoleJusticeOfficer)
	return r
}

// figures name what a figure of the report counts.
var figures = []route.Param{
	{Name: "table", Kind: route.Text, Max: 16, Required: true,
		Enum: []string{"places", "types", "statistics", "sources", "hours", "spots"}},
	{Name: "row", Kind: route.Text, Max: 32},
	{Name: "column", Kind: route.Text, Max: 32, Required: true},
}

func (b *Reports) routes() []route.Route {
	return []route.Route{
		route.New(withJustice(route.Route{Method: get, Path: "/reports", ID: "listReports",
			Summary: "Periods that have a report"}), b.list),
		route.New(withJustice(route.Route{Method: get, Path: "/reports/:month", ID: "getReport",
			Summary: "The tables and analysis of a period (2026-11, 2026-Q4, 2026-H2 or 2026), as signed or as counted now"}), b.month),
		route.New(withJustice(route.Route{Method: get, Path: "/reports/:month/cases", ID: "listReportCases", Query: figures,
			Summary: "The cases that a figure counts, at most 200"}), b.cases),
		route.New(forReaders(route.Route{Method: post, Path: "/reports/:month", ID: "beginReport", Repeat: route.Harmless,
			Summary: "Begin the report of a period that is over and has none"}), b.begin),
		route.New(forReaders(route.Route{Method: post, Path: "/reports/:month/sign", ID: "signReport", Repeat: route.Operation,
			Summary: "Freeze the figures and sign"}), b.sign),
		route.New(forReaders(route.Route{Method: post, Path: "/reports/:month/public", ID: "announceReport", Repeat: route.Answer,
			Summary: "Draft what the public shall read of a signed month, for somebody else to approve"}), b.announce),
		b.app.Audit.Audited("monthly_report",
			route.New(withJustice(route.Route{Method: get, Path: "/reports/:month/paper", ID: "getReportPaper", Answers: "text/html",
				Summary: "The report to print on A4"}), b.paper)),
		b.app.Audit.Audited("monthly_report",
			route.New(withJustice(route.Route{Method: get, Path: "/reports/:month/docx", ID: "getReportFile", Answers: route.MediaWord,
				Summary: "The same as a word-processing document"}), b.word)),
		b.app.Audit.Audited("monthly_report",
			route.New(withJustice(route.Route{Method: get, Path: "/reports/:month/sheet", ID: "getReportSheet", Answers: route.MediaExcel,
				Summary: "Its tables as a workbook"}), b.workbook)),
	}
}

func (b *Reports) list(c *route.Call, _ route.None) (api.ReportList, error) {
	return b.Reports(c.Context, c.Caller)
}

func (b *Reports) month(c *route.Call, _ route.None) (api.Report, error) {
	return b.Report(c.Caller, c.Param("month"))
}

func (b *Reports) cases(c *route.Call, _ route.None) (api.RecordPage, error) {
	return b.ReportCases(c.Caller, c.Param("month"), c.Query("table"), c.Query("row"), c.Query("column"))
}

func (b *Reports) begin(c *route.Call, _ route.None) (api.Report, error) {
	return b.BeginReport(c.Context, c.Caller, c.Param("month"))
}

func (b *Reports) sign(c *route.Call, in api.ReportSign) (api.Report, error) {
	return b.SignReport(c.Context, c.Caller, c.Param("month"), in.Version)
}

func (b *Reports) paper(c *route.Call, _ route.None) (f route.File, err error) {
	f.Body, err = b.ReportPaper(c.Caller, c.Param("month"))
	return f, err
}

func (b *Reports) word(c *route.Call, _ route.None) (f route.File, err error) {
	title, file, err := b.ReportFile(c.Caller, c.Param("month"))
	return route.File{Name: title + ".docx", Body: file}, err
}

func (b *Reports) workbook(c *route.Call, _ route.None) (route.File, error) {
	var book bytes.Buffer
	err := b.ReportSheet(&book, c.Caller, c.Param("month"))
	name := c.Param("month") + "月报表.xlsx"
	if period, _ := report.ParsePeriod(c.Param("month")); period.Months() > 1 {
		name = period.Title() + "报表.xlsx"
	}
	return route.File{Name: name, Body: book.Bytes()}, err
}
