package assembly

import (
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// hears gives what a caller is told of an erasing: whether at all, and whether
// they may agree.
func (b *testBox) hears(c policy.Caller) (told, agree bool) {
	b.t.Helper()
	list, err := b.Views.Erasures(c)
	if err != nil {
		b.t.Fatal(err)
	}
	return len(list.Items) > 0, len(list.Items) > 0 && list.Items[0].Erasing.MayAgree
}

// TestAccusationIsErased by two people of whom one knows of it; the other reads
// nothing. The accused neither hears of it nor agrees.
func TestAccusationIsErased(t *testing.T) {
	t.Parallel()
	for _, second := range []string{"petition", "deputy"} {
		t.Run(second, func(t *testing.T) {
			b := newTestBox(t)
			b.hire("petition", domain.RolePetitionOfficer, township)
			b.hire("accused", domain.RoleLeader, township)
			b.deputy()
			r, err := b.accuse(
				"petition",
				"petition",
				[]any{b.who("accused")},
				map[string]any{"assigned": []any{b.who("petition"), b.who("leader")}},
			)
			if err != nil {
				t.Fatal(err)
			}
			r = b.step("petition", r, "register", matter.Input{})
			r = b.step("petition", r, "forward", forwarded("above", "当面交接"))
			r = b.step("leader", r, "erase", byRequest)
			for who, want := range map[string][2]bool{"petition": {true, true}, "deputy": {true, true}, "leader": {true, false},
				"accused": {false, false}, "duty": {false, false}} {
				if told, agree := b.hears(b.people[who]); told != want[0] || agree != want[1] {
					t.Errorf("%s hears of it: %v, may agree: %v", who, told, agree)
				}
			}
			if _, err := b.Views.Page(b.people["deputy"], r.ID); !errors.Is(err, errs.ErrNotFound) {
				t.Errorf("who agrees reads it: %v", err)
			}
			if _, err := b.Matters.Step(t.Context(), b.people["accused"], r.ID, "erase", "", byRequest); !errors.Is(err, errs.ErrNotFound) {
				t.Errorf("the accused: %v", err)
			}
			if r, err = b.Matters.Step(t.Context(), b.people[second], r.ID, "erase", "", matter.Input{}); err != nil {
				t.Fatal(err)
			}
			if v, err := b.Views.Page(b.people["leader"], r.ID); err != nil || v.Erasing == nil ||
				v.Erasing.AgreedBy != b.Lookup.StaffName(b.people[second].User) ||
				v.Erasing.Until == 0 {
				t.Fatalf("%+v %v", v.Erasing, err)
			}
			b.clock.advance(matter.ErasingWait)
			if !b.afterWait(r).Erased {
				t.Fatal("not erased")
			}
			b.check()
		})
	}
}

// TestAuditorIsTheSecondPerson where a tenant has one leader, and nowhere else.
func TestAuditorIsTheSecondPerson(t *testing.T) {
	t.Parallel()
	b := newTestBox(t)
	auditor := b.admin(domain.RoleAuditAdmin)
	r := b.step("leader", b.closed("误收"), "erase", byRequest)
	if _, agree := b.hears(auditor); !agree {
		t.Fatal("nobody can agree")
	}
	b.deputy()
	if _, agree := b.hears(auditor); agree {
		t.Error("the auditor decides although another leader can")
	}
	if _, err := b.Matters.Step(t.Context(), auditor, r.ID, "erase", "", matter.Input{}); !errors.Is(err, errs.ErrNotFound) {
		t.Errorf("taken all the same: %v", err)
	}
	if _, err := b.System.People.Disable(t.Context(), b.Matters.Technician(), b.people["deputy"].User, false); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Matters.Step(t.Context(), auditor, r.ID, "erase", "", matter.Input{}); err != nil {
		t.Fatal(err)
	}
	b.clock.advance(matter.ErasingWait)
	if !b.afterWait(r).Erased {
		t.Fatal("not erased")
	}
}
