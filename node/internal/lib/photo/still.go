package photo

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"slices"
)

const (
	block   = 64 << 10
	maxExif = 64 << 10 // read of one to find the side that is up
)

var exifMark = []byte("Exif\x00\x00")

// Segments of a JPEG that are no picture, by their markers.
const (
	jpegAPP0  = 0xe0 // JFIF
	jpegAPP1  = 0xe1 // Exif, XMP
	jpegAPP2  = 0xe2 // colour profile, and an index of further pictures
	jpegAPP14 = 0xee // which colours the numbers mean
	jpegAPP15 = 0xef
	jpegCOM   = 0xfe
	jpegSOS   = 0xda
	jpegEOI   = 0xd9
)

// jpeg blanks the segments that hold no picture, and what lies behind its
// end: further pictures, a video, the notes of some phones.
func (f *file) jpeg() {
	turned := false
	for at := int64(2); at < f.size; {
		at = f.marker(at)
		head := f.bytes(at, 4)
		if len(head) < 2 {
			return
		}
		if head[1] == jpegEOI {
			f.blank(at+2, f.size)
			return
		}
		if head[1] < 0xc0 || head[1] >= 0xd0 && head[1] <= 0xd8 || len(head) < 4 { // these stand alone
			at += 2
			continue
		}
		data, end := at+4, at+2+int64(binary.BigEndian.Uint16(head[2:]))
		switch m := head[1]; {
		case m == jpegAPP1 && !turned && bytes.Equal(f.bytes(data, len(exifMark)), exifMark):
			turned = true
			side := upright(f.bytes(data+6, int(min(end-data-6, maxExif))))
			if side != nil {
				side = slices.Concat(exifMark, side)
			}
			f.blank(data, end, side...)
		case m == jpegAPP2 && bytes.HasPrefix(f.bytes(data, 11), []byte("ICC_PROFILE")):
		case m > jpegAPP0 && m <= jpegAPP15 && m != jpegAPP14, m == jpegCOM:
			f.blank(data, end)
		}
		at = max(end, at+2)
	}
}

// marker finds the next one from a place on. Within the picture 0xff stands
// before 0, and may be doubled before a marker.
func (f *file) marker(at int64) int64 {
	if b := f.bytes(at, 2); len(b) == 2 && b[0] == 0xff && b[1] != 0 && b[1] != 0xff {
		return at
	}
	for at < f.size && f.err == nil {
		b := f.bytes(at, block)
		for i := range len(b) - 1 {
			if b[i] == 0xff && b[i+1] != 0 && b[i+1] != 0xff {
				return at + int64(i)
			}
		}
		at += int64(max(len(b)-1, 1)) // the last byte may begin one
	}
	return f.size
}

// pngPicture are the chunks that the picture needs, beside those whose name
// begins with a capital letter.
var pngPicture = []string{
	"tRNS",
	"gAMA",
	"cHRM",
	"sRGB",
	"iCCP",
	"cICP",
	"mDCV",
	"cLLI",
	"sBIT",
	"bKGD",
	"hIST",
	"pHYs",
	"sPLT",
	"acTL",
	"fcTL",
	"fdAT",
}

// png blanks the chunks that hold no picture. Each keeps a checksum that fits.
func (f *file) png() {
	for at := int64(8); ; {
		head := f.bytes(at, 8)
		if len(head) < 8 {
			return
		}
		length, name := int64(binary.BigEndian.Uint32(head)), string(head[4:])
		data, end := at+8, at+8+length
		if name[0] >= 'a' && !slices.Contains(pngPicture, name) {
			with := []byte("voId") // a private one, which readers pass over
			var side []byte
			if name == "eXIf" {
				if side = upright(f.bytes(data, int(min(length, maxExif)))); side != nil {
					with = head[4:]
				}
			}
			sum := crc32.Update(crc32.ChecksumIEEE(slices.Concat(with, side)), crc32.IEEETable, nil)
			for left := min(length, f.size) - int64(len(side)); left > 0; left -= block {
				sum = crc32.Update(sum, crc32.IEEETable, zeros[:min(left, block)])
			}
			f.blank(at+4, end, slices.Concat(with, side)...)
			f.blank(end, end+4, binary.BigEndian.AppendUint32(nil, sum)...)
		}
		at = end + 4
		if name == "IEND" {
			f.blank(at, f.size)
			return
		}
	}
}

var zeros [block]byte

var webpPicture = []string{"VP8 ", "VP8L", "VP8X", "ALPH", "ANIM", "ANMF", "ICCP"}

// webp blanks the chunks that hold no picture.
func (f *file) webp() {
	whole := int64(8)
	if head := f.bytes(0, 8); len(head) == 8 {
		whole += int64(binary.LittleEndian.Uint32(head[4:]))
	}
	for at := int64(12); at < min(whole, f.size); {
		head := f.bytes(at, 8)
		if len(head) < 8 {
			break
		}
		length := int64(binary.LittleEndian.Uint32(head[4:]))
		if name := string(head[:4]); !slices.Contains(webpPicture, name) {
			var side []byte
			if name == "EXIF" {
				side = upright(bytes.TrimPrefix(f.bytes(at+8, int(min(length, maxExif))), exifMark))
			}
			f.blank(at+8, at+8+length, side...)
		}
		at += 8 + length + length%2
	}
	f.blank(whole, f.size)
}
