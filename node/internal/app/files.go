package app

import (
	"context"
	"io"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/files"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

// Files stores and reads attachments.
type Files struct {
	filesFromFiles
	filesFromMatters
	core *view.Views
}

type filesFromFiles interface {
	// Download opens a file for a caller, with the check of rights and the audit entry.
	Download(c policy.Caller, id envelope.RecordID, hash envelope.Hash, original bool) (files.Download, error)
	// Open decrypts a file without a check of rights.
	Open(p *policy.Policy, r *domain.Record, file domain.File) (io.ReadCloser, error)
	// Preview returns an attached picture small enough for a page, with the check of rights and the audit entry.
	Preview(ctx context.Context, c policy.Caller, id envelope.RecordID, hash envelope.Hash) ([]byte, error)
	// Small returns an attached picture in a small size, without a check of rights.
	Small(ctx context.Context, p *policy.Policy, r *domain.Record, file domain.File, edge files.Edge) ([]byte, error)
	// Has reports whether a file is stored at this box.
	Has(file domain.File) bool
	// Name returns the name under which a file was uploaded.
	Name(def *domain.Definition, r *domain.Record, file domain.File) string
	// TempDir returns a directory for temporary files on the data disk.
	TempDir() string
	// Find returns a record and one of its files, without a check of rights.
	Find(id envelope.RecordID, hash envelope.Hash) (*domain.Record, domain.File, error)
	// EachRecord visits the records that have files.
	EachRecord(ctx context.Context, visit func(envelope.RecordID) error) error
	// Reading returns what a machine has read of a scan so far, without a check of rights.
	Reading(r *domain.Record, file domain.File) (scan.Reading, error)
	// SaveReading stores what has been read of a file.
	SaveReading(r *domain.Record, file domain.File, reading scan.Reading) error
	// Summary is Reading without the places of the characters.
	Summary(r *domain.Record, file domain.File) (scan.Summary, error)
	// Unfinished returns the reading that is under way, even if there is an older finished one.
	Unfinished(r *domain.Record, file domain.File) (scan.Reading, error)
	// IsRead reports whether a file has a finished reading.
	IsRead(file envelope.Hash) bool
	// FormerText returns the text that a release up to 35a668dc extracted.
	FormerText(r *domain.Record, file domain.File) (string, error)
	// FetchReading asks another box for its finished reading, and keeps it.
	FetchReading(ctx context.Context, box envelope.Hash, r *domain.Record, file domain.File) error
}

type filesFromMatters interface {
	// Attach adds a file to a record.
	Attach(ctx context.Context, c policy.Caller, id envelope.RecordID, upload files.Upload) (*domain.Record, error)
	// AttachJSON adds a value to a record as a JSON file, and returns the hash to keep in a field.
	AttachJSON(ctx context.Context, c policy.Caller, id envelope.RecordID, name string, value any) (string, error)
	// ReadJSON decodes the file whose hash stands in a field.
	ReadJSON(r *domain.Record, field string, into any) error
	// ReadAttached returns the content of a file that AttachJSON stored.
	ReadAttached(r *domain.Record, hash string) ([]byte, error)
}

// Holders returns the boxes that should keep a file.
func (f Files) Holders(r *domain.Record, file domain.File) []envelope.Hash {
	return f.core.Files.ReplicaSet(f.core.Ledger.Policy.Load(), r, file)
}
