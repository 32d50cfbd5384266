package link

import (
	"net"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	userTimeout = 20 * time.Second // a line that takes nothing for so long is dead
	notSent     = 32 << 10         // bytes that wait in the kernel, where nothing overtakes them
)

// tune sets what the link needs of a TCP connection; on others it does
// nothing. The kernel's keepalive is off: the link's own pings are enough.
func tune(conn net.Conn) error {
	tcp, ok := conn.(*net.TCPConn)
	if !ok {
		return nil
	}
	if err := tcp.SetKeepAlive(false); err != nil {
		return err
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return err
	}
	return control(raw)
}

func control(raw syscall.RawConn) error {
	var failed error
	err := raw.Control(func(fd uintptr) {
		failed = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(userTimeout.Milliseconds()))
		if failed == nil {
			failed = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, notSent)
		}
	})
	if err != nil {
		return err
	}
	return failed
}

// acknowledged reports whether the kernel heard of the other side within a
// while. A slow line that is full answers no ping for long, and lives.
func acknowledged(conn net.Conn, while time.Duration) (alive bool) {
	tcp, ok := conn.(*net.TCPConn)
	if !ok {
		return false
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return false
	}
	err = raw.Control(func(fd uintptr) {
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		alive = err == nil && time.Duration(info.Last_ack_recv)*time.Millisecond < while
	})
	return alive && err == nil
}
