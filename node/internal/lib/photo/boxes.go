package photo

import (
	"encoding/binary"
	"slices"
)

// Videos of phones and HEIC pictures are boxes within boxes (ISO 14496-12),
// each with its length and a name of four letters. These are the ones that
// hold picture, sound and their order, by the box around them; whatever else
// lies there is taken out.
var needed = map[string][]string{
	"":     {"ftyp", "moov", "moof", "mdat", "mfra", "sidx", "styp", "wide"},
	"moov": {"mvhd", "trak", "mvex", "iods"},
	"trak": {"tkhd", "edts", "mdia", "tref", "tapt"},
}

// timed are the boxes that say when somebody recorded it.
var timed = []string{"mvhd", "tkhd", "mdhd"}

// boxes looks through those between two places. Where it is a still picture,
// the box "meta" holds its parts.
func (f *file) boxes(around string, at, end int64, still bool) {
	f.each(at, end, func(name string, at, data, end int64) {
		switch {
		case around == "" && still && name == "meta":
			f.items(data+4, end)
		case needed[around] != nil && !slices.Contains(needed[around], name):
			f.blank(at+4, at+8, []byte("free")...)
			f.blank(data, end)
		case slices.Contains(timed, name):
			if long := f.bytes(data, 1); len(long) == 1 {
				f.blank(data+4, data+12+8*int64(min(long[0], 1)))
			}
		case name == "moov" || name == "trak" || name == "mdia":
			f.boxes(name, data, end, still)
		}
	})
}

// each calls do with name, beginning, content and end of every box.
func (f *file) each(at, end int64, do func(name string, at, data, end int64)) {
	for end = min(end, f.size); at < end; {
		head := f.bytes(at, 16)
		if len(head) < 8 {
			return
		}
		data, next := at+8, at+int64(binary.BigEndian.Uint32(head))
		switch {
		case next == at: // up to the end
			next = end
		case next == at+1 && len(head) == 16: // its length is a longer number
			data, next = at+16, at+int64(min(binary.BigEndian.Uint64(head[8:]), uint64(f.size)))
		}
		if next < data {
			return
		}
		do(string(head[4:8]), at, data, min(next, end))
		at = next
	}
}

const maxIndex = 1 << 20 // bytes of the index of a picture's parts

// items blanks the parts of a still picture that are Exif, XMP and the like.
// Which side is up is a property of the picture itself.
func (f *file) items(at, end int64) {
	told := map[uint64]bool{}
	var index []byte
	var inside int64 // of the box that holds small parts
	f.each(at, end, func(name string, _, data, end int64) {
		switch name {
		case "iinf":
			skip := int64(6)
			if v := f.bytes(data, 1); len(v) == 1 && v[0] > 0 {
				skip = 8
			}
			f.each(data+skip, end, func(_ string, _, data, _ int64) {
				c := cursor{left: f.bytes(data, 16)}
				wide := 2
				if c.number(4)>>24 > 2 {
					wide = 4
				}
				id := c.number(wide)
				c.number(2)
				if kind := string(c.take(4)); kind == "Exif" || kind == "mime" || kind == "uri " {
					told[id] = true
				}
			})
		case "iloc":
			index = f.bytes(data, int(min(end-data, maxIndex)))
		case "idat":
			inside = data
		}
	})
	for _, part := range places(index) {
		if told[part.item] && part.inside {
			f.blank(inside+part.at, inside+part.at+part.length)
		} else if told[part.item] {
			f.blank(part.at, part.at+part.length)
		}
	}
}

// place is where a part lies: in the file, or inside the box idat.
type place struct {
	item       uint64
	inside     bool
	at, length int64
}

// places reads the index "iloc".
func places(index []byte) (out []place) {
	c := cursor{left: index}
	version := c.number(4) >> 24
	sizes := c.number(2)
	size := func(shift int) int { return int(sizes >> shift & 15) }
	wide, inner := 2, 0
	if version == 2 {
		wide = 4
	}
	if version > 0 {
		inner = size(0)
	}
	if size(12)+size(8) == 0 {
		return nil // it names no place
	}
	for range c.number(wide) {
		if len(c.left) == 0 {
			return out
		}
		p := place{item: c.number(wide)}
		if version > 0 {
			p.inside = c.number(2)&15 == 1
		}
		c.number(2)
		base := c.number(size(4))
		for range c.number(2) {
			c.number(inner)
			p.at = int64(base + c.number(size(12)))
			p.length = int64(c.number(size(8)))
			if out = append(out, p); len(c.left) == 0 {
				break
			}
		}
	}
	return out
}

// cursor reads numbers one after the other, zeros behind the end.
type cursor struct{ left []byte }

func (c *cursor) take(n int) []byte {
	n = min(n, len(c.left))
	out := c.left[:n]
	c.left = c.left[n:]
	return out
}

func (c *cursor) number(n int) (v uint64) {
	for _, b := range c.take(n) {
		v = v<<8 | uint64(b)
	}
	return v
}
