package view

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// takeDismissal is the hook that carries out StepPutAside.
func (b *Views) takeDismissal(_ context.Context, q matter.Request) (plan matter.Plan, err error) {
	if q.Step == StepPutAside {
		plan.Done, err = b.putAside(q.Caller, q.Record, records.Text(q.Input.Inputs["quote"]))
	}
	return plan, err
}

// putAside ends the asking about words of one's own, or of one's tenant.
func (b *Views) putAside(c policy.Caller, id envelope.RecordID, quote string) (*domain.Record, error) {
	v := b.For(c)
	f, err := v.Found(id)
	if err != nil {
		return nil, err
	}
	if _, ok := domain.ParseOpText(quote); !ok {
		return nil, errs.ErrNotFound
	}
	if again, err := b.asides.Get(b.Ledger.Organisation(), quote, nil); err != nil || again {
		return f.Record, err
	}
	s, err := b.Ledger.PendingOn(id)
	if err != nil {
		return nil, err
	}
	theirs, ours, err := b.UnappliedOn(v.Policy, f.Record, s)
	if err != nil {
		return nil, err
	}
	if f.Record.Refused { // nobody else is asked about it
		ours = append(ours, theirs...)
	}
	for _, u := range ours {
		if domain.OpText(u.Op) != quote || v.Reads(f, u) < domain.SightText || !v.AnswersFor(f, u) {
			continue
		}
		if u.Tenant != b.Ledger.Organisation() && b.Ledger.HoldsSeat(u.Tenant) { // It stays aside when the seat returns to the tenant's own box.
			if err := b.asides.Put(context.Background(), u.Tenant, quote, true); err != nil {
				return nil, err
			}
		}
		return f.Record, b.asides.Put(context.Background(), b.Ledger.Organisation(), quote, true)
	}
	return nil, errs.ErrNotFound
}

// isAside reports whether a card was put aside at this box, or by a tenant for which it stands in.
// An author who puts a card aside does not hide it from another tenant that has to decide on it.
func (b *Views) isAside(u ledger.Unapplied, own bool) (bool, error) {
	aside, err := b.asides.Get(b.Ledger.Organisation(), domain.OpText(u.Op), nil)
	if err != nil || aside || !own || !b.Ledger.HoldsSeat(u.Tenant) {
		return aside, err
	}
	return b.asides.Get(u.Tenant, domain.OpText(u.Op), nil)
}

// Reads is how much of words without effect the viewer may read: their author
// all, others what they see of the matter, or saw when they were written. The accused read nothing.
func (v *Viewer) Reads(f lookup.Found, u ledger.Unapplied) domain.Sight {
	if accused, err := v.isAccused(f.Record); f.Sight == domain.SightNone && (accused || err != nil) {
		return domain.SightNone
	}
	if u.Actor.User == v.Caller.User && !v.Caller.User.IsZero() {
		return domain.SightTeam
	}
	if u.Epoch == 0 || u.Tenant != v.Box.Ledger.Organisation() && !v.Box.Ledger.HoldsSeat(u.Tenant) {
		return f.Sight
	}
	return max(f.Sight, domain.SightThen(v.Policy, v.Caller.Subject, f.Def, f.Record, u.Epoch))
}

// AnswersFor: words of the tenant that have no effect are their author's matter,
// and that of whoever decides on late work where they were written.
func (v *Viewer) AnswersFor(f lookup.Found, u ledger.Unapplied) bool {
	if u.Actor.User == v.Caller.User {
		return true
	}
	step, _ := domain.AdoptStep(f.Def)
	return slices.ContainsFunc(v.Caller.Grants, func(g domain.Grant) bool {
		return slices.Contains(step.Roles, g.Role) && v.Policy.TenantOf(g.Organisation) == u.Tenant
	})
}

// quoteUnapplied rewrites a request that names a step without effect into one that repeats its content, with its author and time.
// An adoption stays as it is.
func (b *Views) quoteUnapplied(q *matter.Request) error {
	quote, of := records.Text(q.Input.Inputs["quote"]), records.Text(q.Input.Inputs["step"])
	if quote == "" || of == "" {
		return nil
	}
	v := b.For(q.Caller)
	f, err := v.Found(q.Record)
	if err != nil {
		return err
	}
	taken, ok := f.Def.Step(q.Step)
	if !ok || taken.Effect == domain.Adopt {
		return nil
	}
	s, err := b.Ledger.PendingOn(q.Record)
	if err != nil {
		return err
	}
	theirs, _, err := b.UnappliedOn(v.Policy, f.Record, s)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(theirs, func(u ledger.Unapplied) bool { return domain.OpText(u.Op) == quote && u.Step == of })
	if at < 0 || f.Sight < domain.SightText {
		return errs.ErrNotFound
	}
	u := theirs[at]
	said, err := v.words(f, u)
	if err != nil {
		return err
	}
	q.System = map[string]any{domain.InQuote: quote}
	if taken.Effect != domain.Note {
		maps.Copy(q.System, u.Open)
		q.Sealed = slices.DeleteFunc(slices.Clone(u.Sealed), func(s envelope.SealedField) bool { return s.Path == domain.InNote })
	}
	q.Input.Inputs, q.Input.Note, q.Input.Said = nil, v.author(u), said
	return nil
}

// repeatsUnapplied reports whether an entry quotes a step that had no effect. Its note then holds somebody else's words.
func repeatsUnapplied(r *domain.Record, e domain.Entry) bool {
	op, quotes := domain.ParseOpText(records.Text(e.Inputs["quote"]))
	quoted := func(other domain.Entry) bool { return other.Op == op }
	return quotes && !slices.ContainsFunc(r.Steps, quoted) && !slices.ContainsFunc(r.Appended, quoted)
}

// author says who wrote words, and when.
func (v *Viewer) author(u ledger.Unapplied) string {
	return v.Say(v.Policy.Name(u.Actor.Organisation)+" "+v.ActorName(u.Actor)+"（"+records.ClockTime(u.At)+"）：",
		v.Policy.Name(u.Actor.Organisation)+", "+v.ActorName(u.Actor)+" ("+records.ClockTime(u.At)+"):")
}

// words are all that a step without effect says, as text. Personal values stay
// masked. What this box cannot open yet is entered later.
func (v *Viewer) words(f lookup.Found, u ledger.Unapplied) (string, error) {
	for _, s := range u.Sealed {
		if _, err := v.Box.Ledger.Open(f.Record, s); err != nil {
			return "", err
		}
	}
	f = f.AtLeast(domain.SightTeam)
	said, err := v.DecidedStep(f, f, u, nil)
	if err != nil {
		return "", err
	}
	var lines []string
	if said.Said.Effect != string(domain.Note) {
		lines = append(lines, said.Said.Title)
	}
	if note := said.Said.Note; note != nil {
		lines = append(lines, fmt.Sprint(note.V))
	}
	for _, d := range said.Differs {
		if d.Said != nil && d.Path != "" {
			lines = append(lines, d.Title+v.Say("：", ": ")+cmp.Or(d.Said.Text, fmt.Sprint(d.Said.V)))
		}
	}
	return "\n" + strings.Join(lines, "\n"), nil
}

// EnteringStep is the step by which the viewer may enter words into a matter:
// files, copies and links as what they are, all else as a note.
func (v *Viewer) EnteringStep(f lookup.Found, u ledger.Unapplied) (string, bool) {
	if u.Step == domain.StepCustomEntry { // A note would have other readers than the entry's texts.
		return "", false
	}
	if step, ok := f.Def.Step(u.Step); ok && slices.Contains([]domain.Effect{domain.Attach, domain.CopyTo, domain.LinkTo}, step.Effect) &&
		domain.StepFits(f.Def, step, f.Record) && policy.MayTake(v.Policy, v.Caller, f.Def, step, f.Record) {
		return u.Step, true
	}
	return v.NoteStep(f)
}

// NoteStep is the step by which the viewer may add a note, whatever the state.
func (v *Viewer) NoteStep(f lookup.Found) (string, bool) {
	for i := range f.Def.Steps {
		s := &f.Def.Steps[i]
		if s.Effect == domain.Note && len(s.Inputs) == 0 && slices.Contains(s.From, "*") &&
			policy.MayTake(v.Policy, v.Caller, f.Def, s, f.Record) {
			return s.ID, true
		}
	}
	return "", false
}

// What boxes did apart and the county did not apply stays until a person has
// looked at it. The choices are steps on the record, so that what was
// decided stands in its timeline.

const MaxDecisions = 100

// ToDecide lists the records on which something has no effect: first those of
// this box with late steps, the last changed first.
func (b *Views) ToDecide() ([]envelope.RecordID, error) {
	if err := b.Ledger.Refresh(); err != nil {
		return nil, err
	}
	late, err := b.Ledger.Store.Index(records.KeyOf("q", ledger.AskedLate))
	if err != nil {
		return nil, err
	}
	ids := make([]envelope.RecordID, 0, len(late))
	for _, h := range slices.Backward(late) {
		ids = append(ids, h.ID)
	}
	for _, id := range b.Ledger.County.Undecided.List() {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// CountConflicts counts the records on which people of this box must decide.
func (b *Views) CountConflicts() (n int64, err error) {
	ids, err := b.ToDecide()
	if err != nil {
		return 0, err
	}
	for _, id := range ids {
		r, err := b.Ledger.Record(id)
		if errors.Is(err, errs.ErrNotFound) || err == nil && r.Definition.ID == records.KindAccount {
			continue
		}
		if err != nil {
			return 0, err
		}
		s, err := b.Ledger.PendingOn(id)
		if err != nil {
			return 0, err
		}
		decide, _, err := b.asks(b.Ledger.Policy.Load(), r, s)
		if err != nil {
			return 0, err
		}
		if decide {
			n++
		}
	}
	return n, nil
}

// asks reports whether people of this box must decide on a record, and whether
// they wait for others to.
func (b *Views) asks(p *policy.Policy, r *domain.Record, s *store.Shadow) (decide, waits bool, err error) {
	theirs, ours, err := b.UnappliedOn(p, r, s)
	for _, u := range ours {
		decide, waits = decide || u.Code != envelope.Late, waits || u.Code == envelope.Late
	}
	return decide || len(theirs) > 0, waits, err
}

// Found gives a record under the viewer's sight, also one that they do not see.
func (v *Viewer) Found(id envelope.RecordID) (f lookup.Found, err error) {
	if f.Record, err = v.Box.Ledger.Record(id); errors.Is(err, errs.ErrNotFound) {
		f.Record, err = v.Box.neverBegun(id)
	}
	if err != nil {
		return f, err
	}
	def, ok := v.Policy.Definition(f.Record.Definition)
	if !ok {
		return f, errs.ErrNotFound
	}
	return v.See(def, f.Record), nil
}

// DecidedStep says what was said, as far as the reader may read it, beside what
// they see of the matter now; unseen is what stands and its author did not know.
func (v *Viewer) DecidedStep(said, now lookup.Found, u ledger.Unapplied, unseen []api.TimelineEntry) (api.DecidedStep, error) {
	out := api.DecidedStep{Verdict: u.Code.String(), Reason: u.Reason, Choices: []api.Choice{}}
	var err error
	if out.Said, err = v.Entry(said, u.Entry(said.Def)); err != nil {
		return out, err
	}
	if by, member := v.Policy.Members.Box(u.Op.Origin); member && by.Organisation != u.Tenant {
		out.Said.Title += v.Say("（在"+v.Policy.Name(by.Organisation)+"的机器上）", " (at the box of "+v.Policy.Name(by.Organisation)+")")
	}
	if note := out.Said.Note; note != nil && !note.Hidden && note.V == "" {
		note.V = v.Say("（内容还没有送到本机，对方系统连线后自动送到）", "(The words are not here yet; they come by themselves when the other box is on line.)")
	}
	out.Differs, err = v.differences(said, now, u.LateStep, unseen)
	return out, err
}

// differences lays what a step would have set beside what it was taken on
// and what stands now.
func (v *Viewer) differences(f, now lookup.Found, l domain.LateStep, unseen []api.TimelineEntry) ([]api.Difference, error) {
	said := f
	said.Record = &domain.Record{ID: f.Record.ID, Definition: f.Record.Definition, Open: maps.Clone(l.Open), Sealed: l.Sealed}
	maps.DeleteFunc(said.Record.Open, func(_ string, value any) bool { return value == nil })
	values, err := v.Fields(said)
	if err != nil {
		return nil, err
	}
	standing, err := v.Fields(now)
	if err != nil {
		return nil, err
	}
	out, err := v.appended(said, l)
	if err != nil {
		return nil, err
	}
	if to := v.StateTitle(f.Def, l.Entry(f.Def).To); to != "" && !f.Record.Refused {
		now := v.StateTitle(f.Def, f.Record.State)
		out = append(
			out,
			api.Difference{
				Title:  v.Say("环节", "State"),
				Before: &api.Value{V: stateBefore(unseen, now)},
				Said:   &api.Value{V: to},
				Stands: &api.Value{V: now},
			},
		)
	}
	for _, path := range latePaths(f.Def, l.Open, values) {
		field, _ := f.Def.FieldAt(path)
		d := api.Difference{Path: path, Title: field.Title.In(v.Lang), Said: valueAt(values, path), Stands: valueAt(standing, path)}
		d.Before = valueBefore(unseen, path, d.Stands)
		out = append(out, d)
	}
	return out, nil
}

// appended says what a step would have added: a file, a link, who was told.
func (v *Viewer) appended(said lookup.Found, l domain.LateStep) ([]api.Difference, error) {
	out := []api.Difference{}
	add := func(title, text string) {
		if text != "" {
			out = append(out, api.Difference{Title: title, Said: &api.Value{V: text}})
		}
	}
	if name, ok := said.Record.SealedAt(domain.InName, seal.Full); ok && said.Sight >= domain.SightText {
		text, err := v.OpenOrErased(said.Record, name)
		if err != nil {
			return nil, err
		}
		if marks.AnswerIn(l.Open).State != "" {
			add(v.Say("对外答复", "Answer to the outside"), domain.MaskText(text))
		} else if add(v.Say("附件", "Attachment"), text); len(out) > 0 {
			out[0].File, _ = l.Open[domain.InFile].(string)
		}
	}
	if list, ok := l.Open[domain.InTargets].([]string); ok && l.Step != records.StepRestate { // Those name its author.
		add(v.Say("对象", "To"), v.targets(list))
	}
	if other, ok := l.Open[domain.InRecord].(string); ok {
		add(v.Say("关联事项", "Other matter"), v.named(other))
	}
	return out, nil
}

// latePaths lists the fields that a step set or cleared, as their kind has them.
func latePaths(def *domain.Definition, open map[string]any, values map[string]api.Value) []string {
	paths := slices.Collect(maps.Keys(values))
	for path, value := range open {
		if value == nil {
			paths = append(paths, path)
		}
	}
	paths = slices.DeleteFunc(paths, func(path string) bool {
		field, ok := def.FieldAt(path)
		return !ok || field.Type == domain.TypePoint
	})
	place := func(path string) int {
		head, _, _ := strings.Cut(path, "/")
		return slices.IndexFunc(def.Fields, func(f domain.Field) bool { return f.Key == head })
	}
	slices.SortFunc(paths, func(a, b string) int { return cmp.Or(place(a)-place(b), strings.Compare(a, b)) })
	return paths
}

func valueAt(values map[string]api.Value, path string) *api.Value {
	if value, ok := values[path]; ok {
		return &value
	}
	return nil
}

// stateBefore is the state that a record had before the steps.
func stateBefore(steps []api.TimelineEntry, now string) string {
	for _, e := range steps {
		if e.From != "" {
			return e.From
		}
	}
	return now
}

// valueBefore is the value that a field had before the steps.
func valueBefore(steps []api.TimelineEntry, path string, now *api.Value) *api.Value {
	for _, e := range steps {
		for _, c := range e.Changed {
			if c.Path == path {
				return c.Before
			}
		}
	}
	return now
}
