package marks

import (
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// These words stand around the number of the matter from which an addition was copied. Stored notes have them, so they must not change.
const (
	copiedFromDuplicate = "归并件 "
	copiedFromSource    = "原件 "
	copiedAddition      = " 的补充："
)

// CopiedAddition returns the note that tells the matter on which people work what was added to another record of it.
func CopiedAddition(from, lead *domain.Record, text string) string {
	if lead.Definition.ID != from.Definition.ID {
		return copiedFromSource + from.Number + copiedAddition + text
	}
	return copiedFromDuplicate + from.Number + copiedAddition + text
}

// CutCopiedAddition takes such a note apart. isCopy is false for any other note.
func CutCopiedAddition(note string) (number, words string, isCopy bool) {
	for _, prefix := range []string{copiedFromDuplicate, copiedFromSource} {
		if rest, found := strings.CutPrefix(note, prefix); found {
			return strings.Cut(rest, copiedAddition)
		}
	}
	return "", "", false
}
