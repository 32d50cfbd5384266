package sheet

import (
	"bytes"
	"errors"
	"io"

	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

// sniffed is more than media.Detect reads, also after a byte order mark is taken off.
const sniffed = 8192

var (
	utf8BOM = []byte{0xef, 0xbb, 0xbf}
	// encryptedPackage is the stream of an encrypted workbook (MS-OFFCRYPTO
	// 2.3.4.4), its name in UTF-16 as the directory of the container has it.
	encryptedPackage = utf16le("EncryptedPackage")
)

func utf16le(s string) []byte {
	out := make([]byte, 0, 2*len(s))
	for i := range len(s) {
		out = append(out, s[i], 0)
	}
	return out
}

// open tells by content alone what a file is: names are changed by hand, and
// media types are what the sender's computer makes of the name.
func open(r io.ReaderAt, size int64, o Options) (*Table, error) {
	head := make([]byte, min(size, sniffed))
	if _, err := r.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	head = bytes.TrimPrefix(head, utf8BOM)
	content := media.Detect(head)
	if content.Is(media.MediaZIP) {
		return openXLSX(r, size, o)
	}
	if err := refuseOtherFormat(content, head, r, size); err != nil {
		return nil, err
	}
	data := make([]byte, size)
	if _, err := io.ReadFull(io.NewSectionReader(r, 0, size), data); err != nil {
		return nil, err
	}
	return openCSV(data, o)
}

// refuseOtherFormat names the formats that people bring by mistake. A table may begin with the signature of a binary format,
// so that counts only in a file that is no text.
func refuseOtherFormat(content media.Type, head []byte, r io.ReaderAt, size int64) error {
	format, known := content.Format()
	binary := bytes.IndexByte(head, 0) >= 0
	switch {
	case content.Is(media.MediaOLE):
		encrypted, err := contains(r, size, encryptedPackage)
		if err != nil {
			return err
		}
		if encrypted {
			return errPassword()
		}
		return errOldExcel()
	case known && binary, content.Is(media.MediaPDF, media.MediaKML, media.MediaICS):
		return errNotWorkbook(format)
	case content.Is("application/json", "application/x-ndjson"):
		return errNotWorkbook(media.Format{ZH: "JSON 数据文件", EN: "a JSON file"})
	case isHTML(head):
		return errHTML()
	}
	return nil
}

// isHTML knows how exported pages begin. The detected type would miss <meta and include a heading such as <b>.
func isHTML(head []byte) bool {
	start := bytes.ToLower(bytes.TrimLeft(head, " \t\r\n"))
	for _, tag := range []string{"<!doctype html", "<html", "<table", "<meta", "<?xml"} {
		if bytes.HasPrefix(start, []byte(tag)) {
			return true
		}
	}
	return false
}

// contains looks for a short needle anywhere in the file.
func contains(r io.ReaderAt, size int64, needle []byte) (bool, error) {
	n, err := count(r, size, needle, 1)
	return n > 0, err
}

// count counts a short needle, up to most.
func count(r io.ReaderAt, size int64, needle []byte, most int) (int, error) {
	const block = 64 << 10
	buf := make([]byte, block+len(needle)-1)
	n := 0
	for at := int64(0); at < size && n < most; at += block {
		got, err := r.ReadAt(buf[:min(int64(len(buf)), size-at)], at)
		if err != nil && !errors.Is(err, io.EOF) {
			return n, err
		}
		n += bytes.Count(buf[:got], needle)
	}
	return n, nil
}
