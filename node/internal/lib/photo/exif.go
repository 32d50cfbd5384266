package photo

import (
	"bytes"
	"encoding/binary"
)

const (
	tagOrientation = 0x0112
	maxEntries     = 512 // of a directory; cameras write a few dozen
)

// upright gives Exif data that say which side of a picture is up, and nothing
// else: a TIFF header and one directory with one entry.
func upright(exif []byte) []byte {
	side := orientation(exif)
	if side < 2 || side > 8 { // 1: as it lies
		return nil
	}
	return []byte{
		'M',
		'M',
		0,
		42,
		0,
		0,
		0,
		8,
		0,
		1,
		tagOrientation >> 8,
		tagOrientation & 0xff,
		0,
		3,
		0,
		0,
		0,
		1,
		0,
		byte(side),
		0,
		0,
		0,
		0,
		0,
		0,
	}
}

// Turns are the quarters by which a JPEG is turned clockwise to stand upright.
func Turns(jpeg []byte) int {
	_, tiff, _ := bytes.Cut(jpeg[:min(len(jpeg), 1<<16)], []byte("Exif\x00\x00"))
	return map[uint16]int{6: 1, 3: 2, 8: 3}[orientation(tiff)]
}

// orientation reads the side that is up, 0 where the data do not say.
func orientation(tiff []byte) uint16 {
	var order binary.ByteOrder = binary.BigEndian
	if bytes.HasPrefix(tiff, []byte("II")) {
		order = binary.LittleEndian
	}
	if len(tiff) < 8 {
		return 0
	}
	at := uint64(order.Uint32(tiff[4:]))
	if at+2 > uint64(len(tiff)) {
		return 0
	}
	entries := tiff[at+2:]
	for range min(order.Uint16(tiff[at:]), maxEntries) {
		if len(entries) < 12 {
			return 0
		}
		if order.Uint16(entries) == tagOrientation {
			return order.Uint16(entries[8:])
		}
		entries = entries[12:]
	}
	return 0
}
