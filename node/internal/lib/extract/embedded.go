package extract

import (
	"context"
	"errors"
	"fmt"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
)

// embeddedNames lists the attachments of a PDF, which are also the members of a portfolio.
func embeddedNames(p pdfium.Pdfium, doc references.FPDF_DOCUMENT) ([]string, error) {
	count, err := p.FPDFDoc_GetAttachmentCount(&requests.FPDFDoc_GetAttachmentCount{Document: doc})
	if err != nil {
		return nil, err
	}
	names := make([]string, count.AttachmentCount)
	for i := range names {
		names[i] = fmt.Sprint("#", i+1)
		entry, err := p.FPDFDoc_GetAttachment(&requests.FPDFDoc_GetAttachment{Document: doc, Index: i})
		if err != nil { // Embedded reports a damaged entry, and the pages stay readable.
			continue
		}
		name, err := p.FPDFAttachment_GetName(&requests.FPDFAttachment_GetName{Attachment: entry.Attachment})
		if err == nil && name.Name != "" {
			names[i] = name.Name
		}
	}
	return names, nil
}

// Embedded unpacks one of the files that Contents names. It must not be called during a visit.
func (r *Reader) Embedded(ctx context.Context, file []byte, index int) (data []byte, err error) {
	err = r.open(ctx, streamed(file), func(p pdfium.Pdfium, doc references.FPDF_DOCUMENT) error {
		entry, err := p.FPDFDoc_GetAttachment(&requests.FPDFDoc_GetAttachment{Document: doc, Index: index})
		if err != nil {
			return err
		}
		got, err := p.FPDFAttachment_GetFile(&requests.FPDFAttachment_GetFile{Attachment: entry.Attachment})
		if err != nil {
			return err
		}
		if data = got.Contents; data == nil {
			return errors.New("the embedded file is missing")
		}
		return nil
	})
	return data, err
}
