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
	// Scanned is false for a page that has a text layer, or nothing that could hold words.
	Scanned bool
	// Image is set if the page is a single image. Decoding that is far quicker than Draw.
	Image *StoredImage
	// Draw renders the page at about 200 dpi, which takes seconds. The result is valid until the visit returns.
	Draw func() (image.Image, error)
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
	manyPaths  = 100
	drawPixels = 4_000_000
)

// Sheets visits the pages of a PDF from an index on, until visit returns false. It tells begin the number of pages first.
// A page that cannot be loaded is visited with its error. Sheets has no time limit of its own.
func (r *Reader) Sheets(ctx context.Context, file []byte, from int, begin func(total int), visit func(Sheet, error) bool) error {
	source := &requests.OpenDocument{FileReader: bytes.NewReader(file), FileReaderSize: int64(len(file))}
	err := r.open(ctx, source, func(p pdfium.Pdfium, doc references.FPDF_DOCUMENT) error {
		pages, err := p.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: doc})
		if err != nil {
			return err
		}
		begin(pages.PageCount)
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
}

func (o *openPage) sheet() (Sheet, error) {
	out := Sheet{Draw: o.draw}
	text, err := o.p.GetPageText(&requests.GetPageText{Page: o.page})
	if err != nil || letters(text.Text) >= fewLetters {
		return out, err
	}
	objects, err := o.p.FPDFPage_CountObjects(&requests.FPDFPage_CountObjects{Page: o.page})
	if err != nil {
		return out, err
	}
	var only references.FPDF_PAGEOBJECT
	pictures, paths, covered := 0, 0, false
	for i := 0; i < objects.Count && pictures < 2 && paths < manyPaths; i++ {
		object, err := o.p.FPDFPage_GetObject(&requests.FPDFPage_GetObject{Page: o.page, Index: i})
		if err != nil {
			return out, err
		}
		kind, err := o.p.FPDFPageObj_GetType(&requests.FPDFPageObj_GetType{PageObject: object.PageObject})
		if err != nil {
			return out, err
		}
		switch kind.Type {
		case enums.FPDF_PAGEOBJ_IMAGE:
			pictures, only = pictures+1, object.PageObject
		case enums.FPDF_PAGEOBJ_FORM: // It may hold images.
			pictures, covered = pictures+1, true
		case enums.FPDF_PAGEOBJ_PATH: // One that lies over the image may black something out.
			paths, covered = paths+1, covered || pictures > 0
		}
	}
	out.Scanned = pictures > 0 || paths >= manyPaths
	if pictures == 1 && !covered && paths < manyPaths {
		out.Image = o.stored(only)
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
