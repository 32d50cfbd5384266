package records

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// Dissatisfied reports whether the citizen rated a matter's present result as not satisfactory,
// and nobody has moved the matter on since.
func Dissatisfied(r *domain.Record) bool {
	if r.Rating != "dissatisfied" {
		return false
	}
	for _, e := range slices.Backward(StandingSteps(r)) {
		if e.Effect == domain.Rate {
			return true
		}
		if e.To != "" && e.To != e.From {
			return false
		}
	}
	return false
}

// DissatisfiedWithLead returns the rating by which the reporter of a merged matter finds the present result of its lead not satisfactory,
// if nobody has moved the lead on since.
func DissatisfiedWithLead(r, lead *domain.Record) (rating domain.Entry, found bool) {
	for _, e := range RatingNotes(r) {
		if e.At >= rating.At {
			rating = e
		}
	}
	movesOn := func(e domain.Entry) bool { return e.At > rating.At && e.To != "" && e.To != e.From }
	return rating, r.Merged() && Text(rating.Inputs["reason"]) == "dissatisfied" && !slices.ContainsFunc(StandingSteps(lead), movesOn)
}

// ReworkSteps send a matter back to be done again.
var ReworkSteps = []string{"reopen", "call_back", "handle_again", "outer_returned"}

// RatedEarlierResult reports whether the matter was done again since it was rated, so that the citizen may rate the new result.
func RatedEarlierResult(r *domain.Record) bool {
	redone := false
	for _, e := range slices.Backward(StandingSteps(r)) {
		if e.Effect == domain.Rate {
			return redone
		}
		redone = redone || slices.Contains(ReworkSteps, e.Step)
	}
	return false
}

// Rating is what a reporter thought of one result.
type Rating struct {
	At   int64
	Code string
}

// Ratings returns one rating for each result that was rated, oldest first, and reports whether the matter was done again since the last.
// A step or a correction that rates the same result again replaces the code and keeps the time.
func Ratings(r *domain.Record) (all []Rating, redone bool) {
	lastWasNote := false
	for _, e := range ratingHistory(r) {
		isNote := marks.Of(e.Entry) == marks.Rated
		switch {
		case !e.rates:
			redone = len(all) > 0
			continue
		case len(all) == 0, isNote && (redone || lastWasNote), redone && e.Effect == domain.Rate:
			all, redone = append(all, Rating{e.At, e.code}), false
		default:
			all[len(all)-1].Code = e.code
		}
		lastWasNote = isNote
	}
	return slices.DeleteFunc(all, func(x Rating) bool { return x.Code == "" }), redone
}

// ratingEntry gives a rating, or else sends the matter back.
type ratingEntry struct {
	domain.Entry
	rates bool
	code  string
}

// ratingHistory lists them by time. A rating that could not be a step, as on a merged matter, is a marked note.
func ratingHistory(r *domain.Record) (history []ratingEntry) {
	code := r.Text(domain.FieldRating)
	for i, e := range slices.Backward(StandingSteps(r)) {
		if slices.Contains(e.Changed, domain.FieldRating) || i == 0 && code != "" {
			history, code = append(history, ratingEntry{e, true, code}), Text(e.Was[domain.FieldRating])
		} else if slices.Contains(ReworkSteps, e.Step) {
			history = append(history, ratingEntry{Entry: e})
		}
	}
	for _, e := range slices.Backward(RatingNotes(r)) {
		history = append(history, ratingEntry{e, true, Text(e.Inputs["reason"])})
	}
	slices.Reverse(history)
	slices.SortStableFunc(history, func(a, b ratingEntry) int { return cmp.Compare(a.At, b.At) })
	return history
}

// RatingNotes returns the ratings that came as notes, without those of a matter from which r has been separated since.
func RatingNotes(r *domain.Record) (notes []domain.Entry) {
	for _, e := range r.Appended {
		if marks.Of(e) == marks.Rated && e.Actor.Role == domain.RoleBox && !ratesOtherMatter(r, e.At) {
			notes = append(notes, e)
		}
	}
	return notes
}

// ratesOtherMatter reports whether a rating of some time is about a merge that has ended. It may arrive after the separation.
func ratesOtherMatter(r *domain.Record, at int64) bool {
	var last domain.Effect // of the step that led to the state of that time
	for _, e := range StandingSteps(r) {
		switch {
		case e.At <= at && (e.Effect == domain.MergeInto || e.Effect == domain.UnmergeFrom || e.To != "" && e.To != e.From):
			last = e.Effect
		case e.At > at && e.Effect == domain.UnmergeFrom && last == domain.MergeInto:
			return true
		}
	}
	return last == domain.UnmergeFrom
}

// LastRating returns the code of a matter's newest rating, or "", and whether the matter was done again since.
func LastRating(r *domain.Record) (code string, redone bool) {
	all, redone := Ratings(r)
	if len(all) == 0 {
		return "", false
	}
	return all[len(all)-1].Code, redone
}
