package matter

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/google/uuid"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// LateWords enter what somebody wrote without effect into a matter, or end the asking
// about it.
type LateWords struct {
	Enter    func(c policy.Caller, id envelope.RecordID, step string, in *Input) (map[string]any, []envelope.SealedField, error)
	PutAside func(c policy.Caller, id envelope.RecordID, quote string) (*domain.Record, error)
	// IsAside reports whether the card about an operation was put aside; own is set if it was written here.
	IsAside func(u ledger.Unapplied, own bool) (bool, error)
}

// alongside drafts the steps that hooks add to one.
func (b *Matters) alongside(c policy.Caller, d *Draft, r *domain.Record) (all []*Draft, err error) {
	for _, hook := range b.StepHooks.Steps {
		if hook.Companions == nil {
			continue
		}
		some, err := hook.Companions(c, d, r)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}

// measure gives the values that a hook adds to a step.
func (b *Matters) measure(ctx context.Context, d *Draft, r *domain.Record) (map[string]any, error) {
	for _, hook := range b.StepHooks.Steps {
		if hook.Compute == nil {
			continue
		}
		if open, err := hook.Compute(ctx, d, r); open != nil || err != nil {
			return open, err
		}
	}
	return nil, nil
}

// Technician acts for root at the box's own terminal.
func (b *Matters) Technician() policy.Caller {
	return policy.Caller{Subject: domain.Subject{Grants: []domain.Grant{{Role: domain.RoleTechnician, Organisation: b.ID.Organisation()}}}}
}

// NewRecordID is a UUID of version 7 (RFC 9562). Records made one after another lie side by side in the store, so that
// a transaction touches few pages, and keep their order within a millisecond. Nothing reads the time back.
func NewRecordID() envelope.RecordID {
	return envelope.RecordID(uuid.Must(uuid.NewV7())) // It fails only if crypto/rand does, which never returns an error.
}

// Draft is a step that was read and sealed and waits for the writer.
type Draft struct {
	Caller policy.Caller
	Def    *domain.Definition
	Ref    envelope.DefinitionRef
	Step   *domain.Step
	Record envelope.RecordID
	seen   *envelope.OpID // last class A step that the person saw
	Values Values
	Fields []envelope.SealedField
	Frames []*envelope.KeyFrame
	Open   map[string]any // set by the box: files, cards, quotes
	mac    []byte
	key    string // of a decision: what tells it apart from others
	n, m   uint16
	first  *Draft // of the same record: what has to stand before this
	isCopy bool   // it erases a copy together with its matter, whose consent counts
	Trial  bool   // it is only tried, so a guard keeps nothing of it
}

// Create reports a new matter of a kind. step is "" for the kind's first
// creating step.
func (b *Matters) Create(ctx context.Context, c policy.Caller, kind, step string, in Input) (*domain.Record, error) {
	return b.CreateWith(ctx, c, NewRecordID(), kind, step, in, nil)
}

func (b *Matters) CreateWith(
	ctx context.Context,
	c policy.Caller,
	id envelope.RecordID,
	kind, step string,
	in Input,
	open map[string]any,
) (*domain.Record, error) {
	d, err := b.DraftCreate(c, id, kind, step, in)
	if err != nil {
		return nil, err
	}
	d.Open = open
	if r, done, err := b.repeated(c, d.Step.ID, d.mac); done || err != nil {
		return r, err
	}
	if b.countyAgrees(d, nil) {
		return b.agree(ctx, d)
	}
	return b.CreateAll(ctx, d, nil)
}

// CreateAll writes a new record and further steps on it as one atomic request.
func (b *Matters) CreateAll(ctx context.Context, d *Draft, more []*Draft) (*domain.Record, error) {
	computed, err := b.measure(ctx, d, nil)
	if err != nil {
		return nil, err
	}
	if computed != nil {
		maps.Copy(computed, d.Open)
		d.Open = computed
	}
	others, err := b.alongside(d.Caller, d, nil)
	if err != nil {
		return nil, err
	}
	records, err := b.SubmitAll(ctx, slices.Concat([]*Draft{d}, others, more))
	if err != nil {
		return nil, err
	}
	return newestOf(records), nil
}

func (b *Matters) DraftCreate(c policy.Caller, id envelope.RecordID, kind, step string, in Input) (*Draft, error) {
	p := b.Policy.Load()
	def, ref, ok := p.Kind(kind)
	if !ok {
		return nil, errs.ErrUnknownKind
	}
	first, ok := CreateStep(def, step)
	if !ok {
		return nil, errs.ErrUnknownKind
	}
	d := &Draft{Caller: c, Def: def, Ref: ref, Step: first, Record: id, mac: b.requestMAC(kind, step, "", unsalted(in))}
	return d, b.Fill(p, d, nil, in)
}

// unsalted is what was asked: a password is hashed otherwise each time.
func unsalted(in Input) Input {
	if in.Fields[records.FieldPassword] != nil {
		in.Fields = maps.Clone(in.Fields)
		delete(in.Fields, records.FieldPassword)
	}
	return in
}

func CreateStep(def *domain.Definition, id string) (*domain.Step, bool) {
	for i := range def.Steps {
		s := &def.Steps[i]
		if s.Effect == domain.Create && (id == "" || id == s.ID) {
			return s, true
		}
	}
	return nil, false
}

// Step takes a step on a record. seen is the version that the person had
// on the screen; *Changed when a class A step stands since.
func (b *Matters) Step(ctx context.Context, c policy.Caller, id envelope.RecordID, step, seen string, in Input) (*domain.Record, error) {
	return b.StepWith(ctx, c, id, b.chooseStep(id, b.toldBy(c, id, step), in), seen, in, nil)
}

func (b *Matters) StepWith(
	ctx context.Context,
	c policy.Caller,
	id envelope.RecordID,
	step, seen string,
	in Input,
	open map[string]any,
) (*domain.Record, error) {
	mac := b.requestMAC(id.String(), step, seen, in)
	if r, done, err := b.repeated(c, step, mac); done || err != nil {
		return r, err
	}
	if quote, _ := in.Inputs["quote"].(string); step == StepPutAside {
		return b.Late.PutAside(c, id, quote)
	}
	if step == records.StepStopErasing {
		return b.stopErasing(ctx, c, id, in)
	}
	for _, hook := range b.StepHooks.Steps {
		if hook.Take == nil {
			continue
		}
		if r, err := hook.Take(ctx, request{b, c, id, step, seen, in}); r != nil || err != nil {
			return r, err
		}
	}
	if step == StepCorrect {
		return b.correct(ctx, c, id, seen, in, mac)
	}
	if r, is, err := b.witness(ctx, c, id, step, mac); is {
		return r, err
	}
	said, sealed, err := b.Late.Enter(c, id, step, &in)
	if err != nil {
		return nil, err
	}
	d, err := b.DraftStep(c, id, step, seen, in)
	if err != nil {
		return nil, err
	}
	if d.Step.Effect == domain.Erase {
		return b.wantErased(ctx, d)
	}
	if said != nil {
		open, d.mac, d.Fields = said, mac, append(d.Fields, sealed...)
		envelope.SortSealed(d.Fields)
	}
	r, err := b.Record(id)
	if err != nil {
		return nil, err
	}
	if b.countyAgrees(d, r) {
		return b.agree(ctx, d)
	}
	if d.Open, err = b.measure(ctx, d, r); err != nil {
		return nil, err
	}
	if d.Open == nil {
		d.Open = open
	}
	others, err := b.besides(c, d, r)
	if err != nil {
		return nil, err
	}
	records, err := b.SubmitAll(ctx, append([]*Draft{d}, others...))
	if err != nil {
		return nil, err
	}
	return newestOf(records), nil
}

// newestOf is the first record as the last step on it left it.
func newestOf(records []*domain.Record) *domain.Record {
	first := records[0]
	for _, r := range records[1:] {
		if r != nil && r.ID == records[0].ID {
			first = r
		}
	}
	return first
}

// besides gives the steps on other records that belong to d.
func (b *Matters) besides(c policy.Caller, d *Draft, r *domain.Record) ([]*Draft, error) {
	if d.Step.Opens != nil && !d.Step.Converts() {
		return b.opening(c, d, r)
	}
	if err := b.guardHelp(b.Policy.Load(), d, r); err != nil {
		return nil, err
	}
	other, err := b.otherHalf(c, d, r)
	if err != nil {
		return nil, err
	}
	out, err := b.alongside(c, d, r)
	if err != nil {
		return nil, err
	}
	if other != nil {
		out = append(out, other)
	}
	id, ok := joins(d)
	if !ok {
		return out, nil
	}
	own, others, err := b.protecting(d, r, id)
	if own != nil && d.Step.Effect == domain.LinkTo { // The restriction comes after the link, since it may end the right to link.
		out, own = append(out, own), nil
	}
	if d.first = own; others != nil {
		out = append(out, others)
	}
	if err != nil {
		return out, err
	}
	if shutsOut(b.Policy.Load(), c, own, r) && d.Step.Effect == domain.MergeInto {
		return nil, errs.Wrong("record", "restricted", "那一件是保密事项，归并后这一件也要保密。这一件不由您承办，请交领导归并",
			"That matter is restricted, and merging would restrict this one too. You do not handle this one, so ask a leader to merge it.")
	}
	urgent, err := b.asUrgent(c, d, r)
	if urgent != nil {
		out = append(out, urgent)
	}
	return out, err
}

func (b *Matters) DraftStep(c policy.Caller, id envelope.RecordID, step, seen string, in Input) (*Draft, error) {
	p := b.Policy.Load()
	r, def, err := b.Workable(p, c.Subject, id)
	if err != nil {
		return nil, err
	}
	def, ref, s, ok := p.StepOn(def, r, step)
	if !ok || s.Effect == domain.Create {
		return nil, errs.ErrNotFound
	}
	d := &Draft{Caller: c, Def: def, Ref: ref, Step: s, Record: id, mac: b.requestMAC(id.String(), step, seen, in)}
	if ref != r.Definition {
		d.first = b.underNewRules(d, r)
	}
	if class, _ := domain.ClassOf(s.Effect); class == envelope.ClassA && seen != "" {
		if d.seen, err = b.ParseVersion(seen); err != nil {
			return nil, err
		}
	}
	if !policy.MayTake(p, c, def, s, r) {
		if d.seen != nil && *d.seen != r.LastA { // perhaps they might, before somebody else acted
			return nil, &errs.Changed{Record: r, Since: *d.seen}
		}
		return nil, errs.ErrForbidden
	}
	if err := b.Fill(p, d, r, in); err != nil {
		return d, err
	}
	if (s.Effect == domain.Recall || s.Effect == domain.TakeOver) && policy.IsClosed(p, r.Custodian) {
		maps.Copy(d.Values.Open, records.ClosureInputs(def, r))
	}
	if s.Effect == domain.Recall && d.Values.Open[domain.InTo] == nil {
		d.Values.Open[domain.InTo] = p.AboveTenant(r.Custodian)
	}
	return d, nil
}

// repeated gives the record after a request that was already done, also to
// those whom it left without sight or right.
func (b *Matters) repeated(c policy.Caller, step string, mac []byte) (*domain.Record, bool, error) {
	if c.Key == "" {
		return nil, false, nil
	}
	done, known, err := b.Claim(ledger.RequestKey(c))
	if err != nil || !known {
		return nil, false, err
	}
	if err := b.Repeats(done, step, mac); err != nil {
		return nil, false, err
	}
	r, err := b.Answered(done)
	return r, true, err
}

// Read checks the input.
func (b *Matters) Read(p *policy.Policy, d *Draft, in Input) (err error) {
	d.Values, err = b.readInput(p, d.Caller, d.Def, d.Step, in)
	if err == nil && (d.Step.Effect == domain.Create || d.Step.Effect == domain.Amend) {
		b.deriveTypes(d.Def, &d.Values)
	}
	if err == nil && d.Step.Takes(fieldPrevented) {
		d.Values.derivePrevented()
	}
	return err
}

// Fill reads, checks and seals the input before the writer's turn.
func (b *Matters) Fill(p *policy.Policy, d *Draft, existing *domain.Record, in Input) error {
	if err := b.readWithAnswer(p, d, existing, in); err != nil {
		return err
	}
	nameSuccessors(p, d)
	if existing != nil && d.Def.ID == records.KindOrganisation {
		keepFormerName(existing, &d.Values)
	}
	tenant := p.TenantOf(p.Creator(d.Caller, d.Step).Organisation)
	if existing == nil && slices.Contains(d.Def.Shared, d.Step.To) { // the county reads it from the first
		existing = &domain.Record{ID: d.Record, Definition: d.Ref, State: d.Step.To, Custodian: tenant}
	}
	s, err := b.SealerFor(d.Record, d.Def.ID, existing, tenant)
	if err != nil {
		return err
	}
	for _, t := range d.Values.Text {
		if err := s.Add(t.Path, t.Value, t.mask); err != nil {
			return err
		}
	}
	envelope.SortSealed(s.Fields)
	d.Fields, d.Frames = s.Fields, s.Frames
	return nil
}

// requestMAC binds an idempotency key to what was asked.
func (b *Matters) requestMAC(parts ...any) []byte {
	body, err := json.Marshal(parts)
	if err != nil {
		panic(fmt.Sprintf("service: request of unencodable type: %v", err)) // inputs come from JSON
	}
	return seal.MAC(b.Keys.Requests, body)
}

// Submit has the writer decide the draft and returns the record after it.
func (b *Matters) Submit(ctx context.Context, d *Draft) (*domain.Record, error) {
	records, err := b.SubmitAll(ctx, []*Draft{d})
	if err != nil {
		return nil, err
	}
	return records[0], nil
}

// SubmitAll has the writer decide drafts as one atomic request and raises
// the alarms that their kinds ask for, or ends those whose cause is gone.
func (b *Matters) SubmitAll(ctx context.Context, drafts []*Draft) ([]*domain.Record, error) {
	if err := b.Storage.Space.Take(0); err != nil {
		return nil, err
	}
	key := ledger.RequestKey(drafts[0].Caller)
	if err := b.notAnswered(key); err != nil {
		return nil, err
	}
	b.underway.add(drafts, 1)
	defer b.underway.add(drafts, -1)
	records := make([]*domain.Record, len(drafts))
	err := b.Do(ctx, func(t *Turn) error {
		done, replayed, err := t.Claim(key, drafts[0].Step.ID, drafts[0].mac)
		if err != nil {
			return err
		}
		if replayed {
			records[0], err = t.Record(done.Record)
			return err
		}
		for i, d := range drafts {
			d.n, d.m = uint16(i+1), uint16(len(drafts))
			if err = t.precede(d); err != nil {
				return err
			}
			if records[i], err = t.Decide(d, key); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	ctx = ledger.Unchecked(ctx) // The steps are written, and a repeated run would not raise their alarms.
	for i, r := range records {
		if r == nil {
			continue // the request was answered before
		}
		if r, err = b.Protect(r); err != nil {
			return nil, err
		}
		records[i] = r
		if err := b.callForHandler(drafts[i].Def, r); err != nil {
			return nil, err
		}
		if err := errors.Join(b.watch(ctx, drafts[i].Def, r), b.takeAlarms(ctx, drafts[i].Caller, drafts[i].Def, r)); err != nil {
			return nil, err
		}
	}
	return records, nil
}

// Precede has other steps on the same record written before a draft. All are refused if the record has changed since r.
func Precede(d *Draft, r *domain.Record, before ...*Draft) {
	if d.seen == nil {
		d.seen = &r.LastA
	}
	for _, step := range before {
		step.first, d.first = d.first, step
	}
}

// precede takes the step that belongs before a draft, on the version that the
// person saw.
func (t *Turn) precede(d *Draft) error {
	if d.first == nil {
		return nil
	}
	r, err := t.Record(d.Record)
	if err == nil {
		err = t.current(d, r)
	}
	if err == nil {
		err = t.precede(d.first)
	}
	if err == nil {
		_, err = t.Decide(d.first, "")
	}
	d.seen = nil
	return err
}

// Decide builds the operation of a draft and stages it.
func (t *Turn) Decide(d *Draft, key string) (*domain.Record, error) {
	r, err := t.Record(d.Record)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return nil, err
	}
	if err := t.current(d, r); err != nil {
		return nil, err
	}
	actor, ok := t.actor(d, r)
	if !ok {
		return nil, errs.ErrForbidden
	}
	if err := t.guard(d, r); err != nil {
		return nil, err
	}
	class, _ := domain.ClassOf(d.Step.Effect)
	if class == envelope.ClassC && t.Box.InCounty() {
		return nil, errs.ErrNeedsCounty
	}
	op := &envelope.Operation{Record: d.Record, Class: class, Step: d.Step.ID, Definition: d.Ref, Actor: actor,
		Open: map[string]any{}, Sealed: d.Fields}
	maps.Copy(op.Open, d.Values.Open)
	maps.Copy(op.Open, d.Open)
	if d.seen != nil {
		op.LastA = d.seen
	}
	if key != "" {
		op.Request = &envelope.Request{Key: key, MAC: d.mac, N: d.n, M: d.m}
		if d.n > 1 {
			op.Request = nil // one claim per request; the group keeps it whole
		}
	}
	if r != nil && d.Step.Effect == domain.Adopt {
		ledger.QuoteLate(r, op)
	}
	t.keepDeskOnTeam(d, r, op)
	if err := errors.Join(t.nameReaders(d, r, op), t.number(d, r, op)); err != nil {
		return nil, err
	}
	frames := d.Frames
	if r != nil {
		grants, err := t.Grants(op, r)
		if err != nil {
			return nil, err
		}
		frames = append(slices.Clip(frames), grants...)
	}
	after, err := t.Stage(op, frames)
	return after, Explain(err, d, op)
}

// Explain adds to a refusal which conditions a person must meet.
func Explain(err error, d *Draft, op *envelope.Operation) error {
	var refusal *errs.Refusal
	if !errors.As(err, &refusal) {
		return err
	}
	before := refusal.Record
	if before == nil {
		before = &domain.Record{}
	}
	refusal.Failed = domain.Missing(d.Def, d.Step, before, op)
	return refusal
}

// actor picks the grant under which the person may take the step.
func (t *Turn) actor(d *Draft, r *domain.Record) (envelope.Actor, bool) {
	if d.Step.Effect == domain.Create {
		a := t.Policy().Creator(d.Caller, d.Step)
		return a, a.Role != ""
	}
	for _, g := range d.Caller.Grants {
		a := envelope.Actor{User: d.Caller.User, Organisation: g.Organisation, Role: g.Role}
		if r != nil && t.Policy().Granted(a) && t.Policy().MayStep(a, d.Def, d.Step, r) {
			return a, true
		}
	}
	return envelope.Actor{}, false
}

// number gives the number for people when the step calls for one. While
// the clock is unsure nobody can say which year it is: then none is given
// and the record keeps its receipt code.
func (t *Turn) number(d *Draft, r *domain.Record, op *envelope.Operation) error {
	rule := d.Def.Number
	renumberAdopted(r, op)
	now, quality := t.Box.Clock.Now()
	if err := t.NumberDossier(r, op, now); err != nil {
		return err
	}
	if op.Open[domain.InNumber] != nil { // what an import brings has its own
		return t.Follow(d.Def, r, op, now)
	}
	if !rule.Gives(ledger.TakenStep(op)) || r != nil && r.Number != "" {
		return nil
	}
	if given, err := t.numberGivenBefore(r, op); given != "" || err != nil {
		op.Open[domain.InNumber] = given
		return err
	}
	if quality == envelope.TimeUnknown || quality == envelope.TimeSuspect {
		return nil
	}
	number, err := t.NextNumber(d.Def, r, op, now)
	if err != nil {
		return err
	}
	op.Open[domain.InNumber] = number
	return nil
}

// current returns *Changed if the record has a class A step that the person did not see.
// A step that was reissued counts as the one that they saw, and a mere move to newer rules is no change.
func (t *Turn) current(d *Draft, r *domain.Record) error {
	if d.seen == nil || r == nil || *d.seen == r.LastA {
		return nil
	}
	seen := t.Box.NameNow(*d.seen)
	row, err := t.VerdictOf(seen)
	if err != nil {
		return err
	}
	if row.Verdict.Reason == domain.ReasonAgain {
		seen = row.Verdict.With
	}
	if onlyRenewedSince(r, seen) {
		seen = r.LastA
	}
	if seen != r.LastA {
		return &errs.Changed{Record: r, Since: seen}
	}
	d.seen = &seen
	return nil
}

// changesNothing: all that a step would do is to set values that stand already. One that
// asks for words, such as how a decision is carried out, may be taken again.
func changesNothing(step *domain.Step, r *domain.Record) bool {
	return step.Effect == domain.Move && step.Opens == nil && step.Note != "required" && step.Holder == domain.HolderKeep &&
		(step.To == "" || step.To == r.State) && len(step.Start)+len(step.Stop)+len(step.Inputs) == 0 && len(step.Fields) > 0 &&
		!slices.ContainsFunc(step.Fields, func(f domain.StepField) bool { return f.Value == "" || r.Text(f.Key) != f.Value })
}

func Offers(p *policy.Policy, c policy.Caller, def *domain.Definition, step *domain.Step, r *domain.Record) bool {
	if !domain.StepFits(def, step, r) || changesNothing(step, r) || !policy.MayTake(p, c, def, step, r) {
		return false
	}
	if idleAtDesk(p, c, def, step, r) || judgesOwnWork(p, c, def, step, r) || ordersAnothersWork(step, r) {
		return false
	}
	if (step.Effect == domain.CopyTo || step.Effect == domain.AskAssist) && domain.Accuses(def, r) {
		return false // see guardAccused
	}
	if slices.Contains(spreading, step.Effect) && domain.Accuses(def, r) && !domain.Accuses(def, r.Bare()) {
		return false
	}
	if step.ID == records.StepBorrow && (p.Members == nil || !records.InArchive(def, r, p.Members.County)) {
		return false
	}
	if question, _ := p.AskedOf(c, def, r); step.ID == records.StepAdvise && question == nil {
		return false
	}
	return !slices.ContainsFunc(domain.CheckAll(step.Needs, r), func(f domain.Failed) bool { return f.Condition.Message == domain.Text{} })
}
