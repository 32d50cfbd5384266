package httpapi

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	got, err := parse([]byte(`{"a":[1,{"b":null}],"c":"丙","d":true}`))
	want := map[string]any{"a": []any{json.Number("1"), map[string]any{"b": nil}}, "c": "丙", "d": true}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("%#v, %v", got, err)
	}
	tricky := `{"a\\":{":":1,"b":"\":\\"},"c":["\\",{"a":2}]}` // colons and quotes within strings
	if v, err := parse([]byte(tricky)); err != nil {
		t.Errorf("%s: %#v, %v", tricky, v, err)
	}
	// in GBK
	for _, bad := range []string{``, `{"a":1,"\u0061":2}`, `{"a\\":1,"b":{"c":"\\","c":":"}}`, `{`, `{"a":1,"a":2}`,
		`{"x":{"a":1,"b":[{"a":1,"a":1}]}}`, `{} {}`, `[1,]`, `{"a" 1}`, "{\"q\":\"\xc2\xb7\xb5\xc6\"}",
		strings.Repeat("[", maxNesting+2) + strings.Repeat("]", maxNesting+2)} {
		if v, err := parse([]byte(bad)); err == nil {
			t.Errorf("%s was read as %#v", bad, v)
		}
	}
}
