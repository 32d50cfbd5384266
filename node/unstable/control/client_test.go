package control

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// older answers as a box of an earlier release, which reads a tool's input from
// the address, or as one of today that ends before it has answered.
func older(t *testing.T, dir string, answer http.HandlerFunc) {
	t.Helper()
	l, err := Listen(dir)
	if err != nil {
		t.Fatal(err)
	}
	s := &http.Server{Handler: answer}
	go func() { _ = s.Serve(l) }()
	t.Cleanup(func() { _ = s.Close() })
}

// TestErrorsDoNotQuoteTheInput: a recovery code or a token never stands in an
// error, whichever release broke off.
func TestErrorsDoNotQuoteTheInput(t *testing.T) {
	const secret = "ABCDE-FGHIJ"
	for name, status := range map[string]int{"today": http.StatusNoContent, "earlier": http.StatusNotFound} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			older(t, dir, func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == inputPath {
					w.WriteHeader(status)
					return
				}
				conn, _, err := w.(http.Hijacker).Hijack()
				if err == nil {
					err = conn.Close()
				}
				if err != nil {
					t.Error(err)
				}
			})
			door, err := Dial(dir)
			if err != nil {
				t.Fatal(err)
			}
			for _, err := range []error{door.Call(t.Context(), "county-join", Joining{Token: "T", Code: secret}, nil, &struct{}{}),
				door.Fetch(t.Context(), "export", Name{Name: secret}, io.Discard)} {
				if err == nil || strings.Contains(err.Error(), secret) || strings.Contains(err.Error(), "in=") {
					t.Errorf("%v", err)
				}
			}
		})
	}
}

// TestInputOfBothReleases: a box of an earlier release finds a tool's input in
// the address, where the tools of that release put it too.
func TestInputOfBothReleases(t *testing.T) {
	dir := t.TempDir()
	older(t, dir, func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if r.URL.Path != "/clock" || err != nil {
			http.NotFound(w, r)
			return
		}
		_, _ = io.WriteString(w, `{"Result":"`+strings.ReplaceAll(r.URL.Query().Get(argument), `"`, ``)+` `+string(body)+`"}`)
	})
	door, err := Dial(dir)
	if err != nil {
		t.Fatal(err)
	}
	var got string
	if err := door.Call(t.Context(), "clock", Name{Name: "x"}, strings.NewReader("table"), &got); err != nil || got != "{Name:x} table" {
		t.Errorf("%q %v", got, err)
	}

	theirs := httptest.NewRequest(http.MethodPost, "/clock?in=%7B%7D", strings.NewReader("table"))
	ours := httptest.NewRequest(http.MethodPost, "/clock", strings.NewReader("{}table"))
	ours.Header.Set(inputLength, "2")
	for _, r := range []*http.Request{theirs, ours} {
		c, err := newCall(httptest.NewRecorder(), r)
		if err != nil {
			t.Fatal(err)
		}
		if rest, err := io.ReadAll(c.body); err != nil || string(c.args) != "{}" || string(rest) != "table" {
			t.Errorf("%s: %q %q %v", r.URL, c.args, rest, err)
		}
	}
}
