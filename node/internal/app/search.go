package app

import (
	"context"
	"iter"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/lookup"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/view"
)

// Search finds the records that a caller may see, by conditions or by words.
type Search struct {
	searchFromViews
	// Words checks what somebody typed, enters it in the audit log, and begins a search of the full-text index.
	Words func(c policy.Caller, typed string) (WordSearch, error)
}

type searchFromViews interface {
	// Each visits what a query selects, until visit returns false or mostRead records have been read. It reports whether it reached the end.
	Each(
		ctx context.Context, c policy.Caller, q view.Query, mostRead int, visit func(lookup.Found) (bool, error),
	) (complete bool, err error)
	// Find returns a record as Each would visit it, which may be as a withheld row.
	Find(c policy.Caller, q view.Query, id envelope.RecordID) (lookup.Found, bool, error)
	// Matches reports whether a record that was found by words meets a query's conditions, apart from its queue and Due.
	Matches(q view.Query, f lookup.Found) bool
}

// WordSearch is one person's search for some words. It lasts for one request.
type WordSearch interface {
	// Find asks the index with the facets, From and Limit of within. The hits come best first, and each is checked on its record.
	// More reports whether the limit left any out.
	Find(ctx context.Context, within api.SearchInput) (hits iter.Seq2[lookup.Found, error], more bool, err error)
	// Incomplete follows Find. It reports whether the index is being built, or did not look at everything.
	Incomplete() bool
	// Explain follows Find. It returns a result without items: the state of the index, a corrected query, and the near misses that pass keep.
	Explain(ctx context.Context, listed []string, keep func(lookup.Found) (bool, error)) (api.SearchResult, error)
	// Visible returns a record if it is searchable and the person may see it, whether it has the words or not.
	Visible(id string) (lookup.Found, bool, error)
	// Hit returns the row of a record, with the passages that hold the words.
	Hit(f lookup.Found) (api.SearchHit, error)
	// Mark finds the words and personal numbers in any text, as spans of characters. With parts, a part of a word counts too.
	Mark(text string, parts bool) [][2]int
}
