package scan

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"hash/crc32"
	"image/color"
	"image/jpeg"
	"io"
	"regexp"
	"slices"

	"golang.org/x/image/ccitt"

	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
)

// tiffPredictor is a way to store an image that cannot be told from plain pixels by their number.
var tiffPredictor = regexp.MustCompile(`/Predictor\s+2\b`)

// asFile makes a JPEG or PNG of a stored image without PDFium's slow decoders. PDFium does not tell
// a filter's parameters, so the usual ones are tried. If none fits exactly, the page must be drawn.
func asFile(img *extract.StoredImage, file []byte) (s source, ok bool) {
	if img == nil || img.Width <= 0 || img.Height <= 0 || tooLarge(img.Width, img.Height) {
		return s, false
	}
	s = source{Placed: true, Turns: img.Turns, Bilevel: img.Bits == 1}
	stride := (img.Width*img.Bits + 7) / 8
	switch img.Filter {
	case "DCTDecode":
		size, err := jpeg.DecodeConfig(bytes.NewReader(img.Data))
		s.Data = img.Data
		return s, err == nil && size.ColorModel != color.CMYKModel
	case "CCITTFaxDecode":
		for _, format := range []ccitt.SubFormat{ccitt.Group4, ccitt.Group3} {
			rows := ccitt.NewReader(bytes.NewReader(img.Data), ccitt.MSB, format, img.Width, img.Height, nil)
			if packed, err := packRows(rows, stride, img.Height); err == nil && s.Bilevel {
				s.Data = wrapPNG(img, packed)
				break
			}
		}
	case "FlateDecode":
		if !slices.Contains([]int{1, 8, 24}, img.Bits) {
			break
		}
		switch plain := int64(stride * img.Height); inflatedSize(img.Data, plain+int64(img.Height)) {
		case plain + int64(img.Height): // Each row names its PNG predictor.
			s.Data = wrapPNG(img, img.Data)
		case plain:
			if rows, err := zlib.NewReader(bytes.NewReader(img.Data)); err == nil && !tiffPredictor.Match(file) {
				if packed, err := packRows(rows, stride, img.Height); err == nil {
					s.Data = wrapPNG(img, packed)
				}
			}
		}
	}
	return s, s.Data != nil
}

// inflatedSize counts up to one byte more than most, and is -1 for damaged data.
func inflatedSize(data []byte, most int64) int64 {
	r, err := zlib.NewReader(bytes.NewReader(data))
	if err != nil {
		return -1
	}
	n, err := io.Copy(io.Discard, io.LimitReader(r, most+1))
	if err != nil {
		return -1
	}
	return n
}

// packRows compresses rows of pixels as a PNG holds them.
func packRows(rows io.Reader, stride, height int) ([]byte, error) {
	var out bytes.Buffer
	w, err := zlib.NewWriterLevel(&out, zlib.BestSpeed)
	row := make([]byte, 1+stride)
	for y := 0; err == nil && y < height; y++ {
		if _, err = io.ReadFull(rows, row[1:]); err == nil {
			_, err = w.Write(row)
		}
	}
	if err == nil {
		err = w.Close()
	}
	return out.Bytes(), err
}

func wrapPNG(img *extract.StoredImage, packed []byte) []byte {
	header := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, uint32(img.Width)), uint32(img.Height))
	depth, colours := byte(img.Bits), byte(0)
	if img.Bits == 24 {
		depth, colours = 8, 2
	}
	out := []byte("\x89PNG\r\n\x1a\n")
	chunk := func(name string, data []byte) {
		out = binary.BigEndian.AppendUint32(out, uint32(len(data)))
		from := len(out)
		out = append(append(out, name...), data...)
		out = binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(out[from:]))
	}
	chunk("IHDR", append(header, depth, colours, 0, 0, 0))
	chunk("IDAT", packed)
	chunk("IEND", nil)
	return out
}
