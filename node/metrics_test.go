package node_test

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node"
)

func TestOnlyMonitorsReadMetrics(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "box")
	if err := node.Init(dir); err != nil {
		t.Fatal(err)
	}
	n, err := node.New(node.Options{Dir: dir,
		MetricsFrom: []netip.Prefix{netip.MustParsePrefix("192.0.2.0/28"), netip.MustParsePrefix("2001:db8::7/128")},
		Gateways:    []netip.Addr{netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("192.0.2.99"), netip.MustParseAddr("127.0.0.2")}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, c := range []struct {
		peer, forwarded string
		want            int
	}{
		{"127.0.0.1:9", "", 200},
		{"192.0.2.15:9", "", 200},
		{"[::ffff:192.0.2.15]:9", "", 200},
		{"[2001:db8::7]:9", "", 200},
		{"192.0.2.16:9", "", 404},
		{"[2001:db8::8]:9", "", 404},
		{"192.0.2.16:9", "192.0.2.15", 404},
		{"192.0.2.16:9", "127.0.0.1", 404},
		{"192.0.2.99:9", "192.0.2.15", 404}, // This gateway is no monitor.
		{"192.0.2.99:9", "127.0.0.1", 404},
		{"192.0.2.1:9", "192.0.2.15", 200},
		{"192.0.2.1:9", "192.0.2.16", 404},
		{"127.0.0.2:9", "192.0.2.16", 404},
	} {
		r, answer := httptest.NewRequest(http.MethodGet, "/metrics", nil), httptest.NewRecorder()
		r.RemoteAddr = c.peer
		r.Header.Set("X-Forwarded-For", c.forwarded)
		r.Header.Set("X-Real-IP", c.forwarded)
		n.Handler().ServeHTTP(answer, r)
		if answer.Code != c.want || strings.Contains(answer.Body.String(), "fengqiao_records") != (c.want == 200) {
			t.Errorf("/metrics from %s for %q answers %d, want %d", c.peer, c.forwarded, answer.Code, c.want)
		}
	}
}
