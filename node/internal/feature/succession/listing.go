package succession

import (
	"cmp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

func (h *handing) party(a *policy.Account) SuccessionParty {
	var posts []string
	for _, g := range a.Grants {
		posts = append(posts, h.p.Name(g.Organisation)+" "+h.v.Label("role", g.Role))
	}
	if away, is := h.absenceOn(a.ID.String(), h.today()); !a.InService() {
		posts = append(posts, h.v.Say("已停用", "disabled"))
	} else if is {
		posts = append(posts, h.v.Say("外出至 ", "away until ")+away.Last)
	}
	return SuccessionParty{ID: a.ID.String(), Name: h.app.Directory.StaffName(a.ID), Detail: strings.Join(posts, h.v.Say("，", ", "))}
}

// heading returns an answer without its holdings. Its notes are the same whether or not there is a secret.
func (h *handing) heading() Succession {
	out := Succession{From: h.party(h.from), To: h.in.To, MayReturn: h.from.InService()}
	for _, a := range h.absences {
		if standIn := h.account(a.StandIn); a.Person == h.in.From && a.Last >= h.today() && standIn != nil {
			out.Absences = append(out.Absences, Absence{FirstDay: a.First, LastDay: a.Last, StandIn: h.party(standIn)})
		}
	}
	if h.in.LastDay != "" && h.in.FirstDay > h.today() {
		out.Notes = append(out.Notes, h.v.Say("班次现在就换；其余工作到 "+h.in.FirstDay+" 才交给接手人。",
			"Shifts change at once. The other work moves on "+h.in.FirstDay+"."))
	}
	if h.v.Caller.User != h.from.ID && !h.in.Back {
		out.Notes = append(out.Notes, h.v.Say("如有您无权知悉的事项，这里不列出，也不计数。",
			"Any restricted matters that you may not know of are neither listed nor counted."))
	}
	return out
}

// people lists those whose work the caller may hand over.
func (h *handing) people() (all []SuccessionParty) {
	for _, id := range h.p.People(h.tenant) {
		if a := h.account(id.String()); a != nil && doesCasework(a.Grants) && h.mayHandOver(h.v.Caller, a) {
			all = append(all, h.party(a))
		}
	}
	return all
}

// unitRoles let nobody do the work of another unit.
var unitRoles = []string{domain.RoleGridMember, domain.RoleVillageCadre, domain.RoleStationOfficer}

// successors lists the colleagues, those in the same post first and then those with the same role. It proposes only one of these.
func (h *handing) successors() (all []SuccessionParty, proposed string, err error) {
	posts := h.from.Grants
	lost, err := h.lostGrants(h.from)
	for _, w := range h.work { // A mover needs somebody in the post that they left.
		left, unread := h.hasLeft(w, w.places[slices.IndexFunc(w.places, h.concerns)], h.from)
		if err = cmp.Or(err, unread); left && h.from.InService() {
			posts = lost
		}
	}
	rank := map[string]int{}
	for _, id := range h.p.People(h.tenant) {
		person := id.String()
		if id == h.from.ID || !doesCasework(h.subject(person).Grants) {
			continue
		}
		a := h.account(person)
		switch _, away := h.absenceOn(person, h.in.FirstDay); {
		case away:
		case slices.ContainsFunc(posts, a.Holds):
			rank[person] = 2
		case slices.ContainsFunc(posts, func(g domain.Grant) bool {
			return policy.HasRole(a.Grants, g.Role) && !slices.Contains(unitRoles, g.Role)
		}):
			rank[person] = 1
		}
		all = append(all, h.party(a))
	}
	slices.SortStableFunc(all, func(a, b SuccessionParty) int { return rank[b.ID] - rank[a.ID] })
	if len(all) > 0 && rank[all[0].ID] > 0 {
		proposed = all[0].ID
	}
	return all, proposed, err
}

func (h *handing) list(out *Succession, w work, why obstacle) error {
	if isSecret(h.v, w.def, w.Record) {
		return nil
	}
	item, err := h.item(w.def, w.Record, why)
	switch {
	case w.isShift():
		item.Title = w.Text("date") + " " + h.v.Label("shift_slot", w.Text("slot"))
		out.add("shifts", h.v.Say("班次", "Shifts"), item)
	case w.isGrid():
		out.add("grids", h.v.Say("网格", "Grids"), item)
	default:
		out.add("matters", h.v.Say("在办事项", "Open matters"), item)
	}
	return err
}

// item describes a record as far as the caller may see it.
func (h *handing) item(def *domain.Definition, r *domain.Record, why obstacle) (item HeldItem, err error) {
	var f lookup.Found
	if r != nil {
		f = lookup.See(h.p, h.v.Caller.Subject, def, r)
	}
	if why == namesParty && f.Sight < domain.SightTeam {
		why = needsReader
	}
	if why != nil {
		item.Stays = why.In(h.v.Lang)
	}
	if f.Sight > domain.SightNone {
		item.Record = r.ID.String()
		item.Title, err = h.v.NameOf(f)
	}
	return item, err
}
