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

//go:embed templates/guides.yaml
var guidesFile []byte

type guide struct {
	Type  string   `yaml:"type"`
	Title string   `yaml:"title"`
	Ask   string   `yaml:"ask"`
	Do    string   `yaml:"do"`
	Write string   `yaml:"write"`
	Limit string   `yaml:"limit"`
	Laws  []string `yaml:"laws"`
}

var guides = sync.OnceValues(func() (all []guide, err error) {
	err = catalog.Decode("guides.yaml", guidesFile, &all)
	return all, err
})

// TemplateList is the starter content of a register.
type TemplateList struct {
	Items []EntryTemplate `json:"items"`
}

// EntryTemplate is an entry that has to be checked locally before it is used.
type EntryTemplate struct {
	Title  string         `json:"title"`
	Group  string         `json:"group"`          // its type of dispute, in words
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
	if c.Query("register") == "reference" {
		return b.guideTemplates(c)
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
