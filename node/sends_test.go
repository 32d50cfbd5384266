package node_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/backup"
	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

type object = map[string]any

// receiver is a platform or an SMS gateway. It refuses a body that contains 拒收.
type receiver struct {
	*httptest.Server
	down   atomic.Bool
	mu     sync.Mutex
	bodies []string
}

func newReceiver(t *testing.T) *receiver {
	r := new(receiver)
	r.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, in *http.Request) {
		body, err := io.ReadAll(in.Body)
		if err != nil || r.down.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.bodies = append(r.bodies, string(body)); strings.Contains(string(body), "拒收") {
			http.Error(w, "张三的事不归这里管", http.StatusUnprocessableEntity)
		}
	}))
	t.Cleanup(r.Close)
	return r
}

func (r *receiver) count(text string) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(slices.DeleteFunc(slices.Clone(r.bodies), func(body string) bool { return !strings.Contains(body, text) }))
}

func (r *receiver) await(t *testing.T, text string) {
	t.Helper()
	until(t, "nothing arrives with "+text, func() bool { return r.count(text) > 0 })
}

// invoke calls an operation about the record with the given id, if it is about one.
func (b *countyBox) invoke(t *testing.T, c service.Caller, operation, id string, in, out any) {
	t.Helper()
	if err := b.Box.Call(t.Context(), c, operation, map[string]string{"id": id}, in, out); err != nil {
		t.Fatalf("%s: %v %+v", operation, err, err)
	}
}

// connectPlatform connects a system that gets every reported event, by post or, without an address, by workbook.
func (b *countyBox) connectPlatform(t *testing.T, name, address string) string {
	t.Helper()
	org := b.Box.Organisation()
	admin := b.person(t, name+"admin", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: org})
	leader := b.person(t, name+"leader", domain.Grant{Role: domain.RoleLeader, Organisation: org})
	var made struct{ ID string }
	var list struct {
		Items []struct{ ID, Version string }
	}
	b.invoke(t, admin, "createSystem", "", object{"name": name, "may": []string{}, "pace": 600, "sends": "reported",
		"columns_out": []string{"编号=number", "标题=title", "工单=outer_number"},

		"kinds": []string{"event"}, "address": address, "until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly)}, &made)
	b.invoke(t, leader, "listSystems", "", nil, &list)
	for _, s := range list.Items {
		if s.ID == made.ID {
			b.invoke(t, leader, "approveSystem", s.ID, object{"agreed": true, "seen": s.Version}, nil)
		}
	}
	return made.ID
}

// register enters an event whose title is also its outer number, by which the tests know it at a platform.
func (b *countyBox) register(t *testing.T, title string) *domain.Record {
	t.Helper()
	r, err := b.Box.Create(t.Context(), b.duty, "event", "register", service.Input{Fields: object{
		"title": title, "external_number": title, "type": "01", "content": "x", "urgency": "normal",
		"village": b.Box.Organisation() + "001"}})
	if err != nil {
		t.Fatalf("%v %+v", err, err)
	}
	return r
}

type outboxState struct {
	Waiting, Held int
	Refused       []struct{ ID, Why string }
}

func (b *countyBox) outbox(t *testing.T, system string) (s outboxState) {
	t.Helper()
	b.invoke(t, b.duty, "getOutbox", system, nil, &s)
	return s
}

func (b *countyBox) heldSends(t *testing.T) string {
	t.Helper()
	w, err := b.Box.Workbench(t.Context(), b.duty)
	if err != nil {
		t.Fatal(err)
	}
	return w.HeldSends
}

// backUp makes a backup. The returned function stops the box and starts the backup in its place, with the line cut.
func (b *countyBox) backUp(t *testing.T) (restore func()) {
	t.Helper()
	sheet, err := b.Box.NewSheet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return b.backUpTo(t, sheet)
}

// backUpTo is backUp for a box whose sheet the test has.
func (b *countyBox) backUpTo(t *testing.T, sheet api.Sheet) (restore func()) {
	t.Helper()
	archive := filepath.Join(t.TempDir(), "box.fqb")
	if err := backup.Save(archive, func(w io.Writer) error { return node.Archive(t.Context(), b.Box.Box, "1", w) }); err != nil {
		t.Fatal(err)
	}
	return func() {
		t.Helper()
		b.stop(t)
		b.dir = filepath.Join(t.TempDir(), "box")
		t.Cleanup(func() { b.stop(t) }) // before the directory is removed
		if _, err := node.Restore(t.Context(), archive, strings.Join(sheet.Secret, ""), b.dir, nil); err != nil {
			t.Fatal(err)
		}
		b.line.set(true)
		b.start(t)
	}
}

// cadres sets up an SMS gateway, and hires one village cadre for each telephone number.
func (b *countyBox) cadres(t *testing.T, gateway *receiver, phones ...string) (ids []string) {
	t.Helper()
	org := b.Box.Organisation()
	admin := b.person(t, "gatewayadmin", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: org})
	b.invoke(t, admin, "putGateway", "", object{"sms": object{"address": gateway.URL}, "voice": object{}}, nil)
	for _, phone := range phones {
		account := fixture.Account("c"+phone, "村干部", domain.RoleVillageCadre, org+"001")
		account.Phone = phone
		ids = append(ids, fixture.Hire(t, b.Box, account).User.String())
	}
	return ids
}

func (b *countyBox) callOut(t *testing.T, people ...string) string {
	t.Helper()
	var made struct{ ID string }
	b.invoke(t, b.duty, "callOut", "", object{"title": "山洪", "reason": "flood", "people": people, "needed": 1, "minutes": 1}, &made)
	return made.ID
}

// tries counts the text messages that the box has recorded, failed ones too.
func (b *countyBox) tries(t *testing.T) int {
	t.Helper()
	var list struct{ Items json.RawMessage }
	b.invoke(t, b.duty, "listCallouts", "", nil, &list)
	return strings.Count(string(list.Items), `"way":"sms","at"`)
}

// runJobs runs jobs once, so that a test can say what they did not do.
func (b *countyBox) runJobs(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		succeed(t, b.Box.Ledger.Sync(t.Context()))
		succeed(t, b.Box.Ledger.Added.Jobs.RunNow(t.Context(), name))
	}
}

func TestRestoredBoxSendsNothingTwice(t *testing.T) {
	t.Parallel()
	b, platform := newCountyBox(t, townA), newReceiver(t)
	posted, byHand := b.connectPlatform(t, "posted", platform.URL), b.connectPlatform(t, "byhand", "")
	dispatched, givenUp := b.register(t, "已送出"), b.register(t, "拒收甲")
	b.register(t, "拒收乙")
	until(t, "the platform does not get all", func() bool { s := b.outbox(t, posted); return s.Waiting == 0 && len(s.Refused) == 2 })
	b.invoke(t, b.duty, "decideOutbox", posted, object{"do": "give_up", "matter": givenUp.ID.String()}, nil)
	b.invoke(t, b.duty, "getOutboxFile", byHand, nil, nil)
	b.invoke(t, b.duty, "decideOutbox", byHand, object{"do": "handed_in"}, nil)
	take(t, b, dispatched, "dispatch", service.Input{Inputs: object{"to": townA + "001"}})
	if _, err := b.Box.View(b.grid, dispatched.ID); err != nil {
		t.Fatal(err)
	}

	b.backUp(t)()
	if s := b.outbox(t, posted); s.Waiting != 0 || len(s.Refused) != 1 || !strings.Contains(s.Refused[0].Why, "张三") {
		t.Errorf("after the restore: %+v", s)
	}
	b.stop(t)
	succeed(t, os.Remove(filepath.Join(b.dir, "local.db")))
	b.start(t)
	if s := b.outbox(t, posted); s.Waiting != 0 || len(s.Refused) != 1 || strings.Contains(s.Refused[0].Why, "张三") {
		t.Errorf("from the journal alone: %+v", s)
	}
	if s, banner := b.outbox(t, byHand), b.heldSends(t); s.Waiting != 0 || banner != "" || platform.count("") != 3 {
		t.Errorf("by hand %+v, the banner says %q, %d posts", s, banner, platform.count(""))
	}
	if v, err := b.Box.View(b.duty, dispatched.ID); err != nil || v.Dispatch.ReadBy == "" || v.Dispatch.DeliveredAt == 0 {
		t.Errorf("the receipt: %+v, %v", v.Dispatch, err)
	}
}

func TestLoneBoxHoldsOlderSendsUntilAPersonResumes(t *testing.T) {
	t.Parallel()
	b, out := newCountyBox(t, townA), newReceiver(t)
	system, people := b.connectPlatform(t, "platform", out.URL), b.cadres(t, out, "13800000001", "13800000002", "13800000003")
	b.register(t, "早已送出")
	b.callOut(t, people[0], people[1])
	until(t, "nothing goes out", func() bool { return b.tries(t) == 1 && b.outbox(t, system).Waiting == 0 })
	out.down.Store(true)
	b.register(t, "旧事")
	restore := b.backUp(t)
	out.down.Store(false)
	until(t, "nothing goes out after the backup", func() bool {
		b.invoke(t, b.duty, "decideOutbox", system, object{"do": "again"}, nil)
		return out.count("旧事") == 1
	})
	restore()
	b.stop(t)
	b.clock.ahead.Add((2 * time.Minute).Milliseconds())
	b.start(t)

	succeed(t, second(takeRoute(t, b, "answerRestoreReview", `{"revoke":[]}`)))
	b.register(t, "新事")
	b.callOut(t, people[2])
	out.await(t, "新事")
	out.await(t, "13800000003")
	b.runJobs(t, "sends.gate", "callouts.advance", "callouts.send")
	if out.count("旧事") != 1 || out.count("13800000002") != 0 || b.outbox(t, system).Held != 1 {
		t.Fatalf("older work was not held: %+v", b.outbox(t, system))
	}
	if banner := b.heldSends(t); !strings.Contains(banner, "送往“platform”的 1 件、1 次紧急召集") {
		t.Errorf("the banner says %q", banner)
	}
	if w, err := b.Box.Workbench(t.Context(), b.grid); err != nil || w.HeldSends != "" {
		t.Errorf("a grid member sees %q, %v", w.HeldSends, err)
	}

	b.invoke(t, b.duty, "resumeSends", "", nil, nil)
	out.await(t, "13800000002")
	until(t, "the older matter does not go out", func() bool { return out.count("旧事") == 2 })
	if n := out.count("早已送出"); n != 1 {
		t.Errorf("what was sent before the backup went out %d times", n)
	}
	b.stop(t)
	b.start(t)
	if banner := b.heldSends(t); banner != "" {
		t.Errorf("after a restart the banner says %q", banner)
	}
}

// TestRestoredBoxHearsTheCountyBeforeItSends: after the backup, a call-out ended and a waiting matter went out.
// The restored box gives that backup's next number again, and has to correct it.
//
//test:long
func TestRestoredBoxHearsTheCountyBeforeItSends(t *testing.T) {
	t.Parallel()
	county, b, gateway, platform := newCountyBox(t, countyCode), newCountyBox(t, townA), newReceiver(t), newReceiver(t)
	system, people := b.connectPlatform(t, "platform", platform.URL), b.cadres(t, gateway, "13800000001", "13800000002")
	federate(t, county, b)
	until(t, "the level does not arrive", func() bool { return atNewestLevel(b) })
	platform.down.Store(true)
	b.register(t, "备份之前")
	callout := b.callOut(t, people...)
	until(t, "the first is not called", func() bool { return b.tries(t) == 1 })
	converge(t, time.Minute, county, b)
	restore := b.backUp(t)
	b.invoke(t, b.duty, "endCallout", callout, nil, nil)
	b.register(t, "备份之后")
	platform.down.Store(false)
	until(t, "the platform does not get both", func() bool {
		b.invoke(t, b.duty, "decideOutbox", system, object{"do": "again"}, nil)
		return b.outbox(t, system).Waiting == 0
	})
	converge(t, time.Minute, county, b)

	b.clock.ahead.Add((2 * time.Minute).Milliseconds())
	restore()
	if err := b.Box.Ledger.ID.SetExtra(map[string]string{"restored": ""}); err != nil { // Like an old disk image, it now skips no numbers.
		t.Fatal(err)
	}
	b.register(t, "恢复之后")
	platform.await(t, "恢复之后")
	b.runJobs(t, "callouts.advance", "callouts.send")
	if s, banner := b.outbox(t, system), b.heldSends(t); s.Held != 1 || !strings.Contains(banner, "1 次紧急召集") {
		t.Errorf("while the line is cut: %+v, %q", s, banner)
	}
	b.line.set(false)
	until(t, "the new number does not go out", func() bool { return platform.count("恢复之后") == 2 })
	converge(t, time.Minute, county, b)
	for _, box := range []*countyBox{county, b} {
		until(t, "a gate stays closed", func() bool { return !strings.Contains(box.Box.Ledger.ID.Extra(ledger.ExtraSendGate), "held_after") })
	}
	b.runJobs(t, "callouts.advance", "callouts.send")
	if s := b.outbox(t, system); s.Held != 0 || platform.count("备份之") != 2 || gateway.count("") != 1 {
		t.Errorf("%+v, %d older posts, %d messages", s, platform.count("备份之"), gateway.count(""))
	}
}

//test:long
func TestStandInSendsNothingTwice(t *testing.T) {
	t.Parallel()
	county, b, platform := newCountyBox(t, countyCode), newCountyBox(t, townA), newReceiver(t)
	system := b.connectPlatform(t, "platform", platform.URL)
	federate(t, county, b)
	code := printed(t, county)
	until(t, "the box is not ready", func() bool { return atNewestLevel(b) && b.Box.Custody.Escrowed() })
	b.register(t, "已送出")
	until(t, "it does not go out", func() bool { return b.outbox(t, system).Waiting == 0 })
	platform.down.Store(true)
	b.register(t, "没送出")
	converge(t, time.Minute, county, b)
	b.stop(t)
	platform.down.Store(false)

	county.failed = make(chan error, 1)
	if err := county.County().StandIn(t.Context(), townA, code); err != nil {
		t.Fatal(err)
	}
	county.again(t)
	county.duty = b.duty
	platform.await(t, "没送出")
	until(t, "something still waits", func() bool { return county.outbox(t, system).Waiting == 0 })
	if n := platform.count(""); n != 2 {
		t.Errorf("%d posts for two matters", n)
	}
}

// TestTaskCallsANeighboursVillage also has the neighbour's gateway fail more often than the three tries of earlier releases.
//
//test:long
func TestTaskCallsANeighboursVillage(t *testing.T) {
	t.Parallel()
	county, a, b, gateway := newCountyBox(t, countyCode), newCountyBox(t, townA), newCountyBox(t, townB), newReceiver(t)
	b.cadres(t, gateway, "13800000001")
	gateway.down.Store(true)
	federate(t, county, a, b)
	converge(t, time.Minute, county, a, b)
	_, err := a.Box.Create(t.Context(), a.duty, "incident", "", service.Input{Fields: object{"title": "枫源村进水", "plan": "flood",
		"level": "2", "village": townA + "001", "tasks/0/task": "派船", "tasks/0/units": []string{townB + "001"}}})
	if err != nil {
		t.Fatalf("%v %+v", err, err)
	}
	until(t, "the neighbour does not try four times", func() bool {
		b.clock.ahead.Add((30 * time.Second).Milliseconds())
		b.runJobs(t, "callouts.advance", "callouts.send")
		return b.tries(t) >= 4
	})
	gateway.down.Store(false)
	b.clock.ahead.Add((30 * time.Minute).Milliseconds())
	if b.runJobs(t, "callouts.send"); gateway.count("13800000001") != 1 {
		t.Errorf("%d messages", gateway.count(""))
	}
}
