package httpapi

import (
	"net/http"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/system/people"
)

func sessionRoutes(g *registry) {
	add(g, Route{Method: get, Path: "/box", ID: "getBox", Permission: PermNone, Status: 200,
		Summary: "Which box answers, and whether it is set up"},
		func(c *call, _ none) (b api.Box, err error) {
			b = c.Box()
			b.Provider, err = c.server.box.System.People.ProviderName()
			return b, err
		})
	add(g, Route{Method: get, Path: "/session", ID: "getSession", Permission: PermSession, Status: 200, Locked: true,
		Summary: "Who is signed in"},
		func(c *call, _ none) (api.Session, error) { return c.describe(), nil })
	add(g, Route{Method: post, Path: "/session", ID: "signIn", Permission: PermNone, Status: 200, Repeat: RepeatHarmless,
		Summary: "Sign in; a person with a second factor who gives no code is refused with code_required"},
		func(c *call, in api.Credentials) (api.Session, error) {
			return c.begin(c.server.box.System.People.SignInWithCode(c.ctx(), in, c.origin()))
		})
	add(g, Route{Method: post, Path: "/session/break-glass", ID: "breakGlass", Permission: PermNone, Status: 200,
		Repeat: RepeatHarmless, Summary: "Sign in with a code of the emergency sheet"},
		func(c *call, in api.BreakGlass) (api.Session, error) {
			return c.begin(c.server.box.System.People.BreakGlass(c.ctx(), in.Code, in.Name, c.origin()))
		})
	raw(g, Route{Method: get, Path: "/session/provider", ID: "goToProvider", Permission: PermNone, Status: 302,
		Query: []Param{{Name: "page", Kind: text, Max: 3, Enum: []string{"app", "m"}}}, Summary: "Begin to sign in by OpenID Connect"},
		(*call).toProvider)
	raw(g, Route{Method: get, Path: providerReturn, ID: "returnFromProvider", Permission: PermNone, Status: 302,
		Query:   []Param{{Name: "code", Kind: text, Max: 4000}, {Name: "state", Kind: text, Max: 100}},
		Summary: "Where the provider sends people back to"}, (*call).fromProvider)
	add(g, Route{Method: post, Path: providerCode, ID: "giveCodeAfterProvider", Permission: PermNone, Status: 200, Repeat: RepeatHarmless,
		Summary: "Give the second factor after the provider has vouched"}, (*call).codeAfterProvider)
	add(g, Route{Method: del, Path: "/session", ID: "signOut", Permission: PermSession, Status: 204, Repeat: RepeatHarmless,
		Locked: true, Summary: "Sign out"},
		func(c *call, _ none) (none, error) {
			c.clearSession()
			return none{}, c.server.box.System.People.SignOut(c.session)
		})
	add(g, Route{Method: post, Path: "/session/password", ID: "changePassword", Permission: PermSession, Status: 204,
		Repeat: RepeatAnswer, Summary: "Change one's own password"},
		func(c *call, in api.PasswordChange) (none, error) {
			return none{}, c.server.box.System.People.ChangePassword(c.ctx(), c.session, c.caller, in.Old, in.New)
		})
	add(g, Route{Method: put, Path: "/session/lock", ID: "lockSession", Permission: PermSession, Status: 200,
		Repeat: RepeatHarmless, Locked: true, Summary: "Lock the session of a PC that nobody sits at, or open it again"},
		func(c *call, in api.LockInput) (api.Session, error) {
			if err := c.server.box.System.People.SetLock(c.ctx(), c.session, in); err != nil {
				return api.Session{}, err
			}
			return c.describe(), nil
		})
	add(g, Route{Method: get, Path: "/setup", ID: "getSetup", Permission: PermNone, Status: 200,
		Summary: "What the first-run wizard needs"},
		func(c *call, _ none) (api.SetupState, error) { return c.server.box.SetupState(c.lang()), nil })
	add(g, Route{Method: post, Path: "/setup", ID: "found", Permission: PermNone, Status: 201, Repeat: RepeatHarmless,
		Summary: "Found the box"},
		(*call).setUp)
	add(g, Route{Method: post, Path: "/setup/clock", ID: "probeClock", Permission: PermNone, Status: 200, Repeat: RepeatHarmless,
		Summary: "Ask a time server, before the box is founded"},
		func(c *call, in api.ClockProbe) (api.ClockMeasure, error) {
			return c.server.box.System.Upkeep.ProbeClock(c.ctx(), in)
		})
	firstDayRoutes(g)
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
	return c.session.FactorDue != "" && c.route.Permission != PermSession && !wizard
}
