package media

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/gabriel-vasile/mimetype"
)

const (
	MediaPDF = "application/pdf"
	MediaOLE = "application/x-ole-storage" // the container of .doc, .xls and of Office files with a password
	MediaKML = "application/vnd.google-earth.kml+xml"
	MediaICS = "text/calendar"
)

// Type is the media type that a file's content shows. A text can look like another type: one that begins with MZ is a program.
type Type struct{ mime *mimetype.MIME }

// Detect finds the type of a file from its first bytes.
func Detect(data []byte) Type {
	mime := mimetype.Detect(data)
	if at := bytes.Index(data[:min(len(data), 1024)], []byte("%PDF-")); mime.Is(MediaPDF) && at > 0 {
		mime = mimetype.Detect(data[:at]) // The library also finds a PDF inside an archive or a text.
	}
	return Type{mime}
}

// Is reports whether the type is one of these media types, or is based on one, as DOCX is on ZIP.
func (t Type) Is(media ...string) bool {
	for mime := t.mime; mime != nil; mime = mime.Parent() {
		if slices.ContainsFunc(media, mime.Is) {
			return true
		}
	}
	return false
}

// IsPicture reports whether the type is a common kind of bitmap.
func (t Type) IsPicture() bool {
	return t.Is("image/jpeg", "image/png", "image/gif", "image/webp", "image/tiff", "image/bmp", "image/x-icon")
}

// OtherArchive returns the name of an archive format other than ZIP, or "".
func (t Type) OtherArchive() string {
	switch {
	case t.Is("application/vnd.rar"):
		return "RAR"
	case t.Is("application/x-7z-compressed"):
		return "7z"
	case t.Is("application/gzip"):
		return "GZIP"
	}
	return ""
}

// Format is what a type is called in messages.
type Format struct{ ZH, EN string }

// Is says what it is.
func (f Format) Is() (zh, en string) {
	if first, _ := utf8.DecodeRuneInString(f.ZH); first < utf8.RuneSelf {
		return "这是 " + f.ZH, "This is " + f.EN
	}
	return "这是" + f.ZH, "This is " + f.EN
}

// formats are the files that people choose by mistake. A type stands before the one that it is based on.
var formats = []struct {
	media string
	Format
}{
	{MediaPDF, Format{"PDF 文件", "a PDF file"}},
	{mediaXLSX, Format{"Excel 工作簿", "an Excel workbook"}},
	{MediaDOCX, Format{"Word 文档", "a Word document"}},
	{"application/vnd.google-earth.kmz", Format{"KMZ", "KMZ"}},
	{MediaZIP, Format{"ZIP 压缩包", "a ZIP archive"}},
	{"application/vnd.rar", Format{"RAR 压缩包", "a RAR archive"}},
	{"application/x-7z-compressed", Format{"7z 压缩包", "a 7z archive"}},
	{MediaOLE, Format{"旧格式或设了打开密码的 Office 文件", "an Office file of an old format or with a password"}},
	{"image/vnd.dwg", Format{"CAD 图纸（DWG）", "a drawing (DWG)"}},
	{"application/vnd.shx", Format{"Shapefile", "a Shapefile"}},
	{MediaKML, Format{"KML", "KML"}},
	{MediaICS, Format{"日历文件（ICS）", "a calendar of appointments (ICS)"}},
}

// Format names the type, if it is one that people choose by mistake.
func (t Type) Format() (Format, bool) {
	if t.IsPicture() {
		return Format{"图片", "a picture"}, true
	}
	for _, f := range formats {
		if t.Is(f.media) {
			return f.Format, true
		}
	}
	return Format{}, false
}
