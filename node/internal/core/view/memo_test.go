package view_test

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestAMemoHoldsOnlyWhileNothingChanges(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	r, duty := b.NewEvent("grid", "路灯不亮"), b.People["duty"]
	var memo view.Memo[int]
	memo.For(b.Views.For(duty)).Put(r, 7)
	expect := func(what string, c policy.Caller, r *domain.Record, want int) {
		t.Helper()
		if got, found := memo.For(b.Views.For(c)).Get(r); got != want || found != (want != 0) {
			t.Errorf("%s finds %d, want %d", what, got, want)
		}
	}
	colleague, demoted, locked, english := duty, duty, duty, duty
	colleague.User, demoted.Grants, locked.Away, english.Lang = b.People["grid"].User, b.People["grid"].Grants, true, "en"
	expect("a colleague", colleague, r, 0)
	expect("another role", demoted, r, 0)
	expect("a locked session", locked, r, 0)
	expect("another language", english, r, 0)
	expect("an inherited protection", duty, r.Protected(&domain.Protection{Accuses: true}), 0)
	expect("a later state", duty, b.Take("duty", r, "accept", matter.Input{}), 0)
	expect("the same question", duty, r, 7)
	b.Hire("second", domain.RoleDutyOfficer, fixture.Fengqiao)
	expect("a new policy", duty, r, 0)
}
