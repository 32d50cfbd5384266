package integration

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/ledger"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/released"
	"github.com/fengqiao/fengqiao/node/internal/core/status"
)

// Column is a heading of another system, and what stands below it: a key, or in quotes
// always the same.
type Column struct{ Heading, Key string }

// Columns reads lines such as 工单编号=number.
func Columns(lines []string) (out []Column) {
	for _, line := range lines {
		heading, key, _ := strings.Cut(strings.Replace(line, "＝", "=", 1), "=")
		if heading = strings.TrimSpace(heading); heading != "" {
			out = append(out, Column{heading, strings.TrimSpace(key)})
		}
	}
	return out
}

// Shown names a column by what it holds, whatever another system calls it.
func (c Column) Shown(lang string) string {
	for _, meaning := range Columns(strings.Fields(map[bool]string{true: meaningsEN, false: meanings}[lang == "en"])) {
		if meaning.Heading == c.Key {
			return strings.ReplaceAll(meaning.Key, "_", " ")
		}
	}
	return c.Key
}

// Fixed gives the value of a column that is always the same.
func (c Column) Fixed() (value string, is bool) {
	value = strings.Trim(c.Key, `"“”`)
	return value, value != c.Key
}

// Cell returns what stands in the column for a matter.
func (c Column) Cell(values map[string]Text) Text {
	if value, fixed := c.Fixed(); fixed {
		return released.Confirmed[released.System](value)
	}
	return values[c.Key]
}

// usual are the columns where a system names none.
var usual = map[string]string{
	SendsAnswers:  "工单编号=outer_number 办理状态=state 承办单位=unit 办理结果=result 办结时间=done_at 本级编号=number",
	SendsReported: "事项编号=number 种类=kind 标题=title 内容=content 类别=type 乡镇=township 村社代码=village_code 登记时间=reported_at",
	SendsClosed: "事项编号=number 种类=kind 标题=title 内容=content 类别=type 乡镇=township 村社代码=village_code 登记时间=reported_at " +
		"承办单位=unit 办理结果=result 办结时间=done_at",
	SendsChanges: "id=id number=number kind=kind state=state_code village=village_code changed_at=changed_at",
}

// Out are the columns in which matters go to a system.
func (s *System) Out() []Column {
	if len(s.ColumnsOut) > 0 && s.Sends != "" {
		return Columns(s.ColumnsOut)
	}
	return Columns(strings.Fields(usual[s.Sends]))
}

// KeyNote is the key of a column that goes into a note, and about which nobody is asked.
const KeyNote = "note"

// In are the columns of tickets that the administrator has named.
func (s *System) In() (columns []Column) {
	for _, heading := range s.NotedIn {
		columns = append(columns, Column{heading, KeyNote})
	}
	return append(columns, ColumnsIn(s.ColumnsIn)...)
}

// KeysIn are what a column of tickets may hold.
var KeysIn = []string{"number", "title", "content", "name", "phone", "idcard", "place", "village", "township", "type", "urgency",
	"at", "due", "ignore", "confidential", "respondent", "people", "state", "return_reason"}

// KeysOut are what may be said of a matter. None names a person.
var KeysOut = func() (keys []string) {
	for _, c := range Columns(strings.Fields(meanings)) {
		keys = append(keys, c.Heading)
	}
	return keys
}()

const meanings = "id=标识 number=编号 outer_number=工单编号 kind=种类 title=标题 content=内容 type=类别 type_code=类别代码 source=来源 " +
	"urgency=紧急程度 township=乡镇 village=村社 village_code=村社代码 lng=经度 lat=纬度 state=状态 state_code=状态代码 unit=承办单位 " +
	"reported_at=登记时间 changed_at=变动时间 done_at=办结时间 result=办理结果 rating=满意度"

const meaningsEN = "id=Id number=Number outer_number=Ticket_number kind=Kind title=Subject content=Content type=Type " +
	"type_code=Code_of_the_type source=Source urgency=Urgency township=Township village=Village village_code=Code_of_the_village " +
	"lng=Longitude lat=Latitude state=State state_code=Code_of_the_state unit=Handling_unit reported_at=Entered_at " +
	"changed_at=Changed_at done_at=Ended_at result=Result rating=Satisfaction"

// UsualOut returns the lines of the usual columns, by what is sent.
func UsualOut() map[string][]string {
	out := map[string][]string{}
	for sends, lines := range usual {
		out[sends] = strings.Fields(lines)
	}
	return out
}

// Text is all that the columns of another system accept.
type Text = released.Text[released.System]

// Values says a matter by those of KeysOut that are coded, in Chinese.
func (b *Service) Values(def *domain.Definition, r *domain.Record) (map[string]Text, error) {
	v, village := b.app.Views.For(policy.Caller{Lang: "zh"}), r.Text(domain.FieldVillage)
	said := func(key string) string { return v.FieldText(def, key, r.Open[key]) }
	rating, _ := records.LastRating(r)
	state := status.State(r)
	out := map[string]string{
		"id": r.ID.String(), "number": r.Number, "kind": def.Title.ZH, "type": said(def.Search.Type), "type_code": r.Text(def.Search.Type),
		"source": cmp.Or(said("source"), said("channel")), "urgency": said("urgency"), "township": v.Policy.Name(r.Custodian),
		"village": said(domain.FieldVillage), "village_code": village, "state": v.StateTitle(def, state), "state_code": state,
		"reported_at": minute(r.CreatedAt), "changed_at": minute(r.ChangedAt), "rating": v.Label(domain.FieldRating, rating),
	}
	if lng, lat, known := v.Policy.PlaceOf(r); known {
		out["lng"], out["lat"] = degrees(lng), degrees(lat)
	}
	result, done := status.ResultOf(def, r)
	if done && result.At() > 0 {
		out["done_at"] = minute(result.At())
	}
	var err error
	out["unit"], err = v.UnitName(def, r)
	values := map[string]Text{}
	for key, coded := range out {
		values[key] = released.Coded[released.System](coded)
	}
	return values, err
}

// AsEntered returns the fields with which a system brought a matter, whatever staff made of them since. They go back to it alone.
// Personal numbers in the title and the story are masked. A withheld matter has no fields.
func (b *Service) AsEntered(def *domain.Definition, r *domain.Record, paths ...string) (map[string]Text, error) {
	values := map[string]Text{}
	if released.Withheld(def, r) {
		return values, nil
	}
	for _, path := range paths {
		sealed := records.FirstValue(r, path)
		if sealed == nil {
			continue
		}
		text, err := b.app.Records.Carry(r, b.OtherSystems).Field(*sealed)
		if err != nil && !ledger.Unreadable(err) {
			return nil, err
		}
		if path == domain.FieldTitle || records.IsStory(path) {
			text = domain.MaskText(text)
		}
		values[path] = released.Confirmed[released.System](text)
	}
	return values, nil
}

func minute(ms int64) string { return time.UnixMilli(ms).In(records.Local).Format("2006-01-02 15:04") }

func degrees(n int64) string { return strconv.FormatFloat(float64(n)/1e6, 'f', 3, 64) }
