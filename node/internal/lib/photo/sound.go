package photo

import (
	"bytes"
	"encoding/binary"
	"strings"
)

// mpeg takes out the notes before and behind the sound of an MP3 or AAC.
func (f *file) mpeg() {
	for at := int64(0); ; {
		head := f.bytes(at, 10)
		if len(head) < 10 || string(head[:3]) != "ID3" {
			break
		}
		length := int64(0)
		for _, b := range head[6:] {
			length = length<<7 | int64(b&0x7f)
		}
		end := at + 10 + length
		if head[5]&0x10 != 0 {
			end += 10 // the head again, backwards
		}
		f.blank(at+5, at+6) // its flags
		f.blank(at+10, end)
		at = end
	}
	end := f.size
	if string(f.bytes(end-128, 3)) == "TAG" {
		end -= 128
		if string(f.bytes(end-227, 4)) == "TAG+" {
			end -= 227
		}
	}
	if foot := f.bytes(end-32, 32); bytes.HasPrefix(foot, []byte("APETAGEX")) {
		end = max(0, end-32-int64(binary.LittleEndian.Uint32(foot[12:])))
	}
	f.blank(end, f.size)
}

// oggNotes tells, by how a recording begins, how many bytes open its notes and
// what closes them.
var oggNotes = []struct {
	begins string
	opens  int
	closes string
}{
	{"OpusHead", 8, ""},
	{"\x01vorbis", 7, "\x01"},
	{"Speex   ", 0, ""},
	{"\x7fFLAC", 4, ""},
}

// oggPage is one page, and what of it belongs to the notes.
type oggPage struct {
	at       int64
	data     []byte
	from, to int
}

// ogg leaves the notes of a recording, its second packet, without words. Each
// page keeps a checksum that fits.
func (f *file) ogg() {
	first, pages := f.oggPages()
	length := 0
	for _, p := range pages {
		length += p.to - p.from
	}
	for _, n := range oggNotes {
		if !strings.HasPrefix(first, n.begins) || length < n.opens+8+len(n.closes) {
			continue
		}
		// The name of the program takes all the room, and no note follows.
		notes := make([]byte, length)
		copy(notes, pages[0].data[pages[0].from:min(pages[0].to, pages[0].from+n.opens)])
		binary.LittleEndian.PutUint32(notes[n.opens:], uint32(length-n.opens-8-len(n.closes)))
		copy(notes[length-len(n.closes):], n.closes)
		for _, p := range pages {
			notes = notes[copy(p.data[p.from:p.to], notes):]
			clear(p.data[22:26])
			binary.LittleEndian.PutUint32(p.data[22:], oggSum(p.data))
			f.blank(p.at, p.at+int64(len(p.data)), p.data...)
		}
		return
	}
}

// oggMost pages of notes are 13 MB: all are held at once.
const oggMost = 200

// oggPages gives how the first packet of the first stream begins, and the pages
// that hold its second one.
func (f *file) oggPages() (first string, pages []oggPage) {
	packet, at, stream := 0, int64(0), ""
	for len(pages) < oggMost {
		head := f.bytes(at, 27)
		if len(head) < 27 || string(head[:4]) != "OggS" {
			return first, nil
		}
		sizes := f.bytes(at+27, int(head[26]))
		body := 27 + len(sizes)
		p := oggPage{at: at, from: body, to: body}
		whole := body
		if of := string(head[14:18]); at == 0 {
			stream = of
		} else if of != stream {
			for _, n := range sizes {
				whole += int(n)
			}
			at += int64(whole)
			continue
		}
		for _, n := range sizes {
			if packet == 0 {
				p.from += int(n)
			}
			if packet <= 1 {
				p.to += int(n)
			}
			if whole += int(n); n < 255 {
				packet++
			}
		}
		if p.data = f.bytes(at, whole); len(p.data) < whole {
			return first, nil
		}
		if at == 0 {
			first = string(p.data[body:min(whole, body+8)])
		}
		if p.to > p.from {
			pages = append(pages, p)
		}
		if packet > 1 {
			return first, pages
		}
		at += int64(whole)
	}
	f.blank(pages[0].at, f.size)
	return first, nil
}

// oggSum is the checksum of a page, whose own place holds zeros.
func oggSum(page []byte) (sum uint32) {
	for _, b := range page {
		sum ^= uint32(b) << 24
		for range 8 {
			top := sum >> 31
			sum = sum<<1 ^ top*0x04c11db7
		}
	}
	return sum
}
