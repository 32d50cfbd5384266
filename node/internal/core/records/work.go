package records

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// This file defines "open", "the unit that did the work" and "the result" for every page, figure and file.
// All three are read from a record's history, so they hold for the matters of every release.

// IsOpen reports whether a record has not ended. A matter whose result waits for its check or its closing is still open.
func IsOpen(def *domain.Definition, r *domain.Record) bool {
	state, ok := def.State(r.State)
	return ok && !state.Closed && !r.Merged() && !r.Erased
}

// Unit returns the organisation that works on a matter, or that did the work once there is a result (承办单位).
// It is empty for a merged or converted matter, whose work counts once, with the matter that took its place.
func Unit(def *domain.Definition, r *domain.Record) string {
	if _, replaced := Replacement(r); replaced {
		return ""
	}
	if result, stands := ResultOf(def, r); stands {
		return result.Unit
	}
	return Turn(r)
}

// Turn returns the organisation that answers for a matter's running deadlines. That is its unit until the unit has handed its
// result to the centre, so that a late check is never held against the unit.
func Turn(r *domain.Record) string { return cmp.Or(r.Text(domain.FieldCommittee), r.Holder) }

// Replacement returns the matter into which r was merged or converted.
func Replacement(r *domain.Record) (id envelope.RecordID, found bool) {
	if r.Merged() {
		return r.Parent, true
	}
	return Successor(r)
}

// Result says how the work on a matter ended.
type Result struct {
	Step    domain.Entry // that ended the work
	Unit    string       // that did the work, whoever recorded the step
	Checked bool         // no check is outstanding

	redone bool // an earlier result was sent back
}

// ResultOf returns the result that stands. There is none while the work goes on, also after a result was undone or sent back.
func ResultOf(def *domain.Definition, r *domain.Record) (result Result, stands bool) {
	all, stands := Results(def, r)
	if !stands {
		return Result{}, false
	}
	return all[len(all)-1], true
}

// Results returns every result that a matter had, with those that were sent back, and reports whether the last one stands.
func Results(def *domain.Definition, r *domain.Record) (all []Result, stands bool) {
	centre := custodianBeforeMergers(r)
	holder := centre
	for _, e := range StandingSteps(r) {
		switch {
		case e.To == "" || e.To == e.From:
		case awaitsCheck(e) || endsWork(def, e.To):
			if !stands {
				unit := cmp.Or(r.Text(domain.FieldCommittee), workerOf(e, holder, centre))
				all, stands = append(all, Result{Step: e, Unit: unit, redone: len(all) > 0}), true
			}
			all[len(all)-1].Checked = !awaitsCheck(e)
		case slices.Contains(statesThatKeepResult, e.To), e.Effect == domain.Resume:
		case stands:
			// An import files an open matter as ended before it takes it up. Neither that nor a reversed merge was a result.
			if last := all[len(all)-1].Step; e.Inputs[importInput] != nil || last.Effect == domain.MergeInto {
				all = all[:len(all)-1]
			}
			stands = false
		}
		if e.Effect == domain.TakeOver || e.Effect == domain.Recall {
			centre = e.Target
		}
		holder = cmp.Or(HandedTo(e), holder)
	}
	return all, stands
}

// custodianBeforeMergers returns who had a matter before it first passed to a successor, or else who has it.
func custodianBeforeMergers(r *domain.Record) string {
	for i := range r.Steps {
		if tenant, _, marked := marks.BeforeClosure(&r.Steps[i]); marked {
			return tenant
		}
	}
	return r.Custodian
}

// HandedTo returns the organisation that holds a matter through a step, or "" if the step did not move it.
func HandedTo(e domain.Entry) string {
	if e.Effect == domain.AskAssist || e.Effect == domain.OfferTo {
		return ""
	}
	return e.Target
}

// statesThatKeepResult can follow a result without asking for the work to be done again.
var statesThatKeepResult = []string{
	"suspended", "approved", "confirmation_pending", "performing", "review_requested", "rereview_requested", "hearing",
}

// awaitsCheck reports whether a step hands in a result that somebody else still has to check.
func awaitsCheck(e domain.Entry) bool {
	return e.To == "resolved" || e.To == "self_resolved" || e.To == "rectified" || e.From == "checking" && e.To == "checked"
}

// endsWork reports whether no work is left in a state. A mediation case stays open after that, until its dossier is archived.
func endsWork(def *domain.Definition, id string) bool {
	state, known := def.State(id)
	return known && (state.Closed || state.Tone == "good" ||
		def.Family == domain.FamilyMediation && state.Tone != "active" && id != "suspended")
}

// workerOf returns whose work a step ended, given who held the matter before it.
func workerOf(e domain.Entry, holder, centre string) string {
	recorders := []string{domain.RoleBox, domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}
	switch {
	case e.Inputs[importInput] != nil:
		return cmp.Or(Text(e.Inputs["to"]), holder)
	case slices.Contains(recorders, e.Actor.Role), e.To == "withdrawn":
		return holder
	case holder == centre, e.To == "self_resolved":
		return e.Actor.Organisation
	}
	return holder
}

// At is when the work ended. It is 0 for an imported result, which is older than its step.
func (x Result) At() int64 {
	if x.Step.Inputs[importInput] != nil {
		return 0
	}
	return x.Step.At
}

// Text returns the sealed words of the result, as they read after any correction. For a refusal they are its reason.
func (x Result) Text(def *domain.Definition, r *domain.Record) (envelope.SealedField, bool) {
	step, known := def.Step(x.Step.Step)
	for _, path := range []string{"result", "reply"} {
		// The words of a result that was sent back stay in their field if the matter then ends in another way.
		if text, has := r.SealedAt(path, seal.Full); has && (!x.redone || known && step.Takes(path)) {
			return text, true
		}
	}
	if state, known := def.State(x.Step.To); known && state.Closed && state.Tone == "bad" {
		for _, text := range x.Step.Sealed {
			if text.Path == domain.InNote && text.Part == seal.Full {
				return text, true
			}
		}
	}
	return envelope.SealedField{}, false
}

// UnitAt returns the unit that had given the newest of some results at a time, or "" if there was none yet.
func UnitAt(results []Result, at int64) (unit string) {
	for _, result := range results {
		if result.Step.At <= at {
			unit = result.Unit
		}
	}
	return unit
}
