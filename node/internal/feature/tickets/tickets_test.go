package tickets_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/feature/systems"
	"github.com/fengqiao/fengqiao/node/internal/feature/tickets"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// hotline is a connected system. The box's clock stands at Monday, 2 March 2026, 09:00.
type hotline struct {
	*apptest.Box
	key      systems.SystemKey
	settings integration.SystemSettings
}

func connect(b *apptest.Box, source string) *hotline {
	b.T.Helper()
	h := &hotline{Box: b, settings: integration.SystemSettings{Name: source, May: []string{integration.Tickets}, Until: "2027-01-01",
		Pace: 12000, Source: source, Sends: integration.SendsAnswers}}
	h.asAdmin("createSystem", h.settings, &h.key)
	return h
}

func (h *hotline) try(who policy.Caller, operation, name string, in, out any) error {
	return h.Call(h.T.Context(), who, operation, map[string]string{"id": h.key.ID, "name": name}, in, out)
}

func (h *hotline) must(err error) {
	h.T.Helper()
	if err != nil {
		h.T.Fatalf("%v %+v", err, err)
	}
}

func (h *hotline) asAdmin(operation string, in, out any) {
	h.T.Helper()
	h.must(h.try(h.Admin(domain.RoleSystemAdmin), operation, "sample.csv", in, out))
}

func (h *hotline) explain(words ...string) {
	h.T.Helper()
	h.settings.WordsIn = append(h.settings.WordsIn, words...)
	h.asAdmin("changeSystem", h.settings, nil)
}

// file uploads a table, and wants its counts as "new added same refused".
func (h *hotline) file(want, table string) (out tickets.TicketBatch) {
	h.T.Helper()
	name := "today.csv"
	if strings.HasPrefix(table, "PK") {
		name = "today.xlsx"
	}
	h.must(h.try(h.People["duty"], "uploadTickets", name, []byte(table), &out))
	if got := fmt.Sprint(out.New, out.Added, out.Same, out.Refused); got != want {
		h.T.Fatalf("%.300s gives %s, want %s: %.1000s", table, got, want, fmt.Sprintf("%+v", out))
	}
	return out
}

func (h *hotline) post(body string) (out tickets.TicketBatch, err error) {
	err = h.Call(h.T.Context(), policy.Caller{}, "bringTickets", map[string]string{"credential": h.key.Key}, []byte(body), &out)
	return out, err
}

func (h *hotline) matter(b tickets.TicketBatch, row int) *domain.Record {
	h.T.Helper()
	id, err := envelope.ParseRecordID(b.Rows[row].ID)
	h.must(err)
	return h.MustRecord(id)
}

// shown is a matter's page as the desk gets it.
func (h *hotline) shown(r *domain.Record) string {
	h.T.Helper()
	page, err := h.View(h.People["duty"], r.ID)
	h.must(err)
	text, err := json.Marshal(page)
	h.must(err)
	return string(text)
}

func (h *hotline) open() []string {
	h.T.Helper()
	var list tickets.TicketBatches
	h.asAdmin("listTicketBatches", nil, &list)
	return named(list.Unclear)
}

func (h *hotline) troubled() bool {
	h.T.Helper()
	var list systems.SystemList
	h.asAdmin("listSystems", nil, &list)
	return strings.Contains(fmt.Sprint(list.Items[0].Troubles), "看不懂")
}

func (h *hotline) resolve(r *domain.Record) {
	h.T.Helper()
	if r.State == "reported" {
		r = h.Take("duty", r, "accept", matter.Input{})
	}
	h.Take("duty", r, "resolve", matter.Input{Fields: map[string]any{"result": "已疏通"}})
}

func named(doubts []tickets.TicketDoubt) (names []string) {
	for _, d := range doubts {
		names = append(names, strings.TrimSpace(d.Kind+" "+d.Name+" "+d.Word))
	}
	return slices.Sorted(slices.Values(names))
}

func minute(ms int64) string {
	if ms == 0 {
		return ""
	}
	return time.UnixMilli(ms).In(records.Local).Format("01-02 15:04")
}

func TestTimes(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	h.explain("at:#/#/#=day_first", "due:尽快=24小时", "due:另行通知=none")
	for i, c := range []struct{ headings, cells, at, due, unclear string }{
		{"受理时间,办理期限", "2026-03-01 09:10:00.0,2026-06-30 17:00:00.0", "03-01 09:10", "06-30 17:00", ""},
		{"受理时间,办理期限", "1772327400,1782810000000", "03-01 09:10", "06-30 17:00", ""},
		{"受理时间,办理期限", "20260301091000,2026-06-30T09:00:00.000+0000", "03-01 09:10", "06-30 17:00", ""},
		{"受理时间,办理期限", "46082.3819444444,46203.7083333333", "03-01 09:10", "06-30 17:00", ""},
		{"受理时间,办理期限", "2026年3月1日 上午9点10分,46203", "03-01 09:10", "06-30 23:59", ""},
		{"受理日期,受理时间,截止时间,截止日期", "2026-03-01,09:30:00,17:00,2026/6/30 0:00", "03-01 09:30", "06-30 17:00", ""},
		{"受理日期,受理时间", "2026-03-01,2026-03-01 09:30", "03-01 09:30", "", ""},
		{"派单时间,办结时限", "2026-03-01 09:00,48小时", "03-01 09:00", "03-03 09:00", ""},
		{"派单时间,办结时限", "2026-03-01 09:00,六个工作日内", "03-01 09:00", "03-09 23:59", ""},
		{"办理时限（天）", "3", "03-02 09:00", "03-05 09:00", ""},
		{"受理时间,办理期限", "01/03/2026 9:10,尽快", "03-01 09:10", "03-02 09:10", ""},
		{"受理时间,办理期限", "NULL,另行通知", "03-02 09:00", "", ""},
		{"受理时间,办理期限", "09:30,5", "03-02 09:00", "", "[time 办理期限 # time 受理时间 #:#]"},
		{"受理时间,办理期限", "2062-03-01,04/05/2026", "03-02 09:00", "", "[time 办理期限 #/#/# time 受理时间 #-#-#]"},
	} {
		table := fmt.Sprintf("工单编号,诉求内容,%s\nT-%d,水管漏水,%s\n", c.headings, i, c.cells)
		batch := h.file("1 0 0 0", table)
		r := h.matter(batch, 0)
		unclear := strings.TrimPrefix(fmt.Sprint(named(batch.Unclear)), "[]")
		if at, due := minute(records.StartOf(r)), minute(r.Int("external_due")); at != c.at || due != c.due || unclear != c.unclear ||
			r.ClockRunning("outer") != (due != "") {
			t.Errorf("%s: from %q until %q, unclear %s", c.cells, at, due, unclear)
		}
		if _, last, _ := strings.Cut(c.cells, ","); c.unclear != "" && !strings.Contains(h.shown(r), "办理期限："+last) {
			t.Errorf("%s is not kept", last)
		}
		h.Time.Add(time.Second)
		h.file("0 0 1 0", table)
	}
}

func TestWhatIsNotUnderstoodIsNamedOnceAndCanBeExplained(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	const table = "工单编号,诉求内容,紧急程度,工单状态,办理期限,所属村社,坐席\n" +
		"A-1,燃气泄漏,红色,处理中,2,老枫源,0042\nA-2,路灯不亮,一般,已答,2,枫源村,0043\nA-3,井盖丢了,红色,处理中,2,枫源村,0044\n"
	want := []string{"column 坐席", "time 办理期限 #", "word 工单状态 已答", "word 所属村社 老枫源", "word 紧急程度 红色"}
	first := h.file("3 0 0 0", table)
	h.file("0 0 3 0", table)
	if !slices.Equal(named(first.Unclear), want) || !slices.Equal(h.open(), want) || !h.troubled() {
		t.Fatalf("the batch names %q, and the system %q", named(first.Unclear), h.open())
	}
	for _, kept := range []string{"红色", "老枫源", "坐席：0042", "办理期限：2"} {
		if !strings.Contains(h.shown(h.matter(first, 0)), kept) {
			t.Errorf("%s is lost", kept)
		}
	}
	h.settings.NotedIn = []string{"坐席"}
	h.explain("urgency:红色=emergency", "state:已答=finished", "due:#=天", "village:老枫源="+fixture.Village)
	if len(h.open()) > 0 || h.troubled() {
		t.Errorf("still open: %q", h.open())
	}
	again := h.file("0 3 0 0", table)
	leak, lamp := h.matter(again, 0), h.matter(again, 1)
	if len(again.Unclear) > 0 || !records.IsEmergency(leak) || !leak.ClockRunning("outer") || lamp.State != "filed_only" {
		t.Errorf("%q, %v, %s", named(again.Unclear), leak.Open, lamp.State)
	}
	h.file("0 0 3 0", table)
	if r := h.matter(h.file("1 0 0 0", "工单编号,诉求内容,所属村社\nA-4,树倒了,老枫源\n"), 0); r.Text("village") != fixture.Village {
		t.Errorf("the village is %q", r.Text("village"))
	}
}

func TestFinishedAndSentBack(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	var list systems.SystemList
	h.asAdmin("listSystems", nil, &list)
	h.must(h.try(h.People["leader"], "approveSystem", "", systems.SystemApproval{Agreed: true, Seen: list.Items[0].Version}, nil))
	waiting := func() int {
		var outbox struct{ Items []any }
		h.Advance(time.Minute)
		h.must(h.Call(t.Context(), policy.Caller{}, "fetchOutbox", map[string]string{"credential": h.key.Key}, nil, &outbox))
		return len(outbox.Items)
	}
	row := func(cells string) string {
		return "工单编号,诉求内容,紧急程度,办理期限,工单状态,退回原因\n" + cells + "\n"
	}
	finished := row("S-1,垃圾未清,特急,2026-02-01,已办结,无")
	old := h.file("1 0 0 0", finished)
	if r := h.matter(old, 0); r.State != "filed_only" || r.ClockRunning("accept") || r.ClockRunning("outer") || waiting() != 0 ||
		h.RaisedAlarms("emergency") != 0 {
		t.Errorf("a finished ticket is %s, with %d answers and %v", r.State, waiting(), r.Clocks)
	}
	back := row("S-1,垃圾未清,,2026-02-01,退回重办,市民不满意，请回电 13800000701")
	h.file("0 1 0 0", back)
	r := h.matter(old, 0)
	if r.State != "accepted" || r.ClockRunning("outer") || !strings.Contains(h.shown(r), "市民不满意") || h.RaisedAlarms("outer_added") != 1 {
		t.Errorf("a ticket that was sent back is %s, with %v", r.State, r.Clocks)
	}
	h.file("0 0 1 0", finished)
	h.resolve(h.matter(old, 0))
	if h.file("0 0 1 0", back); h.matter(old, 0).State != "resolved" || waiting() != 1 {
		t.Errorf("an old file reopens it, or its answer does not go: %d", waiting())
	}
	h.file("0 1 0 0", row("S-1,垃圾未清,特急,2026-03-09,处理中,市民不满意"))
	if r := h.matter(old, 0); r.State != "accepted" || !r.ClockRunning("outer") || !records.IsEmergency(r) || waiting() != 0 {
		t.Errorf("sent back a second time it is %s, with %v", r.State, r.Clocks)
	}

	two := h.file("2 0 0 0", row("S-2,水沟堵了,,,待签收,\nS-3,路灯不亮,,,待签收,"))
	h.Take("duty", h.matter(two, 1), "accept", matter.Input{})
	ended := row("S-2,水沟堵了,,,已办结,\nS-3,路灯不亮,,,已办结,")
	h.file("0 2 0 0", ended)
	h.file("0 0 2 0", ended)
	if untouched, taken := h.matter(two, 0), h.matter(two, 1); untouched.State != "filed_only" || taken.State != "accepted" ||
		!strings.Contains(h.shown(taken), "来源系统状态：已办结") {
		t.Errorf("finished later they are %s and %s", untouched.State, taken.State)
	}
	petition := connect(h.Box, "petition")
	if r := h.matter(petition.file("1 0 0 0", row("X-1,征地补偿,,,已办结,")), 0); r.State != "closed" || r.ClockRunning("register") {
		t.Errorf("a finished petition is %s", r.State)
	}
	h.Advance(time.Hour)
	h.Verify()
}

func TestARepliedPetitionIsSentBack(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "petition")
	h.Hire("petitions", domain.RolePetitionOfficer, h.Organisation())
	first := h.file("1 0 0 0", "工单编号,诉求内容,诉求人姓名\nX-1,征地补偿少发,周试\n")
	r := h.Take("petitions", h.matter(first, 0), "register", matter.Input{Fields: map[string]any{"class": "suggestion"}})
	r = h.Take("petitions", r, "accept", matter.Input{Fields: map[string]any{"accepted_on": "2026-03-02"}})
	h.Take("petitions", r, "reply", matter.Input{
		Fields: map[string]any{"decision": "explain", "reply": "已说明", "basis": "条例", "replied_on": "2026-03-02"}})

	back := "工单编号,诉求内容,诉求人姓名,办理期限,退回原因\nX-1,征地补偿少发,周试,2026-03-20,答复没有写明补偿标准\n"
	h.file("0 1 0 0", back)
	h.file("0 0 1 0", back)
	r = h.matter(first, 0)
	if r.State != "handling" || !r.ClockRunning("outer") || r.ClockRunning("serve") || !strings.Contains(h.shown(r), "补偿标准") ||
		h.RaisedAlarms("outer_added") != 1 {
		t.Errorf("a petition that was sent back is %s, with %v", r.State, r.Clocks)
	}
	h.Verify()
}

func TestEarlierRulesKeepTheStateAndSaySo(t *testing.T) {
	t.Parallel()
	spec := fixture.Township()
	spec.Level = 2
	h := connect(apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec), "hotline")
	batch := h.file("1 0 0 0", "工单编号,诉求内容,受理时间,办理期限,工单状态\nS-1,垃圾未清,2026-01-05,2026-01-09,已办结\n")
	r := h.matter(batch, 0)
	if r.State != "reported" || r.ClockRunning("outer") || !slices.Equal(named(batch.Unclear), []string{"rules"}) {
		t.Errorf("%s, %q", r.State, named(batch.Unclear))
	}
	h.resolve(r)
	batch = h.file("0 1 0 0", "工单编号,诉求内容,退回原因\nS-1,垃圾未清,仍未清运\n")
	if !slices.Equal(named(batch.Unclear), []string{"rules"}) || !strings.Contains(h.shown(r), "仍未清运") {
		t.Errorf("sent back: %q", named(batch.Unclear))
	}
}

func TestTextsAndLaterColumns(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	table := func(days, remark string) string {
		return "留言编号,留言详情,诉求人姓名,诉求人手机号,已用天数,补充说明\nW-1,<p>水管&nbsp;漏了<br/>三天</p>,王小一,13800000901," + days + "," + remark + "\n"
	}
	long := strings.Repeat("楼下也被淹了", 600)
	r := h.matter(h.file("1 0 0 0", table("1", long)), 0)
	values, err := h.Lookup.PlainValues(r, "content", "reporter_phone")
	if h.must(err); values["content"] != "水管 漏了\n三天" || values["reporter_phone"] != "13800000901" {
		t.Errorf("%q", values)
	}
	h.file("0 0 1 0", table("2", long))
	h.file("0 0 1 0", strings.Replace(table("2", long), "13800000901", "13800000901.0", 1))
	for _, remark := range []string{"市民再次来电催办", "请改打女儿的号码 13800000902"} {
		h.file("0 1 0 0", table("3", remark))
		h.file("0 0 1 0", table("4", remark))
	}
	damaged := h.file("1 0 0 1", "工单编号,诉求内容,联系电话\n1.87235E+18,漏水,\nW-2,漏水,1.38E+10\n合计,2,\n")
	if !slices.Equal(named(damaged.Unclear), []string{"value 联系电话"}) || !slices.Equal(damaged.Skipped, []int{4}) {
		t.Errorf("%q, skipped %v", named(damaged.Unclear), damaged.Skipped)
	}
}

func TestEncodingsOfFiles(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	h.file("1 0 0 0", "number,content\nQ1,漏水\n")
	h.file("0 0 1 0", "number,content\nQ1,\xc2\xa9\xcb\xae\n") // GBK
	h.file("0 0 1 0", "\ufeff\ufeff\"工单编号\",诉求内容\nQ1,漏水\n")

	rows := h.file("3 0 0 1", "工单编号,诉求内容,诉求人姓名\nQ2,停水,\ufffd三\nQ3,有人要跳楼\ufffd,\nQ\ufffd,停电,\nQ4,路灯不亮,\n").Rows
	for i, want := range []string{"已收下，但“诉求人姓名”中有损坏的字", "已收下，但“诉求内容”中有损坏的字", "“工单编号”：工单编号中有损坏的字"} {
		if rows[i].Why == nil || !strings.HasPrefix(rows[i].Why.ZH, want) {
			t.Errorf("row %d: %v, want %s", rows[i].Row, rows[i].Why, want)
		}
	}
	if rows[3].Why != nil {
		t.Errorf("the clean row: %v", rows[3].Why)
	}
	h.ringing(1)
}

// workbook writes sheets whose lines are separated by commas.
func workbook(t *testing.T, sheets map[string]string) string {
	const ns = "http://schemas.openxmlformats.org/"
	relation := `<Relationship Id="%s" Type="` + ns + `officeDocument/2006/relationships/%s" Target="%s"/>`
	parts, listed, related := map[string]string{"[Content_Types].xml": "<Types/>"}, "", ""
	for i, name := range slices.Sorted(maps.Keys(sheets)) {
		id, rows := fmt.Sprint("s", i), ""
		for line := range strings.SplitSeq(sheets[name], "\n") {
			const begin, end = `<c t="inlineStr"><is><t>`, `</t></is></c>`
			rows += "<row>" + begin + strings.ReplaceAll(line, ",", end+begin) + end + "</row>"
		}
		parts["xl/"+id+".xml"] = `<worksheet xmlns="` + ns + `spreadsheetml/2006/main"><sheetData>` + rows + "</sheetData></worksheet>"
		listed += fmt.Sprintf(`<sheet name="%s" sheetId="%d" r:id="%s"/>`, name, i+1, id)
		related += fmt.Sprintf(relation, id, "worksheet", id+".xml")
	}
	parts["_rels/.rels"] = "<Relationships>" + fmt.Sprintf(relation, "b", "officeDocument", "xl/workbook.xml") + "</Relationships>"
	parts["xl/_rels/workbook.xml.rels"] = "<Relationships>" + related + "</Relationships>"
	parts["xl/workbook.xml"] = `<workbook xmlns="` + ns + `spreadsheetml/2006/main" xmlns:r="` + ns +
		`officeDocument/2006/relationships"><sheets>` + listed + "</sheets></workbook>"
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for name, text := range parts {
		w, err := archive.Create(name)
		if err == nil {
			_, err = w.Write([]byte(text))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestEverySheetIsReadOrNamed(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	book := workbook(t, map[string]string{"电话": "工单编号,诉求内容,所属村社\nB-1,路灯不亮,枫源村", "网络": "留言编号,留言详情\nB-2,井盖丢了",
		"微信": "工单号,事由\nB-3,树倒了", "统计": "类别,件数\n城管,3"})
	if got := named(h.file("2 0 0 0", book).Unclear); !slices.Equal(got, []string{"sheet 微信", "sheet 统计"}) {
		t.Errorf("%q", got)
	}
	h.settings.ColumnsIn = []string{"事由=content"}
	h.explain("sheet:统计=none")
	if got := h.file("1 0 2 0", book); len(got.Unclear)+len(h.open()) > 0 {
		t.Errorf("%q, %q", named(got.Unclear), h.open())
	}
}

func TestMappingByExample(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	const one = `{"orderId":1872345678901234561,"detail":{"desc":"反映邻居王小二占用楼道堆放杂物"},"caller":{"name":"李小三","tel":"13800000601"},` +
		`"createTime":1772327400000,"files":[{"url":"a.jpg"},{"url":"b.jpg"}]}`
	body := `{"code":0,"data":{"list":[` + one + `,` + strings.Replace(one, "561", "562", 1) + `]}}`
	if _, err := h.post(body); !fixture.RefusedAs(err, "unreadable") {
		t.Fatalf("a request without a mapping is taken: %v", err)
	}
	admin := h.Admin(domain.RoleSystemAdmin)
	var seen api.Import
	h.asAdmin("mapTickets", []byte{}, &seen)
	proposed := map[string]string{}
	for _, c := range seen.Columns {
		if c.Proposed != "" {
			proposed[c.Header] = c.Proposed
		}
	}
	want := map[string]string{"caller.name": "name", "caller.tel": "phone", "createTime": "at", "detail.desc": "content", "orderId": "number"}
	if !maps.Equal(proposed, want) || seen.State != "mapping" {
		t.Fatalf("proposed %q in the state %s", proposed, seen.State)
	}
	seen = h.say(admin, seen, api.MappingInput{Columns: want})
	page := fmt.Sprint(seen, h.grid(admin, seen))
	if seen.Rows != 2 || !strings.Contains(page, "2026-03-01 09:10") ||
		slices.ContainsFunc([]string{"王小二", "李小三", "13800000601"}, func(secret string) bool { return strings.Contains(page, secret) }) {
		t.Errorf("%d are taken, and the administrator reads %s", seen.Rows, page)
	}
	h.commit(admin, seen)
	batch, err := h.post(body)
	if h.must(err); batch.New != 2 || batch.Rows[1].Outer != "1872345678901234562" ||
		!strings.Contains(h.shown(h.matter(batch, 0)), "a.jpg、b.jpg") {
		t.Errorf("%+v", batch)
	}
	var shown tickets.TicketBatches
	if h.asAdmin("listTicketBatches", nil, &shown); shown.Items[0].New != 2 {
		t.Errorf("the page still shows the refusal: %+v", shown.Items[0])
	}
	for _, other := range []string{one, "[" + one + "]", `{"tickets":[` + one + `]}`} {
		if batch, err := h.post(other); err != nil || batch.Same != 1 {
			t.Errorf("%.20s: %+v, %v", other, batch, err)
		}
	}
	tooMany := "[" + strings.Repeat(one+",", 500) + one + "]"
	for refused, code := range map[string]string{`{"tickets":[]}`: "unreadable", tooMany: "unreadable", "<xml/>": "bad_json"} {
		if _, err := h.post(refused); !fixture.RefusedAs(err, code) {
			t.Errorf("%.20s is taken: %v", refused, err)
		}
	}

	const table = "GDBH,诉求内容,紧急程度\nG-1,村口的路灯不亮,二级\n"
	h.asAdmin("mapTickets", []byte(table), &seen)
	if seen.Columns[0].Proposed != "number" {
		t.Errorf("%+v", seen.Columns)
	}
	seen = h.say(admin, seen, api.MappingInput{Columns: map[string]string{"GDBH": "number"}})
	if h.grid(admin, seen)[0].Cells[1].Value != "村口的路灯不亮" || seen.Questions[0].Value != "二级" {
		t.Errorf("%+v", seen)
	}
	h.commit(admin, h.say(admin, seen, api.MappingInput{Answers: map[string]map[string]string{"urgency": {"二级": "urgent"}}}))
	if r := h.matter(h.file("1 0 0 0", table), 0); r.Text("urgency") != "urgent" { // The sample made no matter.
		t.Errorf("the answer is not used: %v", r.Open)
	}
	h.Time.Add(25 * time.Hour)
	if h.asAdmin("mapTickets", []byte{}, &seen); len(h.grid(admin, seen)) != 0 {
		t.Errorf("the sample is kept for more than a day: %+v", h.grid(admin, seen))
	}
}

func TestALongFileKeepsTheOrderOfEachNumber(t *testing.T) {
	t.Parallel()
	h := connect(apptest.New(t), "hotline")
	table := "工单编号,诉求内容\n" + strings.Repeat(",没有编号\n", 200)
	for i := range 20 {
		table += fmt.Sprintf("L-%d,第 %[1]d 盏路灯不亮\nL-%[1]d,再次来电催办\n", i)
	}
	for i, row := range h.file("20 20 0 200", table).Rows[200:] {
		if row.Row != i+202 || row.Outcome != []string{"new", "added"}[i%2] {
			t.Errorf("%d: %+v", i, row)
		}
	}
}

func BenchmarkTenThousandTickets(b *testing.B) {
	var table strings.Builder
	table.WriteString("工单编号,诉求内容,来电人,联系电话,所属村社,受理时间,办结时限,工单状态,坐席\n")
	for i := range 10_000 {
		fmt.Fprintf(&table, "P-%d,%s,王某,138%08[1]d,枫源村,2026-03-02 08:30,5个工作日,处理中,0042\n", i, strings.Repeat("路灯不亮，夜间出行不便，希望尽快维修。", 8))
	}
	for b.Loop() {
		connect(apptest.New(b), "hotline").file("10000 0 0 0", table.String())
	}
}
