package matter

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/danger"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// restOver is the shortest time that the catalogue gives anybody to act on
// an emergency of the kind: as a rule, to accept it.
func restOver(def *domain.Definition, profiles map[string]clock.Profile) time.Duration {
	least := time.Duration(0)
	for _, c := range def.Clocks {
		rule, ok := profiles[c.Profile].Rule(records.UrgencyEmergency)
		if limit := time.Duration(rule.Limit.N) * time.Minute; ok && rule.Limit.Unit == clock.Minutes && (least == 0 || limit < least) {
			least = limit
		}
	}
	if least == 0 {
		return AlarmRest
	}
	return least
}

// crewLevel is how loud a clock is that ran out: a unit that was sent to an
// emergency and says nothing is one itself.
func crewLevel(r *domain.Record) int64 {
	if records.IsEmergency(r) && r.Holder != r.Custodian {
		return 1
	}
	return 2
}

// rungOver reports whether an emergency that nobody has taken up rings already, and
// will again: another alarm over it would only say the same.
func (b *Matters) rungOver(def *domain.Definition, r *domain.Record) bool {
	return slices.ContainsFunc(raisedBy(def, r), func(a Alarm) bool {
		if a.Reason != reasonEmergency {
			return false
		}
		ring, err := b.Ledger.Record(a.ID())
		if err != nil || ring.State == "cleared" {
			return false
		}
		cause, err := emergencyCause(OpenAlarm{Alarm: ring, Matter: r, Def: def})
		return err == nil && (cause == CauseWaits || cause == CauseUnattended)
	})
}

// Alarm is what the box wants people to know at once.
type Alarm struct {
	Reason  string // code of the table alarm_reason
	Text    string // follows the title of a reason that people cannot choose; it must hold no personal data
	Level   int64  // 1 highest … 4
	Record  envelope.RecordID
	Clock   string // that ran out; each of a matter's clocks rings
	Round   int64
	Target  string // organisation whose turn it is
	Village string // where it is, if that may differ from the matter's village
	For     string // custodian with whom it rings; "" for the box's own organisation
}

// ID makes an alarm of the same reason, record, clock and round fold to
// nothing when it is raised twice.
func (a Alarm) ID() envelope.RecordID {
	name := fmt.Appendf(nil, "fengqiao/alarm/1\x00%s\x00%s\x00%d", a.Reason, a.Record, a.Round)
	if a.Clock != "" {
		name = fmt.Appendf(name, "\x00%s", a.Clock)
	}
	sum := sha256.Sum256(name)
	return envelope.RecordID(sum[:16])
}

// Open returns the open inputs of the step that raises the alarm.
func (a Alarm) Open() map[string]any {
	_, inputs := marks.StoredReason(a.Reason)
	return inputs
}

// Input returns the fields of the step that raises the alarm.
func (a Alarm) Input() Input {
	code, _ := marks.StoredReason(a.Reason)
	in := Input{Fields: map[string]any{"reason": code, "level": a.Level}}
	if a.Text != "" {
		in.Fields["text"] = a.Text
	}
	if !a.Record.IsZero() {
		in.Fields["source"] = a.Record.String()
	}
	if a.Target != "" {
		in.Fields["target"] = a.Target
	}
	if a.Village != "" {
		in.Fields[domain.FieldVillage] = a.Village
	}
	return in
}

// RaiseAlarm writes the alarm; one that already stands is left alone. With whom it
// rings has a seat, and the box that has it rings.
func (b *Matters) RaiseAlarm(ctx context.Context, a Alarm) error {
	with := cmp.Or(a.For, b.Ledger.Organisation())
	if !b.Ledger.HoldsSeat(with) {
		return nil
	}
	if rings, err := b.rings(a); err != nil || !rings {
		return err
	}
	open := a.Open()
	atRisk, unread := b.lifeAtRisk(a) // It rings even if its words cannot be read.
	if atRisk {
		open = map[string]any{domain.InReason: records.LifeAtRisk}
	}
	_, err := b.CreateWith(ctx, b.Ledger.SystemCaller(with), a.ID(), records.KindAlarm, "", a.Input(), open)
	b.Ledger.FlushSoon() // streams hear of it when the store has it
	return cmp.Or(unlessStands(err), unread)
}

// lifeAtRisk reports whether an alarm is that of an emergency with words of danger. Such an emergency has no alarm for its cry.
func (b *Matters) lifeAtRisk(a Alarm) (bool, error) {
	if a.Reason != reasonEmergency || a.Record.IsZero() {
		return false, nil
	}
	r, err := b.Ledger.Record(a.Record)
	if err != nil || r.Text("source") == records.SourceSensor { // A warning's advice speaks of dangers in general.
		return false, err
	}
	words, err := b.Lookup.PlainValues(r, domain.FieldTitle, "content")
	return danger.In(records.Text(words[domain.FieldTitle]), records.Text(words["content"])), err
}

// hushes reports whether a matter has no alarm of a level. An alarm is for the whole desk, so an accusation, held or decided,
// has none but those of a cry for help or an emergency. It comes into the inbox of those whom it names.
func hushes(def *domain.Definition, r *domain.Record, level int64) bool {
	return domain.Accuses(def, r) && level != 1 && !records.IsEmergency(r)
}

// rings reports whether an alarm is raised. An emergency that accuses somebody here, or may, rings only if it is held for the desk,
// came from outside or only inherits the accusation.
func (b *Matters) rings(a Alarm) (bool, error) {
	r, err := b.Ledger.Record(a.Record)
	if errors.Is(err, errs.ErrNotFound) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	def, known := b.Ledger.Policy.Load().Definition(r.Definition)
	if known && hushes(def, r, a.Level) {
		return false, nil
	}
	if !known || !domain.Accuses(def, r) || status.Held(def, r) ||
		a.Level == 1 && (records.FromOutside(r) || !domain.Accuses(def, r.Bare())) {
		return true, nil
	}
	of, err := b.Lookup.AccusedOf(r)
	return len(of) > 0 && !of.Somebody(), err
}

func unlessStands(err error) error {
	var refusal *errs.Refusal
	if errors.As(err, &refusal) && refusal.Verdict.Reason == domain.ReasonExists {
		return nil
	}
	return err
}

// telling has the writer do something and raise the alarm that tells of it:
// both stand, or neither does.
func (b *Matters) telling(ctx context.Context, a Alarm, do func(*Turn) error) error {
	d, err := b.DraftCreate(b.Ledger.SystemCaller(cmp.Or(a.For, b.Ledger.Organisation())), a.ID(), records.KindAlarm, "", a.Input())
	if err != nil {
		return err
	}
	d.Open = a.Open()
	rings, err := b.rings(a)
	if err != nil {
		return err
	}
	err = b.Transact(ctx, func(t *Turn) error {
		staged := len(t.Own.Ops)
		if err := do(t); err != nil || len(t.Own.Ops) == staged || !rings {
			return err
		}
		_, err := t.StageDraft(d, "")
		return unlessStands(err)
	})
	b.Ledger.FlushSoon()
	return err
}

// AcknowledgeAlarms takes on what a person saw raised at a time, emergencies left
// out: in a flood nobody can take on one after the other, and no shift ends
// over an alarm that nobody has.
func (b *Matters) AcknowledgeAlarms(ctx context.Context, c policy.Caller, until int64) error {
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	c.Key = "" // of the request, which has many steps
	var drafts []*Draft
	p := b.Ledger.Policy.Load()
	tenants := p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation())
	for r, err := range b.Lookup.Alarms(tenants, "raised", 2, 3, LowestLevel) { // A relief is the leader's to take note of.
		if err != nil {
			return err
		}
		if def, known := p.Definition(r.Definition); r.CreatedAt > until || known && p.Recused(c, def, r) {
			continue
		}
		d, err := b.DraftStep(c, r.ID, "acknowledge", "", Input{})
		if err != nil {
			return err
		}
		drafts = append(drafts, d)
	}
	for some := range slices.Chunk(drafts, alarmsTogether) {
		failed := make([]error, len(some))
		var all sync.WaitGroup // the writer takes those that wait as one group
		for i, d := range some {
			all.Go(func() {
				var refusal *errs.Refusal // somebody else has it
				if _, err := b.SubmitOne(ctx, d); !errors.As(err, &refusal) {
					failed[i] = err
				}
			})
		}
		all.Wait()
		if err := errors.Join(failed...); err != nil {
			return err
		}
	}
	return nil
}

const (
	LowestLevel    = 4
	alarmsTogether = 200
)

// IssueDueCards issues the cards and alarms that have become due, as the box does of
// itself every few seconds. None is issued while the clock is unsure.
func (b *Matters) IssueDueCards(ctx context.Context) error {
	return errors.Join(b.Ledger.Added.Jobs.RunNow(ctx, erasuresJob), b.Ledger.Added.Jobs.RunNow(ctx, deadlinesJob))
}

// CheckDeadlinesSoon has the next round of cards and alarms begin now, and does not wait for it.
func (b *Matters) CheckDeadlinesSoon() {
	select {
	case b.overdue <- struct{}{}:
	default:
	}
}

func (b *Matters) checkDeadlines(ctx context.Context) error {
	now, quality := b.Ledger.Clock.Now()
	if quality != envelope.TimeSet && quality != envelope.TimeSynced || b.Ledger.Organisation() == "" {
		return nil
	}
	if err := b.Ledger.Refresh(); err != nil {
		return err
	}
	p := b.Ledger.Policy.Load()
	var failed error // one record that fails keeps no other from its card
	for _, custodian := range p.SeatsOf(b.Ledger.ID.Origin(), b.Ledger.Organisation()) {
		failed = errors.Join(failed, b.followAlarms(ctx, custodian), b.runDue(ctx, custodian, now))
		for _, def := range p.Kinds() {
			failed = errors.Join(failed, b.superviseKind(ctx, p, custodian, def, now))
		}
	}
	return failed
}

func (b *Matters) superviseKind(ctx context.Context, p *policy.Policy, custodian string, def *domain.Definition, now int64) error {
	if len(def.Clocks) == 0 {
		return nil
	}
	prefix := records.KeyOf("z", custodian, def.ID)
	var after []byte
	var failed error
	for {
		hits, err := b.Ledger.Store.Scan(prefix, after, false, 500)
		if err != nil {
			return errors.Join(failed, err)
		}
		for _, h := range hits {
			if ledger.DueOfKey(h.Key) > now {
				return failed // sorted by threshold: the rest is not due either
			}
			failed = errors.Join(failed, b.superviseRecord(ctx, p, def, h.ID, now))
		}
		if len(hits) < 500 {
			return failed
		}
		after = hits[len(hits)-1].Key
	}
}

// superviseRecord issues what is due; the card itself moves the record to
// its next threshold.
func (b *Matters) superviseRecord(ctx context.Context, p *policy.Policy, def *domain.Definition, id envelope.RecordID, now int64) error {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return err
	}
	deadlines, err := b.Ledger.Deadlines(p, def, r)
	if err != nil {
		return err
	}
	for _, dl := range deadlines {
		if err := errors.Join(b.card(ctx, def, r, dl, now), b.lapse(ctx, def, r, dl, now)); err != nil {
			return err
		}
	}
	return nil
}

// lapse takes the step that a clock ends in. It is left to people if the step lacks a value, an offer is open,
// or somebody has called again about the result.
func (b *Matters) lapse(ctx context.Context, def *domain.Definition, r *domain.Record, dl policy.Deadline, now int64) error {
	c, ok := def.Clock(dl.Clock)
	if !ok || c.Then == "" || !dl.IsRunning() || now < dl.Due {
		return nil
	}
	step, ok := def.Step(c.Then)
	if !ok || !domain.StepFits(def, step, r) || records.CalledAfterCheck(r) {
		return nil
	}
	_, err := b.StepWith(ctx, b.Ledger.SystemCaller(r.Custodian), r.ID, c.Then, "", Input{}, nil)
	var refusal *errs.Refusal
	waits := errors.As(err, &refusal) && (refusal.Verdict.Code == envelope.Invalid || refusal.Verdict.Reason == domain.ReasonOfferOpen)
	if waits || errors.As(err, new(*errs.InputError)) {
		return nil
	}
	return err
}

func (b *Matters) card(ctx context.Context, def *domain.Definition, r *domain.Record, dl policy.Deadline, now int64) error {
	colour := dl.Colour(now)
	c, ok := def.Clock(dl.Clock)
	step, issues := records.StepOf(def, domain.IssueCard)
	if colour == "" || !ok || !c.Cards || !issues || records.HasCard(r, dl.Clock, dl.Round, colour) ||
		dl.Clock == "accept" && records.Responded(r) { // a leader may start a response but not accept its event
		return nil
	}
	open := map[string]any{domain.InClock: dl.Clock, domain.InRound: dl.Round, domain.InColour: colour}
	due := fellDue(r, dl, colour)
	if unit, _ := r.TurnAt(due, r.Custodian); unit != status.Turn(r) {
		open[domain.InStart] = due
	}
	if _, err := b.StepWith(ctx, b.Ledger.SystemCaller(r.Custodian), r.ID, step, "", Input{}, open); err != nil {
		return err
	}
	if colour != records.Red || b.rungOver(def, r) || overdueAtArrival(r, dl.Red) {
		return nil
	}
	_, alarm := redAlarms(r, dl.Clock, dl.Round)
	return b.RaiseAlarm(ctx, alarm)
}

// fellDue returns the last instant before a card was due. A deadline that was changed is not due before that change.
func fellDue(r *domain.Record, dl policy.Deadline, colour string) int64 {
	at := dl.Yellow
	if colour == records.Red {
		at = dl.Red
	}
	for _, e := range r.Clocks {
		if e.Clock == dl.Clock && e.Kind == domain.ClockChange {
			at = max(at, e.At)
		}
	}
	return at - 1
}

// watch raises the alarms that a kind's definition asks for after a step, and that
// of a matter which became an emergency by it.
func (b *Matters) watch(ctx context.Context, def *domain.Definition, r *domain.Record) error {
	if len(r.Steps) == 0 { // an account that another box alone wrote about
		return nil
	}
	last := r.Steps[len(r.Steps)-1]
	if records.IsEmergency(r) && grewGrave(def, last) && !lookup.Corrects(&last) { // Only a closed matter is corrected.
		if err := b.RaiseAlarm(ctx, graveAlarm(r, last)); err != nil {
			return err
		}
	}
	for _, rule := range def.Alarms {
		if _, ok := domain.Check([]domain.Condition{rule.When}, r); !ok || last.Step != rule.Step {
			continue
		}
		if err := b.RaiseAlarm(ctx, Alarm{Reason: rule.Reason, Level: rule.Level, Record: r.ID, Round: ruleRound(last),
			Target: r.Holder, For: r.Custodian}); err != nil {
			return err
		}
	}
	return b.watchCrowd(ctx, def, r, last)
}

// superviseEvery is how often thresholds are looked at; cards are dated by
// the operation, so a minute late is no wrong card.
const superviseEvery = 20 * time.Second
