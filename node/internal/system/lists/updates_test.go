package lists_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// clerk imports tables as one person.
type clerk struct {
	*testing.T
	box *apptest.Box
	who policy.Caller
}

func newClerk(t *testing.T) clerk {
	t.Parallel()
	b := apptest.New(t)
	return clerk{t, b, b.People["duty"]}
}

func (c clerk) as(role string) clerk {
	c.box.Hire("a_"+role, role, c.box.Organisation())
	c.who = c.box.People["a_"+role]
	return c
}

func (c clerk) try(kind, table string) api.Import {
	c.Helper()
	job, err := c.box.BeginImport(c.who, kind, "list.csv", []byte(table))
	if err == nil {
		job, err = c.box.MapImport(c.who, job.ID, nil)
	}
	if err != nil {
		c.Fatalf("%q: %#v", table, err)
	}
	return job
}

func (c clerk) commit(job api.Import) api.Import {
	c.Helper()
	for job.State == "checked" || job.State == "running" {
		var err error
		if job, err = c.box.CommitImport(c.Context(), c.who, job.ID); err != nil {
			c.Fatal(err)
		}
	}
	return job
}

// bring imports a table whose trial says some things.
func (c clerk) bring(kind, table string, notes ...string) api.Import {
	c.Helper()
	job := c.commit(c.try(kind, table))
	if job.State != "done" {
		c.Fatalf("%s: %+v", job.State, job.Errors)
	}
	for _, note := range notes {
		if !strings.Contains(strings.Join(job.Notes, "\n"), note) {
			c.Errorf("the trial does not say %s: %q", note, job.Notes)
		}
	}
	return job
}

// refused expects the trial to name one cell, given as row and column.
func (c clerk) refused(kind, table, cell, words string) {
	c.Helper()
	job := c.try(kind, table)
	if job.State != "mapping" || len(job.Errors) != 1 || fmt.Sprint(job.Errors[0].Row, job.Errors[0].Column) != cell ||
		!strings.Contains(job.Errors[0].Message, words) {
		c.Errorf("%q: %s %+v", table, job.State, job.Errors)
	}
}

func (c clerk) undo(job api.Import) api.Import {
	c.Helper()
	job, err := c.box.UndoImport(c.Context(), c.who, job.ID)
	if err != nil {
		c.Fatal(err)
	}
	return job
}

// holds compares some columns of a list's export, rows parted by " | ".
func (c clerk) holds(kind, headings, want string) {
	c.Helper()
	table, err := c.box.Export(c.Context(), kind)
	if err != nil {
		c.Fatal(err)
	}
	var rows []string
	for _, row := range table.Rows {
		var cells []string
		for heading := range strings.FieldsSeq(headings) {
			for i, h := range table.Header {
				if h == heading && row[i].Text != "" {
					cells = append(cells, row[i].Text)
				}
			}
		}
		rows = append(rows, strings.Join(cells, " "))
	}
	if got := strings.Join(rows, " | "); got != want {
		c.Errorf("%s holds\n     %s\nwant %s", kind, got, want)
	}
}

func (c clerk) amend(kind, title string, fields map[string]any) {
	c.Helper()
	page, err := apptest.Read[registers.RegisterPage](c.box, "duty", "listRegisterEntries", map[string]string{"register": kind, "q": title})
	if err != nil || len(page.Items) != 1 {
		c.Fatal(page, err)
	}
	id, err := envelope.ParseRecordID(page.Items[0].ID)
	if err == nil {
		_, err = c.box.Step(c.Context(), c.who, id, records.StepAmend, "", matter.Input{Fields: fields})
	}
	if err != nil {
		c.Fatal(err)
	}
}

const (
	shelters = "名称,类别,可容纳人数,联系电话,所在村（社区）,经度,纬度\n"
	thisYear = shelters + "甲礼堂（东）,文化礼堂,200,13800000001,枫源村,,\n乙礼堂,文化礼堂,90,13800000002,枫源村,120.4255,29.7557\n" +
		"丙礼堂,文化礼堂,50,13800000003,枫源村,,\n"
	nextYear = shelters + "甲礼堂（东）,文化礼堂,350,13800000009,枫源行政村,120.41,29.78\n乙礼堂,文化礼堂,90,13800000002,枫源村,,\n" +
		"丁礼堂,文化礼堂,80,13800000004,枫源村,,\n"
	shown    = "名称 可容纳人数 联系电话 位置"
	asBefore = "丙礼堂 50 13800000003 | 乙礼堂 90 13800000002 120.4255,29.7557 | 甲礼堂（东） 200 13800000001"
)

func TestRegisterComesAgainNextYear(t *testing.T) {
	c := newClerk(t)
	c.undo(c.bring("shelter", thisYear))
	c.bring("shelter", thisYear)
	c.holds("shelter", shown, asBefore)
	c.bring("shelter", thisYear, "新增 0 条，更新已有的 0 条，3 条没有变化")

	second := c.bring("shelter", strings.Replace(nextYear, "（东）", "(东)", 1), "新增 1 条，更新已有的 1 条，1 条没有变化", "可容纳人数（1 条）", "另有 1 条")
	c.holds("shelter", shown,
		"丁礼堂 80 13800000004 | 丙礼堂 50 13800000003 | 乙礼堂 90 13800000002 120.4255,29.7557 | 甲礼堂(东) 350 13800000009 120.41,29.78")
	if kept := c.undo(second).Touched; len(kept) != 0 {
		t.Errorf("kept %+v", kept)
	}
	c.holds("shelter", shown, asBefore)

	third := c.bring("shelter", nextYear)
	c.amend("shelter", "甲礼堂", map[string]any{"room": int64(400)})
	if kept := c.undo(third).Touched; len(kept) != 1 {
		t.Errorf("the entry that somebody changed is not listed: %+v", kept)
	}
	c.holds("shelter", "名称 可容纳人数", "丙礼堂 50 | 乙礼堂 90 | 甲礼堂（东） 400")
	c.box.Verify()
}

func TestUpdatesOfAnUnfinishedImportAreTakenBack(t *testing.T) {
	c := newClerk(t)
	c.bring("shelter", thisYear)
	j, err := c.box.System.Lists.Job(c.who, c.try("shelter", nextYear).ID)
	if err != nil {
		t.Fatal(err)
	}
	begun := matter.Input{Fields: map[string]any{"kind": "shelter", "hash": "x", "mapping": []string{"title"}, "rows": int64(3)}}
	if _, err = c.box.Matters.CreateWith(t.Context(), c.who, j.Record, records.KindImport, "", begun, nil); err == nil {
		err = c.box.System.Lists.WriteRows(t.Context(), c.who, j)
	}
	if err != nil {
		t.Fatal(err)
	}
	c.holds("shelter", "可容纳人数", "50 | 90 | 350")
	c.box.Stop()
	c.box.Start()
	c.holds("shelter", shown, asBefore)
	c.box.Verify()
}

func TestChangeAfterTheTrialIsNotOverwritten(t *testing.T) {
	c := newClerk(t)
	c.bring("shelter", thisYear)
	table := shelters
	for i := range records.ImportGroup / 2 { // so that the first update is written before the second is refused
		table += fmt.Sprintf("新%d,文化礼堂,1,13800000001,枫源村,,\n", i)
	}
	job := c.try("shelter", strings.Replace(table, "新0,", "乙礼堂,", 1)+"丙礼堂,文化礼堂,60,13800000003,枫源村,,\n")
	c.amend("shelter", "丙礼堂", map[string]any{"room": int64(55)})
	if job = c.commit(job); job.State != "failed" || job.Errors[0].Row != records.ImportGroup/2+2 {
		t.Fatalf("%s %+v", job.State, job.Errors)
	}
	c.holds("shelter", shown, strings.Replace(asBefore, " 50 ", " 55 ", 1))
}

func TestTrialMeetsTheGuards(t *testing.T) {
	c := newClerk(t)
	c.refused("shelter", thisYear+"丙 礼堂,文化礼堂,50,13800000003,枫源村,,\n", "5 1", "与第 4 行重复")
	c.refused("shelter", shelters+"甲,文化礼堂,5,13800000003,枫源村,20.4,29.7\n", "2 6", "不在中国境内")
	const sensors = "名称,设备编号,类别,所在村（社区）,橙色预警值,红色预警值\n"
	c.refused("sensor", sensors+"桥头,SW-1,水位,枫源村,14.2,12.4\n", "2 5", "预警值")
	c.refused("sensor", sensors+"桥头,SW-1,水位,枫源村,12,警戒线\n", "2 6", "只写数字")
	c.bring("sensor", sensors+"桥头,SW-1,水位,枫源村,12,13\n")
	c.refused("sensor", sensors+"桥头,SW-1,水位,枫源村,,11\n", "2 5", "预警值")
	c.who = c.box.Technician()
	c.refused("sensor", sensors+"桥头,SW-1,水位,枫源村,12,14\n", "2 2", "无权修改")

	c = c.as(domain.RoleSystemAdmin)
	c.bring("stations", "代码,名称,上级\n330681109-S31,综合站,枫桥镇\n330681109-S32,综合站一组,330681109-S31\n")
}

func TestThresholdsInAnyUnit(t *testing.T) {
	c := newClerk(t)
	const head, columns = "名称,设备编号,类别,所在村（社区）,", "名称 计量单位 黄色预警值 红色预警值"
	c.bring("sensor", head+"黄色预警值,红色预警值\n雨,YL-1,雨量,枫源村,≥50,80mm\n")
	c.bring("sensor", head+"计量单位,黄色预警值,红色预警值（cm）\n水,SW-1,水位,枫源村,米,3,380\n", "已换算成 米")
	c.holds("sensor", columns, "水 米 3 3.8 | 雨 mm 50 80")
	c.bring("sensor", head+"红色预警值（cm）\n水,SW-1,水位,枫源村,\"1,200.5\"\n")
	c.holds("sensor", columns, "水 米 3 12.005 | 雨 mm 50 80")
	c.refused("sensor", head+"计量单位,红色预警值\n水,SW-1,水位,枫源村,厘米,400\n", "2 5", "计量单位与台账中的不同")
	c.bring("sensor", head+"计量单位,红色预警值\n水,SW-1,水位,枫源村,m,4\n")
}

func TestASensorFromEarlierRulesTakesTheNewColumns(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 2
	b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
	c := clerk{t, b, b.People["duty"]}
	const head = "名称,设备编号,类别,所在村（社区）,计量单位,黄色预警值,红色预警值"
	c.bring("sensor", head+"\n水塔,ST-1,水位,枫源村,米,3,4\n")
	if err := b.Matters.RaiseLevel(t.Context(), 3); err != nil {
		t.Fatal(err)
	}
	c.bring("sensor", head+",读数降到预警值时预警,合理读数上限\n水塔,ST-1,水位,枫源村,米,1,0.5,是,6\n")
	c.holds("sensor", "名称 黄色预警值 红色预警值 读数降到预警值时预警 合理读数上限", "水塔 1 0.5 是 6")
	b.Verify()
}

func TestUnusableLoginsAreReplaced(t *testing.T) {
	c := newClerk(t).as(domain.RoleSecurityAdmin)
	const head = "登录名,姓名,手机,角色,单位\n"
	job := c.bring("people", head+"138 0000 0011,周一,,网格员,枫源村\n１３８００００００１２,周二,,网格员,枫源村\n"+
		"周三,周三,13800000013,网格员,枫源村\n周四,周四,,网格员,枫源村\nＺｈｏｕ５,周五,,网格员,枫源村\n", "有 3 个登录名")
	var logins []string
	for _, p := range job.FirstPasswords {
		logins = append(logins, p.Username)
	}
	if got := strings.Join(logins, " "); got != "13800000011 13800000012 13800000013 zhousi zhou5" {
		t.Error(got)
	}
	if job = c.bring("people", head+"周三,周三,13800000013,网格员,枫源村\n", "1 行是已有的人"); len(job.FirstPasswords) > 0 {
		t.Errorf("a second login: %+v", job.FirstPasswords)
	}
	c.refused("people", head+"zhousan,周三,13800000013,网格员,枫源村\n", "2 2", "已有姓名和手机都相同的人")
}
