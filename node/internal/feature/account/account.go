// Package account is what people see of their own sign-in, and do about it.
package account

import (
	"errors"
	"net/http"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/core/sessions"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Account is everybody's own.
type Account struct{ app *app.App }

// New registers the feature.
func New(a *app.App, reg *app.Registry) *Account {
	b := &Account{app: a}
	reg.Routes(
		route.New(forAll(route.Route{Method: http.MethodGet, Path: "/account", ID: "getOwnAccount",
			Summary: "Since when one's password holds, and where one is signed in"}), b.show),
		route.New(forAll(route.Route{Method: http.MethodPost, Path: "/account/sign-out", ID: "signOutElsewhere",
			Summary: "End one's sessions on another device, or on all others", Repeat: route.Harmless}), b.signOut),
	)
	return b
}

func forAll(r route.Route) route.Route {
	r.Permission, r.Who, r.Status = route.Session, domain.Roles(), http.StatusOK
	return r
}

// OwnAccount is what a person sees of it.
type OwnAccount struct {
	PasswordSince int64       `json:"password_since"` // Unix ms
	Devices       []OwnDevice `json:"devices"`        // the one that asks first, then the one used last
}

// OwnDevice is a browser in which the person signed in.
type OwnDevice struct {
	ID       string `json:"id"`
	Browser  string `json:"browser"` // "" where nobody knows
	Address  string `json:"address"`
	First    int64  `json:"first"`
	Last     int64  `json:"last"`
	Here     bool   `json:"here"` // asks
	SignedIn bool   `json:"signed_in"`
}

// OwnSignOut names a device; all others than the one that asks when empty.
type OwnSignOut struct {
	Device string `json:"device,omitempty" maxLength:"128"`
}

func (b *Account) show(c *route.Call, _ route.None) (out OwnAccount, err error) {
	if c.Session.BreakGlass != "" {
		return out, errs.ErrForbidden // the account is whoever's has a code
	}
	r, err := b.app.Records.Record(c.Session.User)
	if err != nil {
		return out, err
	}
	out.PasswordSince = records.PasswordSince(r)
	devices, err := b.app.Sessions.Devices(c.Session.User)
	out.Devices = make([]OwnDevice, len(devices))
	for i, d := range devices {
		out.Devices[i] = OwnDevice{ID: d.ID, Browser: d.Browser, Address: d.Address, First: d.First, Last: d.Last,
			Here: d.ID == c.Session.IDOf(), SignedIn: d.Open > 0}
	}
	slices.SortStableFunc(out.Devices, func(x, y OwnDevice) int {
		switch {
		case x.Here == y.Here:
			return 0
		case x.Here:
			return -1
		}
		return 1
	})
	return out, err
}

func (b *Account) signOut(c *route.Call, in OwnSignOut) (OwnAccount, error) {
	if c.Session.BreakGlass != "" {
		return OwnAccount{}, errs.ErrForbidden
	}
	ended := b.end(c.Session, in.Device)
	noted := b.app.Audit.AuditUser(c.Session.User, audit.Entry{Action: "sign_out", Result: "ok", Address: c.Session.Address})
	if err := errors.Join(ended, noted); err != nil {
		return OwnAccount{}, err
	}
	return b.show(c, route.None{})
}

func (b *Account) end(s *sessions.Session, device string) error {
	if device == "" {
		return b.app.Sessions.SignOutOthers(s)
	}
	return b.app.Sessions.SignOutDevice(s.User, device)
}
