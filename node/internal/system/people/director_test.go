package people_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// withSecurity opens a township in which "security" is the security administrator.
func withSecurity(t *testing.T) *apptest.Box {
	t.Parallel()
	b := apptest.New(t)
	b.People["security"] = b.Admin(domain.RoleSecurityAdmin)
	return b
}

func name(b *apptest.Box, by, user string) people.Director {
	b.T.Helper()
	b.Time.Add(time.Minute)
	return apptest.Call[people.Director](b, by, "putDirector", "", people.DirectorInput{User: user})
}

func directs(b *apptest.Box, who string) bool {
	return b.Ledger.Policy.Load().Directs(b.People[who].User) == b.Organisation()
}

func TestTheInboxAsksForTheDirectorOnce(t *testing.T) {
	b := withSecurity(t)
	asks := func() bool {
		sources := b.Views.ViewHooks.Inbox
		source := sources[slices.IndexFunc(sources, func(s view.InboxSource) bool { return s.ID == "director" })]
		rows, err := source.Read(t.Context(), b.Views.For(b.People["security"]))
		fixture.Must(t, err)
		return len(rows) > 0
	}
	if !asks() {
		t.Fatal("a box without an answer does not ask")
	}
	if got := name(b, "security", ""); !got.Answered || got.User != "" || asks() {
		t.Errorf("after the answer nobody: %+v, asks %t", got, asks())
	}
}

func TestOnlyTheSecurityAdministratorNamesAColleagueOfTheCentre(t *testing.T) {
	b := withSecurity(t)
	for _, who := range []string{"duty", "leader"} {
		if err := b.Try(who, "putDirector", "", people.DirectorInput{User: b.UserID(who)}, nil); !errors.Is(err, errs.ErrForbidden) {
			t.Errorf("%s names themselves: %v", who, err)
		}
	}
	emergency, _ := b.System.People.AccountByName("break-glass")
	for _, user := range []string{b.UserID("station"), b.UserID("grid"), b.UserID("security"), emergency.String(), "no id"} {
		b.ExpectRefusal("user: not_of_the_centre", "security", "putDirector", "", people.DirectorInput{User: user})
	}
	if got := name(b, "security", b.UserID("duty")); got.User != b.UserID("duty") || !directs(b, "duty") {
		t.Fatalf("named: %+v", got)
	}
	if name(b, "security", b.UserID("leader")); directs(b, "duty") || !directs(b, "leader") {
		t.Error("the earlier director stays")
	}
	var audited []string
	fixture.Must(t, b.Ledger.Storage.Audit.Each(t.Context(), audit.Filter{Actor: b.UserID("security")}, func(e audit.Entry) error {
		if e.Action == "name_director" {
			audited = append(audited, e.Object)
		}
		return nil
	}))
	if !slices.Equal(audited, []string{b.UserID("duty"), b.UserID("leader")}) {
		t.Errorf("the audit has %q", audited)
	}
	b.Stop()
	fixture.Must(t, ledger.DropStore(b.Dir)) // A backup holds the journal.
	for range 2 {
		if b.Start(); !directs(b, "leader") {
			t.Error("a start forgets the director")
		}
		b.Stop()
	}
	b.Start()
	_, err := b.System.People.SetGrants(t.Context(), b.People["security"], b.People["leader"].User,
		[]domain.Grant{{Role: domain.RoleVillageCadre, Organisation: fixture.Village}})
	if fixture.Must(t, err); directs(b, "leader") {
		t.Error("somebody who went to a village still directs the centre")
	}
	b.Verify()
}

func TestASoleAdministratorNamesThemselvesOnlyWithALeader(t *testing.T) {
	b := withSecurity(t)
	b.People["clerk"] = hireSoleAdmin(t, b)
	leader := b.Ledger.Policy.Load().Accounts[b.People["leader"].User].Username
	in := people.DirectorInput{User: b.UserID("clerk")}
	refused := []*api.Credentials{nil, {Username: "clerk", Password: fixture.Password}, {Username: leader, Password: "wrong"}}
	for _, in.Countersign = range refused {
		if err := b.Try("clerk", "putDirector", "", in, nil); !errors.Is(err, errs.ErrCountersign) || directs(b, "clerk") {
			t.Fatalf("with %+v: %v", in.Countersign, err)
		}
	}
	in.Countersign = &api.Credentials{Username: leader, Password: b.NewPassword(leader)}
	if apptest.Call[people.Director](b, "clerk", "putDirector", "", in); !directs(b, "clerk") {
		t.Fatal("a leader's consent is not enough")
	}
	name(b, "clerk", "")
	shown := apptest.Call[people.AccountChanges](b, "leader", "listAccountChanges", "", nil).Items
	if shown[0].Text != "不设综治中心主任" || shown[1].Text != "指定为综治中心主任" || shown[1].Username != "clerk" {
		t.Errorf("the leader is shown %+v", shown)
	}
}

func TestTheDirectorReadsDisputesAndTakesNoLeadersStep(t *testing.T) {
	b := withSecurity(t)
	r := b.NewDispute("院墙纠纷")
	def, _ := b.Ledger.Policy.Load().Definition(r.Definition)
	expect := func(reads bool) {
		t.Helper()
		b.RunUntilIdle()
		duty := b.People["duty"]
		page, err := b.View(duty, r.ID)
		list, unlisted := b.Views.Query(t.Context(), duty, view.Query{Queue: "all", Kinds: []string{def.ID}})
		fixture.Must(t, errors.Join(err, unlisted))
		if (page.Title == "院墙纠纷") != reads || (list.Items[0].Sight == domain.SightTeam) != reads {
			t.Errorf("should read: %t; title %q, sight in the list %d", reads, page.Title, list.Items[0].Sight)
		}
		for _, a := range page.Actions {
			if step, known := def.Step(a.Step); known && !slices.Contains(step.Roles, domain.RoleDutyOfficer) {
				t.Errorf("a duty officer is offered %s", a.Step)
			}
		}
	}
	expect(false)
	name(b, "security", b.UserID("duty"))
	expect(true)
	name(b, "security", "")
	expect(false)
}

func TestEveryBoxOfTheCountyKnowsTheDirector(t *testing.T) {
	t.Parallel()
	c, county, town, neighbour := apptest.NewCounty(t)
	town.People["security"], neighbour.People["security"] = town.Admin(domain.RoleSecurityAdmin), neighbour.Admin(domain.RoleSecurityAdmin)
	name(town, "security", town.UserID("duty"))
	neighbour.ExpectRefusal("user: not_of_the_centre", "security", "putDirector", "", people.DirectorInput{User: town.UserID("duty")})
	c.Verify()
	for _, b := range []*apptest.Box{county, town, neighbour} {
		if got := b.Ledger.Policy.Load().Directs(town.People["duty"].User); got != fixture.Fengqiao {
			t.Errorf("the box of %s says %q", b.Organisation(), got)
		}
	}
}
