package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/unstable/demo"
	"github.com/fengqiao/fengqiao/ui"
)

// countyMemory is for the five boxes of the demo county in one process.
const countyMemory = 1200 << 20

// demoBox is one box of the demo county.
type demoBox struct {
	demo.Place
	URL    string       `json:"url"`
	Logins []demo.Login `json:"logins"`
	Wall   string       `json:"wall"` // opens without signing in

	dir      string
	node     *node.Node
	line     demoLine
	reporter *demo.Reporter // nil at the county
}

// demoLine is a township's line, which the visitor cuts and heals.
type demoLine struct {
	mu    sync.Mutex
	cut   bool
	conns map[net.Conn]bool
}

func (l *demoLine) dial(ctx context.Context, address string) (net.Conn, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cut {
		return nil, errors.New("演示：线路已被切断 / demonstration: the line is cut")
	}
	var d net.Dialer
	conn, err := d.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	if l.conns == nil {
		l.conns = map[net.Conn]bool{}
	}
	l.conns[conn] = true
	return conn, nil
}

func (l *demoLine) set(cut bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cut = cut
	var errs []error
	for conn := range l.conns {
		if err := conn.Close(); cut && err != nil && !errors.Is(err, net.ErrClosed) {
			errs = append(errs, err)
		}
		delete(l.conns, conn)
	}
	return errors.Join(errs...)
}

func (l *demoLine) isCut() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.cut
}

func demoCountyCommand() *cobra.Command {
	var dir, listen, page string
	var every time.Duration
	c := &cobra.Command{
		Use:   "demo-county",
		Short: "演示县：县中心和四个乡镇 / run a demo county of five boxes with synthetic data",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			start, err := listenForPage(page, c.Flags().Changed("page"))
			if err != nil {
				return err
			}
			defer start.Close()
			d := &demoCounty{dir: dir, out: c.OutOrStdout(), every: every}
			return d.run(c.Context(), start, listen)
		},
	}
	dataFlag(c, &dir)
	require(c, "data")
	c.Flags().StringVar(&listen, "listen", "127.0.0.1:8080", "第一台的地址；其余依次用后面的本机回环地址，其他地址则用后面的端口 / "+
		"address of the first box; the others take the next loopback addresses, or else the next ports")
	c.Flags().StringVar(&page, "page", "127.0.0.1:8079", "起始页的地址 / address of the start page")
	everyFlag(c, &every)
	return c
}

// listenForPage opens the port of the start page. Unless the user chose it, it gives way to another demo.
func listenForPage(address string, chosen bool) (net.Listener, error) {
	if chosen {
		return net.Listen("tcp", address)
	}
	return listenPreferably(address)
}

// demoCounty runs the county's box and four townships in one process, each
// with a directory, keys and lines of its own.
type demoCounty struct {
	demoProgress
	dir   string
	out   io.Writer
	every time.Duration // how often a township reports something
	url   string        // of the portal
	boxes []*demoBox    // the county's first
	work  sync.WaitGroup
}

// run serves the start page at once, starts the boxes behind it, and closes them when ctx ends.
func (d *demoCounty) run(ctx context.Context, page net.Listener, listen string) error {
	life, end := context.WithCancel(ctx)
	defer end()
	server := &http.Server{Handler: d.page(life), ReadHeaderTimeout: 5 * time.Second}
	served := make(chan error, 1)
	go func() { served <- server.Serve(page) }()
	address := reachable(page.Addr().String())
	tell(d.out, "\n  正在准备，起始页已可打开   http://%s\n", "\n  preparing; the start page is open   http://%s\n", address)
	err := d.start(life, listen)
	if err == nil {
		d.welcome(address)
		select {
		case err = <-served:
		case <-ctx.Done():
		}
	} else if ctx.Err() != nil {
		tell(d.out, "已中断，下次启动时继续", "interrupted; the next start goes on")
		err = nil
	}
	end()
	err = errors.Join(err, server.Close())
	d.work.Wait()
	return errors.Join(err, d.close())
}

func (d *demoCounty) start(ctx context.Context, listen string) error {
	tuneRuntime(leastThreads, countyMemory)
	d.boxes = []*demoBox{{Place: demo.County, dir: filepath.Join(d.dir, demo.County.Code)}, {Place: demoTownship, dir: d.dir}}
	for _, p := range demo.Neighbours {
		d.boxes = append(d.boxes, &demoBox{Place: p, dir: filepath.Join(d.dir, p.Code)})
	}
	if err := d.openAll(ctx, listen); err != nil {
		return err
	}
	tuneRuntime(len(d.boxes)*leastThreads, countyMemory) // With fewer, requests queue behind five boxes that exchange their history.
	if err := d.federate(ctx); err != nil {
		return err
	}
	nodes := make([]*node.Node, len(d.boxes))
	for i, b := range d.boxes {
		nodes[i] = b.node
		d.enliven(ctx, b)
	}
	d.url = demoWindow(ctx, d.dir, listen, nodes...)
	d.reach(true, "各台机器还在互传历史记录，全县的数字和检索结果还会增加。",
		"The boxes are still exchanging their history, so the county's figures and search results will grow.")
	d.work.Go(func() {
		d.awaitHistory(ctx)
		d.reach(true, "", "")
	})
	return nil
}

// openAll seeds and opens the boxes side by side. Their ports come first, so that a second demo stops before it touches any data.
func (d *demoCounty) openAll(ctx context.Context, listen string) (err error) {
	listeners := make([]net.Listener, len(d.boxes))
	for i, b := range d.boxes {
		if listeners[i], err = net.Listen("tcp", boxAddress(listen, i)); err != nil {
			for _, l := range listeners[:i] {
				err = errors.Join(err, l.Close())
			}
			return fmt.Errorf("%s: %w", b.Name, err)
		}
	}
	opened := make(chan error)
	cores := make(chan struct{}, max(1, runtime.NumCPU()-1)) // The township with the longest history keeps one for itself.
	for i, b := range d.boxes {
		go func() {
			if b.Code != demo.Township {
				cores <- struct{}{}
				defer func() { <-cores }()
			}
			err := d.open(ctx, b, listeners[i])
			if err != nil {
				err = errors.Join(fmt.Errorf("%s: %w", b.Name, err), listeners[i].Close())
			}
			opened <- err
		}()
	}
	for n := range d.boxes {
		d.announce(fmt.Sprintf("正在准备各台机器和它们的历史记录，已完成 %d/%d。", n, len(d.boxes)),
			fmt.Sprintf("Preparing the boxes and their history: %d of %d are done.", n, len(d.boxes)))
		err = errors.Join(err, <-opened)
	}
	return err
}

// announce tells the terminal and the start page what the visitor is waiting for.
func (d *demoCounty) announce(zh, en string) {
	fmt.Fprintln(d.out, "  …", pick(zh, en))
	d.reach(false, zh, en)
}

// boxAddress gives each box a host of its own where it can, since browsers
// keep one sign-in per host. Only Linux answers on every loopback address.
func boxAddress(listen string, i int) string {
	host, port, err := net.SplitHostPort(listen)
	n, perr := strconv.Atoi(port)
	if err != nil || perr != nil {
		return listen
	}
	if ip := net.ParseIP(host).To4(); ip.IsLoopback() && runtime.GOOS == "linux" {
		return net.JoinHostPort(net.IPv4(ip[0], ip[1], ip[2], ip[3]+byte(i)).String(), port)
	}
	return net.JoinHostPort(host, strconv.Itoa(n+i))
}

// open seeds a box unless an earlier start has, and serves it on l.
func (d *demoCounty) open(ctx context.Context, b *demoBox, l net.Listener) (err error) {
	if err := errors.Join(ctx.Err(), os.MkdirAll(b.dir, 0o700)); err != nil {
		return err
	}
	if b.Logins, err = seeded(ctx, b.dir, b.Place, d.every > 0, func(string) {}); err != nil {
		return err
	}
	b.node, err = node.New(node.Options{Dir: filepath.Join(b.dir, "box"), Log: logger("error"), UI: ui.FS(), Version: version,
		Demo: true, Dial: b.line.dial})
	if err != nil {
		return err
	}
	b.URL = "http://" + l.Addr().String()
	if b.Wall, err = demo.Wall(b.node.Box); err != nil {
		return err
	}
	if err := demo.KeepRoster(ctx, b.node.Box); err != nil {
		return err
	}
	if d.every > 0 {
		if err := makeDemoSheet(ctx, b.node.Box, b.dir); err != nil {
			return err
		}
	}
	b.reporter = demo.NewReporter(ctx, b.node.Box)
	d.work.Go(func() {
		if err := b.node.Serve(ctx, l); err != nil {
			fmt.Fprintf(d.out, "%s: %s\n", b.Name, sentence(err))
		}
	})
	return nil
}

// enliven starts what happens at a box by itself, unless the demo is kept still.
func (d *demoCounty) enliven(ctx context.Context, b *demoBox) {
	if d.every <= 0 {
		return
	}
	d.work.Go(func() { lookAfter(ctx, b.node.Box, b.dir, b.Code == demo.Township) })
	if b.Code == demo.Township {
		d.work.Go(func() { demo.Trickle(ctx, b.node.Box, d.every, demoFailed) })
	} else if b.reporter != nil {
		d.work.Go(func() { b.reporter.Trickle(ctx, d.every, demoFailed) })
	}
}

// foundCounty founds the county and prints its recovery code. Until a township has joined, it repeats what may have been interrupted.
func (d *demoCounty) foundCounty(ctx context.Context) error {
	county := d.boxes[0].node.County()
	status, err := county.Status("")
	if err != nil || len(status.Boxes) > 1 {
		return err
	}
	d.announce("正在建立县级联网。", "Setting up the county's network.")
	if !status.Joined {
		address, err := freePort()
		if err != nil {
			return err
		}
		if err := county.Found(ctx, address, []string{address}); err != nil {
			return err
		}
	}
	code, err := county.PrintCode(ctx)
	if err != nil {
		return err
	}
	return writeJSON(filepath.Join(d.boxes[0].dir, demoRecoveryCode), code)
}

// federate makes the county once; later starts find it.
func (d *demoCounty) federate(ctx context.Context) error {
	if err := d.foundCounty(ctx); err != nil {
		return err
	}
	d.work.Go(func() { demo.OpenArchive(ctx, d.boxes[0].node.Box) })
	county := d.boxes[0].node.County()
	for i, b := range d.boxes[1:] {
		if s, err := b.node.County().Status(""); err != nil || s.Joined {
			if err != nil {
				return err
			}
			continue
		}
		d.announce(b.Name+"正在加入县级联网。", fmt.Sprintf("Township %d of %d is joining the county.", i+1, len(d.boxes)-1))
		if err := demo.ConfirmStories(ctx, b.node.Box); err != nil {
			return err
		}
		token, err := county.Token(b.Code, time.Hour)
		if err != nil {
			return err
		}
		if err := b.node.County().Join(ctx, token.Token, "", nil); err != nil {
			return err
		}
	}
	now, err := county.Status("")
	if err != nil || now.NextLevel == 0 {
		return err
	}
	return county.RaiseLevel(ctx, now.NextLevel, false) // all boxes are of this release
}

func freePort() (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}

func (d *demoCounty) close() error {
	var errs []error
	for _, b := range d.boxes {
		if b.node != nil {
			errs = append(errs, b.node.Close())
		}
	}
	return errors.Join(errs...)
}

func (d *demoCounty) welcome(page string) {
	tell(d.out, "\n枫桥 %s — 演示县，全部虚构\n", "\nFengqiao %s — demonstration county, all data synthetic\n", version)
	tell(d.out, "  从这里开始   http://%s\n", "  begin here   http://%s\n", page)
	for _, b := range d.boxes {
		fmt.Fprintf(d.out, "  %-8s %s/app   %s/m   %s%s\n", b.Name, b.URL, b.URL, b.URL, b.Wall)
	}
	if d.url != "" {
		tell(d.out, "\n  群众窗口   %s", "\n  portal   %s", d.url)
	}
	tell(d.out, "\n  密码均为：%s", "\n  every password: %s", demo.Password)
	for _, b := range d.boxes[:2] {
		fmt.Fprintf(d.out, "\n  %s\n", b.Name)
		for _, l := range b.Logins {
			fmt.Fprintf(d.out, "  %-10s %s\n", l.Username, l.Title)
		}
	}
	fmt.Fprintln(d.out)
}

// seededBy makes a box once; later starts find it and its logins.
func seededBy(dir string, seed func(box string) ([]demo.Login, error)) (logins []demo.Login, err error) {
	file := filepath.Join(dir, "logins.json")
	b, err := os.ReadFile(file)
	if err == nil {
		return logins, json.Unmarshal(b, &logins)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	// A demo that was interrupted while it was made begins again.
	box := filepath.Join(dir, "box")
	if err := os.RemoveAll(box); err != nil {
		return nil, err
	}
	if logins, err = seed(box); err != nil {
		return nil, err
	}
	return logins, writeJSON(file, logins)
}
