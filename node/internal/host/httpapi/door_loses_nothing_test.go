package httpapi_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// TestDoorLosesNothing sends what other systems really send, and reads what the desk is told.
func TestDoorLosesNothing(t *testing.T) {
	t.Parallel()
	onOneBox(t, []doorPart{
		{"callers", doorway.callers}, {"words", doorway.ticketWords}, {"merged", doorway.mergedTicket}, {"loose", doorway.looseSignals},
		{"peaks", doorway.secondPeak}, {"texts", doorway.wordingFollows}, {"answer", doorway.checkedAnswerOnly},
		{"refusal", doorway.refusalInSuccess}, {"unsent", doorway.unsentAnswer},
		{"secret", doorway.gatewaySecret}, {"scene", doorway.scene},
	})
}

func (d doorway) note(who, id, noteID string) (note api.RecordNote) {
	d.Helper()
	notes := d.record(who, id).Notes
	if at := slices.IndexFunc(notes, func(n api.RecordNote) bool { return n.ID == noteID }); at >= 0 {
		note = notes[at]
	}
	return note
}

func (d doorway) revealed(id, path string) string {
	d.Helper()
	var out struct{ Value string }
	d.clients[duty].want(200, "POST", "/records/"+id+"/reveal", values{"path": path, "reason": "contact"}, &out)
	return out.Value
}

func (d doorway) callers() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "hotline"})
	first := values{"number": "7", "content": "路灯不亮", "name": "王一", "phone": "13800000001"}
	second := values{"number": "7", "content": "煤气泄漏", "name": "李二", "phone": "13800000002"}
	if m.brings("new", first) == m.brings("new", second) {
		d.Error("two callers under one number share a matter")
	}
	m.brings("same", first)
	m.brings("same", second)
	id := m.brings("new", values{"number": "8", "content": "井盖丢了", "phone": "13800000003/0575-87000003"})
	if got := d.revealed(id, "reporter_phone"); got != "13800000003" {
		d.Errorf("of two telephones it keeps %q", got)
	}
	for _, day := range []string{"树倒了", "狗咬人"} {
		if got := m.file("编号,工单编号,诉求内容\n1,N-" + day + "," + day + "\n"); got.New != 1 {
			d.Errorf("a running number beside the ticket's number: %v", got)
		}
	}
}

func (d doorway) ticketWords() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "police"})
	for word, want := range map[string]string{"非常紧急": "emergency", "特急": "emergency", "加急": "urgent", "不紧急": "normal", "一般": "normal"} {
		id := m.brings("new", values{"number": word, "content": "群众举报：集市有人持刀", "urgency": word})
		if got := d.record(leader, id).Urgency; got != want || (d.rings("emergency", id) == 1) != (want == "emergency") {
			d.Errorf("%s becomes %s and rings %d times", word, got, d.rings("emergency", id))
		}
	}
	for i, c := range []struct {
		more values
		held bool
	}{{values{"是否保密": "是"}, true}, {values{"是否保密": "否"}, false}, {values{"type": "举报"}, true}, {values{"title": "举报社区书记"}, true}} {
		c.more["number"], c.more["content"] = fmt.Sprint("C-", i), "账目不清"
		id := m.brings("new", c.more)
		status, _ := d.clients[leader].do("GET", "/records/"+id, nil)
		if (status == 404) != c.held || (d.note(duty, id, "held").ID != "") != c.held {
			d.Errorf("%v: the leader gets %d", c.more, status)
		}
	}
}

func (d doorway) mergedTicket() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "hotline"})
	lead, twin := m.brings("new", values{"number": "1", "content": "水管爆了"}), m.brings("new", values{"number": "2", "content": "路上全是水"})
	d.step(duty, twin, "merge_into", service.Input{Inputs: values{"record": lead, "reason": "same_matter"}})
	m.brings("added", values{"number": "2", "content": "有老人被困", "urgency": "非常紧急"})
	if r := d.record(duty, lead); !strings.Contains(strings.Join(notes(r), ""), "有老人被困") || d.rings("emergency", lead) != 1 {
		d.Errorf("the matter that people work on is %s and has %q", r.Urgency, notes(r))
	}
}

func (d doorway) looseSignals() {
	m := d.connect(values{"may": []string{"alarms"}})
	d.sensor("1001", "water", values{"blue": "11"})
	d.sensor("YG-9", "smoke", nil)
	m.signals("new", values{"device": 1001, "value": "11.5", "battery": 87, "test": nil})
	m.signals("new", values{"device": "YG-9", "alarm": 1, "rssi": -70})
	if m.call(422, "POST", "/door/alarms", values{"device": "1001", "value": "很高"}); !d.troubled(m, "被拒收") {
		d.Errorf("a refusal behind a valid key is not shown: %q", d.shown(m).Troubles)
	}
	if _, alarms := d.clients[duty].do("GET", "/alarms", nil); !bytes.Contains(alarms, []byte(`"input_refused"`)) {
		d.Error("a refusal behind a valid key does not ring")
	}
}

func (d doorway) secondPeak() {
	m := d.connect(values{"may": []string{"alarms"}})
	d.sensor("SW-2", "water", values{"unit": "米", "blue": "11", "red": "14"})
	water := func(metres float64) values { return values{"device": "SW-2", "value": metres} }
	id := m.signals("new", water(11))
	m.signals("graver", water(14.5))
	if r := d.record(duty, id); r.Title != "枫源SW-2红色预警" || !strings.Contains(r.Fields["content"].V.(string), "14.5") {
		d.Errorf("at red it reads %q: %v", r.Title, r.Fields["content"].V)
	}
	d.step(duty, id, "accept", service.Input{})
	m.signals("heard", water(9))
	d.later(time.Hour)
	before := d.rings("emergency", id) + d.rings("graver", id)
	if m.signals("graver", water(15)); d.rings("emergency", id)+d.rings("graver", id) <= before {
		d.Error("the second peak does not ring")
	}
}

func (d doorway) outboxOf(m *machine) string {
	return string(m.call(200, "GET", "/door/outbox", nil))
}

func (d doorway) wordingFollows() {
	d.later(time.Second)
	m := d.connect(values{"may": []string{"tickets"}, "source": "hotline", "sends": "reported", "kinds": []string{"event"}})
	d.approve(m)
	id := m.brings("new", values{"number": "T-1", "content": "公孙映雪家的墙要倒了", "name": "公孙映雪"})
	held := m.brings("new", values{"number": "T-2", "content": "账目不清", "是否保密": "是"})
	take := func() (ids []string, all string) {
		all = d.outboxOf(m)
		for _, it := range read[fetched](d.T, []byte(all)).Items {
			m.call(200, "POST", "/door/outbox/receipts", values{"receipts": []values{{"receipt": it.Receipt}}})
			ids = append(ids, it.ID)
		}
		return ids, all
	}
	first, got := take()
	if len(first) != 1 || !strings.Contains(got, d.record(duty, id).Number) || strings.Contains(got, "墙") ||
		strings.Contains(got, d.record(duty, held).Number) {
		d.Fatalf("on entry: %s", got)
	}
	d.step(duty, id, "accept", service.Input{})
	if again, got := take(); len(again) > 0 {
		d.Errorf("after acceptance: %s", got)
	}
	d.step(duty, id, "reword", service.Input{Wording: "村东有危墙"})
	if again, got := take(); !slices.Equal(again, []string{first[0] + "_worded"}) || !strings.Contains(got, "村东有危墙") ||
		strings.Contains(got, "公孙") {
		d.Errorf("with a wording: %s", got)
	}
	d.step(duty, id, "reword", service.Input{Wording: "村西有危墙"})
	if again, got := take(); len(again) > 0 {
		d.Errorf("after a second wording: %s", got)
	}
	d.step(duty, id, "amend", service.Input{Fields: values{"restricted": "minor"}, Inputs: values{"reason": "typo"}})
	if said := d.note(duty, id, "copy_outside").Text; !strings.Contains(said, "收不回") {
		d.Errorf("of what has left, the desk is told %q", said)
	}
	broken := m.brings("new", values{"number": "T-3", "content": "来电人王\ufffd反映井盖破损\uffff"})
	d.step(duty, broken, "accept", service.Input{})
	if status, book := d.clients[duty].do("GET", "/systems/"+m.ID+"/outbox/file", nil); status != 200 || !bytes.HasPrefix(book, []byte("PK")) {
		d.Errorf("a broken character stops the workbook: %d", status)
	}
}

func (d doorway) checkedAnswerOnly() {
	d.later(time.Second)
	m := d.connect(values{"may": []string{"tickets"}, "source": "hotline", "sends": "closed", "kinds": []string{"event"}})
	d.approve(m)
	id := m.brings("new", values{"number": "C-1", "content": "我家住后山路12号，我儿子有精神病，门口的路灯坏了", "name": "公孙映雪"})
	d.step(duty, id, "accept", service.Input{})
	d.step(duty, id, "reword", service.Input{Wording: "后山路路灯坏了"})
	d.step(duty, id, "resolve", service.Input{Fields: values{"result": "已修好。此人是老上访户"}, Answer: new("公孙映雪：路灯已修好")})
	d.step(duty, id, "verify", service.Input{})
	d.step(duty, id, "close", service.Input{})
	if got := d.outboxOf(m); !strings.Contains(got, `"后山路路灯坏了"`) || !strings.Contains(got, `"当事人：路灯已修好"`) ||
		strings.Contains(got, "精神病") || strings.Contains(got, "老上访户") {
		d.Errorf("the platform gets %s", got)
	}
}

func (d doorway) refusalInSuccess() {
	platform := d.relay(200, `{"code":500,"msg":"缺少网格编码"}`)
	d.later(time.Second)
	m := d.connect(values{"sends": "reported", "kinds": []string{"event"}, "address": platform.URL})
	d.create(duty, "event", values{"title": "甲", "type": "01"})
	d.approve(m)
	fixture.Until(d.T, "the refusal is taken for success", func() bool {
		_, state := d.clients[duty].do("GET", "/systems/"+m.ID+"/outbox", nil)
		return bytes.Contains(state, []byte("缺少网格编码"))
	})
	d.clients[system].want(200, "DELETE", "/systems/"+m.ID+"/key", nil, nil)
}

func (d doorway) unsentAnswer() {
	m := d.connect(values{"may": []string{"tickets"}, "source": "hotline", "sends": "answers"})
	d.approve(m)
	id := m.brings("new", values{"number": "U-1", "content": "水管爆了"})
	if d.resolve(id, "已修好"); !strings.Contains(d.note(duty, id, "answer_waits").Text, "还没有送出") {
		d.Error("an answer that has not left looks finished")
	}
	fixture.Until(d.T, "an answer that waits for a person does not ring", func() bool {
		d.later(20 * time.Minute)
		_, alarms := d.clients[duty].do("GET", "/alarms", nil)
		return bytes.Contains(alarms, []byte(`"answer_waits"`))
	})
	d.clients[duty].do("GET", "/systems/"+m.ID+"/outbox/file", nil)
	d.clients[duty].want(200, "POST", "/systems/"+m.ID+"/outbox", values{"do": "handed_in"}, nil)
	if d.note(duty, id, "answer_waits").ID != "" {
		d.Error("an answer that was handed in still waits")
	}
}

func (d doorway) gatewaySecret() {
	admin, trial, gateway := d.clients[system], values{"way": "sms", "phone": "13900000001"}, d.relay(200, `{"code":0}`)
	admin.want(200, "PUT", "/gateway", values{"sms": values{"address": gateway.URL}, "voice": values{}, "secret": "s3"}, nil)
	admin.want(200, "PUT", "/gateway", values{"sms": values{"address": gateway.URL}, "voice": values{"address": gateway.URL + "/voice"}}, nil)
	if admin.want(200, "POST", "/gateway/trial", trial, nil); gateway.got("Bearer s3") != 1 {
		d.Errorf("adding calls lost the secret: %q", gateway.bodies)
	}
	broke := d.relay(200, `{"code":1003,"msg":"余额不足"}`)
	admin.want(422, "PUT", "/gateway", values{"sms": values{"address": gateway.URL}, "voice": values{"address": broke.URL}}, nil)
	admin.want(200, "PUT", "/gateway", values{"sms": values{"address": broke.URL}, "voice": values{}}, nil)
	if status, said := admin.do("POST", "/gateway/trial", trial); status != 422 || !bytes.Contains(said, []byte("余额不足")) {
		d.Errorf("a refusal inside a 200 gives %d %s", status, said)
	}
}

func (d doorway) scene() {
	var display api.Display
	d.clients[system].want(201, "POST", "/displays", values{"name": "值班室", "room": true}, &display)
	_, token, _ := strings.Cut(display.URL, "token=")
	var alarms api.AlarmList
	d.clients[duty].want(200, "GET", "/alarms", nil, &alarms)
	for _, a := range alarms.Items { // The cries of earlier parts would stay first on the wall.
		if a.Reason == "danger" {
			d.step(duty, a.ID, "clear", service.Input{Inputs: values{"reason": "handled"}})
		}
	}
	id := d.create(duty, "event", values{"title": "西门有人持刀", "type": "01", "urgency": "emergency", "village": village})
	shows := func(browser string) bool {
		var body []byte
		fixture.Until(d.T, "the emergency is not on the wall", func() bool {
			cookies := map[string]string{"Cookie": "fq_display=" + token + "; fq_browser=" + browser}
			_, body = d.screen().with("GET", "/wall/snapshot?room=true", nil, cookies)
			return bytes.Contains(body, []byte(`"incident":{"id":"`+id))
		})
		return bytes.Contains(body, []byte("西门有人持刀"))
	}
	if shows(wallBrowser) {
		d.Error("the title is on the wall unasked")
	}
	d.clients[cadre].refused(404, "not_found", "POST", "/records/"+id+"/steps/on_wall", values{})
	d.clients[duty].want(200, "POST", "/records/"+id+"/steps/"+d.note(duty, id, "wall").Button.Step, values{}, nil)
	fixture.Until(d.T, "the desk's word does not reach the wall", func() bool { return shows(wallBrowser) })
	if shows(strings.Repeat("b", len(wallBrowser))) {
		d.Error("another browser with the display's address sees the title")
	}
	d.step(duty, id, "amend", service.Input{Fields: values{"restricted": "minor"}, Inputs: values{"reason": "typo"}})
	fixture.Until(d.T, "a restricted matter stays on the wall", func() bool {
		_, body := d.seenBy(token, "/wall/snapshot?room=true")
		return !bytes.Contains(body, []byte("西门有人持刀"))
	})
}
