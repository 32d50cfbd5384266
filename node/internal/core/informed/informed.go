// Package informed says whether the citizen who brought an event or a petition was told. Pages, ledgers and rates ask it.
//
// Only a delivered answer or a recorded call counts. The stored field does not say that: earlier releases set it for a draft,
// and for a result that came without any text. So the answer is read from the history, and holds for existing matters too.
package informed

import (
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Field is the tick by which somebody records that they told the citizen themselves.
const Field = "informed"

// StepReply answers between two steps of an event, and issues the letter of a petition.
const StepReply = "reply"

// Citizen is what has reached whoever brought a matter.
type Citizen struct {
	Answered bool // a reply or any result, also one that was sent back since
	Result   bool // the result that stands

	stands bool
}

// Concerns reports whether Of knows a kind.
func Concerns(def *domain.Definition) bool {
	return def.ID == records.KindEvent || def.ID == records.KindPetition
}

// Of reads a matter's own history. What was said on a matter that it was merged into or converted to counts there.
func Of(def *domain.Definition, r *domain.Record) (c Citizen) {
	if !Concerns(def) || len(r.Steps) == 0 {
		return c
	}
	h := history{def, r, records.StandingSteps(r)}
	results, stands := status.Results(def, r)
	first, last := len(h.steps), len(h.steps) // the places of the first result and of the one that stands
	if len(results) > 0 {
		first = h.placeOf(results[0].Step)
	}
	if _, replaced := status.Replacement(r); stands && !replaced {
		last, c.stands = h.placeOf(results[len(results)-1].Step), true
	}
	delivers, since := h.delivers(), 0
	for i, e := range h.steps {
		if e.Effect == domain.Amend && slices.Contains(e.Changed, Field) && !h.ticked(i) { // Somebody knows better.
			c.Answered, c.Result, since = false, false, i+1
		} else if h.recordsCall(i) || h.issuesLetter(e) || delivers && h.sends(i, i >= first) {
			c.Answered, c.Result = true, c.Result || i >= last
		}
	}
	for _, e := range r.Appended {
		mark := marks.AnswerOf(e)
		follows := func(place int) bool {
			return place < len(h.steps) && mark.After > slices.IndexFunc(r.Steps, func(s domain.Entry) bool { return s.Op == h.steps[place].Op })
		}
		if delivers && mark.State == marks.AnswerSent && (since == 0 || follows(since-1)) && (def.ID == records.KindEvent || follows(first)) {
			c.Answered, c.Result = true, c.Result || follows(last)
		}
	}
	return c
}

// Shown returns the record with the field as it is true. While nothing is known, the field is empty. r is not changed.
func (c Citizen) Shown(r *domain.Record) *domain.Record {
	if r.Definition.ID != records.KindEvent {
		return r
	}
	shown := *r
	shown.Open = map[string]any{}
	maps.Copy(shown.Open, r.Open)
	if c.Result {
		shown.Open[Field] = true
	} else if !c.stands || r.Open[Field] != false {
		delete(shown.Open, Field)
	}
	return &shown
}

// Guessed returns the steps on which the box set the field by itself, so that it is not the word of their author.
func Guessed(def *domain.Definition, r *domain.Record) (steps []domain.Entry) {
	h := history{def, r, r.Steps}
	for i, e := range h.steps {
		if slices.Contains(e.Changed, Field) && h.isGuess(i) {
			steps = append(steps, e)
		}
	}
	return steps
}

// HasReader reports whether a text for the citizen has a way to them: a ticket, or a receipt for which they asked.
func HasReader(r *domain.Record) bool {
	return history{r: r, steps: r.Steps}.hadReader(len(r.Steps) - 1)
}

type history struct {
	def   *domain.Definition
	r     *domain.Record
	steps []domain.Entry
}

func (h history) placeOf(step domain.Entry) int {
	return slices.IndexFunc(h.steps, func(e domain.Entry) bool { return e.Op == step.Op })
}

// hadReader is HasReader after a step. Nobody knows whether a caller took down the receipt that came with their registration.
func (h history) hadReader(i int) bool {
	given := func(e domain.Entry) bool { return e.Step == "give_receipt" || e.Inputs["step"] == "give_receipt" }
	unasked := h.r.Author().Role != domain.RoleBox && slices.Contains(h.steps[0].Changed, "receipt") &&
		!slices.ContainsFunc(h.steps[:i+1], given)
	return records.IsTicket(h.r) || !unasked && records.OpenAfter(h.r, h.steps, i, "followed") == true
}

// delivers reports whether the texts that the office has sent are with the citizen.
func (h history) delivers() bool {
	if h.def.ID == records.KindPetition { // Its answer is also served as a letter.
		return true
	}
	usedReceipt := slices.ContainsFunc(slices.Concat(h.steps, h.r.Appended), func(e domain.Entry) bool {
		return e.Actor.Role == domain.RoleBox && (e.Step == "told_more" || e.Effect == domain.Rate)
	})
	return (h.hadReader(len(h.steps)-1) || usedReceipt) && !h.sourceWaits()
}

// sourceWaits reports whether no answer to a ticket has left the outbox yet. The source's deadline runs until one has.
func (h history) sourceWaits() bool {
	has := func(kind domain.ClockKind) bool {
		return slices.ContainsFunc(h.r.Clocks, func(e domain.ClockEvent) bool {
			return e.Clock == records.ClockSource && e.Kind == kind && e.At <= h.steps[len(h.steps)-1].At
		})
	}
	return has(domain.ClockStart) && !has(domain.ClockStop)
}

// sends reports whether a step sent an answer. A notice that the matter was paused, merged or converted is none.
func (h history) sends(i int, hasResult bool) bool {
	e := h.steps[i]
	if state := marks.AnswerOf(e).State; state != "" {
		return state == marks.AnswerSent && e.Effect == domain.Move && e.To != domain.StateConverted && (hasResult || e.Step == StepReply)
	}
	// An earlier release sent the result itself.
	announced := h.def.Level > domain.LevelWords || records.IsTicket(h.r)
	return announced && e.To != e.From && slices.Contains(e.Changed, "result") && h.hadReader(i) &&
		records.OpenAfter(h.r, h.steps, i, Field) != false
}

// issuesLetter reports whether a step issued the answer to a petition, and not only its draft.
func (h history) issuesLetter(e domain.Entry) bool {
	return h.def.ID == records.KindPetition && e.Step == StepReply && marks.AnswerOf(e).State != marks.AnswerWaits
}

// recordsCall reports whether a step says that somebody spoke to the citizen: by the tick, or by a rating that they took down.
func (h history) recordsCall(i int) bool {
	e := h.steps[i]
	if slices.Contains(e.Changed, domain.FieldRating) && e.Actor.Role != domain.RoleBox {
		rating := records.Text(records.OpenAfter(h.r, h.steps, i, domain.FieldRating))
		if slices.Contains([]string{"satisfied", "fair", "dissatisfied"}, rating) {
			return true
		}
	}
	return slices.Contains(e.Changed, Field) && h.ticked(i) && !h.isGuess(i)
}

func (h history) ticked(i int) bool { return records.OpenAfter(h.r, h.steps, i, Field) == true }

// isGuess reports whether the box set the field on a step, which it did wherever a text might reach the citizen.
func (h history) isGuess(i int) bool {
	e := h.steps[i]
	state := marks.AnswerOf(e).State
	if state == "" || e.Effect == domain.Amend {
		return false
	}
	byHand := h.ticked(i) && (state == marks.AnswerWaits || state == marks.AnswerDeclined)
	return e.Step == StepReply || h.hadReader(i) && !byHand
}
