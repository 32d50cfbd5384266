package lists

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/sheet"
)

// What a person should see of a table before it counts: how its cells will be
// stored, and what of it stays behind.

// samples are values of each column as they will be stored.
type samples struct {
	job    *ImportJob
	format []func(any) string
	key    []string
	plain  []bool // codes and names of offices, which look like numbers of persons
}

const mostSamples = 3

func (j *ImportJob) newSamples(p *policy.Policy) *samples {
	n := len(j.mapping)
	s := &samples{job: j, format: make([]func(any) string, n), plain: make([]bool, n), key: slices.Clone(j.mapping)}
	j.view.Samples = make([][]string, len(j.mapping))
	for i := range j.view.Samples {
		j.view.Samples[i] = []string{}
	}
	for i, key := range j.mapping {
		f := j.list.field(key)
		if f != nil && f.Helper { // the day of a time is stored with it, and so is the part of a point
			s.key[i] = key[:strings.LastIndexByte(key, '/')]
			f = j.list.field(s.key[i])
		}
		switch {
		case f == nil:
		case f.Type == sheet.TypePoint && s.key[i] != key:
			s.plain[i], s.format[i] = true, func(v any) string { return partOfPoint(key, v.(sheet.Point)) }
		case f.Type == sheet.TypeOrg || f.Type == sheet.TypeOrgs:
			s.plain[i], s.format[i] = true, func(v any) string { return orgNames(p, v) }
		case f.Type == sheet.TypeCode: // by its name, also where several codes share it
			s.plain[i], s.format[i] = true, func(v any) string { return j.list.codeName(f.Key, records.Text(v)).ZH }
		case f.Type == sheet.TypePhone: // masked however its digits are grouped
			s.format[i] = func(v any) string {
				if n := domain.NormalNumber(records.Text(v)); len(n) == 11 && n[0] == '1' {
					return n
				}
				return records.Text(v)
			}
		default:
			s.plain[i], s.format[i] = j.list.Def.ID == records.KindOrganisation, f.Formatter()
		}
	}
	return s
}

func (s *samples) add(row sheet.Record) {
	for i, format := range s.format {
		column := &s.job.view.Samples[i]
		v := row.Values[s.key[i]]
		if format == nil || v == nil || len(*column) == mostSamples {
			continue
		}
		value := format(v)
		if !s.plain[i] {
			value = domain.MaskText(value)
		}
		if value = records.Clip(value); !slices.Contains(*column, value) {
			*column = append(*column, value)
		}
	}
}

// partOfPoint is what a column holds of a point as it will be stored.
func partOfPoint(key string, p sheet.Point) string {
	switch path.Base(key) {
	case "lng":
		return sheet.FormatDegrees(p.Lng)
	case "lat":
		return sheet.FormatDegrees(p.Lat)
	}
	return "WGS-84"
}

// orgNames are those of one organisation or several.
func orgNames(p *policy.Policy, v any) string {
	codes, several := v.([]string)
	if !several {
		codes = []string{records.Text(v)}
	}
	names := make([]string, len(codes))
	for i, code := range codes {
		names[i] = p.ByCode[code].Name
	}
	return strings.Join(names, "、")
}

// asideNames say why a row is no record.
var asideNames = map[sheet.Aside]domain.Text{
	sheet.AsideTotal:  {ZH: "合计", EN: "Total"},
	sheet.AsideNote:   {ZH: "表注", EN: "Note"},
	sheet.AsideHeader: {ZH: "重复的表头", EN: "Repeated header"},
	sheet.AsideGroup:  {ZH: "分组标题", EN: "Group title"},
	sheet.AsideHidden: {ZH: "表格中隐藏的行", EN: "Hidden in the table"},
}

const maxAsides = 100

func asidesView(c policy.Caller, rows []sheet.AsideRow) []api.ImportAside {
	out := []api.ImportAside{}
	for _, r := range rows[:min(len(rows), maxAsides)] {
		out = append(out, api.ImportAside{Sheet: r.Sheet, Row: r.Number, Why: asideNames[r.Why].In(c.Lang), Text: domain.MaskText(r.Text)})
	}
	return out
}

// unread names what the file holds and the import leaves behind.
func (j *ImportJob) unread() []domain.Text {
	var out []domain.Text
	say := func(zh, en string) { out = append(out, domain.Text{ZH: zh, EN: en}) }
	if names := j.table.Unread; len(names) > 0 {
		say("没有读取这些工作表："+strings.Join(names, "、"), "These sheets were not read: "+strings.Join(names, ", "))
	}
	var left []string
	for i, c := range j.view.Columns {
		if j.mapping[i] == "" && c.Sample != "" && !isCounter(c.Header) && !isMistakes(c.Header) {
			left = append(left, c.Header)
		}
	}
	if len(left) > 0 {
		say("这些列有内容但不导入："+strings.Join(left, "、"), "These columns hold something and are left out: "+strings.Join(left, ", "))
	}
	if n := j.table.Hidden; n > 0 && !j.view.SkipHidden {
		say(fmt.Sprintf("表格中有 %d 行是隐藏的（筛选或手工），也会导入", n), fmt.Sprintf("Hidden rows that will be imported too: %d.", n))
	}
	return out
}

// isCounter: running numbers are of the sheet of paper, and nobody misses them.
func isCounter(header string) bool {
	return slices.Contains([]string{"", "序号", "序", "编号序", "No.", "no"}, header)
}

// standingNotes say how the matters of a list stand, and who of theirs is unknown.
func (j *ImportJob) standingNotes(former int) []domain.Text {
	var out []domain.Text
	if n := j.totals.open; n > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("%d 件按在办导入，期限从原受理日期起算；%d 件作为历史存档", n, j.totals.rows-n),
			EN: fmt.Sprintf(
				"%d matters go on here, their time counts from the day of the list; %d are filed as history.",
				n,
				j.totals.rows-n,
			)})
	}
	if j.totals.overdue > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 件在办事项已经超期，导入后会标出，但不逐件报警", j.totals.overdue),
			EN: fmt.Sprintf("Overdue open matters: %d. They will be marked, and no alarm rings for each.", j.totals.overdue)})
	}
	if j.totals.unsince > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("有 %d 件在办事项没有受理或登记日期，期限从导入时起算", j.totals.unsince),
			EN: fmt.Sprintf("Open matters without a date of acceptance: %d. Their time counts from the import.", j.totals.unsince)})
	}
	if former > 0 {
		out = append(out, domain.Text{ZH: fmt.Sprintf("已办结事项中有 %d 处承办人没有账号，不登记承办人", former),
			EN: fmt.Sprintf("Handlers of ended matters who have no account and are left out: %d.", former)})
	}
	return out
}
