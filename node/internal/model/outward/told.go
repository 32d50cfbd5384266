// Package outward reads what the office has told the outsiders who follow a matter. Receipts, firms' pages, text
// messages, answers to tickets and Open311 take their words from here alone. All other outlets take theirs from Reader.Outgoing.
//
// The text is encrypted in the step's own operation, so undoing or erasing the step removes it. A unit's text on an
// event or petition waits for the desk's check. Nothing of a restricted matter is sent by default. A step from an
// earlier release has no such text, and shows what that release announced as going out (unmarked.go).
package outward

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Text is something that was written for outsiders. Release returns its words.
type Text struct {
	marks.AnswerMark
	Of       *domain.Record
	Entry    domain.Entry
	Occasion Occasion

	sealed *envelope.SealedField
	fixed  string
}

// Sealed reports whether the text needs a key to be read.
func (t Text) Sealed() bool { return t.sealed != nil }

// Told is how a matter stands for those who follow it.
type Told struct {
	Texts   []Text        // what has left the office, oldest first
	Waiting []Text        // what waits for the desk's check on this matter
	Ending  *domain.Entry // the step that ended the work, or nil while it goes on
	Final   *Text         // the answer to that ending, or nil
	// Checking is set while a result waits for the desk, here or on the matter in which the work was done.
	Checking bool

	excused bool // Somebody declined to answer the ending, or the answer is owed on another matter.
}

// Done reports whether outsiders may be told that the work is over.
func (t Told) Done() bool { return t.Ending != nil && !t.Checking }

// Owed reports whether the desk has a text to check or to write on this matter.
func (t Told) Owed() bool {
	return len(t.Waiting) > 0 || t.Ending != nil && t.Final == nil && !t.excused
}

// Declined reports whether the ending is to go without an answer.
func (t Told) Declined() bool { return t.Final == nil && t.excused }

// Last returns the newest text for one of some occasions, or nil.
func (t Told) Last(occasions ...Occasion) *Text {
	for _, text := range slices.Backward(t.Texts) {
		if slices.Contains(occasions, text.Occasion) {
			return &text
		}
	}
	return nil
}

// LastSealed returns the newest text that needs a key to be read, or nil.
func (t Told) LastSealed() *Text {
	for _, text := range slices.Backward(t.Texts) {
		if text.Sealed() {
			return &text
		}
	}
	return nil
}

// Own returns what a matter's own history has told, without the matters that it was merged into or converted to.
func Own(def *domain.Definition, r *domain.Record) (t Told) {
	state, unmerged := "", 0 // how many texts it had before it was merged
	for _, e := range history(r) {
		text := Text{AnswerMark: marks.AnswerOf(e), Of: r, Entry: e, sealed: records.FullValue(e.Sealed, marks.InAnswer)}
		step, known := def.Step(stepOf(e))
		if known {
			text.Occasion = OccasionOf(def, step, state)
		}
		if e.Effect == domain.MergeInto {
			unmerged = len(t.Texts)
		} else if e.Effect == domain.UnmergeFrom { // What the desk passed on meanwhile was the other matter's result.
			t.Texts = slices.Concat(t.Texts[:unmerged], slices.DeleteFunc(t.Texts[unmerged:], isResult))
		}
		if e.To != "" && e.To != state {
			t.move(def, e)
			state = e.To
		}
		switch tie, _ := marks.TieOf(&e); {
		case tie != "":
			text.Occasion = Move
		case text.State != "" && text.Occasion == None:
			text.Occasion = occasionIn(def, state)
		case text.State == "" && text.Occasion != None:
			text.readUnmarked(def, step)
		}
		t.add(text)
	}
	t.Checking = t.Final == nil && slices.ContainsFunc(t.Waiting, isResult)
	return t
}

func isResult(t Text) bool { return t.Occasion == End }

// stepOf returns the step that an entry took or adopted.
func stepOf(e domain.Entry) string {
	if e.Effect == domain.Adopt {
		return records.Text(e.Inputs["step"])
	}
	return e.Step
}

// history returns the standing steps, with the notes that carry a text in their places.
func history(r *domain.Record) []domain.Entry {
	all, place := slices.Clone(records.StandingSteps(r)), map[envelope.OpID]int{}
	for i, e := range r.Steps {
		place[e.Op] = 2*i + 1
	}
	for _, e := range r.Appended {
		if mark := marks.AnswerOf(e); mark.State != "" {
			all, place[e.Op] = append(all, e), 2*mark.After
		}
	}
	slices.SortStableFunc(all, func(a, b domain.Entry) int { return cmp.Or(place[a.Op]-place[b.Op], cmp.Compare(a.At, b.At)) })
	return all
}

// occasionIn says what a checked or corrected text is about, by the state in which it was sent.
func occasionIn(def *domain.Definition, state string) Occasion {
	switch {
	case status.PhaseOf(def, state).Over(), status.PhaseOf(def, state) == domain.PhaseMerged:
		return End
	case def.ID == KindHazard:
		return Order
	}
	return Reply
}

func (t *Told) move(def *domain.Definition, e domain.Entry) {
	switch {
	case !status.PhaseOf(def, e.To).Over():
		t.Ending, t.Final, t.excused = nil, nil, false
		t.Waiting = slices.DeleteFunc(t.Waiting, isResult)
	case t.Ending == nil:
		t.Ending, t.excused = &e, e.Step == "outer_ended" // A source that ends its own ticket waits for no answer.
	}
}

func (t *Told) add(text Text) {
	if text.State == marks.AnswerWaits {
		t.Waiting = append(t.Waiting, text)
		return
	}
	decided := text.State == marks.AnswerSent || text.State == marks.AnswerDeclined
	if decided && (isResult(text) || text.Entry.Effect == domain.Note && text.Occasion != Move) {
		t.Waiting, t.excused = nil, isResult(text)
	}
	if text.sealed == nil && text.fixed == "" {
		return
	}
	if t.Texts = append(t.Texts, text); isResult(text) {
		t.Final = &text
	}
}

// Interim returns the interim answer to a converted ticket, or nil.
func Interim(r *domain.Record) *Text {
	e := records.Interim(r)
	if e == nil {
		return nil
	}
	return &Text{AnswerMark: marks.AnswerMark{State: marks.AnswerSent}, Of: r, Entry: *e, Occasion: Move,
		sealed: records.FullValue(e.Sealed, domain.InNote)}
}
