// Package scan reads the print on scanned pages: PDF, JPEG, PNG and TIFF. Files come from anywhere, so all decoding
// and reading happens in a child process with limits. DESIGN.md explains the choices.
package scan

import (
	"bytes"
	"context"
	"errors"
	"image"
	"net/http"
	"slices"
	"time"

	"github.com/fengqiao/fengqiao/node/internal/ocr"
)

// Limits of one file and of one page.
const (
	MaxPages  = 500
	MaxPixels = 52_000_000 // a phone's largest photo; A4 at 600 dpi has 35 million
)

const (
	mediaPDF  = "application/pdf"
	mediaJPEG = "image/jpeg"
	mediaPNG  = "image/png"
	mediaTIFF = "image/tiff"
)

// Readable reports whether files of a media type may be scans.
func Readable(media string) bool {
	return slices.Contains([]string{mediaPDF, mediaJPEG, mediaPNG, mediaTIFF}, media)
}

// Read reads the first n pages of a file, or all if it has fewer. What is wrong with the file or with a page stands in
// the result. An error means that the file is not at fault and may be tried again; it can be ocr.ErrNoWeights.
func Read(ctx context.Context, media string, file []byte, n int) (r Reading, err error) {
	for err == nil && !r.Done() && len(r.Pages) < n {
		r, err = Continue(ctx, media, file, r, n-len(r.Pages))
	}
	return r, err
}

// Continue adds between one and n pages to a reading, or ends it with a problem. Errors are as in Read.
func Continue(ctx context.Context, media string, file []byte, r Reading, n int) (Reading, error) {
	return usual.carryOn(ctx, media, file, r, n)
}

func (l limits) carryOn(ctx context.Context, media string, file []byte, r Reading, n int) (Reading, error) {
	if r.Done() {
		return r, nil
	}
	if plain, ok := judgeByHeader(media, file); ok {
		plain.Version = Version
		return plain, nil
	}
	if len(r.Pages) == 0 {
		r.Version = Version
	}
	if !ocr.Available() {
		return r, ocr.ErrNoWeights
	}
	from := len(r.Pages)
	task := request{Work: workRead, From: from, Count: min(n, l.Pages-from)}
	got, err := l.read(ctx, task, source{Media: media, Data: file})
	if err != nil {
		return r, err
	}
	r.Total, r.Problem, r.Pages = max(r.Total, got.total), got.problem, slices.Clip(r.Pages)
	for _, page := range got.pages {
		r.Pages = append(r.Pages, page.Page)
	}
	if !r.Done() && len(r.Pages) >= l.Pages {
		r.Problem = TooManyPages
	}
	return r, nil
}

// judgeByHeader settles a JPEG or PNG that is not worth a process: a broken one, a huge one, or an icon.
func judgeByHeader(media string, file []byte) (r Reading, settled bool) {
	if media != mediaJPEG && media != mediaPNG {
		return r, false
	}
	size, _, err := image.DecodeConfig(bytes.NewReader(file))
	switch {
	case err != nil:
		return Reading{Problem: problemOf(err)}, true
	case tooLarge(size.Width, size.Height):
		return Reading{Problem: TooLarge}, true
	case tooSmall(size.Width, size.Height):
		return Reading{Total: 1, Pages: []Page{{}}}, true
	}
	return r, false
}

// read needs two children for a PDF, because PDFium and the reader do not fit into the memory limit
// together. The first takes the pictures out, and the second reads them.
func (l limits) read(ctx context.Context, task request, file source) (outcome, error) {
	if file.Media != mediaPDF {
		return l.run(ctx, task, file)
	}
	out, err := l.run(ctx, request{Work: workCut, From: task.From, Count: task.Count}, file)
	if err != nil {
		return out, err
	}
	var pictures []source
	var places []int
	for i, page := range out.pages {
		if len(page.Picture.Data) > 0 {
			pictures, places = append(pictures, page.Picture), append(places, i)
		}
	}
	if len(pictures) == 0 {
		return out, nil
	}
	read, err := l.run(ctx, request{Work: workRead, Count: len(pictures)}, pictures...)
	if err != nil {
		return out, err
	}
	if len(read.pages) == 0 {
		read.pages = []reply{{Page: Page{Problem: read.problem}}}
	}
	for i, page := range read.pages {
		out.pages[places[i]] = page
	}
	if len(read.pages) < len(places) {
		out.pages = out.pages[:places[len(read.pages)]]
	}
	return out, nil
}

// showing lets one page be made at a time, which bounds the memory.
var showing = make(chan struct{}, 1)

// ShowPage returns a page of a reading as an upright JPEG. Errors are as in Show.
func ShowPage(ctx context.Context, file []byte, r Reading, index int) ([]byte, error) {
	return Show(ctx, http.DetectContentType(file), file, index, r.Pages[index].Turn)
}

// Show returns a page as a JPEG, turned clockwise by so many degrees. The first page has the index 0.
// If the file is at fault, the error is a Problem.
func Show(ctx context.Context, media string, file []byte, index, turn int) ([]byte, error) {
	select {
	case showing <- struct{}{}:
		defer func() { <-showing }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	l := usual
	l.Behind, l.PageCPU = false, time.Minute // A person waits.
	got, err := l.run(ctx, request{Work: workShow, From: index, Count: 1, Turns: turn / 90}, source{Media: media, Data: file})
	switch {
	case err != nil:
		return nil, err
	case got.problem != "":
		return nil, got.problem
	case len(got.pages) == 0:
		return nil, errors.New("scan: the file has no such page")
	case got.pages[0].Page.Problem != "":
		return nil, got.pages[0].Page.Problem
	}
	return got.pages[0].Picture.Data, nil
}
