package window

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// tab is a browser that keeps cookies, with the page that it shows.
type tab struct {
	t      *testing.T
	d      *desk
	client *http.Client
	last   *http.Request
	status int
	page   string
}

func (d *desk) tab(t *testing.T, path string) *tab {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	b := &tab{t: t, d: d, client: &http.Client{Jar: jar}}
	b.show(b.client.Get(d.url + path))
	return b
}

func (b *tab) show(r *http.Response, err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
	page, err := io.ReadAll(r.Body)
	if err = errors.Join(err, r.Body.Close()); err != nil {
		b.t.Fatal(err)
	}
	if b.last, b.status, b.page = r.Request, r.StatusCode, string(page); b.last.Method != http.MethodGet {
		b.t.Fatalf("a reload would send the form again: %s", b.page)
	}
}

// submit sends pairs of names and values with the page's ticket.
func (b *tab) submit(path string, pairs ...string) {
	b.t.Helper()
	if ticket := ticketIn.FindStringSubmatch(b.page); ticket != nil {
		pairs = append(pairs, "form", ticket[1])
	}
	b.d.fillIn()
	b.show(b.client.Post(b.d.url+path, "multipart/form-data; boundary=b", bytes.NewReader(formBody(pairs...))))
}

func (b *tab) reload() {
	b.t.Helper()
	b.show(b.client.Get(b.last.URL.String()))
}

func (b *tab) expect(has string, lacks ...string) {
	b.t.Helper()
	if !strings.Contains(b.page, has) {
		b.t.Errorf("no %q in %s", has, b.page)
	}
	for _, text := range lacks {
		if strings.Contains(b.page, text) {
			b.t.Errorf("%q in %s", text, b.page)
		}
	}
}

func (d *desk) expectMessages(t *testing.T, n int) []wire.Signed {
	t.Helper()
	heads, err := d.client.Messages(t.Context(), 0)
	if err != nil || len(heads) != n {
		t.Fatalf("%d messages, want %d: %v", len(heads), n, err)
	}
	return heads
}

// askForRating has the office answer a report.
func (d *desk) askForRating(t *testing.T, report wire.Signed) {
	t.Helper()
	_, m, _ := d.read(t, report)
	sealed, err := (&wire.Answer{State: wire.StateDone, Rates: true}).Seal(seal.Key(m.Answer), m.Number)
	if err = errors.Join(err, d.client.Answer(t.Context(), []wire.Sealed{{Number: m.Number, Answer: sealed}})); err != nil {
		t.Fatal(err)
	}
}

func TestReloadSendsNothing(t *testing.T) {
	t.Parallel()
	d := open(t, t.TempDir())
	b := d.tab(t, sendPath)
	b.submit(sendPath, "text", "路灯坏了", "phone", "12")
	b.reload()
	if b.expect("路灯坏了"); b.status != http.StatusUnprocessableEntity {
		t.Errorf("a refused form has the status %d after a reload", b.status)
	}
	b.submit(sendPath, "text", "路灯坏了")
	number, words := receiptOf(t, b.page)
	b.expect("已经提交")
	b.reload()
	b.expect(words)
	report := d.expectMessages(t, 1)[0]

	d.askForRating(t, report)
	b.reload()
	b.submit("/receipt", "number", number, "words", words, "act", "rate", "rating", "dissatisfied")
	b.expect("✓ 已提交", "您满意吗")
	d.askForRating(t, report) // It was done again.
	b.reload()
	b.expect("您满意吗", "✓ 已提交", "您作了评价")
	d.expectMessages(t, 2)
}

func TestAddressOpensNoReceiptElsewhereOrLater(t *testing.T) {
	t.Parallel()
	d := open(t, t.TempDir())
	b := d.tab(t, sendPath)
	b.submit(sendPath, "text", "路灯坏了")
	number, words := receiptOf(t, b.page)
	if address := b.last.URL.String(); strings.Contains(address, numberOf(number)) {
		t.Errorf("the address %s has the number", address)
	}
	other := d.tab(t, "/receipt")
	other.show(other.client.Get(b.last.URL.String()))
	other.expect("12 位编号", words, "路灯坏了")
	d.ahead.Add(int64(returnLife + quickest))
	b.reload()
	b.expect("12 位编号", words, "路灯坏了")
}

// A browser without cookies repeats its form, and may leave out a picture that the page had shrunk.
func TestRepeatedFormClaimsOnlyWhatIsStored(t *testing.T) {
	t.Parallel()
	d := open(t, t.TempDir())
	small := photoOf(t)
	shrunk, third := append(photoOf(t), 1), append(photoOf(t), 2)
	report := map[string]string{"form": d.ticket(t, sendPath), "text": "路灯坏了"}
	d.post(t, sendPath, report, small, shrunk)
	_, page := d.post(t, sendPath, report, small)
	if d.expectMessages(t, 1); !strings.Contains(page, "已附上 2 个") {
		t.Errorf("after a reload: %s", page)
	}
	_, page = d.post(t, sendPath, report, small, third)
	heads := d.expectMessages(t, 2)
	if _, more, _ := d.read(t, heads[1]); len(more.Files) != 1 || !strings.Contains(page, "已附上 3 个") {
		t.Errorf("somebody went back for a picture, and added %d: %s", len(more.Files), page)
	}

	number, words := receiptOf(t, page)
	rating := map[string]string{"number": number, "words": words, "form": d.ticket(t, sendPath), "act": "rate", "rating": "fair"}
	for range 2 {
		d.askForRating(t, heads[0])
		_, page = d.post(t, "/receipt", rating)
	}
	if d.expectMessages(t, 3); !strings.Contains(page, "没有再提交") || strings.Contains(page, "您作了评价") || !strings.Contains(page, "您满意吗") {
		t.Errorf("an old rating came again for a new result: %s", page)
	}
}
