package node_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/system/upkeep"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// keyed is a township with the people who give keys.
type keyed struct {
	*countyBox
	t             *testing.T
	admin, leader service.Caller
}

type systemKey struct{ ID, Key string }

func newKeyed(t *testing.T) keyed {
	b := newCountyBox(t, townA)
	return keyed{b, t, b.person(t, "admin", domain.Grant{Role: domain.RoleSystemAdmin, Organisation: townA}),
		b.person(t, "leader", domain.Grant{Role: domain.RoleLeader, Organisation: townA})}
}

func readerSettings(name string) object {
	return object{"name": name, "may": []string{"calendars", "tickets", "open311"}, "source": "hotline", "pace": 6000,
		"sends": "reported", "kinds": []string{"event"}, "until": time.Now().AddDate(0, 1, 0).Format(time.DateOnly)}
}

// connect gives an approved key that brings tickets and reads.
func (k keyed) connect(name string) (made systemKey) {
	k.t.Helper()
	var list struct {
		Items []struct{ ID, Version string }
	}
	k.invoke(k.t, k.admin, "createSystem", "", readerSettings(name), &made)
	k.invoke(k.t, k.leader, "listSystems", "", nil, &list)
	for _, s := range list.Items {
		if s.ID == made.ID {
			k.invoke(k.t, k.leader, "approveSystem", s.ID, object{"agreed": true, "seen": s.Version}, nil)
		}
	}
	return made
}

func (k keyed) use(s systemKey, operation string, in, out any) error {
	return k.Box.Call(k.t.Context(), service.Caller{}, operation, map[string]string{"credential": s.Key}, in, out)
}

// wantRead expects a refusal by its code, or none for "".
func (k keyed) wantRead(s systemKey, refusal string) {
	k.t.Helper()
	for _, operation := range []string{"fetchOutbox", "fetchDutyCalendar", "fetchMediationCalendar"} {
		if err := k.use(s, operation, nil, nil); refusal == "" && err != nil || refusal != "" && !fixture.RefusedAs(err, refusal) {
			k.t.Errorf("%s gives %v, want %q", operation, err, refusal)
		}
	}
}

type open311Request struct {
	noRequest
	key string
}

func (r open311Request) Credential() string { return r.key }
func (open311Request) Param(name string) string {
	return map[string]string{"resource": "requests.json"}[name]
}

func (k keyed) open311Status(s systemKey) int {
	k.t.Helper()
	routes := k.Box.Routes()
	r := routes[slices.IndexFunc(routes, func(r route.Route) bool { return r.ID == "getOpen311" })]
	answer, err := r.Take(&route.Call{Context: k.t.Context(), Request: open311Request{key: s.Key}}, func(into any) error {
		*into.(**http.Request) = httptest.NewRequest(http.MethodGet, "/", nil)
		return nil
	})
	succeed(k.t, err)
	return max(answer.(route.File).Status, http.StatusOK)
}

func (k keyed) display(name string) (id, token string) {
	k.t.Helper()
	d, err := k.Box.Features.Wall.CreateDisplay(k.admin, api.DisplayInput{Name: name})
	succeed(k.t, err)
	return d.ID, strings.TrimPrefix(d.URL, "/wall?token=")
}

func (k keyed) shows(token string) bool { return k.Box.Features.Wall.AdmitsDisplay(token, "10.0.0.8") }

func (k keyed) signsIn(code string) bool {
	_, err := k.Box.System.People.BreakGlass(k.t.Context(), code, "值班员", service.Origin{Address: "10.0.0.8"})
	return err == nil
}

func (k keyed) newSheet() api.Sheet {
	k.t.Helper()
	sheet, err := k.Box.NewSheet(k.t.Context())
	succeed(k.t, err)
	return sheet
}

func (k keyed) review() (r upkeep.RestoreReview) {
	k.t.Helper()
	k.invoke(k.t, k.admin, "getRestoreReview", "", nil, &r)
	return r
}

func (k keyed) answer(revoke ...string) error {
	return k.Box.Call(k.t.Context(), k.admin, "answerRestoreReview", nil, object{"revoke": revoke}, nil)
}

func (k keyed) restart() {
	k.stop(k.t)
	k.start(k.t)
}

func TestLoneBoxAsksWhichAccessStillHolds(t *testing.T) {
	t.Parallel()
	k, platform := newKeyed(t), newReceiver(t)
	kept, revoked, posted := k.connect("保留"), k.connect("吊销"), k.connectPlatform(t, "platform", platform.URL)
	_, hall := k.display("大厅")
	removedID, removed := k.display("拆除")
	sheet := k.newSheet()
	k.backUpTo(t, sheet)()
	k.line.set(false)

	later := k.register(t, "恢复之后")
	k.invoke(t, k.duty, "resumeSends", "", nil, nil) // The desk cannot answer for the administrator.
	k.restart()
	k.runJobs(t, "restore.confirm", "outbox.send")
	k.wantRead(kept, "key_unconfirmed")
	if status := k.open311Status(kept); status != http.StatusServiceUnavailable {
		t.Errorf("Open311 answers %d", status)
	}
	if err := k.Box.Call(t.Context(), k.duty, "getOutboxFile", map[string]string{"id": posted}, nil, nil); !fixture.RefusedAs(err,
		"key_unconfirmed") {
		t.Errorf("the workbook: %v", err)
	}
	var batch struct{ New int }
	ticket := []byte(`{"tickets":[{"工单编号":"RX1","标题":"路灯不亮","内容":"村口的路灯不亮"}]}`)
	if err := k.use(kept, "bringTickets", ticket, &batch); err != nil || batch.New != 1 {
		t.Errorf("a ticket: %+v, %v", batch, err)
	}
	if !k.shows(hall) || !k.signsIn(sheet.Codes[0]) {
		t.Error("a wall or an emergency code waits for the answer")
	}
	k.wantRead(k.connect("新接入"), "")
	if line := healthLine(k.countyBox, "systems"); !strings.Contains(line.Text, "保留: Nothing is handed out") {
		t.Errorf("health says %+v", line)
	}

	if err := k.answer(revoked.ID, "mistyped"); !fixture.RefusedAs(err, "revoke: unknown") {
		t.Errorf("a wrong id: %v", err)
	}
	k.wantRead(revoked, "key_unconfirmed")
	if s := k.outbox(t, posted); s.Waiting == 0 || platform.count("") != 0 {
		t.Errorf("before the answer: %+v, %d posts", s, platform.count(""))
	}
	succeed(t, k.answer(revoked.ID, removedID, "break-glass"))
	platform.await(t, "恢复之后")
	k.restart()
	k.wantRead(kept, "")
	k.wantRead(revoked, "key_revoked")
	var waiting json.RawMessage
	if err := k.use(kept, "fetchOutbox", nil, &waiting); err != nil || !strings.Contains(string(waiting), later.Number) {
		t.Errorf("what waited: %s, %v", waiting, err)
	}
	if !k.shows(hall) || k.shows(removed) || k.signsIn(sheet.Codes[1]) || k.open311Status(kept) != http.StatusOK {
		t.Error("the answer is not in force")
	}
	asked := slices.ContainsFunc(k.review().Revived, func(r upkeep.RevivedAccess) bool { return len(r.IDs) > 0 })
	if err := k.answer(kept.ID); asked || !fixture.RefusedAs(err, "revoke: answered") {
		t.Errorf("asked again: %v, %v", asked, err)
	}

	k.backUp(t)() // This archive carries the answer, which says nothing of the next restore.
	k.wantRead(kept, "key_unconfirmed")
	k.invoke(t, k.admin, "finishRestoreReview", "", nil, nil)
	k.wantRead(kept, "")
}

func TestKeysThatAreNewerThanTheBackup(t *testing.T) {
	t.Parallel()
	k := newKeyed(t)
	old := k.connect("热线")
	renew := func() (made systemKey) {
		k.invoke(t, k.admin, "renewSystemKey", old.ID, nil, &made)
		return made
	}
	restore := k.backUp(t)
	replaced, later := renew(), k.connect("后来接入")
	restore()
	k.wantRead(replaced, "key_unconfirmed")
	k.wantRead(later, "key_unconfirmed")

	k.wantRead(renew(), "")
	k.wantRead(replaced, "bad_key")
	if slices.ContainsFunc(k.review().Revived, func(r upkeep.RevivedAccess) bool { return slices.Contains(r.IDs, old.ID) }) {
		t.Error("the administrator is asked about a key that was given just now")
	}
	k.invoke(t, k.admin, "finishRestoreReview", "", nil, nil)
	k.wantRead(later, "bad_key")
	until(t, "a backup follows the review", func() bool { return k.Box.System.Upkeep.NewestNightly() != 0 })
}

func TestTrialCopyHandsNothingToKeysOfItsBackup(t *testing.T) {
	t.Parallel()
	k := newKeyed(t)
	s := k.connect("平台")
	archive, key := archiveOf(t, k.countyBox)
	k.countyBox = comeBack(t, node.RestoreTrial, k.countyBox, archive, key)
	k.wantRead(s, "trial_copy")
	k.wantRead(k.connect("练习"), "")
}

//test:long
func TestWhatTheCountyKnowsStaysRevoked(t *testing.T) {
	t.Parallel()
	county, k := newCountyBox(t, countyCode), newKeyed(t)
	kept, revoked, renewed := k.connect("保留"), k.connect("吊销"), k.connect("换发")
	removedID, removed := k.display("拆除")
	federate(t, county, k.countyBox)
	until(t, "the level does not arrive", func() bool { return atNewestLevel(k.countyBox) })
	old := k.newSheet()
	converge(t, time.Minute, county, k.countyBox)
	restore := k.backUpTo(t, old)
	var next systemKey
	k.invoke(t, k.admin, "revokeSystemKey", revoked.ID, nil, nil)
	k.invoke(t, k.admin, "renewSystemKey", renewed.ID, nil, &next)
	succeed(t, k.Box.Features.Wall.DeleteDisplay(k.admin, removedID))
	k.newSheet()
	newest := k.newSheet()
	converge(t, time.Minute, county, k.countyBox)

	restore()
	k.runJobs(t, "restore.confirm")
	k.wantRead(revoked, "key_unconfirmed")
	if !k.signsIn(old.Codes[0]) { // This stores the other old codes once more.
		t.Error("no emergency code works while the line is cut")
	}
	k.line.set(false)
	until(t, "the box does not catch up", func() bool {
		for _, s := range []systemKey{revoked, renewed} {
			if k.use(s, "fetchDutyCalendar", nil, nil) == nil {
				t.Fatal("an ended key reads while the box catches up")
			}
		}
		return k.review().CaughtUp
	})
	k.wantRead(kept, "")
	k.wantRead(next, "")
	k.wantRead(revoked, "key_revoked")
	k.wantRead(renewed, "bad_key")
	converge(t, time.Minute, county, k.countyBox)
	k.runJobs(t, "wall.displays", "sheet.follow")
	if k.shows(removed) || k.signsIn(old.Codes[1]) || !k.signsIn(newest.Codes[0]) {
		t.Error("a display or a code has come back")
	}
	if k.Box.System.Upkeep.Recipient() != newest.Recipient || k.review().OldSheet {
		t.Error("backups are sealed to a sheet that was replaced")
	}
}

// TestAnswerBehindACutLineOutlastsTheCatchUp: the steps of the answer lose against those that the box had forgotten.
//
//test:long
func TestAnswerBehindACutLineOutlastsTheCatchUp(t *testing.T) {
	t.Parallel()
	county, k := newCountyBox(t, countyCode), newKeyed(t)
	kept, revoked := k.connect("保留"), k.connect("吊销")
	federate(t, county, k.countyBox)
	until(t, "the level does not arrive", func() bool { return atNewestLevel(k.countyBox) })
	sheet := k.newSheet()
	converge(t, time.Minute, county, k.countyBox)
	restore := k.backUpTo(t, sheet)
	k.invoke(t, k.admin, "changeSystem", revoked.ID, readerSettings("改名"), nil)
	if !k.signsIn(sheet.Codes[0]) {
		t.Fatal("the code does not work")
	}
	converge(t, time.Minute, county, k.countyBox)

	restore()
	succeed(t, k.answer(revoked.ID, "break-glass"))
	k.wantRead(kept, "")
	k.line.set(false)
	until(t, "the box does not catch up", func() bool { return k.review().CaughtUp })
	converge(t, time.Minute, county, k.countyBox)
	k.wantRead(revoked, "key_revoked")
	if k.signsIn(sheet.Codes[1]) {
		t.Error("a revoked code works again")
	}
}

// TestCountyJoinedAfterTheRestoreConfirmsNothing: it never heard of what the box revoked while it was alone.
//
//test:long
func TestCountyJoinedAfterTheRestoreConfirmsNothing(t *testing.T) {
	t.Parallel()
	county, k := newCountyBox(t, countyCode), newKeyed(t)
	s := k.connect("平台")
	k.backUp(t)()
	k.line.set(false)
	federate(t, county, k.countyBox)
	converge(t, time.Minute, county, k.countyBox)
	k.runJobs(t, "restore.confirm")
	k.wantRead(s, "key_unconfirmed")
}
