package matter

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/search/fold"
)

// A merge has two halves, one on each record, in one journal group: the
// child names its parent, the parent takes the child's running clocks.
// Undoing it has two halves as well.

// otherHalf gives the step on the other record that belongs to d, nil when
// d stands alone.
func (b *Matters) otherHalf(c policy.Caller, d *Draft, r *domain.Record) (*Draft, error) {
	switch d.Step.Effect {
	case domain.MergeInto:
		id, err := b.named(c, d)
		if err != nil {
			return nil, err
		}
		if err := b.sameKind(d, id); err != nil {
			return nil, err
		}
		d.Values.Open[domain.InRecord] = id.String()
		parent, err := b.Ledger.Record(id)
		if err != nil {
			return nil, err
		}
		return b.half(c, id, domain.MergeFrom,
			map[string]any{domain.InRecord: d.Record.String(), domain.InClocks: policy.MergedClocks(d.Def, r, parent)})
	case domain.LinkTo: // It has no other half, but people name the other record by its number here too.
		text := records.Text(d.Values.Open[domain.InRecord])
		if _, notID := envelope.ParseRecordID(text); notID != nil && text != "" {
			id, err := b.named(c, d)
			d.Values.Open[domain.InRecord] = id.String()
			return nil, err
		}
	case domain.UnmergeFrom:
		if !r.Merged() {
			return nil, nil // the fold says so
		}
		parent, err := b.Ledger.Record(r.Parent)
		if err != nil || parent.Erased {
			return nil, err // An erased matter takes no step, and its duplicates must get free to be erased too.
		}
		return b.half(c, r.Parent, domain.UnmergeChild, map[string]any{domain.InRecord: d.Record.String()})
	}
	return nil, nil
}

// CannotMerge says why a matter cannot be merged into any other. It is the zero text if nothing stands against it.
// The fold refuses the same, but its verdict says only that a value is not valid.
func CannotMerge(r *domain.Record) domain.Text {
	switch {
	case r.Suspended:
		return domain.Text{ZH: "已在中止，请先恢复办理", EN: "It is suspended. Resume it first."}
	case len(r.Children) > 0:
		return domain.Text{ZH: "已有别的事项归并到这一件", EN: "Other matters were merged into this one."}
	}
	return domain.Text{}
}

func guardMerge(d *Draft, r *domain.Record) error {
	if r == nil || d.Step.Effect != domain.MergeInto {
		return nil
	}
	if why := CannotMerge(r); why.ZH != "" {
		return errs.Wrong("step", "cannot_merge", why.ZH, why.EN)
	}
	return nil
}

// asUrgent drafts the step that makes the parent as urgent as what is merged into
// it, or nil if it is already. Where the caller may not amend the parent, the box writes the urgency.
func (b *Matters) asUrgent(c policy.Caller, d *Draft, r *domain.Record) (*Draft, error) {
	id, ok := joins(d)
	if d.Step.Effect != domain.MergeInto || !ok {
		return nil, nil
	}
	p := b.Ledger.Policy.Load()
	parent, def, err := b.Lookup.Visible(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	amend, ok := def.Step(records.StepAmend)
	if !ok || !records.Graver(r.Text("urgency"), parent.Text("urgency")) || !b.Ledger.HoldsSeat(parent.Custodian) {
		return nil, nil
	}
	restricts := domain.Restricted(d.Def, r) && !domain.Restricted(def, parent) // That may end the right to amend.
	if restricts || !Offers(p, c, def, amend, parent) {
		raise, err := b.DraftStep(b.Ledger.SystemCaller(parent.Custodian), id, records.StepRestate, "",
			Input{Fields: map[string]any{"urgency": r.Text("urgency")}})
		if err == nil {
			raise.Open = marks.UrgencyMerged.Values()
		}
		return raise, err
	}
	return b.DraftStep(
		c,
		id,
		records.StepAmend,
		"",
		Input{Fields: map[string]any{"urgency": r.Text("urgency")}, Inputs: map[string]any{"reason": "supplement"}},
	)
}

// named finds the record that a person named by its id or its number.
func (b *Matters) named(c policy.Caller, d *Draft) (envelope.RecordID, error) {
	text, _ := d.Values.Open[domain.InRecord].(string)
	id, err := envelope.ParseRecordID(text)
	if err != nil {
		r, rerr := b.Ledger.Record(d.Record)
		if rerr = errors.Join(rerr, b.Ledger.Refresh()); rerr != nil {
			return id, rerr
		}
		for _, number := range append(fold.NumberSpellings(text), Beside(r.Number, text)) {
			hits, serr := b.Ledger.Store.Scan(records.KeyOf("n", records.FoldNumber(number)), nil, false, 1)
			if serr != nil {
				return id, serr
			}
			if len(hits) == 1 {
				id, err = hits[0].ID, nil
				break
			}
		}
	}
	if err == nil {
		_, _, err = b.Lookup.Visible(b.Ledger.Policy.Load(), c.Subject, id)
	}
	if err != nil || id == d.Record {
		var wrong errs.InputError
		wrong.Add("record", "unknown_record", "没有找到这一件，请填写另一件的编号", "There is no such matter. Give the number of another one.")
		return id, &wrong
	}
	return id, nil
}

var (
	lastDigits = regexp.MustCompile(`(\d+)(\D*)$`)
	shortForm  = regexp.MustCompile(`^(\d+)号?$`)
)

// Beside is the whole number of which people say the last digits alone, in the
// row of a number that stands: 222 or 00222 beside 枫事〔2026〕00225号.
func Beside(number, short string) string {
	said := shortForm.FindStringSubmatch(records.FoldNumber(short))
	at := lastDigits.FindStringSubmatchIndex(number)
	if said == nil || at == nil {
		return ""
	}
	digits := strings.TrimLeft(said[1], "0")
	return number[:at[2]] + strings.Repeat("0", max(0, at[3]-at[2]-len(digits))) + digits + number[at[3]:]
}

// sameKind: clocks and numbers of one kind mean nothing in another; such
// matters are linked instead.
func (b *Matters) sameKind(d *Draft, parent envelope.RecordID) error {
	r, err := b.Ledger.Record(parent)
	if err != nil {
		return err
	}
	var wrong errs.InputError
	if r.Definition.ID != d.Def.ID {
		wrong.Add(
			"record",
			"other_kind",
			"只能归并到同一种类的事项；不同种类请用“关联”",
			"Only matters of the same kind are merged. Link matters of different kinds.",
		)
	}
	return wrong.OrNil()
}

// half drafts the step with an effect on the other record.
func (b *Matters) half(c policy.Caller, id envelope.RecordID, effect domain.Effect, open map[string]any) (*Draft, error) {
	_, def, err := b.Lookup.Visible(b.Ledger.Policy.Load(), c.Subject, id)
	if err != nil {
		return nil, err
	}
	return b.besideStep(c, id, def, effect, open)
}

// opening drafts the other matter that a step reports, and the link to it
// from the first. The new one names the first as it is created, so all
// three stand or fall together.
func (b *Matters) opening(c policy.Caller, d *Draft, r *domain.Record) ([]*Draft, error) {
	o := d.Step.Opens
	in := Input{Fields: map[string]any{}, From: r.ID}
	for key, value := range o.Values {
		in.Fields[key] = value
	}
	from := WithValues(r, d)
	for key, source := range o.Copy {
		if v := from.Open[source]; v != nil {
			in.Fields[key] = v
		}
	}
	reason := b.RestrictedFor(d.Def, from)
	if def, _, ok := b.Ledger.Policy.Load().Kind(o.Kind); ok && records.MayRestrict(def, reason) && in.Fields[records.FieldRestricted] == nil {
		in.Fields[records.FieldRestricted] = reason
	}
	if in.Fields[records.FieldRestricted] == Informed { // whoever opens it asks for help: the desk has to know
		in.Fields[domain.FieldAccused] = []string{domain.NobodyAccused}
	}
	if o.Note != "" {
		in.Fields[o.Note] = noteOf(d)
	}
	id := NewRecordID()
	opened, err := b.DraftCreate(c, id, o.Kind, o.Step, in)
	if err != nil {
		return nil, err
	}
	opened.Open = map[string]any{domain.InRecord: d.Record.String(), domain.InRelation: o.Relation}
	link, err := b.linking(c, d, id, o.Inverse)
	return []*Draft{opened, link}, err
}

func noteOf(d *Draft) string {
	for _, t := range d.Values.Text {
		if t.Path == domain.InNote {
			return t.Value
		}
	}
	return ""
}

// linking drafts the link step of a record.
func (b *Matters) linking(c policy.Caller, d *Draft, to envelope.RecordID, relation string) (*Draft, error) {
	return b.besideStep(c, d.Record, d.Def, domain.LinkTo, map[string]any{domain.InRecord: to.String(), domain.InRelation: relation})
}

// besideStep drafts the step of a record with an effect and the values that
// the box sets.
func (b *Matters) besideStep(
	c policy.Caller,
	id envelope.RecordID,
	def *domain.Definition,
	effect domain.Effect,
	open map[string]any,
) (*Draft, error) {
	step, ok := records.StepOf(def, effect)
	if !ok {
		return nil, errs.ErrForbidden
	}
	d, err := b.DraftStep(c, id, step, "", Input{})
	if err == nil {
		d.Open = open
	}
	return d, err
}

// joinTwice makes one matter of those that answer one request.
func (b *Matters) joinTwice(ctx context.Context) error {
	rows, err := b.Ledger.KV.Scan(records.BucketBox, []byte(ledger.TwicePrefix), 1000)
	for _, row := range rows {
		first, second, _ := strings.Cut(strings.TrimPrefix(string(row.Key), ledger.TwicePrefix), "/")
		one, err1 := envelope.ParseRecordID(first)
		other, err2 := envelope.ParseRecordID(second)
		failed := errors.Join(err1, err2)
		if failed == nil {
			failed = b.makeOne(ctx, one, other)
		}
		if failed == nil {
			failed = b.Ledger.KV.Delete(records.BucketBox, row.Key)
		}
		err = errors.Join(err, failed)
	}
	return err
}

// Merge merges what somebody reported into the matter that it is about.
func (b *Matters) Merge(ctx context.Context, child, parent envelope.RecordID) error {
	return b.Transact(ctx, func(t *Turn) error { return t.Merge(child, parent) })
}

// makeOne merges two matters, or has people do it where the box may not.
func (b *Matters) makeOne(ctx context.Context, first, second envelope.RecordID) error {
	parent, err1 := b.Ledger.Record(first)
	child, err2 := b.Ledger.Record(second)
	err := errors.Join(err1, err2)
	switch {
	case errors.Is(err, errs.ErrNotFound): // one of them never stood
		return nil
	case err != nil || decidedOn(parent) || decidedOn(child):
		return err
	}
	if !worked(parent) && worked(child) { // what was done goes on
		parent, child = child, parent
	}
	tell := Alarm{Reason: "joined", Level: 3, Record: second, Target: parent.Holder}
	if b.Ledger.HoldsSeat(parent.Custodian) {
		tell.For = parent.Custodian
	}
	err = b.telling(ctx, tell, func(t *Turn) error { return t.Merge(child.ID, parent.ID) })
	var refusal *errs.Refusal
	if errors.As(err, &refusal) {
		tell.Reason = "same_report"
		err = b.RaiseAlarm(ctx, tell)
	}
	return err
}

// worked: people did more than to report it.
func worked(r *domain.Record) bool {
	return slices.ContainsFunc(
		records.AllEntries(r),
		func(e domain.Entry) bool { return !e.Actor.User.IsZero() && e.Effect != domain.Create },
	)
}

// decidedOn: people have put the matter away already.
func decidedOn(r *domain.Record) bool { return r.Merged() || r.Refused || r.Erased }
