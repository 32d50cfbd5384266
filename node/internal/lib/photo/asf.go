package photo

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
)

// Objects of a WMV or WMA, by the number that each begins with.
var (
	asfHeader    = guid("3026b2758e66cf11a6d900aa0062ce6c")
	asfFile      = guid("a1dcab8c47a9cf118ee400c00c205365") // lengths, and the day of the recording
	asfExtension = guid("b503bf5f2ea9cf118ee300c00c205365")
	asfPadding   = guid("74d40618dfca0945a4ba9aabcb96aae8")
	asfPlayed    = []string{
		guid("9107dcb7b7a9cf118ee600c00c205365"), // a stream
		guid("cba5e61472c632438399a96952065b5a"), // more of it
		guid("ce75f87b8d46d1118d82006097c9a2b2"), // its pace
		guid("4052d1861d31d011a3a400a0c90348f6"), // its codec
		guid("a946437ce0effc4bb229393ede415c85"), // languages that streams name
	}
)

const asfMade = 48 // where the day stands in its object

func guid(s string) string {
	b, _ := hex.DecodeString(s) // of constants
	return string(b)
}

// asf turns the objects of the header that only tell something into padding.
// What follows the header is played.
func (f *file) asf() {
	end := f.size
	for at := int64(0); at < end; {
		head := f.bytes(at, 24)
		if len(head) < 24 {
			return
		}
		length := int64(min(binary.LittleEndian.Uint64(head[16:]), uint64(end-at)))
		if length < 24 {
			return
		}
		switch id := string(head[:16]); {
		case id == asfHeader:
			end = at + length
			at += 30 // what is in it comes next
			continue
		case id == asfExtension:
			at += 46
			continue
		case id == asfFile:
			f.blank(at+asfMade, at+asfMade+8)
		case !slices.Contains(asfPlayed, id):
			f.blank(at, at+length, append([]byte(asfPadding), head[16:]...)...)
		}
		at += length
	}
}
