// Package upkeep looks after the box itself: its backups, audit log, certificates and clock.
package upkeep

import (
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Upkeep looks after the box.
type Upkeep struct {
	*view.Views

	Night Nightly
	// The command line changes these two settings as well as their pages.
	ClockSetting, NightlySetting route.State

	certificate Certificates
	lineEnds    atomic.Pointer[func() time.Time]
	countyClock *countywide.Setting
	copying     copying
	keptMissing atomic.Bool // whether the last backup had to leave out the kept buckets
	auditCopies auditCopies
	syslog      syslogSender
	sure        sure // read at the start, and by rounds of Supervise
	levelPlan   atomic.Pointer[func(lang string) *api.LevelPlan]
	recovery    atomic.Pointer[func() ([]domain.Text, error)]
}

// New stands on the layer below, and adds its work there.
func New(below *view.Views) *Upkeep {
	b := &Upkeep{Views: below}
	b.prepare()
	return b
}

func (b *Upkeep) prepare() {
	b.Added.Loads = append(b.Added.Loads, b.loadNightly, b.loadSure)
	b.Added.Lists = append(b.Added.Lists, ledger.Lists{Part: "upkeep", Version: 1, Of: listsOfUnsure, Feeds: hasUnsure})
	b.StepHooks.Due = append(b.StepHooks.Due, b.dateUnsure)
	b.Added.Health = append(b.Added.Health, b.CertificateCheck, b.SheetCheck, b.nightlyLine, b.recoveryLine, b.atRestLines)
	b.Added.Jobs.Add(
		jobs.Job{Name: "clock.check", Every: ledger.TendEvery, Run: b.holdClock},
		jobs.Job{Name: "backup.watch", Every: nightlyLook, Run: b.WatchNightly},
	)
	b.ViewHooks.Inbox = append(b.ViewHooks.Inbox,
		view.InboxSource{ID: "clock", Title: domain.Text{ZH: "时钟", EN: "Clock"}, Who: route.Desk.Who, Read: b.clockRows},
		view.InboxSource{ID: "level", Title: domain.Text{ZH: "规则级别", EN: "Rules level"}, Who: []string{domain.RoleSystemAdmin},
			Read: b.levelRows})
	b.ViewHooks.BackupFails = func() bool { return b.nightlyPlan().Alarm != 0 }
	b.ViewHooks.Inbox = append(b.ViewHooks.Inbox,
		view.Endings(domain.Text{ZH: "证书和工作日历", EN: "Certificates and the calendar"}, view.AdminsAndLeaders, b.endings))
	b.countyClock = b.Shared.Add(b.countyTimeServer())
	b.Added.Loads = append(b.Added.Loads, b.useTimeSource)
	b.Routes = append(b.Routes, b.countyClock.Routes()...)
	b.joinRestored()
	b.joinCountyCopy()
	b.joinAuditCopy()
	b.joinSyslog()
	b.Added.Health = append(b.Added.Health, b.integrityLine)
	b.Routes = append(b.Routes, b.firstRestoreRoutes()...)
	b.Routes = append(b.Routes, b.routes()...)
	b.Routes = append(b.Routes, b.auditRoutes()...)
}
