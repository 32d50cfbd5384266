package main

import (
	"bytes"
	"fmt"
	"go/constant"
	"go/types"
	"strings"
)

// writer turns exported objects into statements that compile as long as the
// objects keep their types. They stand in functions without a name, which
// the compiler checks and leaves out.
type writer struct {
	body  bytes.Buffer
	names map[string]string // of imported packages, by path
	taken map[string]bool

	release string                    // makes the names of helper functions unique
	aliases map[string]string         // see publicAliases
	public  map[string]*types.Package // by import path
	helpers bytes.Buffer              // see holds
	count   int                       // of helpers
}

// name is how the test calls a package.
func (w *writer) name(p *types.Package) string {
	if n, ok := w.names[p.Path()]; ok {
		return n
	}
	n := p.Name()
	for i := 2; w.taken[n]; i++ {
		n = fmt.Sprint(p.Name(), i)
	}
	w.names[p.Path()], w.taken[n] = n, true
	return n
}

// text writes a type that must have no unnameable part.
func (w *writer) text(t types.Type) string {
	text, params := w.spell(t)
	if len(params) > 0 {
		panic(fmt.Sprintf("%v cannot be written outside the module", t))
	}
	return text
}

// holds asks that an expression keeps its type. Where the type has parts that
// an outside program cannot name, the expression is passed to a generic helper
// whose type parameters stand for those parts; everything else must still match.
func (w *writer) holds(expression string, t types.Type) string {
	text, params := w.spell(t)
	if len(params) == 0 {
		return "var _ " + text + " = " + expression
	}
	w.count++
	helper := fmt.Sprintf("shape%sN%d", w.release, w.count)
	fmt.Fprintf(&w.helpers, "func %s[%s any](%s) {}\n", helper, strings.Join(params, ", "), text)
	return helper + "(" + expression + ")"
}

func (w *writer) line(format string, args ...any) { fmt.Fprintf(&w.body, format+"\n", args...) }

func (w *writer) object(o types.Object) {
	name := w.name(o.Pkg()) + "." + o.Name()
	switch o := o.(type) {
	case *types.Const:
		w.line("const %s", w.constant(name, o))
	case *types.Var:
		w.line("func _() { %s }", w.holds("&"+name, types.NewPointer(o.Type())))
	case *types.Func:
		w.function(name, o.Signature())
	case *types.TypeName:
		w.typeName(name, o)
	}
}

// constant asks a constant without a type to stay so.
func (w *writer) constant(name string, c *types.Const) string {
	b, ok := c.Type().(*types.Basic)
	if !ok || b.Info()&types.IsUntyped == 0 {
		return strings.TrimPrefix(w.holds(name, c.Type()), "var ")
	}
	fits := "aSize"
	switch _, short := constant.Int64Val(constant.ToInt(c.Val())); {
	case b.Info()&types.IsString != 0:
		fits = "aText"
	case b.Info()&types.IsBoolean != 0:
		fits = "aFlag"
	case b.Kind() == types.UntypedFloat:
		fits = "aFloat"
	case short:
		fits = "aNumber"
	}
	return "_ " + fits + " = " + name
}

func (w *writer) function(name string, s *types.Signature) {
	if s.TypeParams().Len() > 0 {
		args := arguments(s.TypeParams())
		t, err := types.Instantiate(nil, s, args, true)
		if err != nil {
			panic(err)
		}
		name, s = name+w.brackets(args), t.(*types.Signature)
	}
	w.line("func _() { %s }", w.holds(name, bare(s, nil)))
}

func (w *writer) typeName(name string, o *types.TypeName) {
	t := o.Type()
	if t = types.Unalias(t); o.IsAlias() && w.aliases[qualified(t)] != o.Pkg().Path()+"."+o.Name() {
		w.line("func _(now *%s) { %s }", name, w.holds("now", types.NewPointer(t)))
		return
	}
	if params := t.(*types.Named).TypeParams(); params.Len() > 0 {
		args := arguments(params)
		made, err := types.Instantiate(nil, t, args, true)
		if err != nil {
			panic(err)
		}
		name, t = name+w.brackets(args), made
	}
	switch u := t.Underlying().(type) {
	case *types.Interface:
		w.interfaceType(name, u)
		return
	case *types.Struct:
		w.structType(name, t, u)
	default:
		w.line("func _(now *%s) { _ = (%s)(now) }", name, w.text(types.NewPointer(u)))
	}
	if types.Comparable(t) {
		w.line("func _() { var _ map[%s]bool }", name)
	}
	w.methods(name, t)
}

// interfaceType: whoever has the old methods still fits, and whoever calls
// one still finds it. One with a method in small letters is for callers alone.
func (w *writer) interfaceType(name string, i *types.Interface) {
	var methods []string
	closed := false
	for m := range i.Methods() {
		if !m.Exported() {
			closed = true
			continue
		}
		methods = append(methods, m.Name()+strings.TrimPrefix(w.text(bare(m.Signature(), nil)), "func"))
	}
	all := "interface{ " + strings.Join(methods, "; ") + " }"
	w.line("func _(now %s) {\nvar _ %s = now\n}", name, all)
	if !closed {
		w.line("func _(old %s) {\nvar _ %s = old\n}", all, name)
	}
}

// structType fills a struct by the names of its fields, and asks each for
// its exact type. A field of an embedded struct is held if its type has a public name.
func (w *writer) structType(name string, t types.Type, s *types.Struct) {
	var fill []string
	w.line("func _(now *%s) {", name)
	for f := range s.Fields() {
		if f.Exported() {
			w.line("%s", w.holds("&now."+f.Name(), types.NewPointer(f.Type())))
			fill = append(fill, f.Name()+": now."+f.Name())
		}
	}
	for _, f := range promotedFields(t) {
		if _, params := w.spell(f.Type()); len(params) == 0 {
			w.line("%s", w.holds("&now."+f.Name(), types.NewPointer(f.Type())))
		}
	}
	w.line("_ = %s{%s}\n}", name, strings.Join(fill, ", "))
}

// methods asks for those of the value first: what a pointer alone has, a
// value cannot do.
func (w *writer) methods(name string, t types.Type) {
	pointer, value := types.NewMethodSet(types.NewPointer(t)), types.NewMethodSet(t)
	for s := range pointer.Methods() {
		m := s.Obj().(*types.Func)
		if !m.Exported() {
			continue
		}
		from, of := types.Type(types.NewPointer(t)), "(*"+name+")"
		if value.Lookup(m.Pkg(), m.Name()) != nil {
			from, of = t, name
		}
		w.line("func _() { %s }", w.holds(of+"."+m.Name(), bare(s.Type().(*types.Signature), from)))
	}
}

// bare is a signature without names; from, if any, comes first, as in a
// method expression.
func bare(s *types.Signature, from types.Type) *types.Signature {
	var in []*types.Var
	if from != nil {
		in = append(in, types.NewParam(0, nil, "", from))
	}
	return types.NewSignatureType(
		nil,
		nil,
		nil,
		types.NewTuple(append(in, unnamed(s.Params())...)...),
		types.NewTuple(unnamed(s.Results())...),
		s.Variadic(),
	)
}

func unnamed(t *types.Tuple) []*types.Var {
	out := make([]*types.Var, t.Len())
	for i := range out {
		out[i] = types.NewParam(0, nil, "", t.At(i).Type())
	}
	return out
}

// arguments finds a type for each parameter.
func arguments(params *types.TypeParamList) []types.Type {
	out := make([]types.Type, params.Len())
	for i := range out {
		for _, t := range []types.Type{types.Typ[types.String], types.Typ[types.Int]} {
			if types.Satisfies(t, params.At(i).Constraint().Underlying().(*types.Interface)) {
				out[i] = t
				break
			}
		}
	}
	return out
}

func (w *writer) brackets(args []types.Type) string {
	names := make([]string, len(args))
	for i, t := range args {
		names[i] = w.text(t)
	}
	return "[" + strings.Join(names, ", ") + "]"
}
