package app

import (
	"errors"
	"io"
	"math"
	"strings"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

// DropFormerText removes that text.
func (f Files) DropFormerText(file domain.File) error {
	return files.Removed(f.core.Files.TextPath(file.Hash))
}

// ToRead is signalled when a file has arrived from another box, or its reading proved damaged.
func (f Files) ToRead() chan struct{} { return f.core.Files.Unread }

// EachToRead visits the records of those files, and forgets each one whose visit succeeds.
func (f Files) EachToRead(visit func(envelope.RecordID) error) error {
	rows, failed := f.core.Ledger.KV.Scan(records.BucketBox, []byte(files.UnreadPrefix), math.MaxInt)
	for _, row := range rows {
		id, err := envelope.ParseRecordID(strings.TrimPrefix(string(row.Key), files.UnreadPrefix))
		if err == nil {
			err = visit(id)
		}
		if err == nil { // The second visit sees a file that came while the mark still stood.
			err = errors.Join(f.core.Ledger.KV.Delete(records.BucketBox, row.Key), visit(id))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// Searched reports whether this box searches the attachments of a record.
func (f Files) Searched(r *domain.Record) (bool, error) {
	def, known := f.core.Ledger.Policy.Load().Definition(r.Definition)
	if !known || !f.core.ViewHooks.Searchable(def) || r.Erased || !f.core.MayUnseal(r) {
		return false, nil
	}
	return f.core.Ledger.InEffect(r)
}

// TextChanged has the search index look at a record's attachments again.
func (f Files) TextChanged(id envelope.RecordID) error {
	f.core.Ledger.Flow.Deriving.Lock()
	defer f.core.Ledger.Flow.Deriving.Unlock()
	return f.core.Lookup.Reindex([]envelope.RecordID{id}, true)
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
	_, record, file, err := f.core.Files.MayOpen(c, id, hash)
	return Attachment{Record: record, File: file, Open: func() (string, io.ReadCloser, error) {
		_, name, content, err := f.core.Files.OpenFile(c, id, hash)
		return name, content, err
	}}, err
}
