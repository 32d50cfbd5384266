package baseline_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// A township can require a second factor before its county is upgraded, and can still take its own upgrade back.
func TestSecondFactorBesideTheBaseline(t *testing.T) {
	atLevels(t, requireFactorAndTakeBack, 2, baselineLevel)
}

func requireFactorAndTakeBack(t *testing.T, level uint16) {
	before := boxtest.Baseline(t)
	county, town := mixedCounty(t, level, before, boxtest.Today(t))
	secret := requireSecondFactor(t, town.URL)
	boxtest.Agree(t, county, town)

	change := func(program string) {
		town.Stop()
		town.Change(program)
		town.Tool("check")
		town.Start()
	}
	change(before)
	in := api.Credentials{Username: "security_admin", Password: boxtest.Password}
	boxtest.NeedsSecondFactor(t, town.URL, in.Username, secret, time.Now())
	change(boxtest.Today(t))
	if boxtest.Visit(t, town.URL).Try(http.MethodPost, "/session", in, nil) == nil {
		t.Error("the second factor is gone after the second upgrade")
	}
	town.Tool("user", "reset-second-factor", in.Username)
	var s api.Session
	if boxtest.Visit(t, town.URL).Do(http.MethodPost, "/session", in, &s); s.SecondFactorDue != "enrol" {
		t.Errorf("after the technician's reset, due is %q", s.SecondFactorDue)
	}
}

// requireSecondFactor has the security administrator require a second factor of that role and enrol one. It returns the secret.
func requireSecondFactor(t *testing.T, url string) string {
	admin := boxtest.SignIn(t, url, "security_admin", boxtest.Password)
	admin.Do(http.MethodPut, "/sign-in/rules", map[string]any{"second_factor": []string{"security_admin"}, "password_days": 0}, nil)
	var shown struct{ Secret string }
	admin.Do(http.MethodPost, "/session/second-factor/secret", struct{}{}, &shown)
	admin.Do(http.MethodPost, "/session/second-factor", api.SecondCode{Code: boxtest.CodeAt(t, shown.Secret, time.Now())}, nil)
	return shown.Secret
}
