package succession

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// parcel is one thing that a closed organisation holds.
type parcel struct {
	lookup.Found
	sort string
	// move is nil where the successor gets it without a write at this box.
	move mover
	// needs says who may move it, and waits says so to everybody else. Without them the box moves it.
	needs func(policy.Caller) bool
	waits domain.Text
}

type mover func(context.Context, policy.Caller) error

func noCaller(policy.Caller) bool { return false }

// afterRoles says why a matter waits. Moving it earlier would take it from the people who are working on it.
var afterRoles = domain.Text{ZH: "原单位人员照常办理，等安全管理员移交他们的角色后再转",
	EN: "The unit's people carry on with it. It moves after the security administrator has moved their roles"}

var parcelTitles = map[string]domain.Text{
	"matters":     {ZH: "在办事项", EN: "Open matters"},
	"emergencies": {ZH: "正在处置的特急事项", EN: "Emergencies under way"},
	"approvals":   {ZH: "待审批事项", EN: "Matters that await approval"},
	"help":        {ZH: "协办和应急任务", EN: "Requests for help, and emergency tasks"},
	"copies":      {ZH: "通知和抄告", EN: "Notices and copies"},
	"shifts":      {ZH: "值班班次", EN: "Shifts"},
	"grids":       {ZH: "网格和下属单位", EN: "Grids and other units below it"},
	"accounts":    {ZH: "人员账号", EN: "Accounts"},
	"entries":     {ZH: "台账、转移名单、工作计划和设备", EN: "Register entries, household lists, plans and sensors"},
}

// ownHistory are the registers that say what a unit was or did. Their entries keep its name.
var ownHistory = []string{
	"assessment_entry", "callout", "check_in", "committee", "covenant", "evacuation", "file_request", "grid_work", "volunteering",
}

func isInventory(def *domain.Definition) bool {
	_, restates := def.Step(records.StepRestate)
	return def.Family == domain.FamilyRegister && restates && !slices.Contains(ownHistory, def.ID)
}

// eachFound visits the records of an index.
func (s *service) eachFound(p *policy.Policy, index []byte, visit func(lookup.Found)) error {
	if err := s.app.Records.Refresh(); err != nil {
		return err
	}
	for hits := s.app.Records.MergeIndexes(false, index); ; {
		hit, more, err := hits.Next()
		if err != nil || !more {
			return err
		}
		r, err := s.app.Records.Record(hit.ID)
		if err != nil {
			return err
		}
		if def, known := p.Definition(r.Definition); known && !r.Erased && !r.Merged() {
			visit(lookup.WithoutSight(def, r))
		}
	}
}

// openRecords returns a tenant's open records of some kinds.
func (s *service) openRecords(p *policy.Policy, tenant string, fits func(*domain.Definition) bool) (all []lookup.Found, err error) {
	for _, def := range p.Kinds() {
		if err == nil && fits(def) {
			err = s.eachFound(p, records.KeyOf("o", tenant, def.ID), func(f lookup.Found) { all = append(all, f) })
		}
	}
	return all, err
}

// parcels lists what a closed organisation holds. An accusation is never listed: it stays with its named readers.
func (s *service) parcels(p *policy.Policy, from string) (all []parcel, err error) {
	if p.TenantOf(from) == from {
		return s.townshipParcels(p, from)
	}
	open, err := s.openRecords(p, p.TenantOf(from), func(def *domain.Definition) bool { return policy.IsMatter(def) || isInventory(def) })
	if err != nil {
		return nil, err
	}
	for _, f := range open {
		all = append(all, s.parcelsIn(p, from, f)...)
	}
	below, err := s.unitsBelow(p, from)
	if err != nil {
		return nil, err
	}
	accounts, err := s.unitAccounts(p, from)
	return slices.Concat(accounts, below, all), err // People move before their work.
}

// parcelsIn lists what a closed unit has in one open record.
func (s *service) parcelsIn(p *policy.Policy, from string, f lookup.Found) (all []parcel) {
	r := f.Record
	if isInventory(f.Def) {
		return s.entryParcel(p, from, f)
	}
	if !policy.IsMatter(f.Def) || domain.Accuses(f.Def, r) {
		return nil
	}
	if move := s.copying(p, from, f); move != nil && lacksCopy(p, from, f) {
		all = append(all, parcel{Found: f, sort: "copies", move: move})
	}
	if owesHelp(r, from) {
		all = append(all, parcel{Found: f, sort: "help", needs: noCaller,
			waits: domain.Text{ZH: "由原单位的人员办完", EN: "The closed unit's people finish it"}})
	}
	if r.Holder != from && !mediates(r, from) {
		return all
	}
	x := parcel{Found: f, sort: matterSort(r), move: s.passing(f, from, policy.Successor(p, from))}
	if status.Runs(f.Def, r) {
		x.sort = "emergencies"
	}
	_, passes := f.Def.Step(records.StepSucceed)
	switch {
	case r.Offer != nil:
		x.needs, x.waits = noCaller, domain.Text{ZH: "正在等其他乡镇或县里接收", EN: "It is offered to another township or the county"}
	case policy.AwaitsRoles(p, from):
		x.waits = afterRoles
		x.needs = func(c policy.Caller) bool {
			return !domain.Restricted(f.Def, r) && holdsOver(p, c, r.Custodian, domain.RoleSecurityAdmin)
		}
	case !domain.Restricted(f.Def, r):
	case !passes && !mediates(r, from):
		x.needs, x.waits = noCaller, domain.Text{ZH: "保密事项，由领导在事项中另行交办", EN: "Restricted: a leader dispatches it again"}
	default:
		x.waits = domain.Text{ZH: "保密事项，由领导在待办中确认移交", EN: "Restricted: a leader hands it over from the inbox"}
		x.needs = func(c policy.Caller) bool {
			return holdsOver(p, c, r.Custodian, domain.RoleLeader) && lookup.See(p, c.Subject, f.Def, r).Sight == domain.SightTeam
		}
	}
	return append(all, x)
}

func matterSort(r *domain.Record) string {
	if len(r.Asked) > 0 {
		return "approvals"
	}
	return "matters"
}

func owesHelp(r *domain.Record, unit string) bool {
	return slices.ContainsFunc(r.Assists, func(a domain.Assist) bool { return a.Organisation == unit && !a.Done })
}

// mediates reports whether a committee has a case that has no outcome yet. Any other stays on the books of its committee.
func mediates(r *domain.Record, committee string) bool {
	return r.Text(domain.FieldCommittee) == committee && status.AwaitsOutcome(r.State)
}

// passing moves a matter's committee and turn. A kind without the box's step leaves the turn with the closed unit,
// where the successor works on it because that unit lies below it.
func (s *service) passing(f lookup.Found, from, to string) mover {
	return func(ctx context.Context, by policy.Caller) (err error) {
		if policy.AwaitsRoles(s.app.Node.Policy(), from) { // A role could not be moved.
			return errs.Wrong("to", "roles_first", afterRoles.ZH, afterRoles.EN)
		}
		r := f.Record
		if mediates(r, from) {
			open := status.ClosureInputs(f.Def, r)
			open[domain.FieldCommittee] = to
			if r, err = s.restate(ctx, by, r, merger(from, to, open)); err != nil {
				return err
			}
		}
		if _, passes := f.Def.Step(records.StepSucceed); passes && r.Holder == from && !status.ReturnedAstray(r) {
			_, err = s.app.Commands.StepWith(ctx, s.app.Commands.SystemCaller(r.Custodian), r.ID, records.StepSucceed, lookup.Version(r),
				matter.Input{Inputs: map[string]any{"to": to}}, status.ClosureInputs(f.Def, r))
		}
		return err
	}
}

func merger(from, to string, open map[string]any) change {
	return change{Succession: marks.Succession{Mark: marks.HandedOver, From: from, To: to}, open: open}
}

func (s *service) restating(r *domain.Record, from, to string, open map[string]any) mover {
	return func(ctx context.Context, by policy.Caller) error {
		_, err := s.restate(ctx, by, r, merger(from, to, open))
		return err
	}
}

func (s *service) entryParcel(p *policy.Policy, from string, f lookup.Found) []parcel {
	r, open := f.Record, map[string]any{}
	for path, value := range r.Open {
		if r.Text(path) != from && !slices.Contains(r.List(path), from) {
			continue
		}
		if field, known := f.Def.FieldAt(path); known && (field.Type == domain.TypeOrg || field.Type == domain.TypeOrgs) {
			open[path], _ = matter.WithSuccessors(p, f.Def, path, value)
		}
	}
	if len(open) == 0 {
		return nil
	}
	return []parcel{{Found: f, sort: "entries", move: s.restating(r, from, policy.Successor(p, from), open)}}
}

// unitsBelow lists the open units directly below a closed one, and those that were merged into it earlier.
func (s *service) unitsBelow(p *policy.Policy, from string) (all []parcel, err error) {
	to := policy.Successor(p, from)
	busy, err := s.keepsPlaces(p, from)
	if err != nil {
		return nil, err
	}
	for _, code := range p.Within(from)[1:] {
		o := p.ByCode[code]
		if o.Parent != from || o.Closed && (to == "" || policy.Successor(p, code) != to) {
			continue
		}
		x, err := s.parcelFor(p, o.Record, "grids")
		if err != nil {
			return nil, err
		}
		if x.move = s.restating(x.Record, from, to, map[string]any{"parent": to}); busy && !o.Closed {
			x.needs, x.waits = noCaller, domain.Text{ZH: "发给原单位的应急任务、通知和抄告结束后自动划转",
				EN: "It moves when the emergency tasks, notices and copies for the closed unit have ended"}
		}
		all = append(all, x)
	}
	return all, nil
}

func (s *service) parcelFor(p *policy.Policy, id envelope.RecordID, sort string) (x parcel, err error) {
	if x.Record, err = s.app.Records.Record(id); err == nil {
		x.Def, _ = p.Definition(x.Record.Definition) // The kinds of the policy are always known.
	}
	x.sort = sort
	return x, err
}

// accountsAt returns the people in service with a role that passes a test, by user name.
func accountsAt(p *policy.Policy, fits func(domain.Grant) bool) []*policy.Account {
	all := slices.DeleteFunc(slices.Collect(maps.Values(p.Accounts)), func(a *policy.Account) bool {
		return !a.InService() || a.Username == records.BreakGlassUser || !slices.ContainsFunc(a.Grants, fits)
	})
	slices.SortFunc(all, func(a, b *policy.Account) int { return cmp.Compare(a.Username, b.Username) })
	return all
}

// unitAccounts gives a closed unit's people their roles at the successor. They keep the old one while work needs it.
func (s *service) unitAccounts(p *policy.Policy, from string) (all []parcel, err error) {
	accounts := accountsAt(p, func(g domain.Grant) bool { return g.Organisation == from })
	if len(accounts) == 0 {
		return nil, nil
	}
	needed, err := s.keepsPlaces(p, from)
	err = errors.Join(err, s.eachFound(p, records.KeyOf("h", from), func(f lookup.Found) {
		needed = needed || owesHelp(f.Record, from) || domain.Restricted(f.Def, f.Record) && !domain.Accuses(f.Def, f.Record)
	}))
	if err != nil {
		return nil, err
	}
	for _, account := range accounts {
		grants := movedGrants(account.Grants, from, policy.Successor(p, from), needed)
		if slices.Equal(grants, account.Grants) {
			continue
		}
		x, err := s.parcelFor(p, account.ID, "accounts")
		if err != nil {
			return nil, err
		}
		x.waits = domain.Text{ZH: "由安全管理员登录后确认移交", EN: "The security administrator is asked to hand it over"}
		x.needs = func(c policy.Caller) bool {
			return c.User != account.ID && holdsOver(p, c, account.Tenant, domain.RoleSecurityAdmin)
		}
		x.move = func(ctx context.Context, by policy.Caller) error {
			in := matter.Input{Fields: map[string]any{domain.FieldGrants: policy.GrantTexts(grants)}}
			if _, err := s.app.Commands.Step(ctx, by, account.ID, "grant", lookup.Version(x.Record), in); err != nil {
				return err
			}
			return s.app.Audit.AuditCaller(by, audit.Entry{Action: "grant", ObjectKind: records.KindAccount, Object: account.ID.String(),
				Result: "ok"})
		}
		all = append(all, x)
	}
	return all, nil
}

func movedGrants(grants []domain.Grant, from, to string, keepOld bool) (moved []domain.Grant) {
	var old []domain.Grant
	for _, g := range grants {
		if g.Organisation == from {
			old, g.Organisation = append(old, g), to
		}
		if !slices.Contains(moved, g) {
			moved = append(moved, g)
		}
	}
	if keepOld {
		return append(moved, old...)
	}
	return moved
}
