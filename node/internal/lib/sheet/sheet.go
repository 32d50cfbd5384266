// Package sheet reads and writes the tables that people bring and take:
// CSV and XLSX files of any origin, checked against limits before they can
// hurt, with the position of everything that is wrong. It knows files,
// cells and their types; what a row means is the caller's.
package sheet

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Limits bound what a file may cost. The zero value of a field means its
// default.
type Limits struct {
	Bytes    int64 // of the file; 32 MiB
	Rows     int   // records, the header not counted; 20,000
	Columns  int   // 200
	Chars    int   // of a cell, counted as Excel does (UTF-16 units); 32,767
	Unzipped int64 // of all parts of an XLSX together; 256 MiB
	Part     int64 // of one part; 128 MiB
	Ratio    int64 // unzipped to zipped of a part of 1 MiB or more; 200
	Parts    int   // 2,000
}

// maxCellChars is the most that Excel keeps in a cell.
const maxCellChars = 32767

func (l Limits) withDefaults() Limits {
	fill(&l.Bytes, 32<<20)
	fill(&l.Rows, 20000)
	fill(&l.Columns, 200)
	fill(&l.Chars, maxCellChars)
	fill(&l.Unzipped, 256<<20)
	fill(&l.Part, 128<<20)
	fill(&l.Ratio, 200)
	fill(&l.Parts, 2000)
	return l
}

func fill[T int | int64](v *T, def T) {
	if *v == 0 {
		*v = def
	}
}

// Options say what is known of a file besides its content.
type Options struct {
	Name      string // file name; its extension must fit the content
	MediaType string // as the browser gave it, "" when unknown
	Sheet     string // of a workbook; "" is the first visible one
	Like      string // names a sheet too, and takes those with the same header along
	Header    int    // row number of the header, 0 to find it
	Limits    Limits
	// SkipHidden leaves out the rows that a workbook hides or filters away.
	SkipHidden bool
	// Only, unless nil, picks the rows below the header that the table has at all.
	Only func(sheet string, row int) bool
}

// Format of a file.
type Format string

const (
	CSV  Format = "csv"
	XLSX Format = "xlsx"
)

// Kind is how a cell was stored.
type Kind uint8

const (
	Text   Kind = iota
	Number      // decimal digits without exponent
	Date        // 2006-01-02
	Moment      // 2006-01-02 15:04:05, local time
	Clock       // 15:04:05, a time without a day
	Bool        // TRUE or FALSE
)

// Cell is one value as a person sees it in the table.
type Cell struct {
	Text   string
	Shown  string // as its number format displays it, where that differs: 枫调字012号
	Struck string // what is struck through, and is no part of Text
	Link   string // file that a click on it opens
	Kind   Kind
	Style  Style      // of a number on its way into a workbook
	Merged bool       // repeated from the top of a merged range
	Err    *CellError // the value cannot be trusted
	// Corrected: a person typed it in place of the file's value, so no unit of the heading applies.
	Corrected bool

	figure, unit  string // the number as its format scales it, unrounded, and the unit that it shows: 2.85 and 万
	noYear, noDay bool   // that the format of a date hides; Excel makes such dates of numbers like 3-2
	ditto         bool   // it says "as above"
}

// Display returns what the spreadsheet displays in the cell, without what is struck through.
func (c Cell) Display() string {
	if c.ditto {
		return dittos[0]
	}
	return cmp.Or(c.Shown, c.Text)
}

// Style is how a workbook shows a number. The text of the cell is its exact
// value: 0.969 for 96.9%.
type Style uint8

const (
	Digits  Style = iota // as they stand, where Excel keeps them all
	Whole                // 1234
	Amount               // 1,234.50
	Percent              // 96.9%
	More                 // +12, a change
	Growth               // +12.5%, a change
)

// Row is one row with content. Cells has one cell per column of the table.
type Row struct {
	Number int // as Excel and WPS show it, from 1
	Cells  []Cell
	Sheet  string // of a table that was read from several
	Hidden bool   // in the workbook, as a filter leaves it
	Aside  Aside  // why it is no record
	// Doubt says that the row does not fit the header, and how it was read.
	Doubt *CellError

	fields int // of a CSV file, with the empty ones at its end
}

// Table is a checked file whose rows can be read, repeatedly.
type Table struct {
	Format   Format
	Encoding string   // of a CSV: UTF-8, UTF-16 or GB18030
	Sheet    string   // of a workbook
	Sheets   []string // all visible ones
	Header   []string // one per column, "" where there is none
	RowCount int      // records below the header
	Hidden   int      // of these, in the workbook
	Pictures int      // in cells, as WPS puts them; AllPictures has them
	Above    []string // what stands over the header: title, unit, period
	Unread   []string // sheets that hold something else
	Unseen   []string // hidden sheets

	headerEnd  int      // last row of the header block
	headerSums []uint64 // of its rows, to know them again
	skipHidden bool
	only       func(sheet string, row int) bool
	date1904   bool
	merges     []merge
	banners    map[int]bool // rows with a cell that is merged over more than half the columns
	src        source
	file       string                     // its name
	list       bool                       // of known fields, whose rows are records or nothing
	several    bool                       // sheets make up the table
	also       []*Table                   // the others of them
	asides     func() ([]AsideRow, error) // of the table that this one was made from
}

// source gives all rows that have content, in order. It stops without
// error when yield returns false.
type source interface {
	rows(yield func(Row) bool) error
}

// Read checks a whole file against its limits and finds its header. r must
// stay readable as long as rows are read. A file that cannot be taken as it
// is gives a *FileError; other errors are those of r.
func Read(r io.ReaderAt, size int64, o Options) (*Table, error) { return ReadFor(nil, r, size, o) }

// ReadFor reads a table that should hold the fields: their names tell the
// header from the lines above it, and in a workbook the sheets that hold the
// list from instructions and covers. Sheets with the same header are read as
// one table.
func ReadFor(fields []Field, r io.ReaderAt, size int64, o Options) (*Table, error) {
	o.Limits = o.Limits.withDefaults()
	switch {
	case size > o.Limits.Bytes:
		return nil, tooLarge(o.Limits.Bytes)
	case size == 0:
		return nil, errEmpty()
	}
	t, err := open(r, size, o)
	if err != nil {
		return nil, err
	}
	t.file = o.Name
	known := headingsOf(fields)
	isVisible := o.Like == "" || slices.Contains(t.Sheets, o.Like)
	if book, ok := t.src.(*sheetSource); ok && o.Sheet == "" && isVisible && len(fields) > 0 && len(t.Sheets) > 1 {
		return book.book.search(o, known)
	}
	return t, t.survey(o, known)
}

// Receive copies an upload of unknown length and stops with a *FileError as
// soon as it is longer than the limit, whatever its sender announced.
func (l Limits) Receive(dst io.Writer, src io.Reader) (int64, error) {
	l = l.withDefaults()
	n, err := io.Copy(dst, io.LimitReader(src, l.Bytes+1))
	if err == nil && n > l.Bytes {
		err = tooLarge(l.Bytes)
	}
	return n, err
}

// fit gives a row exactly the table's columns.
func (t *Table) fit(cells []Cell) []Cell {
	for len(cells) < len(t.Header) {
		cells = append(cells, Cell{})
	}
	return cells[:len(t.Header)]
}

// year is the one that title, sheet and file name, or 0. The day on which the table was made does not count.
func (t *Table) year() int {
	return yearOf(madeOn.ReplaceAllString(fold(strings.Join(append(slices.Clone(t.Above), t.Sheet, t.file), "\n")), ""))
}

// made returns the day on which the table says that it was made, or zero.
func (t *Table) made() time.Time {
	m := madeOn.FindStringSubmatch(fold(strings.Join(t.Above, "\n")))
	if m == nil {
		return time.Time{}
	}
	day, why := parseMoment(m[3], 0)
	if why == dateNoDay { // The last day of that month.
		day, why = parseMoment(strings.TrimSuffix(m[3], "月")+"月1日", 0)
		day.t = day.t.AddDate(0, 1, -1)
	}
	if why != "" {
		return time.Time{}
	}
	return day.t
}

func (t *Table) madeIn() int {
	if made := t.made(); !made.IsZero() {
		return made.Year()
	}
	return 0
}

// Lines are what stands over the header, with the year that only the names of
// sheet and file tell, and the coordinate system: what another file needs to mean the same.
func (t *Table) Lines() []string {
	lines := t.Above
	if year := t.year(); year != 0 && yearOf(t.Above...) == 0 {
		lines = append([]string{itoa(year) + "年"}, lines...)
	}
	if system := t.datum(); system == datumGCJ || system == datumBaidu {
		lines = append(slices.Clone(lines), "坐标系："+string(system))
	}
	return lines
}

// blank says that no cell of a row shows anything.
func blank(cells []Cell) bool {
	return !slices.ContainsFunc(cells, func(c Cell) bool { return c.Err != nil || !isBlank(c.Text) || c.Struck != "" })
}

func isBlank(s string) bool { return trim(s) == "" }

// trim removes what cannot be seen at both ends of a cell.
func trim(s string) string {
	return strings.TrimFunc(s, func(r rune) bool {
		return unicode.IsSpace(r) || r == '\u200b' || r == '\ufeff'
	})
}

// survey walks the file once: every limit is checked and the header found
// before a caller sees a row.
func (t *Table) survey(o Options, known headings) error {
	var head []Row
	var all []shape
	width, most := 0, 2*o.Limits.Rows+headerWindow // some are no records
	err := t.src.rows(func(r Row) bool {
		if len(head) < headerWindow+headerDepth || r.Number >= o.Header && r.Number < o.Header+headerDepth {
			head = append(head, r)
		}
		width = max(width, len(r.Cells))
		all = append(all, shapeOf(r))
		return len(all) <= most
	})
	switch {
	case err != nil:
		return err
	case len(all) > most:
		return tooManyRows(o.Limits.Rows)
	case len(all) == 0:
		return errEmpty()
	}
	if s, ok := t.src.(*sheetSource); ok {
		t.merges, t.Pictures = s.ranges, s.count()
	}
	if err := t.findHeader(head, o.Header, width, known); err != nil {
		return err
	}
	t.banners = map[int]bool{}
	for _, m := range t.merges {
		t.banners[m.top] = t.banners[m.top] || m.top == m.bottom && 2*(m.right-m.left) > max(width, 3)
	}
	t.skipHidden, t.only, t.list = o.SkipHidden, o.Only, len(known) > 0
	if all, err = t.mendLines(all); err != nil {
		return err
	}
	t.count(all)
	if t.RowCount > o.Limits.Rows {
		return tooManyRows(o.Limits.Rows)
	}
	return nil
}

// count says how many records there are.
func (t *Table) count(all []shape) {
	for _, s := range all {
		if !t.has(s) {
			continue
		}
		if s.hidden {
			t.Hidden++
		}
		if t.aside(s) == "" {
			t.RowCount++
		}
	}
}

// FileError says why a whole file cannot be taken, and what to do.
type FileError struct {
	Code    string
	Row     int // where it is known
	Message domain.Text
}

func (e *FileError) Error() string { return "sheet: " + e.Message.EN }

// CellError is one wrong cell. Its text for logs holds no value: values are
// personal data.
type CellError struct {
	Sheet   string      `json:"sheet,omitempty"` // of a table that was read from several
	Row     int         `json:"row"`
	Column  int         `json:"column"` // from 1; 0 is the row as a whole
	Header  string      `json:"header"`
	Value   string      `json:"value"`
	Code    string      `json:"code"`
	Message domain.Text `json:"message"`
}

func (e *CellError) Error() string { return "sheet: cell " + e.Cell() + ": " + e.Code }

// Cell names the place as Excel does, such as C12.
func (e *CellError) Cell() string { return columnName(e.Column) + itoa(e.Row) }

// columnName turns 1 into A and 28 into AB.
func columnName(n int) string {
	var name []byte
	for ; n > 0; n = (n - 1) / 26 {
		name = append(name, byte('A'+(n-1)%26))
	}
	slices.Reverse(name)
	return string(name)
}
