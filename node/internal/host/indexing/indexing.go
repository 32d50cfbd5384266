// Package indexing connects a box with its search index. Neither of them imports the other.
package indexing

import (
	"context"

	"github.com/fengqiao/fengqiao/node/internal/assembly"
	searching "github.com/fengqiao/fengqiao/node/internal/system/search"
	"github.com/fengqiao/fengqiao/search"
)

// Source returns the changes of a box, for an index to follow.
func Source(box *assembly.Box) search.Source { return source{box} }

// Connect has a box answer searches from an index.
func Connect(box *assembly.Box, index *search.Index) { box.System.Search.Connect(finder{index}) }

// source gives the index the box's changes in its own words.
type source struct{ box *assembly.Box }

func (s source) Generation() (string, error) { return s.box.System.Search.Generation() }
func (s source) Head() (uint64, error)       { return s.box.Ledger.Head() }
func (s source) Total() (int64, error)       { return s.box.System.Search.SearchTotal() }
func (s source) Quiet(ctx context.Context)   { s.box.Ledger.Yield(ctx) }

func (s source) Changes(ctx context.Context, after uint64, limit, size int) ([]search.Document, uint64, error) {
	texts, last, err := s.box.System.Search.SearchChanges(ctx, after, limit, size)
	docs := make([]search.Document, len(texts))
	for i, t := range texts {
		docs[i] = search.Document{ID: t.ID, Texts: t.Texts, Names: t.Names, Hashes: t.Hashes, Numbers: folded(t.Numbers), Scope: t.Scope,
			Title: t.Title, Values: search.Values(t.Values), At: t.At, Gone: t.Gone, Erased: t.Erased}
	}
	return docs, last, err
}

func folded(numbers []string) []string {
	out := make([]string, len(numbers))
	for i, n := range numbers {
		out[i] = search.FoldNumber(n)
	}
	return out
}

// finder gives the service the index in the service's words.
type finder struct{ *search.Index }

func queryOf(q searching.FinderQuery) search.Query {
	in := search.Query{
		Only:   search.Only(q.Only),
		From:   q.From,
		To:     q.To,
		Except: q.Except,
		ByTime: q.ByTime,
		Near:   q.Near,
		Offset: q.Offset,
		Limit:  q.Limit,
	}
	for _, w := range q.Words {
		in.Words = append(in.Words, search.Word(w))
	}
	for c, s := range q.Scopes {
		in.Scopes[c] = search.Scope(s)
	}
	return in
}

func (f finder) Corrections(ctx context.Context, q searching.FinderQuery) ([]string, error) {
	return f.Index.Corrections(ctx, queryOf(q))
}

func (f finder) Find(ctx context.Context, q searching.FinderQuery) (searching.FinderHits, error) {
	in := queryOf(q)
	hits, err := f.Index.Find(ctx, in)
	return searching.FinderHits{
		IDs:     hits.IDs,
		Total:   int64(hits.Total),
		Exact:   hits.Exact,
		Alike:   hits.Alike,
		Partial: hits.Partial,
		Counts:  hits.Counts,
		Others:  search.OtherWords(in.Words, hits.Alike),
	}, err
}

func (f finder) Like(ctx context.Context, q searching.FinderLike) ([]string, func(a, b string) []string, error) {
	found, err := f.Index.Like(
		ctx,
		search.Like{
			Text:   q.Text,
			Only:   search.Only(q.Only),
			Prefer: search.Only(q.Prefer),
			From:   q.From,
			Scope:  search.Scope(q.Scope),
			Except: q.Except,
			Limit:  q.Limit,
		},
	)
	return found.IDs, func(a, b string) []string { return found.Shared(a, b, sharedWords) }, err
}

// sharedWords are enough to say why two matters are alike.
const sharedWords = 6

func (f finder) Words(text string) []string { return search.Phrases(text) }
func (f finder) Marker(query string, alike bool) func(text string) [][2]int {
	return search.Marker(query, alike)
}

func (f finder) SameName(name, word string, alike bool) bool {
	return search.SameName(name, word, alike)
}

func (f finder) Status() searching.FinderStatus { return searching.FinderStatus(f.Index.Status()) }
