package protection

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/search/fold"
)

// This file finds the words by which a text speaks of people on the staff list.

// title is how people address whoever holds a post.
type title struct {
	word string
	post string // what the staff list has in such a post, if not the word itself
	// roles may hold it. Somebody whose post is not recorded is taken to hold every title of their role.
	roles []string
}

var (
	leaders   = []string{domain.RoleLeader}
	cadres    = []string{domain.RoleVillageCadre}
	officers  = []string{domain.RoleStationOfficer, domain.RoleJusticeOfficer}
	managers  = []string{domain.RoleLeader, domain.RoleVillageCadre}
	titleList = []title{
		{"书记", "", managers}, {"主任", "", cadres}, {"镇长", "", leaders}, {"乡长", "镇长", leaders},
		{"镇书记", "书记", leaders}, {"党委书记", "书记", leaders}, {"街道书记", "书记", leaders}, {"街道主任", "主任", leaders},
		{"一把手", "书记", managers}, {"头头", "书记", managers}, {"管事的", "书记", managers}, {"当家的", "书记", managers},
		{"支书", "书记", cadres}, {"村书记", "书记", cadres}, {"社区书记", "书记", cadres},
		{"村长", "主任", cadres}, {"村主任", "主任", cadres}, {"社区主任", "主任", cadres}, {"会计", "", cadres},
		{"所长", "", officers}, {"站长", "", officers}, {"队长", "", officers},
		{"民警", "", officers}, {"警官", "警", officers}, {"协警", "警", officers}, {"辅警", "警", officers}, {"城管", "执法", officers},
		{"委员", "", nil}, {"主席", "", nil}, {"部长", "", nil}, {"组长", "", nil},
	}
	// shortTitles follow a surname in speech, as in 王所.
	shortTitles = map[string]string{"所长": "所", "站长": "站", "队长": "队", "镇长": "镇"}
	// roleTitles stand for everybody who has a role, whatever their post.
	roleTitles = map[string][]string{
		domain.RoleLeader:       {"镇领导", "乡领导", "街道领导"},
		domain.RoleDutyOfficer:  {"值班员", "值班人员", "值班干部"},
		domain.RoleVillageCadre: {"村干部", "社区干部"},
		domain.RoleGridMember:   {"网格员"},
		domain.RoleMediator:     {"调解员"},
	}
	// everydayWords begin like 老王 or 小陈, or contain a title, and speak of nobody.
	everydayWords = strings.Fields(`小区 小时 小路 小车 小桥 小河 小山 小麦 小米 小康 小学 小孩 小商 小店 小水 小池 小巷 小楼 小金额
		老师 老年 老房 老路 老宅 老街 老楼 老桥 老是 老家 老板 老公 老乡 老花 老黄牛 老毛病 老古董 养老 敬老 百姓 委员会 会计师`)
	compoundSurnames = strings.Fields("欧阳 司马 夏侯 诸葛 上官 皇甫 令狐 东方 端木 慕容 司徒 申屠")
)

// term is a word that speaks of some people or units.
type term struct {
	word    string
	form    form
	holders []holder
}

type form uint8

const (
	nobody     form = iota // no mention
	barePost               // It counts within the matter's village or unit.
	givenName              // It counts where it is used as a name.
	looseTitle             // a surname with a title that nobody of that name holds
	familiar               // a surname with 老, 小, 阿 or 姓
	address                // a surname with a title that its bearer holds
	everyday               // a word that only looks like one of those above
	fullName
	unitName
)

// holder is a person at one of their units, or a unit alone.
type holder struct {
	account envelope.RecordID
	unit    string
}

// person is a row of the staff list.
type person struct {
	id         envelope.RecordID
	name, post string
	grants     []domain.Grant
}

// terms holds words by their first character, the longest first.
type terms map[rune][]*term

// add keeps the forms of a word apart: 阿毛 may be one person's given name, and address another whose surname is 毛.
func (all terms) add(word string, f form, by holder) {
	first, size := utf8.DecodeRuneInString(word)
	if size == len(word) {
		return
	}
	at := slices.IndexFunc(all[first], func(t *term) bool { return t.word == word && t.form == f })
	if at < 0 {
		all[first] = append(all[first], &term{word, f, []holder{by}})
		slices.SortStableFunc(all[first], func(a, b *term) int { return cmp.Or(len(b.word)-len(a.word), int(b.form)-int(a.form)) })
	} else if t := all[first][at]; !slices.Contains(t.holders, by) {
		t.holders = append(t.holders, by)
	}
}

func (all terms) addPerson(who person) {
	name, post := compact(who.name), compact(who.post)
	surname, given := splitName(name)
	for _, g := range who.grants {
		by, held := holder{who.id, g.Organisation}, titlesOf(post, g.Role)
		all.add(name, fullName, by)
		all.add(given, givenName, by)
		for _, word := range held {
			all.add(word, barePost, by)
		}
		if surname == "" {
			continue
		}
		for _, t := range titleList {
			all.add(surname+t.word, looseTitle, by)
		}
		for _, word := range held {
			all.add(surname+word, address, by)
			if short, ok := shortTitles[word]; ok {
				all.add(surname+short, address, by)
			}
		}
		for _, prefix := range []string{"老", "小", "阿", "姓"} {
			all.add(prefix+surname, familiar, by)
		}
	}
}

// titlesOf returns the titles of somebody with a post and a role.
func titlesOf(post, role string) []string {
	held := strings.FieldsFunc(post, func(r rune) bool { return r == '兼' || unicode.IsPunct(r) })
	for _, t := range titleList {
		hasRole := slices.Contains(t.roles, role)
		if post == "" && hasRole || strings.Contains(post, cmp.Or(t.post, t.word)) && (hasRole || t.post == "") {
			held = append(held, t.word)
		}
	}
	return append(held, roleTitles[role]...)
}

// splitName returns nothing for what is no Chinese name.
func splitName(name string) (surname, given string) {
	runes := []rune(name)
	if len(runes) < 2 || len(runes) > 4 || !unicode.Is(unicode.Han, runes[0]) {
		return "", ""
	}
	if len(runes) > 2 && slices.Contains(compoundSurnames, string(runes[:2])) {
		return string(runes[:2]), string(runes[2:])
	}
	return string(runes[:1]), string(runes[1:])
}

// compact folds a text and drops its blanks, which typing and dictation put anywhere.
func compact(text string) string {
	return strings.Map(func(r rune) rune {
		if r != '\n' && unicode.IsSpace(r) {
			return -1
		}
		return fold.Rune(r)
	}, text)
}

// in returns the terms of a text. Of those that begin at one place it takes the longest, so 骆书记 is not also any 书记.
func (all terms) in(text string) (found []*term) {
	text = compact(text)
	end := 0
	for at, r := range text {
		if at < end {
			continue
		}
		longest := ""
		for _, t := range all[r] {
			if len(t.word) < len(longest) || !strings.HasPrefix(text[at:], t.word) || t.form == looseTitle && longest != "" ||
				t.form == givenName && !deidentify.IsUsedAsName(text, at, at+len(t.word)) {
				continue
			}
			if longest = t.word; t.form != looseTitle && t.form != unitName { // 枫源村书记 has a village and a post.
				end = at + len(t.word)
			}
			if t.form == everyday {
				break
			}
			if !slices.Contains(found, t) {
				found = append(found, t)
			}
		}
	}
	return found
}

// staffList has the terms for the people who sign in at this box and their colleagues without a login.
type staffList struct {
	terms
	p       *policy.Policy
	changes uint64
	// centres and leaders hold, by tenant, those who can sign in.
	centres, leaders map[string][]envelope.RecordID

	mu      sync.RWMutex
	reports map[envelope.RecordID]reportMentions
}

// currentStaff builds the list again after any change of an account or a unit.
func (b *Rules) currentStaff() (*staffList, error) {
	p, changes := b.ledger.Policy.Load(), b.lookup.AccountChanges()
	if list := b.staff.Load(); list != nil && list.p == p && list.changes == changes {
		return list, nil
	}
	list := &staffList{terms: terms{}, p: p, changes: changes, reports: map[envelope.RecordID]reportMentions{},
		centres: map[string][]envelope.RecordID{}, leaders: map[string][]envelope.RecordID{}}
	isLocal := func(tenant string) bool {
		return p.Box.Tenant == "" || tenant == p.Box.Tenant || slices.Contains(p.Box.Guests, tenant)
	}
	for id, account := range p.Accounts {
		if !isLocal(account.Tenant) || account.Username == records.BreakGlassUser {
			continue
		}
		if tenant := account.Tenant; account.Active() && isCentre(p, id, tenant) {
			list.centres[tenant] = append(list.centres[tenant], id)
		} else if policy.HasRole(account.Grants, domain.RoleLeader) && p.WorksAt(id.String(), tenant) {
			list.leaders[tenant] = append(list.leaders[tenant], id)
		}
		r, err := b.ledger.Record(id)
		if errors.Is(err, errs.ErrNotFound) { // Its write is under way, and counts as a change when it ends.
			continue
		} else if err != nil {
			return nil, err
		}
		values, err := b.lookup.PlainValues(r, "name", "post")
		if err != nil {
			return nil, err
		}
		list.addPerson(person{id, records.Text(values["name"]), records.Text(values["post"]), account.Grants})
	}
	for code, o := range p.ByCode {
		if tenant := p.TenantOf(code); tenant != code && isLocal(tenant) {
			list.add(compact(o.Name), unitName, holder{unit: code})
			list.add(compact(strings.TrimPrefix(o.Name, p.Name(tenant))), unitName, holder{unit: code})
		}
	}
	for _, word := range everydayWords {
		list.add(word, everyday, holder{})
	}
	b.staff.Store(list)
	return list, nil
}
