package httpapi_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/assembly"
)

// handClock stands still until a test moves it.
type handClock struct{ millis atomic.Int64 }

func (c *handClock) Now() (int64, envelope.TimeQuality) { return c.millis.Load(), envelope.TimeSynced }

func (c *handClock) after(d time.Duration) time.Time {
	return time.UnixMilli(c.millis.Add(d.Milliseconds()))
}

func worldWithClock(t *testing.T) (*world, *handClock) {
	clock := &handClock{}
	clock.millis.Store(time.Now().UnixMilli())
	w := makeWorldAt(t, filepath.Join(t.TempDir(), "box"), clock)
	t.Cleanup(func() {
		w.server.Close()
		if err := w.node.Close(); err != nil {
			t.Error(err)
		}
	})
	return w, clock
}

func (w *world) browser() *client {
	return &client{T: w.T, server: w.server, http: &http.Client{Jar: &jar{}}}
}

func (c *client) appCode(secret string, at time.Time) string {
	c.Helper()
	digits, err := totp.GenerateCode(secret, at)
	if err != nil {
		c.Fatal(err)
	}
	return digits
}

func (c *client) enrol(now time.Time) (secret string, recovery []string) {
	c.Helper()
	var out struct {
		Secret string
		Codes  []string
	}
	c.want(200, "POST", "/session/second-factor/secret", nil, &out)
	c.want(200, "POST", "/session/second-factor", values{"code": c.appCode(out.Secret, now)}, &out)
	return out.Secret, out.Codes
}

func withCode(user, code string) values {
	return values{"username": user, "password": password, "code": code}
}

func (c *client) enter(user, code string) (s api.Session) {
	c.Helper()
	c.want(200, "POST", "/session", withCode(user, code), &s)
	c.csrf, c.user = s.CSRF, s.User.ID
	return s
}

func TestSecondFactorByRole(t *testing.T) {
	t.Parallel()
	w, clock := worldWithClock(t)
	rules := values{"second_factor": []string{leader}, "password_days": 0}
	w.clients[system].refused(403, "forbidden", "PUT", "/sign-in/rules", rules)
	w.clients[security].want(422, "PUT", "/sign-in/rules", values{"second_factor": []string{"nobody"}, "password_days": 0}, nil)
	w.clients[security].want(200, "PUT", "/sign-in/rules", rules, nil)
	w.signIn(duty).want(200, "GET", "/records", nil, nil)

	earlier, c := w.clients[leader], w.browser()
	if s := c.enter(leader, ""); s.SecondFactorDue != "enrol" {
		t.Fatalf("due is %q", s.SecondFactorDue)
	}
	c.refused(403, "second_factor_required", "GET", "/records", nil)
	secret, recovery := c.enrol(clock.after(0))
	c.want(200, "GET", "/records", nil, nil)
	c.refused(403, "second_factor_required", "DELETE", "/session/second-factor", nil)
	earlier.refused(401, "session_expired", "GET", "/records", nil)

	c = w.browser()
	c.refused(403, "code_required", "POST", "/session", withCode(leader, ""))
	c.refused(403, "code_spent", "POST", "/session", withCode(leader, c.appCode(secret, clock.after(0))))
	c.refused(401, "bad_credentials", "POST", "/session", values{"username": leader, "password": "a wrong one", "code": recovery[0]})
	c.refused(401, "session_expired", "GET", "/session", nil)
	c.enter(leader, c.appCode(secret, clock.after(time.Minute)))

	// The box's clock is an hour ahead of the phone's.
	phone := clock.after(time.Minute)
	clock.after(time.Hour)
	c.refused(403, "code_clock", "POST", "/session", withCode(leader, c.appCode(secret, phone)))
	c.enter(leader, " "+strings.ToUpper(recovery[0]))
	c.refused(403, "bad_code", "POST", "/session", withCode(leader, recovery[0]))

	// Wrong codes pause the app's codes, and never the recovery codes.
	for range 4 {
		w.browser().refused(403, "code_clock", "POST", "/session", withCode(leader, c.appCode(secret, phone)))
	}
	c.refused(429, "codes_paused", "POST", "/session", withCode(leader, c.appCode(secret, clock.after(time.Minute))))
	c.enter(leader, recovery[1])
	w.clients[security].want(200, "POST", "/accounts/"+c.user+"/unlock", nil, nil)
	c.enter(leader, c.appCode(secret, clock.after(time.Minute)))

	for i, one := range recovery[2:] {
		if s := c.enter(leader, one); (s.SecondFactorDue == "codes") != (i == len(recovery)-3) {
			t.Fatalf("after code %d, due is %q", i+2, s.SecondFactorDue)
		}
	}
	var renewed struct{ Codes []string }
	c.want(200, "POST", "/session/second-factor/recovery-codes", nil, &renewed)
	c.enter(leader, renewed.Codes[0])

	// A new password is no way round the second factor.
	var reset api.Account
	w.clients[security].want(200, "POST", "/accounts/"+c.user+"/password", nil, &reset)
	first := values{"username": leader, "password": reset.Initial}
	c.refused(403, "code_required", "POST", "/session", first)

	// Phone and codes are both lost.
	w.clients[security].refused(403, "forbidden", "POST", "/accounts/"+w.clients[security].user+"/reset-second-factor", nil)
	w.clients[security].want(200, "POST", "/accounts/"+c.user+"/reset-second-factor", nil, nil)
	var s api.Session
	if c.want(200, "POST", "/session", first, &s); s.SecondFactorDue != "enrol" || !s.MustChange {
		t.Errorf("after the reset: %+v", s)
	}
	_, log := w.clients[auditor].do("GET", "/audit", nil)
	for _, action := range []string{"reset_second_factor", "renew_recovery_codes"} {
		if !strings.Contains(string(log), action) {
			t.Errorf("the audit lacks %s", action)
		}
	}
	if strings.Contains(string(log), secret) || strings.Contains(string(log), recovery[0]) {
		t.Error("the audit holds a secret")
	}
}

func TestPasswordsAgeOnlyWhenSet(t *testing.T) {
	t.Parallel()
	w, clock := worldWithClock(t)
	const day = 24 * time.Hour
	c := w.browser()
	clock.after(80 * day)
	w.clients[security].want(422, "PUT", "/sign-in/rules", values{"second_factor": []string{}, "password_days": 1}, nil)
	c.enter(duty, "")
	_, recovery := c.enrol(clock.after(0)) // This is a step set_password too, and must not make the password younger.
	clock.after(20 * day)
	if c.enter(duty, recovery[0]).MustChange {
		t.Error("a password ages without the setting")
	}
	w.clients[security].want(200, "PUT", "/sign-in/rules", values{"second_factor": []string{}, "password_days": 90}, nil)
	c.enter(duty, recovery[1])
	c.refused(403, "password_change_required", "GET", "/records", nil)
	for _, weak := range []string{password, "password1", "zhuji@2026"} {
		c.refused(422, "weak_password", "POST", "/session/password", values{"old": password, "new": weak})
	}
	const phrase = "correcthorsebatterystaple"
	c.want(204, "POST", "/session/password", values{"old": password, "new": phrase}, nil)
	c.want(204, "DELETE", "/session/second-factor", nil, nil)
	clock.after(89 * day)
	c.want(200, "POST", "/session", values{"username": duty, "password": phrase}, nil)
	c.want(200, "GET", "/records", nil, nil)

	// A password from before today's rules goes on working.
	id, _ := assembly.Of(w.node.Box).System.People.AccountByName(cadre)
	if err := assembly.Of(w.node.Box).System.People.SetPassword(t.Context(), id, "password1", false); err != nil {
		t.Fatal(err)
	}
	c.want(200, "POST", "/session", values{"username": cadre, "password": "password1"}, nil)
	c.want(200, "GET", "/records", nil, nil)
}

func TestSessionsEnd(t *testing.T) {
	t.Parallel()
	w, _ := worldWithClock(t)
	c := w.clients[duty]
	old := w.browser()
	old.http.Jar.SetCookies(nil, c.http.Jar.Cookies(nil))
	old.want(200, "GET", "/session", nil, nil)
	c.enter(duty, "")
	old.refused(401, "session_expired", "GET", "/session", nil)

	c.want(200, "PUT", "/session/lock", values{"locked": true}, nil)
	c.want(200, "PUT", "/session/lock", values{"locked": false, "password": password, "new_pin": "7294"}, nil)
	c.want(200, "PUT", "/session/lock", values{"locked": true}, nil)
	c.refused(401, "bad_pin", "PUT", "/session/lock", values{"locked": false, "pin": "7295"})
	c.want(200, "PUT", "/session/lock", values{"locked": false, "pin": "7294"}, nil)
	var log struct{ Items []json.RawMessage }
	w.clients[auditor].want(200, "GET", "/audit?action=open_session", nil, &log)
	failed := slices.IndexFunc(log.Items, func(e json.RawMessage) bool { return strings.Contains(string(e), `"failed"`) })
	if len(log.Items) != 3 || failed != 1 {
		t.Errorf("the audit has %s", log.Items)
	}

	w.clients[security].want(200, "POST", "/accounts/"+c.user+"/sign-out", nil, nil)
	c.refused(401, "session_expired", "GET", "/session", nil)
	c.enter(duty, "")
}

func TestBrowsersOverTLSGetAHostCookie(t *testing.T) {
	w := theWorld(t)
	server := httptest.NewTLSServer(w.node.Handler())
	defer server.Close()
	for site, want := range map[string]string{"same-origin": "__Host-fq_session", "": "fq_session"} {
		c := &client{T: t, server: server, http: &http.Client{Jar: &jar{}, Transport: server.Client().Transport}}
		res := c.send("POST", "/session", withCode(leader, ""), map[string]string{"Sec-Fetch-Site": site})
		res.Body.Close()
		if got := res.Cookies()[0]; got.Name != want || !got.Secure || got.Path != "/" || got.Domain != "" {
			t.Errorf("the cookie is %v, want %s", got, want)
		}
		c.want(200, "GET", "/session", nil, nil)
	}
}

func TestBrowsersAreReleasedFromHSTS(t *testing.T) {
	handler := theWorld(t).node.Handler()
	for _, path := range []string{"/", "/readyz", "/api/v1/session", "/api/v1/nowhere"} {
		for scheme, want := range map[string]string{"https": "max-age=0", "http": ""} {
			answer := httptest.NewRecorder()
			handler.ServeHTTP(answer, httptest.NewRequest("GET", scheme+"://box.test"+path, nil))
			if got := answer.Header().Get("Strict-Transport-Security"); got != want {
				t.Errorf("%s over %s: HSTS is %q, want %q", path, scheme, got, want)
			}
		}
	}
}
