package fold

import (
	"regexp"
	"strings"
)

// A code is a plate, an invoice number or the like: letters and digits, which people write with or without separators.
const (
	separators   = "‐‑–—−·•・._/\u200b-" // The hyphen is last, for the sake of a regular expression.
	shortestCode = 6
)

var (
	// divided matches groups between separators, a plate with a blank, and at least three groups of digits between blanks.
	divided = regexp.MustCompile(`[a-z\d]+(?:[` + separators + `][a-z\d]+)+|\b[a-z][ ` + separators + `]{1,3}[a-z\d]{5,6}\b|` +
		`[a-z]*\d{3,6}(?: \d{3,6}){2,}(?: \d{1,2})?\b`)
	decimal = regexp.MustCompile(`^\d+\.\d+$`)
)

// IsSeparator reports whether a folded character may stand between the groups of a code.
func IsSeparator(r rune) bool { return r == ' ' || strings.ContainsRune(separators, r) }

func isLatin(r rune) bool { return r >= '0' && r <= '9' || r >= 'a' && r <= 'z' }

// HasCode reports whether a folded text has an undivided code.
func HasCode(folded string) bool {
	for run := range strings.FieldsFuncSeq(folded, func(r rune) bool { return !isLatin(r) }) {
		if len(run) >= shortestCode && strings.ContainsAny(run, "0123456789") {
			return true
		}
	}
	return false
}

// rewriteCodes changes each code of a folded text that is written in groups.
func rewriteCodes(folded string, change func(code string) string) string {
	if !strings.ContainsFunc(folded, IsSeparator) {
		return folded
	}
	return divided.ReplaceAllStringFunc(folded, func(code string) string {
		if !HasCode(Compact(code)) || decimal.MatchString(code) {
			return code
		}
		return change(code)
	})
}

// JoinCodes folds a text and drops the separators inside its codes: 浙D·7K392 becomes 浙d7k392.
func JoinCodes(text string) string { return rewriteCodes(String(text), Compact) }

// Codes returns the codes that a text has in groups, each without its separators.
func Codes(text string) (out []string) {
	for run := range strings.FieldsFuncSeq(String(text), func(r rune) bool { return !isLatin(r) && !IsSeparator(r) }) {
		if len(run) > shortestCode {
			rewriteCodes(run, func(code string) string { out = append(out, Compact(code)); return "" })
		}
	}
	return out
}

// Fields splits a query at white space, but not inside a code.
func Fields(query string) []string {
	folded := String(query)
	if whole := rewriteCodes(folded, strings.NewReplacer(" ", "-").Replace); whole != folded {
		query = whole
	}
	return strings.Fields(query)
}
