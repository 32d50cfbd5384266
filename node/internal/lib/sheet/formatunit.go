package sheet

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// A number format can carry the unit: 2.8 in the format 0.0"万" is 28,000. A format can also show the same figure for
// the stored value 28000, as 0\.0,"万" does. Both are read as the cell shows them, without the rounding of the display.

// shownUnit is one section of a format that writes a unit behind its number.
type shownUnit struct {
	relation string // the section applies to numbers in this relation to the bound; "" for all
	bound    float64
	shift    int    // places by which the display moves the decimal point to the left
	unit     string // "" where the section has none
}

var (
	formatSection = regexp.MustCompile(`(?:"[^"]*"|\\.|[^;])+`)
	formatBound   = regexp.MustCompile(`\[([<>]=?|=)(-?[\d.]+)\]`)
	formatNoise   = regexp.MustCompile(`\[[^\]]*\]|[_*].`)
	formatGeneral = regexp.MustCompile(`(?i)general|G/通用格式`)
	// formatFigure: the digits, those behind a point that is only painted in, and the commas that divide by 1,000.
	formatFigure = regexp.MustCompile(`^[^0#?]*[0#?]+(?:,[0#?]+)*(?:(?:\\\.|!\.|"\.")([0#?]+))?(,*)(?:\.[0#?]*)?(,*)([^0#?%]*)$`)
)

// unitsOfFormat returns the sections of a format, or nil if none of them has a unit.
func unitsOfFormat(code string) []shownUnit {
	var sections []shownUnit
	found := false
	for _, section := range formatSection.FindAllString(code, 4) {
		var one shownUnit
		if m := formatBound.FindStringSubmatch(section); m != nil {
			if bound, err := strconv.ParseFloat(m[2], 64); err == nil {
				one.relation, one.bound = m[1], bound
			}
		}
		if m := formatFigure.FindStringSubmatch(formatGeneral.ReplaceAllString(formatNoise.ReplaceAllString(section, ""), "0")); m != nil {
			unit, _, _ := strings.Cut(strings.Trim(fold(literal(m[4])), " ()"), "/") // 万元/年
			if _, measured := unitNamed(unit); measured || unit != "" && countedUnit.FindString(unit) == unit {
				one.unit, one.shift, found = unit, len(m[1])+3*len(m[2]+m[3]), true
			}
		}
		sections = append(sections, one)
	}
	if !found {
		return nil
	}
	return sections
}

// withUnit writes a number exactly, in the unit that its format shows. It returns "" if the format shows none.
func (f format) withUnit(x float64, text string) string {
	for _, s := range f.units {
		order := cmp.Compare(x, s.bound)
		if s.relation != "" && !strings.Contains(s.relation, string("<=>"[order+1])) {
			continue
		}
		if n, ok := exact(text); ok && s.unit != "" {
			return decimalOf(n.Quo(n, powerOfTen(s.shift))) + s.unit
		}
		break
	}
	return ""
}
