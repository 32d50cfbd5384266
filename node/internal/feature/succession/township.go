package succession

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// A closed township's matters change tenant by the county's recall, which needs nothing from its box.
// Its tree stays as it is, because keys and figures follow the tenant of each unit that ever acted.

func isCasework(def *domain.Definition) bool {
	return policy.IsMatter(def) && def.Family != domain.FamilyNotice
}

func (s *service) townshipMatters(p *policy.Policy, from string) (all []parcel, err error) {
	to := policy.Successor(p, from)
	open, err := s.openRecords(p, from, isCasework)
	for _, f := range open {
		x := parcel{Found: f, sort: matterSort(f.Record), needs: noCaller}
		switch recall, recalls := f.Def.Step(string(domain.Recall)); {
		case domain.Accuses(f.Def, f.Record):
			continue
		case !recalls:
			x.waits = domain.Text{ZH: "由原乡镇办完", EN: "The closed township finishes it"}
		case domain.Restricted(f.Def, f.Record):
			x.waits = domain.Text{ZH: "保密事项，由原乡镇的知悉人员在待办中移交", EN: "Restricted: its readers hand it over from their inbox"}
		case p.Seat(to).Origin.IsZero():
			x.waits = domain.Text{ZH: "接收乡镇的机器还没有加入县中心", EN: "The successor's box has not joined the county"}
		default:
			x.waits = domain.Text{ZH: "由县中心工作人员在待办中确认移交", EN: "The county's officer hands it over from the inbox"}
			x.needs = func(c policy.Caller) bool { return policy.MayTake(p, c, f.Def, recall, f.Record) }
			x.move = func(ctx context.Context, by policy.Caller) error {
				in := matter.Input{Inputs: map[string]any{"to": to}, Note: policy.ClosedText(p, from).ZH}
				_, err := s.app.Commands.Step(ctx, by, f.Record.ID, recall.ID, "", in)
				return err
			}
		}
		all = append(all, x)
	}
	return all, err
}

func townshipStaff(p *policy.Policy, township string) []*policy.Account {
	return accountsAt(p, func(g domain.Grant) bool {
		return p.TenantOf(g.Organisation) == township && !domain.IsAdmin(g.Role)
	})
}

func (s *service) townshipParcels(p *policy.Policy, from string) ([]parcel, error) {
	all, err := s.townshipMatters(p, from)
	if err != nil {
		return nil, err
	}
	for _, o := range uncontinued(p, from) {
		x, err := s.parcelFor(p, o.Record, "grids")
		if err != nil {
			return nil, err
		}
		all = append(all, x)
	}
	for _, account := range townshipStaff(p, from) {
		x, err := s.parcelFor(p, account.ID, "accounts")
		if err != nil {
			return nil, err
		}
		x.needs, x.waits = noCaller, domain.Text{ZH: "由接收乡镇的安全管理员新建账号", EN: "The successor's security administrator makes a new account"}
		all = append(all, x)
	}
	rest, err := s.openRecords(p, from, func(def *domain.Definition) bool {
		return def.ID == records.KindShift || isInventory(def) && policy.IsRegister(def)
	})
	for _, f := range rest {
		x := parcel{Found: f, sort: "entries", needs: noCaller,
			waits: domain.Text{ZH: "请在原乡镇导出，再到接收乡镇导入", EN: "Export it at the closed township and import it at the successor"}}
		if f.Def.ID == records.KindShift {
			x.sort, x.waits = "shifts", domain.Text{ZH: "以接收乡镇的值班表为准", EN: "The successor's own roster applies"}
		}
		all = append(all, x)
	}
	return all, err
}

// uncontinued lists a closed township's villages and what lies below them, as far as the successor lacks them. Parents come first.
func uncontinued(p *policy.Policy, from string) (all []*policy.Organisation) {
	for _, village := range p.UnitsAt(from, domain.LevelVillage) {
		for _, code := range p.Within(village) {
			if o := p.ByCode[code]; !o.Closed && policy.Continuation(p, policy.Successor(p, from), code) == "" {
				all = append(all, o)
			}
		}
	}
	return all
}

// continueVillages enters those units at the successor. Code and record follow from the old unit, so a repetition adds nothing.
func (s *service) continueVillages(ctx context.Context, from, to string) error {
	for _, o := range uncontinued(s.app.Node.Policy(), from) {
		p, sum := s.app.Node.Policy(), sha256.Sum256(records.KeyOf("fengqiao/continued/1", to, o.Code))
		parent := to
		for above := p.ByCode[o.Parent]; parent == to && above != nil; above = p.ByCode[above.Parent] {
			parent = cmp.Or(policy.Continuation(p, to, above.Code), to)
		}
		old, err := s.app.Records.Record(o.Record)
		if err != nil {
			return err
		}
		fields := map[string]any{"code": fmt.Sprintf("%s-%X", to, sum[:4]), "name": o.Name, "level": o.Level, "parent": parent,
			"predecessor": o.Code}
		rest := maps.Clone(old.Open)
		maps.DeleteFunc(rest, func(path string, _ any) bool { return fields[path] != nil })
		_, err = s.app.Commands.CreateWith(ctx, s.app.Commands.SystemCaller(to), envelope.RecordID(sum[:16]), records.KindOrganisation, "",
			matter.Input{Fields: fields}, rest)
		if err != nil {
			return err
		}
	}
	return nil
}

// settleIn frees a matter that has come from a closed township of that township's committee and handlers.
func (s *service) settleIn(ctx context.Context, p *policy.Policy, from string, f lookup.Found) error {
	r, open := f.Record, map[string]any{}
	if r.Offer != nil || domain.Accuses(f.Def, r) || !slices.Contains(r.Houses(p), from) {
		return nil
	}
	committee, own := r.Text(domain.FieldCommittee), p.CommitteeFor(r.Custodian, "")
	if p.TenantOf(committee) == from && mediates(r, committee) && own != "" {
		open[domain.FieldCommittee] = own
	}
	handlers := slices.DeleteFunc(slices.Clone(r.List(domain.FieldAssigned)), func(account string) bool {
		id, err := envelope.ParseRecordID(account)
		return err == nil && p.Accounts[id] != nil && p.Accounts[id].Tenant == from
	})
	if len(handlers) < len(r.List(domain.FieldAssigned)) {
		if open[domain.FieldAssigned] = handlers; len(handlers) == 0 {
			open[domain.FieldAssigned] = nil
		}
	}
	if len(open) == 0 {
		return nil
	}
	maps.Copy(open, status.ClosureInputs(f.Def, r))
	return s.restating(r, from, r.Custodian, open)(ctx, policy.Caller{})
}

// grantAsStandIn gives the successor the keys that a closed township's broken box still owes.
func (s *service) grantAsStandIn(ctx context.Context, p *policy.Policy, from string, r *domain.Record) error {
	own := s.app.Node.Organisation()
	granted := func(e domain.Entry) bool {
		return e.Effect == domain.GrantContent && e.Target == r.Custodian && e.Actor.Organisation == own
	}
	if own == from || own == r.Custodian || !s.app.Node.HoldsSeat(from) || !r.OwesContent(p, from) ||
		slices.ContainsFunc(r.Appended, granted) {
		return nil
	}
	return s.app.Commands.Transact(ctx, func(t *matter.Turn) error { return t.GrantContent(r, r.Custodian) })
}
