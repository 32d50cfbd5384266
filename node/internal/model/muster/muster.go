// Package muster holds the rules of a call-out: who is called next, by which way, and how many
// have answered. It is pure. It reads the record, and the sender adds what it knows of ways and receipts.
package muster

import (
	"cmp"
	"embed"
	"slices"
	"strconv"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

//go:embed kinds
var kinds embed.FS

func init() { catalog.Bring(kinds) }

// The kind with its steps, ways and answers.
const (
	Kind       = "callout"
	StepCall   = "call"
	StepAnswer = "answer"

	Page  = "page"
	SMS   = "sms"
	Voice = "voice"

	Coming = "coming"
	There  = "there"
	Cannot = "cannot"
)

// Muster is a call-out as it stands.
type Muster struct {
	Teams  []Team
	People []*Person     // those of the teams in their order, then who answered without being on one
	Wait   time.Duration // for an answer, until the next is called
}

// Team is called one after the other until enough are coming.
type Team struct {
	Unit   string
	People []*Person
	Needed int
	Added  envelope.OpID // the operation that put the team on the call-out
}

// Person is somebody who may be called. Times are Unix ms.
type Person struct {
	ID       string
	Called   int64
	Tries    []Try
	Answer   string // the last
	Answered int64  // for the first time
	Arrived  int64
	Replies  []domain.Entry // whose notes hold what they wrote back
	Ways     []string       // to their telephone; Of leaves this empty

	unit   string // of their first team
	listed int64  // when they were put on the call-out
	said   []said
}

type said struct {
	answer string
	at     int64
}

// IsDrill reports whether a call-out is one.
func IsDrill(r *domain.Record) bool { return r.Open["drill"] == true }

// Of reads a record alone. A Roll adds what its people answered to other call-outs.
func Of(r *domain.Record) *Muster {
	m := &Muster{Wait: time.Duration(r.Int("minutes")) * time.Minute}
	for _, n := range r.Items("teams") {
		at := "teams/" + strconv.Itoa(n) + "/"
		team := Team{Unit: r.Text(at + "unit"), Needed: int(r.Int(at + "needed"))}
		listed := r.CreatedAt
		if i := slices.IndexFunc(r.Steps, func(e domain.Entry) bool { return slices.Contains(e.Changed, at+"people") }); i >= 0 {
			team.Added, listed = r.Steps[i].Op, r.Steps[i].At
		}
		for _, id := range r.List(at + "people") {
			team.People = append(team.People, m.person(id, team.Unit, listed))
		}
		m.Teams = append(m.Teams, team)
	}
	entries := slices.Clone(r.Appended)
	slices.SortStableFunc(entries, func(a, b domain.Entry) int { return cmp.Compare(records.Happened(a), records.Happened(b)) })
	for _, e := range entries {
		if who := records.Text(e.Inputs["who"]); who != "" {
			m.person(who, "", r.CreatedAt).take(e)
		}
	}
	return m
}

// Person is nil for somebody who has nothing to do with it.
func (m *Muster) Person(id string) *Person {
	if at := slices.IndexFunc(m.People, func(p *Person) bool { return p.ID == id }); at >= 0 {
		return m.People[at]
	}
	return nil
}

func (m *Muster) person(id, unit string, listed int64) *Person {
	if p := m.Person(id); p != nil {
		return p
	}
	m.People = append(m.People, &Person{ID: id, unit: unit, listed: listed})
	return m.People[len(m.People)-1]
}

func (p *Person) take(e domain.Entry) {
	at := records.Happened(e)
	first := func(when *int64) {
		if *when == 0 {
			*when = at
		}
	}
	isReply := e.Actor.Role == domain.RoleBox && len(e.Sealed) > 0
	if isReply {
		p.Replies = append(p.Replies, e)
	}
	if e.Step == StepCall {
		if !isReply {
			first(&p.Called)
			state := map[bool]string{false: HandedOver, true: Refused}[e.Inputs["failed"] == true]
			p.Tries = append(p.Tries, Try{records.Text(e.Inputs["way"]), at, state})
		}
		return
	}
	first(&p.Answered)
	if p.Answer = records.Text(e.Inputs["answer"]); p.Answer == There {
		first(&p.Arrived)
	}
	p.said = append(p.said, said{p.Answer, at})
}

// counts: who was called does until their time is over or they say no.
func (m *Muster) counts(p *Person, now int64) bool {
	return p.Answer == Coming || p.Answer == There || p.Awaited() && now-p.timeBegins() < m.Wait.Milliseconds()
}

// Spent are the teams that will not be enough, whatever those answer who have yet to.
func (m *Muster) Spent(now int64) []Team {
	return slices.DeleteFunc(slices.Clone(m.Teams), func(team Team) bool {
		hopes := 0
		for _, p := range team.People {
			if m.counts(p, now) || p.Called == 0 && p.Answer == "" {
				hopes++
			}
		}
		return hopes >= team.Needed
	})
}

// Next are those to call now.
func (m *Muster) Next(now int64) (out []*Person) {
	for _, team := range m.Teams {
		lacking := team.Needed
		for _, p := range team.People {
			if m.counts(p, now) || slices.Contains(out, p) {
				lacking--
			}
		}
		for _, p := range team.People {
			if lacking > 0 && p.Called == 0 && p.Answer == "" && !slices.Contains(out, p) {
				out, lacking = append(out, p), lacking-1
			}
		}
	}
	return out
}

// Turnout counts the answers.
type Turnout struct{ Coming, There, Cannot, Silent int64 }

// Count gives that of some people.
func Count(people []*Person) (t Turnout) {
	for _, p := range people {
		if p.Answer != "" || p.Called > 0 {
			t.add(p.Answer)
		}
	}
	return t
}

func (t *Turnout) add(answer string) {
	switch answer {
	case Coming:
		t.Coming++
	case There:
		t.There++
	case Cannot:
		t.Cannot++
	default:
		t.Silent++
	}
}

// About is the matter of a call-out, zero for one without.
func About(r *domain.Record) (id envelope.RecordID) {
	if len(r.Links) > 0 {
		id = r.Links[0].Record
	}
	return id
}
