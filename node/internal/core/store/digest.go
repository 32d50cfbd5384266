package store

import (
	"encoding/binary"

	"crypto/rand"

	"golang.org/x/crypto/blake2b"
)

// digestLanes 16-bit lanes of an LtHash (Bellare and Micciancio's AdHash
// over lattices, as used by Facebook's replicated stores): records are
// added and taken away in any order, and two boxes with equal sets of
// records have equal digests. These bytes are fixed.
const digestLanes = 1024

// digest holds four lanes in each word, the first in the lowest bits.
type digest [digestLanes / 4]uint64

// laneTops has the highest bit of each lane. Sums leave these bits out at first, so that no lane carries into the next.
const laneTops = 0x8000_8000_8000_8000

// plainLanes is the BLAKE2Xb output for a record. Some processors have a faster way to the same, see lanes.
func plainLanes(record []byte, d *digest) {
	x, err := blake2b.NewXOF(digestLanes*2, nil)
	if err != nil {
		panic(err) // the length is a constant
	}
	x.Write(record)
	var b [digestLanes * 2]byte
	if _, err := x.Read(b[:]); err != nil {
		panic(err) // the XOF gives as many bytes as were asked for
	}
	*d = readDigest(b[:])
}

func readDigest(b []byte) (d digest) {
	for i := range d {
		d[i] = binary.LittleEndian.Uint64(b[8*i:])
	}
	return d
}

func (d *digest) bytes() []byte {
	b := make([]byte, 0, digestLanes*2)
	for _, word := range d {
		b = binary.LittleEndian.AppendUint64(b, word)
	}
	return b
}

func (d *digest) add(record []byte) {
	var other digest
	lanes(record, &other)
	d.merge(&other)
}

func (d *digest) remove(record []byte) {
	var other digest
	lanes(record, &other)
	for i := range d {
		a, b := d[i], other[i]
		d[i] = ((a | laneTops) - (b &^ laneTops)) ^ ((a ^ ^b) & laneTops)
	}
}

func (d *digest) merge(other *digest) {
	for i := range d {
		a, b := d[i], other[i]
		d[i] = ((a &^ laneTops) + (b &^ laneTops)) ^ ((a ^ b) & laneTops)
	}
}

// newGeneration names a store; followers that know another begin again.
func newGeneration() string { return rand.Text() }
