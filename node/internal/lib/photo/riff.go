package photo

import (
	"encoding/binary"
	"slices"
)

// riffPlayed are the parts of an AVI or WAV without which nothing is played.
var riffPlayed = []string{"avih", "strh", "strf", "indx", "dmlh", "vprp", "idx1", "fmt ", "fact", "ds64", "data"}

// riff turns every other part into an empty one, which readers pass over:
// title, day, device, names of streams, and what cameras hide in empty ones.
func (f *file) riff() {
	for at := int64(0); ; {
		head := f.bytes(at, 12)
		if len(head) < 8 {
			f.blank(at, f.size)
			return
		}
		length := int64(binary.LittleEndian.Uint32(head[4:]))
		name, kind := string(head[:4]), string(head[8:])
		switch {
		case name == "RIFF", name == "LIST" && slices.Contains([]string{"hdrl", "strl", "odml"}, kind):
			at += 12 // what is in it comes next
			continue
		case name == "data" && length == 0: // a recording that was cut off
			return
		case name == "LIST" && kind == "movi", slices.Contains(riffPlayed, name):
		default:
			f.blank(at, at+8+length, append([]byte("JUNK"), head[4:8]...)...)
		}
		at += 8 + length + length%2
	}
}
