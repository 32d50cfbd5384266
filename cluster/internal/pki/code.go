package pki

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
)

// What people type from paper is written in Crockford's base 32, in groups
// of five characters and a sixth that checks them, so that a mistake is
// found in its group. The characters are those of a QR code's alphanumeric
// mode.
const (
	alphabet   = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
	groupChars = 5
	sumBytes   = 4    // of SHA-256, at the end
	maxCode    = 1024 // characters, with what separates the groups
)

// ErrCode means that the text is no code of this product, or was cut.
var ErrCode = errors.New("pki: this is not a whole code; copy it from the first to the last group")

// GroupError names the group, counted from one, in which a code was
// mistyped.
type GroupError int

func (g GroupError) Error() string {
	return fmt.Sprintf("pki: group %d of the code is mistyped", int(g))
}

// FormatCode writes b for people.
func FormatCode(b []byte) string {
	sum := sha256.Sum256(b)
	digits := toDigits(append(bytes.Clone(b), sum[:sumBytes]...))
	var out strings.Builder
	for i := 0; i < len(digits); i += groupChars {
		group := digits[i:min(i+groupChars, len(digits))]
		if i > 0 {
			out.WriteByte('-')
		}
		for _, d := range group {
			out.WriteByte(alphabet[d])
		}
		out.WriteByte(alphabet[checkDigit(i/groupChars, group)])
	}
	return out.String()
}

// ParseCode reads what people made of FormatCode's text: any case, any
// spaces and hyphens, full-width characters, O for 0, I and L for 1.
func ParseCode(text string) ([]byte, error) {
	if len(text) > maxCode*3 { // full-width characters have three bytes
		return nil, ErrCode
	}
	typed, err := readDigits(text)
	if err != nil {
		return nil, err
	}
	digits := make([]byte, 0, len(typed))
	for i := 0; i < len(typed); i += groupChars + 1 {
		group := typed[i:min(i+groupChars+1, len(typed))]
		n := len(group) - 1
		if n == 0 || checkDigit(i/(groupChars+1), group[:n]) != group[n] {
			return nil, GroupError(i/(groupChars+1) + 1)
		}
		digits = append(digits, group[:n]...)
	}
	b, ok := fromDigits(digits)
	if !ok || len(b) < sumBytes {
		return nil, ErrCode
	}
	b, sum := b[:len(b)-sumBytes], b[len(b)-sumBytes:]
	if want := sha256.Sum256(b); !bytes.Equal(sum, want[:sumBytes]) {
		return nil, ErrCode
	}
	return b, nil
}

func readDigits(text string) ([]byte, error) {
	var out []byte
	for _, r := range text {
		if r >= 0xff01 && r <= 0xff5e { // full-width forms of ASCII
			r -= 0xff01 - '!'
		}
		switch {
		case strings.ContainsRune(" -\t\r\n\u3000—–_", r):
			continue
		case r >= 'a' && r <= 'z':
			r -= 'a' - 'A'
		}
		switch r {
		case 'O':
			r = '0'
		case 'I', 'L':
			r = '1'
		}
		d := strings.IndexRune(alphabet, r)
		if d < 0 {
			return nil, GroupError(len(out)/(groupChars+1) + 1)
		}
		out = append(out, byte(d))
	}
	return out, nil
}

// checkDigit is a polynomial over GF(32) that begins with the group's
// place: a wrong character, two exchanged ones and exchanged groups change it.
func checkDigit(place int, group []byte) byte {
	c := double(byte(place & 31))
	for _, d := range group {
		c = double(c ^ d)
	}
	return c
}

func double(c byte) byte {
	c <<= 1
	if c&32 != 0 {
		c ^= 0x25 // x⁵+x²+1
	}
	return c
}

func toDigits(b []byte) []byte {
	var out []byte
	var acc uint32
	bits := 0
	for _, v := range b {
		acc, bits = acc<<8|uint32(v), bits+8
		for ; bits >= 5; bits -= 5 {
			out = append(out, byte(acc>>(bits-5))&31)
		}
		acc &= 1<<bits - 1
	}
	if bits > 0 {
		out = append(out, byte(acc<<(5-bits))&31)
	}
	return out
}

// fromDigits is false when the bits left over could not have been written.
func fromDigits(digits []byte) ([]byte, bool) {
	var out []byte
	var acc uint32
	bits := 0
	for _, d := range digits {
		acc, bits = acc<<5|uint32(d), bits+5
		if bits >= 8 {
			out = append(out, byte(acc>>(bits-8)))
			bits -= 8
		}
		acc &= 1<<bits - 1
	}
	return out, acc == 0 && bits < 5
}
