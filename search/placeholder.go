package search

import (
	"strings"
	"sync"

	"golang.org/x/text/encoding/simplifiedchinese"
)

// placeholder stands in the text of a scan for a character that could not be read. It is indexed like any Chinese character.
const placeholder = '〓'

// withPlaceholders returns what the reader of scans may have made of a word: any one character is unread, or all rare ones are.
// In a word of two characters only a rare one counts, or 阮〓 would be found by every word that begins with 阮.
func withPlaceholders(word string) (out []string) {
	runes, rare := []rune(word), 0
	for i, r := range runes {
		if isRare(r) {
			rare++
		}
		if isHan(r) && len(runes) > 2 || isRare(r) && len(runes) == 2 {
			out = append(out, string(runes[:i])+string(placeholder)+string(runes[i+1:]))
		}
	}
	if rare > 1 && rare < len(runes) {
		out = append(out, strings.Map(func(r rune) rune {
			if isRare(r) {
				return placeholder
			}
			return r
		}, word))
	}
	return out
}

func isRare(r rune) bool { return isHan(r) && !commonCharacters()[r] }

// commonCharacters are the 3,755 of level 1 in GB 2312.
var commonCharacters = sync.OnceValue(func() map[rune]bool {
	out, decoder := map[rune]bool{}, simplifiedchinese.GBK.NewDecoder()
	for row := byte(0xb0); row <= 0xd7; row++ {
		for cell := byte(0xa1); cell < 0xff; cell++ {
			if text, err := decoder.String(string([]byte{row, cell})); err == nil && isSingle(text) {
				out[[]rune(text)[0]] = true
			}
		}
	}
	return out
})
