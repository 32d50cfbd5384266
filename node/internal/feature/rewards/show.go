package rewards

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/lookup"
	"github.com/fengqiao/fengqiao/node/internal/policy"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/sheet"
)

// RewardList is a month as the caller may see it.
type RewardList struct {
	Head       RewardMonth    `json:"head"`
	Version    string         `json:"version"`
	Keeps      bool           `json:"keeps"` // the caller draws it up
	Tariff     Tariff         `json:"tariff"`
	People     []RewardPerson `json:"people"` // by unit and name: it is no ranking
	Total      int64          `json:"total"`
	Spent      int64          `json:"spent"` // in the other months of its year
	DrawnBy    string         `json:"drawn_by,omitempty"`
	ApprovedBy string         `json:"approved_by,omitempty"`
	Until      int64          `json:"until,omitempty"` // it stands published before it is paid
	Voucher    string         `json:"voucher,omitempty"`
}

func (m *month) show(route.None) (out RewardList, err error) {
	l, unread := m.list()
	others, err := m.around()
	if err := cmp.Or(unread, err); err != nil {
		return out, err
	}
	out = RewardList{Head: m.head(), Keeps: m.keeps, Tariff: cmp.Or(l.Tariff, others.tariff), Spent: others.spent}
	out.People, out.Total = l.people()
	for i := range out.People {
		m.name(&out.People[i])
		if err := m.addTitles(out.People[i].Lines); err != nil {
			return out, err
		}
	}
	slices.SortFunc(out.People, func(a, b RewardPerson) int { return cmp.Or(cmp.Compare(a.Unit, b.Unit), cmp.Compare(a.Name, b.Name)) })
	if m.record.State != stateNone {
		out.Version, out.DrawnBy = lookup.Version(m.record), m.app.Directory.StaffName(records.LastStep(m.record, "draw").Actor.User)
	}
	if e := records.LastStep(m.record, "publish"); m.approved() {
		out.ApprovedBy, out.Until = m.app.Directory.StaffName(e.Actor.User), e.At+publicity
	}
	paid, err := m.app.Records.Entry(m.record).Values("voucher")
	out.Voucher = records.Text(paid["voucher"])
	return out, err
}

func (m *month) name(p *RewardPerson) {
	if p.Name = m.view.AccountName(p.Account); m.account(p.Account) != nil {
		p.Unit = m.view.Policy.Name(m.account(p.Account).Home)
	}
	if !m.keeps && p.Account != m.view.Caller.User.String() {
		p.Lines = []RewardLine{}
	}
}

// addTitles names the matters that the viewer may read, so that they can judge whether two are alike.
func (m *month) addTitles(lines []RewardLine) error {
	for i := range lines {
		id, _ := envelope.ParseRecordID(lines[i].Matter) // What is none is not found.
		r, def, err := m.app.Records.Visible(m.view.Policy, m.view.Caller.Subject, id)
		if err == nil && !r.Erased && domain.SightOf(m.view.Policy, m.view.Caller.Subject, def, r) >= domain.SightText {
			lines[i].Title, err = m.view.Plain(def, r, domain.FieldTitle)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return nil
}

func (m *month) account(text string) *policy.Account {
	id, err := envelope.ParseRecordID(text)
	if err != nil {
		return nil
	}
	return m.view.Policy.Accounts[id]
}

func (m *month) title() string { return m.of.Title() + "奖补发放表" }

func (m *month) workbook(route.None) (f route.File, err error) {
	l, err := m.show(route.None{})
	if err != nil || !m.approved() {
		return f, cmp.Or(err, errs.ErrState)
	}
	yuan := func(fen int64) sheet.Cell { return sheet.Figure(fen, 2, sheet.Amount) }
	var rows [][]sheet.Cell
	for _, p := range l.People {
		rows = append(rows, []sheet.Cell{{Text: p.Name}, {Text: p.Unit}, sheet.Figure(p.Reports, 0, sheet.Whole),
			sheet.Figure(p.Cases, 0, sheet.Whole), yuan(p.Earned), yuan(p.Earned - p.Paid), yuan(p.Paid)})
	}
	title := m.view.Policy.Name(m.home) + m.title()
	f.Name = title + ".xlsx"
	f.Body, err = sheet.Book{
		Sheet:  m.of.String(),
		Above:  []string{title, fmt.Sprintf("造册：%s　审核：%s　公示至：%s", l.DrawnBy, l.ApprovedBy, records.ChineseDate(l.Until))},
		Header: []string{"姓名", "单位", "核实的上报（件）", "调解成功（件）", "应得（元）", "封顶扣减（元）", "实发（元）", "签领"},
	}.Bytes(append(rows, []sheet.Cell{{Text: "合计"}, {}, {}, {}, {}, {}, yuan(l.Total)}))
	return f, err
}
