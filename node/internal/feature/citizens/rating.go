package citizens

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
)

// Only the box that has a matter may rate it. Any other box writes the rating as a marked note,
// and the box that has the matter enters it with a step that quotes the note.

const (
	stepRate      = "rate"
	fieldRemark   = "rating_text"
	longestRemark = 500 // characters
)

func (b *Citizens) ratingText(rating, remark string) string {
	return "评价：" + b.app.Views.For(policy.Caller{Lang: "zh"}).Label("rating", rating) + "。" + remark
}

// afterLead returns what the sender wrote, without the sentence that the box put before it.
func afterLead(text string) string {
	_, rest, _ := strings.Cut(text, "。")
	return rest
}

// rate enters a rating and reports whether that was all of the message.
// A remark that has to be held, is a cry for help, does not fit the field, or is for the handler of an accusation that is
// another record, is left to the caller.
func (b *Citizens) rate(ctx context.Context, caller policy.Caller, r *domain.Record, a *arrival) (complete bool, err error) {
	in := b.app.Intake
	held, err := in.Holds(r, b.additionOf(a))
	if err != nil || !b.app.Node.Catalog().HasCode(nil, "rating", a.Rating) {
		return false, err
	}
	control := strings.ContainsFunc(a.Text, func(r rune) bool { return r != '\n' && unicode.IsControl(r) })
	def, _ := b.app.Node.Policy().Definition(r.Definition) // Holds has found it.
	_, takesRemark := def.FieldAt(fieldRemark)
	takesRemark = takesRemark && domain.Accuses(def, r) == domain.Accuses(def, r.Bare())
	complete = !held && !a.cries() && !control && len([]rune(a.Text)) <= longestRemark && (takesRemark || a.Text == "")
	for _, part := range []string{"rate", "rated"} {
		if entered, err := b.hasKey(a.key(part)); entered || err != nil {
			return complete, err
		}
	}
	remark := ""
	if complete {
		remark = a.Text
	}
	if b.app.Node.HoldsSeat(r.Custodian) {
		caller.Key = a.key("rate")
		if _, err = b.app.Commands.Step(ctx, caller, r.ID, stepRate, "", ratingInput(a.Rating, remark)); err == nil || unlessLate(err) != nil {
			return complete, err
		}
	}
	open := marks.Rated.With(map[string]any{domain.InReason: a.Rating})
	if ends, canRate := b.endings(r); canRate {
		open[domain.InRound] = int64(len(ends))
	}
	note := intake.Addition{Key: a.key("rated"), Step: stepMore, Texts: []string{b.ratingText(a.Rating, remark)}, Open: open}
	_, err = in.Add(ctx, caller, r, note)
	return complete, refusedAsNotYet(err)
}

func ratingInput(rating, remark string) matter.Input {
	fields := map[string]any{"rating": rating}
	if remark != "" {
		fields[fieldRemark] = remark
	}
	return matter.Input{Fields: fields}
}

// endings returns the times at which a matter became open to a rating, and whether it is so now.
func (b *Citizens) endings(r *domain.Record) (at []int64, canRate bool) {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	if !known {
		return nil, false
	}
	step, known := def.Step(stepRate)
	if !known {
		return nil, false
	}
	for _, e := range r.Steps {
		if slices.Contains(step.From, e.To) && !slices.Contains(step.From, e.From) {
			at = append(at, e.At)
		}
	}
	return at, len(at) > 0 && slices.Contains(step.From, r.State) && !r.Merged()
}

// pendingRating returns the newest note with a rating if no step has entered it.
func pendingRating(r *domain.Record) (note domain.Entry, pending bool) {
	for _, e := range records.RatingNotes(r) {
		if !pending || e.At >= note.At {
			note, pending = e, true
		}
	}
	return note, pending && !r.Quotes(note.Op)
}

// applicableRating returns the pending rating if it is about the matter's present result.
// If the matter was reopened since, the rating stays a note, and the citizen may rate the new result.
func (b *Citizens) applicableRating(r *domain.Record) (domain.Entry, bool) {
	note, pending := pendingRating(r)
	if !pending {
		return note, false
	}
	ends, canRate := b.endings(r)
	seen, _ := note.Inputs["round"].(int64)
	return note, canRate && (int64(len(ends)) <= seen || ends[len(ends)-1] <= note.At)
}

// ringsFor is how long an addition that has no alarm still gets one.
const ringsFor = 7 * 24 * time.Hour

// handleAdditions enters a rating that another box received, and raises the alarm for what a citizen added.
func (b *Citizens) handleAdditions(ctx context.Context, r *domain.Record) error {
	if !isFollowed(r) || r.Erased || r.Refused || !b.app.Node.HoldsSeat(r.Custodian) {
		return nil
	}
	if note, ok := b.applicableRating(r); ok {
		text, err := b.noteOf(r, &note)
		if err != nil && !ledger.Unreadable(err) { // The note keeps the remark until its key arrives.
			return err
		}
		rated, err := b.app.Commands.StepWith(ctx, b.app.Commands.SystemCaller(r.Custodian), r.ID, stepRate, "",
			ratingInput(records.Text(note.Inputs["reason"]), afterLead(text)), map[string]any{domain.InQuote: domain.OpText(note.Op)})
		if err == nil {
			r = rated
		} else if unlessLate(err) != nil { // A refused rating rings below, and is tried again at the next change.
			return err
		}
	}
	if err := b.ringDissatisfied(ctx, r); err != nil {
		return err
	}
	e, said := lastSaid(r)
	rangAtLead := (r.Merged() || r.State == domain.StateConverted) && e.Op.Origin == b.app.Node.Origin()
	if !said || rangAtLead || b.now().Sub(time.UnixMilli(e.At)) > ringsFor && b.ended(r) {
		return nil
	}
	if e.Op.Origin == b.app.Node.Origin() {
		e.Sealed = e.Written()
		if text, err := b.noteOf(r, &e); err != nil && !ledger.Unreadable(err) || danger.In(text) {
			return err // A cry for help has its own alarm.
		}
	}
	return b.app.Intake.RaiseOnce(ctx, addedAlarm(r, ledger.OpRound(e.Op)))
}

func (b *Citizens) ended(r *domain.Record) bool {
	def, known := b.app.Node.Policy().Definition(r.Definition)
	return !known || status.IsOver(def, r)
}

// rescanFollowed visits the matters whose receipts can still be read, for the tenants whose seats the box holds.
func (b *Citizens) rescanFollowed(_ context.Context, visit func(envelope.RecordID) error) error {
	failed, since := b.app.Records.Refresh(), b.now().Add(-keptFor).UnixMilli()
	for _, tenant := range b.app.Intake.Seats() {
		err := b.app.Records.Each(records.KeyOf("fw", tenant), since, math.MaxInt64, func(r *domain.Record) error { return visit(r.ID) })
		failed = errors.Join(failed, err)
	}
	return failed
}
