package extract

import (
	"bytes"
	"context"
	"errors"
	"image"
	"math"
	"unicode"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/enums"
	pdferrors "github.com/klippa-app/go-pdfium/errors"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"
)

// ErrLocked comes with ErrUnreadable for a PDF that needs a password.
var ErrLocked = errors.New("extract: the file needs a password")

// Sheet is one page of a PDF, for somebody who reads its picture.
type Sheet struct {
	// Scanned is true if the page may show words that are not in Text: in a large image, or drawn as outlines.
	Scanned bool
	// Image is set if a scanned page has a single image. Decoding that is far quicker than Draw.
	Image *StoredImage
	// Draw renders the page at about 200 dpi, which takes seconds. The result is valid until the visit returns.
	Draw func() (image.Image, error)
	// Text is the text layer with line ends and with tabs between cells, followed by what was typed into fields and comments.
	Text string
	// Boxes are the places of the cells and undivided lines of the text layer, in tenths of a point to the right and down.
	Boxes []image.Rectangle
	// Typeset is true if some text is visible, unlike the layer that a scanner hides behind its image.
	Typeset bool
	// Pinned is true if a comment on the page holds a file. Contents does not name such files.
	Pinned bool
}

// StoredImage is an image as a PDF stores it.
type StoredImage struct {
	Filter        string // such as DCTDecode
	Data          []byte
	Width, Height int
	Bits          int // of a pixel: 1, 8 for grey or 24 for RGB
	Turns         int // clockwise quarters by which the page shows it
}

const (
	// fewLetters is more than the watermark or page number that scanner programs add as text.
	fewLetters = 50
	// manyPaths suggests print that was converted to outlines.
	manyPaths = 100
	// manyCurves tells such print from the rules of a table, beside any amount of text.
	manyCurves = 1000
	// largeImage is a share of the page, between that of a seal and that of an identity card.
	largeImage = 0.04
	drawPixels = 4_000_000
)

// streamed lets PDFium read a file without a copy in its own memory.
func streamed(file []byte) *requests.OpenDocument {
	return &requests.OpenDocument{FileReader: bytes.NewReader(file), FileReaderSize: int64(len(file))}
}

// Contents visits the pages of a PDF from an index on, until visit returns false. It first tells begin the number of pages and the
// names of the embedded files. A page that cannot be loaded is visited with its error. Contents has no time limit of its own.
func (r *Reader) Contents(ctx context.Context, file []byte, from int,
	begin func(pages int, embedded []string), visit func(Sheet, error) bool) error {
	err := r.open(ctx, streamed(file), func(p pdfium.Pdfium, doc references.FPDF_DOCUMENT) error {
		pages, err := p.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: doc})
		if err != nil {
			return err
		}
		names, err := embeddedNames(p, doc)
		if err != nil {
			return err
		}
		begin(pages.PageCount, names)
		for i, more := from, true; more && i < pages.PageCount; i++ {
			page := &openPage{p: p, page: requests.Page{ByIndex: &requests.PageByIndex{Document: doc, Index: i}}}
			more = visit(page.sheet())
			if page.release != nil {
				page.release()
			}
		}
		return nil
	})
	if errors.Is(err, pdferrors.ErrPassword) || errors.Is(err, pdferrors.ErrSecurity) {
		err = errors.Join(err, ErrLocked)
	}
	return err
}

type openPage struct {
	p       pdfium.Pdfium
	page    requests.Page
	release func() // frees what draw made
	pinned  bool
}

func (o *openPage) sheet() (out Sheet, err error) {
	out.Draw = o.draw
	size, err := o.p.GetPageSize(&requests.GetPageSize{Page: o.page})
	if err != nil {
		return out, err
	}
	s := survey{p: o.p}
	if err := s.page(o.page); err != nil {
		return out, err
	}
	if out.Text, out.Boxes, err = o.text(); err != nil {
		return out, err
	}
	n := letters(out.Text)
	outlined := s.curves >= manyCurves || n < fewLetters && s.paths >= manyPaths
	out.Typeset, out.Pinned = s.typeset, o.pinned
	out.Scanned = outlined || s.pictures > 0 && (n < fewLetters || s.area >= largeImage*size.Width*size.Height)
	if out.Scanned && s.pictures == 1 && !s.covered && !outlined {
		out.Image = o.stored(s.picture)
	}
	return out, nil
}

func letters(text string) (n int) {
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			n++
		}
	}
	return n
}

// stored returns nil for an image that needs more than decoding and turning, or that PDFium cannot describe. Such a page is drawn.
func (o *openPage) stored(object references.FPDF_PAGEOBJECT) *StoredImage {
	filters, err := o.p.FPDFImageObj_GetImageFilterCount(&requests.FPDFImageObj_GetImageFilterCount{ImageObject: object})
	if err != nil || filters.Count != 1 {
		return nil
	}
	filter, err := o.p.FPDFImageObj_GetImageFilter(&requests.FPDFImageObj_GetImageFilter{ImageObject: object})
	if err != nil || filter.ImageFilter == "JBIG2Decode" || filter.ImageFilter == "JPXDecode" { // Describing these decodes them.
		return nil
	}
	about, err := o.p.FPDFImageObj_GetImageMetadata(&requests.FPDFImageObj_GetImageMetadata{ImageObject: object, Page: o.page})
	if err != nil {
		return nil
	}
	m := about.ImageMetadata
	out := &StoredImage{Filter: filter.ImageFilter, Width: int(m.Width), Height: int(m.Height), Bits: int(m.BitsPerPixel)}
	switch m.Colorspace {
	case enums.FPDF_COLORSPACE_DEVICEGRAY, enums.FPDF_COLORSPACE_DEVICERGB, enums.FPDF_COLORSPACE_CALGRAY,
		enums.FPDF_COLORSPACE_CALRGB, enums.FPDF_COLORSPACE_ICCBASED:
	default:
		if out.Bits != 1 {
			return nil
		}
	}
	place, placed := o.p.FPDFPageObj_GetMatrix(&requests.FPDFPageObj_GetMatrix{PageObject: object})
	rotation, rotated := o.p.FPDFPage_GetRotation(&requests.FPDFPage_GetRotation{Page: o.page})
	raw, read := o.p.FPDFImageObj_GetImageDataRaw(&requests.FPDFImageObj_GetImageDataRaw{ImageObject: object})
	if placed != nil || rotated != nil || read != nil {
		return nil
	}
	turns, plain := turnsOf(place.Matrix, out.Width, out.Height)
	if !plain {
		return nil
	}
	out.Data, out.Turns = raw.Data, (turns+int(rotation.PageRotation))%4
	return out
}

// turnsOf returns the clockwise quarters of a matrix that neither mirrors, slants nor much stretches an image.
func turnsOf(m structs.FPDF_FS_MATRIX, width, height int) (turns int, plain bool) {
	a, b, c, d := float64(m.A), float64(m.B), float64(m.C), float64(m.D)
	across, up := math.Hypot(a, b), math.Hypot(c, d)
	quarters := math.Atan2(-b, a) / (math.Pi / 2)
	stretch := across * float64(height) / (up * float64(width))
	plain = a*d-b*c > 0.99*across*up && math.Abs(quarters-math.Round(quarters)) < 0.05 && stretch > 0.85 && stretch < 1.18
	return (int(math.Round(quarters)) + 4) % 4, plain
}

func (o *openPage) draw() (image.Image, error) {
	size, err := o.p.GetPageSize(&requests.GetPageSize{Page: o.page})
	if err != nil {
		return nil, err
	}
	scale := math.Sqrt(drawPixels / max(size.Width*size.Height, 1))
	drawn, err := o.p.RenderPageInPixels(&requests.RenderPageInPixels{Page: o.page, RenderFlags: enums.FPDF_RENDER_FLAG_ANNOT,
		Width: max(1, int(size.Width*scale)), Height: max(1, int(size.Height*scale))})
	if err != nil {
		return nil, err
	}
	o.release = drawn.Cleanup
	return drawn.Result.RenderedImage, nil
}
