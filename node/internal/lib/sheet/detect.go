package sheet

import (
	"bytes"
	"errors"
	"io"

	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
)

const sniffed = 4096

var (
	zipMagic = []byte("PK\x03\x04")
	oleMagic = []byte{0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1}
	utf8BOM  = []byte{0xef, 0xbb, 0xbf}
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
	if err := refuseByName(head, r, size); err != nil {
		return nil, err
	}
	if bytes.HasPrefix(head, zipMagic) {
		return openXLSX(r, size, o)
	}
	data := make([]byte, size)
	if _, err := io.ReadFull(io.NewSectionReader(r, 0, size), data); err != nil {
		return nil, err
	}
	return openCSV(data, o)
}

// refuseByName answers the formats that people bring by mistake.
func refuseByName(head []byte, r io.ReaderAt, size int64) error {
	switch {
	case bytes.HasPrefix(head, oleMagic):
		encrypted, err := contains(r, size, encryptedPackage)
		if err != nil {
			return err
		}
		if encrypted {
			return errPassword()
		}
		return errOldExcel()
	case bytes.HasPrefix(bytes.TrimLeft(bytes.TrimPrefix(head, utf8BOM), " \t\r\n"), []byte("{")):
		return errNotWorkbook(charset.Format{ZH: "JSON 数据文件", EN: "a JSON file"})
	case isHTML(head) && !bytes.Contains(head, []byte("<kml")):
		return errHTML()
	}
	if f, known := charset.Known(head); known && !bytes.HasPrefix(head, zipMagic) {
		return errNotWorkbook(f)
	}
	return nil
}

func isHTML(head []byte) bool {
	start := bytes.ToLower(bytes.TrimLeft(bytes.TrimPrefix(head, utf8BOM), " \t\r\n"))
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
