package sheet

import (
	"archive/zip"
	"cmp"
	"errors"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/internal/lib/cellformat"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

// An XLSX is read by this package, not by excelize: that one inflates all
// parts and keeps every cell of a sheet in memory, grows with row numbers
// that a hostile file invents, and does not stream the types of cells,
// without which an identity number that Excel rounded cannot be told from
// one that is text.
type workbook struct {
	parts   map[string]*zip.File
	limits  Limits
	strings []string
	runs    map[int][]run // of the strings that have fonts of their own
	formats cellformat.Formats
	styles  []style
	rels    relations
	visible []sheetEntry
	hidden  []string
}

type style struct {
	format int
	struck bool
}

func openXLSX(r io.ReaderAt, size int64, o Options) (*Table, error) {
	w, err := unpack(r, size, o.Limits)
	if err != nil {
		return nil, err
	}
	main, err := w.mainPart()
	if err != nil {
		return nil, err
	}
	sheets, err := w.readWorkbook(main)
	if err != nil {
		return nil, err
	}
	if w.rels, err = w.relations(main); err != nil {
		return nil, err
	}
	if err := w.readShared(w.rels); err != nil {
		return nil, err
	}
	for _, each := range sheets {
		if !each.hidden {
			w.visible = append(w.visible, each)
		} else if each.name != cmp.Or(o.Sheet, o.Like) && !strings.HasPrefix(each.name, "WpsReserved") {
			w.hidden = append(w.hidden, each.name)
		}
	}
	s, err := pickSheet(sheets, cmp.Or(o.Sheet, o.Like))
	if err != nil {
		return nil, err
	}
	return w.table(s)
}

// table is one sheet of the workbook.
func (w *workbook) table(s sheetEntry) (*Table, error) {
	part := w.parts[w.rels.byID[s.rel]]
	if part == nil {
		return nil, errDamaged()
	}
	t := &Table{Format: XLSX, Sheet: s.name, Unseen: w.hidden, date1904: w.formats.From1904,
		src: &sheetSource{book: w, part: part, embedded: map[int][]string{}}}
	for _, each := range w.visible {
		t.Sheets = append(t.Sheets, each.name)
	}
	return t, nil
}

// search finds the sheet that holds the list and joins those with the same
// header, as a register has one for each village or month.
func (w *workbook) search(o Options, known headings) (*Table, error) {
	var best *Table
	var first error
	score := -1
	tables, isEmpty := map[string]*Table{}, map[string]bool{}
	var refused *FileError
	for _, s := range w.visible {
		t, err := w.table(s)
		if err == nil {
			err = t.survey(o, known)
		}
		if err != nil {
			first = errors.Join(first, err)
			isEmpty[s.name] = errors.As(err, &refused) && refused.Code == "empty"
			continue
		}
		tables[s.name] = t
		if n := known.matches(t.Header); n > score {
			best, score = t, n
		}
	}
	if o.Like != "" && tables[o.Like] == nil || best == nil {
		return nil, first
	}
	if like := tables[o.Like]; like != nil {
		best = tables[w.visible[slices.IndexFunc(w.visible, func(s sheetEntry) bool {
			return tables[s.name] != nil && slices.Equal(cutNames(tables[s.name].Header), cutNames(like.Header))
		})].name]
	}
	for _, s := range w.visible {
		t := tables[s.name]
		switch {
		case t == best, isEmpty[s.name]:
		case t != nil && t.RowCount > 0 && slices.Equal(cutNames(t.Header), cutNames(best.Header)):
			best.join(t)
		case t == nil || t.RowCount > 0:
			best.Unread = append(best.Unread, s.name)
		}
	}
	if best.RowCount > o.Limits.Rows {
		return nil, tooManyRows(o.Limits.Rows)
	}
	return best, nil
}

// join adds the rows of another sheet.
func (t *Table) join(other *Table) {
	t.several, other.several = true, true
	t.Header = append(t.Header, make([]string, max(0, len(other.Header)-len(t.Header)))...) // Its cells without a heading count too.
	t.also = append(t.also, other)
	for _, part := range t.also {
		part.Header = t.Header
	}
	t.RowCount += other.RowCount
	t.Hidden += other.Hidden
	t.Pictures += other.Pictures
}

// cutNames are the names of a header without empty columns behind them.
func cutNames(header []string) []string {
	for len(header) > 0 && header[len(header)-1] == "" {
		header = header[:len(header)-1]
	}
	return header
}

// unpack opens the container and refuses what would unpack to too much. The
// announced sizes are checked here, the real ones while reading.
func unpack(r io.ReaderAt, size int64, l Limits) (*workbook, error) {
	// Every entry costs memory before its size is known; 32 MiB of bare
	// directory entries would cost hundreds.
	entries, err := count(r, size, []byte("PK\x01\x02"), l.Parts+1)
	if err != nil {
		return nil, err
	}
	if entries > l.Parts {
		return nil, errBomb()
	}
	z, err := zip.NewReader(r, size)
	if err != nil {
		return nil, errDamaged()
	}
	w := &workbook{parts: map[string]*zip.File{}, limits: l, runs: map[int][]run{}}
	total := uint64(0)
	for _, f := range z.File {
		n := f.UncompressedSize64
		total += n
		if n > uint64(l.Part) || total > uint64(l.Unzipped) || n >= 1<<20 && n/uint64(l.Ratio) > f.CompressedSize64 {
			return nil, errBomb()
		}
		name := partName(f.Name)
		if _, twice := w.parts[name]; twice {
			return nil, errDamaged()
		}
		w.parts[name] = f
	}
	return w, nil
}

// partName makes the names of one part equal: they are compared without
// case, and some producers write a backslash or a leading slash.
func partName(name string) string {
	return strings.ToLower(strings.TrimPrefix(path.Clean(strings.ReplaceAll(name, `\`, "/")), "/"))
}

// mainPart finds the workbook and says what else a zip file may be.
func (w *workbook) mainPart() (string, error) {
	if w.parts["[content_types].xml"] == nil {
		if w.parts["mimetype"] != nil {
			return "", errNotWorkbook(media.Format{ZH: "开放文档（.ods）", EN: "an OpenDocument table"})
		}
		return "", errNotWorkbook(media.Format{ZH: "压缩文件", EN: "an archive"})
	}
	rels, err := w.relations("")
	if err != nil {
		return "", err
	}
	main := rels.byType["officeDocument"]
	switch {
	case main == "" || w.parts[main] == nil:
		return "", errDamaged()
	case strings.HasPrefix(main, "word/"):
		return "", errNotWorkbook(media.Format{ZH: "Word 文档", EN: "a Word document"})
	case strings.HasPrefix(main, "ppt/"):
		return "", errNotWorkbook(media.Format{ZH: "演示文稿", EN: "a presentation"})
	case strings.HasSuffix(main, ".bin") || w.parts["xl/vbaproject.bin"] != nil:
		return "", errMacro()
	}
	return main, nil
}

// relations of a part by id and by the last word of their type.
type relations struct{ byID, byType, outside map[string]string }

func (w *workbook) relations(of string) (relations, error) {
	rels := relations{map[string]string{}, map[string]string{}, map[string]string{}}
	dir, name := path.Split(of)
	part := w.parts[dir+"_rels/"+name+".rels"]
	if part == nil {
		return rels, errDamaged()
	}
	return rels, w.walk(part, func(x *xmlReader, e element) error {
		if e.name != "Relationship" {
			return nil
		}
		if e.attr("TargetMode") == "External" {
			rels.outside[e.attr("Id")] = e.attr("Target")
			return nil
		}
		target := e.attr("Target")
		if !strings.HasPrefix(target, "/") {
			target = path.Join("/", dir, target)
		}
		target = partName(target)
		rels.byID[e.attr("Id")] = target
		kind := e.attr("Type")
		rels.byType[kind[strings.LastIndexByte(kind, '/')+1:]] = target
		return nil
	})
}

type sheetEntry struct {
	name, rel string
	hidden    bool
}

func (w *workbook) readWorkbook(main string) ([]sheetEntry, error) {
	var sheets []sheetEntry
	err := w.walk(w.parts[main], func(x *xmlReader, e element) error {
		switch e.name {
		case "workbookPr":
			w.formats.From1904 = isTrue(e.attr("date1904"))
		case "sheet":
			sheets = append(sheets, sheetEntry{e.attr("name"), e.attr("id"), e.attr("state") != "" && e.attr("state") != "visible"})
		}
		return nil
	})
	return sheets, err
}

func isTrue(s string) bool { return s == "1" || s == "true" }

func pickSheet(sheets []sheetEntry, name string) (sheetEntry, error) {
	i := slices.IndexFunc(sheets, func(s sheetEntry) bool {
		return name == "" && !s.hidden || name != "" && s.name == name
	})
	switch {
	case i >= 0:
		return sheets[i], nil
	case name != "":
		return sheetEntry{}, errSheet(name)
	}
	return sheetEntry{}, errEmpty()
}

// readShared reads what cells refer to: shared strings and number formats.
func (w *workbook) readShared(rels relations) error {
	if part := w.parts[rels.byType["sharedStrings"]]; part != nil {
		if err := w.readStrings(part); err != nil {
			return err
		}
	}
	if part := w.parts[rels.byType["styles"]]; part != nil {
		return w.readStyles(part)
	}
	return nil
}

func (w *workbook) readStrings(part *zip.File) error {
	most := w.limits.Rows * w.limits.Columns
	return w.walk(part, func(x *xmlReader, e element) error {
		if e.name != "si" {
			return nil
		}
		if len(w.strings) >= most {
			return errBomb()
		}
		// A little over the limit is kept, so that the cell is known
		// to be too long wherever it is used.
		runs, err := x.richText(w.limits.Chars + 2)
		plain := ""
		if slices.ContainsFunc(runs, func(r run) bool { return r.ownFont }) || len(runs) > 1 {
			w.runs[len(w.strings)] = runs
		} else if len(runs) == 1 {
			plain = runs[0].text
		}
		w.strings = append(w.strings, plain)
		return err
	})
}

// readStyles keeps the number format of every style, and whether its font is struck through.
func (w *workbook) readStyles(part *zip.File) error {
	var struck []bool // by font
	inside := ""
	return w.walk(part, func(_ *xmlReader, e element) error {
		switch {
		case slices.Contains([]string{"numFmts", "fonts", "fills", "cellStyleXfs", "cellXfs", "cellStyles", "dxfs"}, e.name):
			inside = e.name
		case e.name == "numFmt" && inside != "dxfs":
			w.formats.Define(number(e.attr("numFmtId")), e.attr("formatCode"))
		case e.name == "font" && inside == "fonts":
			struck = append(struck, false)
		case e.name == "strike" && inside == "fonts" && len(struck) > 0:
			struck[len(struck)-1] = e.isOn()
		case e.name == "xf" && inside == "cellXfs":
			font := number(e.attr("fontId"))
			w.styles = append(w.styles, style{number(e.attr("numFmtId")), font >= 0 && font < len(struck) && struck[font]})
		}
		return nil
	})
}

func (w *workbook) style(cell element) style {
	if n, err := strconv.Atoi(cell.attr("s")); err == nil && n >= 0 && n < len(w.styles) {
		return w.styles[n]
	}
	return style{}
}

// walk calls f at every start of an element; f may read on from x.
func (w *workbook) walk(part *zip.File, f func(x *xmlReader, e element) error) error {
	x, err := w.openPart(part)
	if err != nil {
		return err
	}
	for {
		e, err := x.next()
		if errors.Is(err, io.EOF) {
			return x.close()
		}
		switch {
		case err != nil || e.kind != startElement:
		case e.name == "extLst": // names of other formats, which mean other things
			err = x.inside(func(element) error { return nil })
		default:
			err = f(x, e)
		}
		if err != nil {
			return errors.Join(err, x.close())
		}
	}
}
