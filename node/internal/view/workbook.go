package view

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/internal/route"
	"github.com/fengqiao/fengqiao/node/sheet"
)

// Workbook makes the file of an exported list. The lines above the table name the list, who exported it and when.
func (v *Viewer) Workbook(title string, columns []domain.Text, rows [][]sheet.Cell) (route.File, error) {
	return v.WorkbookSaying(title, v.Say("个人信息已脱敏", "Personal data is masked."), columns, rows)
}

// WorkbookSaying is Workbook with another note about the personal data in it.
func (v *Viewer) WorkbookSaying(title, note string, columns []domain.Text, rows [][]sheet.Cell) (route.File, error) {
	title = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || strings.ContainsRune(`/\:*?"<>|`, r) { // The title also names the file.
			return '-'
		}
		return r
	}, title)
	who, when := v.AccountName(v.Caller.User.String()), records.ClockTime(v.Now)
	book := sheet.Book{Sheet: v.Say("清单", "List"), Above: []string{title, v.Say(
		fmt.Sprintf("共 %d 条　%s 于 %s 导出　%s", len(rows), who, when, note),
		fmt.Sprintf("%d rows, exported by %s on %s. %s", len(rows), who, when, note),
	)}}
	for _, column := range columns {
		book.Header = append(book.Header, column.In(v.Lang))
	}
	book.Widths = widths(book.Header, rows)
	body, err := book.Bytes(rows)
	return route.File{Name: title + "-" + records.DayOf(v.Now) + ".xlsx", Body: body}, err
}

// widths fit each column to its longest cell, within limits. A Chinese character is two wide.
func widths(header []string, rows [][]sheet.Cell) []int {
	const narrowest, widest = 8, 50
	out := make([]int, len(header))
	fit := func(column int, text string) {
		width := (len(text)+utf8.RuneCountInString(text))/2 + 2
		out[column] = min(max(out[column], width, narrowest), widest)
	}
	for column, text := range header {
		fit(column, text)
		for _, row := range rows {
			fit(column, row[column].Text)
		}
	}
	return out
}
