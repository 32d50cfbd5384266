package window

import (
	"bytes"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
)

// formBody writes a multipart form with the boundary "b" from names and values.
func formBody(pairs ...string) []byte {
	var body strings.Builder
	for i := 0; i < len(pairs); i += 2 {
		body.WriteString("--b\r\nContent-Disposition: form-data; name=" + pairs[i] + "\r\n\r\n" + pairs[i+1] + "\r\n")
	}
	return []byte(body.String() + "--b--\r\n")
}

// FuzzForms posts any body to each form. None has a valid ticket, so each is read in full and then comes back
// with a sentence: it is never taken, never a failure of the portal, and never in the log or in the page as markup.
func FuzzForms(f *testing.F) {
	dir := f.TempDir()
	s, err := openStore(dir)
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(func() {
		if err := s.close(); err != nil {
			f.Error(err)
		}
	})
	keys, err := wire.KeysOf(seal.Key{1})
	if err != nil {
		f.Fatal(err)
	}
	if err := s.admit(town, nil, keys.Open.PublicKey().Bytes()); err != nil {
		f.Fatal(err)
	}
	err = s.change(town, func(t *tenant) error {
		t.Site = wire.Site{Name: "枫桥镇", Texts: true, Villages: []wire.Village{{Code: town + "201", Name: "枫源村"}},
			News:         []wire.News{{ID: "a", Title: "路灯", About: "matter"}},
			Applications: map[string][]wire.Choice{wire.WishMediation: {{Code: "01"}}}}
		return nil
	})
	if err != nil {
		f.Fatal(err)
	}
	var log bytes.Buffer
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, beijing)
	w := &Window{store: s, log: slog.New(slog.NewTextHandler(&log, nil)), came: newBell(), now: func() time.Time { return now },
		space: &diskspace.Watch{Dir: dir, Marks: diskspace.UsualMarks}}
	portal, paths := w.people(), []string{sendPath, "/" + town + "/news/a", "/receipt"}

	report := formBody("wish", wire.WishMediation, "text", "<fuzz>路灯坏了", "village", town+"201", "point", "120.3,29.7",
		"name", `"><fuzz>`, "phone", "13800000000", "notify", "1", "type", "01", "other", "</textarea><fuzz>")
	picture := formBody(`pictures; filename="<fuzz>.jpg"`, "\xff\xd8\xff\xe0\x00\x10JFIF\x00"+strings.Repeat("x", 600), "text", "桥")
	f.Add(uint8(0), report)
	f.Add(uint8(0), picture)
	f.Add(uint8(1), formBody("act", actSame, "text", "<fuzz>"))
	f.Add(uint8(2), formBody("number", "1234 5678 9012", "words", "<fuzz>", "act", wire.ActMore))
	f.Add(uint8(0), report[:len(report)/2])
	f.Add(uint8(0), picture[:700])
	f.Add(uint8(0), []byte("--b\r\n王某某 13800000000\r\n\r\n"))
	f.Add(uint8(2), []byte{})
	f.Fuzz(func(t *testing.T, form uint8, body []byte) {
		now = now.Add(2 * time.Hour) // The hourly limits begin anew, and kept pictures expire.
		w.kept.tidy(now)
		log.Reset()
		r := httptest.NewRequest(http.MethodPost, paths[int(form)%len(paths)], bytes.NewReader(body))
		r.Header.Set("Content-Type", "multipart/form-data; boundary=b")
		page := httptest.NewRecorder()
		portal.ServeHTTP(page, r)
		if page.Code != http.StatusUnprocessableEntity && page.Code != http.StatusNotFound || log.Len() > 0 {
			t.Errorf("status %d, and the log has %q", page.Code, log.String())
		}
		if strings.Contains(page.Body.String(), "<fuzz") {
			t.Errorf("typed text became markup: %s", page.Body)
		}
	})
}
