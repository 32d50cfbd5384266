package extract

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/lib/office"
)

// WordBody returns the text of a DOCX file's body, with a line for each paragraph. Unlike Reader.Text, it refuses a text that is too long.
func WordBody(file []byte) (string, error) {
	text, err := officeText(context.Background(), file, false)
	if len(text) >= MaxText*utf8.UTFMax {
		return "", ErrUnreadable
	}
	return strings.ReplaceAll(text, "\t", "\n"), err
}

func (*Reader) office(ctx context.Context, file []byte) (string, error) {
	return officeText(ctx, file, true)
}

// officeText returns the text of a DOCX or XLSX file, with or without headers, footers and notes. Pictures are left out.
func officeText(ctx context.Context, file []byte, asides bool) (string, error) {
	if !bytes.HasPrefix(file, []byte("PK")) {
		return "", ErrUnreadable
	}
	var out strings.Builder
	for part, err := range office.Parts(file) {
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return out.String(), fmt.Errorf("%w: %w", ErrUnreadable, err)
		}
		if part.Name == "" && (asides || !part.Aside) {
			out.WriteString(part.Text)
		}
		if out.Len() >= MaxText*utf8.UTFMax {
			break
		}
	}
	return out.String(), nil
}
