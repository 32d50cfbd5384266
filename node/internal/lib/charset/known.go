package charset

import (
	"bytes"
	"unicode/utf8"
)

// Format is what a file is called that is no plain text.
type Format struct{ ZH, EN string }

// Is says what it is.
func (f Format) Is() (zh, en string) {
	if first, _ := utf8.DecodeRuneInString(f.ZH); first < utf8.RuneSelf {
		return "这是 " + f.ZH, "This is " + f.EN
	}
	return "这是" + f.ZH, "This is " + f.EN
}

// begins are files that people choose by mistake, by their first bytes.
var begins = []struct {
	mark string
	Format
}{
	{"%PDF-", Format{"PDF 文件", "a PDF file"}},
	{"Rar!", Format{"RAR 压缩包", "a RAR archive"}},
	{"7z\xbc\xaf\x27\x1c", Format{"7z 压缩包", "a 7z archive"}},
	{"\x89PNG", picture}, {"\xff\xd8\xff", picture}, {"GIF8", picture}, {"BM", picture},
	{"AC10", Format{"CAD 图纸（DWG）", "a drawing (DWG)"}},
	{"\x00\x00\x27\x0a", shapes},
	{"BEGIN:VCALENDAR", Format{"日历文件（ICS）", "a calendar of appointments (ICS)"}},
}

var (
	picture = Format{"图片", "a picture"}
	shapes  = Format{"Shapefile", "a Shapefile"}
)

// holds are archives by the names in them, the last for any other.
var holds = []struct {
	name string
	Format
}{
	{"xl/", Format{"Excel 工作簿", "an Excel workbook"}}, {"word/", Format{"Word 文档", "a Word document"}}, {".shp", shapes},
	{".kml", Format{"KMZ", "KMZ"}}, {"", Format{"ZIP 压缩包", "a ZIP archive"}},
}

// encrypted is the stream of an Office file with a password (MS-OFFCRYPTO
// 2.3.4.4), its name in UTF-16.
var encrypted = []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k\x00a\x00g\x00e\x00")

// Known names a file by its content, for whoever wanted a text.
func Known(data []byte) (Format, bool) {
	head := data[:min(len(data), 4096)]
	switch {
	case bytes.HasPrefix(head, []byte("PK\x03\x04")):
		for _, h := range holds {
			if bytes.Contains(data, []byte(h.name)) {
				return h.Format, true
			}
		}
	case bytes.HasPrefix(head, []byte{0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1}):
		if bytes.Contains(data, encrypted) {
			return Format{"设了打开密码的文件", "a file with a password"}, true
		}
		return Format{"旧格式的 Office 文件（.xls、.doc、.et、.wps）", "an old Office file (.xls, .doc, .et, .wps)"}, true
	case bytes.Contains(head, []byte("<kml")):
		return Format{"KML", "KML"}, true
	}
	for _, b := range begins {
		// A column of a table may be called BM.
		if bytes.HasPrefix(head, []byte(b.mark)) && (b.mark != "BM" || bytes.IndexByte(head[:min(len(head), 32)], 0) >= 0) {
			return b.Format, true
		}
	}
	return Format{}, false
}
