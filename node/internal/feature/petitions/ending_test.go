package petitions_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func (o office) withdrawal() matter.Input {
	in := matter.Input{Note: "钱已经拿到"}
	if o.Level() >= 4 {
		in.Inputs = values{"consent": "in_person"}
	}
	return in
}

func TestWithdrawalNeedsConsentAndIsChecked(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	paused := o.Take("leader", o.accept(o.receive("officer", nil)), "suspend", matter.Input{Inputs: values{"reason": "expertise"}})
	for _, r := range []*domain.Record{o.receive("officer", nil), o.accept(o.receive("officer", nil)), paused} {
		if o.refusal("officer", r, "withdraw", matter.Input{Note: "不办了"}) == "" {
			t.Fatal("it is withdrawn without consent")
		}
		r = o.Take("officer", r, "withdraw", o.withdrawal())
		o.RunUntilIdle()
		o.expect("officer", r, "withdrawal", "楼金花", "本人当面表示", "钱已经拿到")
		if r.Suspended || o.refusal("officer", r, "review_noted", matter.Input{}) == "" || o.row("leader", r).Progress != "已撤回，请核对" {
			t.Errorf("no second person checks it: %+v", o.row("leader", r))
		}
		if o.Take("leader", r, "review_noted", matter.Input{}); o.row("leader", r).Progress != "" {
			t.Error("the row stays after the check")
		}
		r = o.Take("leader", o.step(r, "archive", values{"retention": "y10"}), "reinstate", matter.Input{Note: "本人否认撤回"})
		if r.Has("close_reason") || o.row("officer", r).Action.Step != "register" {
			t.Errorf("reinstated: %v %+v", r.Open, o.row("officer", r))
		}
	}
	o.Verify()
}

// sentIn returns a petition that a citizen sent from outside.
func (o office) sentIn() *domain.Record {
	r, err := o.Box.Box.Create(o.T.Context(), o.Ledger.OwnCaller(), "petition", "take_in", matter.Input{Fields: values{"title": "补偿款少发",
		"channel": "web", "class": "claim", "legal_route": "petition", "content": "少发三千元", "petitioners/0/name": "楼金花"}})
	if err != nil {
		o.T.Fatal(err)
	}
	return r
}

func TestCancellingBuriesNoRealPetition(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	because := func(reason string) matter.Input {
		return matter.Input{Inputs: values{"reason": reason}, Note: "录错了"}
	}
	accepted := o.Take("officer", o.accept(o.receive("officer", nil)), "transfer", matter.Input{Inputs: values{"to": fixture.Station}})
	for _, r := range []*domain.Record{accepted, o.sentIn(), o.receive("officer", values{"class": "accusation"})} {
		if o.refuses("real_petition", r, "cancel", because("mistake")); o.offers(r, "cancel") {
			t.Error("the page offers it")
		}
	}
	o.refuses("real_petition", o.receive("officer", nil), "cancel", because("sent_back"))
	for _, reason := range []string{"mistake", "sent_back"} {
		r := o.Take("officer", o.receive("officer", values{"external_number": reason}), "cancel", because(reason))
		if o.RunUntilIdle(); o.row("leader", r).Progress != "已注销，请核对" || !o.offers(r, "reinstate") {
			t.Errorf("%s: the leader has %+v", reason, o.row("leader", r))
		}
	}
}

func referral() matter.Input {
	return matter.Input{Note: "双方对分配有争议",
		Inputs: values{"consent": "written", "committee": fixture.Committee, "case": "分配纠纷", "dispute": "99", "other": "楼大"}}
}

// mediate refers a petition to mediation, and returns the case.
func (o office) mediate(r *domain.Record) (opened *domain.Record) {
	o.T.Helper()
	for _, e := range o.Take("officer", r, "mediate", referral()).Appended {
		if id, err := envelope.ParseRecordID(fmt.Sprint(e.Inputs["record"])); err == nil {
			opened = o.MustRecord(id)
		}
	}
	return opened
}

func TestPetitionGoesOnAfterItsMediation(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	r := o.Take("officer", o.step(o.sentIn(), "register", nil), "transfer", matter.Input{Inputs: values{"to": fixture.Station}})
	for step, in := range map[string]matter.Input{
		"withdraw": {Inputs: values{"reason": "request"}, Note: "不调了"},
		"reject":   {Inputs: values{"reason": "other"}, Note: "不宜调解"},
	} {
		c := o.mediate(r)
		o.refuses("mediating", r, "mediate", referral())
		page := o.page("mediator", c)
		if text := fmt.Sprint(page); strings.Contains(text, "少发") || !strings.Contains(text, "分配有争议") || page.Fields["parties/0/name"].Hidden {
			t.Errorf("the committee reads %s", text)
		}
		if got := o.row("officer", r).Progress; strings.Contains(got, "调解未成") {
			t.Errorf("during the mediation the officer reads %q", got)
		}
		o.Take("mediator", c, step, in)
		o.RunUntilIdle()
		if got := o.row("officer", r).Progress; got != "调解未成，信访继续办理" || !o.MustRecord(r.ID).ClockRunning("inform") {
			t.Errorf("after %s the officer reads %q", step, got)
		}
		if news := o.row("officer", r).News; step == "reject" && (news == nil || !strings.Contains(news.Text, in.Note)) {
			t.Errorf("the officer cannot read why the case came back: %+v", news)
		}
	}
	o.Verify()
}

func TestMediationKeepsThePetitionsProtection(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	o.refuses("accused", o.receive("officer", values{"class": "accusation"}), "mediate", referral())
	if c := o.mediate(o.receive("officer", values{"restricted": "minor"})); c.Text("restricted") != "minor" {
		t.Errorf("the case has %v", c.Open)
	}
	r := o.receive("officer", nil)
	c := o.mediate(r)
	o.page("mediator", c)
	o.step(r, "register", values{"class": "accusation", "accused": []string{o.UserID("mediator")}})
	if _, err := o.View(o.People["mediator"], c.ID); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("the accused still reads the case: %v", err)
	}
}
