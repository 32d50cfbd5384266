package figures

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/figure"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/topic"
	"github.com/fengqiao/fengqiao/node/internal/model/meeting"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

// mostNamed is how many matters of one list a meeting gets through.
const mostNamed = 20

const toneLate, toneDone = "bad", "good"

func (w *briefing) nameMatters() (err error) {
	if w.out.Overdue, err = w.standing("overdue", w.overdue); err != nil {
		return err
	}
	if w.out.Difficult, err = w.standing("open_difficult", w.name); err != nil {
		return err
	}
	w.out.Supervised, err = w.supervised()
	return err
}

// nameable returns a matter if the brief may name it. It is read out at a meeting and shown on the wall.
func (r *reading) nameable(id envelope.RecordID) (f lookup.Found, ok bool, err error) {
	if f, err = r.view.Read(id); errors.Is(err, errs.ErrNotFound) {
		return f, false, nil
	}
	return f, err == nil && !released.Withheld(f.Def, f.Record) && !r.app.Records.Protection.IsDiscreet(f.Def, f.Record), err
}

// standing names the first matters of a figure that says how things stand now.
func (w *briefing) standing(id string, name func(lookup.Found, api.RecordRow) (meeting.BriefMatter, error)) (meeting.BriefList, error) {
	out := meeting.BriefList{Items: []meeting.BriefMatter{}}
	if !w.newest {
		return out, nil
	}
	q := w.ask(id)
	out.Total, out.Rows = w.Sum(q).N, q.Link(w.of)
	for counted := range w.Reader.Rows(q) {
		f, ok, err := w.nameable(counted.ID)
		if err != nil || len(out.Items) == mostNamed {
			return out, err
		}
		if !ok {
			continue
		}
		row, err := w.view.Row(f)
		if err != nil {
			return out, err
		}
		item, err := name(f, row)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

// name says what a matter is and who has it. A brief travels, so it has only the words that an export has.
func (w *briefing) name(f lookup.Found, row api.RecordRow) (meeting.BriefMatter, error) {
	unit := cmp.Or(row.Unit, status.Turn(f.Record))
	out := meeting.BriefMatter{ID: row.ID, Number: row.Number, Type: cmp.Or(row.TypeText, row.KindTitle), State: row.StateTitle,
		Place: w.view.Policy.Name(row.Village), Unit: w.unitName(unit), Leader: w.leaderOf(f.Record, unit)}
	if card, has := f.Def.Step(stepCard); has {
		out.MaySupervise = w.view.Offers(f.Def, card, f.Record)
	}
	if f.Sight >= domain.SightTeam {
		w.named = append(w.named, f.Record)
	}
	topics, err := w.app.Records.TopicsOf(f.Def, f.Record)
	if err != nil {
		return out, err
	}
	if topics.Public != "" && topics.Public != topic.Other {
		out.Topic = w.view.Label(topic.Table, topics.Public)
	}
	said, err := outward.NewReader(w.app, app.SameComplaint).Exported(w.view, f)
	out.Title = said.Title.String()
	return out, err
}

// overdue names whoever has the turn, so that a late check is not held against the unit.
func (w *briefing) overdue(f lookup.Found, row api.RecordRow) (meeting.BriefMatter, error) {
	row.Unit = status.Turn(f.Record)
	out, err := w.name(f, row)
	if out.Tone = toneLate; row.Clock != nil {
		out.State = row.Clock.Text
	}
	return out, err
}

func (w *briefing) unitName(code string) string {
	if code == w.of {
		return w.view.Say("综治中心", "The centre")
	}
	return w.placeName(code)
}

// leaderOf names the matter's 包案领导, or else the leaders of its unit or of the village or station above that.
// People are known by name only at their own box.
func (w *briefing) leaderOf(r *domain.Record, unit string) string {
	if r.Custodian != w.app.Node.Organisation() {
		return ""
	}
	p, ids := w.view.Policy, r.List(domain.FieldResponsible)
	for o := p.ByCode[unit]; len(ids) == 0 && o != nil && o.Code != r.Custodian; o = p.ByCode[o.Parent] {
		leads := func(g domain.Grant) bool { return g.Role == domain.RoleLeader && g.Organisation == o.Code }
		for _, person := range p.PeopleAt(o.Code) {
			if slices.ContainsFunc(person.Grants, leads) {
				ids = append(ids, person.ID.String())
			}
		}
	}
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = w.view.AccountName(id)
	}
	return strings.Join(names, "、")
}

// supervision is a matter with the last card that demanded an answer.
type supervision struct {
	lookup.Found
	card, answer domain.Entry
	due          int64 // of the answer, or 0 once there is one
}

// supervised follows what meetings and leaders have demanded. A matter stands in every brief until the one in whose period it ended.
func (w *briefing) supervised() (meeting.BriefList, error) {
	var all []supervision
	for _, id := range []string{"open_supervised", "closed_supervised"} {
		for counted := range w.Reader.Rows(w.Over(id, figure.Period{From: w.period.From, To: w.today})) {
			f, ok, err := w.nameable(counted.ID)
			if err != nil {
				return meeting.BriefList{}, err
			}
			if ok && !slices.ContainsFunc(all, func(s supervision) bool { return s.Record.ID == counted.ID }) {
				all = append(all, w.supervisionOf(f)...)
			}
		}
	}
	rank := func(s supervision) int { // Answers that are late come first, and what has ended last.
		return slices.Index([]bool{s.due > 0 && s.due < w.view.Now, status.IsOpen(s.Def, s.Record), true}, true)
	}
	slices.SortFunc(all, func(a, b supervision) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(b.card.At, a.card.At)) })
	out := meeting.BriefList{Items: []meeting.BriefMatter{}, Total: int64(len(all))}
	for _, s := range all[:min(len(all), ledger.MaxPage)] {
		item, err := w.nameSupervised(s)
		if err != nil {
			return out, err
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

// supervisionOf returns none if the card was lifted, is one that a township below issued for itself, or came after the next period,
// in which the meeting on this brief took place.
func (w *briefing) supervisionOf(f lookup.Found) (last []supervision) {
	for _, e := range records.AllEntries(f.Record) {
		ours := f.Record.Custodian == w.of || w.view.Policy.TenantOf(e.Actor.Organisation) == w.of
		switch {
		case records.DemandsAnswer(e) && ours && e.At < w.period.add(1).To.End():
			last = []supervision{{Found: f, card: e}}
		case marks.Of(e) == marks.CardAnswered && last != nil:
			last[0].answer = e
		case e.Effect == domain.LiftCard && last != nil && sameCard(e, last[0].card):
			last = nil
		}
	}
	for _, e := range status.UnansweredCards(f.Def, f.Record) {
		if last != nil && e.Op == last[0].card.Op {
			last[0].due = records.AnswerDue(w.view.Policy.Calendar, e)
		}
	}
	return last
}

func sameCard(a, b domain.Entry) bool {
	return records.Text(a.Inputs["clock"]) == records.Text(b.Inputs["clock"]) &&
		records.Text(a.Inputs["colour"]) == records.Text(b.Inputs["colour"])
}

func (w *briefing) nameSupervised(s supervision) (out meeting.BriefMatter, err error) {
	row, err := w.view.Row(s.Found)
	if err != nil {
		return out, err
	}
	if out, err = w.name(s.Found, row); err != nil {
		return out, err
	}
	_, resolved := status.ResultOf(s.Def, s.Record)
	switch due := timeOf(clock.DayOf(s.due - 1)); {
	case row.Closed && resolved:
		out.Tone = toneDone
	case row.Closed, resolved:
	case s.due == 0:
		out.State += w.view.Say("，已答复", ", answered")
	case s.due < w.view.Now:
		out.State, out.Tone = w.view.Say("逾期未答复", "Its answer is overdue"), toneLate
	default:
		out.State += w.view.Say(due.Format("，1月2日前答复"), ", answer by "+due.Format("2 Jan"))
	}
	if out.Demand, err = w.noteOf(s.Found, s.card); err == nil && s.answer.At > 0 {
		out.Answer, err = w.noteOf(s.Found, s.answer)
	}
	if out.Title == "" && out.Demand != "" && strings.HasPrefix(out.Demand, row.Title) { // A decision of the meeting is its own demand.
		out.Title = row.Title
	}
	if out.Demand == out.Title {
		out.Demand = ""
	}
	return out, err
}

// noteOf returns the words of an entry as the reader may have them, with the matter's people masked.
func (w *briefing) noteOf(f lookup.Found, e domain.Entry) (string, error) {
	told, err := w.view.Pressing(f, e)
	if err != nil {
		return "", err
	}
	return view.WithoutPeople(w.view, told.Note, f.Record)
}
