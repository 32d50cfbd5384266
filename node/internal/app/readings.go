package app

import (
	"context"
	"errors"
	"io"
	"math"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

// Reading returns what a machine has read of a scan so far, without a check of rights.
func (f Files) Reading(r *domain.Record, file domain.File) (scan.Reading, error) {
	return f.core.ReadingOf(r, file)
}

// KeepReading stores what has been read of a file.
func (f Files) KeepReading(r *domain.Record, file domain.File, reading scan.Reading) error {
	return f.core.KeepReading(r, file, reading)
}

// Summary is Reading without the places of the characters.
func (f Files) Summary(r *domain.Record, file domain.File) (scan.Summary, error) {
	return f.core.SummaryOf(r, file)
}

// Unfinished returns the reading that is under way, even if there is an older finished one.
func (f Files) Unfinished(r *domain.Record, file domain.File) (scan.Reading, error) {
	return f.core.UnfinishedReading(r, file)
}

// IsRead reports whether a file has a finished reading.
func (f Files) IsRead(file envelope.Hash) bool { return f.core.IsRead(file) }

// FormerText returns the text that a release up to 35a668dc extracted.
func (f Files) FormerText(r *domain.Record, file domain.File) (string, error) {
	return f.core.FormerText(r, file)
}

// DropFormerText removes that text.
func (f Files) DropFormerText(file domain.File) error {
	return files.Removed(f.core.TextPath(file.Hash))
}

// FetchReading asks another box for its finished reading, and keeps it.
func (f Files) FetchReading(ctx context.Context, box envelope.Hash, r *domain.Record, file domain.File) error {
	return f.core.FetchReading(ctx, box, r, file)
}

// ToRead is signalled when a file has arrived from another box, or its reading proved damaged.
func (f Files) ToRead() chan struct{} { return f.core.Unread }

// EachToRead visits the records of those files, and forgets each one whose visit succeeds.
func (f Files) EachToRead(visit func(envelope.RecordID) error) error {
	rows, failed := f.core.KV.Scan(records.BucketBox, []byte(files.UnreadPrefix), math.MaxInt)
	for _, row := range rows {
		id, err := envelope.ParseRecordID(strings.TrimPrefix(string(row.Key), files.UnreadPrefix))
		if err == nil {
			err = visit(id)
		}
		if err == nil { // The second visit sees a file that came while the mark still stood.
			err = errors.Join(f.core.KV.Delete(records.BucketBox, row.Key), visit(id))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// Searched reports whether this box searches the attachments of a record.
func (f Files) Searched(r *domain.Record) (bool, error) {
	def, known := f.core.Policy.Load().Definition(r.Definition)
	if !known || !f.core.ViewHooks.Searchable(def) || r.Erased || !f.core.MayUnseal(r) {
		return false, nil
	}
	return f.core.Imported(r)
}

// TextChanged has the search index look at a record's attachments again.
func (f Files) TextChanged(id envelope.RecordID) error {
	f.core.Flow.Deriving.Lock()
	defer f.core.Flow.Deriving.Unlock()
	return f.core.RefreshAs([]envelope.RecordID{id}, true)
}

// UnreadFiles tells a search how many of the files that a caller may open are waiting, or were not read in full.
func (r *Registry) UnreadFiles(count func(policy.Caller) (waiting, unread int, err error)) {
	r.open().ViewHooks.UnreadFiles = count
}

// Attachment is a file that a caller may open.
type Attachment struct {
	Record *domain.Record
	File   domain.File
	// Open writes the audit entry, and returns the file's name and its unchanged content.
	Open func() (name string, content io.ReadCloser, err error)
}

// Visible returns a file if the caller may open it.
func (f Files) Visible(c policy.Caller, id envelope.RecordID, hash envelope.Hash) (Attachment, error) {
	_, record, file, err := f.core.MayOpen(c, id, hash)
	return Attachment{Record: record, File: file, Open: func() (string, io.ReadCloser, error) {
		_, name, content, err := f.core.OpenFile(c, id, hash)
		return name, content, err
	}}, err
}
