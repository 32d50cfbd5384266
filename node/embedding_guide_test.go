package node_test

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestEmbeddingGuide builds the manual's program with the manual's commands, as a module of its own, and starts it twice.
//
//test:long
func TestEmbeddingGuide(t *testing.T) {
	t.Parallel()
	blocks := func(lang string) []string {
		page, err := os.ReadFile("../ui/manual/" + lang + "/embedding.md")
		found := regexp.MustCompile("(?s)```go\n(.+?)```.+?```sh\n(.+?)```").FindStringSubmatch(string(page))
		if found == nil {
			t.Fatalf("%s has no program with its commands: %v", lang, err)
		}
		return found[1:]
	}
	guide, dir := blocks("en"), t.TempDir()
	if !slices.Equal(guide, blocks("zh-CN")) {
		t.Fatal("the Chinese page has another program")
	}
	checkout, err := filepath.Abs("..")
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "main.go"), []byte(guide[0]), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	build := exec.Command("bash", "-eu", "-c", guide[1])
	build.Dir, build.Env = dir, append(os.Environ(), "CHECKOUT="+checkout)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	first, second := runEmbedded(t, dir), runEmbedded(t, dir)
	if !strings.HasPrefix(first["backup key"], "AGE-SECRET-KEY-") || !strings.HasSuffix(first["matter"], "00001号 reported") {
		t.Errorf("the first start prints %v", first)
	}
	if second["matter"] != first["matter"] || second["backup key"] != "" {
		t.Errorf("the second start prints %v after %v", second, first)
	}
}

// runEmbedded starts the program, opens its page, interrupts it, and returns the lines that it printed by their labels.
func runEmbedded(t *testing.T, dir string) map[string]string {
	t.Helper()
	program := exec.CommandContext(t.Context(), "./example", "-listen", "127.0.0.1:0")
	program.Dir, program.Env, program.Stderr = dir, append(os.Environ(), "FIRST_PASSWORD=a long passphrase 7"), t.Output()
	out, err := program.StdoutPipe()
	if err == nil {
		err = program.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	printed := map[string]string{}
	for lines := bufio.NewScanner(out); printed["pages"] == "" && lines.Scan(); {
		label, text, _ := strings.Cut(lines.Text(), ": ")
		printed[label] = text
	}
	page, err := http.Get(printed["pages"])
	if err != nil {
		t.Fatal(err)
	}
	if err := page.Body.Close(); err != nil || page.StatusCode != http.StatusOK {
		t.Errorf("the page gives %s: %v", page.Status, err)
	}
	if err := program.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	if err := program.Wait(); err != nil {
		t.Errorf("after Ctrl+C: %v", err)
	}
	return printed
}
