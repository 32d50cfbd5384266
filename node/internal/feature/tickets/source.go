package tickets

import (
	"encoding/csv"
	"errors"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// This file turns files and requests into tables.

// source is a file or a request.
type source struct {
	parts   []part
	unread  []string     // sheets that are no table
	skipped []int        // rows that are totals, remarks or titles
	problem *domain.Text // nothing of it can be read
}

// part is a table of a source. The sheets of a workbook that have the same headings are one.
type part struct {
	sheet  string // only where the workbook has several
	names  []string
	table  *sheet.Table
	rows   iter.Seq2[sheet.Row, error]
	broken int // the row in which the file breaks off, or 0
}

const (
	mostInRequest = 500
	mostSkipped   = 20 // that are named
	// ownList is where a request in the box's own shape has its tickets.
	ownList = "tickets[]"
)

func unreadable(zh, en string) source { return source{problem: new(text(zh, en))} }

// fileSource opens every sheet of a file.
func fileSource(s *integration.System, name string, file io.ReaderAt, size int64) (src source, err error) {
	var refused *sheet.FileError
	first, err := sheet.ReadFor(sheetFields(s), file, size, sheet.Options{Name: name})
	if errors.As(err, &refused) {
		return source{problem: &refused.Message}, nil
	} else if err != nil {
		return src, err
	}
	if err := src.add(first); err != nil {
		return src, err
	}
	for _, other := range first.Unread {
		t, err := sheet.ReadFor(sheetFields(s), file, size, sheet.Options{Name: name, Sheet: other})
		switch {
		case errors.As(err, &refused) && refused.Code == "empty":
		case errors.As(err, &refused):
			src.unread = append(src.unread, other)
		case err != nil:
			return src, err
		default:
			if err := src.add(t); err != nil {
				return src, err
			}
		}
	}
	if first.Format == sheet.CSV && brokenOff(file, size) {
		for row, err := range first.Rows() {
			if err != nil {
				return src, err
			}
			src.parts[0].broken = row.Number
		}
	}
	return src, nil
}

func (src *source) add(t *sheet.Table) error {
	p := part{names: columnNames(t.Header), table: t, rows: t.Rows()}
	if len(t.Sheets) > 1 {
		p.sheet = t.Sheet
	}
	src.parts = append(src.parts, p)
	asides, err := t.Asides()
	for _, a := range asides {
		if a.Why != sheet.AsideHeader && len(src.skipped) < mostSkipped {
			src.skipped = append(src.skipped, a.Number)
		}
	}
	return err
}

// brokenOff reports whether the last line has no end, and fewer cells than the one before.
func brokenOff(file io.ReaderAt, size int64) bool {
	var end [1]byte
	if n, _ := file.ReadAt(end[:], size-1); n == 0 || end[0] == '\n' {
		return false
	}
	lines := csv.NewReader(io.NewSectionReader(file, 0, size))
	lines.FieldsPerRecord, lines.LazyQuotes, lines.ReuseRecord = -1, true, true
	for before, last := 0, 0; ; {
		cells, err := lines.Read()
		if err != nil {
			return errors.Is(err, io.EOF) && last < before
		}
		before, last = last, len(cells)
	}
}

// bodySource reads a request as the table that it stands for. Members of a ticket are named
// from the ticket on, so that one mapping fits a single ticket and a list of them.
func bodySource(s *integration.System, body *integration.Body) source {
	list, names := listOf(s, body), map[string]bool{}
	var items []integration.Item
	body.EachWholeItem(list, func(item integration.Item) bool {
		items = append(items, relativeTo(list, item))
		return len(items) <= mostInRequest
	})
	for _, item := range items {
		for name := range item {
			names[name] = true
		}
	}
	switch {
	case len(names) == 0:
		return unreadable("请求里没有工单", "The request holds no ticket.")
	case len(items) > mostInRequest:
		return unreadable("一次最多 500 件工单，请分批发送", "A request may hold 500 tickets. Send them in parts.")
	}
	header := slices.Sorted(maps.Keys(names))
	rows := func(yield func(sheet.Row, error) bool) {
		for i, item := range items {
			row := sheet.Row{Number: i + 1, Cells: make([]sheet.Cell, len(header))}
			for column, name := range header {
				row.Cells[column].Text = cutText(item[name])
			}
			if !yield(row, nil) {
				return
			}
		}
	}
	return source{parts: []part{{names: columnNames(header), table: &sheet.Table{Header: header}, rows: rows}}}
}

// relativeTo names the members of an item from its list on. Where a member outside has the same name, the ticket's counts.
func relativeTo(list string, item integration.Item) integration.Item {
	if list == "" {
		return item
	}
	out := integration.Item{}
	for path, value := range item {
		if name, inside := strings.CutPrefix(path, list+"."); inside {
			out[name] = value
		} else if _, taken := item[list+"."+path]; !taken && list != ownList {
			out[path] = value
		}
	}
	return out
}

// listOf returns the list whose elements are the tickets, or "" if the body is one itself. That is
// where the content stands, and before it is mapped, where most members do.
func listOf(s *integration.System, body *integration.Body) string {
	lists, paths := body.Lists(), integration.Paths(body.Items(""))
	if slices.Contains(lists, ownList) || slices.Contains(paths, "tickets") {
		return ownList
	}
	fullest, most := "", 0
	for _, list := range append(lists, "") {
		var names []string
		for _, path := range paths {
			if integration.ListOf(path) == list {
				names = append(names, strings.TrimPrefix(path, list+"."))
			}
		}
		keys := keysOf(s, names)
		if missing(keys) == "" {
			return list
		}
		count := len(names)
		if slices.Contains(keys, keyContent) {
			count += len(paths)
		}
		if count > most {
			fullest, most = list, count
		}
	}
	return fullest
}

func cutText(value string) string {
	value = integration.Plain(value, mostChars+1)
	if len([]rune(value)) > mostChars {
		return integration.Plain(value, mostChars-30) + "\n（原文过长，以下省略，请到来源系统查看）"
	}
	return value
}
