// Package extract takes the text out of attachments, so that they are found
// by their words: PDF with a text layer, DOCX, XLSX and plain text. Files come
// from anywhere and may be damaged or made to harm, so all that is spent on
// one is bounded.
package extract

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
)

// Limits of one file.
const (
	MaxFile = 32 << 20 // bytes
	MaxText = 200_000  // characters; what comes after them is not read
	maxTime = time.Minute
)

// ErrUnreadable: the file is damaged, locked, or costs too much.
var ErrUnreadable = errors.New("extract: the file cannot be read")

type format func(r *Reader, ctx context.Context, file []byte) (string, error)

// Media types that are read by functions of this package.
const (
	mediaWord  = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	mediaExcel = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)

var formats = map[string]format{
	"text/plain":      func(_ *Reader, _ context.Context, file []byte) (string, error) { return plain(file) },
	"application/pdf": (*Reader).pdf,
	mediaWord:         (*Reader).office,
	mediaExcel:        (*Reader).office,
}

// Readable reports whether files of a media type may have text.
func Readable(media string) bool { return formats[media] != nil }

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

// Text gives the text of a file, "" where it has none. ErrUnreadable says
// that trying again is of no use. It works in the calling process and within
// the limits above. The box itself reads attachments in a child process instead.
func (r *Reader) Text(ctx context.Context, media string, file []byte) (text string, err error) {
	read := formats[media]
	if read == nil || len(file) > MaxFile {
		return "", ErrUnreadable
	}
	limited, cancel := context.WithTimeout(ctx, maxTime)
	defer cancel()
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: %v", ErrUnreadable, p)
		}
		if ctx.Err() != nil {
			err = ctx.Err()
		}
	}()
	text, err = read(r, limited, file)
	return tidy(text), err
}

// tidy leaves one sign between words, and no more than MaxText characters.
func tidy(text string) string {
	var out strings.Builder
	n, gap := 0, false
	for _, r := range text {
		if r == utf8.RuneError || unicode.IsSpace(r) || unicode.IsControl(r) {
			gap = n > 0
			continue
		}
		if gap {
			out.WriteByte(' ')
		}
		gap = false
		out.WriteRune(r)
		if n++; n == MaxText {
			break
		}
	}
	return out.String()
}

func plain(file []byte) (string, error) {
	text, err := charset.Text(file)
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	return text, nil
}
