package view

import (
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// RestoredText says what a restored box lacks.
func (b *Views) RestoredText(r ledger.Restoration) domain.Text {
	if b.Ledger.InCounty() {
		return health.Say("本机从 %s 的备份恢复。此后已送到县里的内容会自动取回，没有送到的需要重新录入",
			"This box was restored from the backup of %s. Later work comes back if it had reached the county; enter the rest again.", r.Hour())
	}
	return health.Say("本机从 %s 的备份恢复，此后办理的内容不在本机，需要重新录入",
		"This box was restored from the backup of %s. Work done since then is missing; enter it again.", r.Hour())
}

// restoredNotice stands on every page of a trial copy, and of a restored box until an administrator has reviewed it.
func (b *Views) restoredNotice(c policy.Caller) domain.Text {
	if b.Ledger.IsTrial() {
		r, _ := b.Ledger.RestorationOf()
		return health.Say("这是演练副本（%s 的备份），不与外界联系，在这里录入的内容不会进入正式系统",
			"This is a trial copy of the backup of %s. It contacts nobody, and nothing entered here reaches the real box.", r.Hour())
	}
	r, open := b.Ledger.Unreviewed()
	if !open || len(c.Grants) == 0 { // A wall may hang where visitors see it.
		return domain.Text{}
	}
	return b.RestoredText(r)
}

// RestoredAlarm is raised once for a restore. A county raises the same one for each new incarnation of a box.
func (b *Views) RestoredAlarm(r ledger.Restoration) matter.Alarm {
	return matter.Alarm{Reason: "reborn", Level: 2, Round: int64(r.Incarnation), Target: b.Ledger.Organisation()}
}

// restoredTitle names the hour in that alarm, and is empty for every other.
func (v *Viewer) restoredTitle(ring *domain.Record) string {
	r, restored := v.Box.Ledger.RestorationOf()
	if !restored || v.Box.RestoredAlarm(r).ID() != ring.ID {
		return ""
	}
	return v.Say("本机已从备份恢复，请核对 "+r.Hour()+" 以后的事项", "This box was restored from a backup, check the work since "+r.Hour())
}
