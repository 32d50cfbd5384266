// Package membership owns the cluster member that a box is in its county. It opens, replaces and closes the member, connects
// it to the core, and lends it to the other packages of host, which must not keep it.
package membership

import (
	"context"
	"log/slog"
	"net"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
)

// Dir is the folder of the data directory that holds the member's certificate and log.
const Dir = "county"

// historyOf is where a box keeps what the county agreed on.
func historyOf(dir string) string { return filepath.Join(dir, "history", "county") }

// Options are the node's options that concern its county.
type Options struct {
	Dir        string // the data directory
	Version    string
	Log        *slog.Logger
	Clock      timesource.Clock // nil is the system's
	Dial       func(ctx context.Context, address string) (net.Conn, error)
	LogEntries uint64          // see cluster.Config
	Restart    func(why error) // closes the node and starts it again; it returns at once
}

// County is the box's membership of its county. A standalone box has one too, without a member.
type County struct {
	box     *assembly.Box
	own     ownJournal
	config  cluster.Config
	restart func(why error)
	status  func(lang string) (api.County, error)
	member  atomic.Pointer[cluster.Member] // nil on a lone box

	entering sync.Mutex
	closed   bool                       // with entering
	before   atomic.Pointer[api.County] // how the member stood that begins again; nil while there is one
}

// New connects a box to its membership. Handle and ReportWith come next, and then Open.
func New(box *assembly.Box, o Options) *County {
	c := &County{box: box, own: ownJournal{box: box, dir: o.Dir}, restart: o.Restart}
	c.config = cluster.Config{
		Dir:            filepath.Join(o.Dir, Dir),
		History:        historyOf(o.Dir),
		Signer:         box.Ledger.Signer(),
		Key:            box.Ledger.CountyKey(),
		Build:          o.Version,
		Machine:        box.Ledger,
		Journal:        &c.own,
		Attachments:    box.Files,
		Log:            o.Log,
		Fatal:          box.Ledger.Fail,
		Federate:       box.Ledger.Federate,
		Standalone:     func() bool { return !box.Ledger.InCounty() },
		Reborn:         box.Ledger.StartIncarnation,
		ReissueEarlier: c.own.reissueEarlier,
		SayAgain:       box.Ledger.ResumeReissue,
		Repeats:        box.Ledger.RepeatsDone,
		Again:          c.again,
		Dial:           box.Ledger.Dialer().County(o.Dial),
		Disk:           box.Ledger.Disk,
		Services:       map[string]cluster.Service{},
		Needs:          box.Custody.NeededLevel,
		Level:          box.Ledger.OwnLevel,
		Expect:         box.Ledger.ExpectLevel,
		LogEntries:     o.LogEntries,
		Window:         box.Features.Citizens.JoinWindow,
	}
	if o.Clock != nil {
		c.config.Clock = cluster.Clock{Now: func() time.Time { ms, _ := o.Clock.Now(); return time.UnixMilli(ms) }}
	}
	coreLink{c}.connect()
	return c
}

// Reporter describes the box to the other members, and the county to people.
type Reporter interface {
	Health() cluster.Health
	Upkeep() (cluster.Upkeep, error)
	Status(lang string) (api.County, error)
}

// ReportWith sets the reporter. It must be called before Open.
func (c *County) ReportWith(r Reporter) {
	c.config.Health, c.config.Upkeep, c.status = r.Health, r.Upkeep, r.Status
}

// Config returns what a member of this box is opened with, for asking a county before joining it.
func (c *County) Config() cluster.Config {
	c.entering.Lock()
	defer c.entering.Unlock()
	return c.config
}
