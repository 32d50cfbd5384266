package succession

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// absence is stored as a fact. What it has moved stands in each record's history, so a sweep can always be repeated.
type absence struct {
	Person  string `json:"person"`
	StandIn string `json:"stand_in"`
	By      string `json:"by"` // who entered it
	First   string `json:"first"`
	Last    string `json:"last"` // It is empty once the absence was called off.
}

func (a absence) key() string { return a.Person + "/" + a.First }

func (a absence) covers(day string) bool { return a.First <= day && day <= a.Last }

func dateOf(ms int64) string { return time.UnixMilli(ms).In(records.Local).Format(time.DateOnly) }

func (o *office) today() string { return dateOf(o.now) }

func (o *office) absenceOn(person, day string) (absence, bool) {
	for _, a := range o.absences {
		if a.Person == person && a.covers(day) {
			return a, true
		}
	}
	return absence{}, false
}

// chain returns a person's absence on a day, then that of their stand-in, and so on.
func (o *office) chain(person, day string) (links []absence) {
	for {
		a, away := o.absenceOn(person, day)
		if !away || slices.Contains(links, a) {
			return links
		}
		links, person = append(links, a), a.StandIn
	}
}

// dayOf returns the day that decides who has a piece of work. For a shift, that is the day on which it begins.
func (w work) dayOf(today string) string {
	if w.isShift() {
		return dateOf(w.Int("start"))
	}
	return today
}

// standIn returns who does the work of a place on a day. That is its owner if they are present, or if there is an obstacle.
func (o *office) standIn(w work, at place, day string) (string, obstacle, error) {
	person := at.owner
	for _, a := range o.chain(person, day) {
		if why, err := o.hinders(w, at, a.Person, a.StandIn, a.By); why != nil || err != nil {
			return at.owner, why, err
		}
		person = a.StandIn
	}
	if _, away := o.absenceOn(person, day); away {
		return at.owner, alsoAway, nil
	}
	return person, nil, nil
}

// due returns a place as it should be today. A stand-in keeps the place of somebody who has left or is accused by now,
// and a shift that they have begun.
func (o *office) due(w work, at place) (place, error) {
	owner := o.account(at.owner)
	if owner == nil || o.immovable(w, at) != nil {
		return at, nil
	}
	person, _, err := o.standIn(w, at, w.dayOf(o.today()))
	switch {
	case err != nil || person == at.holder:
		return at, err
	case person != at.owner && !w.names(at.path, person):
		return place{at.path, at.owner, person}, nil
	case !at.lent() || w.isShift() && w.State == "on":
		return at, nil
	}
	left, err := o.hasLeft(w, at, owner)
	barred, unread := o.barred(w, at.owner)
	if left || barred {
		return place{at.path, at.holder, at.holder}, errors.Join(err, unread)
	}
	return place{at.path, at.owner, at.owner}, errors.Join(err, unread)
}

// settle brings one record in line with the absences, with one step for each pair of people.
func (o *office) settle(ctx context.Context, by policy.Caller, w work) (work, error) {
	for range len(w.places) {
		next, said := w, marks.Succession{}
		for _, at := range w.places {
			due, err := o.due(next, at)
			if err != nil {
				return w, err
			}
			if this := sayMove(at, due); due != at && (said.Mark == "" || this.From == said.From && this.To == said.To) {
				next, said = next.with(at, due), this
			}
		}
		if said.Mark == "" {
			break
		}
		if err := o.pass(ctx, by, w, next, said); err != nil {
			return w, err
		}
		after, err := o.unfinished(w.ID)
		if err != nil {
			return w, err
		}
		w = after
	}
	return w, nil
}

func sayMove(at, due place) marks.Succession {
	switch {
	case due.owner != at.owner:
		return marks.Succession{Mark: marks.HandedOver, From: at.owner, To: due.owner}
	case due.lent():
		return marks.Succession{Mark: marks.Covered, From: at.owner, To: due.holder}
	}
	return marks.Succession{Mark: marks.HandedBack, From: at.holder, To: due.holder}
}

// sweep settles all work, and forgets the absences that are over once nothing is lent for them.
func (o *office) sweep(ctx context.Context) error {
	all, failed := o.allWork(slices.ContainsFunc(o.absences, func(a absence) bool { return a.Last < o.today() }))
	owed := map[string]bool{}
	for _, w := range all {
		w, err := o.settle(ctx, policy.Caller{}, w)
		if err == nil && o.readersAreAway(w) {
			err = o.app.Records.AddPresentReader(ctx, w.Record, o.unavailable(w))
		}
		if _, changed := errors.AsType[*errs.Changed](err); !changed { // That change brings on the next sweep.
			failed = errors.Join(failed, err)
		}
		for _, at := range w.places {
			owed[at.owner] = owed[at.owner] || at.lent()
		}
	}
	for _, a := range o.absences {
		if failed == nil && a.Last < o.today() && !owed[a.Person] {
			failed = o.away.Delete(ctx, o.tenant, a.key())
		}
	}
	return failed
}

// readersAreAway reports whether an open accusation has stayed with absent people, and has no reader here who is present.
// No superior can be reminded of it, because they may not know that it exists.
func (o *office) readersAreAway(w work) (away bool) {
	if !domain.Accuses(w.def, w.Bare()) || !domain.AsksAccused(w.def) || !o.isOpen(w.Record) || o.immovable(w, place{}) != nil {
		return false
	}
	for _, reader := range w.List(domain.FieldAssigned) {
		_, absent := o.absenceOn(reader, o.today())
		if away = away || absent; !absent && doesCasework(o.subject(reader).Grants) {
			return false
		}
	}
	return away
}

// unavailable lists who is away today, and who entered the absence of a record's reader. Nobody may open an accusation to
// themselves by sending its reader away.
func (o *office) unavailable(w work) (people []string) {
	for _, a := range o.absences {
		if !a.covers(o.today()) {
			continue
		}
		if people = append(people, a.Person); w.names(domain.FieldAssigned, a.Person) {
			people = append(people, a.By)
		}
	}
	return people
}

// moment tells whether anything has happened that could change who should have what.
type moment struct {
	policy *policy.Policy
	head   uint64
	day    string
}

// followAbsences is the job that moves work when an absence begins or ends, and what arrives during one.
func (s *service) followAbsences(ctx context.Context) error {
	s.moving.Lock()
	defer s.moving.Unlock()
	ms, _ := s.app.Node.Now()
	head, failed := s.app.Records.Head()
	now := moment{s.app.Node.Policy(), head, dateOf(ms)}
	if failed != nil || now == s.swept || s.app.Node.Organisation() == "" {
		return failed
	}
	failed = s.noteAbsences()
	for _, tenant := range now.policy.SeatsOf(s.app.Node.Origin(), s.app.Node.Organisation()) {
		o, err := s.officeOf(tenant)
		if err == nil && len(o.absences) > 0 {
			err = o.sweep(ctx)
			if now.day != s.swept.day {
				s.refreshPages()
			}
		}
		failed = errors.Join(failed, err)
	}
	if failed == nil {
		s.swept = now
	}
	return failed
}

// refreshPages has open pages load again. An absence changes inboxes even if no matter moves.
func (s *service) refreshPages() { s.app.Node.Publish([]ledger.Event{{Kind: records.KindCounty}}) }

// saveAbsences stores the office's absences. The caller holds the lock.
func (o *office) saveAbsences(ctx context.Context) error {
	var entries []facts.Entry
	for _, a := range o.absences {
		entries = append(entries, facts.Entry{Key: a.key(), Value: a})
	}
	o.swept = moment{}
	defer o.refreshPages()
	return errors.Join(o.away.PutAll(ctx, o.tenant, entries), o.noteAbsences())
}

// noteAbsences gives the box today's stand-ins at all of its tenants. The caller holds the lock.
func (s *service) noteAbsences() error {
	now, _ := s.app.Node.Now()
	all := map[string]string{}
	for _, tenant := range s.app.Node.Policy().SeatsOf(s.app.Node.Origin(), s.app.Node.Organisation()) {
		standIns, err := s.standIns(tenant, now)
		if err != nil {
			return err
		}
		maps.Copy(all, standIns)
	}
	s.app.Records.UpdateStandIns(all)
	return nil
}

// enter adds an absence. One of the same person that began earlier ends the day before, and one that begins during it is called off.
func (o *office) enter(next absence, dayBefore string) {
	o.absences = slices.DeleteFunc(o.absences, func(a absence) bool { return a.key() == next.key() })
	for i, a := range o.absences {
		if a.Person == next.Person && a.covers(next.First) {
			o.absences[i].Last = dayBefore
		} else if a.Person == next.Person && next.covers(a.First) {
			o.absences[i].Last = ""
		}
	}
	o.absences = append(o.absences, next)
}

// standIns maps those who are away on the day of a moment to the last of their stand-ins.
func (s *service) standIns(tenant string, at int64) (map[string]string, error) {
	o, err := s.officeOf(tenant)
	out := map[string]string{}
	for _, a := range o.absences {
		if links := o.chain(a.Person, dateOf(at)); len(links) > 0 {
			out[a.Person] = links[len(links)-1].StandIn
		}
	}
	return out, err
}
