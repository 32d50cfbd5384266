package citizens

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/matter"
	"github.com/fengqiao/fengqiao/node/internal/records"
)

// The forms of kinds at rules level 3 tell their users that the citizen reads a result, or the reason of a rejection.
// What was written under an earlier version was written for colleagues, and stays inside.

const fieldInformed = "informed"

// resultField returns the field that holds the result which an entry gave to the citizen, or "" if it gave none.
// A later result replaces an earlier one.
func resultField(def *domain.Definition, r *domain.Record, e *domain.Entry) string {
	field := fieldResult
	if def.ID == records.KindPetition {
		field = "reply"
	}
	gives := func(e domain.Entry) bool { return e.To != e.From && slices.Contains(e.Changed, field) }
	if def.Level <= domain.LevelWords || !gives(*e) || !r.Has(field) {
		return ""
	}
	for _, last := range slices.Backward(records.StandingSteps(r)) {
		if gives(last) {
			if last.Op != e.Op {
				return ""
			}
			return field
		}
	}
	return ""
}

// turnsAway reports whether an entry rejected the matter with a reason that the citizen reads.
func turnsAway(def *domain.Definition, e *domain.Entry) bool {
	state, known := def.State(e.To)
	return def.Level > domain.LevelWords && known && e.To != e.From && state.Closed && state.Tone == "bad"
}

// informed records with a result whether it reaches the citizen. One who has a receipt or a ticket gets it by itself;
// for any other the person who resolves the matter ticks that they told them. The answer rate counts only such results.
func informed(_ context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	if r == nil || d.Def.ID != records.KindEvent || !d.Step.Takes(fieldResult) || !d.Step.Takes(fieldInformed) || d.Step.To == "" ||
		!slices.Contains(citizenSources, r.Text("source")) {
		return nil, nil
	}
	ticket := r.Has("external_number") && records.FromOutside(r)
	return map[string]any{fieldInformed: isFollowed(r) || ticket || d.Values.Open[fieldInformed] == true}, nil
}

// citizenSources are the sources of the events that the answer rate counts.
var citizenSources = []string{"public", "web", "hotline", "phone", "window"}

// closesOverRating reports whether a step would end a matter whose result the citizen is dissatisfied with.
func closesOverRating(def *domain.Definition, step string, r *domain.Record) bool {
	own, known := def.Step(step)
	return known && own.Note != "" && (step == "verify" || step == "close") && records.Dissatisfied(r) &&
		(def.ID == records.KindEvent || def.ID == records.KindPetition && isFollowed(r))
}

func reasonToClose(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	noted := slices.ContainsFunc(d.Fields, func(f envelope.SealedField) bool { return f.Path == domain.InNote })
	if r != nil && closesOverRating(d.Def, d.Step.ID, r) && !noted {
		wrong.Add("note", "required", "群众评价不满意。不再重办的，请写明理由", "The citizen is dissatisfied. Say why it is not done again.")
	}
}

// ratedEarlierResult reports whether the matter was done again since it was rated, so that the citizen may rate the new result.
func ratedEarlierResult(r *domain.Record) bool {
	redone := false
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if e.Effect == domain.Rate {
			return redone
		}
		redone = redone || slices.Contains(records.ReworkSteps, e.Step)
	}
	return false
}

// ringDissatisfied tells the desk once of each such rating that a citizen gave at the portal.
func (b *Citizens) ringDissatisfied(ctx context.Context, r *domain.Record) error {
	if !records.Dissatisfied(r) {
		return nil
	}
	rating := records.LastStep(r, stepRate)
	if rating.Actor.Role != domain.RoleBox || b.now().Sub(time.UnixMilli(rating.At)) > ringsFor {
		return nil
	}
	return b.app.Intake.RaiseOnce(ctx,
		matter.Alarm{Reason: "dissatisfied", Level: 3, Record: r.ID, Round: ledger.OpRound(rating.Op), For: r.Custodian})
}
