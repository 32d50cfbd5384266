package registers

import (
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// Committees are units and mediators are people, so their registers list them without anybody entering them again.
// Such a line is not stored. An entry for the same committee or person, which may say more, takes its place.

const kindCommittee = "committee"

// listed is found, with the lines that a tenant's units and people imply.
func (b *Registers) listed(
	ctx context.Context, def *domain.Definition, custodian, typed string, wanted func(*entry) bool,
) ([]*entry, error) {
	if def.ID != kindCommittee && def.ID != kindMediator {
		return b.found(ctx, def, custodian, typed, wanted)
	}
	stored, err := b.found(ctx, def, custodian, "", func(*entry) bool { return true })
	if err != nil {
		return nil, err
	}
	all := pool{entries: map[envelope.RecordID]*entry{}}
	entered := map[string]bool{} // units, accounts, and the names of entries that name no account
	for _, e := range stored {
		if all.entries[e.id] = e; e.open && e.from == "" {
			account := records.Text(e.values[fieldMember])
			entered[records.Text(e.values["office"])], entered[account] = true, true
			entered[e.title] = entered[e.title] || account == ""
		}
	}
	imply := func(id envelope.RecordID, key string, values map[string]any) {
		e := &entry{id: id, implied: true, state: "active", open: true, due: records.NoDue, values: values,
			title: records.Text(values[domain.FieldTitle])}
		if !entered[key] && !entered[e.title] {
			e.words, all.entries[id] = b.wordsOf(def, custodian, e), e
		}
	}
	p, names := b.app.Node.Policy(), b.app.Directory
	for _, code := range p.Within(custodian) {
		o := p.ByCode[code]
		if o == nil || o.Closed || p.TenantOf(code) != custodian {
			continue
		}
		if def.ID == kindCommittee && o.Level == domain.LevelCommittee {
			imply(o.Record, code, committeeValues(p, o))
		}
	}
	for _, id := range p.People(custodian) {
		a := p.Accounts[id]
		at := slices.IndexFunc(a.Grants, func(g domain.Grant) bool { return g.Role == domain.RoleMediator })
		if def.ID == kindMediator && at >= 0 && a.InService() {
			imply(id, id.String(), map[string]any{domain.FieldTitle: names.StaffName(id), fieldPhone: names.OfficePhone(id),
				domain.FieldCommittee: a.Grants[at].Organisation})
		}
	}
	return all.find(typed, wanted), nil
}

func committeeValues(p *policy.Policy, o *policy.Organisation) map[string]any {
	values := map[string]any{domain.FieldTitle: o.Name, "office": o.Code, fieldPhone: o.Phone}
	if p.LevelOf(o.Parent) == domain.LevelVillage {
		values["type"], values["villages"] = "village", []string{o.Parent}
	}
	return values
}
