package view_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/internal/testkit/whole"
	"github.com/fengqiao/fengqiao/node/service"
)

// desk is a duty officer who is signed in over HTTP, at a box with open matters.
type desk struct {
	*testing.B
	box       *whole.Box
	client    *http.Client
	url, csrf string
	matters   []string
}

func succeed(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func newDesk(b *testing.B, matters int) *desk {
	dir := b.TempDir()
	succeed(b, node.Init(dir))
	n, err := node.New(node.Options{Dir: dir})
	succeed(b, err)
	server := httptest.NewServer(n.Handler())
	b.Cleanup(func() { server.Close(); succeed(b, n.Close()) })
	fixture.Found(b, whole.Of(n.Box), fixture.Township())
	account := fixture.Account("desk", "值班员", domain.RoleDutyOfficer, fixture.Fengqiao)
	account.Password = fixture.Password
	officer := fixture.Hire(b, whole.Of(n.Box), account)
	succeed(b, whole.Of(n.Box).System.People.KeepPassword(b.Context(), officer.User))
	jar, err := cookiejar.New(nil)
	succeed(b, err)
	d := &desk{B: b, box: whole.Of(n.Box), client: &http.Client{Jar: jar}, url: server.URL + "/api/v1"}
	for i := range matters {
		r, err := n.Box.Create(b.Context(), officer, "event", "", service.Input{Fields: map[string]any{"title": fmt.Sprintf("路灯不亮第%d处", i),
			"type": "01", "village": fixture.Village, "people/0/name": "张建国", "people/0/phone": fmt.Sprintf("138%08d", i)}})
		succeed(b, err)
		d.matters = append(d.matters, r.ID.String())
	}
	var session api.Session
	succeed(b, json.Unmarshal(d.ask("POST", "/session", fmt.Sprintf(`{"username":"desk","password":%q}`, fixture.Password)), &session))
	d.csrf = session.CSRF
	return d
}

func (d *desk) ask(method, path, body string) []byte {
	r, err := http.NewRequest(method, d.url+path, strings.NewReader(body))
	succeed(d.B, err)
	r.Header = http.Header{"Content-Type": {"application/json"}, "X-Csrf-Token": {d.csrf},
		"Idempotency-Key": {fmt.Sprint("key-", time.Now().UnixNano())}}
	answer, err := d.client.Do(r)
	succeed(d.B, err)
	defer answer.Body.Close()
	got, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode >= 300 {
		d.Fatalf("%s: %d %s, %v", path, answer.StatusCode, got, err)
	}
	return got
}

func (d *desk) list(words string) {
	d.ask("POST", "/lists/matters", fmt.Sprintf(`{"filter":{"q":%q},"quick":true}`, words))
}

// open makes the requests of a matter's page.
func (d *desk) open(i int) {
	path := "/records/" + d.matters[i]
	d.ask("GET", path+"/conversation", "")
	d.ask("POST", path+"/presence", "{}")
	d.ask("GET", path+"/duplicates", "")
}

// trace switches the audit of openings and searches on or off. The product must export no such switch,
// and a test file inside the package would have Go compile every feature a second time.
func trace(b *view.Views, on bool) {
	*(*bool)(reflect.ValueOf(b).Elem().FieldByName("untraced").Addr().UnsafePointer()) = !on
}

// BenchmarkAuditCost loads each page with and without the audit by turns, so that a busy machine slows both alike.
// It reports the medians of a fixed number of rounds.
func BenchmarkAuditCost(b *testing.B) {
	const rounds = 300
	d := newDesk(b, rounds)
	for _, page := range []struct {
		name    string
		entries uint64
		load    func(i int)
	}{
		{"list", 0, func(int) { d.list("") }},
		{"search again", 1, func(int) { d.list("张建国") }},
		{"new search", rounds, func(i int) { d.list(fmt.Sprintf("138%08d", i)) }},
		{"matter first", rounds, d.open},
		{"matter again", 0, d.open},
	} {
		b.Run(page.name, func(b *testing.B) {
			d.B = b
			took, before := map[bool][]float64{}, d.box.Ledger.Storage.Audit.Head().Seq
			for i := range rounds {
				for _, traced := range []bool{i%2 == 0, i%2 != 0} {
					trace(d.box.Views.For(service.Caller{}).Box, traced)
					began := time.Now()
					page.load(i)
					took[traced] = append(took[traced], time.Since(began).Seconds()*1000)
					d.box.Ledger.Storage.Audit.Head() // This waits for the entry's sync, which must not slow the other variant.
				}
			}
			if written := d.box.Ledger.Storage.Audit.Head().Seq - before; written < page.entries {
				b.Fatalf("%d entries were written, want %d", written, page.entries)
			}
			with, without := slices.Sorted(slices.Values(took[true]))[rounds/2], slices.Sorted(slices.Values(took[false]))[rounds/2]
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(without, "ms-without")
			b.ReportMetric(with, "ms-with")
			b.ReportMetric(100*(with/without-1), "%")
		})
	}
}
