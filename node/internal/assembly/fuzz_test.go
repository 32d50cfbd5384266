package assembly

import (
	"testing"

	"github.com/fengqiao/fengqiao/node/internal/lib/media"
	"github.com/fengqiao/fengqiao/node/internal/testkit/fixture"
)

// FuzzMedia: whatever an attachment is, called or claimed to be.
func FuzzMedia(f *testing.F) {
	f.Add("协议.docx", "application/wps-office.docx", []byte("PK\x03\x04"))
	f.Add("照片.HEIC", "", []byte("\x00\x00\x00\x18ftypheic"))
	f.Add("记录.csv", "text/html", []byte("姓名,电话"))
	f.Fuzz(func(t *testing.T, name, claimed string, head []byte) {
		kind, err := media.MediaOf(name, claimed, head)
		fixture.WantSentence(t, err)
		if err == nil && len(media.Endings[kind]) == 0 {
			t.Fatalf("%q, which no download has an ending for", kind)
		}
	})
}
