package extract

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/office"
)

// maxBody is the size in bytes from which the text of a body is refused.
const maxBody = 800_000

// WordBody returns the text of a DOCX file's body, with a line for each paragraph. Headers, footers, notes and pictures are left out.
func WordBody(file []byte) (string, error) {
	if !bytes.HasPrefix(file, []byte("PK")) {
		return "", ErrUnreadable
	}
	var out strings.Builder
	for part, err := range office.Parts(file) {
		if err != nil {
			return "", fmt.Errorf("%w: %w", ErrUnreadable, err)
		}
		if part.Name == "" && !part.Aside {
			out.WriteString(part.Text)
		}
		if out.Len() >= maxBody {
			return "", ErrUnreadable
		}
	}
	return strings.ReplaceAll(out.String(), "\t", "\n"), nil
}
