package sheet

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
)

// csvSource reads a decoded CSV file.
type csvSource struct {
	text    string // with \n as its only line end
	comma   rune
	damaged bool // U+FFFD in the text stands for bytes that could not be decoded
	limits  Limits
}

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func openCSV(data []byte, o Options) (*Table, error) {
	text, encoding, err := charset.Decode(data)
	if errors.Is(err, charset.ErrBinary) {
		return nil, errBinary()
	}
	var damaged *charset.DamagedError
	if err != nil && !errors.As(err, &damaged) {
		return nil, err
	}
	text = lineEnds.Replace(text)
	comma := findComma(text)
	s := &csvSource{text: trimPadding(text, comma), comma: comma, damaged: damaged != nil, limits: o.Limits}
	return &Table{Format: CSV, Encoding: string(encoding), src: s}, nil
}

// commaLines is how many lines decide the separator: a title without any
// may stand first.
const commaLines = 10

// findComma takes the separator that stands most often in the first lines,
// outside quotes. A tab before a comma or the end of a line is none: many
// systems put one behind each value, so that Excel leaves it alone.
func findComma(text string) rune {
	lines, line := []map[rune]int{}, map[rune]int{}
	quoted, last := false, rune(0)
	for _, c := range text {
		if last == '\t' && (c == ',' || c == '\n') {
			line['\t']--
		}
		last = c
		switch {
		case c == '"':
			quoted = !quoted
		case quoted:
			last = 0
		case c == '\n':
			lines, line = append(lines, line), map[rune]int{}
		default:
			line[c]++
		}
		if len(lines) == commaLines {
			break
		}
	}
	return separator(append(lines, line))
}

// separator prefers what programs write to what people type, which also
// stands within texts and so must part every line.
func separator(lines []map[rune]int) rune {
	lines = slices.DeleteFunc(lines, func(l map[rune]int) bool { return len(l) == 0 })
	for typed, group := range [][]rune{{',', '\t', ';'}, {'，', '|', '；'}} {
		best, most := ',', 0
		for _, c := range group {
			n := 0
			for _, line := range lines {
				n += line[c]
			}
			if n > most && (typed == 0 || !slices.ContainsFunc(lines, func(l map[rune]int) bool { return l[c] == 0 })) {
				best, most = c, n
			}
		}
		if most > 0 {
			return best
		}
	}
	return ','
}

// trimPadding removes the blanks that some systems put behind a closing quote, and that encoding/csv would take for more of the cell.
func trimPadding(text string, comma rune) string {
	separator, blanks := regexp.QuoteMeta(string(comma)), `[ \t]+`
	if comma == '\t' {
		blanks = ` +`
	}
	if !regexp.MustCompile(`(?m)"` + blanks + `(?:` + separator + `|$)`).MatchString(text) {
		return text // The replacement is slow.
	}
	quotedField := `(?m)((?:^|` + separator + `)"(?:[^"]|"")*")`
	return regexp.MustCompile(quotedField+`(?:`+blanks+`)?`).ReplaceAllString(text, "$1")
}

// mostOpenQuotes bounds the lines with stray quotes. The reader runs on from each to the end of the file.
const mostOpenQuotes = 100

// rows numbers the rows as Excel does: an empty line is a row, and a line break inside a cell begins none.
func (s *csvSource) rows(yield func(Row) bool) error {
	text, openQuotes, above := s.text, 0, 0
	reader, input := s.reader(text)
	for row := 1; ; row++ {
		input.seen = 0
		start := int(reader.InputOffset())
		fields, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		lines := text[start:reader.InputOffset()]
		record := strings.TrimLeft(lines, "\n")
		r := Row{Number: row + len(lines) - len(record)}
		row = r.Number
		switch {
		case s.damaged && strings.ContainsRune(record, utf8.RuneError):
			return errEncoding(row)
		case errors.Is(err, errSeparatorLimit) && len(fields) > s.limits.Columns:
			return tooManyColumns(row, s.limits.Columns)
		case errors.Is(err, errSeparatorLimit), !quotesMatch(record, fields, s.comma):
			if openQuotes++; openQuotes > mostOpenQuotes {
				return errOpenQuote(row)
			}
			record, text, _ = strings.Cut(strings.TrimLeft(text[start:], "\n"), "\n")
			reader, input = s.reader(text)
			if fields = s.splitUnquoted(record); strings.Count(record, `"`)%2 == 1 {
				r.Doubt = wrong(OpenQuote, "这一行的双引号没有配对，请核对各列", "A double quote of this row is not closed. Check its columns.")
			}
		case err != nil:
			return err
		case len(fields) < above && !strings.HasSuffix(record, "\n"):
			r.Doubt = wrong(CutOff, "文件可能在这一行断了，请核对", "The file may break off in this row. Check it.")
		}
		above = len(fields)
		if r.Cells, err = s.cells(row, fields); err != nil {
			return err
		}
		if r.fields = len(fields); !blank(r.Cells) && !yield(r) {
			return nil
		}
	}
}

func (s *csvSource) reader(text string) (*csv.Reader, *separatorLimit) {
	input := &separatorLimit{r: strings.NewReader(text), comma: []byte(string(s.comma))}
	reader := csv.NewReader(input)
	reader.Comma, reader.FieldsPerRecord, reader.ReuseRecord = s.comma, -1, true
	reader.LazyQuotes = true // People type quotes in cells that are not quoted.
	return reader, input
}

// splitUnquoted splits a line of a program that does not double its quotes: "好再来"饭店.
func (s *csvSource) splitUnquoted(line string) []string {
	fields := strings.SplitN(line, string(s.comma), s.limits.Columns+1)
	for i, field := range fields {
		if len(field) > 1 && field[0] == '"' && field[len(field)-1] == '"' {
			fields[i] = field[1 : len(field)-1]
		}
	}
	return fields
}

// quotesMatch reports whether each quoted field of a record was closed properly.
// With LazyQuotes, one that was not would silently take in the cells and rows after it.
func quotesMatch(record string, fields []string, comma rune) bool {
	for _, field := range fields {
		if strings.HasPrefix(record, `"`) {
			field = `"` + strings.ReplaceAll(field, `"`, `""`) + `"`
		}
		rest, ok := strings.CutPrefix(record, field)
		if !ok {
			return false
		}
		record = strings.TrimPrefix(rest, string(comma))
	}
	return true
}

func (s *csvSource) cells(row int, fields []string) ([]Cell, error) {
	var cells []Cell
	for i, field := range fields {
		if i < s.limits.Columns {
			text := cellText{limit: s.limits.Chars}
			text.addString(field)
			cells = append(cells, text.cell(row, i+1))
		} else if !isBlank(field) {
			return nil, tooManyColumns(row, s.limits.Columns)
		}
	}
	return cutTail(cells), nil
}

// separatorLimit ends a record after maxSeparators. encoding/csv has no limit, and needs 40 bytes for each field.
type separatorLimit struct {
	r     io.Reader
	comma []byte
	seen  int
}

const maxSeparators = 1 << 18

var errSeparatorLimit = errors.New("sheet: too many separators in a record")

func (l *separatorLimit) Read(p []byte) (int, error) {
	if l.seen > maxSeparators {
		return 0, errSeparatorLimit
	}
	n, err := l.r.Read(p)
	l.seen += bytes.Count(p[:n], l.comma)
	return n, err
}

// cutTail drops empty cells at the end, so that a row is as wide as its
// content.
func cutTail(cells []Cell) []Cell {
	for len(cells) > 0 && cells[len(cells)-1] == (Cell{}) {
		cells = cells[:len(cells)-1]
	}
	return slices.Clip(cells)
}

// cellText collects a cell up to the limit and remembers that there was more.
type cellText struct {
	b     strings.Builder
	units int
	limit int
}

func (t *cellText) add(c rune) {
	t.units++
	if c > 0xffff {
		t.units++
	}
	if t.units <= t.limit {
		t.b.WriteRune(c)
	}
}

func (t *cellText) addString(s string) {
	for _, c := range s {
		t.add(c)
	}
}

func (t *cellText) cell(row, column int) Cell {
	c := Cell{Text: unprotect(t.b.String())}
	if t.units > t.limit {
		c.Err = cellTooLong(row, column, t.limit, c.Text)
	}
	return c
}
