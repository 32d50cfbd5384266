package lists_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
)

// twoEvents is a ledger with an event of two days ago and one of last year. Its last column has the given heading and values.
func (c clerk) twoEvents(dateHeading string, last [3]string) string {
	now, _ := c.box.Ledger.Clock.Now()
	ago := func(days int) string { return time.UnixMilli(now).AddDate(0, 0, -days).Format(time.DateTime) }
	return fmt.Sprintf("事件名称,事件类型,村社,%s,%s\n挡墙开裂,民生服务,枫源村,%s,%s\n路灯不亮,民生服务,枫源村,%s,%s\n",
		dateHeading, last[0], ago(2), last[1], ago(400), last[2])
}

func TestAColumnOfStatesIsKnownByItsValues(t *testing.T) {
	c := newClerk(t)
	for column, want := range map[[3]string]string{
		{"处理进度", "处理中", "已办结"}: "checked, 1 open, 0 asked",
		{"处理结果", "进行中", "已完成"}: "checked, 1 open, 0 asked",
		{"进展", "办结", "已办结"}:    "checked, 0 open, 0 asked",
		{"进展", "处理中", "等材料"}:   "mapping, 1 open, 1 asked",
		{"是否下雨", "否", "是"}:     "checked, 0 open, 1 asked",
	} {
		job := c.try("event", c.twoEvents("上报时间", column))
		if got := fmt.Sprintf("%s, %d open, %d asked", job.State, job.Totals.Open, len(job.Questions)); got != want {
			t.Errorf("%v: %s, want %s: %v", column, got, want, job.Errors)
		}
	}
}

func TestEachTrialAsksBeforeRecentRowsBecomeHistory(t *testing.T) {
	c := newClerk(t)
	for _, heading := range []string{"上报时间", "发生时间"} {
		table := c.twoEvents(heading, [3]string{"天气", "雨", "晴"})
		for answer, open := range map[string]int{"accepted": 1, "ended": 0} {
			job := c.try("event", table)
			if len(job.Questions) != 1 || job.Questions[0].Rows != 1 {
				t.Fatalf("%s: asked %+v: %v", heading, job.Questions, job.Errors)
			}
			job, err := c.box.System.Lists.CheckImport(c.who, job.ID,
				api.MappingInput{Answers: map[string]map[string]string{"state": {"≤60": answer}}})
			if err != nil || len(job.Questions) != 0 || job.Totals.Open != open || c.commit(job).State != "done" {
				t.Fatalf("%s: %+v: %v", answer, job, err)
			}
			c.undo(job)
		}
		c.bring("event", table, "近60天的 1 件") // An older program does not answer.
	}
}
