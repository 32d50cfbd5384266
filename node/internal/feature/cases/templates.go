package cases

import (
	_ "embed"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// Templates come with the program and are not records. So every box has them from its first start, a county has them once,
// and a release can correct them. An office that has checked one enters it in its register.

var (
	//go:embed templates/guides.yaml
	guidesFile []byte
	//go:embed templates/duties.yaml
	dutiesFile []byte
)

type guide struct {
	Type  string   `yaml:"type"`
	Title string   `yaml:"title"`
	Ask   string   `yaml:"ask"`
	Do    string   `yaml:"do"`
	Write string   `yaml:"write"`
	Limit string   `yaml:"limit"`
	Laws  []string `yaml:"laws"`
}

type duty struct {
	Line    string   `yaml:"line"`
	Title   string   `yaml:"title"`
	Type    string   `yaml:"type"`
	Words   string   `yaml:"words"`
	Lead    string   `yaml:"lead"`
	Assists []string `yaml:"assists"`
}

func decodeOnce[T any](name string, data []byte) func() ([]T, error) {
	return sync.OnceValues(func() (all []T, err error) {
		err = catalog.Decode(name, data, &all)
		return all, err
	})
}

var guides, duties = decodeOnce[guide]("guides.yaml", guidesFile), decodeOnce[duty]("duties.yaml", dutiesFile)

// TemplateList is the starter content of a register.
type TemplateList struct {
	Items []EntryTemplate `json:"items"`
}

// EntryTemplate is an entry that has to be checked locally before it is used.
type EntryTemplate struct {
	Title  string         `json:"title"`
	Group  string         `json:"group"`          // its business line or type of dispute, in words
	Lines  []TemplateLine `json:"lines"`          // to be read
	Laws   []string       `json:"laws,omitempty"` // the articles that it cites, as search finds them
	Values map[string]any `json:"values"`         // the fields of an entry made from it
}

// TemplateLine is one labelled part of a template.
type TemplateLine struct {
	Label string `json:"label"`
	Text  string `json:"text"`
}

// fromTemplate stays in an entry that was made from a template, until somebody removes it.
const fromTemplate = "据系统自带范本，请按本地情况核对"

func (b *Cases) templates(c *route.Call, _ route.None) (TemplateList, error) {
	switch c.Query("register") {
	case "reference":
		return b.guideTemplates(c)
	case "duty_item":
		return b.dutyTemplates(c)
	}
	return TemplateList{Items: []EntryTemplate{}}, nil
}

// codeName names a code in the caller's language.
func (b *Cases) codeName(c *route.Call, table, code string) string {
	if t, ok := b.app.Node.Catalog().Table(table); ok {
		if row, ok := t.Code(code); ok {
			return b.app.Views.For(c.Caller).Say(row.ZH, row.EN)
		}
	}
	return code
}

// guideTemplates lists the guides of a type of dispute or of a group of types, or all.
func (b *Cases) guideTemplates(c *route.Call) (TemplateList, error) {
	out := TemplateList{Items: []EntryTemplate{}}
	all, err := guides()
	for _, g := range all {
		if !strings.HasPrefix(g.Type, c.Query("type")) {
			continue
		}
		lines := []TemplateLine{{"先问清", g.Ask}, {"怎么调", g.Do}, {"协议写明", g.Write}, {"注意", g.Limit}}
		content := ""
		for _, line := range lines {
			content += line.Label + "：" + line.Text + "\n"
		}
		out.Items = append(out.Items, EntryTemplate{Title: g.Title, Group: b.codeName(c, "dispute_type", g.Type), Lines: lines, Laws: g.Laws,
			Values: map[string]any{"title": g.Title, "class": "manual", "type": g.Type, "source": fromTemplate,
				"content": content + "依据：" + strings.Join(g.Laws, "、")}})
	}
	return out, err
}

// dutyTemplates lists the responsibilities with the caller's own units. A unit that is not found by its name is left to a person.
func (b *Cases) dutyTemplates(c *route.Call) (TemplateList, error) {
	out := TemplateList{Items: []EntryTemplate{}}
	p, v := b.app.Node.Policy(), b.app.Views.For(c.Caller)
	home := p.HomeOf(c.Caller, b.app.Node.Organisation())
	resolve := func(names ...string) (codes []string, text string) {
		var said []string
		for _, name := range names {
			if units := p.UnitsNamed(home, name); len(units) == 1 {
				codes, said = append(codes, units[0]), append(said, p.Name(units[0]))
			} else {
				said = append(said, name+v.Say("（请选本地单位）", " (choose a local unit)"))
			}
		}
		return codes, strings.Join(said, "、")
	}
	all, err := duties()
	for _, d := range all {
		values := map[string]any{"title": d.Title, "types": []string{d.Type}, "words": d.Words, "remark": fromTemplate}
		if def, _, known := p.Kind("duty_item"); known {
			if _, has := def.FieldAt("line"); has { // From rules level 3.
				values["line"] = d.Line
			}
		}
		lead, text := resolve(d.Lead)
		lines := []TemplateLine{{v.Say("牵头", "Leads"), text}}
		if len(lead) > 0 {
			values["lead"] = lead[0]
		}
		assists, text := resolve(d.Assists...)
		if text != "" {
			lines = append(lines, TemplateLine{v.Say("协助", "Assist"), text})
		}
		if len(assists) > 0 {
			values["assists"] = assists
		}
		out.Items = append(out.Items, EntryTemplate{Title: d.Title, Group: b.codeName(c, "business_line", d.Line), Lines: lines, Values: values})
	}
	return out, err
}
