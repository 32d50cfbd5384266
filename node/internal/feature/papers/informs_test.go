package papers_test

import (
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestPapersInformPeople: what citizens get in their hands says who has their
// data, and whom to ask; before a telephone was entered there is room for it.
func TestPapersInformPeople(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.HirePetitionOfficer()
	r, err := b.Create(
		t.Context(),
		b.People["petition"],
		"petition",
		"",
		matter.Input{
			Fields: map[string]any{"title": "诉求", "content": "内容", "channel": "visit", "class": "suggestion", "petitioners/0/name": "张三"},
		},
	)
	if err != nil {
		t.Fatal(err)
	}
	says := func(want string) {
		t.Helper()
		page, err := b.Paper(b.People["petition"], r.ID, "registration")
		if err != nil || !strings.Contains(string(page), "个人信息告知：枫桥镇（电话 "+want+"）") {
			t.Errorf("%v\n%s", err, page)
		}
	}
	says(printing.Unfilled)
	if _, err := b.Step(t.Context(), b.Admin(domain.RoleSystemAdmin), b.Ledger.Policy.Load().ByCode[fixture.Fengqiao].Record, "amend", "",
		matter.Input{Fields: map[string]any{"phone": "0575-87010000"}}); err != nil {
		t.Fatal(err)
	}
	says("0575-87010000")
	event := b.NewEvent("duty", "路灯")
	if page, err := b.Paper(b.People["duty"], event.ID, "sheet"); err != nil || strings.Contains(string(page), "个人信息告知") {
		t.Errorf("an internal sheet: %v", err)
	}
}

// TestOpinionNamesTheRequest: the law wants it in the letter, also where the form had
// only what people told.
func TestOpinionNamesTheRequest(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.HirePetitionOfficer()
	r, err := b.Create(t.Context(), b.People["petition"], "petition", "", matter.Input{Fields: map[string]any{
		"title": "道路积水", "channel": "letter", "class": "suggestion", "content": "门前排水沟堵塞", "petitioners/0/name": "欧阳一"}})
	if err != nil {
		t.Fatal(err)
	}
	r = b.Take("petition", r, "register", matter.Input{})
	r = b.Take("petition", r, "accept", matter.Input{Fields: map[string]any{"accepted_on": "2026-03-02"}})
	r = b.Take("petition", r, "reply", matter.Input{Fields: map[string]any{"decision": b.FirstCode("petition_decision"),
		"reply": "三日内疏通", "basis": "条例", "replied_on": "2026-03-02"}})
	page, err := b.Paper(b.People["petition"], r.ID, "opinion")
	if err != nil || !strings.Contains(string(page), "一、信访人的请求</h2><p class=\"text\">门前排水沟堵塞") {
		t.Errorf("%s %v", page, err)
	}
}
