package matter

import (
	"context"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	ErasingWait = 7 * 24 * time.Hour
	// AfterAbsence is how long what ran out while the box was off can still be
	// stopped: a working day.
	AfterAbsence = 8 * time.Hour

	catchUpLimit = 10 * time.Second
)

// ErasingUntil is when the waiting period ends. It follows from the record, so a restore leaves it alone.
func (b *Matters) ErasingUntil(c records.Consent) int64 {
	return max(c.Agreed.At+ErasingWait.Milliseconds(), b.startedAt+AfterAbsence.Milliseconds())
}

func (b *Matters) noteStart() error {
	b.startedAt, _ = b.Ledger.Clock.Now()
	return nil
}

// ErasingHeld says why an agreed erasure is not carried out even when its waiting period is over. It is empty if nothing holds it.
func (b *Matters) ErasingHeld(r *domain.Record, c records.Consent) (why domain.Text, err error) {
	p := b.Ledger.Policy.Load()
	def, lead, err := b.LeadOf(r)
	switch {
	case err != nil || c.Agreed == nil:
	case status.IsOpen(def, lead):
		why = health.Say("它并入的那一件又在办理，办结后才清除", "It is erased once the matter that it was merged into is closed again.")
	case r.Merged() && !p.HasLevel(domain.LevelEraseMerged):
		why = health.Say("归并件要等新一级规则启用后才清除，启用时间见“县级联网”页",
			"A merged matter is erased once the newer rules are in force. The page County says when.")
	case c.Agreed.Op.Origin == b.Ledger.ID.Origin() && c.Agreed.Op.Incarnation == b.Ledger.ID.Incarnation():
		// This box has run since the consent, so it knows if somebody here stopped the erasure.
	case b.Ledger.InCounty() && !b.caughtUp.Load():
		why = health.Say("本机与县里同步后才清除，以免漏掉已经提出的停止",
			"It is erased once this box has caught up with the county, which may know that somebody stopped it.")
	case len(p.MemberTenants()) < 2 && b.Ledger.JustRestored():
		why = health.Say("本机刚从备份恢复，备份之后停止过的请再停止一次；管理员核对完或恢复满三日后才清除",
			"This box was just restored. If the erasure was stopped after the backup, stop it again. "+
				"Nothing is erased until an administrator has checked the restore, or for three days.")
	}
	return why, err
}

// LeadOf returns the matter that a record was merged into, or else the record itself.
func (b *Matters) LeadOf(r *domain.Record) (def *domain.Definition, lead *domain.Record, err error) {
	if lead, err = status.Lead(r, b.Ledger.Record); err != nil {
		return nil, nil, err
	}
	def, known := b.Ledger.Policy.Load().Definition(lead.Definition)
	if !known {
		return nil, nil, errs.ErrUnknownKind
	}
	return def, lead, nil
}

// catchUpForErasures fetches what the county knows, once after each start. It does so as soon as an erasure waits,
// since the line may be cut on the day that it is due.
func (b *Matters) catchUpForErasures(ctx context.Context) error {
	if !b.Ledger.InCounty() || b.caughtUp.Load() {
		return nil
	}
	if waiting, err := b.Ledger.Store.Scan(records.KeyOf("e"), nil, false, 1); err != nil || len(waiting) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, catchUpLimit)
	defer cancel()
	caughtUp, err := b.Ledger.CatchUp(ctx)
	if err != nil { // Being cut off is no failure of the job.
		b.Ledger.Log.Debug("the box has not caught up with its county about erasures", "err", err)
	}
	b.caughtUp.Store(caughtUp)
	return nil
}
