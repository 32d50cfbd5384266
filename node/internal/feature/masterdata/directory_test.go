package masterdata_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func TestOnlyTheAdministratorAddsAnOrganisation(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["admin"] = b.Admin(domain.RoleSystemAdmin)
	in := api.OrganisationInput{Name: "林业站", Level: domain.LevelStation, Parent: fixture.Fengqiao}
	if err := b.Try("duty", "createOrganisation", "", in, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("the desk adds one: %v", err)
	}
	made := apptest.Call[api.Organisation](b, "admin", "createOrganisation", "", in)
	if !slices.ContainsFunc(b.Features.MasterData.Organisations().Items, func(o api.Organisation) bool {
		return o.Code == made.Code &&
			o.Name == in.Name
	}) {
		t.Errorf("%+v is not listed", made)
	}
}

func TestColleaguesAreListedByRoleWithoutAdministrators(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	for role, want := range map[string]int{"": len(b.People), domain.RoleMediator: 1, domain.RoleSystemAdmin: 0} {
		if got := apptest.Call[api.PersonList](b, "duty", "listPeople", "role="+role, nil).Items; len(got) != want {
			t.Errorf("role %q: %+v", role, got)
		}
	}
}
