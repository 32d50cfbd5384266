package domain

import (
	"slices"
	"unicode"
)

// Resemblance compares two texts by their runs of three characters
// (Jaccard), from 0 to 100. Signs and blanks do not count.
func Resemblance(a, b string) int64 { return ResemblanceTo(a)(b) }

// ResemblanceTo is Resemblance for comparing one text with many.
func ResemblanceTo(a string) func(b string) int64 {
	ga := grams(a)
	return func(b string) int64 {
		gb, common := grams(b), 0
		for _, g := range gb {
			if _, found := slices.BinarySearch(ga, g); found {
				common++
			}
		}
		return int64(common * 100 / max(len(ga)+len(gb)-common, 1))
	}
}

// grams returns the distinct runs, sorted. A text of fewer than three characters is its own run.
func grams(s string) []uint64 {
	const runeBits = 21
	out := make([]uint64, 0, len(s)/3)
	var g uint64 // the last three characters
	n := 0
	for _, r := range s {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			continue
		}
		g = (g<<runeBits | uint64(unicode.ToLower(r))) & (1<<(3*runeBits) - 1)
		if n++; n >= 3 {
			out = append(out, g)
		}
	}
	if n > 0 && n < 3 {
		out = append(out, g)
	}
	slices.Sort(out)
	return slices.Compact(out)
}
