package callout

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/model/incident"
	"github.com/fengqiao/fengqiao/node/internal/model/muster"
)

// Teams, associations, volunteers and experts have no account. A call-out names their register entries
// beside accounts, and reaches them by message. They answer by reply, or the desk enters what they say on the telephone.

const kindExpert = "expert"

var callableRegisters = []string{kindExpert, "force", "association", "volunteer"}

// CallableEntry is an entry of a register that can be called out.
type CallableEntry struct {
	Callable
	State    string `json:"state" enum:"free,called,coming,there"` // in the emergencies that run
	Proposed string `json:"proposed,omitempty"`                    // why an expert fits the emergency
	Lapsed   bool   `json:"lapsed,omitempty"`                      // an expert's term has ended
}

// entry returns the register entry with an ID, or nil if the ID names none that can be called.
func (b *Callouts) entry(id string) (*domain.Record, error) {
	parsed, _ := envelope.ParseRecordID(id) // What is none finds none.
	if b.app.Node.Policy().Accounts[parsed] != nil {
		return nil, nil
	}
	r, err := b.integrations.Find(parsed)
	if r == nil || !slices.Contains(callableRegisters, r.Definition.ID) {
		return nil, err
	}
	return r, nil
}

// contact describes an account or a register entry.
func (b *Callouts) contact(g Gateway, id string) (Callable, error) {
	r, err := b.entry(id)
	if r == nil {
		return b.describe(g, id), err
	}
	values, err := b.app.Records.Entry(r).Values(domain.FieldTitle, "phone")
	out := Callable{ID: id, Name: records.Text(values[domain.FieldTitle]), Unit: r.Text(domain.FieldVillage),
		Phone: records.Text(values["phone"]), Ways: []string{}}
	if def, known := b.app.Node.Policy().Definition(r.Definition); known {
		out.Office = def.Title.ZH
	}
	if out.Phone != "" {
		out.Ways = append(out.Ways, g.ways()...)
	}
	return out, err
}

// callableEntries returns a tenant's entries in use. Experts for the emergency's plan stand first.
func (b *Callouts) callableEntries(v *view.Viewer, g Gateway, tenant, plan string) ([]CallableEntry, error) {
	out := []CallableEntry{}
	states, err := b.statesOf(v.Caller, tenant)
	today := b.integrations.Now().Format(time.DateOnly)
	for _, kind := range callableRegisters {
		err = errors.Join(err, b.app.Records.Each(records.KeyOf("s", tenant, kind, "active"), 0, math.MaxInt64, func(r *domain.Record) error {
			if r.Erased {
				return nil
			}
			who, err := b.contact(g, r.ID.String())
			who.Office = v.KindTitle(kind)
			e := CallableEntry{Callable: who, State: cmp.Or(states[who.ID], "free"), Lapsed: r.Has("until") && r.Text("until") < today}
			if plan != "" && slices.Contains(r.List("hazards"), plan) {
				e.Proposed = v.Label(incident.TablePlans, plan)
			}
			out = append(out, e)
			return err
		}))
	}
	rank := func(e CallableEntry) int {
		switch {
		case e.Proposed == "":
			return 2
		case e.Lapsed:
			return 1
		}
		return 0
	}
	slices.SortStableFunc(out, func(x, y CallableEntry) int { return rank(x) - rank(y) })
	return out, err
}

// statesOf returns how far everybody has got who is called now. Who cannot come is free again.
func (b *Callouts) statesOf(c policy.Caller, tenant string) (map[string]string, error) {
	roll, err := b.situationRoll(c, tenant)
	if err != nil {
		return nil, err
	}
	states := map[string]string{}
	for _, s := range roll.States() {
		if s.Answer != muster.Cannot && (s.Answer != "" || s.Awaiting != nil) {
			states[s.ID] = cmp.Or(s.Answer, "called")
		}
	}
	return states, nil
}

// mayCall reports whether every ID is a colleague or a register entry of the tenant.
func (b *Callouts) mayCall(tenant string, ids []string) (bool, error) {
	p := b.app.Node.Policy()
	staff := staffOf(p, tenant)
	for _, id := range ids {
		if staff[id] != nil {
			continue
		}
		r, err := b.entry(id)
		if r == nil || r.Custodian != tenant || r.State != "active" || r.Erased {
			return false, err
		}
	}
	return true, nil
}

// namesEntry lets a call-out have a register entry in place of an account.
func (b *Callouts) namesEntry(def *domain.Definition, id string) (bool, error) {
	if def == nil || def.ID != muster.Kind {
		return false, nil
	}
	r, err := b.entry(id)
	return r != nil, err
}
