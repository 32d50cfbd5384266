package lists

import (
	"fmt"
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// One person stands in several of an office's sheets, and may be on the box already. A row about somebody who is known
// adds what the box lacks of them. It takes no role away, and gives no rights to somebody who can sign in.

// person is somebody as the box, the earlier lists of a move and the rows so far describe them.
type person struct {
	id                          envelope.RecordID
	seen                        envelope.OpID // the last step of their record
	username, name, phone, post string
	grants                      []domain.Grant
	login                       bool
	// writes is the input of this table's first row about them, to which later rows add. It is nil until there is one.
	writes map[string]any
}

// staff is whom a table of people may mean.
type staff struct {
	byName     map[string][]*person
	row, known *person // what the row at hand says, and whom it means if they are no new person

	logins, contacts, met int
}

// readStaff begins with the people of the box, or with what the last list of people before this one would make of them.
func (b *Lists) readStaff(p *policy.Policy, c policy.Caller, before []*ImportJob) (*staff, error) {
	s := &staff{byName: map[string][]*person{}}
	for _, earlier := range slices.Backward(before) {
		earlier.mu.Lock()
		last := earlier.staff
		earlier.mu.Unlock()
		if last == nil {
			continue
		}
		for name, namesakes := range last.byName {
			for _, known := range namesakes {
				own := *known
				own.writes = nil
				s.byName[name] = append(s.byName[name], &own)
			}
		}
		return s, nil
	}
	for _, id := range b.Ledger.Policy.Load().People(p.TenantOfCaller(c)) {
		account := p.Accounts[id]
		if account == nil || !doesCasework(account) {
			continue
		}
		r, err := b.Ledger.Record(id)
		if err != nil {
			return nil, err
		}
		v, err := b.Lookup.PlainValues(r, "name", "phone", fieldPost)
		if err != nil {
			return nil, err
		}
		name := withoutSpacing(records.Text(v["name"]))
		s.byName[name] = append(s.byName[name], &person{id: id, seen: r.LastA, username: account.Username, name: name,
			phone: records.Text(v["phone"]), post: records.Text(v[fieldPost]), grants: account.Grants, login: account.HasLogin()})
	}
	return s, nil
}

// likeness says how sure it is that a row means a person of its name: 0 not at all, 3 for certain.
func (row *person) likeness(p *policy.Policy, known *person) int {
	mine, theirs := mobileOf(row.phone), mobileOf(known.phone)
	inTownship := func(g domain.Grant) bool {
		return !slices.Contains([]string{domain.LevelVillage, domain.LevelGrid}, p.LevelOf(g.Organisation))
	}
	sameRole := slices.ContainsFunc(row.grants, func(g domain.Grant) bool { return slices.Contains(known.grants, g) })
	switch {
	case row.username != "" && row.username != known.username && (known.writes != nil || row.login && known.login):
		return 0
	case row.username == known.username, mine != "" && mine == theirs:
		return 3
	case mine != "" && theirs != "" && !slices.ContainsFunc(row.grants, p.Liaises):
		return one(sameRole && row.post != "" && row.post == known.post && known.writes == nil) // They have a new number.
	case sameRole:
		return 2
	}
	return one(slices.ContainsFunc(row.grants, inTownship) && slices.ContainsFunc(known.grants, inTownship))
}

// meet finds whom a row means.
func (s *staff) meet(in *intake, row *person, wrong *errs.InputError) {
	s.row, s.known = row, nil
	best, rivals := 0, 0
	for _, known := range s.byName[row.name] {
		if likeness := row.likeness(in.p, known); likeness > best {
			s.known, best, rivals = known, likeness, 0
		} else if likeness == best {
			rivals++
		}
	}
	switch {
	case s.known == nil && rivals > 0:
		in.doubts = map[string]domain.Text{"name": {ZH: "已有同名的人，但手机或单位不同，按另一个人导入",
			EN: "Somebody has this name, but another mobile number or unit. The row is imported as another person."}}
	case s.known == nil:
	case rivals > 0:
		wrong.Add("name", "twin", "有几个人都叫这个名字，请写上手机号", "Several people have this name. Give the mobile number.")
	case row.login && !s.known.login:
		wrong.Add("name", "taken", "此人已在通讯录里。请跳过这一行，到人员名单里给他开通账号",
			"This person is a contact already. Skip the row, and give them a login in the list of people.")
	default:
		row.username = s.known.username
	}
}

// tryPerson tries a row as a new person, or as what it adds to a known one. d holds the row's values as they were read.
func (b *Lists) tryPerson(in *intake, d *matter.Draft, row *importRow) error {
	s := in.staff
	if s.known == nil {
		if err := b.Matters.Validate(in.rules, d, nil); err != nil {
			return err
		}
		s.row.id, s.row.writes = d.Record, row.In.Fields
		s.byName[s.row.name] = append(s.byName[s.row.name], s.row)
		s.logins, s.contacts = s.logins+one(s.row.login), s.contacts+one(!s.row.login)
		return nil
	}
	known := *s.known
	changes, withheld := known.complete(in.p, s.row)
	if withheld {
		in.doubts = map[string]domain.Text{"name": {ZH: "此人已有账号，导入不改变他的角色", EN: "This person has a login. An import leaves its roles alone."}}
	}
	if known.writes != nil && mobileOf(s.row.phone) == "" && !slices.ContainsFunc(s.row.grants, in.p.Liaises) {
		in.doubts = map[string]domain.Text{"name": {ZH: "与上面同名的一行按同一个人导入；不是的，请写上手机号",
			EN: "This is taken for the person of the same name above. If it is not, give the mobile number."}}
	}
	if changes[domain.FieldGrants] != nil {
		var wrong errs.InputError
		if in.p.CheckGrants(&wrong, known.grants); len(wrong.Fields) > 0 {
			return &wrong
		}
		trial := *d // The row's roles are judged as a new person's, without what would make that one a twin.
		trial.Values = matter.Values{Open: map[string]any{domain.FieldGrants: d.Values.Open[domain.FieldGrants]}}
		if err := b.Matters.Validate(in.rules, &trial, nil); err != nil {
			return err
		}
	}
	row.In, row.update = matter.Input{}, &update{known.id, known.seen}
	if known.writes == nil {
		row.In.Fields, known.writes = changes, changes
	}
	maps.Copy(known.writes, changes)
	*s.known = known
	s.met++
	return nil
}

// vaguePosts come from the heading of a column of contacts, and give way to a real post.
var vaguePosts = []string{"负责人", "联系人"}

// complete adds what a row says, and returns the fields that change. withheld tells of a role that a login does not get.
func (known *person) complete(p *policy.Policy, row *person) (changes map[string]any, withheld bool) {
	changes = map[string]any{}
	mobile, liaison := mobileOf(row.phone), slices.ContainsFunc(row.grants, p.Liaises)
	if row.phone != "" && known.phone == "" || mobile != "" && mobile != mobileOf(known.phone) && !liaison {
		known.phone, changes["phone"] = row.phone, row.phone
	}
	if row.post != "" && row.post != known.post && (known.post == "" || slices.Contains(vaguePosts, known.post)) {
		known.post, changes[fieldPost] = row.post, row.post
	}
	for _, g := range row.grants {
		leads := slices.Contains(known.grants, domain.Grant{Role: domain.RoleLeader, Organisation: p.TenantOf(g.Organisation)})
		switch {
		case slices.Contains(known.grants, g):
		case known.login && !(leads && p.Liaises(g)):
			withheld = true
		default:
			known.grants = union(known.grants, g)
			changes[domain.FieldGrants] = policy.GrantTexts(known.grants)
		}
	}
	return changes, withheld
}

// draftAdditions prepares the steps that complete a known person. They are refused if somebody has changed the person since the trial.
func (b *Lists) draftAdditions(c policy.Caller, j *ImportJob, row importRow) (drafts []*matter.Draft, err error) {
	details, roles := maps.Clone(row.In.Fields), map[string]any{}
	if grants, given := details[domain.FieldGrants]; given {
		roles[domain.FieldGrants] = grants
		delete(details, domain.FieldGrants)
	}
	for i, fields := range []map[string]any{details, roles} {
		if len(fields) == 0 {
			continue
		}
		d, err := b.Matters.DraftStep(c, row.update.entry, []string{"amend", "grant"}[i], "", matter.Input{Fields: fields})
		if err != nil {
			return nil, err
		}
		d.Open = map[string]any{domain.InImport: j.view.ID}
		drafts = append(drafts, d)
	}
	drafts[0].Follows(row.update.seen)
	return drafts, nil
}

func (s *staff) notes() (notes []domain.Text) {
	if s == nil {
		return nil
	}
	if s.contacts > 0 {
		notes = append(notes, domain.Text{ZH: fmt.Sprintf("%d 人只进通讯录，不能登录；%d 人开通账号", s.contacts, s.logins),
			EN: fmt.Sprintf("Contacts, who cannot sign in: %d. People who get a login: %d.", s.contacts, s.logins)})
	}
	if s.met > 0 {
		notes = append(notes, domain.Text{ZH: fmt.Sprintf("%d 行是已有的人，不重复添加，只补上手机、职务和单位", s.met),
			EN: fmt.Sprintf("Rows about people who are there already: %d. They only add a mobile number, a post or a unit.", s.met)})
	}
	return notes
}
