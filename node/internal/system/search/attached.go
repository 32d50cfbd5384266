package search

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/extract"
	"github.com/fengqiao/fengqiao/node/internal/files"
	"github.com/fengqiao/fengqiao/node/internal/ledger"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/view"
)

const (
	unreadEvery = time.Minute // where it failed
	maxUnread   = 1000        // in one go
)

// readUnread reads the attachments of marked records, one after the other. A
// full disk says so itself.
func (b *Search) readUnread(ctx context.Context) (err error) {
	rows, err := b.Local.Scan(records.BucketBox, []byte(files.UnreadPrefix), maxUnread)
	if err != nil || len(rows) == 0 || b.Storage.Space.Take(view.MaxAttached) != nil {
		return err
	}
	var reader extract.Reader
	defer func() { err = errors.Join(err, reader.Close()) }()
	for _, row := range rows {
		id, failed := envelope.ParseRecordID(strings.TrimPrefix(string(row.Key), files.UnreadPrefix))
		if failed == nil {
			failed = b.readAttachments(ctx, &reader, id)
		}
		if ctx.Err() != nil {
			return nil
		}
		if failed == nil {
			failed = b.unmark(row.Key, id)
		}
		if ledger.Unreadable(failed) {
			continue // its key is on the way, as a matter that was handed over lately; it is tried again
		}
		err = errors.Join(err, failed)
	}
	if len(rows) == maxUnread {
		ledger.Signal(b.Unread)
	}
	return err
}

// unmark leaves the mark where an attachment came meanwhile.
func (b *Search) unmark(key []byte, id envelope.RecordID) error {
	b.Storing.Lock()
	defer b.Storing.Unlock()
	r, err := b.Record(id)
	if err != nil {
		return err
	}
	if !r.Erased && b.MayUnseal(r) && slices.ContainsFunc(r.Files, b.isUnread) {
		ledger.Signal(b.Unread)
		return nil
	}
	return b.Local.Delete(records.BucketBox, key)
}

// isUnread: an attachment that may have text is here, and nobody read it.
func (b *Search) isUnread(f domain.File) bool {
	_, err := os.Stat(b.TextPath(f.Hash))
	return extract.Readable(f.Media) && f.Size <= extract.MaxFile && errors.Is(err, fs.ErrNotExist) && b.HasFile(f)
}

// readAttachments keeps the texts of a record's attachments and has the index
// look at it again. One that is not here is marked again when it comes.
func (b *Search) readAttachments(ctx context.Context, reader *extract.Reader, id envelope.RecordID) error {
	r, err := b.Record(id)
	if err != nil || r.Erased || !b.MayUnseal(r) {
		return err
	}
	if err := b.noticeScans(r); err != nil {
		return err
	}
	news := false
	for _, f := range r.Files {
		if !b.isUnread(f) {
			continue
		}
		b.Quiet(ctx) // people first
		text, err := b.readAttachment(ctx, reader, r, f)
		if err != nil {
			return err
		}
		write := func(to io.Writer) error { _, err := io.WriteString(to, text); return err }
		if err := files.KeepText(b.Files, r, f, "", write); err != nil {
			return err
		}
		news = news || text != ""
	}
	if !news {
		return nil
	}
	return b.indexAgain(id)
}

// indexAgain has the index look at a record that has not changed itself.
func (b *Search) indexAgain(id envelope.RecordID) error {
	b.Flow.Deriving.Lock()
	defer b.Flow.Deriving.Unlock()
	return b.RefreshAs([]envelope.RecordID{id}, true)
}

// readAttachment gives what can be read of a file. One that cannot be read is
// not tried again.
func (b *Search) readAttachment(ctx context.Context, reader *extract.Reader, r *domain.Record, f domain.File) (string, error) {
	plain, err := b.OpenBlob(b.Policy.Load(), r, f)
	if err != nil {
		return "", err
	}
	content, err := io.ReadAll(plain)
	if err = errors.Join(err, plain.Close()); err != nil {
		return "", err
	}
	text, err := reader.Text(ctx, f.Media, content)
	if errors.Is(err, extract.ErrUnreadable) {
		b.Log.Info("an attachment is not found by its text", "record", r.ID, "file", hex.EncodeToString(f.Hash[:]))
		err = nil
	}
	return text, err
}
