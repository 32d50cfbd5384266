package thumbnail

import (
	"bytes"
	"errors"
	"image"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"testing"

	"golang.org/x/image/bmp"
)

// FuzzThumbnail wants of any file either a JPEG of at most the asked size, or the sentence that it has no picture.
func FuzzThumbnail(f *testing.F) {
	picture := image.NewRGBA(image.Rect(0, 0, 20, 3))
	files := make([]bytes.Buffer, 4)
	err := errors.Join(jpeg.Encode(&files[0], picture, nil), png.Encode(&files[1], picture), gif.Encode(&files[2], picture, nil),
		bmp.Encode(&files[3], picture))
	if err != nil {
		f.Fatal(err)
	}
	for _, file := range files {
		f.Add(file.Bytes())
	}
	const turnedExif = "\xff\xe1\x00\x22Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01" +
		"\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"
	f.Add(append([]byte("\xff\xd8"+turnedExif), files[0].Bytes()[2:]...))
	f.Add([]byte("RIFF\x1a\x00\x00\x00WEBPVP8L\x0d\x00\x00\x00\x2f\x00\x00\x00\x10\x07\x10\x11\x11\x88\x88\xfe\x07\x00"))
	f.Fuzz(func(t *testing.T, file []byte) {
		const edge = 8
		out, err := Of(t.Context(), io.NopCloser(bytes.NewReader(file)), edge)
		if errors.Is(err, ErrNoPicture) {
			return
		}
		size, decoding := jpeg.DecodeConfig(bytes.NewReader(out))
		if err != nil || decoding != nil || max(size.Width, size.Height) > edge {
			t.Errorf("%d by %d pixels: %v, %v", size.Width, size.Height, err, decoding)
		}
	})
}
