//go:build !linux

package link

import (
	"net"
	"time"
)

// tune has nothing to set: the link's own pings find a dead line.
func tune(net.Conn) error { return nil }

// acknowledged: the kernel is not asked here.
func acknowledged(net.Conn, time.Duration) bool { return false }
