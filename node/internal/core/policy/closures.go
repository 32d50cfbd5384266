package policy

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
)

// closure says when an organisation was closed and which one carries on its work. It is zero for an open one.
type closure struct {
	at        int64
	successor string
}

// closureOf reads the last closing step. The successor is the input "to" of that step or of a later one, which every release folds.
func closureOf(r *domain.Record) (c closure) {
	if r.State != organisationRetired {
		return c
	}
	for _, e := range r.Steps {
		if e.To == organisationRetired && e.From != e.To {
			c = closure{at: e.At}
		}
		if to := records.Text(e.Inputs["to"]); to != "" {
			c.successor = to
		}
	}
	return c
}

// IsClosed reports whether a code names a closed organisation.
func IsClosed(p *Policy, code string) bool { return p.ByCode[code] != nil && p.ByCode[code].Closed }

// ClosedAt returns when an organisation was closed, in Unix milliseconds, or 0.
func ClosedAt(p *Policy, code string) int64 {
	if o := p.ByCode[code]; o != nil {
		return o.closure.at
	}
	return 0
}

// Successor returns the open organisation that carries on a closed one's work, through any number of mergers, or "".
func Successor(p *Policy, code string) string {
	if !IsClosed(p, code) {
		return ""
	}
	for range len(p.ByCode) {
		if code = p.ByCode[code].closure.successor; !IsClosed(p, code) {
			return code
		}
	}
	return ""
}

// AwaitsRoles reports whether somebody works in a role at a merged unit and does not have it at the successor yet.
func AwaitsRoles(p *Policy, code string) bool {
	to := Successor(p, code)
	if to == "" || p.TenantOf(code) == code {
		return false
	}
	for _, account := range p.Accounts {
		for _, g := range account.Grants {
			if g.Organisation != code || !account.Active() || domain.IsAdmin(g.Role) {
				continue
			}
			if g.Organisation = to; !slices.Contains(account.Grants, g) {
				return true
			}
		}
	}
	return false
}

// WorkingUnit returns who does a unit's work: the unit itself, or its successor once the roles have moved.
func WorkingUnit(p *Policy, code string) string {
	if to := Successor(p, code); to != "" && p.TenantOf(code) != code && !AwaitsRoles(p, code) {
		return to
	}
	return code
}

// Holder returns who has a matter. A kind without a step for mergers still names the closed unit, whose successor works on it.
func Holder(p *Policy, def *domain.Definition, r *domain.Record) string {
	if !IsClosed(p, r.Holder) || !IsMatter(def) || !status.IsOpen(def, r) || domain.Restricted(def, r) {
		return r.Holder
	}
	return WorkingUnit(p, r.Holder)
}

// Withdrawals is status.Withdrawals, with a merged unit and its successor taken as one.
func Withdrawals(p *Policy, def *domain.Definition, r *domain.Record) (all []status.Withdrawal) {
	for _, w := range status.Withdrawals(p, def, r) {
		if to := WorkingUnit(p, w.Unit); to != w.Unit && w.Step.At >= ClosedAt(p, w.Unit) {
			if w.Step.Target == to || r.Holder == to && status.IsOpen(def, r) || domain.IsOffice(p, w.Step.Actor, to) {
				continue
			}
			if !domain.Restricted(def, r) {
				w.Unit = to
			}
		}
		all = append(all, w)
	}
	return all
}

// MarkedName returns an organisation's name, which says so if it is merged or closed.
func MarkedName(p *Policy, code string) domain.Text {
	name := p.Name(code)
	switch to := Successor(p, code); {
	case to != "":
		return domain.Text{ZH: name + "（已并入" + p.Name(to) + "）", EN: name + " (merged into " + p.Name(to) + ")"}
	case IsClosed(p, code):
		return domain.Text{ZH: name + "（已撤销）", EN: name + " (closed)"}
	}
	return domain.Text{ZH: name, EN: name}
}

// Predecessors returns the closed units whose work a unit carries on. They lie below it in the tree, which gives it their rights.
func Predecessors(p *Policy, code string) (closed []string) {
	for _, child := range p.children[code] {
		if Successor(p, child) == code {
			closed = append(closed, child)
		}
	}
	return closed
}

// Continuation returns the unit of a tenant that names another as its predecessor, or "".
func Continuation(p *Policy, tenant, predecessor string) string {
	for _, code := range p.Within(tenant) {
		if o := p.ByCode[code]; o != nil && predecessor != "" && o.predecessor == predecessor {
			return code
		}
	}
	return ""
}

// ClosedText says that an organisation is closed, and who has its work.
func ClosedText(p *Policy, code string) domain.Text {
	name, day := p.Name(code), clock.DayOf(ClosedAt(p, code)).String()
	if to := Successor(p, code); to != "" {
		return domain.Text{ZH: name + "已于 " + day + " 并入" + p.Name(to), EN: name + " was merged into " + p.Name(to) + " on " + day}
	}
	return domain.Text{ZH: name + "已于 " + day + " 撤销", EN: name + " was closed on " + day}
}

// At returns a policy in which organisations have the names that they had at a time. Rights stay those of today.
func At(p *Policy, millis int64) *Policy { return AsOf(p, domain.Entry{At: millis}) }

// ParentAt returns what an organisation belonged to at a time.
func ParentAt(p *Policy, code string, millis int64) string {
	o := p.ByCode[code]
	if o == nil {
		return ""
	}
	if change, changed := records.FirstChangeAfter(o.renamings, "parent", domain.Entry{At: millis}); changed {
		return records.Text(change.Was["parent"])
	}
	return o.Parent
}

// UnitAt returns the unit of a level for which an office's work counted at a time. After a merger that is the successor.
func UnitAt(p *Policy, office, level string, millis int64) (unit string) {
	for depth := 0; depth < MaxTree && p.ByCode[office] != nil; depth++ {
		o := p.ByCode[office]
		if o.Level == level {
			if unit = office; !o.Closed || o.closure.at >= millis {
				break
			}
		}
		office = ParentAt(p, office, millis)
	}
	return unit
}

// UnitsSince is UnitsAt for figures: it also has the units that were closed after a time.
func UnitsSince(p *Policy, tenant, level string, millis int64) []string {
	units := slices.DeleteFunc(p.Within(tenant)[1:], func(code string) bool {
		o := p.ByCode[code]
		return o == nil || o.Closed && o.closure.at < millis || o.Level != level || p.TenantOf(o.Parent) != tenant
	})
	slices.Sort(units)
	return units
}

// AfterMerger returns a policy in which an organisation is closed and has a successor, for a preview.
func AfterMerger(p *Policy, code, successor string) *Policy {
	after, o := p.Clone(), *p.ByCode[code]
	o.Closed, o.closure.successor, after.ByCode[code] = true, successor, &o
	return after
}
