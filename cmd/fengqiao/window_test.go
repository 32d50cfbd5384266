package main

import (
	"io"
	"testing"
)

func TestPlainPagesStayOnLoopback(t *testing.T) {
	t.Parallel()
	const refused = ""
	for _, c := range []struct {
		flags  windowFlags
		chosen bool
		want   string
	}{
		{windowFlags{people: "0.0.0.0:8090"}, false, "127.0.0.1:8090"},
		{windowFlags{people: "0.0.0.0:8090", cert: "cert.pem"}, false, "0.0.0.0:8090"},
		{windowFlags{people: "0.0.0.0:8090", proxied: true}, false, "0.0.0.0:8090"},
		{windowFlags{people: "127.0.0.1:80"}, true, "127.0.0.1:80"},
		{windowFlags{people: "[::1]:80"}, true, "[::1]:80"},
		{windowFlags{people: ":80"}, true, refused},
		{windowFlags{people: "[::]:80"}, true, refused},
		{windowFlags{people: "192.168.1.10:80"}, true, refused},
		{windowFlags{people: "192.168.1.10:80", inLAN: true}, true, "192.168.1.10:80"},
		{windowFlags{people: "0.0.0.0:80", inLAN: true}, true, refused},
	} {
		f := c.flags
		if err := f.keepPlainOnLoopback(c.chosen, io.Discard); (err != nil) != (c.want == refused) || err == nil && f.people != c.want {
			t.Errorf("%+v listens on %s: %v", c.flags, f.people, err)
		}
	}
}

// The address for boxes is invalid, so a window that passes the check ends before it serves anything.
func TestWindowIsToldOfItsProxy(t *testing.T) {
	window := []string{"window", "--data", t.TempDir(), "--listen", ":0", "--boxes", "no address"}
	out, _ := tool(t, window...)
	says(t, out, "only on loopback")
	out, _ = tool(t, append(window, "--behind-tls-proxy")...)
	says(t, out, "listen tcp")
	t.Setenv(proxyVariable, "1")
	out, _ = tool(t, window...)
	says(t, out, "listen tcp")
}
