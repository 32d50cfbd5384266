package matter

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// GuardConsent refuses who may not want a record erased now, with the reason.
func (b *Matters) GuardConsent(c policy.Caller, def *domain.Definition, r *domain.Record, reason string) error {
	var wrong errs.InputError
	leadDef, lead, err := b.LeadOf(r)
	if err != nil {
		return err
	}
	if status.IsOpen(leadDef, lead) {
		wrong.Add("step", "still_open", "还没有办结，不能清除", "It is still open and cannot be erased.")
		return &wrong
	}
	asked := lookup.ConsentOn(b.Ledger.Policy.Load(), def, r)
	concerned, err := b.concerned(r, c.User)
	switch _, quality := b.Ledger.Clock.Now(); {
	case err != nil:
		return err
	case concerned:
		wrong.Add(
			"step",
			"concerned",
			"事项里有您的名字或由您经办，请由其他人提请或同意",
			"The matter names you, or you handle it. Somebody else has to decide on this.",
		)
	case quality != envelope.TimeSet && quality != envelope.TimeSynced:
		wrong.Add(
			"step",
			"clock_unsure",
			"本机时间没有核准，无法计算七日，请先核对时钟",
			"The clock of this box is unsure, so no week can be counted. Compare it first.",
		)
	case asked.Agreed != nil:
		wrong.Add("step", "agreed_already", "已有两人同意，正在等待七日", "Two people agreed already; the week is running.")
	case asked.Asked != nil && asked.Asked.Actor.User == c.User:
		wrong.Add("step", "second_person", "您已提请，须由另一人同意", "You asked for it. Another person has to agree.")
	case asked.Asked == nil && reason == records.ReasonRetention:
		b.guardRetention(leadDef, lead, &wrong)
	}
	return wrong.OrNil()
}

func (b *Matters) guardRetention(def *domain.Definition, r *domain.Record, wrong *errs.InputError) {
	ends, limited := lookup.RetentionEnds(def, r)
	if !limited {
		wrong.Add("reason", "permanent", "保管期限为永久，不会期满", "It is kept for good; its retention never ends.")
		return
	}
	if now, _ := b.Ledger.Clock.Now(); time.UnixMilli(now).In(records.Local).Year() < ends {
		day := strconv.Itoa(ends) + "-01-01"
		wrong.Add("reason", "kept", "保管期限到 "+day+" 才满", "Its retention ends on "+day+".")
	}
}

// concerned reports whether a record names an account, as far as the box can
// tell: as who handles it or whom it is about, or by the person's name.
func (b *Matters) concerned(r *domain.Record, account envelope.RecordID) (bool, error) {
	id := account.String()
	of, err := b.Lookup.AccusedOf(r)
	if err != nil || r.ID == account || of.Involves(b.Ledger.Policy.Load(), r, id) {
		return err == nil, err
	}
	def, known := b.Ledger.Policy.Load().Definition(r.Definition)
	for path, v := range r.Open {
		if path == domain.FieldAssigned && known && domain.Accuses(def, r) {
			continue // nobody else sees it
		}
		if list, ok := v.([]string); v == any(id) || ok && slices.Contains(list, id) {
			return true, nil
		}
	}
	name, known := b.Lookup.PersonalName(account)
	if !known || len([]rune(name)) < 2 {
		return false, nil
	}
	for _, f := range r.Sealed {
		if f.Part != seal.Full {
			continue
		}
		text, err := b.Ledger.Open(r, f)
		if ledger.Unreadable(err) {
			continue
		}
		if err != nil || strings.Contains(text, name) {
			return err == nil, err
		}
	}
	return false, nil
}

// guardErasing: the step itself is taken when two people want it and the week
// is over, and nobody speaks of erasing but through the step.
func (t *Turn) guardErasing(d *Draft, r *domain.Record) error {
	switch {
	case d.Step.Effect == domain.Note && d.Values.Open[domain.InStep] == string(domain.Erase):
		var wrong errs.InputError
		wrong.Add("step", "unknown_field", "清除请用“清除个人信息”办理", "Take the step that erases instead.")
		return &wrong
	case d.Step.Effect != domain.Erase || r == nil || d.isCopy:
		return nil
	case slices.Equal(d.Step.Roles, []string{domain.RoleBox}) && policy.IsMachine(d.Caller.Subject):
		return nil // The kind has the box purge its records after a time.
	}
	if due, err := t.Matters.isDue(r, lookup.ConsentOn(t.Policy(), d.Def, r)); !due {
		return cmp.Or(err, errs.ErrForbidden)
	}
	return nil
}

// isDue reports whether a record is to be erased now.
func (b *Matters) isDue(r *domain.Record, c records.Consent) (bool, error) {
	if now, _ := b.Ledger.Clock.Now(); c.Agreed == nil || now < b.ErasingUntil(c) {
		return false, nil
	}
	held, err := b.ErasingHeld(r, c)
	return err == nil && held.ZH == "", err
}

// eraseDue takes the step on what two people want erased and nobody stopped.
// After a retention review these are thousands, so it is a job of its own, and no deadline waits for it.
func (b *Matters) eraseDue(ctx context.Context) error {
	now, quality := b.Ledger.Clock.Now()
	if quality != envelope.TimeSet && quality != envelope.TimeSynced || b.Ledger.Organisation() == "" {
		return nil
	}
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	b.erasingDue.Lock()
	defer b.erasingDue.Unlock()
	var failed []error // one that fails keeps no other
	p, tried := b.Ledger.Policy.Load(), false
	for _, custodian := range p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		// The list is in the order of asking, and nothing that was asked within the week can be due.
		err := b.Ledger.EachBetween(records.KeyOf("e", custodian), 0, now-ErasingWait.Milliseconds()+1, func(r *domain.Record) error {
			def, known := p.Definition(r.Definition)
			if !known {
				return nil
			}
			c := lookup.ConsentOn(p, def, r)
			due, err := b.isDue(r, c)
			if failed = append(failed, err); due {
				tried = true
				if err := b.eraseAgreed(ctx, def, r, c); !errors.Is(err, errs.ErrForbidden) || b.stillAgreed(def, r.ID) {
					failed = append(failed, err)
				}
			}
			return ctx.Err()
		})
		failed = append(failed, err)
	}
	if tried {
		if err := b.Ledger.Sync(ctx); !errors.Is(err, errs.ErrBehind) { // A later commit wakes the destruction again.
			failed = append(failed, err)
		}
	}
	return errors.Join(failed...)
}

// stillAgreed is false where somebody stopped an erasing, or the step was taken,
// since the record was read.
func (b *Matters) stillAgreed(def *domain.Definition, id envelope.RecordID) bool {
	r, err := b.Ledger.Record(id)
	return err != nil || lookup.ConsentOn(b.Ledger.Policy.Load(), def, r).Agreed != nil
}

// EachErasing visits the records that somebody wants erased.
func (b *Matters) EachErasing(p *policy.Policy, list []byte, visit func(*domain.Definition, *domain.Record, records.Consent) error) error {
	for h, err := range b.Ledger.Store.Walk(list, nil, false) {
		if err != nil {
			return err
		}
		r, err := b.Ledger.Record(h.ID)
		if err != nil {
			return err
		}
		def, known := p.Definition(r.Definition)
		if c := lookup.ConsentOn(p, def, r); known && c.Asked != nil {
			if err := visit(def, r, c); err != nil {
				return err
			}
		}
	}
	return nil
}

// eraseAgreed takes the step in the name of who asked for it.
func (b *Matters) eraseAgreed(ctx context.Context, def *domain.Definition, r *domain.Record, c records.Consent) error {
	by := c.Asked.Actor
	caller := policy.Caller{Subject: domain.Subject{User: by.User, Grants: []domain.Grant{{Role: by.Role, Organisation: by.Organisation}}}}
	step, _ := records.StepOf(def, domain.Erase)
	in := Input{Inputs: map[string]any{"reason": c.Asked.Inputs["reason"]}, Note: "两人同意，七日内无人停止"}
	d, err := b.DraftStep(caller, r.ID, step, "", in)
	if err != nil {
		return err
	}
	d.completer = b.unlessCountyDecides(func(context.Context, *write, *Draft) ([]*Draft, error) { return b.eraseCopies(caller, r.ID, in) })
	_, err = b.SubmitOne(ctx, d)
	return err
}
