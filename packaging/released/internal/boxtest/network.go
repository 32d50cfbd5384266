package boxtest

import (
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	psnet "github.com/shirou/gopsutil/v3/net"
)

// Network is a TCP proxy in front of the county's box, at which one township can be cut off.
type Network struct {
	Address string // where townships dial

	t      *testing.T
	target string

	mu     sync.Mutex
	cutOff *Box
	conns  []net.Conn
}

// NewNetwork forwards to target until the test ends.
func NewNetwork(t *testing.T, target string) *Network {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	n := &Network{Address: l.Addr().String(), t: t, target: target}
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go n.forward(conn)
		}
	}()
	return n
}

// CutOff ends all connections and refuses those of b from now on, also after it restarts. With nil, every box gets through.
func (n *Network) CutOff(b *Box) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, conn := range n.conns {
		conn.Close()
	}
	n.cutOff, n.conns = b, nil
}

func (n *Network) forward(conn net.Conn) {
	defer conn.Close()
	if !n.admit(conn) {
		return
	}
	county, err := net.Dial("tcp", n.target)
	if err != nil {
		return // The county's box is restarting, and the township dials again.
	}
	pump := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // Either end may hang up.
		to.Close()
	}
	go pump(county, conn)
	pump(conn, county)
}

// admit tells the townships apart by their processes, since they all dial from this machine.
func (n *Network) admit(conn net.Conn) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.conns = append(n.conns, conn)
	if n.cutOff == nil {
		return true
	}
	sockets, err := psnet.Connections("tcp")
	if err != nil {
		n.t.Error(err)
	}
	port := uint32(conn.RemoteAddr().(*net.TCPAddr).Port)
	i := slices.IndexFunc(sockets, func(s psnet.ConnectionStat) bool { return s.Laddr.Port == port && s.Pid != 0 })
	return i >= 0 && sockets[i].Pid != n.cutOff.pid.Load()
}
