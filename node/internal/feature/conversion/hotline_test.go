package conversion_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/outbox"
	"github.com/fengqiao/fengqiao/node/internal/feature/systems"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const shortPayment = "征地补偿款少发了两万元，要求补发"

// hotline is a township with a 12345 system that fetches its answers.
type hotline struct {
	*apptest.Box
	key systems.SystemKey
}

func withHotline(t *testing.T, run func(t *testing.T, h hotline, level uint16)) {
	t.Parallel()
	for _, level := range []uint16{3, 4} {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) {
			spec := fixture.Township()
			spec.Level = level
			b := apptest.NewFrom(t, time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local), spec)
			b.Hire("petition", domain.RolePetitionOfficer, fixture.Fengqiao)
			b.People["admin"], b.People["hotline"] = b.Admin(domain.RoleSystemAdmin), policy.Caller{}
			key := apptest.Call[systems.SystemKey](b, "admin", "createSystem", "", integration.SystemSettings{Name: "12345",
				Source: "hotline",
				May:    []string{integration.Tickets}, Until: "2027-01-01", Pace: 12000, Sends: integration.SendsAnswers})
			seen := apptest.Call[systems.SystemList](b, "leader", "listSystems", "", nil).Items[0].Version
			apptest.Call[any](b, "leader", "approveSystem", "id="+key.ID, systems.SystemApproval{Agreed: true, Seen: seen})
			run(t, hotline{b, key}, level)
			b.Verify()
		})
	}
}

func (h hotline) ticket(number string) *domain.Record {
	table := "工单编号,诉求内容,联系电话,办理期限\n" + number + "," + shortPayment + "," + callerPhone + ",2026-03-03 08:00"
	apptest.Call[any](h.Box, "duty", "uploadTickets", "name=today.csv&id="+h.key.ID, []byte(table))
	system := integration.System{Tenant: fixture.Fengqiao, SystemSettings: integration.SystemSettings{Source: "hotline"}}
	return h.MustRecord(system.TicketID(number))
}

// expectAnswer fetches and confirms what waits, and compares its state and result.
func (h hotline) expectAnswer(want string) {
	h.T.Helper()
	h.Advance(time.Minute)
	got, key := "", "credential="+h.key.Key
	for _, item := range apptest.Call[outbox.OutboxItems](h.Box, "hotline", "fetchOutbox", key, nil).Items {
		got += item.Row["办理状态"] + " " + item.Row["办理结果"]
		taken := outbox.OutboxReceipts{Receipts: []outbox.OutboxReceipt{{Receipt: item.Receipt}}}
		apptest.Call[any](h.Box, "hotline", "confirmOutbox", key, taken)
	}
	if got != want {
		h.T.Fatalf("the hotline gets %q, want %q", got, want)
	}
}

// rowByKey returns the row with a key, or a zero one.
func rowByKey(b *apptest.Box, who, key string) view.InboxRow {
	b.T.Helper()
	b.Advance(time.Second)
	for _, group := range apptest.Call[inbox.Inbox](b, who, "getInbox", "", nil).Groups {
		if at := slices.IndexFunc(group.Rows, func(row view.InboxRow) bool { return row.Key == key }); at >= 0 {
			return group.Rows[at]
		}
	}
	return view.InboxRow{}
}

func TestAcceptanceAnswersTheHotline(t *testing.T) {
	withHotline(t, func(t *testing.T, h hotline, level uint16) {
		ticket, petition := convert(h.Box, "duty", h.ticket("SX-1"), "to_petition")
		expectRows := func(desk string, hurries bool) {
			t.Helper()
			got, clock := rowByKey(h.Box, "duty", ticket.ID.String()).Progress,
				rowByKey(h.Box, "petition", petition.ID.String()).Record.Clock
			if got != desk || (clock.DueAt == ticket.Int("external_due")) != hurries {
				t.Errorf("the desk reads %q, and the officer has the deadline %+v", got, clock)
			}
		}
		petition = h.Take("petition", petition, "register", matter.Input{Fields: map[string]any{"legal_route": "petition"}})
		h.expectAnswer("")
		expectRows("已转办，工单还没答复", true)
		h.Take("petition", petition, "accept", matter.Input{Fields: map[string]any{"accepted_on": "2026-03-02"}})
		expectRows("阶段性答复还没送出", false)
		h.expectAnswer("办理中 已作为信访事项受理，正在办理，办结后另行答复。")
		expectRows("", false)
		if h.expectAnswer(""); level == 4 && h.MustRecord(ticket.ID).ClockRunning("outer") {
			t.Error("the hotline's deadline runs on")
		}
		h.reply(petition, "差额已补发。")
		h.expectAnswer("已办结 差额已补发。")
	})
}

func TestTheDeskAnswersBeforeAcceptance(t *testing.T) {
	withHotline(t, func(t *testing.T, h hotline, _ uint16) {
		ticket, _ := convert(h.Box, "duty", h.ticket("SX-1"), "to_mediation")
		h.Take("duty", ticket, "answer_interim", matter.Input{})
		h.expectAnswer("办理中 已转为调解案件，办结后另行答复。")
		if _, err := h.Step(t.Context(), h.People["duty"], ticket.ID, "answer_interim", "",
			matter.Input{}); !errors.Is(err, errs.ErrState) {
			t.Errorf("a second answer gives %v", err)
		}
	})
}

func TestASplitTicketsAnswerNamesEveryUnit(t *testing.T) {
	withHotline(t, func(t *testing.T, h hotline, _ uint16) {
		ticket := h.Take("duty", h.ticket("SX-1"), "accept", matter.Input{})
		h.Take("duty", ticket, "split", matter.Input{Inputs: values{"content": "路灯不亮", "to": fixture.Station}})
		part := h.MustRecord(records.Parts(h.MustRecord(ticket.ID))[0])
		part = h.Take("station", part, "sign", matter.Input{})
		done := matter.Input{Fields: values{"result": "已办好"}}
		h.Take("duty", h.Take("station", part, "resolve", done), "verify", matter.Input{})
		h.Take("duty", h.Take("duty", h.MustRecord(ticket.ID), "start", matter.Input{}), "resolve", done)
		h.Advance(time.Minute)
		items := apptest.Call[outbox.OutboxItems](h.Box, "hotline", "fetchOutbox", "credential="+h.key.Key, nil).Items
		if len(items) != 1 || items[0].Row["办理状态"] != "已办结" || !strings.Contains(items[0].Row["承办单位"], "、司法所") {
			t.Errorf("the hotline gets %+v", items)
		}
	})
}

func TestATypedTicketWaitsForTheDesksOwnAnswer(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	due := time.Date(2026, 3, 3, 8, 0, 0, 0, records.Local).UnixMilli()
	ticket, dispute := convert(b, "duty", call(b, map[string]any{"source": "hotline", "external_due": due}), "to_mediation")
	b.Take("mediator", dispute, "accept", matter.Input{Fields: map[string]any{"parties/0/consent": "given", "parties/1/consent": "given",
		"violence_check": "none", "assigned": []any{b.UserID("mediator")}}})
	expect := func(want int64) {
		t.Helper()
		desk, own := rowByKey(b, "duty", ticket.ID.String()), rowByKey(b, "mediator", dispute.ID.String())
		if sourceDue(desk) != want || sourceDue(own) != want {
			t.Errorf("the desk has the deadline %d and the mediator %d, want %d", sourceDue(desk), sourceDue(own), want)
		}
	}
	expect(due)
	b.Take("duty", ticket, "answer_interim", matter.Input{})
	expect(0)
}

// sourceDue returns the source's deadline that a row shows, or 0.
func sourceDue(row view.InboxRow) int64 {
	if row.Record != nil && row.Record.Clock != nil && row.Record.Clock.ID == records.ClockSource {
		return row.Record.Clock.DueAt
	}
	return 0
}

func (h hotline) reply(petition *domain.Record, words string) {
	h.Take("petition", h.MustRecord(petition.ID), "reply",
		matter.Input{Fields: map[string]any{"decision": "partly", "reply": words, "basis": "补偿方案", "replied_on": "2026-03-02"}})
}

func visit() map[string]any {
	return map[string]any{"title": "补偿款少发", "content": shortPayment, "channel": "visit", "class": "claim", "legal_route": "petition",
		"petitioners/0/name": "赵建国", "petitioners/0/phone": callerPhone}
}

func TestThePetitionOfficerLearnsOfATwinWithoutReadingIt(t *testing.T) {
	withHotline(t, func(t *testing.T, h hotline, _ uint16) {
		ticket := h.ticket("SX-1")
		call(h.Box, nil)
		call(h.Box, map[string]any{"title": "补偿款少发", "content": shortPayment, "restricted": "minor"})
		call(h.Box, map[string]any{"title": "补偿款少发", "content": shortPayment, "reporter_phone": "13905850999"})
		found, err := h.Similar(t.Context(), h.People["petition"], "petition", visit(), "")
		if err != nil || len(found.Duplicates) != 1 || found.Duplicates[0].Row.Number != ticket.Number || len(found.People) > 0 ||
			strings.Contains(fmt.Sprint(found.Duplicates), "补偿") {
			t.Errorf("%+v %v", found, err)
		}
		if found, err = h.Similar(t.Context(), h.People["station"], "petition", visit(), ""); err != nil || len(found.Duplicates) > 0 {
			t.Errorf("a unit finds %+v %v", found.Duplicates, err)
		}
	})
}

func TestATwinGetsTheAnswerInForce(t *testing.T) {
	withHotline(t, func(t *testing.T, h hotline, _ uint16) {
		petition := h.MustCreate("petition", "petition", "", visit())
		take := func(step string, fields map[string]any) {
			h.Take("petition", h.MustRecord(petition.ID), step, matter.Input{Fields: fields})
		}
		join := func(number string) *domain.Record {
			return h.Take("duty", h.ticket(number), "join_other", matter.Input{Inputs: map[string]any{"record": petition.ID.String()}})
		}
		expectResult := func(twin *domain.Record, words string) {
			t.Helper()
			expectState(h.Box, twin, "closed")
			expectValues(h.Box, twin, map[string]any{"result": "已作为信访事项办理并答复。" + words})
		}
		take("register", nil)
		take("accept", map[string]any{"accepted_on": "2026-03-02"})
		h.reply(petition, "已足额发放。")
		early := join("SX-1")
		expectResult(early, "已足额发放。")
		h.Take("petition", h.MustRecord(petition.ID), "handle_again",
			matter.Input{Note: "事实不清", Inputs: map[string]any{"reason": "incomplete"}})
		expectState(h.Box, early, "referred")
		h.reply(petition, "补发一半。")
		expectResult(early, "补发一半。")
		take("serve", map[string]any{"served_on": "2026-03-02"})
		take("request_review", nil)
		take("review", map[string]any{"review_organ": "诸暨市人民政府", "review_decision": "support", "review_text": "全额补发。"})
		expectResult(early, "全额补发。")
		expectResult(join("SX-2"), "全额补发。")
		h.expectAnswer("") // The words were written for the petitioner, so the desk reads them first.
	})
}
