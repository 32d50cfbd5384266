package petitions_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (o office) transfer(r *domain.Record) *domain.Record {
	o.T.Helper()
	return o.Take("officer", r, "transfer", matter.Input{Inputs: values{"to": fixture.Station}})
}

func (o office) acceptAtUnit(r *domain.Record) *domain.Record {
	o.T.Helper()
	return o.Take("station", r, "accept", matter.Input{Fields: values{"accepted_on": o.today()}})
}

// due returns the due times of the clocks that run.
func (o office) due(r *domain.Record) map[string]int64 {
	out := map[string]int64{}
	for _, c := range o.page("officer", r).Clocks {
		if c.State != "stopped" && c.State != "paused" {
			out[c.ID] = c.DueAt
		}
	}
	return out
}

func (o office) hearing() matter.Input {
	return matter.Input{Fields: values{"hearing_at": o.Time.Millis() + (3 * day).Milliseconds(), "hearing_place": "接待室",
		"hearing_consent": true, "hearing_issue": "是否少发",
		"hearing_panel/0/member": "听证员甲", "hearing_panel/1/member": "听证员乙", "hearing_panel/2/member": "听证员丙"}}
}

func TestHandlingRunsThroughAPause(t *testing.T) {
	t.Parallel()
	for _, step := range []string{"hear", "suspend"} {
		o := newOffice(t, envelope.Level)
		r := o.acceptAtUnit(o.transfer(o.step(o.receive("officer", values{"first": true}), "register", nil)))
		promised, actions := o.due(r)["handle"], o.page("leader", r).Actions
		hint := actions[slices.IndexFunc(actions, func(a api.Action) bool { return a.Step == step })].Hint
		if !strings.HasSuffix(hint, "照常计时：办理。") {
			t.Errorf("the form of %s says %q", step, hint)
		}
		inputs := map[string]matter.Input{"hear": o.hearing(), "suspend": {Inputs: values{"reason": "expertise"}}}
		r = o.Take("leader", r, step, inputs[step])
		o.Advance(70 * day)
		o.RunUntilIdle()
		r = o.MustRecord(r.ID)
		if due := o.due(r); due["handle"] != promised || due["settle"] != 0 {
			t.Errorf("after %s: %v, and %d was promised", step, due, promised)
		}
		if !slices.ContainsFunc(r.Cards, func(c domain.Card) bool { return c.Clock == "handle" && c.Colour == records.Red }) {
			t.Errorf("after %s the cards are %+v", step, r.Cards)
		}
		if o.row("station", r).Key == "" && o.row("officer", r).Key == "" {
			t.Errorf("after %s the overdue petition is in no inbox", step)
		}
	}
}

func TestAHearingPausesOnlyTheReReview(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	r := o.answered()
	for _, stage := range []struct {
		id, organ string
		gains     time.Duration
	}{{"review", "诸暨市人民政府", 0}, {"rereview", "绍兴市人民政府", 6 * day}} { // The first and the last day of the pause count.
		r = o.step(r, "request_"+stage.id, nil)
		before := o.due(r)[stage.id]
		r = o.Take("officer", r, "hear", o.hearing())
		o.Time.Add(7 * day)
		r = o.Take("officer", r, "call_off", matter.Input{Note: "信访人未到"})
		if gained := o.due(r)[stage.id] - before; before == 0 || gained != stage.gains.Milliseconds() {
			t.Errorf("the %s gained %d ms", stage.id, gained)
		}
		r = o.Take("officer", r, stage.id, o.decision(stage.id, stage.organ))
	}
}

func TestTransferIssuesItsNotice(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		r := o.transfer(o.step(o.receive("officer", nil), "register", nil))
		unit := o.Ledger.Policy.Load().Name(fixture.Station)
		text := o.expect("officer", r, "transfer", "转送告知书", "楼金花", "已于2026年3月2日转送"+unit+"办理", "十五日内", "枫桥镇人民政府（印章）")
		o.expect("officer", r, "proof.transfer", "送达文书：转送告知书")
		if o.letter(r, "transfer").Awaits != "" {
			o.Take("officer", r, "serve_letter", matter.Input{Inputs: values{"letter": "transfer", "day": o.today(), "how": "post"}})
		}
		if served := o.letter(r, "transfer").ServedOn != ""; served != (o.Ledger.Level() >= 5) {
			t.Errorf("served: %v", served)
		}
		r = o.Take("officer", o.MustRecord(r.ID), "transfer", matter.Input{Inputs: values{"to": fixture.Village}})
		if o.expect("officer", r, "transfer", r.Number+"之二", "枫源村"); o.printed("officer", r, "transfer.0") != text {
			t.Error("the second transfer changed the first notice")
		}
	})
}

func TestAcceptingAgainGainsNoTime(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		o.Time.Add(7 * day) // The period then ends after the holidays in May.
		r := o.accept(o.receive("officer", nil))
		o.expect("officer", r, "acceptance", "自受理之日起六十日内办结；情况复杂需要延长的，延长期限不超过三十日，并告知延期理由。")
		promised := o.due(r)["handle"]
		o.Time.Add(20 * day)
		if r = o.acceptAtUnit(o.transfer(r)); o.due(r)["handle"] != promised {
			t.Errorf("%v, and %d was promised", o.due(r), promised)
		}
		o.expect("officer", r, "acceptance", "决定于2026年3月9日予以受理", "将于"+records.ChineseDate(promised-1)+"前办结", "（印章）2026年3月29日")
	})
}

func TestOnlyThePetitionOfficeEntersAnEarlierDay(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	r := o.transfer(o.step(o.receive("officer", nil), "register", nil))
	// dated takes a step as the unit: first with the day before, which is refused, and then with today.
	dated := func(step, path string, fields values) {
		t.Helper()
		fields[path] = o.today()
		o.Advance(day)
		if got := o.refusal("station", r, step, matter.Input{Fields: fields}); got != "too_early" {
			t.Errorf("%s under yesterday's date: %q", step, got)
		}
		fields[path] = o.today()
		r = o.Take("station", o.MustRecord(r.ID), step, matter.Input{Fields: fields})
	}
	yesterday := matter.Input{Fields: values{"accepted_on": o.today()}, Inputs: values{"start": o.Time.Millis() - day.Milliseconds()}}
	if got := o.refusal("station", r, "accept", yesterday); got != "too_early" {
		t.Errorf("a letter that is said to have been issued yesterday: %q", got)
	}
	dated("accept", "accepted_on", values{})
	r = o.Take("officer", r, "amend", matter.Input{Fields: values{"assigned": []string{o.UserID("station")}},
		Inputs: values{"reason": "supplement"}})
	dated("reply", "replied_on", values{"decision": "support", "reply": "已安排疏通", "basis": "信访工作条例"})
	issued := o.today()
	dated("serve", "served_on", values{})
	earlier := matter.Input{Fields: values{"served_on": issued}, Inputs: values{"reason": "supplement"}}
	if unit, office := o.refusal("station", r, "amend", earlier), o.refusal("officer", r, "amend", earlier); unit == "" || office != "" {
		t.Errorf("correcting the day of service: the unit gets %q, and the office %q", unit, office)
	}
}

func TestOnlyALeaderExtendsAndTheExtensionStays(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		r := o.acceptAtUnit(o.transfer(o.step(o.receive("officer", nil), "register", nil)))
		ask := matter.Input{Inputs: values{"clock": "handle", "limit": "30d", "reason": "coordination"}}
		grant, usual := matter.Input{Inputs: values{"clock": "handle"}}, o.due(r)["handle"]
		r = o.Take("station", r, "ask_extension", ask)
		offered := slices.ContainsFunc(o.page("officer", r).Actions, func(a api.Action) bool { return a.Step == "extend" })
		if got := o.refusal("officer", r, "extend", grant); got != "needs_leader" || offered {
			t.Errorf("the petition officer extends: %q, offered: %t", got, offered)
		}
		r = o.Take("leader", r, "extend", grant)
		extended := o.due(r)["handle"]
		o.Advance(day)
		r = o.Take("station", o.MustRecord(r.ID), "reply",
			matter.Input{Fields: values{"decision": "support", "reply": "补发", "basis": "土地管理法", "replied_on": o.today()}})
		r = o.Take("officer", r, "handle_again", matter.Input{Inputs: values{"reason": o.FirstCode("reopen_reason")}, Note: "依据写错"})
		if again := o.due(r)["handle"]; again != extended || extended <= usual {
			t.Errorf("it was due at %d, then at %d, and now at %d", usual, extended, again)
		}
		if got := o.refusal("station", r, "ask_extension", ask); got == "" {
			t.Error("a second extension can be asked for")
		}
	})
}

func TestAnObjectionGainsNoTime(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	r := o.transfer(o.step(o.receive("officer", nil), "register", nil))
	before := o.due(r)["inform"]
	if shown := o.page("station", r).Clock; shown == nil || shown.DueAt != before {
		t.Errorf("the unit's row has the deadline %+v", shown)
	}
	o.Time.Add(4 * day)
	r = o.Take("station", r, "object", matter.Input{Inputs: values{"reason": "other"}, Note: "不属本单位职权"})
	if due := o.due(r); due["register"] != 0 || due["inform"] != before {
		t.Errorf("%v, and the notice was due at %d", due, before)
	}
}

func TestARemandLeavesOneDeadline(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{4, envelope.Level} {
		o := newOffice(t, level)
		remand := o.decision("review", "诸暨市人民政府")
		remand.Fields["review_decision"] = "remand"
		r := o.Take("officer", o.step(o.answered(), "request_review", nil), "review", remand)
		r = o.MustRecord(r.ID)
		ordered := o.due(r)["rehandle"]
		o.Time.Add(3 * day)
		if r = o.acceptAtUnit(o.transfer(r)); len(o.due(r)) != 1 || o.due(r)["rehandle"] != ordered {
			t.Errorf("level %d: %v, and %d was ordered", level, o.due(r), ordered)
		}
		text := o.expect("officer", r, "acceptance", "将于"+records.ChineseDate(ordered-1)+"前办结")
		o.refuses("remanded", r, "ask_extension", matter.Input{Inputs: values{"clock": "handle", "limit": "15d", "reason": "coordination"}})
		o.Time.Add(day)
		r = o.Take("station", r, "reply",
			matter.Input{Fields: values{"decision": "partly", "reply": "补发三千元", "basis": "土地管理法", "replied_on": o.today()}})
		if now := o.printed("officer", r, "acceptance"); now != text || strings.Contains(text, "六十日") {
			t.Errorf("level %d: the notice was %s, and is %s", level, text, now)
		}
	}
}
