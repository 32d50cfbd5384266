package legalaid

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// An application from before rules level 3 keeps its version of the kind, under which the justice office acts only on what it
// holds, registered or was copied in on. The desk therefore refers it with a copy.

const (
	actionRefer = "to_justice"
	stepCopy    = "copy"
	levelOwn    = 4
)

// referral is the input of the copy. It names people, because a copy to a whole township would reach its other offices too.
func referral(p *policy.Policy, tenant string) (in matter.Input, staffed bool) {
	var targets []any
	for _, a := range p.JusticeOfficers(tenant) {
		if id := any(a.User.String()); !slices.Contains(targets, id) {
			targets = append(targets, id)
		}
	}
	return matter.Input{Inputs: map[string]any{"targets": targets}, Note: "请司法所办理。"}, len(targets) > 0
}

func awaitsReferral(p *policy.Policy, def *domain.Definition, r *domain.Record) bool {
	return def.ID == records.KindLegalAid && def.Level < levelOwn && status.IsOpen(def, r) && !domain.Accuses(def, r) &&
		len(p.JusticeOfficers(r.Custodian)) > 0 && !p.JusticeHandles(def, r)
}

func (s *service) refer(c policy.Caller, id envelope.RecordID, step string, _ matter.Input) ([]*matter.Draft, error) {
	if step != actionRefer {
		return nil, nil
	}
	p := s.app.Node.Policy()
	r, def, err := s.app.Records.Visible(p, c.Subject, id)
	if err != nil || !awaitsReferral(p, def, r) {
		return nil, err
	}
	in, _ := referral(p, r.Custodian)
	draft, err := s.app.Commands.DraftStep(c, id, stepCopy, "", in)
	return []*matter.Draft{draft}, err
}

// referButton returns nil for somebody who may not refer the application.
func referButton(v *view.Viewer, f lookup.Found) *api.NextStep {
	if step, known := f.Def.Step(stepCopy); !known || !v.Offers(f.Def, step, f.Record) {
		return nil
	}
	return &api.NextStep{Step: actionRefer, Title: v.Say("交司法所", "Refer to the justice office")}
}

func offerReferral(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Sight < domain.SightTeam || !awaitsReferral(v.Policy, f.Def, f.Record) {
		return nil
	}
	button := referButton(v, f)
	out.Notes = append(out.Notes, api.RecordNote{ID: actionRefer, Button: button,
		Text: v.Say("这件申请要由值班室按“交司法所”，司法所才能办理。",
			"The justice office can act on this application once the desk has referred it.")})
	if button != nil {
		out.Actions = append(out.Actions, api.Action{Step: button.Step, Effect: button.Step, Title: button.Title, Allowed: true})
	}
	return nil
}

func (s *service) referralRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	tenant := v.Policy.TenantOfCaller(v.Caller)
	err = s.eachReadable(v, openApplications(), func(f lookup.Found) {
		if f.Record.Custodian != tenant || !awaitsReferral(v.Policy, f.Def, f.Record) {
			return
		}
		row := view.InboxRow{Key: f.Record.ID.String(), Group: view.GroupSign, Matter: &f,
			Progress: v.Say("待值班室交司法所", "The desk has yet to refer it")}
		if button := referButton(v, f); button != nil {
			row.Group, row.Action = view.GroupDispatch, view.InboxAction{Title: button.Title, Step: button.Step}
		}
		rows = append(rows, row)
	})
	return rows, err
}
