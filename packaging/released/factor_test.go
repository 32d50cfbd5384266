package released_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// A township can require a second factor before its county is upgraded, and can still take its own upgrade back.
func TestSecondFactorBesideAnEarlierRelease(t *testing.T) {
	eachRelease(t, func(t *testing.T, release released.Release) {
		if release.Level < 2 {
			return // The rules for signing in wait for level 2.
		}
		before := release.Program(t)
		county, town := mixedCounty(t, release, before, today(t))
		secret := requireSecondFactor(t, town.URL)
		agree(t, county, town)

		change := func(program string) {
			town.Stop()
			town.Change(program)
			town.Tool("check")
			town.Start()
		}
		change(before)
		in := api.Credentials{Username: "security_admin", Password: password}
		if release.Level < 3 { // It knows no second factor.
			released.SignIn(t, town.URL, in.Username, password).Do(http.MethodGet, "/sign-in", nil, nil)
		} else {
			needsSecondFactor(t, town.URL, in.Username, secret, time.Now())
		}
		change(today(t))
		if released.Visit(t, town.URL).Try(http.MethodPost, "/session", in, nil) == nil {
			t.Error("the second factor is gone after the second upgrade")
		}
		town.Tool("user", "reset-second-factor", in.Username)
		var s api.Session
		if released.Visit(t, town.URL).Do(http.MethodPost, "/session", in, &s); s.SecondFactorDue != "enrol" {
			t.Errorf("after the technician's reset, due is %q", s.SecondFactorDue)
		}
	})
}

// requireSecondFactor has the security administrator require a second factor of that role and enrol one. It returns the secret.
func requireSecondFactor(t *testing.T, url string) string {
	admin := released.SignIn(t, url, "security_admin", password)
	admin.Do(http.MethodPut, "/sign-in/rules", map[string]any{"second_factor": []string{"security_admin"}, "password_days": 0}, nil)
	var shown struct{ Secret string }
	admin.Do(http.MethodPost, "/session/second-factor/secret", struct{}{}, &shown)
	admin.Do(http.MethodPost, "/session/second-factor", api.SecondCode{Code: codeAt(t, shown.Secret, time.Now())}, nil)
	return shown.Secret
}

// needsSecondFactor checks that a person signs in with a code and not without.
func needsSecondFactor(t *testing.T, url, name, secret string, now time.Time) {
	t.Helper()
	in := api.Credentials{Username: name, Password: password}
	if released.Visit(t, url).Try(http.MethodPost, "/session", in, nil) == nil {
		t.Errorf("%s signs in without the second factor", name)
	}
	in.Code = codeAt(t, secret, now.Add(30*time.Second)) // The enrolment may have spent the present code.
	released.Visit(t, url).Do(http.MethodPost, "/session", in, nil)
}

func codeAt(t *testing.T, secret string, at time.Time) string {
	t.Helper()
	code, err := totp.GenerateCode(secret, at)
	if err != nil {
		t.Fatal(err)
	}
	return code
}
