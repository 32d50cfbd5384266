package docx

import (
	"github.com/fengqiao/fengqiao/node/internal/lib/chart"
)

// Chart is as wide as the text.
type Chart chart.Bars

func (c Chart) write(w *writer) {
	w.charts++
	w.f(`<w:p><w:pPr><w:pStyle w:val="%s"/></w:pPr><w:r><w:drawing>`+
		`<wp:inline xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing">`+
		`<wp:extent cx="%d" cy="%d"/><wp:docPr id="%d" name="图 %[4]d"/>%s</wp:inline></w:drawing></w:r></w:p>`,
		Small, chart.Width, chart.Bars(c).Height(), w.charts, chart.Graphic(w.charts))
}

func (d Document) charts() (out []chart.Bars) {
	for _, b := range d.Blocks {
		if c, is := b.(Chart); is {
			out = append(out, chart.Bars(c))
		}
	}
	return out
}
