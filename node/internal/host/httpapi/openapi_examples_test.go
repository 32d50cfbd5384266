package httpapi

import (
	"bytes"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

// validator returns a function that checks a value against the schema at a JSON pointer of the served document.
func validator(t *testing.T) (doc object, check func(pointer string, value any) error) {
	t.Helper()
	parsed, err := jsonschema.UnmarshalJSON(bytes.NewReader(servedDocument))
	if err != nil {
		t.Fatal(err)
	}
	compiler := jsonschema.NewCompiler()
	if err := compiler.AddResource("openapi.json", parsed); err != nil {
		t.Fatal(err)
	}
	return parsed.(object), func(pointer string, value any) error {
		schema, err := compiler.Compile("openapi.json#" + (&url.URL{Fragment: pointer}).EscapedFragment())
		if err != nil {
			t.Fatal(err)
		}
		return schema.Validate(value)
	}
}

func TestExamplesFitTheirSchemas(t *testing.T) {
	t.Parallel()
	doc, check := validator(t)
	described := map[string]bool{}
	var visit func(path []string, part any)
	visit = func(path []string, part any) {
		switch part := part.(type) {
		case []any:
			for i, item := range part {
				visit(append(path, fmt.Sprint(i)), item)
			}
		case object:
			if example, has := part["example"]; has && part["schema"] != nil {
				described[strings.Join(path[1:3], " ")] = true
				if err := check(pointerOf(append(path, "schema")...), example); err != nil {
					t.Errorf("the example of %v: %v", path, err)
				}
			}
			for key, member := range part {
				visit(append(path, key), member)
			}
		}
	}
	visit([]string{"paths"}, doc["paths"])
	if len(described) < 20 {
		t.Errorf("%d operations have examples, want 20: %v", len(described), described)
	}
}

func TestFieldsOfKindsAreDescribed(t *testing.T) {
	t.Parallel()
	_, check := validator(t)
	for _, c := range []struct {
		schema string
		fields object
		valid  bool
	}{
		{"EventFields", object{"type": "01", "people/3/name": "张三", "result": "已修好"}, true},
		{"EventFields", object{"type": "77"}, false},
		{"EventFields", object{"receipt": "secret"}, false},
		{"MediationFields", object{"parties/0/role": "applicant", "occurred_on": "2027-01-01"}, true},
		{"PetitionFields", object{"title": strings.Repeat("长", 81)}, false},
		{"NewEventFields", object{"title": "路灯", "type": "01"}, true},
		{"NewEventFields", object{"title": "路灯"}, false},
		{"NewEventFields", object{"title": "路灯", "type": "01", "result": "已修好"}, false},
	} {
		if err := check("/components/schemas/"+c.schema, c.fields); (err == nil) != c.valid {
			t.Errorf("%s with %v: %v, want valid %t", c.schema, c.fields, err, c.valid)
		}
	}
}
