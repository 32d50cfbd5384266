package control

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// TestErrorsDoNotQuoteTheInput: a recovery code or a token never stands in the error of a box that broke off.
func TestErrorsDoNotQuoteTheInput(t *testing.T) {
	const secret = "ABCDE-FGHIJ"
	dir := t.TempDir()
	l, err := Listen(dir)
	if err != nil {
		t.Fatal(err)
	}
	s := &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })}
	go func() { _ = s.Serve(l) }()
	t.Cleanup(func() { _ = s.Close() })
	door, err := Dial(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, err := range []error{door.Call(t.Context(), "county-join", Joining{Token: "T", Code: secret}, nil, &struct{}{}),
		door.Fetch(t.Context(), "export", Name{Name: secret}, io.Discard)} {
		if err == nil || strings.Contains(err.Error(), secret) || !strings.Contains(err.Error(), "the box broke off") {
			t.Errorf("%v", err)
		}
	}
}

func TestInputStandsAtTheHeadOfTheBody(t *testing.T) {
	r := httptest.NewRequest(http.MethodPost, "/clock", strings.NewReader("{}table"))
	if _, err := newCall(httptest.NewRecorder(), r); !errors.Is(err, errArguments) {
		t.Errorf("without its length: %v", err)
	}
	r.Header.Set(inputLength, "2")
	c, err := newCall(httptest.NewRecorder(), r)
	if err != nil {
		t.Fatal(err)
	}
	if rest, err := io.ReadAll(c.body); err != nil || string(c.args) != "{}" || string(rest) != "table" {
		t.Errorf("%q %q %v", c.args, rest, err)
	}
}
