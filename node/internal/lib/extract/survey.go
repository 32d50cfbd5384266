package extract

import (
	"errors"
	"math"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"
)

// boxSegments is the most segments that a rule or a box with round corners has.
const boxSegments = 18

// survey counts what a page of a PDF draws. It must be made before the text layer is loaded.
type survey struct {
	p               pdfium.Pdfium
	pictures, paths int
	curves          int                        // segments of the paths that are no rules or boxes
	area            float64                    // of all images, in square points
	picture         references.FPDF_PAGEOBJECT // the last image
	covered         bool                       // The stored image may differ from what the page shows.
	typeset         bool
}

func (s *survey) page(page requests.Page) error {
	objects, err := s.p.FPDFPage_CountObjects(&requests.FPDFPage_CountObjects{Page: page})
	if err != nil {
		return err
	}
	for i := range objects.Count {
		object, err := s.p.FPDFPage_GetObject(&requests.FPDFPage_GetObject{Page: page, Index: i})
		if err == nil {
			err = s.add(object.PageObject, 1)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// add counts an object. The forms around it multiply its area by scale.
func (s *survey) add(object references.FPDF_PAGEOBJECT, scale float64) error {
	kind, err := s.p.FPDFPageObj_GetType(&requests.FPDFPageObj_GetType{PageObject: object})
	if err != nil {
		return err
	}
	switch kind.Type {
	case enums.FPDF_PAGEOBJ_TEXT:
		return s.text(object)
	case enums.FPDF_PAGEOBJ_PATH: // One that lies over the image may black something out.
		s.paths, s.covered = s.paths+1, s.covered || s.pictures > 0
		segments, err := s.p.FPDFPath_CountSegments(&requests.FPDFPath_CountSegments{PageObject: object})
		if err != nil {
			return err
		}
		if segments.Count > boxSegments {
			s.curves += segments.Count
		}
	case enums.FPDF_PAGEOBJ_IMAGE, enums.FPDF_PAGEOBJ_FORM:
		place, err := s.p.FPDFPageObj_GetMatrix(&requests.FPDFPageObj_GetMatrix{PageObject: object})
		if err != nil {
			return err
		}
		m := place.Matrix
		scale *= math.Abs(float64(m.A*m.D - m.B*m.C))
		if kind.Type == enums.FPDF_PAGEOBJ_FORM {
			return s.form(object, scale)
		}
		s.pictures, s.area, s.picture = s.pictures+1, s.area+scale, object
	}
	return nil
}

func (s *survey) form(form references.FPDF_PAGEOBJECT, scale float64) error {
	objects, err := s.p.FPDFFormObj_CountObjects(&requests.FPDFFormObj_CountObjects{PageObject: form})
	if err != nil {
		return err
	}
	before := s.pictures
	for i := range objects.Count {
		object, err := s.p.FPDFFormObj_GetObject(&requests.FPDFFormObj_GetObject{PageObject: form, Index: uint64(i)})
		if err == nil {
			err = s.add(object.PageObject, scale)
		}
		if err != nil {
			return err
		}
	}
	s.covered = s.covered || s.pictures > before // A form may turn or clip its images.
	return nil
}

// text also saves lone characters, such as those between the figures of a date. In a font that is not embedded they have
// no width, and PDFium leaves them out of the text layer. Measured again with an outline, they have one.
func (s *survey) text(object references.FPDF_PAGEOBJECT) error {
	mode, asked := s.p.FPDFTextObj_GetTextRenderMode(&requests.FPDFTextObj_GetTextRenderMode{PageObject: object})
	bounds, measured := s.p.FPDFPageObj_GetBounds(&requests.FPDFPageObj_GetBounds{PageObject: object})
	if err := errors.Join(asked, measured); err != nil {
		return err
	}
	s.typeset = s.typeset || mode.TextRenderMode != enums.FPDF_TEXTRENDERMODE_INVISIBLE
	const leastWidth = 0.01 // PDFium's
	if bounds.Right-bounds.Left >= leastWidth {
		return nil
	}
	setMode := func(to enums.FPDF_TEXT_RENDERMODE) error {
		_, err := s.p.FPDFTextObj_SetTextRenderMode(&requests.FPDFTextObj_SetTextRenderMode{PageObject: object, TextRenderMode: to})
		return err
	}
	outlined := setMode(enums.FPDF_TEXTRENDERMODE_STROKE)
	_, widened := s.p.FPDFPageObj_SetStrokeWidth(&requests.FPDFPageObj_SetStrokeWidth{PageObject: object, StrokeWidth: 1})
	_, measured = s.p.FPDFPageObj_Transform(&requests.FPDFPageObj_Transform{PageObject: object,
		Transform: structs.FPDF_FS_MATRIX{A: 1, D: 1}})
	return errors.Join(outlined, widened, measured, setMode(mode.TextRenderMode))
}
