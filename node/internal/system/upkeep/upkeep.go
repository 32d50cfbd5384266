// Package upkeep looks after the box itself: its backups, audit log, certificates and clock.
//
// The nightly backup cannot be switched off. An archive is read back before it gets its name and older ones are
// removed. A restore may undo a revocation, so features list the access that they grant with Registry.Revivable. That
// access is unconfirmed until the box has caught up with its county, or an administrator has said what still holds.
package upkeep

import (
	"sync/atomic"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/countywide"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Upkeep looks after the box.
type Upkeep struct {
	Ledger  *ledger.Ledger
	Lookup  *lookup.Lookup
	Custody *custody.Custody
	Files   *files.Files
	Matters *matter.Matters
	Views   *view.Views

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
	sure        sure // read at the start, and by rounds of IssueDueCards
	levelPlan   atomic.Pointer[func(lang string) *api.LevelPlan]
	recovery    atomic.Pointer[func() ([]domain.Text, error)]
}

// New stands on the layer below, and adds its work there.
func New(core *view.Views) *Upkeep {
	b := &Upkeep{Ledger: core.Ledger, Lookup: core.Lookup, Custody: core.Custody, Files: core.Files, Matters: core.Matters, Views: core}
	b.prepare()
	return b
}

func (b *Upkeep) prepare() {
	b.Ledger.Added.Loads = append(b.Ledger.Added.Loads, b.loadNightly, b.loadSure)
	b.Ledger.Added.Lists = append(b.Ledger.Added.Lists, ledger.Lists{Part: "upkeep", Version: 1, Of: listsOfUnsure, Feeds: hasUnsure})
	b.Matters.StepHooks.Due = append(b.Matters.StepHooks.Due, b.dateUnsure)
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.CertificateCheck, b.SheetCheck, b.nightlyLine, b.recoveryLine, b.atRestLines)
	b.Ledger.Added.Jobs.Add(
		jobs.Job{Name: "clock.check", Every: ledger.TendEvery, Run: b.holdClock},
		jobs.Job{Name: "backup.watch", Every: nightlyLook, Run: b.WatchNightly},
	)
	b.Views.ViewHooks.Inbox = append(b.Views.ViewHooks.Inbox,
		view.InboxSource{ID: "clock", Title: domain.Text{ZH: "时钟", EN: "Clock"}, Who: route.Desk.Who, Read: b.clockRows},
		view.InboxSource{ID: "level", Title: domain.Text{ZH: "规则级别", EN: "Rules level"}, Who: []string{domain.RoleSystemAdmin},
			Read: b.levelRows})
	b.Views.ViewHooks.BackupFails = func() bool { return b.nightlyPlan().Alarm != 0 }
	b.Views.ViewHooks.Inbox = append(b.Views.ViewHooks.Inbox,
		view.Endings(domain.Text{ZH: "证书和工作日历", EN: "Certificates and the calendar"}, view.AdminsAndLeaders, b.endings))
	b.countyClock = b.Views.Shared.Add(b.countyTimeServer())
	b.Ledger.Added.Loads = append(b.Ledger.Added.Loads, b.useTimeSource)
	b.Views.Routes = append(b.Views.Routes, b.countyClock.Routes()...)
	b.joinRestored()
	b.joinCountyCopy()
	b.joinAuditCopy()
	b.joinSyslog()
	b.Ledger.Added.Health = append(b.Ledger.Added.Health, b.integrityLine)
	b.Views.Routes = append(b.Views.Routes, b.firstRestoreRoutes()...)
	b.Views.Routes = append(b.Views.Routes, b.routes()...)
	b.Views.Routes = append(b.Views.Routes, b.auditRoutes()...)
}
