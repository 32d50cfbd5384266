package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
	sjson "github.com/swaggest/jsonschema-go"
	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/fengqiao/fengqiao/node/api"
	"github.com/fengqiao/fengqiao/node/internal/core/route"
)

// document builds the OpenAPI 3.1 document from the routes. Schemas come
// from the Go types by reflection, inputs are closed to unknown fields.
func document(routes []route.Route) ([]byte, error) {
	d := &documentBuilder{schemas: map[string]any{}, types: map[string]reflect.Type{}, inputs: map[string]bool{}}
	if err := yaml.UnmarshalWithOptions(guideText, &d.guide, yaml.Strict()); err != nil {
		return nil, fmt.Errorf("httpapi: operations.yaml: %w", err)
	}
	paths := map[string]map[string]any{}
	for _, r := range routes {
		path, params := openPath(r.Path)
		op, err := d.operation(&r, params)
		if err != nil {
			return nil, fmt.Errorf("httpapi: %s: %w", r.ID, err)
		}
		if paths[path] == nil {
			paths[path] = map[string]any{}
		}
		paths[path][strings.ToLower(r.Method)] = op
	}
	if _, err := d.ref(reflect.TypeFor[api.Problem](), false); err != nil {
		return nil, err
	}
	if err := d.describeFields(); err != nil {
		return nil, err
	}
	for name, schema := range d.schemas {
		if !d.inputs[name] {
			openEnums(schema)
		}
	}
	doc := map[string]any{
		"openapi": "3.1.0",
		"info": map[string]any{
			"title":       "Fengqiao",
			"version":     "1",
			"description": d.guide.Description,
		},
		"paths":      paths,
		"servers":    []any{map[string]any{"url": apiBase}},
		"tags":       tags(routes),
		"components": map[string]any{"schemas": d.schemas, "securitySchemes": securitySchemes, "responses": problemAnswers()},
	}
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	err := enc.Encode(doc)
	return out.Bytes(), err
}

// openPath writes a path and its parameters in OpenAPI's form.
func openPath(path string) (string, []string) {
	var params []string
	out := make([]byte, 0, len(path)+4)
	for i := 0; i < len(path); i++ {
		if path[i] != ':' {
			out = append(out, path[i])
			continue
		}
		j := i + 1
		for j < len(path) && path[j] != '/' {
			j++
		}
		params = append(params, path[i+1:j])
		out = append(out, "{"+path[i+1:j]+"}"...)
		i = j - 1
	}
	return string(out), params
}

type documentBuilder struct {
	types   map[string]reflect.Type
	schemas map[string]any
	inputs  map[string]bool // the schemas that some request uses
	guide   guide
}

func (d *documentBuilder) operation(r *route.Route, params []string) (map[string]any, error) {
	op := map[string]any{"operationId": r.ID, "summary": r.Summary, "x-permission": string(r.Permission)}
	var list []any
	for _, p := range params {
		list = append(list, map[string]any{"name": p, "in": "path", "required": true, "schema": map[string]any{"type": "string"}})
	}
	for _, p := range r.Query {
		list = append(list, describe(p))
	}
	op["security"], op["tags"] = security(r), []string{strings.Split(r.Path, "/")[1]}
	if r.Writes() {
		op["x-repeat"] = string(r.Repeat)
	}
	if r.NeedsIdempotencyKey() || r.Writes() && r.Permission == route.Public {
		key := header("Idempotency-Key", map[string]any{"type": "string", "minLength": 8, "maxLength": 64, "pattern": "^[A-Za-z0-9_-]+$"})
		key["required"] = r.NeedsIdempotencyKey()
		list = append(list, key)
		if r.Permission != route.Public && r.Permission != route.Key {
			list = append(list, header("X-CSRF-Token", map[string]any{"type": "string"}))
		}
	}
	if r.State != nil && r.Writes() {
		list = append(list, map[string]any{"name": "If-Match", "in": "header", "schema": map[string]any{"type": "string"},
			"description": "The version on which the change is based: the ETag of a read, or the version of an item in a list. " +
				"If it is out of date, nothing is saved and the answer is 409 changed_meanwhile. Without it nothing is checked."})
	}
	if list != nil {
		op["parameters"] = list
	}
	if r.Accepts != "" {
		op["requestBody"] = map[string]any{"required": true, "content": binary(r.Accepts)}
	}
	if in := requestType(r); in != nil {
		ref, err := d.ref(in, true)
		if err != nil {
			return nil, err
		}
		op["requestBody"] = map[string]any{"required": true, "content": map[string]any{"application/json": map[string]any{"schema": ref}}}
	}
	answer := map[string]any{"description": http.StatusText(r.Status)}
	if r.State != nil {
		answer["headers"] = map[string]any{
			"ETag": map[string]any{"description": "The version to send as If-Match.", "schema": map[string]any{"type": "string"}}}
	}
	if r.Answers == mediaEvents {
		content, err := d.eventStream()
		if err != nil {
			return nil, err
		}
		answer["content"] = content
	} else if r.Answers != "" {
		answer["content"] = binary(r.Answers)
	}
	if out := responseType(r); out != nil {
		ref, err := d.ref(out, false)
		if err != nil {
			return nil, err
		}
		answer["content"] = map[string]any{"application/json": map[string]any{"schema": ref}}
	}
	answers := map[string]any{fmt.Sprint(r.Status): answer, "default": problemAnswer("Problem")}
	for _, status := range refusals(r, len(params) > 0) {
		answers[fmt.Sprint(status)] = map[string]any{"$ref": "#/components/responses/" + fmt.Sprint(status)}
	}
	op["responses"], op["description"] = answers, r.Summary+". "+whoMay(r)
	return op, d.guide.Operations[r.ID].addTo(op, answer, whoMay(r))
}

const mediaEvents = "text/event-stream"

// eventStream describes server-sent events. OpenAPI 3.1 has no keyword for them, so x-events gives the schema of each one's data.
func (d *documentBuilder) eventStream() (content map[string]any, err error) {
	events := map[string]any{}
	for name, data := range streamEvents {
		if events[name], err = d.ref(reflect.TypeOf(data), false); err != nil {
			return nil, err
		}
	}
	return map[string]any{mediaEvents: map[string]any{"schema": map[string]any{"type": "string", "x-events": events}}}, nil
}

// responseType is the type from which the schema of a route's JSON response is derived, or nil if it has none.
func responseType(r *route.Route) reflect.Type {
	if r.Answers != "" || r.Out == reflect.TypeFor[route.None]() || r.Out.Kind() == reflect.Interface {
		return nil
	}
	return r.Out
}

func header(name string, schema map[string]any) map[string]any {
	return map[string]any{"name": name, "in": "header", "required": true, "schema": schema}
}

func binary(media string) map[string]any {
	return map[string]any{media: map[string]any{"schema": map[string]any{"type": "string", "format": "binary"}}}
}

func describe(p route.Param) map[string]any {
	schema := map[string]any{"type": string(p.Kind)}
	switch {
	case p.Kind == route.Text:
		schema["maxLength"] = p.Max
		if p.Enum != nil {
			schema["enum"] = append([]string{""}, p.Enum...)
		}
	case p.Kind == route.Instant:
		schema["type"], schema["minimum"] = string(route.Whole), 0
		schema["description"] = fmt.Sprintf("Unix milliseconds. A value above %d is read as that.", int64(route.LargestNumber))
		if p.Longest > 0 {
			schema["description"] = fmt.Sprintf("Unix milliseconds, at most %d days after from, or without from after now.", days(p.Longest))
		}
	case p.Kind == route.Whole:
		schema["minimum"], schema["maximum"] = 0, p.Max
	}
	return map[string]any{"name": p.Name, "in": "query", "required": p.Required, "schema": schema}
}

// ref reflects a type and its parts into components and gives a reference.
func (d *documentBuilder) ref(t reflect.Type, input bool) (any, error) {
	reflector := sjson.Reflector{}
	schema, err := reflector.Reflect(
		reflect.New(t).Elem().Interface(),
		sjson.DefinitionsPrefix("#/components/schemas/"),
		sjson.CollectDefinitions(func(name string, s sjson.Schema) { d.keep(name, s, input) }),
		sjson.InterceptDefName(
			func(t reflect.Type, _ string) string { return d.name(t) },
		),
		sjson.InterceptNullability(noNull),
		sjson.InterceptProp(func(p sjson.InterceptPropParams) error {
			if !input {
				alwaysThere(p)
			}
			return nil
		}),
	)
	if err != nil {
		return nil, err
	}
	d.keep(d.name(t), schema, input)
	return map[string]any{"$ref": "#/components/schemas/" + t.Name()}, nil
}

// name is that of a schema. Abilities name their types without knowing one
// another's, so two of one name are a mistake and not one schema.
func (d *documentBuilder) name(t reflect.Type) string {
	if other, known := d.types[t.Name()]; known && other != t {
		panic(fmt.Sprintf("httpapi: %v and %v would be one schema", other, t))
	}
	d.types[t.Name()] = t
	return t.Name()
}

// alwaysThere: a field of an answer is missing only where it says omitempty,
// so that the types generated from the document know what they can rely on.
func alwaysThere(p sjson.InterceptPropParams) {
	if p.Processed && !strings.Contains(p.Field.Tag.Get("json"), "omit") && !slices.Contains(p.ParentSchema.Required, p.Name) {
		p.ParentSchema.Required = append(p.ParentSchema.Required, p.Name)
	}
}

// noNull: slices and maps of answers are never null.
func noNull(p sjson.InterceptNullabilityParams) {
	if p.Type.Kind() == reflect.Slice || p.Type.Kind() == reflect.Map {
		p.Schema.RemoveType(sjson.Null)
	}
}

func (d *documentBuilder) keep(name string, s sjson.Schema, input bool) {
	b, err := s.MarshalJSON()
	if err != nil {
		panic("httpapi: schema " + name + ": " + err.Error())
	}
	var m map[string]any
	if err := json.Unmarshal(b, &m); err != nil {
		panic("httpapi: schema " + name + ": " + err.Error())
	}
	delete(m, "definitions")
	if input {
		m["additionalProperties"], d.inputs[name] = false, true
	}
	d.schemas[name] = m
}

// openEnums declares that the lists of values in the schema of an answer may grow.
// A client must accept a value that it does not know. A schema that a request uses keeps closed lists.
func openEnums(schema any) {
	object, ok := schema.(map[string]any)
	if !ok {
		return
	}
	if values, ok := object["enum"].([]any); ok {
		object["x-extensible-enum"] = values
		delete(object, "enum")
	}
	for _, part := range object {
		openEnums(part)
	}
}

// schemas validates request bodies by the very document that is served.
type schemas struct {
	byRoute map[string]*jsonschema.Schema
}

func compile(document []byte, routes []route.Route) (*schemas, error) {
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(document))
	if err != nil {
		return nil, err
	}
	c := jsonschema.NewCompiler()
	c.DefaultDraft(jsonschema.Draft2020)
	const name = "file:///openapi.json" // A relative name fails in a working directory whose path is not ASCII.
	if err := c.AddResource(name, doc); err != nil {
		return nil, err
	}
	s := &schemas{byRoute: map[string]*jsonschema.Schema{}}
	for _, r := range routes {
		in := requestType(&r)
		if in == nil {
			continue
		}
		if s.byRoute[r.ID], err = c.Compile(name + "#/components/schemas/" + in.Name()); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// check gives what is wrong with a body, in the order of its fields.
func (s *schemas) check(id string, body any, lang string) []api.FieldProblem {
	schema, ok := s.byRoute[id]
	if !ok {
		return nil
	}
	err := schema.Validate(body)
	if err == nil {
		return nil
	}
	var out []api.FieldProblem
	var invalid *jsonschema.ValidationError
	if errors.As(err, &invalid) {
		collect(invalid, lang, &out)
	}
	slices.SortFunc(out, func(a, b api.FieldProblem) int { return strings.Compare(a.Field+a.Code, b.Field+b.Code) })
	return out
}

var printer = message.NewPrinter(language.English)

func collect(e *jsonschema.ValidationError, lang string, out *[]api.FieldProblem) {
	for _, cause := range e.Causes {
		collect(cause, lang, out)
	}
	if len(e.Causes) > 0 {
		return
	}
	add := func(code, zh, en string, under ...string) {
		at := append(slices.Clone(e.InstanceLocation), under...)
		*out = append(
			*out,
			api.FieldProblem{Field: strings.Join(at, "/"), Pointer: pointerOf(at...), Code: code, Message: say(lang, zh, en)},
		)
	}
	switch k := e.ErrorKind.(type) {
	case *kind.Required:
		for _, name := range k.Missing {
			add("required", "请填写", "This is required.", name)
		}
	case *kind.AdditionalProperties:
		for _, name := range k.Properties {
			add("unknown_field", "没有这个字段", "There is no such field.", name)
		}
	case *kind.MaxLength:
		add("too_long", fmt.Sprintf("最多 %d 字，现有 %d 字", k.Want, k.Got), fmt.Sprintf("At most %d characters, there are %d.", k.Want, k.Got))
	case *kind.MinLength:
		add("too_short", fmt.Sprintf("至少 %d 字", k.Want), fmt.Sprintf("At least %d characters.", k.Want))
	case *kind.MaxItems:
		add("too_many", fmt.Sprintf("最多 %d 项，现有 %d 项", k.Want, k.Got), fmt.Sprintf("At most %d items, there are %d.", k.Want, k.Got))
	case *kind.MinItems:
		add("too_few", fmt.Sprintf("至少 %d 项", k.Want), fmt.Sprintf("At least %d items.", k.Want))
	case *kind.Enum:
		add("unknown_code", "不在可选范围内", "This is not one of the choices.")
	case *kind.Type:
		add("bad_type", "类型不对", "This has the wrong type.")
	default:
		add("invalid", "不符合要求", e.ErrorKind.LocalizedString(printer))
	}
}

// pointerOf writes a JSON pointer (RFC 6901).
func pointerOf(tokens ...string) string {
	var b strings.Builder
	for _, t := range tokens {
		b.WriteString("/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(t))
	}
	return b.String()
}

// bodyPointer translates the service's path of a value into a JSON pointer into the route's request body.
func bodyPointer(r *route.Route, path string) string {
	in := requestType(r)
	input, isInput := strings.CutPrefix(path, "_")
	switch {
	case path == "" || in == nil:
		return ""
	case !hasFields(in) || path == "note" || path == "seen":
		return pointerOf(strings.Split(path, "/")...)
	case isInput:
		return pointerOf("inputs", input)
	}
	return pointerOf("fields", path)
}

// hasFields: values of a record are keys of one map, slashes and all.
func hasFields(t reflect.Type) bool {
	f, ok := t.FieldByName("Fields")
	return ok && f.Type.Kind() == reflect.Map
}
