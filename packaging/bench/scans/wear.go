package main

import (
	"image"
	"image/color"
	"math"
	"math/rand/v2"
)

// kinds are the ways in which a page reaches the box.
var kinds = []string{"clean", "grey scan", "faint", "phone photo", "turned"}

// capture describes a scanner or a camera.
type capture struct {
	dpi         float64
	turn        int     // degrees clockwise that make the image upright
	skew        float64 // degrees
	perspective float64 // how much nearer the bottom of the page is than its middle
	border      float64 // how much of the desk is seen around the page
	blur        float64 // in pixels of the image
	ink         float64 // contrast of the print where it is strongest
	patchy      float64 // share of that contrast that is lost where it is weakest
	shadow      float64
	paper       [3]float64
	noise       float64
	grey        bool
	quality     int // of the JPEG file
}

func captureOf(kind string, random *rand.Rand) capture {
	around := func(most float64) float64 { return most * (2*random.Float64() - 1) }
	switch kind {
	case "grey scan":
		return capture{dpi: 200, skew: around(2), blur: 0.8, ink: 0.9, patchy: 0.15, paper: [3]float64{236, 236, 236}, noise: 7,
			grey: true, quality: 60}
	case "faint":
		return capture{dpi: 150, skew: around(1.5), blur: 0.7, ink: 0.5, patchy: 0.45, paper: [3]float64{232, 224, 200}, noise: 5, quality: 60}
	case "phone photo":
		return capture{dpi: 220, skew: around(5), perspective: 0.07 + around(0.05), border: 0.16, blur: 1.3, ink: 0.85, shadow: 0.45,
			paper: [3]float64{226, 218, 204}, noise: 5, quality: 80}
	case "turned":
		return capture{dpi: 200, turn: 90 * (1 + random.IntN(3)), skew: around(2), blur: 0.8, ink: 0.9, patchy: 0.15,
			paper: [3]float64{244, 242, 234}, noise: 6, quality: 70}
	}
	return capture{dpi: 300, ink: 1, paper: [3]float64{255, 255, 255}, quality: 90}
}

// patches returns a smooth random field from 0 to 1 whose features have about the given size.
func patches(random *rand.Rand, size float64) func(x, y float64) float64 {
	var grid [64][64]float64
	for i := range 64 * 64 {
		grid[i/64][i%64] = random.Float64()
	}
	return func(x, y float64) float64 {
		column, fx := math.Modf(x / size)
		row, fy := math.Modf(y / size)
		at := func(dx, dy int) float64 { return grid[(int(row)+dy)%64][(int(column)+dx)%64] }
		return (at(0, 0)*(1-fx)+at(1, 0)*fx)*(1-fy) + (at(0, 1)*(1-fx)+at(1, 1)*fx)*fy
	}
}

// take makes the image of a page.
func (c capture) take(page *image.RGBA, random *rand.Rand) image.Image {
	scale := paperDPI / c.dpi
	width, height := int(paperWidth*(1+c.border)/scale), int(paperHeight*(1+c.border)/scale)
	if c.turn%180 != 0 {
		width, height = height, width
	}
	soften(page, c.blur*scale)
	sin, cos := math.Sincos((c.skew + float64(c.turn)) * math.Pi / 180)
	fading, shadowEdge := patches(random, 160), paperHeight*(0.3+0.5*random.Float64())
	coloured, grey := image.NewRGBA(image.Rect(0, 0, width, height)), image.NewGray(image.Rect(0, 0, width, height))
	for row := range height {
		for column := range width {
			u, v := float64(column-width/2)*scale, float64(row-height/2)*scale
			x, y := u*cos-v*sin, u*sin+v*cos
			depth := 1 + c.perspective*(y+x/3)/(paperHeight/2)
			x, y = x/depth+paperWidth/2, y/depth+paperHeight/2
			light := [3]float64{96, 72, 52} // the desk
			if c.border == 0 {
				light = c.paper // the lid of the scanner
			}
			if x >= 0 && y >= 0 && x < paperWidth-1 && y < paperHeight-1 {
				ink := c.ink * (1 - c.patchy*fading(x, y))
				for i, printed := range interpolate(page, x, y) {
					light[i] = c.paper[i] * (1 - ink*(1-printed/255))
				}
			}
			shade, grain := 1-c.shadow*min(1, max(0, (y+x/2-shadowEdge-paperWidth/4)/250)), c.noise*random.NormFloat64()
			level := func(i int) uint8 { return uint8(min(255, max(0, light[i]*shade+grain))) }
			pixel := color.RGBA{level(0), level(1), level(2), 255}
			coloured.SetRGBA(column, row, pixel)
			if c.grey {
				grey.Set(column, row, pixel)
			}
		}
	}
	if c.grey {
		return grey
	}
	return coloured
}

func interpolate(page *image.RGBA, x, y float64) (colour [3]float64) {
	fx, fy := x-math.Floor(x), y-math.Floor(y)
	for i := range colour {
		p := page.Pix[page.PixOffset(int(x), int(y))+i:]
		colour[i] = (float64(p[0])*(1-fx)+float64(p[4])*fx)*(1-fy) + (float64(p[page.Stride])*(1-fx)+float64(p[page.Stride+4])*fx)*fy
	}
	return colour
}

// soften blurs a page about as a Gaussian of the given deviation does. Each pass of the filter 1 2 1 adds a variance of one half.
func soften(page *image.RGBA, deviation float64) {
	before := make([]uint8, len(page.Pix))
	for range int(math.Round(2 * deviation * deviation)) {
		for _, step := range []int{4, page.Stride} {
			copy(before, page.Pix)
			for i := step; i < len(before)-step; i++ {
				page.Pix[i] = uint8((int(before[i-step]) + 2*int(before[i]) + int(before[i+step]) + 2) / 4)
			}
		}
	}
}
