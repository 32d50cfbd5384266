// Package ocr reads printed Chinese and English from an image with PP-OCRv4 mobile. See ../scan/DESIGN.md.
package ocr

import (
	"image"
	"os"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/onnx"
)

// Page is what was read from one image.
type Page struct {
	Width, Height int    // of the image
	Turn          int    // 0, 90, 180 or 270: degrees clockwise that make the image upright
	Lines         []Line // row by row across the whole image; Order gives the reading order
}

// Line is a run of text without a wide gap, such as a line of a paragraph or a cell of a table.
type Line struct {
	Text  string
	Row   int     // lines of one visual row share it; rows count from 0
	Score float32 // the mean confidence of the characters, from 0 to 1
	Weak  string  `json:",omitempty"` // the Chinese characters of Text that were read with little confidence
	// Quad is the top left, top right, bottom right and bottom left of the text as read,
	// in pixels from the top left corner of the image.
	Quad  [4]image.Point
	Spans []float32 // for each rune of Text, its centre along the line, from 0 to 1
}

// Text joins the lines of a row with spaces and the rows with newlines.
func (p Page) Text() string {
	var text strings.Builder
	for i, line := range p.Lines {
		if i > 0 && line.Row == p.Lines[i-1].Row {
			text.WriteByte(' ')
		} else if i > 0 {
			text.WriteByte('\n')
		}
		text.WriteString(line.Text)
	}
	return text.String()
}

// Engine reads one image at a time, on the calling goroutine.
type Engine struct {
	// Observe, if set, is told of each run of the "detector" or the "recogniser". The benchmark uses it to give
	// onnxruntime the same work. The tensors are valid only during the call.
	Observe func(graph string, in, out onnx.Tensor)

	detector, recogniser *onnx.Graph
	alphabet             []rune // by the recogniser's class; class 0 is the blank between characters
	workspace            *onnx.Workspace
	input                []float32 // reused for each run
}

// workspaceBytes is enough for the detector on its largest tile, and for the recogniser on its widest piece.
const workspaceBytes = 80 << 20

// Open loads the weights. It returns ErrNoWeights if there are none.
func Open() (*Engine, error) { return OpenWith(onnx.Best()) }

// OpenWith is Open with a choice of kernels, so that they can be compared.
func OpenWith(kernels onnx.Kernels) (*Engine, error) {
	folder, err := findWeights(embedded, os.Executable)
	if err != nil {
		return nil, err
	}
	w, err := readWeights(folder)
	if err != nil {
		return nil, err
	}
	e := &Engine{alphabet: slices.Concat([]rune{0}, []rune(strings.ReplaceAll(string(w.alphabet), "\n", "")), []rune{' '})}
	if e.detector, err = onnx.Load(w.detector); err != nil {
		return nil, err
	}
	if e.recogniser, err = onnx.Load(w.recogniser); err != nil {
		return nil, err
	}
	e.workspace = onnx.NewWorkspace(kernels, workspaceBytes)
	return e, nil
}

// Read finds and reads the text of an image. An image without text gives a page without lines.
func (e *Engine) Read(img image.Image) (Page, error) {
	page := Page{Width: img.Bounds().Dx(), Height: img.Bounds().Dy()}
	if img.Bounds().Empty() {
		return page, nil
	}
	sheet := newSheet(img)
	boxes, turn, err := e.findLines(sheet)
	if err != nil {
		return Page{}, err
	}
	var read []reading
	var illegible []box
	for _, b := range boxes {
		r, err := e.recognise(sheet, b)
		if err != nil {
			return Page{}, err
		}
		if r.legible() {
			read = append(read, r.withPlaceholders(sheet))
		} else {
			illegible = append(illegible, b)
		}
	}
	for _, b := range illegible {
		if !slices.ContainsFunc(read, b.follows) {
			continue
		}
		if r := (reading{box: b}).withPlaceholders(sheet); len(r.characters) > 0 {
			read = append(read, r)
		}
	}
	if len(read) == 0 {
		return page, nil
	}
	page.Turn = turn
	for number, row := range rows(read, rightwards(turn)) {
		for _, r := range row {
			page.Lines = append(page.Lines, r.line(number, sheet.reduction, img.Bounds().Size()))
		}
	}
	return page, nil
}

// run gives a part of the sheet to a graph, which expects three channels with values from -1 to 1.
func (e *Engine) run(name string, graph *onnx.Graph, s *sheet, f frame) (onnx.Tensor, error) {
	pixels := f.width * f.height
	e.input = slices.Grow(e.input[:0], 3*pixels)[:3*pixels]
	grey := e.input[:pixels]
	s.sample(grey, f)
	black, white := levels(grey)
	gain := 2 / (white - black)
	for i, v := range grey {
		grey[i] = min(1, max(-1, (v-black)*gain-1))
	}
	copy(e.input[pixels:], grey)
	copy(e.input[2*pixels:], grey)
	in := onnx.Tensor{Shape: []int{1, 3, f.height, f.width}, Data: e.input}
	out, err := graph.Run(e.workspace, in)
	if err == nil && e.Observe != nil {
		e.Observe(name, in, out)
	}
	return out, err
}
