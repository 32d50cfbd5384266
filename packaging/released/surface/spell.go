package main

import (
	"fmt"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

func isInternal(path string) bool { return slices.Contains(strings.Split(path, "/"), "internal") }

// qualified writes a type with full import paths.
func qualified(t types.Type) string { return types.TypeString(t, nil) }

// publicAliases maps each internal type that a public package exports as an
// alias to that alias. Both are written as "import path.Name".
func publicAliases(packages []*types.Package) map[string]string {
	aliases := map[string]string{}
	for _, p := range packages {
		for _, name := range p.Scope().Names() {
			o, ok := p.Scope().Lookup(name).(*types.TypeName)
			if !ok || !o.Exported() || !o.IsAlias() {
				continue
			}
			target, ok := types.Unalias(o.Type()).(*types.Named)
			if ok && target.Obj().Pkg() != nil && isInternal(target.Obj().Pkg().Path()) && aliases[qualified(target)] == "" {
				aliases[qualified(target)] = p.Path() + "." + name
			}
		}
	}
	return aliases
}

// typeReference matches a named type after spell has marked its import path.
var typeReference = regexp.MustCompile(`«([^»]+)»\.(\w+)`)

// spell writes a type as an outside program would. An internal type appears under
// its public alias. A type without a public name becomes one of the returned type parameters.
func (w *writer) spell(t types.Type) (text string, params []string) {
	packages, standIns := map[string]*types.Package{}, map[string]string{}
	var write func(types.Type) string
	replace := func(reference string) string {
		match := typeReference.FindStringSubmatch(reference)
		p, name := packages[match[1]], match[2]
		if !isInternal(p.Path()) && token.IsExported(name) {
			return w.name(p) + "." + name
		}
		o := p.Scope().Lookup(name).(*types.TypeName)
		if o.IsAlias() {
			return write(types.Unalias(o.Type()))
		}
		key := p.Path() + "." + name
		if alias, ok := w.aliases[key]; ok {
			dot := strings.LastIndex(alias, ".")
			return w.name(w.public[alias[:dot]]) + alias[dot:]
		}
		if standIns[key] == "" {
			standIns[key] = fmt.Sprint("T", len(params)+1)
			params = append(params, standIns[key])
		}
		return standIns[key]
	}
	write = func(t types.Type) string {
		marked := types.TypeString(t, func(p *types.Package) string {
			packages[p.Path()] = p
			return "«" + p.Path() + "»"
		})
		return typeReference.ReplaceAllStringFunc(marked, replace)
	}
	text = write(t)
	return text, params
}

// promotedFields returns the exported fields that a program reaches on t through embedded structs.
func promotedFields(t types.Type) []*types.Var {
	var fields []*types.Var
	seen := map[types.Type]bool{}
	var visit func(types.Type)
	visit = func(inner types.Type) {
		if pointer, ok := inner.Underlying().(*types.Pointer); ok {
			inner = pointer.Elem()
		}
		s, ok := inner.Underlying().(*types.Struct)
		if !ok || seen[s] {
			return
		}
		seen[s] = true
		for f := range s.Fields() {
			if reached, path, _ := types.LookupFieldOrMethod(t, true, nil, f.Name()); reached == f && f.Exported() && len(path) > 1 {
				fields = append(fields, f)
			}
			if f.Embedded() {
				visit(f.Type())
			}
		}
	}
	visit(t)
	return fields
}
