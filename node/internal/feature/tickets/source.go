package tickets

import (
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
	unread  []string     // sheets that are no table, or hidden
	problem *domain.Text // nothing of it can be read
}

// part is a table of a source. The sheets of a workbook that have the same headings are one.
type part struct {
	sheet  string // only where the workbook has several
	chosen string // the sheet by which the importer finds it; "" for the first table
	table  *sheet.Table
	rows   iter.Seq2[sheet.Row, error]
}

const (
	mostInRequest = 500
	mostSkipped   = 20 // that are named
	// ownList is where a request in the box's own shape has its tickets.
	ownList = "tickets[]"
)

func unreadable(zh, en string) source { return source{problem: new(text(zh, en))} }

// fileSource opens every sheet of a file. only may limit it to some rows.
func fileSource(s *integration.System, name string, file io.ReaderAt, size int64, only func(string, int) bool) (src source, err error) {
	var refused *sheet.FileError
	how := sheet.Options{Name: name, SkipHidden: true, Only: only}
	first, err := sheet.ReadFor(sheetFields(s), file, size, how)
	if errors.As(err, &refused) {
		return source{problem: &refused.Message}, nil
	} else if err != nil {
		return src, err
	}
	src.add(first)
	src.unread = slices.Clone(first.Unseen)
	for _, how.Sheet = range first.Unread {
		t, err := sheet.ReadFor(sheetFields(s), file, size, how)
		switch {
		case errors.As(err, &refused) && refused.Code == "empty":
		case errors.As(err, &refused):
			src.unread = append(src.unread, how.Sheet)
		case err != nil:
			return src, err
		default:
			src.add(t)
		}
	}
	return src, nil
}

func (src *source) add(t *sheet.Table) {
	p := part{table: t, rows: t.AllRows()}
	if len(t.Sheets) > 1 {
		p.sheet = t.Sheet
	}
	if len(src.parts) > 0 {
		p.chosen = t.Sheet
	}
	src.parts = append(src.parts, p)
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
	return source{parts: []part{{table: &sheet.Table{Header: header}, rows: rows}}}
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
		keys := mappingOf(s, names)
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
