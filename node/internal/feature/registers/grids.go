package registers

import (
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	kindGrid    = "grid_team"
	fieldMember = "account"
	mostHanded  = 200 // matters that change hands in one breath
)

// handOver gives the next grid member the open matters of the last. What lies with the
// grid itself is theirs by their role there; what names the last one names them instead.
// Who knows of a restricted matter is decided one by one.
func (b *Registers) handOver(c policy.Caller, d *matter.Draft, r *domain.Record) (out []*matter.Draft, err error) {
	next := records.Text(d.Values.Open[fieldMember])
	if d.Def.ID != kindGrid || r == nil || next == "" || next == r.Text(fieldMember) {
		return nil, nil
	}
	p, grid, last := b.app.Node.Policy(), r.Text("grid"), r.Text(fieldMember)
	if err := errors.Join(mayHandOver(p, c, grid, next), b.app.Records.Refresh()); err != nil {
		return nil, err
	}
	for rows := b.app.Records.MergeIndexes(false, records.KeyOf("a", last)); len(out) <= mostHanded; {
		hit, more, err := rows.Next()
		if err != nil || !more {
			return out, err
		}
		m, err := b.app.Records.Record(hit.ID)
		if err != nil {
			return nil, err
		}
		def, known := p.Definition(m.Definition)
		if !known || def.ID != records.KindEvent || domain.Restricted(def, m) || m.Holder != grid {
			continue
		}
		people := slices.DeleteFunc(slices.Clone(m.List(domain.FieldAssigned)), func(a string) bool { return a == last || a == next })
		draft, err := b.app.Commands.DraftStep(c, m.ID, records.StepAmend, "", matter.Input{Note: "随网格移交",
			Fields: map[string]any{domain.FieldAssigned: append(people, next)}, Inputs: map[string]any{"reason": "supplement"}})
		if errors.Is(err, errs.ErrForbidden) {
			return nil, errs.Wrong(fieldMember, "open_matters", "有在办事项要随网格移交，请由值班员或本村干部办理",
				"Open matters go with the grid. A duty officer or a cadre of its village hands it over.")
		}
		if err != nil {
			return nil, err
		}
		out = append(out, draft)
	}
	why := health.Say("在办事项超过 %d 件，请先改派一部分", "More than %d matters are open. Give some to others first.", mostHanded)
	return nil, errs.Wrong(fieldMember, "too_many", why.ZH, why.EN)
}

func mayHandOver(p *policy.Policy, c policy.Caller, grid, next string) error {
	above := slices.ContainsFunc(c.Grants, func(g domain.Grant) bool { return domain.Within(p, grid, g.Organisation) })
	if !above && !p.Runs(c, p.TenantOf(grid)) {
		return errs.ErrForbidden
	}
	id, err := envelope.ParseRecordID(next)
	if a := p.Accounts[id]; err != nil || a == nil || !a.Active() || !a.Holds(domain.Grant{Role: domain.RoleGridMember, Organisation: grid}) {
		return errs.Wrong(fieldMember, "no_role", "此人还不是该网格的网格员，看不到它的事项。请安全管理员先授予角色",
			"They are no grid member there, and would not see its matters. The security administrator gives the role first.")
	}
	return nil
}
