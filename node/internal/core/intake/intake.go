// Package intake screens every text that comes in, and enters what the portal, other systems and devices send.
// Words of danger ring at the desk, and what may be confidential is held for the desk on shift. Of what comes
// from outside nothing is dropped. It also gives the desk its steps for the rules of the package protection.
package intake

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Steps of the kinds that take notes from outside.
const (
	StepSignal   = records.StepSignal // from another system or a device
	StepToldMore = "told_more"        // from a citizen
	StepOpinion  = "opinion"          // from a citizen, on a notice
)

const (
	fieldContent = "content"
	kindNotice   = "notice"
)

// Intake works on the matters of one box.
type Intake struct{ matters *matter.Matters }

// Of returns the intake of a box. It keeps no state.
func Of(m *matter.Matters) Intake { return Intake{m} }

// Register adds the desk's steps, the notes on a matter's page and the background work to a box.
func Register(v *view.Views) {
	in := Of(v.Matters)
	v.ViewHooks.Pages = append(v.ViewHooks.Pages, in.annotateCry, in.annotateWording, in.annotateFiles, in.annotate, in.annotateReporter,
		in.annotateMentions)
	v.ViewHooks.Inbox = append(v.ViewHooks.Inbox,
		view.InboxSource{ID: "wordings", Title: domain.Text{ZH: "转述", EN: "Wordings"}, Who: deskRoles, Read: in.awaitedWordings},
		view.InboxSource{ID: "danger", Title: domain.Text{ZH: "遇险求助", EN: "Reports of danger"}, Who: deskRoles, Read: in.cryRows})
	v.Ledger.Added.Lists = append(v.Ledger.Added.Lists,
		ledger.Lists{Part: "intake", Version: 3, Of: index, Feeds: func(r *domain.Record) bool {
			return r.Author().Role == domain.RoleBox && r.Definition.ID != records.KindAlarm || marks.Has(r.Steps, marks.Held)
		}})
	v.Ledger.Added.Jobs.AddConsumer(jobs.Consumer{Name: "intake.late_rises", Handle: in.ringLateRises, Rescan: in.eachOpenWithLateSteps,
		Scope: in.SeatScope})
	hooks := &v.Matters.StepHooks
	hooks.Screen = in.screen
	hooks.Entries[mentionLifted.Name] = mentionLifted
	hooks.Due = append(hooks.Due, in.followRoster)
	hooks.Alarms[records.ReasonDanger] = matter.AlarmRule{Cause: in.cryCause, WithoutMatter: true, Rest: matter.AlarmRest}
	hooks.Arrived = append(hooks.Arrived, in.applyEscalations, in.relayCries)
	hooks.Steps = append(hooks.Steps, []matter.StepHook{
		{Take: matter.Action(stepLift, in.lift)},
		{Take: matter.Action(stepRelease, in.release)},
		{Take: matter.Action(stepLiftMention, in.decideMentions(true))},
		{Take: matter.Action(stepRestoreMention, in.decideMentions(false))},
		{Take: matter.Action(stepGiveFiles, in.giveFiles)},
		{Validate: guardReportedFields},
		{Take: matter.Action(stepFalseAlarm, in.clearCries("false_alarm"))},
		{Take: matter.Action(stepDangerOver, in.clearCries("handled"))},
		{Companions: in.presumeEmergency},
	}...)
}

// SeatScope is the scope of a consumer that works for the tenants whose seats the box holds.
// It changes when a seat moves, so that the consumer looks at that tenant's records.
func (in Intake) SeatScope() (scope string, active bool, err error) {
	return strings.Join(slices.Sorted(slices.Values(in.Seats())), " "), true, nil
}

// Seats returns the tenants whose seats the box holds.
func (in Intake) Seats() []string {
	return in.matters.Ledger.Policy.Load().SeatsOf(in.matters.Ledger.ID.Origin(), in.matters.Ledger.Organisation())
}

// RaiseOnce raises an alarm unless it exists. That costs no write, so a consumer may call it at every change.
func (in Intake) RaiseOnce(ctx context.Context, a matter.Alarm) error {
	if _, err := in.matters.Ledger.Record(a.ID()); !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	return in.matters.RaiseAlarm(ctx, a)
}

func heldKey(custodian string) []byte { return records.KeyOf("held", custodian) }

func escalatedKey(custodian string) []byte { return records.KeyOf("escalated", custodian) }

// index lists the held matters, those with a higher level that is still to be applied, and those that may need a wording.
func index(d *ledger.Deriver, _ *policy.Policy, _ string) {
	if domain.Accuses(d.Def, d.R) && status.Held(d.Def, d.R) {
		d.Key(heldKey(d.R.Custodian), d.R.CreatedAt)
	}
	if d.Open && policy.IsMatter(d.Def) && (records.WithUnit(d.R) || len(d.R.Assists) > 0) {
		d.Key(withUnitsKey(d.R.Custodian), d.R.CreatedAt)
	}
	if d.Open && len(pendingEscalations(d.R)) > 0 {
		d.Key(escalatedKey(d.R.Custodian), d.R.CreatedAt)
	}
}

// leading returns the matter that people work on in place of one that was merged or converted. For a part of an accusation
// that has ended, and so may have no reader left, it is the accusation.
func (in Intake) leading(r *domain.Record) (*domain.Record, error) {
	lead, err := in.followLinks(r)
	if err != nil {
		return nil, err
	}
	inherited := domain.ProtectionOf(lead)
	if !inherited.Accuses || inherited.Cause == nil || inherited.Late || inherited.Cause.Erased || !in.ended(lead) {
		return lead, nil
	}
	accusation, err := in.matters.Ledger.Record(inherited.Cause.ID)
	if err != nil {
		return nil, err
	}
	return in.followLinks(accusation)
}

// followLinks follows merges, and conversions whose source still waits for the outcome of a matter that was not erased.
func (in Intake) followLinks(r *domain.Record) (*domain.Record, error) {
	chain, err := status.Follow(r, func(r *domain.Record) (envelope.RecordID, bool) {
		next, replaced := status.Replacement(r)
		return next, replaced && (r.Merged() || r.State == domain.StateConverted)
	}, in.matters.Ledger.Record)
	if err != nil {
		return nil, err
	}
	for i, r := range chain[:len(chain)-1] {
		if !r.Merged() && chain[i+1].Erased {
			return r, nil
		}
	}
	return chain[len(chain)-1], nil
}
