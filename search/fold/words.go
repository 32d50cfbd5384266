package fold

import (
	"iter"

	"github.com/fengqiao/fengqiao/search/internal/synonyms"
)

// SplitWords cuts a folded text into the words of the search's list of synonyms, and what lies between them.
func SplitWords(folded string) []synonyms.Piece { return synonyms.Split(folded) }

// WordsWithin returns every listed word that stands in a folded text, also those that overlap.
func WordsWithin(folded string) []synonyms.Piece { return synonyms.Within(folded) }

// ListedWords visits all listed words, in no order.
func ListedWords() iter.Seq[string] { return synonyms.Words() }
