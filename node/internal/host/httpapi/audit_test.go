package httpapi_test

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
)

func TestReadingLeavesATrace(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{{"searches", doorway.auditedSearches}, {"files", doorway.auditedFiles},
		{"refusals", doorway.auditedRefusals}})
}

// traces returns the actions that a person's requests add to the audit.
func (d doorway) traces(who string, requests func(*client)) string {
	d.Helper()
	log, actions := assembly.Of(d.node.Box).Ledger.Storage.Audit, []string{}
	before := log.Head().Seq
	requests(d.clients[who])
	err := log.Each(d.Context(), audit.Filter{After: before, Actor: d.clients[who].user}, func(e audit.Entry) error {
		actions = append(actions, strings.TrimSpace(e.Action+" "+e.Details["paper"]+e.Details["guard"]))
		return nil
	})
	if err != nil {
		d.Fatal(err)
	}
	return strings.Join(actions, ", ")
}

func (d doorway) leaves(want, who string, status int, method, path string, body any) {
	d.Helper()
	if got := d.traces(who, func(c *client) { c.want(status, method, path, body, nil) }); got != want {
		d.Errorf("%s %s %v leaves %q, want %q", method, path, body, got, want)
	}
}

func (d doorway) auditedSearches() {
	const name, phone, idcard = "欧阳秋实", "13800004321", "11010519491231002X"
	list := func(q string) values { return values{"filter": values{"q": q}} }
	d.leaves("", duty, 200, "POST", "/lists/matters", list(""))
	d.leaves("search_words", duty, 200, "POST", "/lists/matters", list(name))
	d.leaves("", duty, 200, "POST", "/search", values{"q": name}) // The entry before stands for it.
	d.leaves("search_phone", leader, 200, "POST", "/search", values{"q": "138 0000 4321"})
	d.leaves("search_idcard", duty, 200, "GET", "/search?q="+strings.ToLower(idcard), nil)
	d.leaves("search_form", duty, 200, "POST", "/similar", values{"kind": "event", "fields": values{"reporter_phone": phone}})
	d.later(11 * time.Minute)
	d.leaves("search_words", duty, 200, "POST", "/lists/matters", list(name))

	for sought, want := range map[string]int{name: 2, phone: 2, idcard: 1, "13800004322": 0} {
		var page api.AuditPage
		d.clients[auditor].want(200, "POST", "/audit/search", values{"sought": sought}, &page)
		if got := slices.DeleteFunc(page.Items, func(e api.AuditEntry) bool { return e.Action == "audit_search" }); len(got) != want {
			d.Errorf("the searches for %s are %+v, want %d", sought, got, want)
		}
	}
	d.leaves("audit_search", auditor, 200, "POST", "/audit/search", values{"sought": "另一人"})
	d.leaves("", auditor, 422, "POST", "/audit/search", values{"sought": "两个 名字"})
	d.leaves("", auditor, 404, "POST", "/audit/search", values{"box": "../journal"})

	files, err := filepath.Glob(filepath.Join(assembly.Of(d.node.Box).Ledger.Opts.Dir, "audit", "*.log"))
	if err != nil || len(files) != 1 {
		d.Fatal(files, err)
	}
	stored, err := os.ReadFile(files[0])
	for _, value := range []string{name, phone, "138 0000", idcard[:17]} {
		if err != nil || bytes.Contains(stored, []byte(value)) {
			d.Errorf("the log has %s: %v", value, err)
		}
	}
}

func (d doorway) auditedFiles() {
	month, dispute := d.now().Format("2006-01"), d.mediation()
	d.leaves("export", duty, 200, "POST", "/lists/export", values{"query": values{"filter": values{}}, "title": "清单"})
	d.leaves("export monthly_report", leader, 200, "GET", "/reports/"+month+"/sheet", nil)
	d.leaves("print monthly_report", leader, 200, "GET", "/reports/"+month+"/paper", nil)
	d.leaves("export audit", auditor, 200, "POST", "/audit/export", values{"query": values{}, "writes": true})
	for range 2 {
		got := d.traces(justice, func(c *client) { c.want(200, "GET", "/dossiers/"+dispute, nil, nil) })
		if !strings.Contains(got, "print dossier") {
			d.Errorf("a dossier leaves %q", got)
		}
	}

	_, file := d.clients[auditor].do("POST", "/audit/export", values{"query": values{"action": "print", "actor": d.clients[justice].user}})
	book, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		d.Fatal(err)
	}
	cells, err := fs.ReadFile(book, "xl/worksheets/sheet1.xml")
	if err != nil || bytes.Count(cells, []byte("《卷宗》")) != 2 || bytes.Contains(cells, []byte("月报")) {
		d.Errorf("the workbook has %s, %v", cells, err)
	}
}

func (d doorway) auditedRefusals() {
	id := d.create(duty, "event", values{"title": "路灯不亮", "type": "01", "village": village})
	d.leaves("refused hidden", "cadre2", 404, "GET", "/records/"+id, nil)
	d.leaves("refused rights", duty, 403, "GET", "/audit", nil)
	d.leaves("", duty, 422, "POST", "/records", values{"kind": "event", "fields": values{"type": "none"}})
	got := d.traces(duty, func(c *client) {
		c.with("POST", "/search", values{"q": "路灯"}, map[string]string{"X-CSRF-Token": "wrong"})
	})
	if got != "refused forged" {
		d.Errorf("a wrong token leaves %q", got)
	}
	got = d.traces(member, func(c *client) {
		for range 25 {
			c.refused(403, "forbidden", "GET", "/audit", nil)
		}
	})
	if want := strings.Repeat("refused rights, ", 20) + "refused_often"; got != want {
		d.Errorf("25 refusals leave %q", got)
	}
}
