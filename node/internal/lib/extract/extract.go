// Package extract reads PDF files with PDFium, and the body of DOCX files. Files come
// from anywhere and may be damaged or made to harm, so all that is spent on one is bounded.
package extract

import "errors"

// ErrUnreadable: the file is damaged, locked, or costs too much.
var ErrUnreadable = errors.New("extract: the file cannot be read")

// Reader reads one file after the other. It keeps what is costly to begin;
// Close gives that back.
type Reader struct{ machine *machine }

// Close may be called at any time between files.
func (r *Reader) Close() error {
	m := r.machine
	r.machine = nil
	if m == nil {
		return nil
	}
	return m.close()
}
