package office

import (
	"bytes"
	"encoding/base64"
	"errors"
	"regexp"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
)

// withoutNULs drops the zero bytes that pad a text or stray into it, and keeps those of UTF-16 and of binary files.
func withoutNULs(data []byte) []byte {
	body := bytes.TrimRight(data, "\x00")
	if len(body) == 0 || bytes.IndexByte(data, 0) < 0 {
		return data
	}
	runs := 0
	for range bytes.FieldsFuncSeq(body, func(r rune) bool { return r == 0 }) {
		runs++
	}
	if runs <= 2+len(body)/200 && !starts(data, "\xff\xfe", "\xfe\xff") {
		bare := bytes.ReplaceAll(body, []byte{0}, nil)
		if _, err := charset.Text(bare); err == nil {
			return bare
		}
	}
	return cut(data, 0, len(body)+len(body)%2) // The last character of UTF-16 may end with a zero.
}

// decode returns a text in UTF-8. It tolerates a few broken characters, and gives ErrUnknown for anything else.
func decode(data []byte) ([]byte, error) {
	text, err := charset.Text(withoutNULs(data))
	if damaged := new(charset.DamagedError); err != nil && !errors.As(err, &damaged) {
		return nil, ErrUnknown
	}
	odd := 0
	for _, c := range text {
		if c == '\ufffd' || c < '\t' || c > '\r' && c < '\x1a' {
			odd++
		}
	}
	if odd > (len(text)+180)/200 {
		return nil, ErrUnknown
	}
	return []byte(text), nil
}

var (
	mimeStart = regexp.MustCompile(`(?i)^([\w-]+:.*\n([ \t].*\n)*)*mime-version:`)
	htmlStart = regexp.MustCompile(`(?i)<(!doctype html|html|head|meta|body|table|div|style|p|h\d)[\s>]`)
	lineEnds  = strings.NewReplacer("\r\n", "\n", "\r", "\n")
)

// textual reads plain text, and the markup that office systems save under the names .doc and .xls.
func (r *reader) textual(data []byte) error {
	if trimmed := bytes.TrimLeft(data, "\ufeff \r\n"); mimeStart.Match(cut(trimmed, 0, 8192)) {
		return r.mht(trimmed)
	}
	text, err := decode(data)
	if err != nil {
		return err
	}
	head := bytes.TrimSpace(cut(text, 0, 8192))
	has := func(s string) bool { return starts(head, "<") && bytes.Contains(head, []byte(s)) }
	switch {
	case has(":wordDocument"), has("<pkg:package"), has("office:spreadsheet") && !has("<html"):
		return r.flatXML(text)
	case starts(head, "<") && htmlStart.Match(head):
		return r.html(text)
	}
	r.write(lineEnds.Replace(string(text)))
	return nil
}

// flatXML reads a document or workbook that Office saved as a single XML file.
func (r *reader) flatXML(data []byte) error {
	inCell := false
	return r.walkXML(data, func(t tag) {
		if inCell {
			r.write(strings.TrimSuffix(t.text, "T00:00:00.000"))
		}
		switch t.name {
		case "Data":
			inCell = true
		case "/Data":
			inCell = false
			r.write("\t")
		case "/Row":
			r.endRow()
		case "/binData", "/binaryData":
			r.picture(fromBase64(t.text))
		default:
			r.prose(t)
		}
	})
}

func fromBase64(s string) ([]byte, error) {
	return base64.StdEncoding.DecodeString(strings.NewReplacer(" ", "", "\t", "").Replace(s))
}
