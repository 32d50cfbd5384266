package extract

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"
)

// Insertion is a PDF whose pages go into another.
type Insertion struct {
	File   []byte
	At     int // index of its first page in the result
	Number int // that is printed on it
}

// Pages counts those of a PDF.
func (r *Reader) Pages(ctx context.Context, file []byte) (n int, err error) {
	err = r.with(ctx, file, func(p pdfium.Pdfium, doc references.FPDF_DOCUMENT) error {
		pages, err := p.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: doc})
		if err == nil {
			n = pages.PageCount
		}
		return err
	})
	if err == nil && (n < 1 || n > maxPages) {
		err = fmt.Errorf("%w: %d pages", ErrUnreadable, n)
	}
	return n, err
}

// Insert puts PDFs into one, in the order of their places, and numbers their pages.
func (r *Reader) Insert(ctx context.Context, file []byte, all []Insertion) (out []byte, err error) {
	if len(all) == 0 {
		return file, nil
	}
	err = r.with(ctx, file, func(p pdfium.Pdfium, doc references.FPDF_DOCUMENT) error {
		for _, one := range all {
			if err := insert(p, doc, one); err != nil {
				return err
			}
		}
		saved, err := p.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: doc, Flags: requests.SaveFlagNoIncremental})
		if err == nil {
			out = *saved.FileBytes
		}
		return err
	})
	return out, err
}

func insert(p pdfium.Pdfium, into references.FPDF_DOCUMENT, one Insertion) error {
	from, err := p.OpenDocument(&requests.OpenDocument{File: &one.File})
	if err != nil {
		return err
	}
	pages, err := p.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: from.Document})
	if err == nil {
		_, err = p.FPDF_ImportPages(&requests.FPDF_ImportPages{Source: from.Document, Destination: into, Index: one.At})
	}
	for i := 0; err == nil && i < pages.PageCount; i++ {
		err = number(p, into, one.At+i, one.Number+i)
	}
	_, closed := p.FPDF_CloseDocument(&requests.FPDF_CloseDocument{Document: from.Document})
	return errors.Join(err, closed)
}

func number(p pdfium.Pdfium, doc references.FPDF_DOCUMENT, index, n int) error {
	page := requests.Page{ByIndex: &requests.PageByIndex{Document: doc, Index: index}}
	box, err := p.FPDF_GetPageBoundingBox(&requests.FPDF_GetPageBoundingBox{Page: page})
	if err != nil {
		return err
	}
	size := (box.Rect.Right - box.Rect.Left) / 60
	text, err := p.FPDFPageObj_NewTextObj(&requests.FPDFPageObj_NewTextObj{Document: doc, Font: "Helvetica", FontSize: size})
	if err != nil {
		return err
	}
	place := structs.FPDF_FS_MATRIX{A: 1, D: 1, E: (box.Rect.Left+box.Rect.Right)/2 - size, F: box.Rect.Bottom + 1.5*size}
	_, written := p.FPDFText_SetText(&requests.FPDFText_SetText{PageObject: text.PageObject, Text: "- " + strconv.Itoa(n) + " -"})
	_, moved := p.FPDFPageObj_Transform(&requests.FPDFPageObj_Transform{PageObject: text.PageObject, Transform: place})
	_, put := p.FPDFPage_InsertObject(&requests.FPDFPage_InsertObject{Page: page, PageObject: text.PageObject})
	_, made := p.FPDFPage_GenerateContent(&requests.FPDFPage_GenerateContent{Page: page})
	return errors.Join(written, moved, put, made)
}
