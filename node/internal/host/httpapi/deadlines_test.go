package httpapi

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"time"

	"github.com/gin-gonic/gin"
)

// limited notes the limit of writing that it is under.
type limited struct {
	*httptest.ResponseRecorder
	until time.Time
}

func (l *limited) SetWriteDeadline(t time.Time) error {
	l.until = t
	return nil
}

// TestStreamRests: an event has to be taken soon; between two of them nothing
// runs out, however long that is.
func TestStreamRests(t *testing.T) {
	w := &limited{ResponseRecorder: httptest.NewRecorder()}
	g, _ := gin.CreateTestContext(w)
	g.Request = httptest.NewRequest(http.MethodGet, "/", nil)
	c := &call{Context: g, server: &Server{log: slog.New(slog.DiscardHandler)}}
	one := func(send func(id, event string, data any) error) error {
		err := send("1", "ping", nil)
		if !w.until.IsZero() {
			t.Errorf("the stream ends at %v", w.until)
		}
		return err
	}
	if err := c.stream(one, func(_ context.Context, send func(id, event string, data any) error) error { return one(send) }); err != nil {
		t.Fatal(err)
	}
	if n := bytes.Count(w.Body.Bytes(), []byte("event: ping")); n != 2 || !w.Flushed {
		t.Errorf("%d events, flushed %v", n, w.Flushed)
	}
}

// TestSlowUpload: the limit moves on with what arrives and is gone when all is
// there.
func TestSlowUpload(t *testing.T) {
	var limits []time.Time
	a := &arriving{ReadCloser: io.NopCloser(bytes.NewReader(make([]byte, 10*piece))), limit: time.Hour,
		set: func(t time.Time) error { limits = append(limits, t); return nil }}
	if n, err := io.Copy(io.Discard, a); err != nil || n != 10*piece {
		t.Fatal(n, err)
	}
	if len(limits) < 10 || limits[0].IsZero() || !limits[len(limits)-1].IsZero() {
		t.Error(limits)
	}
}

// TestSilentUpload: who sends nothing more does not keep a place.
//
//test:race
func TestSilentUpload(t *testing.T) {
	for _, http2 := range []bool{false, true} {
		read := make(chan error, 1)
		s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, err := io.Copy(
				io.Discard,
				&arriving{ReadCloser: r.Body, set: http.NewResponseController(w).SetReadDeadline, limit: 10 * time.Millisecond},
			)
			read <- err
		}))
		s.EnableHTTP2 = http2
		s.StartTLS()
		defer s.Close()
		body, more := io.Pipe()
		defer more.Close()
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPut, s.URL, body)
		if err != nil {
			t.Fatal(err)
		}
		go func() {
			if res, err := s.Client().Do(req); err == nil { // it may see its line cut
				res.Body.Close()
			}
		}()
		if err := <-read; !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("HTTP/2 %v: %v", http2, err)
		}
	}
}
