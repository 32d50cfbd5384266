package sheet

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Mapping names the field of each column by its key, "" for a column that
// is left out.
type Mapping []string

// headings are the names, made plain, that the columns of a list may have.
type headings map[string]bool

func headingsOf(fields []Field) headings {
	h := headings{}
	for i := range fields {
		for _, name := range append(fields[i].wholeNames(), fields[i].Names...) {
			h[plainName(name)] = true
		}
		if o := fields[i].Owner; o != nil {
			for _, name := range o.Names {
				h[plainName(name)] = true
			}
		}
	}
	delete(h, "")
	return h
}

// count says how many cells of a row are such names.
func (known headings) count(r Row) int {
	n := 0
	for _, c := range r.Cells {
		if known.has(c.Text) {
			n++
		}
	}
	return n
}

func (known headings) has(heading string) bool {
	return slices.ContainsFunc(spellings(heading), func(s string) bool { return known[s] })
}

func (known headings) matches(header []string) int {
	n := 0
	for _, h := range header {
		if known.has(h) || known.has(lastName(h)) {
			n++
		}
	}
	return n
}

// wholeNames are those that mean this field wherever they stand.
func (f *Field) wholeNames() []string {
	names := append([]string{f.Title.ZH, f.Title.EN, f.Key}, f.Synonyms...)
	if f.Owner != nil {
		for _, owner := range f.Owner.Names {
			for _, name := range f.Names {
				names = append(names, owner+name)
			}
		}
	}
	return names
}

// guesser maps columns whose names leave no doubt. What 电话 means depends on
// the column before it: behind 被申请人 it is the respondent's.
type guesser struct {
	header []string
	fields []Field
	m      Mapping
	used   map[string]bool
	closed map[int]bool // columns whose upper heading names a person who has no such field
}

// Guess maps columns to fields by their names where these leave no doubt.
// No field is used twice.
func Guess(header []string, fields []Field) Mapping { return GuessRest(header, fields, nil) }

// GuessRest is Guess for a table of whose columns some were named before, by ColumnNames. The field "" leaves a column out.
func GuessRest(header []string, fields []Field, named map[string]string) Mapping {
	g := guesser{header: header, fields: fields, m: make(Mapping, len(header)), used: map[string]bool{}, closed: map[int]bool{}}
	said := map[int]bool{}
	for i, name := range ColumnNames(header) {
		key, given := named[name]
		if f := g.field(key); f != nil && (f.Several || !g.used[key]) || given && key == "" {
			g.take(i, f)
			g.closed[i], said[i] = true, true
		}
	}
	g.each(func(i int, h string) *Field { return g.named(h) })
	g.preferExact()
	g.owners()
	g.each(func(i int, h string) *Field { return g.named(lastName(h)) })
	g.doubt(said)
	g.pairTimes()
	return g.m
}

// ColumnNames gives every column a name of its own, also one without a heading or with a repeated one.
func ColumnNames(header []string) []string {
	names := make([]string, len(header))
	for i, heading := range header {
		if names[i] = strings.TrimSpace(heading); names[i] == "" || slices.Contains(names[:i], names[i]) {
			names[i] = strings.TrimSpace(fmt.Sprintf("%s 第%d列", names[i], i+1))
		}
	}
	return names
}

// preferExact gives a field to the column that has an earlier one of its names: 工单编号 goes before 编号.
func (g *guesser) preferExact() {
	for i := range g.m {
		f := g.field(g.m[i])
		if f == nil || g.closed[i] || f.Owner != nil {
			continue
		}
		best, names := i, f.wholeNames()
		rank := func(column int) int {
			return slices.IndexFunc(names, func(n string) bool { return slices.Contains(spellings(g.header[column]), plainName(n)) })
		}
		for other := range g.header {
			if g.m[other] == "" && !g.closed[other] && rank(other) >= 0 && rank(other) < rank(best) {
				best = other
			}
		}
		g.m[i], g.m[best] = "", f.Key
	}
}

var dayOrTime = strings.NewReplacer("日期", "时间", "时间", "日期")

// pairTimes gives 受理日期 beside 受理时间 the same field, if that takes several columns.
func (g *guesser) pairTimes() {
	for i, key := range slices.Clone(g.m) {
		other := slices.Index(g.header, dayOrTime.Replace(g.header[i]))
		if f := g.field(key); f != nil && f.Several && other >= 0 && g.m[other] == "" && !g.closed[other] {
			g.m[other] = key
		}
	}
}

// somebody is a heading for a person that the list has no field for.
var (
	somebody  = regexp.MustCompile(`(主任|书记|支书|文书|干部|组长|所长|站长|会长|负责人|联系人|领导)$`)
	telephone = regexp.MustCompile(`^(联系|手机)?(电话|手机|方式)(号码?)?$|^手机号码?$`)
)

// doubt gives back a telephone that stands behind such a person: it is theirs
// and not the unit's.
func (g *guesser) doubt(said map[int]bool) {
	for i, h := range g.header {
		f := g.field(g.m[i])
		if said[i] {
			continue
		}
		upper, _, _ := strings.Cut(h, "/")
		if f != nil && f.Owner == nil && !f.Whole && telephone.MatchString(plainName(lastName(h))) &&
			(i > 0 && g.m[i-1] == "" && somebody.MatchString(plainName(g.header[i-1])) || somebody.MatchString(plainName(upper))) {
			g.m[i] = ""
		}
		if f != nil && f.Type == TypePoint && g.used[f.Key+lngKey] && g.used[f.Key+latKey] { // Beside these, 位置 is an address.
			g.m[i] = ""
		}
	}
}

// each asks for the field of every column that has none yet.
func (g *guesser) each(find func(i int, heading string) *Field) {
	for i, h := range g.header {
		if g.m[i] == "" && h != "" && !g.closed[i] {
			g.take(i, find(i, h))
		}
	}
}

func (g *guesser) take(i int, f *Field) {
	if f != nil {
		g.m[i], g.used[f.Key] = f.Key, true
	}
}

// named finds the free field that a heading names as a whole.
func (g *guesser) named(heading string) *Field {
	for _, name := range spellings(heading) {
		for i := range g.fields {
			f := &g.fields[i]
			if !g.used[f.Key] && slices.ContainsFunc(f.wholeNames(), func(n string) bool { return plainName(n) == name }) {
				return f
			}
		}
	}
	return nil
}

// owners maps headings such as 姓名 and 电话 by the person before them.
func (g *guesser) owners() {
	var at *Owner
	for i, h := range g.header {
		upper, lower, merged := strings.Cut(h, "/")
		if f := g.field(g.m[i]); f != nil {
			at = f.Owner
			continue
		}
		if g.closed[i] {
			continue
		}
		if owner := g.owner(upper); merged && owner != nil {
			at = owner
			if g.take(i, g.within(owner, lower)); g.m[i] == "" && g.owner(lower) != nil { // 当事人 stands over both sides.
				at = nil
				g.take(i, g.named(lower))
			}
			g.closed[i] = g.m[i] == ""
			continue
		}
		if at != nil {
			g.take(i, g.within(at, h))
		}
		if g.m[i] == "" {
			if f := g.next(h); f != nil {
				g.take(i, f)
				at = f.Owner
			}
		}
	}
}

func (g *guesser) field(key string) *Field {
	i := slices.IndexFunc(g.fields, func(f Field) bool { return key != "" && f.Key == key })
	if i < 0 {
		return nil
	}
	return &g.fields[i]
}

func (g *guesser) owner(heading string) *Owner {
	for i := range g.fields {
		if o := g.fields[i].Owner; o != nil &&
			slices.ContainsFunc(o.Names, func(n string) bool { return plainName(n) == plainName(heading) }) {
			return o
		}
	}
	return nil
}

// within finds the free field of an entry that a heading names.
func (g *guesser) within(o *Owner, heading string) *Field {
	for i := range g.fields {
		f := &g.fields[i]
		if f.Owner == o && !g.used[f.Key] && f.isCalled(heading) {
			return f
		}
	}
	return nil
}

func (f *Field) isCalled(heading string) bool {
	return slices.ContainsFunc(f.Names, func(n string) bool { return plainName(n) == plainName(heading) })
}

// next is the name of the first person that no column speaks of: a second
// 姓名 begins the second one.
func (g *guesser) next(heading string) *Field {
	begun := map[*Owner]bool{}
	for i := range g.fields {
		if g.used[g.fields[i].Key] {
			begun[g.fields[i].Owner] = true
		}
	}
	for i := range g.fields {
		if f := &g.fields[i]; f.Owner != nil && !begun[f.Owner] && f.isCalled("姓名") && f.isCalled(heading) {
			return f
		}
	}
	return nil
}

// Propose names, for columns without a field, the free one whose name is
// most alike. A person should confirm it: 主任电话 is no public telephone.
func Propose(header []string, fields []Field, m Mapping) Mapping {
	out, used := make(Mapping, len(header)), map[string]bool{}
	for _, key := range m {
		used[key] = true
	}
	for i, h := range header {
		if m[i] != "" || h == "" {
			continue
		}
		best := 0
		for j := range fields {
			f := &fields[j]
			if used[f.Key] || f.Helper || f.Type == TypePoint && used[f.Key+lngKey] ||
				f.Owner != nil && !slices.ContainsFunc(f.Owner.Names, func(n string) bool { return strings.Contains(h, n) }) {
				continue
			}
			if member := plainName(h[strings.LastIndexByte(h, '.')+1:]); slices.Contains(f.Hints, member) {
				best, out[i] = math.MaxInt, f.Key
			}
			for _, name := range f.wholeNames() {
				if score := containsName(h, name); score > best && !f.lessThanItsName(h, name) {
					best, out[i] = score, f.Key
				}
			}
		}
		used[out[i]] = true
	}
	return out
}

// lessThanItsName: a matter has many dates, and what tells them apart is the
// whole name: 受理日期 is not 法院受理日期.
func (f *Field) lessThanItsName(header, name string) bool {
	return (f.Whole || f.Type == TypeDate || f.Type == TypeDateTime) && !strings.Contains(plainName(lastName(header)), plainName(name))
}

func lastName(header string) string { return header[strings.LastIndexByte(header, '/')+1:] }

// containsName scores by the length of what the names share; one character
// proves nothing.
func containsName(header, name string) int {
	h, n := plainName(lastName(header)), plainName(name)
	short := min(len([]rune(h)), len([]rune(n)))
	if short < 2 || !strings.Contains(h, n) && !strings.Contains(n, h) {
		return 0
	}
	return short
}

var (
	// unitTail is a unit that stands behind a heading without brackets.
	unitTail = regexp.MustCompile(`(/(单位)?:?[亿万千百]*(元|人|户|件|次|亩|岁|[毫厘分]?米|[mcd]?m|小时|分钟)|[十百千]?[亿万千百](元|人|户|件|次))$`)
	// matterWord says only that the heading speaks of the matter itself.
	matterWord = regexp.MustCompile(`^(案件|纠纷|事件|事项|信访|所属|所在)`)
)

// spellings are the forms in which a heading may be known: as it stands, in
// one word with the heading above it, without its unit, without 案件.
func spellings(heading string) []string {
	heading = strings.ToLower(fold(heading))
	if unit := unitTail.FindString(heading); unit != "" {
		heading = strings.TrimSuffix(heading, unit)
	}
	name := plainName(strings.ReplaceAll(heading, "/", ""))
	out := []string{name}
	if rest := matterWord.ReplaceAllString(name, ""); rest != name && len([]rune(rest)) > 1 {
		out = append(out, rest)
	}
	if mayHoldPoints(name) && withoutDatum(name) != name {
		out = append(out, withoutDatum(name))
	}
	if name == "" {
		return nil
	}
	return out
}

// plainName removes what differs between forms: width, case, spaces, marks
// of required columns and remarks in brackets.
func plainName(s string) string {
	s = strings.ToLower(fold(s))
	if i := strings.IndexAny(s, "([【"); i > 0 {
		s = s[:i]
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || strings.ContainsRune("*:_-.·", r) {
			return -1
		}
		return r
	}, s)
}
