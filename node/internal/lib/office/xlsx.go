package office

import (
	"cmp"
	"strconv"
	"strings"
)

var cellEscapes = strings.NewReplacer("_x000D_", "", "_x000d_", "", "_x000A_", "\n", "_x000a_", "\n")

func (a *archive) xlsx() error {
	w := &workbook{}
	var item strings.Builder
	inStyles, struck := false, false
	for _, name := range []string{"xl/sharedstrings.xml", "xl/styles.xml"} {
		if a.members[name] == nil {
			continue
		}
		err := a.walk(name, func(t tag) {
			switch t.name {
			case "strike": // The 3000 that was struck out beside 5000 is a word of its own.
				struck = name == "xl/sharedstrings.xml"
			case "/t":
				if struck {
					t.text, struck = " "+t.text+" ", false
				}
				item.WriteString(cellEscapes.Replace(t.text))
			case "/si":
				w.shared = append(w.shared, item.String())
				item.Reset()
			case "numFmt":
				w.formats.Define(t.number("numFmtId"), t.attr("formatCode"))
			case "cellXfs", "/cellXfs":
				inStyles = t.name == "cellXfs"
			case "xf":
				if inStyles {
					w.styles = append(w.styles, t.number("numFmtId"))
				}
			}
			if len(w.shared)+len(w.styles)+w.formats.Len() > maxItems {
				a.halt = cmp.Or(a.halt, ErrTooLarge)
			}
		})
		if err != nil {
			return err
		}
	}
	sheets := a.relations("xl/workbook.xml")
	return a.story("xl/workbook.xml", func(t tag) {
		switch t.name {
		case "workbookPr":
			w.formats.From1904 = w.formats.From1904 || t.attr("date1904") == "1" || t.attr("date1904") == "true"
		case "sheet":
			a.write(t.attr("name") + "\n")
			a.skip(a.worksheet(w, sheets[t.attr("id")].target))
		}
	})
}

func (a *archive) worksheet(w *workbook, name string) error {
	var cell tag
	return a.story(name, func(t tag) {
		switch t.name {
		case "c":
			cell = t
		case "/v":
			v, err := strconv.ParseFloat(strings.TrimSpace(t.text), 64)
			switch kind := cell.attr("t"); {
			case err == nil && kind == "s":
				a.write(w.text(w.sharedText(int(v)), cell.number("s")))
			case err == nil && (kind == "" || kind == "n"):
				a.write(w.number(v, cell.number("s")))
			default:
				a.write(w.text(cellEscapes.Replace(t.text), cell.number("s")))
			}
		case "/t":
			a.write(w.text(cellEscapes.Replace(t.text), cell.number("s")))
		case "/oddHeader", "/oddFooter":
			a.header(t.text)
		case "/c":
			a.write("\t")
		case "/row":
			a.endRow()
		}
	})
}
