package registers

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/audit"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/policy"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
	"github.com/fengqiao/fengqiao/node/internal/lib/errs"
)

// RegisterForm is a register as people describe it. A new one begins as a copy
// of another.
type RegisterForm struct {
	ID      string      `json:"id,omitempty" maxLength:"80"` // of the one that changes; a new one has none
	Like    string      `json:"like" required:"true" maxLength:"80"`
	Title   string      `json:"title" required:"true" maxLength:"30"`
	Keepers []string    `json:"keepers" required:"true" maxItems:"12"` // roles that change entries
	Readers []string    `json:"readers" required:"true" maxItems:"12"`
	Days    int64       `json:"days" required:"true" minimum:"7" maximum:"1095"` // until somebody looks at an entry again
	Beside  string      `json:"beside,omitempty" maxLength:"80"`                 // matters offer it where they offer this one
	Menu    int         `json:"menu,omitempty" minimum:"0" maximum:"9"`          // its place in the menu; 0 for none
	Fields  []FormField `json:"fields" required:"true" maxItems:"40"`
	Retired bool        `json:"retired,omitempty"` // entries are read, and no more is entered or changed
}

// FormField is one line of the form.
type FormField struct {
	Key      string       `json:"key,omitempty" maxLength:"40"` // new ones have none
	Title    string       `json:"title" required:"true" maxLength:"30"`
	Kind     string       `json:"kind" required:"true" enum:"text,long,person,phone,number,money,yes,date,one,many,village,place"`
	Required bool         `json:"required,omitempty"`
	Listed   bool         `json:"listed,omitempty"`               // stands in the list
	Unique   bool         `json:"unique,omitempty"`               // what no two entries share, together with others
	Table    string       `json:"table,omitempty" maxLength:"40"` // choices that the release brings
	Options  []FormOption `json:"options,omitempty" maxItems:"100"`
}

// FormOption is one of a field's own choices.
type FormOption struct {
	Code  string `json:"code,omitempty" maxLength:"40"`
	Title string `json:"title" required:"true" maxLength:"30"`
}

// FormResult is a register as it was put in force, or would be.
type FormResult struct {
	ID      string `json:"id"`
	Version uint32 `json:"version"`
	YAML    string `json:"yaml"`
	Adopted bool   `json:"adopted"`
}

// FormInput is a form that is checked, or counts from now on.
type FormInput struct {
	Form RegisterForm `json:"form" required:"true"`
	Dry  bool         `json:"dry,omitempty"`
}

// kindOfForm is what a field of the form holds, in the words of definitions.
type kindOfForm struct {
	kind  string
	field domain.Field
	key   string // that a new one gets where it is free
}

var formKinds = []kindOfForm{
	{"long", domain.Field{Type: domain.TypeText, Sensitivity: domain.SenseTeam, Max: 1000, Lines: 3}, "remark"},
	{"person", domain.Field{Type: domain.TypeText, Sensitivity: domain.SenseIdentity, Mask: domain.MaskName, Max: 40}, "contact"},
	{"phone", domain.Field{Type: domain.TypeText, Sensitivity: domain.SenseIdentity, Mask: domain.MaskPhone, Max: 20}, fieldPhone},
	{"text", domain.Field{Type: domain.TypeText, Sensitivity: domain.SenseTeam, Max: 200}, ""},
	{"number", domain.Field{Type: domain.TypeInt, Max: 1_000_000_000}, ""},
	{"money", domain.Field{Type: domain.TypeMoney}, ""},
	{"yes", domain.Field{Type: domain.TypeBool}, ""},
	{"date", domain.Field{Type: domain.TypeDate, Future: true}, ""},
	{"one", domain.Field{Type: domain.TypeCode}, "type"},
	{"many", domain.Field{Type: domain.TypeCodes, Max: 20}, ""},
	{"village", domain.Field{Type: domain.TypeOrg}, domain.FieldVillage},
	{"place", domain.Field{Type: domain.TypePoint, Sensitivity: domain.SenseTeam}, "point"},
}

// formKindOf says a field in the words of the form; "" where it has none.
func formKindOf(f *domain.Field) string {
	for _, k := range formKinds {
		if k.field.Type == f.Type && k.field.Mask == f.Mask && (k.field.Lines > 0) == (f.Lines > 0) {
			return k.kind
		}
	}
	return ""
}

// retired: nobody enters or changes anything there any more.
func retired(def *domain.Definition) bool {
	return !slices.ContainsFunc(def.Steps, func(s domain.Step) bool {
		return s.Effect == domain.Create && !slices.Equal(s.Roles, []string{domain.RoleBox})
	})
}

const usualDays = 180 // where a register says nothing

// formOf describes a register that there is.
func formOf(def *domain.Definition, lang string) RegisterForm {
	out := RegisterForm{ID: def.ID, Like: def.ID, Title: def.Title.In(lang), Beside: def.Beside, Menu: def.Menu, Fields: []FormField{}}
	out.Readers = append([]string{}, def.Readers...)
	for _, s := range def.Steps {
		if s.Effect == domain.Amend {
			out.Keepers = append([]string{}, s.Roles...)
		}
	}
	if out.Retired = retired(def); out.Retired {
		out.Keepers = []string{domain.RoleDutyOfficer, domain.RoleLeader}
	}
	out.Days = usualDays
	for _, p := range def.Profiles {
		if p.ID == "look" {
			fmt.Sscanf(p.Rules["default"].Limit, "%dd", &out.Days)
		}
	}
	for i := range def.Fields {
		f := &def.Fields[i]
		kind := formKindOf(f)
		if kind == "" || f.Sensitivity == domain.SenseSecret {
			continue
		}
		line := FormField{Key: f.Key, Title: f.Title.In(lang), Kind: kind, Required: f.Required,
			Listed: slices.Contains(def.Columns, f.Key), Unique: slices.Contains(def.Unique, f.Key), Table: f.Table}
		if own, ok := def.Table(f.Table); ok {
			line.Table = ""
			for _, c := range own.Codes {
				if !c.Hidden {
					line.Options = append(line.Options, FormOption{Code: c.Code, Title: domain.Text{ZH: c.ZH, EN: c.EN}.In(lang)})
				}
			}
		}
		out.Fields = append(out.Fields, line)
	}
	return out
}

func (b *Registers) form(c *route.Call, _ route.None) (RegisterForm, error) {
	def, _, known := b.app.Node.Policy().Kind(c.Query("register"))
	if !known || !policy.IsRegister(def) {
		return RegisterForm{}, errs.ErrNotFound
	}
	return formOf(def, c.Caller.Lang), nil
}

// formsVersion changes with every register, since a form names its own only in the body.
func (b *Registers) formsVersion(*route.Call) (string, error) {
	versions := map[string]uint32{}
	for _, def := range b.app.Node.Policy().Kinds() {
		if policy.IsRegister(def) {
			versions[def.ID] = def.Version
		}
	}
	return route.Fingerprint(versions), nil
}

// putForm makes a definition of the form, and puts it in force unless dry.
func (b *Registers) putForm(c *route.Call, in FormInput) (out FormResult, err error) {
	p := b.app.Node.Policy()
	like, _, known := p.Kind(cmp.Or(in.Form.ID, in.Form.Like))
	if !known || !policy.IsRegister(like) {
		return out, errs.ErrNotFound
	}
	w := &formWriter{form: &in.Form, like: like, id: in.Form.ID, version: like.Version + 1}
	switch own, _, _ := strings.Cut(in.Form.ID, "/"); {
	case in.Form.ID == "":
		w.version = 1
		w.id = freeID(p.HomeOf(c.Caller, b.app.Node.Organisation())+"/"+nameOf(in.Form.Title), func(id string) bool {
			_, _, taken := p.Kind(id)
			return taken
		})
	case own != p.HomeOf(c.Caller, b.app.Node.Organisation()):
		w.wrong.Add("form/id", "released", "程序自带的台账不在这里修改；可以照着它新建一本",
			"A register of the release is not changed here. Begin another one as a copy of it.")
	}
	text := w.write()
	if err := w.wrong.OrNil(); err != nil {
		return out, err
	}
	out = FormResult{ID: w.id, Version: w.version, YAML: text}
	if in.Dry {
		_, err := b.app.Commands.CheckDefinition([]byte(text))
		return out, err
	}
	if _, err := b.app.Commands.AdoptDefinition(c.Context, c.Caller, []byte(text)); err != nil {
		return out, err
	}
	out.Adopted = true
	return out, b.app.Audit.AuditCaller(c.Caller, audit.Entry{Action: "adopt_definition", ObjectKind: records.KindDefinition, Object: w.id,
		Result: "ok", Details: map[string]string{"version": fmt.Sprint(w.version)}})
}

var notInKeys = regexp.MustCompile(`[^a-z0-9]+`)

// nameOf is a title as ids write it.
func nameOf(title string) string {
	full, _ := catalog.Spell(title)
	full = notInKeys.ReplaceAllString(full, "")
	if full == "" || full[0] < 'a' {
		full = "x" + full
	}
	return full[:min(len(full), 30)]
}

// freeID counts on until nobody has the id.
func freeID(id string, taken func(string) bool) string {
	for n, name := 2, id; ; n++ {
		if !taken(name) {
			return name
		}
		name = fmt.Sprint(id, n)
	}
}
