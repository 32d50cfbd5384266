package httpapi_test

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

type batch struct {
	New, Added, Same, Refused int
	Rows                      []struct{ ID, Outcome string }
}

func (b batch) String() string { return fmt.Sprint(b.New, b.Added, b.Same, b.Refused) }

func (m *machine) brings(want string, ticket values) string {
	m.Helper()
	answer := m.call(200, "POST", "/door/tickets", values{"tickets": []values{ticket}})
	got := read[batch](m.T, answer)
	if len(got.Rows) != 1 || got.Rows[0].Outcome != want {
		m.Fatalf("not %s: %s", want, answer)
	}
	return got.Rows[0].ID
}

func (m *machine) file(text string) batch {
	m.Helper()
	return read[batch](m.T, m.call(200, "POST", "/door/tickets/file?name=today.csv", text))
}

func dueOf(r api.Record, clock string) int64 {
	if at := slices.IndexFunc(r.Clocks, func(c api.Clock) bool { return c.ID == clock }); at >= 0 {
		return r.Clocks[at].DueAt
	}
	return 0
}

// tickets: each number is one matter whose own clocks run from its arrival; what comes
// again adds what is new, and what is old takes nothing back.
func (d doorway) tickets() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "hotline", "columns_in": []string{"sqnr=content", "pch=ignore"}})
	at, due := d.now().Add(-3*time.Hour).Truncate(time.Minute), d.now().Add(48*time.Hour).Truncate(time.Minute)
	first := values{"number": "SX2026-1", "sqnr": "路灯不亮<script>。" + strings.Repeat("很久了", 900), "at": at.Format(time.RFC3339),
		"due": due.UTC().Format(time.RFC3339), "village": "枫源村", "name": "王来电", "phone": "保密", "pch": "批次七", "坐席": "0042"}
	id := m.brings("new", first)
	r := d.record(duty, id)
	if r.Village != village || r.Title != "路灯不亮<script>" || dueOf(r, "accept") != r.CreatedAt+4*time.Hour.Milliseconds() ||
		dueOf(r, "outer") != due.UnixMilli() {
		d.Errorf("%+v %+v", r.RecordRow, r.Clocks)
	}
	all := r.Fields["content"].V.(string) + strings.Join(notes(r), "")
	if strings.Count(all, "很")+strings.Count(all, "了") != 1800 || !strings.Contains(all, "保密") || !strings.Contains(all, "坐席：0042") ||
		strings.Contains(all, "批次七") {
		d.Errorf("something is lost, or not left out: %.200s … %s", all, all[len(all)-200:])
	}
	m.brings("same", first)
	later := values{"number": " ｓｘ2026-1", "sqnr": "市民再次来电催办", "due": due.Add(24 * time.Hour).Format(time.RFC3339), "urgency": "紧急"}
	if m.brings("added", later) != id || d.rings("outer_added", id) != 1 {
		d.Error("it is another matter, or nobody hears of it")
	}
	d.step(duty, id, "amend", service.Input{Fields: values{"content": "路灯不亮"}, Inputs: values{"reason": "typo"}})
	m.brings("same", first)
	m.brings("same", later)
	if r := d.record(duty, id); dueOf(r, "outer") != due.Add(24*time.Hour).UnixMilli() || r.Urgency != "urgent" {
		d.Errorf("%s %+v", r.Urgency, r.Clocks)
	}
	m.brings("refused", values{"number": "SX2026-2", "sqnr": " "})
	if minor := m.brings("new", values{"number": "SX2026-3", "sqnr": "邻居家暴，孩子在哭"}); !d.record(leader, minor).Restricted {
		d.Error("violence at home is for all eyes")
	}
}

const ticketFile = "序号,工单编号,来电时间,诉求内容,所属村社,办理期限\n" +
	"1,F-1,2026/12/1 9:30,\"垃圾没人收，\n三天了\",枫源村,2036-12-08\n2,F-2,昨天,井盖丢了,没有的村,\n"

// ticketFiles: yesterday's file again, half a file, other columns.
func (d doorway) ticketFiles() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "police"})
	if got := m.file(ticketFile[:strings.Index(ticketFile, "丢了")]); got.String() != "1 0 0 1" || !d.troubled(m, "没有收下") {
		d.Errorf("half a file: %v", got)
	}
	whole := m.file(ticketFile)
	if whole.String() != "1 0 1 0" || d.troubled(m, "没有收下") {
		d.Errorf("the whole of it: %v", whole)
	}
	if due := dueOf(d.record(duty, whole.Rows[0].ID),
		"outer"); time.UnixMilli(due).In(d.now().Location()).Format("01-02 15:04") != "12-08 23:59" {
		d.Errorf("a day ends at %v", time.UnixMilli(due))
	}
	if said := strings.Join(notes(d.record(duty, whole.Rows[1].ID)), ""); !strings.Contains(said, "没有的村") || !strings.Contains(said, "昨天") {
		d.Errorf("what fits no field is lost: %q", said)
	}
	gbk, err := simplifiedchinese.GBK.NewEncoder().String(strings.ReplaceAll(strings.ReplaceAll(ticketFile, "\n1,", "\n7,"), "\n", "\r\n"))
	if got := m.file(gbk); err != nil || got.String() != "0 0 2 0" {
		d.Errorf("again, as Windows saves it: %v, %v", got, err)
	}
	renamed := strings.Replace(ticketFile, "诉求内容", "具体描述", 1)
	if answer := m.call(422, "POST", "/door/tickets/file", renamed); !bytes.Contains(answer, []byte("对应字段")) || !d.troubled(m, "改了列名") {
		d.Errorf("other columns: %s", answer)
	}
	d.change(m, values{"columns_in": []string{"具体描述=content"}})
	var byHand batch
	if d.clients[duty].want(200, "POST", "/systems/"+m.ID+"/tickets", renamed, &byHand); byHand.String() != "0 0 2 0" {
		d.Errorf("with the column named: %v", byHand)
	}
	m.call(422, "POST", "/door/tickets/file?name=half.xlsx", "PK\x03\x04half")
}

func (d doorway) petitions() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "petition"})
	id := m.brings("new", values{"信访编号": "XF-1", "信访内容": "征地补偿未到位", "信访人": "李信访", "联系电话": "1380", "信访目的": "申诉求决"})
	if r := d.record(petition, id); r.Kind != "petition" || dueOf(r, "register") == 0 || r.Fields["petitioners/0/name"].V == nil {
		d.Errorf("%+v", r)
	}
	for people, want := range map[string]string{"３０人": "30", "很多": "1"} {
		r := d.record(petition, m.brings("new", values{"信访编号": "XF-" + people, "信访内容": "欠薪", "被反映单位": "鑫源纺织厂", "信访人数": people}))
		if said := strings.Join(notes(r), ""); r.Fields["respondent"].V == nil || strings.Contains(said, "鑫源") ||
			r.Fields["people_count"].Text != want || strings.Contains(said, people) != (want == "1") {
			d.Errorf("%s: %+v, with the note %q", people, r.Fields, said)
		}
	}
	accusation := m.brings("new", values{"信访编号": "XF-2", "信访内容": "某干部收钱", "信访目的": "检举控告"})
	d.clients[cadre].refused(404, "not_found", "GET", "/records/"+accusation, nil)
	if err := assembly.Of(d.node.Box).Matters.EnsureReaders(d.Context()); err != nil {
		d.Fatal(err)
	}
	if !slices.ContainsFunc([]string{petition, leader, duty}, func(who string) bool {
		status, _ := d.clients[who].do("GET", "/records/"+accusation, nil)
		return status == 200
	}) {
		d.Error("nobody gets the accusation")
	}
}

// folder: files are taken when they rest, a row with an unclear time waits, and answers are laid beside them.
func (d doorway) folder() {
	dir := d.TempDir()
	m := d.connect(values{"may": []string{"tickets"}, "source": "superior", "folder": dir, "sends": "answers"})
	d.approve(m)
	for name, text := range map[string]string{"工单.csv": ticketFile, "other.csv": "甲,乙\n1,2\n", "notes.doc": "stays"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			d.Fatal(err)
		}
	}
	has := func(pattern string) []string {
		found, _ := filepath.Glob(filepath.Join(dir, pattern))
		return found
	}
	fixture.Until(d.T, "the files are not taken", func() bool {
		d.change(m, nil) // wakes the look
		return len(has("*.csv")) == 0
	})
	again := m.file(ticketFile)
	if again.String() != "1 0 1 0" || len(has("refused/*.csv")) != 2 || len(has("*.doc")) != 1 {
		d.Fatalf("%v %v", again, has("*/*"))
	}
	d.resolve(again.Rows[0].ID, "=已清运")
	fixture.Until(d.T, "no answer is written", func() bool { return len(has("out/*.csv")) == 1 })
	if text, err := os.ReadFile(has("out/*.csv")[0]); err != nil || !bytes.Contains(text, []byte("F-1,")) ||
		bytes.Contains(text, []byte(",=已")) {
		d.Errorf("%s %v", text, err)
	}
	d.clients[system].want(200, "DELETE", "/systems/"+m.ID+"/key", nil, nil)
}

type fetched struct {
	Items []struct {
		ID, Receipt string
		Row         map[string]string
	}
}

// answers wait until the source says that it has them, and go again after a ticket was sent back.
func (d doorway) answers() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "department", "sends": "answers",
		"columns_out": []string{"gdbh=outer_number", "dfnr=result", `dw="枫桥"`}})
	if answer := m.call(403, "GET", "/door/outbox", nil); code(answer) != "not_approved" {
		d.Errorf("answers leave before a leader has agreed: %s", answer)
	}
	d.approve(m)
	waiting := func() (rows []string) {
		for _, it := range read[fetched](d.T, m.call(200, "GET", "/door/outbox", nil)).Items {
			rows = append(rows, it.Row["gdbh"]+" "+it.Row["dfnr"]+" "+it.Row["dw"])
		}
		return slices.Sorted(slices.Values(rows))
	}
	confirm := func() {
		for _, it := range read[fetched](d.T, m.call(200, "GET", "/door/outbox", nil)).Items {
			m.call(200, "POST", "/door/outbox/receipts", values{"receipts": []values{{"receipt": it.Receipt}}})
		}
	}
	id, twin := m.brings("new", values{"number": "A-1", "content": "水管爆了"}), m.brings("new", values{"number": "A-2", "content": "水管又爆了"})
	secret := m.brings("new", values{"number": "A-3", "content": "邻居家暴"})
	d.step(duty, twin, "merge_into", service.Input{Inputs: values{"record": id, "reason": "same_matter"}})
	if got := waiting(); got != nil {
		d.Errorf("answered before the end: %q", got)
	}
	d.resolve(id, "已修好，联系人 13800001234")
	d.resolve(secret, "已报警并安置")
	if got := waiting(); len(got) != 1 {
		d.Errorf("a merged or restricted ticket was answered unasked: %q", got)
	}
	d.step(duty, twin, "send_answer", service.Input{Answer: new("已恢复供水")})
	d.step(duty, secret, "send_answer", service.Input{Answer: new("请来电")})
	want := []string{"A-1 已修好，联系人 138****1234 枫桥", "A-2 已恢复供水 枫桥", "A-3 请来电 枫桥"}
	if got := waiting(); !slices.Equal(got, want) || !slices.Equal(waiting(), want) {
		d.Errorf("%q", got)
	}
	confirm()
	if d.step(duty, id, "verify", service.Input{}); waiting() != nil {
		d.Errorf("answered twice: %q", waiting())
	}
	d.later(time.Minute)
	d.step(duty, id, "reopen", service.Input{Inputs: values{"reason": "incomplete"}, Note: "又漏了"})
	d.step(duty, id, "resolve", service.Input{Fields: values{"result": "已换管"}, Answer: new("已更换水管")})
	_, workbook := d.clients[duty].do("GET", "/systems/"+m.ID+"/outbox/file", nil)
	if got := waiting(); len(got) != 2 || !bytes.HasPrefix(workbook, []byte("PK")) {
		d.Errorf("after it was sent back: %q", got)
	}
	if d.clients[duty].want(200, "POST", "/systems/"+m.ID+"/outbox", values{"do": "handed_in"}, nil); waiting() != nil {
		d.Errorf("after the workbook was handed in: %q", waiting())
	}
}

// above is a platform that answers as it is told.
type above struct {
	sync.Mutex
	signing string
	status  int
	tries   int
	took    []string
}

func (a *above) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.Lock()
	defer a.Unlock()
	a.tries++
	body, _ := io.ReadAll(r.Body)
	key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(a.signing, "whsec_"))
	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "%s.%s.%s", r.Header.Get("Webhook-Id"), r.Header.Get("Webhook-Timestamp"), body)
	var row map[string]string
	switch {
	case json.Unmarshal(body, &row) != nil, r.Header.Get("Webhook-Signature") != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)):
		w.WriteHeader(http.StatusUnauthorized)
	case a.status != 0 && r.URL.Path != "/elsewhere":
		w.Header().Set("Location", "/elsewhere")
		w.WriteHeader(a.status)
	case row["村社代码"] == "":
		http.Error(w, `{"msg":"缺少村社代码"}`, http.StatusUnprocessableEntity)
	default:
		a.took = append(a.took, row["标题"])
	}
}

func (a *above) now(status int) (tries int, took []string) {
	a.Lock()
	defer a.Unlock()
	a.status = status
	return a.tries, slices.Sorted(slices.Values(a.took))
}

// platform gets each matter once, also after a day of failing; what it refuses stands before the desk.
func (d doorway) platform() {
	a := &above{status: http.StatusInternalServerError}
	server := httptest.NewServer(a)
	defer server.Close()
	d.later(time.Second)
	m := d.connect(values{"sends": "reported", "kinds": []string{"event"}, "address": server.URL})
	a.signing = m.Signing
	event := func(title, village, restricted string) string {
		id := d.create(duty, "event", values{"title": title, "type": "01", "village": village, "restricted": restricted})
		d.step(duty, id, "reword", service.Input{Wording: title})
		return id
	}
	first, homeless := event("甲", village, ""), event("乙", "", "")
	event("丙", village, "minor")
	d.approve(m)
	var state struct {
		Waiting int
		Refused []struct{ ID, Why string }
	}
	decide := func(what values) { d.clients[duty].want(200, "POST", "/systems/"+m.ID+"/outbox", what, &state) }
	for _, status := range []int{500, 307} {
		a.now(status)
		fixture.Until(d.T, "nobody is told that nothing goes out", func() bool {
			decide(values{"do": "again"})
			return d.troubled(m, fmt.Sprint("HTTP ", status))
		})
	}
	if _, took := a.now(500); state.Waiting != 2 || took != nil {
		d.Errorf("%+v %q", state, took)
	}
	a.now(0)
	d.later(24 * time.Hour)
	fixture.Until(d.T, "it does not go on by itself", func() bool {
		d.clients[duty].want(200, "GET", "/systems/"+m.ID+"/outbox", nil, &state)
		return state.Waiting == 0 && !d.troubled(m, "送不出去")
	})
	if len(state.Refused) != 1 || state.Refused[0].ID != homeless || state.Refused[0].Why != "缺少村社代码" {
		d.Fatalf("%+v", state)
	}
	for _, id := range []string{first, homeless} {
		d.step(duty, id, "amend", service.Input{Fields: values{"village": village2}, Inputs: values{"reason": "typo"}})
	}
	fixture.Until(d.T, "what was put right does not go", func() bool {
		decide(values{"do": "again"})
		return state.Waiting+len(state.Refused) == 0
	})
	if _, took := a.now(0); !slices.Equal(took, []string{"乙", "甲"}) {
		d.Errorf("it has %q", took)
	}
	given := event("丁", "", "")
	fixture.Until(d.T, "it is not refused", func() bool { decide(values{"do": "again"}); return len(state.Refused) == 1 })
	decide(values{"do": "give_up", "matter": given})
	if d.change(m, values{"address": server.URL + "/elsewhere"}); cmp.Or(len(state.Refused), state.Waiting) != 0 ||
		d.shown(m).State != "unapproved" {
		d.Errorf("it is not given up, or goes elsewhere without a leader's word: %+v", state)
	}
}
