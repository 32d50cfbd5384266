package httpapi_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

// TestManualIsOpen to whoever cannot sign in, in the language of the browser.
func TestManualIsOpen(t *testing.T) {
	w := theWorld(t)
	for _, c := range []struct {
		path, accept string
		status       int
		holds        string
	}{
		{"/manual", "en-GB", http.StatusOK, `<html lang="en">`},
		{"/manual/", "", http.StatusOK, `<html lang="zh-CN">`},
		{"/manual/zh-CN/offline", "en", http.StatusOK, "<h1"},
		{"/manual/manual.css", "", http.StatusOK, "--brand"},
		{"/manual/en/search?q=backup", "", http.StatusOK, "<mark>"},
		{"/manual/pictures/workbench.jpg", "", http.StatusOK, "JFIF"},
		{"/manual/pictures/nothing.jpg", "", http.StatusNotFound, "no_such_address"},
		{"/manual/fr/search?q=backup", "", http.StatusNotFound, "no_such_address"},
		{"/manual/en/nothing", "", http.StatusNotFound, "no_such_address"},
		{"/manual/../manual.go", "", http.StatusNotFound, ""},
	} {
		req, err := http.NewRequest(http.MethodGet, w.server.URL+c.path, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Accept-Language", c.accept)
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(res.Body)
		res.Body.Close()
		if err != nil || res.StatusCode != c.status || !strings.Contains(string(body), c.holds) {
			t.Errorf("%s: %d %.80q: %v", c.path, res.StatusCode, body, err)
		}
	}
}
