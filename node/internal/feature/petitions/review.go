package petitions

import (
	"context"
	"slices"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// A petition stays in the township's custody during a review, so the township can work on it with its line cut.
// The county is asked as a helper, which lets it read the whole file. It appends its decision, and the township's
// box then takes the step that enters the result.

// stage is the review or the re-review. Its id is the step that records a decision, and begins the names of its fields.
type stage struct {
	id    string
	title domain.Text
}

var (
	review   = stage{"review", domain.Text{ZH: "复查", EN: "review"}}
	rereview = stage{"rereview", domain.Text{ZH: "复核", EN: "re-review"}}
	stages   = []stage{review, rereview}
)

func (s stage) state() string   { return s.id + "_requested" }
func (s stage) request() string { return "request_" + s.id }
func (s stage) decide() string  { return "decide_" + s.id }
func (s stage) came() string    { return s.id + "_came" }
func (s stage) organ() string   { return s.id + "_organ" }

// stepRefer asks the county for its review. The feature carries it out with the step "assist", which every version has.
const (
	stepRefer  = "refer_review"
	stepAssist = "assist"
)

// mostOrganName is the limit of the fields that name an organ, in characters.
const mostOrganName = 60

// stageOf returns the stage that a petition waits for.
func stageOf(r *domain.Record) (stage, bool) {
	for _, s := range stages {
		if r.Definition.ID == records.KindPetition && r.State == s.state() && !r.Erased {
			return s, true
		}
	}
	return stage{}, false
}

// lastIndex returns the place of the newest entry of a step, or -1.
func lastIndex(steps []domain.Entry, step string) int {
	for i, e := range slices.Backward(steps) {
		if e.Step == step {
			return i
		}
	}
	return -1
}

// decider returns the tenant that answered a petition.
func decider(p *policy.Policy, r *domain.Record) string {
	steps := records.StandingSteps(r)
	if at := lastIndex(steps, "reply"); at >= 0 {
		return p.TenantOf(r.AuthorOf(steps[at]).Organisation)
	}
	return p.TenantOf(r.Reporter) // The answer was imported.
}

func noteOf(e domain.Entry) (envelope.SealedField, bool) {
	at := slices.IndexFunc(e.Sealed, func(f envelope.SealedField) bool { return f.Path == domain.InNote && f.Part == seal.Full })
	if at < 0 {
		return envelope.SealedField{}, false
	}
	return e.Sealed[at], true
}

// reviewedBy returns the name of the organ that made the review. It is empty if none was recorded, or this box may not read it.
func (b *petitions) reviewedBy(r *domain.Record) (string, error) {
	field, found := r.SealedAt(review.organ(), seal.Full)
	if steps := records.StandingSteps(r); !found && lastIndex(steps, review.id) >= 0 {
		field, found = noteOf(steps[lastIndex(steps, review.id)])
	}
	if !found {
		return "", nil
	}
	name, err := b.app.Records.Carry(r, app.SameComplaint).Field(field)
	if ledger.Unreadable(err) {
		return "", nil
	}
	return name, err
}

// referral says how a petition's review stands with the county.
type referral struct {
	stage
	county   string // empty if no organisation of this system may decide
	open     bool   // The county was asked and has not answered.
	answered bool
	asked    envelope.OpID
}

func (b *petitions) referralOf(p *policy.Policy, def *domain.Definition, r *domain.Record, s stage) (referral, error) {
	out, county := referral{stage: s}, p.AboveTenant(decider(p, r))
	if county == r.Custodian || !slices.Contains(p.MemberTenants(), county) || domain.Accuses(def, r) {
		return out, nil
	}
	if s == rereview {
		if organ, err := b.reviewedBy(r); err != nil || sameOrgan(organ, p.Organ(county)) {
			return out, err
		}
	}
	out.county = county
	steps := records.StandingSteps(r)
	since := steps[lastIndex(steps, s.request())+1:]
	for _, a := range r.Assists {
		if a.Organisation == county {
			out.open, out.asked = !a.Done, a.Op
			out.answered = a.Done && slices.ContainsFunc(since, func(e domain.Entry) bool { return e.Op == a.Op })
		}
	}
	if letters.Remands(steps) > 0 { // A late decision on an earlier opinion also ends a referral, without answering it.
		out.answered = slices.ContainsFunc(r.Appended, func(e domain.Entry) bool { return e.Step == s.decide() && isCurrent(r, e) })
	}
	return out, nil
}

// due reports whether the petition still has to be sent to the county.
func (f referral) due() bool { return f.county != "" && !f.open && !f.answered }

// refer sends a petition to the county for its review.
func (b *petitions) refer(ctx context.Context, c policy.Caller, id envelope.RecordID) (*domain.Record, error) {
	p := b.app.Node.Policy()
	r, def, err := b.app.Records.Visible(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	s, waits := stageOf(r)
	if !waits {
		return nil, errs.ErrNotFound
	}
	f, err := b.referralOf(p, def, r, s)
	if err != nil || f.open {
		return r, err
	}
	if f.county == "" {
		var wrong errs.InputError
		wrong.Add("step", "no_reviewer", "上一级机关不在本系统内，请按原渠道报送，收到意见后登记",
			"The higher organ does not use this system. Send it the file, and record its decision.")
		return nil, &wrong
	}
	in := matter.Input{Inputs: map[string]any{"targets": []string{f.county}}, Note: "信访人申请" + s.title.ZH + "，报请" + s.title.ZH + "。"}
	return b.app.Commands.Step(ctx, c, id, stepAssist, "", in)
}

// guardReview lets only a higher organ decide a review, and a township only record the decision of one.
func (b *petitions) guardReview(p *policy.Policy, step string, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	s, waits := stageOf(r)
	switch {
	case !waits: // The fold refuses these steps in any other state.
	case step == s.id && d.Step.Effect == domain.Adopt:
		wrong.Add("step", "own_review", "迟到的"+s.title.ZH+"意见不能直接采纳，请核对作出意见的机关后重新登记",
			"A late review is not adopted. Check which organ decided, and record it again.")
	case step == s.id:
		b.guardOrgan(p, s, d, r, wrong)
	case step == s.decide() && d.Step.Effect != domain.Adopt:
		f, err := b.referralOf(p, d.Def, r, s)
		if err != nil {
			b.unchecked(err, wrong)
		} else if !f.open || p.TenantOfCaller(d.Caller) != f.county {
			wrong.Add("decision", "not_reviewer", "本单位不是这件信访的"+s.title.ZH+"机关，或者已经作出意见",
				"Your organisation does not review this petition, or has decided already.")
		} else {
			b.stampDecision(p, s, d, r)
		}
	}
}

// guardOrgan checks the organ whose decision is recorded. A version of the kind without a field for it has it in the note.
func (b *petitions) guardOrgan(p *policy.Policy, s stage, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	path, shown := s.organ(), s.organ()
	if !d.Step.Takes(path) {
		path, shown = domain.InNote, "note"
	}
	name := textOf(d, path)
	if !isNamed(name) || utf8.RuneCountInString(name) > mostOrganName {
		wrong.Add(shown, "organ_unnamed", "请写明作出"+s.title.ZH+"的上一级机关全称",
			"The next higher organ makes the "+s.title.EN+". Give its full name.")
		return
	}
	own := isNoHigher(p, name, decider(p, r))
	if s == rereview {
		earlier, err := b.reviewedBy(r)
		if err != nil {
			b.unchecked(err, wrong)
			return
		}
		county := p.CountyOf(r.Custodian)
		own = own || sameOrgan(name, earlier) || sameOrgan(earlier, p.Organ(county)) && isNoHigher(p, name, county)
	}
	if own {
		wrong.Add(shown, "own_review", "须由原机关的上一级机关"+s.title.ZH,
			"The organ that decided cannot review, nor can its peers or units. Name the organ above it.")
	}
}

// unchecked refuses a step whose guard could not read what it needs.
func (b *petitions) unchecked(err error, wrong *errs.InputError) {
	b.app.Log.Error("a step on a petition cannot be checked", "error", err)
	wrong.Add("step", "unreadable", "读不出这件信访的办理经过，请稍后再试", "The history of the petition cannot be read. Try again later.")
}
