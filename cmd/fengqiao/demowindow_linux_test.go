package main

import (
	"errors"
	"net"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/test/ports"
)

// Only Linux answers on every loopback address, and no other test uses these.
func TestDemosHavePortalsSideBySide(t *testing.T) {
	free, err := ports.Free()
	if err != nil {
		t.Fatal(err)
	}
	base, err := net.ResolveTCPAddr("tcp", free)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		host       string
		port       int
		usualPorts bool
	}{
		{"127.0.71.1", base.Port, true},
		{"127.0.72.1", base.Port, true},
		{"127.0.71.1", base.Port + 1, false}, // Its pages would be where the boxes of the first dial.
	} {
		people, boxes, err := listenForPortal(net.TCPAddr{IP: net.ParseIP(c.host), Port: c.port})
		if err != nil {
			t.Fatalf("%+v: %v", c, err)
		}
		t.Cleanup(func() {
			if err := errors.Join(people.Close(), boxes.Close()); err != nil {
				t.Error(err)
			}
		})
		pages, dialled := people.Addr().(*net.TCPAddr), boxes.Addr().(*net.TCPAddr)
		if pages.IP.String() != c.host || !dialled.IP.IsLoopback() ||
			(pages.Port == c.port+5) != c.usualPorts || (dialled.Port == c.port+6) != c.usualPorts {
			t.Errorf("%+v: the pages are at %s, and boxes dial %s", c, pages, dialled)
		}
	}
}
