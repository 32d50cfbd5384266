package lists_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestInputsOfOffices: small tables that once were stored wrong or refused, each
// with the value that is right, or with the reason why it stays out.
func TestInputsOfOffices(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	const secret, system = domain.RoleSecurityAdmin, domain.RoleSystemAdmin
	event := func(more, values string) string {
		return "事件名称,事件大类," + more + "\n路灯,其他," + values + "\n"
	}
	person := func(phone string) string {
		return "登录名,姓名,手机,角色,单位\nzhangwei,张伟," + phone + ",网格员,枫源村\n"
	}
	dispute := func(more, values string) string {
		return "案件名称,纠纷类别,调解委员会," + more + "\n界址,邻里," + fixture.Fengqiao + "-C01," + values + "\n"
	}
	roster := func(slot, who string) string {
		return "日期,班次,带班领导,值班人员\n2027-03-04," + slot + ",leader01," + who + "\n"
	}
	for _, c := range []struct{ who, list, table, field, want string }{
		// Numbers of persons.
		{secret, lists.ListPeople, person("0575—87010000"), "phone", "0575-87010000"},
		{secret, lists.ListPeople, person("138.0002.0001"), "phone", "138-0002-0001"},
		{secret, lists.ListPeople, person("电话：13800020001"), "phone", "13800020001"},
		{secret, lists.ListPeople, person("13800020001 660001"), "phone", "13800020001"},
		{secret, lists.ListPeople, person("13800020001 13800020002"), "", "一格只写一个号码"},
		{"duty", records.KindEvent, event("相关人员1姓名,相关人员1身份证号", "王某,11010519491231002×"), "people/0/idcard", "11010519491231002X"},
		{"duty", records.KindEvent, event("相关人员1姓名,相关人员1身份证号", "王某,无"), "people/0/idcard", "<nil>"},
		{"duty", records.KindEvent, event("相关人员1姓名,相关人员1身份证号", "王某,110105491231002"), "", "15 位的旧身份证号"},
		// Codes that a spreadsheet took for figures.
		{"duty", records.KindEvent, event("编号", "2.0240305E+13"), "", "编号被 Excel 存成了数字"},
		{"duty", records.KindEvent, event("来源单号", "2.02403E+15"), "", "被 Excel 存成了数字"},
		{"duty", records.KindEvent, event("发生村", "3.30681E+11"), "", "被 Excel 存成了数字"},
		{"duty", records.KindMediation, dispute("申请人,申请人住址", "王某,3月2日"), "", "门牌号"},
		// Places and committees under the names that everybody uses.
		{"duty", records.KindEvent, event("发生村", "枫源村村委会"), "village", fixture.Village},
		{"duty", records.KindEvent, event("发生村", "枫源村一组"), "village", fixture.Village},
		{"duty", records.KindMediation, "案件名称,纠纷类别,调解委员会\n界址,邻里,枫桥镇调委会\n", "committee", fixture.Fengqiao + "-C01"},
		// Times, counts and words.
		{"duty", records.KindEvent, event("发生时间", "二〇二四年三月五日"), "occurred_at", "1709568000000"},
		{"duty", records.KindEvent, event("涉及人数", "十五人"), "people_count", "15"},
		{"duty", records.KindEvent, event("涉及人数", "一百五"), "", "应为整数"}, // 105, or 150?
		{"duty", records.KindMediation, dispute("涉及金额", "一万二元"), "", "应为金额"},
		{"duty", records.KindMediation, "案件名称,纠纷类别,调解委员会\n借款,民间借贷," + fixture.Fengqiao + "-C01\n", "type", "0804"},
		{secret, lists.ListPeople, strings.Replace(person("13800020001"), "网格员", "村主任", 1), "grants", "[" + domain.RoleVillageCadre + "@" +
			fixture.Village + "]"},
		{"duty", lists.ListRosters, roster("白天", "duty01"), "slot", "day"},
		{"duty", lists.ListRosters, roster("白班", "duty01") + "合计,,,\n", "slot", "day"},
		// Rows that belong to the header.
		{"duty", records.KindMediation, "案件名称,纠纷类别,调解委员会,涉及金额\n,,,（万元）\n界址,邻里," + fixture.Fengqiao + "-C01,1.2\n", "amount", "1200000"},
		{"duty", records.KindMediation, "案件名称,纠纷类别,调解委员会,涉及金额\n甲,1,2,3\n界址,邻里," + fixture.Fengqiao + "-C01,12\n", "amount", "1200"},
		{system, lists.ListStations, "机构代码,名称,层级,户数（百户）,上级机构\n" + fixture.Fengqiao + "-S41,便民站,站办所,3,枫桥镇\n", "households", "300"},
		{system, lists.ListStations, "机构代码,名称,层级,上级机构,户数\n" + fixture.Village + "091,第九网格,网格,枫源村,100\n合计,,,,100\n", "households", "100"},
		// Inspections, and emergencies that are over.
		{"duty", "hazard", "隐患名称,隐患类别,隐患级别,负责人,联系电话,整改时限\n通道堵塞,消防,一般隐患,王某,13800001111,2027-01-05\n", "contact_phone", "13800001111"},
		{"duty", "incident", "响应事项,应急预案,响应级别,已转移\n台风,防汛防台预案,四级,120人\n", "moved", "120"},
	} {
		j, job := tried(b, c.who, c.list, c.table)
		switch {
		case c.field == "" && (len(job.Errors) != 1 || !strings.Contains(job.Errors[0].Message, c.want)):
			t.Errorf("%s: %+v, want %s", c.table, job.Errors, c.want)
		case c.field != "" && (len(j.Rows) != 1 || fmt.Sprint(j.Rows[0].In.Fields[c.field]) != c.want):
			t.Errorf("%s: %+v %+v, want %s %s", c.table, j.Rows, job.Errors, c.field, c.want)
		}
	}
}

// TestSamplesNameOffices: what a column will hold is shown in words, and a code of
// an office is not hidden as if it were somebody's ID card.
func TestSamplesNameOffices(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	_, job := tried(b, domain.RoleSecurityAdmin, lists.ListPeople, "登录名,姓名,手机,角色,单位\nzhangwei,张伟,13800020001,网格员,枫源村\n")
	if job.Samples[4][0] != "枫源村" || job.Samples[2][0] != "138****0001" {
		t.Errorf("%q", job.Samples)
	}
	_, job = tried(b, domain.RoleSystemAdmin, lists.ListStations, "机构代码,名称,层级,上级机构\n"+fixture.Village+"091,第九网格,网格,枫源村\n")
	if job.Samples[0][0] != fixture.Village+"091" {
		t.Errorf("%q", job.Samples)
	}
	_, job = tried(b, "duty", records.KindEvent, "事件名称,事件大类,日期\n路灯,其他,2024-03-05\n")
	if len(job.Samples[2]) != 1 || !strings.HasPrefix(job.Samples[2][0], "2024-03-05") || job.Samples[1][0] != "其他" {
		t.Errorf("%q", job.Samples)
	}
}

// TestTemplatesAreToldApart by their names: an office fetches several.
func TestTemplatesAreToldApart(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	seen := map[string]bool{}
	for _, id := range []string{lists.ListPeople, lists.ListStations, lists.ListRosters, records.KindEvent, records.KindMediation} {
		name := b.System.Lists.TemplateName(b.People["duty"], id)
		if seen[name] || len(name) <= len("导入模板.xlsx") {
			t.Errorf("%s: %s", id, name)
		}
		seen[name] = true
	}
}

// TestNumbersArePastedIntoForms: what is copied along with a number counts neither
// against its length nor as its value.
func TestNumbersArePastedIntoForms(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, c := range []struct{ field, typed, want string }{
		{"people/0/idcard", "110105 19491231 002Ｘ", "11010519491231002X"},
		{"people/0/idcard", "9135 0100 M000 100Y 43", "91350100M000100Y43"},
		{"people/0/idcard", "91350100M000100Y44", "统一社会信用代码的校验位"},
		{"people/0/idcard", "身份证号：11010519491231002x", "11010519491231002X"},
		{"reporter_phone", "13800003452；", "13800003452"},
		{"reporter_phone", "联系电话：+86 138 0000 3452", "138 0000 3452"},
		{"reporter_phone", "（0575） 8701 0000 转 80123", "(0575)87010000-80123"},
		{"reporter_phone", "13800003452（妻子）", "只写电话号码"},
	} {
		r, err := b.Create(t.Context(), b.People["duty"], records.KindEvent, "", matter.Input{
			Fields: map[string]any{"title": "路灯", "type": "99", "village": fixture.Village, "people/0/name": "王某", c.field: c.typed},
		})
		if err != nil {
			var wrong *errs.InputError
			if !errors.As(err, &wrong) || len(wrong.Fields) != 1 || !strings.Contains(wrong.Fields[0].Message.ZH, c.want) {
				t.Errorf("%s: %v, want %s", c.typed, err, c.want)
			}
			continue
		}
		if v, err := b.Reveal(b.People["duty"], r.ID, c.field, "contact", ""); err != nil || v.Value != c.want {
			t.Errorf("%s: %v %v, want %s", c.typed, v, err, c.want)
		}
	}
}
