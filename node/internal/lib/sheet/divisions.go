package sheet

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Level of a division.
type Level string

const (
	Province Level = "province"
	City     Level = "city"
	County   Level = "county"
	Township Level = "township"
	Village  Level = "village"
)

// codeDigits of each level (GB/T 2260, GB/T 10114; villages by the National
// Bureau of Statistics).
var codeDigits = map[Level]int{Province: 6, City: 6, County: 6, Township: 9, Village: 12}

// above is the level of the parent.
var above = map[Level]Level{City: Province, County: City, Township: County, Village: Township}

// levelNames are what lists call levels.
var levelNames = map[string]Level{
	"province": Province, "省": Province, "city": City, "市": City, "地级市": City, "county": County, "县": County, "县级": County,
	"区县": County, "县市区": County,
	"township": Township, "乡镇": Township, "镇街": Township, "乡镇街道": Township, "village": Village, "村": Village, "村社": Village,
	"村社区": Village, "村级": Village,
}

// Division is an administrative unit. The point is its centre in 1e-6
// degree, in the system of the list.
type Division struct {
	Code     string
	Name     string
	Level    Level
	Parent   string
	HasPoint bool
	Lng, Lat int64
	Abbr     string   // for the numbers of matters
	Aliases  []string // former names and codes
	Row      int      // of the list
}

// Divisions is a checked list.
type Divisions struct {
	List    []Division // level by level, and within a level as the rows stand
	Named   bool       // the list has a column of former names of its own
	byCode  map[string]*Division
	byName  map[string][]string
	aliases map[string][]string
}

// DivisionFields are the columns of a list of divisions.
func DivisionFields() []Field {
	field := func(key, zh, en string, required bool, synonyms ...string) Field {
		f := Field{Key: key, Required: required, Type: TypeText, Max: 200, Fold: key != "name" && key != "source", Synonyms: synonyms}
		if key == "aliases" {
			f.Type = TypeWords
		}
		f.Title.ZH, f.Title.EN = zh, en
		return f
	}
	return []Field{
		field("code", "区划代码", "Code", true, "代码", "编码", "行政区划代码", "统计用区划代码"),
		field("name", "名称", "Name", true, "区划名称", "单位名称"),
		field("level", "级别", "Level", false, "层级", "行政级别"),
		field("parent", "上级代码", "Parent", false, "上级", "父级代码", "上级区划代码"),
		field("lng", "经度", "Longitude", false, "lon", "东经"),
		field("lat", "纬度", "Latitude", false, "北纬"),
		field("abbr", "简称", "Abbreviation", false),
		field("aliases", "曾用名", "Former names", false, "旧名", "旧名称", "旧代码"),
		field("source", "来源", "Source", false, "备注"),
	}
}

// ReadDivisionsAs reads a list with the columns and the meanings of words that
// somebody named: 街道办 is 乡镇. It checks the list as a whole: codes of the right length and
// unique, parents present (but for the topmost level of the list), the code
// of a child beginning with its parent's, points on earth and not swapped.
// Any cell errors mean that the list must not be used.
func ReadDivisionsAs(t *Table, m Mapping, words map[string]string) (*Divisions, []*CellError, error) {
	b := divisionBuilder{table: t, mapping: m, words: words,
		d: &Divisions{byCode: map[string]*Division{}, byName: map[string][]string{}, aliases: map[string][]string{}}}
	c, err := NewConverter(t, DivisionFields(), b.mapping, nil, time.Time{})
	if err != nil {
		return nil, nil, err
	}
	b.converter = c
	b.d.Named = slices.Contains(b.mapping, "aliases")
	for r, err := range c.Records() {
		if err != nil {
			return nil, nil, err
		}
		b.add(r)
	}
	b.link()
	return b.d, b.errs, nil
}

type divisionBuilder struct {
	table   *Table
	mapping Mapping
	words   map[string]string
	d       *Divisions
	errs    []*CellError

	converter *Converter
}

// fail reports a cell of the named column.
func (b *divisionBuilder) fail(row int, key, value, code, zh, en string) {
	e := cellError(row, slices.Index(b.mapping, key)+1, value, code, zh, en)
	if e.Column > 0 {
		e.Header = b.table.Header[e.Column-1]
	}
	b.errs = append(b.errs, e)
}

func (b *divisionBuilder) add(r Record) {
	if len(r.Errors) > 0 {
		b.errs = append(b.errs, r.Errors...)
		return
	}
	text := func(key string) string {
		s, _ := r.Values[key].(string)
		return cmp.Or(b.words[s], s)
	}
	v := Division{Code: shortCode(text("code")), Name: placeName(text("name")), Abbr: text("abbr"), Row: r.Row}
	v.Parent = shortCode(text("parent"))
	v.Aliases, _ = r.Values["aliases"].([]string)
	level, known := levelNames[strings.ToLower(text("level"))]
	if !known {
		level, known = levelOf(v.Code)
	}
	v.Level = level
	if strings.Trim(v.Parent, "0123456789") != "" || v.Parent == "" { // the code says it better than a name
		v.Parent = parentCode(v.Code, level)
	}
	switch first := b.d.byCode[v.Code]; {
	case !known:
		b.fail(
			r.Row,
			"code",
			v.Code,
			"bad_code",
			"代码应为 6 位（省市县）、9 位（乡镇）或 12 位（村社）数字",
			"A code has 6 digits (county and above), 9 (township) or 12 (village).",
		)
		return
	case first != nil:
		b.fail(
			r.Row,
			"code",
			v.Code,
			"code_twice",
			fmt.Sprintf("代码与第 %d 行重复", first.Row),
			fmt.Sprintf("The code stands in row %d already.", first.Row),
		)
		return
	case !isCode(v.Code, codeDigits[level]) && (level != Village || !madeCode.MatchString(v.Code)):
		b.fail(
			r.Row,
			"code",
			v.Code,
			"bad_code",
			fmt.Sprintf("这一级的代码应为 %d 位数字", codeDigits[level]),
			fmt.Sprintf("A code of this level has %d digits.", codeDigits[level]),
		)
		return
	}
	b.point(&v, text("lng"), text("lat"))
	b.d.byCode[v.Code], b.d.List = &v, append(b.d.List, v)
}

// madeCode matches the code that a box gives a village which was added without its national one.
var madeCode = regexp.MustCompile(`^\d{9}[-_][\w-]{1,14}$`)

// shortCode drops the zeros by which the statistics office makes all codes 12
// digits long.
func shortCode(code string) string {
	for _, zeros := range []string{"000000", "000"} {
		if rest, ok := strings.CutSuffix(code, zeros); ok && len(code) == 12 {
			return rest
		}
	}
	if rest, ok := strings.CutSuffix(code, "000"); ok && len(code) == 9 { // a county among townships
		return rest
	}
	return code
}

// levelOf reads the level from a code alone.
func levelOf(code string) (Level, bool) {
	switch {
	case strings.Trim(code, "0123456789") != "":
		return "", false
	case len(code) == 6 && strings.HasSuffix(code, "0000"):
		return Province, true
	case len(code) == 6 && strings.HasSuffix(code, "00"):
		return City, true
	}
	for _, l := range []Level{County, Township, Village} {
		if len(code) == codeDigits[l] {
			return l, true
		}
	}
	return "", false
}

// parentCode is the code that a unit's own begins with.
func parentCode(code string, l Level) string {
	if len(code) != codeDigits[l] {
		return ""
	}
	switch l {
	case City:
		return code[:2] + "0000"
	case County:
		return code[:4] + "00"
	case Township, Village:
		return code[:codeDigits[above[l]]]
	}
	return ""
}

// committee is what the statistics office puts behind the name of a village.
// mediators are committees of mediation, in full or as everybody calls them.
var mediators = regexp.MustCompile(`(人民)?调解?委(员会|会)$`)

var committee = regexp.MustCompile(`(村|社区)(村?民?委员?会|居民?委员?会)$`)

func placeName(s string) string { return committee.ReplaceAllString(s, "$1") }

func isCode(s string, digits int) bool {
	return len(s) == digits && strings.Trim(s, "0123456789") == ""
}

// point takes both coordinates or none.
func (b *divisionBuilder) point(v *Division, lng, lat string) {
	if lng == "" && lat == "" {
		return
	}
	east, okLng := coordinate(lng, false)
	north, okLat := coordinate(lat, true)
	p, err := b.converter.straighten(Point{east, north}, "", slices.Index(b.mapping, "lng"), slices.Index(b.mapping, "lat"))
	if !okLng || !okLat {
		err = badCoordinate(okLng)
	}
	switch {
	case err == nil:
		v.Lng, v.Lat, v.HasPoint = p.Lng, p.Lat, true
	case okLng && !okLat:
		b.fail(v.Row, "lat", lat, err.Code, err.Message.ZH, err.Message.EN)
	default:
		b.fail(v.Row, "lng", lng, err.Code, err.Message.ZH, err.Message.EN)
	}
}

// microDegrees reads decimal degrees as integers of 1e-6, half away from
// zero at the seventh digit, without floating point: an export gives back
// what was imported.
func microDegrees(s string, most int64) (int64, bool) {
	whole, part, _ := strings.Cut(s, ".")
	up := len(part) > 6 && part[6] >= '5' && part[6] <= '9'
	if strings.Trim(part, "0123456789") != "" {
		return 0, false
	}
	part = part[:min(len(part), 6)]
	n, ok := decimal(whole+"."+part, 6)
	switch {
	case !ok:
		return 0, false
	case up && strings.HasPrefix(whole, "-"):
		n--
	case up:
		n++
	}
	return n, n >= -most*1e6 && n <= most*1e6
}

// FormatDegrees writes 1e-6 degrees as people do: 120.4397.
func FormatDegrees(n int64) string {
	sign := ""
	if n < 0 {
		sign, n = "-", -n
	}
	s := fmt.Sprintf("%s%d.%06d", sign, n/1e6, n%1e6)
	return strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
}

// link checks parents and puts the list in order.
func (b *divisionBuilder) link() {
	slices.SortStableFunc(b.d.List, func(x, y Division) int { return cmp.Compare(rank(x.Level), rank(y.Level)) })
	if len(b.d.List) == 0 {
		return
	}
	top := b.d.List[0].Level
	b.d.index()
	for i := range b.d.List {
		b.checkParent(&b.d.List[i], top)
		b.checkPoint(&b.d.List[i])
	}
	slices.SortStableFunc(b.errs, func(x, y *CellError) int { return cmp.Compare(x.Row, y.Row) })
}

func rank(l Level) int { return slices.Index([]Level{Province, City, County, Township, Village}, l) }

func (b *divisionBuilder) checkParent(v *Division, top Level) {
	parent := b.d.byCode[v.Parent]
	switch {
	case v.Level == top && parent == nil:
	case parent == nil:
		b.fail(v.Row, "parent", v.Parent, "no_parent", "上级 "+v.Parent+" 不在表中，请补上或改正", "The parent is not in the list. Add or correct it.")
	case parent.Level != above[v.Level]:
		b.fail(v.Row, "parent", v.Parent, "wrong_parent", "上级“"+parent.Name+"”的级别不对", "The parent is of the wrong level.")
	case !strings.HasPrefix(v.Code, significant(parent)):
		b.fail(
			v.Row,
			"code",
			v.Code,
			"wrong_prefix",
			"代码应以上级代码 "+significant(parent)+" 开头",
			"The code must begin with that of its parent, "+significant(parent)+".",
		)
	}
}

// farOff is more than any township or village lies from the middle of its
// parent, in 1e-6 degree: some 100 km.
const farOff = 1_000_000

// checkPoint finds a centre point that is mistyped, by that of the unit above.
func (b *divisionBuilder) checkPoint(v *Division) {
	up := b.d.byCode[v.Parent]
	if !v.HasPoint || up == nil || !up.HasPoint || v.Level != Township && v.Level != Village {
		return
	}
	for _, c := range []struct {
		key      string
		own, its int64
	}{{"lng", v.Lng, up.Lng}, {"lat", v.Lat, up.Lat}} {
		if d := c.own - c.its; d > farOff || d < -farOff {
			b.fail(
				v.Row,
				c.key,
				FormatDegrees(c.own),
				"far_point",
				"中心点离上级“"+up.Name+"”太远，请核对经纬度",
				"The centre point lies far away from that of its parent. Check the coordinates.",
			)
			return
		}
	}
}

// significant is the part of a code that its children's begin with: 33 of a
// province, 3306 of a city.
func significant(v *Division) string {
	switch v.Level {
	case Province:
		return v.Code[:2]
	case City:
		return v.Code[:4]
	}
	return v.Code
}

// Count gives how many divisions stand on each level.
func (d *Divisions) Count() map[Level]int {
	n := map[Level]int{}
	for i := range d.List {
		n[d.List[i].Level]++
	}
	return n
}

// Get finds a division by its code.
func (d *Divisions) Get(code string) (Division, bool) {
	v, ok := d.byCode[code]
	if !ok {
		return Division{}, false
	}
	return *v, true
}

// Index makes units found by code, name and former name: Find. The levels
// and codes of the list are not checked.
func Index(list []Division) *Divisions {
	d := &Divisions{List: list, byCode: map[string]*Division{}, byName: map[string][]string{}, aliases: map[string][]string{}}
	d.index()
	return d
}

func (d *Divisions) index() {
	for i := range d.List {
		v := &d.List[i]
		d.byCode[v.Code] = v
		if name := plainCode(v.Name); !slices.Contains(d.byName[name], v.Code) {
			d.byName[name] = append(d.byName[name], v.Code)
		}
		for _, a := range append([]string{v.Code, mediators.ReplaceAllString(v.Name, "调委会")},
			v.Aliases...) { // codes with letters, in any case
			if name := plainCode(a); !slices.Contains(d.aliases[name], v.Code) {
				d.aliases[name] = append(d.aliases[name], v.Code)
			}
		}
	}
}

// Find gives the codes that a text may mean: a code, a name, a name behind
// those of its township or county (枫桥镇枫源村), an old name, or one as people
// shorten and lengthen it. Several when it is not unique; it has the form of
// FindOrg.
func (d *Divisions) Find(text string) []string {
	name := plainCode(text)
	if d.byCode[name] != nil {
		return []string{name}
	}
	if code := shortCode(name); d.byCode[code] != nil && len(d.named(name)) == 0 {
		return []string{code}
	}
	spellings := placeSpellings(name)
	for _, s := range spellings {
		if found := d.named(s); len(found) > 0 {
			return slices.Sorted(slices.Values(found))
		}
		if found := d.findWithin(s); len(found) > 0 {
			return slices.Sorted(slices.Values(found))
		}
	}
	for _, s := range spellings {
		if found := d.shortened(s); len(found) > 0 {
			return slices.Sorted(slices.Values(found))
		}
	}
	return nil
}

var (
	// provinces stand before names on forms, and in no list of a county.
	provinces = regexp.MustCompile(`^[^省市区县]{2,6}(省|自治区|市)`)
	groupTail = regexp.MustCompile(`第?[一二三四五六七八九十\d]{1,3}(村民)?小?组$`)
	// hamletTail is a hamlet behind its village; officeTail is the office that stands for a place.
	hamletTail = regexp.MustCompile(`(村|社区)[^村]{1,6}自然村$`)
	officeTail = regexp.MustCompile(`(村|社区|镇|乡|街道)(两委|委|党支部|党总支|党委|(股份)?经济合作社|(人民)?政府|办事处|办|\((社区|居)\))$`)
	// villageKind says what kind of village it is.
	villageKind = regexp.MustCompile(`村?(行政|自然|中心|建制)村$|村?村民委员会$|(社区)?居民委员会$`)
)

// placeSpellings are a name as it stands, without its committee and its group
// of families, and without what stands above the county.
func placeSpellings(name string) []string {
	out := slices.Compact([]string{name, mediators.ReplaceAllString(name, "调委会")})
	for s := name; s != ""; s = provinces.ReplaceAllString(s, "") {
		bare := committee.ReplaceAllString(groupTail.ReplaceAllString(s, ""), "$1")
		place := officeTail.ReplaceAllString(bare, "$1")
		for _, one := range []string{s, bare, place, hamletTail.ReplaceAllString(place, "$1"), villageKind.ReplaceAllString(place, "村")} {
			if one != "" && !slices.Contains(out, one) {
				out = append(out, one)
			}
		}
		if !provinces.MatchString(s) {
			break
		}
	}
	return out
}

// unitWord says only what a place is: people leave it out, or write 村 for 社区.
var unitWord = regexp.MustCompile(`(村|社区|居委会|村委会)$`)

// shortened finds the one village whose name differs in such a word alone.
func (d *Divisions) shortened(name string) []string {
	if len(name) > longestName {
		return nil
	}
	units, base := d.cutUnit(name)
	base = unitWord.ReplaceAllString(committee.ReplaceAllString(base, "$1"), "")
	if base == "" {
		return nil
	}
	var found []string
	for i := range d.List {
		v := &d.List[i]
		if own := plainCode(v.Name); unitWord.MatchString(own) && unitWord.ReplaceAllString(own, "") == base &&
			(len(units) == 0 || slices.ContainsFunc(units, func(u string) bool { return d.within(v.Code, u) })) {
			found = append(found, v.Code)
		}
	}
	return found
}

// cutUnit parts the name of a known unit from what stands behind it.
func (d *Divisions) cutUnit(name string) (units []string, rest string) {
	for i := len(name) - 1; i > 0; i-- {
		if !utf8.RuneStart(name[i]) {
			continue
		}
		if units = d.named(name[:i]); len(units) > 0 {
			return units, name[i:]
		}
	}
	return nil, name
}

// longestName in bytes; longer ones are no names.
const longestName = 200

// findWithin splits a text into a unit and something below it. The split
// may stand anywhere; the same unit found twice counts once.
func (d *Divisions) findWithin(name string) []string {
	if len(name) > longestName {
		return nil
	}
	var found []string
	for i := range name {
		if i == 0 {
			continue
		}
		upper := d.named(name[:i])
		if len(upper) == 0 {
			continue
		}
		rest := strings.TrimLeft(name[i:], "/-·")
		lower := d.named(rest)
		if len(lower) == 0 {
			lower = d.findWithin(rest)
		}
		for _, code := range lower {
			if slices.ContainsFunc(upper, func(u string) bool { return d.within(code, u) }) && !slices.Contains(found, code) {
				found = append(found, code)
			}
		}
	}
	return found
}

// named gives the codes of a name of today, or that of an old one.
func (d *Divisions) named(name string) []string {
	if found := d.byName[name]; len(found) > 0 {
		return found
	}
	return d.aliases[name]
}

// within says whether a division lies below another.
func (d *Divisions) within(code, upper string) bool {
	for v := d.byCode[code]; v != nil; v = d.byCode[v.Parent] {
		if v.Parent == upper {
			return true
		}
	}
	return false
}

// shipped holds alias lists of counties by code. 330681: townships that
// older applications still list; each old seat is a village-level unit of
// the township that it is mapped to, and 330681123 is the code that some
// lists give 东白湖镇.
//
//go:embed aliases/*.csv
var shipped embed.FS

// AddShippedAliases gives the divisions the former names that the release
// knows. A name that is in use is not overridden: it means the unit of
// today. Counties without a list get none.
func (d *Divisions) AddShippedAliases() error {
	for i := range d.List {
		if d.List[i].Level != County {
			continue
		}
		data, err := shipped.ReadFile("aliases/" + d.List[i].Code + ".csv")
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err == nil {
			err = d.addAliases(string(data))
		}
		if err != nil {
			return err
		}
	}
	d.index()
	return nil
}

func (d *Divisions) addAliases(data string) error {
	t, err := Read(strings.NewReader(data), int64(len(data)), Options{})
	if err != nil {
		return err
	}
	for r, err := range t.Rows() {
		if err != nil {
			return err
		}
		alias, code := r.Cells[0].Text, r.Cells[1].Text
		if v := d.byCode[code]; v != nil && !slices.Contains(v.Aliases, alias) {
			v.Aliases = append(v.Aliases, alias)
		}
	}
	return nil
}

// Rows are the divisions as a table: what ReadDivisions reads.
func (d *Divisions) Rows() Output {
	return func(yield func([]Cell, error) bool) {
		for _, v := range d.List {
			if !yield(v.Cells(), nil) {
				return
			}
		}
	}
}

// Cells are one row under DivisionHeader.
func (v *Division) Cells() []Cell {
	cells := []Cell{
		{Text: v.Code},
		{Text: v.Name},
		{Text: string(v.Level)},
		{Text: v.Parent},
		{},
		{},
		{Text: v.Abbr},
		{Text: strings.Join(v.Aliases, listMark)},
	}
	if v.HasPoint {
		cells[4] = Cell{Text: FormatDegrees(v.Lng), Kind: Number}
		cells[5] = Cell{Text: FormatDegrees(v.Lat), Kind: Number}
	}
	return cells
}

// DivisionHeader is the header of Rows.
func DivisionHeader() []string {
	return []string{"code", "name", "level", "parent", "lng", "lat", "abbr", "aliases"}
}
