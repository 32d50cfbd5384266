package clock

import (
	"slices"
	"strings"
	"testing"
	"unicode"
)

// FuzzParseYear: what a calendar file says is kept in lines that say the same.
func FuzzParseYear(f *testing.F) {
	f.Add([]byte(`{"year":2027,"papers":[],"days":[{"name":"元旦","date":"2027-01-01","isOffDay":true}]}`))
	f.Add([]byte(`{"year":2027,"papers":["a\n"],"days":[{"name":" 元\u0000旦 ","date":"2027-01-01","isOffDay":true}]}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		y, err := ParseYear(data)
		if err != nil {
			return
		}
		for _, s := range append(y.Lines(), y.Papers()...) {
			if strings.ContainsFunc(s, unicode.IsControl) {
				t.Fatalf("%q cannot be kept", s)
			}
		}
		again, err := ParseLines(y.Number(), y.Lines(), y.Papers())
		if err != nil || !slices.Equal(again.Lines(), y.Lines()) {
			t.Fatalf("%q became %q (%v)", y.Lines(), again.Lines(), err)
		}
	})
}
