// Package outbox is what goes to other systems: answers to their tickets, matters for the
// platform above, and word of changes. It waits in one queue for each system, which has
// one row for each matter and no content, so that it cannot overflow. The box posts it,
// writes it into a folder, or it is fetched.
package outbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/app"
	"github.com/fengqiao/fengqiao/node/internal/core/facts"
	"github.com/fengqiao/fengqiao/node/internal/core/jobs"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/marks"
	"github.com/fengqiao/fengqiao/node/internal/core/matter"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/dial"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/internal/lib/tlstrust"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// Outbox of a box.
type Outbox struct {
	app          *app.App
	integrations *integration.Service
	client       *http.Client
	outcomes     *facts.Set // the settled and refused lists
	wake         chan struct{}
	mu           sync.Mutex // over rows that are read and written again
	lines        sync.Map   // *line by system
}

// bucket keeps the outcomes. A restored box derives its queue from them again.
var bucket = localdb.PartlyKept("door_outbox", func(key string) bool {
	_, in, _, isOutcome := parseKey(key)
	return isOutcome || in == reason
})

const (
	factSet  = "outbox"
	every    = 2 * time.Second
	together = 500
)

// state is in which list a matter stands. The settled and refused lists are facts; the others follow from them and stay in local.db.
type state byte

const (
	waiting state = 'w'
	refused state = 'r'
	settled state = 's' // sent, or given up by a person
	cursor  state = 'c' // how far the store's changes were looked through
	filed   state = 'f' // what the last workbook has
	ringing state = 'a' // the alarm over answers that wait
	reason  state = 'y' // the words of a refusal, which may quote the matter and so stay out of the journal
)

// row is a matter in one of the lists.
type row struct {
	Matter  envelope.RecordID `json:"-"`
	Digest  string            `json:"digest,omitempty"` // of what was said
	At      int64             `json:"at"`
	GivenUp bool              `json:"given_up,omitempty"`
	Why     []byte            `json:"why,omitempty"`    // in the words of who refused it, sealed
	Number  string            `json:"number,omitempty"` // item.number of what was sent
	Cause   string            `json:"cause,omitempty"`  // of a waiting row, the operation that the send gate judges it by
}

func (r row) heldBy(h integration.SendHold) bool {
	cause, _ := domain.ParseOpText(r.Cause) // A row of an earlier release has none, and counts as older.
	return h.Holds(cause)
}

// New registers the feature.
func New(a *app.App, reg *app.Registry, integrations *integration.Service) *Outbox {
	b := &Outbox{app: a, integrations: integrations, wake: integrations.Watch()}
	b.client = a.Dial.Client(dial.Webhook, tlstrust.Pasted{}, answerWithin)
	b.outcomes = reg.Facts(factSet, &facts.Legacy{Bucket: bucket, Tenant: b.tenantOfRow, Public: b.withoutReason})
	b.integrations.AddSender(integration.Sender{Held: b.held, Wake: func() { ledger.Signal(b.wake) }})
	reg.Routes(b.routes()...)
	reg.Job(jobs.Job{Name: "outbox.send", Every: every, Wake: b.wake, Run: b.work, Unchecked: true})
	b.joinInbox(reg)
	b.registerInterim(reg)
	b.registerDeadline(reg)
	reg.OnErase(b.forget)
	reg.RecordSection(b.annotate)
	reg.OnDeadlineCheck(b.ringWaiting)
	b.integrations.OtherSystems = reg.Copies(matter.Copy{Outside: b.sentTo})
	return b
}

func sends(s *integration.System) bool { return s.Sends != "" && s.Approved }

func (b *Outbox) work(ctx context.Context) error {
	systems, err := b.integrations.Working(sends)
	for _, s := range systems {
		err = errors.Join(err, b.gather(ctx, s))
		if b.integrations.HandsOut(s) == nil { // Waiting is no failure of the line.
			b.deliver(ctx, s)
		}
	}
	return err
}

func keyOf(s *integration.System, in state, matter ...byte) []byte {
	return slices.Concat(s.ID[:], []byte{byte(in)}, matter)
}

// parseKey splits the key of an outcome. ok is false for any other key.
func parseKey(key string) (system envelope.RecordID, in state, matter envelope.RecordID, ok bool) {
	if len(key) != len(system)+1+len(matter) {
		return system, 0, matter, false
	}
	copy(system[:], key)
	copy(matter[:], key[len(system)+1:])
	in = state(key[len(system)])
	return system, in, matter, in == settled || in == refused
}

func (b *Outbox) tenantOfRow(key string) (string, error) {
	system, _, _, ok := parseKey(key)
	if !ok {
		return "", nil
	}
	r, err := b.integrations.Find(system)
	if r == nil {
		return "", err
	}
	return r.Custodian, nil
}

// keepReason takes the words of a refusal out of a row that enters the journal, and keeps them in local.db.
func (b *Outbox) keepReason(system, matter envelope.RecordID, r row) (row, error) {
	if r.Why == nil {
		return r, nil
	}
	err := b.integrations.Keep(bucket, keyOf(&integration.System{ID: system}, reason, matter[:]...), r, time.Time{})
	r.Why = nil
	return r, err
}

// withoutReason is keepReason for a row that an earlier release stored.
func (b *Outbox) withoutReason(key string, value []byte) ([]byte, error) {
	var r row
	if err := json.Unmarshal(value, &r); err != nil {
		return nil, err
	}
	system, _, matter, _ := parseKey(key)
	r, err := b.keepReason(system, matter, r)
	if err != nil {
		return nil, err
	}
	return json.Marshal(r)
}

// outcome reads a matter's row in the settled or the refused list.
func (b *Outbox) outcome(s *integration.System, in state, matter envelope.RecordID) (r row, found bool, err error) {
	found, err = b.outcomes.Get(s.Tenant, string(keyOf(s, in, matter[:]...)), &r)
	r.Matter = matter
	return r, found, err
}

func (b *Outbox) refusals(s *integration.System) ([]row, error) {
	kept, err := b.outcomes.Scan(s.Tenant, string(keyOf(s, refused)))
	out := make([]row, len(kept))
	for i, k := range kept {
		err = errors.Join(err, json.Unmarshal(k.Value, &out[i]))
		_, _, out[i].Matter, _ = parseKey(k.Key)
	}
	return out, err
}

func (b *Outbox) waitingRows(s *integration.System, most int) ([]row, error) {
	kept, err := b.app.KV.Scan(bucket, keyOf(s, waiting), most)
	out := make([]row, len(kept))
	for i, k := range kept {
		err = errors.Join(err, json.Unmarshal(k.Value, &out[i]))
		copy(out[i].Matter[:], k.Key[len(s.ID)+1:])
	}
	return out, err
}

// move puts matters into one list, and takes them off the others. What was settled is
// remembered while something newer waits. An outcome is recorded even if the caller has gone.
func (b *Outbox) move(ctx context.Context, s *integration.System, to state, rows ...row) error {
	var entries []facts.Entry
	var obsolete [][]byte
	for _, r := range rows {
		r.At = b.integrations.Now().UnixMilli()
		if to == waiting {
			if err := b.integrations.Keep(bucket, keyOf(s, waiting, r.Matter[:]...), r, time.Time{}); err != nil {
				return err
			}
		} else {
			public, err := b.keepReason(s.ID, r.Matter, r)
			if err != nil {
				return err
			}
			entries = append(entries, facts.Entry{Key: string(keyOf(s, to, r.Matter[:]...)), Value: public})
			obsolete = append(obsolete, keyOf(s, waiting, r.Matter[:]...))
		}
		_, wasRefused, err := b.outcome(s, refused, r.Matter)
		if err != nil {
			return err
		}
		if wasRefused && to != refused {
			entries = append(entries, facts.Entry{Key: string(keyOf(s, refused, r.Matter[:]...))})
			obsolete = append(obsolete, keyOf(s, reason, r.Matter[:]...))
		}
	}
	if err := b.outcomes.PutAll(context.WithoutCancel(ctx), s.Tenant, entries); err != nil || len(obsolete) == 0 {
		return err
	}
	return b.app.KV.DeleteAll(bucket, obsolete)
}

// forget removes what local.db has of an erased matter. A refusal in the journal holds no words, and queue removes it.
func (b *Outbox) forget(id envelope.RecordID) error {
	all, err := b.integrations.Systems()
	for _, s := range all {
		keys := [][]byte{keyOf(s, waiting, id[:]...), keyOf(s, refused, id[:]...), keyOf(s, reason, id[:]...)}
		err = errors.Join(err, b.app.KV.DeleteAll(bucket, keys))
	}
	return err
}

func (b *Outbox) sealKey() seal.Key { return b.app.Node.DeriveKey("outbox") }

// place is how far the changes of a store were looked through, and for what.
type place struct {
	For string
	N   uint64
}

// gather queues what has changed since the last time, for a second at most.
func (b *Outbox) gather(ctx context.Context, s *integration.System) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	generation, err := b.app.Records.Generation()
	var at place
	if _, failed := b.integrations.Kept(bucket, keyOf(s, cursor), &at); err != nil || failed != nil {
		return errors.Join(err, failed)
	}
	if now := fmt.Sprint(generation, s.Sends, s.Kinds, s.Source); at.For != now {
		at = place{For: now}
	}
	for began := time.Now(); ctx.Err() == nil; {
		if time.Since(began) > time.Second {
			ledger.Signal(b.wake)
			return nil
		}
		changes, err := b.app.Records.Changes(at.N, together)
		if err != nil || len(changes) == 0 {
			return err
		}
		for _, c := range changes {
			if err := b.queue(ctx, s, c.Record); err != nil {
				return err
			}
			at.N = c.N
		}
		if err := b.integrations.Keep(bucket, keyOf(s, cursor), at, time.Time{}); err != nil {
			return err
		}
	}
	return nil
}

// queue lets a matter wait that the system has not had as it is now, and those that it answers.
// If the record is an outcome, which may come from another box or an earlier incarnation, its matter is looked at again.
func (b *Outbox) queue(ctx context.Context, s *integration.System, id envelope.RecordID) error {
	r, err := b.integrations.Find(id)
	if err != nil || r == nil {
		return err
	}
	ids, err := b.reader().Dependents(r)
	if err != nil {
		return err
	}
	ids = append(append(ids, id), records.Tied(r, marks.Twin)...)
	switch {
	case r.IsFact():
		fact := r.Fact()
		system, _, matter, ok := parseKey(fact.Key)
		if !ok || fact.Set != factSet || system != s.ID {
			return nil
		}
		ids = []envelope.RecordID{matter}
	case r.Erased:
		if _, wasRefused, err := b.outcome(s, refused, id); err != nil || !wasRefused {
			return err
		}
		return b.outcomes.Delete(ctx, s.Tenant, string(keyOf(s, refused, id[:]...)))
	case r.ChangedAt < s.Since:
		return nil
	}
	for _, id := range ids {
		it, err := b.itemOf(s, id)
		if err == nil && it != nil {
			err = b.queueItem(ctx, s, it)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// due reports whether the system has neither taken nor refused an item, and no twin holds it back.
func (b *Outbox) due(s *integration.System, it *item) (bool, error) {
	if len(it.twins.Undecided) > 0 {
		return false, nil
	}
	sent, wasSent, err := b.outcome(s, settled, it.matter)
	if err != nil || wasSent && (sent.Digest == it.digest || sendsOnce(s) && !it.follows && !it.renumberedSince(sent)) {
		return false, err
	}
	turnedDown, wasRefused, err := b.outcome(s, refused, it.matter)
	return err == nil && !(wasRefused && turnedDown.Digest == it.digest), err
}

func (b *Outbox) queueItem(ctx context.Context, s *integration.System, it *item) error {
	due, err := b.due(s, it)
	key := keyOf(s, waiting, it.matter[:]...)
	var was row
	waits, failed := b.integrations.Kept(bucket, key, &was)
	cause := domain.OpText(it.cause)
	switch err = errors.Join(err, failed); {
	case err != nil:
		return err
	case due && !waits:
		return b.move(ctx, s, waiting, row{Matter: it.matter, Cause: cause})
	case due && was.Cause != cause:
		was.Cause = cause
		return b.integrations.Keep(bucket, key, was, time.Time{})
	case !due && waits:
		return b.app.KV.Delete(bucket, key)
	}
	return nil
}

// next are items that wait, as they are now, without those that the send gate holds. What is not to go out any more is dropped.
func (b *Outbox) next(s *integration.System, most int) (out []*item, err error) {
	if err := b.integrations.HandsOut(s); err != nil {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	hold, err := b.integrations.SendHold(s.Tenant)
	if err != nil {
		return nil, err
	}
	limit := most
	if hold.Active() {
		limit = math.MaxInt
	}
	rows, err := b.waitingRows(s, limit)
	rows = slices.DeleteFunc(rows, func(r row) bool { return r.heldBy(hold) })
	for _, r := range rows[:min(len(rows), most)] {
		var it *item
		var due bool
		failed := b.app.Node.Guard("outbox.deliver", func() (err error) {
			if it, err = b.itemOf(s, r.Matter); it != nil {
				due, err = b.due(s, it)
			}
			return err
		})
		if errors.As(failed, new(*jobs.Panic)) {
			continue // The matter keeps waiting, and those behind it go out.
		}
		if due {
			out = append(out, it)
		} else if failed == nil {
			failed = b.app.KV.Delete(bucket, keyOf(s, waiting, r.Matter[:]...))
		}
		err = errors.Join(err, failed)
	}
	return out, err
}

// result is the row that records what a system made of an item: it has it, or says why not.
func (b *Outbox) result(matter envelope.RecordID, digest, number, why string) row {
	r := row{Matter: matter, Digest: digest, Number: number}
	if why != "" {
		r.Why = seal.Seal(b.sealKey(), []byte(integration.Plain(why, 300)), matter[:])
	}
	return r
}

// done records results. What changed while it was on its way waits again.
func (b *Outbox) done(ctx context.Context, s *integration.System, results ...row) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	lists := map[state][]row{}
	for _, r := range results {
		to := settled
		if r.Why != nil {
			to = refused
		}
		lists[to] = append(lists[to], r)
	}
	for to, rows := range lists {
		if err := b.move(ctx, s, to, rows...); err != nil {
			return err
		}
	}
	for _, r := range results {
		it, err := b.itemOf(s, r.Matter)
		if err == nil && it != nil {
			err = b.queueItem(ctx, s, it)
		}
		if err != nil {
			return err
		}
	}
	if rings, err := b.integrations.Kept(bucket, keyOf(s, ringing), new(envelope.RecordID)); err != nil || !rings {
		return err
	}
	return b.ringFor(ctx, s, b.integrations.Now().UnixMilli()) // The alarm ends with the delivery, not at the next check.
}
