package store

import (
	"encoding"
	"encoding/binary"
	"hash"
	"math"

	"golang.org/x/crypto/blake2b"
	"golang.org/x/sys/cpu"
)

// BLAKE2Xb hashes its input to a root, and then hashes that root once for each 64 bytes of output. For a digest these
// are 32 hashes that differ only in their number, so AVX2 computes four at once.

// quad is one word of four hashes.
type quad [4]uint64

func all4(word uint64) quad { return quad{word, word, word, word} }

var blake2bIV = [8]uint64{
	0x6a09e667f3bcc908, 0xbb67ae8584caa73b, 0x3c6ef372fe94f82b, 0xa54ff53a5f1d36f1,
	0x510e527fade682d1, 0x9b05688c2b3e6c1f, 0x1f83d9abfb41bd6b, 0x5be0cd19137e2179,
}

// outputStates are the initial states of the output hashes (RFC 7693, section 3.2), with the parameters of BLAKE2X.
var outputStates = func() (states [digestLanes * 2 / blake2b.Size / 4][16]quad) {
	for n := range states {
		v := &states[n]
		for i, word := range blake2bIV {
			v[i], v[8+i] = all4(word), all4(word)
		}
		for i := range 4 {
			v[0][i] ^= blake2b.Size | blake2b.Size<<32   // digest length, leaf length
			v[1][i] ^= uint64(4*n+i) | digestLanes*2<<32 // node offset, output length
			v[2][i] ^= blake2b.Size << 8                 // inner length
			v[12][i] ^= blake2b.Size                     // bytes hashed
			v[14][i] ^= math.MaxUint64                   // the last block
		}
	}
	return states
}()

// compress4 is BLAKE2b's compression of four states with a block of which the second half is zeros.
//
//go:noescape
func compress4(out *[8]quad, state *[16]quad, block *[8]quad)

func lanes(record []byte, d *digest) {
	if !cpu.X86.HasAVX2 {
		plainLanes(record, d)
		return
	}
	var block, out [8]quad
	root := rootOf(record)
	for i := range block {
		block[i] = all4(binary.LittleEndian.Uint64(root[8*i:]))
	}
	for n := range outputStates {
		compress4(&out, &outputStates[n], &block)
		words := (*[32]uint64)(d[32*n:])
		for i := range out {
			words[i], words[8+i], words[16+i], words[24+i] = out[i][0], out[i][1], out[i][2], out[i][3]
		}
	}
}

// rootState is a marshalled BLAKE2b-512 that has the output length among its parameters. The library has no other way to set it.
var rootState = func() []byte {
	state, err := newBlake2b().MarshalBinary()
	if err != nil {
		panic(err) // it fails only with a key
	}
	secondWord := state[len("b2b")+8:]
	binary.BigEndian.PutUint64(secondWord, binary.BigEndian.Uint64(secondWord)^(digestLanes*2<<32))
	return state
}()

type resumableHash interface {
	hash.Hash
	encoding.BinaryMarshaler
	encoding.BinaryUnmarshaler
}

func newBlake2b() resumableHash {
	h, err := blake2b.New512(nil)
	if err != nil {
		panic(err) // it fails only with a key
	}
	return h.(resumableHash)
}

func rootOf(record []byte) []byte {
	h := newBlake2b()
	if err := h.UnmarshalBinary(rootState); err != nil {
		panic(err) // the library wrote it
	}
	h.Write(record)
	return h.Sum(nil)
}
