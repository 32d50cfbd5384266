package sheet

import (
	"fmt"
	"regexp"
	"strings"

	"golang.org/x/text/width"

	"github.com/fengqiao/fengqiao/node/domain"
)

// Type is what the cells of a column become.
type Type string

const (
	TypeText     Type = "text"     // string
	TypeDate     Type = "date"     // string, 2006-01-02
	TypeDateTime Type = "datetime" // int64, Unix milliseconds
	TypeInt      Type = "int"      // int64
	TypeMoney    Type = "money"    // int64, fen
	TypeCode     Type = "code"     // string, a code of Codes
	TypeCodes    Type = "codes"    // []string
	TypePhone    Type = "phone"    // string
	TypeIDCard   Type = "idcard"   // string
	TypeBool     Type = "bool"     // bool
	TypeOrg      Type = "org"      // string, an organisation's code
	TypeOrgs     Type = "orgs"     // []string
	TypeWords    Type = "words"    // []string, free
	TypePoint    Type = "point"    // Point
)

// Point is a place in 1e-6 degree, written as 120.4397,29.7923.
type Point struct{ Lng, Lat int64 }

// Field is a target that a column can be mapped to.
type Field struct {
	Key      string
	Title    domain.Text
	Synonyms []string // what such columns are called elsewhere
	Hints    []string // what programmers call them; these are only proposed
	Required bool
	Several  bool // columns may hold it
	Type     Type
	Min, Max int64         // of int and money; Max of text in characters; 0 is no bound
	Codes    []domain.Code // of code and codes
	Words    []Word        // that people write instead of their names
	Old      bool          // dates before 1949 are right, as in dates of birth
	Future   bool          // dates to come are right
	Fold     bool          // full-width letters and digits of a text become half-width
	Whole    bool          // a part of its name in a heading means something else
	Owner    *Owner        // the entry of a group that it belongs to
	Names    []string      // what it is called within that entry: 姓名, 电话
	Day      string        // field whose day completes a time without one
	After    string        // field that such a time cannot come before
	Dated    bool          // of a text that usually is a date
	People   bool          // its words are names, which a blank may part too
	Linked   bool          // names files: a cell that leads to one means that
	Helper   bool          // only completes another field: the one whose Day it is, or a point
	UnitIn   string        // of a text that holds a measured number: the field that names its unit
	scale    int           // power of ten that the heading of its column names
	header   string        // of its column
}

// Owner is one entry of a group, such as the second party of a dispute.
type Owner struct {
	Names []string // that headings have for it: 当事人2, 被申请人
}

// Word is what registers write for a code. It may say more than the code does:
// Also has values of other fields, for rows that give none.
type Word struct {
	Text string
	Code string
	Also map[string]any
}

// maxText bounds a text whose field names no limit, in characters.
const maxText = 20000

// FieldOf describes a field of a kind of matter as a target. Fields that no
// single cell can hold (groups, accounts) have none.
func FieldOf(f *domain.Field, codes []domain.Code) (Field, bool) {
	out := Field{Key: f.Key, Title: f.Title, Required: f.Required, Min: f.Min, Max: f.Max, Codes: codes, Future: f.Future}
	types := map[domain.FieldType]Type{
		domain.TypeText: TypeText, domain.TypeLabel: TypeText, domain.TypeRef: TypeText,
		domain.TypeDate: TypeDate, domain.TypeTime: TypeDateTime,
		domain.TypeInt: TypeInt, domain.TypeMoney: TypeMoney, domain.TypeCode: TypeCode, domain.TypeCodes: TypeCodes,
		domain.TypeBool: TypeBool, domain.TypeOrg: TypeOrg, domain.TypeOrgs: TypeOrgs,
		domain.TypeLabels: TypeWords, domain.TypePoint: TypePoint,
	}
	var ok bool
	out.Type, ok = types[f.Type]
	switch f.Mask {
	case domain.MaskIDCard:
		out.Type = TypeIDCard
	case domain.MaskPhone:
		out.Type = TypePhone
	}
	return out, ok
}

// unitLine is where tables say once for all amounts how they are written.
var unitLine = regexp.MustCompile(`单位:?(?:人民币)?([亿万千百十]*)元`)

// amountScale is the power of ten that the lines above a table name.
func amountScale(above []string) int {
	for _, line := range above {
		if m := unitLine.FindStringSubmatch(strings.Join(strings.Fields(fold(line)), "")); m != nil {
			return powerOf(m[1])
		}
	}
	return 0
}

// fold makes full-width letters, digits and marks half-width.
func fold(s string) string { return width.Fold.String(s) }

// MappingError says what is wrong with a mapping as a whole.
type MappingError struct {
	Code    string
	Column  int // from 1, 0 when no single one is meant
	Field   string
	Message domain.Text
}

func (e *MappingError) Error() string { return "sheet: " + e.Message.EN }

// Check says whether a mapping fits header and fields: every key known and
// used once, every required field given a column.
func (m Mapping) Check(header []string, fields []Field) error {
	if len(m) != len(header) {
		return mappingError(
			"wrong_columns",
			0,
			"",
			"对应关系的列数与表格不同，请重新设置",
			"The mapping has another number of columns than the table. Set it again.",
		)
	}
	titles, used, several := map[string]domain.Text{}, map[string]int{}, map[string]bool{}
	for _, f := range fields {
		titles[f.Key], several[f.Key] = f.Title, f.Several
	}
	for i, key := range m {
		if key == "" {
			continue
		}
		title, known := titles[key]
		if !known {
			return mappingError("unknown_field", i+1, key, "没有字段“"+key+"”，请重新选择", "There is no field "+key+". Choose another.")
		}
		if used[key] > 0 && !several[key] {
			return mappingError(
				"field_twice",
				i+1,
				key,
				fmt.Sprintf("第 %s 列和第 %s 列都对应“%s”，请只留一列", columnName(used[key]), columnName(i+1), title.ZH),
				fmt.Sprintf("Columns %s and %s are both mapped to %s. Keep one.", columnName(used[key]), columnName(i+1), title.EN),
			)
		}
		used[key] = i + 1
	}
	for _, f := range fields {
		if err := checkPoint(f, used); err != nil {
			return err
		}
		if f.Required && used[f.Key] == 0 && used[f.Key+lngKey] == 0 {
			return mappingError(
				"field_missing",
				0,
				f.Key,
				"没有哪一列对应必填的“"+f.Title.ZH+"”，请选择",
				"No column is mapped to "+f.Title.EN+", which is required. Choose one.",
			)
		}
	}
	return nil
}

func mappingError(code string, column int, field, zh, en string) error {
	return &MappingError{Code: code, Column: column, Field: field, Message: domain.Text{ZH: zh, EN: en}}
}
