package charset

import (
	"strings"

	"golang.org/x/text/encoding/simplifiedchinese"
)

// decodeGB18030 adds the characters that the library lacks: the user-defined areas 1 to 3, where offices keep the rare characters
// of names, and a few that later editions of the standard assigned.
func decodeGB18030(data []byte) (string, error) {
	decoder := simplifiedchinese.GB18030.NewDecoder()
	var text strings.Builder
	for len(data) > 0 {
		n := knownRun(data)
		run, err := decoder.Bytes(data[:n])
		if err != nil {
			return "", err
		}
		text.Write(run)
		data = data[n:]
		if c, ok := unknown(data); ok {
			text.WriteRune(c)
			data = data[2:]
		}
	}
	return text.String(), nil
}

// knownRun is the length of what the library may decode by itself.
func knownRun(src []byte) int {
	for i := 0; i < len(src); i += width(src[i:]) {
		if _, ok := unknown(src[i:]); ok {
			return i
		}
	}
	return len(src)
}

// width of the character that begins here.
func width(src []byte) int {
	switch {
	case src[0] <= 0x80 || src[0] == 0xff:
		return 1
	case len(src) > 1 && src[1] >= '0' && src[1] <= '9':
		return 4
	}
	return 2
}

// unknown gives the character of a pair that the library lacks.
func unknown(src []byte) (rune, bool) {
	if len(src) < 2 {
		return 0, false
	}
	a, b := rune(src[0]), rune(src[1])
	switch {
	case a >= 0xaa && a <= 0xaf && b >= 0xa1 && b <= 0xfe:
		return 0xe000 + (a-0xaa)*94 + b - 0xa1, true
	case a >= 0xf8 && a <= 0xfe && b >= 0xa1 && b <= 0xfe:
		return 0xe234 + (a-0xf8)*94 + b - 0xa1, true
	case a >= 0xa1 && a <= 0xa7 && b >= 0x40 && b <= 0xa0 && b != 0x7f:
		if b > 0x7f {
			b--
		}
		return 0xe4c6 + (a-0xa1)*96 + b - 0x40, true
	}
	c, ok := later[a<<8|b]
	return c, ok
}

// later are the pairs that GB 18030-2005 and 2022 gave to real characters.
var later = map[rune]rune{
	0xa6d9: 0xfe10, 0xa6da: 0xfe12, 0xa6db: 0xfe11, 0xa6dc: 0xfe13, 0xa6dd: 0xfe14, 0xa6de: 0xfe15, 0xa6df: 0xfe16,
	0xa6ec: 0xfe17, 0xa6ed: 0xfe18, 0xa6f3: 0xfe19, 0xa8bc: 0x1e3f,
	0xfe51: 0x20087, 0xfe52: 0x20089, 0xfe53: 0x200cc, 0xfe59: 0x9fb4, 0xfe61: 0x9fb5, 0xfe66: 0x9fb6, 0xfe67: 0x9fb7,
	0xfe6c: 0x215d7, 0xfe6d: 0x9fb8, 0xfe76: 0x2298f, 0xfe7e: 0x9fb9, 0xfe90: 0x9fba, 0xfe91: 0x241fe, 0xfea0: 0x9fbb,
}
