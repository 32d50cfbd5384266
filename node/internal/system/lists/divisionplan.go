package lists

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/health"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// divisionPlan is what a list of divisions does on this box. A box that works alone writes every row.
// In a county it writes the rows of the tenants whose seats it has. The county's box sends other
// villages to their townships, and every other row that differs is skipped.
type divisionPlan struct {
	counts  api.DivisionCounts
	drafts  []*matter.Draft
	sent    []facts.Entry
	skipped []string // names
}

func (b *Lists) planDivisions(rows []Division) (*divisionPlan, error) {
	plan := &divisionPlan{counts: api.DivisionCounts{Levels: map[string]int{}}}
	tenants := map[string]string{} // of the rows so far, which may be the parents of later ones
	for _, d := range rows {
		plan.counts.Levels[d.Level]++
		if err := b.planDivision(plan, tenants, d); err != nil {
			return nil, fmt.Errorf("%s %s: %w", d.Code, d.Name, err)
		}
	}
	return plan, nil
}

func (b *Lists) planDivision(plan *divisionPlan, tenants map[string]string, d Division) error {
	p, keeper := b.Ledger.Policy.Load(), rootOf(d)
	tenants[d.Code] = d.Code
	if d.Level != domain.LevelCounty && d.Level != domain.LevelTownship {
		tenants[d.Code] = cmp.Or(tenants[d.Parent], p.TenantOf(d.Parent))
		if b.Ledger.InCounty() {
			keeper = tenants[d.Code]
		}
	}
	if addedByHand(p, d) {
		plan.counts.Same++
		return nil
	}
	draft, changed, err := b.draftDivision(d, keeper)
	switch {
	case err != nil:
		return err
	case changed && b.Ledger.InCounty() && p.TenantOf(d.Code) != tenants[d.Code]: // A record cannot move to another township.
		plan.skip(d)
	case b.writesFor(p, keeper):
		plan.count(draft != nil, changed)
		if draft != nil {
			plan.drafts = append(plan.drafts, draft)
		}
	case d.Level == domain.LevelVillage && b.writesFor(p, b.countyCode(p)):
		return b.planSending(plan, d, keeper, changed)
	case draft == nil:
		plan.counts.Same++
	default:
		plan.skip(d)
	}
	return nil
}

// addedByHand reports whether a township already has the row's village, without its official code.
// A closed or renamed one counts too, so that a list does not bring it back.
func addedByHand(p *policy.Policy, d Division) bool {
	if d.Level != domain.LevelVillage || p.ByCode[d.Code] != nil || !policy.Digits(d.Code) {
		return false
	}
	same := func(name string) bool { return policy.SameVillage(name, d.Name) }
	return slices.ContainsFunc(p.Within(d.Parent), func(code string) bool {
		o := p.ByCode[code]
		return o != nil && o.Level == d.Level && !policy.Digits(code) && (same(o.Name) || slices.ContainsFunc(o.Aliases, same))
	})
}

// planSending puts a village on the county's list. differs tells that the township has it otherwise.
func (b *Lists) planSending(plan *divisionPlan, d Division, township string, differs bool) error {
	p, key := b.Ledger.Policy.Load(), listedKey(township, d.Code)
	var before listedVillage
	wasListed, err := b.countyList.Get(b.countyCode(p), key, &before)
	if err != nil {
		return err
	}
	_, exists := p.ByCode[d.Code]
	changed := differs || wasListed && !before.same(d)
	if !changed && (exists || wasListed) {
		plan.counts.Same++
		return nil
	}
	row := listed(d)
	if changed && p.Seat(township).Term > 0 { // A township that has not joined keeps the villages that it brings.
		now, _ := b.Ledger.Clock.Now()
		row.Changed = max(now, before.Changed+1)
	}
	plan.count(true, changed)
	plan.counts.Sent++
	plan.sent = append(plan.sent, facts.Entry{Key: key, Value: row})
	return nil
}

func (plan *divisionPlan) count(differs, changed bool) {
	switch {
	case !differs:
		plan.counts.Same++
	case changed:
		plan.counts.Changed++
	default:
		plan.counts.New++
	}
}

func (plan *divisionPlan) skip(d Division) {
	plan.counts.Skipped++
	plan.skipped = append(plan.skipped, d.Name)
}

// writesFor reports whether this box writes a tenant's organisations. One that has just joined knows only its own seat.
func (b *Lists) writesFor(p *policy.Policy, tenant string) bool {
	if b.Ledger.InCounty() && p.Members == nil {
		return tenant == b.Ledger.Organisation()
	}
	return b.Ledger.HoldsSeat(tenant)
}

func (b *Lists) countyCode(p *policy.Policy) string {
	if p.Members != nil {
		return p.Members.County
	}
	return rootOf(Division{Code: b.Ledger.Organisation()})
}

// explainPlan returns the counts with a sentence on the rows that were skipped or sent.
func (b *Lists) explainPlan(plan *divisionPlan, lang string) api.DivisionCounts {
	const named = 5
	counts := plan.counts
	note := func(zh, en string, figures ...any) {
		counts.Notes = append(counts.Notes, health.Say(zh, en, figures...).In(lang))
	}
	if counts.Skipped > 0 {
		names := strings.Join(plan.skipped[:min(counts.Skipped, named)], "、")
		if counts.Skipped > named {
			names += "…"
		}
		note("跳过 %d 行（%s）：它们不归本单位维护。县和乡镇两级在县中心导入，其他乡镇的村在县中心或该乡镇导入。",
			"Rows skipped because others maintain them: %d (%s). The county imports itself and its townships. "+
				"Another township's villages are imported there or at the county.", counts.Skipped, names)
	}
	if counts.Sent > 0 {
		note("其中 %d 个村（社区）交给所属乡镇的机器录入：在线的随即录入，其余的在加入或恢复联网时录入，之后才在这里显示。",
			"Villages that go to their townships' boxes: %d. Each box enters them as soon as it has joined and is on the line, "+
				"and then they appear here.", counts.Sent)
	}
	return counts
}
