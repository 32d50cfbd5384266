package sensors

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/model/integration"
)

// SignalPreview feeds the mapping screen with one message of a system: the one that the query names, or else the last.
type SignalPreview struct {
	At       int64                       `json:"at"` // when that message came; 0 if none has
	Fields   []integration.MappingField  `json:"fields"`
	Columns  []integration.MappingColumn `json:"columns"`
	Signals  []string                    `json:"signals"` // as the box would take them, in words
	Problems []string                    `json:"problems"`
	Sample   string                      `json:"sample,omitempty"`  // the id of that message
	Samples  []SignalSample              `json:"samples,omitempty"` // that message and the last of every other shape, the newest first
}

// SignalSample is a message that can be chosen on the mapping screen.
type SignalSample struct {
	ID    string   `json:"id"`
	At    int64    `json:"at"`
	Paths []string `json:"paths"` // those that not all of the messages have
}

var signalTitles = map[string]domain.Text{
	"device": {ZH: "设备编号", EN: "Number of the device"},
	"value":  {ZH: "读数", EN: "Reading"},
	"rain":   {ZH: "雨量", EN: "Rain"},
	"alarm":  {ZH: "是否报警", EN: "Alarm or normal"},
	"at":     {ZH: "测量时间", EN: "Time of the reading"},
	"text":   {ZH: "说明", EN: "Remark"},
	"test":   {ZH: "是否测试", EN: "Whether it is a test"},
}

// usualNames are the names of the members that usually hold each key, in lower case and without _ or -.
var usualNames = map[string]*regexp.Regexp{
	"device": regexp.MustCompile(`^(dev(ice)?(eui|id|no|sn|code)?|imei|sn|stcd|设备编号|测站编码)$`),
	"value":  regexp.MustCompile(`^(value|(water)?level|z|depth|concentration|ppm|读数|水位|浓度)$`),
	"rain":   regexp.MustCompile(`^(rain(fall)?(total|mm)?|drp|precipitation|降?雨量)$`),
	"alarm": regexp.MustCompile(`^((is|smoke|fire|gas)?alarm|smoke|fire|sos|panic|press(ed)?|button)(status|state|detected)?$` +
		`|^(报警|告警|火警)(状态)?$`),
	"at":   regexp.MustCompile(`^(at|ts|tm|(date|report|collect)?time(stamp)?|(采集|上报)?时间)$`),
	"text": regexp.MustCompile(`^(text|remark|desc(ription)?|说明|备注)$`),
	"test": regexp.MustCompile(`^((is)?test|测试)$`),
}

var withoutMarks = strings.NewReplacer("_", "", "-", "", "[]", "")

// memberName is the last name of a path, as usualNames has it. A member "value" is named by the one above it, as in level.value.
func memberName(path string) string {
	names := strings.Split(strings.ToLower(withoutMarks.Replace(path)), ".")
	if n := len(names); n > 2 && names[n-1] == "value" {
		names = names[:n-1]
	}
	return names[len(names)-1]
}

// proposal guesses a key from a path.
func proposal(path string) string {
	for _, key := range integration.SignalKeys {
		if usualNames[key].MatchString(memberName(path)) {
			return key
		}
	}
	return ""
}

func (b *Sensors) preview(c integration.Call, in integration.SignalMapping) (SignalPreview, error) {
	out := SignalPreview{Columns: []integration.MappingColumn{}, Signals: []string{}, Problems: []string{}}
	lang, r := c.Caller.Lang, readerOf(in)
	for _, key := range integration.SignalKeys {
		out.Fields = append(out.Fields, integration.MappingField{Key: key, Title: signalTitles[key].In(lang), Required: key == "device"})
	}
	shown, choices := b.integrations.ShowSample(c.System, integration.Alarms, c.Query("sample"))
	body := shown.Body
	if body == nil {
		out.Columns = append(out.Columns, r.columns(nil)...)
		return out, nil
	}
	out.Sample, out.Samples = shown.ID, describeSamples(choices)
	out.At, out.Columns = shown.At.UnixMilli(), append(out.Columns, r.columns(body.Items(r.list()))...)
	if err := b.catchUp(c.Context); err != nil {
		return out, err
	}
	sensors, err := b.of(c.System.Tenant)
	entries, refused := r.read(body)
	problems := &receipt{lang: lang}
	problems.name(refused)
	for _, e := range entries {
		problems.name(e.lost)
		if problems.name(e.doubt); e.Device == "" {
			continue
		}
		for _, signal := range signalsOf(e, sensors) {
			out.Signals = append(out.Signals, describe(signal, sensors[deviceKey(signal.Device)] != nil, lang))
		}
	}
	out.Problems = append(out.Problems, problems.Problems...)
	return out, err
}

func describeSamples(all []integration.Sample) (out []SignalSample) {
	count := map[string]int{}
	for _, sample := range all {
		for _, path := range sample.Shape {
			count[path]++
		}
	}
	for _, sample := range all {
		own := slices.DeleteFunc(append([]string{}, sample.Shape...), func(path string) bool { return count[path] == len(all) })
		out = append(out, SignalSample{sample.ID, sample.At.UnixMilli(), own})
	}
	return out
}

// columns lists the paths of a sample and of the mapping. Those that are mapped or proposed come first.
func (r reader) columns(items []integration.Item) (columns []integration.MappingColumn) {
	paths, mapped, taken := integration.Paths(items), map[string]string{}, map[string]bool{}
	for _, c := range r.paths {
		if mapped[c.Heading] = c.Key; slices.Contains(paths, c.Heading) {
			taken[c.Key] = true
		} else {
			paths = append(paths, c.Heading)
		}
	}
	slices.SortStableFunc(paths, func(x, y string) int { return strings.Count(x, ".") - strings.Count(y, ".") })
	for _, path := range paths {
		column := integration.MappingColumn{Header: path, Field: mapped[path]}
		for _, item := range items {
			column.Sample = cmp.Or(column.Sample, integration.Plain(item[path], 80))
		}
		if key := proposal(path); column.Field == "" && column.Sample != "" && key != "" && !taken[key] {
			column.Proposed, taken[key] = key, true
		}
		columns = append(columns, column)
	}
	rank := func(c integration.MappingColumn) int {
		if c.Field != "" || c.Proposed != "" {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(columns, func(x, y integration.MappingColumn) int { return rank(x) - rank(y) })
	return columns
}

func describe(in observation, registered bool, lang string) string {
	var parts []string
	say := func(zh, en, value string) { parts = append(parts, domain.Text{ZH: zh, EN: en}.In(lang)+value) }
	if say("设备 ", "Device ", integration.Plain(in.Device, 60)); !registered {
		say("还不在“感知设备”台账里", "not yet in the register of sensors", "")
	}
	if in.Value != nil {
		say("读数 ", "reading ", strconv.FormatFloat(*in.Value, 'f', -1, 64))
	}
	switch {
	case in.Test:
		say("测试", "a test", "")
	case in.Alarm:
		say("报警", "alarm", "")
	case in.alarmPath != "":
		say("正常，没有报警", "normal, no alarm", "")
	case in.Value == nil:
		say("没有读数，也没有报警", "neither a reading nor an alarm", "")
	}
	if in.timed {
		parts = append(parts, in.at.In(records.Local).Format("2006-01-02 15:04:05"))
	}
	return strings.Join(parts, " · ")
}
