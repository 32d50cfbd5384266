package httpapi_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// relay is a gateway that keeps what it was given.
type relay struct {
	*httptest.Server
	mu     sync.Mutex
	bodies []string
}

func (d doorway) relay(status int, answer string) *relay {
	r := new(relay)
	r.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, in *http.Request) {
		body, _ := io.ReadAll(in.Body)
		r.mu.Lock()
		defer r.mu.Unlock()
		r.bodies = append(r.bodies, in.Header.Get("Authorization")+" "+string(body))
		w.WriteHeader(status)
		_, _ = io.WriteString(w, answer)
	}))
	d.Cleanup(r.Close)
	return r
}

func (r *relay) got(parts ...string) (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, body := range r.bodies {
		if !slices.ContainsFunc(parts, func(p string) bool { return !strings.Contains(body, p) }) {
			n++
		}
	}
	return n
}

func (d doorway) gateway() {
	admin, trial := d.clients[system], values{"way": "sms", "phone": "139 0000 0001"}
	for _, wrong := range []values{{"address": "ftp://x"}, {"address": "http://u:p@x"}, {"address": "http://x", "template": "{to}"},
		{"address": "smtp://x", "template": "{to}@x\r\nBcc: y@z"}} {
		admin.want(422, "PUT", "/gateway", values{"sms": wrong, "voice": values{}, "from": "a@b"}, nil)
	}
	polite := d.relay(200, `{"code":"no credit"}`)
	settings := values{"sms": values{"address": polite.URL, "template": "m={to}&c={text}"}, "voice": values{}, "secret": "s3", "success": "OK"}
	admin.want(200, "PUT", "/gateway", settings, nil)
	admin.want(422, "POST", "/gateway/trial", trial, nil)
	if _, health := admin.do("GET", "/health", nil); polite.got("Bearer s3 m=13900000001&c=%E3") != 1 ||
		!strings.Contains(string(health), "上一条没有发出") {
		d.Errorf("%q; %s", polite.bodies, health)
	}
	other := d.relay(202, "")
	delete(settings, "secret")
	settings["sms"], settings["success"] = values{"address": other.URL}, ""
	admin.want(200, "PUT", "/gateway", settings, nil)
	if admin.want(200, "POST", "/gateway/trial", trial, nil); other.got("Bearer") != 0 || !json.Valid([]byte(other.bodies[0])) {
		d.Errorf("another address got %q", other.bodies)
	}
}

type calledOut struct {
	ID      string
	Running bool
	Turnout api.Turnout
	Lacking []string
	People  []struct {
		ID       string
		CalledAt int64 `json:"called_at"`
	}
}

func (d doorway) calledOut(query string) (newest calledOut) {
	d.Helper()
	var list struct{ Items []calledOut }
	if d.clients[duty].want(200, "GET", "/callouts"+query, nil, &list); len(list.Items) > 0 {
		newest = list.Items[0]
	}
	return newest
}

// callout: one is needed of three. The first has a page open and says no, the second is silent, the third replies.
func (d doorway) callout() {
	r := d.relay(200, "")
	d.clients[system].want(200, "PUT", "/gateway", values{"sms": values{"address": r.URL}, "voice": values{"address": r.URL},
		"replies": true}, nil)
	d.clients[member].listen("/events", "")
	pocket := d.clients["cadre2"].listen("/events?quiet=true", "")
	people := []string{d.clients[member].user, d.clients[cadre].user, d.clients["cadre2"].user}
	asked := values{"title": "张家小孩走失", "reason": "missing", "village": village, "people": people, "needed": 1, "drill": true}
	var c calledOut
	if d.clients[duty].want(201, "POST", "/callouts", asked, &c); c.Turnout != (api.Turnout{Silent: 1}) {
		d.Fatalf("%+v", c)
	}
	answer := "/callouts/" + c.ID + "/answer"
	d.clients[officer].refused(403, "forbidden", "POST", answer, values{"answer": "coming"})
	d.clients[member].refused(403, "forbidden", "POST", answer, values{"answer": "coming", "who": people[1]})
	d.clients[member].want(422, "POST", "/records/"+c.ID+"/steps/answer", values{"inputs": values{"who": people[1], "answer": "there"}}, nil)
	d.clients[member].want(200, "POST", answer, values{"answer": "cannot"}, nil)
	fixture.Until(d.T, "the second gets no message", func() bool { return r.got("13900000001", `"sms"`, "这是演练", "人员走失") == 1 })
	fixture.Until(d.T, "it is not noted", func() bool {
		_, body := d.clients[duty].do("GET", "/callouts", nil)
		return strings.Contains(string(body), `"way":"sms","at"`)
	})
	d.create("cadre2", "event", values{"title": "不必叫醒", "type": "01"})
	d.clock.by.Add((3 * time.Minute).Milliseconds())
	fixture.Until(d.T, "no voice, or no third", func() bool { return r.got("13900000001", `"voice"`) == 1 && r.got("13900000002") == 1 })
	if heard := pocket.until(c.ID); len(heard) > 1 || r.got("13900000003") != 0 || r.got("张家") != 0 {
		d.Errorf("a phone in a pocket heard %v; the gateway %q", heard, r.bodies)
	}
	m := d.connect(values{"may": []string{"calls"}})
	m.call(200, "POST", "/door/replies", values{"phone": "13900000002", "text": "啥"})
	byAddress := "/door/replies?phone=+8613900000002&text=" + url.QueryEscape("收到") + "&key="
	for key, want := range map[string]int{"": 401, m.Key + "x": 401, m.Key: 200} {
		if status, said := m.do("GET", byAddress+key, nil); status != want || want == 401 && code(said) != "bad_key" {
			d.Errorf("a reply by address: %d %s", status, said)
		}
	}
	if turnout := d.calledOut("").Turnout; turnout.Coming != 1 {
		d.Errorf("收到 does not count: %+v", turnout)
	}
	m.call(200, "POST", "/door/replies", values{"phone": "+86 139 0000 0002", "text": "１。"})
	d.clients[duty].want(200, "POST", answer, values{"answer": "there", "who": people[2]}, nil)
	m.call(200, "POST", "/door/replies", values{"phone": "13900000002", "text": "好的，收到"}) // It takes nothing back.
	if d.clients[duty].want(200, "POST", "/callouts/"+c.ID+"/end", nil, &c); c.Turnout != (api.Turnout{There: 1, Cannot: 1, Silent: 1}) {
		d.Errorf("%+v", c)
	}
	m.call(200, "POST", "/door/replies", values{"phone": "13900000002", "text": "路断了过不去"})
	m.call(200, "POST", "/door/replies", values{"phone": "13700000000", "text": "我是队长，换了手机"})
	_, list := d.clients[duty].do("GET", "/callouts", nil)
	_, alarms := d.clients[duty].do("GET", "/alarms", nil)
	if d.calledOut("?record="+c.ID).ID != c.ID {
		d.Error("the page to which these alarms lead does not show the call-out")
	}
	for _, want := range []string{`路断了过不去","late":true`, `换了手机","phone":"13700000000"`, "callout_reply", "callout_stray"} {
		if !strings.Contains(string(list)+string(alarms), want) {
			d.Errorf("the desk does not see %s", want)
		}
	}
	_, paper := d.clients[duty].do("GET", "/callouts/"+c.ID+"/paper", nil)
	for _, want := range []string{"召集演练报告", "短信已提交、语音电话", "不能确定是否收到", "回复：啥", "第一人到场"} {
		if !strings.Contains(string(paper), want) {
			d.Errorf("the report lacks %s", want)
		}
	}
}

// manyCalledOut: in a flood every village has one, and the desk can end them all.
func (d doorway) manyCalledOut() {
	var list struct{ Items []calledOut }
	var first, early calledOut
	about := d.create(duty, "event", values{"title": "老人走失", "type": "01"})
	asked := values{"title": "转移", "reason": "missing", "village": village, "people": []string{d.clients[member].user}, "needed": 1}
	d.clients[duty].want(201, "POST", "/callouts", asked, &first)
	asked["record"] = about
	d.clients[duty].want(201, "POST", "/callouts", asked, &early)
	d.clients[duty].want(200, "POST", "/callouts/"+early.ID+"/end", nil, nil)
	delete(asked, "record")
	for range 210 {
		var c calledOut
		d.clients[duty].want(201, "POST", "/callouts", asked, &c)
		d.clients[duty].want(200, "POST", "/callouts/"+c.ID+"/end", nil, nil)
	}
	d.clients[duty].want(200, "GET", "/callouts", nil, &list)
	if !slices.ContainsFunc(list.Items, func(c calledOut) bool { return c.ID == first.ID }) || len(list.Items) > 25 {
		d.Errorf("%d are listed; the one that runs must be among them", len(list.Items))
	}
	if got := d.calledOut("?record=" + about); got.ID != early.ID {
		d.Errorf("a matter's page shows %q of its call-outs", got.ID)
	}
}

// calledToTasks: a response calls by itself; an answer signs for the task, and a signature is an answer.
func (d doorway) calledToTasks() {
	id := d.create(duty, "incident", values{"title": "进水", "plan": "flood", "level": "3", "village": village,
		"tasks/0/task": "转移", "tasks/0/units": []string{village}, "tasks/1/task": "封路", "tasks/1/units": []string{station}})
	now := func() calledOut { return d.calledOut("?record=" + id) }
	fixture.Until(d.T, "not one of each unit is called", func() bool { return now().Turnout.Silent == 2 })
	answer := "/callouts/" + now().ID + "/answer"
	d.clients[cadre].want(200, "POST", answer, values{"answer": "cannot"}, nil)
	fixture.Until(d.T, "the grid member is not next", func() bool { return now().Turnout == api.Turnout{Cannot: 1, Silent: 2} })
	d.clients[member].want(200, "POST", answer, values{"answer": "there"}, nil)
	if u := d.record(duty, id).Response.Tasks[0].Units[0]; u.SignedAt == 0 || u.ArrivedAt == 0 {
		d.Errorf("%+v", u)
	}
	d.step(officer, id, "sign", service.Input{Inputs: values{"item": 1}})
	fixture.Until(d.T, "who signed is not coming", func() bool { return now().Turnout == api.Turnout{Coming: 1, There: 1, Cannot: 1} })
	d.step(leader, id, "end", service.Input{Fields: values{"result": "退水", "tasks/0/left_to": "村", "tasks/1/left_to": "所"}})
	fixture.Until(d.T, "it outlasts the response", func() bool { return !now().Running })
}
