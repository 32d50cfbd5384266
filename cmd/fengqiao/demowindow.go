package main

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"syscall"

	"github.com/fengqiao/fengqiao/node"
)

// windowPorts is how far behind the port of its first box the portal of a
// demonstration listens.
const windowPorts = 5

// demoWindow opens one portal for all boxes of a demo, on the host of listen, and returns its URL.
// If that fails, it says why and the demo goes on without. A demo on port 0 has no portal.
func demoWindow(ctx context.Context, dir, listen string, nodes ...*node.Node) string {
	closed := func(err error) {
		tell(os.Stderr, "fengqiao: demo: 群众窗口没有打开：%s", "fengqiao: demo: the portal is not open: %s", sentence(err))
	}
	first, err := net.ResolveTCPAddr("tcp", listen)
	if err == nil && first.Port == 0 {
		return ""
	}
	o := node.WindowOptions{Dir: filepath.Join(dir, "window"), Log: logger("error"), Demo: true}
	if err == nil {
		o.People, o.Boxes, err = listenForPortal(*first)
	}
	if err != nil {
		closed(err)
		return ""
	}
	go func() {
		if err := node.ServeWindow(ctx, o); err != nil && ctx.Err() == nil {
			closed(err)
		}
	}()
	f := windowFlags{dir: o.Dir, people: reachable(o.People.Addr().String()), boxes: o.Boxes.Addr().String()}
	for _, n := range nodes {
		go f.connect(ctx, o.Log, n)
	}
	return "http://" + f.people
}

// listenForPortal opens the port of the portal's pages and the one that boxes dial, which is always on loopback.
// A box learns the pages' address only when the address that it dials has changed, so the second follows the first or is new.
func listenForPortal(at net.TCPAddr) (people, boxes net.Listener, err error) {
	at.Port += windowPorts
	if people, err = listenPreferably(at.String()); err != nil {
		return nil, nil, err
	}
	dialled := "127.0.0.1:0"
	if at.IP.To4().IsLoopback() && people.Addr().String() == at.String() {
		dialled = net.JoinHostPort(at.IP.String(), strconv.Itoa(at.Port+1))
	}
	if boxes, err = listenPreferably(dialled); err != nil {
		return nil, nil, errors.Join(err, people.Close())
	}
	return people, boxes, nil
}

// listenPreferably listens on the address, or on a free port of its host if something else has that port, such as another demo.
func listenPreferably(address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	if !errors.Is(err, syscall.EADDRINUSE) {
		return l, err
	}
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	return net.Listen("tcp", net.JoinHostPort(host, "0"))
}
