package link

import (
	"fmt"
	"slices"

	"github.com/klauspost/compress/zstd"

	"github.com/fengqiao/fengqiao/cluster/internal/pki"
)

// Every frame is compressed by itself: no state per stream, and a stream
// that is not read holds nothing up. What lies sealed does not shrink, so a
// stream on which it did not pay is left alone for a while.
const (
	blobService = "blobs" // ciphertext

	minPacked = 256 // bytes below which it never pays
	maxSkip   = 256 // frames between two attempts
)

var (
	encoder = started(
		must(
			zstd.NewWriter(
				nil,
				zstd.WithEncoderLevel(zstd.SpeedFastest),
				zstd.WithEncoderConcurrency(2),
				zstd.WithWindowSize(maxPayload),
				zstd.WithEncoderCRC(false),
				zstd.WithLowerEncoderMem(true),
			),
		),
	)
	decoder = must(zstd.NewReader(nil, zstd.WithDecoderConcurrency(2), zstd.WithDecoderMaxMemory(maxPayload)))
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err) // options are constants
	}
	return v
}

// started makes what the encoder would make at its first use, which may be
// inside a synctest bubble that ends before the encoder does.
func started(e *zstd.Encoder) *zstd.Encoder {
	e.EncodeAll([]byte{0}, nil)
	return e
}

// packer compresses what one stream writes.
type packer struct{ skip, again int }

// pack makes a data frame of b, which it does not keep.
func (p *packer) pack(service string, b []byte) frame {
	if len(b) >= minPacked && service != blobService {
		if p.skip > 0 {
			p.skip--
		} else if packed := encoder.EncodeAll(b, make([]byte, 0, len(b))); len(packed) <= len(b)-len(b)/8 {
			p.again = 0
			return frame{kind: frameData, flags: flagZstd, payload: packed}
		} else {
			p.again = min(max(2*p.again, 8), maxSkip)
			p.skip = p.again
		}
	}
	return frame{kind: frameData, payload: slices.Clone(b)}
}

// unpack gives what pack was given.
func unpack(f frame) ([]byte, error) {
	switch f.flags {
	case 0:
		return f.payload, nil
	case flagZstd:
		raw, err := decoder.DecodeAll(f.payload, make([]byte, 0, maxPayload))
		if err != nil {
			return nil, fmt.Errorf("%w: %w", pki.Malformed, err)
		}
		return raw, nil
	}
	return nil, fmt.Errorf("%w: flags %d", pki.Malformed, f.flags)
}
