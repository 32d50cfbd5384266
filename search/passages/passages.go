// Package passages searches a small, fixed set of texts in memory, such as the sections of the manual.
//
// It is exported for the other folders of this module, and promises nothing to other programs.
package passages

import (
	"strconv"
	"strings"

	"github.com/blevesearch/bleve/v2"
	"github.com/blevesearch/bleve/v2/analysis/lang/cjk"
	"github.com/blevesearch/bleve/v2/analysis/lang/en"
)

// Passage is a text under its heading.
type Passage struct{ Heading, Text string }

// Hit is a passage that matches.
type Hit struct {
	Position int    // in the slice that New was given
	Excerpt  string // HTML: the text is escaped, and matches are in <mark>
}

// Index is safe for concurrent use.
type Index struct{ index bleve.Index }

// New indexes passages. English ones are matched by word stems, all others by pairs of characters.
func New(english bool, all []Passage) (*Index, error) {
	mapping := bleve.NewIndexMapping()
	if mapping.DefaultAnalyzer = cjk.AnalyzerName; english {
		mapping.DefaultAnalyzer = en.AnalyzerName
	}
	index, err := bleve.NewMemOnly(mapping)
	if err != nil {
		return nil, err
	}
	batch := index.NewBatch()
	for position, p := range all {
		if err := batch.Index(strconv.Itoa(position), p); err != nil {
			return nil, err
		}
	}
	return &Index{index}, index.Batch(batch)
}

// Find returns the best passages that have any of the words. A match in a heading counts double.
func (ix *Index) Find(words string, limit int) ([]Hit, error) {
	inHeading, inText := bleve.NewMatchQuery(words), bleve.NewMatchQuery(words)
	inHeading.SetField("Heading")
	inHeading.SetBoost(2)
	inText.SetField("Text")
	request := bleve.NewSearchRequestOptions(bleve.NewDisjunctionQuery(inHeading, inText), limit, 0, false)
	request.Highlight = bleve.NewHighlight()
	request.Highlight.AddField("Text")
	result, err := ix.index.Search(request)
	if err != nil {
		return nil, err
	}
	hits := make([]Hit, len(result.Hits))
	for i, found := range result.Hits {
		if hits[i].Position, err = strconv.Atoi(found.ID); err != nil {
			return nil, err
		}
		hits[i].Excerpt = strings.Join(found.Fragments["Text"], " ")
	}
	return hits, nil
}
