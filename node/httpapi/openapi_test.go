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
// was there stays, deprecated or not, and lists of values in answers may grow.
var severities = map[string]string{
	"api-path-removed-with-deprecation":                   "err",
	"api-removed-with-deprecation":                        "err",
	"request-parameter-removed-with-deprecation":          "err",
	"request-property-removed-with-deprecation":           "err",
	"response-optional-property-removed":                  "err",
	"response-required-property-removed-with-deprecation": "err",
	"response-property-enum-value-added":                  "info",
}

// releasedDocument says as security what the release said as x-permission alone.
func releasedDocument(t *testing.T) string {
	var doc map[string]any
	text, err := os.ReadFile(filepath.Join("testdata", "openapi-"+released.Commit+".json"))
	if err = errors.Join(err, json.Unmarshal(text, &doc)); err != nil {
		t.Fatal(err)
	}
	doc["components"].(map[string]any)["securitySchemes"] = securitySchemes
	for _, path := range doc["paths"].(map[string]any) {
		for _, op := range path.(map[string]any) {
			op := op.(map[string]any)
			op["security"] = security(&Route{Permission: Permission(op["x-permission"].(string))})
		}
	}
	file := filepath.Join(t.TempDir(), "released.json")
	text, err = json.Marshal(doc)
	if err = errors.Join(err, os.WriteFile(file, text, 0o600)); err != nil {
		t.Fatal(err)
	}
	return file
}

// TestOpenAPIKeepsTheReleased: whoever wrote a program for the release that
// is in the field can use it with today's box.
func TestOpenAPIKeepsTheReleased(t *testing.T) {
	var levels strings.Builder
	for id, level := range severities {
		fmt.Fprintln(&levels, id, level)
	}
	file := filepath.Join(t.TempDir(), "severities")
	if err := os.WriteFile(file, []byte(levels.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	old, today := releasedDocument(t), filepath.Join(here, "openapi.json")
	out, err := exec.Command("go", "tool", "-C", "../../packaging/oasdiff", "oasdiff", "breaking",
		"--format", "singleline", "--fail-on", "WARN", "--severity-levels", file, old, today).CombinedOutput()
	if err != nil {
		t.Fatalf("the HTTP API of release %s is no longer whole: %v\n%s", released.Commit, err, out)
	}
}
