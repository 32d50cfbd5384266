package search

import (
	"math"
	"slices"
	"strconv"

	"github.com/blevesearch/bleve/v2/document"
	index "github.com/blevesearch/bleve_index_api"
)

// Document is what the index knows of a record.
type Document struct {
	ID      string
	Texts   [classes]string // A code that they have in groups is found without its separators if they also have it so: see fold.Codes.
	Names   []string        // of persons; of class Identity
	Hashes  []string        // keyed hashes of ID cards and phones; of class Identity
	Numbers []string        // of the matter, in the form of FoldNumber
	Scope   []string        // terms that the filters of askers test
	Title   string          // of a library entry, and part of its case text; it tells which law an article belongs to
	Values  Values
	At      int64 // ms
	Gone    bool  // is not to be found
	Erased  bool  // is gone, and its terms must leave the disk as well
}

// size is about what indexing the document costs in memory.
func (d *Document) size() int {
	n := 256
	for _, t := range d.Texts {
		n += len(t)
	}
	return n
}

// Facet is a property by which documents are filtered and counted.
type Facet int

const (
	Kind Facet = iota
	Type
	Town
	Village
	Year
	State
	Outcome
	Mediator
	Typical
	facets
)

var facetFields = [facets]string{"kind", "type", "town", "village", "year", "state", "outcome", "mediator", "typical"}

// Values are those of a document by facet.
type Values [facets][]string

// Only is a filter: the value that a document must have by facet, "" for any.
type Only [facets]string

// Fields of the index beside those of classes and facets. A number that
// every document has, a time or a length, is a term for each of its digits.
const (
	fieldHash   = "hash"
	fieldName   = "name"
	fieldNumber = "number"
	fieldScope  = "scope"
	fieldLength = "length"
	fieldAt     = "at" // with the place of a digit
)

// Digits of a time: 48 bits of milliseconds reach beyond the year 10000.
// Three fields of at most 65,536 terms cost little; one of as many terms as
// there are records would be the largest of the index.
const (
	digitBits = 16
	digits    = 3
)

func atField(digit int) string { return fieldAt + strconv.Itoa(digit) }

// levels are how often a term stands in a case text, as far as ranking tells
// it apart. Each level above the first has a field with the terms that are
// at least so frequent: a set of documents costs a tenth of frequencies
// beside every posting, in size and in time.
var levels = [...]int{1, 2, 4}

var levelFields = [len(levels)]string{classFields[Text], "text2", "text4"}

// field is a set of terms. bleve's own way through mappings and analysers
// makes an object for every token with place and frequency, none of which
// this index keeps.
type field struct {
	name  string
	terms []string // distinct
}

const termsOnly = index.IndexField | index.SkipFreqNorm

var _ document.Field = (*field)(nil)

func newField(name string, terms ...string) *field {
	distinct := slices.Compact(slices.Sorted(slices.Values(terms)))
	return &field{name: name, terms: slices.DeleteFunc(distinct, func(t string) bool { return t == "" })}
}

func (f *field) Name() string                        { return f.name }
func (f *field) ArrayPositions() []uint64            { return nil }
func (f *field) Options() index.FieldIndexingOptions { return termsOnly }
func (f *field) Analyze()                            {}
func (f *field) Value() []byte                       { return nil }
func (f *field) NumPlainTextBytes() uint64           { return 0 }
func (f *field) Size() int                           { return 16 * len(f.terms) }
func (f *field) EncodedFieldType() byte              { return 't' }
func (f *field) AnalyzedLength() int                 { return 0 }

// AnalyzedTokenFrequencies is for bleve's own builder of segments; ours reads the terms.
func (f *field) AnalyzedTokenFrequencies() index.TokenFrequencies {
	out, noFrequency := make(index.TokenFrequencies, len(f.terms)), &index.TokenFreq{}
	for _, t := range f.terms {
		out[t] = noFrequency
	}
	return out
}

// indexed gives the document as bleve takes it.
func indexed(d *Document) *document.Document {
	out := document.NewDocument(d.ID)
	length := 0
	for c, text := range d.Texts {
		counts := countTerms(text)
		often := [len(levels)][]string{make([]string, 0, len(counts))}
		for term, n := range counts {
			often[0] = append(often[0], term)
			for level := 1; level < len(levels) && n >= levels[level] && !isSingle(term); level++ {
				often[level] = append(often[level], term)
			}
		}
		out.AddField(&field{name: classFields[c], terms: often[0]})
		if Class(c) != Text {
			continue
		}
		length = len(counts)
		for level := 1; level < len(levels); level++ {
			out.AddField(&field{name: levelFields[level], terms: often[level]})
		}
	}
	for digit := range digits {
		out.AddField(newField(atField(digit), strconv.FormatInt(max(d.At, 0)>>(digit*digitBits)&(1<<digitBits-1), 36)))
	}
	out.AddField(newField(fieldLaw, lawOf(d.Title)))
	for f, values := range d.Values {
		out.AddField(newField(facetFields[f], values...))
	}
	for _, f := range []*field{newField(fieldHash, d.Hashes...), newField(fieldName, nameTerms(d.Names)...),
		newField(fieldNumber, append([]string{articleOf(d.Title)}, d.Numbers...)...),
		newField(fieldScope, d.Scope...), newField(fieldLength, strconv.Itoa(lengthCode(length)))} {
		out.AddField(f)
	}
	return out
}

// lengthCode keeps a length to a twelfth of itself, in a byte.
func lengthCode(n int) int { return int(math.Round(8 * math.Log2(float64(n)+1))) }

// lengths by code.
var lengths = func() (out [256]float64) {
	for code := range out {
		out[code] = math.Exp2(float64(code)/8) - 1
	}
	return out
}()
