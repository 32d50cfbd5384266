// Package chart writes bar charts as the parts that word-processing documents and
// workbooks share (ECMA-376, DrawingML). A chart has its own copy of its numbers.
package chart

import (
	"encoding/xml"
	"fmt"
	"strings"
)

// Bars is a chart of bars that lie, the first on top.
type Bars struct {
	Title  string
	Names  []string
	Values []int64
}

// Add puts a bar below the others.
func (b *Bars) Add(name string, n int64) {
	b.Names, b.Values = append(b.Names, name), append(b.Values, n)
}

// Width is that of every chart, in 360,000ths of a centimetre.
const Width = 5_600_000

// Height gives each bar a line.
func (b Bars) Height() int { return 190_000 * (len(b.Names) + 1) }

const (
	drawing   = "http://schemas.openxmlformats.org/drawingml/2006/"
	relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	spaces    = `xmlns:a="` + drawing + `main" xmlns:c="` + drawing + `chart"`
)

// Parts are the files of a package that hold its charts: name and content.
type Parts [][2]string

// Pack writes charts for a folder of a package: word or xl. In a workbook no heading
// stands over a chart, so there it has its title.
func Pack(folder string, charts []Bars) (out Parts) {
	for i, c := range charts {
		out = append(out, [2]string{fmt.Sprintf("%s/charts/chart%d.xml", folder, i+1), c.part(folder == "xl")})
	}
	return out
}

// Types adds the parts to the content types of their package.
func (p Parts) Types(types string) string {
	types = strings.TrimSuffix(types, "</Types>")
	for _, part := range p {
		types += `<Override PartName="/` + part[0] + `" ContentType="application/vnd.openxmlformats-officedocument.drawingml.chart+xml"/>`
	}
	return types + "</Types>"
}

// Relations adds them to those of the part that shows them; up leads from it to the folder.
func (p Parts) Relations(own, up string) string {
	own = strings.TrimSuffix(own, "</Relationships>")
	for i := range p {
		own += fmt.Sprintf(`<Relationship Id="chart%d" Type="%s/chart" Target="%scharts/chart%[1]d.xml"/>`, i+1, relations, up)
	}
	return own + "</Relationships>"
}

// Graphic shows a chart, counted from 1.
func Graphic(n int) string {
	return fmt.Sprintf(`<a:graphic %s><a:graphicData uri="%schart"><c:chart xmlns:r="%s" r:id="chart%d"/></a:graphicData></a:graphic>`,
		spaces, drawing, relations, n)
}

func (b Bars) part(titled bool) string {
	title := `<c:autoTitleDeleted val="1"/>`
	if titled {
		title = `<c:title><c:tx><c:rich><a:bodyPr/><a:p><a:r><a:rPr sz="1100"/><a:t>` + escape(b.Title) +
			`</a:t></a:r></a:p></c:rich></c:tx><c:overlay val="0"/></c:title>`
	}
	return `<c:chartSpace ` + spaces + `><c:roundedCorners val="0"/><c:chart>` + title + `<c:plotArea><c:layout/>` +
		`<c:barChart><c:barDir val="bar"/><c:grouping val="clustered"/><c:varyColors val="0"/><c:ser><c:idx val="0"/><c:order val="0"/>` +
		`<c:spPr><a:solidFill><a:srgbClr val="2F6DB5"/></a:solidFill></c:spPr><c:dLbls><c:showLegendKey val="0"/><c:showVal val="1"/>` +
		`<c:showCatName val="0"/><c:showSerName val="0"/><c:showPercent val="0"/><c:showBubbleSize val="0"/></c:dLbls>` +
		`<c:cat><c:strLit>` + points(b.Names) + `</c:strLit></c:cat><c:val><c:numLit>` + points(b.Values) + `</c:numLit></c:val></c:ser>` +
		`<c:gapWidth val="50"/><c:axId val="1"/><c:axId val="2"/></c:barChart>` +
		`<c:catAx><c:axId val="1"/><c:scaling><c:orientation val="maxMin"/></c:scaling><c:delete val="0"/><c:axPos val="l"/>` +
		`<c:majorTickMark val="none"/><c:minorTickMark val="none"/><c:crossAx val="2"/><c:tickLblSkip val="1"/></c:catAx>` +
		`<c:valAx><c:axId val="2"/><c:scaling><c:min val="0"/></c:scaling><c:delete val="1"/><c:axPos val="t"/><c:crossAx val="1"/>` +
		`<c:crossBetween val="between"/></c:valAx></c:plotArea></c:chart><c:spPr><a:ln><a:noFill/></a:ln></c:spPr>` +
		`<c:txPr><a:bodyPr/><a:p><a:pPr><a:defRPr sz="900"/></a:pPr></a:p></c:txPr></c:chartSpace>`
}

func points[T any](values []T) string {
	var w strings.Builder
	fmt.Fprintf(&w, `<c:ptCount val="%d"/>`, len(values))
	for i, v := range values {
		fmt.Fprintf(&w, `<c:pt idx="%d"><c:v>%s</c:v></c:pt>`, i, escape(fmt.Sprint(v)))
	}
	return w.String()
}

func escape(s string) string {
	var w strings.Builder
	_ = xml.EscapeText(&w, []byte(s)) // a Builder takes everything
	return w.String()
}
