package catalog

import (
	"fmt"
	"io/fs"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

// A definition is read by every box of a county, and one that meets a word
// that it does not know can go on with nothing that follows. So each level has
// its vocabulary: the keys, effects, roles and tables that the releases
// of that level know. vocabulary/N.txt is FROZEN; a level gets its file when
// it is released. The newest level may use whatever this release reads.

// levelOpenTables is the level from which boxes load a kind that names a code which they do not know. Below it codes are words too.
const levelOpenTables = 6

// vocabulary gives the words of each released level.
var vocabulary = sync.OnceValues(func() (map[uint16]map[string]bool, error) {
	out := map[uint16]map[string]bool{}
	for level := uint16(1); ; level++ {
		text, err := fs.ReadFile(files, fmt.Sprintf("vocabulary/%d.txt", level))
		if err != nil {
			return out, nil
		}
		out[level] = map[string]bool{}
		for word := range strings.Lines(string(text)) {
			out[level][strings.TrimSpace(word)] = true
		}
	}
})

// level holds a definition to the words of its level.
func (v *validator) level(g *generic) {
	all, err := vocabulary()
	known, frozen := all[v.def.Level]
	if err != nil || !frozen || v.def.Level == envelope.Level {
		return
	}
	used := v.words()
	if g != nil {
		used = append(used, fmt.Sprintf("generic=%d", g.Version))
	}
	for _, word := range used {
		if !known[word] && (v.def.Level < levelOpenTables || !strings.HasPrefix(word, "code=")) {
			v.bad("level", fmt.Sprintf("第 %d 级的机器还不认识 %s，请写 level: %d", v.def.Level, word, v.def.Level+1),
				fmt.Sprintf("Boxes of level %d do not know %s. Write level: %d.", v.def.Level, word, v.def.Level+1))
			return
		}
	}
}

// codeFitsLevel refuses a code that release 0.5 lacks, wherever a kind of its level or a lower one names it.
func (v *validator) codeFitsLevel(table, code string) {
	all, err := vocabulary()
	if word := "code=" + table + "/" + code; err == nil && v.def.Level < levelOpenTables && !all[levelOpenTables-1][word] {
		v.bad("level", fmt.Sprintf("第 %d 级的机器还不认识 %s，请写 level: %d", v.def.Level, word, levelOpenTables),
			fmt.Sprintf("Boxes of level %d do not know %s. Write level: %d.", v.def.Level, word, levelOpenTables))
	}
}

// words lists what a release must know to read the definition, but for what
// the definition brings itself.
func (v *validator) words() []string {
	w := wordList{}
	w.walk(reflect.ValueOf(*v.def))
	for _, s := range v.def.Steps {
		for _, role := range s.Roles {
			w.add("role=" + role)
		}
		for _, set := range s.Fields {
			if f := v.topField(set.Key); f != nil && set.Value != "" {
				v.codeWords(&w, f, set.Value)
			}
		}
	}
	for i := range v.def.Fields {
		f := &v.def.Fields[i]
		v.codeWords(&w, f, f.Default)
		for n := range f.Fields {
			v.codeWords(&w, &f.Fields[n], f.Fields[n].Default)
		}
	}
	for _, a := range v.def.Alarms {
		w.add("code=" + tableAlarms + "/" + a.Reason)
	}
	for _, c := range v.def.Clocks {
		if !v.def.HasProfile(c.Profile) {
			w.add("profile=" + c.Profile)
		}
	}
	for _, template := range v.templates() {
		w.add("template=" + template)
	}
	return w.list
}

// codeWords adds a field's table, and a code of it that the kind names.
func (v *validator) codeWords(w *wordList, f *domain.Field, code string) {
	if _, own := v.def.Table(f.Table); own || f.Table == "" {
		return
	}
	w.add("table=" + f.Table)
	if code != "" {
		w.add("code=" + f.Table + "/" + code)
	}
}

func (v *validator) templates() []string {
	var out []string
	for _, p := range v.def.Papers {
		out = append(out, p.Template)
	}
	for _, d := range v.def.Documents {
		if d.Paper != "" {
			out = append(out, d.Paper)
		}
	}
	return out
}

// wordList gathers each word once.
type wordList struct{ list []string }

func (w *wordList) add(word string) {
	if !slices.Contains(w.list, word) {
		w.list = append(w.list, word)
	}
}

// walk adds the keys that are set, and the values of all types that have a
// name: effects, relations, families.
func (w *wordList) walk(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); !v.Field(i).IsZero() && f.Tag.Get("yaml") != "-" {
				w.add(v.Type().Name() + "." + f.Tag.Get("yaml"))
				w.walk(v.Field(i))
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			w.walk(v.Index(i))
		}
	case reflect.Map:
		for _, key := range v.MapKeys() {
			w.walk(v.MapIndex(key))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			w.walk(v.Elem())
		}
	case reflect.String:
		if v.Type() != reflect.TypeFor[string]() {
			w.add(v.Type().Name() + "=" + v.String())
		}
	}
}
