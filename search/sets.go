package search

import (
	"math/bits"
	"slices"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"
)

// set has one bit for each document of a segment. A nil set is empty.
//
// Postings are compressed bitmaps. What a query combines them with is kept plain, because testing a bit
// is much cheaper than merging two compressed bitmaps into a third.
type set []uint64

func newSet(documents int) set { return make(set, (documents+63)/64) }

func (s set) add(doc uint32) { s[doc/64] |= 1 << (doc % 64) }

func (s set) has(doc uint32) bool { return s != nil && s[doc/64]>>(doc%64)&1 != 0 }

func (s set) remove(doc uint32) { s[doc/64] &^= 1 << (doc % 64) }

func (s set) count() (n int) {
	for _, word := range s {
		n += bits.OnesCount64(word)
	}
	return n
}

// each visits the documents in ascending order.
func (s set) each(yield func(doc uint32) bool) {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			if !yield(uint32(i*64 + bits.TrailingZeros64(word))) {
				return
			}
		}
	}
}

// backward visits the documents in descending order.
func (s set) backward(yield func(doc uint32) bool) {
	for i, word := range slices.Backward(s) {
		for word != 0 {
			last := bits.Len64(word) - 1
			if word &^= 1 << last; !yield(uint32(i*64 + last)) {
				return
			}
		}
	}
}

// and returns the documents that are in both sets, or nil if there are none. It changes neither set.
func (s set) and(other set) set {
	if s == nil || other == nil {
		return nil
	}
	if out := slices.Clone(s); out.keep(other) {
		return out
	}
	return nil
}

// keep removes the documents that the other set lacks, and reports whether any are left.
func (s set) keep(other set) bool {
	var left uint64
	for i, word := range other[:len(s)] {
		s[i] &= word
		left |= s[i]
	}
	return left != 0
}

// without returns the documents that the other set lacks. It changes neither set.
func (s set) without(other set) set {
	out := slices.Clone(s)
	for i := range min(len(s), len(other)) {
		out[i] &^= other[i]
	}
	return out
}

// with adds the documents of another set and returns the result, as append does.
func (s set) with(other set) set {
	if s == nil {
		return slices.Clone(other)
	}
	for i, word := range other {
		s[i] |= word
	}
	return s
}

// scratch is the working memory of one query. What a method returns is valid until the next call.
type scratch struct {
	postings, left set
	listed         []uint32
	scores         []float32 // all zero between uses
}

var scratches = sync.Pool{New: func() any { return new(scratch) }}

func resized[S ~[]E, E any](s S, n int) S {
	if cap(s) < n {
		return make(S, n)
	}
	return s[:n]
}

// expand returns postings as a set of the given length.
func (b *scratch) expand(postings *roaring.Bitmap, words int) set {
	b.postings = resized(b.postings, words)
	clear(b.postings)
	postings.WriteDenseTo(b.postings)
	return b.postings
}

// list returns the documents of a set in ascending order.
func (b *scratch) list(s set) []uint32 {
	docs := b.listed[:0]
	for doc := range s.each {
		docs = append(docs, doc)
	}
	b.listed = docs
	return docs
}

// isSparse reports whether it is cheaper to test postings one by one than to expand them.
// That is so if roaring keeps them as a list, which it does up to 4,096 in each 65,536 documents.
func isSparse(postings uint64, within set) bool { return postings <= max(4096, 4*uint64(len(within))) }

// among lists the postings that are in a set, in ascending order.
func (b *scratch) among(postings *roaring.Bitmap, within set) []uint32 {
	count := postings.GetCardinality()
	if count == 0 || within == nil {
		return nil
	}
	b.listed = resized(b.listed, int(count))
	docs, n := b.listed, 0
	if isSparse(count, within) {
		postings.ToExistingArray(&b.listed)
		for _, doc := range docs {
			docs[n] = doc
			n += int(within[doc/64] >> (doc % 64) & 1)
		}
		return docs[:n]
	}
	for i, word := range b.expand(postings, len(within)) {
		for word &= within[i]; word != 0; word &= word - 1 {
			docs[n] = uint32(i*64 + bits.TrailingZeros64(word))
			n++
		}
	}
	return docs[:n]
}

// countAmong counts the postings that are in a set.
func (b *scratch) countAmong(postings *roaring.Bitmap, within set) (n int) {
	if within == nil || isSparse(postings.GetCardinality(), within) {
		return len(b.among(postings, within))
	}
	for i, word := range b.expand(postings, len(within)) {
		n += bits.OnesCount64(word & within[i])
	}
	return n
}
