package sheet

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// format is what matters of a number format.
type format struct {
	kind           Kind        // Number unless it shows a date or time
	zeros          int         // digits that it pads to, as 000000
	short          bool        // a date without year or without day
	before, behind string      // words that it adds to a number: 枫调字〔2024〕0号
	places         int         // decimals that it always shows
	units          []shownUnit // that it writes behind the number
}

// builtinFormat knows the numbers that stand without a code in the file
// (ECMA-376 part 1, 18.8.30), those of zh-CN among them.
func builtinFormat(id int) format {
	switch {
	case slices.Contains([]int{18, 19, 20, 21, 32, 33, 34, 35, 45, 46, 47, 55, 56}, id):
		return format{kind: Clock}
	case id == 22:
		return format{kind: Moment}
	case slices.Contains([]int{16, 17, 28, 29, 58}, id):
		return format{kind: Date, short: true}
	case id >= 14 && id <= 17, id >= 27 && id <= 36, id >= 50 && id <= 58:
		return format{kind: Date}
	case id == 2:
		return format{kind: Number, places: 2}
	}
	return format{kind: Number}
}

// parseFormat looks at the first section of a code, without literals.
func parseFormat(code string) format {
	plain := strings.ToLower(stripLiterals(code))
	f := format{kind: Number}
	day := strings.ContainsAny(plain, "yd") || strings.Contains(plain, "mmm")
	clock := strings.ContainsAny(plain, "hs")
	switch {
	case strings.Contains(plain, "general"):
	case day && clock:
		f.kind = Moment
	case day || !clock && strings.Contains(plain, "m"):
		f.kind = Date
		f.short = !systemDate.MatchString(code) && (!strings.Contains(plain, "y") || !strings.Contains(plain, "d"))
	case clock:
		f.kind = Clock
	case len(plain) > 1 && strings.Trim(plain, "0") == "":
		f.zeros = len(plain)
		f.words(code)
	default:
		f.words(code)
	}
	if f.kind == Number {
		f.units = unitsOfFormat(code)
	}
	return f
}

// systemDate is the long date of the computer, whatever stands behind it.
var systemDate = regexp.MustCompile(`(?i)\[\$-f800\]`)

// worded is a format of words around one number without separators.
var worded = regexp.MustCompile(`^((?:"[^"]*"|\\.|[^"\\0#?.,%eE/*_@;\[\]])*)([0#?]+)(?:\.(0+))?((?:"[^"]*"|\\.|[^"\\0#?.,%eE/*_@;\[\]])*)$`)

// words keeps what such a format writes around the number.
func (f *format) words(code string) {
	code, _, _ = strings.Cut(code, ";")
	m := worded.FindStringSubmatch(code)
	if m == nil {
		return
	}
	f.before, f.behind, f.places = literal(m[1]), literal(m[4]), len(m[3])
	if n := strings.Count(m[2], "0"); n > 1 && f.before+f.behind != "" {
		f.zeros = n
	}
}

func literal(s string) string {
	return strings.ReplaceAll(strings.ReplaceAll(s, `"`, ""), `\`, "")
}

// show writes a number as its cell does, or nothing where the number says
// the same.
func (f format) show(x float64) string {
	if f.before == "" && f.behind == "" && f.places == 0 {
		return ""
	}
	text := strconv.FormatFloat(x, 'f', f.places, 64)
	if pad := f.zeros - len(text); pad > 0 && f.places == 0 {
		text = strings.Repeat("0", pad) + text
	}
	return f.before + text + f.behind
}

// stripLiterals removes "quoted", \x, _x, *x and [colours, locales], but
// keeps elapsed time such as [h].
func stripLiterals(code string) string {
	var b strings.Builder
	for i := 0; i < len(code); i++ {
		switch c := code[i]; c {
		case '"', '[':
			end := strings.IndexByte(code[i+1:], map[byte]byte{'"': '"', '[': ']'}[c])
			if end < 0 {
				return b.String()
			}
			if inner := code[i+1 : i+1+end]; c == '[' && strings.Trim(strings.ToLower(inner), "hms") == "" {
				b.WriteString(inner)
			}
			i += end + 1
		case '\\', '_', '*':
			i++
		case ';':
			return b.String()
		default:
			b.WriteByte(c)
		}
	}
	return b.String()
}
