package photo

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// What a TIFF says of a picture stands in directories of entries. These are
// the ones without which it cannot be shown, by their first and last number;
// whatever else one says becomes zeros.
var shown = [][2]uint16{{254, 259}, {262, 266}, {273, 284}, {290, 297}, {300, 301}, {317, 325}, {330, 347}, {512, 532}, {34675, 34675}}

const (
	tagParts       = 330   // smaller ones of the same
	tagExif        = 34665 // directories that tell of the camera,
	tagGPS         = 34853 // and of the place
	maxDirectories = 2000  // a scanned file has a page in each
	maxParts       = 16    // of one picture
)

// width is the length of one value of each type.
var width = []int64{0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4}

// tiff blanks what the directories say beside the picture.
func (f *file) tiff() {
	head := f.bytes(0, 8)
	if len(head) < 8 {
		return
	}
	d := directories{file: f, order: binary.BigEndian, met: map[int64]bool{}}
	if bytes.HasPrefix(head, []byte("II")) {
		d.order = binary.LittleEndian
	}
	d.all(int64(d.order.Uint32(head[4:])))
}

type directories struct {
	*file
	order binary.ByteOrder
	met   map[int64]bool
}

// meets is false where a directory was read before, and of a file that claims
// to have too many.
func (d *directories) meets(at int64) bool {
	if at == 0 || len(d.met) == maxDirectories || d.met[at] {
		return false
	}
	d.met[at] = true
	return true
}

// all goes through a row of directories, each of which names the next.
func (d *directories) all(at int64) {
	for d.meets(at) {
		end := d.entries(at, func(entry []byte, place int64) {
			tag, values, length := d.entry(entry, place)
			switch {
			case tag == tagParts:
				for v := range slices.Chunk(d.bytes(values, int(min(length, 4*maxParts))), 4) {
					if len(v) == 4 {
						d.all(int64(d.order.Uint32(v)))
					}
				}
			case tag == tagExif || tag == tagGPS:
				d.silence(int64(d.order.Uint32(entry[8:])))
			case !slices.ContainsFunc(shown, func(s [2]uint16) bool { return s[0] <= tag && tag <= s[1] }):
				d.blank(values, values+length)
			}
		})
		next := d.bytes(end, 4)
		if len(next) < 4 {
			return
		}
		at = int64(d.order.Uint32(next))
	}
}

// silence empties a directory, with what its entries refer to.
func (d *directories) silence(at int64) {
	if !d.meets(at) {
		return
	}
	end := d.entries(at, func(entry []byte, place int64) {
		_, values, length := d.entry(entry, place)
		d.blank(values, values+length)
	})
	d.blank(at, end)
}

// entries calls do with every entry of a directory and its place, and gives
// the end of the last.
func (d *directories) entries(at int64, do func(entry []byte, place int64)) int64 {
	n := d.bytes(at, 2)
	if len(n) < 2 {
		return at
	}
	place := at + 2
	for range min(d.order.Uint16(n), maxEntries) {
		entry := d.bytes(place, 12)
		if len(entry) < 12 {
			break
		}
		do(entry, place)
		place += 12
	}
	return place
}

// entry tells what it is about, and where its values lie: in it where four
// bytes hold them.
func (d *directories) entry(entry []byte, place int64) (tag uint16, values, length int64) {
	length = 4
	if kind := int(d.order.Uint16(entry[2:])); kind < len(width) {
		length = width[kind] * int64(d.order.Uint32(entry[4:]))
	}
	if values = place + 8; length > 4 {
		values = int64(d.order.Uint32(entry[8:]))
	}
	return d.order.Uint16(entry), values, length
}
