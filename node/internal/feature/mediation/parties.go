package mediation

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/agreements"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	partiesPerStep = 15 // With every detail filled in, they stay within envelope.MaxFields.
	manyParties    = 6  // From this number on, all share one notice of rights and one proof of identity.
	agentScope     = "代为参加调解，陈述事实，提出、承认、变更或者放弃请求，达成并签署调解协议，签收有关文书。"
)

var roles = []string{"applicant", "respondent", "third"}

// side returns the parties who have a role.
func (p *plan) side(role string) []string {
	return slices.DeleteFunc(p.items("parties"), func(party string) bool { return p.text(party+"role") != role })
}

// parties records what the form says of the parties, unless the step that comes next can take all of it.
func (p *plan) parties(next string) {
	p.markRepresented()
	all := p.items("parties")
	if step, ok := p.def.Step(next); ok && step.Takes("parties") && len(all) <= partiesPerStep {
		return
	}
	for some := range slices.Chunk(all, partiesPerStep) {
		if fields := p.claim(func(at string) bool { return slices.Contains(some, path.Dir(at)+"/") }); len(fields) > 0 {
			step := matter.PlannedStep{Step: "parties", Input: matter.Input{Fields: fields, Inputs: values{}}}
			if !status.AwaitsOutcome(p.record.State) { // The change belongs to the draft of a correction.
				step.Input.Inputs = marks.SignAgain.Inputs()
			}
			if !p.fits(step.Step) {
				step.Step, step.Input.Inputs["reason"] = "amend", "typo"
			}
			p.steps = append(p.steps, step)
		}
	}
}

// markRepresented lets the representatives of a side act for its other persons, but for those who have an agent or have declined.
func (p *plan) markRepresented() {
	if _, ok := p.def.Document("authority"); !ok {
		return
	}
	if p.given == nil {
		p.given = values{}
	}
	elected := func(party string) bool { return p.value(party+"representative") == true }
	for _, role := range roles {
		side := p.side(role)
		hasElected := slices.ContainsFunc(side, elected)
		for _, party := range side {
			at := party + "represented"
			switch may := hasElected && !elected(party) && p.text(party+"kind") != "company" && p.text(party+"agent") == ""; {
			case may && p.value(at) == nil && status.AwaitsOutcome(p.record.State):
				p.given[at], p.left[at] = true, true
			case !may && p.value(at) == true:
				p.given[at], p.left[at] = nil, nil
			}
		}
	}
}

// authorities files the authority of each side that has representatives, and a new one when its people have changed.
// The old one is voided, unless an agreement was signed under it.
func (p *plan) authorities(on string) {
	item := p.nextItem("authority")
	for _, role := range roles {
		side := p.side(role)
		needed := slices.ContainsFunc(side, func(party string) bool { return p.value(party+"represented") == true })
		last := lastAuthority(p.record, role)
		if needed && last.current && !changesMembers(matter.SortedKeys(p.given), side) {
			continue
		}
		if last.filed && !last.used {
			p.steps = append(p.steps, matter.PlannedStep{Step: "void",
				Input: matter.Input{Inputs: values{"document": "authority", "item": last.item}, Note: "推选人或代表人有变动"}})
		}
		if needed {
			p.file("file", "authority", item, values{"side": role, "signed_on": on})
			item++
		}
	}
}

// authority describes the newest authority of one side.
type authority struct {
	item    int64
	filed   bool
	current bool // The people of the side are still those whom it names.
	used    bool // An agreement was concluded after it.
}

func lastAuthority(r *domain.Record, role string) (a authority) {
	for _, d := range r.Documents {
		if d.Type == "authority" && !d.Void && d.N >= a.item && r.Text(agreements.DocumentPath(d.Type, d.N)+"side") == role {
			a = authority{item: d.N, filed: true, current: true}
		}
	}
	side := slices.DeleteFunc(records.Parties(r), func(party string) bool { return r.Text(party+"role") != role })
	for _, e := range slices.Backward(records.StandingSteps(r)) {
		if slices.Contains(e.Changed, agreements.DocumentPath("authority", a.item)+"side") {
			break
		}
		a.current = a.current && !changesMembers(e.Changed, side)
		a.used = a.used || e.Step == "agree_written" || e.Step == "agree_oral" || marks.OfAny(e) == marks.CorrectionSigned
	}
	return a
}

func changesMembers(changed, side []string) bool {
	return slices.ContainsFunc(changed, func(at string) bool {
		party, key := path.Split(at)
		return slices.Contains(side, party) && slices.Contains([]string{"name", "role", "representative", "represented"}, key)
	})
}

// guardAuthority refuses a representative's signature for somebody whose authority names other people.
func guardAuthority(_ *matter.Turn, d *matter.Draft, r *domain.Record, wrong *errs.InputError) {
	signs := d.Step.ID == "agree_written" || marks.In(d.Values.Open) == marks.CorrectionSigned
	if d.Def.ID != records.KindMediation || !signs || r == nil {
		return
	}
	changed := matter.SortedKeys(d.Values.Open)
	for _, party := range records.Parties(r) {
		is := func(key string) bool { return d.Values.Open[party+key] == true || r.Open[party+key] == true }
		if is("represented") && !is("signed") && (!lastAuthority(r, r.Text(party+"role")).current || changesMembers(changed, []string{party})) {
			wrong.Add("authority_signed", "outdated", "推选人或代表人有变动：请重新保存并打印协议书，请大家签新的推选书",
				"The members or their representatives have changed. Save and print the agreement again, and have the new authority signed.")
			return
		}
	}
}

// powers files a power of attorney for each agent who has none, so that it is in the print for signing.
func (p *plan) powers(on string) {
	const document = "power_of_attorney"
	item := p.nextItem(document)
	if item == 0 && p.record.Filed(document) > 0 { // The agent brought one, and it was scanned.
		return
	}
	principals, phones := map[string][]string{}, values{}
	for _, party := range p.items("parties") {
		name, agent := p.text(party+"name"), p.text(party+"agent")
		if agent != "" && !slices.ContainsFunc(p.record.Documents, func(d domain.Document) bool {
			at := agreements.DocumentPath(document, d.N)
			return d.Type == document && !d.Void && p.text(at+"agent") == agent && slices.Contains(strings.Split(p.text(at+"principal"), "、"), name)
		}) {
			principals[agent] = append(principals[agent], name)
			if records.Text(phones[agent]) == "" {
				phones[agent] = p.text(party + "agent_phone")
			}
		}
	}
	for _, agent := range matter.SortedKeys(phones) {
		for _, names := range joined(principals[agent]) {
			p.file("file", document, item,
				values{"principal": names, "agent": agent, "agent_phone": phones[agent], "scope": agentScope, "signed_on": on})
			item++
		}
	}
}

// checkShares refuses an agreement in which the sums of one side's parties do not add up to the agreed amount.
func (p *plan) checkShares() {
	total := p.number("agreed_amount")
	for _, role := range roles[:2] {
		// A third party may pay or receive beside either side.
		if sum := p.shares(role); sum != 0 && sum != total && sum+p.shares("third") != total {
			p.wrong.Add("agreed_amount", "sum", fmt.Sprintf("各人金额合计 %s 元，与协议金额 %s 元不符", yuan(sum), yuan(total)),
				fmt.Sprintf("The parties' sums add up to %s yuan, but the agreed amount is %s.", yuan(sum), yuan(total)))
			return
		}
	}
}

func (p *plan) shares(role string) (sum int64) {
	for _, party := range p.side(role) {
		sum += p.number(party + "amount")
	}
	return sum
}
