package sheet

import (
	"fmt"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/chart"
)

const rowHeight = 190_500 // in the units of a chart

func (b Book) types() string {
	if len(b.Charts) == 0 {
		return contentTypes
	}
	return chart.Pack("xl", b.Charts).Types(strings.TrimSuffix(contentTypes, "</Types>") +
		`<Override PartName="/xl/drawings/drawing1.xml" ContentType="application/vnd.openxmlformats-officedocument.drawing+xml"/></Types>`)
}

// drawing gives the parts that put the charts below a row, one under the other.
func (b Book) drawing(row int) [][2]string {
	if len(b.Charts) == 0 {
		return nil
	}
	var w strings.Builder
	w.WriteString(`<wsDr xmlns="http://schemas.openxmlformats.org/drawingml/2006/spreadsheetDrawing">`)
	for i, c := range b.Charts {
		height := c.Height() + 3*rowHeight // with its title
		fmt.Fprintf(&w, `<oneCellAnchor><from><col>0</col><colOff>0</colOff><row>%d</row><rowOff>0</rowOff></from><ext cx="%d" cy="%d"/>`+
			`<graphicFrame><nvGraphicFramePr><cNvPr id="%d" name="%s"/><cNvGraphicFramePr/></nvGraphicFramePr><xfrm/>%s</graphicFrame>`+
			`<clientData/></oneCellAnchor>`, row+1, chart.Width, height, i+2, escape(c.Title), chart.Graphic(i+1))
		row += height/rowHeight + 2
	}
	charts := chart.Pack("xl", b.Charts)
	return append([][2]string{
		{"xl/drawings/drawing1.xml", w.String() + `</wsDr>`},
		{"xl/drawings/_rels/drawing1.xml.rels", charts.Relations(relPackage, "../")},
		{"xl/worksheets/_rels/sheet1.xml.rels", relPackage +
			`<Relationship Id="rId1" Type="` + relSpace + `/drawing" Target="../drawings/drawing1.xml"/></Relationships>`},
	}, charts...)
}
