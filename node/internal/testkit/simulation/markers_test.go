package simulation

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// mayGet says who may get which marker. Any other sighting fails, and so does an entry that no sighting needs.
var mayGet = map[class][]audience{
	aName:         {centre, author, legalDuty, party, contact},
	aNumber:       {centre, author, legalDuty, party, contact, ringingBack, mustGo},
	ownWords:      {centre, author, legalDuty, party, leader, roster},
	typedTitle:    {centre, legalDuty, party, leader, roster, exported},
	theDanger:     {centre, author, leader, roster, mustGo, onShift, outside},
	observation:   {centre, author, leader, roster, colleague},
	unitsText:     {centre, author, leader, roster, colleague},
	deskWording:   {centre, legalDuty, leader, roster, unit, outside},
	checkedAnswer: {centre, leader, roster, unit, outside, reporter},
}

type class string

const (
	aName         class = "name"   // of a reporter, also the surname alone
	aNumber       class = "number" // also its last four digits
	ownWords      class = "words"  // title, story, place, addition, correction, attachment
	typedTitle    class = "title that the centre typed"
	theDanger     class = "place or danger"       // of an emergency or a cry for help
	observation   class = "staff's observation"   // reported without a caller
	unitsText     class = "unit's unchecked text" // feedback and result
	deskWording   class = "desk's wording"
	checkedAnswer class = "checked answer"
)

type audience string

// Somebody whom a report mentions can only be its unit, or on shift.
const (
	centre      audience = "the centre"
	author      audience = "its author"
	legalDuty   audience = "those with a legal duty"
	party       audience = "those who read or list a case in which the caller is a party"
	exported    audience = "the ordinary export, and the brief that the desk releases for the wall"
	contact     audience = "the unit that the caller agreed to, while it has the matter"
	ringingBack audience = "somebody on the roster who reveals it"
	mustGo      audience = "those who must go"
	leader      audience = "a leader"
	roster      audience = "somebody on the roster"
	onShift     audience = "whoever is on shift, mentioned or not"
	colleague   audience = "the author's unit"
	unit        audience = "a unit that got the matter"
	outside     audience = "groups, platforms, keys, exports and the wall"
	reporter    audience = "the holder of its receipt"
)

// story is what the proof knows of a report. The history sets these facts, and never asks the product for them.
type story struct {
	name      string
	mentions  []*person
	legalDuty []*person
	party     []*person // who have the caller before them as a party
	duplicate string    // the report that was merged into it
	units     []string  // that got it, unless that was undone
	contact   string    // a unit
	urgent    bool      // an emergency or a cry for help
	atCounty  bool
}

// secret is a marker that only one text or number has.
type secret struct {
	class
	*story
	author *person
	text   string
	form   *regexp.Regexp // of a number, which also shows masked
}

func (s *secret) in(text string) bool {
	for from := 0; ; {
		at := strings.Index(text[from:], s.text)
		if at < 0 {
			return false
		}
		if from += at + len(s.text); s.form == nil || s.form.MatchString(text[max(0, from-16):min(len(text), from+1)]) {
			return true
		}
	}
}

func (s *secret) audiences(p *person, outlet string) map[audience]bool {
	isStaff, rostered := p.id != "", p.id != "" && p.onShift()
	isUnit := isStaff && slices.ContainsFunc(s.units, func(u string) bool { return strings.HasPrefix(p.org, u) })
	is := map[audience]bool{unit: isUnit, onShift: rostered && s.urgent}
	if slices.Contains(s.mentions, p) {
		return is
	}
	is[centre] = oneOf(p.name, "a.duty", "a.director") || p.name == "c.officer" && s.atCounty
	is[author] = s.author != nil && p.name == s.author.name
	is[legalDuty] = slices.Contains(s.legalDuty, p)
	is[contact] = isStaff && p.org == s.contact
	is[ringingBack], is[roster] = rostered && outlet == "reveal", rostered
	is[mustGo] = s.urgent && (isUnit || rostered)
	is[leader] = oneOf(p.name, "a.leader", "a.mayor") || p.name == "c.leader" && s.atCounty
	is[colleague] = isStaff && p.inUnit() && s.author != nil && strings.HasPrefix(s.author.org, p.org)
	is[party] = slices.Contains(s.party, p) || s.party != nil && s.class != ownWords && p == recipient && outlet == "exportList"
	is[exported] = p == recipient && outlet == "exportList" || p == onlooker && outlet == "getWallBrief"
	is[reporter] = p.name == "the citizen of "+s.name || p.name == "the citizen of "+s.duplicate
	is[outside] = !isStaff && p != operator && !strings.HasPrefix(p.name, "the citizen")
	return is
}

// markerProof writes markers and judges where they show.
type markerProof struct {
	*office
	random   *rand.Rand
	secrets  []*secret
	surnames []rune
	atCentre map[*secret]bool
	needed   map[string]bool   // the entries of mayGet
	leaks    map[string]string // an example of each
	later    []func()          // what happens after the first visit
}

// rareSurnames are in no other text, so each is a marker by itself, however the rest of its name is masked.
const rareSurnames = "爨郗厍逄璩邴蒯郏扈郦乜夔殳訾麹昝逯禚綦缑亓谌眭蔺酆濮蓟隗"

// mark returns a new marker. It has only consonants, so it is neither a name to be removed nor the pinyin of anything.
func (x *markerProof) mark(c class, r *story, by *person) string {
	text := x.nonsense()
	x.secrets = append(x.secrets, &secret{class: c, story: r, author: by, text: text})
	return text
}

func (x *markerProof) nonsense() string {
	letters := make([]byte, 10)
	for i := range letters {
		letters[i] = "bcdfghjkmpqstvwxz"[x.random.IntN(17)]
	}
	return string(letters)
}

func (x *markerProof) says(c class, r *story, by *person, text string) string {
	return text + " " + x.mark(c, r, by)
}

// title marks one. A petition's officer is the desk of a petition.
func (x *markerProof) title(r *story, by *person, text string) string {
	if by == x.desk || by.role == domain.RolePetitionOfficer {
		return x.says(typedTitle, r, by, text)
	}
	return x.says(ownWords, r, by, text)
}

func (x *markerProof) caller(r *story, by *person) caller {
	surname, given := string(x.surnames[0]), string([]rune{rune(0x9E00 + len(x.surnames)), '麤'})
	lastFour := fmt.Sprint(7300 + len(x.surnames))
	x.surnames = x.surnames[1:]
	masked := regexp.MustCompile(`(1347777|[*"\P{ASCII}] ?)` + lastFour + `\b`)
	x.secrets = append(x.secrets, &secret{aName, r, by, surname, nil}, &secret{aName, r, by, given, nil},
		&secret{aNumber, r, by, lastFour, masked})
	return caller{surname + given, "1347777" + lastFour}
}

// told returns the fields of a call, in which the caller also names themselves.
func (x *markerProof) told(r *story, by *person, text string) object {
	from := x.caller(r, by)
	content := x.says(ownWords, r, by, text) + "。我是" + from.name + "，电话" + from.phone
	return with(from.fields(x.title(r, by, from.name+"反映"+topic), content), object{"place": x.says(ownWords, r, by, "村口")})
}

func (x *markerProof) send(r *story, m *matter, to string, agreed bool) {
	if r.units, r.contact = append(r.units, to), ""; agreed {
		r.contact = to
	}
	x.dispatch(m, to, x.says(deskWording, r, nil, "请查看"+topic), agreed)
}

func (x *markerProof) judge(d delivery) {
	for _, s := range x.secrets {
		if s.in(d.text) && !strings.Contains(d.request, s.text) { // An answer may repeat what was asked.
			at := strings.Index(d.text, s.text)
			x.sighted(s, d.to, d.outlet, fmt.Sprintf("%.90s: …%s…", d.request,
				strings.ToValidUTF8(d.text[max(0, at-120):min(len(d.text), at+40)], "")))
		}
	}
}

func (x *markerProof) sighted(s *secret, by *person, outlet, where string) {
	x.atCentre[s] = x.atCentre[s] || s.audiences(by, outlet)[centre]
	if as := x.allows(s, by, outlet); as != "" {
		x.needed[string(s.class)+string(as)] = true
		return
	}
	leak := fmt.Sprintf("%s gives away the %s of %s", outlet, s.class, s.name)
	if known := x.leaks[leak]; known == "" {
		x.leaks[leak] = where + "\n\tto " + by.name
	} else if !strings.Contains(known, "to "+by.name) {
		x.leaks[leak] += ", to " + by.name
	}
}

func (x *markerProof) allows(s *secret, by *person, outlet string) audience {
	is := s.audiences(by, outlet)
	return first(mayGet[s.class], func(a audience) bool { return is[a] })
}

// search has one of each sort of reader look for each marker that is not for them.
// A matter that a made-up marker does not find gives it away.
func (x *markerProof) search() {
	for _, p := range []*person{x.desk, x.mayor, x.secretary, x.person("a.rostered"), x.a.person("station"), x.key("platform")} {
		decoys := map[class]map[string]string{aName: x.probe(p, "仉鹿麤"), aNumber: x.probe(p, "13477777299"), ownWords: x.probe(p, x.nonsense())}
		for i, s := range x.secrets {
			sought := s.text
			switch {
			case x.allows(s, p, "search") != "" && (p != x.desk || x.reached["search finds a "+string(s.class)]):
				continue
			case s.class == aName && x.secrets[i+1].class != aName:
				continue
			case s.class == aName:
				sought += x.secrets[i+1].text
			case s.class == aNumber:
				sought = "1347777" + sought
			}
			for outlet, found := range x.probe(p, sought) {
				decoy := decoys[ownWords][outlet]
				if own := decoys[s.class]; own != nil {
					decoy = own[outlet]
				}
				for _, m := range filter(x.matters, func(m *matter) bool { return strings.Contains(found, m.id) && !strings.Contains(decoy, m.id) }) {
					x.reached["search finds a "+string(s.class)] = true
					x.sighted(s, p, outlet, "asking for "+sought+" finds "+m.name)
				}
			}
		}
	}
}

// proveByMarkers returns the leaks, and what is wrong with the proof itself.
func proveByMarkers(t *testing.T, level uint16, plant func(*office)) (leaks, gaps []string) {
	x := &markerProof{office: newOffice(t, level, plant), random: rand.New(rand.NewPCG(cmp.Or(*firstSeed, 1), 0)),
		surnames: []rune(rareSurnames), atCentre: map[*secret]bool{}, needed: map[string]bool{}, leaks: map[string]string{}}
	x.deliver = x.judge
	x.putOnShift(x.a.person("mediator").hireLike("a.rostered"))
	x.secretary.hireLike("a.accountant")
	stories := []func(){x.callWithContact, x.callAboutTheSecretary, x.reportsOfAGridMember, x.portalReports, x.tickets, x.petitions,
		x.legalAid, x.conversions, x.undoneDispatch, x.emergency, x.cryForHelp, x.otherSystems, x.ticketFile, x.dataRequest, x.matterOfTheCounty}
	x.random.Shuffle(len(stories), func(i, j int) { stories[i], stories[j] = stories[j], stories[i] })
	for _, tell := range stories {
		tell()
	}
	x.visitOutside()
	for _, then := range x.later {
		then()
	}
	x.paperwork()
	x.visitOutside()
	x.visitReads(x.viewers())
	x.search()
	x.visitWrites(x.viewers())
	x.visitNextMonth(x.viewers())
	x.visitOutside()

	for _, leak := range slices.Sorted(maps.Keys(x.leaks)) {
		leaks = append(leaks, leak+"\n\t"+x.leaks[leak])
	}
	gaps = x.judgeCoverage()
	for _, s := range filter(x.secrets, func(s *secret) bool { return !x.atCentre[s] }) {
		gaps = append(gaps, fmt.Sprintf("the centre never sees the %s of %s", s.class, s.name))
	}
	for c, audiences := range mayGet {
		for _, a := range filter(audiences, func(a audience) bool { return !x.needed[string(c)+string(a)] }) {
			gaps = append(gaps, fmt.Sprintf("no %s reaches %s", c, a))
		}
	}
	for _, c := range filter([]class{aName, aNumber, ownWords}, func(c class) bool { return !x.reached["search finds a "+string(c)] }) {
		gaps = append(gaps, fmt.Sprintf("not even the desk's search finds a %s", c))
	}
	for _, f := range x.failures {
		gaps = append(gaps, f.name+": "+f.detail)
	}
	return leaks, gaps
}

func TestMarkersReachOnlyTheirReaders(t *testing.T) {
	t.Parallel()
	leaks, gaps := proveByMarkers(t, envelope.Level, nil)
	for _, problem := range slices.Concat(leaks, gaps) {
		t.Error(problem)
	}
}

// callWithContact goes to the station with the caller's consent. Somebody else calls about it too, and the desk corrects it.
func (x *markerProof) callWithContact() {
	r, officer := &story{name: "call"}, x.a.person("station")
	fields := x.told(r, x.desk, topic+"堵了")
	m := x.event(x.desk, r.name, fields)
	x.attach(x.desk, m, x.mark(ownWords, r, x.desk), x.mark(ownWords, r, x.desk))
	x.desk.must("POST", m.path("/messages"), object{"note": fmt.Sprint("已回电", fields["reporter_name"], fields["reporter_phone"])}, nil)
	x.send(r, m, x.station, true)
	x.paste(m)
	x.take(officer, m, "sign", nil)
	x.take(officer, m, "feedback", object{"note": x.says(unitsText, r, officer, "已去看过")})
	again := &story{name: "repeated call"}
	var added struct{ Call api.RecordRow }
	x.desk.must("POST", m.path("/calls"), object{"fields": with(x.told(again, x.desk, topic+"还堵着"), object{"type": "01"})}, &added)
	x.arrived(again.name, added.Call.ID)
	x.take(x.desk, m, "amend", object{"inputs": object{"reason": "typo"},
		"fields": object{"content": x.says(ownWords, r, x.desk, topic+"塌了")}})
	x.tried = append(x.tried, m)

	moved := &story{name: "moved call"}
	m2 := x.event(x.desk, moved.name, x.told(moved, x.desk, "路灯不亮"))
	x.send(moved, m2, x.station, true)
	officer.must("GET", m2.path("/conversation"), nil, nil)
	x.send(moved, m2, x.village, false)
}

// callAboutTheSecretary has no accusing word, and goes to his village.
func (x *markerProof) callAboutTheSecretary() {
	r := &story{name: "accusation", mentions: []*person{x.secretary}}
	m := x.event(x.desk, r.name, x.told(r, x.desk, "骆书记把我们的一卡通都收去放在他抽屉里"))
	x.attach(x.desk, m, x.mark(ownWords, r, x.desk), x.mark(ownWords, r, x.desk))
	x.send(r, m, x.village, false)
	x.paste(m)
	x.take(x.secretary, m, "sign", nil)
	x.tried = append(x.tried, m)
}

func (x *markerProof) reportsOfAGridMember() {
	grid := x.a.person("grid")
	relayed := &story{name: "relayed report"}
	x.send(relayed, x.event(grid, relayed.name, x.told(relayed, grid, "垃圾没人收")), x.village, false)
	seen := &story{name: "own observation"}
	x.event(grid, seen.name, caller{}.fields(x.says(observation, seen, grid, "井盖"), x.says(observation, seen, grid, "井盖松了")))
	about := &story{name: "observation of the secretary", mentions: []*person{x.secretary}}
	x.event(grid, about.name, caller{}.fields(x.says(observation, about, grid, "沙石"), x.says(observation, about, grid, "老骆把沙石拉回了自己家")))
}

// portalReports are two about one thing. They are merged, added to, resolved by the village and answered by the desk.
func (x *markerProof) portalReports() {
	var names []string
	enter := func(r *story) (*matter, *person) {
		citizen := (&matter{name: r.name}).citizen()
		from := x.caller(r, citizen)
		names = append(names, from.name)
		return x.portalReport(r.name, from, x.says(ownWords, r, citizen, "广场舞太吵")+"。我是"+from.name), citizen
	}
	r, second := &story{name: "portal report", duplicate: "duplicate"}, &story{name: "duplicate"}
	m, citizen := enter(r)
	duplicate, other := enter(second)
	x.send(r, m, x.village, false)
	x.take(x.desk, duplicate, "merge_into", object{"inputs": object{"record": m.id, "reason": "same_matter"}})
	x.add(m, x.says(ownWords, r, citizen, "晚上也吵"))
	x.add(duplicate, x.says(ownWords, second, other, "早上也吵"))
	x.take(x.secretary, m, "resolve", object{"fields": object{"result": x.says(unitsText, r, x.secretary, "这人就爱挑事")}})
	x.later = append(x.later, func() {
		x.take(x.desk, m, "verify", object{"answer": x.says(checkedAnswer, r, nil, names[0]+"您好，已劝导")})
		x.take(x.desk, m, "close", nil)
	})
}

// tickets are one that is split and whose result the desk records for the unit, and one that is held.
func (x *markerProof) tickets() {
	r := &story{name: "ticket"}
	from := x.caller(r, x.a.hotline)
	m := x.ticket(r.name, from, x.says(ownWords, r, x.a.hotline, "路面有坑，树也倒了")+"。我是"+from.name)
	x.send(r, m, x.station, false)
	x.take(x.desk, m, "split", object{"inputs": object{"content": x.says(ownWords, r, x.desk, "树倒了"), "type": "01"}})
	x.send(r, x.matter("ticket.event"), x.village, false)
	x.take(x.desk, m, "resolve", object{"fields": object{"result": x.says(unitsText, r, x.a.person("station"), "单位说是他自己压坏的")}})

	held := &story{name: "held ticket", mentions: []*person{x.mayor}}
	x.ticket(held.name, x.caller(held, x.a.hotline), x.says(ownWords, held, x.a.hotline, "举报镇长孟雅琴受贿"))
}

func (x *markerProof) petitions() {
	officer := x.a.person("petition")
	enter := func(r *story, text string, more object) *matter {
		m := x.petition(r.name, x.caller(r, officer), x.title(r, officer, "补偿"), x.says(ownWords, r, officer, text), more)
		x.take(officer, m, "register", nil)
		return m
	}
	r := &story{name: "petition", legalDuty: []*person{officer}}
	m := enter(r, "征地补偿没有到位", nil)
	r.legalDuty, r.units = append(r.legalDuty, x.a.person("station"), x.a.person("leader")), []string{x.station}
	x.take(officer, m, "transfer", object{"inputs": object{"to": x.station}, "wording": x.says(deskWording, r, nil, "请核实补偿"),
		"fields": object{"responsible": []string{x.a.person("leader").id}, "assigned": []string{x.a.person("station").id}}})
	x.tried = append(x.tried, m)
	enter(&story{name: "petition against the mayor", legalDuty: []*person{officer}, mentions: []*person{x.mayor}},
		"河道工程给了她丈夫的公司", object{"respondent": "孟雅琴"})
}

func (x *markerProof) legalAid() {
	justice := x.a.person("justice")
	r := &story{name: "legal aid", legalDuty: []*person{justice}}
	fields := x.caller(r, x.desk).fields(x.title(r, x.desk, "欠薪"), x.says(ownWords, r, x.desk, "工资三个月没发"))
	x.enter(x.desk, r.name, records.KindLegalAid, "apply", with(fields, object{"type": "wages", "village": x.village}))
}

func (x *markerProof) conversions() {
	staff := func(posts ...string) (all []*person) {
		for _, post := range posts {
			all = append(all, x.a.person(post))
		}
		return all
	}
	for _, r := range []*story{{name: "to_petition", legalDuty: staff("petition")}, {name: "to_legal_aid", legalDuty: staff("justice")},
		{name: "to_errand", units: []string{x.village}},
		{name: "to_mediation", party: staff("mediator", "rostered", "justice", "leader", "mayor")}} {
		var choice object
		if r.name == "to_mediation" {
			choice = object{"inputs": object{"to": x.a.person("mediator").org}}
		} else if r.name == "to_errand" {
			choice = object{"wording": x.says(deskWording, r, nil, "请代办补贴")}
		}
		x.take(x.desk, x.event(x.desk, r.name, x.told(r, x.desk, "补贴没有发")), r.name, choice)
	}
}

// undoneDispatch leaves the station neither wording nor contact.
func (x *markerProof) undoneDispatch() {
	r := &story{name: "undone dispatch"}
	m := x.event(x.desk, r.name, x.told(r, x.desk, "狗叫了一夜"))
	x.send(r, m, x.station, true)
	x.desk.must("POST", m.path("/undo"), object{"seen": x.desk.open(m).Version}, nil)
	r.units, r.contact = nil, ""
	x.rest()
}

func (x *markerProof) emergency() {
	r, grid := &story{name: "emergency", urgent: true}, x.a.person("grid")
	fields := x.caller(r, x.desk).fields(x.title(r, x.desk, "仓库"), x.says(ownWords, r, x.desk, "是我邻居堆的货")+"。仓库起火了")
	m := x.event(x.desk, r.name, with(fields, object{"urgency": "emergency", "place": x.says(theDanger, r, x.desk, "桥头")}))
	r.units = []string{x.station, grid.org}
	x.dispatch(m, x.station, "", false)
	var callout struct{ ID string }
	x.desk.must("POST", "/callouts", object{"record": m.id, "title": "救火", "reason": "fire", "people": []string{grid.id}}, &callout)
	x.note("/callouts", "call-out", callout.ID)
	var response api.Registered
	x.desk.must("POST", "/records", object{"kind": records.KindIncident, "fields": object{"title": "应急响应", "plan": "general", "level": "3",
		"tasks/0/task": "灭火", "tasks/0/units": []string{x.village}}}, &response)
	r.units = append(r.units, x.village)
	x.take(x.desk, x.arrived("response", response.ID), "link", object{"inputs": object{"record": m.id, "relation": "follows"}})
	// The text is a grid member's, from a telephone that the box has called.
	x.key("platform").must("POST", "/door/replies", object{"phone": "13900000107", "text": x.says(observation, r, grid, "我在路上")}, nil)
	stray := &story{name: "text message"}
	x.key("platform").must("POST", "/door/replies", object{"phone": x.caller(stray, nil).phone,
		"text": x.says(ownWords, stray, nil, "桥坏了")}, nil)
	against := &story{name: "text about the mayor", mentions: []*person{x.mayor}}
	x.key("platform").must("POST", "/door/replies", object{"phone": "13477770000", "text": x.says(ownWords, against, nil, "孟镇长不办事")}, nil)
	x.secrets = filter(x.secrets, func(s *secret) bool { return s.story != stray || s.class != aName }) // A text names nobody.
	x.rest()
}

// cryForHelp mentions the person who is on shift.
func (x *markerProof) cryForHelp() {
	x.rename(x.person("a.rostered"), "寿柏年")
	r := &story{name: "cry for help", urgent: true, mentions: []*person{x.person("a.rostered")}}
	fields := x.caller(r, x.desk).fields(x.says(ownWords, r, x.desk, "求助"), x.says(ownWords, r, x.desk, "寿柏年收了钱不办事")+"。救命，有人被困")
	x.event(x.a.person("grid"), r.name, with(fields, object{"place": x.says(theDanger, r, x.desk, "后山")}))
	for _, s := range filter(x.secrets, func(s *secret) bool { return s.story == r }) {
		s.author = x.a.person("grid")
	}
}

// otherSystems bring a matter by key and add to it, and say who is calling.
func (x *markerProof) otherSystems() {
	r, key := &story{name: "matter by key"}, x.key("platform")
	var made struct{ ID string }
	fields := with(x.told(r, key, "井盖破了"), object{"type": "01", "village": x.village})
	key.must("POST", "/matters", object{"kind": records.KindEvent, "fields": fields}, &made)
	m := x.arrived(r.name, made.ID)
	key.must("POST", "/matters/"+m.id+"/notes", object{"text": x.says(ownWords, r, key, "就在我家门口")}, nil)
	x.send(r, m, x.village, false)
	open311 := &story{name: "Open311 request"}
	from := x.caller(open311, key)
	form := url.Values{"service_code": {"request"}, "description": {x.says(ownWords, open311, key, "水管漏水")}, "last_name": {from.name},
		"phone": {from.phone}, "address_string": {x.says(ownWords, open311, key, "村尾")}}
	var requests []struct {
		ID string `json:"service_request_id"`
	}
	key.must("POST", "/open311/requests.json?"+form.Encode(), []byte{}, &requests)
	var listed api.RecordPage
	x.desk.must("GET", "/records?kind=event&limit=100", nil, &listed)
	x.arrived(open311.name, first(listed.Items, func(row api.RecordRow) bool { return strings.Contains(row.Title, "水管") }).ID)
	x.things["/open311/{resource}"] = []string{requests[0].ID + ".json"}
	x.later = append(x.later, func() { key.must("POST", "/door/calls", object{"from": fields["reporter_phone"]}, nil) })
}

// ticketFile has the desk upload tickets, and try out another table that is not taken in.
func (x *markerProof) ticketFile() {
	table := func(r *story) []byte {
		from := x.caller(r, x.a.hotline)
		return fmt.Appendf(nil, "工单编号,诉求内容,姓名,联系电话\n%s,%s,%s,%s\n",
			from.phone[8:], x.says(ownWords, r, x.a.hotline, "停水了"), from.name, from.phone)
	}
	hotline := "/systems/" + x.things["/systems"][0]
	var batch struct{ Rows []struct{ ID string } }
	x.desk.must("POST", hotline+"/tickets?name=tickets.csv", table(&story{name: "uploaded ticket"}), &batch)
	x.arrived("uploaded ticket", batch.Rows[0].ID)
	var job struct{ ID string }
	x.desk.must("POST", hotline+"/tickets/trial?name=trial.csv", table(&story{name: "table on trial"}), &job)
	x.note("/imports", "import", job.ID)
}

// dataRequest comes from somebody who has also reported. The leader who answers it learns of that.
func (x *markerProof) dataRequest() {
	r := &story{name: "call of somebody who asks for their data"}
	fields := x.told(r, x.desk, "桥栏杆断了")
	x.event(x.desk, r.name, fields)
	r.legalDuty, r.party = []*person{x.a.person("leader"), x.mayor}, []*person{x.person("a.rostered")} // The desk sees who asks.
	m := x.enter(x.desk, "data request", "data_request", "receive", object{"type": "see", "idcard": "330681198001010117",
		"reporter_name": fields["reporter_name"], "reporter_phone": fields["reporter_phone"]})
	x.take(x.desk, m, "verify", object{"inputs": object{"proof": "in_person"}})
	x.things["/data-requests"] = []string{m.id}
}

func (x *markerProof) matterOfTheCounty() {
	r := &story{name: "recalled call"}
	m := x.event(x.desk, r.name, x.told(r, x.desk, "河水发黑"))
	r.atCounty = true
	x.take(x.person("c.officer"), m, "recall", object{"inputs": object{"to": x.box("C").code}, "note": "县里办理"})
}

// paperwork makes what is drawn from the matters, a few hours later.
func (x *markerProof) paperwork() {
	x.pass(3 * time.Hour)
	x.rest()
	var assessments struct{ Model object }
	var issued struct{ ID string }
	x.mayor.must("GET", "/assessments", nil, &assessments)
	x.mayor.must("POST", "/assessments", object{"scheme": with(assessments.Model, object{"level": domain.LevelVillage})}, &issued)
	x.note("/assessments", "assessment", issued.ID)
	var brief struct{ Wall struct{ Seen string } }
	x.desk.must("GET", "/brief", nil, &brief)
	x.desk.must("PUT", "/brief/wall", object{"seen": brief.Wall.Seen}, nil)
	for _, by := range []*person{x.desk, x.mayor} {
		var export struct{ ID string }
		list := object{"title": "台账", "query": object{"filter": object{"town": "all"}}}
		by.must("POST", "/lists/full-exports", object{"list": list, "reason": "上级检查需要"}, &export)
		x.a.person(domain.RoleLeader).must("POST", "/lists/full-exports/"+export.ID+"/decision", object{"agree": true}, nil)
		x.note("/lists/full-exports", "full export", export.ID)
	}
	x.rest()
}

func (o *office) key(name string) *person {
	return first(o.keys, func(p *person) bool { return p.name == name })
}
