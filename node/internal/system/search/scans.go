package search

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/errs"
	"github.com/fengqiao/fengqiao/node/internal/files"
	"github.com/fengqiao/fengqiao/node/internal/jobs"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/ocr"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/scan"
	"github.com/fengqiao/fengqiao/node/internal/view"
	"github.com/fengqiao/fengqiao/node/store"
)

// Three jobs make scans searchable. "scans.notice" queues the scans of changed records, "scans.read" reads those
// of this box's own matters, and "scans.fetch" gets the text of the others from the box that read them.
const (
	pagesInTurn   = 8 // A kill loses at most these, and a new scan waits for at most these.
	fetchesInTurn = 20
	fetchEvery    = 5 * time.Second
	fetchWithin   = 2 * time.Minute
	askWithin     = 15 * time.Second // for a box that could as well read the scan itself
	backlogAge    = 24 * time.Hour
)

// scanJobs is the state of those jobs.
type scanJobs struct {
	queue       scanQueue
	read, fetch chan struct{}
	silent      sync.Map // box → until when it is not asked, since it did not answer
}

func (b *Search) prepareScans() {
	b.scans = &scanJobs{read: make(chan struct{}, 1), fetch: make(chan struct{}, 1), queue: scanQueue{
		local:  func() *store.Local { return b.Local },
		isRead: func(file envelope.Hash) bool { return files.IsRead(b.Files, file) },
	}}
	b.Added.Jobs.AddConsumer(jobs.Consumer{Name: "scans.notice", Unchecked: true, Rescan: b.EachFile,
		Handle: func(_ context.Context, r *domain.Record) error { return b.noticeScans(r) }})
	b.Added.Jobs.Add(
		jobs.Job{Name: "scans.read", Every: unreadEvery, Wake: b.scans.read, Run: b.readScans, Unchecked: true},
		jobs.Job{Name: "scans.fetch", Every: fetchEvery, Wake: b.scans.fetch, Run: b.fetchScans, Unchecked: true},
	)
	b.Added.Health = append(b.Added.Health, b.scansCheck)
	b.Routes = append(b.Routes, b.scanRoutes()...)
}

// readsScans reports whether the scans of a record are searched at this box.
func (b *Search) readsScans(r *domain.Record) (bool, error) {
	def, known := b.Policy.Load().Definition(r.Definition)
	if !known || !Searchable(def) || r.Erased || !b.MayUnseal(r) {
		return false, nil
	}
	return b.Imported(r)
}

// noticeScans makes the queue agree with a record. A file that is not here is noticed when it comes.
func (b *Search) noticeScans(r *domain.Record) error {
	if len(r.Files) == 0 {
		return nil
	}
	wanted, err := b.readsScans(r)
	if err != nil {
		return err
	}
	now, _ := b.Clock.Now()
	for _, f := range r.Files {
		if !scan.Readable(f.Media) {
			continue
		}
		changed, err := b.scans.queue.change(f.Hash, func(row *scanRow) {
			if !wanted || !b.HasFile(f) {
				if row.Record == r.ID.String() {
					*row = scanRow{}
				}
				return
			}
			if row.Record == "" || row.Done && !files.IsRead(b.Files, f.Hash) {
				*row = newScanRow(r, f, now)
			}
			row.Foreign = !b.Sits(r.Custodian)
		})
		if err != nil {
			return err
		}
		if changed {
			ledger.Signal(b.scans.read)
			ledger.Signal(b.scans.fetch)
		}
	}
	return nil
}

func newScanRow(r *domain.Record, f domain.File, now int64) scanRow {
	row := scanRow{Record: r.ID.String()}
	for _, e := range r.Appended {
		if e.Op == f.Op {
			row.Attached, row.Backlog = e.At, records.ImportOf(&e) != ""
		}
	}
	row.Backlog = row.Backlog || now-row.Attached > backlogAge.Milliseconds()
	return row
}

// scanOf finds the scan of a row. It returns no record if the row no longer fits, and then corrects the queue.
func (b *Search) scanOf(row scanRow) (*domain.Record, domain.File, error) {
	id, err := envelope.ParseRecordID(row.Record)
	if err != nil {
		return nil, domain.File{}, err
	}
	r, f, err := b.FileOn(id, row.file)
	wanted := err == nil && files.HoldsFile(r, row.file) && b.HasFile(f)
	if wanted {
		wanted, err = b.readsScans(r)
	}
	switch {
	case err != nil && !errors.Is(err, errs.ErrNotFound):
		return nil, f, err
	case !wanted:
		_, err = b.scans.queue.change(row.file, func(row *scanRow) { *row = scanRow{} })
		return nil, f, err
	case row.Foreign == b.Sits(r.Custodian): // The seat has moved.
		return nil, f, b.noticeScans(r)
	}
	return r, f, nil
}

// readScans gives one scan after the other a turn. A full disk says so itself.
func (b *Search) readScans(ctx context.Context) error {
	for ctx.Err() == nil {
		now := b.Added.Jobs.Now()
		rows, err := b.scans.queue.next(false, now, 1)
		if err != nil || len(rows) == 0 || b.Storage.Space.Take(view.MaxAttached) != nil {
			return err
		}
		b.Quiet(ctx) // people first
		failed := b.readTurn(ctx, rows[0])
		if failed == nil || ctx.Err() != nil {
			continue
		}
		err = b.scans.queue.putOff(rows[0].file, b.Added.Jobs.Now())
		switch {
		case errors.Is(failed, ocr.ErrNoWeights): // Health says so.
			return err
		case err != nil || !ledger.Unreadable(failed): // Otherwise only this matter's key is still on the way.
			return errors.Join(failed, err)
		}
	}
	return nil
}

// readTurn reads the next pages of a scan. Before the first, it asks the boxes that may have
// read it: a former owner, or those that got the text before this box was restored.
func (b *Search) readTurn(ctx context.Context, row scanRow) error {
	r, f, err := b.scanOf(row)
	if r == nil {
		return err
	}
	reading, err := files.ReadingOf(b.Files, r, f)
	switch {
	case err != nil:
		return err
	case reading.Done() || len(reading.Pages) == 0 && b.fetchReading(ctx, r, f, askWithin):
		return b.noteReading(r, f)
	}
	plain, err := b.OpenBlob(b.Policy.Load(), r, f)
	if err != nil {
		return err
	}
	content, err := contentOf(plain, f)
	if err != nil {
		return err
	}
	if reading, err = scan.Continue(ctx, f.Media, content, reading, pagesInTurn); err != nil {
		return err
	}
	if err := files.KeepReading(b.Files, r, f, reading); err != nil {
		return err
	}
	return b.noteReading(r, f)
}

// contentOf reads an attachment and closes it.
func contentOf(plain io.ReadCloser, f domain.File) ([]byte, error) {
	content := make([]byte, min(f.Size, files.MaxFile))
	_, err := io.ReadFull(plain, content)
	return content, errors.Join(err, plain.Close())
}

// noteReading has the index look at what is stored of a scan, and notes how far that is.
func (b *Search) noteReading(r *domain.Record, f domain.File) error {
	summary, err := files.SummaryOf(b.Files, r, f)
	if err != nil {
		return err
	}
	if len(summary.Printed()) > 0 {
		if err := b.indexAgain(r.ID); err != nil {
			return err
		}
	}
	done, trouble := files.IsRead(b.Files, f.Hash), summary.Trouble().EN
	if done && trouble != "" {
		b.Log.Info("a scan could not be read in full", "record", r.ID, "file", hex.EncodeToString(f.Hash[:]))
	}
	_, err = b.scans.queue.change(f.Hash, func(row *scanRow) { row.Pages, row.Done, row.Trouble = len(summary.Texts), done, trouble != "" })
	return err
}

// fetchScans asks for the text of scans that other boxes read. It goes on at once while that brings something.
func (b *Search) fetchScans(ctx context.Context) error {
	rows, err := b.scans.queue.next(true, b.Added.Jobs.Now(), fetchesInTurn)
	for _, row := range rows {
		r, f, failed := b.scanOf(row)
		switch {
		case ctx.Err() != nil:
			return nil
		case r == nil && failed == nil:
		case r != nil && (files.IsRead(b.Files, f.Hash) || b.fetchReading(ctx, r, f, fetchWithin)):
			if failed = b.noteReading(r, f); failed == nil {
				ledger.Signal(b.scans.fetch)
			}
		default:
			err = errors.Join(err, b.scans.queue.putOff(row.file, b.Added.Jobs.Now()))
		}
		err = errors.Join(err, failed)
	}
	return err
}

// fetchReading reports whether one of the boxes that keep a scan gave its text. A box that
// does not answer, such as one of an earlier release, is left alone for a minute.
func (b *Search) fetchReading(ctx context.Context, r *domain.Record, f domain.File, within time.Duration) bool {
	others := slices.DeleteFunc(b.ReplicaSet(b.Policy.Load(), r, f), func(box envelope.Hash) bool {
		until, silent := b.scans.silent.Load(box)
		return box == b.ID.Origin() || silent && b.Added.Jobs.Now().Before(until.(time.Time))
	})
	for _, box := range others {
		limited, cancel := context.WithTimeout(ctx, within)
		err := files.FetchReading(limited, b.Files, box, r, f)
		cancel()
		switch {
		case err == nil:
			return true
		case errors.Is(err, envelope.ErrNoAttachment) || ledger.Unreadable(err):
		case errors.Is(err, envelope.ErrOtherBytes):
			b.Log.Warn("another box's text of a scan is damaged", "box", box, "file", hex.EncodeToString(f.Hash[:]))
		default:
			b.Log.Debug("the text of a scan did not come", "box", box, "err", err)
			b.scans.silent.Store(box, b.Added.Jobs.Now().Add(time.Minute))
		}
	}
	return false
}
