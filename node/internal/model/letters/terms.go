package letters

import (
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/lib/deidentify"
)

// OtherSums returns the sums in fen that the text of an agreement names besides its total, and whether it names the total too.
func OtherSums(text string, total int64) (others []int64, namesTotal bool) {
	for _, fen := range deidentify.Sums(text) {
		if fen == total || fen == total-total%100 { // 角 and 分 in words are not read.
			namesTotal = true
		} else if !slices.Contains(others, fen) {
			others = append(others, fen)
		}
	}
	return others, namesTotal
}

// StatesTotal reports whether the text of an agreement names its total, or no sum at all.
func StatesTotal(text string, total int64) bool {
	others, namesTotal := OtherSums(text, total)
	return namesTotal || len(others) == 0
}
