package sheet

import (
	"cmp"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Record is a row turned into typed values by field. Empty cells have none.
// It counts only when Errors is empty.
type Record struct {
	Sheet  string // of a table that was read from several
	Row    int
	Values map[string]any
	Errors []*CellError
	Doubts []*CellError // of values that are taken, and that somebody should look at
	Words  []Reading    // that stood for codes
	// Continues: all but people is merged with the row above, whose record
	// these people belong to. Values has them alone.
	Continues bool
}

// Reading is a word that was taken for a code of a field.
type Reading struct{ Field, Text, Code string }

// FindOrg gives the organisations that a text may mean: none, one, or
// several when a name is not unique.
type FindOrg func(text string) []string

// Converter turns rows into records.
type Converter struct {
	// Answers are what the person who brings the table said of words that
	// no field knows: the value by field and word.
	Answers map[string]map[string]string
	// Year completes dates without one; that of the title unless set.
	Year int
	// StoredUnit returns the unit of the entry that a row changes, by the key of its field. It may be nil.
	StoredUnit func(values map[string]any, key string) string

	table   *Table
	columns []*Field          // by column, nil when left out
	helpers map[string]*Field // fields by the helper that completes them
	names   map[string]map[string][]string
	words   map[string]map[string]Word
	orgs    FindOrg
	found   map[string][]string // what orgs has given
	latest  string              // day; one past today, since clocks differ
	rowYear int                 // for dates without one, of the row at hand
	doubt   *CellError          // of the cell at hand

	mapping    Mapping
	points     []*Field
	truths     map[string]map[bool]bool // by field, see truthsOf
	tableDatum func() datum
	notes      []domain.Text

	sheet     string    // of the row at hand
	sheetYear int       // that it names, if it is not the first
	lineUnit  string    // that it names above its header
	made      time.Time // when it says that it was made
}

// NewConverter checks the mapping. orgs may be nil when no field needs it.
func NewConverter(t *Table, fields []Field, m Mapping, orgs FindOrg, now time.Time) (*Converter, error) {
	if err := m.Check(t.Header, fields); err != nil {
		return nil, err
	}
	c := &Converter{
		table:   t,
		columns: make([]*Field, len(m)),
		helpers: map[string]*Field{},
		names:   map[string]map[string][]string{},
		words:   map[string]map[string]Word{},
		orgs:    orgs,
		found:   map[string][]string{},
		latest:  now.In(local).AddDate(0, 0, 1).Format(dayForm),
		Year:    t.year(),

		mapping: slices.Clone(m), truths: map[string]map[bool]bool{}, tableDatum: sync.OnceValue(t.datum),
	}
	for i := range fields {
		f := &fields[i]
		if h := slices.IndexFunc(fields, func(h Field) bool { return h.Helper && h.Key == f.Day }); h >= 0 && slices.Contains(m, f.Day) {
			c.helpers[f.Day] = f
		}
		for column, key := range m {
			if key == f.Key {
				own := *f
				own.header = t.Header[column]
				c.columns[column] = &own
			}
		}
		if f.Type == TypePoint {
			c.points = append(c.points, f)
		}
		if f.Type == TypeCode || f.Type == TypeCodes {
			c.names[f.Key], c.words[f.Key] = codeNames(f.Codes), map[string]Word{}
			for _, w := range f.Words {
				c.words[f.Key][plainCode(w.Text)] = w
			}
		}
	}
	c.enter(t)
	return c, nil
}

// enter takes the year and the units from the sheet whose rows follow. What it does not name is as on the first sheet.
func (c *Converter) enter(part *Table) {
	lines := slices.Concat(part.Above, c.table.Above)
	c.sheet, c.sheetYear, c.lineUnit = part.sheetName(), 0, unitAbove(lines)
	if part != c.table {
		c.sheetYear = (&Table{Above: part.Above, Sheet: part.Sheet}).year()
	}
	c.made = part.made()
	for _, f := range c.columns {
		if f == nil {
			continue
		}
		named := false
		if f.scale, named = headingScale(f.header); !named && f.Type == TypeMoney {
			f.scale = amountScale(lines)
		}
	}
}

// Notes say which values of the rows so far were converted, each kind of conversion once.
func (c *Converter) Notes() []domain.Text { return c.notes }

func (c *Converter) note(text domain.Text) {
	if !slices.Contains(c.notes, text) {
		c.notes = append(c.notes, text)
	}
}

// Records converts all rows. The error, if any, comes last.
func (c *Converter) Records() iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for row, err := range c.table.Rows() {
			if err != nil {
				yield(Record{}, err)
				return
			}
			if !yield(c.Convert(row), nil) {
				return
			}
		}
	}
}

// Convert turns one row into a record.
func (c *Converter) Convert(r Row) Record {
	out := Record{Sheet: r.Sheet, Row: r.Number, Values: map[string]any{}, Continues: c.continues(r)}
	if r.Sheet != c.sheet {
		parts := c.table.parts()
		c.enter(parts[max(0, slices.IndexFunc(parts, func(part *Table) bool { return part.Sheet == r.Sheet }))])
	}
	c.rowYear = cmp.Or(c.sheetYear, c.Year, numberYear(r))
	times := map[int]time.Duration{}
	for i, f := range c.columns {
		if f == nil || out.Continues && (f.Owner == nil || r.Cells[i].Merged) {
			continue
		}
		if past, ok := f.bareTime(r.Cells[i].Text); ok {
			times[i] = past
			continue
		}
		if c.doubt = r.Cells[i].StruckDoubt(); r.Cells[i].Corrected {
			bare := *f
			bare.scale, bare.header, f = 0, "", &bare
		}
		v, err := c.cell(f, r.Cells[i])
		if err != nil {
			c.fail(&out, r, i, err)
			continue
		}
		if c.doubt != nil {
			out.Doubts = append(out.Doubts, c.place(c.doubt, r, i))
		}
		if v != nil {
			c.readWord(&out, f, r.Cells[i].Text)
		}
		if v != nil && v != "" { // A word may stand for nothing but the values of other fields.
			out.Values[f.Key] = v
		}
	}
	c.complete(&out, r, times)
	c.measure(&out, r)
	if !out.Continues {
		c.locate(&out, r)
	}
	return out
}

// continues reports a row that only names more people.
func (c *Converter) continues(r Row) bool {
	merged, people := 0, 0
	for i, f := range c.columns {
		switch {
		case f == nil || r.Cells[i].Text == "":
		case r.Cells[i].Merged:
			if f.Owner == nil {
				merged++
			}
		case f.Owner == nil:
			return false
		default:
			people++
		}
	}
	return merged > 0 && people > 0
}

// fail adds an error with its place.
func (c *Converter) fail(out *Record, r Row, column int, err *CellError) {
	out.Errors = append(out.Errors, c.place(err, r, column))
}

func (c *Converter) place(err *CellError, r Row, column int) *CellError {
	err.Sheet, err.Row, err.Column, err.Header = r.Sheet, r.Number, column+1, c.table.Header[column]
	if err.Value == "" {
		err.Value = shorten(r.Cells[column].Text)
	}
	return err
}

// StruckDoubt says that struck text is left out, or is nil for a cell without any.
func (c Cell) StruckDoubt() *CellError {
	if c.Struck == "" {
		return nil
	}
	return wrong("struck", "带删除线的内容不导入", "What is struck through is left out.")
}

// bareTime reads a time of day without its day.
func (f *Field) bareTime(s string) (time.Duration, bool) {
	if f.Day == "" {
		return 0, false
	}
	if packedClock.MatchString(trim(s)) { // 240305 may be a day
		return 0, false
	}
	return ReadClock(s)
}

// complete joins days and times that stand in columns of their own. A shift
// that ends before it begins ends on the next day.
func (c *Converter) complete(out *Record, r Row, times map[int]time.Duration) {
	for i, f := range c.columns {
		if f == nil || f.Day == "" {
			continue
		}
		day, known := dayOf(out.Values[f.Day])
		past, bare := times[i]
		switch {
		case bare && !known:
			c.fail(out, r, i, wrong("no_date", f.Title.ZH+"只有时间，没有日期，请在表中加上日期", f.Title.EN+" has a time without a date. Add the date."))
		case bare:
			at := day.Add(past).UnixMilli()
			if start, ok := out.Values[f.After].(int64); ok && at <= start {
				at += 24 * time.Hour.Milliseconds()
			}
			out.Values[f.Key] = at
		}
	}
	for key, f := range c.helpers {
		if out.Values[f.Key] == nil && out.Values[key] != nil {
			out.Values[f.Key] = out.Values[key]
		}
		delete(out.Values, key)
	}
}

// dayOf is the midnight at which the day of a value begins.
func dayOf(v any) (time.Time, bool) {
	switch v := v.(type) {
	case string:
		t, err := time.ParseInLocation(dayForm, v, local)
		return t, err == nil
	case int64:
		y, m, d := time.UnixMilli(v).In(local).Date()
		return time.Date(y, m, d, 0, 0, 0, 0, local), true
	}
	return time.Time{}, false
}

// word finds what a text stands for where it is no name of one code.
func (c *Converter) word(f *Field, s string) (Word, bool) {
	if len(c.words[f.Key]) == 0 {
		return Word{}, false
	}
	s = cmp.Or(c.Answers[f.Key][trim(fold(s))], s)
	w, ok := c.words[f.Key][plainCode(s)]
	return w, ok && len(c.names[f.Key][plainCode(s)]) != 1
}

// readWord notes a word, and takes what else it says.
func (c *Converter) readWord(out *Record, f *Field, s string) {
	w, ok := c.word(f, s)
	if !ok {
		return
	}
	out.Words = append(out.Words, Reading{Field: f.Key, Text: trim(s), Code: w.Code})
	for key, v := range w.Also {
		if out.Values[key] == nil {
			out.Values[key] = v
		}
	}
}

// wrong is an error whose place is filled in by Convert.
func wrong(code, zh, en string) *CellError { return cellError(0, 0, "", code, zh, en) }

// cell gives nil for an empty one.
func (c *Converter) cell(f *Field, cell Cell) (any, *CellError) {
	if cell.Err != nil {
		err := *cell.Err
		return nil, &err
	}
	s := Unwrapped(trim(cell.Text))
	switch {
	case cell.Merged && f.Type == TypeMoney:
		c.doubt = wrong("merged_amount", "这个金额是几行合并的，只记在第一行", "The amount is merged over several rows, and counts in the first alone.")
		return nil, nil
	case cell.figure != "" && f.isFigure():
		if s = f.figureOf(cell); cell.unit == "" {
			c.doubt = wrong("scaled", "单元格格式显示的数与实际存的数不同，请核对", "The cell's format displays another number than it holds. Check it.")
		}
	case cell.Kind == Number && (f.UnitIn != "" || f.Helper || f.Fold): // The display would round a measured value.
	case cell.Shown != "" && f.isText():
		s = cell.Shown
	}
	if f.Linked && cell.Link != "" {
		s = cell.Link
	}
	if f.Type != TypeText || f.Fold {
		s = trim(fold(s))
	}
	switch {
	case s == "" || f.Type != TypeText && isDash(s) || f.means(s, none):
		if f.Required {
			return nil, wrong("required", f.Title.ZH+"是必填项，请填写", f.Title.EN+" is required.")
		}
		return nil, nil
	}
	if err := c.table.spoilt(f, cell, s); err != nil {
		return nil, err
	}
	v, err := c.value(f, s, cell)
	if err != nil && !f.isText() {
		if bare := f.unlabelled(s); bare != s {
			return c.value(f, bare, cell)
		}
	}
	return v, err
}

// figureOf returns the number of a cell whose format scales it. The displayed figure counts if the format or the heading names a unit.
func (f *Field) figureOf(c Cell) string {
	if c.unit != "" || f != nil && f.scale > 0 {
		return c.figure + c.unit
	}
	return c.Text
}

// isFigure: such a field holds a number that a unit may change.
func (f *Field) isFigure() bool { return f.Type == TypeMoney || f.Type == TypeInt || f.UnitIn != "" }

// isText: such a field holds what the cell shows, whatever Excel made of it.
func (f *Field) isText() bool { return f.Type == TypeText || f.Type == TypeWords }

// none is how people write that they have nothing to write.
var none = []string{"无", "没有", "暂无", "不详", "不明", "不清楚", "未知", "未提供", "n/a", "null"}

// means reports one of these words where it cannot be the value itself.
func (f *Field) means(s string, words []string) bool {
	switch f.Type {
	case TypeText, TypeWords, TypeBool, TypeCode, TypeCodes:
		return false
	}
	return slices.Contains(words, strings.ToLower(s))
}

// isDash knows how people write "nothing here".
func isDash(s string) bool { return strings.Trim(s, "-—–/") == "" }

func (c *Converter) value(f *Field, s string, cell Cell) (any, *CellError) {
	switch f.Type {
	case TypeText:
		return f.text(s)
	case TypeDate, TypeDateTime:
		return c.date(f, s, cell)
	case TypeInt:
		return f.integer(c.inOwnTime(f, s))
	case TypeMoney:
		fen, err := f.money(s)
		if n, _ := fen.(int64); n >= largeAmount && !cell.Corrected {
			c.doubt = wrong("large_amount", "金额在一千万元以上，请核对单位", "The amount is ten million yuan or more. Check its unit.")
		}
		return fen, err
	case TypeCode:
		return c.code(f, ticked(s))
	case TypeCodes:
		return each(ticked(s), func(one string) (any, *CellError) { return c.code(f, one) })
	case TypeOrg:
		return c.org(f, s)
	case TypeOrgs:
		return each(s, func(one string) (any, *CellError) { return c.org(f, one) })
	case TypeWords:
		word := Field{Title: f.Title, Max: domain.MaxLabel} // Max of the field counts words
		if f.People {
			s = betweenNames.ReplaceAllString(s, "$1、$2")
		}
		return each(s, word.text)
	case TypePoint:
		return f.point(s)
	case TypePhone:
		if s = WithoutShortNumbers(s); f.Owner != nil && strings.ContainsAny(s, listMarks) { // of several people in one cell
			list, err := each(s, f.phone)
			if err != nil {
				return nil, err
			}
			return strings.Join(list.([]string), listMark), nil
		}
		return f.phone(s)
	case TypeIDCard:
		return f.idCard(s)
	case TypeBool:
		return c.boolean(f, s)
	}
	return nil, wrong("unknown_type", f.Title.ZH+"的类型未知", f.Title.EN+" is of an unknown type.")
}

func (f *Field) text(s string) (any, *CellError) {
	if strings.ContainsFunc(s, func(r rune) bool { return unicode.IsControl(r) && !strings.ContainsRune("\n\t\r", r) }) {
		return nil, wrong("bad_characters", f.Title.ZH+"含有不可见的控制字符，请重新输入", f.Title.EN+" contains control characters. Type it again.")
	}
	limit := f.Max
	if limit == 0 {
		limit = maxText
	}
	if n := utf8.RuneCountInString(s); int64(n) > limit {
		return nil, wrong("too_long", fmt.Sprintf("%s有 %d 字，最多 %d 字，请缩短", f.Title.ZH, n, limit),
			fmt.Sprintf("%s has %d characters, at most %d are allowed. Shorten it.", f.Title.EN, n, limit))
	}
	return s, nil
}

// grouped is a number with thousands separators in the right places.
var grouped = regexp.MustCompile(`^[+-]?\d{1,3}(,\d{3})+(\.\d*)?$`)

func ungroup(s string) string {
	if grouped.MatchString(s) {
		return strings.ReplaceAll(s, ",", "")
	}
	return s
}

func (f *Field) integer(s string) (any, *CellError) {
	scale := f.scale // unless the cell names its own unit
	if m := countedUnit.FindStringSubmatch(s); m[0] != "" && m[2] != "元" {
		s, scale = trim(strings.TrimSuffix(s, m[2])), 0
		if digits := trim(strings.TrimSuffix(s, m[1])); figure.MatchString(digits) {
			s, scale = digits, powerOf(m[1])
		}
	}
	if n, ok := countOf(s); ok && scale == 0 {
		s = strconv.FormatInt(n, 10)
	}
	s = ungroup(s)
	if scale > 0 {
		n, ok := decimal(s, scale)
		if !ok {
			return nil, wrong("not_int", f.Title.ZH+"应为数字，单位见表头", f.Title.EN+" must be a number, in the unit of its heading.")
		}
		return f.ranged(n, strconv.FormatInt(f.Min, 10), strconv.FormatInt(f.Max, 10))
	}
	if whole, part, ok := strings.Cut(s, "."); ok && strings.Trim(part, "0") == "" {
		s = whole
	}
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil {
		return nil, wrong("not_int", f.Title.ZH+"应为整数，只写数字", f.Title.EN+" must be a whole number, in digits only.")
	}
	return f.ranged(n, strconv.FormatInt(f.Min, 10), strconv.FormatInt(f.Max, 10))
}

func (f *Field) ranged(n int64, low, high string) (any, *CellError) {
	if f.Min == 0 && f.Max == 0 || n >= f.Min && (f.Max == 0 || n <= f.Max) {
		return n, nil
	}
	if f.Max == 0 {
		return nil, wrong("out_of_range", f.Title.ZH+"不能小于 "+low, f.Title.EN+" must be at least "+low+".")
	}
	return nil, wrong("out_of_range", f.Title.ZH+"应在 "+low+" 到 "+high+" 之间", f.Title.EN+" must be from "+low+" to "+high+".")
}

const largeAmount = 10_000_000_00 // fen

var spokenYuan = strings.NewReplacer("块钱", "元", "块", "元", "圆", "元")

func (f *Field) money(s string) (any, *CellError) {
	s = spokenYuan.Replace(strings.Join(strings.Fields(s), ""))
	if fen, ok := fenOf(s); ok {
		return f.ranged(fen, yuan(f.Min), yuan(f.Max))
	}
	s = strings.TrimRight(strings.TrimLeft(s, "¥￥"), "整正")
	scale := 2 + f.scale // unless the cell names its own unit
	if rest, ok := strings.CutSuffix(s, "元"); ok {
		s, scale = rest, 2
	}
	if n, ok := countOf(s); ok && scale == 2 && !strings.ContainsAny(s, "0123456789") {
		return f.ranged(n*100, yuan(f.Min), yuan(f.Max))
	}
	if m := countedUnit.FindStringSubmatch(s); m[1] != "" && m[2] == "" {
		s, scale = strings.TrimSuffix(s, m[1]), 2+powerOf(m[1])
	}
	fen, ok := decimal(ungroup(s), scale)
	if !ok {
		return nil, wrong(
			"bad_money",
			f.Title.ZH+"应为金额，单位元，最多两位小数，如 1234.50",
			f.Title.EN+" must be an amount in yuan with at most two decimals, such as 1234.50.",
		)
	}
	return f.ranged(fen, yuan(f.Min), yuan(f.Max))
}

var decimalForm = regexp.MustCompile(`^([+-]?)(\d{1,13})(?:\.(\d*))?$`)

// decimal multiplies a decimal number by 10^scale without rounding.
func decimal(s string, scale int) (int64, bool) {
	m := decimalForm.FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	part := strings.TrimRight(m[3], "0")
	if len(part) > scale {
		return 0, false
	}
	n, err := strconv.ParseInt(m[1]+m[2]+part+strings.Repeat("0", scale-len(part)), 10, 64)
	return n, err == nil
}

func yuan(fen int64) string { return Decimal(fen, 2) }

// Decimal writes n divided by 10^places, exactly.
func Decimal(n int64, places int) string {
	sign := ""
	if n < 0 {
		sign, n = "-", -n
	}
	digits := fmt.Sprintf("%0*d", places+1, n)
	if places == 0 {
		return sign + digits
	}
	whole := len(digits) - places
	return sign + digits[:whole] + "." + digits[whole:]
}

// codeNames lists codes by everything that may stand in a cell. A retired
// code is found by itself, and by its name where no living one has it.
func codeNames(codes []domain.Code) map[string][]string {
	names := map[string][]string{}
	for _, hidden := range []bool{false, true} {
		found := map[string][]string{}
		for _, c := range codes {
			if c.Hidden == hidden {
				for _, name := range []string{c.ZH, c.EN} {
					if n := plainCode(name); n != "" && (len(found[n]) == 0 || found[n][len(found[n])-1] != c.Code) {
						found[n] = append(found[n], c.Code)
					}
				}
			}
		}
		for n, list := range found {
			if len(names[n]) == 0 {
				names[n] = list
			}
		}
	}
	for _, c := range codes {
		if bare := strings.TrimLeft(c.Code, "0"); bare != c.Code && bare != "" { // as Excel leaves it
			names[bare] = append(names[bare], c.Code)
		}
	}
	for _, c := range codes {
		names[plainCode(c.Code)] = []string{c.Code}
	}
	return names
}

// plainCode makes spellings of one name equal.
func plainCode(s string) string { return strings.ToLower(strings.Join(strings.Fields(fold(s)), "")) }

// unclear names the word as Answers will be asked for it, which may be one of
// several in its cell.
func unclear(word, code, zh, en string) *CellError { return cellError(0, 0, word, code, zh, en) }

func (c *Converter) code(f *Field, s string) (any, *CellError) {
	if w, ok := c.word(f, s); ok {
		return w.Code, nil
	}
	if answer := c.Answers[f.Key][s]; answer != "" {
		return answer, nil
	}
	found := c.names[f.Key][plainCode(s)]
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		zh, en := offers(f.Codes, s)
		return nil, unclear(
			s,
			"unknown_code",
			f.Title.ZH+"没有“"+shorten(s)+"”这一项，可以写："+zh,
			f.Title.EN+" has no such entry. Choose from: "+en,
		)
	}
	return nil, unclear(s, "ambiguous_code", f.Title.ZH+"中有几项都叫“"+shorten(s)+"”，请写代码："+strings.Join(found, "、"),
		f.Title.EN+" has several entries of this name. Write one of the codes "+strings.Join(found, ", ")+".")
}

// offers names entries to choose from: those of a long table that share
// most characters with what was written.
func offers(codes []domain.Code, s string) (zh, en string) {
	const most = 8
	s = strings.ReplaceAll(s, "纠纷", "") // every second entry has it
	shared := func(c domain.Code) (n int) {
		for _, r := range c.ZH {
			if strings.ContainsRune(s, r) {
				n++
			}
		}
		return n
	}
	codes = slices.Clone(codes)
	slices.SortStableFunc(codes, func(a, b domain.Code) int { return shared(b) - shared(a) })
	var names, english []string
	for _, c := range codes[:min(len(codes), most)] {
		names, english = append(names, c.ZH), append(english, c.EN)
	}
	if len(codes) > most {
		names, english = append(names, "……"), append(english, "…")
	}
	return strings.Join(names, "、"), strings.Join(english, ", ")
}

func (c *Converter) org(f *Field, s string) (any, *CellError) {
	if answer := c.Answers[f.Key][s]; answer != "" {
		return answer, nil
	}
	found, known := c.found[s]
	if !known && c.orgs != nil {
		found = c.orgs(s)
		c.found[s] = found
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return nil, unclear(
			s,
			"unknown_org",
			"没有找到“"+shorten(s)+"”，请写机构或村社的全称或代码",
			"There is no such organisation. Write its full name or code.",
		)
	}
	return nil, unclear(
		s,
		"ambiguous_org",
		"有几个地方都叫“"+shorten(s)+"”，请在前面加上乡镇名称，或写代码",
		"Several organisations have this name. Put the township before it, or write the code.",
	)
}

// listMarks part the entries of a list in one cell, after folding; fold
// turns 、 into its half-width form only where it was one.
const listMarks = "、,;|\n"

// betweenNames is a blank or a slash that parts two names. One within a name follows a single character: 周 丽.
var betweenNames = regexp.MustCompile(`(\p{Han}{2})[ /]+(\p{Han})`)

// each converts a list such as 甲、乙;丙.
func each(s string, one func(string) (any, *CellError)) (any, *CellError) {
	list := []string{}
	for _, part := range strings.FieldsFunc(s, func(r rune) bool { return strings.ContainsRune(listMarks, r) }) {
		if part = trim(part); part == "" {
			continue
		}
		v, err := one(part)
		if err != nil {
			return nil, err
		}
		list = append(list, v.(string))
	}
	return list, nil
}

func (f *Field) phone(s string) (any, *CellError) {
	s = domain.NormalPhone(strings.TrimSuffix(s, ".0"))
	switch {
	case domain.ValidPhone(s):
		return s, nil
	case s != "" && zeroLost(s):
		return nil, wrong("zero_lost", f.Title.ZH+"开头的 0 被 Excel 去掉了，请在区号后加横线，如 0575-87010000",
			f.Title.EN+" has lost its first 0 to Excel. Write a dash behind the area code, as in 0575-87010000.")
	}
	fault := domain.PhoneFault(s)
	return nil, wrong("bad_phone", fault.ZH, fault.EN)
}

func (f *Field) idCard(s string) (any, *CellError) {
	s = domain.NormalIDCard(strings.TrimPrefix(s, "'"))
	switch {
	case domain.ValidIDCard(s) || domain.ValidCreditCode(s):
		return s, nil
	case len(s) == 18 && strings.HasSuffix(s, "000"):
		// What a CSV holds after Excel rounded the number to 15 digits.
		return nil, figured(f.Title)
	}
	fault := domain.IDCardFault(s)
	return nil, wrong("bad_idcard", fault.ZH, fault.EN)
}

func cutFirst(s string) (first, rest string) {
	_, n := utf8.DecodeRuneInString(s)
	return s[:n], s[n:]
}

// Formatter gives a function that writes a value so that Convert reads the
// same one: what an export needs to be imported again. A value of another
// type than the field's is a mistake of the caller and panics.
func (f *Field) Formatter() func(v any) string {
	switch f.Type {
	case TypeDateTime:
		return formatMoment
	case TypeInt:
		return func(v any) string { return strconv.FormatInt(v.(int64), 10) }
	case TypeMoney:
		return func(v any) string { return yuan(v.(int64)) }
	case TypeBool:
		return formatBool
	case TypePoint:
		return func(v any) string { p := v.(Point); return FormatDegrees(p.Lng) + "," + FormatDegrees(p.Lat) }
	case TypeOrgs, TypeWords:
		return func(v any) string { return strings.Join(v.([]string), listMark) }
	case TypeCode:
		labels := f.labels()
		return func(v any) string { return labels.of(v.(string)) }
	case TypeCodes:
		labels := f.labels()
		return func(v any) string { return labels.list(v.([]string)) }
	}
	return func(v any) string { return v.(string) }
}

// Writer gives a function that writes a value as a cell: numbers as numbers,
// so that a workbook can add them up. What only looks like one, as a phone
// number does, is text.
func (f *Field) Writer() func(v any) Cell {
	kind, style := Text, Digits
	switch f.Type {
	case TypeInt:
		kind, style = Number, Whole
	case TypeMoney:
		kind, style = Number, Amount
	}
	text := f.Formatter()
	return func(v any) Cell {
		if v == nil {
			return Cell{Kind: kind, Style: style}
		}
		return Cell{Text: text(v), Kind: kind, Style: style}
	}
}

const listMark = "、"

func formatMoment(v any) string {
	t := time.UnixMilli(v.(int64)).In(local)
	if t.Nanosecond() != 0 {
		return t.Format(momentForm + ".000")
	}
	return t.Format(momentForm)
}

func formatBool(v any) string {
	if v.(bool) {
		return "是"
	}
	return "否"
}

// labels holds the Chinese name of every code whose name alone leads back to
// it; the others are written as codes.
type labels map[string]string

func (f *Field) labels() labels {
	names, out := codeNames(f.Codes), labels{}
	for _, c := range f.Codes {
		found := names[plainCode(c.ZH)]
		if len(found) == 1 && found[0] == c.Code && !strings.ContainsAny(fold(c.ZH), listMarks) && !isDash(fold(c.ZH)) {
			out[c.Code] = c.ZH
		}
	}
	return out
}

func (l labels) of(code string) string {
	if name, ok := l[code]; ok {
		return name
	}
	return code
}

func (l labels) list(codes []string) string {
	out := make([]string, len(codes))
	for i, code := range codes {
		out[i] = l.of(code)
	}
	return strings.Join(out, listMark)
}
