package succession

import (
	"cmp"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Several people take the step for one organisation, each within their own rights. The system administrator closes it and names
// the successor, the security administrator moves roles, and the box then moves ordinary matters. A leader moves restricted
// matters, and the county's officer the matters of a township.

// holdsOver reports whether the caller has one of some roles at a tenant.
func holdsOver(p *policy.Policy, c policy.Caller, tenant string, roles ...string) bool {
	return slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		return slices.Contains(roles, g.Role) && domain.IsOffice(p, c.Actor(g), tenant)
	})
}

// superior returns the tenant that closes an organisation.
func superior(p *policy.Policy, code string) string { return p.TenantOf(p.ByCode[code].Parent) }

// closes reports whether the caller may close an organisation. A county that works alone also keeps its townships' units.
func closes(p *policy.Policy, c policy.Caller, code string) bool {
	return holdsOver(p, c, superior(p, code), domain.RoleSystemAdmin) ||
		p.Members == nil && p.CountyOf(code) != code && holdsOver(p, c, p.CountyOf(code), domain.RoleSystemAdmin)
}

// heirs lists the open organisations of the same sort, and last the superior, which stands for "nobody".
func heirs(v *view.Viewer, from string) (all []SuccessionParty) {
	p, above := v.Policy, superior(v.Policy, from)
	if to := policy.Successor(p, from); to != "" {
		return []SuccessionParty{{ID: to, Name: p.Name(to)}}
	}
	for _, code := range p.UnitsAt(above, p.ByCode[from].Level) {
		if !domain.Within(p, code, from) {
			all = append(all, SuccessionParty{ID: code, Name: p.Name(code), Detail: p.Name(p.ByCode[code].Parent)})
		}
	}
	if !policy.IsClosed(p, from) {
		all = append(all, SuccessionParty{ID: above, Name: v.Say("暂无接收单位，只撤销", "No successor yet: only close it")})
	}
	return all
}

// beginUnit checks the caller and the successor.
func beginUnit(v *view.Viewer, in SuccessionInput) (out Succession, err error) {
	p, named := v.Policy, policy.Successor(v.Policy, in.From)
	takesPart := holdsOver(p, v.Caller, superior(p, in.From), domain.RoleSecurityAdmin, domain.RoleLeader, domain.RoleCountyOfficer)
	switch {
	case !closes(p, v.Caller, in.From) && (named == "" || !takesPart):
		return out, errs.ErrForbidden
	case in.FirstDay != "" || in.LastDay != "" || in.Back:
		return out, errs.Wrong("last_day", "not_a_person", "单位的移交没有起止日期", "An organisation hands over for good, without dates.")
	}
	out = Succession{From: SuccessionParty{ID: in.From, Name: p.Name(in.From)}, Organisation: true,
		To: cmp.Or(in.To, named), Candidates: heirs(v, in.From)}
	if out.To != "" && !slices.ContainsFunc(out.Candidates, func(c SuccessionParty) bool { return c.ID == out.To }) {
		return out, errNoHeir()
	}
	return out, nil
}

func errNoHeir() error {
	return errs.Wrong("to", "no_successor", "请从列表中选择接收单位", "Choose the successor from the list.")
}

func (s *service) previewUnit(c *route.Call, in SuccessionInput) (Succession, error) {
	v := s.app.Views.For(c.Caller)
	out, err := beginUnit(v, in)
	if err != nil {
		return out, err
	}
	to := out.To
	if to == superior(v.Policy, in.From) {
		to = ""
	}
	out.Notes = unitNotes(v, in.From)
	return out, s.listParcels(v, policy.AfterMerger(v.Policy, in.From, to), &out, func(parcel) error { return nil })
}

func (s *service) handOverUnit(c *route.Call, in SuccessionInput) (Succession, error) {
	out, err := beginUnit(s.app.Views.For(c.Caller), in)
	if err != nil || out.To == "" {
		return out, cmp.Or(err, errNoHeir())
	}
	s.merging.Lock()
	defer s.merging.Unlock()
	by := c.Caller
	by.Key = "" // One request makes many writes, and each is skipped once it is done.
	if err := s.closeUnit(c, by, in.From, out.To); err != nil {
		return out, err
	}
	v := s.app.Views.For(c.Caller)
	out.Notes = unitNotes(v, in.From)
	return out, s.listParcels(v, v.Policy, &out, func(x parcel) error { return x.move(c.Context, by) })
}

// closeUnit closes an organisation and names its successor, as far as that is not done.
func (s *service) closeUnit(c *route.Call, by policy.Caller, from, to string) error {
	p := s.app.Node.Policy()
	o := p.ByCode[from]
	if named := policy.Successor(p, from); named != "" && named != to || policy.IsClosed(p, to) { // Another request came first.
		return errNoHeir()
	}
	r, err := s.app.Records.Record(o.Record)
	if err == nil && !o.Closed {
		r, err = s.app.Commands.Step(c.Context, by, o.Record, "retire", "", matter.Input{Inputs: map[string]any{"reason": "merged"}})
	}
	if err != nil || to == superior(p, from) || policy.Successor(p, from) != "" {
		return err
	}
	open := map[string]any{domain.InTo: to}
	if o.Level != domain.LevelTownship {
		open["parent"] = to
	}
	return s.restating(r, from, to, open)(c.Context, by)
}

// listParcels counts what an organisation holds, and calls move for each thing that the viewer moves.
func (s *service) listParcels(v *view.Viewer, p *policy.Policy, out *Succession, move func(parcel) error) error {
	all, err := s.parcels(p, out.From.ID)
	if err != nil {
		return err
	}
	for _, x := range all {
		item, err := s.showParcel(v, x)
		if err != nil {
			return err
		}
		switch {
		case out.To == "":
		case policy.Successor(p, out.From.ID) == "":
			item.Stays = v.Say("指定接收单位后再移交", "It moves once a successor is named")
		case x.needs != nil && !x.needs(v.Caller):
			item.Stays = x.waits.In(v.Lang)
		case x.move != nil:
			if item.Stays, err = whyNot(v, move(x)); err != nil {
				return err
			}
		}
		out.add(x.sort, parcelTitles[x.sort].In(v.Lang), item)
	}
	out.Notes = append(s.unitWarnings(v, policy.Successor(p, out.From.ID), all), out.Notes...)
	return nil
}

// unitWarnings says what makes this a bad moment, or a doubtful successor.
func (s *service) unitWarnings(v *view.Viewer, to string, all []parcel) (warnings []string) {
	if slices.ContainsFunc(all, func(x parcel) bool { return x.Def != nil && policy.IsMatter(x.Def) && status.Runs(x.Def, x.Record) }) {
		warnings = append(warnings, v.Say("▲ 该单位还有特急事项或应急任务没有办完，请告知值班室。",
			"▲ It has an emergency or an emergency task under way. Tell the desk."))
	}
	if p := s.app.Node.Policy(); to != "" && p.TenantOf(to) != to && p.Attendance().ByTelephone(p, to) {
		warnings = append(warnings, v.Say("▲ "+p.Name(to)+"近 30 天没有人登录。有人登录之前，交给它的事项要由值班室电话联系。",
			"▲ "+p.Name(to)+": nobody has signed in for 30 days. Until somebody does, the desk must telephone it about its matters."))
	}
	return warnings
}

// whyNot turns the refusal of one move into words, so that it holds up no other.
func whyNot(v *view.Viewer, err error) (string, error) {
	var wrong *errs.InputError
	switch {
	case errors.As(err, &wrong):
		return wrong.Fields[0].Message.In(v.Lang), nil
	case errors.As(err, new(*errs.Changed)):
		return v.Say("刚有人办理，请再移交一次", "Somebody has just worked on it. Hand over again"), nil
	}
	return "", err
}

func (s *service) showParcel(v *view.Viewer, x parcel) (item HeldItem, err error) {
	f := v.See(x.Def, x.Record)
	switch {
	case f.Sight == domain.SightNone:
	case f.Def.ID == records.KindOrganisation:
		item.Title = f.Record.Text("name")
	case f.Def.ID == records.KindAccount:
		item.Title = s.app.Directory.StaffName(f.Record.ID)
	default:
		item.Record = f.Record.ID.String()
		item.Title, err = v.NameOf(f)
	}
	return item, err
}

func unitNotes(v *view.Viewer, from string) []string {
	notes := []string{v.Say("移交后，该单位即撤销。", "Handing over closes this organisation."),
		v.Say("办理期限不重新计算；以往的统计和考核仍记在原单位名下。", "No deadline starts again. Past figures and assessments stay under its name.")}
	if policy.IsClosed(v.Policy, from) {
		notes[0] = policy.ClosedText(v.Policy, from).In(v.Lang) + v.Say("。", ".")
	}
	if v.Policy.TenantOf(from) == from {
		notes = append(notes, v.Say("事项的正文要等原乡镇的机器连上县中心后才能打开；该机已损坏的，请由县中心代办。",
			"The matters' texts open once the closed township's box has reached the county. If it is broken, have the county stand in for it."))
	} else {
		notes = append(notes, v.Say("没有结束的通知和转移名单，原单位的人员照常能看、能办。",
			"Its people keep the notices and evacuation lists that have not ended."),
			v.Say("召集和转移记录、调阅和入格申请、村规民约不移交，留在原单位名下。",
				"Call-outs, evacuation records, requests for files or grid work, and covenants stay under its name."))
	}
	return notes
}
