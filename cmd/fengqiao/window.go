package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/certs"
)

// windowFlags say where the portal listens.
type windowFlags struct {
	dir, people, boxes, cert, key, icp, police string

	proxied bool // A TLS proxy stands in front of the pages.
	inLAN   bool // It was started by "serve --window", which takes only a private address.
}

// proxyVariable stands for --behind-tls-proxy. Unlike a flag it stops no program that does not know it,
// so a service can have it before an upgrade and keep it when that is taken back.
const proxyVariable = "FENGQIAO_BEHIND_TLS_PROXY"

var errPlainOnlyOnLoopback = errorf("没有证书时，群众窗口的网页只在本机回环地址上提供。请加上 --cert 和 --key；前面另有 TLS 代理的，加上 --behind-tls-proxy",
	"without a certificate the portal serves its pages only on loopback: add --cert and --key, "+
		"or --behind-tls-proxy if a TLS proxy on another machine stands in front of it")

// keepPlainOnLoopback prevents that what citizens write crosses a network unencrypted.
// An address that somebody chose is refused, and the default one is replaced.
func (f *windowFlags) keepPlainOnLoopback(chosen bool, notes io.Writer) error {
	if f.cert != "" || f.proxied {
		return nil
	}
	at, err := net.ResolveTCPAddr("tcp", f.people)
	if err != nil || at.IP.IsLoopback() || f.inLAN && at.IP.IsPrivate() {
		return err
	}
	if chosen {
		return errPlainOnlyOnLoopback
	}
	f.people = net.JoinHostPort("127.0.0.1", strconv.Itoa(at.Port))
	fmt.Fprintln(notes, errPlainOnlyOnLoopback)
	return nil
}

func windowCommand() *cobra.Command {
	var f windowFlags
	c := &cobra.Command{
		Use:   "window",
		Short: "群众窗口，放在防火墙前，里面没有能打开来件的密钥 / run the portal outside the firewall; it cannot decrypt messages",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := f.keepPlainOnLoopback(c.Flags().Changed("listen"), c.ErrOrStderr()); err != nil {
				return err
			}
			return f.serve(c.Context(), logger("info"), func(people, boxes net.Addr) {
				scheme := "http://"
				if f.cert != "" {
					scheme = "https://"
				}
				tell(c.OutOrStdout(), "枫桥 %s 群众窗口\n  网页  %s\n  主机接入  %s\n  为单位取接入码（CODE 换成单位代码；有域名或代理时 --public 写群众用的网址）：\n    %s",
					"Fengqiao %s portal\n  pages  %s\n  boxes  %s\n"+
						"  invite an organisation, with its code as CODE; behind a domain name or a proxy, give that address as --public:\n    %s",
					version, people, boxes,
					commandLine(f.dir, "window invite CODE", "--public", quoted(scheme+reachable(people.String())),
						"--boxes", quoted(reachable(boxes.String()))))
			})
		},
	}
	c.Flags().StringVar(&f.dir, "data", "", "窗口自己的目录 / directory of the portal")
	require(c, "data")
	c.Flags().StringVar(&f.people, "listen", "0.0.0.0:8090", "网页的监听地址和端口；既没有证书也没有 --behind-tls-proxy 时只能是回环地址，缺省为 127.0.0.1:8090 / "+
		"address of the pages; with neither a certificate nor --behind-tls-proxy only loopback, by default 127.0.0.1:8090")
	c.Flags().BoolVar(&f.proxied, "behind-tls-proxy", os.Getenv(proxyVariable) == "1", "前面有 TLS 代理，可以在任何地址上提供明文 HTTP / "+
		"a TLS proxy stands in front, so plain HTTP may be served on any address")
	c.Flags().BoolVar(&f.inLAN, "beside-box", false, "")
	c.Flags().Lookup("beside-box").Hidden = true
	c.Flags().StringVar(&f.boxes, "boxes", "0.0.0.0:8091", "各单位主机接入的地址和端口 / address that boxes dial")
	c.Flags().StringVar(&f.cert, "cert", "", "网页的证书链（PEM）；代理后面可以不写 / certificate chain of the pages (PEM); none behind a proxy")
	c.Flags().StringVar(&f.key, "key", "", "该证书的密钥（PEM） / private key of that certificate (PEM)")
	c.Flags().StringVar(&f.icp, "icp", "", "ICP 备案号，显示在页脚 / ICP filing number for the footer")
	c.Flags().StringVar(&f.police, "police-filing", "", "公安备案号，显示在页脚 / police filing number for the footer")
	c.MarkFlagsRequiredTogether("cert", "key")
	c.AddCommand(inviteCommand(), stickCommand())
	return c
}

func stickCommand() *cobra.Command {
	var dir, boxes string
	c := &cobra.Command{
		Use:   "stick DIR",
		Short: "两边网络不通时，用 U 盘交换来件和答复 / exchange messages and answers by USB drive across an air gap",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			e, err := node.WindowStick(c.Context(), dir, boxes, args[0])
			if e == nil {
				return err
			}
			out := c.OutOrStdout()
			for _, name := range e.In {
				tell(out, "已读入：%s", "read: %s", name)
			}
			for name, why := range e.Refused {
				tell(out, "没有读入：%s：%s", "not read: %s: %s", name, sentence(why))
			}
			for code, n := range e.Out {
				tell(out, "已写出：%s %d 件", "written: %s %d messages", code, n)
			}
			if err == nil && len(e.Out) == 0 {
				tell(out, "没有待取的来件", "no message waits")
			}
			return err
		},
	}
	c.Flags().StringVar(&dir, "data", "", "窗口自己的目录 / directory of the portal")
	c.Flags().StringVar(&boxes, "boxes", "127.0.0.1:8091", "运行中的窗口供主机接入的地址 / the running portal's address for boxes")
	require(c, "data")
	return c
}

func inviteCommand() *cobra.Command {
	var dir, boxes, public string
	c := &cobra.Command{
		Use:   "invite CODE",
		Short: "给一个单位取接入码，七天内用一次 / print an organisation's invitation, valid once within a week",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			var text string
			_, err := handOver(dir, func() (err error) {
				text, err = node.InviteToWindow(dir, args[0], boxes, public)
				return err
			})
			if err != nil {
				return err
			}
			fmt.Fprintf(c.OutOrStdout(), "%s\n", text)
			tell(c.ErrOrStderr(), "请该单位的系统管理员粘贴到：系统对接 → 群众窗口", "its system administrator pastes it under Integrations → Portal")
			return nil
		},
	}
	c.Flags().StringVar(&dir, "data", "", "窗口自己的目录 / directory of the portal")
	c.Flags().StringVar(&boxes, "boxes", "", "单位主机能连到的地址和端口 / address and port at which boxes reach the portal")
	c.Flags().StringVar(&public, "public", "", "群众打开的网址 / URL that citizens open")
	require(c, "data", "boxes", "public")
	return c
}

func (f *windowFlags) serve(ctx context.Context, log *slog.Logger, ready func(people, boxes net.Addr)) error {
	o := node.WindowOptions{Dir: f.dir, Log: log, ICP: f.icp, PoliceFiling: f.police}
	if f.cert != "" {
		given, err := certs.OpenGiven(f.cert, f.key)
		if err != nil {
			return err
		}
		o.TLS = given.Config()
	}
	var err error
	if o.People, err = net.Listen("tcp", f.people); err != nil {
		return err
	}
	if o.Boxes, err = net.Listen("tcp", f.boxes); err != nil {
		return errors.Join(err, o.People.Close())
	}
	ready(o.People.Addr(), o.Boxes.Addr())
	return node.ServeWindow(ctx, o)
}

// besideBox is a window on the same machine as a box: for a small town, and to see it.
// It has a directory and a process of its own.
func besideBox(dir, listen string) (windowFlags, error) {
	host, port, err := net.SplitHostPort(listen)
	if err != nil {
		return windowFlags{}, err
	}
	ip := net.ParseIP(host)
	if ip == nil || !ip.IsPrivate() && !ip.IsLoopback() {
		return windowFlags{}, errorf("--window 只能用内网地址；面向互联网请在另一台机器上运行 fengqiao window",
			"--window takes only a LAN address; for the internet run fengqiao window on a machine of its own")
	}
	n, err := strconv.Atoi(port)
	if err != nil {
		return windowFlags{}, err
	}
	return windowFlags{dir: filepath.Join(dir, "window"), people: listen, boxes: net.JoinHostPort("127.0.0.1", strconv.Itoa(n+1))}, nil
}

// pause between two starts of a window that ended.
const windowPause = 5 * time.Second

// child keeps the window running as a process of its own.
func (f *windowFlags) child(ctx context.Context, log *slog.Logger) {
	program, err := os.Executable()
	for ctx.Err() == nil {
		if err == nil {
			run := exec.CommandContext(ctx, program, "window", "--beside-box", "--data", f.dir, "--listen", f.people, "--boxes", f.boxes)
			run.Stderr = os.Stderr
			run.Cancel = func() error { return run.Process.Signal(syscall.SIGTERM) }
			run.WaitDelay = 15 * time.Second
			err = runBehind(run)
		}
		if ctx.Err() == nil {
			log.Error("the portal ended and begins again", "err", err)
		}
		err = nil
		select {
		case <-time.After(windowPause):
		case <-ctx.Done():
		}
	}
}

// connect pairs a box with the window beside it, as soon as the box has an organisation.
func (f *windowFlags) connect(ctx context.Context, log *slog.Logger, n *node.Node) {
	for ctx.Err() == nil {
		if at, err := n.WindowAddress(); n.Box.Organisation() != "" && err == nil {
			if at == f.boxes || at != "" && !strings.HasPrefix(at, "127.") {
				return // with this one, or with one elsewhere that people chose
			}
			text, err := node.InviteToWindow(f.dir, n.Box.Organisation(), f.boxes, "http://"+f.people)
			if err == nil {
				err = n.ConnectWindow(ctx, text)
			}
			if err == nil {
				return
			}
			log.Info("the portal is not connected yet", "err", err)
		}
		select {
		case <-time.After(windowPause):
		case <-ctx.Done():
		}
	}
}
