package succession_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/feature/succession"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (b twoVillages) moveRolesByHand() {
	for id, account := range b.Ledger.Policy.Load().Accounts {
		if len(account.Grants) > 0 && account.Grants[0].Organisation == oldVillage {
			grants := policy.GrantTexts([]domain.Grant{{Role: account.Grants[0].Role, Organisation: newVillage}})
			b.Take("security", b.MustRecord(id), "grant", matter.Input{Fields: map[string]any{domain.FieldGrants: grants}})
		}
	}
}

func (b twoVillages) page(r *domain.Record) api.Record {
	b.T.Helper()
	page, err := b.View(b.People["duty"], r.ID)
	if err != nil {
		b.T.Fatal(err)
	}
	return page
}

func (b twoVillages) expectWords(in any, words string, want bool) {
	b.T.Helper()
	if text, err := json.Marshal(in); err != nil || strings.Contains(string(text), words) != want {
		b.T.Errorf("%q is there: %v, in %.1500s (%v)", words, !want, text, err)
	}
}

func (b twoVillages) answer(who, operation string) any {
	b.T.Helper()
	b.RunUntilIdle()
	got, err := apptest.Read[any](b.Box, who, operation, nil)
	if err != nil {
		b.T.Fatal(err)
	}
	return got
}

func TestMergerStopsNobodyAtAFire(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		fire := b.Take("duty", b.NewEmergency(), "accept", matter.Input{})
		fire = b.Take("duty", fire, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
		b.Take("station", fire, "sign", matter.Input{})
		preview := apptest.Call[succession.Succession](b.Box, "system", "previewSuccession", "from="+fixture.Station+"&to="+newStation, nil)
		b.expectWords(preview.Notes, "还有特急事项", true)
		b.expectWords(preview.Notes, "市场监管所近 30 天没有人登录", true)
		for _, who := range []string{"system", "security"} {
			b.Advance(time.Minute)
			b.expectWords(b.merge(who, fixture.Station, newStation).Holdings, "照常办理", who == "system")
			officer := b.People["station"]
			officer.Grants = b.Ledger.Policy.Load().Accounts[officer.User].Grants
			b.People["station"] = officer
			b.expectWords(b.answer("station", "getInbox"), "不用再办", false)
			b.expectWords(b.answer("duty", "getInbox"), "需电话联系", false)
			b.expectRow("station", fire.ID.String(), true)
			b.Take("station", b.MustRecord(fire.ID), "feedback", matter.Input{Note: "正在赶去"})
			b.expectWords(b.page(fire).Underway, "司法所 09:00 签收", true)
			b.expectWords(b.page(fire).UnitName, "市场监管所", who == "security")
		}
		b.expectWords(b.page(fire).Timeline, "closure", false)
		b.Take("station", b.MustRecord(fire.ID), "arrive", matter.Input{})
		b.expectWords(b.page(fire).Underway, "市场监管所 09:02 到场", true)

		b.Advance(time.Minute)
		b.Take("duty", b.MustRecord(fire.ID), "dispatch", matter.Input{Inputs: map[string]any{"to": newVillage}, Note: "就近处置"})
		b.expectWords(b.answer("station", "getInbox"), "不用再办", true)
	})
}

func TestWorkFollowsRolesThatMoveByHand(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		event := b.dispatched(map[string]any{})
		project := b.MustCreate("duty", "project", "plan", map[string]any{"title": "视频会议", "type": "centre", "content": "各村接通"})
		b.Take("duty", project, "begin", matter.Input{Inputs: map[string]any{"to": oldVillage},
			Fields: map[string]any{"milestones/0/name": "布线", "milestones/0/due_on": "2026-05-01", "next_on": "2026-05-01"}})
		b.expectWords(b.merge("system", oldVillage, newVillage).Notes, "▲", false)
		for _, operation := range []string{"getOverview", "getLeaderPage"} {
			b.expectWords(b.answer("leader", operation), "（已并入杜黄村）", true)
		}
		b.moveRolesByHand()
		b.Advance(time.Minute)
		for _, r := range []*domain.Record{event, project} {
			if page := b.page(r); page.HolderName != "杜黄村" || page.UnitName != "杜黄村" {
				t.Errorf("the %s is shown at %s and %s", page.Kind, page.HolderName, page.UnitName)
			}
			b.expectRow("heir", r.ID.String(), true)
		}
		if event = b.MustRecord(event.ID); event.Holder != newVillage {
			t.Errorf("the event stays at %s", event.Holder)
		}
		b.Take("heir", event, "return", matter.Input{Inputs: map[string]any{"reason": "other"}, Note: "村里办不了"})
		if b.Advance(time.Minute); b.MustRecord(event.ID).Holder != fixture.Fengqiao {
			t.Error("what the successor returns does not reach the desk")
		}
	})
}

func TestCasesMoveWithTheirMediators(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		early := b.NewDispute("宅基地纠纷")
		b.merge("system", fixture.Committee, newCommittee)
		late := b.NewDispute("用水纠纷")
		for _, want := range []string{fixture.Committee, newCommittee} {
			b.Advance(time.Minute)
			for _, r := range []*domain.Record{early, late} {
				if got := b.MustRecord(r.ID).Text("committee"); got != want {
					t.Errorf("a case is at %s, want %s", got, want)
				}
			}
			b.merge("security", fixture.Committee, "")
		}
	})
}

// mergeWithRoles hands the village over, and signs its people in again.
func (b twoVillages) mergeWithRoles() {
	b.merge("system", oldVillage, newVillage)
	b.merge("security", oldVillage, "")
	b.Advance(time.Minute)
	cadre := b.People["cadre"]
	cadre.Grants = b.Ledger.Policy.Load().Accounts[cadre.User].Grants
	b.People["cadre"] = cadre
}

func (b twoVillages) warn(unit string) *domain.Record {
	r := b.MustCreate("duty", "notice", "draft", map[string]any{"title": "山区大风提示", "class": "warning", "content": "请检查棚架。"})
	return b.Take("duty", r, "issue", matter.Input{Inputs: map[string]any{"units": []any{unit}}})
}

func TestMergerTakesNoLiveNoticeAway(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		early, read := b.warn(oldVillage), b.warn(oldVillage)
		b.Take("walker", read, "receipt", matter.Input{})
		event := b.MustCreate("duty", "event", "register", map[string]any{"title": "树倒了", "type": "01"})
		b.Take("duty", event, "copy", matter.Input{Inputs: map[string]any{"targets": []any{oldVillage}}})
		b.mergeWithRoles()
		late := b.warn(oldVillage)
		b.Advance(time.Minute)
		b.expectRow("cadre", event.ID.String(), true)
		b.expectRow("walker", read.ID.String(), false)
		for _, who := range []string{"walker", "cadre"} {
			for _, r := range []*domain.Record{early, late} {
				b.expectRow(who, r.ID.String(), true)
				b.Take(who, b.MustRecord(r.ID), "receipt", matter.Input{})
				b.expectRow(who, r.ID.String(), false)
				b.Take(who, b.MustRecord(r.ID), "answer", matter.Input{Note: "已检查"})
			}
		}
		if b.unit(oldGrid).Text("parent") != newVillage {
			t.Error("the grid has not moved")
		}
	})
}

func TestMergerTakesNoEvacuationListAway(t *testing.T) {
	withTwoVillages(t, func(t *testing.T, b twoVillages) {
		response := b.MustCreate("duty", "incident", "",
			map[string]any{"title": "溪水上涨", "plan": "flood", "level": "4", "village": newVillage, "content": "三户被困。"})
		evacuate := func(title, village string) {
			zone := b.MustCreate("duty", "danger_zone", "add", map[string]any{"title": title, "village": village, "households": "1号 楼某某，3"})
			in := map[string]any{"record": response.ID.String(), "zones": []string{zone.ID.String()}}
			apptest.Call[any](b.Box, "duty", "beginEvacuation", "", in)
		}
		evacuate("溪边", oldVillage)
		b.mergeWithRoles()
		evacuate("山脚", newVillage)
		for _, who := range []string{"walker", "cadre"} {
			for _, zone := range []string{"溪边", "山脚"} {
				b.expectWords(b.answer(who, "listOwnEvacuations"), zone, true)
			}
		}
	})
}
