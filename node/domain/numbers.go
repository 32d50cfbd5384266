package domain

import (
	"strings"
	"unicode"
)

// idWeights are those of GB 11643-1999.
var idWeights = [17]int{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2}

// ValidIDCard checks form and check digit of a citizen's identity number
// (GB 11643-1999).
func ValidIDCard(s string) bool {
	s = strings.ToUpper(s)
	if len(s) != 18 {
		return false
	}
	sum := 0
	for i, w := range idWeights {
		d := int(s[i] - '0')
		if d < 0 || d > 9 {
			return false
		}
		sum += d * w
	}
	return "10X98765432"[sum%11] == s[17]
}

// creditWeights and creditDigits are those of GB 32100-2015.
var creditWeights = [17]int{1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28}

const creditDigits = "0123456789ABCDEFGHJKLMNPQRTUWXY"

// ValidCreditCode checks form and check digit of the code that companies and
// offices have in place of an identity number (GB 32100-2015).
func ValidCreditCode(s string) bool {
	s = strings.ToUpper(s)
	if len(s) != 18 {
		return false
	}
	sum := 0
	for i, w := range creditWeights {
		d := strings.IndexByte(creditDigits, s[i])
		if d < 0 {
			return false
		}
		sum += d * w
	}
	return creditDigits[(31-sum%31)%31] == s[17]
}

// ValidPhone accepts a mobile number of 11 digits, a landline with area code,
// a 400 or 800 number, either perhaps with an extension, or a short public
// number.
func ValidPhone(s string) bool {
	if line, extension, ok := cutExtension(s); ok {
		return len(extension) <= 5 && ValidPhone(line)
	}
	digits := strings.Map(func(r rune) rune {
		if r == '-' || r == ' ' || r == '(' || r == ')' {
			return -1
		}
		return r
	}, s)
	if onlyDigits(digits) != digits {
		return false
	}
	switch n := len(digits); {
	case isMobile(digits) || isService(digits):
		return true
	case digits != "" && digits[0] == '0':
		return n >= 10 && n <= 12
	default:
		return n >= 3 && n <= 8
	}
}

func isMobile(digits string) bool { return len(digits) == 11 && digits[0] == '1' }
func isService(digits string) bool {
	return len(digits) == 10 && (digits[:3] == "400" || digits[:3] == "800")
}

// cutExtension parts a number from what is dialled after it has answered.
func cutExtension(s string) (line, extension string, ok bool) {
	i, digits := strings.LastIndexByte(s, '-'), onlyDigits(s)
	if i < 0 || len(digits) <= 8 || isMobile(digits) || isService(digits) {
		return s, "", false
	}
	line, extension = s[:i], s[i+1:]
	called := onlyDigits(line)
	if extension == "" || onlyDigits(extension) != extension {
		return s, "", false
	}
	if digits[0] == '0' {
		return line, extension, len(called) >= 10
	}
	return line, extension, len(called) == 7 || len(called) == 8 || isService(called)
}

func onlyDigits(s string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, s)
}

// Words that people and address books write beside a number, the longest first.
var (
	numberLabels = []string{"联系电话", "联系方式", "电话号码", "手机号码", "身份证号码", "手机号", "身份证号", "身份证", "电话", "手机", "座机", "mobile", "phone", "tel"}
	dialLater    = []string{"转分机", "转接", "分机号", "分机", "转", "ext.", "ext"}
)

// cutLabel drops such a word before a number.
func cutLabel(s string) string {
	for _, l := range numberLabels {
		if len(s) > len(l) && strings.EqualFold(s[:len(l)], l) {
			return strings.TrimLeft(s[len(l):], ":： ")
		}
	}
	return s
}

// dashExtension writes a dash for the words before an extension.
func dashExtension(s string) string {
	for _, w := range dialLater {
		if line, extension, ok := strings.Cut(s, w); ok {
			return strings.TrimRight(line, " ") + "-" + strings.TrimLeft(extension, " ")
		}
	}
	return s
}

// NormalPhone is a number as this country dials it, however it was typed or
// copied. What is no number stays as it is.
func NormalPhone(s string) string {
	s = strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r >= '０' && r <= '９':
			return r - '０' + '0'
		case isDash(r):
			return '-'
		case r == '（':
			return '('
		case r == '）':
			return ')'
		case r == '＋':
			return '+'
		case r == '：':
			return ':'
		case unicode.IsSpace(r):
			return ' '
		case unicode.Is(unicode.Cf, r): // marks of direction, which address books copy too
			return -1
		}
		return r
	}, s))
	return atHome(strings.Trim(dashExtension(cutLabel(s)), "- ;；,，、。"))
}

// isDash knows what stands between the groups of a number, besides a space.
func isDash(r rune) bool { return strings.ContainsRune("-－—–‐‑−.·•_", r) }

// atHome drops the code of the country, as phones copy it.
func atHome(s string) string {
	rest, abroad := strings.CutPrefix(s, "+86")
	if !abroad {
		rest, abroad = strings.CutPrefix(s, "0086")
	}
	if digits := onlyDigits(s); !abroad && len(digits) == 13 && strings.HasPrefix(digits, "861") && s[0] == '8' {
		return strings.TrimLeft(s[2:], "- ")
	}
	if !abroad {
		return s
	}
	rest = strings.TrimLeft(rest, "- ")
	if rest == "" || rest[0] == '0' || rest[0] == '1' {
		return rest
	}
	return "0" + rest // abroad an area code loses its zero
}

// NormalNumber is the form in which ID cards and phones are matched.
func NormalNumber(s string) string {
	return strings.ToUpper(strings.Map(func(r rune) rune {
		switch {
		case r >= '０' && r <= '９':
			return r - '０' + '0'
		case r == 'Ｘ' || r == 'ｘ' || r == '×':
			return 'X' // the last character of an ID card
		case isDash(r) || strings.ContainsRune("()（）", r) || unicode.IsSpace(r) || unicode.Is(unicode.Cf, r):
			return -1
		}
		return r
	}, s))
}

// NormalIDCard is the number of a person or a company as their cards have it,
// without the word that was copied along.
func NormalIDCard(s string) string { return NormalNumber(cutLabel(strings.TrimSpace(s))) }

// SoughtNumber is the form in which a number is searched, whoever wrote it: an
// ID card whole, a telephone as it is dialled in its own town, without the
// extension behind it.
func SoughtNumber(s string) string {
	phone := NormalPhone(s)
	if line, _, ok := cutExtension(phone); ok {
		phone = line
	}
	n := NormalNumber(phone)
	if !ValidPhone(n) || n[0] != '0' {
		return n
	}
	local := n[4:]
	if n[1] <= '2' { // 010, 020 to 029
		local = n[3:]
	}
	if len(local) < 7 || len(local) > 8 || local[0] == '0' { // It only looks like a landline, as the code of an invoice does.
		return n
	}
	return local
}

// SplitNumbers takes ID cards and phones out of a free text, in the form of
// SoughtNumber: an index may hold them as keyed hashes only. In the rest
// blanks stand where they were.
func SplitNumbers(text string) (rest string, numbers []string) {
	runes := []rune(text)
	eachNumber(runes, func(from, to int) {
		numbers = append(numbers, SoughtNumber(string(runes[from:to])))
		for i := from; i < to; i++ {
			runes[i] = ' '
		}
	})
	return string(runes), numbers
}

// JoinNumbers makes one word of each number in what somebody looks for, in the
// form of SoughtNumber, and drops what only says that it is one.
func JoinNumbers(text string) string {
	runes := []rune(strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Cf, r): // copied along with a number
			return -1
		case unicode.IsSpace(r):
			return ' '
		}
		return r
	}, text))
	var words []string
	done := 0
	eachNumber(runes, func(from, to int) {
		words = append(words, withoutLabel(string(runes[done:from])), SoughtNumber(string(runes[from:to])))
		done = to
	})
	return strings.Join(strings.Fields(strings.Join(append(words, string(runes[done:])), " ")), " ")
}

// withoutLabel drops such a word at the end of what stands before a number.
func withoutLabel(s string) string {
	s = strings.TrimRight(s, ":： ")
	for _, l := range numberLabels {
		if at := len(s) - len(l); at >= 0 && strings.EqualFold(s[at:], l) {
			return s[:at]
		}
	}
	return s
}

// eachNumber finds the ID cards and telephones in a text, as people write them.
func eachNumber(runes []rune, take func(from, to int)) {
	for at := 0; at < len(runes); at++ {
		if !isDigit(runes[at]) {
			continue
		}
		end := at + spoken(runes, at)
		for _, dashes := range []bool{true, false} {
			if to := numberEnd(runes, at, dashes); end == at && personalNumber(NormalNumber(string(runes[at:to]))) {
				end = to
			}
		}
		if end > at {
			take(opened(runes, at), end)
		}
		at = max(end, numberEnd(runes, at, false)) - 1
	}
}

// opened is where a number begins with what stands before its first digit.
func opened(runes []rune, at int) int {
	for at > 0 && strings.ContainsRune("+＋(（", runes[at-1]) {
		at--
	}
	return at
}

// spokenGroups are those of ID cards, of mobile numbers here and from abroad, of
// landlines and of 400 numbers.
var spokenGroups = [][]int{{6, 8, 4}, {3, 4, 4}, {2, 3, 4, 4}, {4, 3, 4, 4}, {4, 4, 4}, {4, 3, 4}, {3, 3, 4}, {3, 4, 3}, {4, 3, 3}}

// spoken gives the length of a number that is written in groups, with the
// extension behind it; 0 where none begins.
func spoken(runes []rune, at int) int {
	in := runes[at:]
	for _, g := range spokenGroups {
		n := grouped(in, g)
		if n == 0 || n < len(in) && isDigit(in[n]) {
			continue
		}
		d := digitsOf(in[:n])
		switch {
		case g[0] == 6, isMobile(d), strings.HasPrefix(d, "861"), strings.HasPrefix(d, "00861"):
			return n
		case d[0] == '0' && len(d) <= 12, isService(d), strings.HasPrefix(d, "86") && opened(runes, at) < at:
			return n + extensionAt(in[n:])
		}
	}
	return 0
}

// extensionAt gives the length of an extension that follows a number.
func extensionAt(in []rune) int {
	in = in[:min(len(in), 16)]
	rest := strings.TrimPrefix(string(in), " ")
	behind := strings.TrimLeftFunc(rest, isDash)
	for _, w := range dialLater {
		if behind == rest {
			behind = strings.TrimPrefix(rest, w)
		}
	}
	if behind == rest {
		return 0
	}
	behind = strings.TrimPrefix(behind, " ")
	after := strings.TrimLeft(behind, "0123456789")
	if n := len(behind) - len(after); n == 0 || n > 5 || strings.HasPrefix(after, "-") {
		return 0
	}
	return len(in) - len([]rune(after))
}

// numberEnd is where a run of digits ends, with single dashes inside where
// these are allowed, and with the check character of an ID card.
func numberEnd(runes []rune, at int, dashes bool) int {
	digits := 0
	for ; at < len(runes); at++ {
		switch r := runes[at]; {
		case unicode.IsDigit(r):
			digits++
		case dashes && r == '-' && at+1 < len(runes) && unicode.IsDigit(runes[at+1]):
		case digits == 17 && strings.ContainsRune("XxＸｘ×", r):
			return at + 1
		default:
			return at
		}
	}
	return at
}

// personalNumber: an ID card by its length, since a mistyped one is one
// too; one of the first generation; a mobile number; a landline with its area code.
func personalNumber(n string) bool {
	return len(n) == 18 || oldIDCard(n) || len(n) == 11 && n[0] == '1' || len(n) >= 10 && len(n) <= 12 && n[0] == '0'
}

// oldIDCard has 15 digits and no check digit, so it is known by its province and its month and day of birth.
func oldIDCard(n string) bool {
	return len(n) == 15 && n[:2] >= "11" && n[:2] <= "65" && n[8:10] >= "01" && n[8:10] <= "12" && n[10:12] >= "01" && n[10:12] <= "31"
}
