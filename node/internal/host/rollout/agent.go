// Package rollout is the service's side of an upgrade. It stages a signed file, has a backup made, asks root's installer
// to take over, and on the county's box leads the other boxes through the same. Package upgrade has the installer.
package rollout

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// Box is what the agent needs of the box that it runs in.
type Box interface {
	Level() uint16
	Ready() bool // as /readyz says
	// Obstacle says what must happen in the county before this release can work there in full, or is the zero text.
	Obstacle() domain.Text
	Room(bytes int64) error
	LastBackup() (int64, error)
	HurryNightly() error
	Nightly(lang string) api.Nightly
	// Ordered audits that the county has told this box to install a version.
	Ordered(version string) error

	// Linked reports whether the box works together with another box of its county.
	Linked() bool
	// Members lists the county's boxes if this box governs it, and otherwise nothing.
	Members() []Member
	// MayGovern is true of the county's box, and of any box in a county that does not know yet who governs it.
	MayGovern() bool
	Governs(box envelope.Hash) bool
	// Call talks to another box's Serve until ctx ends. It fails with errors.ErrUnsupported if that box offers none.
	Call(ctx context.Context, box envelope.Hash, talk func(net.Conn) error) error
}

// Member is a box of the county.
type Member struct {
	Origin      envelope.Hash
	Name, Build string
	Self        bool
}

// Options describe an agent.
type Options struct {
	Box      Box
	Data     string // the data directory
	Programs string // root's directory; "" where there is no installer
	Version  string
	Log      *slog.Logger
	Jobs     *jobs.Scheduler // reports a panic in a visit to another box
}

// Agent looks after the upgrades of one box.
type Agent struct {
	o   Options
	dir string

	staging sync.Mutex // held while an upload is read, which takes long

	mu      sync.Mutex
	running upgrade.Running // as it was written last
	try     attempt
	nudged  time.Time
	spoilt  map[string]int // by plan: how often its program arrived damaged
	plan    plan
	heard   map[envelope.Hash]*visit
}

// attempt is an upgrade until the installer has answered. A restart forgets it, so that nothing is installed at an hour nobody chose.
type attempt struct {
	id      string
	step    string
	since   time.Time
	message domain.Text
}

const (
	backingUp = "backing_up"
	asked     = "asked"

	tick        = time.Second
	freshBackup = 15 * time.Minute
	backupLimit = 30 * time.Second // for a backup to begin
	answerLimit = 90 * time.Second
	nudgeEvery  = 20 * time.Second
)

// baselineVersion is the first release that knows envelope.BaselineLevel.
const baselineVersion = "2027.01.09.2448+g60224317"

// Release 0.3 has an installer, and this release keeps no data fit for it. That installer stays on the machine,
// and refuses to go back only if the service names a higher rules level than before. So the service names one.
const (
	outdatedRelease = "35a668dc"
	aboveOutdated   = 4
)

// New reads what an earlier run left.
func New(o Options) *Agent {
	a := &Agent{o: o, dir: filepath.Join(o.Data, upgrade.StageDir), spoilt: map[string]int{}, heard: map[envelope.Hash]*visit{}}
	var before upgrade.Running
	if err := errors.Join(a.load(upgrade.RunningFile, &before), a.load(planFile, &a.plan)); err != nil {
		o.Log.Error("the state of upgrades cannot be read", "err", err)
	}
	if strings.HasSuffix(before.Version, outdatedRelease) {
		before.Level = aboveOutdated
	}
	a.running = upgrade.Running{Instance: rand.Text(), Level: before.Level, ReadBefore: before.ReadBefore}
	if before.Version != o.Version && upgrade.Compare(before.Version, baselineVersion) >= 0 {
		a.running.ReadBefore = envelope.BaselineLevel
	}
	return a
}

// Run works until ctx ends.
func (a *Agent) Run(ctx context.Context) {
	if a.o.Programs == "" {
		return
	}
	var visits sync.WaitGroup
	defer visits.Wait()
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for said := ""; ; {
		if err := a.turn(); err == nil {
			said = ""
		} else if err.Error() != said {
			said = err.Error()
			a.o.Log.Warn("the upgrade does not get on", "err", err)
		}
		a.lead(ctx, &visits)
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// turn moves this box's own upgrade on.
func (a *Agent) turn() error {
	if _, err := upgrade.Pinned(a.o.Programs); err != nil {
		return nil // the page says so
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	root, err := upgrade.ReadState(a.o.Programs)
	if err != nil {
		return err
	}
	if a.try.id == root.Request {
		a.try = attempt{}
	}
	if root.Busy() || a.running.Beat == 0 || a.level() > a.running.Level {
		err = a.beat()
	}
	switch {
	case root.Busy():
		if why := a.o.Box.Obstacle(); why.EN != "" {
			err = errors.Join(err, errors.New(why.EN)) // The log keeps the reason after the previous release is back.
		}
		return errors.Join(err, a.nudge(root.Request)) // in case it was killed
	case a.try.step == backingUp:
		return errors.Join(err, a.awaitBackup())
	case a.try.step == asked && time.Since(a.try.since) < answerLimit:
		return errors.Join(err, a.nudge(a.try.id))
	case a.try.step == asked:
		a.giveUp(health.Say("安装程序没有应答，本机没有任何改动。请技术员查看 systemctl status fengqiao-upgrade。",
			"The installer does not answer, and nothing was changed. See systemctl status fengqiao-upgrade."))
	}
	return errors.Join(err, os.RemoveAll(filepath.Join(a.dir, upgrade.RequestFile)), a.dropInstalled())
}

// level is the rules level that the service names. The installer refuses to go back once that has risen,
// so it does not rise for a level that the previous program reads.
func (a *Agent) level() uint16 {
	if level := a.o.Box.Level(); level > a.running.ReadBefore {
		return max(level, a.running.Level)
	}
	return a.running.Level
}

// beat tells the installer how the box is. Beside an obstacle it is not ready, which has every installer take the upgrade back.
func (a *Agent) beat() error {
	backup, err := a.o.Box.LastBackup()
	if err != nil {
		return err
	}
	next := upgrade.Running{Version: a.o.Version, Instance: a.running.Instance, Beat: a.running.Beat + 1, Backup: backup,
		Ready: a.o.Box.Ready() && a.o.Box.Obstacle().ZH == "", Linked: a.o.Box.Linked(), Level: a.level(), ReadBefore: a.running.ReadBefore}
	if err := a.save(upgrade.RunningFile, next); err != nil {
		return err
	}
	a.running = next
	return nil
}

// nudge writes the request now and then, since systemd starts the installer when that file changes.
func (a *Agent) nudge(id string) error {
	if time.Since(a.nudged) < nudgeEvery {
		return nil
	}
	a.nudged = time.Now()
	return a.save(upgrade.RequestFile, upgrade.Request{ID: id})
}

// Install begins to upgrade this box to the staged file, and returns its version.
func (a *Agent) Install() (version string, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	m, _, err := a.staged()
	if err != nil {
		return "", err
	}
	return m.Version, a.begin(rand.Text())
}

func (a *Agent) begin(id string) error {
	if err := a.installable(); err != nil {
		return err
	}
	if !a.backedUp() && a.o.Box.HurryNightly() != nil {
		return upgrade.Refuse("升级前必须先备份：%[1]s", "A backup comes before an upgrade, but %[2]s",
			a.o.Box.Nightly("zh").Text, a.o.Box.Nightly("en").Text)
	}
	a.try = attempt{id, backingUp, time.Now(), health.Say("正在做升级前的备份。", "The backup before the upgrade is being made.")}
	return nil
}

func (a *Agent) backedUp() bool {
	at, err := a.o.Box.LastBackup()
	return err == nil && time.Since(time.UnixMilli(at)).Abs() < freshBackup
}

func (a *Agent) awaitBackup() error {
	switch nightly := a.o.Box.Nightly("zh"); {
	case nightly.Running:
		a.try.since = time.Now()
	case a.backedUp():
		a.try = attempt{a.try.id, asked, time.Now(), health.Say("备份已完成，等待安装程序。", "The backup is made; waiting for the installer.")}
		a.nudged = time.Time{}
		err := a.beat()
		if err == nil {
			err = a.nudge(a.try.id)
		}
		if err != nil {
			a.giveUp(explain(err))
		}
		return err
	case time.Since(a.try.since) > backupLimit:
		a.giveUp(health.Say("备份没有成功，所以没有升级：%[1]s", "The backup failed, so nothing was installed: %[2]s",
			nightly.Text, a.o.Box.Nightly("en").Text))
	}
	return nil
}

func (a *Agent) giveUp(why domain.Text) { a.try = attempt{a.try.id, upgrade.Refused, time.Now(), why} }

var errBusy = upgrade.Refuse("正在升级，请等它结束。", "An upgrade is under way. Wait until it has ended.")

// state is how the newest upgrade stands, whether the service or the installer has it.
func (a *Agent) state() (s upgrade.State, busy bool, err error) {
	if a.o.Programs == "" {
		return s, false, nil
	}
	s, err = upgrade.ReadState(a.o.Programs)
	if a.try.id != "" && a.try.id != s.Request && !s.Busy() {
		s = upgrade.State{Request: a.try.id, Step: a.try.step, At: a.try.since.UnixMilli(), Message: a.try.message}
		return s, a.try.step != upgrade.Refused, err
	}
	if why := a.o.Box.Obstacle(); s.Busy() && why.ZH != "" { // The installer knows only that the box is not ready.
		s.Message = health.Say("%[1]s。本次升级将被撤回。", "This upgrade is being taken back: %[2]s.", why.ZH, why.EN)
	}
	return s, s.Busy(), err
}

// Busy reports whether an upgrade is being installed or taken back, or that cannot be told.
func (a *Agent) Busy() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.idle() != nil
}

func (a *Agent) idle() error {
	_, busy, err := a.state()
	if busy {
		return errBusy
	}
	return err
}

func (a *Agent) installable() error {
	if err := a.idle(); err != nil {
		return err
	}
	if why := a.o.Box.Obstacle(); why.ZH != "" {
		return upgrade.Refuse("%[1]s。本机没有任何改动。", "Nothing was installed: %[2]s.", why.ZH, why.EN)
	}
	m, _, err := a.staged()
	if err != nil {
		return err
	}
	p, err := m.For(runtime.GOARCH, a.o.Version)
	if err == nil && !a.has(p) {
		err = errNoFile
	}
	return err
}

// Status says how things stand.
func (a *Agent) Status(lang string) (api.Upgrade, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	out := api.Upgrade{Running: a.o.Version, Boxes: []api.UpgradeBox{}}
	key, err := upgrade.Pinned(a.o.Programs)
	if err != nil {
		out.Trouble, out.Message = true, explain(err).In(lang)
		return out, nil
	}
	s, busy, err := a.state()
	out.Key, out.Busy, out.Message, out.At = upgrade.Fingerprint(key), busy, s.Message.In(lang), s.At
	out.Trouble = !busy && s.Step != "" && s.Step != upgrade.Done
	if m, _, err := a.staged(); err == nil { // one that the key does not cover is as good as none
		out.Staged, out.Install = m.Version, a.installable() == nil
	}
	a.describeCounty(&out, lang)
	return out, err
}

func (a *Agent) load(name string, v any) error {
	text, err := os.ReadFile(filepath.Join(a.dir, name))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return json.Unmarshal(text, v)
}

func (a *Agent) save(name string, v any) error {
	text, err := json.Marshal(v)
	if err = errors.Join(err, disk.MkdirAll(a.dir)); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(a.dir, name), text)
}
