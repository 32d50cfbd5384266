package petitions

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

// A township that is cut off may record a review while the county decides it. The county's own decision then replaces the
// recorded one, and the petition officer is told.

const (
	bucketCrossed = "petitions_crossed" // the petitions for which crossedAnswer finds something
	stepNoted     = "review_noted"
)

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
	_, listed, err := b.app.KV.Get(bucketCrossed, r.ID[:])
	switch crossed := crossedAnswer(b.app.Node.Policy(), r) != nil; {
	case err != nil || crossed == listed:
		return err
	case crossed:
		return b.app.KV.Put(bucketCrossed, r.ID[:], []byte{1}, time.Time{})
	}
	return b.app.KV.Delete(bucketCrossed, r.ID[:])
}

// overrules reports whether an entry replaced the recorded decision of the stage with the county's.
func (s stage) overrules(e domain.Entry) bool {
	return records.MarkOf(e) == records.MarkOverruled && slices.Contains(e.Changed, s.id+"_text")
}

// pendingDecision returns the county's newest decision if it has not been entered.
func pendingDecision(r *domain.Record, s stage) (decision domain.Entry, pending bool) {
	waiting := 0
	for _, e := range records.AllEntries(r) {
		if e.Step == s.decide() {
			decision, waiting = e, waiting+1
		} else if e.Step == s.came() || s.overrules(e) && e.Inputs["quote"] == nil {
			waiting--
		}
	}
	return decision, waiting > 0 && !r.Erased && !r.Merged()
}

// enterRefused enters the county's decisions that the order refused, because the township's record of the review came first.
func (b *petitions) enterRefused(ctx context.Context) error {
	p := b.app.Node.Policy()
	return b.app.Records.EachUnapplied(records.KindPetition, func(r *domain.Record, u ledger.Unapplied) error {
		def, known := p.Definition(r.Definition)
		at := slices.IndexFunc(stages, func(s stage) bool { return s.decide() == u.Step })
		if !known || at < 0 || u.Reason != domain.ReasonState || r.Merged() || u.Tenant != p.AboveTenant(decider(p, r)) ||
			lastIndex(records.StandingSteps(r), stages[at].id) < 0 {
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
	if r.State == s.state() && !refused {
		return b.app.Commands.Step(ctx, box, r.ID, s.came(), "", in)
	}
	steps := records.StandingSteps(r)
	recorded := lastIndex(steps, s.id)
	if recorded >= 0 && lastIndex(steps, policy.StepServe) > recorded && r.Open[s.id+"_decision"] != decision.Inputs["decision"] {
		in.Fields[policy.FieldServed] = nil // The petitioner was served something else than the county's letter.
	}
	open := map[string]any{domain.InRelation: records.MarkOverruled}
	if refused { // The record lacks the county's step, so this one carries what view.Letters needs for the letter.
		in.Note = text
		maps.Copy(open, map[string]any{domain.InQuote: domain.OpText(decision.Op), domain.InDocument: decision.Step,
			domain.InReason: decision.Inputs["decision"], domain.InTo: decision.Actor.Organisation, domain.InStart: records.Happened(decision)})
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

// crossing is an answer of the county that came after the township had gone on without it.
type crossing struct {
	op   envelope.OpID // The note that acknowledges it quotes this operation.
	text domain.Text
}

// crossedAnswer returns a crossing that nobody has acknowledged, or nil.
func crossedAnswer(p *policy.Policy, r *domain.Record) *crossing {
	if r.Erased {
		return nil
	}
	for _, s := range stages {
		for _, e := range r.Steps {
			if s.overrules(e) && !r.Quotes(e.Op) {
				return &crossing{e.Op, domain.Text{
					ZH: "上级已另行作出" + s.title.ZH + "意见，本件已改按上级的意见记载。请核对，并把上级的意见书送达信访人",
					EN: "The county made the " + s.title.EN + " itself, and its decision has replaced what was recorded here. " +
						"Compare them, and serve the county's letter."}}
			}
			if e.Step == s.id && !r.Quotes(e.Op) && isAnsweredInWords(p, r, e) {
				return &crossing{e.Op, domain.Text{
					ZH: "登记" + s.title.ZH + "意见之后才收到上级的答复，见“协办完成”。请核对，不一致的按上级的答复更正",
					EN: "The county's answer, under Help given, came after the " + s.title.EN + " was recorded. If they differ, amend the record."}}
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

// answersFor reports whether the caller is one of those who record the reviews of a petition.
func answersFor(p *policy.Policy, c policy.Caller, def *domain.Definition, r *domain.Record) bool {
	step, has := def.Step(review.id)
	return has && def.ID == records.KindPetition && policy.MayTake(p, c, def, step, r)
}

// noteCrossing puts a crossing on the petition's page.
func noteCrossing(v *view.Viewer, f lookup.Found, out *api.Record) {
	crossed := crossedAnswer(v.Policy, f.Record)
	if crossed == nil || f.Sight < domain.SightText {
		return
	}
	note := api.RecordNote{ID: "review_crossed", Text: crossed.text.In(v.Lang), Urgent: true}
	if answersFor(v.Policy, v.Caller, f.Def, f.Record) {
		note.Button = &api.NextStep{Step: stepNoted, Title: v.Say("已核对", "I have compared them")}
	}
	out.Notes = append(out.Notes, note)
}

// acknowledge ends the notice of a crossing.
func (b *petitions) acknowledge(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Subject, id)
	if err != nil || !answersFor(p, c, def, r) {
		return nil, cmp.Or(err, errs.ErrForbidden)
	}
	crossed := crossedAnswer(p, r)
	if crossed == nil {
		return r, nil
	}
	c.Key = "" // A repeated request finds nothing left to acknowledge.
	return b.app.Commands.StepWith(ctx, c, id, "note", "", matter.Input{Note: "已核对上级的意见。"},
		map[string]any{domain.InQuote: domain.OpText(crossed.op)})
}

// crossedRows keeps a crossing in the inbox until it is acknowledged, even if the petition is closed.
func (b *petitions) crossedRows(_ context.Context, v *view.Viewer) (rows []view.InboxRow, err error) {
	listed, err := b.app.KV.Scan(bucketCrossed, nil, math.MaxInt)
	if err != nil {
		return nil, err
	}
	for _, row := range listed {
		r, def, err := b.app.Records.Visible(v.Policy, v.Caller.Subject, envelope.RecordID(row.Key))
		if errors.Is(err, errs.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		if crossedAnswer(v.Policy, r) != nil && answersFor(v.Policy, v.Caller, def, r) {
			f := lookup.Found{Record: r, Def: def, Sight: domain.SightOf(v.Policy, v.Caller.Subject, def, r)}
			rows = append(rows, view.InboxRow{Key: r.ID.String(), Matter: &f, Group: view.GroupConflict,
				Progress: v.Say("上级另有意见，请核对", "The county decided too"), Action: view.InboxAction{Title: v.Say("查看", "Open")}})
		}
	}
	return rows, nil
}

// decisionScope has a version, so that a box looks once more at the petitions whose decision an earlier release skipped.
func (b *petitions) decisionScope() (scope string, active bool, err error) {
	scope, active, err = b.app.Intake.SeatScope()
	return scope + "/2", active, err
}

// eachPetition visits the petitions of the tenants for which this box writes.
func (b *petitions) eachPetition(_ context.Context, visit func(envelope.RecordID) error) error {
	for _, tenant := range b.app.Intake.Seats() {
		hits, err := b.app.Records.Scan(records.KeyOf("c", tenant, records.KindPetition), nil, false, math.MaxInt)
		for i := 0; err == nil && i < len(hits); i++ {
			err = visit(hits[i].ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
