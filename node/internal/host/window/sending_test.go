package window

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

const sendPath = "/" + town + "/send"

func (d *desk) waiting(t *testing.T, want int) []wire.Signed {
	t.Helper()
	heads, err := d.client.Messages(t.Context(), 0)
	if err != nil || len(heads) != want {
		t.Fatalf("%d messages, want %d: %v", len(heads), want, err)
	}
	return heads
}

func TestSecondReportAfterBackArrives(t *testing.T) {
	t.Parallel()
	d := open(t, t.TempDir())
	fields := map[string]string{"form": d.ticket(t, sendPath), "wish": "hazard", "text": "路灯坏了"}
	_, page := d.post(t, sendPath, fields)
	first, _ := receiptOf(t, page)
	fields["text"], fields["confidential"] = "煤气泄漏", "1"
	_, page = d.post(t, sendPath, fields)
	if second, _ := receiptOf(t, page); second == first {
		t.Error("the second report has the receipt of the first")
	}
	if _, m, _ := d.read(t, d.waiting(t, 2)[1]); m.Text != "煤气泄漏" || !m.Confidential {
		t.Errorf("the office gets %+v", m)
	}
}

func TestPicturesOutliveFormError(t *testing.T) {
	t.Parallel()
	d, picture := open(t, t.TempDir()), photoOf(t)
	fields := map[string]string{"form": d.ticket(t, sendPath), "wish": "hazard", "text": "桥栏杆断了", "phone": "没有"}
	status, page := d.post(t, sendPath, fields, picture)
	kept := regexp.MustCompile(`name="kept" value="([^"]+)"`).FindStringSubmatch(page)
	if status != http.StatusUnprocessableEntity || kept == nil || !strings.Contains(page, "IMG_1.jpg") {
		t.Fatalf("%d: %s", status, page)
	}
	fields["phone"], fields["kept"] = "13800001234", kept[1]
	d.post(t, sendPath, fields)
	if _, m, rest := d.read(t, d.waiting(t, 1)[0]); len(m.Files) != 1 || !bytes.Equal(rest, picture) {
		t.Errorf("the office gets %+v", m)
	}
}

func TestOneSenderStopsNobodyElse(t *testing.T) {
	t.Parallel()
	d := open(t, t.TempDir())
	fields := map[string]string{"form": d.ticket(t, sendPath), "wish": "hazard", "text": "路灯坏了"}
	large := maps.Clone(fields)
	for i := range maxParts {
		large[fmt.Sprint("x", i)] = "1"
	}
	if status, page := d.post(t, sendPath, large); status != http.StatusUnprocessableEntity || !strings.Contains(page, "内容太多") {
		t.Errorf("an oversized form gets %d", status)
	}
	_, page := d.post(t, sendPath, fields)
	number, words := receiptOf(t, page)
	for i := range guesses + 1 {
		d.post(t, "/receipt", map[string]string{"number": fmt.Sprint(1000 + i), "words": words})
	}
	if status, page := d.post(t, "/receipt", map[string]string{"number": number, "words": words}); status != 200 {
		t.Errorf("behind a neighbour's wrong tries a right receipt gets %d: %s", status, page)
	}
}

func TestWarningStandsOnTop(t *testing.T) {
	t.Parallel()
	d := open(t, t.TempDir())
	site := wire.Site{Name: "枫桥镇", News: []wire.News{{ID: "a", Title: "礼堂开放"}, {ID: "b", Title: "水位红色预警", Warning: "red"},
		{ID: "c", Title: "去年的预警", Warning: "blue", WarningEnds: 1}}}
	if err := d.client.Show(t.Context(), site); err != nil {
		t.Fatal(err)
	}
	top, _, _ := strings.Cut(d.get(t, "/"+town), sendPath)
	if !strings.Contains(top, "水位红色预警") || !regexp.MustCompile(`class="[^"]*red`).MatchString(top) || strings.Contains(top, "去年的预警") {
		t.Errorf("above the form's link stands %s", top)
	}
}
