// Package mediation has the forms that take a mediation case from acceptance to the archive, and the model clauses for agreements.
// Each form takes several steps of the kind and files their documents, all or nothing. It fills in what the case already says,
// and records a notice, a check or a visit only if the mediator confirms it.
package mediation

import (
	"embed"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

type service struct {
	app           *app.App
	waivers       app.EntryType[waiverEntry]
	voidedWaivers app.EntryType[waiverVoid]
}

// New registers the feature.
func New(a *app.App, reg *app.Registry) {
	s := &service{app: a}
	reg.Routes(
		s.form("acceptance", "acceptMediation", (*plan).acceptance,
			"Accept a case and file its application. With the input meet_at, also arrange the meeting"),
		s.form("session", "recordMediationSession", (*plan).session,
			"Record a meeting with its papers and any agreement. Inputs: rights_told, identity_checked, oral, meet_at, agreed_sum"),
		s.form("agreement", "draftMediationAgreement", (*plan).agreement,
			"File the agreement for signing. With the input oral, record an oral agreement. "+
				"Where the terms name other sums, the input agreed_sum says which is to be paid"),
		s.form("correction", "decideMediationCorrection", (*plan).correction,
			"With the input signed, record that the corrected agreement was signed. With the input drop, drop its draft"),
		s.form("payment", "recordMediationPayment", (*plan).payment,
			"Record a payment as the next proof of performance. The inputs payer and payee are items of the parties"),
		s.form("waiver", "recordMediationWaiver", (*plan).waiver,
			"Record that the input amount was waived, or void the waiver whose number is the input void. The note explains it"),
		s.form("closing", "closeMediation", (*plan).closing,
			"Record a return visit and the performance. With the input close or archive, also close or archive the case. "+
				"While money is owed, the input rest says whether it was paid or waived"),
		s.form(formEnding, "endMediation", (*plan).ending,
			"End a case without an agreement and issue its notice. Inputs: step, reason, rights_told, identity_checked, archive"),
		route.New(route.Route{Right: route.Matters, Method: route.Get, Path: "/mediations/:id/clauses", ID: "listModelClauses",
			Summary: "The model clauses that fit a case"}, route.About(s.clauses)),
	)
	reg.Kind(records.KindMediation, view.KindRules{Next: nextSteps, MarkTable: "agreement_mark"})
	reg.StepHook(app.StepHook{Compute: s.checkSignedTerms})
	reg.RecordSection(s.showConflicts)
	reg.RecordSection(showCase)
	reg.RecordSection(showSkippedAcceptance)
	reg.RecordSection(showEscalation)
	reg.RecordSection(showInForce)
	reg.RecordSection(s.showSettlement)
	reg.RowSection(showNextWhenReopened)
	reg.StepHook(app.StepHook{Compute: s.numberAndSigners, Companions: s.followDocument, Validate: guardSigned})
	reg.StepHook(app.StepHook{Take: s.takePerformance, Companions: s.reopen, Validate: guardPerformance})
	reg.StepHook(app.StepHook{Validate: guardWaiver})
	s.declareWaivers(reg)
	s.registerShortfalls(reg)
	s.registerCheck(reg)
	reg.RecordSection(showEnding)
	reg.StepHook(app.StepHook{Validate: guardAuthority})
	reg.StepHook(app.StepHook{Validate: guardEnding})
	reg.StepHook(app.StepHook{Validate: guardMistake})
	reg.StepHook(app.StepHook{Validate: guardSkippedAcceptance})
	reg.StepHook(app.StepHook{Validate: guardConfirmation})
}

func (s *service) form(name, id string, fill func(*plan), summary string) route.Route {
	take := func(c *route.Call, record envelope.RecordID, in api.StepInput) (api.Record, error) {
		_, err := s.app.Commands.SubmitForm(c.Context, c.Caller, matter.Form{
			Name: id, Record: record, Seen: in.Seen,
			Input: matter.Input{Fields: route.Fields(in.Fields), Inputs: route.Fields(in.Inputs), Note: in.Note, Answer: in.Answer,
				KeepDispatch: in.KeepDispatch},
			Plan: s.planner(c.Caller, name, fill),
		})
		if err != nil {
			return api.Record{}, err
		}
		return s.app.Views.Page(c.Caller, record)
	}
	return route.New(route.Route{Right: route.Matters, Method: route.Post, Path: "/mediations/:id/" + name, ID: id,
		Repeat: route.Operation, Summary: summary}, route.About(take))
}

type planner = func(*domain.Definition, *domain.Record, matter.Input) ([]matter.PlannedStep, error)

func (s *service) planner(c policy.Caller, name string, fill func(*plan)) planner {
	return func(def *domain.Definition, r *domain.Record, in matter.Input) ([]matter.PlannedStep, error) {
		v := s.app.Views.For(c)
		if def.ID != records.KindMediation {
			return nil, errs.ErrNotFound
		}
		if name != formEnding && v.See(def, r).Sight < domain.SightTeam { // They read names in full.
			return nil, errs.ErrForbidden
		}
		p := newPlan(s, v, def, r, in)
		fill(p)
		p.tell(in.Answer)
		return p.finish()
	}
}

// guardConfirmation refuses an application to the court with a tick that says no. The rules only demand that it is answered.
func guardConfirmation(_ *matter.Turn, d *matter.Draft, _ *domain.Record, wrong *errs.InputError) {
	if d.Def.ID != records.KindMediation || d.Step.ID != "apply_confirmation" {
		return
	}
	for _, tick := range d.Step.Inputs {
		if d.Values.Open["_"+tick.Key] == false {
			wrong.Add(tick.Key, "required", "请确认后勾选："+tick.Title.ZH, "Confirm and tick: "+tick.Title.EN+".")
		}
	}
}

// showCase adds the coming meeting and the dossier's place in the archive to the page of a case.
func showCase(_ *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindMediation {
		return nil
	}
	out.MeetAt = records.Meeting(f.Record)
	if number, ok := records.DossierNumberOf(f.Record); ok && out.Dossier != nil {
		out.Dossier.Number, out.Dossier.ShelfMark = number.String(), records.ShelfMark(f.Record)
	}
	return nil
}

// showEscalation says who has heard of a risk of violence. The step opens an event at the desk, and nothing reaches the police by itself.
func showEscalation(v *view.Viewer, f lookup.Found, out *api.Record) error {
	escalated := f.Def.ID == records.KindMediation && f.Record.Open["escalated"] == true
	if escalated && f.Sight >= domain.SightText && status.IsOpen(f.Def, f.Record) {
		out.Notes = append(out.Notes, api.RecordNote{ID: "escalated", Text: v.Say(
			"上报激化风险只通知值班室，不等于报警。有人身危险的，请直接拨打 110，并在备注里写明。",
			"Reporting a risk of violence tells the duty desk, not the police. If somebody is in danger, call 110 and say so in a note.")})
	}
	return nil
}
