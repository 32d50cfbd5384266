package pdf

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	_ "image/gif" // attachments
	"image/jpeg"
	"image/png"
	"slices"

	"codeberg.org/go-pdf/fpdf"
	"github.com/hhrutter/tiff"

	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

const (
	mostPixels = 40_000_000 // of one picture
	mostFrames = 200        // of one TIFF file
)

// ErrPicture means that a file is no picture that can be shown on a page.
var ErrPicture = errors.New("pdf: no picture that can be shown")

// Picture is an image in a format that a PDF file can hold.
type Picture struct {
	width, height float64
	format        string
	data          []byte
}

// Size is the number of bytes that the picture adds to a file.
func (p Picture) Size() int { return len(p.data) }

// EachPicture calls use with the picture in a file, or with each page of a TIFF scan, and stops at its first error.
func EachPicture(file []byte, use func(Picture) error) error {
	if media.Detect(file).Is("image/tiff") {
		return eachFrame(file, use)
	}
	config, format, err := image.DecodeConfig(bytes.NewReader(file))
	if err == nil && format == "jpeg" && config.Width > 0 && config.Height > 0 &&
		(config.ColorModel == color.YCbCrModel || config.ColorModel == color.GrayModel) {
		return use(Picture{float64(config.Width), float64(config.Height), "jpg", file})
	}
	if err != nil || !decodable(config) {
		return ErrPicture
	}
	decoded, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return ErrPicture
	}
	return encode(decoded, use)
}

func decodable(c image.Config) bool {
	return c.Width > 0 && c.Height > 0 && c.Width <= mostPixels/c.Height
}

// eachFrame follows the chain of directories in a TIFF file, each of which describes one page.
func eachFrame(file []byte, use func(Picture) error) error {
	var order binary.ByteOrder = binary.BigEndian
	if file[0] == 'I' {
		order = binary.LittleEndian
	}
	var frames []int64
	for link, size := int64(4), int64(len(file)); ; {
		if link+4 > size {
			return ErrPicture
		}
		at := int64(order.Uint32(file[link:]))
		if at == 0 && len(frames) > 0 {
			break
		}
		if at+2 > size || len(frames) == mostFrames || slices.Contains(frames, at) {
			return ErrPicture
		}
		frames, link = append(frames, at), at+2+12*int64(order.Uint16(file[at:]))
	}
	for _, at := range frames {
		if config, err := tiff.DecodeConfigAt(bytes.NewReader(file), at); err != nil || !decodable(config) {
			return ErrPicture
		}
		decoded, err := tiff.DecodeAt(bytes.NewReader(file), at)
		if err != nil {
			return ErrPicture
		}
		if err := encode(decoded, use); err != nil {
			return err
		}
	}
	return nil
}

// encode keeps a scan in black and white without loss. Any other picture becomes a JPEG on white paper.
func encode(decoded image.Image, use func(Picture) error) (err error) {
	var out bytes.Buffer
	bounds, format := decoded.Bounds(), "jpg"
	gray, isGray := decoded.(*image.Gray)
	switch {
	case isGray && !slices.ContainsFunc(gray.Pix, func(v uint8) bool { return v != 0 && v != 255 }):
		format, err = "png", png.Encode(&out, gray)
	case isGray:
		err = jpeg.Encode(&out, gray, &jpeg.Options{Quality: 92})
	default:
		paper := image.NewRGBA(bounds)
		draw.Draw(paper, bounds, image.White, image.Point{}, draw.Src)
		draw.Draw(paper, bounds, decoded, bounds.Min, draw.Over)
		err = jpeg.Encode(&out, paper, &jpeg.Options{Quality: 92})
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrPicture, err)
	}
	return use(Picture{float64(bounds.Dx()), float64(bounds.Dy()), format, out.Bytes()})
}

type placedPicture struct {
	Picture
	turns                   int
	centreX, centreY, scale float64
}

// Show fits a picture into a rectangle of the page, after turning it clockwise by some quarters.
func (p *Page) Show(picture Picture, turns int, x, y, width, height float64) {
	w, h := picture.width, picture.height
	if turns%2 == 1 {
		w, h = h, w
	}
	scale := min(width/w, height/h, 1)
	p.picture = &placedPicture{picture, turns, x + width/2, y + h*scale/2, scale}
}

func (p *placedPicture) draw(f *fpdf.Fpdf) {
	name := fmt.Sprintf("%x", sha256.Sum256(p.data))
	options := fpdf.ImageOptions{ImageType: p.format, AllowNegativePosition: true}
	w, h := p.width*p.scale, p.height*p.scale
	f.RegisterImageOptionsReader(name, options, bytes.NewReader(p.data))
	f.TransformBegin()
	f.TransformRotate(-90*float64(p.turns), p.centreX, p.centreY)
	f.ImageOptions(name, p.centreX-w/2, p.centreY-h/2, w, h, false, options, 0, "")
	f.TransformEnd()
}
