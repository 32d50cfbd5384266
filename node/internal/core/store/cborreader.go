package store

import (
	"math"
	"unicode/utf8"
)

// The major types of CBOR (RFC 8949 §3.1).
const (
	cborUint byte = iota
	cborNegative
	cborBytes
	cborText
	cborArray
	cborMap
	cborTag
	cborSimple
)

const (
	cborFalse = 0xf4
	cborTrue  = 0xf5
	cborNull  = 0xf6

	// These limits lie within those of envelope.Unmarshal, which decides on anything beyond them.
	mostItems = 1024
	mostDepth = 6
)

// cborReader reads the plain items that records are made of. At anything else it sets failed, and returns zero values from then on.
// Texts are parts of data, so they cost no allocation.
type cborReader struct {
	data   string
	at     int
	failed bool
}

func (c *cborReader) fail() { c.failed, c.at = true, len(c.data) }

// peek returns the first byte of the next item.
func (c *cborReader) peek() byte {
	if c.at == len(c.data) {
		c.fail()
		return 0
	}
	return c.data[c.at]
}

func (c *cborReader) take(n uint64) string {
	if n > uint64(len(c.data)-c.at) {
		c.fail()
		return ""
	}
	c.at += int(n)
	return c.data[c.at-int(n) : c.at]
}

// head reads the beginning of an item of one major type, and returns its value or length.
func (c *cborReader) head(major byte) (n uint64) {
	first := c.peek()
	extra := first & 0x1f
	if c.failed || first>>5 != major || extra > 27 {
		c.fail()
		return 0
	}
	if c.at++; extra < 24 {
		return uint64(extra)
	}
	digits := c.take(1 << (extra - 24))
	for i := range len(digits) {
		n = n<<8 | uint64(digits[i])
	}
	return n
}

// upTo is head with a largest value.
func (c *cborReader) upTo(major byte, most uint64) uint64 {
	n := c.head(major)
	if n > most {
		c.fail()
		return 0
	}
	return n
}

func (c *cborReader) count(major byte) int { return int(c.upTo(major, mostItems)) }

// tuple reads the head of an array of n items.
func (c *cborReader) tuple(n uint64) {
	if c.head(cborArray) != n {
		c.fail()
	}
}

// key reads the next key of a struct. Keys ascend, so none is repeated.
func (c *cborReader) key(last uint64) uint64 {
	key := c.head(cborUint)
	if key <= last {
		c.fail()
	}
	return key
}

func (c *cborReader) int() int64 {
	if c.peek()>>5 == cborNegative {
		return -1 - int64(c.upTo(cborNegative, math.MaxInt64))
	}
	return int64(c.upTo(cborUint, math.MaxInt64))
}

func (c *cborReader) uint8() uint8   { return uint8(c.upTo(cborUint, math.MaxUint8)) }
func (c *cborReader) uint32() uint32 { return uint32(c.upTo(cborUint, math.MaxUint32)) }

func (c *cborReader) bool() bool {
	value := c.peek()
	if c.take(1); value != cborTrue && value != cborFalse {
		c.fail()
	}
	return value == cborTrue
}

func (c *cborReader) text() string {
	text := c.take(c.head(cborText))
	if !utf8.ValidString(text) {
		c.fail()
	}
	return text
}

func (c *cborReader) bytes() string { return c.take(c.head(cborBytes)) }

// fixed reads a byte string that fills into exactly.
func (c *cborReader) fixed(into []byte) {
	if got := c.bytes(); copy(into, got) != len(into) || len(got) != len(into) {
		c.fail()
	}
}

// skip passes over one item of any type.
func (c *cborReader) skip(depth int) {
	switch major := c.peek() >> 5; {
	case depth > mostDepth || major == cborTag:
		c.fail()
	case major == cborBytes || major == cborText:
		c.take(c.head(major))
	case major == cborArray || major == cborMap:
		for range c.count(major) * int(1+major-cborArray) {
			c.skip(depth + 1)
		}
	default:
		c.head(major)
	}
}

func readList[T any](c *cborReader, read func(*cborReader, *T)) []T {
	list := make([]T, c.count(cborArray))
	for i := range list {
		read(c, &list[i])
	}
	return list
}

func readText(c *cborReader, into *string) { *into = c.text() }

// values reads the fields of a record or the inputs of a step, as envelope.NormaliseValues leaves them.
func (c *cborReader) values() map[string]any {
	n := c.count(cborMap)
	values := make(map[string]any, n)
	for range n {
		path := c.text()
		switch first := c.peek(); {
		case first == cborNull:
			values[path] = nil
			c.take(1)
		case first>>5 == cborText:
			values[path] = c.text()
		case first>>5 == cborArray:
			values[path] = readList(c, readText)
		case first>>5 == cborSimple:
			values[path] = c.bool()
		default:
			values[path] = c.int()
		}
	}
	if len(values) != n {
		c.fail()
	}
	return values
}
