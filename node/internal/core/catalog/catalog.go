// Package catalog holds the kinds of matter, code tables and paper
// templates that come with the release, as data, and reads kinds that a
// county writes itself. Nothing here is in force by itself: a fold uses the
// definitions that stand in the order of operations.
package catalog

import (
	"cmp"
	"embed"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fengqiao/fengqiao/cluster/envelope"
	"github.com/fengqiao/fengqiao/node/domain"
)

//go:embed kinds/*.yaml kinds/shipped tables/*.yaml generic/*.yaml vocabulary papers/*.yaml
var files embed.FS

// Kind is a definition with its text and its name in operations.
type Kind struct {
	Definition *domain.Definition
	Ref        envelope.DefinitionRef
	Source     []byte // YAML as read, for storing as a definition record

	unscreened string
}

// unscreened is a directive in a comment. A key would change the kind's hash, and so miss the versions that boxes have stored.
var unscreened = regexp.MustCompile(`(?m)^#unscreened: (.+)$`)

// Unscreened returns why the texts of a kind are not screened for danger and accusations, or "" if they are.
func (c *Catalogue) Unscreened(id string) string {
	if k := c.kinds[id]; k != nil {
		return k.unscreened
	}
	return ""
}

// Catalogue is what the release brings: every version of every kind that
// was ever shipped. Operations name versions by hash, and those that carry
// the policy are folded before any definition stands in the order, so a
// journal can be read only with the versions that it was written under.
type Catalogue struct {
	kinds    map[string]*Kind     // newest version by id
	versions map[string][]version // all of them by id, the newest first
	texts    map[string]version   // by their YAML
	tables   map[string]*Table
	mappings map[string]*Mapping
	papers   []PaperTemplate
}

// version is one file of a kind. Superseded ones are most of the YAML and most boxes need few, so they are parsed at first use.
type version struct {
	number uint32
	parse  func() (*Kind, error)
}

func (v version) kind() *Kind {
	k, err := v.parse()
	if err != nil {
		panic(err) // It is embedded, and TestShippedKindsStay parses it.
	}
	return k
}

// Embedded reads the catalogue of the release. It fails only when the
// release itself is wrong, which its tests exclude.
func Embedded() (*Catalogue, error) { return embedded() }

var embedded = sync.OnceValues(func() (*Catalogue, error) {
	c, err := Load(files)
	for _, more := range brought {
		if err == nil {
			err = c.add(more)
		}
	}
	return c, err
})

// brought are the kinds of abilities, which lie with their code.
var brought []fs.FS

// Bring adds the kinds of an ability to the release, as it is linked in.
func Bring(kinds fs.FS) { brought = append(brought, kinds) }

// Load reads kinds/<id>.yaml and, of versions that are not proposed any
// more, kinds/shipped/<id>@<version>.yaml. Tables and papers are always the
// release's.
func Load(files fs.FS) (*Catalogue, error) {
	shared, err := shared()
	if err != nil {
		return nil, err
	}
	c := &Catalogue{kinds: map[string]*Kind{}, versions: map[string][]version{}, texts: map[string]version{},
		tables: shared.tables, mappings: shared.mappings, papers: shared.papers}
	return c, c.add(files)
}

func (c *Catalogue) add(files fs.FS) error {
	if err := eachFile(files, "kinds/*.yaml", c.addNewest); err != nil {
		return err
	}
	return eachFile(files, "kinds/shipped/*.yaml", c.addSuperseded)
}

func eachFile(files fs.FS, pattern string, do func(name string, data []byte) error) error {
	names, err := fs.Glob(files, pattern)
	if err != nil {
		return err
	}
	for _, name := range names {
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		if err := do(path.Base(name), data); err != nil {
			return err
		}
	}
	return nil
}

func parseKind(name string, data []byte) (*Kind, error) {
	def, err := Parse(name, data)
	if err != nil {
		return nil, err
	}
	return &Kind{Definition: def, Ref: def.Ref(Hash(def)), Source: data}, nil
}

func (c *Catalogue) addNewest(name string, data []byte) error {
	k, err := parseKind(name, data)
	if err != nil {
		return err
	}
	if _, known := c.kinds[k.Ref.ID]; known {
		return fmt.Errorf("catalog: %s: kind %s is defined twice", name, k.Ref.ID)
	}
	if directive := unscreened.FindSubmatch(data); directive != nil {
		k.unscreened = string(directive[1])
	}
	c.kinds[k.Ref.ID] = k
	c.addVersion(k.Ref.ID, data, version{k.Ref.Version, func() (*Kind, error) { return k, nil }})
	return nil
}

func (c *Catalogue) addSuperseded(name string, data []byte) error {
	id, digits, _ := strings.Cut(strings.TrimSuffix(name, ".yaml"), "@")
	number, err := strconv.ParseUint(digits, 10, 32)
	if newest, known := c.kinds[id]; err != nil || !known || uint64(newest.Ref.Version) <= number {
		return fmt.Errorf("catalog: %s is not named after an earlier version of a kind", name)
	}
	c.addVersion(id, data, version{uint32(number), sync.OnceValues(func() (*Kind, error) {
		k, err := parseKind(name, data)
		if err == nil && name != fmt.Sprintf("%s@%d.yaml", k.Ref.ID, k.Ref.Version) {
			return nil, fmt.Errorf("catalog: %s holds version %d of %s", name, k.Ref.Version, k.Ref.ID)
		}
		return k, err
	})})
	return nil
}

func (c *Catalogue) addVersion(id string, data []byte, v version) {
	c.texts[strings.TrimRight(string(data), "\n")] = v
	c.versions[id] = append(c.versions[id], v)
	slices.SortFunc(c.versions[id], func(a, b version) int { return cmp.Compare(b.number, a.number) })
}

// Adopted reads the lines of a kind that was adopted, as Parse does. Most
// are the release's own, which lie in memory: a start reads every kind that
// the box follows, and a member of a county more than once.
func Adopted(name string, lines []string) (*domain.Definition, error) {
	text := strings.Join(lines, "\n")
	if c, err := embedded(); err == nil {
		if v, known := c.texts[text]; known {
			return v.kind().Definition, nil
		}
	}
	return parse(name, []byte(text), true)
}

// Kinds lists the newest version of each kind in order of their id.
func (c *Catalogue) Kinds() []*Kind {
	out := make([]*Kind, 0, len(c.kinds))
	for _, id := range slices.Sorted(maps.Keys(c.kinds)) {
		out = append(out, c.kinds[id])
	}
	return out
}

// KindsAt lists the newest version of each kind that boxes of a level can read.
func (c *Catalogue) KindsAt(level uint16) (out []*Kind) {
	for _, id := range slices.Sorted(maps.Keys(c.versions)) {
		for _, v := range c.versions[id] {
			if k := v.kind(); k.Definition.Level <= level {
				out = append(out, k)
				break
			}
		}
	}
	return out
}

// Kind finds the newest version of a kind.
func (c *Catalogue) Kind(id string) (*Kind, bool) {
	k, ok := c.kinds[id]
	return k, ok
}

// Current gives the newest version of a kind and its name in operations.
func (c *Catalogue) Current(id string) (*domain.Definition, envelope.DefinitionRef, bool) {
	k, ok := c.kinds[id]
	if !ok {
		return nil, envelope.DefinitionRef{}, false
	}
	return k.Definition, k.Ref, true
}

// Versions lists every version of every kind, in order of id and version.
func (c *Catalogue) Versions() (out []*Kind) {
	for _, id := range slices.Sorted(maps.Keys(c.versions)) {
		for _, v := range slices.Backward(c.versions[id]) {
			out = append(out, v.kind())
		}
	}
	return out
}

// DroppedStep finds a step in the newest version of a kind that has it. A matter's history may name one that its kind has lost since.
func (c *Catalogue) DroppedStep(kind, id string) (*domain.Step, bool) {
	for _, v := range c.versions[kind] {
		if step, ok := v.kind().Definition.Step(id); ok {
			return step, true
		}
	}
	return nil, false
}

// ByRef finds exactly the version that an operation names.
func (c *Catalogue) ByRef(ref envelope.DefinitionRef) (*domain.Definition, bool) {
	for _, v := range c.versions[ref.ID] {
		if v.number == ref.Version && v.kind().Ref == ref {
			return v.kind().Definition, true
		}
	}
	return nil, false
}

// Papers lists the printable forms that the release can fill.
func (c *Catalogue) Papers() []PaperTemplate { return slices.Clone(c.papers) }

// Hash names a definition by its meaning: deterministic CBOR of the
// expanded definition, so that comments, order of keys and line breaks of
// the YAML do not matter.
func Hash(def *domain.Definition) envelope.Hash {
	b, err := envelope.Marshal(def)
	if err != nil {
		// A definition is plain strings, numbers and lists.
		panic(fmt.Sprintf("catalog: %s: %v", def.ID, err))
	}
	return envelope.Sum([]byte("fengqiao/definition/1\x00"), b)
}
