package status

import (
	"cmp"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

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
	for _, e := range records.StandingSteps(r) {
		switch phase := PhaseOf(def, e.To); {
		case e.To == "" || e.To == e.From:
		case phase == domain.PhaseReview && stands && records.ImportOf(&e) == "": // The result stands while it is reviewed.
		case phase == domain.PhaseReview || phase.Over() || phase.Final():
			if !stands {
				unit := cmp.Or(r.Text(domain.FieldCommittee), workerOf(e, holder, centre))
				all, stands = append(all, Result{Step: e, Unit: unit, redone: len(all) > 0}), true
			}
			all[len(all)-1].Checked = !AwaitsCheck(def, e.To)
		case phase == domain.PhasePaused, e.Effect == domain.Resume:
		case stands:
			// An import files an open matter as ended before it takes it up. Neither that nor a reversed merge was a result.
			if last := all[len(all)-1].Step; records.ImportOf(&e) != "" || last.Effect == domain.MergeInto {
				all = all[:len(all)-1]
			}
			stands = false
		}
		if e.Effect == domain.TakeOver || e.Effect == domain.Recall {
			centre = e.Target
		}
		holder = cmp.Or(records.HandedTo(e), holder)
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

// AwaitsCheck reports whether somebody else has yet to check the result with which a matter comes into a state.
func AwaitsCheck(def *domain.Definition, state string) bool {
	phase := PhaseOf(def, state)
	return phase == domain.PhaseChecking || phase == domain.PhaseReview
}

// workerOf returns whose work a step ended, given who held the matter before it.
func workerOf(e domain.Entry, holder, centre string) string {
	recorders := []string{domain.RoleBox, domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}
	switch {
	case records.ImportOf(&e) != "":
		return cmp.Or(records.Text(e.Inputs["to"]), holder)
	case slices.Contains(recorders, e.Actor.Role), e.To == "withdrawn":
		return holder
	case holder == centre, e.To == "self_resolved":
		return e.Actor.Organisation
	}
	return holder
}

// At is when the work ended. It is 0 for an imported result, which is older than its step.
func (x Result) At() int64 {
	if records.ImportOf(&x.Step) != "" {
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
	if IsRefusal(def, x.Step.To) {
		for _, text := range x.Step.Sealed {
			if text.Path == domain.InNote && text.Part == seal.Full {
				return text, true
			}
		}
	}
	return envelope.SealedField{}, false
}
