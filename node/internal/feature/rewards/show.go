package rewards

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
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
		if err := errors.Join(m.addTitles(out.People[i].Lines), m.addChecks(out.People[i].Lines)); err != nil {
			return out, err
		}
	}
	slices.SortFunc(out.People, func(a, b RewardPerson) int {
		return cmp.Or(m.view.Policy.Compare(a.home, b.home), cmp.Compare(a.Name, b.Name))
	})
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
		p.home = m.account(p.Account).Home
		p.Unit = m.view.Policy.Name(p.home)
	}
	if !m.keeps && p.Account != m.view.Caller.User.String() {
		checks := m.view.Policy.IsJusticeOfficer(m.view.Caller, m.home)
		p.Lines = slices.DeleteFunc(p.Lines, func(line RewardLine) bool { return !checks || !line.Case })
	}
}

// addTitles names the matters that the viewer may read, so that they can judge whether two are alike.
func (m *month) addTitles(lines []RewardLine) error {
	for i := range lines {
		id, _ := envelope.ParseRecordID(lines[i].Matter) // What is none is not found.
		f, err := m.view.Read(id)
		if err == nil && !f.Record.Erased && f.Sight >= domain.SightText {
			lines[i].Title, err = m.view.Plain(f.Def, f.Record, domain.FieldTitle)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return nil
}

// addChecks says of each case whether its dossier was checked.
func (m *month) addChecks(lines []RewardLine) error {
	for i := range lines {
		if !lines[i].Case {
			continue
		}
		id, _ := envelope.ParseRecordID(lines[i].Matter) // What is none is not found.
		switch r, err := m.app.Records.Record(id); {
		case errors.Is(err, errs.ErrNotFound):
			lines[i].Dossier = records.DossierUnfiled
		case err != nil:
			return err
		default:
			lines[i].Dossier, _ = records.DossierCheck(r)
		}
		lines[i].DossierText = records.DossierStates[lines[i].Dossier].In(m.view.Lang)
	}
	return nil
}

// checksOf names each case that a person is paid for, with the state of its check.
func checksOf(p RewardPerson) string {
	var cases []string
	for _, line := range p.Lines {
		if line.Case && line.Struck == "" {
			cases = append(cases, line.Number+" "+records.DossierStates[line.Dossier].ZH)
		}
	}
	return strings.Join(cases, "；")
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
			sheet.Figure(p.Cases, 0, sheet.Whole), yuan(p.Earned), yuan(p.Earned - p.Paid), yuan(p.Paid), {}, {Text: checksOf(p)}})
	}
	title := m.view.Policy.Name(m.home) + m.title()
	f.Name = title + ".xlsx"
	f.Body, err = sheet.Book{
		Sheet: m.of.String(),
		Above: []string{title, fmt.Sprintf("造册：%s　审核：%s　公示至：%s", l.DrawnBy, l.ApprovedBy, records.ChineseDate(l.Until))},
		Header: []string{"姓名", "单位", "核实的上报（件）", "调解成功（件）", "应得（元）", "封顶扣减（元）", "实发（元）",
			"签领", "卷宗评查"},
		Widths: append(slices.Repeat([]int{16}, 8), 60),
	}.Bytes(append(rows, []sheet.Cell{{Text: "合计"}, {}, {}, {}, {}, {}, yuan(l.Total)}))
	return f, err
}
