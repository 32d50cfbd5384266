package view

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

const (
	// MaxAttached bounds the text of one record's attachments, in bytes. Files attached after it is reached are named as unread.
	MaxAttached = 4 << 20
)

// Attached lists names and texts of a record's attachments, as far as a sight
// reads them.
func (v *Viewer) Attached(def *domain.Definition, r *domain.Record, sight domain.Sight) (out []Passage, err error) {
	attached, err := v.FilesFor(r)
	if err != nil {
		return nil, err
	}
	left := MaxAttached
	for _, f := range attached {
		name := v.Box.Files.Name(def, r, f)
		out = append(out, Passage{Class: domain.SightText, Title: v.Say("附件", "Attachment"), Text: name})
		if sight < domain.FullSight(def) || left < 0 || !v.Box.MayUnseal(r) {
			continue
		}
		text, err := v.Box.Files.FormerText(r, f)
		if err != nil {
			return nil, err
		}
		if text != "" {
			out = append(out, Passage{Class: domain.FullSight(def), Title: name, Text: text, File: true})
		}
		read, err := v.Box.Files.Summary(r, f)
		if err != nil {
			return nil, err
		}
		if members := strings.Join(read.Members(), "、"); members != "" {
			out = append(out, Passage{Class: domain.FullSight(def), Title: name, Text: members, File: true})
		}
		for _, n := range read.Printed() {
			left -= len(read.Texts[n-1])
			p := Passage{Class: domain.FullSight(def), Title: name, Place: read.Files[n-1], Text: read.Texts[n-1], File: true}
			if !read.Plain[n-1] {
				p.Scan = &api.ScanPage{File: hex.EncodeToString(f.Hash[:]), Page: n}
			} else if f.Media == "application/pdf" && read.Total > 1 {
				p.Place = fmt.Sprintf(v.Say("第 %d 页", "page %d"), n)
			}
			out = append(out, p)
		}
	}
	return out, nil
}

const (
	snippetRunes = 80
)

// Snippet cuts the window that has the most of what was found. A masked
// value is shown as it is everywhere, and marked as a whole: the full one is
// revealed with a reason, and logged.
func (p Passage) Snippet(marks [][2]int) api.Snippet {
	if p.Masked != "" {
		return api.Snippet{Field: p.Title, Text: p.Masked, Marks: [][2]int{{0, utf8.RuneCountInString(p.Masked)}}}
	}
	runes := []rune(p.Text)
	from := bestWindow(runes, marks)
	to := min(from+snippetRunes, len(runes))
	s := api.Snippet{Field: p.Title, Text: string(runes[from:to]), Marks: [][2]int{}, Scan: p.Scan}
	if p.Place != "" {
		s.Field += " · " + p.Place
	}
	for _, m := range marks {
		if m[0] >= from && m[0] < to {
			s.Marks = append(s.Marks, [2]int{m[0] - from, min(m[1], to) - from})
		}
	}
	return s
}

// bestWindow is where a snippet begins: a little before a mark, so that the
// most characters of different words lie in it; the first of equals.
func bestWindow(runes []rune, marks [][2]int) int {
	best, most := 0, 0
	for _, first := range marks {
		from := max(first[0]-snippetRunes/4, 0)
		words, sum := map[string]bool{}, 0
		for _, m := range marks {
			if word := string(runes[m[0]:m[1]]); m[0] >= from && m[1] <= from+snippetRunes && !words[word] {
				words[word], sum = true, sum+m[1]-m[0]
			}
		}
		if sum > most {
			best, most = from, sum
		}
	}
	return best
}

// MayUnseal: custody, an offer, a copy or the archive, not the mere holding of a key. What
// belongs to others is known by its summary.
func (b *Views) MayUnseal(r *domain.Record) bool {
	own := b.Ledger.Organisation()
	p := b.Ledger.Policy.Load()
	def, known := p.Definition(r.Definition)
	return r.Custodian == own || r.Offer != nil && r.Offer.To == own || slices.Contains(policy.NotifiedTenants(p, r), own) ||
		known && status.InArchive(def, r, own)
}

// Passage is a text of a record with its field's title, and the lowest
// sight that reads it.
type Passage struct {
	Class  domain.Sight
	Title  string
	Text   string
	Masked string // how it is shown instead, "" as it is
	Name   bool   // of a person
	File   bool   // what an attachment says
	Place  string // within an attachment: the page, or the file inside an archive
	// Scan names the page on which a machine read the text.
	Scan *api.ScanPage
	// Numbers are the ID cards and telephones that were taken out of a file's text.
	Numbers []string
}
