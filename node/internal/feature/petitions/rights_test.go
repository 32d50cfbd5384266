package petitions_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
)

func (o office) serve(r *domain.Record) *domain.Record {
	o.T.Helper()
	return o.step(r, "serve", values{"served_on": o.today()})
}

func (o office) answered() *domain.Record {
	o.T.Helper()
	return o.serve(o.reply(o.accept(o.receive("officer", nil)), "补发一千元"))
}

func (o office) offers(r *domain.Record, step string) bool {
	return slices.ContainsFunc(o.page("officer", r).Actions, func(a api.Action) bool { return a.Step == step && a.Allowed })
}

func (o office) refuses(want string, r *domain.Record, step string, in matter.Input) {
	o.T.Helper()
	if got := o.refusal("officer", r, step, in); got != want {
		o.T.Errorf("%s %+v in %s: %q, want %s", step, in, r.State, got, want)
	}
}

func TestReviewStaysOpenHoweverItWasClosed(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		for _, way := range []string{"close", "close archive", "withdraw", "withdraw archive"} {
			r := o.answered()
			for i, stage := range []string{"review", "rereview"} {
				for step := range strings.FieldsSeq(way) {
					r = o.Take("officer", r, step, map[string]matter.Input{"close": {Fields: values{"close_reason": "performed"}},
						"archive": {Fields: values{"retention": "y30"}}, "withdraw": o.withdrawal()}[step])
				}
				before, other := o.page("officer", r), []string{"request_rereview", "request_review"}[i]
				if !o.offers(r, "request_"+stage) || o.offers(r, other) || !strings.Contains(fmt.Sprint(before.Notes), "到2026年4月1日还可以") {
					t.Errorf("%s: the page does not offer the %s alone: %+v", way, stage, before.Notes)
				}
				o.refuses("nothing_to_review", r, other, matter.Input{})
				if o.refusal("leader", r, "request_"+stage, matter.Input{}) == "" {
					t.Fatal("a role without the step takes it")
				}
				r = o.step(r, "request_"+stage, nil)
				def, _ := o.Ledger.Policy.Load().Definition(r.Definition)
				if r.State != stage+"_requested" || r.Has("close_reason") || !slices.Equal(r.RunningClocks(def), []string{stage}) ||
					len(o.page("officer", r).Timeline) != len(before.Timeline)+1 {
					t.Fatalf("%s: %s with %v and the clocks %v", way, r.State, r.Open, r.RunningClocks(def))
				}
				if r = o.Take("officer", r, stage, o.decision(stage, []string{"诸暨市人民政府", "绍兴市人民政府"}[i])); i == 0 {
					r = o.serve(r)
				}
			}
			if next := o.row("officer", r).Action.Step; next != "close" {
				t.Errorf("after the re-review the inbox proposes %s", next)
			}
			if r = o.step(r, "close", nil); r.Text("close_reason") != "final" || o.offers(r, "request_rereview") {
				t.Errorf("%s: closed as %s", way, r.Text("close_reason"))
			}
		}
		o.Verify()
	})
}

func TestReasonForClosingFollowsFromTheHistory(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		r, waiting := o.answered(), o.answered()
		for reason, want := range map[string]string{"final": "not_rereviewed", "no_review": "too_early", "withdrawn": "no_consent",
			"": "not_performed"} {
			o.refuses(want, r, "close", matter.Input{Fields: values{"close_reason": reason}})
		}
		o.refuses("review_open", r, "merge_into", matter.Input{Inputs: values{"record": waiting.ID.String()}})
		typo := func(key, value string) matter.Input {
			return matter.Input{Fields: values{key: value}, Inputs: values{"reason": "typo"}}
		}
		o.refuses("too_early", r, "amend", typo("served_on", "2026-01-05"))
		o.refuses("follows_history", r, "amend", typo("close_reason", "final"))
		if r = o.step(r, "close", values{"implemented": true}); r.Text("close_reason") != "performed" {
			t.Errorf("closed as %s", r.Text("close_reason"))
		}
		for _, reason := range []string{"final", "no_review", "withdrawn", ""} {
			o.refuses("follows_history", r, "correct", typo("close_reason", reason))
		}
		o.Time.Add(31 * day)
		if got := o.step(waiting, "close", nil).Text("close_reason"); got != "no_review" {
			t.Errorf("after the period it is closed as %s", got)
		}
		o.refuses("period_over", r, "request_review", matter.Input{})
		o.Take("officer", r, "request_review", matter.Input{Note: "期满前已寄出"})
	})
}

func TestRemandStartsAnotherRound(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	r := o.answered()
	first := o.printed("officer", r, "opinion")
	for _, stage := range []string{"review", "rereview", "amended"} {
		r = o.step(r, "request_review", nil)
		o.Time.Add(70 * day)
		if stage != "review" {
			r = o.Take("officer", r, "review", o.decision("review", "诸暨市人民政府"))
			if answer, _ := letters.AnswerInForce(r); answer.Text != "review_text" {
				t.Errorf("in force after the review: %+v", answer)
			}
		}
		switch in := o.decision(stage, "绍兴市人民政府"); stage {
		case "amended":
			o.Take("officer", r, "amend", matter.Input{Fields: values{"review_decision": "remand"}, Inputs: values{"reason": "typo"}})
			o.RunUntilIdle()
		case "rereview":
			r = o.step(r, "request_rereview", nil)
			fallthrough
		default:
			in.Fields[stage+"_decision"] = "remand"
			o.Take("officer", r, stage, in)
		}
		r = o.MustRecord(r.ID)
		page := o.page("officer", r)
		if _, holds := letters.AnswerInForce(r); holds || r.State != "handling" || r.Has("reply") || r.Has("review_text") ||
			page.Clock.DueAt < o.Time.Millis()+30*day.Milliseconds() || o.row("officer", r).Action.Step != "reply" {
			t.Fatalf("%s: %s, %+v, %+v", stage, r.State, page.Clock, o.row("officer", r))
		}
		o.refuses("answered", r, "not_accept", matter.Input{Inputs: values{"reason": "other"}, Note: "不办了"})
		r = o.serve(o.reply(r, "补发三千元"))
	}
	if o.printed("officer", r, "opinion.0") != first || o.letter(r, "opinion.0").ServedOn != "2026-03-02" || r.ClockRunning("rehandle") {
		t.Errorf("the first opinion: %+v", o.letter(r, "opinion.0"))
	}
	o.expect("officer", r, "opinion.1", r.Number+"之二", "信访事项（"+r.Number+"）", "原处理意见书（"+r.Number+"）已被绍兴市人民政府撤销")
	o.expect("officer", r, "opinion.2", r.Number+"之三", "之二）已被绍兴市人民政府撤销")
	o.expect("officer", r, "proof.opinion.1", "文书编号："+r.Number+"之二")
	for _, p := range o.page("officer", r).Papers {
		if strings.Contains(p.Title, "已撤销") != (strings.HasPrefix(p.ID, "opinion") && p.ID != "opinion.3") {
			t.Errorf("%s is listed as %s", p.ID, p.Title)
		}
	}
	o.Verify()
}

func TestEachServedLetterHasAProof(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		r := o.answered()
		o.expect("officer", r, "proof.acceptance", "送达文书：受理告知书")
		text := o.expect("officer", r, "proof.opinion", "送达回证", "处理意见书", r.Number, "受送达人：楼金花", "见证人")
		if strings.Contains(text, "补偿款") || o.printed("officer", r, "proof.review")+o.printed("officer", r, "proof") != "" {
			t.Errorf("a proof names the subject, or exists without its letter: %s", text)
		}
	})
}

func TestNobodyIsAskedToCarryOutARefusal(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		refusal := values{"decision": "refuse", "reply": "没有少发", "basis": "土地管理法", "replied_on": o.today()}
		r := o.serve(o.step(o.accept(o.receive("officer", nil)), "reply", refusal))
		if next := o.row("officer", r).Action.Step; o.offers(r, "close") || !o.offers(o.answered(), "close") || next == "close" {
			t.Errorf("early closing must be offered only for an opinion that grants something; the inbox proposes %q", next)
		}
		if o.Time.Add(31 * day); !o.offers(r, "close") {
			t.Error("it cannot be closed after the period")
		}
	})
}
