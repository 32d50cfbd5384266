package assembly

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/store"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/seal"
	"github.com/fengqiao/fengqiao/node/unstable/identity"
)

// CheckReport is what Check found. Problems is empty when all is whole.
type CheckReport struct {
	Operations, Groups, Blobs int64
	Agreed                    int64 // entries of the county's history
	Awaited                   int64 // attachments that other boxes still have to bring
	Opened, Erased            int64 // sealed values and attachments, of a deep check
	Audit                     uint64
	Store                     store.Report
	Problems                  []string
	Mirror                    string        // second directory of the journal, "" for none
	head                      envelope.Head // of the journal
	before                    envelope.Head // of the group before it
	keys                      hash.Hash     // of what is not erased
	damaged                   []envelope.Hash
	lang                      string
}

func (r *CheckReport) problem(err error) {
	if err != nil && len(r.Problems) < 100 {
		r.Problems = append(r.Problems, errs.In(err, r.lang))
	}
}

// CheckProgress hears how far a check is; total is 0 when it is not known.
type CheckProgress func(stage string, done, total int64)

// CheckOptions say how far a check goes.
type CheckOptions struct {
	Journals ledger.Journals // of a box that is not running
	Deep     bool            // also open every sealed value and attachment
	Progress CheckProgress
	Lang     string // of the problems that are worded in two languages; "" for both
}

// Check verifies a box that is not running: chain and signatures of the
// journal, checksums, lists and counters of the store by a recount, hashes
// of attachments, the audit's chain. Damage is a problem in the report.
func Check(ctx context.Context, dir string, o CheckOptions) (CheckReport, error) {
	r := CheckReport{lang: o.Lang}
	if o.Progress == nil {
		o.Progress = func(string, int64, int64) {}
	}
	id, err := identity.Load(filepath.Join(dir, "identity"))
	if err != nil {
		return r, err
	}
	files := ledger.JournalFilesOf(dir, id.Extra(ledger.ExtraMirror), id.Origin())
	if err := r.checkFiles(ctx, o.Journals, files, dir, id, 0, o.Progress); err != nil {
		return r, err
	}
	pages, err := store.CheckFile(filepath.Join(dir, "store.db"))
	r.Problems = append(r.Problems, pages...)
	if err != nil || len(r.Problems) > 0 {
		return r, err // opening the box on damage would only say it again
	}
	b, err := Open(ledger.Options{Dir: dir, Journals: o.Journals, Fatal: r.problem, Still: true})
	if err != nil {
		r.problem(err)
		return r, nil
	}
	r.problem(b.Lookup.FollowDeadlines(ctx)) // What an earlier release or calendar gave would not fit.
	p, err := b.Ledger.Store.Position()
	r.problem(errors.Join(err, r.reaches(p.Incarnation, p.Seq)))
	return r, errors.Join(b.checkStore(ctx, &r, o), b.Ledger.Close())
}

// Check verifies the box while it works: everything that was answered when
// it began. Imports and calendars wait for it.
func (b *Box) Check(ctx context.Context, o CheckOptions) (CheckReport, error) {
	r := CheckReport{lang: o.Lang}
	if err := b.Lookup.FollowDeadlines(ctx); err != nil { // What an earlier release or calendar gave would not fit.
		return r, err
	}
	b.Ledger.Flow.Deriving.Lock()
	defer b.Ledger.Flow.Deriving.Unlock()
	last := b.Ledger.Flow.Overlay.Answered()
	b.Ledger.Storage.Segments.Lock()
	err := r.checkFiles(ctx, b.Ledger.Opts.Journals, b.Ledger.JournalFiles(), b.Ledger.Opts.Dir, b.Ledger.ID, last, o.Progress)
	b.Ledger.Storage.Segments.Unlock()
	if err != nil {
		return r, err
	}
	if last > 0 {
		r.problem(r.reaches(b.Ledger.ID.Incarnation(), last))
	}
	for _, file := range r.damaged {
		r.problem(b.Files.Repair(file))
	}
	result := "ok"
	if err = b.checkStore(ctx, &r, o); len(r.Problems) > 0 {
		result = "damage"
		ledger.Signal(b.Files.Patrols) // what is missing is fetched
	}
	if err == nil || len(r.Problems) > 0 {
		err = errors.Join(err, b.System.Upkeep.NoteCheck(len(r.Problems) > 0))
	}
	return r, errors.Join(err, b.Ledger.AuditUser(envelope.RecordID{}, audit.Entry{Action: "check", Result: result}))
}

// checkFiles proves what can be read without the box.
func (r *CheckReport) checkFiles(
	ctx context.Context,
	journals ledger.Journals,
	files ledger.JournalFiles,
	dir string,
	id *identity.Identity,
	last uint64,
	progress CheckProgress,
) error {
	err := r.checkJournal(ctx, journals, files, id, last, progress)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	r.problem(err)
	if r.Mirror = files.Mirror; r.Mirror != "" {
		r.problem(r.checkMirror(ctx, journals, files, id, last, progress))
	}
	head, err := audit.Verify(filepath.Join(dir, "audit"), audit.Head{})
	r.Audit = head.Seq
	r.problem(err)
	r.problem(r.checkBlobs(ctx, dir, progress))
	return ctx.Err()
}

func (b *Box) checkStore(ctx context.Context, r *CheckReport, o CheckOptions) (err error) {
	if err := b.Ledger.Sync(ctx); err != nil {
		return err
	}
	agreed, err := b.Ledger.AgreedFiles()
	if err == nil && agreed.Position != nil {
		r.Agreed, err = b.Ledger.Opts.Journals.CheckAgreed(agreed)
	}
	r.problem(err)
	r.Store, err = b.Ledger.Store.Check(ctx, b.Ledger.Derive, func(done, total int64) { o.Progress("store", done, total) })
	r.Problems = append(r.Problems, r.Store.Problems...)
	unfolded, foldsErr := b.Ledger.Store.CheckFolds(ctx, b.untraced)
	r.Problems, err = append(r.Problems, unfolded...), errors.Join(err, foldsErr)
	r.problem(b.missingBlobs(ctx, r))
	r.problem(b.System.Upkeep.CheckOrder(ctx))
	if err == nil && o.Deep {
		err = b.checkSealed(ctx, r, o.Progress)
	}
	return err
}

// untraced reports whether an operation on a record may be applied without an entry in its timeline.
// A fact keeps only its newest write, and a kind or calendar that several boxes entered only the first.
func (b *Box) untraced(r *domain.Record) bool {
	def, known := b.Ledger.Policy.Load().Definition(r.Definition)
	return r.IsFact() || known && def.Family == domain.FamilySettings
}

// reaches finds a journal that ends early: opening reads only what the
// store lacks, and takes no notice.
func (r *CheckReport) reaches(incarnation uint32, seq uint64) error {
	if incarnation < r.head.Incarnation || incarnation == r.head.Incarnation && seq <= r.head.Seq {
		return nil
	}
	return fmt.Errorf("journal: it ends at operation %d of %d, the box had %d of %d", r.head.Seq, r.head.Incarnation, seq, incarnation)
}

// checkSealed opens everything that the box should be able to open.
func (b *Box) checkSealed(ctx context.Context, r *CheckReport, progress CheckProgress) error {
	var from envelope.RecordID
	for more := true; more; {
		var err error
		from, more, err = b.Ledger.Store.EachRecord(from, 200, func(rec *domain.Record) error {
			for _, f := range ledger.AllSealed(rec) {
				_, err := b.Ledger.Open(rec, f)
				r.opened(fmt.Sprintf("record %s, %s", rec.ID, f.Path), err)
			}
			for _, f := range rec.StoredFiles() {
				if !b.Files.Has(f) { // missing, or not for this box
					continue
				}
				r.opened(fmt.Sprintf("attachment %x", f.Hash[1:]), b.proveFile(rec.ID, f))
			}
			return ctx.Err()
		})
		if err != nil {
			return err
		}
		progress("sealed", r.Opened, 0)
	}
	return nil
}

func (r *CheckReport) opened(what string, err error) {
	switch {
	case err == nil:
		r.Opened++
	case errors.Is(err, errs.ErrErased):
		r.Erased++
	case errors.Is(err, errs.ErrNotGranted): // another organisation's
	default:
		r.problem(fmt.Errorf("%s cannot be opened: %w", what, err))
	}
}

// proveFile reads an attachment through its key.
func (b *Box) proveFile(id envelope.RecordID, f domain.File) error {
	key, err := b.Ledger.ContentKey(id, f.Key)
	if err != nil {
		return err
	}
	in, err := os.Open(b.Files.BlobPath(f.Hash))
	if err != nil {
		return err
	}
	plain, err := seal.OpenBlob(in, key.Key)
	if err == nil {
		_, err = io.Copy(io.Discard, plain)
	}
	return errors.Join(err, in.Close())
}

// errSeen ends the walk at the newest operation that was answered.
var errSeen = errors.New("service: the rest is being written")

// checkJournal walks the chain; last is the newest operation of the present
// incarnation to look at, 0 for all.
func (r *CheckReport) checkJournal(
	ctx context.Context,
	journals ledger.Journals,
	files ledger.JournalFiles,
	id *identity.Identity,
	last uint64,
	progress CheckProgress,
) error {
	head := envelope.Head{Incarnation: 1} // the first operation ever follows nothing
	public := id.PublicKey()
	r.keys = sha256.New()
	err := journals.Range(files, func(g envelope.Replayed) error {
		r.Groups++
		if g.Erasing > 0 {
			r.problem(
				fmt.Errorf("journal: the erasure of %d keys before operation %d was not finished; erase again", g.Erasing, g.Head.Seq),
			)
		}
		for _, raw := range g.Ops {
			op, err := envelope.Decode(raw)
			if err != nil {
				return err
			}
			if !ledger.Follows(head, op) {
				return fmt.Errorf("journal: operation %s does not follow %d", op.ID(), head.Seq)
			}
			head = envelope.Head{Origin: op.Origin, Incarnation: op.Incarnation, Seq: op.Seq, Hash: envelope.Sum(raw)}
			r.Operations++
		}
		r.head, r.before = head, r.head
		for _, f := range g.KeyFrames {
			r.keys.Write(f)
		}
		if g.Head != head || !identity.Verify(public, head, g.Signature) {
			return fmt.Errorf("journal: the signature at operation %d does not fit", head.Seq)
		}
		if r.Groups%1000 == 0 {
			progress("journal", r.Operations, 0)
		}
		if last > 0 && head.Incarnation == id.Incarnation() && head.Seq >= last {
			return errSeen
		}
		return ctx.Err()
	})
	if errors.Is(err, errSeen) {
		return nil
	}
	return err
}

// checkMirror follows the second disk as the first. A group that a crash
// left on one of them alone is no damage: the next start completes it.
func (r *CheckReport) checkMirror(
	ctx context.Context,
	journals ledger.Journals,
	files ledger.JournalFiles,
	id *identity.Identity,
	last uint64,
	progress CheckProgress,
) error {
	var m CheckReport
	err := m.checkJournal(ctx, journals, ledger.JournalFilesOf(files.Mirror, "", files.Origin), id, last, progress)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	same := m.head == r.head && bytes.Equal(m.keys.Sum(nil), r.keys.Sum(nil))
	torn := last == 0 && (m.head == r.before || m.before == r.head)
	if err == nil && len(m.Problems) == 0 && !same && !torn {
		err = fmt.Errorf(
			"journal: it ends at operation %d of %d, the first disk at %d of %d, or keys are erased on one of them only",
			m.head.Seq,
			m.head.Incarnation,
			r.head.Seq,
			r.head.Incarnation,
		)
	}
	for _, p := range m.Problems {
		err = errors.Join(err, errors.New(p))
	}
	if err == nil && len(r.Problems) == 0 {
		return nil
	}
	if err == nil {
		err = errs.Say("完好", "is whole")
	}
	return fmt.Errorf("%w %s: %w. %w", errs.Say("日志的第二块盘", "second disk of the journal"), files.Mirror, err, errs.Say(
		"一块盘上损坏的日志，用 serve --journal-mirror %s 启动一次即从另一块盘补回",
		"start once with serve --journal-mirror %s to bring back what is damaged on one disk from the other", files.Mirror))
}

// checkBlobs reads every attachment against the hash in its name.
func (r *CheckReport) checkBlobs(ctx context.Context, dir string, progress CheckProgress) error {
	return files.EachBlob(dir, func(path string, file envelope.Hash) error {
		whole, err := files.ProveBlob(path, file)
		if errors.Is(err, fs.ErrNotExist) { // erased meanwhile
			return nil
		}
		if err != nil {
			return err
		}
		r.Blobs++
		if !whole {
			r.damaged = append(r.damaged, file)
			r.problem(fmt.Errorf("attachment %x was changed", file[:]))
		}
		progress("blobs", r.Blobs, 0)
		return ctx.Err()
	})
}

// missingBlobs finds attachments that the box should have and lacks. What
// it never had is still on its way from another.
func (b *Box) missingBlobs(ctx context.Context, r *CheckReport) error {
	p := b.Ledger.Policy.Load()
	return b.Files.EachRecord(ctx, func(id envelope.RecordID) error {
		rec, err := b.Ledger.StoredRecord(id)
		if err != nil {
			return err
		}
		for _, f := range rec.StoredFiles() {
			if b.Files.Has(f) || rec.FileLost(f.Hash) || !slices.Contains(b.Files.ReplicaSet(p, rec, f), p.Box.Origin) {
				continue
			}
			known, err := b.Files.CopiesOf(f.Hash)
			if err != nil {
				return err
			}
			elsewhere, err := b.Ledger.IsRemote(f.Op)
			if err != nil {
				return err
			}
			if elsewhere && !known.On(p.Box.Origin) {
				r.Awaited++
				continue
			}
			r.problem(fmt.Errorf("attachment %x of record %s is missing", f.Hash[:], id))
		}
		return nil
	})
}
