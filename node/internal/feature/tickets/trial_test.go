package tickets_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/tickets"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (h *hotline) onJob(who policy.Caller, operation string, job api.Import, in, out any) {
	h.T.Helper()
	h.must(h.Call(h.T.Context(), who, operation, map[string]string{"id": job.ID}, in, out))
}

func (h *hotline) say(who policy.Caller, job api.Import, in api.MappingInput) (out api.Import) {
	h.T.Helper()
	if in.Columns == nil {
		in.Columns = map[string]string{}
	}
	h.onJob(who, "mapImport", job, in, &out)
	return out
}

func (h *hotline) grid(who policy.Caller, job api.Import) []api.ImportRow {
	h.T.Helper()
	var page api.ImportRows
	h.onJob(who, "listImportRows", job, nil, &page)
	return page.Items
}

func (h *hotline) commit(who policy.Caller, job api.Import) (out api.Import) {
	h.T.Helper()
	h.onJob(who, "commitImport", job, nil, &out)
	fixture.Until(h.T, "the import does not end", func() bool {
		h.onJob(who, "getImport", job, nil, &out)
		return out.State != "running"
	})
	if out.State != "done" {
		h.T.Fatalf("%+v", out)
	}
	return out
}

// ticket returns the matter of a hotline's number, or nil.
func (h *hotline) ticket(number string) *domain.Record {
	s := integration.System{Tenant: h.Organisation(), SystemSettings: integration.SystemSettings{Source: "hotline"}}
	r, err := h.Ledger.Record(s.TicketID(number))
	if err != nil {
		return nil
	}
	return r
}

func TestAClerkImportsTicketsWithoutAKeyAndTheBoxRemembers(t *testing.T) {
	t.Parallel()
	h := &hotline{Box: apptest.New(t)}
	duty := h.People["duty"]
	begin := func(rows string) (job api.Import) {
		table := []byte("单据,事由,事发地址,紧急程度,办理期限\n" + rows)
		h.must(h.Call(t.Context(), duty, "beginImport", map[string]string{"kind": "tickets", "name": "today.csv"}, table, &job))
		return job
	}
	job := h.say(duty, begin("A-1,路灯不亮,枫源村3组12号,黄色,2026年3月5日晚上12点\n,没有编号,,,\nA-3,井盖丢了,镇政府门口,,48小时\n"),
		api.MappingInput{Columns: map[string]string{"单据": "number", "事由": "content"}})
	rows := h.grid(duty, job)
	if job.State != "mapping" || rows[1].State != "doubtful" || rows[0].State != "wrong" || rows[1].Cells[4].Value != "2026-03-06 00:00" ||
		!slices.Contains(rows[1].Added, "村社：枫源村") {
		t.Fatalf("%s: %+v", job.State, rows)
	}
	job = h.say(duty, job, api.MappingInput{Answers: map[string]map[string]string{"urgency": {"黄色": "urgent"}},
		Edits: []api.ImportEdit{{Index: 1, Do: "correct", Column: 1, Value: "A-2"}}})
	h.Time.Add(time.Hour)
	if done := h.commit(duty, job); !strings.HasPrefix(done.Notes[0], "新工单 3，") {
		t.Fatalf("%q", done.Notes)
	}
	lamp, cover := h.ticket("A-1"), h.ticket("A-3")
	if lamp.Text("village") != fixture.Village || lamp.Text("urgency") != "urgent" || h.ticket("A-2") == nil ||
		minute(cover.Int("external_due")) != "03-04 09:00" || cover.Text("village") != "" {
		t.Errorf("%v %v", lamp.Open, cover.Open)
	}

	tomorrow := h.say(duty, begin("A-1,路灯不亮,枫源村3组12号,黄色,2026年3月5日晚上12点\nA-4,树倒了,,黄色,\n"), api.MappingInput{})
	if tomorrow.State != "checked" || len(tomorrow.Questions) > 0 || tomorrow.Counts.Right != 2 || tomorrow.Answered[0].Answer != "urgent" {
		t.Fatalf("%+v", tomorrow)
	}
	if done := h.commit(duty, tomorrow); !strings.HasPrefix(done.Notes[0], "新工单 1，补充 0，已有 1，") {
		t.Errorf("%q", done.Notes)
	}
	connect(h.Box, "hotline").file("0 0 1 0", "工单编号,诉求内容\nA-4,树倒了\n")
	h.Verify()
}

func TestFilesOfProgramsThatDoNotQuote(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	content := func(number string) any {
		values, err := h.Lookup.PlainValues(h.ticket(number), "content")
		h.must(err)
		return values["content"]
	}
	h.file("2 0 0 1", "工单编号,诉求内容,来电人\nB-1,水管破了\n已经三天没有水,王某甲\nB-2,\"好再来\"饭店油烟大,李某乙\nB-3,路灯,坏了,赵某丙\n")
	h.file("3 0 0 1", "工单编号,诉求内容\nB-4,护栏断了<img src=\"/1.jpg\"/>见<a href=\"/7\">地图</a>\nB-5,井盖裂了,有人绊倒\nB-6,停水\n三天了,快来\n")
	for number, want := range map[string]string{"B-1": "水管破了\n已经三天没有水", "B-2": `"好再来"饭店油烟大`, "B-4": "护栏断了[图片]见地图", "B-5": "井盖裂了,有人绊倒"} {
		if got := content(number); got != want {
			t.Errorf("%s says %q, want %q", number, got, want)
		}
	}
	h.file("0 0 1 0", "工单编号,诉求内容\n=\"B-6\",停水\n")
}

func TestTheAlarmThatTheTrialAnnouncesRings(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	var job api.Import
	table := "工单编号,诉求内容,紧急程度,办理期限\nC-1,邻居代为来电，老人家中断电无法取暖。,紧急,2026-03-03 07:35\n"
	h.must(h.try(h.People["duty"], "tryTickets", "a.csv", []byte(table), &job))
	why := h.grid(h.People["duty"], job)[0].Cells[1].Why
	if h.commit(h.People["duty"], job); !strings.Contains(why, "立即报警") || h.RaisedAlarms(records.ReasonDanger) != 1 {
		t.Errorf("the trial says %q, and %d alarms ring", why, h.RaisedAlarms(records.ReasonDanger))
	}
}

func TestACryInARowThatTheTrialLeavesOutRings(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	var job api.Import
	table := "工单编号,诉求内容,来电人\nC-1,路灯不亮,王某\n注：,老人被困在屋顶，救命,\n"
	h.must(h.try(h.People["duty"], "tryTickets", "a.csv", []byte(table), &job))
	if h.commit(h.People["duty"], job); job.Counts.LeftOut != 1 || h.RaisedAlarms(records.ReasonDanger) != 1 {
		t.Errorf("%+v, and %d alarms ring", job.Counts, h.RaisedAlarms(records.ReasonDanger))
	}
}

func TestTheDeskCanEndAWaitWithoutImporting(t *testing.T) {
	t.Parallel()
	h, put, left := watched(t)
	put("工单编号,诉求内容,办理期限\nD-1,井盖丢了,尽快\n")
	table := map[string]string{"id": h.key.ID, "table": h.waiting()[0].ID}
	h.must(h.Call(t.Context(), h.People["duty"], "dropWaitingTickets", table, nil, nil))
	if len(h.waiting()) > 0 || len(left()) != 1 || h.ticket("D-1") != nil {
		t.Errorf("%+v wait, and %q is left", h.waiting(), left())
	}
}

// watched gives a hotline a folder. put lays a file into it and waits until it is taken.
func watched(t *testing.T) (h *hotline, put func(table string), left func() []string) {
	h = connect(apptest.New(t), "hotline")
	h.settings.Folder = t.TempDir()
	h.explain()
	path := filepath.Join(h.settings.Folder, "today.csv")
	put = func(table string) {
		h.must(os.WriteFile(path, []byte(table), 0o600))
		fixture.Until(t, "the file is not taken", func() bool {
			h.Advance(10 * time.Second)
			_, err := os.Stat(path)
			return err != nil
		})
	}
	return h, put, func() []string {
		found, err := filepath.Glob(filepath.Join(h.settings.Folder, "refused", "*"))
		h.must(err)
		return found
	}
}

func (h *hotline) waiting() []tickets.WaitingTickets {
	var list tickets.TicketBatches
	h.asAdmin("listTicketBatches", nil, &list)
	return list.Waiting
}

func (h *hotline) openWaiting(who policy.Caller) (job api.Import, err error) {
	err = h.Call(h.T.Context(), who, "tryWaitingTickets", map[string]string{"id": h.key.ID, "table": h.waiting()[0].ID}, nil, &job)
	return job, err
}

func TestDoubtfulRowsOfAFolderWaitForTheDesk(t *testing.T) {
	t.Parallel()
	h, put, left := watched(t)
	duty := h.People["duty"]
	put("工单编号,诉求内容,办理期限,是否保密,联系电话\nF-1,路灯不亮,,否,\nF-2,井盖丢了,尽快,否,13800000602\nF-3,有人要跳楼,尽快,否,\n" +
		"F-4,邻居违建,尽快,是,\n,老人被困在屋顶，救命,,否,\n")
	var entered []string
	for _, number := range []string{"F-1", "F-2", "F-3", "F-4"} {
		if h.ticket(number) != nil {
			entered = append(entered, number)
		}
	}
	if fmt.Sprint(entered) != "[F-1 F-3 F-4]" || len(h.waiting()) != 1 || h.waiting()[0].Rows != 2 ||
		h.RaisedAlarms(records.ReasonDanger) != 2 {
		t.Fatalf("entered %v, waiting %+v, %d alarms", entered, h.waiting(), h.RaisedAlarms(records.ReasonDanger))
	}
	var inbox any
	if h.must(h.Call(t.Context(), duty, "getInbox", nil, nil, &inbox)); !strings.Contains(fmt.Sprint(inbox), "2 行工单待核对") {
		t.Errorf("the desk is not told: %v", inbox)
	}
	if _, err := h.openWaiting(h.Admin(domain.RoleSystemAdmin)); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the administrator reads the rows: %v", err)
	}
	job, err := h.openWaiting(duty)
	h.must(err)
	if page := fmt.Sprint(job, h.grid(duty, job)); job.Rows != 2 || strings.Contains(page, "违建") || strings.Contains(page, "13800000602") {
		t.Fatalf("the trial shows %s", page)
	}
	h.commit(duty, h.say(duty, job, api.MappingInput{Answers: map[string]map[string]string{"due": {"尽快": "24小时"}},
		Edits: []api.ImportEdit{{Index: 1, Do: "correct", Column: 1, Value: "F-5"}}}))
	if !h.ticket("F-2").Has("external_due") || h.ticket("F-5") == nil || len(h.waiting())+len(left()) > 0 {
		t.Errorf("still waiting: %+v in %q", h.waiting(), left())
	}
	if put("工单编号,诉求内容,办理期限\nF-6,树倒了,尽快\n"); h.ticket("F-6") == nil || len(left()) > 0 {
		t.Error("the answer does not hold for the next file")
	}
}

func TestAFolderFileWithUnknownHeadingsWaitsWithoutItsHeldRows(t *testing.T) {
	t.Parallel()
	h, put, left := watched(t)
	duty := h.People["duty"]
	put("单据,事由,sfbm\nG-1,路灯不亮,否\nG-2,邻居违建,是\nG-3,燃气泄漏，有人晕倒，救命,否\n")
	job, err := h.openWaiting(duty)
	if h.must(err); len(h.grid(duty, job)) != 2 || strings.Contains(fmt.Sprint(job), "违建") || h.RaisedAlarms(records.ReasonDanger) != 1 {
		t.Fatalf("%+v with %d alarms", h.grid(duty, job), h.RaisedAlarms(records.ReasonDanger))
	}
	h.commit(duty, h.say(duty, job, api.MappingInput{Columns: map[string]string{"单据": "number", "事由": "content"}}))
	held := h.ticket("G-2")
	if h.ticket("G-1") == nil || held == nil || held.Text("restricted") == "" || len(h.waiting())+len(left()) > 0 {
		t.Errorf("the held row is %+v, and %q is left", held, left())
	}
}
