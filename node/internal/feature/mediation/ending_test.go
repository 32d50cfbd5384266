package mediation_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/feature/figures"
	"github.com/fengqiao/fengqiao/node/internal/feature/inbox"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

const whyEnded = "是路灯坏了，应交城建办"

func endingBox(t *testing.T, level uint16) *apptest.Box {
	spec := fixture.Township()
	spec.Level = level
	return apptest.NewFrom(t, time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC), spec)
}

// endingForm is what the page sends for a step and its reason.
func endingForm(step, reason string) api.StepInput {
	in := api.StepInput{Note: whyEnded, Fields: values{"retention": "y5"}, Inputs: values{"step": step, "archive": true}}
	switch step {
	case "cancel", "send_back":
		in.Fields, in.Inputs = nil, values{"step": step}
	case "fail", "terminate":
		in.Fields["end_reason"], in.Fields["remedies"] = reason, []string{"lawsuit"}
	default:
		in.Inputs["reason"] = reason
	}
	return in
}

func (d *dispute) end(in api.StepInput) *dispute {
	d.T.Helper()
	d.page = apptest.Call[api.Record](d.Box, "mediator", "endMediation", "id="+d.id.String(), in)
	return d
}

func convertedCall(b *apptest.Box) (*domain.Record, *dispute) {
	call := b.MustCreate("duty", "event", "register", values{"title": "村口的事", "type": "02", "scale": "01", "village": fixture.Village,
		"content": "请来看看", "reporter_name": "赵水根", "reporter_phone": "13905850123"})
	call = b.Take("duty", call, "to_mediation", matter.Input{})
	id, _ := records.Successor(call)
	return call, &dispute{Box: b, id: id}
}

// inboxHas reports whether somebody's inbox names a matter and says some words.
func inboxHas(b *apptest.Box, who string, id envelope.RecordID, words string) bool {
	b.Advance(time.Second)
	rows, err := json.Marshal(apptest.Call[inbox.Inbox](b, who, "getInbox", "", nil))
	if err != nil {
		b.T.Fatal(err)
	}
	return strings.Contains(string(rows), id.String()) && strings.Contains(string(rows), words)
}

func TestOneFormEndsACaseAndFilesOnlyWhatHappened(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	filed := func(d *dispute, want string) *dispute {
		t.Helper()
		var papers []string
		for _, paper := range d.page.Documents {
			papers = append(papers, paper.Type)
		}
		if got := strings.Join(papers, " "); got != want || d.page.State != "archived" {
			t.Errorf("the case is %s with %q, want it archived with %q", d.page.State, got, want)
		}
		return d
	}
	filed(register(b).end(endingForm("withdraw", "settled")), "back_cover")
	filed(register(b).end(endingForm("reject", "reserved")), "back_cover").
		prints("all", "不予受理通知书", "赵水根：", "依法由专门机关处理", whyEnded)
	filed(register(b).accept().end(endingForm("terminate", "absent")), "application end_notice back_cover").
		prints("end_notice.0", "赵水根、钱阿木", "经通知不到场", "向人民法院起诉")
	missed := register(b).accept()
	missed.send("recordMediationSession", missed.meeting("0", "absent"), nil)
	filed(missed.end(endingForm("terminate", "absent")), "application mediation_record end_notice back_cover")

	met := register(b).accept()
	met.send("recordMediationSession", met.meeting("0", "none"), nil).end(endingForm("fail", "difference")).expect("closed", "")
	if !inboxHas(b, "mediator", met.id, "") {
		t.Error("a case that lacks a paper is in no inbox")
	}
	met.take("file", matter.Input{Inputs: values{"document": "dossier_note"},
		Fields: values{"documents/dossier_note/0/content": "对方拒签。"}})
	met.send("closeMediation", nil, values{"archive": true}).expect("archived", "")

	broken := register(b).settle().take("breach", matter.Input{Note: "未付"})
	if !inboxHas(b, "mediator", broken.id, "重新调解") {
		t.Error("a broken agreement is in no inbox")
	}
	open := endingForm("fail", "difference")
	delete(open.Fields, "retention")
	open.Inputs["archive"] = false
	broken.take("mediate_again", matter.Input{Note: "再谈"}).end(open).expect("failed", "close")
	broken.take("mediate_again", matter.Input{Note: "再谈"}).end(endingForm("terminate", "refuse")).expect("archived", "")
	broken.prints("all", "分歧较大", "一方明确拒绝调解")
	b.Verify()
}

func TestACaseThatGoesBackReachesItsReferrerWithTheReason(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		level        uint16
		step, reason string
	}{{4, "cancel", ""}, {4, "send_back", ""}, {3, "withdraw", "mistake"}, {3, "reject", "jurisdiction"}} {
		b := endingBox(t, c.level)
		b.Advance(time.Second)
		call, d := convertedCall(b)
		d.end(endingForm(c.step, c.reason))
		if !inboxHas(b, "duty", call.ID, whyEnded) || b.MustRecord(call.ID).State != "accepted" {
			t.Errorf("%v: the call is %s, or the desk cannot read why", c, b.MustRecord(call.ID).State)
		}
		for restricted, words := range map[string]string{"": "请转派出所", "minor": "孩子的事"} {
			d.id = b.MustCreate("duty", "mediation", "register", values{"title": "门前的事", "type": "99", "source": "application",
				"committee": fixture.Committee, "assigned": []string{b.UserID("mediator")}, "restricted": restricted}).ID
			in := endingForm(c.step, c.reason)
			in.Note = words
			if d.end(in); !inboxHas(b, "duty", d.id, "") || inboxHas(b, "duty", d.id, words) != (restricted == "") {
				t.Errorf("%v, restricted %q: the desk is not told, or is told too much", c, restricted)
			}
		}
		b.Verify()
	}
}

func TestAnEndingThatIsUntrueIsRefused(t *testing.T) {
	t.Parallel()
	d := register(apptest.New(t)).accept()
	d.refuses("step", "endMediation", nil, values{"step": "agree_oral"})
	d.refuses("end_reason", "endMediation", nil, values{"step": "terminate"})
	// Nobody referred it, and then the parties have met.
	for _, c := range [][2]string{{"send_back", "step: no_referrer"}, {"cancel", "step: mediated"}} {
		step, refusal := c[0], c[1]
		if err := d.Try("mediator", "endMediation", "id="+d.id.String(), endingForm(step, ""), nil); !fixture.RefusedAs(err, refusal) {
			t.Fatalf("%s was taken: %v", step, err)
		}
		d.take("session", matter.Input{Fields: d.meeting(records.Itoa(int64(len(d.MustRecord(d.id).Items("sessions")))), "none")})
	}
	if d.end(endingForm("withdraw", "mistake")); status.Mistaken(d.MustRecord(d.id)) {
		t.Error("a failed mediation has left the figures")
	}
}

func TestEarlierRulesAskForNoInventedPapers(t *testing.T) {
	t.Parallel()
	d := register(endingBox(t, 3)).accept().end(endingForm("terminate", "unreachable"))
	d.expect("terminated", "close")
	if missing := d.page.Dossier.Missing; len(missing) != 1 || missing[0].Path != "" || !inboxHas(d.Box, "mediator", d.id, "") {
		t.Errorf("it is in no inbox, or the page asks for %+v", missing)
	}
	register(d.Box).accept().end(endingForm("withdraw", "settled")).expect("archived", "")
	register(d.Box).end(endingForm("reject", "lawsuit")).prints("reject_notice", "法院已受理")
}

func TestTheMediatorReadsWhyACallWasTakenBack(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.Advance(time.Second)
	call, d := convertedCall(b)
	d.accept().Advance(time.Second)
	b.Take("duty", b.MustRecord(call.ID), "come_back", matter.Input{Note: whyEnded})
	if !inboxHas(b, "mediator", d.id, whyEnded) {
		t.Error("the reason is not in the mediator's inbox")
	}
}

func TestTheCitizenGetsTheTextOfTheForm(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for _, form := range []string{"endMediation", "recordMediationSession"} {
		d, in := register(b).accept(), endingForm("terminate", "absent")
		receipt := matter.Input{Fields: values{"followed": true, "receipt": "invented"}}
		if _, err := b.Step(t.Context(), b.Ledger.SystemCaller(fixture.Fengqiao), d.id, "give_receipt", "", receipt); err != nil {
			t.Fatal(err)
		}
		if form != "endMediation" {
			in = api.StepInput{Fields: with(d.meeting("0", "agreed"), values{terms: "道歉。", "performance_kind": "immediate"}),
				Inputs: values{"oral": true}}
		}
		in.Answer = new("详情请到司法所了解。")
		var sent []string
		for _, e := range apptest.Call[api.Record](b, "mediator", form, "id="+d.id.String(), in).Timeline {
			if e.Answer != nil {
				sent = append(sent, e.Answer.Text)
			}
		}
		if !slices.Equal(sent, []string{*in.Answer}) {
			t.Errorf("%s sent %q", form, sent)
		}
	}
}

func TestAMistakeLeavesTheFigures(t *testing.T) {
	t.Parallel()
	for level, step := range map[uint16]string{3: "withdraw", 4: "cancel"} {
		b := endingBox(t, level)
		register(b).accept().end(endingForm("withdraw", "settled"))
		register(b).accept().end(endingForm(step, "mistake"))
		b.Advance(time.Second)
		for _, figure := range []string{"reported", "closed", "dispute_new", "dispute_failed"} {
			rows := apptest.Call[figures.FigureRows](b, "leader", "listFigureRows", "from=2026-03-01&to=2026-03-31&figure="+figure, nil)
			if len(rows.Items) != 1 {
				t.Errorf("level %d: %s counts %d cases, want the withdrawn one alone", level, figure, len(rows.Items))
			}
		}
	}
}
