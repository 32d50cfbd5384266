package assembly

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// typedCommittee makes the committee "01" through the API, with a mediator.
func (b *testBox) typedCommittee() {
	b.t.Helper()
	in := api.OrganisationInput{Code: "01", Name: "调委会" + b.Ledger.Organisation(), Level: "committee", Parent: b.Ledger.Organisation(),
		Abbr: "调"}
	if _, err := b.Features.MasterData.CreateOrganisation(b.t.Context(), b.Matters.Technician(), in); err != nil {
		b.t.Fatal(err)
	}
	b.hireMediator()
}

func (b *testBox) hireMediator() {
	b.people["mediator"] = fixture.Hire(b.t, b.Box, fixture.Account("med", "调解员", domain.RoleMediator, "01"))
}

// presentMediator returns the mediator with the grants that the account has now, as a session does.
func (b *testBox) presentMediator() policy.Caller {
	c := b.people["mediator"]
	c.Grants = b.Ledger.Policy.Load().Accounts[c.User].Grants
	b.people["mediator"] = c
	return c
}

func (b *testBox) disputeAt01(by policy.Caller) *domain.Record {
	b.t.Helper()
	r, err := b.Matters.Create(b.t.Context(), by, "mediation", "", matter.Input{Fields: map[string]any{
		"title": "排水纠纷", "type": "01", "source": "application", "committee": "01", "facts": "两家争执", "violence_check": "none",
		"assigned":       []string{b.people["mediator"].User.String()},
		"parties/0/name": "甲某某", "parties/0/role": "applicant", "parties/0/consent": "given",
		"parties/1/name": "乙某某", "parties/1/role": "respondent", "parties/1/consent": "given"}})
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

func (b *testBox) acceptedAt01() *domain.Record {
	b.t.Helper()
	return b.step("mediator", b.disputeAt01(b.presentMediator()), "accept", matter.Input{})
}

// hidesFromMediator checks both the page of a record and the filter of searches.
func (b *testBox) hidesFromMediator(id envelope.RecordID) {
	b.t.Helper()
	r, err := b.Ledger.Record(id)
	if err != nil {
		b.t.Fatal(err)
	}
	p, who := b.Ledger.Policy.Load(), b.presentMediator().Subject
	def, _ := p.Definition(r.Definition)
	if domain.SightOf(p, who, def, r) != domain.SightNone || domain.ScopeOf(p, who, domain.SightSummary).Holds(domain.ScopeTerms(def, r)) {
		b.t.Errorf("the mediator of %s sees a case of %s", b.Ledger.Organisation(), r.Custodian)
	}
}

// keepsCommittee checks that the county has a case under the township's own committee, and that work and numbers go on.
func (b *testBox) keepsCommittee(county *testBox, before *domain.Record) {
	b.t.Helper()
	r, err := county.Ledger.Record(before.ID)
	if err != nil {
		b.t.Fatal(err)
	}
	if name := county.Lookup.NameOf(r.Text("committee")); name != "调委会"+b.Ledger.Organisation() || r.Number != before.Number ||
		r.Text("type") != "01" {
		b.t.Errorf("%s became %s of type %s at %s", before.Number, r.Number, r.Text("type"), name)
	}
	if next := b.acceptedAt01(); next.Custodian != b.Ledger.Organisation() || !strings.HasSuffix(next.Number, "0002号") {
		b.t.Errorf("the next case is %s of %s", next.Number, next.Custodian)
	}
	b.step("mediator", r, "note", matter.Input{Note: "继续调解"})
}

func TestTwoTownshipsGiveOneCode(t *testing.T) {
	for _, when := range []string{"alone", "during a cut"} {
		t.Run(when, func(t *testing.T) {
			c, county, a, b := newTestCounty(t)
			join := func() { c.join(county); c.join(a); c.join(b); c.heal() }
			if when != "alone" {
				join()
			}
			a.typedCommittee()
			b.typedCommittee()
			first, second := a.acceptedAt01(), b.acceptedAt01()
			if when == "alone" {
				join()
			}
			c.heal()
			a.hidesFromMediator(second.ID)
			b.hidesFromMediator(first.ID)
			a.keepsCommittee(county, first)
			b.keepsCommittee(county, second)
			c.heal()
			c.converged()
			if county.Ledger.Policy.Load().ByCode["01"] != nil || len(b.Ledger.County.Undecided.List()) > 0 {
				t.Errorf("the loose code came in, or conflicts are left: %v", b.Ledger.County.Undecided.List())
			}
		})
	}
}

func TestAccusedUnitStaysAccusedAfterJoining(t *testing.T) {
	c, county, a, _ := newTestCounty(t)
	a.typedCommittee()
	r, err := a.Matters.Create(t.Context(), a.people["duty"], "event", "register",
		matter.Input{Fields: map[string]any{"title": "举报", "type": "01", "restricted": "informer", "accused": "01"}})
	if err != nil {
		t.Fatal(err)
	}
	c.join(county)
	c.join(a)
	protected, err := a.Ledger.Record(r.ID)
	for _, r := range []*domain.Record{protected, r.Bare()} {
		if accused, failed := a.Lookup.AccusedOf(r); errors.Join(err, failed) != nil || !slices.Contains(accused, township+"_01") {
			t.Errorf("accused are %v: %v %v", accused, err, failed)
		}
	}
}

func TestCaseTooLargeToRestateSurvivesJoining(t *testing.T) {
	c, county, a, b := newTestCounty(t)
	a.typedCommittee()
	b.typedCommittee()
	justice := fixture.Hire(t, b.Box, fixture.Account("justice", "司法所长", domain.RoleJusticeOfficer, other))
	accepted := b.step("mediator", b.disputeAt01(justice), "accept", matter.Input{})
	large := b.disputeAt01(justice)
	for range 15 {
		large = b.step("mediator", large, "note", matter.Input{Note: strings.Repeat("话", 3900)})
	}
	c.join(county)
	c.join(a)
	c.join(b)
	c.heal()
	if r, err := county.Ledger.Record(large.ID); err != nil || len(r.Appended) < 15 || r.Text("committee") != "01" {
		t.Fatalf("the county lacks some of the large case: %v", err)
	}
	a.hidesFromMediator(large.ID)
	b.keepsCommittee(county, accepted)
}

func TestUnitLostUnderAnEarlierReleaseIsRegained(t *testing.T) {
	c, county, a, b := newTestCounty(t)
	c.join(county)
	c.join(a)
	c.join(b)
	c.heal()
	for _, box := range []*testBox{a, b} { // Release 35a668dc stored a code as it was given.
		err := box.Ledger.Do(t.Context(), func(turn *ledger.Turn) error {
			_, ref, _ := turn.Policy().Kind(records.KindOrganisation)
			own := box.Ledger.Organisation()
			_, err := turn.Stage(&envelope.Operation{Record: records.DivisionID("01"), Class: envelope.ClassA, Step: "create", Definition: ref,
				Actor: envelope.Actor{Organisation: own, Role: domain.RoleTechnician},
				Open:  map[string]any{"code": "01", "name": "调委会" + own, "level": "committee", "parent": own, "abbr": "调"}}, nil)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		box.hireMediator()
	}
	first, vanished := a.acceptedAt01(), b.acceptedAt01()
	misfiled := b.disputeAt01(fixture.Hire(t, b.Box, fixture.Account("justice", "司法所长", domain.RoleJusticeOfficer, other)))
	c.heal()
	a.hidesFromMediator(misfiled.ID)
	b.hidesFromMediator(first.ID)

	a.runNow("migrations")
	b.runNow("migrations")
	c.heal()
	a.keepsCommittee(county, first)
	b.keepsCommittee(county, vanished)
	if r, err := county.Ledger.Record(misfiled.ID); err != nil || r.Text("committee") != other+"_01" {
		t.Errorf("the misfiled case: %+v %v", r, err)
	}
	if len(a.Ledger.RegainedCheck()) != 0 || len(b.Ledger.RegainedCheck()) != 1 {
		t.Error("the township that lost its unit is not the one that is told")
	}
}

func TestBoxMakesTheCodeOfAUnit(t *testing.T) {
	b := newBoxOf(t, township, domain.LevelTownship)
	admin := fixture.Hire(t, b.Box, fixture.Account("second", "管理员", domain.RoleSystemAdmin, township))
	var codes []string
	for _, admin.Key = range []string{"one", "one", "two"} {
		o, err := b.Features.MasterData.CreateOrganisation(t.Context(), admin,
			api.OrganisationInput{Name: "农技站" + admin.Key, Level: "station", Parent: township})
		if err != nil || !strings.HasPrefix(o.Code, township+"-") {
			t.Fatal(o, err)
		}
		codes = append(codes, o.Code)
	}
	if codes[0] != codes[1] || codes[0] == codes[2] {
		t.Errorf("a request, its repetition and another gave %v", codes)
	}
}

// The county takes a matter over while the township, which has not read the order yet, writes on it.
func TestWrittenRightAfterJoiningIsKept(t *testing.T) {
	member := func(org, level string) *testBox {
		spec := fixture.CountyMember(org)
		spec.Level = 1
		return newMember(t, org+" before joining", org, level, spec)
	}
	c, county, a := newCounty(t), member("330681", domain.LevelCounty), member(township, domain.LevelTownship)
	if err := a.Ledger.ExpectLevel(3); err != nil {
		t.Fatal(err)
	}
	c.join(county)
	c.join(a)
	r := a.step("duty", a.reportHere("入网时的事"), "accept", matter.Input{})
	r = a.step("duty", r, "offer", offerTo("330681"))
	c.live(a)
	c.apply(county, len(c.Batches))
	county.step("duty", r, "take_over", quoting(r))
	c.live(county)
	a.step("duty", r, "note", matter.Input{Note: "补充一句"})
	c.heal()
	got, err := county.Ledger.Record(r.ID)
	if err != nil || !slices.ContainsFunc(got.Appended, func(e domain.Entry) bool { return e.Step == "note" }) {
		t.Errorf("the county lacks the note: %v %v", c.verdicts(a), err)
	}
}
