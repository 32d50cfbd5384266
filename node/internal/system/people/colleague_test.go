package people_test

import (
	"errors"
	"regexp"
	"slices"
	"testing"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/passwords"
	"github.com/fengqiao/fengqiao/node/internal/lib/printing"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

func managedBox(t *testing.T) *apptest.Box {
	b := apptest.New(t)
	b.People["security"], b.People["auditor"] = b.Admin(domain.RoleSecurityAdmin), b.Admin(domain.RoleAuditAdmin)
	return b
}

func TestProposedUsernamesAreFreeAndAccepted(t *testing.T) {
	t.Parallel()
	b := managedBox(t)
	for _, c := range [][2]string{
		{"张伟", "zhangwei"}, {"章薇", "zhangwei2"}, {" 张 伟 ", "zhangwei3"}, {"单小曾", "shanxiaoceng"}, {"曾明", "zengming"},
		{"吕丽", "lvli"}, {"李", "li2"}, {"Ann O'Neil", "annoneil"}, {"阿卜杜热合曼·买买提明江·张庄庄", "abodurehemanmaimaitimingji"},
	} {
		got := apptest.Call[people.ProposedUsername](b, "security", "proposeUsername", "", people.ColleagueName{Name: c[0]}).Username
		if got != c[1] {
			t.Errorf("%s gets %q, want %q", c[0], got, c[1])
		}
		grants := []api.GrantInput{{Role: domain.RoleDutyOfficer, Organisation: b.Organisation()}}
		apptest.Call[api.Account](b, "security", "createAccount", "", api.AccountInput{Username: got, Name: c[0], Grants: grants})
	}
	got := apptest.Call[people.ProposedUsername](b, "security", "proposeUsername", "", people.ColleagueName{Name: "？"})
	if got.Username != "" {
		t.Errorf("a name without letters gets %q", got.Username)
	}
}

func TestFirstPasswordsHaveNoLookAlikes(t *testing.T) {
	t.Parallel()
	shape, lookAlike := regexp.MustCompile(`^[a-z]{8}-\d{4}$`), regexp.MustCompile(`[0o1ilbgqsvz]`)
	for range 1000 {
		if p := passwords.InitialPassword(); !shape.MatchString(p) || lookAlike.MatchString(p) {
			t.Fatalf("drew %q", p)
		}
	}
}

func TestNameAndMobileNumberCanBeChanged(t *testing.T) {
	t.Parallel()
	b := managedBox(t)
	duty, id := b.People["duty"].User, "id="+b.UserID("duty")
	b.Lookup.StaffName(duty) // The box now remembers the old name.
	name, phone, empty, short := "王小梅", "138 0000 1234", "", "1380000123"
	got := apptest.Call[api.Account](b, "security", "amendAccount", id, people.ColleagueDetails{Name: &name, Phone: &phone})
	if got.Name != name || got.Phone != domain.NormalPhone(phone) || b.Views.OfficePhone(duty) != got.Phone {
		t.Errorf("%+v; call-outs would dial %q", got, b.Views.OfficePhone(duty))
	}
	told := apptest.Call[api.AuditPage](b, "auditor", "listAudit", "action=amend_account", nil).Items
	if len(told) != 1 || told[0].Sentence != "修改了王小梅（duty01）的姓名、手机" {
		t.Errorf("the audit has %+v", told)
	}
	b.ExpectRefusal("bad_phone", "security", "amendAccount", id, people.ColleagueDetails{Phone: &short})
	b.ExpectRefusal("required", "security", "amendAccount", id, people.ColleagueDetails{Name: &empty})
	if err := b.Try("leader", "amendAccount", id, people.ColleagueDetails{Phone: &empty}, nil); !errors.Is(err, errs.ErrForbidden) {
		t.Errorf("a leader changes a number: %v", err)
	}
	got = apptest.Call[api.Account](b, "security", "amendAccount", id, people.ColleagueDetails{Phone: &empty})
	if got.Name != name || got.Phone != "" {
		t.Errorf("after the number was removed: %+v", got)
	}
	b.Verify()
}

func TestNameChangedByAnyStepIsShown(t *testing.T) {
	t.Parallel()
	b := managedBox(t)
	duty := b.People["duty"].User
	b.Lookup.StaffName(duty)
	b.Take("security", b.MustRecord(duty), "amend", matter.Input{Fields: map[string]any{"name": "王小梅"}})
	// The box forgets the old name just after the store's commit.
	fixture.Until(t, "the old name stays", func() bool {
		fixture.Must(t, b.Ledger.Sync(t.Context()))
		return b.Lookup.StaffName(duty) == "王小梅"
	})
}

func TestSlipCodeHoldsOnlyThePhonesAddress(t *testing.T) {
	t.Parallel()
	b := managedBox(t)
	got := apptest.Call[people.SlipAddress](b, "security", "getSlipAddress", "origin=https://user:secret@192.168.1.10:8443/app?x", nil)
	want, err := printing.QR("https://192.168.1.10:8443/m")
	if err != nil || got.Phone != "https://192.168.1.10:8443/m" || !slices.Equal(got.QR, want) {
		t.Errorf("%+v, %v", got, err)
	}
	for _, origin := range []string{"", "192.168.1.10", "javascript:void(0)", "https://"} {
		b.ExpectRefusal("bad_address", "security", "getSlipAddress", "origin="+origin, nil)
	}
}
