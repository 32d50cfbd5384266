package app

import (
	"archive/zip"
	"io"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
)

// Imports lets a feature bring records through the import engine, so that they are checked and undone like the rows of a table.
type Imports interface {
	// Tenant returns the tenant for which the caller may import a record type, or errs.ErrForbidden.
	Tenant(c policy.Caller, kind string) (string, error)
	// Begin returns an import without rows. Nothing is written before its Start.
	Begin(c policy.Caller, kind string) (Import, error)
	// Offer adds a list that a feature enters itself. It is called before the box opens.
	Offer(FeedKind)
	// Try begins the import of a file from one source of such a list, and runs its trial.
	Try(c policy.Caller, kind string, feed Feed, file FeedFile) (api.Import, error)
	// NumberTaken reports whether a record has a number.
	NumberTaken(number string) bool
	// OpenArchive keeps an uploaded ZIP sealed on the disk until it is closed.
	OpenArchive(body io.Reader) (io.Closer, *zip.Reader, error)
}

// Import is an import that a feature puts together.
type Import interface {
	ID() string
	// Add checks a row and keeps it. A wrong value gives an *errs.InputError.
	Add(number string, fields map[string]any, attachments []ImportFile) error
	// Start writes all rows or none in the background. Calling wait returns at the end, with the reason if it failed.
	Start(title, hash string) (wait func() (failure string), err error)
}

// ImportFile is an attachment of an imported row.
type ImportFile struct {
	Name, Media string
	Open        func() (io.ReadCloser, error)
	Attached    func(r *domain.Record, file envelope.Hash) // is called once it is attached
}
