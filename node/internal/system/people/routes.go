package people

import (
	"net/http"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// managers manage people.
var managers = route.Right{Permission: "accounts", Who: []string{domain.RoleSecurityAdmin}}

func (b *People) routes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: managers, Method: route.Get, Path: "/accounts", ID: "listAccounts", Summary: "Every account"},
			func(c *route.Call, _ route.None) (api.AccountList, error) { return b.Accounts(c.Caller) }),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts", ID: "createAccount",
			Status: http.StatusCreated, Repeat: route.Answer, Summary: "Make an account, which gives its first password once, or a contact"},
			func(c *route.Call, in api.AccountInput) (api.Account, error) {
				wanted := policy.NewAccount{Username: in.Username, Name: in.Name, Phone: in.Phone, Grants: grants(in.Grants),
					Post: in.Post, Contact: in.Contact}
				r, password, err := b.CreateAccount(c.Context, c.Caller, wanted)
				if err != nil {
					return api.Account{}, err
				}
				a, err := b.Account(c.Caller, r.ID)
				a.Initial = password
				return a, err
			}),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/grants", ID: "setGrants",
			Repeat: route.Answer, State: &route.State{Version: b.accountVersion}, Summary: "Replace an account's roles"},
			route.About(func(c *route.Call, id envelope.RecordID, in api.GrantsInput) (api.Account, error) {
				if _, err := b.replaceGrants(c.Context, c.Caller, id, c.Seen, grants(in.Grants)); err != nil {
					return api.Account{}, err
				}
				return b.Account(c.Caller, id)
			})),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/disable", ID: "disableAccount",
			Repeat: route.Answer, Summary: "Account: disable, for cause or not"},
			route.About(func(c *route.Call, id envelope.RecordID, in api.DisableInput) (api.Account, error) {
				if _, err := b.Disable(c.Context, c.Caller, id, in.Cause); err != nil {
					return api.Account{}, err
				}
				return b.Account(c.Caller, id)
			})),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/enable", ID: "enableAccount",
			Repeat: route.Answer, Summary: "Account: enable"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Account, error) {
				if _, err := b.Enable(c.Context, c.Caller, id); err != nil {
					return api.Account{}, err
				}
				return b.Account(c.Caller, id)
			})),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/unlock", ID: "unlockAccount",
			Repeat: route.Answer, Summary: "Account: unlock"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Account, error) {
				if err := b.Unlock(c.Caller, id); err != nil {
					return api.Account{}, err
				}
				return b.Account(c.Caller, id)
			})),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/sign-out", ID: "signOutAccount",
			Repeat: route.Answer, Summary: "Account: end its sessions on every device"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Account, error) {
				if err := b.endSessions(c.Caller, id); err != nil {
					return api.Account{}, err
				}
				return b.Account(c.Caller, id)
			})),
		route.New(route.Route{Right: managers, Method: route.Post, Path: "/accounts/:id/password", ID: "passwordAccount",
			Repeat: route.Answer, Summary: "Account: a new first password, which gives a contact a login"},
			route.About(func(c *route.Call, id envelope.RecordID, _ route.None) (api.Account, error) {
				password, err := b.ResetPassword(c.Context, c.Caller, id)
				if err != nil {
					return api.Account{}, err
				}
				a, err := b.Account(c.Caller, id)
				a.Initial = password
				return a, err
			})),
	}
}

func grants(in []api.GrantInput) []domain.Grant {
	out := make([]domain.Grant, len(in))
	for i, g := range in {
		out[i] = domain.Grant{Role: g.Role, Organisation: g.Organisation}
	}
	return out
}
