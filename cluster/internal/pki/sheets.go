package pki

import (
	"bytes"
	"crypto/rand"
	"errors"
	"strings"
)

// The secret of a recovery code lies on three sheets, for three people: any
// two of them open it, and one alone tells nothing. Each byte is the height at
// which a random line over GF(2⁸) begins, and sheet n has the line's height at
// n (Shamir, How to Share a Secret, 1979).

// Sheets is how many are printed.
const Sheets = 3

// ErrSheets means that not two different sheets were given.
var ErrSheets = errors.New("pki: a recovery takes two different sheets of one print")

// printSheets gives the text of each sheet.
func printSheets(secret []byte) []string {
	slopes := make([]byte, len(secret))
	rand.Read(slopes)
	sheets := make([]string, Sheets)
	for n := range sheets {
		sheet := []byte{byte(n + 1)}
		for i, b := range secret {
			sheet = append(sheet, b^rise(sheet[0], slopes[i]))
		}
		sheets[n] = FormatCode(sheet)
	}
	return sheets
}

// readSheets gives the secret of two sheets, one a line. That they are of one
// print shows when it opens something.
func readSheets(text string) ([]byte, error) {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) != 2 {
		return nil, ErrSheets
	}
	a, err := ParseCode(lines[0])
	if err != nil {
		return nil, err
	}
	b, err := ParseCode(lines[1])
	if err != nil {
		return nil, err
	}
	if len(a) < 2 || len(a) != len(b) || a[0] == b[0] || !printed(a[0]) || !printed(b[0]) {
		return nil, ErrSheets
	}
	secret := bytes.Clone(a[1:])
	for i := range secret {
		secret[i] ^= rise(a[0], slope(a[0]^b[0], a[i+1]^b[i+1]))
	}
	return secret, nil
}

func printed(sheet byte) bool { return 1 <= sheet && sheet <= Sheets }

// rise is n times slope in GF(2⁸), for n up to 3.
func rise(n, slope byte) (height byte) {
	if n&1 != 0 {
		height = slope
	}
	if n&2 != 0 {
		height ^= slope<<1 ^ 0x1b*(slope>>7) // x⁸+x⁴+x³+x+1
	}
	return height
}

// slope is the line that rises by height over n.
func slope(n, height byte) byte {
	for s := 0; ; s++ {
		if rise(n, byte(s)) == height {
			return byte(s)
		}
	}
}
