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
	"slices"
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
}

// Catalogue is what the release brings: every version of every kind that
// was ever shipped. Operations name versions by hash, and those that carry
// the policy are folded before any definition stands in the order, so a
// journal can be read only with the versions that it was written under.
type Catalogue struct {
	kinds    map[string]*Kind // newest version by id
	refs     map[envelope.DefinitionRef]*Kind
	texts    map[string]*Kind // by their YAML
	tables   map[string]*Table
	mappings map[string]*Mapping
	papers   []PaperTemplate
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
	c := &Catalogue{kinds: map[string]*Kind{}, refs: map[envelope.DefinitionRef]*Kind{}, texts: map[string]*Kind{},
		tables: shared.tables, mappings: shared.mappings, papers: shared.papers}
	return c, c.add(files)
}

func (c *Catalogue) add(files fs.FS) error {
	for _, pattern := range []string{"kinds/*.yaml", "kinds/shipped/*.yaml"} {
		names, err := fs.Glob(files, pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			if err := c.load(files, name); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *Catalogue) load(files fs.FS, name string) error {
	data, err := fs.ReadFile(files, name)
	if err != nil {
		return err
	}
	def, err := Parse(path.Base(name), data)
	if err != nil {
		return err
	}
	newest, known := c.kinds[def.ID]
	shipped := path.Dir(name) != "kinds"
	switch {
	case !shipped && known:
		return fmt.Errorf("catalog: %s: kind %s is defined twice", name, def.ID)
	case shipped && (!known || newest.Definition.Version <= def.Version):
		return fmt.Errorf("catalog: %s: version %d is not above that which was shipped", name, def.Version)
	case shipped && path.Base(name) != fmt.Sprintf("%s@%d.yaml", def.ID, def.Version):
		return fmt.Errorf("catalog: %s holds version %d of %s", name, def.Version, def.ID)
	}
	k := &Kind{Definition: def, Ref: def.Ref(Hash(def)), Source: data}
	c.refs[k.Ref], c.texts[strings.TrimRight(string(data), "\n")] = k, k
	if !shipped {
		c.kinds[def.ID] = k
	}
	return nil
}

// Adopted reads the lines of a kind that was adopted, as Parse does. Most
// are the release's own, which lie in memory: a start reads every kind that
// the box follows, and a member of a county more than once.
func Adopted(name string, lines []string) (*domain.Definition, error) {
	text := strings.Join(lines, "\n")
	if c, err := embedded(); err == nil && c.texts[text] != nil {
		return c.texts[text].Definition, nil
	}
	return Parse(name, []byte(text))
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
	for _, k := range c.Versions() {
		switch last := len(out) - 1; {
		case k.Definition.Level > level:
		case last >= 0 && out[last].Ref.ID == k.Ref.ID:
			out[last] = k
		default:
			out = append(out, k)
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
func (c *Catalogue) Versions() []*Kind {
	return slices.SortedFunc(maps.Values(c.refs), func(a, b *Kind) int {
		return cmp.Or(cmp.Compare(a.Ref.ID, b.Ref.ID), cmp.Compare(a.Ref.Version, b.Ref.Version))
	})
}

// ByRef finds exactly the version that an operation names.
func (c *Catalogue) ByRef(ref envelope.DefinitionRef) (*domain.Definition, bool) {
	k, ok := c.refs[ref]
	if !ok {
		return nil, false
	}
	return k.Definition, true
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
