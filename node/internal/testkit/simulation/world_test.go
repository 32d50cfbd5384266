package simulation

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/host/httpapi"
	"github.com/fengqiao/fengqiao/node/internal/host/indexing"
	"github.com/fengqiao/fengqiao/node/internal/host/raising"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/system/lists"
	"github.com/fengqiao/fengqiao/node/internal/testkit/apptest"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
	"github.com/fengqiao/fengqiao/node/service"
	"github.com/fengqiao/fengqiao/search"
)

// start is when every history begins. It is a Monday.
var start = time.Date(2026, 3, 2, 9, 0, 0, 0, records.Local)

// tenants are the county C and its townships A and B.
var tenants = []struct{ name, code string }{{"C", fixture.County}, {"A", fixture.Fengqiao}, {"B", fixture.Diankou}}

// units are those of each township. A code and a parent follow the township's code.
var units = []lists.Division{
	{Code: "001", Name: "枫源村", Level: domain.LevelVillage},
	{Code: "001-G01", Name: "第一网格", Level: domain.LevelGrid, Parent: "001"},
	{Code: "-S01", Name: "派出所", Level: domain.LevelStation},
	{Code: "-C01", Name: "调解委员会", Level: domain.LevelCommittee},
}

// posts lists the people, and the tenants that have such a person.
var posts = []struct{ name, role, unit, at string }{
	{"duty", domain.RoleDutyOfficer, "", "AB"}, {"officer", domain.RoleCountyOfficer, "", "C"},
	{"justice", domain.RoleJusticeOfficer, "", "ABC"}, {"petition", domain.RolePetitionOfficer, "", "ABC"},
	{"leader", domain.RoleLeader, "", "ABC"}, {"mayor", domain.RoleLeader, "", "A"},
	{"cadre", domain.RoleVillageCadre, "001", "AB"}, {"grid", domain.RoleGridMember, "001-G01", "AB"},
	{"station", domain.RoleStationOfficer, "-S01", "AB"}, {"mediator", domain.RoleMediator, "-C01", "AB"},
}

// titles are the posts by which people speak of staff.
var titles = map[string]string{"cadre": "村党支部书记", "mayor": "镇长"}

// world is the county in which one history takes place.
type world struct {
	cries cries
	probe *probe // Only TestScreeningInHistories has one.

	logs     logBook
	overhear func(p *person, method, path string, body []byte, r response) // Only an office listens.

	t        *testing.T
	log      *fixture.Log
	level    uint16 // of the rules in force
	boxes    []*box
	people   []*person
	portal   *portal
	weather  *weather
	follower *follower
	symbols  map[string]string // the names that a history uses for codes and ids
	pages    map[string]*page  // what people have opened since the last write
	requests int
	mix      *mix // nil in a replay
	model
	outcome
}

type box struct {
	*apptest.Box
	w          *world
	name, code string
	handler    http.Handler
	index      *search.Index
	raiser     *raising.Raiser // Only TestLevelRises runs its job.
	visits     app.EntryType[apptest.Visit]
	cut        bool
	hotline    *person // the 12345 system, once it is connected
}

// person is somebody who calls the API.
type person struct {
	name, id, role, org string
	formerly            []string  // units that were merged into org
	shiftEnds           time.Time // of one who was put on the roster
	directs             bool      // the centre
	box                 *box
	header              http.Header
}

func (p *person) isAdmin() bool { return slices.Contains(domain.AdminRoles(), p.role) }
func (p *person) inUnit() bool  { return p.org != p.box.code }

// founded has, for each rules level, the log of the county that histories copy.
var founded [envelope.Level + 1]*fixture.Log

func newWorld(t *testing.T, level uint16) *world {
	dir, _ := fixture.Clone(t, fmt.Sprint("county ", level), func(dir string) fixture.People { foundCounty(t, dir, level); return nil })
	w := &world{t: t, log: founded[level].Clone(t), level: level, symbols: map[string]string{}, pages: map[string]*page{}}
	w.reached = map[string]bool{}
	for _, tenant := range tenants {
		b := w.connect(apptest.OpenWithLog(t, filepath.Join(dir, tenant.name), start, nil, slog.New(w.logs.handler())), tenant.name)
		b.serve()
		w.symbols[b.code] = b.name
		for _, u := range units {
			w.symbols[b.code+u.Code] = b.name + "." + u.Level
		}
		for _, post := range posts {
			if strings.Contains(post.at, b.name) {
				b.signIn(post.name)
			}
		}
		for _, role := range domain.AdminRoles() {
			b.signIn(role)
		}
	}
	w.secretaryID = w.person("a.cadre").id
	readCatalogue.Do(func() { w.person("a.duty").must("GET", "/catalogue", nil, &catalogue) })
	return w
}

func foundCounty(t *testing.T, dir string, level uint16) {
	w := &world{t: t, log: fixture.NewLog(t), level: level}
	for _, tenant := range tenants {
		spec := fixture.Spec{Organisation: tenant.code, Divisions: fixture.Divisions(), Level: level}
		for _, u := range units {
			if tenant.code != fixture.County {
				u.Code, u.Parent, u.Abbr = tenant.code+u.Code, tenant.code+u.Parent, tenant.name
				spec.Divisions = append(spec.Divisions, u)
			}
		}
		b := apptest.Found(t, filepath.Join(dir, tenant.name), start, spec)
		for i, post := range posts {
			if strings.Contains(post.at, tenant.name) {
				account := fixture.Account(post.name, tenant.name+post.name, post.role, tenant.code+post.unit)
				account.Phone, account.Post = fmt.Sprintf("13900000%d%02d", len(w.boxes), i), titles[post.name]
				w.check(b.System.People.SetPassword(t.Context(), fixture.Hire(t, b.Box, account).User, fixture.Password, false))
			}
		}
		w.log.Join(w.connected(), b.Custody)
		w.connect(b, tenant.name)
	}
	w.log.Exchange(w.connected())
	w.settle()
	admin := fixture.Hire(t, w.boxes[0].Box.Box, fixture.Account("archive", "Carchive", domain.RoleSystemAdmin, fixture.County))
	w.settle()
	_, err := w.boxes[0].Create(t.Context(), admin, records.KindArchive, "", service.Input{})
	w.check(err)
	w.settle()
	for _, b := range w.boxes {
		b.Stop()
	}
	founded[level] = w.log
}

// check ends a history that cannot go on.
func (w *world) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatalf("%v, after:\n%s", err, w.history)
	}
}

func (w *world) connect(opened *apptest.Box, name string) *box {
	b := &box{Box: opened, w: w, name: name, code: opened.Organisation()}
	b.Ledger.ConnectLevel(func() uint16 { return w.level })
	b.raiser = raising.New(b.Ledger, b)
	b.System.Upkeep.ConnectLevelPlan(b.raiser.LevelPlan)
	b.Ledger.ConnectLog(b)
	if name != olderBox {
		b.visits = b.DeclareVisits()
	}
	w.boxes = append(w.boxes, b)
	return b
}

func (b *box) serve() {
	index, err := search.Open(b.System.Search.IndexDir())
	b.w.check(err)
	b.w.t.Cleanup(func() { b.w.check(index.Close()) })
	indexing.Connect(b.Inside(), index)
	b.index = index
	b.route()
}

// route builds the handler for the routes that the box has now.
func (b *box) route() {
	failures := slog.NewTextHandler(b.w.t.Output(), &slog.HandlerOptions{Level: slog.LevelError})
	log := slog.New(slog.NewMultiHandler(failures, b.w.logs.handler()))
	server, err := httpapi.New(httpapi.Options{Box: b.Inside(), Log: log, County: steadyCounty{raiser: b.raiser}})
	b.w.check(err)
	b.handler = server.Handler()
}

// logBook keeps what the boxes and the portal log.
type logBook struct {
	level slog.LevelVar
	mu    sync.Mutex
	lines strings.Builder
}

func (l *logBook) handler() slog.Handler {
	return slog.NewTextHandler(l, &slog.HandlerOptions{Level: &l.level})
}

func (l *logBook) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lines.Write(line)
}

func (l *logBook) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lines.String()
}

// steadyCounty answers for a cluster that has never been recovered.
type steadyCounty struct {
	httpapi.County
	raiser *raising.Raiser
}

func (c steadyCounty) PostponeLevel() (string, error) { return c.raiser.PostponeLevel() }

func (steadyCounty) Status(string) (api.County, error)       { return api.County{Joined: true}, nil }
func (steadyCounty) Lost(string) ([]api.LostDecision, error) { return nil, nil }

// Agree implements ledger.CountyLog.
func (b *box) Agree(_ context.Context, command []byte) error {
	return b.order(func() { b.w.log.Agree(command) })
}

// Say implements ledger.CountyLog.
func (b *box) Say(_ context.Context, c envelope.Control) error {
	return b.order(func() { b.w.log.Control(c) })
}

func (b *box) order(enter func()) error {
	if b.cut {
		return errs.ErrNoQuorum
	}
	enter()
	b.w.log.Apply(b.Custody, len(b.w.log.Batches))
	return nil
}

func (w *world) connected() (all []*custody.Custody) {
	for _, b := range w.boxes {
		if !b.cut && b.Ledger.InCounty() {
			all = append(all, b.Custody)
		}
	}
	return all
}

func (w *world) whole() bool {
	return !slices.ContainsFunc(w.boxes, func(b *box) bool { return b.cut })
}

func (w *world) replicate() {
	for _, b := range w.connected() {
		for w.log.Propose(b, b.Ledger.ID.Incarnation(), 50) > 0 {
		}
	}
	for _, b := range w.connected() {
		w.log.Apply(b, len(w.log.Batches))
	}
}

// settle runs the jobs of every box and replicates between the connected ones, until none has more to write.
func (w *world) settle() {
	clear(w.pages)
	w.replicate()
	for range 20 {
		before := len(w.log.Batches)
		for _, b := range w.boxes {
			if err := b.Ledger.Added.Jobs.RunUntilIdle(w.t.Context()); err != nil {
				job, _, _ := strings.Cut(err.Error(), ":")
				w.fail("0 the job "+job+" fails", "at %s: %v", b.name, err)
			}
		}
		if w.replicate(); len(w.log.Batches) == before {
			return
		}
	}
	w.fail("0 the boxes do not come to rest", "they still write after 20 rounds")
}

func (w *world) now() time.Time { return time.UnixMilli(w.boxes[0].Time.Millis()).In(records.Local) }

// pass moves the clocks without running a job.
func (w *world) pass(d time.Duration) {
	for _, b := range w.boxes {
		b.Time.Add(d)
	}
}

// box returns the box with a name, or that of an organisation.
func (w *world) box(nameOrCode string) *box {
	name := cmp.Or(w.symbols[nameOrCode], nameOrCode)[:1]
	return first(w.boxes, func(b *box) bool { return b.name == name })
}

func (w *world) person(name string) *person {
	return first(w.people, func(p *person) bool { return p.name == name })
}
func (b *box) person(post string) *person { return b.w.person(strings.ToLower(b.name) + "." + post) }

// staff returns the people who do casework at some boxes.
func (w *world) staff(at ...*box) []*person {
	return filter(w.people, func(p *person) bool { return !p.isAdmin() && slices.Contains(at, p.box) })
}

func (b *box) signIn(username string) {
	p := &person{name: strings.ToLower(b.name) + "." + username, box: b, header: http.Header{}}
	var session api.Session
	answer := p.must("POST", "/session", api.Credentials{Username: username, Password: fixture.Password}, &session)
	for _, c := range answer.Result().Cookies() {
		p.header.Add("Cookie", c.Name+"="+c.Value)
	}
	p.header.Set("X-CSRF-Token", session.CSRF)
	p.id, p.role, p.org = session.User.ID, session.Grants[0].Role, session.Grants[0].Organisation
	b.w.people, b.w.symbols[p.id] = append(b.w.people, p), p.name
}

type object = map[string]any

// response is what a box answered. Its problem is nil after a success.
type response struct {
	*httptest.ResponseRecorder
	problem *api.Problem
}

func (r response) ok() bool { return r.problem == nil }

// call sends a request to the handler of the person's box. It decodes a successful answer into out, unless that is nil.
func (p *person) call(method, path string, in, out any) response {
	w := p.box.w
	body, raw := in.([]byte)
	if !raw && in != nil {
		var err error
		body, err = json.Marshal(in)
		w.check(err)
	}
	judgeProbe := func() {}
	if w.probe != nil && method == "POST" && !raw && in != nil && p.id != "" && !strings.HasPrefix(path, "/search") {
		body, judgeProbe = w.probe.insert(p, path, body)
	}
	w.requests++
	request := httptest.NewRequest(method, "/api/v1"+path, bytes.NewReader(body))
	request.Header = p.header.Clone()
	request.Header.Set("Idempotency-Key", fmt.Sprintf("request-%d", w.requests))
	if !raw {
		request.Header.Set("Content-Type", "application/json")
	}
	r := response{ResponseRecorder: httptest.NewRecorder()}
	p.box.handler.ServeHTTP(r.ResponseRecorder, request)
	if r.Code >= http.StatusBadRequest {
		if r.problem = new(api.Problem); strings.Contains(r.Header().Get("Content-Type"), "problem") {
			w.check(json.Unmarshal(r.Body.Bytes(), r.problem))
		}
	} else if out != nil {
		w.check(json.Unmarshal(r.Body.Bytes(), out))
	}
	if r.ok() {
		judgeProbe()
	}
	if w.overhear != nil {
		w.overhear(p, method, path, body, r)
	}
	if r.Code == http.StatusInternalServerError {
		w.fail("0 internal error in "+method+" "+randomPart.ReplaceAllString(path, ""), "for %s", p.name)
	}
	return r
}

var randomPart = regexp.MustCompile(`/[\w-]{22,}|\?.*`)

func (p *person) must(method, path string, in, out any) response {
	r := p.call(method, path, in, out)
	if !r.ok() {
		p.box.w.check(fmt.Errorf("%s: %s %s: %s", p.name, method, path, r.Body))
	}
	return r
}

// first returns the first item that passes a test, or the zero value.
func first[T any](all []T, test func(T) bool) (found T) {
	if i := slices.IndexFunc(all, test); i >= 0 {
		return all[i]
	}
	return found
}

func filter[T any](all []T, test func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(item T) bool { return !test(item) })
}

func oneOf[T comparable](value T, all ...T) bool { return slices.Contains(all, value) }
