// Package scan reads the text and the print of any attachment, page by page. Files come from anywhere, so all
// parsing and reading happens in a child process with limits. DESIGN.md explains the choices.
package scan

import (
	"cmp"
	"context"
	"slices"

	"github.com/fengqiao/fengqiao/node/internal/lib/ocr"
)

// Limits of one file and of one page.
const (
	MaxPages  = 500        // that need OCR
	MaxPixels = 52_000_000 // a phone's largest photo; A4 at 600 dpi has 35 million

	maxAllPages = 5000
	maxText     = 8 << 20 // bytes
	maxCostly   = 20      // pages that were stopped at a limit
)

// Read reads at least the first n pages of a file, or all if it has fewer. What is wrong with the file or with a page
// stands in the result. An error means that the file is not at fault and may be tried again.
func Read(ctx context.Context, media string, file []byte, n int) (r Reading, err error) {
	for err == nil && !r.Done() && len(r.Pages) < n {
		r, err = Continue(ctx, media, file, r, n-len(r.Pages))
	}
	return r, err
}

// Continue adds at least one page to a reading, or ends it with a problem. At most n of the new pages need OCR.
// The content decides how a file is read. A file of a Silent media type need not be passed. Errors are as in Read.
func Continue(ctx context.Context, media string, file []byte, r Reading, n int) (Reading, error) {
	if len(file) == 0 && Silent(media) || formatOf(file) == formatSilent {
		return Reading{Version: Version, Total: 1, Pages: []Page{{}}}, nil
	}
	l := usual
	l.NoWeights = !ocr.Available()
	return l.carryOn(ctx, file, r, n)
}

// carryOn needs two children, because a parser and OCR do not fit into the memory limit
// together. The first takes the text and the pictures out, and the second reads the pictures.
func (l limits) carryOn(ctx context.Context, file []byte, r Reading, n int) (Reading, error) {
	if r.Done() {
		return r, nil
	}
	pages, err := l.run(ctx, l.nextTurn(r, n), source{Data: file})
	if err == nil {
		pages, err = l.recognise(ctx, pages)
	}
	if err != nil {
		return r, err
	}
	if len(r.Pages) == 0 {
		r.Version = Version
	}
	if len(pages) == 0 && len(r.Next) == 0 && len(r.Pages) > 0 { // The pages of version 0 were all that the file has.
		r.Total = len(r.Pages)
	} else if len(pages) == 0 { // The file ends before the page that it promised.
		r.Problem = Broken
	}
	r.Pages = slices.Clip(r.Pages)
	for _, got := range pages {
		if len(got.Page.At) == 0 && got.Page.Problem != "" && got.Page.Problem != NoWeights {
			r.Problem = got.Page.Problem
			break
		}
		if got.Page.Problem == "" && got.Page.isGarbled() {
			got.Page.Problem, got.Page.Exact = Garbled, legible(got.Page.Exact)
		}
		r.Pages = append(r.Pages, got.Page)
		r.Total, r.Next = len(r.Pages)+got.Rest, got.Next
	}
	switch used := r.used(); {
	case r.Done():
	case used.text >= l.Text || len(r.Pages) >= maxAllPages:
		r.Problem = TooLong
	case used.costly >= maxCostly:
		r.Problem = Abandoned
	}
	return r, nil
}

// usage is how much of a file's limits a reading has taken.
type usage struct{ pictures, text, costly int }

func (r Reading) used() (u usage) {
	for _, page := range r.Pages {
		u.text += len(page.Exact)
		if page.Width > 0 {
			u.pictures++
		}
		if page.Problem.costly() {
			u.costly++
		}
	}
	return u
}

func (l limits) nextTurn(r Reading, n int) request {
	used := r.used()
	task := request{Work: workCut, From: r.Next, Left: allowance{Pages: maxAllPages - len(r.Pages), Text: l.Text - used.text,
		Pictures: max(1, min(n, l.Pages-used.pictures)), Bytes: mostCut}}
	if len(r.Next) == 0 && len(r.Pages) > 0 { // Version 0 knows no containers.
		task.From = []int{len(r.Pages)}
	}
	switch {
	case l.NoWeights:
		task.NoOCR = NoWeights
	case used.pictures >= l.Pages:
		task.NoOCR = TooManyPages
	}
	return task
}

// recognise reads the pictures of pages. If its child is stopped, the later pages are left for the next turn.
func (l limits) recognise(ctx context.Context, pages []reply) ([]reply, error) {
	var pictures []source
	var places []int
	for i, page := range pages {
		if len(page.Picture.Data) > 0 {
			pictures, places = append(pictures, page.Picture), append(places, i)
		}
	}
	if len(pictures) == 0 {
		return pages, nil
	}
	read, err := l.run(ctx, request{Work: workRead}, pictures...)
	if err != nil {
		return nil, err
	}
	for i, got := range read {
		to := &pages[places[i]]
		to.Page.Page, to.Page.Problem, to.Page.Visible = got.Page.Page, cmp.Or(got.Page.Problem, to.Page.Problem), got.Page.Problem == ""
		if to.Garbled && to.Page.Problem == "" && len(to.Page.Lines) == 0 {
			to.Page.Problem = Garbled
		}
	}
	if len(read) < len(places) {
		pages = pages[:places[len(read)]]
	}
	return pages, nil
}
