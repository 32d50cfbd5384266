package records

import (
	"slices"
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

// IsCopiedAddition reports whether a note is such a copy from a record, under any number that the record has had.
func IsCopiedAddition(note string, from *domain.Record) bool {
	return slices.ContainsFunc(append([]string{from.Number}, OtherNumbers(from)...), func(number string) bool {
		return strings.HasPrefix(note, copiedFromDuplicate+number+copiedAddition) ||
			strings.HasPrefix(note, copiedFromSource+number+copiedAddition)
	})
}
