package httpapi

import (
	"cmp"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

// hostCookie is the session's cookie in a browser over TLS, where its prefix keeps other hosts and plain HTTP from
// setting it. Programs know the cookie by its released name, so they keep getting that one, and both are read.
const hostCookie = "__Host-" + cookieSession

func (c *call) sessionToken() string {
	prefixed, _ := c.Cookie(hostCookie)
	plain, _ := c.Cookie(cookieSession)
	return cmp.Or(prefixed, plain)
}

// setSession gives the client its new session, and ends the one that it had.
func (c *call) setSession(s *people.Session) error {
	if old := c.sessionToken(); old != "" {
		if err := c.server.box.Views.Sessions.End(old); err != nil {
			return err
		}
	}
	name, other := cookieSession, hostCookie
	if c.secure() && c.GetHeader("Sec-Fetch-Site") != "" {
		name, other = other, name
	}
	c.dropCookie(other)
	c.cookie(name, s.Token, time.Until(time.UnixMilli(s.Expires)), "/")
	if s.Device != "" {
		c.cookie(cookieDevice, s.Device, deviceLife, apiBase+"/session")
	}
	return nil
}

func (c *call) clearSession() {
	c.dropCookie(hostCookie)
	c.dropCookie(cookieSession)
}

func (c *call) dropCookie(name string) {
	if _, err := c.Cookie(name); err == nil {
		c.cookie(name, "", -time.Second, "/")
	}
}

// displayLife is how long a wall that is switched off stays paired. Browsers keep no cookie much longer.
const displayLife = 365 * 24 * time.Hour

// renewDisplay reports whether the caller is a wall, and if so renews its cookie.
func (c *call) renewDisplay() bool {
	token := c.Display()
	if token != "" {
		c.cookie(cookieDisplay, token, displayLife, "/")
	}
	return token != ""
}
