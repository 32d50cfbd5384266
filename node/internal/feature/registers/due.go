package registers

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// DueEntries are those that a person is to look at again, the oldest first.
type DueEntries struct {
	Items []DueEntry `json:"items"`
	Found int        `json:"found"` // with those that are not in Items
}

// DueEntry is one of them, with whom to ask.
type DueEntry struct {
	ID       string `json:"id"`
	Title    string `json:"title"`
	Register string `json:"register"` // by its title
	Hint     string `json:"hint,omitempty"`
	Phone    string `json:"phone,omitempty"`
	LookBy   int64  `json:"look_by"`        // Unix ms
	Step     string `json:"step"`           // by which it is still right; "" where somebody opens it and decides
	Ends     string `json:"ends,omitempty"` // what is over, such as a term: to be renewed or closed
}

const (
	fieldPhone = "phone"
	mostDue    = 20
	// forgotten: what a village or a station left for so long is the desk's too.
	forgotten = 30 * 24 * time.Hour
)

// lookStep is the one that says an entry is still right: it changes nothing and
// starts its clock anew.
func lookStep(def *domain.Definition) *domain.Step {
	for i := range def.Steps {
		s := &def.Steps[i]
		if s.Effect == domain.Move && s.To == "" && len(s.Start) > 0 && slices.Equal(s.Start, s.Stop) {
			return s
		}
	}
	return nil
}

// keepers tells which unit looks at an entry again.
type keepers struct {
	p         *policy.Policy
	step      *domain.Step
	custodian string
	staffed   map[string]bool
}

func keepersOf(p *policy.Policy, def *domain.Definition, custodian string) *keepers {
	return &keepers{p: p, step: lookStep(def), custodian: custodian, staffed: map[string]bool{}}
}

// of: the village where it stands if somebody there keeps the register, else
// who had it in hand last, else the desk.
func (k *keepers) of(e *entry) string {
	for _, org := range []string{records.Text(e.values[domain.FieldVillage]), e.hand} {
		if org != "" && org != k.custodian && k.hasStaff(org) {
			return org
		}
	}
	return k.custodian
}

func (k *keepers) hasStaff(org string) bool {
	there, known := k.staffed[org]
	if known {
		return there
	}
	for _, acc := range k.p.Accounts {
		if k.p.Attends(acc.ID) && k.worksAt(policy.Caller{Subject: domain.Subject{Grants: acc.Grants}}, org) {
			there = true
			break
		}
	}
	k.staffed[org] = there
	return there
}

func (k *keepers) worksAt(c policy.Caller, org string) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return slices.Contains(k.step.Roles, g.Role) && domain.ActsFor(k.p, c.Actor(g), org)
	})
}

// asks reports whether it is the caller's to look at an entry.
func (k *keepers) asks(c policy.Caller, e *entry, now int64) bool {
	if k.step == nil || !e.open || e.due > now {
		return false
	}
	unit := k.of(e)
	if unit != k.custodian && k.worksAt(c, unit) {
		return true
	}
	return (unit == k.custodian || e.due+forgotten.Milliseconds() <= now) && k.isDesk(c)
}

// isDesk: leaders look at entries only where nobody else of the township does.
func (k *keepers) isDesk(c policy.Caller) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return slices.Contains(k.step.Roles, g.Role) && domain.ActsFor(k.p, c.Actor(g), k.custodian) &&
			(g.Role == domain.RoleDutyOfficer || !slices.Contains(k.step.Roles, domain.RoleDutyOfficer))
	})
}

// say adds to a line who looks at the entry, and how the caller does.
func (k *keepers) say(line *RegisterEntry, c policy.Caller, e *entry) {
	if e.from != "" {
		line.Keeper = k.p.Name(e.from)
		return
	}
	if k.step == nil || !e.open {
		return
	}
	if o := k.p.ByCode[k.of(e)]; o != nil {
		line.Keeper = o.Name
	}
	if line.Late && !k.ends(e) && slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(k.step.Roles, g.Role) }) {
		line.Step = k.step.ID
	}
}

// ends: what is due is no look but an end, which only a change of the entry moves on.
func (k *keepers) ends(e *entry) bool {
	return k.step == nil || e.clock != "" && !slices.Contains(k.step.Start, e.clock)
}

// approves reports whether an entry waits for the caller to put it in force. What
// the whole county reads is approved by somebody who did not write it.
func approves(c policy.Caller, def *domain.Definition, e *entry) bool {
	if !e.open || e.from != "" || !status.PhaseOf(def, e.state).InHand() && len(def.Shared) == 0 {
		return false
	}
	if len(def.Shared) > 0 && (slices.Contains(def.Shared, e.state) || slices.Contains(e.writers, c.User)) {
		return false
	}
	return slices.ContainsFunc(def.Steps, func(s domain.Step) bool {
		inForce := status.OutcomeOf(def, s.To) == domain.Positive && len(def.Shared) == 0 || slices.Contains(def.Shared, s.To)
		return inForce && slices.Contains(s.From, e.state) &&
			slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return slices.Contains(s.Roles, g.Role) })
	})
}

func (b *Registers) due(c *route.Call, _ route.None) (DueEntries, error) {
	viewer := b.app.Views.For(c.Caller)
	all, err := b.allDue(c.Context, viewer)
	out := DueEntries{Items: []DueEntry{}, Found: len(all)}
	for _, d := range all[:min(mostDue, len(all))] {
		out.Items = append(out.Items, d.describe(viewer))
	}
	return out, err
}

// dueEntry is an entry that waits for a person to check or approve it.
type dueEntry struct {
	*entry
	def     *domain.Definition
	keepers *keepers
	check   bool // Otherwise it waits for approval.
}

// allDue returns the entries that wait for a viewer, the oldest first.
func (b *Registers) allDue(ctx context.Context, v *view.Viewer) (all []dueEntry, err error) {
	custodian := v.Policy.HomeOf(v.Caller, b.app.Node.Organisation())
	for _, id := range v.Policy.Registers() {
		def, _, _ := v.Policy.Kind(id)
		keepers := keepersOf(v.Policy, def, custodian)
		if !b.reads(v.Caller, def, custodian) {
			continue
		}
		found, err := b.found(ctx, def, custodian, "", func(e *entry) bool {
			return keepers.asks(v.Caller, e, v.Now) || approves(v.Caller, def, e)
		})
		if err != nil {
			return nil, err
		}
		for _, e := range found {
			all = append(all, dueEntry{e, def, keepers, keepers.asks(v.Caller, e, v.Now)})
		}
	}
	slices.SortStableFunc(all, func(x, y dueEntry) int { return cmp.Compare(x.due, y.due) })
	return all, nil
}

func (d dueEntry) describe(v *view.Viewer) DueEntry {
	choice := RegisterChoice{Values: maps.Clone(d.values)}
	delete(choice.Values, fieldPhone) // has its own place
	choice.explain(v, d.def, nil)
	out := DueEntry{ID: d.id.String(), Title: d.title, Register: d.def.Title.In(v.Lang),
		Hint: choice.Hint, Phone: records.Text(d.values[fieldPhone]), LookBy: d.due}
	switch {
	case !d.check:
		out.Hint = v.StateTitle(d.def, d.state)
	case d.keepers.ends(d.entry):
		if clock, ok := d.def.Clock(d.clock); ok {
			out.Ends = clock.Title.In(v.Lang)
		}
	default:
		out.Step = d.keepers.step.ID
	}
	return out
}
