package extract

import (
	"context"
	"fmt"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
)

// Insertion is a PDF whose pages go into another.
type Insertion struct {
	File []byte
	At   int // index of its first page in the result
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
