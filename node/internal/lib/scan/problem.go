package scan

import (
	"errors"
	"image/jpeg"
	"image/png"
	"strings"

	"github.com/hhrutter/tiff"
	"golang.org/x/image/bmp"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
	"github.com/fengqiao/fengqiao/node/internal/lib/office"
)

// Problem says why a file or a page cannot be read. Its values are stored.
type Problem string

// The problems.
const (
	Broken        Problem = "broken"
	Locked        Problem = "locked"
	TooLarge      Problem = "too_large"
	TooManyPages  Problem = "too_many_pages"
	TooSlow       Problem = "too_slow"
	TooHungry     Problem = "memory"
	FaxTwoD       Problem = "fax_2d"
	OldJPEG       Problem = "old_jpeg"
	Unsupported   Problem = "unsupported"
	NoWeights     Problem = "no_weights"
	HEIC          Problem = "heic"
	OtherArchive  Problem = "other_archive"
	Unknown       Problem = "unknown_format"
	Bomb          Problem = "unpacks_too_large"
	TooLong       Problem = "too_long"
	Abandoned     Problem = "abandoned"
	Garbled       Problem = "garbled"
	OfficeFeature Problem = "office_feature"
	PinnedFile    Problem = "pinned_file"
	NoPicture     Problem = "no_picture" // only of Show
)

var problemTexts = map[Problem]domain.Text{
	Broken: {ZH: "文件已损坏或不完整，请重新扫描或另存后上传", EN: "The file is damaged or incomplete. Scan it or save it again."},
	Locked: {ZH: "文件设了密码，或是受保护的工作簿。请去掉密码、撤销工作簿保护或另存为新的 XLSX 后上传",
		EN: "The file needs a password, or is a protected workbook. Remove the password or the protection, or save it as a new XLSX."},
	TooLarge: {ZH: "图像超过 5200 万像素，请用 200 至 300 dpi 重新扫描",
		EN: "The image has more than 52 million pixels. Scan it again at 200 to 300 dpi."},
	TooManyPages: {ZH: "只识别了前 500 页，其余请拆成另一个文件上传", EN: "Only the first 500 pages were read. Attach the rest as another file."},
	TooSlow: {ZH: "识别超时，请拆成小文件，或用 200 至 300 dpi 重新扫描",
		EN: "Reading took too long. Split the file, or scan it again at 200 to 300 dpi."},
	TooHungry: {ZH: "占用内存过多，请拆成小文件，或用 200 至 300 dpi 重新扫描",
		EN: "Reading needs too much memory. Split the file, or scan it again at 200 to 300 dpi."},
	FaxTwoD: {ZH: "不支持 G3 二维（MR）压缩的 TIFF，请改存为 G4 压缩或 PDF",
		EN: "TIFF with two-dimensional G3 (MR) compression is not supported. Save it with G4 or as PDF."},
	OldJPEG: {ZH: "不支持旧式 JPEG 压缩的 TIFF，请改存为 LZW 压缩或 PDF",
		EN: "TIFF with old-style JPEG compression is not supported. Save it with LZW or as PDF."},
	Unsupported: {ZH: "不支持这种压缩或颜色格式，请改存为普通的 JPEG 或 PDF",
		EN: "This compression or colour format is not supported. Save it as an ordinary JPEG or as PDF."},
	NoWeights: {ZH: "本机未安装文字识别模型，请联系管理员，安装后会自动识别",
		EN: "This box has no OCR model. Ask the administrator to install it, and the pictures will be read."},
	HEIC: {ZH: "不能识别 HEIC、AVIF 照片，请改存为 JPEG 后上传", EN: "HEIC and AVIF photos cannot be read. Attach it as JPEG."},
	OtherArchive: {ZH: "不能打开 RAR、7z、GZIP 压缩包，请解压后上传，或改存为 ZIP",
		EN: "RAR, 7z and GZIP archives cannot be opened. Attach the files themselves, or pack them as ZIP."},
	Unknown: {ZH: "不能识别这种格式，请另存为 PDF、DOCX 或 XLSX 后上传", EN: "This format cannot be read. Attach it as PDF, DOCX or XLSX."},
	Bomb:    {ZH: "文件解压后过大，请拆成小文件，或只上传需要的部分", EN: "The file unpacks to too much. Split it, or attach only what is needed."},
	TooLong: {ZH: "文件过长，只读了前面的部分，其余请拆成另一个文件上传",
		EN: "The file is too long, and only its beginning was read. Attach the rest as another file."},
	Abandoned: {ZH: "超出限制的页太多，后面的没有再读，请拆成小文件上传",
		EN: "Too many pages exceeded a limit, so the rest was not read. Attach it as smaller files."},
	OfficeFeature: {ZH: "不能识别这种文档格式或其中嵌入的图形、对象，请另存为 PDF 后上传",
		EN: "This kind of document, or a drawing or object in it, cannot be read. Attach it as PDF."},
	Garbled: {ZH: "文字是乱码，或用了只有文件自带字体才能显示的字，请上传原文档，或打印后扫描",
		EN: "The text is scrambled, or only the file's own font can show it. Attach the original document, or print and scan it."},
	PinnedFile: {ZH: "批注里夹带的附件没有识别，请从 PDF 中另存出来后单独上传",
		EN: "A file inside a comment was not read. Save it from the PDF and attach it separately."},
	NoPicture: {ZH: "这一页只有文字，版式请下载原文件查看", EN: "This page is only text. Download the file to see its layout."},
}

// costly reports whether finding the problem used up one of the limits.
func (p Problem) costly() bool { return p == TooSlow || p == TooHungry || p == Bomb }

func (p Problem) Error() string { return "scan: " + string(p) }

// Text says the problem and what to do about it.
func (p Problem) Text() domain.Text {
	if text, known := problemTexts[p]; known {
		return text
	}
	return domain.Text{ZH: "不能识别", EN: "It cannot be read."} // A later release found it.
}

// problemOf names what a decoder complained of.
func problemOf(err error) Problem {
	var known Problem
	var feature tiff.UnsupportedError
	switch {
	case errors.As(err, &known):
		return known
	case errors.Is(err, extract.ErrLocked), errors.Is(err, office.ErrEncrypted):
		return Locked
	case errors.Is(err, office.ErrTooLarge):
		return Bomb
	case errors.Is(err, office.ErrUnknown):
		return Unknown
	case errors.Is(err, office.ErrUnsupported):
		return OfficeFeature
	case errors.As(err, &feature) && strings.Contains(string(feature), "2-D"):
		return FaxTwoD
	case feature != "", errors.Is(err, bmp.ErrUnsupported),
		errors.As(err, new(jpeg.UnsupportedError)), errors.As(err, new(png.UnsupportedError)):
		return Unsupported
	}
	return Broken
}
