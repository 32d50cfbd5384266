package scan

import (
	"bytes"
	"image/png"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
)

func FuzzFilledFax(f *testing.F) {
	file := testFile(f, "office.tif")
	pages, err := tiffPages(file)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(pages[3].strips(file)[0], true, uint16(400), uint8(100))
	f.Fuzz(func(t *testing.T, data []byte, reversed bool, width uint16, height uint8) {
		if img, err := decodeFilledFax([][]byte{data}, reversed, int(width), int(height)); err == nil && img.Rect.Dy() != int(height) {
			t.Errorf("%v, want %d rows", img.Rect, height)
		}
	})
}

func FuzzStoredImage(f *testing.F) {
	f.Add(deflated(f, make([]byte, 64)), false, uint8(8), uint8(8), uint8(8))
	f.Add([]byte("\xff\x00\x10\x01"), true, uint8(8), uint8(8), uint8(1))
	f.Fuzz(func(t *testing.T, data []byte, fax bool, width, height, bits uint8) {
		img := extract.StoredImage{Filter: "FlateDecode", Data: data, Width: int(width), Height: int(height), Bits: int(bits)}
		if fax {
			img.Filter = "CCITTFaxDecode"
		}
		if s, ok := asFile(&img, nil); ok {
			if size, err := png.DecodeConfig(bytes.NewReader(s.Data)); err != nil || size.Width != img.Width || size.Height != img.Height {
				t.Errorf("%+v, %v", size, err)
			}
		}
	})
}

func FuzzPDFStreams(f *testing.F) {
	bomb := stream("/Filter[/FlateDecode/FlateDecode]", deflated(f, deflated(f, make([]byte, 5000))))
	if !inflatesBeyond([]byte(bomb), 4000, 8000) || !inflatesBeyond([]byte(bomb+bomb), 6000, 8000) {
		f.Error("a stream that is deflated twice is not counted")
	}
	f.Add([]byte(bomb))
	f.Add(pdfOf(f, "q Q"))
	f.Fuzz(func(t *testing.T, file []byte) {
		if inflatesBeyond(file, 8000, 16000) && !inflatesBeyond(file, 4000, 8000) {
			t.Error("a file exceeds the higher limit and not the lower")
		}
	})
}

func FuzzText(f *testing.F) {
	f.Add(agreed + gibberish)
	f.Fuzz(func(t *testing.T, text string) {
		judge(text)
		formatOf([]byte(text))
		long := strings.Repeat(text, 1+2*pageBytes/(len(text)+1))
		pages := paginate(long)
		if strings.Join(pages, "") != long || len(pages[0]) > pageBytes || utf8.ValidString(long) && !utf8.ValidString(pages[0]) {
			t.Errorf("%d pages, the first of %d bytes", len(pages), len(pages[0]))
		}
	})
}
