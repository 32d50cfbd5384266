package httpapi

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"
)

func TestOnlyATrustedGatewayNamesTheClient(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		peer      string
		forwarded []string
		want      string
	}{
		{"10.0.0.2:443", []string{"192.168.1.7"}, "192.168.1.7"},
		{"[::ffff:10.0.0.2]:443", []string{"192.168.1.7:50123"}, "192.168.1.7"},
		{"10.0.0.2:443", []string{"127.0.0.1, 192.168.1.7"}, "192.168.1.7"},
		{"10.0.0.2:443", []string{"127.0.0.1", "fd00::7"}, "fd00::/64"},
		{"10.0.0.2:443", []string{"127.0.0.1, unknown"}, "10.0.0.2"},
		{"10.0.0.2:443", nil, "10.0.0.2"},
		{"10.0.0.3:443", []string{"127.0.0.1"}, "10.0.0.3"},
	} {
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr, r.Header["X-Forwarded-For"] = c.peer, c.forwarded
		var got string
		box := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = addressOf(r) })
		behindGateways([]netip.Addr{netip.MustParseAddr("10.0.0.2")}, box).ServeHTTP(httptest.NewRecorder(), r)
		if got != c.want {
			t.Errorf("from %s with %q the client is %s, want %s", c.peer, c.forwarded, got, c.want)
		}
	}
}
