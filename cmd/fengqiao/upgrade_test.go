package main

import (
	"archive/tar"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

func TestPublisherSignsARelease(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name, signed := filepath.Join(dir, "publisher"), filepath.Join(dir, "a.upgrade")
	said := mustTool(t, "upgrade", "keygen", name)
	if out, code := tool(t, "upgrade", "keygen", name); code == 0 {
		t.Fatal("a key was overwritten:", out)
	}
	program, err := os.ReadFile("/bin/sh")
	if err != nil {
		t.Fatal(err)
	}
	build := file(t, "fengqiao", string(program)+"2026.1.2.3+gabcd")
	sign := []string{"upgrade", "sign", "--key", name + ".key", "--to", signed, "--release", "2026.1.2.3+gabcd"}
	for words, more := range map[string][]string{
		"not a build of version": {"/bin/sh"},
		"not a Linux program":    {name + ".pub"},
		"second program":         {build, build},
		"cannot be ordered":      {"--release", "dev", build},
		"private key":            {"--key", name + ".pub", build},
	} {
		if out, code := tool(t, append(sign, more...)...); code == 0 || !strings.Contains(out, words) {
			t.Errorf("want %q, got %s", words, out)
		}
	}
	mustTool(t, append(sign, build)...)

	public, err := os.ReadFile(name + ".pub")
	if err != nil {
		t.Fatal(err)
	}
	key, err := upgrade.PublicKey(public)
	if err != nil || !strings.Contains(said, upgrade.Fingerprint(key)) {
		t.Fatal(said, err)
	}
	f, err := os.Open(signed)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	archive := tar.NewReader(f)
	if _, err := archive.Next(); err != nil {
		t.Fatal(err)
	}
	manifest, err := io.ReadAll(archive)
	if err != nil {
		t.Fatal(err)
	}
	if m, err := upgrade.Verify(key, manifest); err != nil || len(m.Programs) != 1 || m.Programs[0].Architecture != runtime.GOARCH {
		t.Fatal(m, err)
	}
}
