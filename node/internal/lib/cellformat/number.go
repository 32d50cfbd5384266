package cellformat

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/nfp"
)

func isDigit(t nfp.Token) bool {
	return t.TType == nfp.TokenTypeZeroPlaceHolder || t.TType == nfp.TokenTypeHashPlaceHolder || t.TType == nfp.TokenTypeDigitalPlaceHolder
}

// pattern is the part of a format from its first digit to its last.
type pattern struct {
	whole    []place
	fraction string // its placeholders
	grouped  bool
}

// place is a placeholder of a digit with the text that stands behind it.
type place struct {
	padded bool
	text   string
}

func (v *Value) showNumber(x float64, tokens []nfp.Token, signed bool) {
	v.Shown, v.Figure = v.Exact, v.Exact
	isNumber := func(t nfp.Token) bool { return isDigit(t) || t.TType == nfp.TokenTypeGeneral }
	first, last := slices.IndexFunc(tokens, isNumber), len(tokens)-1
	if first < 0 || slices.ContainsFunc(tokens, func(t nfp.Token) bool {
		return t.TType == nfp.TokenTypeExponential || t.TType == nfp.TokenTypeFraction
	}) {
		return
	}
	for !isNumber(tokens[last]) {
		last--
	}
	for _, t := range tokens[:first] {
		v.Before += literalOf(t)
	}
	for _, t := range tokens[last+1:] {
		if t.TValue == "," && v.Behind == "" { // Each comma behind the digits divides by 1,000.
			x /= 1000
			continue
		}
		if v.Behind += literalOf(t); t.TType == nfp.TokenTypePercent {
			x *= 100
		}
	}
	p, x := patternOf(tokens[first:last+1], x)
	digits := digitsOf(math.Abs(x))
	if tokens[first].TType != nfp.TokenTypeGeneral {
		digits = p.show(math.Abs(x))
	}
	v.Shown, v.Figure = strings.TrimSpace(v.Before+digits+v.Behind), digitsOf(x/math.Pow10(p.paintedPlaces()))
	if x < 0 && signed {
		v.Shown = "-" + v.Shown
	}
}

// patternOf also returns the number as the commas before the point divide it.
func patternOf(tokens []nfp.Token, x float64) (p pattern, divided float64) {
	behindPoint := false
	for i, t := range tokens {
		switch {
		case t.TType == nfp.TokenTypeDecimalPoint:
			behindPoint = true
		case behindPoint && isDigit(t):
			p.fraction += t.TValue
		case isDigit(t):
			for _, c := range t.TValue {
				p.whole = append(p.whole, place{padded: c == '0'})
			}
		case t.TValue == "," && isDigit(tokens[i+1]):
			p.grouped = true
		case t.TValue == ",":
			x /= 1000
		case !behindPoint && len(p.whole) > 0:
			p.whole[len(p.whole)-1].text += literalOf(t)
		}
	}
	return p, x
}

// paintedPlaces counts the digits behind a point that is only a text, as in 0\.0000.
func (p pattern) paintedPlaces() int {
	if at := slices.IndexFunc(p.whole, func(one place) bool { return one.text == "." }); at >= 0 {
		return len(p.whole) - 1 - at
	}
	return 0
}

func (p pattern) show(x float64) string {
	halfUp := math.Nextafter(x*(1+1e-15), math.Inf(1)) // Excel rounds a half away from zero.
	digits, fraction, _ := strings.Cut(strconv.FormatFloat(halfUp, 'f', len(p.fraction), 64), ".")
	if x == math.Trunc(x) {
		digits, fraction = strconv.FormatFloat(x, 'f', 0, 64), strings.Repeat("0", len(p.fraction))
	}
	digits = strings.TrimLeft(digits, "0")
	if padded := slices.IndexFunc(p.whole, func(one place) bool { return one.padded }); padded >= 0 {
		digits = strings.Repeat("0", max(0, len(p.whole)-padded-len(digits))) + digits
	}
	var out strings.Builder
	for i := range len(digits) {
		out.WriteByte(digits[i])
		left := len(digits) - 1 - i
		if left < len(p.whole) {
			out.WriteString(p.whole[len(p.whole)-1-left].text)
		}
		if p.grouped && left > 0 && left%3 == 0 {
			out.WriteByte(',')
		}
	}
	always := strings.LastIndexByte(p.fraction, '0') + 1
	if fraction = fraction[:always] + strings.TrimRight(fraction[always:], "0"); fraction != "" {
		out.WriteString("." + fraction)
	}
	return out.String()
}
