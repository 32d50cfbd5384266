package citizens

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/intake"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/wire"
	"github.com/fengqiao/fengqiao/node/seal"
)

const (
	stepReply = "reply"
	// keptFor is how long a receipt can be read after the end.
	keptFor = 90 * 24 * time.Hour
	batch   = 100
)

// tell has the windows show how matters stand. After a start, and at a new window,
// that is all of them.
func (b *Citizens) tell(ctx context.Context) error {
	b.mu.Lock()
	lines := maps.Clone(b.lines)
	b.mu.Unlock()
	for tenant, l := range lines {
		if err := b.tellOne(ctx, tenant, l); err != nil && ctx.Err() == nil {
			l.note(err, 0) // and everybody sees it there; it is told again
		}
	}
	return nil
}

func (b *Citizens) tellOne(ctx context.Context, tenant string, l *line) error {
	client, err := b.dial(tenant, l.at)
	if err != nil {
		return err
	}
	defer client.Close()
	if l.mustRetell() {
		b.mu.Lock()
		l.shown, l.opened = "", false
		b.mu.Unlock()
	}
	if err := b.show(ctx, client, tenant, l); err != nil {
		return err
	}
	newDay := b.newDay(l)
	if !l.opened {
		if err := b.all(tenant); err != nil {
			return err
		}
		l.opened = true
	} else if b.noticed.Swap(false) || newDay {
		if err := b.everySite(tenant); err != nil {
			return err
		}
	}
	return b.answer(ctx, client, tenant, l)
}

// all notes every matter of an organisation that somebody follows.
func (b *Citizens) all(tenant string) error {
	if err := b.app.Records.Refresh(); err != nil {
		return err
	}
	if err := b.everySite(tenant); err != nil {
		return err
	}
	since := time.Now().Add(-keptFor).UnixMilli()
	note := func(r *domain.Record) error {
		b.again([]envelope.RecordID{r.ID})
		return nil
	}
	return errors.Join(b.eachAsking(tenant, note), b.app.Records.Each(records.KeyOf("fw", tenant), since, time.Now().UnixMilli(), note))
}

// everySite notes all enterprises that have a receipt.
func (b *Citizens) everySite(tenant string) error {
	return b.app.Records.Each(records.KeyOf("fs", tenant), 0, math.MaxInt64, func(r *domain.Record) error {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.stale[r.ID] = struct{}{}
		return nil
	})
}

// answer puts what changed. What a window did not take is put again.
func (b *Citizens) answer(ctx context.Context, client *wire.Client, tenant string, l *line) error {
	for {
		ids, answers, erased, err := b.untold(tenant)
		if err == nil && len(answers)+len(erased) == 0 {
			return nil
		}
		if err == nil && len(answers) > 0 {
			err = client.Answer(ctx, answers)
		}
		if err == nil {
			err = l.forget(ctx, client, erased)
		}
		if err != nil {
			b.again(append(ids, erased...))
			return err
		}
	}
}

func (b *Citizens) again(ids []envelope.RecordID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, id := range ids {
		b.stale[id] = struct{}{}
	}
}

// untold takes some matters of a tenant whose answers are to be put.
func (b *Citizens) untold(tenant string) (ids []envelope.RecordID, answers []wire.Sealed, erased []envelope.RecordID, failed error) {
	b.mu.Lock()
	waiting := make([]envelope.RecordID, 0, len(b.stale))
	for id := range b.stale {
		waiting = append(waiting, id)
	}
	b.mu.Unlock()
	for _, id := range waiting {
		r, err := b.app.Records.Get(id)
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return ids, answers, erased, err
		}
		if err == nil && r.Custodian != tenant {
			speaks, err := b.speaksFor(tenant, r)
			if err != nil {
				return ids, answers, erased, err
			}
			if !speaks {
				continue // another of this box's organisations, or another box, tells it
			}
		}
		b.mu.Lock()
		delete(b.stale, id) // what changes from now on comes again
		b.mu.Unlock()
		if err != nil {
			continue
		}
		if r.Erased {
			erased = append(erased, id)
			continue
		}
		if call, isPart := records.PartOf(r); isPart { // It may be here for a change of the matter that it went into.
			b.again([]envelope.RecordID{call})
		}
		sealed, err := b.sealedPages(r)
		if err != nil {
			return ids, answers, erased, err
		}
		if len(sealed) > 0 {
			ids, answers = append(ids, id), append(answers, sealed...)
		}
		if len(answers) >= batch {
			break
		}
	}
	return ids, answers, erased, nil
}

// speaksFor reports whether a tenant tells how another's matter goes: it had the matter
// before, and whoever has it now has no window.
func (b *Citizens) speaksFor(tenant string, r *domain.Record) (bool, error) {
	if _, paired, err := b.pairingOf(r.Custodian); paired || err != nil {
		return false, err
	}
	return slices.ContainsFunc(r.Steps, func(e domain.Entry) bool { return e.Actor.Organisation == tenant }), nil
}

// answerOf is how far a matter got, in words for the one who brought it: its states,
// the offices that have it, what they answered, and what was added. Nothing else of the
// file leaves the house.
func (b *Citizens) answerOf(r *domain.Record) (a wire.Answer, err error) {
	p := b.app.Node.Policy()
	def, known := p.Definition(r.Definition)
	if !known {
		return a, errs.ErrUnknownKind
	}
	if def.ID == kindSite {
		return b.siteAnswer(r)
	}
	a = wire.Answer{Matter: r.ID.String(), State: stateOf(def, r), Rated: r.Rating, Phone: phoneOf(p.ByCode[r.Custodian])}
	if ratedEarlierResult(r) {
		a.Rated = ""
	}
	if note, pending := b.applicableRating(r); pending {
		a.Rated = records.Text(note.Inputs["reason"])
	}
	step, rates := def.Step(stepRate)
	a.Rates = rates && a.Rated == "" && slices.Contains(step.From, r.State)
	if a.Promises, err = b.promises(def, r); err != nil {
		return a, err
	}
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		line, says, err := b.lineOf(def, r, &e)
		if err != nil {
			return a, err
		}
		if says {
			a.Lines = append(a.Lines, line)
		}
	}
	if err = b.addHeld(r, &a); err == nil && r.Merged() {
		err = b.follow(r, &a)
	}
	if err == nil {
		err = b.addSuccessor(r, &a)
	}
	slices.SortStableFunc(a.Lines, func(x, y wire.Line) int { return cmp.Compare(x.At, y.At) })
	if open := slices.IndexFunc(a.Promises, func(p wire.Promise) bool { return p.Met == 0 }); open >= 0 {
		a.Due = a.Promises[open].By
	}
	return a, err
}

// addHeld adds what the reporter sent that is held apart from the matter, and the answers to that.
func (b *Citizens) addHeld(r *domain.Record, a *wire.Answer) error {
	return b.app.Records.EachCopy(r.ID, func(held *domain.Record) error {
		def, known := b.app.Node.Policy().Definition(held.Definition)
		if _, relation := records.Origin(held); !known || relation != records.RelationAddition || !isFollowed(held) || held.Erased {
			return nil
		}
		for _, e := range held.Steps {
			if e.Step != stepReply && (e.Effect != domain.Create || records.PassedOn(held)) {
				continue
			}
			line, _, err := b.lineOf(def, held, &e)
			if err != nil {
				return err
			}
			if e.Effect == domain.Create {
				line.What, line.By = domain.Text{ZH: "您补充了情况，由指挥室单独办理", EN: "You added something, which the desk handles apart"}, ""
			}
			a.Lines = append(a.Lines, line)
		}
		return nil
	})
}

// follow adds how the matter goes into which this one was merged: its states since, and
// nothing that was said to or by others.
func (b *Citizens) follow(r *domain.Record, a *wire.Answer) error {
	parent, err := b.app.Records.Get(r.Parent)
	if err != nil {
		return err
	}
	other, err := b.answerOf(parent)
	if err != nil {
		return err
	}
	a.State, a.Rates = other.State, false
	for _, l := range other.Lines {
		if l.At >= r.ChangedAt && l.Said == "" {
			a.Lines = append(a.Lines, l)
		}
	}
	return nil
}

// addSuccessor adds the progress and the answers of the matter that this one was converted to. One that existed before
// may be somebody else's, so only its outcome is told.
func (b *Citizens) addSuccessor(r *domain.Record, a *wire.Answer) error {
	id, converted := records.Successor(r)
	if !converted {
		return nil
	}
	successor, err := b.app.Records.Get(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	def, known := b.app.Node.Policy().Definition(successor.Definition)
	if origin, _ := records.Origin(successor); origin != r.ID || !known || successor.Erased {
		return nil
	}
	other, err := b.answerOf(successor)
	if err != nil {
		return err
	}
	// Its first line is its creation, which takes the place of the line that says "converted".
	other.Lines[0].What = domain.Text{ZH: "已转为" + def.Title.ZH, EN: "Now handled as: " + def.Title.EN}
	other.Lines[0].Said = ""
	own, _ := b.app.Node.Policy().Definition(r.Definition)
	state, _ := own.State(domain.StateConverted)
	a.Lines = append(slices.DeleteFunc(a.Lines, func(l wire.Line) bool { return l.What == state.Title }), other.Lines...)
	return nil
}

// unread are the states of a matter that nobody has taken up.
var unread = []string{"reported", "received", "applied"}

func stateOf(def *domain.Definition, r *domain.Record) string {
	switch i := slices.IndexFunc(def.States, func(s domain.State) bool { return s.ID == r.State }); {
	case i < 0 || slices.Contains(unread, r.State) || def.Family == domain.FamilyMediation && r.State == "registered":
		return wire.StateOffice
	case intake.Over(def, r.State) && !r.Merged() || r.Has("outcome") && r.State != "mediating":
		return wire.StateDone
	}
	return wire.StateWork
}

// lineOf is what one step says outside the house, if anything.
func (b *Citizens) lineOf(def *domain.Definition, r *domain.Record, e *domain.Entry) (l wire.Line, says bool, err error) {
	p := b.app.Node.Policy()
	l = wire.Line{At: e.At, By: p.Name(cmp.Or(e.Target, e.Actor.Organisation))}
	answer, answers := records.AnswerStep(def)
	switch {
	case resultField(def, r, e) != "":
		field := resultField(def, r, e)
		values, err := b.app.Records.Carry(r, b.portal).Values(field)
		l.What, l.Said = domain.Text{ZH: "办理结果", EN: "Result"}, domain.MaskText(records.Text(values[field]))
		return l, true, err
	case answers && e.Step == answer.ID:
		l.What = domain.Text{ZH: "答复", EN: "Answer"}
		l.Said, err = b.noteOf(r, e)
		return l, true, err
	case records.MarkOf(*e) == records.MarkRated && r.Quotes(e.Op): // The step that entered the rating has a line.
		return l, false, nil
	case e.Step == stepMore:
		l.What, l.By = domain.Text{ZH: "您补充了情况", EN: "You added something"}, ""
		l.Said, err = b.noteOf(r, e)
		return l, true, err
	case e.Effect == domain.Rate:
		l.What, l.By = domain.Text{ZH: "已评价", EN: "Rated"}, ""
		return l, true, nil
	case e.Effect == domain.Create:
		l.What = domain.Text{ZH: "单位已收到", EN: "The office has it"}
		l.Said, err = b.ownWords(r)
		return l, true, err
	case e.To == "" || e.To == e.From:
		return l, false, nil
	}
	i := slices.IndexFunc(def.States, func(s domain.State) bool { return s.ID == e.To })
	if i < 0 {
		return l, false, nil
	}
	if l.What = def.States[i].Title; turnsAway(def, e) {
		l.Said, err = b.noteOf(r, e)
	}
	return l, true, err
}

// ownWords are those of the citizen, unless the office has put its own in their place.
func (b *Citizens) ownWords(r *domain.Record) (string, error) {
	field := fieldContent
	if r.Definition.ID == records.KindMediation && r.Steps[0].Step == records.StepTakeIn {
		field = "facts"
	}
	if slices.ContainsFunc(r.Steps, func(e domain.Entry) bool {
		return e.Effect != domain.Create && slices.Contains(e.Changed, field)
	}) {
		return "", nil
	}
	values, err := b.app.Records.Carry(r, b.portal).Values(field)
	said, _ := values[field].(string)
	return said, err
}

func (b *Citizens) noteOf(r *domain.Record, e *domain.Entry) (string, error) {
	for _, s := range e.Sealed {
		if s.Part == seal.Full && s.Path == domain.InNote {
			return b.app.Records.Carry(r, b.portal).Field(s)
		}
	}
	return "", nil
}
