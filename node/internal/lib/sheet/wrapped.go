package sheet

import (
	"regexp"
	"strings"
)

// People and programs wrap long numbers so that Excel leaves them alone.
var (
	asFormula = regexp.MustCompile(`^=["“]([^"“”]*)["”]$`)
	// An apostrophe protects only what Excel would take for a number or a date. Before words it is a quotation mark.
	asText = regexp.MustCompile("^['‘’`＇]\\s*([A-Za-z]{0,6}[+-]?\\d[\\dA-Za-z .,:/+-]*)$")
	// labelled is a number behind a word: 身份证号:330681197507070016.
	labelled  = regexp.MustCompile(`^(\D{1,12}?)[\s:.#]*(\d.*)$`)
	usualName = regexp.MustCompile(`(?i)^((居民|公民)?身份证?(件)?|证件|(统一社会)?信用|(行政)?区划|机构|编|id|no|sfz)?(号码?|代码|编码)?$`)
)

// Unwrapped returns the bare value of ="330681197507070016" or '330681197507070016.
func Unwrapped(s string) string {
	if m := asFormula.FindStringSubmatch(s); m != nil {
		return trim(m[1])
	}
	if m := asText.FindStringSubmatch(s); m != nil {
		return m[1]
	}
	return s
}

// unlabelled removes a word before a number if it only says what the column holds. Any other word may say something, and stays.
func (f *Field) unlabelled(s string) string {
	m := labelled.FindStringSubmatch(s)
	if m == nil {
		return s
	}
	name := plainName(m[1])
	usual := (f.Type == TypeIDCard || f.Type == TypeOrg) && usualName.MatchString(name)
	if name != "" && !strings.HasSuffix(m[1], "-") && (usual || name == plainName(lastName(f.header)) || name == plainName(f.Title.ZH)) {
		return m[2]
	}
	return s
}
