package catalog

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/packaging/released"
)

// releasedLevel is the newest rules level that a release knows. It and all before it are frozen.
func releasedLevel() uint16 {
	all := released.Releases()
	return all[len(all)-1].Level
}

// TestVocabulary checks that words are added only to the one level that is not released.
// With -update it writes today's words for the newest released level, if that has no file yet.
func TestVocabulary(t *testing.T) {
	all, err := vocabulary()
	if err != nil {
		t.Fatal(err)
	}
	words, frozen := everyWord(t), releasedLevel()
	if last := "vocabulary/" + strconv.Itoa(int(frozen)) + ".txt"; *update && all[frozen] == nil {
		if err := os.WriteFile(last, []byte(strings.Join(words, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if envelope.Level != frozen && envelope.Level != frozen+1 {
		t.Errorf("the newest level is %d, but everything since the last release belongs to level %d", envelope.Level, frozen+1)
	}
	for _, word := range words {
		if envelope.Level == frozen && !all[frozen][word] && !strings.HasPrefix(word, "code=") {
			t.Errorf("level %d was released without %s: raise envelope.Level", frozen, word)
		}
	}
	for level := uint16(1); level <= frozen; level++ {
		for word := range all[level] {
			if !slices.Contains(words, word) {
				t.Errorf("level %d knows %s, and this release does not: it cannot read what was adopted", level, word)
			}
		}
		if len(all[level]) == 0 {
			t.Errorf("level %d has no vocabulary", level)
		}
	}
}

// everyWord lists what this release can read, sorted.
func everyWord(t *testing.T) []string {
	t.Helper()
	base, err := shared()
	if err != nil {
		t.Fatal(err)
	}
	w := &wordList{}
	keysOf(reflect.TypeFor[domain.Definition](), map[reflect.Type]bool{}, w)
	constants(t, w)
	for _, role := range append(domain.Roles(), domain.RoleTechnician, domain.RoleBox) {
		w.add("role=" + role)
	}
	w.add("table=" + tableAccounts)
	for id, table := range base.tables {
		w.add("table=" + id)
		for code := range table.rows {
			w.list = append(w.list, "code="+id+"/"+code)
		}
	}
	for _, p := range base.papers {
		w.add("template=" + p.ID)
	}
	known, err := profiles()
	if err != nil {
		t.Fatal(err)
	}
	for id := range known {
		w.add("profile=" + id)
	}
	for version := range base.generic {
		w.add("generic=" + strconv.Itoa(version))
	}
	slices.Sort(w.list)
	return w.list
}

func keysOf(t reflect.Type, seen map[reflect.Type]bool, w *wordList) {
	switch t.Kind() {
	case reflect.Slice, reflect.Pointer, reflect.Map:
		keysOf(t.Elem(), seen, w)
	case reflect.Struct:
		if seen[t] {
			return
		}
		seen[t] = true
		for i := range t.NumField() {
			w.add(t.Name() + "." + t.Field(i).Tag.Get("yaml"))
			keysOf(t.Field(i).Type, seen, w)
		}
	}
}

// constants adds the values of the named string types that definitions have.
func constants(t *testing.T, w *wordList) {
	t.Helper()
	files, err := filepath.Glob("../../../domain/*.go")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	types := []string{"Family", "FieldType", "Sensitivity", "Mask", "HolderRule", "Relation", "Effect"}
	for _, name := range files {
		parsed, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			c, ok := n.(*ast.ValueSpec)
			if !ok || len(c.Values) != 1 {
				return true
			}
			name, named := c.Type.(*ast.Ident)
			value, literal := c.Values[0].(*ast.BasicLit)
			if named && literal && slices.Contains(types, name.Name) {
				text, err := strconv.Unquote(value.Value)
				if err != nil {
					t.Fatal(err)
				}
				w.add(name.Name + "=" + text)
			}
			return true
		})
	}
}

// TestKindOfAnOlderLevelUsesItsWords: what a county of older boxes could not
// read is refused where it is written, and named.
func TestKindOfAnOlderLevelUsesItsWords(t *testing.T) {
	kind, err := os.ReadFile("testdata/bench.yaml")
	if err != nil {
		t.Fatal(err)
	}
	all, err := vocabulary()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Parse("bench.yaml", kind); err != nil {
		t.Fatal(err)
	}
	for _, word := range []string{"Effect=move", "Field.table", "role=duty_officer", "generic=1"} {
		if !all[1][word] {
			t.Fatalf("%s is not among the words", word)
		}
		delete(all[1], word)
		_, err := Parse("bench.yaml", kind)
		all[1][word] = true
		if err == nil || !strings.Contains(err.Error(), word) {
			t.Errorf("without %s: %v", word, err)
		}
		newer := strings.Replace(string(kind), "\nlevel: 1\n", "\nlevel: 2\n", 1)
		if _, err := Parse("bench.yaml", []byte(newer)); err != nil {
			t.Errorf("at the next level: %v", err)
		}
	}
}

func TestWhichCodesAKindMayName(t *testing.T) {
	places := map[string]string{
		"default":   "  - {key: why, title: {zh: 原因, en: Why}, type: code, table: alarm_reason, default: CODE}\nstates:\n",
		"condition": "  - {key: why, title: {zh: 原因, en: Why}, type: code, table: alarm_reason}\nrestricted: {field: why, in: [CODE]}\nstates:\n",
		"alarm":     "alarms: [{step: report, reason: CODE, level: 2, when: {present: count}}]\nstates:\n",
	}
	for place, lines := range places {
		for _, c := range []struct {
			level, code       string
			adoptable, loaded bool
		}{
			{"5", "manual", true, true},
			{"5", "danger", false, false}, // The table has it since level 6.
			{"5", "of_a_later_release", false, false},
			{"6", "danger", true, true},
			{"6", "of_a_later_release", false, true},
		} {
			kind := strings.NewReplacer("\nlevel: 1\n", "\nlevel: "+c.level+"\n", "\nstates:\n", "\n"+strings.Replace(lines, "CODE", c.code, 1)).
				Replace(bench(t))
			if c.level == "6" {
				kind = strings.NewReplacer("tone: active}", "tone: active, phase: working}", "tone: good}", "tone: good, phase: closed}").Replace(kind)
			}
			_, refused := Parse("bench.yaml", []byte(kind))
			_, failed := Adopted("bench.yaml", strings.Split(kind, "\n"))
			if (refused == nil) != c.adoptable || (failed == nil) != c.loaded {
				t.Errorf("%s as a %s at level %s: adopting gives %v, and loading %v", c.code, place, c.level, refused, failed)
			}
		}
	}
}
