package policy

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

const (
	AccountActive       = "active"  // state of an account's record
	organisationRetired = "retired" // of an organisation's
)

// Account is what rights and sign-in need of an account record. One without a password is a contact: a person who holds
// roles and is called, but cannot sign in.
type Account struct {
	ID       envelope.RecordID
	Username string
	Status   string
	Grants   []domain.Grant
	Home     string // organisation of the first grant
	Tenant   string // custodian: whose box knows the account
	Late     bool   // steps of other boxes stand beside it, see saidApart

	created  int64
	password bool
}

// HasLogin reports whether the person was given a password.
func (a *Account) HasLogin() bool { return a.password }

// InService reports whether the person works here, with or without a login. It decides who is listed, called and put on the roster.
func (a *Account) InService() bool { return a.Status == AccountActive }

// Active accounts may sign in and act.
func (a *Account) Active() bool { return a.InService() && a.HasLogin() }

// Holds reports a grant.
func (a *Account) Holds(g domain.Grant) bool { return slices.Contains(a.Grants, g) }

// Organisation is a node of the tree with what people see of it.
type Organisation struct {
	domain.Organisation
	Record   envelope.RecordID
	Version  string // of the record
	Name     string
	Abbr     string
	Phone    string // for citizens
	Lng, Lat int64  // 1e-6 degree
	Aliases  []string
	Closed   bool

	Population int64 // 0 if nobody entered it

	custodian   string // of the record
	renamings   []domain.Entry
	closure     closure
	predecessor string
	createdAt   int64
	createdBy   envelope.OpID
}

// Policy is the folded state of accounts, organisations, definitions and
// calendars. A published policy is never changed: the writer works on a
// clone and publishes it when its group is durable.
type Policy struct {
	Version     uint64 // sequence of the last operation folded in
	ByCode      map[string]*Organisation
	rivals      map[string][]*Organisation // every record that names the code, the one that counts first
	children    map[string][]string        // codes, in the order of compareSiblings
	loose       []string                   // sorted, see IsLoose
	claims      []codeClaim
	Accounts    map[envelope.RecordID]*Account
	Usernames   map[string]envelope.RecordID
	guests      map[string]envelope.RecordID // people of tenants for which the box stands in, as name@tenant
	directors   map[string]envelope.RecordID // by tenant, see Directs
	Definitions map[envelope.DefinitionRef]*domain.Definition
	Current     map[string]envelope.DefinitionRef
	adoptedBy   map[envelope.DefinitionRef]string
	Years       map[int]clock.Year
	yearsBy     map[int]string // whose record brought the year
	Calendar    *clock.Calendar
	Calendars   Calendars
	jobs        map[string]string                    // state of imports, by record id
	held        map[envelope.RecordID]*domain.Record // what imports brought, in force or not
	Members     *Membership                          // nil alone
	Box         *PolicyBase
	asOf        *domain.Entry // see AsOf
}

// PolicyBase is what never changes while the box runs.
type PolicyBase struct {
	Embedded *catalog.Catalogue
	Origin   envelope.Hash
	Tenant   string                       // whose box this is; "" as long as it knows one tenant only
	Guests   []string                     // tenants for which it stands in, or did
	Attended func(envelope.RecordID) bool // whether somebody has used this box lately
	Level    func() uint16                // the rules level in force

	// Reporters is nil where nobody reads, as in a tool that only folds.
	Reporters Reporters
}

// Hosts reports whether people of a tenant sign in at this box.
func (p *Policy) Hosts(tenant string) bool {
	return p.Box.Tenant == tenant || slices.Contains(p.Box.Guests, tenant)
}

func NewPolicy(base *PolicyBase) *Policy {
	p := &Policy{
		ByCode: map[string]*Organisation{}, rivals: map[string][]*Organisation{}, children: map[string][]string{},
		Accounts: map[envelope.RecordID]*Account{}, Usernames: map[string]envelope.RecordID{}, guests: map[string]envelope.RecordID{},
		Definitions: map[envelope.DefinitionRef]*domain.Definition{}, Current: map[string]envelope.DefinitionRef{},
		jobs: map[string]string{}, held: map[envelope.RecordID]*domain.Record{}, adoptedBy: map[envelope.DefinitionRef]string{},
		Years: map[int]clock.Year{}, yearsBy: map[int]string{}, directors: map[string]envelope.RecordID{}, Box: base,
	}
	p.joinYears()
	return p
}

func (p *Policy) Clone() *Policy {
	c := *p
	c.ByCode = maps.Clone(p.ByCode)
	c.rivals = maps.Clone(p.rivals)
	c.children = maps.Clone(p.children)
	c.Accounts, c.directors = maps.Clone(p.Accounts), maps.Clone(p.directors)
	c.Usernames, c.guests = maps.Clone(p.Usernames), maps.Clone(p.guests)
	c.Definitions = maps.Clone(p.Definitions)
	c.Current, c.adoptedBy = maps.Clone(p.Current), maps.Clone(p.adoptedBy)
	c.Years = maps.Clone(p.Years)
	c.yearsBy = maps.Clone(p.yearsBy)
	c.jobs = maps.Clone(p.jobs)
	c.held = maps.Clone(p.held)
	return &c
}

// Definition implements domain.Rules. The kinds that carry the policy
// itself are always known; every other stands in the order first.
func (p *Policy) Definition(ref envelope.DefinitionRef) (*domain.Definition, bool) {
	if def, ok := p.Definitions[ref]; ok {
		return def, true
	}
	if ref == domain.FactKind {
		return domain.FactDefinition(), true
	}
	if !slices.Contains(records.PolicyKinds, ref.ID) {
		return nil, false
	}
	return p.Box.Embedded.ByRef(ref)
}

// Organisations implements domain.Tree.
func (p *Policy) Organisations(yield func(code string) bool) { maps.Keys(p.ByCode)(yield) }

// Kind gives the definition that new records of a kind follow.
func (p *Policy) Kind(id string) (*domain.Definition, envelope.DefinitionRef, bool) {
	if ref, ok := p.Current[id]; ok {
		return p.Definitions[ref], ref, true
	}
	if !slices.Contains(records.PolicyKinds, id) {
		return nil, envelope.DefinitionRef{}, false
	}
	return p.Box.Embedded.Current(id)
}

// Kinds lists the current kinds in order of their id.
func (p *Policy) Kinds() []*domain.Definition {
	out := make([]*domain.Definition, 0, len(p.Current))
	for _, id := range slices.Sorted(maps.Keys(p.Current)) {
		out = append(out, p.Definitions[p.Current[id]])
	}
	return out
}

// Organisation implements domain.Rules.
func (p *Policy) Organisation(code string) (domain.Organisation, bool) {
	o, ok := p.ByCode[code]
	if !ok {
		return domain.Organisation{}, false
	}
	return o.Organisation, true
}

// Seat implements domain.Rules: alone, the box is every seat at term 0.
func (p *Policy) Seat(custodian string) domain.Seat {
	if p.Members == nil {
		return domain.Seat{Origin: p.Box.Origin}
	}
	return p.Members.Seat(custodian)
}

// Term implements domain.Rules: what a box did alone counts under the term
// with which it joined. A box that has not read the county's order, or has lost
// what it made of it, judges all its work as if it were alone.
func (p *Policy) Term(op *envelope.Operation) uint64 {
	if p.Members == nil {
		return 0
	}
	if op.SeatTerm > 0 {
		return op.SeatTerm
	}
	box, _ := p.Members.Box(op.Origin)
	return box.Term
}

// Authority implements domain.Rules. The policy that a fold reads is the
// one at the operation's place, so its index is not needed here.
func (p *Policy) Authority(op *envelope.Operation) bool {
	return p.speaksFor(op.Origin, op) && p.mayAct(op)
}

// Lent reports whether a member wrote for another tenant under an earlier term
// of that tenant's seat. Nobody knows any more who had it then; what comes so is
// late, and has no effect before the tenant's own people adopt it.
func (p *Policy) Lent(op *envelope.Operation) bool {
	if p.Members == nil || op.SeatTerm == 0 || p.speaksFor(op.Origin, op) {
		return false
	}
	_, member := p.Members.Box(op.Origin)
	return member && op.SeatTerm < p.Members.Seat(p.TenantOf(op.Actor.Organisation)).Term && p.mayAct(op)
}

// mayAct reports whether the account had the role. What a box did alone it
// judged itself, by accounts that the county may never have seen.
func (p *Policy) mayAct(op *envelope.Operation) bool {
	if p.Members.Alone(op) {
		return true
	}
	return p.Granted(op.Actor) || p.Unaware(op) || p.actsOnShift(op)
}

// Unaware: the account was disabled elsewhere, not for cause, in a part of the
// order that the operation's box could not know yet.
func (p *Policy) Unaware(op *envelope.Operation) bool {
	if p.Members == nil {
		return false
	}
	acc, ok := p.Accounts[op.Actor.User]
	if !ok || acc.InService() || !p.holds(acc, op.Actor) {
		return false
	}
	d, ok := p.Members.disabling(acc.ID)
	return ok && d.Origin != op.Origin && op.Seen.N < d.Index
}

// Granted reports whether the actor holds the role for the organisation.
func (p *Policy) Granted(a envelope.Actor) bool {
	if a.Role == domain.RoleBox || a.Role == domain.RoleTechnician || domain.IsUnitAnswer(a) {
		return a.User.IsZero()
	}
	acc, ok := p.Accounts[a.User]
	return ok && acc.InService() && p.holds(acc, a) // The fold asks this, so it must answer as every release does.
}

func (p *Policy) holds(acc *Account, a envelope.Actor) bool {
	return acc.Holds(domain.Grant{Role: a.Role, Organisation: a.Organisation}) &&
		(p.Members == nil || acc.Tenant == p.TenantOf(a.Organisation))
}

// Absorb folds a policy record's new state into p.
func (p *Policy) Absorb(r *domain.Record, seq uint64) error {
	p.Version = seq
	if NamesDirector(r) {
		p.absorbDirector(r)
		return nil
	}
	if r.Refused {
		p.leave(r)
		return nil
	}
	if r.Import != "" {
		p.held[r.ID] = r
		if !records.Counted(r, p.jobs[r.Import]) {
			p.leave(r)
			return nil
		}
	}
	return p.Apply(r)
}

// Apply brings a record into force.
func (p *Policy) Apply(r *domain.Record) error {
	switch r.Definition.ID {
	case records.KindImport:
		return p.absorbJob(r)
	case records.KindOrganisation:
		p.absorbOrganisation(r)
	case records.KindAccount:
		p.absorbAccount(r)
	case records.KindDefinition:
		return p.absorbDefinition(r)
	case records.KindCalendar:
		return p.absorbCalendar(r)
	}
	return nil
}

// absorbJob brings the rows of an import into force, or out of it.
func (p *Policy) absorbJob(job *domain.Record) error {
	id := job.ID.String()
	if p.jobs[id] == job.State {
		return nil
	}
	p.jobs[id] = job.State
	for _, r := range p.held {
		if r.Import != id {
			continue
		}
		if !records.Counted(r, job.State) {
			p.leave(r)
			continue
		}
		if err := p.Apply(r); err != nil {
			return err
		}
	}
	return nil
}

// leave takes a record of an import out of force. While the job runs the
// user name stays reserved.
func (p *Policy) leave(r *domain.Record) {
	switch r.Definition.ID {
	case records.KindOrganisation:
		code := r.Text("code")
		p.rivals[code] = slices.DeleteFunc(slices.Clone(p.rivals[code]), func(o *Organisation) bool { return o.Record == r.ID })
		p.place(code)
	case records.KindAccount:
		delete(p.Accounts, r.ID)
		name := r.Text("username")
		switch {
		case !p.atHome(r):
		case r.Refused, p.jobs[r.Import] == records.ImportUndone:
			if p.Usernames[name] == r.ID {
				delete(p.Usernames, name)
			}
		default:
			p.Usernames[name] = r.ID
		}
	}
	if p.jobs[r.Import] == records.ImportUndone {
		delete(p.held, r.ID)
	}
}

func (p *Policy) absorbOrganisation(r *domain.Record) {
	o := &Organisation{Organisation: domain.Organisation{Code: r.Text("code"), Parent: r.Text("parent"), Level: r.Text("level")},
		Record: r.ID, Name: r.Text("name"), Abbr: r.Text("abbr"), Phone: r.Text("phone"), Lng: r.Int("point/lng"), Lat: r.Int("point/lat"),
		Aliases: r.List("aliases"), Closed: r.State == organisationRetired, custodian: r.Custodian, renamings: renamings(r),
		closure: closureOf(r), predecessor: r.Text("predecessor"), Version: domain.OpText(r.LastA), createdAt: r.CreatedAt,
		Population: r.Int("population")}
	if len(r.Steps) > 0 {
		o.createdBy = r.Steps[0].Op
	}
	rivals := slices.DeleteFunc(slices.Clone(p.rivals[o.Code]), func(other *Organisation) bool { return other.Record == o.Record })
	at, _ := slices.BinarySearchFunc(rivals, o, p.compareRivals)
	p.rivals[o.Code] = slices.Insert(rivals, at, o)
	p.place(o.Code)
}

// compareRivals orders records that name the same organisation. Boxes that
// worked alone bring the same tree, each its own copy: the county's counts
// for itself and its townships, a township's for what lies below it, and
// the oldest among equals. It looks at the records alone, so that the order
// in which they came does not matter.
func (p *Policy) compareRivals(a, b *Organisation) int {
	rightful := func(o *Organisation) int {
		switch {
		case p.Members == nil:
			return 0
		case o.Level == domain.LevelTownship || o.Level == domain.LevelCounty:
			if o.custodian == p.Members.County {
				return 0
			}
		case strings.HasPrefix(o.Code, o.custodian) && o.custodian != p.Members.County:
			return 0
		}
		return 1
	}
	return cmp.Or(cmp.Compare(rightful(a), rightful(b)), slices.Compare(a.Record[:], b.Record[:]))
}

// placeAll decides again which records count, when members or seats changed.
func (p *Policy) placeAll() {
	for _, code := range slices.Sorted(maps.Keys(p.rivals)) {
		p.rivals[code] = slices.SortedFunc(slices.Values(p.rivals[code]), p.compareRivals)
		p.place(code)
	}
}

// place puts the organisation that counts for a code into the tree.
func (p *Policy) place(code string) {
	old := p.ByCode[code]
	var now *Organisation
	if rivals := p.rivals[code]; len(rivals) > 0 {
		now = rivals[0]
		p.ByCode[code] = now
	} else {
		delete(p.ByCode, code)
	}
	p.noteLoose(code, now)
	if old != nil && now != nil && old.Parent == now.Parent && compareSiblings(old, now) == 0 {
		return
	}
	if old != nil {
		p.children[old.Parent] = slices.DeleteFunc(slices.Clone(p.children[old.Parent]), func(c string) bool { return c == code })
	}
	if now != nil {
		siblings := slices.Clone(p.children[now.Parent])
		at, _ := slices.BinarySearchFunc(siblings, now, func(c string, o *Organisation) int { return compareSiblings(p.ByCode[c], o) })
		p.children[now.Parent] = slices.Insert(siblings, at, code)
	}
}

func (p *Policy) absorbAccount(r *domain.Record) {
	a := &Account{
		ID:       r.ID,
		Username: r.Text("username"),
		Status:   r.State,
		Grants:   GrantsOf(r.List("grants")),
		Tenant:   r.Custodian,
		created:  r.CreatedAt,
		password: r.Has(records.FieldPassword),
		Late:     len(r.Late) > 0,
	}
	if len(a.Grants) > 0 {
		a.Home = a.Grants[0].Organisation
	}
	if old := p.Accounts[a.ID]; old != nil && old.Username != a.Username {
		if p.Usernames[old.Username] == a.ID {
			delete(p.Usernames, old.Username)
		}
		delete(p.guests, old.Username+"@"+r.Custodian)
	}
	p.Accounts[a.ID] = a
	p.noteClaims(a)
	if p.atHome(r) {
		p.Usernames[a.Username] = a.ID
	} else if slices.Contains(p.Box.Guests, r.Custodian) {
		p.guests[a.Username+"@"+r.Custodian] = a.ID
	}
}

// SignsIn finds who signs in under a name: somebody of the own tenant, or of
// one for which the box stands in, under name@tenant or, where that is enough,
// the name alone.
func (p *Policy) SignsIn(name string) *Account {
	if id, own := p.Usernames[name]; own {
		return p.Accounts[id]
	}
	if id, guest := p.guests[name]; guest {
		return p.Accounts[id]
	}
	var found *Account
	for _, tenant := range p.Box.Guests {
		if id, known := p.guests[name+"@"+tenant]; known {
			if found != nil {
				return nil // which of them?
			}
			found = p.Accounts[id]
		}
	}
	return found
}

// SignsInHere: people of another tenant do while this box has its seat.
func (p *Policy) SignsInHere(acc *Account) bool {
	return p.Box.Tenant == "" || acc.Tenant == p.Box.Tenant || p.Seat(acc.Tenant).Origin == p.Box.Origin
}

// Elsewhere says where the people of a tenant sign in now, nil where that is
// here or the tenant is none.
func (p *Policy) Elsewhere(tenant string) error {
	holder, seated := p.Members.Box(p.Seat(tenant).Origin)
	if !seated || tenant == p.Box.Tenant || holder.Origin == p.Box.Origin {
		return nil
	}
	return &CountyError{Code: "signs_in_elsewhere", Text: domain.Text{
		ZH: p.Name(tenant) + "的人员请在" + p.Name(holder.Organisation) + "的机器上登录，本机不再代办",
		EN: "People of " + p.Name(tenant) + " sign in at the box of " + p.Name(
			holder.Organisation,
		) + "; this one does not stand in for them."}}
}

// atHome: people sign in at their own tenant's box, and its user names are
// unique there.
func (p *Policy) atHome(r *domain.Record) bool {
	return p.Box.Tenant == "" || r.Custodian == p.Box.Tenant
}

// absorbDefinition takes a kind as it was adopted. Records and operations
// name it by the hash of what was read then: a release that reads the same
// lines otherwise would find none of them, so it does not start at all.
func (p *Policy) absorbDefinition(r *domain.Record) error {
	misread := &errs.MisreadError{Kind: r.Text("kind"), Version: r.Int("version")}
	def, err := catalog.Adopted(misread.Kind+".yaml", r.List("lines"))
	if err != nil {
		misread.Cause = err
		return misread
	}
	shipped, ref, _ := p.Box.Embedded.Current(def.ID)
	if shipped != def { // The release's own definitions were hashed when they were loaded.
		ref = def.Ref(catalog.Hash(def))
	}
	if DefinitionID(ref.Hash) != r.ID {
		return misread
	}
	p.Definitions[ref] = def
	p.adoptedBy[ref] = r.Custodian
	p.electKind(def.ID)
	return nil
}

// DefinitionID is the record of a definition: adopting the same twice gives
// one record, and the lines are held to what they meant.
func DefinitionID(hash envelope.Hash) (id envelope.RecordID) {
	copy(id[:], hash[1:])
	return id
}

func (p *Policy) absorbCalendar(r *domain.Record) error {
	year, err := clock.ParseLines(int(r.Int("year")), r.List("days"), r.List("papers"))
	if err != nil {
		return err
	}
	if p.Members != nil && p.yearsBy[year.Number()] == p.Members.County && r.Custodian != p.Members.County {
		return nil // the county's counts
	}
	p.Years[year.Number()], p.yearsBy[year.Number()] = year, r.Custodian
	err = p.noteVersions(r)
	p.joinYears()
	return err
}

// Within lists org and everything below it, level by level. Siblings stand in the order of Compare.
func (p *Policy) Within(org string) []string {
	out := []string{org}
	for i := 0; i < len(out); i++ {
		out = append(out, p.children[out[i]]...)
	}
	return out
}

// Name gives an organisation's name, its code when unknown.
func (p *Policy) Name(code string) string {
	if o, ok := p.ByCode[code]; ok {
		return p.valueThen(o, "name", o.Name)
	}
	return code
}
