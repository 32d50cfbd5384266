package callout_test

import (
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/callout"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func textsAt(m *mock) (g callout.Gateway) {
	g.SMS.Provider = &callout.GatewayProvider{Preset: "get", Address: m.url + "/send?to={to}&text={text}", Success: "OK"}
	return g
}

func sendUnit(b *apptest.Box, unit string, fields object) *domain.Record {
	fields["title"], fields["type"], fields["village"] = "张家的墙倒了", "01", fixture.Village
	return b.Take("duty", b.MustCreate("duty", "event", "register", fields), "dispatch", matter.Input{Inputs: object{"to": unit}})
}

func TestTheUnitThatMustGoGetsOneText(t *testing.T) {
	t.Parallel()
	sms := newMock(t, "OK")
	b, _ := township(t, textsAt(sms), 1)
	b.Time.Add(14 * time.Hour)
	sendUnit(b, fixture.Village, object{})
	r := sendUnit(b, fixture.Village, object{"urgency": "emergency"})
	b.RunUntilIdle()
	b.Stop()
	b.Start()
	if b.Advance(time.Minute); sms.got("13900000000") != 1 || sms.got("13900000000", r.Number, "枫源村") != 1 || sms.got("张家") != 0 {
		t.Fatalf("%q", sms.requests)
	}

	b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
	b.Take("security", b.MustRecord(b.People["station"].User), "disable", matter.Input{Note: "已调离"})
	office := b.MustRecord(b.Ledger.Policy.Load().ByCode[fixture.Station].Record)
	b.Take("admin", office, "amend", matter.Input{Fields: object{"phone": "13700000000"}})
	sendUnit(b, fixture.Station, object{"urgency": "emergency", "restricted": "minor"})
	if b.Advance(time.Minute); sms.got("13700000000", "特急") != 1 || sms.got("13700000000", "枫源村") != 0 {
		t.Fatalf("%q", sms.requests)
	}
}

func TestRedCardsShareOneTextInWorkingHours(t *testing.T) {
	t.Parallel()
	sms := newMock(t, "OK")
	b, _ := township(t, callout.Gateway{}, 1)
	const fourWeeks = 28 * 24 * time.Hour
	old := sendUnit(b, fixture.Village, object{})
	b.Advance(fourWeeks)
	b.Advance(3 * 24 * time.Hour)
	apptest.Call[callout.Gateway](b, "admin", "putGateway", "", textsAt(sms))
	if b.Advance(time.Hour); b.MustRecord(old.ID).HighestCard() != "red" || sms.got("红牌") != 0 {
		t.Fatalf("an old card: %q", sms.requests)
	}
	sendUnit(b, fixture.Village, object{})
	r := sendUnit(b, fixture.Village, object{})
	if b.Advance(2*fourWeeks + 12*time.Hour); b.MustRecord(r.ID).HighestCard() != "red" || sms.got("红牌") != 0 {
		t.Fatalf("at night: %q", sms.requests)
	}
	b.Advance(11 * time.Hour)
	if b.Advance(2 * time.Hour); sms.got("13900000000") != 1 || sms.got("13900000000", "2件事项被亮红牌") != 1 || sms.got("张家") != 0 {
		t.Fatalf("in the morning: %q", sms.requests)
	}
}
