package figure

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/informed"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/report"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
)

// Facts are what one matter adds to the figures: codes and times, nothing of a citizen.
type Facts struct {
	_                   struct{} `cbor:",toarray"`
	Kind, Type, Topic   string
	Village, Grid, Spot string
	Source, Statistics  string
	People              []string // accounts that handle it; see people.go
	Marks               []Mark
}

// Mark is one thing that counts.
type Mark struct {
	_            struct{} `cbor:",toarray"`
	Figure       string
	At, N        int64
	Tenant, Unit string
}

// Codes are the parts in which a mark stands: one, but for several people.
func (x *Facts) Codes(m *Mark, by By) []string {
	code := ""
	switch by {
	case ByPerson:
		if people := x.peopleOf(m); len(people) > 0 {
			return people
		}
	case ByHour:
		if e := (report.Event{At: m.At}); e.HasTime() {
			code = Hour(e.Slot())
		}
	case ByUnit:
		code = m.Unit
	case ByVillage:
		code = x.Village
	case ByGrid:
		code = x.Grid
	case ByType:
		code = x.Type
	case ByTopic:
		code = x.Topic
	case BySpot:
		code = x.Spot
	case BySource:
		code = x.Source
	case ByStatistics:
		code = x.Statistics
	case ByVillageTopic:
		if x.Kind == records.KindEvent && x.Village != "" && x.Topic != "" && x.Topic != topic.Other {
			code = x.Village + "/" + x.Topic
		}
	}
	return []string{code}
}

// Hour is the code of a band of hours on a day of the week.
func Hour(day, band int) string { return strconv.Itoa(day*report.Bands + band) }

// Hours lays sums by hour out as a week.
func Hours(sums map[string]int64) (week [report.Days][report.Bands]int64) {
	for day := range week {
		for band := range week[day] {
			week[day][band] = sums[Hour(day, band)]
		}
	}
	return week
}

// Matter is a record with what the rules in force say of it.
type Matter struct {
	*domain.Record
	Def    *domain.Definition
	Rules  domain.Rules
	CameUp int64
	Above  string // what the reporting unit belonged to then; "" if it is today's parent
	Topic  string // of an event, as everybody may know it
	Due    int64  // the nearest deadline that runs, 0 for none
	Rounds []Round
	Shared []status.Result // of the matter that it was merged into
	Cases  []report.Case   // the rounds of a mediation that was accepted

	steps   []*domain.Entry // that nobody took back
	results []status.Result
	ratings []records.Rating
	worker  string // see status.Unit
	citizen informed.Citizen
	months  []month
}

func (m *Matter) readHistory() {
	m.steps = nil
	for i := range m.Steps {
		if e := &m.Steps[i]; e.Effect != domain.Undo {
			m.steps = append(m.steps, e)
		} else if len(m.steps) > 0 {
			m.steps = m.steps[:len(m.steps)-1]
		}
	}
	m.results, _ = status.Results(m.Def, m.Record)
	m.worker, m.citizen = status.Unit(m.Def, m.Record), informed.Of(m.Def, m.Record)
}

// Facts reads a matter.
func (c *Catalogue) Facts(m Matter) Facts {
	m.readHistory()
	m.ratings, _ = records.Ratings(m.Record)
	m.months = m.workedMonths()
	x, mistaken := m.codes(), status.Mistaken(m.Record)
	for _, f := range c.All {
		var marks []Mark
		switch {
		case f.IsRate(), mistaken && f.At != AtOpen: // Until it is filed, a mistake is still in the lists of open work.
		case f.At == AtRated:
			marks = m.ratingMarks(f)
		case f.At == AtStep, f.At == AtSettled:
			marks = m.stepMarks(f)
		case m.fits(f):
			marks = m.marks(f)
		}
		x.Marks, x.People = append(x.Marks, marks...), append(slices.Clip(x.People), m.formerPeople(f, marks)...)
	}
	return x
}

// spotSize is the edge of a hot spot in millionths of a degree: some 300 m.
const spotSize = 3000

func (m *Matter) codes() Facts {
	x := Facts{
		Kind: m.Def.ID, Type: m.Text(m.Def.Search.Type), Topic: m.Text("dispute_type"), Source: m.Text("source"),
		Village: m.Text(domain.FieldVillage), Grid: m.Text("grid"), People: m.List(domain.FieldAssigned),
	}
	if f, ok := m.Def.FieldAt(m.Def.Search.Type); ok && f.Table == "dispute_type" {
		x.Topic = x.Type
	}
	x.Topic = x.Topic[:min(len(x.Topic), 2)]
	if m.Def.ID == records.KindEvent {
		x.Topic = m.Topic
	}
	o, _ := m.Rules.Organisation(m.Reporter)
	if above := cmp.Or(m.Above, o.Parent); x.Grid == "" && o.Level == domain.LevelGrid && above == cmp.Or(x.Village, above) {
		x.Grid = m.Reporter
	}
	// Where a protected matter happened would tell whose it is.
	if lng, lat := m.Int("point/lng"), m.Int("point/lat"); lng != 0 && !m.Erased && !domain.Restricted(m.Def, m.Record) {
		x.Spot = fmt.Sprintf("%d,%d,%s", lng/spotSize*spotSize+spotSize/2, lat/spotSize*spotSize+spotSize/2, x.Village)
	}
	if len(m.Cases) > 0 {
		x.Source, x.Statistics = report.BySource(&m.Cases[0]), m.Cases[0].Statistics
	}
	return x
}

// Concerns reports whether matters of a kind can count.
func (f *Figure) Concerns(kind string) bool {
	return len(f.Kinds) == 0 || slices.Contains(f.Kinds, kind)
}

func (m *Matter) fits(f *Figure) bool {
	if !f.Concerns(m.Def.ID) || f.of != nil && !m.fits(f.of) || f.Filed && !status.ImportedClosed(m.Def, m.Record) {
		return false
	}
	if f.Supervised && !slices.ContainsFunc(m.Appended, records.DemandsAnswer) || f.Told && !m.citizen.Answered {
		return false
	}
	if f.Where != nil {
		r := m.Record
		if f.Own { // It may ask for the field.
			r = m.citizen.Shown(r)
		}
		if _, holds := domain.Check([]domain.Condition{*f.Where}, r); !holds {
			return false
		}
	}
	return (len(f.Passed) == 0 || m.first(f.Passed, false) != nil) && m.first(f.Unless, false) == nil
}

// first finds the first of some steps, or of those into some states. A merge that was ended is none.
// Where a reply is among them, none counts before the citizen is told, which the desk may do until the matter ends.
func (m *Matter) first(names []string, second bool) *domain.Entry {
	if slices.Contains(names, informed.StepReply) && informed.Concerns(m.Def) && !m.citizen.Answered && status.IsOpen(m.Def, m.Record) {
		return nil
	}
	for _, e := range m.steps {
		named := slices.Contains(names, e.Step) || slices.Contains(names, e.To)
		if named && (!second || e.Actor.User != m.CreatedBy) && (e.Effect != domain.MergeInto || m.Merged()) {
			return e
		}
	}
	return nil
}

const whoReporter = "reporter"

// root is the figure that says when f counts, and for whom.
func (f *Figure) root() *Figure {
	for f.of != nil && len(f.Steps) == 0 {
		f = f.of
	}
	return f
}

// amount is what the matter adds to a figure each time that it counts.
func (m *Matter) amount(root *Figure) int64 {
	if root.Sum != "" {
		return m.Int(root.Sum)
	}
	return 1
}

// ratingMarks counts each rating on its own day, for the unit whose result was rated.
func (m *Matter) ratingMarks(f *Figure) (out []Mark) {
	root, results := f.root(), m.results
	if m.Merged() {
		results = m.Shared
	}
	for _, rating := range m.ratings {
		then := *m
		then.Record = m.Clone()
		if then.Open == nil {
			then.Open = map[string]any{}
		}
		then.Open[domain.FieldRating] = rating.Code
		if n := m.amount(root); n != 0 && then.fits(f) {
			out = append(out, Mark{Figure: f.ID, At: rating.At, N: n, Tenant: m.Custodian, Unit: m.unitAt(root, results, rating.At)})
		}
	}
	return m.keepPast(root, out)
}

// unitAt is unit for what can happen more than once, each time after another result.
func (m *Matter) unitAt(f *Figure, results []status.Result, at int64) string {
	if _, converted := records.Successor(m.Record); converted || f.Who == whoReporter {
		return m.unit(f)
	}
	return cmp.Or(status.UnitAt(results, at), m.worker)
}

func (m *Matter) marks(f *Figure) (out []Mark) {
	root := f.root()
	n := m.amount(root)
	add := func(at, n int64, tenant, unit string) {
		if at > 0 && n != 0 {
			out = append(out, Mark{Figure: f.ID, At: at, N: n, Tenant: tenant, Unit: unit})
		}
	}
	switch {
	case m.Merged() && root.At != AtReported && !root.OfClocks(): // what it was merged into counts
	case root.column != nil:
		for i := range m.Cases {
			root.column.Moments(&m.Cases[i], func(at, n int64) { add(at, n, m.Custodian, m.unit(root)) })
		}
	case root.OfClocks():
		for _, r := range m.Rounds {
			if at, unit, ok := m.judge(root, r); ok {
				tenant, unit := m.blamed(at, unit)
				if root.At != AtExcused && m.excused(r) {
					unit = Nobody
				}
				add(at, n, tenant, unit)
			}
		}
		return out
	case root.At == AtClosed:
		for _, at := range status.Closings(m.Def, m.Record) {
			add(at, n, m.Custodian, m.unitAt(root, m.results, at))
		}
	default:
		add(m.moment(root), n, m.Custodian, m.unit(root))
	}
	return m.keepPast(root, out)
}

// always is the moment of what counts whenever one asks.
const always = 1

func (m *Matter) moment(f *Figure) int64 {
	open := status.IsOpen(m.Def, m.Record)
	switch {
	case f.At == AtReported:
		return m.CameUp
	case f.At == AtOccurred && m.Import != "":
		return m.CameUp
	case f.At == AtOccurred:
		return cmp.Or(m.Int("occurred_at"), m.CreatedAt)
	case f.At == AtUndated && m.Import != "" && records.LastDate(m.Record) == 0:
		return m.CreatedAt
	case f.At == AtOpen && open:
		return always
	case f.At == AtDue && open:
		return m.Due
	case f.At == AtDate:
		if day, err := clock.ParseDay(m.Text(f.Date)); err == nil {
			return day.Start()
		}
		return m.Int(f.Date)
	case f.At == AtStep || f.At == AtSettled:
		if e := m.first(f.Steps, f.Second); e != nil {
			return e.At
		}
	}
	return 0
}

// unit is for whom a matter counts. A result that was sent back still counts for the unit that gave it, so that no unit
// improves its figures by returning the matter, and the next unit does not inherit the blame.
func (m *Matter) unit(f *Figure) string {
	switch {
	case f.Who == whoReporter:
		return m.Reporter
	case f.At == AtDue:
		return status.Turn(m.Record)
	}
	if unit, ok := m.resultUnit(f); ok {
		return unit
	}
	return m.worker
}

// resultUnit returns the unit whose result a figure counts, if it counts one.
func (m *Matter) resultUnit(f *Figure) (string, bool) {
	switch {
	case f.At == AtStep:
		upToStep := m.steps[:slices.Index(m.steps, m.first(f.Steps, f.Second))+1]
		for _, result := range slices.Backward(m.results) {
			if slices.ContainsFunc(upToStep, func(e *domain.Entry) bool { return e.Op == result.Step.Op }) {
				return result.Unit, true
			}
		}
	case f.At == AtSettled && len(m.results) > 0 && m.worker != "":
		return m.results[len(m.results)-1].Unit, true
	}
	return "", false
}
