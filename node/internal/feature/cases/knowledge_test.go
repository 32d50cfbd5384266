package cases_test

import (
	"fmt"
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/feature/cases"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// TestPartiesKeepTheirLetters: a signed paper lists the parties before the case does.
func TestPartiesKeepTheirLetters(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	fields := map[string]any{"title": "骆建国与陈水根排水纠纷", "type": "0201", "source": "application", "committee": fixture.Committee,
		"assigned": []any{b.People["mediator"].User.String()}, "facts": "陈水根的屋檐越界，雨水冲坏骆建国的墙。水根妻子不肯赔陆仟元整。"}
	for i, party := range [][2]string{{"骆建国", "applicant"}, {"陈水根", "respondent"}} {
		at := fmt.Sprintf("parties/%d/", i)
		fields[at+"name"], fields[at+"role"], fields[at+"consent"] = party[0], party[1], "given"
	}
	r, err := b.Create(t.Context(), b.People["mediator"], "mediation", "", matter.Input{Fields: fields})
	if err != nil {
		t.Fatal(err)
	}
	r = b.Take("mediator", r, "accept", matter.Input{Fields: map[string]any{"violence_check": "none"}})
	r = b.Take("mediator", r, "file", matter.Input{Inputs: map[string]any{"document": "rights_notice"}, Fields: map[string]any{
		"documents/rights_notice/0/signed_by": "骆建国、陈水根", "documents/rights_notice/0/given_on": "2026-03-02"}})
	b.Take("mediator", r, "fail", matter.Input{Fields: map[string]any{"end_reason": "refuse", "remedies": []any{"lawsuit"}}})
	example := apptest.Call[cases.Example](b, "mediator", "draftExample", "id="+r.ID.String(), nil)
	for i, want := range []string{"甲与乙排水纠纷", "乙的屋檐越界，雨水冲坏甲的墙。乙妻子不肯赔约6000元。"} {
		if got := deidentify.Plain(example.Parts[i].Pieces); got != want {
			t.Errorf("it reads %s, want %s", got, want)
		}
	}
}

// TestTemplates: a fresh box has them, and each can be entered as it is.
func TestTemplates(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for register, want := range map[string]int{"reference": 10, "expert": 0} {
		groups := map[string]bool{}
		for _, item := range apptest.Call[cases.TemplateList](b, "leader", "listTemplates", "register="+register, nil).Items {
			groups[item.Group] = true
			if _, err := b.Create(t.Context(), b.People["leader"], register, "add", matter.Input{Fields: item.Values}); err != nil {
				t.Errorf("%s: %v", item.Title, err)
			}
		}
		if len(groups) != want {
			t.Errorf("%s has templates for %v", register, groups)
		}
	}
	own := apptest.Call[cases.TemplateList](b, "mediator", "listTemplates", "register=reference&type=0804", nil).Items
	if len(own) != 1 || own[0].Title != "民间借贷纠纷调解指引" {
		t.Errorf("the guides of one type: %v", own)
	}
}
