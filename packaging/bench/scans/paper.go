package main

import (
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"math"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// A page is drawn as A4 at 300 dpi.
const (
	paperWidth, paperHeight = 2480, 3508
	paperDPI                = 300
	left, right             = 300, paperWidth - 300
)

var black, red = color.RGBA{20, 20, 24, 255}, color.RGBA{214, 36, 40, 255}

type fonts struct{ song, hei *sfnt.Font }

func loadFonts(dir string) (f fonts, err error) {
	if f.song, err = simplified(filepath.Join(dir, "NotoSerifCJK-Regular.ttc")); err == nil {
		f.hei, err = simplified(filepath.Join(dir, "NotoSansCJK-Regular.ttc"))
	}
	return f, err
}

// simplified returns the face of a collection that is meant for simplified Chinese.
func simplified(file string) (*sfnt.Font, error) {
	raw, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("install fonts-noto-cjk, or name its folder with -fonts: %w", err)
	}
	all, err := sfnt.ParseCollection(raw)
	if err != nil {
		return nil, err
	}
	for i := range all.NumFonts() {
		f, err := all.Font(i)
		if err != nil {
			return nil, err
		}
		if name, err := f.Name(nil, sfnt.NameIDPostScript); err == nil && strings.Contains(name, "CJKsc") {
			return f, nil
		}
	}
	return nil, fmt.Errorf("%s has no face for simplified Chinese", file)
}

func face(f *sfnt.Font, points float64) font.Face {
	made, err := opentype.NewFace(f, &opentype.FaceOptions{Size: points, DPI: paperDPI})
	if err != nil {
		panic(err) // NewFace has no failing path
	}
	return made
}

// paper is a page while it is drawn.
type paper struct {
	*image.RGBA
	*story
	body    font.Face
	y, lead int      // the next baseline, and the distance between baselines
	lines   []string // what was printed, in reading order; the text of the seal is not part of it
}

// printPage draws an agreement, a form with a table, or a notice under a red heading. Each ends with a seal over the signature.
func printPage(s *story, f fonts) *paper {
	points := pick(s.Rand, []float64{10.5, 12, 14, 15})
	p := &paper{RGBA: image.NewRGBA(image.Rect(0, 0, paperWidth, paperHeight)), story: s, y: 400,
		body: face(pick(s.Rand, []*sfnt.Font{f.song, f.song, f.hei}), points), lead: int(points * paperDPI / 72 * (1.45 + 0.3*s.Float64()))}
	draw.Draw(p, p.Rect, image.White, image.Point{}, draw.Src)
	switch s.IntN(3) {
	case 0:
		p.centred(face(f.hei, 22), black, "人民调解协议书")
		p.centred(p.body, black, s.fill("N"))
		p.paragraph(s.fill("申请人：A，身份证号I，住V，电话T。"))
		p.paragraph(s.fill("被申请人：B，身份证号I，住V，电话T。"))
		p.paragraph("纠纷主要事实：" + strings.Join(s.some(facts, 4), ""))
	case 1:
		p.centred(face(f.hei, 22), black, "人民调解受理登记表")
		p.table([]string{"申请人|A|联系电话|T", "身份证号|I|住址|V", "被申请人|B|联系电话|T", "纠纷类别|K|受理日期|D"})
		p.paragraph("纠纷简要情况：" + strings.Join(s.some(facts, 4), ""))
	default:
		p.centred(face(f.song, 34), red, "枫溪镇人民调解委员会文件")
		p.centred(p.body, black, s.fill("N"))
		p.rule(image.Rect(left, p.y-p.lead/2, right, p.y-p.lead/2+8), red)
		p.y += p.lead
		p.centred(face(f.hei, 16), black, s.fill("关于A与BK纠纷的情况通报"))
		p.paragraph(strings.Join(s.some(facts, 5), ""))
	}
	p.paragraph("经调解，双方自愿达成如下协议：")
	for i, term := range s.some(terms, 4) {
		p.paragraph(string([]rune("一二三四")[i]) + "、" + term)
	}
	p.y += p.lead / 2
	p.paragraph(s.fill("当事人：A、B　　调解员：E"))
	for _, line := range []string{"枫溪镇人民调解委员会", s.fill("D")} {
		p.y += p.lead / 2
		p.put(p.body, black, right-400-width(p.body, line)/2, line)
		p.y += p.lead
	}
	p.seal(face(f.song, 15), right-450+s.IntN(100), p.y-2*p.lead+s.IntN(80))
	return p
}

func width(f font.Face, text string) int { return font.MeasureString(f, text).Ceil() }

func (p *paper) put(f font.Face, ink color.Color, x int, text string) {
	(&font.Drawer{Dst: p.RGBA, Src: image.NewUniform(ink), Face: f, Dot: fixed.P(x, p.y)}).DrawString(text)
	p.lines = append(p.lines, text)
}

func (p *paper) rule(r image.Rectangle, ink color.Color) {
	draw.Draw(p.RGBA, r, image.NewUniform(ink), image.Point{}, draw.Src)
}

func (p *paper) centred(f font.Face, ink color.Color, text string) {
	p.put(f, ink, (paperWidth-width(f, text))/2, text)
	p.y += p.lead * 3 / 2
}

// paragraph breaks lines as a word processor does: anywhere, except inside a number or before a comma or full stop.
func (p *paper) paragraph(text string) {
	x := left + width(p.body, "　　")
	for rest := []rune(text); len(rest) > 0; x = left {
		n := 1
		for n < len(rest) && (x+width(p.body, string(rest[:n+1])) <= right || strings.ContainsRune("，。、", rest[n])) {
			n++
		}
		for n < len(rest) && rest[n-1] < utf8.RuneSelf && rest[n] < utf8.RuneSelf {
			n--
		}
		p.put(p.body, black, x, string(rest[:n]))
		rest, p.y = rest[n:], p.y+p.lead
	}
}

// table draws rows of four cells, which are separated by "|".
func (p *paper) table(rows []string) {
	edges, top := []int{left, left + 310, left + 1020, left + 1330, right}, p.y-p.lead*5/6
	for _, row := range rows {
		p.rule(image.Rect(left, p.y-p.lead*5/6, right, p.y-p.lead*5/6+3), black)
		for i, cell := range strings.Split(row, "|") {
			p.put(p.body, black, edges[i]+24, p.fill(cell))
		}
		p.y += p.lead * 5 / 4
	}
	bottom := p.y - p.lead*5/6
	p.rule(image.Rect(left, bottom, right, bottom+3), black)
	for _, x := range edges {
		p.rule(image.Rect(x, top, x+3, bottom+3), black)
	}
	p.y += p.lead / 2
}

// seal stamps a ring of 42 mm with a star and a name along its edge. The ink is uneven, and the print shows through it.
func (p *paper) seal(f font.Face, centreX, centreY int) {
	const radius, cell, arc = 248, 64, 4.4
	name := []rune("枫溪镇人民调解委员会")
	strip := image.NewAlpha(image.Rect(0, 0, cell*len(name), cell))
	for i, r := range name {
		(&font.Drawer{Dst: strip, Src: image.Opaque, Face: f, Dot: fixed.P(i*cell, cell*7/8)}).DrawString(string(r))
	}
	tilt, pressure := 0.6*(p.Float64()-0.5), patches(p.Rand, 70)
	for y := -radius; y <= radius; y++ {
		for x := -radius; x <= radius; x++ {
			distance, angle := math.Hypot(float64(x), float64(y)), math.Atan2(float64(x), float64(-y))+tilt
			point := math.Abs(math.Remainder(angle, 2*math.Pi/5)) // from the nearest point of the star
			ink := float64(strip.AlphaAt(int(math.Floor((angle/arc+0.5)*float64(strip.Rect.Dx()))), int((222-distance)*0.8)).A) / 255
			if distance <= radius && distance > radius-13 || distance < 82*math.Sin(math.Pi/10)/math.Sin(math.Pi/10+point) {
				ink = 1
			}
			ink *= 0.55 + 0.4*pressure(float64(x+radius), float64(y+radius))
			c := p.RGBAAt(centreX+x, centreY+y)
			through := func(paper, stamp uint8) uint8 { return uint8(float64(paper) * (1 - ink*(1-float64(stamp)/255))) }
			p.SetRGBA(centreX+x, centreY+y, color.RGBA{through(c.R, red.R), through(c.G, red.G), through(c.B, red.B), 255})
		}
	}
}
