package registers_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/feature/registers"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func enter(b *apptest.Box, who, kind string, fields map[string]any) error {
	_, err := b.Create(context.Background(), b.People[who], kind, "", matter.Input{Fields: fields})
	return err
}

// TestRegisters: an entry is found by its letters while somebody types, stands
// once, is read by all who work for the township, and asks to be looked at again.
func TestRegisters(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	shelter := func(name, room string) map[string]any {
		n := map[string]int64{"": 1, "200": 200}[room]
		return map[string]any{"title": name, "type": "hall", "room": n, "village": fixture.Village, "contact": "张钥匙", "phone": "13800001234"}
	}
	if err := enter(b, "duty", "shelter", shelter("枫源文化礼堂", "200")); err != nil {
		t.Fatal(err)
	}
	var wrong *errs.InputError
	if err := enter(b, "cadre", "shelter", shelter("枫源 文化礼堂", "")); !errors.As(err, &wrong) || wrong.Fields[0].Code != "twice" {
		t.Errorf("the same shelter stands twice: %v", err)
	}
	if err := enter(b, "grid", "shelter", shelter("别处", "")); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a grid member enters a shelter: %v", err)
	}
	for _, typed := range []string{"", "文化", "fywhlt", "fengyuan", "张钥匙", "枫源村"} {
		page, err := apptest.Read[registers.RegisterPage](b, "grid", "listRegisterEntries", map[string]string{"register": "shelter", "q": typed})
		if err != nil || page.Found != 1 || page.Items[0].Title != "枫源文化礼堂" || page.Items[0].Cells[4] != "13800001234" {
			t.Errorf("%q finds %+v, %v", typed, page, err)
		}
	}
	b.Advance(95 * 24 * time.Hour)
	list, err := apptest.Read[registers.RegisterList](b, "cadre", "listRegisters", nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range list.Items {
		if r.ID == "shelter" && (r.Entries != 1 || r.Due != 1 || !r.MayAdd) {
			t.Errorf("%+v", r)
		}
	}
	if unread := len(b.Ledger.Policy.Load().Registers()) - len(list.Items); unread != 2 { // typical cases and the groups of notices
		t.Errorf("a cadre does not read %d registers", unread)
	}
	b.Verify()
}

// TestChosenFromARegister: what a matter chose stands in it by name, whatever the
// entry becomes; words that name no entry are words.
func TestChosenFromARegister(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	site := func(name, place string) string {
		t.Helper()
		id, err := b.Create(t.Context(), b.People["duty"], "site", "", matter.Input{Fields: map[string]any{
			"title": name, "type": "enterprise", "phone": "13800001234", "village": place, "contact": "周厂长"}})
		if err != nil {
			t.Fatal(err)
		}
		return id.ID.String()
	}
	far, near := site("泰兴针织厂", fixture.Fengqiao), site("泰顺针织厂", fixture.Village)
	list, err := apptest.Read[registers.RegisterChoices](b, "grid", "listRegisterChoices",
		map[string]string{"from": "site", "q": "ts", "fits": "org:" + fixture.Village})
	if err != nil || list.Found != 1 || list.Items[0].ID != near || list.Items[0].Reason == "" || list.Items[0].Values["contact"] != "周厂长" {
		t.Fatalf("%+v, %v", list, err)
	}
	list, err = apptest.Read[registers.RegisterChoices](b, "grid", "listRegisterChoices",
		map[string]string{"from": "site,nothing", "fits": "org:" + fixture.Village})
	if err != nil || list.Found != 2 || list.Items[0].ID != near {
		t.Errorf("what fits does not stand first: %+v, %v", list, err)
	}

	found := func(fields map[string]any) (*domain.Record, error) {
		fields["title"], fields["type"], fields["grade"], fields["village"] = "通道堆物", "fire", "general", fixture.Village
		return b.Create(t.Context(), b.People["duty"], "hazard", "found", matter.Input{Fields: fields})
	}
	r, err := found(map[string]any{"unit": "别的名称", "unit/id": near})
	if err != nil {
		t.Fatal(err)
	}
	unit := func() (string, any) {
		t.Helper()
		view, err := b.View(b.People["duty"], r.ID)
		if err != nil {
			t.Fatal(err)
		}
		name, _ := view.Fields["unit"].V.(string)
		return name, view.Fields["unit/id"].V
	}
	if name, id := unit(); name != "泰顺针织厂" || id != near {
		t.Errorf("chosen: %q %v", name, id)
	}
	entry, _ := envelope.ParseRecordID(near)
	at, err := b.Ledger.Record(entry)
	if err != nil {
		t.Fatal(err)
	}
	at = b.Take("duty", at, "amend", matter.Input{Fields: map[string]any{"title": "泰顺服饰"}})
	b.Take("duty", at, "close", matter.Input{})
	if name, id := unit(); name != "泰顺针织厂" || id != near {
		t.Errorf("after the entry was renamed and closed: %q %v", name, id)
	}
	for who, want := range map[string]int{"duty": 1, "mediator": 0} {
		list, err := apptest.Read[registers.UseList](b, who, "listRegisterUses", map[string]string{"entry": near})
		if err != nil || len(list.Items) != want || want > 0 && list.Items[0].ID != r.ID.String() {
			t.Errorf("%s finds its uses: %+v, %v", who, list, err)
		}
	}
	var wrong *errs.InputError
	for _, id := range []string{near, "x", r.ID.String(), b.People["duty"].User.String()} {
		if _, err := found(map[string]any{"unit/id": id}); !errors.As(err, &wrong) || wrong.Fields[0].Code != "unknown_entry" {
			t.Errorf("an entry %s that is closed or none: %v", id, err)
		}
	}
	r = b.Take("duty", r, "amend", matter.Input{Fields: map[string]any{"unit": "路边摊"}, Inputs: map[string]any{"reason": "typo"}})
	if name, id := unit(); name != "路边摊" || id != nil {
		t.Errorf("words after an entry: %q %v", name, id)
	}
	r = b.Take("duty", r, "amend", matter.Input{Fields: map[string]any{"unit/id": far}, Inputs: map[string]any{"reason": "typo"}})
	if name, id := unit(); name != "泰兴针织厂" || id != far {
		t.Errorf("an entry after words: %q %v", name, id)
	}
	r = b.Take("duty", r, "amend", matter.Input{Fields: map[string]any{"unit": ""}, Inputs: map[string]any{"reason": "typo"}})
	if name, id := unit(); name != "" || id != nil {
		t.Errorf("cleared: %q %v", name, id)
	}
	b.Verify()
}

// BenchmarkRegisterChoices: 10,000 entries, and somebody who types.
func BenchmarkRegisterChoices(b *testing.B) {
	box := apptest.New(b)
	const entries = 10_000
	for i := range entries {
		fields := map[string]any{"title": fmt.Sprintf("镇东第%d厂", i), "type": "enterprise", "phone": "13800001234", "village": fixture.Village}
		if err := enter(box, "duty", "site", fields); err != nil {
			b.Fatal(err)
		}
	}
	for b.Loop() {
		list, err := apptest.Read[registers.RegisterChoices](box, "grid", "listRegisterChoices",
			map[string]string{"from": "site", "q": "zdd77", "fits": "org:" + fixture.Village})
		if err != nil || list.Found == 0 {
			b.Fatal(list, err)
		}
	}
}

// TestDueEntries: an entry is looked at again by the village where it stands, else
// by who had it in hand last, else by the desk; one press moves the date on.
func TestDueEntries(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	add := func(who, kind, title, place string, more map[string]any) {
		t.Helper()
		fields := map[string]any{"title": title, "village": place, "phone": "13800001234"}
		maps.Copy(fields, more)
		if err := enter(b, who, kind, fields); err != nil {
			t.Fatal(err)
		}
	}
	add("duty", "shelter", "枫源文化礼堂", fixture.Village, map[string]any{"type": "hall", "room": int64(200)})
	add("duty", "force", "镇防汛仓库", fixture.Fengqiao, map[string]any{"type": "store"})
	add("station", "expert", "陈律师", fixture.Fengqiao, map[string]any{"type": "lawyer", "ground": "contract"})
	due := func(who string) (titles []string, first registers.DueEntry) {
		t.Helper()
		list, err := apptest.Read[registers.DueEntries](b, who, "listDueEntries", nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range list.Items {
			titles = append(titles, e.Title)
		}
		if len(list.Items) > 0 {
			first = list.Items[0]
		}
		return titles, first
	}
	expect := func(days int, want map[string]string) {
		t.Helper()
		for who, titles := range want {
			if got, _ := due(who); strings.Join(got, " ") != titles {
				t.Errorf("after %d days %s is to look at %q, not %q", days, who, got, titles)
			}
		}
	}
	day := 24 * time.Hour
	expect(0, map[string]string{"duty": "", "cadre": "", "station": ""})
	b.Advance(31 * day)
	expect(31, map[string]string{"duty": "镇防汛仓库", "cadre": "", "leader": ""})
	_, store := due("duty")
	id, err := envelope.ParseRecordID(store.ID)
	if err != nil {
		t.Fatal(err)
	}
	r, err := b.Ledger.Record(id)
	if err != nil {
		t.Fatal(err)
	}
	b.Take("duty", r, store.Step, matter.Input{})
	expect(31, map[string]string{"duty": ""})
	b.Advance(64 * day)
	expect(95, map[string]string{"duty": "镇防汛仓库", "cadre": "枫源文化礼堂", "grid": "", "leader": ""})
	b.Advance(31 * day)
	expect(126, map[string]string{"duty": "镇防汛仓库 枫源文化礼堂", "cadre": "枫源文化礼堂"}) // which the village forgot
	b.Advance(64 * day)
	expect(190, map[string]string{"station": "陈律师", "grid": ""})
	b.Verify()
}

// TestTermsAndAdmissions: the end of a term is looked at like an entry, though no
// press says that it is right; what a station wants of grids waits for the desk, is
// read by grid members once admitted, and ends by itself.
func TestTermsAndAdmissions(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	add := func(who, kind string, fields map[string]any) {
		t.Helper()
		if err := enter(b, who, kind, fields); err != nil {
			t.Fatal(err)
		}
	}
	due := func(who string) (out []string) {
		t.Helper()
		list, err := apptest.Read[registers.DueEntries](b, who, "listDueEntries", nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range list.Items {
			out = append(out, e.Title+":"+e.Step+":"+e.Ends)
		}
		return out
	}
	add("duty", "expert", map[string]any{"title": "陈律师", "type": "lawyer", "ground": "contract", "phone": "13800001234",
		"until": "2026-03-20"})
	add("station", "grid_work", map[string]any{"title": "抄水表", "unit": fixture.Station, "reason": "人手不足", "times": int64(1),
		"minutes": int64(60), "until": "2026-04-30"})
	if got := due("duty"); !slices.Equal(got, []string{"抄水表::"}) {
		t.Errorf("the desk is to decide %q", got)
	}
	page, err := apptest.Read[registers.RegisterPage](b, "grid", "listRegisterEntries", map[string]string{"register": "grid_work"})
	if err != nil || page.Found != 1 {
		t.Fatalf("%+v, %v", page, err)
	}
	id, _ := envelope.ParseRecordID(page.Items[0].ID)
	r, err := b.Ledger.Record(id)
	if err != nil {
		t.Fatal(err)
	}
	b.Advance(time.Hour)
	b.Take("leader", r, "admit", matter.Input{})
	b.Advance(20 * 24 * time.Hour)
	if got := due("duty"); !slices.Equal(got, []string{"陈律师::聘期届满"}) {
		t.Errorf("the desk is to look at %q", got)
	}
	b.Advance(40 * 24 * time.Hour)
	if err := b.Matters.IssueDueCards(t.Context()); err != nil {
		t.Fatal(err)
	}
	if r, err = b.Ledger.Record(id); err != nil || r.State != "closed" {
		t.Errorf("what was admitted until April is %s in May, %v", r.State, err)
	}
}

// TestProposals: a case is proposed to the mediator who knows such disputes and has
// least in hand, an event to the unit that answers for it.
func TestProposals(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	duty := func(kind string, fields map[string]any) {
		t.Helper()
		if err := enter(b, "duty", kind, fields); err != nil {
			t.Fatal(err)
		}
	}
	station := fixture.Station
	duty("duty_item", map[string]any{"title": "噪音扰民", "types": []any{"01"}, "words": "噪音、广场舞", "lead": station})
	duty("duty_item", map[string]any{"title": "消防隐患", "types": []any{"01"}, "words": "消防", "lead": fixture.Fengqiao})
	for who, account := range map[string]string{"张调解": "mediator", "李调解": "cadre"} {
		duty("mediator", map[string]any{"title": who, "committee": fixture.Fengqiao, "disputes": []any{"02"}, "phone": "13800001234",
			"account": b.People[account].User.String(), "ground": "consent"})
	}
	proposed := func(who string, r *domain.Record, asks string) []registers.Proposal {
		t.Helper()
		query := map[string]string{"record": r.ID.String(), "asks": asks}
		list, err := apptest.Read[registers.ProposalList](b, who, "listProposals", query)
		if err != nil {
			t.Fatal(err)
		}
		return list.Items
	}
	create := func(kind, step string, fields map[string]any) *domain.Record {
		t.Helper()
		r, err := b.Create(t.Context(), b.People["duty"], kind, step, matter.Input{Fields: fields})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	noise := create("event", "register", map[string]any{"title": "广场舞太吵", "type": "01", "source": "phone", "village": fixture.Village})
	got := proposed("duty", noise, "urgency,to")
	if len(got) != 2 || got[0].Values["to"] != station || got[1].Values["to"] != fixture.Village ||
		!strings.Contains(got[0].Reason, "广场舞") {
		t.Errorf("%+v", got)
	}
	if got := proposed("duty", noise, "note"); len(got) != 0 {
		t.Errorf("a step that asks for nobody: %+v", got)
	}
	water := map[string]any{"title": "屋檐滴水", "type": "0201", "source": "application", "committee": fixture.Fengqiao,
		"village":  fixture.Village,
		"assigned": []any{b.People["mediator"].User.String()}}
	dispute := create("mediation", "", water)
	if got := proposed("mediator", dispute, "assigned"); len(got) != 2 || got[0].Title != "李调解" {
		t.Errorf("%+v", got)
	}
	duty("committee", map[string]any{"title": "邻里调委会", "type": "town", "office": fixture.Fengqiao, "disputes": []any{"02"},
		"villages": []any{fixture.Village},
		"contact":  "王主任", "phone": "13800001235"})
	if got := proposed("mediator", dispute, "committee"); len(got) != 1 || got[0].Values["committee"] != fixture.Fengqiao {
		t.Errorf("%+v", got)
	}
	b.Verify()
}

func TestAGridChangesHands(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Hire("next", domain.RoleGridMember, fixture.Village)
	team := b.MustCreate("cadre", "grid_team", "", map[string]any{"title": "一网格", "grid": fixture.Village, "account": b.UserID("grid"),
		"phone": "13800001234", "words": "后山、桥头", "ground": "office", "team/0/name": "王医生"})
	r := b.MustCreate("duty", "event", "register", map[string]any{"title": "桥头路灯不亮", "type": "01"})
	proposed := apptest.Call[registers.ProposalList](b, "duty", "listProposals", "asks=to&record="+r.ID.String(), nil).Items
	if len(proposed) != 1 {
		t.Fatalf("%+v", proposed)
	}
	b.Take("duty", r, "dispatch", matter.Input{Inputs: proposed[0].Values, Fields: map[string]any{"assigned": []any{b.UserID("grid")}}})
	to := func(who string) matter.Input {
		return matter.Input{Fields: map[string]any{"account": b.UserID(who), "phone": "13800001235"}}
	}
	if _, err := b.Step(t.Context(), b.People["cadre"], team.ID, "hand_over", "", to("station")); !fixture.RefusedAs(err, "account: no_role") {
		t.Errorf("handed to somebody who cannot see its matters: %v", err)
	}
	b.Take("cadre", team, "hand_over", to("next"))
	if r = b.Take("next", b.MustRecord(r.ID), "sign", matter.Input{}); !slices.Equal(r.List("assigned"), []string{b.UserID("next")}) {
		t.Errorf("it is with %v", r.List("assigned"))
	}
	b.Verify()
}

// TestAVolunteerFromConsentToErasure: entered twice and merged, with the hours of both;
// erased, and named nowhere any more.
func TestAVolunteerFromConsentToErasure(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	club := b.MustCreate("duty", "association", "", map[string]any{"title": "救援队", "type": "rescue", "phone": "13800001234"})
	err := enter(b, "duty", "volunteer", map[string]any{"title": "赵小满", "phone": "13800001230"})
	if !fixture.RefusedAs(err, "agreed_on: value_missing") {
		t.Errorf("listed without having agreed: %v", err)
	}
	var twice, activities []*domain.Record
	for i := range int64(2) {
		twice = append(twice, b.MustCreate("duty", "volunteer", "", map[string]any{"title": "赵小满", "phone": fmt.Sprint(13800001230 + i),
			"agreed_on": "2026-01-05", "association/id": club.ID.String()}))
		activities = append(activities, b.MustCreate("duty", "volunteering", "", map[string]any{"title": fmt.Sprint("巡河", i), "hours": 2 + i,
			"held_on": "2026-02-01", "association/id": club.ID.String(), "helpers/0/name/id": twice[i].ID.String()}))
	}
	b.Take("duty", twice[1], "merge_into", matter.Input{Inputs: map[string]any{"record": twice[0].ID.String(),
		"reason": b.FirstCode("merge_reason")}})
	for _, entry := range []*domain.Record{club, twice[0]} {
		if uses := apptest.Call[registers.UseList](b, "duty", "listRegisterUses", "entry="+entry.ID.String(), nil); uses.Hours != 5 {
			t.Errorf("%+v", uses)
		}
	}
	if offered := apptest.Call[registers.RegisterChoices](b, "duty", "listRegisterChoices", "from=force&q=zxm", nil); offered.Found != 1 {
		t.Errorf("a response is offered %+v", offered)
	}
	named := func() (exported, indexed bool) {
		text, err := b.System.Search.SearchText(policy.Caller{}, b.MustRecord(activities[0].ID))
		if err != nil {
			t.Fatal(err)
		}
		return strings.Contains(string(b.ExportCSV("volunteering")), "赵小满"), strings.Contains(fmt.Sprint(text), "救援队")
	}
	if exported, indexed := named(); !exported || !indexed {
		t.Errorf("before erasing: exported %v, indexed %v", exported, indexed)
	}
	b.EraseNow(b.Take("duty", b.MustRecord(club.ID), "close", matter.Input{}))
	b.EraseNow(b.Take("duty", b.MustRecord(twice[0].ID), "close", matter.Input{}))
	if err := b.Matters.DestroyErased(t.Context()); err != nil {
		t.Fatal(err)
	}
	if exported, indexed := named(); exported || indexed {
		t.Errorf("after erasing: exported %v, indexed %v", exported, indexed)
	}
	for _, r := range activities {
		if view, err := b.View(b.People["duty"], r.ID); err != nil || view.Fields["helpers/0/name"].V != "（已销毁）" {
			t.Errorf("%+v %v", view.Fields, err)
		}
	}
	b.Verify()
}

func entries(b *apptest.Box, register, show string) []registers.RegisterEntry {
	b.T.Helper()
	page, err := apptest.Read[registers.RegisterPage](b, "duty", "listRegisterEntries", map[string]string{"register": register, "show": show})
	if err != nil {
		b.T.Fatal(err)
	}
	return page.Items
}

// TestEnteredTwice: what came to stand twice past the guard is offered once, and stands
// before the desk until it is merged.
func TestEnteredTwice(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	enter := func() *domain.Record {
		b.Advance(time.Minute)
		r, err := b.Create(t.Context(), b.People["duty"], "force", "", matter.Input{Fields: map[string]any{
			"title": "镇防汛仓库", "type": "store", "phone": "13800001234", "village": fixture.Fengqiao}})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	first := b.Take("duty", enter(), "close", matter.Input{})
	entries(b, "force", "")
	second := enter()
	b.Take("duty", first, "reopen", matter.Input{})
	if due := entries(b, "force", "due"); len(due) != 1 || due[0].ID != second.ID.String() || due[0].Twin != first.ID.String() {
		t.Errorf("to be merged: %+v", due)
	}
	offered, err := apptest.Read[registers.RegisterChoices](b, "grid", "listRegisterChoices", map[string]string{"from": "force"})
	if err != nil || len(offered.Items) != 1 || offered.Items[0].ID != first.ID.String() {
		t.Errorf("offered: %+v, %v", offered, err)
	}
	b.Advance(time.Minute)
	b.Take("duty", second, "merge_into", matter.Input{Inputs: map[string]any{"record": first.ID.String(), "reason": "same_matter"}})
	if all := entries(b, "force", ""); len(all) != 1 || all[0].Twin != "" {
		t.Errorf("after the merge: %+v", all)
	}
}
