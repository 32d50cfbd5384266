package synonyms

import (
	"os"
	"regexp"
	"testing"
	"unicode"
)

func TestEveryDisputeTypeHasWords(t *testing.T) {
	covered := map[string]int{}
	for word, p := range loaded().words {
		for _, r := range word {
			if !unicode.Is(unicode.Han, r) {
				t.Errorf("%q is not a Chinese word", word)
			}
		}
		for _, typ := range p.Types {
			covered[typ]++
		}
	}
	table, err := os.ReadFile("../../../node/internal/core/catalog/tables/dispute.yaml")
	codes := regexp.MustCompile(`code: "(\d{4})"`).FindAllSubmatch(table, -1)
	if err != nil || len(codes) == 0 {
		t.Fatal("the table of dispute types is not there: ", err)
	}
	for _, code := range codes {
		if n := covered[string(code[1])]; n < 5 {
			t.Errorf("type %s has %d words", code[1], n)
		}
	}
}
