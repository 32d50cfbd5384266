package answers_test

import (
	"errors"
	"maps"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
)

type fields = map[string]any

type office struct {
	*apptest.Box
	t *testing.T
}

func open(t *testing.T) office {
	t.Parallel()
	return office{apptest.New(t), t}
}

// call registers an event whose caller has a receipt.
func (o office) call(more fields) envelope.RecordID {
	all := fields{"title": "路灯不亮", "type": "01", "source": "phone", "urgency": "normal"}
	maps.Copy(all, more)
	r := o.MustCreate("duty", "event", "register", all)
	receipt := matter.Input{Fields: fields{"followed": true, "receipt": "- 000000000000 AAAA"}}
	if _, err := o.Step(o.t.Context(), o.Ledger.OwnCaller(), r.ID, "give_receipt", "", receipt); err != nil {
		o.t.Fatal(err)
	}
	return r.ID
}

func (o office) take(who string, id envelope.RecordID, step string, in matter.Input) {
	o.t.Helper()
	o.Advance(time.Second)
	o.Take(who, o.MustRecord(id), step, in)
}

func (o office) page(id envelope.RecordID) api.Record {
	page, err := o.View(o.People["duty"], id)
	if err != nil {
		o.t.Fatal(err)
	}
	return page
}

func (o office) declared(id envelope.RecordID, step string) *api.ActionAnswer {
	actions := o.page(id).Actions
	return actions[slices.IndexFunc(actions, func(a api.Action) bool { return a.Step == step })].Answer
}

// expect checks what the caller has read, that only that keeps their promise, and whether the desk's inbox asks for an answer.
func (o office) expect(id envelope.RecordID, inInbox bool, want ...string) {
	o.t.Helper()
	o.RunUntilIdle()
	reader := outward.NewReader(app.New(o.Views.For(o.People["duty"]).Box), app.SameComplaint)
	r, def, err := reader.Find(id)
	told, unread := reader.Read(def, r)
	var read []string
	for _, text := range told.Texts {
		words, failed := reader.Open(&text)
		read, err = append(read, words), errors.Join(err, failed)
	}
	sources := o.Views.ViewHooks.Inbox
	source := sources[slices.IndexFunc(sources, func(s view.InboxSource) bool { return s.ID == "owed_answers" })]
	rows, failed := source.Read(o.t.Context(), o.Views.For(o.People["duty"]))
	listed := slices.ContainsFunc(rows, func(row view.InboxRow) bool { return row.Matter.Record.ID == id })
	kept := o.page(id).Citizen.Promises[0].Met != 0
	if err = errors.Join(err, unread, failed); err != nil || !slices.Equal(read, want) || listed != inInbox || kept != (len(want) > 0) {
		o.t.Fatalf("read %q, want %q; in the inbox: %t; promise kept: %t; %v", read, want, listed, kept, err)
	}
}

func result(text string, answer *string) matter.Input {
	return matter.Input{Fields: fields{"result": text}, Answer: answer}
}

func (o office) dispatch(id envelope.RecordID) {
	if o.declared(id, "dispatch") != nil {
		o.t.Error("a dispatch asks for a text")
	}
	o.take("duty", id, "dispatch", matter.Input{Inputs: fields{"to": o.People["station"].Grants[0].Organisation}})
	o.take("station", id, "sign", matter.Input{})
}

func TestUnitsWordsWaitForTheDesk(t *testing.T) {
	o := open(t)
	id := o.call(nil)
	o.dispatch(id)
	o.take("station", id, "reply", matter.Input{Note: "别催了"})
	o.expect(id, true)
	o.take("duty", id, "send_answer", matter.Input{Answer: new("")})
	o.take("station", id, "resolve", result("弄好了，这人天天投诉", nil))
	o.expect(id, false) // The row that asks to verify it is enough.
	_, err := o.Step(t.Context(), o.People["station"], id, "send_answer", "", matter.Input{Answer: new("好了")})
	if !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a unit checked its own answer: %v", err)
	}
	if a := o.declared(id, "verify"); a.Text != "弄好了，这人天天投诉" || !a.Alone {
		t.Errorf("the check begins with %+v", a)
	}
	o.take("duty", id, "verify", matter.Input{Answer: new("已修好。")})
	o.expect(id, false, "已修好。")
	if err := o.Undo(t.Context(), o.People["duty"], id, o.page(id).Version); err != nil {
		t.Fatal(err)
	}
	o.expect(id, false)
	o.Verify()
}

func TestResultRecordedForAUnitWaitsForTheCheck(t *testing.T) {
	o := open(t)
	id := o.call(nil)
	o.dispatch(id)
	o.take("duty", id, "resolve", result("已疏通水沟", new("已疏通水沟")))
	o.expect(id, false)
	o.take("duty", id, "reopen", matter.Input{Inputs: fields{"reason": "not_true"}, Note: "水沟还堵着"})
	o.expect(id, false)
	o.take("duty", id, "resolve", result("已清淤", nil))
	o.expect(id, false)
	o.take("duty", id, "verify", matter.Input{})
	o.expect(id, false, "已清淤")
}

func TestOnlyTheCheckedTextLeavesWhenTheFormAlsoCloses(t *testing.T) {
	o := open(t)
	for who, step := range map[string]string{"duty": "resolve", "station": "verify"} {
		id, in := o.call(nil), result("弄好了，这人天天投诉", nil)
		o.dispatch(id)
		if step == "verify" {
			o.take(who, id, "resolve", in)
			in.Fields = nil
		}
		in.Answer, in.Inputs = new("已修好。"), fields{"then": "close"}
		o.take("duty", id, step, in)
		o.expect(id, false, "已修好。")
	}
}

func TestGridMembersVerificationReleasesNothing(t *testing.T) {
	o := open(t)
	id := o.MustCreate("grid", "event", "report", fields{"title": "路灯不亮", "type": "01"}).ID
	receipt := matter.Input{Fields: fields{"followed": true, "receipt": "- 000000000000 AAAA"}}
	if _, err := o.Step(t.Context(), o.Ledger.OwnCaller(), id, "give_receipt", "", receipt); err != nil {
		t.Fatal(err)
	}
	o.take("duty", id, "accept", matter.Input{})
	o.dispatch(id)
	o.take("station", id, "resolve", result("弄好了", nil))
	o.take("grid", id, "verify", matter.Input{})
	o.Advance(60 * 24 * time.Hour)
	o.expect(id, true)
	o.take("duty", id, "send_answer", matter.Input{Answer: new("已修好。")})
	o.expect(id, false, "已修好。")
}

func TestDesksAnswersLeaveAtOnceAndStay(t *testing.T) {
	o := open(t)
	id := o.call(nil)
	o.take("duty", id, "resolve", result("内部的话", new("已修好。")))
	if o.declared(id, "verify") != nil {
		t.Error("the desk has to read its own answer again")
	}
	o.take("duty", id, "reopen", matter.Input{Inputs: fields{"reason": "not_true"}, Note: "又坏了"})
	o.take("duty", id, "resolve", result("已换灯。", nil))
	o.expect(id, false, "已修好。", "已换灯。")
}

func TestMergedReporterReadsOnlyWhatWasWrittenForAll(t *testing.T) {
	o := open(t)
	for _, answer := range []*string{nil, new("陈阿四先生门口的灯已修好。")} {
		lead, second := o.call(fields{"reporter_name": "陈阿四"}), o.call(nil)
		o.take("duty", second, "merge_into", matter.Input{Inputs: fields{"record": lead.String(), "reason": "same_matter"}})
		o.take("duty", lead, "reply", matter.Input{Note: "明天去您家。"})
		o.take("duty", lead, "resolve", result("陈阿四门口的灯已修好。", answer))
		if answer == nil {
			o.expect(second, true)
			o.take("duty", second, "send_answer", matter.Input{Answer: &o.declared(second, "send_answer").Text})
		}
		o.expect(second, false, "当事人门口的灯已修好。")
	}
}

func TestNothingLeavesUnasked(t *testing.T) {
	o := open(t)
	filed, restricted := o.call(nil), o.call(fields{"restricted": "minor"})
	o.take("duty", filed, "file_only", matter.Input{Note: "老问题"})
	o.expect(filed, true)
	if a := o.declared(restricted, "resolve"); a.Text+a.From != "" {
		t.Errorf("a restricted matter proposes %+v", a)
	}
	o.take("duty", restricted, "resolve", result("孩子已安置在外婆家", nil))
	o.take("duty", restricted, "verify", matter.Input{})
	o.expect(restricted, true)
}

func TestAnswersOfEarlierReleasesStay(t *testing.T) {
	o := open(t)
	id, hook := o.call(nil), o.Matters.StepHooks.Answer
	o.Matters.StepHooks.Answer = nil
	o.dispatch(id)
	o.take("station", id, "reply", matter.Input{Note: "明天去修。"})
	o.take("station", id, "resolve", result("已修好。", nil))
	o.Matters.StepHooks.Answer = hook
	o.take("duty", id, "amend", matter.Input{Fields: fields{"result": "内部的话"}, Inputs: fields{"reason": "typo"}})
	o.expect(id, false, "明天去修。", "已修好。")
}

func TestOnlyAFilingWithAnAnswerCountsAsAnswered(t *testing.T) {
	o := open(t)
	figures, err := figure.Shipped()
	if err != nil {
		t.Fatal(err)
	}
	for _, answer := range []string{"", "已记录。"} {
		id := o.call(nil)
		o.take("duty", id, "file_only", matter.Input{Answer: &answer})
		r, rules := o.MustRecord(id), o.Views.For(o.People["duty"]).Policy
		def, _ := rules.Definition(r.Definition)
		counted := map[string]bool{}
		for _, mark := range figures.Facts(figure.Matter{Record: r, Def: def, Rules: rules}).Marks {
			counted[mark.Figure] = true
		}
		if !counted["requests"] || counted["replied"] != (answer != "") {
			t.Errorf("with the answer %q it counts for %v", answer, counted)
		}
	}
}

func TestStoredMark(t *testing.T) {
	stored, written := map[string]any{"_clocks": []string{"after_4", "answer_sent", "restricted", "shared"}}, map[string]any{}
	want := marks.AnswerMark{State: marks.AnswerSent, Shared: true, Restricted: true, After: 4}
	want.Set(written)
	if got := marks.AnswerIn(stored); got != want || !reflect.DeepEqual(written, stored) {
		t.Errorf("read %+v, wrote %q", got, written)
	}
}

func TestResultOfAFightIsNotProposed(t *testing.T) {
	o := open(t)
	id := o.call(fields{"type": "03"})
	o.dispatch(id)
	if a := o.declared(id, "resolve"); a.From != "" || a.Text == "" {
		t.Errorf("proposed: %+v", a)
	}
	o.take("station", id, "resolve", result("嫌疑人已刑拘", new("嫌疑人已刑拘，有吸毒前科")))
	if hint := o.declared(id, "verify").Hint; []rune(hint)[0] != '▲' {
		t.Errorf("the desk is not warned: %s", hint)
	}
}
