package main

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/fengqiao/fengqiao/packaging/test/ports"
)

// paste has a shell run the printed command that begins with the given words.
func paste(t *testing.T, printed, command string) string {
	t.Helper()
	line := regexp.MustCompile(`fengqiao ` + command + ` .*`).FindString(printed)
	if line == "" {
		t.Fatalf("no command %q in:\n%s", command, printed)
	}
	shell := exec.Command("sh", "-c", `fengqiao() { "$0" "$@"; }; `+line, os.Args[0])
	shell.Env = program().Env
	out, err := shell.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", line, err, out)
	}
	return string(out)
}

func TestNextStepsWorkAsPrinted(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "the county's box")
	made := mustTool(t, "init", "--data", dir)
	if !strings.Contains(made, " --listen :8443 --tls\n") {
		t.Errorf("no PC could reach the box: %s", made)
	}
	county := serve(t, dir)
	county.foundAs(codeLine.FindStringSubmatch(paste(t, made, "setup-code"))[1], "330102", "上城区")
	mustTool(t, "import", "divisions", "--data", dir, file(t, "d.csv", "code,name,level,parent\n330102001,清波街道,township,330102\n"))
	address, err := ports.Free()
	if err != nil {
		t.Fatal(err)
	}
	invited := paste(t, mustTool(t, "county", "create", "--data", dir, "--listen", address), "county token")
	if token := tokenSheet.FindString(invited); !strings.Contains(invited, "330102001") || !strings.HasSuffix(invited, " "+token+"\n") {
		t.Errorf("the token is not for the county's township, or not in the command: %s", invited)
	}
}

func TestPrintedAddressesCanBeDialled(t *testing.T) {
	t.Parallel()
	for _, listen := range []string{":8443", "0.0.0.0:8443", "[::]:8443", "10.1.2.3:8443"} {
		host, port, err := net.SplitHostPort(reachable(listen))
		if ip := net.ParseIP(host); err != nil || port != "8443" || ip == nil || ip.IsUnspecified() {
			t.Errorf("%s is printed as %s", listen, reachable(listen))
		}
	}
}
