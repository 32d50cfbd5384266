package citizens

import (
	"context"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const fieldInformed = "informed"

// informed records with a result whether it reaches the citizen. A text for the holder of a receipt or a ticket does. Nobody knows
// whether a caller took down an automatic receipt, so for them and all others the person who resolves the matter ticks that they told them.
// The answer rate counts only such results.
func informed(_ context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	if r == nil || d.Def.ID != records.KindEvent || !d.Step.Takes(fieldResult) || !d.Step.Takes(fieldInformed) || d.Step.To == "" ||
		!slices.Contains(citizenSources, r.Text("source")) {
		return nil, nil
	}
	ticket := r.Has("external_number") && records.FromOutside(r)
	answer := marks.AnswerIn(d.Values.Open).State
	reads := isFollowed(r) && !automaticReceipt(r) || ticket
	if reads && answer == marks.AnswerWaits && d.Values.Open[fieldInformed] != true {
		return map[string]any{fieldInformed: nil}, nil // The history will show whether the desk sends it.
	}
	return map[string]any{fieldInformed: reads && answer != marks.AnswerDeclined || d.Values.Open[fieldInformed] == true}, nil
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
