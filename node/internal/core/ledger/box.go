package ledger

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/metrics"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/complaint"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/localdb"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/core/timesource"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// Options configure a box.
type Options struct {
	Dir      string
	Journals Journals // where the box keeps what it says
	// Mirror is an empty directory on a second disk that takes the journal
	// too, from now on; the box remembers it. Named again it is compared
	// from the first operation on. MirrorOff: go on with one disk.
	Mirror string
	Clock  timesource.Clock // nil: the system's
	Log    *slog.Logger
	// Fatal is called once when the box must stop because a write or sync
	// failed: nothing unsure is ever answered. nil ends the process.
	Fatal func(error)
	// Progress hears of long work at the start: how many operations of the
	// journal were read for the store. Their number is not known before.
	Progress func(stage string, done, total int64)
	Version  string

	Marks *diskspace.Marks   // tests: of a small disk
	Kinds *catalog.Catalogue // tests: of another release
	Stall time.Duration      // tests: instead of stallLimit
	Still bool               // Check: nothing of the box's own is written
	// Offline: opened for one command. It dials nobody, and takes nothing in.
	Offline bool
	// ManualJobs is for tests: background jobs run only when the test asks for them, and by Clock.
	ManualJobs bool
	// Part is asked for instead of maxStageOps and maxCommitOps, and carrying
	// is called before each of the carrier's transactions: tests.
	Part     int
	Carrying func()
	// Erasing is asked before each stage of an erasure; tests stop it there.
	Erasing func(stage string) error
}

// Init makes a new box in dir.
func Init(dir string) error {
	if err := disk.MkdirAll(dir); err != nil {
		return err
	}
	_, err := identity.Create(filepath.Join(dir, "identity"))
	return err
}

// Ample is what memory may lie about unused in a quiet box, in bytes.
const Ample = 64 << 20

// ReleaseMemory returns memory that work has left over while nobody writes: once
// after each stretch of writing, and when much was left by anything else, as
// a merge of the search index or many sign-ins. The runtime alone takes many
// minutes.
func (b *Ledger) ReleaseMemory(free func()) func(context.Context) error {
	seen, given := uint64(0), false
	return func(context.Context) error {
		last := b.Flow.Overlay.Answered()
		lag, _ := b.Flow.Overlay.Lag()
		if last == seen && lag == 0 && (!given || Slack() > Ample) {
			free()
			given = true
		}
		if last != seen {
			seen, given = last, false
		}
		return nil
	}
}

// Slack is memory that the runtime holds for no live object, in bytes.
func Slack() uint64 {
	s := []metrics.Sample{
		{Name: "/memory/classes/heap/free:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"},
		{Name: "/gc/heap/live:bytes"},
	}
	metrics.Read(s)
	free, objects, live := s[0].Value.Uint64(), s[1].Value.Uint64(), s[2].Value.Uint64()
	return free + objects - min(live, objects)
}

// Load opens the journal and the store, and replays the operations that the store does not have yet.
func (b *Ledger) Load() (err error) {
	b.Storage.Space = diskspace.Watch{Dir: b.Opts.Dir, Marks: diskspace.UsualMarks}
	if b.Opts.Marks != nil {
		b.Storage.Space.Marks = *b.Opts.Marks
	}
	if b.ID, err = identity.Load(filepath.Join(b.Opts.Dir, "identity")); err != nil {
		return err
	}
	b.Keys.Requests = seal.Derive(b.ID.BoxKey(), "request")
	b.Clock = timesource.NewTimekeeper(b.Opts.Clock, b.ID.Extra)
	b.Clock.Dialer = b.Dialer()
	if b.Kinds.Embedded = b.Opts.Kinds; b.Kinds.Embedded == nil {
		if b.Kinds.Embedded, err = catalog.Embedded(); err != nil {
			return err
		}
	}
	if b.Kinds.Profiles, err = b.Kinds.Embedded.Profiles(); err != nil {
		return err
	}
	if b.Store, err = store.Open(filepath.Join(b.Opts.Dir, "store.db"), store.Options{}); err != nil {
		return err
	}
	if err := b.Storage.Space.Spend(); err != nil { // behind the store's lock
		return err
	}
	if !b.Opts.Still {
		if err := b.ID.Tidy(); err != nil { // The box works all the same, and the next start tries again.
			b.Log.Error("a move of the storage key is not finished", "err", err)
		}
	}
	if b.Local, err = store.OpenLocal(filepath.Join(b.Opts.Dir, "local.db")); err != nil {
		return err
	}
	b.Local.Ceiling = func() func() { return b.StallTimer("local").Stop }
	b.ID.Ceiling = func() func() { return b.StallTimer("identity").Stop }
	b.Local.OnFailure(b.fatal)
	b.KV = localdb.New(b.Local)
	b.connectJobs()
	if b.Storage.Audit, err = audit.Open(filepath.Join(b.Opts.Dir, "audit")); err != nil {
		return err
	}
	b.Storage.Audit.OnFailure(b.fatal) // Without its audit nobody can sign in, and only a start opens it again.
	b.Flow.Overlay = NewOverlay(0)
	if err := errors.Join(b.loadAttendance(), b.loadPolicies(), b.loadUndecided()); err != nil {
		return err
	}
	if err := b.loadAwaited(); err != nil {
		return err
	}
	for _, load := range b.Added.Loads {
		if err := load(); err != nil {
			return err
		}
	}
	if err := b.chooseMirror(); err != nil {
		return err
	}
	if err := b.replay(); err != nil {
		return MirrorSentence(err, b.Storage.Mirror)
	}
	return b.keepMirror()
}

// loadPolicies reads the policy of what the box sees, and in a county that of
// what was agreed on.
func (b *Ledger) loadPolicies() error {
	view := policy.NewPolicy(b.policyBase())
	place, _, err := b.Store.Place()
	if err != nil {
		return err
	}
	position, err := b.Store.Position()
	if err != nil {
		return err
	}
	members, err := b.membership()
	if err != nil {
		return err
	}
	view.Members = members.SeenBy(b.ID.Origin())
	b.County.Place.Store(&place)
	b.County.Base = nil
	if b.County.Held, err = b.loadWaiting(); err != nil {
		return err
	}
	if b.County.Reissued, err = b.loadReissued(); err != nil {
		return err
	}
	if b.InCounty() {
		b.County.Base = policy.NewPolicy(view.Box)
		b.County.Base.Members = members
	}
	if err := b.eachPolicyRecord(func(r *domain.Record) error { return b.absorbStored(view, r) }); err != nil {
		return err
	}
	if err := b.loadDirectors(view); err != nil {
		return err
	}
	view.Version = position.Seq
	b.Policy.Store(view)
	return nil
}

// loadDirectors reads the fact of each tenant that says who directs its centre.
func (b *Ledger) loadDirectors(view *policy.Policy) error {
	for code := range view.ByCode {
		if view.TenantOf(code) != code {
			continue
		}
		r, err := b.StoredRecord(policy.DirectorFact(code))
		if err == nil {
			err = view.Absorb(r, 0)
		}
		if err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return nil
}

// policyBase is what stays the same while the box lives alone, or federated.
func (b *Ledger) policyBase() *policy.PolicyBase {
	base := &policy.PolicyBase{Embedded: b.Kinds.Embedded, Origin: b.ID.Origin(), Level: b.Level,
		Attended: b.attended, Reporters: b.Added.Reporters}
	if b.InCounty() {
		base.Tenant, base.Guests = b.ID.Organisation(), append(b.ID.Guests(), b.ID.Former()...)
	}
	return base
}

func (b *Ledger) membership() (*policy.Membership, error) {
	raw, err := b.Store.Membership()
	if err != nil || len(raw) == 0 {
		return nil, err
	}
	m := new(policy.Membership)
	return m, envelope.Unmarshal(raw, m)
}

// eachPolicyRecord visits the stored records that carry policy, jobs before
// the rows that they brought.
func (b *Ledger) eachPolicyRecord(visit func(*domain.Record) error) error {
	for _, kind := range records.PolicyKinds {
		for h, err := range b.Store.Walk(records.KeyOf("k", kind), nil, false) {
			if err != nil {
				return err
			}
			r, err := b.StoredRecord(h.ID)
			if err != nil {
				return err
			}
			if err := visit(r); err != nil {
				return fmt.Errorf("service: policy record %s: %w", r.ID, err)
			}
		}
	}
	return nil
}

// absorbBase takes what the county agreed on about a record.
func (b *Ledger) absorbBase(r *domain.Record) error {
	if b.County.Base == nil {
		return nil
	}
	t := &Turn{Box: b, group: newGroup(), Own: newGroup()}
	base, _, err := t.BaseOf(r.ID, r)
	if err != nil || base == nil {
		return err
	}
	return b.County.Base.Absorb(base, 0)
}

// absorbStored also takes the rows of a job whose lists do not name them
// yet.
func (b *Ledger) absorbStored(p *policy.Policy, r *domain.Record) error {
	if err := b.absorbBase(r); err != nil {
		return err
	}
	if err := p.Absorb(r, 0); err != nil || r.Definition.ID != records.KindImport || records.Settled(r) {
		return err
	}
	rows, err := b.Store.Index(records.KeyOf("i", r.ID.String()))
	if err != nil {
		return err
	}
	for _, h := range rows {
		row, err := b.StoredRecord(h.ID)
		if err == nil && isPolicyKind(row.Definition.ID) {
			err = errors.Join(b.absorbBase(row), p.Absorb(row, 0))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// replay opens the journal and folds and stages every group that the store
// lacks, so that reads have all of it; what is more than memory should hold
// is carried in.
func (b *Ledger) replay() error {
	position, err := b.Store.Position()
	if err != nil {
		return err
	}
	head := envelope.Head{Origin: b.ID.Origin(), Incarnation: max(position.Incarnation, 1), Seq: position.Seq, Hash: position.Head}
	b.Flow.Overlay = NewOverlay(head.Seq)
	b.Writer = &Writer{
		box:      b,
		commands: make(chan *command, 1024),
		between:  make(chan func(*Writer)),
		stopped:  make(chan struct{}),
		Head:     head,
	}
	parts := make(chan struct{})
	staged := make(chan error, 1)
	go func() { staged <- b.stageReplayed(parts, head.Incarnation < b.ID.Incarnation()) }()
	err = b.refoldAll(position, parts)
	close(parts)
	if err := errors.Join(err, <-staged); err != nil {
		return err
	}
	if b.Writer.Head.Incarnation < b.ID.Incarnation() { // reborn: a chain of its own begins
		if err := b.carryBeyond(0, 0); err != nil {
			return fmt.Errorf("a restored box needs room to start: %w", err)
		}
		b.Writer.Head = envelope.Head{Origin: b.ID.Origin(), Incarnation: b.ID.Incarnation()}
		b.Flow.Overlay = NewOverlay(0)
	}
	return nil
}

// refoldAll opens the journal and folds its groups; it tells of every part,
// so that one is folded while the last one is staged.
func (b *Ledger) refoldAll(from envelope.Position, parts chan<- struct{}) (err error) {
	ops, read := uint64(0), int64(0)
	b.Storage.Journal, err = b.Opts.Journals.Open(b.journalOptions(from), func(jg envelope.Replayed) error {
		g, err := b.refold(jg)
		if err != nil {
			return err
		}
		b.Flow.Overlay.add(g)
		b.noteReplayedNames(g)
		b.Clock.NotBefore(g.Ops[len(g.Ops)-1].op.At)
		if read += int64(len(g.Ops)); b.Opts.Progress != nil {
			b.Opts.Progress("replay", read, 0)
		}
		if ops += g.weight(); ops >= b.Flow.Carrier.staged {
			parts <- struct{}{}
			ops = 0
		}
		return nil
	})
	return err
}

func (b *Ledger) journalOptions(from envelope.Position) JournalOptions {
	return JournalOptions{JournalFiles: b.JournalFiles(), Incarnation: b.ID.Incarnation(), Sign: b.ID.Sign, From: from,
		Whole: b.Opts.Mirror != "", Mended: b.noteMended}
}

// stageReplayed stages parts until there are no more; after a failure it
// only takes them, so that the reader ends. A long replay, as that of a restored
// box, holds back no more than one transaction: keeping memory full to the end
// would double its time in collections.
func (b *Ledger) stageReplayed(parts <-chan struct{}, long bool) (err error) {
	relieve := func() error {
		ops, size := b.Flow.Carrier.waiting()
		if long = long || ops > maxStartOps || size > maxStartBytes; !long {
			return nil
		}
		return b.carryBeyond(maxCommitOps, maxStartBytes)
	}
	for range parts {
		if err == nil {
			err = b.stagePart(relieve)
		}
	}
	if err == nil {
		err = b.stagePart(relieve)
	}
	return err
}

// carryBeyond carries in what is staged beyond so many operations, or bytes
// of them.
func (b *Ledger) carryBeyond(ops uint64, bytes int) error {
	for {
		o, n := b.Flow.Carrier.waiting()
		if o <= ops && n <= bytes {
			return nil
		}
		if err := b.commit(b.Flow.Carrier.next()); err != nil {
			return diskspace.AsFull(err)
		}
	}
}

// refold decides the operations of a replayed group again, exactly as the
// writer did.
func (b *Ledger) refold(jg envelope.Replayed) (*Group, error) {
	g := newGroup()
	t := &Turn{Box: b, group: g, head: b.Writer.Head, Own: newGroup()}
	for _, raw := range jg.Ops {
		op, err := envelope.Decode(raw)
		if err != nil {
			return nil, err
		}
		if !Follows(t.head, op) {
			return nil, fmt.Errorf("service: operation %s does not follow %d", op.ID(), t.head.Seq)
		}
		if err := t.refold(op, raw); err != nil {
			return nil, err
		}
	}
	for _, raw := range jg.KeyFrames {
		f, err := envelope.DecodeKeyFrame(raw)
		if err != nil {
			return nil, err
		}
		t.Own.frames = append(t.Own.frames, b.mine([]*envelope.KeyFrame{f})...)
	}
	b.Writer.Head = t.head
	t.Own.at = jg.At
	if t.Own.policy != nil {
		b.Policy.Store(t.Own.policy)
	}
	return t.Own, nil
}

// Follows checks the chain: the next operation of the incarnation, or the
// first of a later one, which names the head that it continues.
func Follows(head envelope.Head, op *envelope.Operation) bool {
	if op.Incarnation == head.Incarnation {
		return op.Seq == head.Seq+1 && op.Prev == head.Hash
	}
	c := op.Continues
	return op.Incarnation > head.Incarnation && op.Seq == 1 && c != nil && (c.Seq == 0 || c.Incarnation == head.Incarnation) &&
		c.Seq == head.Seq &&
		c.Head == head.Hash
}

// refold folds one operation that is already in the journal.
func (t *Turn) refold(op *envelope.Operation, raw []byte) error {
	t.Box.noteAwaited(t.Policy(), op)
	if op.Again != nil {
		return t.reissueOne(op, raw)
	}
	before, err := t.Record(op.Record)
	if err != nil && !errors.Is(err, errs.ErrNotFound) {
		return err
	}
	after, v, err := t.foldOnto(before, op)
	if err != nil {
		return err
	}
	if v.Reason == domain.ReasonDefinition && !t.Box.kindMayCome(op) { // it was known when the step was taken
		return &errs.MisreadError{Kind: op.Definition.ID, Version: int64(op.Definition.Version)}
	}
	s := staged{op: op, bytes: raw, hash: envelope.Sum(raw), verdict: v}
	t.Own.Ops, t.Own.size = append(t.Own.Ops, s), t.Own.size+len(raw)
	t.head = envelope.Head{Origin: op.Origin, Incarnation: op.Incarnation, Seq: op.Seq, Hash: s.hash}
	if def, known := t.Policy().Definition(op.Definition); known {
		if err := errors.Join(t.Follow(def, before, op, op.At), t.followRestated(op, after)); err != nil {
			return err
		}
	}
	if op.Request != nil {
		t.Own.claims[op.Request.Key] = claimOf(op)
	}
	if err := t.keepPending(op, raw, before); err != nil {
		return err
	}
	if after == nil {
		return nil
	}
	t.Own.put(after)
	return t.absorb(after, op.Seq)
}

// Close stops accepting writes, flushes the committed ones to the store and closes the files.
func (b *Ledger) Close() error {
	b.Lifecycle.Stop.Do(func() { close(b.Lifecycle.Closing) })
	b.Added.Jobs.Wait()
	<-b.Writer.stopped
	<-b.Lifecycle.Carried
	b.Flow.Hub.close()
	return b.CloseFiles()
}

// CloseFiles closes the journal and the databases that are open.
func (b *Ledger) CloseFiles() error {
	var errs []error
	if b.Storage.Journal != nil {
		errs = append(errs, b.Storage.Journal.Close())
	}
	if b.Store != nil {
		errs = append(errs, b.Store.Close())
	}
	if b.Local != nil {
		errs = append(errs, b.Local.Close())
	}
	if b.Storage.Audit != nil {
		errs = append(errs, b.Storage.Audit.Close())
	}
	return errors.Join(errs...)
}

// fatal ends the box: a journal, store or audit that failed once is not trusted
// again in this process.
func (b *Ledger) fatal(err error) {
	b.Log.Error("stopping: storage failed", "err", err)
	b.end(err)
}

func (b *Ledger) end(err error) {
	b.Lifecycle.Stop.Do(func() { close(b.Lifecycle.Closing) })
	if b.Opts.Fatal != nil {
		b.Opts.Fatal(err)
		return
	}
	os.Exit(1)
}

const (
	TendEvery  = 5 * time.Second
	quietEvery = 10 * time.Second
)

// index is the place of a sequence in a lone box's own order. In a county
// an operation has none until the county gives it one.
func (b *Ledger) index(seq uint64) envelope.Index {
	if b.InCounty() {
		return envelope.Index{}
	}
	cluster, generation := b.ID.Cluster()
	return envelope.Index{Cluster: cluster, Generation: generation, N: seq}
}

// Record returns the newest committed state of a record, with the protection that it inherits from its complaint.
func (b *Ledger) Record(id envelope.RecordID) (*domain.Record, error) {
	b.Flow.Reads.Add(1)
	if r, ok := b.Flow.Overlay.record(id); ok {
		return b.Protect(r)
	}
	r, alone, err := b.Store.FlaggedRecord(id)
	switch {
	case err != nil:
		return nil, err
	case r == nil:
		return nil, errs.ErrNotFound
	case alone == nil || b.County.Undecided.Has(id):
	case alone.Load():
		return r, nil
	case complaint.Alone(b.Policy.Load(), r): // Most records are, and a list then need not go through their histories again.
		alone.Store(true)
		return r, nil
	}
	return b.Protect(r)
}

func (b *Ledger) bareRecord(id envelope.RecordID) (*domain.Record, error) {
	if r, ok := b.Flow.Overlay.record(id); ok {
		return r, nil
	}
	return b.StoredRecord(id)
}

// StoredRecord returns a record as the store has it, without newer writes or inherited protection.
func (b *Ledger) StoredRecord(id envelope.RecordID) (*domain.Record, error) {
	r, ok, err := b.Store.Record(id)
	if err != nil {
		return nil, err
	}
	if !ok {
		return nil, errs.ErrNotFound
	}
	return r, nil
}

func (b *Ledger) seriesLast(name string) (int64, error) {
	b.Flow.Overlay.mu.RLock()
	n, ok := b.Flow.Overlay.Series[name]
	b.Flow.Overlay.mu.RUnlock()
	if ok {
		return n, nil
	}
	return b.Store.Series(name)
}

// Organisation is the code whose box this is, "" before set-up.
func (b *Ledger) Organisation() string { return b.ID.Organisation() }
