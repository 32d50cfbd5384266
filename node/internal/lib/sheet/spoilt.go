package sheet

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/charset"
)

// Excel and WPS take a CSV that is opened by double click for figures and
// dates, and save what their cells then show. What they left cannot be
// undone, but it can be known.
var (
	exponent = regexp.MustCompile(`^\d(\.\d+)?[eE][+-]\d{2,3}$`) // a long number
	narrow   = regexp.MustCompile(`^#{3,}$`)                     // no room for a date
	faulty   = regexp.MustCompile(`^#(N/A|REF!|VALUE!|NAME\?|DIV/0!|NULL!|NUM!|SPILL!|CALC!)$`)
	cutTime  = regexp.MustCompile(`^\d{1,2}:\d{2}\.\d$`) // a time with fractions of a second
	// 3-2, 13-4 and 2024-1.
	shortDate = regexp.MustCompile(`(?i)^(\d{1,2}月\d{1,2}日|\d{1,2}-` + months + `|` + months + `-\d{2})$`)
)

const months = `(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)`

// unmended stands before a value that is known to be damaged in a table with
// marked cells: outside the file that it came from nothing else would tell.
const unmended = "待改正："

// Marked is a cell of the table as it is written to be mended by hand.
func (t *Table) Marked(f *Field, c Cell) Cell {
	out := Cell{Text: c.Text, Kind: c.Kind, Merged: c.Merged}
	if c.noYear || c.noDay {
		out.Text = c.Shown
	}
	if c.figure != "" && (f == nil || f.isFigure()) {
		out.Text, out.Kind = f.figureOf(c), Text
	}
	if f != nil && f.Linked && c.Link != "" {
		out.Text, out.Kind = c.Link, Text
	}
	s := trim(c.Text)
	if f != nil && !strings.HasPrefix(s, unmended) && (c.Err != nil || s != "" && t.spoilt(f, c, s) != nil) {
		out.Text, out.Kind, out.Err = unmended+out.Text, Text, &CellError{}
	}
	return out
}

// DamagedCharacter is the code of a cell with U+FFFD, which an earlier program left for a character that it could not read.
const DamagedCharacter = "damaged_character"

// spoilt says what a program has made of a value.
func (t *Table) spoilt(f *Field, cell Cell, s string) *CellError {
	csv := t.Format == CSV && !cell.Corrected // a workbook says itself what a cell is
	switch {
	case strings.HasPrefix(s, unmended):
		return wrong(
			"not_mended",
			f.Title.ZH+"还没有改正：请填写正确的内容，并删去“待改正”",
			f.Title.EN+" is not mended yet. Write what is right in place of the whole cell.",
		)
	case strings.ContainsRune(s, utf8.RuneError):
		return wrong(DamagedCharacter, f.Title.ZH+"中有损坏的字（\ufffd），请重新输入", f.Title.EN+" has a damaged character (\ufffd). Type it again.")
	case exponent.MatchString(s):
		return figured(f.Title)
	case faulty.MatchString(s):
		return excelError(0, 0, s)
	case narrow.MatchString(s):
		return wrong("too_narrow", f.Title.ZH+"只剩下“###”：保存时这一列太窄。请在 Excel 中把列拉宽后重新保存",
			f.Title.EN+" is only ###: its column was too narrow. Widen it in Excel and save again.")
	case f.isText() && !f.Dated && (cell.Kind == Date && (cell.noYear || cell.noDay) || csv && shortDate.MatchString(s)):
		return wrong(
			"became_date",
			f.Title.ZH+"显示为“"+cmp.Or(cell.Shown, s)+"”：原来写的如果是 3-2 这样的门牌号或编号，Excel 已把它改成日期。请把这一列设为“文本”再重新填写；确是日期的请写上年份",
			f.Title.EN+" is shown as a date. If it was a house number such as 3-2, Excel changed it. "+
				"Format the column as Text and type it again; give a real date its year.",
		)
	case f.isText() && csv && t.Encoding == string(charset.GB18030) && lostCharacter(cell.Text):
		return wrong("lost_character", f.Title.ZH+"“"+shorten(s)+"”中的问号多半是一个生僻字，保存为 CSV 时丢失。请另存为 .xlsx 或“CSV UTF-8”，再重新填写；确是问号的请写“？”",
			f.Title.EN+" has a question mark where a rare character was lost on saving. Save as .xlsx or CSV UTF-8 and type it again.")
	}
	return nil
}

// lostCharacter: "王?" is a name with a character that GBK lacks. Longer texts
// may ask something.
func lostCharacter(s string) bool {
	s = trim(s)
	return strings.Contains(s, "?") && utf8.RuneCountInString(s) <= 4 &&
		strings.ContainsFunc(s, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}

// figured is a long number of which only the first digits are left.
func figured(title domain.Text) *CellError {
	return wrong(
		"digits_lost",
		title.ZH+"被 Excel 存成了数字，后几位已丢失。请把这一列设为“文本”，再重新填写号码；本机导出的表，请导出 .xlsx 再改",
		title.EN+" was stored by Excel as a figure and lost its last digits. "+
			"Format the column as Text and type it again; export a list of this box as .xlsx.",
	)
}

func hourLost(title domain.Text, s string) *CellError {
	return wrong("hour_lost", title.ZH+"只剩下“"+s+"”：Excel 打开 CSV 时丢掉了日期和小时。请写成 2024-01-31 14:30 的形式；本机导出的表，请导出 .xlsx 再改",
		title.EN+" has lost its day and hour, as Excel does with a CSV. Write it as 2024-01-31 14:30; export a list of this box as .xlsx.")
}

// zeroLost is a landline as Excel leaves it: 57587010000. No area code but that
// of the capital begins with 01.
func zeroLost(s string) bool {
	return strings.Trim(s, "0123456789") == "" && (s[0] != '1' || strings.HasPrefix(s, "10")) && domain.ValidPhone("0"+s)
}
