package petitions_test

import (
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// decision is the input that records a review in the way that the version in force asks for.
func (o office) decision(stage, organ string) matter.Input {
	in := matter.Input{Fields: values{stage + "_decision": "partly", stage + "_text": "维持"}, Note: organ}
	if o.newest {
		in.Fields[stage+"_organ"], in.Note = organ, ""
	}
	return in
}

func TestNobodyReviewsTheirOwnAnswer(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		r := o.step(o.reply(o.accept(o.receive("officer", nil)), "补发一部分"), "request_review", nil)
		refuses := func(stage string, codes map[string]string) {
			t.Helper()
			for organ, want := range codes {
				for _, who := range []string{"officer", "leader"} {
					if got := o.refusal(who, r, stage, o.decision(stage, organ)); got != want {
						t.Fatalf("%s by %q as %s: %q, want %s", stage, organ, who, got, want)
					}
				}
			}
		}
		refuses("review", map[string]string{"": "organ_unnamed", "维持原意见": "organ_unnamed", "本级人民政府": "organ_unnamed",
			"上级政府": "organ_unnamed", "镇人民政府": "organ_unnamed", "枫桥镇人民政府": "own_review", "诸暨市 枫桥 镇信访办": "own_review",
			"店口镇人民政府": "own_review"})
		page := o.page("officer", r)
		at := slices.IndexFunc(page.Actions, func(a api.Action) bool { return a.Step == "review" })
		asks := page.Actions[at].NoteTitle != "" || slices.Contains(page.Actions[at].Fields, api.ActionField{Key: "review_organ", Required: true})
		if !asks || page.Next.Title != "登记复查意见" {
			t.Errorf("the form does not ask for the organ: %+v %+v", page.Actions[at], page.Next)
		}
		if got := o.refusal("officer", r, "refer_review", matter.Input{}); got != "no_reviewer" {
			t.Errorf("a box without a county sends the petition to one: %q", got)
		}
		r = o.step(o.Take("officer", r, "review", o.decision("review", "诸暨市人民政府")), "request_rereview", nil)
		refuses("rereview", map[string]string{"": "organ_unnamed", "枫桥镇人民政府": "own_review", "诸暨市人民政府": "own_review",
			"浙江省诸暨市信访局": "own_review", "诸暨市自然资源局": "own_review"})
		r = o.step(o.Take("officer", r, "rereview", o.decision("rereview", "绍兴市人民政府")), "close", values{"close_reason": "final"})
		if got := o.listed(r); got != "registration acceptance opinion" ||
			o.printed("officer", r, "review")+o.printed("officer", r, "rereview") != "" {
			t.Errorf("the township prints a letter for the decision of another organ: %s", got)
		}
		o.Verify()
	})
}

func TestLeaderTakesAPetitionInCharge(t *testing.T) {
	t.Parallel()
	o := newOffice(t, envelope.Level)
	r := o.accept(o.receive("officer", nil))
	for _, name := range []string{"second", "third", "fourth"} {
		o.Hire(name, domain.RoleLeader, fixture.Fengqiao)
	}
	for _, who := range []string{"leader", "second", "third"} {
		r = o.Take(who, r, "take_charge", matter.Input{})
	}
	if got := r.List(domain.FieldResponsible); !slices.Equal(got, []string{o.UserID("leader"), o.UserID("second"), o.UserID("third")}) {
		t.Errorf("in charge: %v", got)
	}
	if got := o.refusal("fourth", r, "take_charge", matter.Input{}); got != "too_many" {
		t.Errorf("a fourth leader: %q", got)
	}
	if slices.ContainsFunc(o.page("leader", r).Actions, func(a api.Action) bool { return a.Step == "take_charge" }) {
		t.Error("a leader who is in charge is asked again")
	}
}

func TestCrowdRaisesTheAlarmWhoeverIsNamed(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		few := o.receive("officer", values{"people_count": 4})
		if n := o.RaisedAlarms("group_petition"); n != 0 {
			t.Errorf("four people raise %d alarms", n)
		}
		o.receive("officer", values{"people_count": 30})
		o.step(few, "register", values{"people_count": 5})
		if n := o.RaisedAlarms("group_petition"); n != 2 {
			t.Errorf("%d alarms, want 2", n)
		}
	})
}

func TestAnAccusationHasNoAlarmButAnEmergencys(t *testing.T) {
	atEveryLevel(t, func(t *testing.T, o office) {
		expect := func(when string, crowds, emergencies int) {
			t.Helper()
			if c, e := o.RaisedAlarms("group_petition"), o.RaisedAlarms("emergency"); c != crowds || e != emergencies {
				t.Fatalf("%s: %d alarms of a crowd and %d of an emergency, want %d and %d", when, c, e, crowds, emergencies)
			}
		}
		held := o.receive("officer", values{"people_count": 7, "content": "镇长收受承包商回扣八万元，要求纪委查处"})
		if def, _ := o.Ledger.Policy.Load().Definition(held.Definition); !status.Held(def, held) {
			t.Fatal("the accusation is not held")
		}
		expect("held", 0, 0)
		crowd, urgent := o.receive("officer", values{"people_count": 6}), o.receive("officer", values{"urgency": "emergency"})
		expect("ordinary", 1, 1)
		for _, r := range []*domain.Record{crowd, urgent} {
			o.Take("officer", r, "amend", matter.Input{Fields: values{"class": "accusation", "accused": []string{o.UserID("leader")}},
				Inputs: values{"reason": "supplement"}})
		}
		expect("reclassified", 0, 1)
	})
}
