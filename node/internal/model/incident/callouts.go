package incident

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
	"github.com/fengqiao/fengqiao/node/internal/model/rounds"
)

// CallOuts are those that run in a tenant, the oldest first.
func (b Model) CallOuts(tenant string) (out []*domain.Record, err error) {
	err = b.app.Records.Each(records.KeyOf("s", tenant, muster.Kind, "active"), 0, Latest, func(r *domain.Record) error {
		if r.State == "active" && !r.Erased {
			out = append(out, r)
		}
		return nil
	})
	slices.SortFunc(out, func(x, y *domain.Record) int { return cmp.Compare(x.CreatedAt, y.CreatedAt) })
	return out, err
}

// Roll returns the roll of the emergencies to which some matters or call-outs belong, with the call-outs of some tenants.
// A response and the matters that led to it are one emergency. A drill, a call-out about an alarm and one about nothing are their own.
func (b Model) Roll(tenants []string, of ...*domain.Record) (*muster.Roll, error) {
	p, roll, seen := b.app.Node.Policy(), &muster.Roll{}, map[envelope.RecordID]bool{}
	villageOf := func(unit string) string { return rounds.VillageOf(p, unit) }
	for _, r := range of {
		emergency, err := b.emergencyOf(r)
		if err != nil {
			return nil, err
		}
		var callOuts []*domain.Record
		if !seen[emergency.ID] && emergency.Definition.ID != muster.Kind {
			if callOuts, err = b.callOutsTo(emergency); err != nil {
				return nil, err
			}
		}
		if seen[emergency.ID] = true; r.Definition.ID == muster.Kind {
			callOuts = append(callOuts, r)
		}
		for _, c := range callOuts {
			if slices.Contains(tenants, c.Custodian) && !roll.Has(c.ID) {
				roll.Add(emergency.ID, c, villageOf)
			}
		}
	}
	return roll, nil
}

// RollOf returns the roll of one matter or call-out, as its own tenant has it.
func (b Model) RollOf(r *domain.Record) (*muster.Roll, error) {
	return b.Roll([]string{r.Custodian}, r)
}

// Roll returns the roll of all that runs in a situation, and of the other running call-outs of some tenants. It has no drills.
func (v *Viewer) Roll(s Situation, tenants ...string) (*muster.Roll, error) {
	var of []*domain.Record
	for _, f := range s.Running {
		if !released.Withheld(f.Def, f.Record) {
			of = append(of, f.Record)
		}
	}
	for _, tenant := range tenants {
		running, err := Of(v.app).CallOuts(tenant)
		if err != nil {
			return nil, err
		}
		of = append(of, slices.DeleteFunc(running, muster.IsDrill)...)
	}
	return Of(v.app).Roll(tenants, of...)
}

// emergencyOf returns the record that stands for the emergency of a matter or a call-out.
func (b Model) emergencyOf(r *domain.Record) (*domain.Record, error) {
	if r.Definition.ID == muster.Kind {
		about, err := b.find(muster.About(r))
		if about == nil || about.Definition.ID == records.KindAlarm || muster.IsDrill(r) || r.Erased {
			return r, err
		}
		r = about
	}
	if r.Definition.ID == records.KindIncident {
		return r, nil
	}
	responses, err := b.linkedTo(r)
	if len(responses) == 0 {
		return r, err
	}
	return responses[0], err
}

// callOutsTo returns the call-outs of an emergency, ended or not.
func (b Model) callOutsTo(emergency *domain.Record) (out []*domain.Record, err error) {
	matters := []envelope.RecordID{emergency.ID}
	if emergency.Definition.ID == records.KindIncident {
		for _, l := range emergency.Links {
			linked, err := b.find(l.Record)
			if err != nil {
				return nil, err
			}
			if linked != nil && linked.Definition.ID != records.KindIncident {
				matters = append(matters, linked.ID)
			}
		}
	}
	for _, id := range matters {
		err = errors.Join(err, b.app.Records.EachCopy(id, func(r *domain.Record) error {
			if r.Definition.ID == muster.Kind && !r.Erased && !muster.IsDrill(r) {
				out = append(out, r)
			}
			return nil
		}))
	}
	return out, err
}

// find returns nil for a record that this box lacks.
func (b Model) find(id envelope.RecordID) (*domain.Record, error) {
	r, err := b.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil
	}
	return r, err
}

// Sign signs for tasks of a response in the caller's name, and reports their arrival if they are there. What stands is not said again.
func (b Model) Sign(ctx context.Context, c policy.Caller, r *domain.Record, tasks []domain.ResponseTask, there bool, at int64) error {
	var failed error
	steps := []string{domain.StepSignTask}
	if there {
		steps = append(steps, domain.StepOnSite)
	}
	c.Key, c.Whole = "", "" // They belong to the request, which is none of these steps.
	for _, t := range tasks {
		for _, step := range steps {
			if slices.ContainsFunc(r.Appended, func(e domain.Entry) bool {
				return e.Step == step && e.Actor.User == c.User && e.Inputs["item"] == int64(t.N)
			}) {
				continue
			}
			_, err := b.app.Commands.Step(ctx, c, r.ID, step, "", matter.Input{Inputs: map[string]any{"item": int64(t.N), "start": at}})
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// TaskTexts returns the wording of some tasks of a response, or nothing if the reader may not read it.
func (v *Viewer) TaskTexts(f lookup.Found, tasks []domain.ResponseTask) (out []string, err error) {
	if f.Sight < domain.SightText {
		return nil, nil
	}
	text := textsOf{v: v, f: f}
	for _, t := range tasks {
		out = append(out, text.at(fmt.Sprintf("tasks/%d/task", t.N)))
	}
	return out, text.err
}
