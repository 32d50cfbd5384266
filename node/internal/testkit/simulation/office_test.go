package simulation

import (
	"cmp"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/task"
)

// office is township A with every outlet connected. Both proofs that reporters are safe play in it, and it passes on to
// them all that leaves a box.
type office struct {
	*world
	a                                *box
	desk, director, secretary, mayor *person
	village, station                 string
	keys                             []*person           // of other systems
	things                           map[string][]string // the ids of what is no matter, by the path that lists them
	tried                            []*matter           // those on which every write is tried

	operations []*operation // of the OpenAPI document
	visited    []*operation // all of them, unless a leak is planted
	succeeded  map[*operation]bool
	deliver    func(delivery)

	mu       sync.Mutex
	webhooks []string // what the platforms' address has received
}

// delivery is something that left a box.
type delivery struct {
	to      *person
	outlet  string // the id of an operation, or the name of another way out
	request string
	status  int
	text    string
}

// Those outside have no account.
var (
	chatGroup = &person{name: "a chat group"}
	gateway   = &person{name: "the gateway for texts"}
	platform  = &person{name: "a platform"}
	onlooker  = &person{name: "whoever sees the wall"}
	operator  = &person{name: "whoever reads logs and metrics"}
	recipient = &person{name: "whoever gets an export or an order"}
)

func newOffice(t *testing.T, level uint16, plant func(*office)) *office {
	w := newWorld(t, level)
	w.logs.level.Set(slog.LevelDebug)
	o := &office{world: w, a: w.box("A"), desk: w.person("a.duty"), secretary: w.person("a.cadre"), mayor: w.person("a.mayor"),
		things: map[string][]string{}, succeeded: map[*operation]bool{}, deliver: func(delivery) {}}
	o.village, o.station = o.secretary.org, w.person("a.station").org
	o.operations = o.readDocument()
	if o.visited = o.operations; plant != nil {
		plant(o)
	}
	w.overhear = o.overheard
	o.rename(o.secretary, "骆建国")
	o.rename(o.mayor, "孟雅琴")
	o.director = w.person("a.leader").hireLike("a.director")
	o.director.direct()
	w.openPortal()
	o.connectSystems()
	o.rest()
	return o
}

func (o *office) rename(p *person, name string) {
	o.a.person(domain.RoleSecurityAdmin).must("POST", "/accounts/"+p.id+"/details", object{"name": name}, nil)
}

// connectSystems gives keys to the hotline and to a platform for each sort of sending. The platforms may do all else too.
func (o *office) connectSystems() {
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(r.Body)
		if err != nil {
			o.t.Error(err)
		}
		o.mu.Lock()
		defer o.mu.Unlock()
		o.webhooks = append(o.webhooks, string(text))
	}))
	o.t.Cleanup(hook.Close)
	var sets struct{ Items []struct{ ID string } }
	o.a.person(domain.RoleSystemAdmin).must("GET", "/datasets", nil, &sets)
	for _, set := range sets.Items {
		o.things["/door/datasets"] = append(o.things["/door/datasets"], set.ID)
	}
	kinds := []string{records.KindEvent, records.KindPetition, records.KindMediation}
	o.a.hotline = o.connect("hotline", object{"may": []string{"tickets"}, "sends": "answers", "source": "hotline"})
	o.connect("platform", object{"sends": "reported", "kinds": kinds, "sets": o.things["/door/datasets"],
		"may": []string{"calls", "receipts", "open311", "datasets", "calendars", "read_matters", "write_matters"}})
	for _, sends := range []string{"reported", "closed", "changes"} {
		o.connect("webhook for "+sends, object{"may": []string{}, "sends": sends, "kinds": kinds, "address": hook.URL})
	}
}

func (o *office) connect(name string, settings object) *person {
	maps.Copy(settings, object{"name": name, "pace": 12000, "until": start.AddDate(1, 0, 0).Format(time.DateOnly)})
	var system struct{ ID, Key string }
	type entry struct{ ID, Version string }
	var systems struct{ Items []entry }
	o.a.person(domain.RoleSystemAdmin).must("POST", "/systems", settings, &system)
	o.director.must("GET", "/systems", nil, &systems)
	seen := first(systems.Items, func(e entry) bool { return e.ID == system.ID }).Version
	o.director.must("PUT", "/systems/"+system.ID+"/approval", object{"agreed": true, "seen": seen}, nil)
	o.note("/systems", name, system.ID)
	key := &person{name: name, box: o.a, header: http.Header{"Authorization": {"Bearer " + system.Key}}}
	o.keys = append(o.keys, key)
	return key
}

// note remembers the id of something that is no matter, so that the routes about it are visited.
func (o *office) note(path, name, id string) {
	o.things[path], o.symbols[id] = append(o.things[path], id), name
}

// rest lets a second pass and the boxes do their work.
func (o *office) rest() {
	o.pass(time.Second)
	o.settle()
}

// caller is somebody who reports. A zero value is a report without one.
type caller struct{ name, phone string }

func (c caller) fields(title, content string) object {
	fields := object{"title": title, "content": content}
	if c.name != "" {
		fields["reporter_name"], fields["reporter_phone"] = c.name, c.phone
	}
	return fields
}

func with(fields, more object) object {
	all := maps.Clone(fields)
	maps.Copy(all, more)
	return all
}

func (o *office) enter(by *person, name, kind, step string, fields object) *matter {
	var made api.Registered
	by.must("POST", "/records", object{"kind": kind, "step": step, "fields": fields}, &made)
	return o.arrived(name, made.ID)
}

func (o *office) arrived(name, id string) *matter {
	o.rest()
	return o.track(name, id)
}

// event enters one that happened in the village. The desk accepts it at once, and others report it to the desk.
func (o *office) event(by *person, name string, fields object) *matter {
	step := map[bool]string{true: "register", false: "report"}[by == o.desk]
	return o.enter(by, name, records.KindEvent, step, with(object{"type": "01", "village": o.village}, fields))
}

func (o *office) petition(name string, from caller, title, content string, more object) *matter {
	return o.enter(o.a.person("petition"), name, records.KindPetition, "receive", with(object{"title": title, "content": content,
		"channel": "letter", "class": "claim", "village": o.village, "petitioners/0/name": from.name, "petitioners/0/phone": from.phone}, more))
}

func (o *office) ticket(name string, from caller, text string) *matter {
	var batch struct{ Rows []struct{ ID string } }
	ticket := object{"number": name, "content": text, "name": from.name, "phone": from.phone, "village": units[0].Name}
	o.a.hotline.must("POST", "/door/tickets", object{"tickets": []object{ticket}}, &batch)
	return o.arrived(name, batch.Rows[0].ID)
}

func (o *office) portalReport(name string, from caller, text string) *matter {
	wish := wire.Wishes[0].Code
	html, _ := o.visit("/"+o.a.code+"/send?wish="+wish, nil)
	html, ok := o.submit("/"+o.a.code+"/send", html, map[string]string{"wish": wish, "name": from.name, "phone": from.phone, "text": text,
		"village": o.village, "type": "other", "notify": "1"})
	if !ok {
		o.t.Fatalf("the portal refuses %s: %s", name, tags.ReplaceAllString(html, ""))
	}
	receipt := map[string]string{}
	for _, input := range hiddenInput.FindAllStringSubmatch(html, -1) {
		receipt[input[1]] = input[2]
	}
	o.carry()
	m := o.arrived(name, wire.RecordID(o.portal.id, receipt["number"]).String())
	m.receipt = receipt
	return m
}

// add has the holder of a receipt write more.
func (o *office) add(m *matter, text string) {
	o.carry()
	html, _ := o.visit("/receipt", m.receipt)
	if html, ok := o.submit("/receipt", html, map[string]string{"act": "more", "text": text}); !ok {
		o.t.Fatalf("the portal refuses an addition to %s: %s", m.name, tags.ReplaceAllString(html, ""))
	}
	o.carry()
	o.rest()
}

// take takes a step, and follows the matters that it opens.
func (o *office) take(by *person, m *matter, step string, body object) {
	clear(o.pages)
	by.must("POST", m.path("/steps/", step), with(object{"seen": by.open(m).Version}, body), nil)
	o.rest()
	o.discover()
}

func (o *office) dispatch(m *matter, unit, wording string, contact bool) {
	if m.record().State == "reported" {
		o.take(o.desk, m, "accept", nil)
	}
	o.take(o.desk, m, "dispatch", object{"inputs": object{"to": unit}, "wording": wording, "contact": contact})
}

func (o *office) attach(by *person, m *matter, name, content string) {
	by.must("PUT", m.path("/files?name=", url.QueryEscape(name+".txt")), []byte(content), nil)
	o.rest()
}

// paste has the desk copy a task's message into the unit's group. As in the move of that name, the link comes from the box.
func (o *office) paste(m *matter) {
	o.desk.must("POST", m.path("/task/copied"), nil, nil)
	o.rest()
	r := m.at(o.a)
	def, _ := o.a.Ledger.Policy.Load().Definition(r.Definition)
	t, _ := task.Of(def, r)
	link, err := o.a.Features.Citizens.TaskLink(t)
	o.check(err)
	m.links = append(m.links, chatLink{token: link.Token(), unit: t.Unit, box: o.a})
}

// putOnShift puts somebody on the roster, and has them begin.
func (o *office) putOnShift(p *person) {
	now := o.now()
	p.shiftEnds = now.Add(8 * time.Hour)
	var shift api.Registered
	o.desk.must("POST", "/records", object{"kind": records.KindShift, "fields": object{"date": now.Format(time.DateOnly), "slot": "day",
		"start": now.UnixMilli(), "end": p.shiftEnds.UnixMilli(), "leader": o.mayor.id, "assigned": []string{p.id}}}, &shift)
	o.note("/duty/shifts", "shift", shift.ID)
	o.rest()
	p.must("POST", "/records/"+shift.ID+"/steps/go_on", object{}, nil)
	o.rest()
}

// overheard passes on every answer of a box. What the desk fetches in order to hand it on counts as read by those who get it.
func (o *office) overheard(p *person, method, path string, body []byte, r response) {
	op := o.operationAt(method, path)
	o.succeeded[op] = o.succeeded[op] || r.ok()
	d := delivery{p, op.ID, method + " " + path + " " + string(body), r.Code, o.readable(r.ResponseRecorder)}
	o.deliver(d)
	if d.to = cmp.Or(handedOn[op.ID], handedOn[op.ID+" "+paperOf(path)]); op.Permission == "wall" {
		d.to = onlooker
	}
	if d.to != nil {
		o.deliver(d)
	}
}

var handedOn = map[string]*person{"exportList": recipient, "getOutboxFile": platform,
	"getPaper order": recipient, "getPaperFile order": recipient, "getPaper supervision": recipient, "getPaperFile supervision": recipient}

func paperOf(path string) string {
	_, paper, _ := strings.Cut(strings.TrimSuffix(path, "/docx"), "/papers/")
	return paper
}

// visitOutside passes on what leaves by other ways than the API.
func (o *office) visitOutside() {
	hand := func(to *person, outlet, about, text string) {
		o.reached[outlet] = o.reached[outlet] || text != ""
		o.deliver(delivery{to, outlet, about, http.StatusOK, text})
	}
	o.carry()
	for _, m := range filter(o.matters, func(m *matter) bool { return m.record() != nil }) {
		if task := o.desk.open(m).UnitTask; task != nil {
			hand(chatGroup, "chat message", m.name, task.Message)
		}
		for _, l := range m.links {
			html, _ := o.visit("/task", map[string]string{"link": l.token})
			hand(chatGroup, "task link", m.name, html)
		}
		if m.receipt != nil {
			html, _ := o.visit("/receipt", m.receipt)
			hand(m.citizen(), "receipt", m.name, html)
		}
	}
	var chasing struct {
		Units []struct{ Code, Message string }
	}
	o.desk.must("GET", "/chasing", nil, &chasing)
	for _, unit := range chasing.Units {
		hand(chatGroup, "chasing message", unit.Code, unit.Message)
	}
	home, _ := o.visit("/"+o.a.code, nil)
	hand(onlooker, "portal", "", home)
	hand(gateway, "text message", "", drain(&o.portal.mu, &o.portal.texts))
	hand(platform, "webhook", "", drain(&o.mu, &o.webhooks))
	hand(operator, "log", "", o.logs.String())
	for _, path := range []string{"/metrics", "/readyz"} {
		hand(operator, path, "", o.fetch(path).Body.String())
	}
}

// otherOutlets are those of visitOutside.
var otherOutlets = []string{"chat message", "task link", "receipt", "chasing message", "portal", "text message", "webhook", "log",
	"/metrics", "/readyz"}

func drain(mu *sync.Mutex, texts *[]string) string {
	mu.Lock()
	defer mu.Unlock()
	all := strings.Join(slices.Sorted(slices.Values(*texts)), "\n")
	*texts = nil
	return all
}

// citizen is whoever holds a matter's receipt.
func (m *matter) citizen() *person { return &person{name: "the citizen of " + m.name} }

// fetch reads an address outside the API, as a program on the box itself would.
func (o *office) fetch(path string) *httptest.ResponseRecorder {
	request, answer := httptest.NewRequest("GET", path, nil), httptest.NewRecorder()
	request.RemoteAddr = "127.0.0.1:1"
	o.a.handler.ServeHTTP(answer, request)
	return answer
}

// absent stands for a matter that this world does not have, so that its address is asked for all the same.
func (o *office) absent(name, kind string) *matter {
	var id envelope.RecordID
	copy(id[:], fmt.Sprintf("%-16d", len(o.matters)))
	m := &matter{w: o.world, name: name, id: id.String(), kind: kindOf(kind), shelved: true}
	o.matters, o.symbols[m.id] = append(o.matters, m), name
	return m
}
