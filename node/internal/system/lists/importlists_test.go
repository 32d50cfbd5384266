package lists_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// tried brings a table and gives what would be stored, row by row, or what is
// wrong with it.
func tried(b *apptest.Box, who, list, table string) (*lists.ImportJob, api.Import) {
	b.T.Helper()
	c, known := b.People[who]
	if !known {
		c = b.Admin(who)
	}
	job, err := b.BeginImport(c, list, "表.csv", []byte(table))
	if err == nil {
		job, err = b.MapImport(c, job.ID, nil)
	}
	if err != nil {
		b.T.Fatalf("%s: %v", table, err)
	}
	j, err := b.System.Lists.Job(c, job.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return j, job
}

// TestListsAsOfficesKeepThem: ordinary registers of old cases go in right, or
// say why not.
func TestListsAsOfficesKeepThem(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	cases := func(more, values string) string {
		return "案件名称,纠纷类别,调解委员会," + more + "\n界址,邻里," + fixture.Fengqiao + "-C01," + values + "\n"
	}
	for _, c := range []struct{ table, field, want string }{
		{cases("涉案金额（万元）", "1.2"), "amount", "1200000"},
		{cases("涉案金额/万元", "3.5"), "amount", "3500000"},
		{"单位：万元,,,\n" + cases("涉及金额", "3.5"), "amount", "3500000"},
		{cases("涉及金额", "伍仟元整"), "amount", "500000"},
		{cases("发生日期", "二〇二四年三月五日"), "occurred_on", "2024-03-05"},
		{"2024年度纠纷台账,,,\n" + cases("发生日期", "3月5日"), "occurred_on", "2024-03-05"},
		{cases("编号,发生日期", "枫人调〔2024〕0101号,3月5日"), "occurred_on", "2024-03-05"},
		{cases("发生日期", "24.3.5"), "occurred_on", "2024-03-05"},
		{cases("发生日期", "2024/3/5 14:30"), "occurred_on", "2024-03-05"},
		{cases("发生日期", "20241"), "", "发生日期不是能识别的日期"},
		{cases("发生日期", "2024年3月"), "", "没有写到日"},
		{cases("编号", "2.02403E+11"), "", "编号被 Excel 存成了数字"},
		{cases("所在村", "3.30681E+11"), "", "被 Excel 存成了数字"},
		{cases("所在村", "枫源"), "village", fixture.Village},
		{cases("所在村", "浙江省诸暨市枫桥镇枫源村村委会"), "village", fixture.Village},
		{cases("申请人,电话,被申请人,电话", "王某甲,13800138000,李某乙,13900139000"), "parties/1/phone", "13900139000"},
		{cases("姓名,电话,姓名,电话", "王某甲,13800138000,李某乙,13900139000"), "parties/1/phone", "13900139000"},
		{cases("当事人", "王某甲、李某乙"), "parties/1/role", "respondent"},
		{cases("申请人,被申请人", "王某甲、王某丙,李某乙"), "parties/2/role", "applicant"},
		{cases("申请人电话", "13800138000"), "", "请填写姓名或名称"},
		{cases("协议日期,当事人要求书面协议", "2024-03-05,√"), "written_asked", "true"},
		{cases("调解结果,调解日期", "达成书面协议,2024-03-08"), "agreed_on", "2024-03-08"},
		{cases("调解结果,调解日期", "调解不成,2024-03-08"), "agreed_on", "<nil>"},
		{cases("调解结果,调解日期", "调解不成,2024-03-08"), "mediated_on", "2024-03-08"},
		{cases("调解结果", "调解成功"), "outcome", "written"},
		{cases("调解结果", "成功"), "", "没有“成功”这一项"}, // in writing, or by word?
	} {
		j, job := tried(b, "duty", records.KindMediation, c.table)
		switch {
		case c.field == "" && (len(job.Errors) != 1 || !strings.Contains(job.Errors[0].Message, c.want)):
			t.Errorf("%s: %+v, want %s", c.table, job.Errors, c.want)
		case c.field != "" && (len(j.Rows) != 1 || fmt.Sprint(j.Rows[0].In.Fields[c.field]) != c.want):
			t.Errorf("%s: %+v %+v, want %s %s", c.table, j.Rows, job.Errors, c.field, c.want)
		}
	}
}

func TestEventsAsOfficesKeepThem(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	at := func(s string) string { return "事件名称,事件大类," + s + "\n" }
	for _, c := range []struct{ table, field, want string }{
		{at("日期,时间") + "路灯,其他,2024-03-05,14:30\n", "occurred_at", "1709620200000"},
		{at("日期") + "路灯,其他,2024-03-05\n", "occurred_at", "1709568000000"},
		{at("发生时间") + "路灯,其他,2024年3月5日下午2点半\n", "occurred_at", "1709620200000"},
		{at("是否化解") + "路灯,其他,已化解\n", "solved", "true"},
		{at("是否化解") + "路灯,其他,x\n", "solved", "false"},
		{at("位置") + "路灯,其他,120.370703 29.786984\n", "point", "map[lat:29786984 lng:120370703]"},
	} {
		j, job := tried(b, "duty", records.KindEvent, c.table)
		if len(j.Rows) != 1 || fmt.Sprint(j.Rows[0].In.Fields[c.field]) != c.want {
			t.Errorf("%s: %+v %+v, want %s", c.table, j.Rows, job.Errors, c.want)
		}
	}
}

// TestHazardsAndEmergenciesAsOfficesKeepThem: their registers have headings of their own.
func TestHazardsAndEmergenciesAsOfficesKeepThem(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	hazards := "隐患名称,隐患类型,隐患等级,发现日期,存在问题,整改措施,整改结果\n灭火器过期,消防,一般隐患,2024-3-5,压力不足,更换,已更换\n"
	emergencies := "事件名称,灾种,响应等级,发生时间,死亡人数,转移人数\n后山滑坡,总体应急预案,四级,2024年7月3日下午2点,0人,12人\n"
	for _, c := range []struct{ kind, table, field, want string }{
		{"hazard", hazards, "type", "fire"},
		{"hazard", hazards, "grade", "general"},
		{"hazard", hazards, "inspected_at", "1709568000000"},
		{"hazard", hazards, "content", "压力不足"},
		{"hazard", hazards, "measures", "更换"},
		{"hazard", hazards, "result", "已更换"},
		{records.KindIncident, emergencies, "plan", "general"},
		{records.KindIncident, emergencies, "level", "4"},
		{records.KindIncident, emergencies, "occurred_at", "1719986400000"},
		{records.KindIncident, emergencies, "dead", "0"},
		{records.KindIncident, emergencies, "moved", "12"},
	} {
		j, job := tried(b, "duty", c.kind, c.table)
		if len(j.Rows) != 1 || fmt.Sprint(j.Rows[0].In.Fields[c.field]) != c.want {
			t.Errorf("%s: %+v %+v, want %s", c.field, j.Rows, job.Errors, c.want)
		}
	}
}

// TestRostersAsOfficesKeepThem: a column for each shift, names with numbers,
// hours without their day.
func TestRostersAsOfficesKeepThem(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	name := b.Lookup.StaffName(b.People["duty"].User)
	j, job := tried(b,
		"duty",
		lists.ListRosters,
		"日期,星期,带班领导,白班,夜班\n2027-03-04,四,leader01,"+name+"13800010006,duty01\n2027年3月5日（星期五）,五,leader01,duty01,—\n",
	)
	if len(j.Rows) != 3 || j.Rows[0].In.Fields["slot"] != "day" || j.Rows[1].In.Fields["slot"] != "night" ||
		fmt.Sprint(j.Rows[0].In.Fields["assigned"]) != fmt.Sprint([]string{b.People["duty"].User.String()}) {
		t.Errorf("%+v %+v", j.Rows, job.Errors)
	}
	j, job = tried(b,
		"duty",
		lists.ListRosters,
		"日期,班次,开始,结束,带班领导,值班人员\n2027-03-04,夜班,17:00,8:00,leader01,duty01\n2027-03-05,白班,8:00,24:00,leader01,duty01\n",
	)
	if len(j.Rows) != 2 {
		t.Fatalf("%+v", job.Errors)
	}
	for i, hours := range []int64{15, 16} {
		f := j.Rows[i].In.Fields
		if got := (f["end"].(int64) - f["start"].(int64)) / 3_600_000; got != hours {
			t.Errorf("%d hours, want %d", got, hours)
		}
	}
}

// TestPhonesOfOthersStayTheirs: the number behind a person without a field is
// neither published nor taken for another's.
func TestPhonesOfOthersStayTheirs(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	_, job := tried(b, domain.RoleSystemAdmin, lists.ListCommittees,
		"代码,名称,主任,电话,所属乡镇,简称\n"+fixture.Fengqiao+"-C31,枫源村调委会,王某,13800138000,枫桥镇,枫源\n")
	if job.Columns[3].Field != "" || job.Columns[3].Proposed != "phone" || len(job.Notes) != 1 || !strings.Contains(job.Notes[0], "主任、电话") {
		t.Errorf("%+v %q", job.Columns, job.Notes)
	}
	_, job = tried(b, "duty", lists.ListRosters, "日期,班次,带班领导,带班领导电话,值班员,值班员电话\n2027-03-04,白班,leader01,13800138001,duty01,13800138002\n")
	if job.Columns[3].Field != "" || job.Columns[5].Field != "phone" {
		t.Errorf("%+v", job.Columns)
	}
}

// TestPeopleWithoutUserNames sign in with the number that they know by heart.
func TestPeopleWithoutUserNames(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	j, job := tried(b, domain.RoleSecurityAdmin, lists.ListPeople,
		"登录名,姓名,手机,角色,单位\n,张伟,13800138000,村主任,枫源村\n,李强,,网格员,枫源村\n,李强,,值班员,枫桥镇\n")
	if len(j.Rows) != 3 || j.Rows[0].In.Fields["username"] != "13800138000" || j.Rows[1].In.Fields["username"] != "liqiang" ||
		j.Rows[2].In.Fields["username"] != "liqiang2" {
		t.Errorf("%+v %+v", j.Rows, job.Errors)
	}
}

// TestOneAnswerForAWord serves the whole column, and the file of next month.
func TestOneAnswerForAWord(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	table := "案件名称,纠纷类别,调解委员会\n甲,张家长李家短," + fixture.Fengqiao + "-C01\n乙,张家长李家短," + fixture.Fengqiao + "-C01\n"
	_, job := tried(b, "duty", records.KindMediation, table)
	if len(job.Questions) != 1 || job.Questions[0].Rows != 2 || !job.Errors[0].Asked || job.ErrorCount != 2 {
		t.Fatalf("%+v %+v", job.Questions, job.Errors)
	}
	q := job.Questions[0]
	job, err := b.System.Lists.CheckImport(duty, job.ID, api.MappingInput{Answers: map[string]map[string]string{q.Field: {q.Value: "01"}}})
	if err != nil || job.State != "checked" || len(job.Questions) != 0 {
		t.Fatalf("%+v %v", job.Errors, err)
	}
	if j, job := tried(b, "duty", records.KindMediation, table); len(j.Rows) != 2 || j.Rows[1].In.Fields["type"] != "01" {
		t.Errorf("the next file asks again: %+v", job.Questions)
	}
}

// TestOneValueForATable: the register of one committee has no column for it.
func TestOneValueForATable(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	table := "案件名称,纠纷类别\n甲,邻里\n"
	job, err := b.BeginImport(duty, records.KindMediation, "台账.csv", []byte(table))
	if err != nil {
		t.Fatal(err)
	}
	job, err = b.MapImport(duty, job.ID, nil)
	if !fixture.RefusedAs(err, "columns: bad_mapping") || len(job.Questions) != 1 ||
		job.Questions[0].Field != "committee" || job.Questions[0].Value != "" {
		t.Fatalf("%+v %v", job.Questions, err)
	}
	job, err = b.System.Lists.CheckImport(duty, job.ID,
		api.MappingInput{Answers: map[string]map[string]string{"committee": {"": fixture.Committee}}})
	if err != nil || job.State != "checked" {
		t.Fatalf("%+v %v", job.Errors, err)
	}
	if again, err := b.BeginImport(duty, records.KindMediation, "台账.csv", []byte(table)); err != nil {
		t.Fatal(err)
	} else if _, err := b.MapImport(duty, again.ID, nil); !fixture.RefusedAs(err, "columns: bad_mapping") {
		t.Errorf("the next table is taken for the same committee's: %v", err)
	}
}

// TestCrowdsAreNamed: a register that names one of five says so.
func TestCrowdsAreNamed(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	_, job := tried(b, "duty", records.KindMediation,
		"案件名称,纠纷类别,调解委员会,受理日期,调解结果,申请人,被申请人\n界址,邻里,"+fixture.Fengqiao+"-C01,2024-03-05,失败,李某等5人,王某\n")
	if job.State != "checked" || len(job.Notes) == 0 || !strings.HasPrefix(job.Notes[0], "有 1 处写着“等…人”") {
		t.Errorf("%s %q %+v", job.State, job.Notes, job.Errors)
	}
}

// TestRetiredMediators: registers of ten years name people who never had an
// account; their names stay.
func TestRetiredMediators(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := b.People["duty"]
	_, job := tried(b, "duty", records.KindMediation, "案件名称,纠纷类别,调解委员会,调解员\n界址,邻里,"+fixture.Fengqiao+"-C01,王老根、duty01\n")
	if len(job.Questions) != 1 || job.Questions[0].Choices[0].Value != lists.KeptName {
		t.Fatalf("%+v", job.Questions)
	}
	job, err := b.System.Lists.CheckImport(duty, job.ID,
		api.MappingInput{Answers: map[string]map[string]string{"assigned": {"王老根": lists.KeptName}}})
	if err != nil || job.State != "checked" {
		t.Fatalf("%+v %v", job.Errors, err)
	}
	j, err := b.System.Lists.Job(duty, job.ID)
	if err != nil || j.Rows[0].In.Fields[lists.FieldFormer] != "王老根" ||
		fmt.Sprint(j.Rows[0].In.Fields["assigned"]) != fmt.Sprint([]string{duty.User.String()}) {
		t.Errorf("%+v %v", j.Rows[0].In.Fields, err)
	}
}

// TestAnswersFindTheirWord: one with marks that are written in two widths, and
// one entry of several in a cell.
func TestAnswersFindTheirWord(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, c := range []struct{ who, list, table, field, word, meaning string }{
		{"duty", records.KindMediation, "案件名称,纠纷类别,调解委员会\n甲,家长里短（其他）," + fixture.Fengqiao + "-C01\n", "type", "家长里短(其他)", "01"},
		{domain.RoleSecurityAdmin, lists.ListPeople, "登录名,姓名,角色,单位\nlaoli,老李,网格员、片长,枫源村\n", "role", "片长", domain.RoleVillageCadre},
		{"duty", records.KindMediation, "案件名称,纠纷类别,调解委员会,调解员\n甲,邻里," + fixture.Fengqiao + "-C01,王老根13800138000\n", "assigned", "王老根",
			lists.KeptName},
	} {
		_, job := tried(b, c.who, c.list, c.table)
		if len(job.Questions) != 1 || job.Questions[0].Field != c.field || job.Questions[0].Value != c.word {
			t.Errorf("%s: asked %+v", c.table, job.Questions)
			continue
		}
		caller, known := b.People[c.who]
		if !known {
			caller = b.Admin(c.who)
		}
		job, err := b.System.Lists.CheckImport(caller, job.ID,
			api.MappingInput{Answers: map[string]map[string]string{c.field: {c.word: c.meaning}}})
		if err != nil || job.State != "checked" {
			t.Errorf("%s: %+v %v", c.table, job.Errors, err)
		}
	}
}

// TestSameAsAbove: whatever people write for it, the value of the row above.
func TestSameAsAbove(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, sign := range []string{"同上", "〃", "同前"} {
		j, job := tried(b, "duty", records.KindEvent, "事件名称,事件大类,发生村（社区）\n路灯,其他,枫源村\n"+sign+",其他,"+sign+"\n")
		if len(j.Rows) != 2 || j.Rows[1].In.Fields["title"] != "路灯" || j.Rows[1].In.Fields["village"] != fixture.Village {
			t.Errorf("%s: %+v %+v", sign, j.Rows, job.Errors)
		}
	}
}
