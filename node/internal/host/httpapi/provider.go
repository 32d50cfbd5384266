package httpapi

import (
	"cmp"
	"crypto/rand"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/api"
)

const (
	providerReturn = "/session/provider/return"
	providerCode   = "/session/provider/code"
	cookieVouched  = "fq_vouched"
	cookieAttempt  = "fq_attempt"
	attemptLife    = 600 // seconds
)

func (c *call) secure() bool { return c.server.o.Secure || c.Request.TLS != nil }

func (c *call) returnAddress() string {
	return map[bool]string{true: "https://", false: "http://"}[c.secure()] + c.Request.Host + apiBase + providerReturn
}

// attempt ties a return to the browser that set out. It comes back from another site, so it
// is the one cookie that is not strict.
func (c *call) attempt(value string, life int) {
	c.SetSameSite(http.SameSiteLaxMode)
	c.SetCookie(cookieAttempt, value, life, apiBase+providerReturn, "", c.secure(), true)
}

func (c *call) toProvider() error {
	page, secret := cmp.Or(c.Query("page"), "app"), rand.Text()
	address, err := c.server.box.System.People.ProviderAddress(c.ctx(), c.returnAddress(), secret)
	if err != nil {
		return c.backToPage(page, err)
	}
	c.attempt(page+"."+secret, attemptLife)
	c.Redirect(http.StatusFound, address)
	return nil
}

func (c *call) fromProvider() error {
	attempt, _ := c.Cookie(cookieAttempt) // without one nothing fits
	page, secret, _ := strings.Cut(attempt, ".")
	c.attempt("", -1)
	s, err := c.server.box.System.People.SignInByProvider(c.ctx(), c.returnAddress(), secret, c.Query("state"), c.Query("code"), c.origin())
	if err == nil {
		err = c.setSession(s)
	}
	var awaited interface{ Ticket() string }
	if errors.As(err, &awaited) {
		c.cookie(cookieVouched, awaited.Ticket(), attemptLife*time.Second, apiBase+providerCode)
	}
	return c.backToPage(page, err)
}

func (c *call) codeAfterProvider(in api.SecondCode) (api.Session, error) {
	ticket, _ := c.Cookie(cookieVouched) // without one nothing fits
	return c.begin(c.server.box.System.People.FinishByProvider(c.ctx(), ticket, in.Code, c.origin()))
}

// backToPage: people are in a browser, and the page says what went wrong beside its own form.
func (c *call) backToPage(page string, failed error) error {
	to := map[bool]string{true: "/m", false: "/app"}[page == "m"]
	if failed != nil {
		to += "?provider=" + c.answer(failed).code
	}
	c.Header("Cache-Control", "no-store")
	c.Redirect(http.StatusFound, to)
	return nil
}
