package records

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
)

// RelationSplitFrom is the relation by which a part names the call that it was split from.
const RelationSplitFrom = "split_from"

// ActionSplit is the action that makes a part. No kind has it as a step.
const ActionSplit = "split"

// Ties returns the ties of a record that have one of some marks, oldest first.
func Ties(r *domain.Record, wanted ...marks.Mark) (ties []*domain.Entry) {
	for i := range r.Appended {
		if mark, _ := marks.TieOf(&r.Appended[i]); mark != "" && slices.Contains(wanted, mark) {
			ties = append(ties, &r.Appended[i])
		}
	}
	slices.SortStableFunc(ties, func(a, b *domain.Entry) int { return cmp.Compare(a.At, b.At) })
	return ties
}

// Tied returns the matters that a record names with a mark, oldest first, without those that were taken back.
func Tied(r *domain.Record, mark marks.Mark) (ids []envelope.RecordID) {
	for _, e := range Ties(r, mark, marks.TakenBack) {
		found, other := marks.TieOf(e)
		if ids = slices.DeleteFunc(ids, func(id envelope.RecordID) bool { return id == other }); found == mark {
			ids = append(ids, other)
		}
	}
	return ids
}

// Parts returns the matters that were split from a call, oldest first. The call keeps the receipt and the ticket, and a part has no parts.
func Parts(r *domain.Record) []envelope.RecordID { return Tied(r, marks.Split) }

// PartOf returns the call that a matter was split from.
func PartOf(r *domain.Record) (call envelope.RecordID, isPart bool) {
	if call, relation := Origin(r); relation == RelationSplitFrom {
		return call, true
	}
	return call, false
}

// Alongside returns the successor of a matter that was converted and stayed with its holder. Such a matter gets a result of its own.
func Alongside(r *domain.Record) (id envelope.RecordID, found bool) {
	ties := Ties(r, marks.Alongside, marks.TakenBack)
	if len(ties) == 0 {
		return id, false
	}
	last := ties[len(ties)-1]
	replaced := slices.ContainsFunc(StandingSteps(r), func(e domain.Entry) bool {
		return e.To == domain.StateConverted && cmp.Or(cmp.Compare(e.At, last.At), e.Op.Compare(last.Op)) > 0
	})
	if mark, other := marks.TieOf(last); mark == marks.Alongside && !replaced {
		return other, true
	}
	return id, false
}

// AnySuccessor returns the successor of a matter, whether it took the matter's place or runs alongside it.
func AnySuccessor(r *domain.Record) (envelope.RecordID, bool) {
	if id, found := Successor(r); found {
		return id, true
	}
	return Alongside(r)
}

// Duplicates returns the matters that were merged into r, without the successors that ended there when r was taken back.
func Duplicates(r *domain.Record) []envelope.RecordID {
	return slices.DeleteFunc(slices.Clone(r.Children), func(child envelope.RecordID) bool {
		names := func(e *domain.Entry) bool { return e.Inputs["record"] == child.String() }
		return slices.ContainsFunc(Ties(r, marks.Alongside), names) || slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
			return e.Effect == domain.Move && e.To == domain.StateConverted && names(&e)
		})
	})
}

// MadeTogether reports whether two matters are parts of one call, a source and its successor, or were found on one visit.
// Neither duplicates the other.
func MadeTogether(a, b *domain.Record) bool {
	root := func(r *domain.Record) envelope.RecordID {
		if id, relation := Origin(r); relation == RelationSplitFrom || relation == RelationConvertedFrom {
			return id
		}
		return r.ID
	}
	ofA, _ := AnySuccessor(a)
	ofB, _ := AnySuccessor(b)
	visitOfA, relation := Origin(a)
	visitOfB, _ := Origin(b)
	oneVisit := relation == "follows" && visitOfA == visitOfB && a.CreatedBy == b.CreatedBy
	return oneVisit || root(a) == root(b) || ofA == b.ID || ofB == a.ID
}

// WithUnit reports whether a matter lies with a village or another unit, and not at its centre.
func WithUnit(r *domain.Record) bool { return r.Holder != r.Custodian }

// WorksOn reports whether a unit has a matter, or still has to help with it.
func WorksOn(unit string, r *domain.Record) bool {
	return r.Holder == unit || slices.ContainsFunc(r.Assists, func(a domain.Assist) bool { return a.Organisation == unit && !a.Done })
}

// CallsOff reports whether a merge would take a dispatched event from a unit that has nothing to do on the other matter.
func CallsOff(child, parent *domain.Record) bool {
	return child.Definition.ID == KindEvent && WithUnit(child) && (child.State == "dispatched" || child.State == "in_progress") &&
		!WorksOn(child.Holder, parent)
}
