package outward

import (
	"cmp"
	"errors"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Reader reads texts for one destination.
type Reader struct {
	app *app.App
	to  app.Destination
}

// NewReader returns a reader whose texts go to a declared destination.
func NewReader(a *app.App, to app.Destination) Reader { return Reader{a, to} }

// Release returns the words of a text for an outlet. One that waits for the desk's check has none.
func Release[A released.Portal | released.Message | released.System](rd Reader, t *Text) (released.Text[A], error) {
	if t != nil && t.State == marks.AnswerWaits {
		return released.Text[A]{}, nil
	}
	words, err := rd.Open(t)
	return released.Confirmed[A](words), err
}

// Open returns the words of a text for the office's own use. They are empty if it is nil or erased, or its key has not reached this box.
func (rd Reader) Open(t *Text) (string, error) {
	switch {
	case t == nil || t.Of.Erased:
		return "", nil
	case t.sealed == nil:
		return t.fixed, nil
	}
	words, err := rd.app.Records.Carry(t.Of, rd.to).Field(*t.sealed)
	if ledger.Unreadable(err) {
		return "", nil
	}
	if t.State == "" && t.Occasion == End {
		words = domain.MaskText(words)
	}
	return words, err
}

// Find returns a matter with its kind, or nil if it has not reached this box.
func (rd Reader) Find(id envelope.RecordID) (*domain.Record, *domain.Definition, error) {
	r, err := rd.app.Records.Record(id)
	if errors.Is(err, errs.ErrNotFound) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	if def, known := rd.app.Node.Policy().Definition(r.Definition); known {
		return r, def, nil
	}
	return nil, nil, nil
}

// Read returns what the outsider of a matter was told, also on the matters that it was merged into or converted to.
func (rd Reader) Read(def *domain.Definition, r *domain.Record) (Told, error) {
	return rd.read(def, r, nil)
}

// read skips the matters on its path, since two matters may have been merged into each other at different times.
func (rd Reader) read(def *domain.Definition, r *domain.Record, path []envelope.RecordID) (Told, error) {
	if slices.Contains(path, r.ID) {
		return Told{}, nil
	}
	told, path := Own(def, r), append(slices.Clip(path), r.ID)
	err := errors.Join(rd.addSuccessors(&told, r, path), rd.addLead(&told, r, path))
	slices.SortStableFunc(told.Texts, func(a, b Text) int { return cmp.Compare(a.Entry.At, b.Entry.At) })
	return told, err
}

// addSuccessors adds the texts of the matters that were opened for r. One that existed before is somebody else's.
func (rd Reader) addSuccessors(told *Told, r *domain.Record, path []envelope.RecordID) error {
	present, _ := records.Successor(r)
	cases := records.CasesOf(r)
	for _, id := range append(successorsOf(r), cases...) {
		successor, def, err := rd.Find(id)
		if err != nil {
			return err
		}
		if successor == nil || successor.Erased {
			continue
		}
		if origin, _ := records.Origin(successor); origin != r.ID {
			continue
		}
		other, err := rd.read(def, successor, path)
		if err != nil {
			return err
		}
		for _, text := range other.Texts {
			if isResult(text) && slices.Contains(cases, id) { // The end of its mediation is not the result of a petition.
				text.Occasion = Move
			}
			told.Texts = append(told.Texts, text)
		}
		if id != present || told.Ending == nil || told.Final != nil {
			continue
		}
		// If this box cannot read the answer, its own desk owes one.
		words, err := rd.Open(other.Final)
		if err != nil {
			return err
		}
		if words != "" {
			told.Final = other.Final
		}
		told.Checking, told.excused = other.Checking, told.excused || other.Final == nil && other.Ending != nil && hasMark(other)
	}
	return nil
}

func hasMark(t Told) bool { return marks.AnswerOf(*t.Ending).State != "" }

func successorsOf(r *domain.Record) (ids []envelope.RecordID) {
	for _, e := range slices.Concat(r.Steps, r.Appended) {
		if tie, _ := marks.TieOf(&e); e.To != domain.StateConverted && tie != marks.Alongside {
			continue
		}
		if id, err := envelope.ParseRecordID(records.Text(e.Inputs["record"])); err == nil && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// addLead adds the texts that were written for all reporters since r was merged. A separated matter keeps none of them.
func (rd Reader) addLead(told *Told, r *domain.Record, path []envelope.RecordID) error {
	if !r.Merged() {
		return nil
	}
	lead, def, err := rd.Find(r.Parent)
	if lead == nil || def.ID != r.Definition.ID { // A successor that was taken back is merged into its source.
		return err
	}
	other, err := rd.read(def, lead, path)
	if err != nil {
		return err
	}
	var since int64
	for _, e := range r.Steps {
		if e.Effect == domain.MergeInto {
			since = e.At
		}
	}
	for _, text := range other.Texts {
		if text.Shared && text.Entry.At >= since {
			told.Texts = append(told.Texts, text)
		}
	}
	if other.Final != nil && records.IsTicket(r) && r.Reporter != lead.Custodian && r.Reporter != lead.Reporter {
		alone := *other.Final // The box that answers this ticket has no key to the lead, so the desk owes it an answer of its own.
		alone.Shared, other.Final = false, &alone
	}
	told.follow(other, since, !released.Withheld(def, lead))
	return nil
}

// follow gives a merged matter the ending of its lead. An answer that was written for it alone comes first.
func (t *Told) follow(lead Told, since int64, shares bool) {
	if t.Ending = lead.Ending; t.Ending == nil || t.Final != nil && t.Final.Entry.At < t.Ending.At {
		t.Final, t.excused = nil, false
	}
	if t.Final != nil {
		return
	}
	if lead.Final != nil && lead.Final.Shared && lead.Final.Entry.At >= since {
		t.Final = lead.Final
	}
	t.Checking, t.excused = lead.Checking, t.excused || shares && lead.Final == nil
}

// Dependents returns the other matters whose outsiders may read something new when r changes.
func (rd Reader) Dependents(r *domain.Record) ([]envelope.RecordID, error) {
	ids := []envelope.RecordID{r.ID}
	for i := 0; i < len(ids); i++ {
		if i > 0 {
			var err error
			if r, _, err = rd.Find(ids[i]); err != nil {
				return nil, err
			} else if r == nil {
				continue
			}
		}
		next := slices.Clone(r.Children)
		if origin, continues := SourceOf(r); continues {
			next = append(next, origin)
		}
		ids = append(ids, slices.DeleteFunc(next, func(id envelope.RecordID) bool { return slices.Contains(ids, id) })...)
	}
	return ids[1:], nil
}

// EachMadeFrom visits the matters that were converted or split from r, and those that were made from them.
func (rd Reader) EachMadeFrom(r *domain.Record, visit func(*domain.Definition, *domain.Record) error) (failed error) {
	for queue := []*domain.Record{r}; len(queue) > 0; queue = queue[1:] {
		source := queue[0]
		for _, id := range slices.Concat(successorsOf(source), records.CasesOf(source), records.Parts(source)) {
			made, def, err := rd.Find(id)
			if failed = errors.Join(failed, err); made == nil || made.Erased || made.Refused || id == r.ID {
				continue
			}
			if origin, _ := SourceOf(made); origin == source.ID {
				queue, failed = append(queue, made), errors.Join(failed, visit(def, made))
			}
		}
	}
	return failed
}

// SourceOf returns the matter that r was converted or split from. Both have the same outsider.
func SourceOf(r *domain.Record) (envelope.RecordID, bool) {
	origin, relation := records.Origin(r)
	return origin, relation == records.RelationConvertedFrom || relation == records.RelationSplitFrom
}
