package callout_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/journal"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

const (
	cadrePhone   = "13900000000"
	contactPhone = "13600000001"
)

// texting is a township whose gateway carries whole texts and brings replies back.
type texting struct {
	*apptest.Box
	sms    *mock
	key    string
	cadres []string
}

func newTexting(t *testing.T) *texting {
	w := &texting{sms: newMock(t, "OK")}
	g := textsAt(w.sms)
	g.Replies = true
	w.Box, w.cadres = township(t, g, 1)
	w.key = apptest.Call[struct{ Key string }](w.Box, "admin", "createSystem", "",
		object{"name": "网关", "may": []string{"calls"}, "pace": 600, "until": "2026-09-01"}).Key
	w.People["security"] = w.Admin(domain.RoleSecurityAdmin)
	return w
}

// addContact enters somebody without a login.
func (w *texting) addContact(name, phone, role, unit string) string {
	apptest.Call[any](w.Box, "security", "createAccount", "",
		api.AccountInput{Name: name, Phone: phone, Contact: true, Grants: []api.GrantInput{{Role: role, Organisation: unit}}})
	people := apptest.Call[callout.CallableList](w.Box, "duty", "listCallable", "", nil).Items
	return people[slices.IndexFunc(people, func(p callout.Callable) bool { return p.Contact && p.Phone == phone })].ID
}

// reply returns how many things a reply answered, after its confirmation has had time to leave.
func (w *texting) reply(phone, text string) int {
	w.T.Helper()
	got := apptest.Call[callout.CalloutReplied](w.Box, "", "replyToCallout", "credential="+w.key, object{"phone": "+86" + phone, "text": text})
	w.Advance(10 * time.Second)
	return got.Answered
}

func (w *texting) lastText() string {
	w.sms.mu.Lock()
	defer w.sms.mu.Unlock()
	return w.sms.requests[len(w.sms.requests)-1]
}

var codeInText = regexp.MustCompile(`(?:前面写上|先写) (\d{5})`)

func (w *texting) lastCode() string {
	w.T.Helper()
	found := codeInText.FindStringSubmatch(w.lastText())
	if found == nil {
		w.T.Fatalf("no code in %q", w.lastText())
	}
	return found[1]
}

func (w *texting) expectText(part string) {
	w.T.Helper()
	if !strings.Contains(w.lastText(), part) {
		w.T.Fatalf("the last text lacks %q: %q", part, w.lastText())
	}
}

func (w *texting) expectAnswers(want map[string]string) {
	w.T.Helper()
	for _, c := range apptest.Call[callout.CalloutList](w.Box, "duty", "listCallouts", "", nil).Items {
		if c.People[0].Answer != want[c.ID] {
			w.T.Fatalf("a call-out has the answer %q, want %q", c.People[0].Answer, want[c.ID])
		}
	}
}

func TestAReplyAnswersOnlyTheCalloutThatItNames(t *testing.T) {
	t.Parallel()
	w := newTexting(t)
	first, firstCode := callOut(w.Box, w.cadres, 1), w.lastCode()
	second, secondCode := callOut(w.Box, w.cadres, 1), w.lastCode()
	if n := w.reply(cadrePhone, "1"); n != 0 || w.RaisedAlarms("callout_reply") == 0 {
		t.Fatalf("a bare reply answered %d of two", n)
	}
	w.expectText("未能自动识别")
	w.expectAnswers(nil)

	w.Stop()
	w.Start()
	for range 2 { // The gateway repeats it.
		if n := w.reply(cadrePhone, secondCode+"３"); n != 1 || w.sms.got("已记下：去不了") != 1 {
			t.Fatalf("%d answered: %q", n, w.sms.requests)
		}
	}
	w.expectAnswers(map[string]string{second: "cannot"})
	if w.reply("13700000000", firstCode+" 1") != 0 || w.sms.got("13700000000") != 0 {
		t.Fatalf("a stranger: %q", w.sms.requests)
	}

	apptest.Call[object](w.Box, "duty", "endCallout", "id="+second, nil)
	w.reply(cadrePhone, secondCode+" 1")
	w.expectText("已经结束")
	w.expectAnswers(map[string]string{second: "cannot"})
	w.reply(cadrePhone, "1")
	w.expectText("枫源村防汛预警的召集，已记下：马上到")
	w.expectAnswers(map[string]string{first: "coming", second: "cannot"})
}

func TestAKeyBelongsToItsCall(t *testing.T) {
	t.Parallel()
	w, calls := newTexting(t), newMock(t, "")
	apptest.Call[object](w.Box, "admin", "putGateway", "", callout.Gateway{Voice: callout.GatewayWay{Address: calls.url}, Replies: true})
	first := callOut(w.Box, w.cadres, 1)
	callOut(w.Box, w.cadres, 1)
	id := regexp.MustCompile(`"id":"([^"]+)"`).FindStringSubmatch(calls.requests[0])[1]
	apptest.Call[object](w.Box, "", "replyToCallout", "credential="+w.key, object{"phone": cadrePhone, "text": "1", "call": id})
	if w.expectAnswers(map[string]string{first: "coming"}); calls.got("前面写上") != 0 {
		t.Errorf("%q", calls.requests)
	}
}

func TestATemplateHasNeitherCodeNorConfirmation(t *testing.T) {
	t.Parallel()
	w, cloud := newTexting(t), newMock(t, `{"Code":"OK"}`)
	apptest.Call[object](w.Box, "admin", "putGateway", "", callout.Gateway{SMS: aliyunAt(cloud), Replies: true})
	callOut(w.Box, w.cadres, 1)
	if w.reply(cadrePhone, "1") != 1 || cloud.got("SignName") != 1 {
		t.Errorf("%q", cloud.requests)
	}
}

func TestTwoMachinesCannotLoop(t *testing.T) {
	t.Parallel()
	w := newTexting(t)
	callOut(w.Box, w.cadres, 1)
	code := w.lastCode()
	for i := range 6 {
		w.reply(cadrePhone, fmt.Sprint("自动回复第", i, "条"))
	}
	for i := range 25 {
		w.reply(cadrePhone, fmt.Sprint(code, " ", 1+i%2))
	}
	if w.sms.got("未能自动识别") != 3 || w.sms.got("已记下") != 20 {
		t.Errorf("%q", w.sms.requests)
	}
}

func TestAContactIsCalledOutByText(t *testing.T) {
	t.Parallel()
	w := newTexting(t)
	id := callOut(w.Box, []string{w.addContact("测试联系人", contactPhone, domain.RoleVillageCadre, fixture.Village)}, 1)
	if w.sms.got(contactPhone, "张家进水", "请回电") != 1 || w.reply(contactPhone, w.lastCode()+"，2") != 1 {
		t.Fatalf("%q", w.sms.requests)
	}
	w.expectAnswers(map[string]string{id: "there"})
}

// beginAsRestored starts the box again in a new incarnation, as a restore does.
func (w *texting) beginAsRestored(t *testing.T) {
	w.Stop()
	id, err := identity.Load(filepath.Join(w.Dir, "identity"))
	must(t, err)
	var head envelope.Head
	must(t, journal.Range(nil, filepath.Join(w.Dir, "journal"), filepath.Join(w.Dir, "history"), id.Origin(),
		func(g envelope.Replayed) error { head = g.Head; return nil }))
	must(t, id.Rebirth(head))
	w.Start()
}

func TestAForgottenCodeMeansNothingElse(t *testing.T) {
	t.Parallel()
	gone, w := newTexting(t), newTexting(t) // two copies of one box
	gone.Advance(time.Minute)
	var lost []string
	for range 3 {
		callOut(gone.Box, gone.cadres, 1)
		lost = append(lost, gone.lastCode())
	}
	w.Advance(time.Minute)
	w.beginAsRestored(t)
	w.Advance(time.Minute)
	callOut(w.Box, w.cadres, 1)
	callOut(w.Box, w.cadres, 1) // No second code is free yet, and its text goes all the same.
	if w.sms.got("前面写上") != 1 || w.sms.got("紧急召集") != 2 {
		t.Fatalf("%q", w.sms.requests)
	}
	for _, code := range lost {
		w.reply(cadrePhone, code+" 1")
	}
	w.expectAnswers(nil)
}
