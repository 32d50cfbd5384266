package policy

import (
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/catalog"
)

// surnames are read differently in a name than in other words. Longer ones come first.
var surnames = [][2]string{
	{"尉迟", "yuchi"}, {"长孙", "zhangsun"}, {"单", "shan"}, {"曾", "zeng"}, {"解", "xie"}, {"仇", "qiu"}, {"区", "ou"}, {"查", "zha"},
	{"朴", "piao"}, {"翟", "zhai"}, {"缪", "miao"}, {"覃", "qin"}, {"沈", "shen"}, {"乐", "yue"}, {"盖", "ge"},
}

// ProposeUsername spells a person's name in pinyin, and adds a number until the user name is valid and free.
// It returns "" for a name that has no letters.
func ProposeUsername(name string, free func(string) bool) string {
	const shortest, longestStem = 3, 26
	name = strings.TrimSpace(name)
	for _, s := range surnames {
		if rest, ok := strings.CutPrefix(name, s[0]); ok {
			name = s[1] + rest
			break
		}
	}
	stem, _ := catalog.Spell(name)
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
