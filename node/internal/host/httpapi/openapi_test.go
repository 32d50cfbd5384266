package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

var update = flag.Bool("update", false, "write openapi.json")

// TestOpenAPI: the committed document is what the routes give.
func TestOpenAPI(t *testing.T) {
	doc, err := document(new(Server).routes())
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile("openapi.json", doc, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	committed, err := os.ReadFile("openapi.json")
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(committed, doc) {
		t.Fatal("openapi.json is not what the routes give: run `make api`")
	}
	if _, err := compile(doc, new(Server).routes()); err != nil {
		t.Fatal(err)
	}
}

func TestSchemasCompileInAChineseFolder(t *testing.T) {
	doc, err := os.ReadFile("openapi.json")
	dir := filepath.Join(t.TempDir(), "桌面")
	if err = errors.Join(err, os.Mkdir(dir, 0o700)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	if _, err := compile(doc, new(Server).routes()); err != nil {
		t.Fatal(err)
	}
}

func readDocument(t *testing.T, path string) (doc map[string]any) {
	t.Helper()
	text, err := os.ReadFile(path)
	if err = errors.Join(err, json.Unmarshal(text, &doc)); err != nil {
		t.Fatal(err)
	}
	return doc
}

// enumValues collects every value of every enum in a document, as "/Schema/properties/field=value".
// The result says for each whether its enum is open.
func enumValues(doc map[string]any) map[string]bool {
	found := map[string]bool{}
	var visit func(path string, schema any)
	visit = func(path string, schema any) {
		object, _ := schema.(map[string]any)
		for key, part := range object {
			if values, ok := part.([]any); ok && (key == "enum" || key == "x-extensible-enum") {
				for _, value := range values {
					found[fmt.Sprint(path, "=", value)] = key != "enum"
				}
			}
			visit(path+"/"+key, part)
		}
	}
	visit("", doc["components"].(map[string]any)["schemas"])
	return found
}

// TestEnumsOfAnswersAreOpen checks that enums are open in answers and closed in
// requests, and that no value of the baseline has left either kind.
func TestEnumsOfAnswersAreOpen(t *testing.T) {
	today := enumValues(readDocument(t, "openapi.json"))
	for value, want := range map[string]bool{"/Badge/properties/code=one_disk": true, "/SetupInput/properties/time_source=ntp": false} {
		if open, listed := today[value]; !listed || open != want {
			t.Errorf("%s: listed %t, open %t; want open %t", value, listed, open, want)
		}
	}
	for value := range enumValues(readDocument(t, "testdata/openapi-"+released.Baseline+".json")) {
		if _, listed := today[value]; !listed {
			t.Errorf("%s of the baseline is gone", value)
		}
	}
}
