package photo

import (
	"encoding/binary"
	"math/bits"
)

// WebM and Matroska are elements, each with a number and its length.
const (
	webmHead    = 0x1a45dfa3
	webmSegment = 0x18538067
	webmInfo    = 0x1549a966
	webmCluster = 0x1f43b675 // pictures and sound of some seconds
	webmVoid    = 0xec
)

// heard are the elements without which nothing is played, and those that lie
// in clusters: browsers record these without a length.
var heard = map[uint64]bool{
	webmHead: true, webmVoid: true, 0x114d9b74: true, 0x1654ae6b: true, 0x1c53bb6b: true,
	0xe7: true, 0xa3: true, 0xa0: true, 0xab: true, 0xa7: true, 0xaf: true, 0x5854: true,
	0x2ad7b1: true, 0x4489: true, // of the information: what a unit of time is, and how many
}

// webm turns every other element into an empty one: tags, attachments, day,
// title and programs.
func (f *file) webm() {
	for at := int64(0); ; {
		b := f.bytes(at, 12)
		if len(b) < 2 || b[0] == 0 {
			return
		}
		wide := bits.LeadingZeros8(b[0]) + 1
		id := (&cursor{left: b}).number(wide)
		length, long := lengthOf(b[min(wide, len(b)):])
		data := at + int64(wide+long)
		switch {
		case long == 0:
			return
		case id == webmSegment || id == webmInfo || id == webmCluster && length < 0:
			at = data // what is in it comes next
			continue
		case length < 0 || data+length > f.size:
			length = f.size - data
		}
		if !heard[id] && id != webmCluster {
			f.blank(at, data+length, void(data+length-at)...)
		}
		at = data + length
	}
}

// lengthOf reads a length and how many bytes tell it; -1 where it is open.
func lengthOf(b []byte) (length int64, long int) {
	if len(b) == 0 || b[0] == 0 {
		return 0, 0
	}
	long = bits.LeadingZeros8(b[0]) + 1
	if len(b) < long {
		return 0, 0
	}
	v := (&cursor{left: b}).number(long) &^ (1 << (7 * long))
	if v == 1<<(7*long)-1 {
		return -1, long
	}
	return int64(v), long
}

// void begins an empty element that takes so many bytes in all.
func void(all int64) []byte {
	if all < 2+127 {
		return []byte{webmVoid, 0x80 | byte(all-2)}
	}
	return binary.BigEndian.AppendUint64([]byte{webmVoid}, 1<<56|uint64(all-9))
}
