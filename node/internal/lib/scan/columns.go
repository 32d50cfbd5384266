package scan

import (
	"image"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
)

// mostCells is more than a page has whose cells wrap. It bounds the search for columns.
const mostCells = 600

// inReadingOrder returns the text layer of a page. Word processors finish a column or cell before they begin the next, and
// that order stands. Other programs write rows across the page. Runs of such rows are put in order as the lines of a scan are.
func inReadingOrder(sheet extract.Sheet) string {
	var out strings.Builder
	var run []ocr.Line
	boxes, above := sheet.Boxes, image.Rectangle{}
	for row, line := range strings.Split(sheet.Text, "\n") {
		cells := strings.Split(line, "\t")
		placed := len(cells) <= len(boxes)
		if !placed || boxes[0].Min.Y <= above.Min.Y {
			writeInOrder(&out, run)
			run = nil
		}
		if !placed {
			out.WriteString(line + "\n")
			continue
		}
		for i, b := range boxes[:len(cells)] {
			run = append(run, ocr.Line{Text: cells[i], Row: row, Quad: [4]image.Point{b.Min, {b.Max.X, b.Min.Y}, b.Max, {b.Min.X, b.Max.Y}}})
		}
		above, boxes = boxes[0], boxes[len(cells):]
	}
	writeInOrder(&out, run)
	return out.String()
}

// writeInOrder writes cells that were written from the top down.
func writeInOrder(out *strings.Builder, cells []ocr.Line) {
	order, across := make([]int, len(cells)), false
	for i := range cells {
		order[i], across = i, across || i > 0 && cells[i].Row == cells[i-1].Row
	}
	if across && len(cells) <= mostCells {
		order = ocr.Page{Lines: cells}.Order()
	}
	for n, i := range order {
		gap := "\n"
		if n+1 < len(order) && cells[order[n+1]].Row == cells[i].Row {
			gap = "\t"
		}
		out.WriteString(cells[i].Text + gap)
	}
}
