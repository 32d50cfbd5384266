package extract

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/simplifiedchinese"
	textunicode "golang.org/x/text/encoding/unicode"

	"github.com/fengqiao/fengqiao/node/internal/lib/office"
)

const (
	pdfType  = "application/pdf"
	docxType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	xlsxType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
	said     = "屋檐滴水，赔偿12,500元。"
)

// sample reads a file of testdata. All hold the sentence above, and two words
// on a second page: printed by Chromium, and written by LibreOffice.
func sample(t testing.TB, name string) []byte {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func workbook(t testing.TB) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	_, err := f.NewSheet("第二页")
	for cell, text := range map[string]string{"A1": "事由", "A2": "屋檐滴水", "B2": "赔偿12,500元"} {
		err = errors.Join(err, f.SetCellValue("Sheet1", cell, text))
	}
	var out bytes.Buffer
	if err = errors.Join(err, f.SetCellValue("第二页", "C3", "回访记录"), f.Write(&out)); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func encoded(t testing.TB, text string, as interface {
	Bytes([]byte) ([]byte, error)
}) []byte {
	t.Helper()
	b, err := as.Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// read returns the text of a file by the calls that the reader of attachments makes.
func read(ctx context.Context, r *Reader, media string, file []byte) (string, error) {
	var text strings.Builder
	if media != pdfType {
		for part, err := range office.Parts(file) {
			if err != nil {
				return "", errors.Join(ErrUnreadable, err)
			}
			text.WriteString(part.Text)
		}
		return text.String(), nil
	}
	err := r.Contents(ctx, file, 0, func(int, []string) {}, func(page Sheet, err error) bool {
		text.WriteString(page.Text)
		return err == nil
	})
	return text.String(), err
}

// TestText: every kind of file as programs of offices and townships write it.
func TestText(t *testing.T) {
	var r Reader
	defer r.Close()
	text := said + "\r\n\r\n回访记录"
	for name, c := range map[string]struct {
		media string
		file  []byte
	}{
		"chromium.pdf":    {pdfType, sample(t, "chromium.pdf")},
		"libreoffice.pdf": {pdfType, sample(t, "libreoffice.pdf")},
		"docx":            {docxType, sample(t, "libreoffice.docx")},
		"word online":     {docxType, renamed(t, sample(t, "libreoffice.docx"), "word/document.xml", "word/document2.xml")},
		"xlsx":            {xlsxType, workbook(t)},
		"utf-8":           {"text/plain", []byte("\ufeff" + text)},
		"gbk":             {"text/plain", encoded(t, text, simplifiedchinese.GBK.NewEncoder())},
		"utf-16":          {"text/plain", encoded(t, text, textunicode.UTF16(textunicode.LittleEndian, textunicode.UseBOM).NewEncoder())},
	} {
		got, err := read(t.Context(), &r, c.media, c.file)
		for _, want := range []string{"屋檐滴水", "赔偿12,500元", "回访记录"} {
			if err != nil || !strings.Contains(strings.ReplaceAll(got, " ", ""), want) {
				t.Errorf("%s: %q %v, want %s", name, got, err, want)
			}
		}
	}
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := read(gone, &r, pdfType, sample(t, "chromium.pdf")); !errors.Is(err, ErrUnreadable) {
		t.Errorf("a box that stops: %v", err)
	}
	if got, err := read(t.Context(), &r, pdfType, sample(t, "libreoffice.pdf")); err != nil || got == "" {
		t.Errorf("after that: %q %v", got, err)
	}
}

// renamed gives an archive in which one part has another name.
func renamed(t *testing.T, file []byte, from, to string) []byte {
	t.Helper()
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, f := range archive.File {
		if f.Name == from {
			f.Name = to
		}
		if err := z.Copy(f); err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// spoil damages a file as disks, lines and people do.
func spoil(r *rand.Rand, file []byte) []byte {
	out := bytes.Clone(file)
	switch at := r.IntN(len(out)); r.IntN(4) {
	case 0:
		return out[:at]
	case 1:
		clear(out[at:min(at+1024, len(out))])
	case 2:
		return append(out[at:], out[:at]...)
	default:
		for range 1 + r.IntN(20) {
			out[r.IntN(len(out))] = byte(r.Uint32())
		}
	}
	return out
}

// TestDamagedFiles: whatever a file holds, there is an answer, and the next
// one is read as if nothing had been.
func TestDamagedFiles(t *testing.T) {
	var r Reader
	defer r.Close()
	random := rand.New(rand.NewPCG(5, 5))
	for media, c := range map[string]struct {
		file  []byte
		cases int
	}{
		pdfType: {sample(t, "libreoffice.pdf"), 20}, docxType: {sample(t, "libreoffice.docx"), 300}, xlsxType: {workbook(t), 300},
	} {
		for i := range c.cases {
			text, err := read(t.Context(), &r, media, spoil(random, c.file))
			if err != nil && !errors.Is(err, ErrUnreadable) || !utf8.ValidString(text) {
				t.Fatalf("%s, %d: %q %v", media, i, text, err)
			}
		}
		if text, err := read(t.Context(), &r, media, c.file); err != nil || !strings.Contains(text, "屋檐滴水") {
			t.Errorf("%s after the damaged ones: %q %v", media, text, err)
		}
	}
}

// TestBombs: small files that unpack to far more, or nest without end.
func TestBombs(t *testing.T) {
	packed := func(name string, parts int, body io.Reader) []byte {
		var out bytes.Buffer
		z := zip.NewWriter(&out)
		w, err := z.Create(name)
		if err == nil {
			_, err = io.Copy(w, body)
		}
		for range parts {
			_, failed := z.Create("word/x")
			err = errors.Join(err, failed)
		}
		if err = errors.Join(err, z.Close()); err != nil {
			t.Fatal(err)
		}
		return out.Bytes()
	}
	for name, file := range map[string][]byte{
		"blank":  packed("word/document.xml", 0, io.LimitReader(blanks{}, 129<<20)),
		"nested": packed("word/document.xml", 0, strings.NewReader(strings.Repeat("<a>", 10<<20))),
		"text":   packed("word/document.xml", 0, strings.NewReader("<t>"+strings.Repeat("长", 10<<20)+"</t>")),
		"parts":  packed("word/document.xml", 20_001, strings.NewReader("<t>长</t>")),
	} {
		text, err := WordBody(file)
		if len(text) > maxBody || err != nil && !errors.Is(err, ErrUnreadable) {
			t.Errorf("%s: %d bytes, %v", name, len(text), err)
		}
	}
	crowded := packed("word/document.xml", 0, strings.NewReader("<p"+strings.Repeat(` a=""`, 100_000)+"/>"))
	if _, err := WordBody(crowded); !errors.Is(err, ErrUnreadable) {
		t.Errorf("an element with 100,000 attributes: %v", err)
	}
}

type blanks struct{}

func (blanks) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = ' '
	}
	return len(p), nil
}

func FuzzWordBody(f *testing.F) {
	f.Add(sample(f, "libreoffice.docx"))
	f.Add(workbook(f))
	f.Fuzz(func(t *testing.T, file []byte) {
		if text, err := WordBody(file); err != nil && !errors.Is(err, ErrUnreadable) || len(text) > maxBody {
			t.Errorf("%d bytes, %v", len(text), err)
		}
	})
}
