package main

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"golang.org/x/sys/unix"
)

func TestMachineGetsOneWarningForEachFault(t *testing.T) {
	t.Parallel()
	const release = "2026.08.09.412+gde1ca4a5"
	good := computer{kernel: "4.19.90-52.ky10.aarch64", memory: 1800 << 20, free: 50 << 30, disk: diskKindOf(unix.XFS_SUPER_MAGIC),
		now: time.Date(2026, 8, 8, 17, 0, 0, 0, time.UTC)}
	for _, version := range []string{release, "dev", "v0.1.2", "35a668dc"} {
		if got := good.warnings(version); len(got) > 0 {
			t.Errorf("%s warns of a good machine: %v", version, got)
		}
	}
	for want, spoil := range map[string]func(*computer){
		"Kernel 3.10":       func(m *computer) { m.kernel = "3.10.0-1160.el7.x86_64" },
		"Kernel 4.4":        func(m *computer) { m.kernel = "4.4.131" },
		"1024 MB of memory": func(m *computer) { m.memory = 1 << 30 },
		"Only 0 MB":         func(m *computer) { m.free = 0 },
		"tmpfs":             func(m *computer) { m.disk = diskKindOf(unix.TMPFS_MAGIC) },
		"network drive":     func(m *computer) { m.disk = diskKindOf(unix.CIFS_SUPER_MAGIC) },
		"NTFS":              func(m *computer) { m.disk = diskKindOf(ntfs3Magic) },
		"overlay":           func(m *computer) { m.disk = diskKindOf(unix.OVERLAYFS_SUPER_MAGIC) },
		"clock":             func(m *computer) { m.now = m.now.AddDate(0, 0, -2) },
		"execution control": func(m *computer) { m.execControl = true },
		"noexec":            func(m *computer) { m.noExec = true },
		"runuser":           func(m *computer) { m.noSystemd = true },
		"port 8443":         func(m *computer) { m.portTaken = true },
		"FAT32":             func(m *computer) { m.noExFAT = true },
	} {
		m := good
		spoil(&m)
		if got := m.warnings(release); len(got) != 1 || !strings.Contains(got[0].EN, want) || strings.Contains(got[0].ZH+got[0].EN, "%!") {
			t.Errorf("%s: %v", want, got)
		}
	}
}

// Scripts read the standard output of init, and trials run in memory.
func TestMachineWarningsDoNotStopInit(t *testing.T) {
	t.Parallel()
	parent, err := os.MkdirTemp("/dev/shm", "fengqiao-test-")
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(parent)) })
	var warned strings.Builder
	command := program("init", "--data", filepath.Join(parent, "new", "box"))
	command.Stderr = &warned
	out, err := command.Output()
	must(t, err)
	says(t, warned.String(), "a restart loses everything", "a restart loses everything")
	if !strings.HasPrefix(string(out), "made a box in ") || strings.Count(string(out), "\n") != 3 {
		t.Errorf("the standard output has changed:\n%s", out)
	}
	if left, err := os.ReadDir(parent); err != nil || len(left) != 1 {
		t.Errorf("init left %v: %v", left, err)
	}
}

func TestMachineWithoutAUsableDirectoryGetsNoKey(t *testing.T) {
	t.Parallel()
	stick := t.TempDir()
	command := exec.Command("sh", "-c", `ulimit -f 0; exec "$0" "$@"`, os.Args[0], "init", "--data", t.TempDir(), "--key-place", stick)
	command.Env = program().Env
	out, err := command.CombinedOutput()
	says(t, string(out), "a box cannot run in", "file too large")
	if err == nil || len(contents(t, stick)) > 0 {
		t.Errorf("init went on: %v", err)
	}
}

func TestMachineFacts(t *testing.T) {
	t.Parallel()
	for mode, want := range map[string]bool{"on": true, "warning": true, "off": false} {
		if execControlOn.MatchString("KySec status: enabled\n\nexec control : "+mode+"\nnet control  : warning\n") != want {
			t.Errorf("the execution control %q is misread", mode)
		}
	}
	if controlsExecution(t.Context(), filepath.Join(t.TempDir(), "getstatus")) {
		t.Error("a system without Kylin's tool has execution control")
	}
	root := fstest.MapFS{
		"proc/filesystems":              {Data: []byte("\text4\n\tvfat\n")},
		"lib/modules/6.1.0/modules.dep": {Data: []byte("kernel/fs/exfat/exfat.ko:\n")},
	}
	if !hasExFAT(root, "6.1.0") || hasExFAT(root, "4.19.90") {
		t.Error("only the running kernel's modules count")
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer l.Close()
	if !addressTaken(l.Addr().String()) || addressTaken("127.0.0.1:0") {
		t.Error("a port in use is not told from a free one")
	}
}

func TestPackagesRefuseOldWorldLoongson(t *testing.T) {
	t.Parallel()
	preinst, err := os.ReadFile("../../packaging/deb/preinst")
	must(t, err)
	for _, c := range []struct {
		arch, kernel       string
		newLoader, refused bool
	}{
		{"loongarch64", "4.19.90-52.ky10", false, true},
		{"loongarch64", "5.4.18-110-generic", false, true},
		{"loongarch64", "5.10.0", false, true},
		{"loongarch64", "5.10.0", true, false},
		{"loongarch64", "5.19.0", false, false},
		{"loongarch64", "6.6.0", true, false},
		{"aarch64", "4.19.90-52.ky10", false, false},
	} {
		lib := t.TempDir()
		if c.newLoader {
			must(t, os.WriteFile(filepath.Join(lib, "ld-linux-loongarch-lp64d.so.1"), nil, 0o600))
		}
		script := `uname() { if [ "$1" = -m ]; then echo ` + c.arch + "; else echo " + c.kernel + "; fi; }\n" +
			strings.ReplaceAll(string(preinst), "/lib64", quoted(lib))
		for _, action := range []string{"install", "1"} { // dpkg and rpm
			out, err := exec.Command("sh", "-c", script, "preinst", action).CombinedOutput()
			if (err != nil) != c.refused || strings.Contains(string(out), "old-world") != c.refused {
				t.Errorf("%+v, %s: %v\n%s", c, action, err, out)
			}
		}
	}
}
