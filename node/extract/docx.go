package extract

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/xmltoken"
)

const (
	// maxParts bounds the directory of a container: an entry costs memory
	// before its size is known.
	maxParts = 2000
	// maxUnzipped bounds what its parts with text unpack to.
	maxUnzipped = 64 << 20
)

// withText are the parts of a document that people see. Word for the web calls
// the first document2.
var withText = regexp.MustCompile(`^word/(document\d*|header\d*|footer\d*|footnotes|endnotes)\.xml$`)

// body is the document without its headers, footers and notes.
var body = regexp.MustCompile(`^word/document\d*\.xml$`)

// WordBody returns the text of a DOCX file's body, with a line for each paragraph. Unlike Reader.Text, it refuses a text that is too long.
func WordBody(file []byte) (string, error) {
	text, err := wordParts(file, body)
	if len(text) >= MaxText*4 {
		return "", ErrUnreadable
	}
	return text, err
}

func docx(file []byte) (string, error) { return wordParts(file, withText) }

func wordParts(file []byte, parts *regexp.Regexp) (string, error) {
	if bytes.Count(file, []byte("PK\x01\x02")) > maxParts {
		return "", ErrUnreadable
	}
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	slices.SortFunc(z.File, func(a, b *zip.File) int { return strings.Compare(a.Name, b.Name) }) // the document first
	var out strings.Builder
	left := int64(maxUnzipped)
	for _, f := range z.File {
		if !parts.MatchString(f.Name) {
			continue
		}
		part, err := f.Open()
		if err != nil {
			return out.String(), fmt.Errorf("%w: %w", ErrUnreadable, err)
		}
		limited := &io.LimitedReader{R: part, N: left}
		err = errors.Join(paragraphs(limited, &out), part.Close())
		if left = limited.N; err != nil {
			return out.String(), fmt.Errorf("%w: %w", ErrUnreadable, err)
		}
	}
	return out.String(), nil
}

// paragraphs writes the text of a part of WordprocessingML.
func paragraphs(part io.Reader, out *strings.Builder) error {
	d := xmltoken.NewReader(part)
	inText := false
	for out.Len() < MaxText*4 {
		token, err := d.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		switch t := token.(type) {
		case xml.StartElement:
			inText = t.Name.Local == "t"
		case xml.EndElement:
			inText = false
			if name := t.Name.Local; name == "p" || name == "tab" || name == "br" {
				out.WriteByte('\n')
			}
		case xml.CharData:
			if inText {
				out.Write(t)
			}
		}
	}
	return nil
}
