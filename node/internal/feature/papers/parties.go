package papers

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

// The parties of a mediation case on paper. Whatever is said of representatives and sums follows from fields that came with
// version 8 of the kind, so an agreement that was signed before gains no statement.

const (
	howToSign = "（签名、盖章或按指印）"
	longBlank = printing.Unfilled + printing.Unfilled
)

// parties fills a block about the parties. papers/mediation.yaml describes its forms.
func (p *filler) parties(b *catalog.PaperBlock) []printing.Block {
	all := records.Parties(p.f.Record)
	switch b.Parties {
	case "particulars", "roster":
		return p.particulars(all, b.Item, b.Parties == "roster")
	case "identities":
		return p.identities(all)
	case "names":
		return p.namesBySide(all)
	case "shares":
		return p.shares(all)
	case "authority":
		return p.authority()
	case "payees":
		return p.payees()
	case "told":
		if n := records.CountOfAllParties(p.value("doc.signed_by")); n > 0 {
			return signBlock(p.partySigners(all[:min(n, len(all))], ""), b.Also)
		}
		return signBlock([]string{"被告知人" + howToSign}, b.Also)
	case "applicants":
		if members, _ := p.partyGroup("applicant"); members == nil {
			return signBlock([]string{"申请人" + howToSign}, nil)
		}
		other := func(party string) bool { return p.f.Record.Text(party+"role") != "applicant" }
		return signBlock(p.partySigners(slices.DeleteFunc(all, other), ""), nil)
	case "principals":
		var lines []string
		for name := range strings.SplitSeq(p.value("doc.principal"), "、") {
			lines = append(lines, strings.TrimSpace("委托人 "+name)+howToSign)
		}
		return signBlock(lines, b.Also)
	}
	p.keep(fmt.Errorf("papers: no form %q of the parties", b.Parties))
	return nil
}

func signBlock(lines, also []string) []printing.Block {
	return []printing.Block{{Kind: "sign", Lines: append(lines, also...)}}
}

func sentence(text string) printing.Block { return printing.Block{Kind: "text", Text: text + "。"} }

// partyGroup returns those of a side who act through representatives, and the representatives among them.
func (p *filler) partyGroup(role string) (members, elected []string) {
	r := p.f.Record
	for _, party := range records.Parties(r) {
		switch {
		case r.Text(party+"role") != role:
		case r.Open[party+"representative"] == true:
			members, elected = append(members, party), append(elected, party)
		case records.IsRepresented(r, party):
			members = append(members, party)
		}
	}
	if len(elected) == 0 || len(elected) == len(members) {
		return nil, nil
	}
	return members, elected
}

// groupOf returns nothing for a party who acts alone.
func (p *filler) groupOf(party string) (members, elected []string) {
	if members, elected = p.partyGroup(p.f.Record.Text(party + "role")); slices.Contains(members, party) {
		return members, elected
	}
	return nil, nil
}

func (p *filler) partyNames(parties []string) string {
	var names []string
	for _, party := range parties {
		names = append(names, p.at(party+"name"))
	}
	return strings.Join(names, "、")
}

// isFirm also knows a firm by its credit code, since a party is a person until somebody says otherwise.
func (p *filler) isFirm(party string) bool {
	number := p.at(party + "idcard")
	return p.f.Record.Text(party+"kind") == "company" || domain.ValidCreditCode(number) && !domain.ValidIDCard(number)
}

// details describes a party. What identifies them is a blank to fill in by hand if it is missing, and the rest falls away.
func (p *filler) details(party string) string {
	var parts []string
	add := func(label, key, blank string) {
		if value := cmp.Or(p.at(party+key), blank); value != "" {
			parts = append(parts, label+value)
		}
	}
	add("", "name", printing.Unfilled)
	if p.isFirm(party) {
		if domain.ValidIDCard(p.at(party + "idcard")) { // A sole trader may go by the owner's card.
			add("身份证号", "idcard", "")
		} else {
			add("统一社会信用代码", "idcard", longBlank)
		}
		add("住所", "address", longBlank)
		add("法定代表人（负责人）", "legal_rep", printing.Unfilled)
		add("", "occupation", "")
		add("电话", "phone", printing.Unfilled)
	} else {
		for _, key := range []string{"sex", "ethnicity", "occupation"} {
			add("", key, "")
		}
		add("身份证号", "idcard", longBlank)
		add("电话", "phone", printing.Unfilled)
		add("住址", "address", longBlank)
	}
	add("代理人", "agent", "")
	return strings.Join(parts, "，")
}

// particulars gives a paragraph to each party and one to each group, whose members stand in a table if a roster is asked for.
func (p *filler) particulars(all []string, label string, roster bool) (out []printing.Block) {
	for _, party := range all {
		role := cmp.Or(label, p.at(party+"role"))
		switch members, elected := p.groupOf(party); {
		case members == nil:
			out = append(out, sentence(role+"："+p.details(party)))
		case party != members[0]:
		case roster:
			out = append(out, sentence(fmt.Sprintf("%s：下表所列%d人（住址见《当事人身份证明》），由代表人%s依《代表人推选书》代为签署",
				role, len(members), p.partyNames(elected))), p.partyTable(members, "name", "sex", "idcard"))
		default:
			out = append(out, sentence(fmt.Sprintf("%s：%s，共%d人", role, p.partyNames(members), len(members))))
			for _, one := range elected {
				out = append(out, sentence("代表人："+p.details(one)))
			}
		}
	}
	return out
}

// partyTable numbers parties of one side. If they have sums of their own, it adds these and their total.
func (p *filler) partyTable(parties []string, keys ...string) printing.Block {
	var total int64
	for _, party := range parties {
		total += p.f.Record.Int(party + "amount")
	}
	if total > 0 {
		keys = append(keys, "amount")
	}
	titles := map[string]string{"name": p.at(parties[0] + "role"), "idcard": "身份证号", "sex": "性别", "amount": "协议金额中的份额"}
	b := printing.Block{Kind: "grid", Head: []string{"序号"}}
	for _, key := range keys {
		b.Head = append(b.Head, titles[key])
	}
	for i, party := range parties {
		row := []string{strconv.Itoa(i + 1)}
		for _, key := range keys {
			row = append(row, cmp.Or(p.at(party+key), map[string]string{"idcard": longBlank, "amount": "—"}[key]))
		}
		b.Rows = append(b.Rows, row)
	}
	if money, ok := p.f.Def.FieldAt("agreed_amount"); ok && total > 0 && len(parties) > 1 {
		row := make([]string, len(b.Head))
		row[0], row[len(row)-1] = "合计", p.v.view.ValueText(p.f.Def, money, total)+" 元"
		b.Rows = append(b.Rows, row)
	}
	return b
}

// sides divides parties by their role, in the order in which the roles first appear.
func (p *filler) sides(parties []string) (out [][]string) {
	for _, party := range parties {
		same := func(side []string) bool { return p.f.Record.Text(side[0]+"role") == p.f.Record.Text(party+"role") }
		if at := slices.IndexFunc(out, same); at >= 0 {
			out[at] = append(out[at], party)
		} else {
			out = append(out, []string{party})
		}
	}
	return out
}

// shares states the agreed sum, and lists the parties' sums that no roster has shown.
// A case before version 9 of the kind was signed without that line, so its copy does not gain it beside terms that name only other sums.
func (p *filler) shares(all []string) (out []printing.Block) {
	total := p.f.Record.Int("agreed_amount")
	if total > 0 && !p.blank && (p.f.Def.Version >= 9 || p.statesTotal(total)) {
		out = append(out, sentence("协议金额："+p.at("agreed_amount")))
	}
	for _, side := range p.sides(slices.DeleteFunc(all, func(party string) bool {
		members, _ := p.groupOf(party)
		return members != nil || p.f.Record.Int(party+"amount") == 0
	})) {
		out = append(out, p.partyTable(side, "name"))
	}
	return out
}

func (p *filler) statesTotal(total int64) bool {
	text := p.value("doc.terms")
	if _, written := p.f.Def.FieldAt(p.document + "manner"); written {
		text += "\n" + p.value("doc.manner")
	}
	return letters.StatesTotal(text, total)
}

// identities gives each member of a group one line of small print, so that twenty addresses fit a sheet.
func (p *filler) identities(all []string) (out []printing.Block) {
	for _, party := range all {
		members, _ := p.groupOf(party)
		if members == nil {
			out = append(out, sentence(p.at(party+"role")+"："+p.details(party)))
		}
		if members == nil || party != members[0] {
			continue
		}
		out = append(out, printing.Block{Kind: "text", Text: fmt.Sprintf("%s%d人的姓名、身份证号和住址：", p.at(party+"role"), len(members))})
		var lines []string
		for i, m := range members {
			lines = append(lines, fmt.Sprintf("%02d %s　%s　%s", i+1, p.at(m+"name"),
				cmp.Or(p.at(m+"idcard"), longBlank), cmp.Or(p.at(m+"address"), longBlank+longBlank)))
		}
		for ten := range slices.Chunk(lines, 10) {
			out = append(out, printing.Block{Kind: "small", Text: strings.Join(ten, "\n")})
		}
	}
	return out
}

// namesBySide names the parties with those who speak for them.
func (p *filler) namesBySide(all []string) []printing.Block {
	b := printing.Block{Kind: "pairs"}
	for _, side := range p.sides(all) {
		var names []string
		for _, party := range side {
			name := p.at(party + "name")
			if _, elected := p.groupOf(party); slices.Contains(elected, party) {
				name += "（代表人）"
			}
			if agent := p.at(party + "agent"); agent != "" {
				name += "（代理人" + agent + "）"
			}
			names = append(names, name)
		}
		b.Pairs = append(b.Pairs, []printing.Pair{{Title: p.at(side[0] + "role"), Value: strings.Join(names, "、")}})
	}
	return []printing.Block{b}
}

// authority names the representatives of a side, and gives each member a place to sign.
func (p *filler) authority() []printing.Block {
	members, elected := p.partyGroup(p.f.Record.Text(p.document + "side"))
	if members == nil {
		return append([]printing.Block{sentence("代表人：" + longBlank + longBlank)}, signBlock(slices.Repeat([]string{"推选人"}, 20), nil)...)
	}
	var out []printing.Block
	var lines []string
	for _, party := range members {
		label := "推选人 "
		if slices.Contains(elected, party) {
			label, out = "代表人 ", append(out, sentence("代表人："+p.details(party)))
		}
		lines = append(lines, label+p.at(party+"name"))
	}
	out = append(out, sentence(fmt.Sprintf("以下共%d人，由本人签名或者按指印；代表人签名即表示接受推选", len(members))))
	return append(out, signBlock(lines, nil)...)
}

// payees lets each member of a group sign for a payment that names no payee, since representatives may not collect money.
func (p *filler) payees() []printing.Block {
	members, _ := p.partyGroup("applicant")
	if members == nil || p.f.Record.Has(p.document+"payee") {
		return signBlock([]string{"履行人", "接收人"}, nil)
	}
	list := printing.Block{Kind: "grid", Head: []string{"序号", "收款人", "实收金额（元）", "本人签名或按指印"}}
	for i, party := range members {
		list.Rows = append(list.Rows, []string{strconv.Itoa(i + 1), p.at(party + "name"), "", ""})
	}
	return append([]printing.Block{list}, signBlock([]string{"履行人"}, nil)...)
}

// partySigners names a place for everybody who signs in person.
func (p *filler) partySigners(parties []string, label string) (out []string) {
	for _, party := range slices.Concat(p.sides(parties)...) {
		role, how := cmp.Or(label, p.at(party+"role")), howToSign
		if members, elected := p.groupOf(party); slices.Contains(elected, party) {
			role += "代表"
		} else if members != nil {
			continue
		}
		if p.isFirm(party) && p.f.Record.Has(party+"legal_rep") {
			how = "（盖章，法定代表人或代理人签名）"
		}
		out = append(out, role+" "+p.at(party+"name")+how)
	}
	if len(out) > printing.FewSigners {
		for i := range out {
			out[i] = strings.TrimSuffix(out[i], howToSign)
		}
	}
	return out
}
