// Package thumbnail makes pictures small and upright.
package thumbnail

import (
	"bytes"
	"context"
	"errors"
	"image"
	_ "image/gif" // what image.Decode reads
	"image/jpeg"
	"image/png"
	"io"

	_ "golang.org/x/image/bmp"
	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"
	_ "golang.org/x/image/webp"

	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
	"github.com/fengqiao/fengqiao/node/internal/lib/photo"
)

const mostPixels = 52_000_000 // of what a phone takes

// ErrNoPicture refuses a file that is no picture, is damaged, or has too many pixels.
var ErrNoPicture = errs.Wrong("", "no_picture", "这个附件不能显示为小图，请下载查看", "This attachment has no small picture. Download it.")

// turn lets one be made at a time: a picture takes up to 200 MB while it is read.
var turn = make(chan struct{}, 1)

// Of gives a JPEG whose longer side has at most so many px, and closes the file.
func Of(ctx context.Context, file io.ReadCloser, edge int) ([]byte, error) {
	var out bytes.Buffer
	picture, err := small(ctx, file, edge, image.White)
	if err == nil {
		err = jpeg.Encode(&out, picture, &jpeg.Options{Quality: 70})
	}
	return out.Bytes(), errors.Join(err, file.Close())
}

// Transparent gives a PNG whose longer side has at most so many px. What shows through the picture still does.
func Transparent(ctx context.Context, file io.Reader, edge int) ([]byte, error) {
	var out bytes.Buffer
	picture, err := small(ctx, file, edge, image.Transparent)
	if err == nil {
		err = png.Encode(&out, picture)
	}
	return out.Bytes(), err
}

func small(ctx context.Context, file io.Reader, edge int, ground image.Image) (*image.RGBA, error) {
	select {
	case turn <- struct{}{}:
		defer func() { <-turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	whole, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	size, _, err := image.DecodeConfig(bytes.NewReader(whole))
	if err != nil || size.Width*size.Height > mostPixels || size.Width*size.Height == 0 {
		return nil, ErrNoPicture
	}
	large, _, err := image.Decode(bytes.NewReader(whole))
	if err != nil {
		return nil, ErrNoPicture
	}
	// The quick way skips pixels; the careful one, which follows, evens that out.
	return turned(shrunk(shrunk(large, 3*edge, draw.ApproxBiLinear, ground), edge, draw.BiLinear, ground), photo.Turns(whole)), nil
}

// shrunk puts what shows through on a ground.
func shrunk(in image.Image, most int, way draw.Scaler, ground image.Image) *image.RGBA {
	size := in.Bounds().Size()
	longer := max(size.X, size.Y, most)
	out := image.NewRGBA(image.Rect(0, 0, max(1, size.X*most/longer), max(1, size.Y*most/longer)))
	draw.Draw(out, out.Rect, ground, image.Point{}, draw.Src)
	way.Scale(out, out.Rect, in, in.Bounds(), draw.Over, nil)
	return out
}

// turned goes clockwise by quarters.
func turned(in *image.RGBA, quarters int) *image.RGBA {
	for range quarters {
		out := image.NewRGBA(image.Rect(0, 0, in.Rect.Dy(), in.Rect.Dx()))
		draw.NearestNeighbor.Transform(out, f64.Aff3{0, -1, float64(in.Rect.Dy()), 1, 0, 0}, in, in.Rect, draw.Src, nil)
		in = out
	}
	return in
}
