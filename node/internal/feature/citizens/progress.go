package citizens

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/informed"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/wire"
	"github.com/fengqiao/fengqiao/node/internal/model/outward"
)

func (b *Citizens) reader() outward.Reader { return outward.NewReader(b.app, b.portal) }

// answerOf is how far a matter got, for the one who brought it: their own words, fixed sentences for its states,
// and the texts that were written for them. Nothing else of the file leaves the office.
func (b *Citizens) answerOf(r *domain.Record) (a wire.Answer, err error) {
	p := b.app.Node.Policy()
	def, known := p.Definition(r.Definition)
	if !known {
		return a, errs.ErrUnknownKind
	}
	if def.ID == kindSite {
		return b.firmAnswer(r)
	}
	told, err := b.reader().Read(def, r)
	if err != nil {
		return a, err
	}
	unread := status.PhaseOf(def, r.State) == domain.PhaseNew
	if r.Merged() {
		lead, kind, err := b.reader().Find(r.Parent)
		if err != nil {
			return a, err
		}
		unread = lead != nil && !released.Withheld(kind, lead) && status.PhaseOf(kind, lead.State) == domain.PhaseNew
	}
	a = wire.Answer{Matter: r.ID.String(), State: wire.StateWork, Phone: phoneOf(p.ByCode[r.Custodian])}
	if told.Done() {
		a.State = wire.StateDone
	} else if unread {
		a.State = wire.StateOffice
	}
	a.Rated, a.Rates = b.ratingOf(def, r, told)
	title, err := b.ownWords(r, domain.FieldTitle)
	if err != nil {
		return a, err
	}
	a.Title = cmp.Or(title.String(), strings.TrimSpace("您的事项 "+r.Number))
	if a.Promises, err = b.promises(def, r); err != nil {
		return a, err
	}
	if papers := told.Last(outward.Papers); papers != nil && papers.Of.State == papers.Entry.To {
		var todo portalText
		todo, err = b.toldWords(papers)
		a.Todo = todo.String()
	}
	err = errors.Join(err, b.addOwn(r, &a), b.addStates(def, r, 0, told, &a), b.addTexts(told.Texts, &a), b.addHeld(r, &a),
		b.addMergedParts(r, told, &a))
	slices.SortStableFunc(a.Lines, func(x, y wire.Line) int { return cmp.Compare(x.At, y.At) })
	return a, err
}

// ratingOf returns the citizen's rating of the present result, and whether they may give one. Nobody is asked before they
// have an answer, and a rating that an earlier release took before it may be given again.
func (b *Citizens) ratingOf(def *domain.Definition, r *domain.Record, told outward.Told) (rated string, rates bool) {
	note, pending := b.applicableRating(r)
	step, rates := def.Step(stepRate)
	answeredAt, last := doneAt(told), records.LastStep(r, stepRate)
	if r.Merged() { // It takes no step, so its rating stays a note.
		note, pending = pendingRating(r)
		pending, rates = pending && told.Done() && note.At >= told.Ending.At, rates && told.Final != nil
	} else {
		rates = rates && slices.Contains(step.From, r.State) && (answeredAt != 0 || informed.Of(def, r).Result)
	}
	if pending {
		rated = records.Text(note.Inputs["reason"])
	} else if early := last.Actor.Role == domain.RoleBox && last.At < answeredAt; !early && !records.RatedEarlierResult(r) {
		rated = r.Rating
	}
	_, superseded := told.Last(outward.End).Superseded()
	return rated, rates && rated == "" && told.Done() && !superseded
}

// addOwn adds what the citizen sent.
func (b *Citizens) addOwn(r *domain.Record, a *wire.Answer) (err error) {
	ratings := records.RatingNotes(r)
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		var what domain.Text
		var by string
		var said portalText
		switch {
		case marks.Of(e) == marks.Rated && r.Quotes(e.Op): // The step that entered the rating has a line.
			continue
		case marks.Of(e) == marks.Rated && !slices.ContainsFunc(ratings, func(own domain.Entry) bool { return own.Op == e.Op }):
			continue
		case e.Step == stepMore:
			what = domain.Text{ZH: "您补充了情况", EN: "You added something"}
			said, err = b.addressedNote(r, e)
		case e.Effect == domain.Rate:
			what = domain.Text{ZH: "已评价", EN: "Rated"}
		case e.Effect == domain.Create:
			what, by = domain.Text{ZH: "单位已收到", EN: "The office has it"}, b.officeOf(e)
			said, err = b.ownWords(r, storyField(r))
		default:
			continue
		}
		if err != nil {
			return err
		}
		a.Lines = append(a.Lines, lineOf(e.At, what, by, said))
	}
	return nil
}

func (b *Citizens) officeOf(e domain.Entry) string {
	return b.app.Node.Policy().Name(cmp.Or(e.Target, e.Actor.Organisation))
}

// addStates adds a sentence for each step since a time that has no text, and goes on with the matter in which the work is done.
func (b *Citizens) addStates(def *domain.Definition, r *domain.Record, since int64, told outward.Told, a *wire.Answer) error {
	mergedAt, reviews := since, outward.Reviews(r)
	for _, e := range r.Appended {
		if def.ID == records.KindPetition && e.Step == records.StepMediate && e.At >= since {
			a.Lines = append(a.Lines, wire.Line{At: e.At, By: b.app.Node.Policy().Name(records.Text(e.Inputs["committee"])),
				What: domain.Text{ZH: "已转交调解，信访照常办理", EN: "Referred to mediation, while the petition goes on"}})
		}
	}
	holder := r.Custodian
	for _, e := range records.StandingSteps(r) {
		if holder = cmp.Or(records.HandedTo(e), holder); e.Effect == domain.UnmergeFrom {
			e.Target = holder // It goes back to the unit that had it.
		}
		if at := slices.IndexFunc(reviews, func(x outward.Review) bool { return x.Entry.Op == e.Op }); at >= 0 && e.At >= since {
			organ, err := b.toldWords(reviews[at].Organ)
			if err != nil {
				return err
			}
			a.Lines = append(a.Lines, wire.Line{At: e.At, What: reviews[at].What, By: cmp.Or(organ.String(), "上一级机关")})
			continue
		}
		what := outward.Progress(b.app.Node.Policy(), def, e)
		hasText := slices.ContainsFunc(told.Texts, func(t outward.Text) bool { return t.Entry.Op == e.Op })
		unchecked := told.Checking && status.PhaseOf(def, e.To).Over()
		if unchecked {
			what = domain.Text{ZH: "承办单位已报来结果，核对后答复您", EN: "The unit has reported its result. We answer once it is checked"}
		}
		wasOver := status.PhaseOf(def, cmp.Or(e.From, e.To)).Over()
		if what.ZH != "" && e.At >= since && e.Effect != domain.Create && !hasText && !(unchecked && wasOver) {
			a.Lines = append(a.Lines, wire.Line{At: e.At, What: what, By: b.officeOf(e)})
		}
		if e.Effect == domain.MergeInto {
			mergedAt = max(since, e.At)
		}
	}
	id, continues := records.AnySuccessor(r)
	if r.Merged() {
		id, since = r.Parent, mergedAt
	} else if !continues {
		return nil
	}
	next, kind, err := b.reader().Find(id)
	if next == nil || next.Erased {
		return err
	}
	if origin, _ := records.Origin(next); !r.Merged() && origin == r.ID {
		converted := outward.Sentence(def, domain.StateConverted)
		a.Lines = append(slices.DeleteFunc(a.Lines, func(l wire.Line) bool { return l.What == converted }),
			wire.Line{At: next.Steps[0].At, What: domain.Text{ZH: "已转为" + kind.Title.ZH, EN: "Now handled as: " + kind.Title.EN},
				By: b.officeOf(next.Steps[0])})
	} else if !r.Merged() || kind.ID != def.ID || released.Withheld(kind, next) { // It is somebody else's.
		return nil
	}
	return b.addStates(kind, next, since, told, a)
}

// addTexts adds what was written for the citizen. Where this box lacks the key, the citizen is told whom to ask.
func (b *Citizens) addTexts(texts []outward.Text, a *wire.Answer) error {
	p := b.app.Node.Policy()
	for _, text := range texts {
		said, err := b.toldWords(&text)
		if err != nil {
			return err
		}
		if said.IsEmpty() && text.Sealed() && !text.Of.Erased {
			name, phone := released.Organisation[released.Portal](p, text.Of.Custodian), released.Phone[released.Portal](p, text.Of.Custodian)
			said = released.Format("这条答复的内容在这里无法显示，请联系%s。", released.Join(" ", name, phone))
		}
		def, _ := p.Definition(text.Of.Definition) // The reader has found it.
		l := lineOf(text.Entry.At, outward.Progress(p, def, text.Entry), b.officeOf(text.Entry), said)
		if text.Occasion == outward.End && status.OutcomeOf(def, text.Entry.To) != domain.Negative && !status.Void(text.Of) {
			l.What = domain.Text{ZH: "办理结果", EN: "Result"}
		}
		former, _ := text.Superseded()
		l.What = cmp.Or(former, l.What, domain.Text{ZH: "答复", EN: "Answer"})
		a.Lines = append(a.Lines, l)
	}
	return nil
}

// addHeld adds what the reporter sent that is held apart from the matter, and the answers to that.
func (b *Citizens) addHeld(r *domain.Record, a *wire.Answer) error {
	return b.app.Records.EachCopy(r.ID, func(held *domain.Record) error {
		def, known := b.app.Node.Policy().Definition(held.Definition)
		if _, relation := records.Origin(held); !known || relation != records.RelationAddition || !isFollowed(held) || held.Erased {
			return nil
		}
		said, err := b.ownWords(held, fieldContent)
		if !records.PassedOn(held) {
			what := domain.Text{ZH: "您补充了情况，由值班室单独办理", EN: "You added something, which the desk handles apart"}
			a.Lines = append(a.Lines, lineOf(held.Steps[0].At, what, "", said))
		}
		unannounced := func(t outward.Text) bool { return t.State == "" && t.Occasion != outward.Reply }
		return errors.Join(err, b.addTexts(slices.DeleteFunc(outward.Own(def, held).Texts, unannounced), a))
	})
}

// addMergedParts adds what the citizen wrote and was told on parts that were merged back into their call, and so have left the receipt.
func (b *Citizens) addMergedParts(r *domain.Record, told outward.Told, a *wire.Answer) error {
	isShown := func(t outward.Text) bool {
		return slices.ContainsFunc(told.Texts, func(shown outward.Text) bool { return shown.Entry.Op == t.Entry.Op })
	}
	parts, err := b.partsOnReceipt(r)
	for _, part := range parts {
		def, known := b.app.Node.Policy().Definition(part.Definition)
		if !known || part.Parent != r.ID {
			continue
		}
		var had wire.Answer
		own, failed := b.reader().Read(def, part)
		err = errors.Join(err, failed, b.addOwn(part, &had), b.addTexts(slices.DeleteFunc(own.Texts, isShown), &had), b.addHeld(part, &had))
		a.Lines = append(a.Lines, slices.DeleteFunc(had.Lines, func(l wire.Line) bool { return l.Said == "" })...)
	}
	return err
}

func storyField(r *domain.Record) string {
	if r.Definition.ID == records.KindMediation {
		return "facts"
	}
	return fieldContent
}

func (b *Citizens) noteOf(r *domain.Record, e *domain.Entry) (string, error) {
	if note := records.FullValue(e.Sealed, domain.InNote); note != nil {
		return b.app.Records.Carry(r, b.portal).Field(*note)
	}
	return "", nil
}
