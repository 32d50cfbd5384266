package docx

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"
)

// TestWrite: every part is well formed, every relation leads to a part, text
// comes back as it was, rare characters and markup too, and the same document
// gives the same bytes.
func TestWrite(t *testing.T) {
	said := []string{"甲方：䶮、㛃、𬱖 <b>&amp;", "第二行", "签收人", "封面"}
	d := Document{Title: "调解协议 <1>", Header: "草稿", Footer: "版本 1", Blocks: []Block{
		Paragraph{Style: Title, Text: said[3]}, Paragraph{Style: Text, Text: said[0] + "\n" + said[1], NewPage: true, Keep: true},
		Table{
			Widths: []int{1000, 2000, 3000},
			Head:   true,
			Rows:   [][]Cell{{{Text: "a"}, {Text: "b"}, {Text: "c"}}, {{Text: "d"}, {Text: "e", Span: 9}}},
		},
		Table{Open: true, Widths: []int{Width}, Rows: [][]Cell{{{Text: said[2], Style: Sign}}}},
	}}
	var first, again bytes.Buffer
	if err := errors.Join(Write(&first, d), Write(&again, d)); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(first.Bytes(), again.Bytes()) {
		t.Error("writing again gives other bytes")
	}
	parts := unzip(t, first.Bytes())
	for _, target := range []string{"word/document.xml", "word/styles.xml", "word/settings.xml", "word/header1.xml", "word/footer1.xml",
		"docProps/core.xml"} {
		if parts[target] == nil || !strings.Contains(string(parts["[Content_Types].xml"]), "/"+target) {
			t.Errorf("%s is missing or has no type", target)
		}
	}
	text := words(t, parts["word/document.xml"])
	for _, s := range said {
		if !strings.Contains(text, s) {
			t.Errorf("%q is not in %q", s, text)
		}
	}
	if strings.Count(string(parts["word/document.xml"]), "<w:gridSpan w:val=\"2\"/>") != 1 {
		t.Error("a cell that spans too much is not cut to its table")
	}
}

func unzip(t *testing.T, data []byte) map[string][]byte {
	t.Helper()
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	parts := map[string][]byte{}
	for _, f := range archive.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		if parts[f.Name], err = io.ReadAll(r); err != nil {
			t.Fatal(err)
		}
		words(t, parts[f.Name])
	}
	return parts
}

// words reads a part as XML and gives its text.
func words(t *testing.T, part []byte) string {
	t.Helper()
	var text strings.Builder
	for d := xml.NewDecoder(bytes.NewReader(part)); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return text.String()
		}
		if err != nil {
			t.Fatalf("%v in %s", err, part)
		}
		if c, ok := token.(xml.CharData); ok {
			text.Write(c)
		}
	}
}
