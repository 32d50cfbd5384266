package link

import (
	"net"
	"testing"

	"golang.org/x/sys/unix"
)

func TestSocketsAreTuned(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	noError(t, err)
	defer l.Close()
	conn, err := dialTCP(t.Context(), l.Addr().String())
	noError(t, err)
	defer conn.Close()
	noError(t, tune(conn))
	raw, err := conn.(*net.TCPConn).SyscallConn()
	noError(t, err)
	option := func(level, name int) (value int) {
		noError(t, raw.Control(func(fd uintptr) {
			value, err = unix.GetsockoptInt(int(fd), level, name)
		}))
		noError(t, err)
		return value
	}
	if ms := option(unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT); ms != 20_000 {
		t.Errorf("a dead line is noticed after %d ms", ms)
	}
	if n := option(unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT); n != notSent {
		t.Errorf("%d bytes wait in the kernel", n)
	}
	if on := option(unix.SOL_SOCKET, unix.SO_KEEPALIVE); on != 0 {
		t.Error("the kernel pings too")
	}
}
