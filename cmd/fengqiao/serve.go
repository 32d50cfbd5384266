package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/certs"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
	"github.com/fengqiao/fengqiao/ui"
)

func initCommand() *cobra.Command {
	var dir, place string
	c := &cobra.Command{Use: "init", Short: "新建一台 / create a new box", Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error {
		var key identity.Place
		next, err := handOver(dir, func() (err error) {
			if _, err := identity.PlaceOf(identityDir(dir)); !errors.Is(err, identity.ErrNone) {
				return node.Init(dir) // It refuses, and no key is drawn in vain.
			}
			if err := checkMachine(c.Context(), dir, c.ErrOrStderr()); err != nil {
				return err
			}
			if key, err = newKey(c.Context(), dir, cmp.Or(place, placeMachine), c.ErrOrStderr()); err != nil {
				return err
			}
			_, err = identity.CreateWithKey(identityDir(dir), key)
			return err
		})
		if err == nil && key.Outside() {
			err = proveKey(dir)
		}
		if err != nil {
			return err
		}
		printPlace(c.ErrOrStderr(), key) // Also whoever discards the output has to learn of this file.
		tell(c.OutOrStdout(), "已在 %s 新建。下一步：%s", "made a box in %s; next: %s", dir, next)
		tell(c.OutOrStdout(), "然后在浏览器打开：https://%s/setup\n取得它要的设置码：%s",
			"then open in a browser: https://%s/setup\nfor the code that it asks for: %s",
			reachable(":"+pagesPort), commandLine(dir, "setup-code"))
		return nil
	}}
	dataFlag(c, &dir)
	keyPlaceFlag(c, &place)
	return c
}

// proveKey reads the storage key as the user who will run the box.
func proveKey(dir string) error {
	if err := becomeKeeper(dir); err != nil {
		return err
	}
	_, err := identity.Load(identityDir(dir))
	return err
}

func serveCommand() *cobra.Command {
	var dir, listen, level, cert, key, mirror, window string
	var own bool
	var hosts []string
	var gateways []net.IP
	var monitors networks
	c := &cobra.Command{Use: "serve", Short: "运行 / run the box", Args: cobra.NoArgs, RunE: func(c *cobra.Command, _ []string) error {
		if err := ownDirectory(dir); err != nil {
			return err
		}
		id, err := identity.Load(identityDir(dir)) // before anything is made in it
		if err != nil {
			return oursToOpen(dir, err)
		}
		secure, err := transport(id, dir, own, hosts, cert, key)
		if err != nil {
			return oursToOpen(dir, err)
		}
		log := logger(level)
		var beside windowFlags
		if window != "" {
			if beside, err = besideBox(dir, window); err != nil {
				return err
			}
			go beside.child(c.Context(), log)
		}
		o := node.Options{Dir: dir, Log: log, TLS: secure, Mirror: mirror, Programs: programsDir, Gateways: addresses(gateways),
			MetricsFrom: monitors}
		return keep(c.Context(), log, o, listen, func(n *node.Node, at net.Addr) {
			greet(c.OutOrStdout(), n, secure, at)
			if window != "" {
				go beside.connect(c.Context(), log, n)
			}
		})
	}}
	c.RunE = acrossRestore(&dir, c.RunE)
	dataFlag(c, &dir)
	c.Flags().StringVar(&listen, "listen", "127.0.0.1:8080", "网页的监听地址和端口 / address and port of the pages")
	c.Flags().StringVar(&level, "log", "info", "日志详细程度：debug、info、warn 或 error / log level: debug, info, warn or error")
	c.Flags().BoolVar(&own, "tls", false, "用本机自己的根证书提供 HTTPS / serve HTTPS under the box's own root certificate")
	c.Flags().StringSliceVar(&hosts, "host", nil, "本机的其他名称和地址，与 --tls 合用；内网以外的只能在首次启动时写明 / "+
		"more names and addresses of the box, for --tls; public ones can be given only at the first start")
	c.Flags().StringVar(&cert, "cert", "", "其他机构签发的证书链（PEM），代替 --tls / certificate chain of another authority (PEM), instead of --tls")
	c.Flags().StringVar(&key, "key", "", "该证书的密钥（PEM） / private key of that certificate (PEM)")
	c.Flags().StringVar(&window, "window", "", "同时在这个内网地址开群众窗口 / also run the portal, at this LAN address")
	c.Flags().StringVar(&mirror, "journal-mirror", "", "第二块盘上的空目录，日志同时写入，设置一次即记住；off 表示只用一块盘 / "+
		"empty directory on a second disk for a copy of the journal; remembered until set to \"off\"")
	c.Flags().IPSliceVar(&gateways, "tls-gateway", nil, "本机前面 TLS 网关的 IP 地址，只采信它的 X-Forwarded-For / "+
		"IP address of a TLS gateway in front of the box; only its X-Forwarded-For is trusted")
	c.Flags().Var(&monitors, "metrics-from", "除本机外还可以读 /metrics 的地址或网段，如 10.0.0.7,10.1.0.0/24 / "+
		"addresses or networks that may read /metrics besides loopback, such as 10.0.0.7,10.1.0.0/24")
	c.MarkFlagsRequiredTogether("cert", "key")
	c.MarkFlagsMutuallyExclusive("tls", "cert")
	return c
}

// networks is a flag that takes CIDR prefixes and single addresses, separated by commas.
type networks []netip.Prefix

func (*networks) Type() string     { return "CIDR" }
func (n *networks) String() string { return strings.Trim(fmt.Sprint(*n), "[]") }

func (n *networks) Set(list string) error {
	for word := range strings.SplitSeq(list, ",") {
		word = strings.TrimSpace(word)
		if a, err := netip.ParseAddr(word); err == nil {
			word = fmt.Sprintf("%s/%d", a.Unmap(), a.Unmap().BitLen())
		}
		p, err := netip.ParsePrefix(word)
		if err != nil {
			return err
		}
		*n = append(*n, p)
	}
	return nil
}

func addresses(ips []net.IP) (out []netip.Addr) {
	for _, ip := range ips {
		if a, ok := netip.AddrFromSlice(ip); ok {
			out = append(out, a.Unmap())
		}
	}
	return out
}

// greet says where the box answers.
func greet(out io.Writer, n *node.Node, secure *node.TLS, at net.Addr) {
	url := "http://" + reachable(at.String())
	if secure != nil {
		url = "https://" + reachable(at.String())
	}
	fmt.Fprintf(out, "Fengqiao %s\n  %s\n", version, url)
	if tcp, ok := at.(*net.TCPAddr); ok && secure == nil && !tcp.IP.IsLoopback() {
		tell(out, "  注意：口令和个人信息在局域网里明文传输，请加上 --tls", "  passwords and personal data cross the LAN unencrypted: add --tls")
	}
	if secure != nil && secure.Own != nil {
		tell(out, "  根证书：%s/ca.crt   SHA-256 %s", "  root certificate: %s/ca.crt   SHA-256 %s", url, certs.Fingerprint(secure.Own.Root()))
	}
	if n.Box.SetupNeeded() {
		tell(out, "  首次设置：%s/setup   %s", "  first run: %s/setup   %s", url, setupCodeLine(n.Box.SetupCode()))
	}
}

// setupCodeLine has the English label under every locale, because scripts that set up boxes look for it.
func setupCodeLine(code string) string {
	return say("设置码 / setup code: %s （30 分钟内有效）", "setup code: %s  (30 min)", code)
}

// transport is how the box serves: plain, under its own root, or under a
// certificate that somebody else renews.
func transport(id *identity.Identity, dir string, own bool, hosts []string, cert, key string) (*node.TLS, error) {
	switch {
	case cert != "":
		given, err := certs.OpenGiven(cert, key)
		if err != nil {
			return nil, err
		}
		return &node.TLS{Given: given}, nil
	case own:
		return ownCertificate(id, dir, hosts)
	}
	return nil, nil
}

func ownCertificate(id *identity.Identity, dir string, hosts []string) (*node.TLS, error) {
	a, err := certs.OpenIn(id, filepath.Join(identityDir(dir), "tls"), hosts)
	if err != nil {
		return nil, err
	}
	return &node.TLS{Own: a}, nil
}

// Memory is traded for processor time up to a limit: a collection walks the
// same live data whether much or little was allocated since. What the unit says
// in the variables of the runtime holds instead.
const (
	gcPercent   = 400
	memoryLimit = 300 << 20
)

// leastThreads run Go code at once, even on fewer processors. While background work occupies all of them, Go lets
// a request wait 10 to 20 ms at each hand-over between goroutines. The kernel runs a thread that wakes much sooner.
const leastThreads = 4

func open(o node.Options) (*node.Node, error) {
	tuneRuntime(leastThreads, memoryLimit)
	o.UI, o.Version = ui.FS(), version
	return node.New(o)
}

// tuneRuntime sets the threads and the memory of the process, unless its environment does.
func tuneRuntime(threads int, memory int64) {
	if os.Getenv("GOMAXPROCS") == "" && runtime.GOMAXPROCS(0) < threads {
		runtime.GOMAXPROCS(threads)
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(memory)
	}
}

// keep runs a box until a signal comes. One that is to begin anew is closed, so
// that whoever asked for that has an answer, and opened again: by the service
// manager where there is one, which waits for a fresh process, else here.
func keep(ctx context.Context, log *slog.Logger, o node.Options, listen string, greet func(*node.Node, net.Addr)) error {
	for {
		life, end := context.WithCancelCause(ctx)
		o.Restart = func(why error) { end(why) }
		n, err := patiently(startSign, o, open)
		if err != nil {
			return oursToOpen(o.Dir, err)
		}
		l, err := net.Listen("tcp", listen)
		if err != nil {
			return errors.Join(err, n.Close())
		}
		greet(n, l.Addr())
		listen = l.Addr().String()
		err = run(life, n, l)
		why := context.Cause(life)
		end(nil)
		if why == nil || ctx.Err() != nil {
			return err
		}
		if managed() || errors.Is(why, node.ErrRestored) {
			return errors.Join(why, err)
		}
		log.Info("the box begins anew", "why", why, "err", err)
	}
}

// run serves until a signal comes, telling systemd how it stands.
func run(ctx context.Context, n *node.Node, l net.Listener) error {
	stopWatch := make(chan struct{})
	defer close(stopWatch)
	notify("READY=1\nSTATUS=")
	go watchdog(n, stopWatch)
	err := n.Serve(ctx, l)
	notify("STOPPING=1")
	return errors.Join(err, n.Close())
}
