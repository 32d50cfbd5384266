package scan

import (
	"maps"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
)

// Version is that of this reader. Raise it when files should be read again. A reading that was stored without one loads as 0.
const Version = 2

// Page is what was read on one page. In a format without pages, it is one picture or one stretch of text.
// A page with a problem may still have exact text.
type Page struct {
	ocr.Page
	Exact   string  `json:",omitempty"` // text that the file holds as text, with line ends, and tabs between cells
	File    string  `json:",omitempty"` // the name of the file inside an archive
	Problem Problem `json:",omitempty"`
	Visible bool    `json:",omitempty"` // Show can make a picture of it.
	At      []int   `json:",omitempty"` // the index of its part in each container, from the outermost on, and then its own
}

// Showable reports whether the page has a picture. Readings of version 0 tell that only by their lines.
func (p Page) Showable() bool { return p.Visible || len(p.Lines) > 0 }

// Reading is what has been read of a file so far. Its zero value stands before the first page.
type Reading struct {
	Version int     // of the reader that began it
	Total   int     // pages known so far. It grows while a container is read.
	Pages   []Page  // from the first page on
	Problem Problem // why the remaining pages are not read
	Next    []int   // where to go on, as in Page.At
}

// Done reports whether nothing is left to read.
func (r Reading) Done() bool { return r.Problem != "" || r.Total > 0 && len(r.Pages) >= r.Total }

// Renewed returns a finished reading of version 1 as one of this version, if reading the file again would change nothing.
// Version 2 differs in the text of office files and in garbled pages, so an archive of scans needs no OCR again.
func (r Reading) Renewed() (Reading, bool) {
	differs := func(p Page) bool { return p.Exact != "" && !p.Visible || p.isGarbled() || p.Problem == NoWeights }
	same := r.Version == 1 && r.Done() && !slices.ContainsFunc(r.Pages, differs)
	r.Version = Version
	return r, same
}

// State says how far a file can be searched.
type State string

// The states.
const (
	StateWaiting State = "waiting"
	StateRead    State = "read" // Sound, video and photos without print also end so.
	StatePartial State = "partial"
	StateUnread  State = "unread"
)

// State tells how the reading ended. Trouble gives the reason and the remedy.
func (s Summary) State() State {
	switch {
	case s.Problem == "" && (s.Total == 0 || len(s.Texts) < s.Total):
		return StateWaiting
	case s.Problem == "" && len(s.Problems) == 0:
		return StateRead
	case len(s.Printed()) > 0:
		return StatePartial
	}
	return StateUnread
}

// Outdated reports whether a new reading would find more, because the reader is newer or the OCR weights have arrived.
func (s Summary) Outdated() bool {
	return s.Version < Version || slices.Contains(slices.Collect(maps.Values(s.Problems)), NoWeights) && ocr.Available()
}
