package petitions_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/letters"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestCountysReviewWinsWhenItsOwnBoxWasCutOff(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := apptest.NewCounty(t)
	c.RaiseLevel()
	a.People["clerk"] = fixture.Hire(t, a.Box, fixture.Account("clerk", "信访员", domain.RolePetitionOfficer, fixture.Fengqiao))
	c.RunUntilIdle()
	type values = map[string]any
	r, err := a.Create(t.Context(), a.People["clerk"], "petition", "", matter.Input{Fields: values{"title": "补偿款少发",
		"channel": "visit", "class": "claim", "legal_route": "petition", "content": "少发三千元", "petitioners/0/name": "楼金花"}})
	if err != nil {
		t.Fatal(err)
	}
	take := func(step string, fields values) { r = a.Take("clerk", r, step, matter.Input{Fields: fields}) }
	today := time.UnixMilli(r.CreatedAt).In(records.Local).Format(time.DateOnly)
	take("register", nil)
	take("accept", values{"accepted_on": today})
	take("reply", values{"decision": "refuse", "reply": "没有少发", "basis": "土地管理法", "replied_on": today})
	take("request_review", nil)
	take("refer_review", nil)
	c.RunUntilIdle()
	countyBox.Take("officer", r, "decide_review", matter.Input{Inputs: values{"decision": "support"}, Note: "应当补发"})
	take("review", values{"review_organ": "诸暨市人民政府", "review_decision": "refuse", "review_text": "维持"})
	c.Send(a)
	c.RunUntilIdle()

	page, err := a.View(a.People["clerk"], r.ID)
	if err != nil || page.Fields["review_decision"].V != "support" || !strings.Contains(fmt.Sprint(page.Notes), "已改按上级的意见") {
		t.Errorf("the township has %+v with the notes %+v, %v", page.Fields, page.Notes, err)
	}
	letter, err := a.Paper(a.People["clerk"], r.ID, "review")
	for _, want := range []string{"予以支持", "应当补发", "诸暨市人民政府（印章）", records.ChineseDate(r.CreatedAt)} {
		if !strings.Contains(string(letter), want) {
			t.Errorf("the letter lacks %s: %v", want, err)
		}
	}
	c.Verify()
}

// TestCountySendsAPetitionBackOverACutLine has the township do something else while the county's remand is on its way.
func TestCountySendsAPetitionBackOverACutLine(t *testing.T) {
	t.Parallel()
	c, countyBox, a, _ := apptest.NewCounty(t)
	c.RaiseLevel()
	a.People["clerk"] = fixture.Hire(t, a.Box, fixture.Account("clerk", "信访员", domain.RolePetitionOfficer, fixture.Fengqiao))
	c.RunUntilIdle()
	type values = map[string]any
	issued := 0
	for _, way := range []string{"waits", "upholds", "upholds, first", "remands", "remands, first", "remands and asks again, first"} {
		r, err := a.Create(t.Context(), a.People["clerk"], "petition", "", matter.Input{Fields: values{"title": "补偿款少发",
			"channel": "visit", "class": "claim", "legal_route": "petition", "content": "少发三千元", "petitioners/0/name": "楼金花"}})
		if err != nil {
			t.Fatal(err)
		}
		take := func(step string, fields values) {
			if r, err = a.Step(t.Context(), a.People["clerk"], r.ID, step, "", matter.Input{Fields: fields}); err != nil {
				t.Fatalf("%s: %s: %v", way, step, err)
			}
		}
		today := time.UnixMilli(r.CreatedAt).In(records.Local).Format(time.DateOnly)
		appeal := func() {
			take("reply", values{"decision": "refuse", "reply": "没有少发", "basis": "土地管理法", "replied_on": today})
			take("request_review", nil)
		}
		decide := func(decision string) {
			take("refer_review", nil)
			c.RunUntilIdle()
			countyBox.Take("officer", r, "decide_review", matter.Input{Inputs: values{"decision": decision}, Note: "面积有误"})
		}
		take("register", nil)
		take("accept", values{"accepted_on": today})
		appeal()
		decide("remand")
		if strings.HasPrefix(way, "upholds") {
			take("review", values{"review_organ": "诸暨市人民政府", "review_decision": "refuse", "review_text": "维持"})
			take("close", values{"close_reason": "performed"})
		} else if way != "waits" {
			take("review", values{"review_organ": "诸暨市人民政府", "review_decision": "remand", "review_text": "重办"})
		}
		if strings.Contains(way, "again") {
			appeal()
		}
		if strings.HasSuffix(way, "first") {
			c.Send(a)
		} else {
			c.Send(countyBox)
		}
		if c.RunUntilIdle(); !strings.Contains(way, "again") {
			appeal()
		}
		decide("support")
		c.RunUntilIdle()
		r, err = a.Ledger.Record(r.ID)
		if err != nil || r.State != "reviewed" || r.Text("review_decision") != "support" || letters.Remands(r.Steps) != 1 {
			t.Fatalf("%s: %s %v %v", way, r.State, r.Open, err)
		}
		void := matter.Input{Fields: values{"review_decision": "remand"}, Inputs: values{"reason": "typo"}}
		if _, err := a.Step(t.Context(), a.People["clerk"], r.ID, "amend", "", void); !fixture.RefusedAs(err, "not_reviewer") {
			t.Errorf("%s: the township voids the county's decision: %v", way, err)
		}
		for i, remedy := range []string{"枫桥镇人民政府应当自收到本意见书之日起三十日内重新办理，并重新出具处理意见书", "请求复核"} {
			issued++
			letter, err := a.Paper(a.People["clerk"], r.ID, fmt.Sprint("review.", i))
			for _, want := range []string{remedy, r.Number, fmt.Sprintf("信复查〔%s〕%04d号", today[:4], issued)} {
				if !strings.Contains(string(letter), want) {
					t.Errorf("%s: letter %d lacks %s: %v", way, i, want, err)
				}
			}
			indexed, err := a.System.Search.SearchText(a.People["clerk"], r)
			if want := fmt.Sprintf("信复查〔%s〕%04d号", today[:4], issued); !strings.Contains(fmt.Sprint(indexed.Numbers), want) {
				t.Errorf("%s: it is found by %v, and not by %s: %v", way, indexed.Numbers, want, err)
			}
		}
		awaits := func(want string, reminds bool) {
			page, err := a.View(a.People["clerk"], r.ID)
			got := ""
			for _, p := range page.Papers {
				if p.Letter != nil && p.Letter.Awaits == "review" {
					got += p.ID
				}
			}
			if err != nil || got != want || strings.Contains(fmt.Sprint(page.Notes), "还没有送达信访人") != reminds {
				t.Errorf("%s: %q wait with the notes %v, want %q: %v", way, got, page.Notes, want, err)
			}
		}
		awaits("review.0review.1", true)
		a.Take("clerk", r, "serve_letter", matter.Input{Inputs: values{"letter": "review", "day": today, "how": "post"}})
		awaits("review.1", false)
		take("serve", values{"served_on": today})
		awaits("", false)
	}
	c.Verify()
}
