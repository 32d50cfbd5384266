package topic

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/node/internal/lib/classify"
)

//go:embed examples.yaml
var exampleFile []byte

// learned says how like the example calls of each topic a text is. Callers use words that no list has.
var learned = sync.OnceValue(func() *classify.Scorer {
	calls := embedded[map[string]string](exampleFile)()
	examples := make([][]string, len(All()))
	for i, t := range All() {
		words := slices.DeleteFunc(strings.Fields(t.Tells), func(rule string) bool { return strings.Contains(rule, "+") })
		examples[i] = append(strings.Fields(calls[t.Code]), words...)
	}
	scorer, err := classify.NewScorer(context.Background(), examples)
	if err != nil {
		panic(fmt.Errorf("topic: %w", err))
	}
	return scorer
})
