// Package pdf writes pages of A4 with Chinese text, rules and pictures. Its font is the
// Song that readers of PDF bring themselves, so that the program carries none.
package pdf

import (
	"bytes"
	"compress/zlib"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	_ "image/gif" // attachments
	"image/jpeg"
	_ "image/png" // attachments
	"strings"
	"unicode/utf16"
)

// A page in points.
const Width, Height = 595.0, 842.0

// Document is pages.
type Document struct{ Pages []*Page }

// Page is drawn on from its upper left corner.
type Page struct {
	content bytes.Buffer
	picture *picture
}

// Add begins a page.
func (d *Document) Add() *Page {
	d.Pages = append(d.Pages, new(Page))
	return d.Pages[len(d.Pages)-1]
}

// Breadth is how broad a text is.
func Breadth(text string, size float64) (n float64) {
	for _, r := range text {
		n += size * float64(advance(r)) / 1000
	}
	return n
}

// advance is in thousandths of the size, with room for whichever font a reader takes.
func advance(r rune) int {
	switch {
	case r > '~':
		return 1000
	case strings.ContainsRune("mwMW@%", r):
		return 880
	case r >= 'A' && r <= 'Z':
		return 700
	case strings.ContainsRune(" .,:;il", r):
		return 300
	}
	return 540
}

// Text writes a line whose foot is at y.
func (p *Page) Text(x, y, size float64, text string) {
	fmt.Fprintf(&p.content, "BT /F %g Tf %.1f %.1f Td <", size, x, Height-y)
	for _, unit := range utf16.Encode([]rune(text)) {
		fmt.Fprintf(&p.content, "%04x", unit)
	}
	p.content.WriteString("> Tj ET\n")
}

// Frame draws a rectangle.
func (p *Page) Frame(x, y, width, height float64) {
	fmt.Fprintf(&p.content, "0.5 w %.1f %.1f %.1f %.1f re S\n", x, Height-y-height, width, height)
}

type picture struct {
	width, height int
	space         string
	jpeg          []byte
}

const mostPixels = 40_000_000

// ErrPicture is one that cannot stand on a page.
var ErrPicture = errors.New("pdf: no picture that can be shown")

// Picture fits one picture into a rectangle. turns are the quarters by which it is turned clockwise.
func (p *Page) Picture(file []byte, turns int, x, y, width, height float64) (err error) {
	if p.picture, err = pictureOf(file); err != nil {
		return err
	}
	w, h := float64(p.picture.width), float64(p.picture.height)
	if turns%2 == 1 {
		w, h = h, w
	}
	scale := min(width/w, height/h, 1)
	w, h = w*scale, h*scale
	left, foot := x+(width-w)/2, Height-y-h
	m := [4][6]float64{{w, 0, 0, h, left, foot}, {0, -h, w, 0, left, foot + h}, {-w, 0, 0, -h, left + w, foot + h},
		{0, h, -w, 0, left + w, foot}}[turns%4]
	fmt.Fprintf(&p.content, "q %.1f %.1f %.1f %.1f %.1f %.1f cm /P Do Q\n", m[0], m[1], m[2], m[3], m[4], m[5])
	return nil
}

func pictureOf(file []byte) (*picture, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(file))
	switch {
	case err != nil || config.Width < 1 || config.Height < 1:
		return nil, ErrPicture
	case format == "jpeg" && config.ColorModel == color.YCbCrModel:
		return &picture{config.Width, config.Height, "DeviceRGB", file}, nil
	case format == "jpeg" && config.ColorModel == color.GrayModel:
		return &picture{config.Width, config.Height, "DeviceGray", file}, nil
	case config.Width*config.Height > mostPixels:
		return nil, ErrPicture
	}
	decoded, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, ErrPicture
	}
	paper := image.NewRGBA(decoded.Bounds())
	draw.Draw(paper, paper.Bounds(), image.White, image.Point{}, draw.Src)
	draw.Draw(paper, paper.Bounds(), decoded, decoded.Bounds().Min, draw.Over)
	var out bytes.Buffer
	err = jpeg.Encode(&out, paper, &jpeg.Options{Quality: 92})
	return &picture{config.Width, config.Height, "DeviceRGB", out.Bytes()}, err
}

// file gathers numbered objects.
type file struct {
	bytes.Buffer
	offsets []int
}

func (f *file) object(dictionary string, stream []byte) (reference string) {
	f.offsets = append(f.offsets, f.Len())
	if stream == nil {
		fmt.Fprintf(f, "%d 0 obj\n<<%s>>\nendobj\n", len(f.offsets), dictionary)
	} else {
		fmt.Fprintf(f, "%d 0 obj\n<<%s/Length %d>>\nstream\n%s\nendstream\nendobj\n", len(f.offsets), dictionary, len(stream), stream)
	}
	return fmt.Sprintf("%d 0 R", len(f.offsets))
}

func (f *file) font() string {
	var latin []int
	for r := ' '; r <= '~'; r++ {
		latin = append(latin, advance(r))
	}
	looks := f.object("/Type/FontDescriptor/FontName/STSong-Light/Flags 6/FontBBox[-25 -254 1000 880]/ItalicAngle 0"+
		"/Ascent 880/Descent -120/CapHeight 880/StemV 93", nil)
	glyphs := f.object("/Type/Font/Subtype/CIDFontType0/BaseFont/STSong-Light/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 4>>"+
		"/DW 1000/W[1 "+fmt.Sprint(latin)+"]/FontDescriptor "+looks, nil)
	return f.object("/Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UTF16-H/DescendantFonts["+glyphs+"]", nil)
}

func (f *file) page(p *Page, font, parent string) (string, error) {
	var packed bytes.Buffer
	z := zlib.NewWriter(&packed)
	_, err := z.Write(p.content.Bytes())
	err = errors.Join(err, z.Close())
	resources := "/Font<</F " + font + ">>"
	if pic := p.picture; pic != nil {
		resources += "/XObject<</P " + f.object(fmt.Sprintf("/Subtype/Image/Width %d/Height %d/ColorSpace/%s/BitsPerComponent 8/Filter/DCTDecode",
			pic.width, pic.height, pic.space), pic.jpeg) + ">>"
	}
	content := f.object("/Filter/FlateDecode", packed.Bytes())
	return f.object(fmt.Sprintf("/Type/Page/Parent %s/MediaBox[0 0 %g %g]/Resources<<%s>>/Contents %s", parent, Width, Height, resources,
		content), nil), err
}

// Bytes is the whole file.
func (d *Document) Bytes() ([]byte, error) {
	var f file
	f.WriteString("%PDF-1.6\n%\xe2\xe3\xcf\xd3\n")
	font, kids := f.font(), []string{}
	tree := len(f.offsets) + 1 // is written behind the pages, which name it
	for _, p := range d.Pages {
		if tree += 2; p.picture != nil {
			tree++
		}
	}
	for _, p := range d.Pages {
		kid, err := f.page(p, font, fmt.Sprintf("%d 0 R", tree))
		if kids = append(kids, kid); err != nil {
			return nil, err
		}
	}
	root := f.object("/Type/Catalog/Lang(zh-CN)/Pages "+
		f.object(fmt.Sprintf("/Type/Pages/Count %d/Kids[%s]", len(kids), strings.Join(kids, " ")), nil), nil)
	table := f.Len()
	fmt.Fprintf(&f, "xref\n0 %d\n0000000000 65535 f \n", len(f.offsets)+1)
	for _, at := range f.offsets {
		fmt.Fprintf(&f, "%010d 00000 n \n", at)
	}
	fmt.Fprintf(&f, "trailer\n<</Size %d/Root %s>>\nstartxref\n%d\n%%%%EOF\n", len(f.offsets)+1, root, table)
	return f.Bytes(), nil
}
