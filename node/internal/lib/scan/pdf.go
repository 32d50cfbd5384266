package scan

import (
	"bytes"
	"compress/zlib"
	"context"
	"io"
	"path"

	"github.com/fengqiao/fengqiao/node/internal/lib/extract"
)

// deepestPDF is how many containers may lie around a PDF.
const deepestPDF = 6

// walkPDF gives the pages of a PDF, and then those of its embedded files.
func (c *child) walkPDF(p place, file []byte) {
	if len(p.at) > deepestPDF || len(p.from) == 0 && inflatesBeyond(file, mostStream, mostStreams) {
		c.give(p, failedPage(Bomb))
		return
	}
	var names []string
	pages, total, i := 0, 0, p.first()
	announce := func() {
		if i < pages && !c.over {
			c.begin(p.below(i, total))
		}
	}
	begin := func(n int, embedded []string) {
		pages, total, names = n, n+len(embedded), embedded
		announce()
	}
	err := c.pdfium.Contents(context.Background(), file, i, begin, func(sheet extract.Sheet, err error) bool {
		page, r := p.below(i, total), failedPage(err)
		if err == nil {
			r = c.sheet(page, sheet, file)
		}
		c.give(page, r)
		c.over = c.over || r.Page.Problem == Broken // After an error PDFium may be in any state.
		i++
		announce()
		return !c.over
	})
	if total <= 0 {
		c.give(p, failedPage(err))
	}
	for ; i < total && !c.over; i++ {
		member := p.below(i, total)
		member.name = path.Join(p.name, names[i-pages])
		c.begin(member)
		if data, err := c.pdfium.Embedded(context.Background(), file, i-pages); err != nil {
			c.give(member, failedPage(err))
		} else {
			c.walk(member, data)
		}
	}
}

// sheet returns the text layer of a page, and its picture unless the layer says all that it shows.
func (c *child) sheet(p place, sheet extract.Sheet, file []byte) (r reply) {
	quality, text := judge(sheet.Text), tidy(inReadingOrder(sheet))
	if quality == nonsense {
		text = ""
	}
	if sheet.Scanned || quality != language || c.Work == workShow {
		c.say(p.stamp(reply{Begun: true, Page: Page{Exact: text}})) // The layer is kept even if the picture stops the child.
		if quality != language && sheet.Typeset {
			sheet.Image = nil // The print is not all in the image.
		}
		r = c.pictureOf(sheet, file)
	}
	r.Page.Exact, r.Garbled = text, quality == nonsense && sheet.Typeset
	r.Page.Visible = r.Page.Problem == "" || r.Page.Problem == c.NoOCR
	if sheet.Pinned && r.Page.Problem == "" && c.Work != workShow {
		r.Page.Problem = PinnedFile
	}
	return r
}

func (c *child) pictureOf(sheet extract.Sheet, file []byte) reply {
	switch {
	case c.NoOCR != "":
		return failedPage(c.NoOCR)
	case sheet.Image != nil && tooLarge(sheet.Image.Width, sheet.Image.Height):
		return failedPage(TooLarge)
	}
	if s, direct := asFile(sheet.Image, file); direct {
		return c.picture(s)
	}
	drawn, err := sheet.Draw()
	switch {
	case err != nil:
		return failedPage(err)
	case c.Work == workShow:
		return c.show(picture{Image: drawn})
	}
	return asJPEG(picture{Image: drawn}.upright(readPixels), 92)
}

// What one stream of a PDF may inflate to, and all together. The largest Chinese fonts have about 30 MB.
const (
	mostStream  = 64 << 20
	mostStreams = 1 << 30
)

// inflatesBeyond finds a decompression bomb in a moment, where the interpreted PDFium would need minutes to reach the
// memory limit. Images are limited by their pixels. What this misses meets the child's limits.
func inflatesBeyond(file []byte, one, all int64) bool {
	for {
		before, after, found := bytes.Cut(file, []byte("stream"))
		if !found {
			return false
		}
		file = bytes.TrimLeft(after, " \r\n")
		dictionary := before[bytes.LastIndex(before, []byte("obj"))+1:]
		has := func(name string) bool { return bytes.Contains(dictionary, []byte(name)) }
		if !has("/FlateDecode") || has("/Image") && has("/Width") {
			continue
		}
		packed := bytes.NewReader(file)
		var stream io.Reader = packed
		for range min(bytes.Count(dictionary, []byte("/FlateDecode")), 4) {
			inner, err := zlib.NewReader(stream)
			if err != nil {
				break
			}
			stream = inner
		}
		if stream == io.Reader(packed) { // It is encrypted or damaged.
			continue
		}
		n, _ := io.Copy(io.Discard, io.LimitReader(stream, one+1)) // A damaged stream counts as far as it goes.
		if all -= n; n > one || all < 0 {
			return true
		}
		file = file[len(file)-packed.Len():]
	}
}
