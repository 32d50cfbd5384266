package upkeep

import (
	"path/filepath"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const mostKept = 400

// Nightly says what was chosen and how it goes.
func (b *Upkeep) Nightly(lang string) api.Nightly {
	now, _ := b.Ledger.Clock.Now()
	p, l := b.nightlyPlan(), b.NightlyCheck()
	return api.Nightly{
		Dir:     p.Dir,
		Hour:    p.Hour,
		Keep:    p.Keep,
		OwnDisk: p.OwnDisk,
		OK:      l.OK,
		Text:    l.Text.In(lang),
		Running: b.Night.running.Load(),
		MadeAt:  p.Made,
		Name:    p.Name,
		Where:   b.folderOf(p.Where),
		Bytes:   p.Bytes,
		NextAt:  p.night(now) + 24*time.Hour.Milliseconds(),
		Places:  places(),
	}
}

// SetNightly says when the nightly backup is made and where it goes. Without a directory the box chooses, and no longer
// misses a drive that it had. An archive is made at once, so that people see it work.
func (b *Upkeep) SetNightly(c policy.Caller, in api.NightlyInput) (api.Nightly, error) {
	if err := b.checkNightly(in); err != nil {
		return api.Nightly{}, err
	}
	now, _ := b.Ledger.Clock.Now()
	err := b.changeNightly(func(p *nightlyPlan) {
		p.Dir, p.Hour, p.Keep, p.OwnDisk, p.Chosen = in.Dir, in.Hour, in.Keep, in.OwnDisk && in.Dir != "", now
		p.Found, p.Problem = "", nil
	})
	if err == nil {
		b.Night.hurry.Store(true)
		ledger.Signal(b.Night.wake)
		err = b.Ledger.AuditCaller(c, audit.Entry{Action: "backup_nightly", Result: "ok", Details: map[string]string{"directory": in.Dir}})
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
	if in.Dir != "" && !filepath.IsAbs(in.Dir) {
		wrong.Add("dir", "not_absolute", "请填写完整的目录，例如 /media/fengqiao", "Name the whole directory, such as /media/fengqiao.")
	}
	if wrong.OrNil() != nil || in.Dir == "" {
		return wrong.OrNil()
	}
	data, err := filepath.Abs(b.Ledger.Opts.Dir)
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
