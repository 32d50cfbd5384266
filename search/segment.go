package search

import (
	"math"
	"slices"
	"strconv"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	segment "github.com/blevesearch/scorch_segment_api/v2"
)

// part is one segment of the index as queries use it: sets of documents by
// term, straight from the file, and columns of what every document has.
//
// bleve's own queries visit documents one by one, with a score and a facet
// counter called for each. Sets are combined 64 documents at a time.
type part struct {
	*columns
	*scratch
	segment *scorch.SegmentSnapshot
	dicts   map[string]segment.TermDictionary
	// read has the postings that this query has looked up. It needs most of them to match, to weigh and to score.
	read map[[2]string]*roaring.Bitmap
}

var none = roaring.New()

// docs are the documents that have a term. The set lies in the file: it may
// be read as long as the snapshot is held, and never changed.
func (p *part) docs(field, term string) (*roaring.Bitmap, error) {
	if docs := p.read[[2]string{field, term}]; docs != nil {
		return docs, nil
	}
	dict, ok := p.dicts[field]
	if !ok {
		var err error
		if dict, err = p.segment.Segment().Dictionary(field); err != nil {
			return nil, err
		}
		p.dicts[field] = dict
	}
	docs, err := docsOf(dict, []byte(term))
	if err == nil && docs != none {
		if p.read == nil {
			p.read = map[[2]string]*roaring.Bitmap{}
		}
		p.read[[2]string{field, term}] = docs
	}
	return docs, err
}

func docsOf(dict segment.TermDictionary, term []byte) (*roaring.Bitmap, error) {
	list, err := dict.PostingsList(term, nil, nil)
	if err != nil {
		return nil, err
	}
	found, ok := list.Iterator(false, false, false, nil).(segment.OptimizablePostingsIterator)
	if !ok {
		return none, nil // the segment has no such field
	}
	if set := found.ActualBitmap(); set != nil {
		return set, nil
	}
	if doc, ok := found.DocNum1Hit(); ok {
		return roaring.BitmapOf(uint32(doc)), nil
	}
	return none, nil
}

// columns of a segment, by document. They are read from its terms once, at
// a few nanoseconds a document.
type columns struct {
	at     []int64 // ms
	values [facets]column
	length []uint8 // code
	laws   column
	// placeholders is set if a text has a character that could not be read.
	placeholders bool

	mu       sync.Mutex
	readable map[string]*readable // by scope
}

// column has the number of its values for every document; most have one
// value, and 0 is none.
type column struct {
	of    []uint16
	names [][]string
}

func readColumn(s *scorch.SegmentSnapshot, field string) (column, error) {
	type added struct {
		to   uint16
		term string
	}
	c := column{of: make([]uint16, s.Segment().Count()), names: [][]string{nil}}
	numbers := map[added]uint16{}
	err := each(s, field, func(term string, doc uint32) {
		a := added{c.of[doc], term}
		n, known := numbers[a]
		if !known && len(c.names) <= math.MaxUint16 {
			n = uint16(len(c.names))
			numbers[a], c.names = n, append(c.names, append(slices.Clone(c.names[a.to]), term))
		}
		c.of[doc] = n
	})
	return c, err
}

func readColumns(s *scorch.SegmentSnapshot) (*columns, error) {
	n := s.Segment().Count()
	c := &columns{at: make([]int64, n), length: make([]uint8, n), readable: map[string]*readable{}}
	for digit := range digits {
		if err := each(s, atField(digit), func(term string, doc uint32) {
			value, _ := strconv.ParseInt(term, 36, 64)
			c.at[doc] |= value << (digit * digitBits)
		}); err != nil {
			return nil, err
		}
	}
	for f, name := range facetFields {
		var err error
		if c.values[f], err = readColumn(s, name); err != nil {
			return nil, err
		}
	}
	var err error
	if c.laws, err = readColumn(s, fieldLaw); err != nil {
		return nil, err
	}
	for _, field := range classFields {
		dict, err := s.Segment().Dictionary(field)
		if err != nil {
			return nil, err
		}
		docs, err := docsOf(dict, []byte(string(placeholder)))
		if err != nil {
			return nil, err
		}
		c.placeholders = c.placeholders || !docs.IsEmpty()
	}
	err = each(s, fieldLength, func(term string, doc uint32) {
		code, _ := strconv.Atoi(term)
		c.length[doc] = uint8(code)
	})
	return c, err
}

// each visits all terms of a field with their documents.
func each(s *scorch.SegmentSnapshot, field string, visit func(term string, doc uint32)) error {
	dict, err := s.Segment().Dictionary(field)
	if err != nil {
		return err
	}
	terms := dict.AutomatonIterator(nil, nil, nil)
	for e, err := terms.Next(); e != nil || err != nil; e, err = terms.Next() {
		if err != nil {
			return err
		}
		docs, err := docsOf(dict, []byte(e.Term))
		if err != nil {
			return err
		}
		docs.Iterate(func(doc uint32) bool { visit(e.Term, doc); return true })
	}
	return nil
}

// columnCache keeps the columns of the segments that there are.
type columnCache struct {
	mu   sync.Mutex
	kept map[uint64]*columns
}

func (c *columnCache) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.kept = nil
}

// parts opens the segments of a snapshot.
func (c *columnCache) parts(snapshot *scorch.IndexSnapshot, b *scratch) ([]*part, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	kept := map[uint64]*columns{}
	var out []*part
	for _, s := range snapshot.Segments() {
		read := c.kept[s.Id()]
		if read == nil {
			var err error
			if read, err = readColumns(s); err != nil {
				return nil, err
			}
		}
		kept[s.Id()] = read
		out = append(out, &part{columns: read, scratch: b, segment: s, dicts: map[string]segment.TermDictionary{}})
	}
	c.kept = kept
	return out, nil
}
