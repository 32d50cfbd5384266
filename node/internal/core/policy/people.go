package policy

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Holder finds whose a user name is among the people of a tenant who sign in
// here: each tenant has its own names.
func (p *Policy) Holder(tenant, name string) (id envelope.RecordID, taken bool) {
	if p.Box.Tenant == "" || tenant == p.Box.Tenant {
		id, taken = p.Usernames[name]
	} else {
		id, taken = p.guests[name+"@"+tenant]
	}
	return id, taken
}

// People lists the accounts of a tenant that sign in here, by their names.
func (p *Policy) People(tenant string) (ids []envelope.RecordID) {
	names := p.Usernames
	if p.Box.Tenant != "" && tenant != p.Box.Tenant {
		names = maps.Clone(p.guests)
		maps.DeleteFunc(names, func(name string, _ envelope.RecordID) bool { return !strings.HasSuffix(name, "@"+tenant) })
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if p.Accounts[names[name]] != nil { // else reserved by an import that runs
			ids = append(ids, names[name])
		}
	}
	return ids
}

// TenantOfCaller is the tenant for which a caller acts.
func (p *Policy) TenantOfCaller(c Caller) string {
	if len(c.Grants) == 0 {
		return p.Box.Tenant
	}
	return p.TenantOf(c.Grants[0].Organisation)
}

// FreeName is the name itself, or the first of its kind that is nobody's in the
// tenant.
func (p *Policy) FreeName(tenant, name string) string {
	free := name
	for n := 2; ; n++ {
		if _, taken := p.Holder(tenant, free); !taken {
			return free
		}
		free = fmt.Sprintf("%s-%d", name, n)
	}
}

func EraseStep(def *domain.Definition) *domain.Step {
	id, _ := records.StepOf(def, domain.Erase)
	step, _ := def.Step(id)
	return step
}

// NewAccount is a new colleague.
type NewAccount struct {
	Username string
	Name     string
	Phone    string
	Password string // "" draws one
	Grants   []domain.Grant
	Post     string
	Contact  bool // They get no login, and need no user name.
}

func Digits(s string) bool {
	for _, r := range s {
		if r < '0' || r > '9' {
			return false
		}
	}
	return s != ""
}

func CheckUsername(wrong *errs.InputError, path, name string) {
	ok := len(name) >= 3 && len(name) <= 32
	for _, r := range name {
		ok = ok && (r >= 'a' && r <= 'z' || r >= '0' && r <= '9' || r == '_' || r == '-' || r == '.')
	}
	if !ok {
		wrong.Add(
			path,
			"bad_username",
			"用户名用 3 到 32 位小写字母、数字、点、横线或下划线",
			"User names have 3 to 32 lower-case letters, digits, dots, dashes or underscores.",
		)
	}
}

func GrantText(g domain.Grant) string { return g.Role + "@" + g.Organisation }

func HasRole(grants []domain.Grant, role string) bool {
	return slices.ContainsFunc(grants, func(g domain.Grant) bool { return g.Role == role })
}

// OthersHold reports whether somebody else of the same tenant holds a role.
func (p *Policy) OthersHold(role string, but *Account) bool {
	for id, a := range p.Accounts {
		if id != but.ID && a.Tenant == but.Tenant && a.Active() && HasRole(a.Grants, role) {
			return true
		}
	}
	return false
}

// GrantsOf reads what is well formed of role@organisation.
func GrantsOf(texts []string) []domain.Grant {
	grants, _ := domain.ParseGrants(texts)
	return grants
}

// MaxTree is the deepest place in the tree of organisations, as far as
// scopes are followed upwards.
const MaxTree = 6

func GrantTexts(grants []domain.Grant) []string {
	out := make([]string, len(grants))
	for i, g := range grants {
		out[i] = GrantText(g)
	}
	return out
}

// CheckGrants wants known roles and organisations that do not exclude one
// another.
func (p *Policy) CheckGrants(wrong *errs.InputError, grants []domain.Grant) {
	if len(grants) == 0 || len(grants) > 16 {
		wrong.Add("grants", "required", "请至少给一个角色，最多 16 个", "Give one to sixteen roles.")
	}
	for _, g := range grants {
		if !slices.Contains(domain.Roles(), g.Role) {
			wrong.Add("grants", "unknown_role", "没有这个角色", "There is no such role.")
		}
		if _, ok := p.ByCode[Resolve(p, p.Box.Tenant, g.Organisation)]; !ok {
			wrong.Add("grants", "unknown_organisation", "没有这个单位", "There is no such organisation.")
		}
	}
	if !domain.MayHold(envelope.Level, grants) {
		wrong.Add("grants", "roles_exclude", "管理员不能兼任其他角色；一人管理时须兼任全部三个管理员角色，另外只能再当值班员",
			"An administrator holds no other role. A sole administrator holds all three, and may also be a duty officer.")
	}
}

// One is the caller of the step that a request comes to whose answer is kept:
// its key is no client's.
func (c Caller) One() Caller {
	if c.Key == "" && c.Whole != "" {
		c.Key = c.Whole + "#"
	}
	return c
}

// Caller is who asks: the subject, under which idempotency key.
type Caller struct {
	domain.Subject
	Key  string // of the request; "" for the box itself
	Lang string
	// Whole is the key of a request whose answer is kept. The one step of it
	// that others must know goes by it too, in case the answer is lost.
	Whole string
	// Away: the session is locked. Its bell still rings for what comes in, but
	// nobody reads the answers: they have no titles, and count as shown to none.
	Away bool
	// Request is the key that the request came with. It stays where one of several writes gets another Key, or none.
	Request string
	// Denied are the tokens of the sentences of which the person said that they report no danger, or are no accusation.
	Denied []string
	// AnswersDataRequest is set while the caller answers a request for personal data, for which they must find the person.
	AnswersDataRequest bool
	// Responds is set while the caller reads the scene of an emergency to which a response sends them.
	Responds bool
	// Allowed are the roles that have the right to what is asked. The audit names the caller's first among them.
	Allowed []string
}

// Actor is the caller with one of their grants.
func (c Caller) Actor(g domain.Grant) envelope.Actor {
	return envelope.Actor{User: c.User, Organisation: g.Organisation, Role: g.Role}
}

// Actors is the caller with each of their grants.
func (c Caller) Actors() []envelope.Actor {
	out := make([]envelope.Actor, len(c.Grants))
	for i, g := range c.Grants {
		out[i] = c.Actor(g)
	}
	return out
}

// MayTake reports whether any of the caller's grants has the step now. The
// writer decides again, at the place where the step comes to stand.
func MayTake(p *Policy, c Caller, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	return slices.ContainsFunc(c.ForStep(def, step).Grants, func(g domain.Grant) bool {
		return !p.AwaitsLevel(g) && p.MayStep(c.Actor(g), def, step, r) && !p.RecusesFrom(c.User, g, def, step, r)
	}) && ReadsEnough(p, c.Subject, def, step, r)
}

// MayStep decides by the newest rules. The writer refuses what those in force do not allow yet.
func (p *Policy) MayStep(a envelope.Actor, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	// For kinds of rules level 2 the fold cannot refuse this, so the box does not write it.
	if !a.User.IsZero() && domain.ChangesEntry(def, step) && p.TenantOf(a.Organisation) != r.Custodian {
		return false
	}
	return domain.BoxMerges(envelope.Level, a.Role, step) || domain.BoxCopies(envelope.Level, a.Role, step) ||
		domain.MayStep(p, a, def, step, r)
}

// StepNamed finds a step of a kind, or the one that the engine gives to those
// without a step for late work.
func (p *Policy) StepNamed(def *domain.Definition, id string) (*domain.Step, bool) {
	if id == domain.StepTakeBack && p.HasLevel(domain.LevelBoxTakesBack) { // A restriction must not fail for the lack of it.
		return domain.TakeBackForBox(def)
	}
	if late, own := domain.AdoptStepAt(def, envelope.Level); !own && id == late.ID {
		return late, true
	}
	return def.StepOrWithdrawal(id)
}

// IsMachine: the box, root at its terminal and an answer for a unit are limited by
// the steps that their roles have, not by what they see.
func IsMachine(s domain.Subject) bool {
	return s.User.IsZero() && len(s.Grants) == 1 &&
		(s.Grants[0].Role == domain.RoleBox || s.Grants[0].Role == domain.RoleTechnician || domain.IsUnitAnswer(Caller{}.Actor(s.Grants[0])))
}

// Creator is who reports a new record, zero where none of the grants may. On a shift it is the desk, not their own unit.
func (p *Policy) Creator(c Caller, step *domain.Step) envelope.Actor {
	var by envelope.Actor
	for _, g := range c.Grants {
		if (by.Role == "" || isLent(g)) && p.ActsUnder(c, g) && slices.Contains(step.Roles, g.Role) {
			by = c.Actor(g)
		}
	}
	return by
}

// Abbr gives the short name that numbers carry.
func (p *Policy) Abbr(code string) string {
	o, ok := p.ByCode[code]
	if !ok {
		return code
	}
	if o.Abbr != "" {
		return o.Abbr
	}
	return string([]rune(o.Name)[:1])
}

// To erase takes two people, and there are not always two who may take the step:
// few see a matter that accuses somebody, and some tenants have one leader. Then
// another one agrees, without reading anything, and the box writes that down for
// them: a restatement that changes nothing, which boxes of every level fold.

// Behind gives the person for whom the box wrote a line of the timeline.
func (p *Policy) Behind(e *domain.Entry) (a envelope.Actor, ok bool) {
	of, _ := e.Inputs["targets"].([]string)
	if e.Effect != domain.Restate || len(of) != 2 {
		return a, false
	}
	user, err := envelope.ParseRecordID(of[0])
	a = envelope.Actor{User: user, Organisation: of[1]}
	if acc := p.Accounts[user]; acc != nil {
		if at := slices.IndexFunc(acc.Grants, func(g domain.Grant) bool { return g.Organisation == a.Organisation }); at >= 0 {
			a.Role = acc.Grants[at].Role
		}
	}
	return a, err == nil
}

// Author returns who typed the values of a step without effect. The box writes a correction and the lifting of a hold, but
// their values are a person's. Its other restatements stay its own, because the person behind them may read nothing.
func (p *Policy) Author(l domain.LateStep) envelope.Actor {
	if mark := marks.In(l.Open); l.Step != records.StepRestate || mark != "" && mark != marks.HoldLifted {
		return l.Actor
	}
	if person, ok := p.Behind(&domain.Entry{Effect: domain.Restate, Inputs: map[string]any{"targets": l.Open[domain.InTargets]}}); ok {
		return person
	}
	return l.Actor
}

// Leads reports whether an account has the role that erases a matter, whether it
// sees it or not.
func (p *Policy) Leads(id envelope.RecordID, def *domain.Definition, r *domain.Record) bool {
	acc, step := p.Accounts[id], EraseStep(def)
	return acc != nil && step != nil && acc.Active() && slices.ContainsFunc(acc.Grants, func(g domain.Grant) bool {
		return slices.Contains(step.Roles, g.Role) &&
			domain.IsOffice(p, envelope.Actor{User: id, Organisation: g.Organisation, Role: g.Role}, r.Custodian)
	})
}

// Erases reports whether a caller sees a matter and may take the step.
func (p *Policy) Erases(c Caller, def *domain.Definition, r *domain.Record) bool {
	step := EraseStep(def)
	return step != nil && domain.SightOf(p, c.Subject, def, r) > domain.SightNone && MayTake(p, c, def, step, r)
}

// Knows reports whether an accusation names the account as one who may know of it.
func Knows(def *domain.Definition, r *domain.Record, id envelope.RecordID) bool {
	return domain.Accuses(def, r) && slices.Contains(domain.Named(def, r), id.String())
}
