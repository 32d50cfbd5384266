package domain

import (
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
)

// Roles. The three administrators exclude one another and every business
// role (三员分立, GB/T 22239).
const (
	RoleGridMember      = "grid_member"
	RoleVillageCadre    = "village_cadre"
	RoleMediator        = "mediator"
	RoleDutyOfficer     = "duty_officer"
	RoleStationOfficer  = "station_officer"
	RoleLeader          = "leader"
	RoleJusticeOfficer  = "justice_officer"
	RolePetitionOfficer = "petition_officer"
	RoleCountyOfficer   = "county_officer"
	RoleSystemAdmin     = "system_admin"
	RoleSecurityAdmin   = "security_admin"
	RoleAuditAdmin      = "audit_admin"
	RoleTechnician      = "technician" // root at the box's own terminal
	RoleBox             = "box"        // the box itself: cards, alarms
)

var businessRoles = []string{RoleGridMember, RoleVillageCadre, RoleMediator, RoleDutyOfficer, RoleStationOfficer,
	RoleLeader, RoleJusticeOfficer, RolePetitionOfficer, RoleCountyOfficer}

var adminRoles = []string{RoleSystemAdmin, RoleSecurityAdmin, RoleAuditAdmin}

// Roles lists every role that an account may hold, business roles first.
func Roles() []string { return append(slices.Clone(businessRoles), adminRoles...) }

// AdminRoles lists the three administrators.
func AdminRoles() []string { return slices.Clone(adminRoles) }

// Grant is a role held for an organisation.
type Grant struct {
	Role         string
	Organisation string
	// Shift is the id of the shift that lends the role to somebody on the roster. No account stores such a grant.
	Shift string
}

// Excludes reports whether two roles are kept apart: any two of the three
// administrators, or one of them beside casework. Only a sole administrator holds such a pair.
func Excludes(a, b string) bool { return a != b && (IsAdmin(a) || IsAdmin(b)) }

// IsAdmin reports whether a role is one of the three administrators'.
func IsAdmin(role string) bool { return slices.Contains(adminRoles, role) }

// DoesCasework reports whether any of the grants is for work on matters.
func DoesCasework(grants []Grant) bool {
	return slices.ContainsFunc(grants, func(g Grant) bool { return !IsAdmin(g.Role) })
}

// Sight is how much of a record somebody may see. Higher includes lower.
type Sight int

const (
	SightNone    Sight = iota
	SightSummary       // codes, organisations, clocks; people masked, no text
	SightText          // case text; people masked
	SightTeam          // full values after giving a reason, logged
)

// Subject is who asks: an account with its grants.
type Subject struct {
	User   envelope.RecordID
	Grants []Grant
}

// FullSight is the sight that attachments, papers and full values of a kind
// ask for: the team's. A notice is written to be read by all it reaches, and so
// is a register.
func FullSight(def *Definition) Sight {
	if def.Family == FamilyNotice || def.Family == FamilyRegister {
		return SightText
	}
	return SightTeam
}

// OpensFiles reports whether the subject may open what is attached: whoever sees
// the matter whole, and the offices and people who were told of it.
func OpensFiles(rules Rules, s Subject, def *Definition, r *Record) bool {
	return SightOf(rules, s, def, r) >= FullSight(def) || slices.ContainsFunc(s.Grants, func(g Grant) bool {
		return sightOf(rules, s.User, g, def, r) >= SightText && !barred(rules, s.User, g, def, r) &&
			relations(rules, envelope.Actor{User: s.User, Organisation: g.Organisation, Role: g.Role}, r).copied
	})
}

// SightOf is the one decision on reading (roles × scope × data
// class). What no rule allows is SightNone.
func SightOf(rules Rules, s Subject, def *Definition, r *Record) Sight {
	if slices.Contains(directed, def.Family) {
		s.Grants = asDirector(rules, s)
	}
	best := SightNone
	r = r.withoutUndone()
	for _, g := range s.Grants {
		if !barred(rules, s.User, g, def, r) {
			best = max(best, sightOf(rules, s.User, g, def, r), sightOfAid(rules, g, def, r))
		}
	}
	return best
}

// WidestSight is the most that a role can see of any record of a kind. It describes rights and decides nothing.
func WidestSight(def *Definition, role string) Sight {
	if def.Family == FamilyRegister {
		return sightOfEntry(role, def, &Record{}, tie{home: true})
	}
	rules := sightRules[def.Family][role]
	if def.ID == kindIncident {
		rules = slices.Concat(rules, sightRules[familyResponse][role])
	}
	best := SightNone
	for _, rule := range rules {
		best = max(best, rule.sight)
	}
	return best
}

func sightOf(rules Rules, user envelope.RecordID, g Grant, def *Definition, r *Record) Sight {
	if g.Role == RoleBox || g.Role == RoleTechnician {
		return SightNone
	}
	if Accuses(def, r) {
		return sightNamed(user, g.Role, def, r)
	}
	rel := relations(rules, envelope.Actor{User: user, Organisation: g.Organisation, Role: g.Role}, r.withPresentTeam())
	if def.Family == FamilyRegister {
		return sightOfEntry(g.Role, def, r, rel)
	}
	best := sightOfResponse(g.Role, def, rel)
	for _, rule := range sightRules[def.Family][g.Role] {
		if rel.any(rule.bonds) {
			best = max(best, rule.sight)
		}
	}
	switch {
	case !Restricted(def, r) || rel.any(teamBonds(g.Role, def.Family)):
		return best
	case rel.any(followers):
		return min(best, SightSummary)
	}
	return SightNone
}

// Restricted matters (minors, domestic violence) are seen by the handling team,
// by whom it told or asked to help, and by the leader only. Who reported one or
// sent it on follows how it goes, by codes alone. The restriction may be inherited: see Protection.
// An accusation is restricted too, and more strictly: see Accuses.
func Restricted(def *Definition, r *Record) bool {
	if Accuses(def, r) || r.protection != nil && r.protection.Cause != nil {
		return true
	}
	if def.Restricted == nil {
		return false
	}
	_, ok := holds(*def.Restricted, r, "")
	return ok
}

// tie is how an actor is related to a record.
type tie struct {
	home     bool // belongs to the custodian's tenant, in whatever post
	inside   bool // acts for the custodian itself
	above    bool // acts for an organisation above the custodian
	desk     bool // it lies with its own organisation, not with one below
	own      bool // reported it personally
	reporter bool // its organisation, or one below it, reported it
	holder   bool // its organisation's turn, or was so before
	turn     bool // its organisation's turn now
	assist   bool // its office was asked to help
	copied   bool // it was told, personally or as one of an office
	reached  bool // told, or within the area of an organisation that was
	assigned bool
	register bool // its committee keeps the case
	awaited  bool // and the case waits for one of its mediators to take it
	offered  bool // it was offered to the actor's organisation
	post     bool // it lies with the actor's own station, village or committee
	sent     bool // the actor's desk passed it on
}

// bond names one way in which an actor is tied to a record.
type bond uint8

const (
	anybody bond = iota
	inside
	above
	desk
	own
	reporter
	holder
	turn
	assist
	copied
	reached
	assigned
	register
	awaited
	offered
	post
	sent
)

func (t tie) has(b bond) bool {
	return [...]bool{anybody: true, inside: t.inside, above: t.above, desk: t.desk, own: t.own, reporter: t.reporter, holder: t.holder,
		turn: t.turn, assist: t.assist, copied: t.copied, reached: t.reached, assigned: t.assigned, register: t.register,
		awaited: t.awaited, offered: t.offered, post: t.post, sent: t.sent}[b]
}

func (t tie) any(bonds []bond) bool { return slices.ContainsFunc(bonds, t.has) }

// teamBonds are those of the people who work on a restricted matter. A
// superior organisation holds the turn of everything below it, so a centre
// counts only while the matter lies on its own desk, and its duty officers
// only for events (a township, no dossiers).
func teamBonds(role string, family Family) []bond {
	switch role {
	case RoleLeader, RolePetitionOfficer, RoleJusticeOfficer:
		return []bond{inside, post, offered, assigned, copied, assist}
	case RoleDutyOfficer:
		if family != FamilyEvent {
			return []bond{assigned, copied, assist}
		}
	case RoleMediator:
		return []bond{post, assigned, own, copied, assist}
	}
	return []bond{desk, offered, assigned, copied, assist}
}

// followers of a restricted matter.
var followers = []bond{own, sent}

// Following are what those who only follow a restricted matter may do with it.
var Following = []Effect{Note, Attach, Urge, WithdrawEntry}

// deskmates are the roles that send matters out from one desk: what a leader
// dispatches at night, the duty officer beside them follows.
func deskmates(role string) []string {
	if role == RoleDutyOfficer {
		return []string{role, RoleLeader}
	}
	return []string{role}
}

// passedOn reports whether a step sent its record on to others.
func (e *Entry) passedOn() bool {
	return e.Target != "" && e.Target != e.Actor.Organisation && e.Effect != Create && e.Effect != AskAssist && e.Effect != TakeOver
}

func relations(rules Rules, a envelope.Actor, r *Record) tie {
	covers := func(org string) bool { return org != "" && Within(rules, org, a.Organisation) }
	office, assigned, committee := worksFor(rules, a), r.List(FieldAssigned), r.Text(FieldCommittee)
	t := tie{
		home:     r.Custodian != "" && CustodianOf(rules, a.Organisation) == r.Custodian,
		inside:   office == r.Custodian,
		above:    a.Organisation != r.Custodian && covers(r.Custodian),
		desk:     a.Organisation == r.Holder,
		own:      !a.User.IsZero() && a.User == r.CreatedBy,
		reporter: covers(r.Reporter),
		turn:     covers(r.Holder),
	}
	t.assist = slices.ContainsFunc(helpers(r), func(org string) bool { return IsOffice(rules, a, org) })
	t.copied = slices.ContainsFunc(r.Copies, func(c Copy) bool {
		return c.Target == a.User.String() || IsOffice(rules, a, c.Target)
	})
	t.reached = t.copied || slices.ContainsFunc(r.Copies, func(c Copy) bool { return Within(rules, a.Organisation, c.Target) })
	t.assigned = len(assigned) > 0 && slices.Contains(assigned, a.User.String())
	t.register = covers(committee)
	t.awaited = t.register && awaitsMediator(r)
	t.offered = r.Offer != nil && office == r.Offer.To
	t.post = t.desk && office != a.Organisation
	t.holder = t.turn
	for i := range r.Steps {
		e := &r.Steps[i]
		t.holder = t.holder || covers(e.Target)
		t.sent = t.sent || e.passedOn() && e.Actor.Organisation == a.Organisation && slices.Contains(deskmates(a.Role), e.Actor.Role)
	}
	return t
}

// awaitsMediator reports whether a case has yet to be given to a mediator. Its committee has to read it to accept and assign it.
func awaitsMediator(r *Record) bool {
	return (r.State == "registered" || r.State == "accepted") && len(r.List(FieldAssigned)) == 0
}

// Fields of a kind with a meaning for rights.
const (
	FieldAssigned    = "assigned"    // accounts that handle the matter
	FieldResponsible = "responsible" // leaders who answer for it
	FieldCommittee   = "committee"   // that keeps the mediation case
	FieldVillage     = "village"     // where it happened
	FieldRating      = "rating"      // code that a step with effect rate sets
	FieldTitle       = "title"       // what people call it
	// Beside these FieldAccused, see accused.go.
)

// officeRoles work for a whole township or county, also where they are
// entered at a station of it (the justice office, the petition desk).
var officeRoles = []string{RoleDutyOfficer, RoleLeader, RoleJusticeOfficer, RolePetitionOfficer, RoleCountyOfficer,
	RoleSystemAdmin, RoleSecurityAdmin, RoleAuditAdmin}

// worksFor gives the custodian that the actor acts for as a whole, "" for
// those whose scope is their own village, grid, station or committee.
func worksFor(rules Rules, a envelope.Actor) string {
	node, ok := rules.Organisation(a.Organisation)
	switch {
	case !ok:
		return ""
	case node.Level == LevelTownship || node.Level == LevelCounty:
		return node.Code
	case node.Level == LevelStation && slices.Contains(officeRoles, a.Role):
		return CustodianOf(rules, node.Parent)
	}
	return ""
}

// IsOffice reports whether the actor works for an office: what is sent to a
// township is for those who run it, not for everybody who lives in it.
func IsOffice(rules Rules, a envelope.Actor, org string) bool {
	return org != "" && (org == a.Organisation || org == worksFor(rules, a))
}

// Told reports whether a copy to target is for the actor. A notice is for
// everybody whom it reaches.
func Told(rules Rules, a envelope.Actor, family Family, target string) bool {
	return target == a.User.String() || IsOffice(rules, a, target) || family == FamilyNotice && Within(rules, a.Organisation, target)
}

// sightRule gives a sight to whoever has one of the bonds.
type sightRule struct {
	sight Sight
	bonds []bond
}

func rule(s Sight, bonds ...bond) []sightRule { return []sightRule{{s, bonds}} }

func everyone(s Sight) []sightRule { return rule(s, anybody) }

// township: those who run one see what is theirs, what is offered to them and
// what the county has sent to them.
func township(s Sight) []sightRule { return rule(s, inside, offered, desk) }

// leads adds what those who run a centre see of the ones below: the codes that its
// figures count.
func leads(s Sight) []sightRule { return append(township(s), sightRule{SightSummary, []bond{above}}) }

// told adds what holds in casework for every role: who works on a matter knows
// it whole, who is told of it can read it, and who reported it or sent it on
// sees how it goes.
func told(rules ...sightRule) []sightRule {
	return append(slices.Clip(rules), sightRule{SightTeam, []bond{post, assist, assigned}}, sightRule{SightText, []bond{copied}},
		sightRule{SightSummary, followers})
}

var (
	// Grid members and village cadres see what their area reported, handles
	// or was told.
	ownArea    = told(sightRule{SightTeam, []bond{turn, own}}, sightRule{SightText, []bond{reporter, holder}})
	dispatched = told(sightRule{SightTeam, []bond{turn, assist}}, sightRule{SightText, []bond{holder, own}})
	// The county has full sight of what came up to it, and the coded summary
	// of what lies below, so that it can instruct and recall.
	countyWide = told(sightRule{SightTeam, []bond{inside, offered}}, sightRule{SightSummary, []bond{above}})
	onDuty     = rule(SightText, copied, own, desk)
	reported   = rule(SightText, own)
	// A notice is for those it reaches and for who wrote it.
	notice = rule(SightText, reached, own)
)

// sightRules says what a role sees, by family of kind and role.
// SightOf decides one record by it, ScopeOf makes a filter of it.
var sightRules = map[Family]map[string][]sightRule{
	FamilyEvent: {
		RoleGridMember: ownArea, RoleVillageCadre: ownArea, RoleStationOfficer: dispatched,
		RoleDutyOfficer: told(leads(SightTeam)...), RoleLeader: told(leads(SightTeam)...),
		RoleMediator: told(reported...), RoleJusticeOfficer: told(reported...), RolePetitionOfficer: told(reported...),
		RoleCountyOfficer: countyWide,
	},
	FamilyMediation: {
		RoleGridMember:     told(rule(SightSummary, own)...),
		RoleVillageCadre:   told(rule(SightText, register, own)...),
		RoleMediator:       told(sightRule{SightTeam, []bond{assigned, own, awaited}}, sightRule{SightSummary, []bond{register}}),
		RoleDutyOfficer:    told(leads(SightSummary)...),
		RoleStationOfficer: dispatched, RoleLeader: told(leads(SightTeam)...),
		RoleJusticeOfficer: told(township(SightTeam)...), RolePetitionOfficer: told(),
		RoleCountyOfficer: countyWide,
	},
	FamilyPetition: {
		RoleGridMember:     told(rule(SightText, own)...),
		RoleVillageCadre:   told(sightRule{SightTeam, []bond{turn}}, sightRule{SightText, []bond{own, reporter}}),
		RoleStationOfficer: dispatched, RoleDutyOfficer: told(leads(SightTeam)...),
		RoleLeader: told(leads(SightTeam)...), RolePetitionOfficer: told(township(SightTeam)...),
		RoleMediator: told(), RoleJusticeOfficer: told(),
		RoleCountyOfficer: countyWide,
	},
	FamilyNotice: {
		RoleGridMember: notice, RoleVillageCadre: notice, RoleMediator: notice, RoleStationOfficer: notice,
		RoleJusticeOfficer: notice, RolePetitionOfficer: notice, RoleCountyOfficer: rule(SightText, inside, reached, own),
		RoleDutyOfficer: slices.Concat(notice, township(SightText)), RoleLeader: slices.Concat(notice, township(SightText)),
	},
	FamilyDuty: {
		RoleDutyOfficer: slices.Concat(onDuty, township(SightTeam)), RoleLeader: slices.Concat(onDuty, township(SightTeam)),
		RoleStationOfficer: onDuty, RoleCountyOfficer: countyWide,
	},
	FamilyMaster: {
		RoleGridMember: everyone(SightText), RoleVillageCadre: everyone(SightText), RoleMediator: everyone(SightText),
		RoleDutyOfficer: everyone(SightText), RoleStationOfficer: everyone(SightText), RoleLeader: everyone(SightText),
		RoleJusticeOfficer: everyone(SightText), RolePetitionOfficer: everyone(SightText), RoleCountyOfficer: everyone(SightText),
		RoleSystemAdmin: everyone(SightText), RoleSecurityAdmin: everyone(SightText),
	},
	FamilyAccount: {
		RoleSecurityAdmin: township(SightTeam), RoleSystemAdmin: township(SightSummary),
	},
	FamilySettings: {
		RoleSystemAdmin: everyone(SightText), RoleSecurityAdmin: everyone(SightText),
	},
}

// MayStep is the one decision on acting: the role is named by the step, the
// actor stands in one of its relations, and sees the record at all. Whoever
// sent it on may urge, wherever it lies.
func MayStep(rules Rules, a envelope.Actor, def *Definition, step *Step, r *Record) bool {
	if IsUnitAnswer(a) {
		return mayAnswer(a, def, step, r)
	}
	if !slices.Contains(step.Roles, a.Role) {
		return false
	}
	if a.Role == RoleBox || a.Role == RoleTechnician {
		return true
	}
	g := Grant{Role: a.Role, Organisation: a.Organisation}
	if sightOf(rules, a.User, g, def, r) == SightNone && (def.Level < levelAid || sightOfAid(rules, g, def, r) == SightNone) {
		return false
	}
	if r.protection != nil && !MayStep(rules, a, def, step, r.Bare()) { // The fold would refuse it.
		return false
	}
	rel := relations(rules, a, r)
	if Restricted(def, r) && !Accuses(def, r) && !rel.any(teamBonds(a.Role, def.Family)) && !slices.Contains(Following, step.Effect) {
		return false
	}
	if def.Level > LevelWords && ChangesEntry(def, step) && !rel.home {
		return false
	}
	if len(step.Where) == 0 || step.Effect == Urge && rel.sent {
		return true
	}
	return slices.ContainsFunc(step.Where, func(want Relation) bool { return rel.is(want, a, r) })
}

func (t tie) is(want Relation, a envelope.Actor, r *Record) bool {
	switch want {
	case RelHolder:
		return t.turn && !t.above
	case RelCustodian:
		return t.inside
	case RelReporter:
		return t.own || t.reporter && !t.above
	case RelAssist:
		return t.assist
	case RelCopied:
		return t.reached
	case RelAssigned:
		return t.assigned
	case RelCommittee:
		return t.register
	case RelOffered:
		return t.offered
	case RelSender:
		return r.Sender != "" && r.Sender == a.Organisation
	case RelAbove:
		return t.above
	case RelBox:
		return a.Role == RoleBox
	}
	return false
}

// MayCreate reports whether a grant may report a matter of the kind.
func MayCreate(def *Definition, g Grant) bool {
	for i := range def.Steps {
		if def.Steps[i].Effect == Create && slices.Contains(def.Steps[i].Roles, g.Role) {
			return true
		}
	}
	return false
}
