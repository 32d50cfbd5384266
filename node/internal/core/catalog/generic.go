package catalog

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/fengqiao/fengqiao/node/domain"
)

// generic asks for the steps that every kind has. A version of the
// templates never changes, since stored kinds are expanded with it; a
// change is a new version.
type generic struct {
	Version int                 `yaml:"version"`
	Steps   []string            `yaml:"steps"` // of the template; empty: all
	Except  []string            `yaml:"except"`
	Start   string              `yaml:"start"` // state of a matter taken over from another custodian
	Roles   map[string][]string `yaml:"roles"` // for the groups that templates name as @group
}

// document is a kind as written: a definition and the generic steps that it
// uses.
type document struct {
	domain.Definition `yaml:",inline"`
	Generic           *generic `yaml:"generic"`
}

// loadGeneric reads the templates. A version has the steps of the one before,
// but for those that its file says anew.
func loadGeneric() (map[int]map[string]domain.Step, error) {
	out := map[int]map[string]domain.Step{0: {}}
	for version := 1; ; version++ {
		name := fmt.Sprintf("generic/%d.yaml", version)
		if _, err := fs.Stat(files, name); errors.Is(err, fs.ErrNotExist) {
			delete(out, 0)
			return out, nil
		}
		var steps []domain.Step
		if err := readStrict(name, &steps); err != nil {
			return nil, err
		}
		out[version] = maps.Clone(out[version-1])
		for _, s := range steps {
			out[version][s.ID] = s
		}
	}
}

// expand adds the generic steps that the kind does not define itself, in
// order of their id.
func (v *validator) expand(doc *document) {
	g := doc.Generic
	if g == nil {
		return
	}
	templates, ok := v.base.generic[g.Version]
	if !ok {
		v.bad("generic.version", "没有这个版本的通用步骤", "There is no such version of the generic steps.")
		return
	}
	wanted := g.Steps
	if len(wanted) == 0 {
		wanted = slices.Sorted(maps.Keys(templates))
	}
	for i, id := range slices.Concat(wanted, g.Except) {
		if _, ok := templates[id]; !ok {
			v.bad(fmt.Sprintf("generic.steps[%d]", i), "没有通用步骤 "+id, "There is no generic step "+id+".")
		}
	}
	own := map[string]bool{}
	for i := range doc.Steps {
		own[doc.Steps[i].ID] = true
	}
	v.ownSteps = len(doc.Steps)
	for _, id := range slices.Sorted(slices.Values(wanted)) {
		if step, ok := templates[id]; ok && !own[id] && !slices.Contains(g.Except, id) {
			doc.Steps = append(doc.Steps, v.instance(step, g))
		}
	}
}

// instance fills a template: @groups of roles, @start.
func (v *validator) instance(step domain.Step, g *generic) domain.Step {
	roles := []string{}
	for _, role := range step.Roles {
		group, ok := strings.CutPrefix(role, "@")
		if !ok {
			roles = append(roles, role)
			continue
		}
		if _, ok := g.Roles[group]; !ok {
			v.bad("generic.roles", "通用步骤 "+step.ID+" 需要角色组 "+group, "The generic step "+step.ID+" needs the group of roles "+group+".")
		}
		roles = append(roles, g.Roles[group]...)
	}
	slices.Sort(roles)
	step.Roles = slices.Compact(roles)
	if step.To == "@start" {
		step.To = g.Start
	}
	return step
}
