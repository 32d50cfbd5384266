package demo

import (
	_ "embed"
	"maps"
)

//go:embed data/library.json
var libraryFile []byte

// libraryTexts holds the fields of what the office has written, by the kind of record.
var libraryTexts = embedded[map[string][]object](libraryFile)

// library is what helps whoever writes a case: how others settled one, what to
// look at, what people ask.
func (s *seeder) library() {
	for i, e := range libraryTexts["typical_case"] {
		s.life(s.morning(20+i), "justice", "typical_case", "draft", maps.Clone(e), []move{{after: hour, who: "leader", step: "issue"}})
	}
	for i, e := range libraryTexts["reference"] {
		s.life(s.morning(25+i), "justice", "reference", "add", maps.Clone(e), nil)
	}
}
