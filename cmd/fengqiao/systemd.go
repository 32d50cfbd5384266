package main

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node"
)

const notifySocket = "NOTIFY_SOCKET"

// managed reports whether systemd started the process, and starts it again.
func managed() bool { return os.Getenv(notifySocket) != "" }

// notify speaks sd_notify(3); without systemd it does nothing.
func notify(state string) {
	socket := os.Getenv(notifySocket)
	if socket == "" {
		return
	}
	conn, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: filepath.Clean(socket), Net: "unixgram"})
	if err != nil {
		return
	}
	defer conn.Close()
	if _, err := conn.Write([]byte(state)); err != nil {
		fmt.Fprintln(os.Stderr, "fengqiao: systemd:", err)
	}
}

// startSign is how often systemd hears that a start goes on: one that makes the
// store anew may take many times what a unit gives it.
const startSign = 20 * time.Second

// patiently opens a box while systemd is asked to wait.
func patiently(every time.Duration, o node.Options, open func(node.Options) (*node.Node, error)) (*node.Node, error) {
	var read atomic.Int64
	o.Progress = func(_ string, done, _ int64) { read.Store(done) }
	tick, opened := time.NewTicker(every), make(chan struct{})
	defer tick.Stop()
	defer close(opened)
	go func() {
		for {
			select {
			case <-tick.C:
				status := say("正在启动，已读入日志中的 %d 项操作", "starting, %d operations of the journal read", read.Load())
				notify(fmt.Sprintf("EXTEND_TIMEOUT_USEC=%d\nSTATUS=%s", 3*every.Microseconds(), status))
			case <-opened:
				return
			}
		}
	}()
	return open(o)
}

// watchdog pings only while the store really answers, so that a box that
// hangs is started again.
func watchdog(n *node.Node, stop <-chan struct{}) {
	limit, err := strconv.Atoi(os.Getenv("WATCHDOG_USEC"))
	if err != nil || limit < 3 {
		return // nobody watches
	}
	tick := time.NewTicker(time.Duration(limit) * time.Microsecond / 3)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			if n.Ping() == nil {
				notify("WATCHDOG=1")
			}
		case <-stop:
			return
		}
	}
}
