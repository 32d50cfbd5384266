package node_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

// appeal is a petition that a township has answered, and whose petitioner asks for a review.
type appeal struct {
	*testing.T
	county, town      *countyBox
	officer, reviewer service.Caller
	id                envelope.RecordID
}

func newAppeal(t *testing.T, level uint16) *appeal {
	a := &appeal{T: t, county: newCountyBoxAt(t, countyCode, level), town: newCountyBoxAt(t, townA, level)}
	a.officer = a.town.person(t, "officer", domain.Grant{Role: domain.RolePetitionOfficer, Organisation: townA})
	a.reviewer = a.county.person(t, "reviewer", domain.Grant{Role: domain.RoleCountyOfficer, Organisation: countyCode})
	federate(t, a.county, a.town)
	converge(t, time.Minute, a.county, a.town)
	until(t, "the level is not in force", func() bool { return atLevel(level, a.town) })
	r, err := a.town.Box.Create(t.Context(), a.officer, "petition", "", service.Input{Fields: map[string]any{"title": "补偿款少发",
		"channel": "visit", "class": "claim", "legal_route": "petition", "content": "少发三千元", "petitioners/0/name": "楼金花"}})
	if err != nil {
		t.Fatal(err)
	}
	a.id = r.ID
	today := time.Now().In(beijing).Format(time.DateOnly)
	a.step("register", nil)
	a.step("accept", map[string]any{"accepted_on": today})
	a.step("reply", map[string]any{"decision": "refuse", "reply": "没有少发", "basis": "土地管理法", "replied_on": today})
	a.step("request_review", nil)
	return a
}

func (a *appeal) step(step string, fields map[string]any) {
	a.Helper()
	if _, err := a.town.Box.Step(a.Context(), a.officer, a.id, step, "", service.Input{Fields: fields}); err != nil {
		a.Fatalf("%s: %+v", step, err)
	}
}

// says waits until a box's page of the petition has a note with these words.
func (a *appeal) says(b *countyBox, c service.Caller, words string) (page api.Record) {
	a.Helper()
	until(a.T, "the page does not say "+words, func() bool {
		var err error
		page, err = b.Box.View(c, a.id)
		return err == nil && page.Title != "" &&
			slices.ContainsFunc(page.Notes, func(n api.RecordNote) bool { return strings.Contains(n.Text, words) })
	})
	return page
}

func (a *appeal) decide(step string) error {
	_, err := a.county.Box.Step(a.Context(), a.reviewer, a.id, step, "",
		service.Input{Inputs: map[string]any{"decision": "support"}, Note: "应当补发"})
	return err
}

func (a *appeal) reaches(state string) (page api.Record) {
	a.Helper()
	until(a.T, "the township's petition is not "+state, func() bool {
		var err error
		page, err = a.town.Box.View(a.officer, a.id)
		return err == nil && page.State == state
	})
	return page
}

func (a *appeal) printed(b *countyBox, c service.Caller, paper string, words ...string) {
	a.Helper()
	page, err := b.Box.Paper(c, a.id, paper)
	for _, w := range words {
		if err != nil || !strings.Contains(string(page), w) {
			a.Errorf("%s at %s lacks %s: %v %s", paper, b.Box.Organisation(), w, err, page)
		}
	}
}

//test:long
func TestCountyReviewsAPetitionOverACutLine(t *testing.T) {
	t.Parallel()
	a := newAppeal(t, envelope.Level)
	converge(t, time.Minute, a.county, a.town)
	if err := a.decide("decide_review"); !errors.Is(err, errs.ErrForbidden) {
		t.Fatalf("the county decides before it was asked: %v", err)
	}
	a.town.line.set(true)
	if page := a.says(a.town, a.officer, "还没有报诸暨市复查"); page.Next.Step != "refer_review" {
		t.Errorf("next is %+v", page.Next)
	}
	a.step("refer_review", nil)
	a.says(a.town, a.officer, "待送到诸暨市复查")
	a.town.line.set(false)
	a.says(a.town, a.officer, "诸暨市正在复查")
	if page := a.says(a.county, a.reviewer, "枫桥镇报请复查"); page.Next.Step != "decide_review" {
		t.Errorf("next at the county is %+v", page.Next)
	}
	a.printed(a.county, a.reviewer, "opinion", "没有少发", "枫桥镇人民政府（印章）")
	if err := a.decide("decide_review"); err != nil {
		t.Fatal(err)
	}
	a.printed(a.county, a.reviewer, "review", "楼金花", "予以支持", "应当补发", "诸暨市人民政府（印章）")
	if err := a.decide("decide_review"); !fixture.RefusedAs(err, "decision: not_reviewer") {
		t.Errorf("the county decides twice: %v", err)
	}
	if page := a.reaches("reviewed"); page.Fields["review_organ"].V != "诸暨市人民政府" || page.Fields["review_text"].V != "应当补发" ||
		page.Next.Step != "serve" {
		t.Errorf("the result at the township: %+v, next %+v", page.Fields, page.Next)
	}
	a.step("request_rereview", nil)
	a.says(a.town, a.officer, "由上一级机关复核")
	converge(t, time.Minute, a.county, a.town)
	if err := a.decide("decide_rereview"); !fixture.RefusedAs(err, "decision: not_reviewer") {
		t.Errorf("the county reviews its own review: %v", err)
	}
	a.step("rereview", map[string]any{"rereview_organ": "绍兴市人民政府", "rereview_decision": "support", "rereview_text": "维持"})
	a.step("close", map[string]any{"close_reason": "final"})
	a.printed(a.town, a.officer, "all", "没有少发", "应当补发", "诸暨市人民政府（印章）")
}

//test:long
func TestCountyMakesTheFinalReviewAfterOneOfItsDepartments(t *testing.T) {
	t.Parallel()
	a := newAppeal(t, envelope.Level)
	a.step("review", map[string]any{"review_organ": "诸暨市自然资源局", "review_decision": "refuse", "review_text": "维持"})
	a.step("request_rereview", nil)
	a.step("refer_review", nil)
	a.says(a.county, a.reviewer, "枫桥镇报请复核")
	if err := a.decide("decide_rereview"); err != nil {
		t.Fatal(err)
	}
	a.reaches("rereviewed")
	a.printed(a.town, a.officer, "rereview", "应当补发", "信访终结意见", "诸暨市人民政府（印章）")
}

//test:long
func TestCountyAtLevelTwoReadsThePetitionAndAnswers(t *testing.T) {
	t.Parallel()
	a := newAppeal(t, 2)
	a.step("refer_review", nil)
	page := a.says(a.county, a.reviewer, "协办完成")
	if _, err := a.county.Box.Step(t.Context(), a.reviewer, a.id, page.Next.Step, "", service.Input{Note: "应当补发"}); err != nil {
		t.Fatal(err)
	}
	a.says(a.town, a.officer, "收到其意见后登记")
	in := service.Input{Fields: map[string]any{"review_decision": "support", "review_text": "应当补发"}, Note: "诸暨市人民政府"}
	if _, err := a.town.Box.Step(t.Context(), a.officer, a.id, "review", "", in); err != nil {
		t.Fatal(err)
	}
	converge(t, time.Minute, a.county, a.town)
}

// isTold waits until the officer's inbox and the page tell of the county's answer, and acknowledges it.
func (a *appeal) isTold(words string) {
	a.Helper()
	inInbox := func() bool {
		var inbox any
		if err := a.town.Box.Call(a.Context(), a.officer, "getInbox", nil, nil, &inbox); err != nil {
			a.Fatal(err)
		}
		return strings.Contains(fmt.Sprint(inbox), "上级另有意见，请核对")
	}
	until(a.T, "the inbox does not tell", inInbox)
	a.says(a.town, a.officer, words)
	if a.step("review_noted", nil); inInbox() {
		a.Error("the row stays after it was acknowledged")
	}
}

//test:long
func TestCountysReviewReplacesOneRecordedDuringACut(t *testing.T) {
	t.Parallel()
	for _, state := range []string{"reviewed", "closed"} {
		a := newAppeal(t, envelope.Level)
		a.step("refer_review", nil)
		a.says(a.county, a.reviewer, "枫桥镇报请复查")
		a.town.line.set(true)
		if err := a.decide("decide_review"); err != nil {
			t.Fatal(err)
		}
		a.step("review", map[string]any{"review_organ": "诸暨市人民政府", "review_decision": "refuse", "review_text": "维持"})
		a.step("serve", map[string]any{"served_on": time.Now().In(beijing).Format(time.DateOnly)})
		if state == "closed" {
			a.step("close", map[string]any{"close_reason": "performed"})
		}
		converge(t, time.Minute, a.county)
		a.town.line.set(false)
		a.isTold("已改按上级的意见记载")
		page := a.reaches(state)
		if page.Fields["review_decision"].V != "support" || page.Fields["review_text"].V != "应当补发" || page.Fields["served_on"].V != nil {
			t.Errorf("%s: the record has %+v", state, page.Fields)
		}
		a.printed(a.town, a.officer, "review", "予以支持", "应当补发")
		converge(t, time.Minute, a.county, a.town)
	}
}

//test:long
func TestTownshipAtLevelTwoIsToldOfAnAnswerThatCrossedItsOwn(t *testing.T) {
	t.Parallel()
	a := newAppeal(t, 2)
	a.step("refer_review", nil)
	a.says(a.county, a.reviewer, "协办完成")
	a.town.line.set(true)
	_, answered := a.county.Box.Step(t.Context(), a.reviewer, a.id, "assist_done", "", service.Input{Note: "应当补发"})
	_, recorded := a.town.Box.Step(t.Context(), a.officer, a.id, "review", "",
		service.Input{Fields: map[string]any{"review_decision": "refuse", "review_text": "维持"}, Note: "诸暨市人民政府"})
	if err := errors.Join(answered, recorded); err != nil {
		t.Fatal(err)
	}
	a.town.line.set(false)
	a.isTold("之后才收到上级的答复")
}

//test:long
func TestNoLetterIsPrintedWithoutItsKey(t *testing.T) {
	t.Parallel()
	a := newAppeal(t, envelope.Level)
	converge(t, time.Minute, a.county, a.town)
	a.town.line.set(true)
	in := service.Input{Inputs: map[string]any{"to": countyCode}, Note: "提级办理"}
	if _, err := a.county.Box.Step(t.Context(), a.reviewer, a.id, "recall", "", in); err != nil {
		t.Fatalf("%+v", err)
	}
	var refusal *service.InputError
	if _, err := a.county.Box.Paper(a.reviewer, a.id, "opinion"); !errors.As(err, &refusal) || refusal.Fields[0].Code != "key_awaited" {
		t.Errorf("printing without the key: %v", err)
	}
	a.town.line.set(false)
	until(t, "the letter is not printed after healing", func() bool {
		page, err := a.county.Box.Paper(a.reviewer, a.id, "opinion")
		return err == nil && strings.Contains(string(page), "没有少发")
	})
}

//test:long
func TestCountySeesAReviewRecordedInItsName(t *testing.T) {
	t.Parallel()
	for _, level := range []uint16{3, envelope.Level} {
		a := newAppeal(t, level)
		a.town.line.set(true)
		a.step("review", map[string]any{"review_organ": "诸暨市人民政府", "review_decision": "refuse", "review_text": "维持"})
		a.step("close", map[string]any{"close_reason": "performed"})
		a.town.line.set(false)
		inInbox := func() bool {
			var inbox any
			if err := a.county.Box.Call(t.Context(), a.reviewer, "getInbox", nil, nil, &inbox); err != nil {
				t.Fatal(err)
			}
			return strings.Contains(fmt.Sprint(inbox), "乡镇登记了上级意见")
		}
		until(t, "the county cannot read and acknowledge the review", func() bool {
			page, err := a.county.Box.View(a.reviewer, a.id)
			return err == nil && page.State == "closed" && page.Fields["review_text"].V == "维持" && inInbox() && page.Unread
		})
		if _, err := a.county.Box.Step(t.Context(), a.reviewer, a.id, "receipt", "", service.Input{}); err != nil || inInbox() {
			t.Errorf("the row stays after it was read: %v", err)
		}
	}
}
