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
		admin := released.SignIn(t, town.URL, "security_admin", password)
		admin.Do(http.MethodPut, "/sign-in/rules", map[string]any{"second_factor": []string{"security_admin"}, "password_days": 0}, nil)
		var shown struct{ Secret string }
		admin.Do(http.MethodPost, "/session/second-factor/secret", struct{}{}, &shown)
		code, err := totp.GenerateCode(shown.Secret, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		admin.Do(http.MethodPost, "/session/second-factor", api.SecondCode{Code: code}, nil)
		agree(t, county, town)

		change := func(program string) {
			town.Stop()
			town.Change(program)
			town.Tool("check")
			town.Start()
		}
		change(before)
		released.SignIn(t, town.URL, "security_admin", password).Do(http.MethodGet, "/sign-in", nil, nil)
		change(today(t))
		in := api.Credentials{Username: "security_admin", Password: password}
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
