package people_test

import (
	"errors"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func contact(name, phone, role, unit string) api.AccountInput {
	return api.AccountInput{Name: name, Phone: phone, Contact: true, Grants: []api.GrantInput{{Role: role, Organisation: unit}}}
}

func TestAContactActsOnlyOnceTheyHaveALogin(t *testing.T) {
	t.Parallel()
	b := managedBox(t)
	made := apptest.Call[api.Account](b, "security", "createAccount", "", contact("孟芳", "13900000001", domain.RoleLeader, fixture.Fengqiao))
	id, err := envelope.ParseRecordID(made.ID)
	if err != nil || !made.Contact || made.Initial != "" {
		t.Fatalf("%+v %v", made, err)
	}
	p := b.Ledger.Policy.Load()
	_, acts := b.CallerByName(made.Username)
	if acts || p.Works(made.ID) || p.OthersHold(domain.RoleLeader, p.Accounts[b.People["leader"].User]) {
		t.Error("work can be left to a contact")
	}
	from := people.Origin{Address: "10.0.0.5"}
	if _, err := b.SignIn(t.Context(), made.Username, "", from); !errors.Is(err, errs.ErrCredentials) {
		t.Errorf("a contact signs in: %v", err)
	}

	apptest.Call[api.Account](b, "security", "amendAccount", "id="+made.ID, people.ColleagueDetails{Username: new("Meng01"), Post: new("镇长")})
	given := apptest.Call[api.Account](b, "security", "passwordAccount", "id="+made.ID, nil)
	s, err := b.SignIn(t.Context(), "meng01", given.Initial, from)
	if err != nil || s.User != id || !s.MustChange || given.Contact || given.Post != "镇长" || !b.Ledger.Policy.Load().Works(made.ID) {
		t.Fatalf("%+v %v", given, err)
	}
	err = b.Try("security", "amendAccount", "id="+made.ID, people.ColleagueDetails{Username: new("other")}, nil)
	if !fixture.RefusedAs(err, "has_login") {
		t.Errorf("a login is renamed: %v", err)
	}
}

func TestSlipsInPeopleAreRefused(t *testing.T) {
	t.Parallel()
	b := managedBox(t)
	first := contact("王值班", "13900000001", domain.RoleDutyOfficer, fixture.Fengqiao)
	apptest.Call[api.Account](b, "security", "createAccount", "", first)
	first.Contact, first.Username = false, "wangzhiban2"
	for _, c := range []struct {
		in   api.AccountInput
		want string
	}{
		{first, "twin"},
		{contact("王 值班", "139 0000 0001", domain.RoleVillageCadre, fixture.Village), "twin"},
		{contact("甲", "abc", domain.RoleVillageCadre, fixture.Village), "bad_phone"},
		{contact("甲", "", domain.RoleGridMember, fixture.Station), "role_misfit"},
		{contact("甲", "", domain.RoleMediator, fixture.Village), "role_misfit"},
		{contact("甲", "", domain.RoleDutyOfficer, fixture.Village), "role_misfit"},
		{contact("甲", "", domain.RoleAuditAdmin, fixture.Fengqiao), "needs_login"},
	} {
		if err := b.Try("security", "createAccount", "", c.in, nil); !fixture.RefusedAs(err, c.want) {
			t.Errorf("%+v: %v", c.in, err)
		}
	}
	namesake := apptest.Call[api.Account](b, "security", "createAccount", "", contact("王值班", "", domain.RoleVillageCadre, fixture.Village))
	err := b.Try("security", "amendAccount", "id="+namesake.ID, people.ColleagueDetails{Phone: new("13900000001")}, nil)
	if !fixture.RefusedAs(err, "twin") {
		t.Errorf("a change makes a twin: %v", err)
	}
}

func TestSlipsInUnitsAreRefused(t *testing.T) {
	t.Parallel()
	b := apptest.New(t)
	b.People["system"] = b.Admin(domain.RoleSystemAdmin)
	for _, c := range []struct {
		in   api.OrganisationInput
		want string
	}{
		{api.OrganisationInput{Name: "枫源村", Level: domain.LevelVillage, Parent: fixture.Fengqiao}, "taken"},
		{api.OrganisationInput{Name: "枫源村委会", Level: domain.LevelVillage, Parent: fixture.Fengqiao}, "taken"},
		{api.OrganisationInput{Name: "东溪村", Level: domain.LevelVillage, Parent: fixture.Fengqiao, Phone: "abc"}, "bad_phone"},
		{api.OrganisationInput{Name: "东溪村", Level: domain.LevelVillage, Parent: fixture.Fengqiao, Lat: 29_000_000}, "half_point"},
		{api.OrganisationInput{Name: "东溪村", Level: domain.LevelVillage, Parent: fixture.Station}, "parent_misfit"},
		{api.OrganisationInput{Name: "第一网格", Level: domain.LevelGrid, Parent: fixture.Fengqiao}, "parent_misfit"},
	} {
		if err := b.Try("system", "createOrganisation", "", c.in, nil); !fixture.RefusedAs(err, c.want) {
			t.Errorf("%+v: %v", c.in, err)
		}
	}

	// A unit with all these faults, as an earlier release stored them, can still be changed otherwise.
	code := policy.MakeCode(fixture.Fengqiao, "old")
	old, err := b.Matters.Create(t.Context(), b.Ledger.OwnCaller(), records.KindOrganisation, "", matter.Input{Fields: map[string]any{
		"code": code, "name": "枫源村", "level": domain.LevelGrid, "parent": fixture.Fengqiao, "phone": "abc"}})
	fixture.Must(t, err)
	amend := func(fields map[string]any) error {
		_, err := b.Matters.Step(t.Context(), b.People["system"], old.ID, "amend", "", matter.Input{Fields: fields})
		return err
	}
	fixture.Must(t, amend(map[string]any{"abbr": "源", "phone": "abc"}))
	if err := amend(map[string]any{"name": "司法所"}); !fixture.RefusedAs(err, "taken") {
		t.Errorf("a new name makes a twin: %v", err)
	}
}
