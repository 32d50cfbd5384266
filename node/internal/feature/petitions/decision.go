package petitions

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// A township that is cut off may record a review while the county decides it. The county's own decision then replaces the
// recorded one, and the petition officer is told.

// followCounty enters what the county has decided on a petition of this box, and lists it if the township has to be told.
func (b *petitions) followCounty(ctx context.Context, r *domain.Record) (err error) {
	if !b.app.Node.HoldsSeat(r.Custodian) {
		return nil
	}
	for _, s := range stages {
		if decision, pending := pendingDecision(r, s); pending {
			if r, err = b.enterDecision(ctx, r, s, decision, false); err != nil {
				return err
			}
		}
	}
	if r, err = b.followRemand(ctx, r); err != nil {
		return err
	}
	_, listed, err := b.app.KV.Get(bucketCrossed, r.ID[:])
	switch crossed := openCheck(b.app.Node.Policy(), r) != nil; {
	case err != nil || crossed == listed:
		return err
	case crossed:
		return b.app.KV.Put(bucketCrossed, r.ID[:], []byte{1}, time.Time{})
	}
	return b.app.KV.Delete(bucketCrossed, r.ID[:])
}

// overrules reports whether an entry entered a decision of the county that came after the township had gone on.
func (s stage) overrules(e domain.Entry) bool {
	return marks.Of(e) == marks.Overruled && (slices.Contains(e.Changed, s.id+"_text") || e.Inputs["document"] == s.decide())
}

// pendingDecision returns the county's oldest decision that has not been entered.
func pendingDecision(r *domain.Record, s stage) (decision domain.Entry, pending bool) {
	var decisions []domain.Entry
	entered := 0
	for _, e := range records.AllEntries(r) {
		if e.Step == s.decide() {
			decisions = append(decisions, e)
		} else if e.Step == s.came() || s.overrules(e) && e.Inputs["quote"] == nil {
			entered++
		}
	}
	if entered >= len(decisions) || r.Erased || r.Merged() {
		return decision, false
	}
	return decisions[entered], true
}

// enterRefused enters the county's decisions that the order refused, because the township's record of the review,
// or a withdrawal, came first.
func (b *petitions) enterRefused(ctx context.Context) error {
	p := b.app.Node.Policy()
	return b.app.Records.EachUnapplied(records.KindPetition, func(r *domain.Record, u ledger.Unapplied) error {
		def, known := p.Definition(r.Definition)
		at := slices.IndexFunc(stages, func(s stage) bool { return s.decide() == u.Step })
		if !known || at < 0 || u.Reason != domain.ReasonState || r.Merged() || u.Tenant != p.AboveTenant(decider(p, r)) ||
			lastIndex(records.StandingSteps(r), stages[at].id) < 0 && !hasReached(r, "withdrawn") {
			return nil
		}
		_, err := b.enterDecision(ctx, r, stages[at], u.Entry(def), true)
		if errors.Is(err, jobs.ErrNotYet) { // This runs again when the key arrives.
			return nil
		}
		return err
	})
}

func (b *petitions) enterDecision(
	ctx context.Context, r *domain.Record, s stage, decision domain.Entry, refused bool,
) (*domain.Record, error) {
	note, _ := noteOf(decision) // The step requires it.
	text, err := b.app.Records.Carry(r, app.SameComplaint).Field(note)
	if errors.Is(err, errs.ErrNotGranted) {
		return nil, jobs.ErrNotYet
	} else if err != nil {
		return nil, err
	}
	p, box := b.app.Node.Policy(), b.app.Commands.SystemCaller(r.Custodian)
	in := matter.Input{Fields: map[string]any{s.organ(): p.Organ(p.TenantOf(r.AuthorOf(decision).Organisation)),
		s.id + "_decision": decision.Inputs["decision"], s.id + "_text": text}}
	if r.State == s.state() && !refused && isCurrent(r, decision) {
		return b.app.Commands.Step(ctx, box, r.ID, s.came(), "", in)
	}
	steps := records.StandingSteps(r)
	recorded := lastIndex(steps, s.id)
	if recorded >= 0 && lastIndex(steps, policy.StepServe) > recorded && r.Open[s.id+"_decision"] != decision.Inputs["decision"] {
		in.Fields[policy.FieldServed] = nil // The petitioner was served something else than the county's letter.
	}
	open := marks.Overruled.Values()
	if !isCurrent(r, decision) { // The opinion that it judges has been set aside meanwhile, so it changes no value.
		in.Fields, open[domain.InDocument] = nil, decision.Step
	}
	if refused { // The record lacks the county's step, so this one carries what letters.Of needs for the letter.
		in.Note = text
		maps.Copy(open, map[string]any{domain.InQuote: domain.OpText(decision.Op), domain.InDocument: decision.Step,
			domain.InReason: decision.Inputs["decision"], domain.InTo: decision.Actor.Organisation, domain.InStart: records.Happened(decision),
			domain.InRound: records.RoundOf(decision), domain.InAlias: records.Text(decision.Inputs["alias"])})
	}
	return b.app.Commands.StepWith(ctx, box, r.ID, records.StepRestate, "", in, open)
}

// quoteReferral makes a recorded review quote the referral that the county has not answered yet.
func quoteReferral(p *policy.Policy, d *matter.Draft, r *domain.Record) {
	for _, a := range r.Assists {
		if !a.Done && a.Organisation == p.AboveTenant(r.Custodian) && d.Values.Open[domain.InQuote] == nil {
			d.Values.Open[domain.InQuote] = domain.OpText(a.Op)
		}
	}
}

// crossing is the check of an answer of the county that came after the township had gone on without it.
func crossing(e domain.Entry, text domain.Text) *check {
	return &check{op: e.Op, text: text, brief: domain.Text{ZH: "上级另有意见，请核对", EN: "The county decided too"}, done: "已核对上级的意见。"}
}

// crossedAnswer returns a crossing that nobody has acknowledged, or nil.
func crossedAnswer(p *policy.Policy, r *domain.Record) *check {
	for _, s := range stages {
		for _, e := range r.Steps {
			if s.overrules(e) && !r.Quotes(e.Op) && len(e.Changed) == 0 {
				return crossing(e, domain.Text{
					ZH: "重新办理之后才收到上级对原处理意见的" + s.title.ZH + "意见书。请核对，并送达信访人",
					EN: "The county's " + s.title.EN + " of the former opinion came after the petition was sent back. Read its letter, and serve it."})
			}
			if s.overrules(e) && !r.Quotes(e.Op) {
				return crossing(e, domain.Text{
					ZH: "上级已另行作出" + s.title.ZH + "意见，本件已改按上级的意见记载。请核对，并把上级的意见书送达信访人",
					EN: "The county made the " + s.title.EN + " itself, and its decision has replaced what was recorded here. " +
						"Compare them, and serve the county's letter."})
			}
			if e.Step == s.id && !r.Quotes(e.Op) && isAnsweredInWords(p, r, e) {
				return crossing(e, domain.Text{
					ZH: "登记" + s.title.ZH + "意见之后才收到上级的答复，见“协办完成”。请核对，不一致的按上级的答复更正",
					EN: "The county's answer, under Help given, came after the " + s.title.EN + " was recorded. If they differ, amend the record."})
			}
		}
	}
	return nil
}

// isAnsweredInWords reports whether the county answered a referral with a plain note after a review was recorded. It does so below
// rules level 3, and only a person can compare such an answer.
func isAnsweredInWords(p *policy.Policy, r *domain.Record, recorded domain.Entry) bool {
	county := p.AboveTenant(r.Custodian)
	return slices.ContainsFunc(r.Assists, func(a domain.Assist) bool { return a.Done && recorded.Inputs["quote"] == domain.OpText(a.Op) }) &&
		slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Step == "assist_done" && e.Actor.Organisation == county })
}

// decisionScope has a version, so that a box looks once more at the petitions that a cursor without it has passed over.
func (b *petitions) decisionScope() (scope string, active bool, err error) {
	scope, active, err = b.app.Intake.SeatScope()
	return scope + "/2", active, err
}

// eachPetition visits the petitions of the tenants for which this box writes.
func (b *petitions) eachPetition(_ context.Context, visit func(envelope.RecordID) error) error {
	for _, tenant := range b.app.Intake.Seats() {
		hits, err := b.app.Records.Index(records.KeyOf("c", tenant, records.KindPetition))
		for i := 0; err == nil && i < len(hits); i++ {
			err = visit(hits[i].ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
