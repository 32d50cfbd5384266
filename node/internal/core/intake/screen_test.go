package intake_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

type values = map[string]any

const (
	threat       = "钱试二已经拿了菜刀往赵试一家去了，扬言要杀人"
	againstMayor = "举报镇长在修路工程中收受贿赂"
	againstCadre = "举报村支书贪污低保款"
)

type office struct{ *apptest.Box }

func newOffice(t *testing.T) office {
	t.Parallel()
	return office{apptest.New(t)}
}

// dispatched returns an event for which the village has signed.
func (b office) dispatched() *domain.Record {
	r := b.MustCreate("duty", "event", "register", values{"title": "路灯坏了", "type": "01", "village": fixture.Village})
	return b.Take("cadre", b.Take("duty", r, "dispatch", matter.Input{Inputs: values{"to": fixture.Village}}), "sign", matter.Input{})
}

// ringing returns the matters whose alarms of danger ring.
func (b office) ringing() (about []*domain.Record) {
	b.T.Helper()
	for _, alarm := range b.all(records.KindAlarm) {
		if marks.AlarmReason(alarm) == records.ReasonDanger {
			id, err := envelope.ParseRecordID(alarm.Text("source"))
			if err != nil {
				b.T.Fatal(err)
			}
			about = append(about, b.MustRecord(id))
		}
	}
	return about
}

func (b office) all(kind string) (all []*domain.Record) {
	b.T.Helper()
	collect := func(r *domain.Record) error { all = append(all, r); return nil }
	if err := errors.Join(b.Ledger.Refresh(), b.Ledger.EachBetween(records.KeyOf("k", kind), 0, 1<<62, collect)); err != nil {
		b.T.Fatal(err)
	}
	return all
}

// readersOf names those who find words on the page of any event, petition or case.
func (b office) readersOf(words string) (names []string) {
	b.T.Helper()
	for name, c := range b.People {
		for _, r := range slices.Concat(b.all(records.KindEvent), b.all(records.KindPetition), b.all(records.KindMediation)) {
			page, err := b.View(c, r.ID)
			text, failed := json.Marshal(page)
			if failed != nil || err != nil && !errors.Is(err, errs.ErrNotFound) {
				b.T.Fatal(err, failed)
			}
			if strings.Contains(string(text), words) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return names
}

// sayingNo returns a person who has answered every question about a text with no.
func (b office) sayingNo(who, text string) policy.Caller {
	b.T.Helper()
	c := b.People[who]
	asked, err := intake.Of(b.Matters).Questions(c, api.ScreeningInput{Texts: []string{text}, Kind: "event", New: true})
	if err != nil || asked.Danger == nil && asked.Accusation == nil {
		b.T.Fatalf("%s is asked nothing about %q: %v", who, text, err)
	}
	for _, q := range []*api.ScreeningQuestion{asked.Danger, asked.Accusation} {
		if q != nil {
			c.Denied = append(c.Denied, q.No...)
		}
	}
	return c
}

func (b office) note(c policy.Caller, r *domain.Record, text string) {
	b.T.Helper()
	if _, err := b.Matters.Step(b.T.Context(), c, r.ID, "note", "", matter.Input{Note: text}); err != nil {
		b.T.Fatal(err)
	}
}

func TestCryRingsInEveryStepButTheDesks(t *testing.T) {
	b := newOffice(t)
	for n, take := range []func(*domain.Record){
		func(r *domain.Record) { b.Take("cadre", r, "escalate", matter.Input{Note: threat}) },
		func(r *domain.Record) { b.Take("cadre", r, "resolve", matter.Input{Fields: values{"result": threat}}) },
		func(r *domain.Record) { b.note(b.People["leader"], r, threat) },
	} {
		r := b.dispatched()
		b.note(b.People["duty"], r, threat)
		take(r)
		if rang := b.ringing(); len(rang) != n+1 || !slices.ContainsFunc(rang, func(about *domain.Record) bool { return about.ID == r.ID }) {
			t.Fatalf("step %d: %d alarms", n, len(rang))
		}
	}
}

func TestRepeatedRequestRingsOnce(t *testing.T) {
	b := newOffice(t)
	r, c := b.dispatched(), b.People["cadre"]
	c.Request = "the-same-request"
	for _, c.Key = range []string{"", c.Request, c.Request} { // A message may be written as feedback first.
		b.note(c, r, againstMayor+"。"+threat)
	}
	if rang := b.ringing(); len(rang) != 1 || len(b.all(records.KindEvent)) != 1 || slices.Contains(b.readersOf("菜刀"), "leader") {
		t.Errorf("%d alarms, %d events, read by %v", len(rang), len(b.all(records.KindEvent)), b.readersOf("菜刀"))
	}
}

func TestCryInAMediation(t *testing.T) {
	b := newOffice(t)
	b.Take("mediator", b.NewDispute("借款纠纷"), "escalate", matter.Input{Note: threat})
	if rang := b.ringing(); len(rang) != 1 || len(b.all(records.KindEvent)) != 1 || rang[0].Definition.ID != records.KindEvent {
		t.Fatalf("reporting the risk: %d alarms, %d events", len(rang), len(b.all(records.KindEvent)))
	}
	r := b.NewDispute("邻里纠纷")
	page, err := b.View(b.People["mediator"], r.ID)
	if err != nil {
		t.Fatal(err)
	}
	meeting := values{"sessions/0/held_at": b.Time.Millis(), "sessions/0/place": "调解室", "sessions/0/result": "continue",
		"sessions/0/content": "有人喝了农药，已经昏迷"}
	err = b.Try("mediator", "recordMediationSession", "id="+r.ID.String(),
		values{"seen": page.Version, "fields": meeting, "inputs": values{"rights_told": true, "identity_checked": true}}, nil)
	if err != nil || len(b.ringing()) != 2 || !slices.Contains(b.readersOf("喝了农药"), "duty") {
		t.Errorf("a meeting's record: %v, %d alarms, read by %v", err, len(b.ringing()), b.readersOf("喝了农药"))
	}
}

func TestNoCoversOnlyWhatItWasSaidFor(t *testing.T) {
	b := newOffice(t)
	r, denying := b.dispatched(), b.sayingNo("cadre", threat)
	if b.note(denying, r, threat+"。双方都在村委会。"); len(b.ringing()) != 0 {
		t.Fatal("it rings after a no")
	}
	recorded := 0
	if err := b.Ledger.Storage.Audit.Each(t.Context(), audit.Filter{}, func(e audit.Entry) error {
		if e.Action == "deny_danger" && e.Object == r.ID.String() && e.Actor == b.UserID("cadre") {
			recorded++
		}
		return nil
	}); err != nil || recorded != 1 {
		t.Errorf("the no is recorded %d times: %v", recorded, err)
	}
	if b.note(denying, r, threat+"。有小孩掉进河里了，救命"); len(b.ringing()) != 1 {
		t.Error("a no covers a sentence that was typed later")
	}
	other := b.People["leader"]
	other.Denied = denying.Denied
	if b.note(other, r, threat); len(b.ringing()) != 2 {
		t.Error("one person's no covers another's text")
	}
}

func TestAccusationByStaffIsHeld(t *testing.T) {
	for _, c := range []struct {
		who, kind, step, text string
		more                  values
		readers               []string
	}{
		{"duty", "event", "register", againstMayor, nil, []string{"duty"}},
		{"grid", "event", "report", againstCadre, nil, []string{"duty", "grid"}},
		{"grid", "event", "report", againstCadre, values{"restricted": "minor"}, []string{"duty", "grid"}},
		{"duty", "petition", "receive", "修路时收受回扣，要求纪委查处",
			values{"class": "suggestion", "channel": "visit", "type": "0201", "petitioners/0/name": "宣某"}, []string{"duty"}},
	} {
		t.Run(c.kind+"."+c.step, func(t *testing.T) {
			b := newOffice(t)
			fields := values{"title": "群众反映", "type": "01", "village": fixture.Village, "content": c.text}
			for path, value := range c.more {
				fields[path] = value
			}
			r := b.MustCreate(c.who, c.kind, c.step, fields)
			for range 2 { // The second time the readers have followed the roster.
				if got := b.readersOf(c.text); !slices.Equal(got, c.readers) {
					t.Errorf("it is read by %v", got)
				}
				b.Supervised(r)
			}
			b.Take("duty", b.MustRecord(r.ID), "lift_hold", matter.Input{})
			lifted := b.MustRecord(r.ID)
			if fmt.Sprint(lifted.Open["restricted"], lifted.Open["class"]) != fmt.Sprint(c.more["restricted"], c.more["class"]) ||
				slices.Contains(b.readersOf(c.text), "leader") == (c.text == againstMayor) { // Whoever it mentions still does not read it.
				t.Errorf("after lifting the hold: %v, read by %v", lifted.Open, b.readersOf(c.text))
			}
		})
	}
}

func TestAccusationInAStepStaysWholeAndIsHiddenFromWhomItMentions(t *testing.T) {
	const facts = "两家争一块地。镇长私分补偿款。每人收了五万元。"
	b := newOffice(t)
	r := b.dispatched()
	b.note(b.People["grid"], r, againstCadre)
	b.Take("cadre", b.MustRecord(r.ID), "resolve", matter.Input{Fields: values{"result": againstMayor}})
	b.NewCase(values{"facts": facts})
	for words, want := range map[string][]string{againstCadre: {"duty", "grid", "leader"}, againstMayor: {"cadre", "duty", "grid"},
		facts: {"mediator"}, "两家争一块地": {"mediator"}} {
		if got := b.readersOf(words); !slices.Equal(got, want) {
			t.Errorf("%s is read by %v", words, got)
		}
	}
	if r = b.MustRecord(r.ID); r.State != "resolved" || len(b.all(records.KindEvent)) != 1 {
		t.Errorf("the work did not go on, or the words were moved: %s", r.State)
	}
	if b.Take("duty", r, "lift_mention", matter.Input{}); !slices.Contains(b.readersOf(againstCadre), "cadre") {
		t.Errorf("after lifting the mention it is read by %v", b.readersOf(againstCadre))
	}
	b.Verify()
}

func TestBribesInEverydayWords(t *testing.T) {
	b := newOffice(t)
	for text, want := range map[string]bool{
		"村民陈阿根说村支书收了修路老板三万块钱": true, "书记拿了人家好处才批的宅基地": true, "办低保要给村主任送两条烟": true,
		"村支书拿了钥匙去开门": false, "给村干部送去了防汛物资": false,
	} {
		asked, err := intake.Of(b.Matters).Questions(b.People["grid"], api.ScreeningInput{Texts: []string{text}, Kind: "event", New: true})
		if err != nil || (asked.Accusation != nil) != want {
			t.Errorf("%s: %+v, %v", text, asked, err)
		}
	}
}

func TestOnlyOthersThanTheAccusedMaySayNo(t *testing.T) {
	b := newOffice(t)
	report := func(text string) *domain.Record {
		r, err := b.Create(t.Context(), b.sayingNo("cadre", text), "event", "report", matter.Input{Fields: values{"title": text, "type": "01"}})
		fixture.Must(t, err)
		return r
	}
	if report(againstMayor).Has("restricted") {
		t.Error("it is held after a no")
	}
	own := report(againstCadre)
	if !own.Has("restricted") {
		t.Error("the accused said no, and it is not held")
	}
	if _, err := b.Matters.Step(t.Context(), b.People["cadre"], own.ID, "lift_hold", "", matter.Input{}); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the accused lifts the hold: %v", err)
	}
}

func TestRequestForConfidentialityHoldsOnlyANewMatter(t *testing.T) {
	b := newOffice(t)
	const asks = "反映人要求保密"
	if b.note(b.People["cadre"], b.dispatched(), asks); !slices.Contains(b.readersOf(asks), "cadre") {
		t.Error("a note that accuses nobody was taken out")
	}
	r := b.MustCreate("grid", "event", "report", values{"title": "有人倒垃圾", "type": "01", "content": asks})
	if got := b.Readers(r.ID); !slices.Equal(got, []string{"duty", "grid"}) {
		t.Errorf("it is read by %v", got)
	}
}
