// Package node runs a box inside a Go program: its storage, its search index and its HTTP interface.
//
// What the example shows keeps working with the next release: [Init], [New] with its [Options], [OpenBox], the [Node], and the
// [service.Box] with the types that it needs from the packages api, certs and domain, and from cluster/envelope.
// The other functions here, and the packages below node/unstable, serve the fengqiao command and may change in any release.
package node

import (
	"context"
	"crypto/tls"
	"errors"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"path/filepath"

	"github.com/fengqiao/fengqiao/node/certs"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/host/backups"
	"github.com/fengqiao/fengqiao/node/internal/host/httpapi"
	"github.com/fengqiao/fengqiao/node/internal/host/httpserve"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
	"github.com/fengqiao/fengqiao/node/internal/host/membership"
	"github.com/fengqiao/fengqiao/node/internal/host/raising"
	"github.com/fengqiao/fengqiao/node/internal/host/restore"
	"github.com/fengqiao/fengqiao/node/internal/host/rollout"
	"github.com/fengqiao/fengqiao/node/internal/host/support"
	"github.com/fengqiao/fengqiao/node/internal/host/upgrades"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/node/unstable/control"
	"github.com/fengqiao/fengqiao/search"
)

// Options of a node.
type Options struct {
	Dir     string // made by Init
	Log     *slog.Logger
	Clock   service.Clock // nil: the system's
	UI      fs.FS         // nil: no pages, the API alone
	Version string
	Demo    bool
	Fatal   func(error) // see service.Options
	Mirror  string      // see service.Options
	// Progress hears how far a start is; see service.Options.
	Progress func(stage string, done, total int64)
	// Dial opens lines to other boxes of the county; nil is TCP.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// CountyLog is how many entries of the county's log stay on the box; 0:
	// those of a month and more. Whoever was away for longer gets the rest
	// from the history.
	CountyLog uint64
	TLS       *TLS // nil: plain HTTP, for this machine or behind a proxy
	// Restart is called when the node is to be closed and made anew, with why.
	// It returns at once, so that whoever caused it has an answer. nil: the
	// process ends as by Fatal.
	Restart func(why error)
	// Programs is the directory of root's installer, see package upgrade. Without one the box takes no upgrade file.
	Programs string
	// Gateways are the TLS gateways in front of the box. It believes their X-Forwarded-For.
	Gateways []netip.Addr
	// MetricsFrom are the networks that may read /metrics, besides loopback. Through a gateway, both it and its client must be in them.
	MetricsFrom []netip.Prefix
}

// TLS is how a node serves its LAN.
type TLS struct {
	Config *tls.Config
	Root   []byte // PEM, offered for installing; nil for a certificate that browsers know
	// In place of both, what is renewed while the box runs:
	Own   *certs.Authority // the box's own
	Given *certs.Given     // another authority's
}

// connect tells the box under which certificate it serves.
func (t *TLS) connect(box *assembly.Box) {
	switch {
	case t.Own != nil:
		t.Config = t.Own.Config()
		box.System.Upkeep.ConnectAuthority(t.Own)
	case t.Given != nil:
		t.Config = t.Given.Config()
		box.System.Upkeep.ConnectGiven(t.Given)
	}
}

// Node is a running box.
type Node struct {
	Box     *service.Box
	core    *assembly.Box
	handler http.Handler
	index   *search.Index
	county  *county
	tls     *TLS
	stop    func() error // ends the jobs that run beside the box
}

// Init makes a new box in dir, and writes nowhere else. Its keys therefore lie in dir, and a copy of dir reveals everything.
// A box for real data is made with "fengqiao init" or protected with "fengqiao key move"; New opens it all the same.
func Init(dir string) error { return ledger.Init(dir) }

// New opens the box and starts following it.
func New(o Options) (*Node, error) {
	if err := FinishRestore(o.Dir); err != nil {
		return nil, err
	}
	if err := membership.Forget(o.Dir); err != nil {
		return nil, err
	}
	log, recent := support.KeepRecent(o.Log)
	o.Log = log
	public, err := OpenBox(
		service.Options{Dir: o.Dir, Log: o.Log, Clock: o.Clock, Version: o.Version, Fatal: o.Fatal, Mirror: o.Mirror, Progress: o.Progress},
	)
	if err != nil {
		return nil, err
	}
	box := assembly.Of(public)
	if err := restore.DropUpload(o.Dir); err != nil {
		return nil, errors.Join(err, box.Ledger.Close())
	}
	index, err := search.Open(box.System.Search.IndexDir())
	if err != nil {
		return nil, errors.Join(err, box.Ledger.Close())
	}
	indexing.Connect(box, index)
	if o.Restart == nil {
		o.Restart = func(why error) { go box.Ledger.StopForRestart(why) }
	}
	part, err := newCounty(box, o, recent)
	if err != nil {
		return nil, errors.Join(err, index.Close(), box.Ledger.Close())
	}
	connectBackups(box, part.membership, o)
	web := httpapi.Options{
		Box:      box,
		County:   part,
		Log:      o.Log,
		UI:       o.UI,
		Earlier:  filepath.Join(o.Dir, "ui"),
		Version:  o.Version,
		Demo:     o.Demo,
		Secure:   o.TLS != nil,
		Gateways: o.Gateways,

		MetricsFrom: o.MetricsFrom,
	}
	if o.TLS != nil {
		web.Root = o.TLS.Root
		o.TLS.connect(box)
	}
	server, err := httpapi.New(web)
	if err != nil {
		return nil, errors.Join(err, index.Close(), box.Ledger.Close())
	}
	l, err := control.Listen(o.Dir)
	if err != nil {
		return nil, errors.Join(err, index.Close(), box.Ledger.Close())
	}
	n := &Node{Box: public, core: box, handler: server.Handler(), index: index, county: part, tls: o.TLS}
	part.upgrades = upgrades.NewAgent(box, part.membership, n.handler,
		rollout.Options{Data: o.Dir, Programs: o.Programs, Version: o.Version, Log: log})
	part.Raiser = raising.Connect(box.Ledger, part.membership, part.Governor, part.upgrades.Busy)
	box.System.Upkeep.ConnectLevelPlan(part.Raiser.LevelPlan)
	if err := part.membership.Open(); err != nil {
		return nil, errors.Join(err, l.Close(), index.Close(), box.Ledger.Close())
	}
	n.stop = launch(box, l, door(box, o.Version, part), n.loops(log)...)
	return n, nil
}

// door is the technician's way to a box. county is nil for a box that does not run.
func door(box *assembly.Box, version string, county control.County) http.Handler {
	archivist := backups.New(box, version)
	return control.Handler(control.Options{Box: box, County: county, Plan: archivist.Plan, Archive: archivist.Archive})
}

// Handler answers HTTP.
func (n *Node) Handler() http.Handler { return n.handler }

// County is the box's part in its county.
func (n *Node) County() control.County { return n.county }

// Serve answers on a listener until ctx ends.
func (n *Node) Serve(ctx context.Context, l net.Listener) error {
	if n.tls == nil {
		return httpserve.LAN(ctx, l, n.handler, nil)
	}
	if n.tls.Config == nil { // Plain HTTP must not take the place of TLS.
		return errors.New("node: Options.TLS has no certificate")
	}
	return httpserve.LAN(ctx, l, n.handler, n.tls.Config)
}

// Ping fails if the store does not answer.
func (n *Node) Ping() error {
	_, err := n.core.Ledger.Head()
	return err
}

// Close stops following and closes the box.
func (n *Node) Close() error {
	return errors.Join(n.stop(), n.county.membership.Close(), n.index.Close(), n.Box.Close())
}
