package matter

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/lib/clock"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// Input is what a person gives with a step: values by field path, the
// reserved inputs without their underscore, and a note.
type Input struct {
	Fields map[string]any
	Inputs map[string]any
	Note   string
	// Answer is the step's text for outsiders. If it is nil, the box chooses a safe default.
	Answer *string `json:",omitempty"`
	// Wording is what units are to read of a report from now on.
	Wording string `json:",omitempty"`
	// Contact gives the reporter's name and number to the unit that gets the matter with this step.
	Contact bool `json:",omitempty"`
	// KeepDispatch leaves the source of a case with its unit, although the request restricts the case.
	KeepDispatch bool `json:",omitempty"`

	Said string `json:"-"` // words of others, which follow the note: see view.quoteUnapplied
	// Signer is the name that somebody without an account gave with an answer for a unit.
	Signer string `json:"-"`
	// Verified is set on a result that the same form goes on to verify.
	Verified bool `json:"-"`
	// Relay is set if the box writes down the words of a citizen or another system, so that they are screened.
	Relay Relay `json:"-"`
	// From is the record whose values a new one copies. Its codes pass even if this release does not know them.
	From envelope.RecordID `json:"-"`
}

const (
	MaxNote     = 4000 // characters
	pointSnap   = 1000 // 1e-6 degree: about 100 m
	earliestDay = "1949-10-01"
)

// Values is an Input in the types of an operation.
type Values struct {
	Open map[string]any // is stored unencrypted: codes, numbers, references and labels
	Text []TextValue    // is stored encrypted
}

type TextValue struct {
	Path  string
	Value string
	mask  domain.Mask
}

// Reader turns input into typed values and collects what is wrong.
type Reader struct {
	P     *policy.Policy
	By    policy.Caller
	given map[string]any
	from  envelope.RecordID // see Input.From
	Box   *Matters
	Def   *domain.Definition
	now   time.Time
	Out   Values
	wrong errs.InputError

	failed error // to read what the input was to be held to
}

func (b *Matters) readInput(p *policy.Policy, by policy.Caller, def *domain.Definition, step *domain.Step, in Input) (Values, error) {
	now, _ := b.Ledger.Clock.Now()
	rd := &Reader{P: p, By: by, given: in.Fields, from: in.From, Box: b, Def: def, now: time.UnixMilli(now),
		Out: Values{Open: map[string]any{}}}
	for _, path := range SortedKeys(in.Fields) {
		field, ok := def.FieldAt(path)
		if !ok {
			rd.wrong.Add(path, "unknown_field", "没有这个字段", "There is no such field.")
			continue
		}
		rd.value(path, field, in.Fields[path])
	}
	for _, name := range SortedKeys(in.Inputs) {
		rd.input(step, name, in.Inputs[name])
	}
	rd.note(step, in.Note)
	if n := len(rd.Out.Text); in.Said != "" && n > 0 && rd.Out.Text[n-1].Path == domain.InNote {
		rd.Out.Text[n-1].Value += in.Said
	}
	if in.Signer != "" {
		rd.text(domain.InSigner, &domain.Field{Title: domain.Text{ZH: "姓名", EN: "The name"}}, in.Signer)
	}
	if rd.failed != nil {
		return rd.Out, rd.failed
	}
	if p.Box.Tenant != "" {
		rd.Out.Open = records.Recoder(rd.unit).Values(def, step, rd.Out.Open)
	}
	if code, given := rd.Out.Open["code"].(string); given && def.ID == records.KindOrganisation && step.Effect == domain.Create {
		rd.Out.Open["code"] = policy.NewCode(p, p.TenantOfCaller(by), records.Text(rd.Out.Open["level"]), code)
	}
	return rd.Out, rd.wrong.OrNil()
}

// unit returns the present code of the unit that the caller means.
func (rd *Reader) unit(code string) string {
	return rd.P.UnitMeant(rd.By, code)
}

func SortedKeys(m map[string]any) []string {
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// value reads one field. nil and "" clear it.
func (rd *Reader) value(path string, f *domain.Field, v any) {
	if v == nil || v == "" {
		rd.Out.Open[path] = nil
		return
	}
	switch {
	case path == domain.FieldAccused:
		rd.Accused(f, v)
		return
	}
	switch f.Type {
	case domain.TypeText:
		rd.text(path, f, v)
	case domain.TypeRef:
		rd.ref(path, f, v)
	case domain.TypePoint:
		rd.point(path, v)
	default:
		if value, ok := rd.open(path, f, v); ok {
			rd.Out.Open[path] = value
		}
	}
}

func (rd *Reader) text(path string, f *domain.Field, v any) {
	s, ok := v.(string)
	if !ok {
		rd.wrong.Add(path, "not_text", f.Title.ZH+"应是文字", f.Title.EN+" must be text.")
		return
	}
	limit, number := f.Max, f.Mask == domain.MaskIDCard || f.Mask == domain.MaskPhone
	if number {
		limit = 0 // blanks and words that are copied along do not count
	}
	if s, ok = rd.clean(path, f.Title, s, limit); !ok {
		return
	}
	if s, ok = rd.wellFormed(path, f, s); !ok {
		return
	}
	if number && f.Max > 0 && int64(len(s)) > f.Max {
		s = strings.ReplaceAll(s, " ", "")
	}
	if s, ok = rd.clean(path, f.Title, s, f.Max); !ok {
		return
	}
	rd.Out.Text = append(rd.Out.Text, TextValue{path, s, f.Mask})
}

// clean normalises text and checks its length in characters.
func (rd *Reader) clean(path string, title domain.Text, s string, limit int64) (string, bool) {
	s = strings.TrimSpace(norm.NFC.String(s))
	if limit == 0 {
		limit = MaxNote
	}
	if n := utf8.RuneCountInString(s); int64(n) > limit {
		rd.wrong.Add(path, "too_long", fmt.Sprintf("%s有 %d 字，最多 %d 字，请缩短或改用附件", title.ZH, n, limit),
			fmt.Sprintf("%s has %d characters, at most %d are allowed. Shorten it or attach a file.", title.EN, n, limit))
		return "", false
	}
	if !utf8.ValidString(s) ||
		strings.ContainsFunc(s, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' && r != '\r' }) {
		rd.wrong.Add(path, "bad_characters", title.ZH+"含有不可见的控制字符，请重新输入", title.EN+" contains control characters. Type it again.")
		return "", false
	}
	return s, true
}

// wellFormed checks numbers that have a form of their own, and gives them as
// everybody writes them.
func (rd *Reader) wellFormed(path string, f *domain.Field, s string) (string, bool) {
	switch f.Mask {
	case domain.MaskIDCard:
		s = domain.NormalIDCard(s)
		if !domain.ValidIDCard(s) && !domain.ValidCreditCode(s) {
			fault := domain.IDCardFault(s)
			rd.wrong.Add(path, "bad_idcard", fault.ZH, fault.EN)
			return s, false
		}
	case domain.MaskPhone:
		s = domain.NormalPhone(s)
		if !domain.ValidPhone(s) {
			fault := domain.PhoneFault(s)
			rd.wrong.Add(path, "bad_phone", fault.ZH, fault.EN)
			return s, false
		}
	}
	return s, true
}

// open reads a value that is stored in the open.
func (rd *Reader) open(path string, f *domain.Field, v any) (any, bool) {
	s, isText := v.(string)
	written := []domain.FieldType{domain.TypeLabel, domain.TypeCode, domain.TypeOrg, domain.TypeAccount, domain.TypeDate}
	if !isText && slices.Contains(written, f.Type) {
		if v != nil { // A step's input that is null was left out.
			rd.wrong.Add(path, "not_text", f.Title.ZH+"应是文字", f.Title.EN+" must be text.")
		}
		return nil, false
	}
	switch f.Type {
	case domain.TypeLabel:
		return rd.clean(path, f.Title, s, f.Max)
	case domain.TypeCode, domain.TypeOrg, domain.TypeAccount:
		s = strings.TrimSpace(s)
		return s, rd.code(path, f, s)
	case domain.TypeCodes, domain.TypeOrgs, domain.TypeLabels:
		return rd.list(path, f, v)
	case domain.TypeInt, domain.TypeMoney:
		return rd.number(path, f, v)
	case domain.TypeBool:
		on, ok := v.(bool)
		if !ok {
			rd.wrong.Add(path, "not_bool", f.Title.ZH+"应为是或否", f.Title.EN+" must be yes or no.")
		}
		return on, ok
	case domain.TypeDate:
		return s, rd.date(path, f, s)
	case domain.TypeTime:
		return rd.time(path, f, v)
	}
	rd.wrong.Add(path, "unknown_field", "没有这个字段", "There is no such field.")
	return nil, false
}

func (rd *Reader) code(path string, f *domain.Field, s string) bool {
	known := false
	switch f.Type {
	case domain.TypeOrg, domain.TypeOrgs:
		_, known = rd.P.ByCode[rd.unit(s)]
	case domain.TypeAccount:
		id, err := envelope.ParseRecordID(s)
		_, exists := rd.P.Accounts[id]
		known = err == nil && exists
	default:
		known = f.Table == "" || f.Table == "accounts" && rd.isAccount(s) || rd.Box.Ledger.Kinds.Embedded.HasCode(rd.Def, f.Table, s) ||
			rd.isFeatureCode(f.Table, s)
		if f.Table == records.TableAlarmReason && !rd.By.User.IsZero() {
			known = rd.Box.Ledger.Kinds.Embedded.IsChoice(f.Table, s)
		}
		known = known || f.Table != "accounts" && rd.stands(f.Table, s)
	}
	if !known {
		rd.wrong.Add(path, "unknown_code", f.Title.ZH+"不在可选范围内，请从列表中选择", f.Title.EN+" is not one of the choices. Pick it from the list.")
	}
	return known
}

// stands reports whether the record that is changed or copied has a code already. A later release may have written it.
func (rd *Reader) stands(table, code string) bool {
	r, err := rd.Box.Ledger.Record(rd.from)
	if err != nil {
		if !errors.Is(err, errs.ErrNotFound) {
			rd.failed = cmp.Or(rd.failed, err)
		}
		return false
	}
	def, known := rd.P.Definition(r.Definition)
	return known && slices.ContainsFunc(SortedKeys(r.Open), func(path string) bool {
		f, isField := def.FieldAt(path)
		return isField && f.Table == table && (r.Open[path] == any(code) || slices.Contains(r.List(path), code))
	})
}

func (rd *Reader) isAccount(s string) bool {
	id, err := envelope.ParseRecordID(s)
	_, ok := rd.P.Accounts[id]
	return err == nil && ok
}

func (rd *Reader) list(path string, f *domain.Field, v any) (any, bool) {
	items, ok := StringList(v)
	limit := max(f.Max, 1)
	if f.Max == 0 {
		limit = 200
	}
	if !ok || int64(len(items)) > limit {
		rd.wrong.Add(
			path,
			"bad_list",
			fmt.Sprintf("%s应为不超过 %d 项的列表", f.Title.ZH, limit),
			fmt.Sprintf("%s must be a list of at most %d.", f.Title.EN, limit),
		)
		return nil, false
	}
	for _, s := range items {
		if f.Type == domain.TypeLabels {
			continue
		}
		if !rd.code(path, f, s) {
			return nil, false
		}
	}
	return items, true
}

func StringList(v any) ([]string, bool) {
	switch v := v.(type) {
	case []string:
		return v, true
	case []any:
		out := make([]string, len(v))
		for i, item := range v {
			s, ok := item.(string)
			if !ok {
				return nil, false
			}
			out[i] = s
		}
		return out, true
	}
	return nil, false
}

func integer(v any) (int64, bool) {
	switch v := v.(type) {
	case int64:
		return v, true
	case int:
		return int64(v), true
	case float64:
		n := int64(v)
		return n, float64(n) == v
	}
	return 0, false
}

func (rd *Reader) number(path string, f *domain.Field, v any) (any, bool) {
	n, ok := integer(v)
	if !ok || n < f.Min || f.Max > 0 && n > f.Max {
		rd.wrong.Add(path, "out_of_range", fmt.Sprintf("%s应为 %d 到 %d 之间的整数", f.Title.ZH, f.Min, f.Max),
			fmt.Sprintf("%s must be a whole number from %d to %d.", f.Title.EN, f.Min, f.Max))
		return nil, false
	}
	return n, true
}

func (rd *Reader) date(path string, f *domain.Field, s string) bool {
	if _, err := time.Parse(time.DateOnly, s); err != nil {
		rd.wrong.Add(path, "bad_date", f.Title.ZH+"应写成 2026-01-31 的形式", f.Title.EN+" must be written as 2026-01-31.")
		return false
	}
	return rd.within(path, f, s)
}

func (rd *Reader) within(path string, f *domain.Field, day string) bool {
	if day < earliestDay {
		rd.wrong.Add(path, "too_early", f.Title.ZH+"早于 1949 年，请核对年份", f.Title.EN+" is before 1949. Check the year.")
		return false
	}
	if tomorrow := rd.now.In(records.Local).AddDate(0, 0, 1).Format(time.DateOnly); !f.Future && day > tomorrow {
		rd.wrong.Add(path, "in_future", f.Title.ZH+"在将来，请核对日期", f.Title.EN+" is in the future. Check the date.")
		return false
	}
	return true
}

func (rd *Reader) time(path string, f *domain.Field, v any) (any, bool) {
	ms, ok := integer(v)
	if !ok {
		rd.wrong.Add(path, "bad_time", f.Title.ZH+"应为时间", f.Title.EN+" must be a time.")
		return nil, false
	}
	at := time.UnixMilli(ms).In(records.Local)
	if at.Year() > 9999 { // Days are compared as texts, which needs years of four digits.
		rd.wrong.Add(path, "too_late", f.Title.ZH+"晚于 9999 年，请核对年份", f.Title.EN+" is after the year 9999. Check the year.")
		return nil, false
	}
	return ms, rd.within(path, f, at.Format(time.DateOnly))
}

// point takes {lng, lat} in 1e-6 degree; the exact form is sealed, the
// open form snapped to about 100 m.
func (rd *Reader) point(path string, v any) {
	m, ok := v.(map[string]any)
	lng, okLng := integer(m["lng"])
	lat, okLat := integer(m["lat"])
	if !ok || !okLng || !okLat {
		rd.wrong.Add(path, "bad_point", "位置应为整数 lng 和 lat，单位是百万分之一度", "A position has whole numbers lng and lat, in millionths of a degree.")
		return
	}
	if lng < 73_000_000 || lng > 136_000_000 || lat < 3_000_000 || lat > 54_000_000 {
		rd.wrong.Add(path, "bad_point", "位置不在中国境内，请在地图上重新选择", "The place is not in China. Pick it on the map again.")
		return
	}
	if rd.Def.Family == domain.FamilyMaster { // where an organisation stands is public
		rd.Out.Open[path+"/lng"], rd.Out.Open[path+"/lat"] = lng, lat
		return
	}
	rd.Out.Open[path+"/lng"], rd.Out.Open[path+"/lat"] = snap(lng), snap(lat)
	rd.Out.Text = append(rd.Out.Text, TextValue{Path: path + "/exact", Value: fmt.Sprintf("%d,%d", lng, lat)})
}

func snap(v int64) int64 { return (v + pointSnap/2) / pointSnap * pointSnap }

// input reads a reserved input or one that the step declares.
func (rd *Reader) input(step *domain.Step, name string, v any) {
	path := "_" + name
	for i := range step.Inputs {
		if step.Inputs[i].Key == name {
			rd.declared(path, &step.Inputs[i], v)
			return
		}
	}
	if field, ok := records.ReservedInputs[path]; ok && (path != domain.InStart || TellsWhen(step.Effect)) {
		rd.declared(path, &field, v)
		return
	}
	rd.wrong.Add(name, "unknown_field", "没有这个字段", "There is no such field.")
}

func (rd *Reader) declared(path string, f *domain.Field, v any) {
	if v == nil || v == "" {
		return
	}
	if f.Sealed() {
		rd.text(path, f, v)
		return
	}
	if s, _ := v.(string); path == domain.InLimit {
		if _, err := clock.ParseLimit(s); err != nil {
			rd.wrong.Add(
				"limit",
				"bad_limit",
				"延长期限应写作 3wd（工作日）、30d（日）、4h（小时）",
				"The extension is written 3wd (working days), 30d (days) or 4h (hours).",
			)
			return
		}
	}
	value, ok := rd.open(path, f, v)
	if at, _ := value.(int64); path == domain.InStart && ok && at > rd.now.UnixMilli() {
		rd.wrong.Add("start", "in_future", "发生时间在将来，请核对", "It has not happened yet. Check the time.")
		return
	}
	if ok {
		rd.Out.Open[path] = value
	}
}

// TellsWhen reports whether steps with an effect may tell of something earlier, such as what a person noted on paper.
// Clocks that begin with the step count from then.
func TellsWhen(e domain.Effect) bool {
	return e == domain.Move || e == domain.Note || e == domain.AssistDone
}

func (rd *Reader) note(step *domain.Step, note string) {
	title := domain.Text{ZH: "说明", EN: "Note"}
	note, ok := rd.clean(domain.InNote, title, note, MaxNote)
	if !ok {
		return
	}
	if note == "" {
		if step.Note == "required" {
			rd.wrong.Add("note", "required", "请填写说明", "Give a note.")
		}
		return
	}
	rd.Out.Text = append(rd.Out.Text, TextValue{Path: domain.InNote, Value: note})
}
