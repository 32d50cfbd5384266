package search

import "strings"

// Papers write a sum as 47,300 or as 47300, and people type it either way. The index holds
// the plain digits beside the groups, and a query asks for the plain digits.

// groupedLength returns how many bytes of a number with thousands separators a folded text begins with, or 0.
func groupedLength(folded string) int {
	first := leadingDigits(folded)
	if first == 0 || first > 3 {
		return 0
	}
	end := first
	for strings.HasPrefix(folded[end:], ",") && leadingDigits(folded[end+1:]) == 3 {
		end += len(",000")
	}
	if end == first {
		return 0
	}
	return end
}

func leadingDigits(s string) int { return len(s) - len(strings.TrimLeft(s, "0123456789")) }

// withoutSeparators takes the thousands separators out of the numbers in a folded text.
func withoutSeparators(folded string) string {
	if !strings.Contains(folded, ",") {
		return folded
	}
	var out strings.Builder
	done := 0
	scan(folded, func(term string, start, end int) {
		if len(term) < end-start {
			out.WriteString(folded[done:start] + term)
			done = end
		}
	})
	return out.String() + folded[done:]
}

// withSeparators writes a word of more than three digits in groups. It returns "" for any other word.
func withSeparators(word string) string {
	if len(word) <= 3 || leadingDigits(word) < len(word) {
		return ""
	}
	first := (len(word)-1)%3 + 1
	var out strings.Builder
	out.WriteString(word[:first])
	for at := first; at < len(word); at += 3 {
		out.WriteString("," + word[at:at+3])
	}
	return out.String()
}
