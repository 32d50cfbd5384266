package classify

import "context"

// Scorer is the bare classifier, for examples that ship with the program and name nobody. It is safe for concurrent use.
type Scorer struct {
	words  *vocabulary
	rarity []float32
	linear *linear
}

// NewScorer learns from the examples of each label. It fails only if the context ends.
func NewScorer(ctx context.Context, examples [][]string) (*Scorer, error) {
	s := &Scorer{words: newVocabulary()}
	var texts [][]term
	var answers []int32
	for label, own := range examples {
		for _, text := range own {
			texts, answers = append(texts, s.words.count(gramsOf([]rune(text)), true)), append(answers, int32(label))
		}
	}
	s.rarity = rarities(texts, len(s.words.pair))
	for i, text := range texts {
		texts[i] = unitVector(text, s.rarity)
	}
	var err error
	s.linear, err = trainLinear(ctx, texts, answers, len(s.rarity), len(examples))
	return s, err
}

// Scores returns a score for each label: about 1 for a text like its examples, and at most 0 for one that is unlike them.
func (s *Scorer) Scores(text []rune) []float32 {
	return s.linear.scores(unitVector(s.words.count(gramsOf(text), false), s.rarity))
}
