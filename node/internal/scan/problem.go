package scan

import (
	"errors"
	"image/jpeg"
	"image/png"
	"strings"

	"github.com/hhrutter/tiff"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/extract"
)

// Problem says why a file or a page cannot be read. Its values are stored.
type Problem string

// The problems.
const (
	Broken       Problem = "broken"
	Locked       Problem = "locked"
	TooLarge     Problem = "too_large"
	TooManyPages Problem = "too_many_pages"
	TooSlow      Problem = "too_slow"
	TooHungry    Problem = "memory"
	FaxTwoD      Problem = "fax_2d"
	OldJPEG      Problem = "old_jpeg"
	Unsupported  Problem = "unsupported"
	NoWeights    Problem = "no_weights"
)

var problemTexts = map[Problem]domain.Text{
	Broken: {ZH: "文件已损坏或不完整，请重新扫描", EN: "The file is damaged or incomplete. Scan it again."},
	Locked: {ZH: "PDF 设了密码，请去掉密码后重新上传", EN: "The PDF needs a password. Attach it again without one."},
	TooLarge: {ZH: "图像超过 5200 万像素，请用 200 至 300 dpi 重新扫描",
		EN: "The image has more than 52 million pixels. Scan it again at 200 to 300 dpi."},
	TooManyPages: {ZH: "只识别了前 500 页，其余请拆成另一个文件上传", EN: "Only the first 500 pages were read. Attach the rest as another file."},
	TooSlow:      {ZH: "识别超时，请用 200 至 300 dpi 重新扫描", EN: "Reading took too long. Scan it again at 200 to 300 dpi."},
	TooHungry:    {ZH: "图像占用内存过多，请用 200 至 300 dpi 重新扫描", EN: "The image needs too much memory. Scan it again at 200 to 300 dpi."},
	FaxTwoD: {ZH: "不支持 G3 二维（MR）压缩的 TIFF，请改存为 G4 压缩或 PDF",
		EN: "TIFF with two-dimensional G3 (MR) compression is not supported. Save it with G4 or as PDF."},
	OldJPEG: {ZH: "不支持旧式 JPEG 压缩的 TIFF，请改存为 LZW 压缩或 PDF",
		EN: "TIFF with old-style JPEG compression is not supported. Save it with LZW or as PDF."},
	Unsupported: {ZH: "不支持这种压缩或颜色格式，请改存为普通的 JPEG 或 PDF",
		EN: "This compression or colour format is not supported. Save it as an ordinary JPEG or as PDF."},
}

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
	case errors.Is(err, extract.ErrLocked):
		return Locked
	case errors.As(err, &feature) && strings.Contains(string(feature), "2-D"):
		return FaxTwoD
	case feature != "", errors.As(err, new(jpeg.UnsupportedError)), errors.As(err, new(png.UnsupportedError)):
		return Unsupported
	}
	return Broken
}
