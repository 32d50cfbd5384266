package sheet

import "regexp"

// Offices write a mobile number together with its short number (短号), which reaches the same telephone, but only from
// within their own network. Public numbers such as 110 or 95598 are not short numbers, nor is what follows a dash: that
// is an extension.
const (
	mobileNumber = `(1\d{2}[ -]?\d{4}[ -]?\d{4})`
	shortNumber  = `[2-8]\d{2,5}`
	shortLabel   = `(?:短号|虚拟网号?)[:：\s]*`
	numberGap    = `[/／\\,，、;；(（\s]`
)

var (
	shortBehind = regexp.MustCompile(
		`\b` + mobileNumber + `(?:` + numberGap + `*` + shortLabel + `|` + numberGap + `+)` + shortNumber + `\b[)）]?`)
	shortBefore = regexp.MustCompile(`(?:` + shortLabel + `)?\b` + shortNumber + numberGap + `+` + mobileNumber + `\b[)）]?`)
)

// WithoutShortNumbers drops each short number that stands next to a mobile number.
func WithoutShortNumbers(s string) string {
	return shortBefore.ReplaceAllString(shortBehind.ReplaceAllString(s, "$1"), "$1")
}
