package protection_test

import (
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const (
	caller, number = "夏侯明远", "13477770001"
	story          = "路灯坏了三盏，夜里看不见路"
	cards          = "骆书记把我们的一卡通都收去放在他抽屉里"
	wording        = "请核查补贴发放情况"
)

// township adds people with real names and posts to the usual ones.
func township(t *testing.T) *apptest.Box {
	t.Helper()
	b := apptest.New(t)
	for _, who := range [][5]string{
		{"secretary", "骆建国", "党支部书记", domain.RoleVillageCadre, fixture.Village},
		{"mayor", "孟雅琴", "镇长", domain.RoleLeader, fixture.Fengqiao},
		{"petition", "汤月华", "信访专员", domain.RolePetitionOfficer, fixture.Fengqiao},
	} {
		account := fixture.Account(who[0], who[1], who[3], who[4])
		account.Post = who[2]
		b.People[who[0]] = fixture.Hire(t, b.Staff.Box, account)
	}
	return b
}

func putOnShift(b *apptest.Box, who string) {
	now := b.Time.Millis()
	b.MustCreate("duty", "shift", "plan", map[string]any{"date": "2026-03-02", "slot": "night", "start": now - 1000, "end": now + 3600_000,
		"leader": b.UserID("leader"), "assigned": []any{b.UserID(who)}})
}

func report(words string) map[string]any {
	return map[string]any{"title": words, "content": words, "type": "01", "village": fixture.Village,
		"reporter_name": caller, "reporter_phone": number}
}

func call(b *apptest.Box, words string) *domain.Record {
	return b.MustCreate("duty", "event", "register", report(words))
}

func to(unit string) matter.Input {
	return matter.Input{Inputs: map[string]any{"to": unit}, Wording: wording}
}

func withContact(in matter.Input) matter.Input {
	in.Contact = true
	return in
}

// reads returns all that somebody gets of a matter, also by revealing what is masked. It is empty if they do not see it.
func reads(b *apptest.Box, who string, r *domain.Record) string {
	b.T.Helper()
	c := b.Views.CallerOf(b.Ledger.Policy.Load().Accounts[b.People[who].User])
	_, page, err := b.Views.For(c).Conversation(r.ID)
	if errors.Is(err, errs.ErrNotFound) {
		return ""
	}
	fixture.Must(b.T, err)
	all := []any{page}
	for _, path := range []string{"reporter_name", "reporter_phone", "petitioners/0/name", "petitioners/0/phone"} {
		if shown, err := b.Views.Reveal(c, r.ID, path, "contact", ""); err == nil {
			all = append(all, shown.Value)
		}
	}
	text, err := json.Marshal(all)
	fixture.Must(b.T, err)
	return string(text)
}

// expect checks which of the story, the wording, the name and the number somebody gets. A masked form counts.
func expect(b *apptest.Box, who string, r *domain.Record, want string) {
	b.T.Helper()
	read, got := reads(b, who, r), []string{}
	for _, part := range [][]string{{"story", story, "一卡通"}, {"wording", wording}, {"name", caller, "夏**"}, {"number", number, "****0001"}} {
		if slices.ContainsFunc(part[1:], func(words string) bool { return strings.Contains(read, words) }) {
			got = append(got, part[0])
		}
	}
	if read == "" {
		got = []string{"not found"}
	}
	if strings.Join(got, " ") != want {
		b.T.Errorf("%s gets %q, want %q", who, got, want)
	}
}

func TestOnlyTheCentreKnowsWhoCalled(t *testing.T) {
	b := township(t)
	r := call(b, story)
	expect(b, "duty", r, "story name number")
	expect(b, "mayor", r, "story")
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	expect(b, "secretary", r, "")
	r = b.Take("duty", r, matter.StepReword, matter.Input{Wording: wording})
	expect(b, "secretary", r, "wording")
	putOnShift(b, "station")
	expect(b, "station", r, "story wording number") // They fetched it to ring back.
}

func TestTheContactIsForOneUnitWhileItHasTheMatter(t *testing.T) {
	b := township(t)
	r := b.Take("duty", call(b, story), "dispatch", withContact(to(fixture.Village)))
	expect(b, "secretary", r, "wording name number")
	r = b.Take("duty", r, "dispatch", to(fixture.Station))
	expect(b, "secretary", r, "wording")
	expect(b, "station", r, "wording")
	r = b.Take("duty", r, "release_reporter", matter.Input{})
	expect(b, "station", r, "wording name number")
	r = b.Take("station", r, "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
	expect(b, "station", r, "wording")
}

func TestAnUndoneDispatchLeavesNothing(t *testing.T) {
	b := township(t)
	r := b.Take("duty", call(b, story), "dispatch", withContact(to(fixture.Village)))
	err := b.Matters.Undo(t.Context(), b.People["duty"], r.ID, lookup.Version(r))
	fixture.Must(t, err)
	expect(b, "secretary", r, "not found")
}

func TestWhoeverIsMentionedWorksFromTheWording(t *testing.T) {
	b := township(t)
	putOnShift(b, "secretary")
	r := call(b, cards)
	expect(b, "secretary", r, "not found")
	_, err := b.Matters.Step(t.Context(), b.People["duty"], r.ID, "dispatch", "", withContact(to(fixture.Village)))
	if !fixture.RefusedAs(err, "mentioned") {
		t.Errorf("the tick for a mentioned unit: %v", err)
	}
	r = b.Take("duty", r, "dispatch", to(fixture.Village))
	expect(b, "secretary", r, "wording")
	_, err = b.Matters.Step(t.Context(), b.People["secretary"], r.ID, "lift_mention", "", matter.Input{})
	if !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("he lifts his own mention: %v", err)
	}
	r = b.Take("duty", r, "lift_mention", matter.Input{})
	expect(b, "secretary", r, "story wording number")
	r = b.Take("duty", r, "restore_mention", matter.Input{})
	expect(b, "secretary", r, "wording")
	r = b.Take("duty", r, "lift_mention", matter.Input{})
	expect(b, "secretary", r, "story wording number")

	b.Time.Add(time.Minute)
	r = b.Take("duty", r, "amend",
		matter.Input{Fields: map[string]any{"content": cards + "，骆建国还骂人"}, Inputs: map[string]any{"reason": "supplement"}})
	expect(b, "secretary", r, "wording")
}

func TestWhatCountsAsAMention(t *testing.T) {
	b := township(t)
	for words, mentions := range map[string]bool{
		"骆建国把地占了": true, "駱 建國把地占了": true, "老骆把地占了": true, "阿骆把地占了": true, "骆主任把地占了": true, "建国把地占了": true,
		"书记把地占了": true, "枫源村支书把地占了": true, "村干部把地占了": true, "村里一把手把地占了": true,
		"建国路的灯坏了": false, "周建国家的狗咬人": false, "枫源村的灯坏了": false, "孟镇长把地占了": false, "党委书记来过": false,
	} {
		if got := b.Views.Protection.AccessOf(b.People["secretary"], call(b, words)).Mentioned; got != mentions {
			t.Errorf("%s: mentioned = %v", words, got)
		}
	}
}

func TestAMentionedLeaderSeesNothingAndAnotherStandsInForTheCentre(t *testing.T) {
	b := township(t)
	r, err := b.TakeIn(b.Ledger.SystemCaller(fixture.Fengqiao), report("孟镇长和值班员都说一卡通的事不归他们管"))
	fixture.Must(t, err)
	expect(b, "mayor", r, "not found")
	expect(b, "duty", r, "not found")
	expect(b, "leader", r, "story name number")

	r, err = b.TakeIn(b.Ledger.SystemCaller(fixture.Fengqiao), report("镇领导和值班员都说一卡通的事不归他们管"))
	fixture.Must(t, err)
	expect(b, "leader", r, "not found")
	expect(b, "duty", r, "story name number") // No county could read it instead.
}

func TestAColleagueIsNamedExceptToWhomTheyMention(t *testing.T) {
	b := township(t)
	r := b.MustCreate("grid", "event", "report", map[string]any{"title": cards, "type": "01", "village": fixture.Village})
	expect(b, "cadre", r, "story")
	expect(b, "secretary", r, "not found")
	r = b.Take("duty", b.Take("duty", r, "accept", matter.Input{}), "dispatch", to(fixture.Village))
	expect(b, "secretary", r, "wording")
	for who, named := range map[string]bool{"cadre": true, "secretary": false} {
		if read := reads(b, who, r); strings.Contains(read, "测试grid") != named || !named && strings.Contains(read, b.UserID("grid")) {
			t.Errorf("%s reads %s", who, read)
		}
	}
	expect(b, "grid", r, "story wording")
}

func TestAPetitionIsKnownToThoseWhoHandleIt(t *testing.T) {
	b := township(t)
	r := b.MustCreate("petition", "petition", "receive", map[string]any{"title": "路灯", "channel": "visit", "class": "claim", "content": story,
		"respondent": "孟镇长", "petitioners/0/name": caller, "petitioners/0/phone": number})
	expect(b, "mayor", r, "not found")
	expect(b, "leader", r, "story")
	r = b.Take("petition", r, "register", matter.Input{})
	r = b.Take("petition", r, "transfer", matter.Input{Inputs: map[string]any{"to": fixture.Station}})
	expect(b, "station", r, "story name number")
	r = b.Take("leader", r, "take_charge", matter.Input{Fields: map[string]any{"responsible": []any{b.UserID("leader")}}})
	expect(b, "leader", r, "story name number")
}

func TestAnAccusingResultStaysWhole(t *testing.T) {
	const result = "已到现场。村民说骆建国贪污电缆款。电线有裸露，修好前千万不要合闸。"
	b := township(t)
	r := b.Take("duty", call(b, story), "dispatch", to(fixture.Village))
	r = b.Take("grid", r, "resolve", matter.Input{Fields: map[string]any{"result": result}, Note: "骆建国也到了现场"})
	for who, whole := range map[string]bool{"duty": true, "grid": true, "cadre": true, "secretary": false} {
		read := reads(b, who, r)
		if strings.Contains(read, result) != whole || !whole && strings.Contains(read, "合闸") || !strings.Contains(read, "骆建国也到了现场") {
			t.Errorf("%s reads %s", who, read)
		}
	}
}

// If the box replaced the reporter's name in a unit's own notes, the unit could try out names.
func TestAUnitCannotTryOutNames(t *testing.T) {
	b := township(t)
	r := b.Take("duty", call(b, story), "dispatch", to(fixture.Village))
	b.Take("duty", r, "note", matter.Input{Note: "已回电" + caller + "说明"})
	b.Take("cadre", r, "note", matter.Input{Note: "张三、" + caller + "、李四"})
	if read := reads(b, "secretary", r); !strings.Contains(read, "已回电反映人说明") || !strings.Contains(read, "张三、"+caller+"、李四") {
		t.Error(read)
	}
}

func TestACryRingsForWhoeverIsOnShift(t *testing.T) {
	b := township(t)
	putOnShift(b, "secretary")
	fields := report("骆建国把一卡通扣了，我不想活了，已经喝了农药")
	fields["place"] = "后山水库"
	r, err := b.TakeIn(b.Ledger.SystemCaller(fixture.Fengqiao), fields)
	fixture.Must(t, err)
	alarms, err := b.Views.Alarms(b.Views.CallerOf(b.Ledger.Policy.Load().Accounts[b.People["secretary"].User]))
	fixture.Must(t, err)
	if !slices.ContainsFunc(alarms.Items, func(a api.Alarm) bool {
		return strings.Contains(a.PlaceName, "后山水库") && strings.Contains(a.Matter, "不想活") && !strings.Contains(a.Matter, "一卡通")
	}) {
		t.Errorf("he hears %+v", alarms.Items)
	}
	expect(b, "secretary", r, "not found")

	r = b.Take("duty", r, "accept", matter.Input{})
	r = b.Take("duty", r, "dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Village}})
	expect(b, "cadre", r, "number")
	expect(b, "secretary", r, "")
	for _, who := range []string{"cadre", "secretary"} {
		if read := reads(b, who, r); !strings.Contains(read, "后山水库") || !strings.Contains(read, "不想活") {
			t.Errorf("%s reads %s", who, read)
		}
	}
}

func TestUnitsKeepTheContactsOfOpenMattersAtTheUpgrade(t *testing.T) {
	b := township(t)
	bare := matter.Input{Inputs: map[string]any{"to": fixture.Village}}
	open, about, waiting := b.Take("duty", call(b, story), "dispatch", bare), b.Take("duty", call(b, cards), "dispatch", bare), call(b, story)
	b.Time.Add(time.Minute)
	b.Stop()
	local, err := store.OpenLocal(filepath.Join(b.Dir, "local.db")) // Release 0.5 left no such row.
	fixture.Must(t, err)
	fixture.Must(t, errors.Join(local.Delete("protection", []byte("upgraded_at")), local.Close()))
	b.Reopen()
	expect(b, "secretary", open, "story name number")
	expect(b, "secretary", about, "")
	waiting = b.Take("duty", waiting, "dispatch", bare)
	b.Time.Add(time.Minute)
	b.Stop()
	b.Reopen()
	expect(b, "secretary", waiting, "")
	open = b.Take("secretary", open, "resolve", matter.Input{Fields: map[string]any{"result": "已修好"}})
	expect(b, "secretary", open, "")
}

func TestACorrectionDoesNotShutOutTheClerkWhoMadeIt(t *testing.T) {
	b := township(t)
	r, err := b.TakeIn(b.Ledger.SystemCaller(fixture.Fengqiao), report(story))
	fixture.Must(t, err)
	r = b.Take("duty", r, "amend",
		matter.Input{Fields: map[string]any{"content": story + "，值班员已回电"}, Inputs: map[string]any{"reason": "supplement"}})
	expect(b, "duty", r, "story name number")
}

func TestALeaderKnowsTheReporterOfARestrictedMatterThatTheDeskNoLongerReads(t *testing.T) {
	b := township(t)
	b.Hire("night", domain.RoleDutyOfficer, fixture.Fengqiao)
	fields := report(story + "，测试night不管")
	fields["restricted"] = "minor"
	r := b.MustCreate("duty", "event", "register", fields)
	expect(b, "mayor", r, "story")
	r = b.Take("duty", r, "dispatch", to(fixture.Station))
	expect(b, "mayor", r, "story wording name number")
	expect(b, "night", r, "not found")
}

func TestSomebodyMentionedSendsHelpAndDecidesNothingElse(t *testing.T) {
	b := township(t)
	putOnShift(b, "secretary")
	emergency := func(words string) *domain.Record {
		fields := report(words)
		fields["urgency"], fields["place"] = "emergency", "桥头"
		return b.MustCreate("duty", "event", "register", fields)
	}
	expect(b, "secretary", emergency("骆书记带人堵在门口打人"), "not found")

	r := emergency("老骆带人堵在门口打人")
	onShift := b.Views.CallerOf(b.Ledger.Policy.Load().Accounts[b.People["secretary"].User])
	take := func(step string, in matter.Input) error {
		_, err := b.Matters.Step(t.Context(), onShift, r.ID, step, "", in)
		return err
	}
	fixture.Must(t, take("dispatch", matter.Input{Inputs: map[string]any{"to": fixture.Station}}))
	b.Take("station", b.MustRecord(r.ID), "feedback", matter.Input{Note: "证人是隔壁的钱水根"})
	for step, in := range map[string]matter.Input{"take_back": {Note: "不用去"}, "dispatch": {Inputs: map[string]any{"to": fixture.Village}},
		"resolve": {Fields: map[string]any{"result": "没事"}}} {
		if err := take(step, in); !errors.Is(err, errs.ErrForbidden) {
			t.Errorf("%s: %v", step, err)
		}
	}
	if read := reads(b, "secretary", r); strings.Contains(read, "钱水根") || strings.Contains(read, "unit_task") {
		t.Errorf("he reads %s", read)
	}
	expect(b, "secretary", r, "")
}
