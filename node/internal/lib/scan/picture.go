package scan

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	_ "image/gif" // for image.Decode

	_ "golang.org/x/image/webp" // for image.Decode

	"github.com/fengqiao/fengqiao/node/internal/lib/photo"
)

const (
	readPixels = 9_000_000 // A4 at 300 dpi
	showPixels = 4_200_000 // A4 at 200 dpi
)

func tooLarge(width, height int) bool { return int64(width)*int64(height) > MaxPixels }

// tooSmall is true of icons and thumbnails, which hold no legible line.
func tooSmall(width, height int) bool { return max(width, height) < 200 || min(width, height) < 32 }

// picture is a decoded page and what must be done to it.
type picture struct {
	image.Image
	turns int  // clockwise quarters
	tall  bool // Its pixels are twice as tall as wide, as those of a fax are.
}

func decodeImage(s source) (picture, error) {
	if formatOf(s.Data) == formatTIFF {
		pages, err := tiffPages(s.Data)
		if err != nil {
			return picture{}, err
		}
		return pages[s.Index].decode(s.Data)
	}
	size, kind, err := image.DecodeConfig(bytes.NewReader(s.Data))
	if err != nil {
		return picture{}, err
	}
	if tooLarge(size.Width, size.Height) {
		return picture{}, TooLarge
	}
	img, _, err := image.Decode(bytes.NewReader(s.Data))
	if grey, ok := img.(*image.Gray); ok && s.Bilevel {
		makePaperWhite(grey)
	}
	if kind == "jpeg" && !s.Placed {
		s.Turns = photo.Turns(s.Data)
	}
	return picture{Image: img, turns: s.Turns}, err
}

// makePaperWhite takes the commoner of two colours for the paper.
func makePaperWhite(img *image.Gray) {
	if bytes.Count(img.Pix, []byte{0}) > len(img.Pix)/2 {
		for i, v := range img.Pix {
			img.Pix[i] = ^v
		}
	}
}

// upright returns the picture turned, on white, and shrunk by a whole factor to at most so many pixels.
// It works on a few rows at a time, since the scalers of x/image need several times the memory of a large scan.
func (p picture) upright(most int) image.Image {
	from, rows := p.Bounds(), 1
	if p.tall {
		rows = 2
	}
	k := 1
	for (from.Dx()/k)*(from.Dy()*rows/k) > most {
		k++
	}
	turns := p.turns % 4
	_, isGrey := p.Image.(*image.Gray)
	if _, isJPEG := p.Image.(*image.YCbCr); (isGrey || isJPEG) && k == 1 && rows == 1 && turns == 0 {
		return p.Image
	}
	width, height := from.Dx()/k, from.Dy()*rows/k
	size := image.Rect(0, 0, width, height)
	if turns%2 == 1 {
		size = image.Rect(0, 0, height, width)
	}
	out, band := image.NewRGBA(size), image.NewRGBA(image.Rect(0, 0, from.Dx(), k))
	for y := range height {
		draw.Draw(band, band.Rect, image.White, image.Point{}, draw.Src)
		for i := range k {
			draw.Draw(band, image.Rect(0, i, from.Dx(), i+1), p.Image, from.Min.Add(image.Pt(0, (y*k+i)/rows)), draw.Over)
		}
		for x := range width {
			toX, toY := turned(x, y, width-1, height-1, turns)
			out.SetRGBA(toX, toY, mean(band, x*k, k))
		}
	}
	return out
}

// turned returns where a place lies after clockwise quarters, in a picture whose last place is right, bottom.
func turned[N int | float64](x, y, right, bottom N, turns int) (N, N) {
	switch turns {
	case 1:
		return bottom - y, x
	case 2:
		return right - x, bottom - y
	case 3:
		return y, right - x
	}
	return x, y
}

// mean is the colour of the square of k pixels that begins at x.
func mean(band *image.RGBA, x, k int) color.RGBA {
	var r, g, b int
	for y := range k {
		for row := band.Pix[y*band.Stride+4*x:][:4*k]; len(row) >= 4; row = row[4:] {
			r, g, b = r+int(row[0]), g+int(row[1]), b+int(row[2])
		}
	}
	return color.RGBA{uint8(r / (k * k)), uint8(g / (k * k)), uint8(b / (k * k)), 0xff}
}

// isFlat reports whether a picture is of one shade, as the back of a sheet is.
func isFlat(img image.Image) bool {
	const leastContrast = 16
	darkest, lightest, bounds := uint8(0xff), uint8(0), img.Bounds()
	for y := bounds.Min.Y; y < bounds.Max.Y; y += 5 {
		for x := bounds.Min.X; x < bounds.Max.X; x += 2 {
			shade := color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y
			if darkest, lightest = min(darkest, shade), max(lightest, shade); lightest-darkest >= leastContrast {
				return false
			}
		}
	}
	return true
}
