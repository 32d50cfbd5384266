package catalog

import (
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

var update = flag.Bool("update", false, "write the golden hashes again")

func load(t *testing.T) *Catalogue {
	t.Helper()
	c, err := Embedded()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestEmbeddedKinds(t *testing.T) {
	c := load(t)
	for _, id := range []string{"account", "alarm", "calendar", "definition", "duty_log", "event", "hazard", "mediation",
		"notice", "organisation", "petition", "shift"} {
		k, ok := c.Kind(id)
		if !ok {
			t.Fatalf("no kind %s", id)
		}
		if def, ok := c.ByRef(k.Ref); !ok || def != k.Definition {
			t.Errorf("%s is not found by its reference", id)
		}
		if lines := strings.Count(string(k.Source), "\n"); lines > 1000 {
			t.Errorf("%s has %d lines; a definition record holds 1024", id, lines)
		}
		for i := range k.Definition.Steps {
			if k.Definition.Steps[i].Class == 0 {
				t.Errorf("%s: step %s has no class", id, k.Definition.Steps[i].ID)
			}
		}
	}
}

const golden = "testdata/kinds.golden"

// TestShippedKindsStay: every version that was ever shipped is listed with
// its hash, and is still in the release. Boxes hold journals that were
// written under it. A change is a new version; the file of the one before
// moves to kinds/shipped/<id>@<version>.yaml. -update lists new versions and
// never changes a line.
func TestShippedKindsStay(t *testing.T) {
	list, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	unlisted, wrong := compareShipped(string(list), load(t))
	for _, k := range load(t).Versions() {
		line := fmt.Sprintf("%s %d %x\n", k.Ref.ID, k.Ref.Version, k.Ref.Hash[:])
		if frozen := releasedLevel(); k.Definition.Level <= frozen && slices.Contains(unlisted, line) {
			wrong = append(wrong, fmt.Sprintf("%s %d is new at a released level: write level: %d", k.Ref.ID, k.Ref.Version, frozen+1))
		}
	}
	for _, w := range wrong {
		t.Error(w)
	}
	if *update && len(wrong) == 0 {
		lines := slices.Sorted(strings.Lines(string(list) + strings.Join(unlisted, "")))
		if err := os.WriteFile(golden, []byte(strings.Join(lines, "")), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if len(unlisted) > 0 {
		t.Errorf("new versions; list them with -update:\n%s", strings.Join(unlisted, ""))
	}
}

// compareShipped holds a catalogue against the list of what was shipped.
func compareShipped(list string, c *Catalogue) (unlisted, wrong []string) {
	here := map[string]string{}
	for _, k := range c.Versions() {
		here[fmt.Sprintf("%s %d", k.Ref.ID, k.Ref.Version)] = hex.EncodeToString(k.Ref.Hash[:])
	}
	for line := range strings.Lines(list) {
		id, version, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		version, hash, _ := strings.Cut(version, " ")
		name := id + " " + version
		switch got, ok := here[name]; {
		case !ok:
			wrong = append(wrong, fmt.Sprintf("%s was shipped and is gone: keep it as kinds/shipped/%s@%s.yaml", name, id, version))
		case got != hash:
			wrong = append(wrong, fmt.Sprintf("%s was shipped with another meaning: raise the version, and keep the one before", name))
		}
		delete(here, name)
	}
	for _, name := range slices.Sorted(maps.Keys(here)) {
		unlisted = append(unlisted, name+" "+here[name]+"\n")
	}
	return unlisted, wrong
}

// TestShippedKindsAreGuarded: a version that was changed, removed, raised
// without the one before, or put under another's name is refused.
func TestShippedKindsAreGuarded(t *testing.T) {
	list, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	source, err := files.ReadFile("kinds/outline.yaml")
	if err != nil {
		t.Fatal(err)
	}
	one := string(source)
	raised := strings.Replace(one, "version: 1", "version: 2", 1)
	var outline string
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "outline ") {
			outline += line
		}
	}
	if raised == one || strings.Count(outline, "\n") != 1 {
		t.Fatal("the kind of this test has another version")
	}
	for name, c := range map[string]struct {
		files           map[string]string
		unlisted, wrong int
		refused         bool
	}{
		"as shipped":       {files: map[string]string{"kinds/outline.yaml": one}},
		"raised, old kept": {files: map[string]string{"kinds/outline.yaml": raised, "kinds/shipped/outline@1.yaml": one}, unlisted: 1},
		"raised, old lost": {files: map[string]string{"kinds/outline.yaml": raised}, unlisted: 1, wrong: 1},
		"changed": {files: map[string]string{"kinds/outline.yaml": strings.Replace(one, "columns: [state, created]",
			"columns: [state]", 1)}, wrong: 1},
		"gone": {files: map[string]string{}, wrong: 1},
		"old one changed": {files: map[string]string{"kinds/outline.yaml": raised, "kinds/shipped/outline@1.yaml": strings.Replace(one,
			"columns: [state, created]", "columns: [state]", 1)}, unlisted: 1, wrong: 1},
		"under another's name": {files: map[string]string{"kinds/outline.yaml": raised, "kinds/shipped/outline@2.yaml": one},
			refused: true},
		"holds another version": {files: map[string]string{"kinds/outline.yaml": raised, "kinds/shipped/outline@1.yaml": raised},
			refused: true},
		"not above":        {files: map[string]string{"kinds/outline.yaml": one, "kinds/shipped/outline@1.yaml": one}, refused: true},
		"without a newest": {files: map[string]string{"kinds/shipped/outline@1.yaml": one}, refused: true},
	} {
		tree := fstest.MapFS{}
		for path, text := range c.files {
			tree[path] = &fstest.MapFile{Data: []byte(text)}
		}
		got, err := Load(tree)
		for _, v := range got.versions["outline"] {
			_, parsing := v.parse()
			err = errors.Join(err, parsing)
		}
		if (err != nil) != c.refused {
			t.Errorf("%s: %v", name, err)
		}
		if err != nil {
			continue
		}
		if unlisted, wrong := compareShipped(outline, got); len(unlisted) != c.unlisted || len(wrong) != c.wrong {
			t.Errorf("%s: unlisted %q, wrong %q", name, unlisted, wrong)
		}
	}
}

// TestGenericIsFrozen: stored kinds are expanded with the version that they
// name, so its steps never change. A change is a file with the next number.
func TestGenericIsFrozen(t *testing.T) {
	templates, err := loadGeneric()
	if err != nil {
		t.Fatal(err)
	}
	frozen := map[int]string{
		1: "01093636cb95f2098093cf0747ad30cd21f035e4372cc53cc4df2b5684dfb9b6ee",
		2: "0117a0c9cc6d957f7f8c83e91b43b8bcd6da6461d843af4037788505dddef2fcc7",
	}
	for version, steps := range templates {
		b, err := envelope.Marshal(steps)
		if err != nil {
			t.Fatal(err)
		}
		sum := envelope.Sum(b)
		if got := hex.EncodeToString(sum[:]); got != frozen[version] {
			t.Errorf("version %d hashes to %s", version, got)
		}
	}
}

// spoken are the keys of a definition that are written even when they are
// empty. They are part of every hash there is, so the list never changes.
var spoken = map[string]string{
	"AlarmRule":     "level reason step when",
	"CarriedPeople": "",
	"Outcome":       "",
	"Clock":         "id profile title",
	"Code":          "code en zh",
	"Condition":     "message",
	"Deadline":      "limit red warn yellow",
	"Definition":    "family fields id level search states steps title version",
	"DocumentType":  "id no title",
	"Field":         "key title type",
	"Gate":          "id rules",
	"NumberRule":    "pattern per step",
	"Opening":       "inverse kind relation step values",
	"Paper":         "id template title",
	"Profile":       "id rules source title",
	"SearchMap":     "",
	"State":         "id title",
	"Step":          "class effect id roles title",
	"StepField":     "key",
	"Table":         "codes id title",
	"Text":          "en zh",
}

// TestNewKeysAreSilent: a key that a later release adds to a definition is
// left out when it is empty, or the kinds of today would hash to others.
func TestNewKeysAreSilent(t *testing.T) {
	got := map[string]string{}
	speaking(t, reflect.TypeFor[domain.Definition](), got)
	for name, keys := range got {
		if keys != spoken[name] {
			t.Errorf("an empty %s writes %q, was %q: give new keys omitempty", name, keys, spoken[name])
		}
	}
	if len(got) != len(spoken) {
		t.Errorf("%d structures write keys, were %d", len(got), len(spoken))
	}
}

// speaking collects the keys that an empty value of every structure writes.
func speaking(t *testing.T, of reflect.Type, into map[string]string) {
	t.Helper()
	switch of.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		speaking(t, of.Elem(), into)
		return
	case reflect.Struct:
	default:
		return
	}
	if _, seen := into[of.Name()]; seen {
		return
	}
	b, err := envelope.Marshal(reflect.Zero(of).Interface())
	if err != nil {
		t.Fatal(err)
	}
	var keys map[string]any
	if err := envelope.Unmarshal(b, &keys); err != nil {
		t.Fatal(err)
	}
	into[of.Name()] = strings.Join(slices.Sorted(maps.Keys(keys)), " ")
	for i := range of.NumField() {
		speaking(t, of.Field(i).Type, into)
	}
}

// TestEveryStateIsReached walks the steps of every kind from creation.
func TestEveryStateIsReached(t *testing.T) {
	for _, k := range load(t).Kinds() {
		def := k.Definition
		reached := map[string]bool{}
		for range def.States {
			for i := range def.Steps {
				s := &def.Steps[i]
				if s.To == "" {
					continue
				}
				if s.Effect == domain.Create {
					reached[s.To] = true
				}
				for state := range reached {
					if domain.StepFits(def, s, &domain.Record{State: state}) && s.Effect != domain.Create {
						reached[s.To] = true
					}
				}
			}
		}
		for _, st := range def.States {
			if !reached[st.ID] {
				t.Errorf("%s: no step reaches %s", def.ID, st.ID)
			}
		}
	}
}

func TestTables(t *testing.T) {
	c := load(t)
	for id, want := range map[string]int{"dispute_type": 95, "dispute_type_moj": 15, "event_type": 8, "business_line": 6,
		"event_class_25": 25, "rating": 4, "urgency": 5} {
		table, ok := c.Table(id)
		if !ok || len(table.Rows()) != want {
			t.Errorf("table %s: %d rows, want %d", id, len(table.Rows()), want)
		}
	}
	dispute, _ := c.Table("dispute_type")
	row, ok := dispute.Row("02")
	if !ok || row.Pinyin != "linlijiufen" || row.Initials != "lljf" {
		t.Errorf("邻里纠纷 is spelt %+v", row)
	}
	if sub, _ := dispute.Row("0201"); sub.Parent != "02" {
		t.Errorf("0201 has the parent %q", sub.Parent)
	}
	if hidden, _ := dispute.Row("1307"); !hidden.Hidden {
		t.Error("1307 is offered for input")
	}
	if got := c.Label("event_type", "01"); got.ZH != "民生服务" || got.EN == "" {
		t.Errorf("label %+v", got)
	}
	if c.HasCode(nil, "event_type", "77") || !c.HasCode(nil, "event_type", "07") {
		t.Error("HasCode")
	}
	for _, table := range c.Tables() {
		for _, r := range table.Rows() {
			if r.ZH == "" || r.EN == "" || r.Pinyin == "" {
				t.Errorf("table %s: code %s lacks a label or a spelling", table.ID, r.Code.Code)
			}
		}
	}
}

// TestEngineCodes: tables that name what the engine knows agree with it.
func TestEngineCodes(t *testing.T) {
	c := load(t)
	for _, role := range append(domain.Roles(), domain.RoleBox, domain.RoleTechnician) {
		if !c.HasCode(nil, "role", role) {
			t.Errorf("role %s has no label", role)
		}
	}
	for _, level := range []string{domain.LevelCounty, domain.LevelTownship, domain.LevelVillage, domain.LevelGrid, domain.LevelStation,
		domain.LevelCommittee} {
		if !c.HasCode(nil, "organisation_level", level) {
			t.Errorf("level %s has no label", level)
		}
	}
}

func TestMapping(t *testing.T) {
	m, ok := load(t).Mapping("gbt_to_moj")
	if !ok {
		t.Fatal("no mapping")
	}
	for code, want := range map[string]string{"01": "01", "0101": "01", "0199": "01", "02": "02", "0201": "02", "0299": "02", "0402": "14",
		"0403": "03", "0401": "06", "04": "06", "0303": "06", "0503": "13", "0502": "12", "0601": "11", "0603": "04", "05": "06",
		"0599": "06", "06": "04",
		"0699": "04", "0702": "10", "0804": "04", "0901": "07", "0999": "07", "1002": "05", "1004": "05", "0902": "03", "1104": "08",
		"1199": "99", "1301": "99", "99": "99", "": "99"} {
		if got := m.Map(code); got != want {
			t.Errorf("%s maps to %s, want %s", code, got, want)
		}
	}
}

// TestOtherStatistics names the disputes for which the ministry has no type of
// its own, so that none is filed as "other" by an oversight; and every type of
// the ministry is reached by something.
func TestOtherStatistics(t *testing.T) {
	c := load(t)
	m, _ := c.Mapping("gbt_to_moj")
	disputes, _ := c.Table(m.From)
	statistics, _ := c.Table(m.To)
	other := []string{"10", "1001", "1003", "1005", "1006", "1099", "11", "1199", "12", "13", "14", "15", "16", "99"}
	reached := map[string]bool{}
	for _, r := range disputes.Rows() {
		to := m.Map(r.Code.Code)
		reached[to] = true
		if may := slices.Contains(other, r.Code.Code) || r.Parent > "11" && slices.Contains(other, r.Parent); (to == "99") != may {
			t.Errorf("%s %s is filed as %s", r.Code.Code, r.ZH, c.Label(m.To, to).ZH)
		}
	}
	for _, r := range statistics.Rows() {
		if !reached[r.Code.Code] {
			t.Errorf("nothing is filed as %s", r.ZH)
		}
	}
}

func TestTableRefused(t *testing.T) {
	for name, table := range map[string]domain.Table{
		"no english": {ID: "a", Codes: []domain.Code{{Code: "1", ZH: "甲"}}},
		"twice":      {ID: "a", Codes: []domain.Code{{Code: "1", ZH: "甲", EN: "A"}, {Code: "1", ZH: "乙", EN: "B"}}},
		"orphan":     {ID: "a", Codes: []domain.Code{{Code: "11", Parent: "1", ZH: "甲", EN: "A"}}},
	} {
		if _, err := newTable(table); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func TestTableOfKind(t *testing.T) {
	def, err := Parse("bench.yaml", []byte(bench(t)))
	if err != nil {
		t.Fatal(err)
	}
	c := load(t)
	table, ok := c.TableOf(def, "bench_damage")
	if !ok || len(table.Rows()) != 2 {
		t.Error("a kind's own table is not found")
	}
	if !c.HasCode(def, "bench_damage", "leg") || c.HasCode(def, "bench_damage", "roof") || !c.HasCode(def, "urgency", "low") {
		t.Error("HasCode with a kind's own table")
	}
}

func TestPapers(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range load(t).Papers() {
		if seen[p.ID] || p.Title.ZH == "" || p.Title.EN == "" {
			t.Errorf("paper %+v", p)
		}
		seen[p.ID] = true
	}
}
