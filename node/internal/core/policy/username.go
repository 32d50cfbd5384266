package policy

import (
	"strconv"

	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
)

// ProposeUsername spells a person's name in pinyin, and adds a number until the user name is valid and free.
// It returns "" for a name that has no letters.
func ProposeUsername(name string, free func(string) bool) string {
	const shortest, longestStem = 3, 26
	stem, _ := catalog.SpellName(name)
	if stem == "" {
		return ""
	}
	stem = stem[:min(len(stem), longestStem)]
	proposal := stem
	for n := 2; len(proposal) < shortest || !free(proposal); n++ {
		proposal = stem + strconv.Itoa(n)
	}
	return proposal
}
