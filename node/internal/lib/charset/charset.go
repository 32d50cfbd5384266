// Package charset reads text as people save it: UTF-8, what Windows calls
// ANSI or Unicode, with or without a mark. Every text that comes from
// outside is decoded here, so that a file which one page reads is read by all.
package charset

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Encoding of a text.
type Encoding string

const (
	UTF8    Encoding = "UTF-8"
	UTF16LE Encoding = "UTF-16 LE" // what Excel and Notepad call Unicode
	UTF16BE Encoding = "UTF-16 BE"
	GB18030 Encoding = "GB18030" // holds GBK and GB 2312
)

// ErrBinary means that a file is no text at all.
var ErrBinary = errors.New("charset: not a text")

// DamagedError is a text that is broken in every encoding.
type DamagedError struct{ Line int }

func (e *DamagedError) Error() string { return fmt.Sprintf("charset: line %d cannot be read", e.Line) }

// sniffed is how much of a file tells UTF-16.
const sniffed = 4096

// Detect reads a whole text once. Whatever is not UTF-16 or UTF-8 must be
// GB18030; its reader finds what is neither.
func Detect(r io.ReaderAt, size int64) (Encoding, error) {
	head := make([]byte, min(size, sniffed))
	if _, err := r.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return "", err
	}
	if e := wide(head); e != "" {
		return e, nil
	}
	var seen survey
	if err := eachRune(io.NewSectionReader(r, 0, size), seen.add); err != nil {
		return "", err
	}
	switch {
	case seen.zero:
		return "", ErrBinary
	case seen.invalid == 0:
		return UTF8, nil
	case bytes.HasPrefix(head, []byte("\ufeff")) || seen.valid > 10*seen.invalid:
		// GBK read as UTF-8 is almost never valid: this is damaged UTF-8.
		return "", &DamagedError{seen.firstBad}
	}
	return GB18030, nil
}

// survey counts what tells UTF-8 from the rest.
type survey struct {
	valid, invalid int // of characters that take several bytes
	line, firstBad int
	zero           bool
}

func (s *survey) add(c rune, n int) {
	s.line = max(s.line, 1)
	switch {
	case c == utf8.RuneError && n == 1:
		if s.invalid++; s.invalid == 1 {
			s.firstBad = s.line
		}
	case c == 0:
		s.zero = true
	case c == '\n':
		s.line++
	case n > 1:
		s.valid++
	}
}

// wide knows UTF-16 by its mark, or by the zero bytes of its digits and
// line ends. A line end that takes a single byte tells that a zero is a
// stray one.
func wide(head []byte) Encoding {
	switch {
	case bytes.HasPrefix(head, []byte{0xff, 0xfe}):
		return UTF16LE
	case bytes.HasPrefix(head, []byte{0xfe, 0xff}):
		return UTF16BE
	}
	var zeros, ends [2]int // by the half of a character that they stand in
	for i, b := range head {
		switch b {
		case 0:
			zeros[i%2]++
		case '\r', '\n':
			ends[i%2]++
		}
	}
	switch {
	case zeros[1] > 0 && zeros[0]+ends[1] == 0:
		return UTF16LE
	case zeros[0] > 0 && zeros[1]+ends[0] == 0:
		return UTF16BE
	}
	return ""
}

// eachRune calls f with every character and its length in bytes.
func eachRune(r io.Reader, f func(c rune, n int)) error {
	text := bufio.NewReaderSize(r, 64<<10)
	for {
		c, n, err := text.ReadRune()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		f(c, n)
	}
}

// NewReader gives the text in UTF-8, without its mark. What cannot be read
// comes as U+FFFD.
func (e Encoding) NewReader(r io.Reader) *bufio.Reader {
	switch e {
	case UTF16LE:
		r = transform.NewReader(r, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewDecoder())
	case UTF16BE:
		r = transform.NewReader(r, unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewDecoder())
	case GB18030:
		r = transform.NewReader(r, newGB18030())
	}
	text := bufio.NewReaderSize(r, 64<<10)
	if mark, err := text.Peek(3); err == nil && string(mark) == "\ufeff" {
		_, _ = text.Discard(3) // buffered by Peek
	}
	return text
}

// Text decodes a whole text. One that holds a character that no encoding
// knows gives a *DamagedError.
func Text(data []byte) (string, error) {
	e, err := Detect(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return "", err
	}
	if e == UTF8 {
		return string(bytes.TrimPrefix(data, []byte("\ufeff"))), nil
	}
	text, err := io.ReadAll(e.NewReader(bytes.NewReader(data)))
	if err != nil {
		return "", err
	}
	if at := bytes.IndexRune(text, utf8.RuneError); at >= 0 {
		return "", &DamagedError{1 + bytes.Count(text[:at], []byte("\n"))}
	}
	return string(text), nil
}

// Name decodes a short text such as a file name in an archive, which has no
// more to tell its encoding by than itself.
func Name(s string) (string, bool) {
	if utf8.ValidString(s) {
		return s, true
	}
	out, _, err := transform.String(newGB18030(), s)
	return out, err == nil && !bytes.ContainsRune([]byte(out), utf8.RuneError)
}
