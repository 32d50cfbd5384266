package upkeep

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// NightlyFile is what a person chose for the backup of each night, and how
// the last one went. It lies in the data directory, where no archive takes it
// along: a restored box writes to nobody's stick until a person says so.
const NightlyFile = "backup.json"

const (
	nightlyLook  = time.Minute      // how often the box asks itself whether one is due
	NightlyAgain = 10 * time.Minute // until a failed one is tried again
	nightlyLate  = 26 * time.Hour   // a day and a slow night
	nightlyGrace = 15 * time.Minute // after a start, in which a box without a schedule may still get its backup
	mostKept     = 400

	keptWhileDamaged = 150 // nights, which stays below the life of an archive
)

// Archivist makes the archives; node has it.
type Archivist interface {
	// Take marks a directory that a person named, and tries to write there.
	Take(dir string) error
	// Make writes an archive to a marked directory, proves it, and removes
	// what the box has there beyond the newest ones. An archive that is named
	// stands, also where an error says that older ones could not go.
	Make(ctx context.Context, dir string, keep int) (name string, bytes int64, err error)
}

// TargetError says in words what is wrong with a target.
type TargetError struct {
	Text  domain.Text
	Cause error
}

func (e *TargetError) Error() string { return "service: backup: " + e.Text.EN }

func (e *TargetError) Unwrap() error { return e.Cause }

// Nightly is the backup that the box makes by itself.
type Nightly struct {
	mu        sync.Mutex
	plan      nightlyPlan
	archivist atomic.Pointer[Archivist]
	wake      chan struct{}
	hurry     atomic.Bool // a person wants one now
	running   atomic.Bool
	target    atomic.Uint32 // as it was seen last
	Watching  sync.Mutex
}

// How a target stands. A dead disk may hang whoever looks at it, so that only
// the one that makes the archives does.
const (
	targetWell uint32 = iota
	targetOwnDisk
	targetUnmounted
	targetMissing
)

func (b *Upkeep) lookAtTarget(p nightlyPlan) uint32 {
	same, err := b.sameDisk(p.Dir)
	seen := targetWell
	switch {
	case p.Dir == "":
	case err != nil:
		seen = targetMissing
	case same && p.OwnDisk:
		seen = targetOwnDisk
	case same:
		seen = targetUnmounted
	}
	b.Night.target.Store(seen)
	return seen
}

// nightlyPlan is the file. Times are Unix ms.
type nightlyPlan struct {
	Dir     string `json:"dir"` // "": none is made
	Hour    int    `json:"hour"`
	Keep    int    `json:"keep"`
	OwnDisk bool   `json:"own_disk,omitempty"` // a person was warned and wants it
	Chosen  int64  `json:"chosen"`

	Made    int64        `json:"made,omitempty"` // the newest that was proved
	Name    string       `json:"name,omitempty"`
	Bytes   int64        `json:"bytes,omitempty"`
	Tried   int64        `json:"tried,omitempty"`
	Problem *domain.Text `json:"problem,omitempty"` // of the last try
	Alarm   int64        `json:"alarm,omitempty"`   // round of the one that stands

	Copy countyCopy `json:"county,omitzero"`
}

// night is when the backup was due last.
func (p nightlyPlan) night(now int64) int64 {
	t := time.UnixMilli(now).In(records.Local)
	at := time.Date(t.Year(), t.Month(), t.Day(), p.Hour, 0, 0, 0, records.Local)
	if at.After(t) {
		at = at.AddDate(0, 0, -1)
	}
	return at.UnixMilli()
}

// due: also by day, where the night found no stick or a box that was off. A
// time ahead is that of a clock which was set back since.
func (p nightlyPlan) due(now int64) bool {
	rests := p.Problem != nil && p.Tried <= now && now-p.Tried < NightlyAgain.Milliseconds()
	return p.Dir != "" && !rests && (p.Made < p.night(now) || p.Made > now)
}

// ConnectArchivist gives the box the way to make archives.
func (b *Upkeep) ConnectArchivist(a Archivist) { b.Night.archivist.Store(&a) }

func (b *Upkeep) loadNightly() error {
	b.Night.wake = make(chan struct{}, 1)
	raw, err := os.ReadFile(filepath.Join(b.Opts.Dir, NightlyFile))
	if err == nil {
		err = json.Unmarshal(raw, &b.Night.plan)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // health says that none is made
		b.Log.Error("what was chosen for the backup of the night cannot be read", "err", err)
		b.Night.plan = nightlyPlan{}
	}
	return nil
}

func (b *Upkeep) nightlyPlan() nightlyPlan {
	b.Night.mu.Lock()
	defer b.Night.mu.Unlock()
	return b.Night.plan
}

// changeNightly keeps the plan with a change.
func (b *Upkeep) changeNightly(change func(*nightlyPlan)) error {
	n := &b.Night
	n.mu.Lock()
	defer n.mu.Unlock()
	next := n.plan
	change(&next)
	raw, err := json.MarshalIndent(next, "", " ")
	if err == nil {
		err = diskspace.AsFull(disk.WriteFile(filepath.Join(b.Opts.Dir, NightlyFile), raw))
	}
	if err == nil {
		n.plan = next
	}
	return err
}

// SetNightly names where the backup of each night goes. The first is made at
// once, so that people see it work.
func (b *Upkeep) SetNightly(c policy.Caller, in api.NightlyInput) (api.Nightly, error) {
	if err := b.checkNightly(in); err != nil {
		return api.Nightly{}, err
	}
	now, _ := b.Clock.Now()
	err := b.changeNightly(func(p *nightlyPlan) {
		next := nightlyPlan{Dir: in.Dir, Hour: in.Hour, Keep: in.Keep, OwnDisk: in.OwnDisk, Chosen: now, Alarm: p.Alarm}
		if p.Dir == in.Dir {
			next.Made, next.Name, next.Bytes, next.Copy = p.Made, p.Name, p.Bytes, p.Copy
		}
		*p = next
	})
	if err == nil {
		err = b.HurryNightly()
	}
	if err == nil {
		err = b.NoteFor(c.User, audit.Entry{Action: "backup_nightly", Result: "ok", Details: map[string]string{"directory": in.Dir}})
	}
	return b.Nightly(c.Lang), err
}

func (b *Upkeep) checkNightly(in api.NightlyInput) error {
	var wrong errs.InputError
	if in.Hour < 0 || in.Hour > 23 {
		wrong.Add("hour", "out_of_range", "钟点应为 0 至 23", "The hour is 0 to 23.")
	}
	if in.Keep < 1 || in.Keep > mostKept {
		wrong.Add("keep", "out_of_range", "保留份数应为 1 至 400", "Between 1 and 400 archives stay.")
	}
	if !filepath.IsAbs(in.Dir) {
		wrong.Add("dir", "not_absolute", "请填写完整的目录，例如 /media/fengqiao", "Name the whole directory, such as /media/fengqiao.")
	}
	if wrong.OrNil() != nil {
		return &wrong
	}
	data, err := filepath.Abs(b.Opts.Dir)
	if err != nil {
		return err
	}
	if inside, err := filepath.Rel(data, in.Dir); err == nil && filepath.IsLocal(inside) {
		wrong.Add("dir", "data_directory", "备份不能放在数据目录里", "Archives cannot lie in the data directory.")
	} else if same, err := b.sameDisk(in.Dir); err == nil && same && !in.OwnDisk {
		wrong.Add("own_disk", "same_disk", "这个目录和数据在同一块盘上：硬盘损坏时备份也会丢失。如果应当是 U 盘，说明它没有挂载；确实要用本机硬盘，请勾选确认（命令行加 --own-disk）",
			"This directory is on the same disk as the data: a dead disk takes the archives along. If it should be a stick, "+
				"the stick is not mounted; to use the box's own disk all the same, confirm it (--own-disk at the terminal).")
	}
	a := b.Night.archivist.Load()
	if a == nil {
		return errs.ErrState
	}
	if wrong.OrNil() != nil {
		return &wrong
	}
	if err := (*a).Take(in.Dir); err != nil {
		text := targetText(err)
		wrong.Add("dir", "no_target", text.ZH, text.EN)
	}
	return wrong.OrNil()
}

// targetText says an error of a target for people.
func targetText(err error) domain.Text {
	var known *TargetError
	if errors.As(err, &known) {
		return known.Text
	}
	return domain.Text{ZH: err.Error(), EN: err.Error()}
}

// sameDisk: a stick that lost its mount is a plain folder of the box's disk.
func (b *Upkeep) sameDisk(dir string) (bool, error) {
	data, err := os.Stat(b.Opts.Dir)
	if err != nil {
		return false, err
	}
	target, err := os.Stat(dir)
	if err != nil {
		return false, err
	}
	return device(data) == device(target), nil
}

// EndNightly has the box make none any more. The archives stay.
func (b *Upkeep) EndNightly(c policy.Caller) error {
	err := b.changeNightly(func(p *nightlyPlan) { *p = nightlyPlan{Alarm: p.Alarm} })
	ledger.Signal(b.Night.wake)
	return errors.Join(err, b.NoteFor(c.User, audit.Entry{Action: "backup_nightly_off", Result: "ok"}))
}

// HurryNightly has the next one made now.
func (b *Upkeep) HurryNightly() error {
	if b.nightlyPlan().Dir == "" {
		return errs.ErrState
	}
	b.Night.hurry.Store(true)
	ledger.Signal(b.Night.wake)
	return nil
}

// KeepNightly makes the archives until ctx ends.
func (b *Upkeep) KeepNightly(ctx context.Context) {
	tick := time.NewTicker(nightlyLook)
	defer tick.Stop()
	for {
		b.NightlyTurn(ctx)
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-b.Night.wake:
		}
	}
}

func (b *Upkeep) NightlyTurn(ctx context.Context) {
	now, _ := b.Clock.Now()
	p := b.nightlyPlan()
	seen := b.lookAtTarget(p)
	if b.Night.hurry.Swap(false) && p.Dir != "" || p.due(now) {
		b.backUp(ctx, p, seen)
	}
}

// backUp makes one archive and keeps how it went.
func (b *Upkeep) backUp(ctx context.Context, p nightlyPlan, seen uint32) {
	b.Night.running.Store(true)
	defer b.Night.running.Store(false)
	var name string
	var bytes int64
	var err error
	if seen == targetUnmounted {
		err = &TargetError{
			Text: health.Say(
				"%s 现在是本机硬盘上的普通目录：U 盘没有挂载，没有备份",
				"%s is a plain folder of the box's own disk now: the stick is not mounted, nothing was made",
				p.Dir,
			),
		}
	} else {
		if b.damaged() { // New archives hold the damage, and must not push out the good ones.
			p.Keep = max(p.Keep, keptWhileDamaged)
		}
		name, bytes, err = (*b.Night.archivist.Load()).Make(ctx, p.Dir, p.Keep)
	}
	if ctx.Err() != nil { // the box stops: it is made after the next start
		return
	}
	now, _ := b.Clock.Now()
	err = errors.Join(b.changeNightly(func(next *nightlyPlan) {
		if next.Chosen != p.Chosen { // a person chose another meanwhile
			return
		}
		next.Tried, next.Problem = now, nil
		if name != "" {
			next.Made, next.Name, next.Bytes = now, name, bytes
		}
		if err != nil {
			text := targetText(err)
			next.Problem = &text
		}
	}), err)
	if err != nil {
		b.Log.Warn("the backup of the night failed", "err", err)
	}
	ledger.Signal(b.copying.wake)
	if err := b.WatchNightly(ctx); err != nil {
		b.Log.Warn("nobody could be told how the backup of the night went", "err", err)
	}
}

// nightlyLate: a stick that hangs gives no error. A box that was off is not late, it
// makes the archive now.
func (b *Upkeep) nightlyLate(p nightlyPlan, now int64) bool {
	return p.Dir != "" && now-max(p.Made, p.Chosen) > nightlyLate.Milliseconds() && time.Since(b.Lifecycle.Started) > nightlyLate
}

// dayWithoutBackup reports whether a box without a schedule has made no archive for a day, counted at the earliest from
// its set-up or restore. A demo has a sheet to which nothing can be sealed, and is left alone.
func (b *Upkeep) dayWithoutBackup(p nightlyPlan, now int64) (bool, error) {
	demo := b.Recipient() != "" && !strings.HasPrefix(b.Recipient(), "age1")
	emergency := b.Policy.Load().Usernames[records.BreakGlassUser] // the last thing that a set-up makes
	if p.Dir != "" || demo || emergency.IsZero() || time.Since(b.Lifecycle.Started) < nightlyGrace {
		return false, nil
	}
	setUp, err := b.Record(emergency)
	if err != nil {
		return false, err
	}
	last, err := b.LastBackup()
	restored, _ := b.RestorationOf()
	return now-max(last, setUp.CreatedAt, restored.At) > nightlyLate.Milliseconds(), err
}

// WatchNightly has an alarm stand with people for as long as the backup of the
// night is not as it should be, a new one each night.
func (b *Upkeep) WatchNightly(ctx context.Context) error {
	b.Night.Watching.Lock()
	defer b.Night.Watching.Unlock()
	now, _ := b.Clock.Now()
	p := b.nightlyPlan()
	round := int64(0)
	missed, err := b.dayWithoutBackup(p, now)
	if err != nil {
		return err
	}
	if p.Problem != nil || b.nightlyLate(p, now) || missed {
		round = p.night(now)
	}
	if b.Organisation() == "" || round == p.Alarm {
		return nil
	}
	if p.Alarm != 0 {
		if err := b.clearAlarm(ctx, nightlyAlarm(b, p.Alarm)); err != nil {
			return err
		}
	}
	if round != 0 {
		if err := b.Raise(ctx, nightlyAlarm(b, round)); err != nil {
			return err
		}
	}
	return b.changeNightly(func(p *nightlyPlan) { p.Alarm = round })
}

// nightlyAlarm stands in the bar and does not ring: nobody can do anything
// about a stick at two in the morning.
func nightlyAlarm(b *Upkeep, round int64) matter.Alarm {
	return matter.Alarm{Reason: "backup", Level: 3, Round: round, Target: b.Organisation()}
}

// clearAlarm ends an alarm whose cause is gone, unless people did.
func (b *Upkeep) clearAlarm(ctx context.Context, a matter.Alarm) error {
	_, err := b.StepWith(
		ctx,
		b.BoxCallerFor(cmp.Or(a.For, b.Organisation())),
		a.ID(),
		"clear",
		"",
		matter.Input{Inputs: map[string]any{"reason": "handled"}},
		nil,
	)
	var refusal *errs.Refusal
	if errors.As(err, &refusal) || errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	b.Hurry()
	return err
}

// Nightly says what was chosen and how it goes.
func (b *Upkeep) Nightly(lang string) api.Nightly {
	now, _ := b.Clock.Now()
	p, l := b.nightlyPlan(), b.NightlyCheck()
	out := api.Nightly{
		Dir:     p.Dir,
		Hour:    p.Hour,
		Keep:    p.Keep,
		OwnDisk: p.OwnDisk,
		OK:      l.OK,
		Text:    l.Text.In(lang),
		Running: b.Night.running.Load(),
		MadeAt:  p.Made,
		Name:    p.Name,
		Bytes:   p.Bytes,
		Places:  places(),
	}
	if p.Dir == "" {
		out.Hour, out.Keep = 2, 14
		return out
	}
	out.NextAt = p.night(now) + 24*time.Hour.Milliseconds()
	return out
}

// NightlyWell is the line of readiness as a figure.
func (b *Upkeep) NightlyWell() bool { return b.NightlyCheck().OK }

// nightlyLine: who has no organisation yet is still being set up.
func (b *Upkeep) nightlyLine() []health.Check {
	if b.Organisation() == "" || b.IsTrial() {
		return nil
	}
	return []health.Check{b.NightlyCheck()}
}

func (b *Upkeep) NightlyCheck() health.Check {
	now, _ := b.Clock.Now()
	p := b.nightlyPlan()
	l := health.Check{Name: "backup", OK: true, Text: health.Say("每夜 %d 点备份到 %s", "every night at %d to %s", p.Hour, p.Dir)}
	made := time.UnixMilli(p.Made).In(records.Local).Format("2006-01-02 15:04")
	target := b.Night.target.Load()
	switch {
	case p.Dir == "":
		l.Text = health.Say("没有设置每夜备份", "none is made by night")
		if l.OK = b.backedUpElse(now); l.OK {
			l.Text = health.Say("最近已用其他方式备份，没有设置每夜备份", "a recent backup was made in another way; no nightly backup is set up")
		}
	case p.Problem != nil:
		l.OK, l.Text = false, *p.Problem
	case b.nightlyLate(p, now):
		l.OK = false
		l.Add(health.Say("，已经逾期", ", overdue"))
	case target == targetMissing, target == targetUnmounted:
		l.OK = false
		l.Add(health.Say("，盘现在没有接上或没有挂载", ", which is not in or not mounted now"))
	case target == targetOwnDisk:
		l.OK = false
		l.Add(health.Say("，与数据在同一块盘上，不能防硬盘损坏", ", on the same disk as the data, which does not guard against its loss"))
	}
	if p.Made != 0 {
		l.Add(health.Say("；上次 %s", "; the last one %s", made))
	}
	if b.keptMissing.Load() {
		l.OK = false
		l.Add(health.Say("。上次备份有全部事项，但缺少保存的视图、草稿等本机内容，请检查数据盘后重新备份",
			". The last backup has all records, but lacks saved views, drafts and other local work. Check the data disk and back up again"))
	}
	return l
}

// backedUpElse: where something else makes archives day by day, all is well.
func (b *Upkeep) backedUpElse(now int64) bool {
	last, err := b.LastBackup()
	return err == nil && now-last < nightlyLate.Milliseconds()
}
