package node_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/fengqiao/fengqiao/node"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
)

func signInWithCode(t *testing.T, b *countyBox, user, code string) (*service.Session, error) {
	in := api.Credentials{Username: user, Password: fixture.Password, Code: code}
	return b.Box.System.People.SignInWithCode(t.Context(), in, service.Origin{Address: "10.0.0.8"})
}

func inSession(t *testing.T, b *countyBox, s *service.Session, id, body string) any {
	t.Helper()
	_, caller, err := b.Box.Session(s.Token)
	if err != nil {
		t.Fatal(err)
	}
	routes := b.Box.Routes()
	r := routes[slices.IndexFunc(routes, func(r route.Route) bool { return r.ID == id })]
	call := &route.Call{Context: t.Context(), Caller: caller, Session: s, Request: noRequest{}}
	out, err := r.Take(call, func(into any) error { return json.Unmarshal([]byte(body), into) })
	if err != nil {
		t.Fatalf("%s: %v", id, err)
	}
	return out
}

// requireFactor requires a second factor of two administrators, and returns the recovery codes of the security administrator.
func requireFactor(t *testing.T, b *countyBox) []string {
	t.Helper()
	s, err := signInWithCode(t, b, domain.RoleSecurityAdmin, "")
	if err != nil || s.FactorDue != "" {
		t.Fatalf("before it is switched on: %+v, %v", s, err)
	}
	inSession(t, b, s, "putSignInRules", `{"second_factor":["security_admin","audit_admin"],"password_days":0}`)
	code, err := totp.GenerateCode(inSession(t, b, s, "beginSecondFactor", "{}").(people.Enrolment).Secret, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return inSession(t, b, s, "confirmSecondFactor", `{"code":"`+code+`"}`).(people.RecoveryCodes).Codes
}

//test:long
func TestSecondFactorWithTheLineCutAndAtAStandIn(t *testing.T) {
	t.Parallel()
	county, a := newCountyBox(t, countyCode), newCountyBox(t, townA)
	federate(t, county, a)
	sheet := printed(t, county)
	until(t, "the box does not give its keys", func() bool { return a.Box.Custody.Escrowed() })
	converge(t, time.Minute, county, a)

	a.line.set(true)
	codes := requireFactor(t, a)
	if _, err := signInWithCode(t, a, domain.RoleSecurityAdmin, codes[0]); err != nil {
		t.Fatal(err)
	}
	a.line.set(false)
	converge(t, time.Minute, county, a)
	if s, err := signInWithCode(t, county, domain.RoleAuditAdmin, ""); err != nil || s.FactorDue != "" {
		t.Errorf("a township's rules hold for the county's people: %+v, %v", s, err)
	}

	a.stop(t)
	county.failed = make(chan error, 1)
	until(t, "the county does not stand in", func() bool { return county.County().StandIn(t.Context(), townA, sheet) == nil })
	county.again(t)
	guest := domain.RoleSecurityAdmin + "@" + townA
	until(t, "the guest cannot sign in", func() bool { return second(signInWithCode(t, county, guest, codes[1])) == nil })
	for spent, refusal := range map[string]string{"": "code_required", codes[0]: "bad_code", codes[1]: "bad_code"} {
		if _, err := signInWithCode(t, county, guest, spent); !fixture.RefusedAs(err, refusal) {
			t.Errorf("%q signs in at the stand-in: %v", spent, err)
		}
	}
	if s, err := signInWithCode(t, county, domain.RoleAuditAdmin+"@"+townA, ""); err != nil || s.FactorDue != "enrol" {
		t.Errorf("the township's rules do not hold at the stand-in: %+v, %v", s, err)
	}
}

func TestSecondFactorAfterARestore(t *testing.T) {
	t.Parallel()
	old := newCountyBox(t, townA)
	codes := requireFactor(t, old)
	archive, key := archiveOf(t, old)
	old.stop(t)

	b := comeBack(t, node.Restore, old, archive, key)
	review, err := takeRoute(t, b, "getRestoreReview", "")
	listed, _ := json.Marshal(review)
	if err != nil || !strings.Contains(string(listed), `"second_factors","names":["管理员 (security_admin)"]`) {
		t.Errorf("the review is %s, %v", listed, err)
	}
	s, err := signInWithCode(t, b, domain.RoleSecurityAdmin, codes[0])
	if err != nil || s.FactorDue != "codes" {
		t.Fatalf("codes that a restore brought back are kept: %+v, %v", s, err)
	}
	renewed := inSession(t, b, s, "renewRecoveryCodes", "{}").(people.RecoveryCodes).Codes
	if _, err := signInWithCode(t, b, domain.RoleSecurityAdmin, codes[1]); !fixture.RefusedAs(err, "bad_code") {
		t.Errorf("a replaced code signs in: %v", err)
	}
	if s, err = signInWithCode(t, b, domain.RoleSecurityAdmin, renewed[0]); err != nil || s.FactorDue != "" {
		t.Fatalf("%+v, %v", s, err)
	}

	second := api.Credentials{Username: domain.RoleSecurityAdmin, Password: fixture.Password}
	countersign := func() error {
		return b.Box.System.People.Countersign(t.Context(), b.duty, second, service.Origin{}, "county_code", "")
	}
	if err := countersign(); !fixture.RefusedAs(err, "code_required") {
		t.Errorf("a second person confirms with the password alone: %v", err)
	}
	second.Code = renewed[1]
	if err := countersign(); err != nil {
		t.Error(err)
	}

	// The only security administrator has lost phone and codes.
	if err := b.Box.System.People.ResetSecondFactor(t.Context(), b.Box.Technician(), s.User); err != nil {
		t.Fatal(err)
	}
	if s, err = signInWithCode(t, b, domain.RoleSecurityAdmin, ""); err != nil || s.FactorDue != "enrol" {
		t.Errorf("after the technician's reset: %+v, %v", s, err)
	}
}
