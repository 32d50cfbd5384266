package files

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/cluster/envelope/disk"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/diskspace"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
)

// Attachments travel between boxes as they lie on the disk, sealed. Each box
// fetches those whose replica set it is in, from any that has them, and asks the
// others of the set for theirs, so that people see how many there are.

// Carriage brings attachments from other boxes.
type Carriage interface {
	// Has asks a box which attachments it has.
	Has(ctx context.Context, box envelope.Hash, files []envelope.Attachment) ([]bool, error)
	// Fetch brings one into a file and proves it, going on from what an
	// earlier try left there. envelope.ErrNoAttachment when the box has none,
	// envelope.ErrOtherBytes when what it sent is something else.
	Fetch(ctx context.Context, box envelope.Hash, a envelope.Attachment, path string) error
}

// ConnectTransport gives the box the connection over which it fetches attachments from other boxes.
func (b *Files) ConnectTransport(c Carriage) {
	b.carriage.Store(&c)
	b.Queue.Hurry()
}

// tenders is how many records are tended at once: most of them wait for a
// line, which paces what it carries.
const tenders = 64

// Met tells the replication that a connection to another box is up.
func (b *Files) Met() { b.Queue.Hurry() }

// Holds gives the size of a sealed attachment, 0 when it is not here.
func (b *Files) Holds(a envelope.Attachment) (int64, error) {
	_, f, err := b.Find(a.Record, a.Hash)
	if errors.Is(err, errs.ErrNotFound) || err == nil && !b.Has(f) {
		return 0, nil
	}
	return seal.SealedSize(f.Size), err
}

// Lend opens a sealed attachment for another box, if that is one of its
// replica set.
func (b *Files) Lend(to envelope.Hash, a envelope.Attachment) (*os.File, error) {
	r, f, err := b.Find(a.Record, a.Hash)
	if errors.Is(err, errs.ErrNotFound) || err == nil && (r.Erased || !slices.Contains(b.ReplicaSet(b.Ledger.Policy.Load(), r, f), to)) {
		return nil, fs.ErrNotExist
	}
	if err != nil {
		return nil, err
	}
	b.Queue.Lent(r.ID, time.Now())
	return os.Open(b.BlobPath(a.Hash))
}

// noteFiles has the attachments of changed records tended. It is not a consumer, because the change feed does not show
// the files of operations that the county refused. What it notes is only a shortcut: FindUnreplicated finds the same work after a start.
func (b *Files) noteFiles(l *ledger.Load) {
	if !b.Ledger.InCounty() {
		return
	}
	if l.Batch.County != nil && l.Batch.County.Membership != nil {
		ledger.Signal(b.Patrols) // others are to keep them now
	}
	p := b.Ledger.Policy.Load()
	bare := make(map[envelope.RecordID]bool, len(l.Batch.Rows))
	for _, row := range l.Batch.Rows {
		if bare[row.Record.ID] = len(row.Record.StoredFiles()) == 0; !bare[row.Record.ID] && !row.Record.Erased {
			b.noteFilesOf(p, row.Record)
		}
	}
	for id, s := range l.Batch.Shadows {
		if bare[id] && (s == nil || len(s.Refused) == 0) && len(b.Lone.others(id, nil)) == 0 {
			continue // most are so; reading them back would cost a township that catches up a fifth of its pace
		}
		switch r, err := b.Ledger.Record(id); {
		case err == nil:
			b.noteFilesOf(p, r)
		case !errors.Is(err, errs.ErrNotFound):
			b.Ledger.Log.Warn("what was added to a record is not known", "record", id, "err", err)
			ledger.Signal(b.Patrols)
		}
	}
}

func (b *Files) noteFilesOf(p *policy.Policy, r *domain.Record) {
	if err := b.CheckReplicas(p, r); err != nil {
		b.Ledger.Log.Warn("the copies of attachments are not known", "record", r.ID, "err", err)
		ledger.Signal(b.Patrols)
	}
	if files, err := b.filesOf(r); (err != nil || len(files) > 0) && !b.Queue.Add(r.ID) {
		ledger.Signal(b.Patrols) // finds it
	}
}

// tendDue begins to tend every record whose time has come.
func (b *Files) tendDue(ctx context.Context) error {
	for ctx.Err() == nil {
		select {
		case b.tending <- struct{}{}:
		default:
			return nil // whoever ends wakes this again
		}
		id, ok := b.Queue.Take(time.Now())
		if !ok {
			<-b.tending
			return nil
		}
		b.Ledger.Added.Jobs.Go("files.transfer", func() {
			var o Outcome
			err := b.Ledger.Added.Jobs.Guard("files.transfer", func() (err error) {
				o, err = b.tendFiles(ctx, id)
				return err
			})
			if err != nil && ctx.Err() == nil {
				b.Ledger.Log.Warn("attachments could not be tended", "record", id, "err", err)
			}
			b.Queue.Done(id, o, time.Now())
			<-b.tending
			ledger.Signal(b.Queue.wake)
		})
	}
	return nil
}

// FindUnreplicated finds attachments with something left to do: after a start, when
// members or seats changed, and what the queue had no room for.
func (b *Files) FindUnreplicated(ctx context.Context) error {
	if !b.Ledger.InCounty() {
		return nil
	}
	for _, id := range b.Ledger.County.Undecided.List() { // what the county did not apply may name files too
		if err := b.inspect(ctx, id); err != nil && !errors.Is(err, errs.ErrNotFound) {
			return err
		}
	}
	return b.EachRecord(ctx, func(id envelope.RecordID) error { return b.inspect(ctx, id) })
}

// inspect has a record tended if something is left to do for its attachments.
func (b *Files) inspect(ctx context.Context, id envelope.RecordID) error {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return err
	}
	p := b.Ledger.Policy.Load()
	if err := b.CheckReplicas(p, r); err != nil {
		return err
	}
	left, err := b.caresOf(p, r)
	for len(left) > 0 && err == nil && !b.Queue.Add(id) {
		err = wait(ctx, time.Second)
	}
	return err
}

// EachRecord visits each record that names files once.
func (b *Files) EachRecord(ctx context.Context, visit func(envelope.RecordID) error) error {
	seen := map[envelope.RecordID]bool{} // The index is sorted by file.
	for h, err := range b.Ledger.Store.Walk(records.KeyOf("f"), nil, false) {
		if err != nil {
			return err
		}
		if seen[h.ID] {
			continue
		}
		seen[h.ID] = true
		if err := errors.Join(ctx.Err(), visit(h.ID)); err != nil {
			return err
		}
	}
	return nil
}

func wait(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// care is an attachment that this box keeps and that is not settled: it is
// not here, or not known of every other box of the set.
type care struct {
	file     domain.File
	name     envelope.Attachment
	replicas []envelope.Hash
	copies   Copies
	here     bool
	silent   bool          // some box could not be asked
	cramped  bool          // there is no room for it here
	queued   envelope.Hash // box that has it, and no time now
}

// caresOf lists what is left to do for the attachments of a record.
func (b *Files) caresOf(p *policy.Policy, r *domain.Record) (cares []*care, err error) {
	if r.Erased {
		return nil, nil
	}
	now, _ := b.Ledger.Clock.Now()
	files, err := b.filesOf(r)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		c := &care{file: f, name: Attachment(r, f), replicas: b.ReplicaSet(p, r, f), here: b.Has(f)}
		_, alone := b.Lone.of(f.Hash)
		if !alone && !slices.Contains(c.replicas, p.Box.Origin) || !c.here && r.FileLost(f.Hash) || f.Size > MaxFile {
			continue
		}
		if c.copies, err = b.CopiesOf(f.Hash); err != nil {
			return nil, err
		}
		if !c.settled(now) {
			cares = append(cares, c)
		}
	}
	return cares, nil
}

// settled: nothing is left to do, or to forget.
func (c *care) settled(now int64) bool {
	return c.kept(now) && !slices.ContainsFunc(c.copies.Holders, func(t holder) bool { return !slices.Contains(c.replicas, t.Box) })
}

// kept: it is here, and every box of the set has said that it has a copy.
func (c *care) kept(now int64) bool {
	return c.here && !slices.ContainsFunc(c.replicas, func(box envelope.Hash) bool { return !c.copies.On(box) || !c.copies.fresh(box, now) })
}

// tendFiles does what can be done now for the attachments of a record. A line
// that is missing is no error.
func (b *Files) tendFiles(ctx context.Context, id envelope.RecordID) (o Outcome, err error) {
	r, err := b.Ledger.Record(id)
	if err != nil {
		return o, err
	}
	p := b.Ledger.Policy.Load()
	cares, err := b.caresOf(p, r)
	if err != nil || len(cares) == 0 {
		return Outcome{Finished: err == nil}, err
	}
	now, _ := b.Ledger.Clock.Now()
	others := p.Others()
	b.ask(ctx, others, cares, now, func(c *care, box envelope.Hash) bool {
		return (slices.Contains(c.replicas, box) || c.copies.at(box) >= 0) && !c.copies.fresh(box, now)
	})
	b.ask(ctx, others, cares, now, func(c *care, box envelope.Hash) bool { // somebody may have one from before
		return !c.here && !c.anywhere(others) && !slices.Contains(c.replicas, box)
	})
	o.Finished = true
	for _, c := range cares {
		if !c.here {
			err = errors.Join(err, b.obtain(ctx, c, others, now))
		}
		if c.here && !c.copies.fresh(p.Box.Origin, now) {
			c.copies.note(p.Box.Origin, true, false, now)
		}
		c.copies.Gone = !c.here && !c.silent && !c.anywhere(others)
		if c.kept(now) {
			c.copies.only(c.replicas)
		} else {
			o.Finished = false
		}
		o.Cut, o.cramped = o.Cut || c.silent, o.cramped || c.cramped
		if !c.queued.IsZero() {
			o.Queued = c.queued
		}
		c.copies.Unnamed = 0
		err = errors.Join(err, b.keepCare(c), b.weigh(p, r, c.file))
		if _, alone := b.Lone.of(c.file.Hash); alone {
			b.passOn(ctx, c, now)
		}
	}
	return o, err
}

func (c *care) anywhere(boxes []envelope.Hash) bool { return slices.ContainsFunc(boxes, c.copies.On) }

// answerWithin is how long a box has to say what it has. One on a bad line is
// asked again later; meanwhile others may give what they have.
const answerWithin = 30 * time.Second

// question asks one box for its copies of some attachments.
type question struct {
	box   envelope.Hash
	cares []*care
	names []envelope.Attachment
	has   []bool
	err   error
}

// ask asks boxes for their copies, all at once.
func (b *Files) ask(ctx context.Context, boxes []envelope.Hash, cares []*care, now int64, which func(*care, envelope.Hash) bool) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	var asked []*question
	var answers sync.WaitGroup
	for _, box := range boxes {
		q := &question{box: box}
		for _, c := range cares {
			if which(c, box) {
				q.cares, q.names = append(q.cares, c), append(q.names, c.name)
			}
		}
		if len(q.cares) > 0 {
			asked = append(asked, q)
			answers.Go(func() { q.has, q.err = b.hasThere(ctx, q.box, q.names) })
		}
	}
	answers.Wait()
	for _, q := range asked {
		q.note(now)
		if q.err != nil {
			b.Ledger.Log.Debug("a box could not be asked for attachments", "box", q.box, "err", q.err)
		}
	}
}

func (q *question) note(now int64) {
	for i, c := range q.cares {
		if q.err != nil {
			c.silent = true
			continue
		}
		c.copies.note(q.box, q.has[i], false, now)
	}
}

func (b *Files) hasThere(ctx context.Context, box envelope.Hash, names []envelope.Attachment) ([]bool, error) {
	carriage := b.carriage.Load()
	if carriage == nil {
		return nil, errs.ErrNoCounty
	}
	return (*carriage).Has(ctx, box, names)
}

// obtain fetches an attachment from the first box that gives it.
func (b *Files) obtain(ctx context.Context, c *care, boxes []envelope.Hash, now int64) error {
	carriage := b.carriage.Load()
	c.cramped = !b.Ledger.Storage.Space.Spares(c.name.Size)
	if carriage == nil || c.cramped || !b.fetching.begin(c.file.Hash) {
		c.silent = true
		return nil
	}
	defer b.fetching.end(c.file.Hash)
	if c.here = b.Has(c.file); c.here { // a reader brought it while the others were asked
		return nil
	}
	path := b.ArrivingPath(c.file.Hash)
	if err := disk.MkdirAll(filepath.Dir(path)); err != nil {
		return err
	}
	for _, box := range boxes {
		if !c.copies.On(box) {
			continue
		}
		if !b.Queue.Enter(box) {
			c.silent, c.queued = true, box
			continue
		}
		err := (*carriage).Fetch(ctx, box, c.name, path)
		b.Queue.Leave(box)
		switch {
		case err == nil:
			if c.here, err = b.shelve(c.name); !c.here || err != nil {
				return err
			}
			return b.arrived(c.name)
		case errors.Is(err, envelope.ErrOtherBytes):
			b.Ledger.Log.Warn("another box's copy of an attachment is damaged", "box", box, "file", hex.EncodeToString(c.file.Hash[:]))
			c.copies.note(box, false, true, now)
		case errors.Is(err, envelope.ErrNoAttachment):
			c.copies.note(box, false, false, now)
		}
		b.Ledger.Log.Debug("an attachment did not come", "box", box, "err", err)
		c.silent = true
	}
	return nil
}

// arrived ends the wait for an attachment, and has its text read.
func (b *Files) arrived(a envelope.Attachment) error {
	b.duties.end(a.Hash)
	return b.markUnread(a.Record)
}

// keepCare keeps what was heard, unless the record was erased meanwhile.
func (b *Files) keepCare(c *care) error {
	b.Storing.Lock()
	defer b.Storing.Unlock()
	if r, err := b.Ledger.Record(c.name.Record); err != nil || r.Erased {
		return err
	}
	return b.keepCopies(c.file.Hash, c.copies)
}

// keepCopies writes only what is new: each write is synced.
func (b *Files) keepCopies(file envelope.Hash, c Copies) error {
	raw, err := envelope.Marshal(c)
	if err != nil {
		return err
	}
	if old, found, err := b.Ledger.KV.Get(bucketCopies, file[:]); err != nil || found && bytes.Equal(old, raw) {
		return err
	}
	return diskspace.AsFull(b.Ledger.KV.Put(bucketCopies, file[:], raw, time.Time{}))
}

func MayDeclareLost(p *policy.Policy, c policy.Caller, r *domain.Record) bool {
	def, ok := p.Definition(r.Definition)
	return ok && slices.ContainsFunc(c.Grants, func(g domain.Grant) bool {
		a := envelope.Actor{User: c.User, Organisation: g.Organisation, Role: g.Role}
		return p.Granted(a) && domain.MayDeclareLostAt(envelope.Level, p, a, def, r)
	})
}
