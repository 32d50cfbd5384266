package lists_test

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
)

func TestLedgerNeedsNoTitlesAndKeepsItsTerms(t *testing.T) {
	c := newClerk(t).as(domain.RoleJusticeOfficer)
	const head = "编号,调委会,纠纷类别,申请人,被申请人,案情,调解结果,协议主要内容,办结时间\n"
	const same = ",枫桥镇人民调解委员会,邻里纠纷,"
	job := c.bring("mediation", head+"1号"+same+"王建国,李水根,渗水,调解成功,重做防水,2019.3.12\n"+
		"2号"+same+strings.Repeat("长", 58)+",,,调解成功,道歉,\n", "按当事人和纠纷类别起名", "不生成协议书")
	if notes := strings.Join(job.Notes, ""); strings.Contains(notes, "档案库") || strings.Contains(notes, "不导入") {
		t.Errorf("the trial says %s", notes)
	}
	c.holds("mediation", "案件名称 纠纷事实 协议日期", "王建国与李水根邻里纠纷 渗水\n结案日期：2019.3.12\n协议内容：重做防水 | 邻里纠纷 协议内容：道歉")
	c.refused("mediation", head+"3号"+same+",,渗水,调解成功,"+strings.Repeat("长", 3999)+",\n", "2 8", "合计不能超过")
}
