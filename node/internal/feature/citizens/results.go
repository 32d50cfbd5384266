package citizens

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/informed"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// recordTick stores with a result whether somebody told the citizen themselves. Where a text may reach them instead, it stores
// no guess: package informed reads from the history whether one did.
func recordTick(_ context.Context, d *matter.Draft, r *domain.Record) (map[string]any, error) {
	if r == nil || !d.Step.Takes(fieldResult) || !d.Step.Takes(informed.Field) || d.Def.ID != records.KindEvent ||
		!slices.Contains(citizenSources, r.Text("source")) || d.Values.Open[informed.Field] == true {
		return nil, nil
	}
	if informed.HasReader(r) && marks.AnswerIn(d.Values.Open).State != marks.AnswerDeclined {
		return map[string]any{informed.Field: nil}, nil
	}
	return map[string]any{informed.Field: false}, nil
}

// showInformed makes a matter's page say what is true in place of the stored field.
func showInformed(v *view.Viewer, f lookup.Found, out *api.Record) error {
	if f.Def.ID != records.KindEvent || out.Fields == nil || f.Withheld {
		return nil
	}
	delete(out.Fields, informed.Field)
	if told, known := informed.Of(f.Def, f.Record).Shown(f.Record).Open[informed.Field]; known {
		out.Fields[informed.Field] = api.Value{V: told, Text: v.FieldText(f.Def, informed.Field, told)}
	}
	for _, e := range informed.Guessed(f.Def, f.Record) {
		if at := slices.IndexFunc(out.Timeline, func(t api.TimelineEntry) bool { return t.Op == domain.OpText(e.Op) }); at >= 0 {
			entry := &out.Timeline[at]
			entry.Changed = slices.DeleteFunc(entry.Changed, func(c api.FieldChange) bool { return c.Path == informed.Field })
		}
	}
	return nil
}

// citizenSources are the sources of the events that the answer rate counts.
var citizenSources = []string{"public", "web", "hotline", "phone", "window"}

// closesOverRating reports whether a step would end a matter whose result a citizen is dissatisfied with, also one of a merged matter.
func closesOverRating(def *domain.Definition, step string, r *domain.Record, load status.Loader) (bool, error) {
	own, known := def.Step(step)
	if !known || own.Note == "" || step != "verify" && step != "close" ||
		def.ID != records.KindEvent && (def.ID != records.KindPetition || !isFollowed(r)) {
		return false, nil
	}
	for _, id := range r.Children {
		merged, err := load(id)
		if errors.Is(err, errs.ErrNotFound) {
			continue // It lies with another box.
		}
		if err != nil {
			return false, err
		}
		if _, found := records.DissatisfiedWithLead(merged, r); found {
			return true, nil
		}
	}
	return records.Dissatisfied(r), nil
}

func (b *Citizens) reasonToClose(t *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	if r == nil || slices.ContainsFunc(d.Fields, func(f envelope.SealedField) bool { return f.Path == domain.InNote }) {
		return
	}
	switch closes, err := closesOverRating(d.Def, d.Step.ID, r, t.Record); {
	case err != nil:
		b.app.Log.Error("the ratings of merged matters cannot be read", "error", err)
		wrong.Add("step", "unreadable", "读不出归并件的评价，请稍后再试", "The ratings of the merged matters cannot be read. Try again later.")
	case closes:
		wrong.Add("note", "required", "群众评价不满意。不再重办的，请写明理由", "The citizen is dissatisfied. Say why it is not done again.")
	}
}

// dissatisfaction returns the matter that is worked on in the place of r, and the rating by which the reporter of r rejects its result.
func (b *Citizens) dissatisfaction(r *domain.Record) (lead *domain.Record, rating domain.Entry, found bool, err error) {
	if !r.Merged() {
		return r, records.LastStep(r, stepRate), records.Dissatisfied(r), nil
	}
	if code, _ := records.LastRating(r); code != "dissatisfied" {
		return nil, rating, false, nil
	}
	if lead, err = status.Lead(r, b.app.Records.Record); err != nil {
		return nil, rating, false, err
	}
	rating, found = records.DissatisfiedWithLead(r, lead)
	return lead, rating, found, nil
}

// ringDissatisfied tells the desk once of each such rating that a citizen gave at the portal.
func (b *Citizens) ringDissatisfied(ctx context.Context, r *domain.Record) error {
	lead, rating, found, err := b.dissatisfaction(r)
	if !found || rating.Actor.Role != domain.RoleBox || b.now().Sub(time.UnixMilli(rating.At)) > ringsFor {
		return err
	}
	return b.app.Intake.RaiseOnce(ctx,
		matter.Alarm{Reason: "dissatisfied", Level: 3, Record: lead.ID, Round: ledger.OpRound(rating.Op), For: lead.Custodian})
}
