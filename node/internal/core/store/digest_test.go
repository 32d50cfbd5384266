package store

import (
	"bytes"
	"encoding/binary"
	"io"
	"testing"

	"golang.org/x/crypto/blake2b"

	"github.com/fengqiao/fengqiao/packaging/test/scale"
)

// Boxes of all releases and processors compare their digests, so these must be the lane-wise sums of the library's BLAKE2Xb.
func TestDigestIsTheSumOfBlake2X(t *testing.T) {
	t.Parallel()
	random := scale.Rand(t)
	var got digest
	var want [digestLanes]uint16
	for size := range 600 {
		record := make([]byte, size*(1+size%7))
		for i := range record {
			record[i] = byte(random.Uint32())
		}
		x, err := blake2b.NewXOF(digestLanes*2, nil)
		if err != nil {
			t.Fatal(err)
		}
		x.Write(record)
		output, err := io.ReadAll(x)
		if err != nil {
			t.Fatal(err)
		}
		var plain digest
		if plainLanes(record, &plain); !bytes.Equal(plain.bytes(), output) {
			t.Fatalf("the plain lanes of %d bytes differ", len(record))
		}
		change, sign := got.add, uint16(1)
		if random.IntN(3) == 0 {
			change, sign = got.remove, 1<<16-1
		}
		change(record)
		var sum []byte
		for i := range want {
			want[i] += sign * binary.LittleEndian.Uint16(output[2*i:])
			sum = binary.LittleEndian.AppendUint16(sum, want[i])
		}
		if !bytes.Equal(got.bytes(), sum) {
			t.Fatalf("the digest differs after a record of %d bytes", len(record))
		}
	}
}

func BenchmarkLanes(b *testing.B) {
	for name, f := range map[string]func([]byte, *digest){"plain": plainLanes, "best": lanes} {
		b.Run(name, func(b *testing.B) {
			record, d := make([]byte, 800), new(digest)
			for b.Loop() {
				f(record, d)
			}
		})
	}
}
