package conversation

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// The cadres of the village in which an emergency runs can be mentioned although they cannot read it yet.
// The mention then sends them a copy, which every release understands and the history shows.

const stepCopy = "copy"

// invitable returns the cadres to whom the viewer may open an emergency by mentioning them.
func invitable(v *view.Viewer, def *domain.Definition, r *domain.Record) audience {
	a := audience{policy: v.Policy, def: def, record: r}
	step, has := def.Step(stepCopy)
	if !has || !status.Runs(def, r) || domain.Restricted(def, r) || !v.Offers(def, step, r) {
		return a
	}
	cadre := domain.Grant{Role: domain.RoleVillageCadre, Organisation: r.Text(domain.FieldVillage)}
	for id, account := range v.Policy.Accounts {
		if account.Active() && account.Tenant == r.Custodian && slices.Contains(account.Grants, cadre) &&
			lookup.See(v.Policy, domain.Subject{User: id, Grants: account.Grants}, def, r).Sight < domain.SightText {
			a.people = append(a.people, account)
		}
	}
	return a
}

// invite copies a matter to the invitable cadres whom a message mentions, and returns it as it then stands.
func (b *conversations) invite(c *route.Call, def *domain.Definition, r *domain.Record, in NewMessage) (*domain.Record, error) {
	v := b.app.Views.For(c.Caller)
	var cadres []string
	for _, account := range invitable(v, def, r).people {
		if slices.ContainsFunc(in.Mentions, func(target string) bool {
			return target == account.ID.String() || worksAt(v.Policy, account.ID, account.Grants, target)
		}) {
			cadres = append(cadres, account.ID.String())
		}
	}
	if len(cadres) == 0 {
		return r, nil
	}
	slices.Sort(cadres)
	caller := c.Caller
	caller.Key = "" // The key belongs to the message. A repeated request finds nobody left to invite.
	if _, err := b.app.Commands.DraftStep(caller, r.ID, records.StepNote, "", matter.Input{Note: in.Note}); err != nil {
		return nil, err
	}
	return b.app.Commands.Step(c.Context, caller, r.ID, stepCopy, "", matter.Input{Inputs: map[string]any{"targets": cadres}})
}
