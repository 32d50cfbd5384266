// Package office recognises documents, workbooks and archives by their bytes, and gives their text and pictures in
// reading order. It reads Word, Excel, their WPS forms, PPTX, OpenDocument, OFD, HTML, MHT, RTF, text and ZIP. It does
// not read Word and Excel before 97, PPT, XLSB, pictures in EMF, WMF, DIB or JBIG2, or objects embedded in DOC, XLS,
// RTF or OpenDocument. The parsers are our own, because the libraries omit text boxes and pictures, or unpack outside
// the size limits that a file and its nested parts share.
package office

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"iter"
	"path"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

// These errors say why a file, or a piece of it, was not read.
var (
	ErrUnknown     = errors.New("office: not a document or archive")
	ErrEncrypted   = errors.New("office: the file needs a password")
	ErrDamaged     = errors.New("office: the file is damaged")
	ErrTooLarge    = errors.New("office: the file unpacks to too much")
	ErrUnsupported = errors.New("office: the format is not supported")

	errStopped = errors.New("office: the caller wants no more parts")
)

const (
	maxMember   = 128 << 20 // The bytes of one unpacked member or stream.
	maxUnpacked = 512 << 20 // The bytes unpacked from a file and all files inside it.
	maxText     = 32 << 20
	maxParts    = 20_000
	maxItems    = 2 << 20 // The shared strings or styles of a workbook.
	maxDepth    = 4
	textChunk   = 60 << 10
	unknown     = "〓"
)

// Part is a piece of a file. One of Text, Data and Err is set, except for a nested file that has only its name.
type Part struct {
	Name    string // Name is the path inside archives, and empty for the file itself.
	Text    string // Text has a line for each paragraph or row, and tabs between cells.
	Data    []byte // Data is a pasted picture, or a nested file that this package does not know.
	Err     error  // Err says why something that may hold text was skipped.
	Picture bool   // Picture marks Data as a pasted picture.
	Aside   bool   // Aside marks the headers, footers and notes of a DOCX file.
}

// Parts unpacks a file as far as the caller iterates, always in the same order. An error ends the sequence.
func Parts(data []byte) iter.Seq2[Part, error] {
	return func(yield func(Part, error) bool) {
		r := &reader{yield: yield, left: maxUnpacked}
		err := r.file(data)
		r.flush()
		if err = cmp.Or(r.halt, err); err != nil && !errors.Is(r.halt, errStopped) {
			yield(Part{}, classify(err))
		}
	}
}

// reader holds the output and the limits that a file shares with the files inside it.
type reader struct {
	yield                 func(Part, error) bool
	halt                  error // Once halt is set, nothing more is unpacked.
	left                  int64
	written, parts, depth int
	name                  string
	aside                 bool
	text                  []byte
}

func classify(err error) error {
	for _, known := range []error{ErrUnknown, ErrEncrypted, ErrDamaged, ErrTooLarge, ErrUnsupported} {
		if errors.Is(err, known) {
			return err
		}
	}
	return fmt.Errorf("%w: %w", ErrDamaged, err)
}

func (r *reader) file(data []byte) error {
	switch content := media.Detect(data); {
	case content.Is(media.MediaZIP):
		return r.zip(data)
	case content.Is(media.MediaOLE):
		return r.compound(data)
	case content.Is(media.MediaRTF):
		return r.rtf(data)
	case starts(data, "\x09\x00\x04\x00", "\x09\x02\x06\x00", "\x09\x04\x06\x00", "\xdb\xa5\x2d\x00"):
		return fmt.Errorf("%w: Excel 4 or Word 2", ErrUnsupported)
	case bytes.Contains(data[:min(len(data), 1024)], []byte("%PDF-")), content.IsPicture(), content.Is("audio/amr"):
		return ErrUnknown
	}
	return r.textual(data)
}

// nested reads a file inside another. Its failure leaves the rest readable.
func (r *reader) nested(name string, load func() ([]byte, error)) {
	r.flush()
	outer, aside := r.name, r.aside
	r.name = path.Join(outer, name)
	r.depth++
	defer func() { r.name, r.aside, r.depth = outer, aside, r.depth-1 }()
	if r.depth > maxDepth {
		r.skip(ErrTooLarge)
		return
	}
	before := r.parts
	data, err := load()
	if err == nil && len(data) > 0 {
		err = r.file(data)
	}
	switch r.flush(); {
	case errors.Is(err, ErrUnknown):
		r.emit(Part{Data: data})
	case err == nil && r.parts == before && name != "":
		r.emit(Part{})
	default:
		r.skip(err)
	}
}

func (r *reader) emit(p Part) {
	if r.parts++; r.parts > maxParts {
		r.halt = cmp.Or(r.halt, ErrTooLarge)
	}
	p.Name, p.Aside = r.name, r.aside
	if r.halt == nil && !r.yield(p, nil) {
		r.halt = errStopped
	}
}

// skip reports the piece that an error left unread, if there is an error.
func (r *reader) skip(err error) {
	if err != nil {
		r.flush()
		r.emit(Part{Err: classify(err)})
	}
}

func (r *reader) picture(data []byte, err error) {
	if err == nil && !media.Detect(data).IsPicture() {
		err = fmt.Errorf("%w: a picture such as EMF or JBIG2", ErrUnsupported)
	}
	if r.skip(err); err == nil {
		r.flush()
		r.emit(Part{Data: data, Picture: true})
	}
}

func (r *reader) write(s string) {
	for line := range strings.Lines(s) {
		if r.written += len(line); r.written > maxText || r.halt != nil {
			r.halt = cmp.Or(r.halt, ErrTooLarge)
			return
		}
		r.text = append(r.text, line...)
		if len(r.text) > textChunk && strings.HasSuffix(line, "\n") {
			r.flush()
		}
	}
}

// endCell and endRow replace the separator that the last paragraph or cell left.
func (r *reader) endCell() {
	r.text = bytes.TrimSuffix(r.text, []byte("\n"))
	r.write("\t")
}

func (r *reader) endRow() {
	r.text = bytes.TrimRight(r.text, "\t")
	r.write("\n")
}

func (r *reader) flush() {
	if len(bytes.TrimSpace(r.text)) > 0 {
		r.emit(Part{Text: strings.ReplaceAll(strings.ToValidUTF8(string(r.text), unknown), "\ufffd", unknown)})
	}
	r.text = r.text[:0]
}

// unpack refuses a size that exceeds the limits before it reads anything.
func (r *reader) unpack(from io.Reader, size uint64) ([]byte, error) {
	if size > maxMember {
		return nil, ErrTooLarge
	}
	if r.left -= int64(size) + 1024; r.left < 0 { // Opening an empty member costs time too.
		r.halt = cmp.Or(r.halt, ErrTooLarge)
	}
	if r.halt != nil {
		return nil, r.halt
	}
	data := make([]byte, size)
	_, err := io.ReadFull(from, data)
	return data, err
}
