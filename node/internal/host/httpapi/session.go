package httpapi

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

func (s *Server) sessionRoutes() []route.Route {
	return []route.Route{
		route.New(route.Route{Right: route.Strangers, Method: route.Get, Path: "/box", ID: "getBox",
			Summary: "Which box answers, and whether it is set up"},
			func(c *route.Call, _ route.None) (b api.Box, err error) {
				b = c.Box()
				b.Provider, err = s.box.System.People.ProviderName()
				return b, err
			}),
		route.New(route.Route{Right: route.Anybody, Method: route.Get, Path: "/session", ID: "getSession", Locked: true,
			Summary: "Who is signed in"},
			func(c *route.Call, _ route.None) (api.Session, error) { return httpCall(c).describe(), nil }),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/session", ID: "signIn", Repeat: route.Harmless,
			Summary: "Sign in; a person with a second factor who gives no code is refused with code_required"},
			func(c *route.Call, in api.Credentials) (api.Session, error) {
				h := httpCall(c)
				return h.begin(s.box.System.People.SignInWithCode(c.Context, in, h.origin()))
			}),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: "/session/break-glass", ID: "breakGlass",
			Repeat: route.Harmless, Summary: "Sign in with a code of the emergency sheet"},
			func(c *route.Call, in api.BreakGlass) (api.Session, error) {
				h := httpCall(c)
				return h.begin(s.box.System.People.BreakGlass(c.Context, in.Code, in.Name, h.origin()))
			}),
		route.New(route.Route{Right: route.Strangers, Method: route.Get, Path: "/session/provider", ID: "goToProvider",
			Status: http.StatusFound, Query: []route.Param{{Name: "page", Kind: route.Text, Max: 3, Enum: []string{"app", "m"}}},
			Summary: "Begin to sign in by OpenID Connect"},
			rawHandler((*call).toProvider)),
		route.New(route.Route{Right: route.Strangers, Method: route.Get, Path: providerReturn, ID: "returnFromProvider",
			Status:  http.StatusFound,
			Query:   []route.Param{{Name: "code", Kind: route.Text, Max: 4000}, {Name: "state", Kind: route.Text, Max: 100}},
			Summary: "Where the provider sends people back to"},
			rawHandler((*call).fromProvider)),
		route.New(route.Route{Right: route.Strangers, Method: route.Post, Path: providerCode, ID: "giveCodeAfterProvider",
			Repeat: route.Harmless, Summary: "Give the second factor after the provider has vouched"},
			func(c *route.Call, in api.SecondCode) (api.Session, error) { return httpCall(c).codeAfterProvider(in) }),
		route.New(route.Route{Right: route.Anybody, Method: route.Delete, Path: "/session", ID: "signOut", Status: http.StatusNoContent,
			Repeat: route.Harmless, Locked: true, Summary: "Sign out"},
			func(c *route.Call, _ route.None) (route.None, error) {
				httpCall(c).clearSession()
				return route.None{}, s.box.System.People.SignOut(c.Session)
			}),
		route.New(route.Route{Right: route.Anybody, Method: route.Post, Path: "/session/password", ID: "changePassword",
			Status: http.StatusNoContent, Repeat: route.Answer, Summary: "Change one's own password"},
			func(c *route.Call, in api.PasswordChange) (route.None, error) {
				return route.None{}, s.box.System.People.ChangePassword(c.Context, c.Session, c.Caller, in.Old, in.New)
			}),
		route.New(route.Route{Right: route.Anybody, Method: route.Put, Path: "/session/lock", ID: "lockSession", Repeat: route.Harmless,
			Locked: true, Summary: "Lock the session of a PC that nobody sits at, or open it again"},
			func(c *route.Call, in api.LockInput) (api.Session, error) {
				if err := s.box.System.People.SetLock(c.Context, c.Session, in); err != nil {
					return api.Session{}, err
				}
				return httpCall(c).describe(), nil
			}),
	}
}

// Box is which box answers.
func (c *call) Box() api.Box {
	b := c.server.box.System.Upkeep.Describe(c.lang())
	b.Version, b.Demo = c.server.o.Version, c.server.o.Demo
	return b
}

func (c *call) begin(s *people.Session, err error) (api.Session, error) {
	if err != nil {
		return api.Session{}, err
	}
	if err := c.setSession(s); err != nil {
		return api.Session{}, err
	}
	if c.session, c.caller, err = c.server.box.System.People.Session(s.Token); err != nil {
		return api.Session{}, err
	}
	return c.describe(), nil
}

func (c *call) describe() api.Session {
	c.caller.Lang = c.lang()
	s := c.server.box.System.People.DescribeSession(c.session, c.caller)
	s.Box = c.Box()
	return s
}

var errFactorDue = problem{status: http.StatusForbidden, code: "second_factor_required",
	zh: "请先设置好两步验证，或领取新的备用码", en: "Set up two-step verification, or take new recovery codes, first."}

// awaitsSecondFactor reports whether the route is closed until the person has set up a second factor or taken new codes.
// The wizard joins the county in the name of an administrator who has not yet had the chance.
func (c *call) awaitsSecondFactor() bool {
	wizard := c.session.FactorDue == "enrol" && (c.route.ID == "getCounty" || c.route.ID == "joinCounty")
	return c.session.FactorDue != "" && c.route.Permission != route.Session && !wizard
}
