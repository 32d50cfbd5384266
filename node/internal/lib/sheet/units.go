package sheet

import (
	"cmp"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// A unit may stand in the cell, in its number format, in the heading or above the table. The nearest one counts.

const (
	magnitudes = `[十百千仟]?[万萬亿]|[百千仟]|[wW]`
	counters   = `人次|元|人|名|位|户|件|次|个|岁|家|份|张`
)

var (
	// countedUnit is a magnitude, what is counted, or both: 万, 人, 万元.
	countedUnit = regexp.MustCompile(`(` + magnitudes + `)?(` + counters + `)?$`)
	// bracketed finds the remarks of a heading. The unit is the first word of one: 金额(单位:万元,保留两位).
	bracketed = regexp.MustCompile(`[(\[【](?:单位:?)?(?:人民币)?([^)\]】,;]*)`)
	// figure is a number with whatever stands behind it.
	figure = regexp.MustCompile(`^([+-]?(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?) ?(\D.*)?$`)
	// moreDigits is what stands behind the first number of 3-5 or 350,5. It is no unit.
	moreDigits = regexp.MustCompile(`^\PL*\d`)
	// atLeast is how tables say that a threshold counts from its value on.
	atLeast = regexp.MustCompile(`^(?:≥|⩾|≧|>=?|大于(?:等于)?|超过|达到) ?|(?: ?[及或]?以上)$`)
)

// powerOf returns the power of ten of a magnitude: 6 for 百万.
func powerOf(magnitude string) (power int) {
	for _, r := range magnitude {
		power += map[rune]int{'十': 1, '百': 2, '千': 3, '仟': 3, '万': 4, '萬': 4, 'w': 4, 'W': 4, '亿': 8}[r]
	}
	return power
}

// remarksOf returns the places of a heading where a unit may stand: in brackets, or behind a slash.
func remarksOf(header string) (remarks []string) {
	header = strings.Trim(strings.Join(strings.Fields(fold(header)), ""), "*")
	for _, m := range bracketed.FindAllStringSubmatch(header, -1) {
		remarks = append(remarks, m[1])
	}
	if name, tail, found := strings.Cut(header, "/"); found && !bracketed.MatchString(name) {
		remarks = append(remarks, tail, lastName(tail))
	}
	return remarks
}

// headingScale returns the power of ten in which a column is written, and whether its heading names a unit at all.
// A bare magnitude is a unit only in brackets: 金额(万).
func headingScale(header string) (power int, named bool) {
	for _, remark := range remarksOf(header) {
		remark, _, _ = strings.Cut(remark, "/")
		if m := countedUnit.FindStringSubmatch(remark); remark != "" && m[0] == remark && (m[1] != "" || m[2] == "元") {
			return powerOf(m[1]), true
		}
	}
	m := countedUnit.FindStringSubmatch(strings.Trim(strings.Join(strings.Fields(fold(header)), ""), "*"))
	if m[2] == "" {
		return 0, false
	}
	return powerOf(m[1]), m[1] != "" || m[2] == "元"
}

// unit is a unit of measurement, as a multiple of the smallest of its quantity.
type unit struct {
	quantity string
	size     int64
	names    []string
}

var units = []unit{
	{"length", 1, []string{"mm", "毫米", "㎜"}},
	{"length", 10, []string{"cm", "厘米", "公分", "㎝"}},
	{"length", 100, []string{"dm", "分米"}},
	{"length", 1000, []string{"m", "米"}},
	{"length", 1_000_000, []string{"km", "千米", "公里"}},
	{"time", 1, []string{"秒", "s"}},
	{"time", 60, []string{"分钟", "分", "min"}},
	{"time", 3600, []string{"小时", "h", "时"}},
	{"time", 86400, []string{"天"}},
	{"pressure", 1, []string{"pa", "帕"}},
	{"pressure", 1000, []string{"kpa", "千帕"}},
	{"pressure", 1_000_000, []string{"mpa", "兆帕"}},
	{"rain", 1, []string{"mm/h", "毫米/小时", "mm/小时", "毫米/时"}},
	{"flow", 1, []string{"l/s", "升/秒"}},
	{"flow", 1000, []string{"m³/s", "m3/s", "立方米/秒"}},
	{"temperature", 1, []string{"℃", "°c", "摄氏度"}},
	{"share", 1, []string{"ppm"}},
	{"share", 10_000, []string{"%vol"}},
	{"percent", 1, []string{"%"}},
	{"explosive limit", 1, []string{"%lel"}},
}

func unitNamed(name string) (unit, bool) {
	i := slices.IndexFunc(units, func(u unit) bool { return slices.Contains(u.names, plainCode(name)) })
	if i < 0 {
		return unit{}, false
	}
	return units[i], true
}

// SameUnit reports whether two words name one unit of measurement, as 米 and m do.
func SameUnit(a, b string) bool {
	one, ok := inUnit("1", a, b)
	return ok && one == "1"
}

// headingUnit returns the unit of measurement that a heading names, or "".
func headingUnit(header string) string {
	for _, remark := range remarksOf(header) {
		if _, known := unitNamed(remark); known {
			return remark
		}
	}
	return ""
}

func exact(digits string) (*big.Rat, bool) {
	if len(digits) > 40 || !figure.MatchString(digits) || strings.Trim(digits, "+-.,0123456789") != "" {
		return nil, false
	}
	return new(big.Rat).SetString(ungroup(digits))
}

// decimalOf gives a number in decimal digits, without zeros at its end.
func decimalOf(n *big.Rat) string {
	return strings.TrimSuffix(strings.TrimRight(n.FloatString(12), "0"), ".")
}

// inUnit converts a number from one unit to another. It fails where they measure different things.
func inUnit(digits, from, to string) (string, bool) {
	n, ok := exact(digits)
	if !ok || from == "" || plainCode(from) == plainCode(to) {
		return ungroup(digits), ok
	}
	a, knownFrom := unitNamed(from)
	b, knownTo := unitNamed(to)
	if !knownFrom || !knownTo || a.quantity != b.quantity {
		return "", false
	}
	return decimalOf(n.Mul(n, big.NewRat(a.size, b.size))), true
}

// inOwnTime converts a duration to the unit that the field's title names: 120 under 时长(分钟) is 2 hours.
func (c *Converter) inOwnTime(f *Field, s string) string {
	m := figure.FindStringSubmatch(s)
	for _, own := range []string{"分钟", "小时"} {
		if m == nil || !strings.Contains(f.Title.ZH, own) {
			continue
		}
		from := cmp.Or(m[2], headingUnit(f.header))
		if converted, ok := inUnit(m[1], from, own); ok {
			c.noteUnit(f, m[1], converted, from, own)
			return converted
		}
	}
	return s
}

// measure turns the texts of measured fields into bare numbers in the unit of their row. A row that names no unit takes
// that of the entry which it changes, or else that of its first value.
func (c *Converter) measure(out *Record, r Row) {
	for i, f := range c.columns {
		if f == nil || f.UnitIn == "" {
			continue
		}
		text, _ := out.Values[f.Key].(string)
		if text = trim(fold(text)); isDash(text) || slices.Contains(none, text) {
			delete(out.Values, f.Key)
			continue
		}
		m := figure.FindStringSubmatch(atLeast.ReplaceAllString(text, ""))
		if m == nil || moreDigits.MatchString(m[2]) {
			continue // Whoever takes the value says what is wrong with it.
		}
		own, _ := out.Values[f.UnitIn].(string)
		from := m[2]
		if !r.Cells[i].Corrected {
			from = cmp.Or(from, headingUnit(f.header), c.lineUnit)
		}
		if own == "" && c.StoredUnit != nil {
			own = c.StoredUnit(out.Values, f.UnitIn)
		}
		if _, known := unitNamed(from); own == "" && known {
			own, out.Values[f.UnitIn] = from, from
		}
		converted, ok := inUnit(m[1], from, own)
		if !ok {
			c.fail(out, r, i, otherUnit(f, from, own))
			continue
		}
		c.noteUnit(f, m[1], converted, from, own)
		out.Values[f.Key] = converted
	}
}

func otherUnit(f *Field, from, to string) *CellError {
	if to == "" {
		return wrong("other_unit", f.Title.ZH+"只写数字；“"+shorten(from)+"”如果是单位，请另写在“计量单位”一列",
			f.Title.EN+" is a number alone. If "+shorten(from)+" is its unit, write that in the column for the unit.")
	}
	return wrong("other_unit", fmt.Sprintf("%s的单位是“%s”，不能换算成计量单位“%s”，请改成一致", f.Title.ZH, shorten(from), to),
		fmt.Sprintf("%s is given in %s, which cannot be converted to the unit %s. Make them agree.", f.Title.EN, shorten(from), to))
}

func (c *Converter) noteUnit(f *Field, before, after, from, to string) {
	if ungroup(before) != after && from != to {
		c.note(domain.Text{ZH: fmt.Sprintf("“%s”的单位是 %s，已换算成 %s", f.header, from, to),
			EN: fmt.Sprintf("%s is given in %s and was converted to %s.", f.header, from, to)})
	}
}

// measureLine is where a table names the unit of all its measurements.
var measureLine = regexp.MustCompile(`单位: ?([^\s),;、]+)`)

// unitAbove returns the unit of measurement that the lines above a table name, or "".
func unitAbove(lines []string) string {
	for _, m := range measureLine.FindAllStringSubmatch(fold(strings.Join(lines, " ")), -1) {
		if _, known := unitNamed(m[1]); known {
			return m[1]
		}
	}
	return ""
}
