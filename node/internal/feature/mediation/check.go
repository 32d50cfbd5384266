package mediation

import (
	"context"
	"errors"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// The justice office checks each filed dossier. It passes it, or returns it with the kind's step.

// The dossiers that wait are listed in local.db, since an archive is too large to read for every inbox.
var bucketChecks = localdb.Cache("dossier_checks")

const (
	actionPass = "pass_dossier"
	// After an upgrade or a restore, the list begins with the dossiers that changed within this time. Older ones can still be checked.
	checksRescanned = 92 * records.Day
)

func (s *service) registerCheck(reg *app.Registry) {
	reg.StepHook(app.StepHook{Take: matter.Planned(s.passDossier)})
	reg.RecordSection(showCheck)
	reg.Consumer(jobs.Consumer{Name: "mediation.checks", Kinds: []string{records.KindMediation}, Scope: s.app.Intake.SeatScope,
		Rescan: s.rescanChecks, Handle: s.listCheck, InTrial: true})
	reg.Inbox(view.InboxSource{ID: "dossier_checks", Title: domain.Text{ZH: "卷宗评查", EN: "Dossiers to check"},
		Who: []string{domain.RoleJusticeOfficer, domain.RoleLeader}, Read: s.checkRow})
}

// mayCheck is false for the case's own mediators, who are paid for it. A leader checks a case that all justice officers mediated.
func mayCheck(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	mediated := func(user envelope.RecordID) bool {
		return slices.Contains(slices.Concat(r.List(domain.FieldAssigned), status.Mediators(r)), user.String())
	}
	if mediated(c.User) || lookup.See(p, c.Subject, def, r).Sight < domain.SightTeam {
		return false
	}
	if p.IsJusticeOfficer(c, r.Custodian) {
		return true
	}
	officers := p.JusticeOfficers(r.Custodian)
	return policy.HasRole(c.Grants, domain.RoleLeader) && p.Runs(c, r.Custodian) && len(officers) > 0 &&
		!slices.ContainsFunc(officers, func(a envelope.Actor) bool { return !mediated(a.User) })
}

func awaitsCheck(r *domain.Record) bool {
	state, _ := records.DossierCheck(r)
	return !r.Erased && (state == records.DossierWaits || state == records.DossierChanged)
}

func (s *service) passDossier(c policy.Caller, id envelope.RecordID, step string, in matter.Input) ([]*matter.Draft, error) {
	if step != actionPass {
		return nil, nil
	}
	p := s.app.Node.Policy()
	r, def, err := s.app.Records.Visible(p, c.Subject, id)
	switch {
	case err != nil || def.ID != records.KindMediation:
		return nil, err
	case !mayCheck(p, c, def, r):
		return nil, errs.ErrForbidden
	case !awaitsCheck(r):
		return nil, errs.ErrState
	}
	note, err := s.app.Commands.DraftStep(c, id, records.StepNote, "", matter.Input{Note: "卷宗评查合格。" + in.Note})
	if err != nil {
		return nil, err
	}
	note.Open = records.DossierPass(r)
	return []*matter.Draft{note}, nil
}

func showCheck(v *view.Viewer, f lookup.Found, out *api.Record) error {
	r := f.Record
	if f.Def.ID != records.KindMediation || f.Sight < domain.SightTeam || r.Erased {
		return nil
	}
	due := awaitsCheck(r) && mayCheck(v.Policy, v.Caller, f.Def, r)
	if at := slices.IndexFunc(out.Actions, func(a api.Action) bool { return a.Step == records.StepReturnDossier }); at >= 0 {
		out.Actions[at].NoteTitle = v.Say("缺什么、哪里要改（调解员会看到）", "What is missing or wrong (the mediator reads this)")
		out.Actions[at].Likely = due
	}
	if due {
		title := v.Say("评查合格", "Pass the dossier")
		out.Next = &api.NextStep{Step: actionPass, Title: title}
		out.Actions = append(out.Actions, api.Action{Step: actionPass, Effect: actionPass, Title: title, Initials: "pchg", Allowed: true,
			Note: "optional", Hint: v.Say("奖补名单上会写明。卷宗再有改动，要重新评查。",
				"The list of subsidies will show it. After any change the dossier needs another check.")})
	}
	state, entry := records.DossierCheck(r)
	if entry.Step == "" {
		return nil
	}
	by := v.ActorName(entry.Actor) + " " + records.ClockTime(entry.At)
	text := v.Say("卷宗"+records.DossierStates[state].ZH+"（"+by+" 评查）。", records.DossierStates[state].EN+" (checked by "+by+"). ")
	if state == records.DossierReturned {
		told, err := v.Entry(f, entry)
		if err != nil {
			return err
		}
		text += records.NoteText(told)
	}
	out.Notes = append(out.Notes, api.RecordNote{ID: "dossier_check", Text: text, Urgent: state == records.DossierReturned})
	return nil
}

// listCheck keeps the list of waiting dossiers. An imported archive waits for nobody.
func (s *service) listCheck(_ context.Context, r *domain.Record) error {
	waits := awaitsCheck(r) && records.LastStep(r, records.StepArchive).At > 0 && s.app.Node.HoldsSeat(r.Custodian)
	switch _, listed, err := s.app.KV.Get(bucketChecks, r.ID[:]); {
	case err != nil || listed == waits:
		return err
	case listed:
		return s.app.KV.Delete(bucketChecks, r.ID[:])
	}
	return s.app.KV.Put(bucketChecks, r.ID[:], []byte{1}, time.Time{})
}

func (s *service) rescanChecks(_ context.Context, visit func(envelope.RecordID) error) error {
	now, _ := s.app.Node.Now()
	oldest := math.MaxInt64 - (now - checksRescanned.Milliseconds()) // The index has the newest change first.
	err := s.app.Records.Refresh()
	for _, tenant := range s.app.Intake.Seats() {
		filed := records.KeyOf("s", tenant, records.KindMediation, "archived")
		err = errors.Join(err, s.app.Records.Each(filed, 0, oldest, func(r *domain.Record) error { return visit(r.ID) }))
	}
	return err
}

// checkRow counts the dossiers that wait for the viewer in one row, which opens the first of them.
func (s *service) checkRow(_ context.Context, v *view.Viewer) ([]view.InboxRow, error) {
	listed, err := s.app.KV.Scan(bucketChecks, nil, math.MaxInt)
	var waiting []envelope.RecordID
	for _, row := range listed {
		r, def, failed := s.app.Records.Visible(v.Policy, v.Caller.Subject, envelope.RecordID(row.Key))
		if failed == nil && awaitsCheck(r) && mayCheck(v.Policy, v.Caller, def, r) {
			waiting = append(waiting, r.ID)
		} else if !errors.Is(failed, errs.ErrNotFound) {
			err = errors.Join(err, failed)
		}
	}
	if len(waiting) == 0 {
		return nil, err
	}
	count := strconv.Itoa(len(waiting))
	return []view.InboxRow{{Key: bucketChecks.Name(), Group: view.GroupOther, Stamp: count, Page: "r/" + waiting[0].String(),
		Tag: v.Say("卷宗评查", "Dossiers"), Title: v.Say(count+" 份卷宗待评查", "Dossiers to check: "+count),
		Progress: v.Say("已归档", "Filed"), Action: view.InboxAction{Title: v.Say("评查下一份", "Check the next")}}}, err
}
