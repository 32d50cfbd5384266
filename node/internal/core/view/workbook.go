package view

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// Workbook makes the file of an exported list. The lines above the table name the list, who exported it and when, and give a note
// about the personal data in it. An empty note says that it is masked.
func (v *Viewer) Workbook(title, note string, columns []domain.Text, rows [][]sheet.Cell) (route.File, error) {
	note = cmp.Or(note, v.Say("个人信息已脱敏", "Personal data is masked."))
	title = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || strings.ContainsRune(`/\:*?"<>|`, r) { // The title also names the file.
			return '-'
		}
		return r
	}, title)
	who, when := v.AccountName(v.Caller.User.String()), records.ClockTime(v.Now)
	book := sheet.Book{Sheet: v.Say("清单", "List"), Printable: true, Above: []string{title, v.Say(
		fmt.Sprintf("共 %d 条　%s 于 %s 导出　%s", len(rows), who, when, note),
		fmt.Sprintf("Rows: %d. Exported by %s on %s. %s", len(rows), who, when, note),
	)}}
	for _, column := range columns {
		book.Header = append(book.Header, column.In(v.Lang))
	}
	book.Widths = widths(book.Header, rows)
	body, err := book.Bytes(rows)
	return route.File{Name: title + "-" + records.DayOf(v.Now) + ".xlsx", Body: body}, err
}

// widths give each column room for its longest word, and for its longest cell in a few lines. A Chinese character is two wide.
func widths(header []string, rows [][]sheet.Cell) []int {
	const (
		narrowest, longestWord, usual, widest = 4, 18, 28, 70
		fewLines, mostLines                   = 3, 26 // Excel shows no more than mostLines of a row.
	)
	out := make([]int, len(header))
	fit := func(column int, text string) {
		length := (len(text) + utf8.RuneCountInString(text)) / 2
		width := max(narrowest, min(length, 6), min(length/fewLines+1, usual), min(length/mostLines+1, widest))
		if column == 0 { // It names the row, and a number is hard to read in pieces.
			width = max(width, min(length, longestWord+2))
		}
		for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r > unicode.MaxASCII || unicode.IsSpace(r) }) {
			width = max(width, min(len(word), longestWord))
		}
		out[column] = max(out[column], width+width%2+1)
	}
	for column, text := range header {
		if fit(column, ""); len(text) == utf8.RuneCountInString(text) { // A Chinese heading can wrap anywhere.
			fit(column, text)
		}
		for _, row := range rows {
			fit(column, row[column].Text)
		}
	}
	return out
}
