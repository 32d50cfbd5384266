package scans

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/scan"
)

// recognised reports whether OCR has looked at a page.
func recognised(p scan.Page) bool { return p.Problem == "" && (p.Width > 0 || len(p.Lines) > 0) }

// reuse continues a reading with the pages that an earlier release has recognised, so that an upgrade
// does not repeat the OCR of an archive. It also returns how many pages the next turn should read.
func reuse(former, reading scan.Reading, media string) (scan.Reading, int) {
	if renewed, same := former.Renewed(); same {
		return renewed, 0
	}
	if former.Version != 0 {
		return reading, pagesInTurn
	}
	good := func(i int) bool {
		return i < len(former.Pages) && (recognised(former.Pages[i]) || media != mediaPDF && former.Pages[i].Problem == "")
	}
	for i := len(reading.Pages); good(i); i++ {
		reading = scan.Reading{Version: scan.Version, Total: former.Total, Pages: append(reading.Pages, former.Pages[i])}
		if media == mediaPDF {
			reading.Total++ // Embedded files may follow the last page.
		}
	}
	pages := 1
	for pages < pagesInTurn && !good(len(reading.Pages)+pages) {
		pages++
	}
	return reading, pages
}

// keepWords adds the words of the former text that a reading lacks to its first reused page.
// Such a page may have a few typed words, which 35a668dc stored apart and without their page.
func keepWords(former, reading scan.Reading, text string) {
	at := slices.IndexFunc(former.Pages, recognised)
	if at < 0 || at >= len(reading.Pages) {
		return
	}
	known := strings.Join(reading.Summary("").Texts, "\n")
	lost := slices.DeleteFunc(strings.Fields(text), func(word string) bool { return strings.Contains(known, word) })
	reading.Pages[at].Exact = strings.TrimSpace(reading.Pages[at].Exact + "\n" + strings.Join(lost, " "))
}
