package route

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Permission is the capability that a route asks for, as the document names it.
type Permission string

// Public is the permission of routes that need neither a session nor a key.
const Public Permission = "none"

// Session is asked for by what everybody may do who is signed in, also before
// they have changed their first password.
const Session Permission = "session"

// Key is asked for by routes of other systems. They have no session: their feature checks the key.
const Key Permission = "key"

// Right says who may take a route: the capability, and the roles that have it,
// written by hand. Nobody else may. Whose matters it opens is decided behind it.
type Right struct {
	Permission Permission
	Who        []string
}

// Allows reports whether one of the grants is for a role that has the right.
func (r Right) Allows(grants []domain.Grant) bool {
	return slices.ContainsFunc(grants, func(g domain.Grant) bool { return slices.Contains(r.Who, g.Role) })
}

// Rights that several abilities ask for; others stand beside their routes.
var (
	// Strangers need no session.
	Strangers = Right{Public, domain.Roles()}
	// Anybody who is signed in.
	Anybody = Right{Session, domain.Roles()}
	// Matters: whoever works on them.
	Matters = Right{"matters", []string{
		domain.RoleGridMember,
		domain.RoleVillageCadre,
		domain.RoleMediator,
		domain.RoleDutyOfficer,
		domain.RoleStationOfficer,
		domain.RoleLeader,
		domain.RoleJusticeOfficer,
		domain.RolePetitionOfficer,
		domain.RoleCountyOfficer,
	}}
	// Alarms: whoever hears them.
	Alarms = Right{"alarms", append([]string{domain.RoleSystemAdmin, domain.RoleSecurityAdmin, domain.RoleAuditAdmin}, Matters.Who...)}
	// Desk: whoever runs the command centre.
	Desk = Right{"desk", []string{domain.RoleDutyOfficer, domain.RoleLeader}}
	// Reports: whoever reads the figures of the centre.
	Reports = Right{"reports", []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleCountyOfficer}}
	// System: whoever manages the box.
	System = Right{"system", []string{domain.RoleSystemAdmin}}
	// Wall: whoever may show the wall. A paired display is admitted too, by its token.
	Wall = Right{"wall", []string{domain.RoleDutyOfficer, domain.RoleLeader, domain.RoleSystemAdmin}}
)

// A box that stands in for another organisation has that one's people as guests. They do their own work
// there; what belongs to the box or the county takes a role in the box's own organisation.
var (
	// guestPermissions are about the caller's own organisation on all their routes, but for hostRoutes.
	guestPermissions = []Permission{Session, "matters", "alarms", "desk", "reports", "digest", "figures", "calls", "rounds", "registers",
		"analysis", "practice", "assess", "assessed", "archive", "archive_request", "archive_decision", "systems",
		"approve_systems", "health", "retention", "processing", "hand_over", "modules", "account_changes"}
	hostRoutes = []string{"getStick", "putStick", "settleLostDecision"}
	// guestRoutes are about the caller's own organisation, though others of their permission are not.
	guestRoutes = []string{
		"listAccounts", "createAccount", "disableAccount", "enableAccount", "setGrants", "passwordAccount", "unlockAccount",
		"proposeUsername", "amendAccount", "getSlipAddress", "signOutAccount", "resetSecondFactor", "getSignInRules", "putSignInRules",
		"createOrganisation", "getRegisterForm", "putRegisterForm",
		"createSystem", "changeSystem", "renewSystemKey", "getGateway", "putGateway", "tryGateway",
		"getCountyGateway", "switchCountyGateway",
		"listImports", "beginImport", "getImportTemplate", "getImport", "commitImport", "putImportFiles", "mapImport",
		"getImportMistakes", "undoImport",
	}
)

// ForGuests reports whether a role in another organisation than the box's counts on a route. On one that is
// not listed here it does not.
func ForGuests(p Permission, id string) bool {
	return slices.Contains(guestRoutes, id) || slices.Contains(guestPermissions, p) && !slices.Contains(hostRoutes, id)
}

// Somebody on the roster works the desk, but does not keep its books: imports, the portal's and the hotline's files and the
// like show reporters as they came, or decide who has which rights.
var (
	shiftPermissions = []Permission{Session, "matters", "alarms", "desk", "calls", "watch", "wall", "scenes", "health", "reports",
		"figures", "analysis", "rounds", "registers"}
	staffPaths = []string{"/systems/", "/sends/", "/county/", "/decisions/", "/data-requests/"}
)

// ForShift reports whether the role that a shift lends counts on a route. On one that is not listed here it does not.
func (r Route) ForShift() bool {
	return slices.Contains(shiftPermissions, r.Permission) &&
		!slices.ContainsFunc(staffPaths, func(prefix string) bool { return strings.HasPrefix(r.Path, prefix) })
}
