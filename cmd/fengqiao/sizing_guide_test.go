package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	// sizingExample matches a block of commands, and the block after it that shows what they print.
	sizingExample = regexp.MustCompile("(?s)```sh\n([^`]+)```\n\n```text\n([^`]+)\n```")
	sizingMetric  = regexp.MustCompile("`(fengqiao_[a-z0-9_]+)`")
)

// TestSizingGuide runs the examples of the manual's page on troubleshooting, in both languages, against a running box.
func TestSizingGuide(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "box")
	mustTool(t, "init", "--data", dir)
	s := serve(t, dir, "--tls")
	s.found(s.code)
	// The page speaks of the package's box, whose commands need no --data.
	onThisBox := strings.NewReplacer("/var/lib/fengqiao", dir, "https://127.0.0.1:8443", s.url)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	run := func(t *testing.T, locale, commands string) string {
		t.Helper()
		cmd := exec.Command("bash", "-e", "-o", "pipefail", "-c",
			`fengqiao() { "$PROGRAM" "$@" --data "$DATA"; }`+"\n"+onThisBox.Replace(commands))
		cmd.Dir = t.TempDir()
		cmd.Env = append(os.Environ(), asProgram+"=1", "PROGRAM="+self, "DATA="+dir, "no_proxy=*", "LANGUAGE=", "LC_ALL="+locale)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", commands, err, out)
		}
		return string(out)
	}

	for lang, locale := range map[string]string{"en": "en_US.UTF-8", "zh-CN": "zh_CN.UTF-8"} {
		t.Run(lang, func(t *testing.T) {
			text, err := os.ReadFile("../../ui/manual/" + lang + "/sizing.md")
			if err != nil {
				t.Fatal(err)
			}
			page := string(text)
			examples := sizingExample.FindAllStringSubmatch(page, -1)
			if blocks := strings.Count(page, "```sh"); blocks == 0 || len(examples) != blocks {
				t.Fatalf("%d of %d examples show what they print", len(examples), blocks)
			}
			for _, example := range examples {
				out := run(t, locale, example[1])
				for line := range strings.SplitSeq(onThisBox.Replace(example[2]), "\n") {
					if !abridgedLine(line).MatchString(out) {
						t.Errorf("%sdoes not print %q:\n%s", example[1], line, out)
					}
				}
			}
			metrics := run(t, locale, "curl -sS --cacert /var/lib/fengqiao/identity/tls/ca.pem https://127.0.0.1:8443/metrics")
			for _, name := range sizingMetric.FindAllStringSubmatch(page, -1) {
				if !strings.Contains(metrics, "# TYPE "+name[1]+" ") {
					t.Errorf("the page names the metric %s, which the box does not have", name[1])
				}
			}
		})
	}
}

// abridgedLine matches output that has the line, in which "…" stands for any text.
func abridgedLine(line string) *regexp.Regexp {
	return regexp.MustCompile(regexp.MustCompile(` ?… ?`).ReplaceAllString(regexp.QuoteMeta(line), ".+"))
}
