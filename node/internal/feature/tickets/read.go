package tickets

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/health"
	"github.com/fengqiao/fengqiao/node/internal/integration"
	"github.com/fengqiao/fengqiao/node/internal/records"
	"github.com/fengqiao/fengqiao/node/sheet"
)

// ticket is one row, by the keys of integration.KeysIn.
type ticket struct {
	row     int
	text    map[string]string
	at, due int64
	more    []string     // what no key has, with its heading
	private []string     // the same, where it may say who the caller is
	wrong   *domain.Text // it cannot be taken
	// runningNumber: its number looks like that of a row, which another ticket has tomorrow.
	runningNumber bool
}

const (
	keyIgnore = "ignore"
	mostChars = 32_000
)

// headings are what hotlines, police and petition offices call their columns, the most exact first.
var headings = map[string]string{
	"number":   "工单编号 工单号 受理编号 诉求编号 接警单编号 接警单号 警情编号 信访编号 信访件编号 事项编号 留言编号 流水号 编号 单号",
	"title":    "标题 工单标题 诉求标题 主题 事项名称 概况",
	"content":  "内容 诉求内容 工单内容 反映内容 来电内容 问题描述 报警内容 简要警情 信访内容 主要诉求 市民诉求 留言详情",
	"name":     "来电人 反映人 诉求人 报警人 信访人 来电人姓名 诉求人姓名 反映人姓名 报警人姓名 信访人姓名 市民姓名 姓名 联系人",
	"phone":    "联系电话 来电号码 报警电话 诉求人手机号 诉求人电话 来电人电话 反映人电话 报警人电话 手机号 手机号码 电话号码 电话 联系方式",
	"idcard":   "身份证号 证件号码",
	"place":    "事发地址 事发地点 发生地点 警情地址 详细地址 地址",
	"village":  "村社 村（社区） 所属村社 所属社区 行政村",
	"township": "乡镇 所属镇街 镇街 乡镇（街道） 承办单位",
	"type":     "诉求类型 工单类型 问题类别 警情类别 信访目的 类别 类型",
	"urgency":  "紧急程度 工单级别 优先级",
	"at":       "受理时间 来电时间 派单时间 报警时间 登记时间 信访日期",
	"due":      "办理期限 截止时间 要求完成时间 办结时限 限办日期 到期时间",

	"confidential": "是否保密 是否要求保密 要求保密 保密 保密标识",
	"respondent":   "被反映单位 被反映对象 被投诉单位 被投诉对象 涉事单位",
	"people":       "信访人数 来访人数 联名人数",
}

// fieldsOf knows the system's own headings beside the usual ones.
func fieldsOf(s *integration.System) (out []sheet.Field) {
	for _, key := range slices.DeleteFunc(slices.Clone(integration.KeysIn), func(key string) bool { return key == keyIgnore }) {
		if slices.Contains(petitionKeys, key) && s.Source != integration.SourcePetition {
			continue
		}
		names := append(strings.Fields(headings[key]), key)
		for _, own := range integration.Columns(s.ColumnsIn) {
			if own.Key == key {
				names = append(names, own.Heading)
			}
		}
		f := sheet.Field{Key: key, Title: domain.Text{ZH: names[0], EN: key}, Synonyms: names[1:], Type: sheet.TypeText, Max: mostChars,
			Whole: true, Required: key == "number" || key == "content"}
		if key == "at" || key == "due" {
			f.Type, f.Future = sheet.TypeDateTime, true
		}
		out = append(out, f)
	}
	return out
}

// mappingOf lets what the administrator named stand before what is guessed.
func mappingOf(s *integration.System, header []string, fields []sheet.Field) (m sheet.Mapping, ignored []bool) {
	named := map[string]string{}
	for _, own := range integration.Columns(s.ColumnsIn) {
		named[own.Heading] = own.Key
	}
	exact := mostExact(header, headings["number"])
	if exact != "" && named[exact] == "" && !slices.Contains(slices.Collect(maps.Values(named)), "number") {
		named[exact] = "number" // and not a running number that stands before it
	}
	rest := slices.Clone(header)
	for i, h := range header {
		if key, is := named[strings.TrimSpace(h)]; is {
			rest[i], fields = "", slices.DeleteFunc(slices.Clone(fields), func(f sheet.Field) bool { return f.Key == key })
		}
	}
	m, ignored = sheet.Guess(rest, fields), make([]bool, len(header))
	for i, h := range header {
		key := named[strings.TrimSpace(h)]
		if ignored[i] = key == keyIgnore || h == "序号"; key != "" && key != keyIgnore && !slices.Contains(m, key) {
			m[i] = key
		}
	}
	return m, ignored
}

// mostExact returns the first of the usual headings that a table has, or "".
func mostExact(header []string, usual string) string {
	for _, name := range strings.Fields(usual) {
		if slices.ContainsFunc(header, func(h string) bool { return strings.TrimSpace(h) == name }) {
			return name
		}
	}
	return ""
}

// readFile gives the rows, or why none can be read. header is its row, 0 where nobody knows.
func (b *Tickets) readFile(s *integration.System, name string, file []byte, header int) (rows []ticket, problem *domain.Text, err error) {
	fields := fieldsOf(s)
	t, err := sheet.ReadFor(fields, bytes.NewReader(file), int64(len(file)), sheet.Options{Name: name, Header: header})
	if err != nil {
		return unreadable(err)
	}
	defer func() { err = errors.Join(err, t.Close()) }()
	m, ignored := mappingOf(s, t.Header, fields)
	for _, f := range fields {
		if f.Required && !slices.Contains(m, f.Key) {
			return nil, new(domain.Text{ZH: "找不到“" + f.Title.ZH + "”这一列，对方可能改了列名；请在设置里写明 列名=" + f.Key,
				EN: "No column holds the " + f.Key + "; its heading may have changed. Name it in the settings as heading=" + f.Key + "."}), nil
		}
	}
	converter, err := sheet.NewConverter(t, fields, m, nil, b.integrations.Now())
	if err != nil {
		return unreadable(err)
	}
	for row, err := range t.Rows() {
		if err != nil {
			return unreadable(err)
		}
		rows = append(rows, ticketOf(t.Header, m, ignored, row, converter.Convert(row)))
	}
	if len(rows) > 0 && t.Format == sheet.CSV && brokenOff(file) {
		rows[len(rows)-1].wrong = new(health.Say("文件在这一行断了，请对方重发；已收下的不会重复", "The file breaks off here. Have it sent again."))
	}
	return rows, nil, nil
}

func unreadable(err error) ([]ticket, *domain.Text, error) {
	var file *sheet.FileError
	if errors.As(err, &file) {
		return nil, &file.Message, nil
	}
	return nil, nil, err
}

// brokenOff reports whether the last line has no end, and fewer cells than the one before.
func brokenOff(file []byte) bool {
	lines := csv.NewReader(bytes.NewReader(file))
	lines.FieldsPerRecord, lines.LazyQuotes = -1, true
	all, err := lines.ReadAll()
	return err == nil && len(all) > 1 && !bytes.HasSuffix(file, []byte("\n")) && len(all[len(all)-1]) < len(all[len(all)-2])
}

var shortNumber = regexp.MustCompile(`^\d{1,4}$`)

func ticketOf(header []string, m sheet.Mapping, ignored []bool, row sheet.Row, read sheet.Record) ticket {
	t := ticket{row: row.Number, text: map[string]string{}}
	for i, key := range m {
		cell, value := integration.Plain(cmp.Or(row.Cells[i].Shown, row.Cells[i].Text), mostChars), read.Values[key]
		exact, byMachine := machineTime(cell)
		switch at, isTime := value.(int64); {
		case ignored[i] || cell == "":
		case key == "due" && byMachine:
			t.due = exact
		case key == "at" && byMachine:
			t.at = exact
		case value == nil && (personalHeading.MatchString(header[i]) || domain.MaskText(cell) != cell):
			t.private = append(t.private, cmp.Or(header[i], "其他")+"："+cell)
		case value == nil:
			t.more = append(t.more, cmp.Or(header[i], "其他")+"："+cell)
		case key == "due" && isTime:
			if t.due = at; !strings.ContainsAny(cell, ":：时点") { // a day lasts to its end
				t.due += (24*time.Hour - time.Minute).Milliseconds()
			}
		case isTime:
			t.at = at
		default:
			t.text[key] = integration.Plain(records.Text(value), mostChars)
		}
	}
	if column := slices.Index(m, "number"); column >= 0 {
		t.runningNumber = strings.TrimSpace(header[column]) == "编号" && shortNumber.MatchString(t.text["number"])
	}
	for _, e := range read.Errors {
		if e.Column > 0 && (m[e.Column-1] == "number" || m[e.Column-1] == "content") {
			t.wrong = &domain.Text{ZH: "“" + e.Header + "”：" + e.Message.ZH, EN: e.Header + ": " + e.Message.EN}
		}
	}
	if t.wrong == nil && (t.text["number"] == "" || t.text["content"] == "" || len([]rune(t.text["number"])) > 60) {
		t.wrong = new(health.Say("缺少工单编号（最多 60 字）或内容", "The number (at most 60 characters) or the content is missing."))
	}
	return t
}

// readObjects reads a request as the table that it stands for.
func (b *Tickets) readObjects(s *integration.System, objects []map[string]any) ([]ticket, *domain.Text, error) {
	names := map[string]bool{}
	for _, o := range objects {
		for name := range o {
			names[name] = true
		}
	}
	header := slices.Sorted(maps.Keys(names))
	table := [][]string{header}
	for _, o := range objects {
		line := make([]string, len(header))
		for i, name := range header {
			line[i] = cellOf(o[name])
		}
		table = append(table, line)
	}
	file := bytes.NewBufferString("\ufeff")
	if err := csv.NewWriter(file).WriteAll(table); err != nil {
		return nil, nil, err
	}
	rows, problem, err := b.readFile(s, "request.csv", file.Bytes(), 1)
	for i := range rows {
		rows[i].row-- // the first ticket is 1
	}
	return rows, problem, err
}

func cellOf(value any) string {
	if value == nil {
		return ""
	}
	text := integration.Plain(fmt.Sprint(value), mostChars+1)
	if len([]rune(text)) > mostChars {
		return integration.Plain(text, mostChars-30) + "\n（原文过长，以下省略，请到来源系统查看）"
	}
	if at, err := time.Parse(time.RFC3339, text); err == nil {
		return at.In(records.Local).Format(time.DateTime)
	}
	return text
}
