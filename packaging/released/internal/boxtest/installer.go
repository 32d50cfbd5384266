package boxtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/fengqiao/fengqiao/node/unstable/upgrade"
)

// These play root's installer for today's binary. The scenario from-release of packaging/faults runs the real one.

// TrustPublisher pins a new key, so that the box reports to its installer. It returns an upgrade file that is signed with it.
func (b *Box) TrustPublisher(t *testing.T) []byte {
	t.Helper()
	private, public, err := upgrade.NewKey()
	key, unread := upgrade.PrivateKey(private)
	if err = errors.Join(err, unread, upgrade.Pin(filepath.Join(b.config, installerDir), public)); err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if _, err := upgrade.Pack(&file, key, "2099.01.01.1+g00000000", map[string][]byte{runtime.GOARCH: []byte("a program")}); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// InstallerIsAt says how far the installer has got: it watches the new program at the step "trying".
func (b *Box) InstallerIsAt(t *testing.T, step string) {
	t.Helper()
	replaceJSON(t, filepath.Join(b.config, installerDir, "state.json"), upgrade.State{Request: "sample", Step: step})
}

// SetReport leaves the report to the installer that the box's earlier program would have left.
func (b *Box) SetReport(t *testing.T, report upgrade.Running) {
	t.Helper()
	replaceJSON(t, b.reportFile(), report)
}

// NextReport waits until the box reports to its installer anew, as it does every second while it is watched.
func (b *Box) NextReport(t *testing.T) (report upgrade.Running) {
	t.Helper()
	read := func() (now upgrade.Running) {
		text, _ := os.ReadFile(b.reportFile()) // It is missing before the first report.
		_ = json.Unmarshal(text, &now)
		return now
	}
	before := read()
	Wait(t, "the box does not report to its installer", func() bool {
		report = read()
		return report != before
	})
	return report
}

func (b *Box) reportFile() string { return filepath.Join(b.Dir, upgrade.StageDir, upgrade.RunningFile) }

func replaceJSON(t *testing.T, path string, v any) {
	t.Helper()
	text, err := json.Marshal(v)
	err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path+".new", text, 0o600), os.Rename(path+".new", path))
	if err != nil {
		t.Fatal(err)
	}
}

// InTrial returns the directory of an installer that watches the upgrade. A box that is given it raises no level.
func InTrial(t *testing.T) string {
	b := New(t, "", "")
	b.InstallerIsAt(t, "trying")
	return filepath.Join(b.config, installerDir)
}
