package httpapi

import (
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// Permission is the capability that a route asks for. Whose matters it
// opens is the service's decision; a route without one cannot be built.
type Permission = route.Permission

const (
	PermNone     Permission = "none"        // sign-in, set-up, health
	PermSession             = route.Session // anybody signed in
	PermMatters  Permission = "matters"     // works on matters
	PermDesk     Permission = "desk"        // runs the command centre
	PermAlarms   Permission = "alarms"      // hears alarms
	PermAccounts Permission = "accounts"    // manages people
	PermSystem   Permission = "system"      // manages the box
	PermAudit    Permission = "audit"       // reads the audit
	PermImport   Permission = "import"      // brings tables: each list asks for the role that makes its records
	PermReports  Permission = "reports"     // reads the figures of the centre
	PermWall     Permission = "wall"        // shows the wall: a session or a display token
	PermScreens  Permission = "screens"     // picks what the walls show
	PermHealth   Permission = "health"      // sees how the box is
)

// holders lists the roles of each permission; what is not listed is denied.
var holders = map[Permission][]string{
	PermSession:  domain.Roles(),
	PermMatters:  route.Matters.Who,
	PermAlarms:   route.Alarms.Who,
	PermAccounts: {domain.RoleSecurityAdmin},
	PermSystem:   route.System.Who,
	PermAudit:    {domain.RoleAuditAdmin},
	PermImport: {
		domain.RoleDutyOfficer,
		domain.RoleLeader,
		domain.RoleJusticeOfficer,
		domain.RolePetitionOfficer,
		domain.RoleSystemAdmin,
		domain.RoleSecurityAdmin,
	},
	PermDesk:    route.Desk.Who,
	PermReports: route.Reports.Who,
	PermWall:    {domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleSystemAdmin},
	PermScreens: {domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleSystemAdmin},
	PermHealth:  {domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin, domain.RoleDutyOfficer, domain.RoleLeader},
}

// Allowed is the one decision on routes: deny by default.
func Allowed(grants []domain.Grant, p Permission) bool {
	return slices.ContainsFunc(grants, func(g domain.Grant) bool { return slices.Contains(holders[p], g.Role) })
}

// allows reports whether somebody with these grants may take the route. An
// ability says beside its route who may.
func (r *Route) allows(grants []domain.Grant) bool {
	if r.offered {
		return slices.ContainsFunc(grants, func(g domain.Grant) bool { return slices.Contains(r.who, g.Role) })
	}
	return Allowed(grants, r.Permission)
}

// Route describes one operation of the interface.
type Route struct {
	Method     string
	Path       string // gin's form
	ID         string
	Summary    string
	Permission Permission
	Status     int
	Query      []Param
	Repeat     Repeat // of a write
	Locked     bool   // answers a session that is locked, too
	Raw        bool   // the handler writes the answer itself
	Packed     bool   // long, and without any secret that its compressed length could tell
	Accepts    string // media type of a body that is not JSON
	Answers    string // media type of an answer that is not JSON
	Limit      int64  // bytes of the body; 0 is a megabyte
	offered    bool   // by an ability, to the roles of who alone
	who        []string
	versioned  bool // has a route.State: answers with an ETag, and a write takes If-Match
	foreign    bool // speaks a protocol of others, and reads the request itself
	in, out    reflect.Type
	handler    func(*call) (any, error)
}

// What an ability says of its routes in the same words.
type (
	Repeat = route.Repeat
	Param  = route.Param
)

const (
	RepeatOperation = route.Operation
	RepeatAnswer    = route.Answer
	RepeatHarmless  = route.Harmless

	text    = route.Text
	whole   = route.Whole
	boolean = route.Boolean
	instant = route.Instant
)

const jsonLimit = 1 << 20

// registry collects routes in the order of the document.
type registry struct {
	routes []*Route
}

// writes reports whether the route changes anything.
func (r *Route) writes() bool { return r.Method != http.MethodGet }

func (r *Route) limit() int64 { return max(r.Limit, jsonLimit) }

// none is the body of routes without one.
type none = route.None

// add registers a JSON route. Input and output types make the document.
func add[In, Out any](g *registry, r Route, h func(*call, In) (Out, error)) {
	r.in, r.out = reflect.TypeFor[In](), reflect.TypeFor[Out]()
	r.handler = func(c *call) (any, error) {
		var in In
		if r.in != reflect.TypeFor[none]() {
			if err := c.body(&in); err != nil {
				return nil, err
			}
		}
		return h(c, in)
	}
	g.register(r)
}

// raw registers a route whose handler owns body or answer.
func raw(g *registry, r Route, h func(*call) error) {
	r.Raw = true
	r.in, r.out = reflect.TypeFor[none](), reflect.TypeFor[none]()
	r.handler = func(c *call) (any, error) { return nil, h(c) }
	g.register(r)
}

// offer registers a route that an ability of the box brings.
func offer(g *registry, o route.Route) {
	r := Route{Method: o.Method, Path: o.Path, ID: o.ID, Summary: o.Summary, Permission: o.Permission, Status: o.Status,
		Repeat: o.Repeat, Query: o.Query, Locked: o.Locked, Packed: o.Packed, Accepts: o.Accepts, Limit: o.Limit, Answers: o.Answers,
		in: o.In, out: o.Out, offered: true, who: o.Who, versioned: o.State != nil}
	if r.foreign = o.In == reflect.TypeFor[*http.Request](); r.foreign || o.Accepts != "" {
		r.in = reflect.TypeFor[none]()
	}
	if o.Answers != "" || o.Out.Kind() == reflect.Interface {
		r.out = reflect.TypeFor[none]()
	}
	r.handler = func(c *call) (any, error) {
		call := &route.Call{Context: c.ctx(), Caller: c.caller, Session: c.session, Seen: c.ifMatch(), Request: c}
		out, err := o.Take(call, c.into)
		if err != nil {
			return nil, err
		}
		if call.Version != "" {
			c.Header("ETag", `"`+call.Version+`"`)
		}
		switch out := out.(type) {
		case route.File:
			c.send(out)
		case route.Content:
			return nil, c.ranges(out)
		case route.Stream:
			c.pour(out)
		}
		return out, nil
	}
	g.register(r)
}

// ifMatch is the version on which a request was based, or "". A gateway that compresses marks the ETag as weak.
func (c *call) ifMatch() string {
	tag := c.GetHeader("If-Match")
	if tag == "*" {
		return ""
	}
	return strings.Trim(strings.TrimPrefix(tag, "W/"), `"`)
}

func (g *registry) register(r Route) {
	if r.ID == "" || r.Permission == "" || r.Status == 0 || r.Method == "" || r.writes() != (r.Repeat != "") {
		panic(fmt.Sprintf("httpapi: route %s %s is incomplete", r.Method, r.Path))
	}
	for _, other := range g.routes {
		if other.ID == r.ID {
			panic("httpapi: operation " + r.ID + " stands twice")
		}
	}
	g.routes = append(g.routes, &r)
}
