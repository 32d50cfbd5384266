package policy

import (
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// VillageNames finds the village that a text names, by the rule of the call form (ui/src/shared/sentence.ts).
type VillageNames []villageName

type villageName struct {
	name, code string
	own        bool // It lies in the township or county that asks.
}

// VillageNames returns the names of the open villages, for texts that reach a township or county.
// Callers mix up 村 and 社区. A name without either is too often an ordinary word or a family to count.
func (p *Policy) VillageNames(home string) (names VillageNames) {
	var variants VillageNames
	for code, o := range p.ByCode {
		if o.Level != domain.LevelVillage || o.Closed {
			continue
		}
		own := domain.Within(p, code, home)
		names = append(names, villageName{o.Name, code, own})
		for ending, other := range map[string]string{"村": "社区", "社区": "村"} {
			if stem, has := strings.CutSuffix(o.Name, ending); has && len([]rune(stem)) > 1 {
				variants = append(variants, villageName{stem + other, code, own})
			}
		}
	}
	variants = slices.DeleteFunc(variants, func(v villageName) bool { // A village's real name goes before another's variant.
		return slices.ContainsFunc(names, func(real villageName) bool { return real.own && real.name == v.name })
	})
	return append(names, variants...)
}

// In returns the village of the first text that names any, or "" if that names several.
func (names VillageNames) In(texts ...string) (code string) {
	for _, text := range texts {
		var named VillageNames
		for _, n := range names {
			if strings.Contains(text, n.name) {
				named = append(named, n)
			}
		}
		for _, n := range named {
			rest := text
			for _, longer := range named { // A name that stands only inside a longer one is not meant.
				if longer.name != n.name && strings.Contains(longer.name, n.name) {
					rest = strings.ReplaceAll(rest, longer.name, " ")
				}
			}
			switch {
			case !n.own || !strings.Contains(rest, n.name):
			case code != "" && code != n.code:
				return ""
			default:
				code = n.code
			}
		}
		if code != "" {
			break
		}
	}
	return code
}

// NoVillage is what a trial says of an address in which it finds none.
var NoVillage = domain.Text{ZH: "没有从地址里认出是哪个村，不填村社", EN: "The address names no single village that is known, so none is stored."}
