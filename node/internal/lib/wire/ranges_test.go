package wire

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

func TestWordsAreFetchedWithoutTheirFilm(t *testing.T) {
	t.Parallel()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, film := range []int{0, 4 << 20} {
		var sealed bytes.Buffer
		key, text := seal.NewKey(), strings.Repeat("救命", 1000)
		out, err := seal.NewBlobWriter(&sealed, key)
		must(err)
		must(WriteMessage(out, &Message{Text: text}))
		_, err = out.Write(make([]byte, film))
		must(err)
		_, _, err = out.Close()
		must(err)
		callers := make(chan string, 1000)
		portal := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			callers <- r.RemoteAddr
			http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(sealed.Bytes()))
		}))
		t.Cleanup(portal.Close)
		client, head := &Client{Address: portal.Listener.Addr().String(), http: *portal.Client()}, Head{Size: int64(sealed.Len())}
		for range 2 {
			plain, err := seal.OpenBlob(client.BodyInParts(t.Context(), head), key)
			must(err)
			if m, err := ReadMessage(plain); err != nil || m.Text != text {
				t.Fatalf("the words before %d bytes are not read: %v", film, err)
			}
		}
		if first, second := <-callers, <-callers; first != second || len(callers) != 0 {
			t.Errorf("two readings took %d requests, from %s and %s", 2+len(callers), first, second)
		}
		if all, err := io.ReadAll(client.BodyInParts(t.Context(), head)); err != nil || !bytes.Equal(all, sealed.Bytes()) {
			t.Errorf("the parts are not the whole body: %v", err)
		}
	}
}
