package control

import (
	"github.com/fengqiao/fengqiao/node/internal/core/custody"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/system/search"
)

// A client needs these to read the answers of the socket.

type (
	// Archive is a backup that the box remembers.
	Archive = custody.Archive
	// IndexStatus says how far the search index is.
	IndexStatus = search.FinderStatus
)

// ArchiveLife is the age at which a backup expires.
const ArchiveLife = custody.ArchiveLife

// Yuan writes a sum of an import, which is counted in fen.
func Yuan(fen int64) string { return sheet.Decimal(fen, 2) }
