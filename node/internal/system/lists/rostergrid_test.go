package lists_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

func TestRosterWithAColumnForEachDay(t *testing.T) {
	c := newClerk(t)
	c.as(domain.RoleDutyOfficer)
	c.as(domain.RoleLeader)
	c.as(domain.RoleJusticeOfficer)
	names := strings.NewReplacer("甲", "a_duty_officer", "乙", "a_justice_officer", "丙", "a_leader")
	const columns = "日期 带班领导 值班人员"
	want := names.Replace("2031-02-01 丙 乙 | 2031-02-01 丙 甲 | 2031-02-03 丙 甲、乙")
	for _, table := range []string{
		"2031年2月值班表 制表日期：2031年1月28日\n序号,姓名,职务,1,2,3,4,5\n,,,六,日,一,二,三\n1,甲,,白,休,夜,,\n2,乙,,夜,/,夜,,\n3,丙,带班领导,√,,√,,\n",
		"2031年二月\n姓名,1日,2日,3日,4日,5日,30日\n甲,白班,,夜班,,,\n乙,晚,,夜,请假,,\n丙,带班,,带班,,,\n",
		"班次,2031-02-01,2031-02-02,2031-02-03,2031-02-04,2031-02-05\n白班,甲,,,,\n夜班,乙,,甲、乙,,\n带班领导,丙,,丙,,\n",
	} {
		job := c.bring("rosters", names.Replace(table), "一天一列")
		c.holds("rosters", columns, want)
		c.undo(job)
	}

	job, err := c.box.BeginImport(c.who, "rosters", "2031-03.csv", []byte(names.Replace("姓名,1,2,3,4,5\n甲,白,中,,,\n")))
	if err != nil {
		t.Fatal(err)
	}
	if job, _ = c.box.MapImport(c.who, job.ID, nil); len(job.Questions) != 1 || job.Questions[0].Field != "leader" {
		t.Fatalf("nobody is asked who leads: %+v", job.Questions)
	}
	answers := map[string]map[string]string{"leader": {"": "a_leader"}, "slot": {"中": "night"}}
	if job, err = c.box.System.Lists.CheckImport(c.who, job.ID, api.MappingInput{Answers: answers}); err != nil ||
		c.commit(job).State != "done" {
		t.Fatal(job.Errors, err)
	}
	c.holds("rosters", columns, names.Replace("2031-03-01 丙 甲 | 2031-03-02 丙 甲"))

	for table, code := range map[string]string{
		"姓名,1,2,3,4,5\n甲,白,,,,\n":               "calendar_month",
		"2031年4月\n姓名,28,29,30,1,2\n甲,白,,,夜,\n":  "calendar_month",
		"2031年4月\n姓名,27,28,29,30,31\n甲,,,,,夜\n": "calendar_day",
	} {
		var wrong *errs.InputError
		if _, err := c.box.BeginImport(c.who, "rosters", "x.csv", []byte(table)); !errors.As(err, &wrong) || wrong.Fields[0].Code != code {
			t.Errorf("%q: %v, want %s", table, err, code)
		}
	}
}
