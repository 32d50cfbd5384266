package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
)

var update = flag.Bool("update", false, "write openapi.json")

// TestOpenAPI: the committed document is what the routes give.
func TestOpenAPI(t *testing.T) {
	doc, err := routes(nil).document()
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
	if _, err := compile(doc, routes(nil).routes); err != nil {
		t.Fatal(err)
	}
}

// severities are where the comparison is stricter or milder than usual: what
// was there stays, deprecated or not. A list of values in an answer may grow
// only if it is declared open, which the comparison does not read as an enum.
var severities = map[string]string{
	"api-path-removed-with-deprecation":                   "err",
	"api-removed-with-deprecation":                        "err",
	"request-parameter-removed-with-deprecation":          "err",
	"request-property-removed-with-deprecation":           "err",
	"response-optional-property-removed":                  "err",
	"response-required-property-removed-with-deprecation": "err",
	"response-property-enum-value-added":                  "err",
}

// releasedDocument writes a release's document in today's notation, and returns the file.
// 1f844c2 stated security as x-permission alone, and neither it nor de1ca4a5 marked the enums of answers as open.
func releasedDocument(t *testing.T, commit string) string {
	doc := readDocument(t, filepath.Join("testdata", "openapi-"+commit+".json"))
	components := doc["components"].(map[string]any)
	today := readDocument(t, "openapi.json")["components"].(map[string]any)["schemas"].(map[string]any)
	for name, schema := range components["schemas"].(map[string]any) {
		if strings.Contains(fmt.Sprint(today[name]), "x-extensible-enum") {
			openEnums(schema)
		}
	}
	if commit == "1f844c2" {
		components["securitySchemes"] = securitySchemes
		for _, path := range doc["paths"].(map[string]any) {
			for _, op := range path.(map[string]any) {
				op := op.(map[string]any)
				op["security"] = security(&Route{Permission: Permission(op["x-permission"].(string))})
			}
		}
	}
	file := filepath.Join(t.TempDir(), "released.json")
	text, err := json.Marshal(doc)
	if err = errors.Join(err, os.WriteFile(file, text, 0o600)); err != nil {
		t.Fatal(err)
	}
	return file
}

// TestOpenAPIKeepsTheReleased: whoever wrote a program for the release that
// is in the field can use it with today's box.
func TestOpenAPIKeepsTheReleased(t *testing.T) {
	t.Parallel()
	var levels strings.Builder
	for id, level := range severities {
		fmt.Fprintln(&levels, id, level)
	}
	file := filepath.Join(t.TempDir(), "severities")
	if err := os.WriteFile(file, []byte(levels.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	absolute := func(path string) string {
		path, err := filepath.Abs(path)
		if err != nil {
			t.Fatal(err)
		}
		return path
	}
	for _, release := range released.Releases() {
		old, today := absolute(releasedDocument(t, release.Commit)), absolute("openapi.json")
		out, err := exec.Command("go", "tool", "-C", "../../../../packaging/oasdiff", "oasdiff", "breaking",
			"--format", "singleline", "--fail-on", "WARN", "--severity-levels", file, old, today).CombinedOutput()
		if err != nil {
			t.Errorf("the HTTP API of release %s is no longer whole: %v\n%s", release.Commit, err, out)
		}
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
// requests, and that no value of a release has left either kind.
func TestEnumsOfAnswersAreOpen(t *testing.T) {
	today := enumValues(readDocument(t, "openapi.json"))
	for value, want := range map[string]bool{"/Badge/properties/code=one_disk": true, "/SetupInput/properties/time_source=ntp": false} {
		if open, listed := today[value]; !listed || open != want {
			t.Errorf("%s: listed %t, open %t; want open %t", value, listed, open, want)
		}
	}
	for _, release := range released.Releases() {
		for value := range enumValues(readDocument(t, releasedDocument(t, release.Commit))) {
			if _, listed := today[value]; !listed {
				t.Errorf("%s of release %s is gone", value, release.Commit)
			}
		}
	}
}
