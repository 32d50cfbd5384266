package baseline_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/released"
	"github.com/fengqiao/fengqiao/packaging/released/internal/boxtest"
)

// severities are where the comparison is stricter or milder than usual: what
// was there stays, deprecated or not. A list of values in an answer may grow
// only if it is declared open, which the comparison does not read as an enum.
const severities = `api-path-removed-with-deprecation err
api-removed-with-deprecation err
request-parameter-removed-with-deprecation err
request-property-removed-with-deprecation err
response-optional-property-removed err
response-required-property-removed-with-deprecation err
response-property-enum-value-added err
`

// announced returns the breaks that the changelog names, as the comparison words them.
func announced() (lines string) {
	for property, routes := range map[string][]string{
		"awaits_level": {"GET /reports/{month}", "POST /reports/{month}", "POST /reports/{month}/sign"},
		"seal_tagged":  {"GET /session", "POST /session", "POST /session/break-glass", "PUT /session/lock", "POST /session/provider/code"},
	} {
		for _, route := range routes {
			lines += route + " removed the optional property `" + property + "` from the response with the `200` status\n"
		}
	}
	return lines
}

// TestOpenAPIKeepsTheBaseline: whoever wrote a program for the baseline can use it with today's box.
func TestOpenAPIKeepsTheBaseline(t *testing.T) {
	t.Parallel()
	dir, err := filepath.Abs("../../../node/internal/host/httpapi")
	if err != nil {
		t.Fatal(err)
	}
	old, today := filepath.Join(dir, "testdata", "openapi-"+released.Baseline+".json"), filepath.Join(dir, "openapi.json")
	out, err := exec.Command("go", "tool", "-C", "../../oasdiff", "oasdiff", "breaking", "--format", "singleline", "--fail-on", "WARN",
		"--severity-levels", boxtest.WriteFile(t, "severities", severities), "--err-ignore", boxtest.WriteFile(t, "announced", announced()),
		old, today).CombinedOutput()
	if err != nil {
		t.Errorf("the HTTP API of the baseline is no longer whole: %v\n%s", err, out)
	}
}
